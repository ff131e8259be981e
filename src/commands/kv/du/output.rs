//! The rows of `du`.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use super::ranking::Ranked;
use crate::base::printable;
use crate::commands::kv::shared::rows::{Row, write_name};
use crate::keys::keyspace::{Used, UsedBy};
use crate::kubernetes::KeyNames;
use crate::output::key_value::Key;
use crate::output::{Table, Text, prefixes, readable_size, table};

/// The size of a directory, of a large or often written key, or of all keys.
#[derive(Serialize, JsonSchema)]
pub struct DuDocument<'a> {
    /// Kind of the entry.
    kind: Kind,
    #[serde(flatten)]
    key: Key<'a>,
    /// Number of keys.
    keys: u64,
    /// Size of keys and values, in bytes.
    bytes: u64,
    /// Number of writes since the keys were created: the sum of their versions.
    revisions: u64,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Kind {
    /// All keys with this prefix, which ends with the separator.
    Directory,
    /// All requested keys.
    Total,
    /// One of the largest keys.
    Biggest,
    /// One of the keys with the most writes since they were created.
    MostRewritten,
}

impl Used {
    fn note(&self) -> &'static str {
        match self.by {
            UsedBy::Directory => "",
            UsedBy::Total => prefixes::TOTAL,
            UsedBy::Biggest => "biggest",
            UsedBy::MostRewritten => "most rewritten",
        }
    }
}

impl Ranked for Used {
    fn directory(&self) -> Option<&[u8]> {
        (self.by == UsedBy::Directory).then_some(self.name.as_slice())
    }

    fn bytes(&self) -> i128 {
        self.bytes.into()
    }
}

impl Row for Used {
    type Style = Option<KeyNames>;

    fn view(&self) -> DuDocument<'_> {
        DuDocument {
            kind: match self.by {
                UsedBy::Directory => Kind::Directory,
                UsedBy::Total => Kind::Total,
                UsedBy::Biggest => Kind::Biggest,
                UsedBy::MostRewritten => Kind::MostRewritten,
            },
            key: (&self.name).into(),
            keys: self.keys,
            bytes: self.bytes,
            revisions: self.revisions,
        }
    }

    fn plain(&self, names: Option<KeyNames>, out: &mut Text<'_>) -> io::Result<()> {
        let size = readable_size(self.bytes);
        let cells = [self.keys.to_string(), size, self.revisions.to_string()];
        prefixes::write_row(out, cells, self.note(), &self.name)?;
        write_name(out, &self.name, names)?;
        out.write_all(b"\n")
    }

    fn heading(_names: Option<KeyNames>) -> Option<String> {
        Some(prefixes::heading(Some("REVISIONS")))
    }

    fn table<'r>(rows: impl IntoIterator<Item = &'r Self>) -> Table {
        table!(rows, |used| {
            "PREFIX" => printable(&used.name),
            "" => used.note(),
            "KEYS" => used.keys,
            "SIZE" => readable_size(used.bytes),
            "REVISIONS" => used.revisions,
        })
    }
}
