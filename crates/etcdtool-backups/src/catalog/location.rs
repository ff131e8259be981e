//! The files in a directory, or the objects below a prefix of a bucket.

use std::collections::BTreeMap;
use std::fmt;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom};
use std::path::PathBuf;

use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::files::{Draft, OutputTarget, SMALL, read_at_most};
use etcdtool_client::base::to_hex;
use etcdtool_client::{Error, Result};
use ring::digest::{self, SHA256};

use super::name::BackupName;
use crate::save::{Destination, Stored};
use crate::snapshot::open::{Content, check_size};
use crate::store::{Bucket, Upload};
use crate::{Address, Storage};

/// The prefix of the label that identifies snapshots uploaded by `backup create`; the timeline and
/// the revision follow it. The file name is no proof, because `snapshot save` and the command of
/// `--pipe` can use the same name.
const LABEL: &str = "backup-";
/// The number of subdirectories that are searched for backups if a location has none itself.
const MAX_SEARCHED: usize = 20;

/// The names of files, with their sizes if the listing has them.
pub type Files = BTreeMap<String, Option<u64>>;

/// Where backups are stored.
#[derive(Clone, Debug)]
pub enum Location {
    Directory(PathBuf),
    Bucket(Box<Bucket>),
}

impl Location {
    pub fn new(address: &Address, storage: &Storage) -> Result<Self> {
        if let Some(bucket) = storage.bucket(address)? {
            return Ok(Self::Bucket(Box::new(bucket)));
        }
        let path = address.as_written();
        if let Some((scheme, _)) = path.to_string_lossy().split_once("://")
            && !path.exists()
        {
            let error = Error::usage(format!("{scheme}:// is not supported"));
            return Err(error.hint("specify a directory, s3://BUCKET/PATH or az://CONTAINER/PATH"));
        }
        Ok(Self::Directory(path.to_owned()))
    }

    pub fn is_bucket(&self) -> bool {
        matches!(self, Self::Bucket(_))
    }

    pub fn address_of(&self, file: &str) -> Address {
        match self {
            Self::Directory(directory) => Address::File(directory.join(file)),
            Self::Bucket(bucket) => Address::Object(bucket.join(file).url()),
        }
    }

    /// Detects a file's type from its first bytes, ignoring its name. Fails if they cannot be read.
    pub(super) fn content_of(&self, file: &str) -> Result<Content> {
        match self {
            Self::Directory(directory) => Content::of_file(&directory.join(file)),
            Self::Bucket(bucket) => {
                let mut download = bucket.join(file).download()?;
                let content = Content::of(&mut download);
                download.check().map(|()| content)
            }
        }
    }

    pub fn files(&self) -> Result<Files> {
        let directory = match self {
            Self::Directory(directory) => directory,
            Self::Bucket(bucket) => {
                let objects = bucket.list()?;
                return Ok(objects.into_iter().map(|(name, size)| (name, Some(size))).collect());
            }
        };
        let entries = fs::read_dir(directory).and_then(Iterator::collect::<io::Result<Vec<_>>>);
        let entries = entries.map_err(|error| {
            let message = format!("cannot read the directory {}", directory.display());
            let error = Error::usage(message).local_cause(system_reason(&error));
            match Address::local(directory).backup_name() {
                Some(_) => error.hint("this is the name of a single backup: specify its directory; 'backup check', 'backup restore' and --from take DIRECTORY/NAME"),
                None if directory.is_file() => error.hint("this is a file: 'snapshot restore', 'snapshot status' and 'snapshot save' take a single snapshot"),
                None => error,
            }
        })?;
        let names = entries.into_iter().map(|it| it.file_name().into_string());
        Ok(names.flatten().map(|name| (name, None)).collect())
    }

    /// Whether `backup create` has written here. False if the listing fails.
    pub fn has_backups(&self) -> bool {
        self.try_has_backups().unwrap_or(false)
    }

    /// Like [`Self::has_backups`], but returns the listing's error.
    pub fn try_has_backups(&self) -> Result<bool> {
        Ok(has_backup(&self.files()?))
    }

    /// The directories or folders among `files` in which `backup create` has written. Searches only
    /// the first [`MAX_SEARCHED`] of them.
    pub(super) fn children_with_backups(&self, files: &Files) -> Vec<Self> {
        let children = files.keys().filter_map(|name| self.child(name));
        let mut found = Vec::new();
        for child in children.take(MAX_SEARCHED) {
            match child.files() {
                Ok(files) if has_backup(&files) => found.push(child),
                // Stop if the store fails, because each further listing would run through all
                // retries.
                Err(error) if self.is_bucket() && error.kind() != Kind::Refused => break,
                _ => {}
            }
        }
        found
    }

    /// The location with this name in the listing; `None` for a file or an object.
    fn child(&self, name: &str) -> Option<Self> {
        match self {
            Self::Directory(directory) => {
                let path = directory.join(name);
                path.is_dir().then_some(Self::Directory(path))
            }
            Self::Bucket(bucket) => {
                let folder = bucket.join(name.strip_suffix('/')?);
                Some(Self::Bucket(Box::new(folder)))
            }
        }
    }

    /// The timeline and the revision of a snapshot that [`Location::create`] has uploaded; none for
    /// any other file.
    pub(super) fn uploaded_timeline(&self, file: &str) -> Option<(u32, i64)> {
        let Self::Bucket(bucket) = self else {
            return None;
        };
        let label = bucket.join(file).label().ok()??;
        let (timeline, revision) = label.strip_prefix(LABEL)?.split_once('-')?;
        Some((timeline.parse().ok()?, revision.parse().ok()?))
    }

    /// The content of a small file.
    pub(super) fn read(&self, file: &str) -> Result<Found<Vec<u8>>> {
        match self {
            Self::Directory(directory) => {
                let file = File::open(directory.join(file));
                Ok(of_file(file.and_then(|file| read_at_most(SMALL, file))))
            }
            Self::Bucket(bucket) => of_object(bucket.join(file).download().and_then(|mut it| {
                let read = read_at_most(SMALL, &mut it);
                it.check().map(|()| of_file(read))
            })),
        }
    }

    /// The size and the last bytes of a file.
    pub(super) fn read_end(&self, file: &str, files: &Files) -> Result<Found<Stored>> {
        let start = |size: u64| size.saturating_sub(Stored::END as u64);
        match (self, files.get(file)) {
            (Self::Directory(directory), _) => {
                let file = File::open(directory.join(file));
                Ok(of_file(file.and_then(|mut file| {
                    let size = file.metadata()?.len();
                    let mut end = Vec::new();
                    file.seek(SeekFrom::Start(start(size)))?;
                    file.take(Stored::END as u64).read_to_end(&mut end)?;
                    Ok(Stored { size, end, ..Stored::default() })
                })))
            }
            // Do not read an empty object, because a request for an empty range fails.
            (Self::Bucket(_), Some(Some(0))) => Ok(Found::Content(Stored::default())),
            (Self::Bucket(bucket), Some(&Some(size))) => {
                let end = bucket.join(file).read_range(start(size)..size);
                of_object(end.map(|end| Found::Content(Stored { size, end, ..Stored::default() })))
            }
            (Self::Bucket(_), _) => Ok(Found::Missing),
        }
    }

    /// The SHA-256, in hex, of a file of `size` bytes, excluding its last 32 bytes.
    pub(super) fn sha256(&self, file: &str, size: u64) -> Result<String> {
        let length = size.saturating_sub(Stored::END as u64);
        let hashed = match self {
            Self::Directory(directory) => {
                File::open(directory.join(file)).and_then(|it| sha256(it.take(length)))
            }
            Self::Bucket(bucket) => {
                let mut download = bucket.join(file).download()?;
                check_size(&self.address_of(file), download.size(), size)?;
                let hashed = sha256((&mut download).take(length));
                download.check().map(|()| hashed)?
            }
        };
        hashed.map_err(|error| {
            let message = format!("cannot read {}", self.address_of(file));
            Error::failed(message).local_cause(system_reason(&error))
        })
    }

    /// Writes a small file atomically.
    pub(crate) fn write(&self, file: &str, bytes: Vec<u8>) -> Result<()> {
        match self {
            Self::Directory(directory) => {
                let path = directory.join(file);
                let mut draft = Draft::beside(&path)?;
                // After a check by root, the user who makes the backups must still be able to read
                // the JSON file.
                draft.keep_access_of(&path);
                draft.write(&bytes)?;
                draft.finish()
            }
            Self::Bucket(bucket) => bucket.join(file).write(bytes),
        }
    }

    /// Starts writing a backup's snapshot. In a bucket, the upload does not overwrite an existing
    /// object.
    pub async fn create(&self, file: &str, timeline: u32, revision: i64) -> Result<Destination> {
        Ok(match self {
            Self::Directory(directory) => {
                Destination::Local(OutputTarget::File(Draft::beside(&directory.join(file))?))
            }
            Self::Bucket(bucket) => {
                let object = bucket.join(file);
                let label = format!("{LABEL}{timeline}-{revision}");
                let upload = Upload::start_with_label(&object, false, &label).await?;
                Destination::Object(Box::new(upload))
            }
        })
    }

    /// Removes a file. Succeeds if it is already missing.
    pub(crate) fn remove_file(&self, file: &str) -> Result<()> {
        let path = match self {
            Self::Directory(directory) => directory.join(file),
            Self::Bucket(bucket) => return bucket.join(file).remove(),
        };
        match fs::remove_file(&path) {
            Err(error) if error.kind() != ErrorKind::NotFound => {
                let failed = Error::failed(format!("removing {} failed", path.display()));
                Err(failed.local_cause(system_reason(&error)))
            }
            _ => Ok(()),
        }
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Directory(directory) => directory.display().fmt(f),
            Self::Bucket(bucket) => bucket.url().fmt(f),
        }
    }
}

/// The result of reading a file. A store failure reveals nothing about the file, so it is returned
/// as an error instead.
pub(super) enum Found<T> {
    Content(T),
    Missing,
    /// The file cannot be read, for this reason.
    Unreadable(String),
}

fn has_backup(files: &Files) -> bool {
    files.keys().any(|file| BackupName::of_file(file).is_some())
}

fn sha256(mut input: impl Read) -> io::Result<String> {
    let mut hash = digest::Context::new(&SHA256);
    let mut buffer = vec![0; 1 << 20];
    loop {
        match input.read(&mut buffer)? {
            0 => return Ok(to_hex(hash.finish().as_ref())),
            length => hash.update(buffer.get(..length).unwrap_or_default()),
        }
    }
}

fn of_file<T>(read: io::Result<T>) -> Found<T> {
    match read {
        Ok(content) => Found::Content(content),
        Err(error) if error.kind() == ErrorKind::NotFound => Found::Missing,
        Err(error) => Found::Unreadable(system_reason(&error)),
    }
}

fn of_object<T>(read: Result<Found<T>>) -> Result<Found<T>> {
    match read {
        Err(error) if error.kind() == Kind::NotFound => Ok(Found::Missing),
        read => read,
    }
}
