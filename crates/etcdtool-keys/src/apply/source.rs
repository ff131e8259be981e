//! A directory or a document, read into memory.

use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};
use tokio_util::sync::CancellationToken;

use crate::import::{Feed, RepeatedKeys};
use crate::records::{Directory, FileWarning, Record};

#[derive(Debug)]
pub enum Source {
    Directory(Directory),
    Document(Document),
}

#[derive(Debug, Default)]
pub struct Document {
    pub(super) records: Vec<Record>,
    /// The common beginning of the keys of each list.
    pub(super) lists: Vec<Vec<u8>>,
    /// Whether it is a page of a result that has more keys.
    pub(super) has_more: bool,
    pub repeated: RepeatedKeys,
}

impl Document {
    pub fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// Reads the feed to its end, and fails at its first error. `name` is used in messages.
    pub async fn read(feed: &mut Feed, name: &str, stop: &CancellationToken) -> Result<Self> {
        let mut document = Self::default();
        while let Some(chunk) = feed.next(stop).await {
            for record in chunk {
                let record = record.map_err(|error| error.explained(name))?;
                if record.lease != 0 {
                    let key = printable(&record.key);
                    return Err(Error::failed(format!("'{key}' has a lease in {name}"))
                        .hint("apply writes only permanent keys: remove the key, or use import"));
                }
                document.repeated.add(&record);
                document.records.push(record);
            }
        }
        document.lists = feed.list_folders().to_vec();
        document.has_more = feed.warnings().contains(&FileWarning::Partial);
        Ok(document)
    }
}

impl Source {
    pub(super) fn records(&self) -> &[Record] {
        match self {
            Self::Directory(directory) => &directory.records,
            Self::Document(document) => &document.records,
        }
    }
}
