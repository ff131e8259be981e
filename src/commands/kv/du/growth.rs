//! The rows of `du --since`.

use std::io::{self, Write};

use etcdtool_keys::keyspace::Growth;
use schemars::JsonSchema;
use serde::Serialize;

use super::ranking::Ranked;
use crate::commands::kv::shared::rows::Row;
use crate::output::key_value::Key;
use crate::output::{Cell, Table, Text, prefixes, readable_size, table};

/// How much a directory has changed. Negative numbers mean that it became smaller.
#[derive(Serialize, JsonSchema)]
pub struct GrowthDocument<'a> {
    /// Kind of the entry.
    kind: Kind,
    #[serde(flatten)]
    key: Key<'a>,
    /// Change in the number of keys.
    keys: i64,
    /// Change in the size of keys and values, in bytes.
    bytes: i64,
    /// Change in the number of writes since the keys were created. Deleted keys do not count.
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

impl Ranked for Growth {
    fn name(&self) -> &[u8] {
        &self.name
    }

    fn note(&self) -> &'static str {
        if self.is_total { prefixes::TOTAL } else { "" }
    }

    fn numbers(&self) -> [i128; 3] {
        [self.keys, self.bytes, self.revisions].map(i128::from)
    }

    fn cells([keys, bytes, revisions]: [i128; 3]) -> [String; 3] {
        let size = signed_size(bytes.try_into().unwrap_or_default());
        [format!("{keys:+}"), size, format!("{revisions:+}")]
    }
}

impl Row for Growth {
    type Style = ();

    fn view(&self) -> GrowthDocument<'_> {
        GrowthDocument {
            kind: if self.is_total { Kind::Total } else { Kind::Directory },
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
        table!(rows, |growth| {
            "PREFIX" => Cell::key(&growth.name),
            "" => prefixes::note_cell(growth.note()),
            "KEYS" => format!("{:+}", growth.keys),
            "SIZE" => signed_size(growth.bytes),
            "REVISIONS" => format!("{:+}", growth.revisions),
        })
        .optional("")
        .expendable(["REVISIONS", "KEYS"])
        .wrapping_after_key()
    }
}
