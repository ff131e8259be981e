//! Key file formats. Writes lossless exports, and reads exports and many other formats one record
//! at a time.

mod bytes;
mod checkout;
mod csv;
mod detect;
mod digest;
mod directory;
mod document;
mod env;
mod error;
mod etcd_v2;
mod etcdctl;
pub(crate) mod existing_file;
mod file_name;
mod first_few;
mod format;
mod header;
mod input;
mod json_value;
mod jsonl;
mod key_list;
mod layout;
mod lines;
mod patterns;
mod properties;
pub mod syntax;
mod tree;
mod tree_writer;
mod warning;
mod writer;

use std::io::BufRead;
use std::path::PathBuf;

pub(super) use self::bytes::{bytes_of_fields, hex, serialize_bytes};
pub(crate) use self::checkout::shown_path;
pub use self::checkout::{Flaw, WrongContent};
pub use self::csv::ColumnNames;
use self::csv::Csv;
pub use self::directory::Directory;
pub(crate) use self::document::is_json;
pub use self::document::node::{Content, Field, Node};
use self::env::Env;
pub use self::error::{Problem, RecordError, Remedy, STDIN};
use self::etcd_v2::V2Keys;
use self::etcdctl::{Fields, Pairs};
pub(crate) use self::file_name::{check_file_name, check_path};
use self::first_few::FirstFew;
pub use self::format::{RecordFormat, is_yaml_name, unsupported_export_name};
pub(crate) use self::format::{is_snapshot_name, is_text_name};
pub(crate) use self::header::UNDO_FORMAT;
pub use self::header::{FilePart, Header, Range};
pub use self::input::{NamedEncoding, open_text};
pub(crate) use self::json_value::JsonValue;
use self::jsonl::Jsonl;
use self::key_list::KeyList;
pub use self::layout::Layout;
pub use self::lines::MAX_LINE;
pub use self::patterns::Patterns;
use self::properties::Properties;
pub use self::tree::Lists;
use self::tree::Tree;
pub(crate) use self::tree::{Part, Shape};
pub use self::tree_writer::TreeSyntax;
pub(crate) use self::tree_writer::TreeWriter;
pub use self::warning::FileWarning;
use self::warning::is_base64_text;
pub use self::writer::{RecordWriter, Written};
use etcdtool_client::kv::Pair;

/// A key in a file. Fields that the file lacks are 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// Never empty.
    pub key: Vec<u8>,
    pub value: Vec<u8>,
    pub lease: i64,
    pub create_revision: i64,
    pub mod_revision: i64,
    pub version: i64,
    /// The record's first line, from 1.
    pub line: u64,
}

impl<'a> From<&'a Record> for Pair<'a> {
    fn from(record: &'a Record) -> Self {
        Self {
            key: &record.key,
            value: &record.value,
            create_revision: record.create_revision,
            mod_revision: record.mod_revision,
            version: record.version,
            lease: record.lease,
            wire: &[],
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct ReadOptions {
    /// The file's name, whose extension may show the format.
    pub name: PathBuf,
    /// The format; `None` to detect it.
    pub format: Option<RecordFormat>,
    /// The encoding; `None` to detect it.
    pub encoding: Option<NamedEncoding>,
    pub columns: Option<ColumnNames>,
    pub lists: Lists,
    /// Whether the checksum was verified before.
    pub is_verified: bool,
    /// Whether the file can be read only once. Documents are then verified before their first key
    /// is returned.
    pub is_stream: bool,
    /// Whether a tree is merged with other sources. It can then contain null, and has an outline.
    pub is_overlay: bool,
}

impl ReadOptions {
    pub fn new(format: RecordFormat) -> Self {
        Self { format: Some(format), ..Self::default() }
    }
}

/// The input text. Boxed, because a type parameter would compile every format's reader several
/// times.
type Input<'r> = Box<dyn BufRead + Send + 'r>;

/// Reads the records of one format.
trait Reader: Send {
    /// Returns the next record, or `None` at the end. After an error, call it again only if the
    /// error affects just one record.
    fn next(&mut self) -> Result<Option<Record>, RecordError>;

    /// The key prefix of each list whose items are keys. Valid after the last record.
    fn list_folders(&self) -> &[Vec<u8>] {
        &[]
    }

    /// The maps, lists and nulls of an overlay. Valid after the last record.
    fn take_outline(&mut self) -> Vec<Part> {
        Vec::new()
    }

    /// The warning about the file's content, if there is one. Valid after the last record.
    fn warning(&self) -> Option<FileWarning> {
        None
    }
}

/// The records of a file, in the file's order.
///
/// After an error that affects one record the iteration continues. Any other error is the
/// last item; so a truncated or modified file is detected after its last record.
pub struct Records<'r> {
    format: RecordFormat,
    header: Option<Header>,
    reader: Box<dyn Reader + 'r>,
    keys: u64,
    is_over: bool,
    /// Whether the format was detected as plain JSON, and all keys so far look like base64.
    may_be_base64: bool,
}

impl<'r> Records<'r> {
    /// Detects the format, and reads the part before the first record.
    pub fn open(
        input: impl BufRead + Send + 'r,
        options: &ReadOptions,
    ) -> Result<Self, RecordError> {
        let (format, input) = detect::detect(Box::new(input), options)?;
        let is_binary = options.encoding == Some(NamedEncoding::Binary);
        let mut header = None;
        let reader: Box<dyn Reader + 'r> = match format {
            RecordFormat::Jsonl => {
                let jsonl = Jsonl::open(input, options.is_verified)?;
                header = jsonl.header().cloned();
                Box::new(jsonl)
            }
            RecordFormat::Lines => Box::new(Pairs::new(input, is_binary)),
            RecordFormat::Csv => Box::new(Csv::open(input, options.columns.as_ref(), is_binary)?),
            RecordFormat::Env => Box::new(Env::new(input)),
            RecordFormat::Properties => Box::new(Properties::new(
                input,
                detect::two_readings::are_properties_guessed(options),
            )),
            RecordFormat::Records | RecordFormat::EtcdctlJson | RecordFormat::Consul => {
                Box::new(KeyList::open(input, format)?)
            }
            RecordFormat::EtcdV2 => Box::new(V2Keys::open(input, options.format.is_some())?),
            RecordFormat::EtcdctlFields => Box::new(Fields::new(input)),
            // Snapshot files never get here: they are read through `Feed::of_snapshot`.
            RecordFormat::Snapshot => {
                return Err(RecordError::file(1, "this is not a snapshot file"));
            }
            // Directories never get here: they are read through `Directory::read`.
            RecordFormat::Files => return Err(RecordError::file(1, "this is not a directory")),
            RecordFormat::Tree | RecordFormat::Toml | RecordFormat::EtcdctlGet => {
                let text = tree::read_text(input)?;
                if format == RecordFormat::Tree && options.format.is_none() {
                    detect::two_readings::check_guessed_tree(&text, &options.name)?;
                }
                let open = || -> Result<Box<dyn Reader>, RecordError> {
                    Ok(match format {
                        RecordFormat::EtcdctlGet => {
                            Box::new(Pairs::of_etcdctl(text.clone(), is_binary))
                        }
                        _ => Box::new(Tree::open(text.clone(), format, options)?),
                    })
                };
                if options.is_stream {
                    verify(&mut *open()?)?;
                }
                open()?
            }
        };

        let may_be_base64 = options.format.is_none()
            && header.is_none()
            && matches!(format, RecordFormat::Jsonl | RecordFormat::Records | RecordFormat::Tree);
        Ok(Self { format, header, reader, keys: 0, is_over: false, may_be_base64 })
    }

    /// The warnings about the whole file. Valid after the last record.
    pub(crate) fn warnings(&self) -> Vec<FileWarning> {
        let mut warnings = Vec::from_iter(self.reader.warning());
        if self.may_be_base64 && self.keys > 0 {
            warnings.push(FileWarning::Base64(self.format));
        }
        warnings
    }

    /// The key prefix of each list in a tree, such as `app/hosts/`. Valid after the last record.
    pub(crate) fn list_folders(&self) -> &[Vec<u8>] {
        self.reader.list_folders()
    }

    /// The maps, lists and nulls of an overlay. Valid after the last record.
    pub(crate) fn take_outline(&mut self) -> Vec<Part> {
        self.reader.take_outline()
    }

    pub fn format(&self) -> RecordFormat {
        self.format
    }

    /// Only exports have a header.
    pub fn header(&self) -> Option<&Header> {
        self.header.as_ref()
    }
}

fn verify(reader: &mut dyn Reader) -> Result<(), RecordError> {
    loop {
        match reader.next() {
            Ok(None) => return Ok(()),
            Err(error) if !error.affects_one_record() => return Err(error),
            _ => {}
        }
    }
}

impl Iterator for Records<'_> {
    type Item = Result<Record, RecordError>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.is_over {
            return None;
        }
        let mut next = self.reader.next();
        match &mut next {
            Ok(Some(record)) => {
                self.keys += 1;
                self.may_be_base64 = self.may_be_base64 && is_base64_text(&record.key);
            }
            Ok(None) => self.is_over = true,
            Err(error) => {
                self.is_over = !error.affects_one_record();
                if let Problem::Truncated { keys, .. } = &mut error.problem {
                    *keys = self.keys;
                }
            }
        }
        next.transpose()
    }
}

#[cfg(test)]
mod tests;
