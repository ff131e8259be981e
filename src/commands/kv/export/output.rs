//! The output of `export` to a file.

use std::io::{self, Write};
use std::path::PathBuf;

use etcdtool_client::base::counted;
use etcdtool_keys::{Exported, records};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{FilePath, Id, Lines, Output, Table, Text, readable_size, table};

/// The output of `export` to a file.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ExportOutput {
    /// The file or directory.
    pub file: FilePath,
    /// Cluster ID in hex.
    cluster_id: Id,
    /// Revision of the export: all keys are as of this revision.
    pub revision: i64,
    /// Number of keys.
    pub keys: u64,
    /// Size of the file, or of all files in the directory, in bytes.
    size: u64,
    /// Size of the records, in bytes; larger than the file if that is compressed.
    uncompressed_size: u64,
    /// SHA-256 of all lines except the last, in hex. The last line has it as well. For a tree, it
    /// covers all lines. For a directory, it covers a line per file, as `sha256sum` prints it.
    sha256: String,
    /// The number of keys with a lease that were left out, because the format cannot hold leases.
    #[serde(skip)]
    pub left_out: u64,
}

/// The output of `export --jobs`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ExportJobsOutput {
    /// Number of keys in all files.
    keys: u64,
    /// The files, in the order of their keys.
    files: Vec<ExportOutput>,
}

impl ExportOutput {
    pub fn new(file: PathBuf, header: &records::Header, exported: Exported) -> Self {
        Self {
            file: FilePath(file),
            cluster_id: Id(header.cluster_id),
            revision: header.revision,
            keys: exported.written.keys,
            size: exported.size,
            uncompressed_size: exported.written.bytes,
            sha256: exported.written.sha256,
            left_out: exported.left_out,
        }
    }
}

impl From<Vec<ExportOutput>> for ExportJobsOutput {
    fn from(files: Vec<ExportOutput>) -> Self {
        Self { keys: files.iter().map(|file| file.keys).sum(), files }
    }
}

impl Output for ExportOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let keys = counted(self.keys, "key", "keys");
        let revision = self.revision;
        let size = readable_size(self.size);
        write!(out, "exported {keys} ({size}) as of revision {revision} to ")?;
        writeln!(out, "{}", self.file)
    }

    fn table(&self) -> Table {
        table([self])
    }
}

impl Output for ExportJobsOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.files.iter().try_for_each(|file| file.plain(out))
    }

    fn table(&self) -> Table {
        table(&self.files)
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.files)
    }
}

fn table<'a>(files: impl IntoIterator<Item = &'a ExportOutput>) -> Table {
    table!(files, |file| {
        "FILE" => &file.file,
        "REVISION" => file.revision,
        "KEYS" => file.keys,
        "SIZE" => readable_size(file.size),
        "SHA256" => &file.sha256,
    })
}
