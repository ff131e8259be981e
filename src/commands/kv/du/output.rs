//! The rows of `du`.

use std::io::{self, Write};

use etcdtool_keys::keyspace::{Used, UsedBy};
use schemars::JsonSchema;
use serde::Serialize;

use super::ranking::Ranked;
use crate::commands::kv::shared::rows::Row;
use crate::output::key_value::Key;
use crate::output::{Cell, Table, Text, prefixes, readable_size, table};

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

impl Ranked for Used {
    fn name(&self) -> &[u8] {
        &self.name
    }

    fn note(&self) -> &'static str {
        match self.by {
            UsedBy::Directory => "",
            UsedBy::Total => prefixes::TOTAL,
            UsedBy::Biggest => "biggest",
            UsedBy::MostRewritten => "most rewritten",
        }
    }

    fn numbers(&self) -> [i128; 3] {
        [self.keys, self.bytes, self.revisions].map(i128::from)
    }

    fn cells([keys, bytes, revisions]: [i128; 3]) -> [String; 3] {
        let size = readable_size(bytes.try_into().unwrap_or_default());
        [keys.to_string(), size, revisions.to_string()]
    }
}

impl Row for Used {
    type Style = ();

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

    fn plain(&self, (): (), out: &mut Text<'_>) -> io::Result<()> {
        let cells = Self::cells(self.numbers());
        prefixes::write_row(out, cells, self.note(), &self.name)?;
        out.write_all(b"\n")
    }

    fn heading((): ()) -> Option<String> {
        Some(prefixes::heading())
    }

    fn table<'r>((): (), rows: impl IntoIterator<Item = &'r Self>) -> Table {
        table!(rows, |used| {
            "PREFIX" => Cell::key(&used.name),
            "" => prefixes::note_cell(used.note()),
            "KEYS" => used.keys,
            "SIZE" => readable_size(used.bytes),
            "REVISIONS" => used.revisions,
        })
        .optional("")
        .expendable(["REVISIONS", "KEYS"])
        .wrapping_after_key()
    }
}
