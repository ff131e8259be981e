//! Presents keys as directories. etcd has none, so a directory here is a common key prefix that
//! ends with a separator. Everything is read at one revision, in constant memory.

mod cursor;
mod growth;
mod tree;
mod usage;

#[cfg(test)]
mod tests;

pub use cursor::{Cursor, EntrySource, KeyInfo, Store};
pub use growth::{Directories, Growth, compare};
pub use tree::{TreeLine, draw};
pub use usage::{Usage, Used, UsedBy};

use etcdtool_client::Result;

#[derive(Clone, Debug)]
pub struct Levels {
    /// The common prefix of all keys.
    pub prefix: Vec<u8>,
    /// The bytes that end a directory name.
    pub separator: Vec<u8>,
}

impl Levels {
    /// The key's next directory after its first `known` bytes, including the separator. `None` if
    /// no further separator follows. A name can be empty: `//` is a directory in `/`.
    pub fn below<'k>(&self, key: &'k [u8], known: usize) -> Option<&'k [u8]> {
        let rest = key.get(known..)?;
        let length = self.separator.len().max(1);
        let offset = rest.windows(length).position(|window| window == self.separator)?;
        key.get(..known + offset + length)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Listed {
    Key(KeyInfo),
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
