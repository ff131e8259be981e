//! Flags of the commands that read files of keys.

use std::path::Path;

use clap::Args;
use etcdtool_keys::records::{ColumnNames, Lists, NamedEncoding, ReadOptions, RecordFormat};

#[derive(Args, Clone, Debug)]
pub(crate) struct FileOptions {
    /// Format of the files [default: detected]
    ///
    /// Lines, values, and files in the formats tree and etcdctl-get have at most 64 MiB; toml at
    /// most 1 MiB.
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
    /// index writes a key for each item, json the list as one value, and refuse fails.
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

    /// The first of these flags that is given.
    pub(crate) fn given(&self) -> Option<&'static str> {
        [
            (self.format.is_some(), "--format"),
            (self.encoding.is_some(), "--encoding"),
            (self.columns.is_some(), "--columns"),
            (self.lists != Lists::Index, "--lists"),
        ]
        .into_iter()
        .find_map(|(is_given, flag)| is_given.then_some(flag))
    }
}
