//! A directory whose files appear only once all of them are written.

use std::fs::{self, DirBuilder};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::files::{behind_links, private};
use etcdtool_client::{Error, Result};
use walkdir::WalkDir;

/// A private, temporary directory whose files go to the target when it is finished. It is removed
/// when dropped. Its name begins with a dot, so that `import` skips it if the process is killed.
#[derive(Debug)]
pub struct DraftDirectory {
    path: PathBuf,
    target: PathBuf,
    /// Whether the target exists, so that the draft is inside it. A rename cannot replace the
    /// target then, because it may be a mount point or a process's current directory.
    is_inside: bool,
    /// The directory of the last file, relative to `path`.
    last_folder: PathBuf,
    /// The sum of the hashes of all file names.
    names: u64,
}

impl DraftDirectory {
    /// Starts a draft for `target`, which must be a new or an empty directory.
    pub fn new(target: &Path) -> Result<Self> {
        let unusable = |error: io::Error| {
            let message = format!("cannot write the directory {}", target.display());
            Error::usage(message).local_cause(system_reason(&error))
        };
        // Remove a trailing slash, because it hides that the name is a link.
        let target = behind_links(target.components().as_path()).map_err(unusable)?;
        let is_inside = target.try_exists().map_err(unusable)?;
        let name = format!(".etcdtool-{:08x}.part", fastrand::u32(..));
        let path = if is_inside {
            if let Some(entry) = target.read_dir().map_err(unusable)?.next() {
                return Err(not_empty(&target, &entry.map_err(unusable)?.path()));
            }
            target.join(name)
        } else {
            target.with_file_name(name)
        };
        create_new_folder(&path).map_err(unusable)?;
        Ok(Self { path, target, is_inside, last_folder: PathBuf::new(), names: 0 })
    }

    /// Writes a file at a relative path. The files below a directory must come in a row, as sorted
    /// keys do. Each directory is then created once, so that two names which the file system treats
    /// as one, such as `A` and `a`, give `AlreadyExists` instead of being merged.
    pub(super) fn write(&mut self, name: &Path, content: &[u8]) -> io::Result<()> {
        let mut folder = PathBuf::new();
        for part in name.parent().into_iter().flatten() {
            folder.push(part);
            if !self.last_folder.starts_with(&folder) {
                create_new_folder(&self.path.join(&folder))?;
            }
        }
        self.last_folder = folder;
        self.names = self.names.wrapping_add(hash(name));
        private().create_new(true).open(self.path.join(name))?.write_all(content)
    }

    pub fn finish(self) -> Result<()> {
        let failed = |error: io::Error| {
            let message = format!("saving {} failed", self.target.display());
            Error::failed(message).local_cause(system_reason(&error))
        };
        if self.stored_names().map_err(failed)? != self.names {
            return Err(failed(io::Error::other("the file system has changed a file's name")));
        }
        if !self.is_inside {
            return fs::rename(&self.path, &self.target).map_err(failed);
        }

        // Check again, because a rename would replace a file that was created meanwhile.
        for entry in self.target.read_dir().map_err(failed)? {
            let entry = entry.map_err(failed)?.path();
            if entry != self.path {
                return Err(not_empty(&self.target, &entry));
            }
        }
        let moved = self.move_up();
        moved.map_err(|error| failed(error).hint("empty the directory: it may be incomplete"))
    }

    /// The sum for `names`, as the directory lists them. Some file systems accept a name and store
    /// another: FAT drops a dot at its end, and HFS+ decomposes accented letters.
    fn stored_names(&self) -> io::Result<u64> {
        let mut names = 0_u64;
        for entry in WalkDir::new(&self.path) {
            let entry = entry?;
            // Skip dotted files, because macOS adds them on some file systems.
            let is_dotted = entry.file_name().as_encoded_bytes().starts_with(b".");
            if entry.file_type().is_file() && !is_dotted {
                names = names.wrapping_add(hash(entry.relative_path()));
            }
        }
        Ok(names)
    }

    fn move_up(&self) -> io::Result<()> {
        // Repeat, because some file systems skip entries of a directory that changes while it is
        // being read.
        while self.path.read_dir()?.next().is_some() {
            for entry in self.path.read_dir()? {
                let entry = entry?;
                fs::rename(entry.path(), self.target.join(entry.file_name()))?;
            }
        }
        Ok(())
    }
}

impl Drop for DraftDirectory {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.path);
    }
}

/// Creates a directory that only its owner can enter. Fails if the name exists.
fn create_new_folder(path: &Path) -> io::Result<()> {
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(false).create(path)
}

fn hash(name: &Path) -> u64 {
    let mut hasher = DefaultHasher::new();
    name.hash(&mut hasher);
    hasher.finish()
}

fn not_empty(target: &Path, entry: &Path) -> Error {
    let message = format!("{} is not empty: it contains {}", target.display(), entry.display());
    Error::new(Kind::ConditionNotMet, message).hint("specify a new or an empty directory")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn draft_with_file(target: &Path) -> DraftDirectory {
        let mut draft = DraftDirectory::new(target).unwrap();
        draft.write(Path::new("a/x"), b"new").unwrap();
        draft
    }

    /// A file system that ignores case has these names already after `B/x` and `C` were written.
    #[test]
    fn existing_names_are_neither_merged_nor_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let mut draft = draft_with_file(folder.path());
        fs::create_dir(draft.path.join("b")).unwrap();
        fs::write(draft.path.join("c"), "").unwrap();
        for name in ["b/y", "c"] {
            let error = draft.write(Path::new(name), b"").unwrap_err();
            assert_eq!(error.kind(), io::ErrorKind::AlreadyExists, "{name}");
        }
    }

    #[test]
    fn name_that_the_file_system_changes_leaves_no_file() {
        let folder = tempfile::tempdir().unwrap();
        let draft = draft_with_file(&folder.path().join("new"));
        fs::rename(draft.path.join("a/x"), draft.path.join("a/y")).unwrap();
        assert!(draft.finish().is_err());
        assert_eq!(folder.path().read_dir().unwrap().count(), 0);
    }

    #[test]
    fn file_that_appears_meanwhile_is_kept() {
        for exists in [false, true] {
            let folder = tempfile::tempdir().unwrap();
            let target = if exists { folder.path().to_owned() } else { folder.path().join("new") };
            let draft = draft_with_file(&target);
            fs::create_dir_all(&target).unwrap();
            fs::write(target.join("notes"), "").unwrap();
            assert!(draft.finish().is_err());
            assert_eq!(target.read_dir().unwrap().count(), 1);
            assert_eq!(folder.path().read_dir().unwrap().count(), 1);
        }
    }
}
