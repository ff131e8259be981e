//! The format `files`: each file below a directory is one key.

use std::collections::HashSet;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::{counted, printable};
use etcdtool_client::{Error, Result};
use walkdir::cursor::{Cursor, Dir, DirEntry};

use super::checkout::{Flaw, FlawKind, WrongContent, is_unfetched};
use super::lines::{MAX_LINE, too_long};
use super::patterns::{self, Patterns, is_never_read};
use super::{Record, check_path};

/// The limit for the sum of all files, which are held in memory.
const MAX_TOTAL: u64 = 1 << 30;

/// The content of a directory. It is read into memory at once, so that every error comes before the
/// first write, and an import writes exactly the bytes that it has checked.
#[derive(Debug, Default)]
pub struct Directory {
    /// The last part of its path.
    pub(crate) name: Vec<u8>,
    /// Sorted by key.
    pub records: Vec<Record>,
    /// The paths of the files and folders that the patterns have matched.
    pub(crate) ignored: HashSet<Vec<u8>>,
    /// Each command decides which of these concern its keys.
    pub flaws: Vec<Flaw>,
    /// Set if links that leave the directory were followed.
    pub warning: Option<String>,
}

impl Directory {
    /// Reads the files below `path`, except those whose name begins with a dot. Fails if there are
    /// none. Unless `is_forced`, a link that leaves the directory is an error.
    pub fn read(path: &Path, is_forced: bool) -> Result<Self> {
        let directory = Self::read_with(path, None, is_forced)?;
        if directory.records.is_empty() {
            return Err(Error::failed(format!("{} has no files", shown(path)))
                .hint("check the path; names that begin with a dot are skipped"));
        }
        Ok(directory)
    }

    /// Like [`Self::read`], but accepts a directory without files, and applies `patterns`.
    pub fn read_with(path: &Path, patterns: Option<&Patterns>, is_forced: bool) -> Result<Self> {
        let listing = Listing::of(Walk { top: path, patterns, is_forced, pass: Pass::Names })?;
        let records = listing.read()?;
        let mut flaws = listing.flaws;
        flaws.retain(|flaw| !patterns.is_some_and(|it| it.hides_content(&flaw.path)));
        if is_unfetched(path) {
            flaws.push(Flaw { path: Vec::new(), kind: FlawKind::UnfetchedSubmodule });
        }
        for record in &records {
            let kind = WrongContent::of(&record.value).map(FlawKind::Content);
            flaws.extend(kind.map(|kind| Flaw { path: record.key.clone(), kind }));
        }

        let warning = listing.leaving_links.first().map(|first| {
            let links = counted(listing.leaving_links.len(), "link", "links");
            format!("followed {links} leading out of {} (first: {})", shown(path), shown(first))
        });
        let name = path.file_name().unwrap_or_default().as_encoded_bytes().to_vec();
        Ok(Self { name, records, ignored: listing.ignored, flaws, warning })
    }

    /// Whether this file or one of its folders exists here, and is ignored.
    pub(crate) fn has_ignored(&self, path: &[u8]) -> bool {
        let mut folders = memchr::memchr_iter(b'/', path).map(|slash| path.split_at(slash).0);
        self.ignored.contains(path) || folders.any(|folder| self.ignored.contains(folder))
    }

    pub(crate) fn has_file(&self, name: &[u8]) -> bool {
        self.records.binary_search_by(|record| record.key.as_slice().cmp(name)).is_ok()
    }
}

#[derive(Debug, PartialEq, Eq)]
struct ListedFile {
    key: Vec<u8>,
    size: u64,
    modified: Option<SystemTime>,
    /// Tells the files of two releases apart if a build tool has given them equal times.
    inode: u64,
}

/// What a walk through the directory reads.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pass {
    Names,
    Content,
}

#[derive(Clone, Copy)]
struct Walk<'a> {
    /// The directory. A file's key is its path below this one.
    top: &'a Path,
    patterns: Option<&'a Patterns>,
    is_forced: bool,
    pass: Pass,
}

/// The files below a directory.
struct Listing<'a> {
    walk: Walk<'a>,
    /// In the order of the walk.
    files: Vec<ListedFile>,
    /// The content of each file, if the pass reads it.
    values: Vec<Vec<u8>>,
    bytes: u64,
    ignored: HashSet<Vec<u8>>,
    flaws: Vec<Flaw>,
    leaving_links: Vec<PathBuf>,
    /// For each link on the way to the current file, the real path of the folder that has the link.
    link_folders: Vec<PathBuf>,
}

impl<'a> Listing<'a> {
    fn of(walk: Walk<'a>) -> Result<Self> {
        let cannot_read = || Error::usage(format!("cannot read {}", shown(walk.top)));
        let metadata = fs::metadata(walk.top)
            .map_err(|error| cannot_read().local_cause(system_reason(&error)))?;
        if !metadata.is_dir() {
            return Err(cannot_read().local_cause("--format files needs a directory"));
        }
        let mut listing = Self {
            walk,
            files: Vec::new(),
            values: Vec::new(),
            bytes: 0,
            ignored: HashSet::new(),
            flaws: Vec::new(),
            leaving_links: Vec::new(),
            link_folders: Vec::new(),
        };
        listing.add_folder(walk.top)?;
        Ok(listing)
    }

    /// Reads the files in a second walk. Fails if a checkout or an update of a ConfigMap has
    /// changed them since this listing.
    fn read(&self) -> Result<Vec<Record>> {
        let Self { files, values, .. } = Self::of(Walk { pass: Pass::Content, ..self.walk })?;
        if files != self.files {
            let message = format!("{} changed while it was being read", shown(self.walk.top));
            return Err(Error::failed(message).hint("run the command again"));
        }
        let mut records = Vec::with_capacity(files.len());
        for (file, value) in files.into_iter().zip(values) {
            records.push(Record { key: file.key, value, ..Record::default() });
        }
        // A walk has `a/b` before `a.b`, while etcd has them the other way round.
        records.sort_unstable_by(|one, other| one.key.cmp(&other.key));
        Ok(records)
    }

    /// Adds the files below `folder`. Each is opened through the handle of its folder, so a folder
    /// that is replaced by a link meanwhile is not followed.
    fn add_folder(&mut self, folder: &Path) -> Result<()> {
        // Follow links here, because walkdir would fail on a broken one before its name is seen.
        let mut cursor = Cursor::builder().min_depth(1).sort_by_file_name().build(folder);
        while let Some(found) = cursor.next() {
            let found = found.map_err(|error| {
                let path = error.path().unwrap_or(folder).to_owned();
                unreadable(&path, &error.into_io_error().unwrap_or(io::ErrorKind::Other.into()))
            })?;
            let entry = found.dir_entry();
            let parent = found.parent().ok_or_else(|| invalid(folder, "it was closed"))?;
            let parts = entry.path().strip_prefix(self.walk.top).unwrap_or(entry.path()).iter();
            let key = parts.map(|part| part.as_encoded_bytes()).collect::<Vec<_>>().join(&b'/');
            let is_link = entry.path_is_symlink();
            let is_folder =
                if is_link { entry.path().is_dir() } else { entry.file_type().is_dir() };

            if self.skips(entry.file_name().as_encoded_bytes(), &key, is_folder) {
                if is_folder && !is_link {
                    cursor.skip_current_dir();
                }
                continue;
            }
            if is_folder && self.walk.pass == Pass::Names && is_unfetched(entry.path()) {
                let path = [&key[..], b"/"].concat();
                self.flaws.push(Flaw { path, kind: FlawKind::UnfetchedSubmodule });
            }
            if is_link {
                self.add_link(parent, entry, key)?;
            } else if !is_folder {
                self.add_file(parent, entry, key)?;
            }
        }
        Ok(())
    }

    /// Whether the entry with this name and this key is left out. Notes it if a pattern says so.
    fn skips(&mut self, name: &[u8], key: &[u8], is_folder: bool) -> bool {
        let Some(patterns) = self.walk.patterns else {
            return name.starts_with(b".");
        };
        if name == patterns::FILE.as_bytes() && key != name {
            let path = key.trim_suffix(name).to_vec();
            self.flaws.push(Flaw { path, kind: FlawKind::NestedPatterns });
        }
        if is_never_read(name) {
            return true;
        }
        let is_ignored = patterns.matches(key, is_folder);
        if is_ignored {
            self.ignored.insert(key.to_vec());
        }
        is_ignored
    }

    fn add_link(&mut self, parent: &Dir, entry: &DirEntry, key: Vec<u8>) -> Result<()> {
        let (link, top) = (entry.path(), self.walk.top);
        let cannot_follow = || Error::failed(format!("cannot follow the link {}", shown(link)));
        let resolve = |path: &Path| {
            let real = fs::canonicalize(path);
            real.map_err(|error| cannot_follow().local_cause(system_reason(&error)))
        };
        // Only links are resolved, because that fails below a folder that the user cannot enter.
        let target = resolve(link)?;
        // Treat `.git` as outside, because CI systems put their token into its `config`.
        let below_root = target.strip_prefix(resolve(top)?);
        if !below_root.is_ok_and(|path| path.iter().all(|part| part != ".git")) {
            if !self.walk.is_forced {
                let (link, top, target) = (shown(link), shown(top), shown(&target));
                return Err(Error::failed(format!("the link {link} points outside {top}, to {target}"))
                    .hint("a link could copy a secret into etcd, so replace it with a copy; to follow it anyway, add --force"));
            }
            self.leaving_links.push(link.to_owned());
        }
        if !target.is_dir() {
            return self.add_file(parent, entry, key);
        }

        self.link_folders.push(resolve(link.parent().unwrap_or(top))?);
        if self.link_folders.iter().any(|folder| folder.starts_with(&target)) {
            return Err(cannot_follow().local_cause("it forms a loop"));
        }
        self.add_folder(link)?;
        self.link_folders.pop();
        Ok(())
    }

    fn add_file(&mut self, parent: &Dir, entry: &DirEntry, key: Vec<u8>) -> Result<()> {
        let (path, name) = (entry.path(), entry.file_name());
        let read_metadata = || {
            // Only a link that `add_link` has checked is followed.
            let metadata = if entry.path_is_symlink() {
                parent.metadata(name)
            } else {
                parent.symlink_metadata(name)
            };
            metadata.map_err(|error| unreadable(path, &error))
        };
        let mut metadata = read_metadata()?;
        // Never open another kind of file, because reading a named pipe or a device may not end.
        if !metadata.is_file() {
            return Err(invalid(path, "it is not a regular file"));
        }
        check_size(path, metadata.len())?;
        self.bytes += metadata.len();
        if self.bytes > MAX_TOTAL {
            let reason = format!("its files total more than {} GiB", MAX_TOTAL >> 30);
            return Err(invalid(self.walk.top, reason).hint("check the path"));
        }
        check_path(&key).map_err(|reason| {
            Error::failed(format!("the name {} cannot be a key", shown(path))).local_cause(reason)
        })?;

        if self.walk.pass == Pass::Content {
            let mut value = Vec::with_capacity(usize::try_from(metadata.len()).unwrap_or_default());
            // Limit the read, because the file can have grown since it was listed.
            parent
                .open_file(name)
                .and_then(|file| file.take(MAX_LINE as u64 + 1).read_to_end(&mut value))
                .map_err(|error| unreadable(path, &error))?;
            self.values.push(value);
            // Look again, so that a write during the read counts as a change.
            metadata = read_metadata()?;
        }
        let inode = cfg_select! {
            unix => walkdir::os::unix::MetadataExt::ino(&metadata),
            _ => 0,
        };
        self.files.push(ListedFile {
            key,
            size: metadata.len(),
            modified: metadata.modified().ok(),
            inode,
        });
        Ok(())
    }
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
    fn switch_to_a_release_with_equal_sizes_and_times_is_detected() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        for release in ["current", "next"] {
            fs::create_dir(path(release)).unwrap();
            let file = fs::File::create(path(release).join("port")).unwrap();
            file.set_modified(SystemTime::UNIX_EPOCH).unwrap();
        }
        let top = &path("current");
        let listing =
            Listing::of(Walk { top, patterns: None, is_forced: false, pass: Pass::Names });
        fs::rename(top, path("old")).unwrap();
        fs::rename(path("next"), top).unwrap();
        assert!(listing.unwrap().read().is_err());
    }

    #[test]
    fn change_after_the_listing_is_detected() {
        for (name, text) in [("a", "longer"), ("new", "1")] {
            let folder = tempfile::tempdir().unwrap();
            fs::write(folder.path().join("a"), "1").unwrap();
            let listing = Listing::of(Walk {
                top: folder.path(),
                patterns: None,
                is_forced: false,
                pass: Pass::Names,
            })
            .unwrap();
            listing.read().unwrap();
            fs::write(folder.path().join(name), text).unwrap();
            assert!(listing.read().is_err(), "{name}");
        }
    }
}
