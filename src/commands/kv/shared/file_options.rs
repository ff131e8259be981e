//! Flags of the commands that read files of keys.

use std::path::Path;

use clap::Args;
use etcdtool_client::{Error, Result};
use etcdtool_keys::records::{
    ColumnNames, Directory, Lists, NamedEncoding, ReadOptions, RecordFormat,
};

use crate::settings::context::Context;

/// The hint for a path for which [`is_plain_directory`] is true.
pub(crate) const FILES_HINT: &str =
    "to read each file in the directory as a key, use --format files";

/// Whether the path is a readable directory, but not the data directory of a member.
pub(crate) fn is_plain_directory(path: &Path) -> bool {
    path.read_dir().is_ok() && !etcd_files::member_dir(path).is_dir()
}

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct FileOptions {
    /// Format of the files [default: detected]
    ///
    /// Lines, values, and files in the tree and etcdctl-get formats are limited to 64 MiB, and toml
    /// files to 1 MiB.
    ///
    /// With files, names that begin with a dot are skipped, and links are followed. A link that
    /// points outside the directory needs --force.
    #[arg(long, value_name = "FORMAT", value_enum)]
    pub(crate) format: Option<RecordFormat>,
    /// Text encoding, such as windows-1252 [default: byte-order mark, or UTF-8]
    #[arg(long, value_name = "ENCODING")]
    encoding: Option<NamedEncoding>,
    /// Names of the columns in a CSV file: key=NAME,value=NAME
    #[arg(long, value_name = "COLUMNS")]
    columns: Option<ColumnNames>,
    /// How to read lists in a document
    ///
    /// index writes a key for each item, json writes the list as one value, and refuse fails.
    #[arg(long, value_name = "MODE", value_enum, default_value = "index")]
    lists: Lists,
}

impl FileOptions {
    pub(crate) fn read_options(&self, file: &Path) -> ReadOptions {
        ReadOptions {
            name: file.to_owned(),
            format: self.format,
            encoding: self.encoding,
            columns: self.columns.clone(),
            lists: self.lists,
            ..ReadOptions::default()
        }
    }

    /// Whether the format is `files`.
    pub(crate) fn reads_directories(&self) -> bool {
        self.format == Some(RecordFormat::Files)
    }

    /// Reads a directory in the format `files`. `is_forced` allows links that leave it.
    pub(crate) fn read_directory(
        &self,
        path: &Path,
        is_forced: bool,
        cx: &Context,
    ) -> Result<Directory> {
        if let Some(flag) = self.text_flags().next() {
            let message =
                format!("{flag} has no effect: --format files keeps the bytes of each file");
            return Err(Error::usage(message));
        }
        let directory = Directory::read(path, is_forced)?;
        if let Some(warning) = &directory.warning {
            cx.reporter().warn_always(warning);
        }
        Ok(directory)
    }

    /// The first of these flags that is given.
    pub(crate) fn given(&self) -> Option<&'static str> {
        self.format.map(|_| "--format").or(self.text_flags().next())
    }

    /// The given flags that say how to parse text.
    pub(crate) fn text_flags(&self) -> impl Iterator<Item = &'static str> {
        [
            (self.encoding.is_some(), "--encoding"),
            (self.columns.is_some(), "--columns"),
            (self.lists != Lists::Index, "--lists"),
        ]
        .into_iter()
        .filter_map(|(is_given, flag)| is_given.then_some(flag))
    }
}
