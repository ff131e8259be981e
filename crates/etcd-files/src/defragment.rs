use std::fs::{self, File};
use std::io::{self, Seek, SeekFrom, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::leaf::EntryKind;
use crate::meta::Meta;
use crate::staging::sync_folder;
use crate::tree_writer::{PageWriter, TreeWriter};
use crate::{Database, Error, MappedFile};

/// The minimum file size in pages; bbolt refuses smaller files.
const MIN_PAGES: u64 = 4;

/// File name prefix of an unfinished database. etcd uses the same one.
const TEMPORARY: &str = "db.tmp.";

/// Replaces the `db` file of a stopped member by a copy without free pages.
///
/// Nothing is changed if this is cancelled in time, or if it fails without
/// [`Error::failed_sync`]. Fails with `WouldBlock` while etcd is running.
pub fn defragment(path: impl AsRef<Path>, is_cancelled: &AtomicBool) -> Result<(), Error> {
    // Resolve symlinks, so that the target file is replaced and not the link.
    let path = fs::canonicalize(path)?;
    let folder = path.parent().unwrap_or(Path::new("/"));
    let old = MappedFile::open_exclusively(&path)?;
    let database = Database::parse(&old)?;
    remove_leftovers(folder)?;
    let mut new = tempfile::Builder::new().prefix(TEMPORARY).tempfile_in(folder)?;
    database.copy_to(&mut Cancellable { file: new.as_file_mut(), is_cancelled })?;
    old.check_complete()?;
    let old = old.into_file();
    copy_owner(&old, new.as_file())?;
    new.as_file().sync_all()?;
    // Close the old file on Windows, which can't replace an open file.
    let old = cfg!(unix).then_some(old);
    new.persist(&path).map_err(|error| error.error)?;
    // Invalidate the old file only after the folder is synced, because until then a power failure
    // can bring that file back.
    match sync_folder(folder) {
        Ok(()) => drop(old.map(invalidate)),
        Err(error) if is_unsupported(&error) => {}
        Err(error) => return Err(Error::unsynced(error)),
    }
    Ok(())
}

/// Whether a sync has failed because the file system cannot sync directories at all.
fn is_unsupported(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::InvalidInput | io::ErrorKind::Unsupported)
}

/// Removes the temporary databases that killed processes left behind. etcd before 3.7 also does
/// this at startup.
fn remove_leftovers(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_name().as_encoded_bytes().starts_with(TEMPORARY.as_bytes()) {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

/// A file whose writes fail once `is_cancelled` is true.
struct Cancellable<'a> {
    file: &'a mut File,
    is_cancelled: &'a AtomicBool,
}

impl Write for Cancellable<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.is_cancelled.load(Ordering::Relaxed) {
            Err(io::Error::other("cancelled"))
        } else {
            self.file.write(bytes)
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

impl Seek for Cancellable<'_> {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.file.seek(position)
    }
}

/// Copies the owner and permissions, so that the old file's user can open the new one.
#[cfg(unix)]
fn copy_owner(from: &File, to: &File) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt, fchown};
    let from = from.metadata()?;
    let created = to.metadata()?;
    if (from.uid(), from.gid()) != (created.uid(), created.gid()) {
        fchown(to, Some(from.uid()), Some(from.gid()))?;
    }
    to.set_permissions(from.permissions())
}

#[cfg(not(unix))]
fn copy_owner(_: &File, _: &File) -> io::Result<()> {
    Ok(())
}

/// Zeroes the meta pages of a replaced file, so that etcd refuses it.
///
/// An etcd that started in the meantime has opened the old file and is waiting for its lock. Its
/// writes there would be lost.
#[cfg(unix)]
fn invalidate(mut file: File) -> io::Result<()> {
    use std::io::Read;
    use std::os::unix::fs::MetadataExt;
    let has_other_name = file.metadata()?.nlink() > 0;
    if has_other_name {
        return Ok(());
    }
    file.rewind()?;
    io::copy(&mut io::repeat(0).take(Database::HEAD), &mut file)?;
    Ok(())
}

#[cfg(not(unix))]
fn invalidate(_: File) -> io::Result<()> {
    Ok(())
}

impl Database<'_> {
    /// Writes the buckets to an empty file, without the free pages. Returns the size of the file.
    pub fn copy_to(&self, out: &mut (impl Write + Seek)) -> Result<u64, Error> {
        write_database(out, self.page_size(), |pages| {
            let (buckets, mut used) = self.buckets_and_pages()?;
            let mut roots = Vec::new();
            for bucket in buckets {
                let mut leaves = bucket.leaves(used);
                let mut tree = TreeWriter::new(EntryKind::Value);
                for leaf in &mut leaves {
                    for (key, value) in leaf?.entries() {
                        tree.add(key, value, pages)?;
                    }
                }
                used = leaves.into_used();
                roots.push((bucket.name(), tree.finish_bucket(pages)?));
            }
            Ok(roots)
        })
    }
}

/// The name of a bucket, and its value in the list of buckets.
type BucketRoot<'a> = (&'a [u8], Vec<u8>);

/// Writes a database to an empty file and returns its size. `write_buckets` must return the buckets
/// sorted by name.
pub(crate) fn write_database<'a>(
    out: &mut (impl Write + Seek),
    page_size: u64,
    write_buckets: impl FnOnce(&mut PageWriter<'_>) -> Result<Vec<BucketRoot<'a>>, Error>,
) -> Result<u64, Error> {
    // Skip the two meta pages for now, because they point to the root, which is known only at the
    // end.
    out.seek(SeekFrom::Start(2 * page_size))?;
    let mut pages = PageWriter::new(out, page_size as usize, 2);
    let roots = write_buckets(&mut pages)?;
    let mut tree = TreeWriter::new(EntryKind::Bucket);
    for (name, root) in &roots {
        tree.add(name, root, &mut pages)?;
    }
    let root = tree.finish(&mut pages)?;
    let page_count = pages.finish()?;
    let size = page_count.max(MIN_PAGES) * page_size;
    if page_count < MIN_PAGES {
        out.seek(SeekFrom::Start(size - 1))?;
        out.write_all(&[0])?;
    }
    out.rewind()?;
    out.write_all(&Meta::encode_new(page_size as usize, root, page_count))?;
    Ok(size)
}
