//! The format `files`: each file below a directory is one key.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::{counted, printable};
use etcdtool_client::{Error, Result};
use walkdir::{DirEntry, WalkDir};

use super::lines::{MAX_LINE, too_long};
use super::{Record, check_file_name};

/// The content of a directory. It is read into memory at once, so that every error comes before the
/// first write, and an import writes exactly the bytes that it has checked.
pub struct Directory {
    /// Sorted by key, and never empty.
    pub records: Vec<Record>,
    /// Set if links that leave the directory were followed.
    pub warning: Option<String>,
}

impl Directory {
    /// Reads all files below `path`. Unless `is_forced`, a link that leaves it is an error.
    pub fn read(path: &Path, is_forced: bool) -> Result<Self> {
        let listing = Listing::of(path, is_forced)?;
        if listing.files.is_empty() {
            return Err(Error::failed(format!("{} has no files", shown(path)))
                .hint("check the path; names that begin with a dot are skipped"));
        }
        let records = listing.files.iter().map(ListedFile::read).collect::<Result<_>>()?;
        listing.check_unchanged(path)?;

        let warning = listing.leaving_links.first().map(|first| {
            let links = counted(listing.leaving_links.len(), "link", "links");
            format!("followed {links} out of {}, such as {}", shown(path), shown(first))
        });
        Ok(Self { records, warning })
    }
}

#[derive(Debug, PartialEq, Eq)]
struct ListedFile {
    key: Vec<u8>,
    path: PathBuf,
    size: u64,
    modified: Option<SystemTime>,
}

impl ListedFile {
    fn read(&self) -> Result<Record> {
        let mut value = Vec::with_capacity(usize::try_from(self.size).unwrap_or_default());
        // Limit the read, because the file can have grown since it was listed.
        File::open(&self.path)
            .and_then(|file| file.take(MAX_LINE as u64 + 1).read_to_end(&mut value))
            .map_err(|error| unreadable(&self.path, &error))?;
        check_size(&self.path, value.len() as u64)?;
        Ok(Record { key: self.key.clone(), value, ..Record::default() })
    }
}

/// The files below a directory, without their content.
struct Listing {
    /// The directory's path without links.
    root: PathBuf,
    is_forced: bool,
    files: Vec<ListedFile>,
    leaving_links: Vec<PathBuf>,
    /// For each link on the way to the current file, the real path of the folder that has the link.
    link_folders: Vec<PathBuf>,
}

impl Listing {
    fn of(path: &Path, is_forced: bool) -> Result<Self> {
        let cannot_read = || Error::usage(format!("cannot read {}", shown(path)));
        let root = fs::canonicalize(path)
            .map_err(|error| cannot_read().local_cause(system_reason(&error)))?;
        if !root.is_dir() {
            return Err(cannot_read().local_cause("--format files needs a directory"));
        }
        let mut listing = Self {
            root,
            is_forced,
            files: Vec::new(),
            leaving_links: Vec::new(),
            link_folders: Vec::new(),
        };
        listing.add_folder(path, path)?;
        // A walk has `a/b` before `a.b`, while etcd has them the other way round.
        listing.files.sort_unstable_by(|one, other| one.key.cmp(&other.key));
        Ok(listing)
    }

    /// Fails if a checkout or an update of a ConfigMap has changed the files since this listing.
    fn check_unchanged(&self, path: &Path) -> Result<()> {
        if Self::of(path, self.is_forced)?.files == self.files {
            return Ok(());
        }
        let message = format!("{} changed while it was being read", shown(path));
        Err(Error::failed(message).hint("run the command again"))
    }

    /// Adds the files below `folder`, with their paths below `top` as keys.
    fn add_folder(&mut self, folder: &Path, top: &Path) -> Result<()> {
        // Follow links here, because walkdir would fail on a broken one before filtering its name.
        let entries = WalkDir::new(folder).min_depth(1).sort_by_file_name().into_iter();
        for entry in entries.filter_entry(|entry| !is_hidden(entry)) {
            let entry = entry.map_err(|error| {
                let path = error.path().unwrap_or(folder).to_owned();
                unreadable(&path, &error.into_io_error().unwrap_or(io::ErrorKind::Other.into()))
            })?;
            if entry.path_is_symlink() {
                self.add_link(entry.path(), top)?;
            } else if !entry.file_type().is_dir() {
                self.add_file(entry.path(), top)?;
            }
        }
        Ok(())
    }

    fn add_link(&mut self, link: &Path, top: &Path) -> Result<()> {
        let cannot_follow = || Error::failed(format!("cannot follow the link {}", shown(link)));
        let resolve = |path: &Path| {
            let real = fs::canonicalize(path);
            real.map_err(|error| cannot_follow().local_cause(system_reason(&error)))
        };
        let target = resolve(link)?;
        // Treat `.git` as outside, because CI systems put their token into its `config`.
        let below_root = target.strip_prefix(&self.root);
        if !below_root.is_ok_and(|path| path.iter().all(|part| part != ".git")) {
            if !self.is_forced {
                let (link, top, target) = (shown(link), shown(top), shown(&target));
                return Err(Error::failed(format!("the link {link} leaves {top}: it leads to {target}"))
                    .hint("a link could copy a secret into etcd, so replace it with a copy; to follow it anyway, add --force"));
            }
            self.leaving_links.push(link.to_owned());
        }
        if !target.is_dir() {
            return self.add_file(link, top);
        }

        self.link_folders.push(resolve(link.parent().unwrap_or(top))?);
        if self.link_folders.iter().any(|folder| folder.starts_with(&target)) {
            return Err(cannot_follow().local_cause("it forms a loop"));
        }
        self.add_folder(link, top)?;
        self.link_folders.pop();
        Ok(())
    }

    fn add_file(&mut self, path: &Path, top: &Path) -> Result<()> {
        let metadata = fs::metadata(path).map_err(|error| unreadable(path, &error))?;
        // Never open another kind of file, because reading a named pipe or a device may not end.
        if !metadata.is_file() {
            return Err(invalid(path, "it is not a regular file"));
        }
        check_size(path, metadata.len())?;

        let parts = path.strip_prefix(top).unwrap_or(path).iter();
        let key = parts.map(|part| part.as_encoded_bytes()).collect::<Vec<_>>().join(&b'/');
        check_file_name(&key).map_err(|reason| {
            Error::failed(format!("the name {} cannot be a key", shown(path))).local_cause(reason)
        })?;
        self.files.push(ListedFile {
            key,
            path: path.to_owned(),
            size: metadata.len(),
            modified: metadata.modified().ok(),
        });
        Ok(())
    }
}

fn is_hidden(entry: &DirEntry) -> bool {
    entry.file_name().as_encoded_bytes().starts_with(b".")
}

fn check_size(path: &Path, size: u64) -> Result<()> {
    if size > MAX_LINE as u64 {
        return Err(invalid(path, too_long("it")));
    }
    Ok(())
}

fn shown(path: &Path) -> String {
    printable(path.as_os_str().as_encoded_bytes()).into_owned()
}

fn invalid(path: &Path, reason: impl Into<String>) -> Error {
    Error::failed(format!("cannot read {}", shown(path))).local_cause(reason)
}

fn unreadable(path: &Path, error: &io::Error) -> Error {
    invalid(path, system_reason(error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn change_after_the_listing_is_detected() {
        for (name, text) in [("a", "longer"), ("new", "1")] {
            let folder = tempfile::tempdir().unwrap();
            fs::write(folder.path().join("a"), "1").unwrap();
            let listing = Listing::of(folder.path(), false).unwrap();
            listing.check_unchanged(folder.path()).unwrap();
            fs::write(folder.path().join(name), text).unwrap();
            assert!(listing.check_unchanged(folder.path()).is_err(), "{name}");
        }
    }
}
