//! The rows of `du --since`.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use super::ranking::Ranked;
use crate::base::printable;
use crate::commands::kv::shared::rows::{Row, write_name};
use crate::keys::keyspace::Growth;
use crate::kubernetes::KeyNames;
use crate::output::key_value::Key;
use crate::output::{Table, Text, prefixes, readable_size, table};

/// How much a directory has changed. Negative numbers mean that it became smaller.
#[derive(Serialize, JsonSchema)]
pub struct GrowthDocument<'a> {
    /// Kind of the entry.
    kind: Kind,
    #[serde(flatten)]
    key: Key<'a>,
    /// Change of the number of keys.
    keys: i64,
    /// Change of the size of keys and values, in bytes.
    bytes: i64,
    /// Change of the number of writes since the keys were created. Deleted keys do not count.
    revisions: i64,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Kind {
    /// All keys with this prefix, which ends with the separator.
    Directory,
    /// All requested keys.
    Total,
}

fn signed_size(bytes: i64) -> String {
    let sign = if bytes < 0 { '-' } else { '+' };
    format!("{sign}{}", readable_size(bytes.unsigned_abs()))
}

impl Growth {
    fn note(&self) -> &'static str {
        if self.is_total { prefixes::TOTAL } else { "" }
    }
}

impl Ranked for Growth {
    fn directory(&self) -> Option<&[u8]> {
        (!self.is_total).then_some(self.name.as_slice())
    }

    fn bytes(&self) -> i128 {
        self.bytes.into()
    }
}

impl Row for Growth {
    type Style = Option<KeyNames>;

    fn view(&self) -> GrowthDocument<'_> {
        GrowthDocument {
            kind: if self.is_total {
                Kind::Total
            } else {
                Kind::Directory
            },
            key: (&self.name).into(),
            keys: self.keys,
            bytes: self.bytes,
            revisions: self.revisions,
        }
    }

    fn plain(&self, names: Option<KeyNames>, out: &mut Text<'_>) -> io::Result<()> {
        let [keys, revisions] = [self.keys, self.revisions].map(|it| format!("{it:+}"));
        let cells = [keys, signed_size(self.bytes), revisions];
        prefixes::write_row(out, cells, self.note(), &self.name)?;
        write_name(out, &self.name, names)?;
        out.write_all(b"\n")
    }

    fn heading(_names: Option<KeyNames>) -> Option<String> {
        Some(prefixes::heading(Some("REVISIONS")))
    }

    fn table<'r>(rows: impl IntoIterator<Item = &'r Self>) -> Table {
        table!(rows, |growth| {
            "PREFIX" => printable(&growth.name),
            "" => growth.note(),
            "KEYS" => format!("{:+}", growth.keys),
            "SIZE" => signed_size(growth.bytes),
            "REVISIONS" => format!("{:+}", growth.revisions),
        })
    }
}
