//! Draws keys as a tree while they are read.

use etcdtool_client::Result;

use super::{Cursor, EntrySource, Levels};

/// A line of the tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeLine {
    /// The key, or the directory including the separator; for the root, the common prefix.
    pub name: Vec<u8>,
    /// The length of the parent node's name.
    pub known: usize,
    /// Also true for the root.
    pub is_directory: bool,
    /// The number of keys in the node.
    pub keys: u64,
    /// For each level down to this one, whether another node follows on that level. Empty for the
    /// root.
    pub followed: Vec<bool>,
}

/// A directory that is being drawn.
struct Open {
    length: usize,
    /// How many of the directory's keys are not drawn yet. If any are left, another node follows on
    /// this level.
    left: u64,
}

/// Shows the root and `depth` levels below it. Deeper keys are only counted.
pub async fn draw(
    cursor: &mut Cursor<impl EntrySource>,
    levels: &Levels,
    depth: Option<usize>,
    mut show: impl FnMut(&TreeLine) -> Result<()>,
) -> Result<()> {
    let prefix = &levels.prefix;
    let keys = cursor.count(prefix).await?;
    show(&TreeLine {
        name: prefix.clone(),
        known: 0,
        is_directory: true,
        keys,
        followed: Vec::new(),
    })?;

    let depth = depth.unwrap_or(usize::MAX);
    if depth == 0 {
        return Ok(());
    }
    let mut open = vec![Open { length: prefix.len(), left: keys }];
    while let Some(entry) = cursor.peek().await? {
        while open.pop_if(|last| last.left == 0).is_some() {}
        let Some(known) = open.last().map(|last| last.length) else {
            break;
        };

        let directory = levels.below(&entry.key, known).map(<[u8]>::to_vec);
        let is_directory = directory.is_some();
        let name = directory.unwrap_or_else(|| entry.key.clone());
        let keys = if is_directory { cursor.count(&name).await? } else { 1 };
        if let Some(last) = open.last_mut() {
            last.left = last.left.saturating_sub(keys);
        }

        let node = TreeLine {
            name,
            known,
            is_directory,
            keys,
            followed: open.iter().map(|level| level.left > 0).collect(),
        };
        show(&node)?;

        if !is_directory {
            cursor.step();
        } else if open.len() < depth {
            let length = node.name.len();
            open.push(Open { length, left: keys });
        } else {
            cursor.skip(&node.name).await?;
        }
    }
    Ok(())
}
