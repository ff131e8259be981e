//! Levels of keys. etcd has no directories: here, a directory is the part that keys have in common up to a separator.
//! Everything is read as of one revision, in constant memory.

mod cursor;
mod growth;
mod tree;
mod usage;

#[cfg(test)]
mod tests;

pub use cursor::{Cursor, Entry, EntrySource, Store};
pub use growth::{Directories, Growth, compare};
pub use tree::{Node, draw};
pub use usage::{Usage, Used, UsedBy};

use etcdtool_client::base::error::Result;

#[derive(Clone, Debug)]
pub struct Levels {
    /// The common prefix of all keys.
    pub prefix: Vec<u8>,
    /// The end of a directory's name.
    pub separator: Vec<u8>,
}

impl Levels {
    /// The directory of the key below its first `known` bytes, including the separator. None if the key itself is on that
    /// level. A name can be empty: `//` is a directory in `/`.
    pub fn below<'k>(&self, key: &'k [u8], known: usize) -> Option<&'k [u8]> {
        let rest = key.get(known..)?;
        let length = self.separator.len().max(1);
        let mut windows = rest.windows(length);
        let place = windows.position(|window| window == self.separator)?;
        key.get(..known + place + length)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Listed {
    Key(Entry),
    /// The name, including the separator.
    Directory(Vec<u8>),
}

/// Shows the keys and directories of the level below the prefix, in the order of the keys.
pub async fn list(
    cursor: &mut Cursor<impl EntrySource>,
    levels: &Levels,
    mut show: impl FnMut(Listed) -> Result<()>,
) -> Result<()> {
    while let Some(entry) = cursor.peek().await? {
        match levels.below(&entry.key, levels.prefix.len()) {
            None => {
                show(Listed::Key(entry.clone()))?;
                cursor.step();
            }
            Some(directory) => {
                let directory = directory.to_vec();
                cursor.skip(&directory).await?;
                show(Listed::Directory(directory))?;
            }
        }
    }
    Ok(())
}
