//! The rows of `ls`.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use super::Row;
use super::rows::write_name;
use crate::base::printable;
use crate::client::lease;
use crate::keys::keyspace::Listed;
use crate::kubernetes::KeyNames;
use crate::output::kv::Key;
use crate::output::{Table, Text, table};

#[derive(Clone, Copy, Debug, Default)]
pub struct ListStyle {
    /// `-l`: the key's metadata before the key.
    pub long: bool,
    /// `-0`: a NUL instead of a line break.
    pub null: bool,
    /// The names of Kubernetes objects, for a terminal.
    pub names: Option<KeyNames>,
}

/// A key or a directory.
#[derive(Serialize, JsonSchema)]
pub struct LsDocument<'a> {
    /// Kind of the entry.
    kind: Kind,
    #[serde(flatten)]
    key: Key<'a>,
    /// Revision of the key's last write; null for a directory.
    mod_revision: Option<i64>,
    /// Number of writes since the key was created; null for a directory.
    version: Option<i64>,
    /// ID of the attached lease, in hex.
    lease: Option<String>,
    /// Size of the value, in bytes; with `-l` or `--grep` only.
    size: Option<u64>,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Kind {
    /// A key.
    Key,
    /// The common prefix of several keys, up to and including the separator.
    Directory,
}

impl Listed {
    fn name(&self) -> &Vec<u8> {
        match self {
            Self::Key(entry) => &entry.key,
            Self::Directory(name) => name,
        }
    }

    /// Revision, version, lease and size, as far as they are known.
    fn details(&self) -> [Option<String>; 4] {
        let view = self.view();
        [
            view.mod_revision.map(|revision| revision.to_string()),
            view.version.map(|version| version.to_string()),
            view.lease,
            view.size.map(|size| size.to_string()),
        ]
    }
}

impl Row for Listed {
    type Style = ListStyle;

    fn view(&self) -> LsDocument<'_> {
        let (kind, entry) = match self {
            Self::Key(entry) => (Kind::Key, Some(entry)),
            Self::Directory(_) => (Kind::Directory, None),
        };
        let lease = entry.map(|entry| entry.lease).filter(|lease| *lease != 0);
        LsDocument {
            kind,
            key: self.name().into(),
            mod_revision: entry.map(|entry| entry.mod_revision),
            version: entry.map(|entry| entry.version),
            lease: lease.map(lease::hex_id),
            size: entry.and_then(|entry| entry.size),
        }
    }

    fn plain(&self, style: ListStyle, out: &mut Text<'_>) -> io::Result<()> {
        if style.long {
            let details = self.details();
            let [revision, version, lease, size] =
                details.each_ref().map(|it| it.as_deref().unwrap_or("-"));
            write!(out, "{revision:>10} {version:>7} {lease:>16} {size:>10} ")?;
        }
        out.key(self.name())?;
        write_name(out, self.name(), style.names)?;
        out.write_all(if style.null { b"\0" } else { b"\n" })
    }

    fn heading(style: ListStyle) -> Option<String> {
        let heading = || {
            format!(
                "{:>10} {:>7} {:>16} {:>10} KEY",
                "MODIFIED", "VERSION", "LEASE", "SIZE"
            )
        };
        (style.long && !style.null).then(heading)
    }

    fn table<'r>(rows: impl IntoIterator<Item = &'r Self>) -> Table {
        let rows = rows.into_iter().map(|row| {
            let details = row.details().map(Option::unwrap_or_default);
            (printable(row.name()), details)
        });
        table!(rows, |(key, [revision, version, lease, size])| {
            "KEY" => key,
            "MODIFIED" => revision,
            "VERSION" => version,
            "LEASE" => lease,
            "SIZE" => size,
        })
    }
}
