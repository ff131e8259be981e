//! Lists, reads and writes change files. They are in a separate folder, which earlier releases do
//! not read.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::ops::ControlFlow;
use std::thread;

use anyhow::Context as _;
use etcdtool_client::base::Unit;
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::base::files::Compression;
use etcdtool_client::{Error, Result};

use super::content::{Content, id_of};
use super::damage::{files_with_damage, record_of};
use super::name::ChangeFile;
use crate::Storage;
use crate::catalog::Location;
use crate::snapshot::error::cannot_read;

pub(super) const FOLDER: &str = "changes";
/// A marker file that shows in a bucket's listing that the changes folder exists.
pub(super) const MARKER_FILE: &str = "changes.json";
/// The number of files that are read or removed at the same time.
const AT_ONCE: usize = 8;
/// The read limit for a change file, just above the maximum size of a protobuf message.
const MAX_SIZE: u64 = 2 << 30;

#[derive(Clone)]
pub struct ChangeFolder {
    backups: Location,
    changes: Location,
}

impl ChangeFolder {
    pub fn of(backups: &Location) -> Self {
        let changes = match backups {
            Location::Directory(directory) => Location::Directory(directory.join(FOLDER)),
            Location::Bucket(bucket) => Location::Bucket(Box::new(bucket.join(FOLDER))),
        };
        let backups = backups.clone();
        Self { backups, changes }
    }

    pub(super) fn backups(&self) -> &Location {
        &self.backups
    }

    /// Prepares the folder for a follower.
    pub fn create(&self) -> Result<()> {
        if self.backups.files()?.contains_key(MARKER_FILE) && !self.is_missing() {
            return Ok(());
        }
        if let Location::Directory(directory) = &self.changes
            && let Err(error) = fs::create_dir(directory)
            && error.kind() != ErrorKind::AlreadyExists
        {
            let message = format!("cannot create the directory {}", directory.display());
            return Err(Error::usage(message).local_cause(system_reason(&error)));
        }
        let marker = b"{\"format\": \"etcdtool-changes\"}\n";
        self.backups.write(MARKER_FILE, marker.to_vec())
    }

    fn is_missing(&self) -> bool {
        let Location::Directory(directory) = &self.changes else {
            return false;
        };
        match directory.metadata() {
            Ok(metadata) => !metadata.is_dir(),
            Err(error) => error.kind() == ErrorKind::NotFound,
        }
    }

    pub fn list(&self) -> Result<Vec<ChangeFile>> {
        if self.is_missing() {
            return Ok(Vec::new());
        }
        let names = self.changes.files()?.into_keys();
        Ok(files_with_damage(names))
    }

    /// Lists the files whose names begin with one of the sorted prefixes `starts`. In a directory,
    /// it lists all files.
    pub(super) fn list_some(&self, starts: &[String]) -> Result<Vec<ChangeFile>> {
        let Location::Bucket(bucket) = &self.changes else {
            return self.list();
        };
        let mut names = Vec::new();
        for start in starts {
            names.extend(bucket.list_from(start)?.into_iter().map(|(name, _)| name));
        }
        Ok(files_with_damage(names.into_iter()))
    }

    pub(super) fn is_gone(&self, file: &ChangeFile, storage: &Storage) -> bool {
        storage.is_gone(&self.changes.address_of(&file.to_string()))
    }

    /// Stores a change file. Its name contains its checksum, so writing it again is harmless.
    pub fn write(&self, file: &ChangeFile, bytes: Vec<u8>) -> Result<()> {
        self.changes.write(&file.to_string(), bytes)
    }

    pub(super) fn record_damage(&self, file: &ChangeFile) -> Result<()> {
        self.changes.write(&record_of(file), Vec::new())
    }

    pub(super) fn clear_damage(&self, file: &ChangeFile) -> Result<()> {
        self.changes.remove_file(&record_of(file))
    }

    /// Removes files in batches of `AT_ONCE`, and stops after the first batch with an error. The
    /// oldest batch goes first, because the store's object lock expires in that order.
    ///
    /// A batch is removed in parallel, so an interruption or an error can leave a hole within that
    /// batch. Kept files never need the removed ones, but `backup check` can report the hole as a
    /// missing file until retention has removed the files before it.
    pub fn remove(&self, files: &[ChangeFile]) -> Result<()> {
        for batch in files.chunks(AT_ONCE) {
            let results = at_once(batch, |file| {
                self.changes.remove_file(&file.to_string())?;
                if file.is_damaged {
                    self.clear_damage(file)?;
                }
                Ok(())
            });
            for result in results {
                result?;
            }
        }
        Ok(())
    }

    /// Passes the content of each file to `handle` in order, until `handle` returns `Break`.
    pub(super) fn read_each(
        &self,
        files: &[ChangeFile],
        storage: &Storage,
        mut handle: impl FnMut(Content) -> Result<ControlFlow<()>>,
    ) -> Result<()> {
        let total = Some(files.len() as u64);
        let progress = storage.reporter().progress("reading changes", total, Unit::Items);
        for files in files.chunks(AT_ONCE) {
            for content in at_once(files, |file| self.read(file, storage)) {
                progress.advance(1);
                if handle(content?)?.is_break() {
                    return Ok(());
                }
            }
        }
        Ok(())
    }

    /// Reads each file, and returns the damaged ones with their errors.
    pub(super) fn damaged(
        &self,
        files: &[ChangeFile],
        storage: &Storage,
    ) -> Result<Vec<(u64, Error)>> {
        let total = Some(files.len() as u64);
        let progress = storage.reporter().progress("reading changes", total, Unit::Items);
        let mut damaged = Vec::new();
        for files in files.chunks(AT_ONCE) {
            let results = at_once(files, |file| self.read(file, storage).map(drop));
            for (file, result) in files.iter().zip(results) {
                match result {
                    Err(error) if error.kind() == Kind::Unhealthy => damaged.push((file.id, error)),
                    result => result?,
                }
                progress.advance(1);
            }
        }
        Ok(damaged)
    }

    /// Reads, verifies and decodes a change file. Damage is an error of kind `Unhealthy`.
    pub(super) fn read(&self, file: &ChangeFile, storage: &Storage) -> Result<Content> {
        let address = self.changes.address_of(&file.to_string());
        let damaged = |reason: &str| {
            Error::new(Kind::Unhealthy, format!("{address} is damaged"))
                .local_cause(reason)
                .hint("select an earlier time with --at, or one after the next snapshot")
        };

        let mut bytes = match &self.changes {
            Location::Directory(_) => File::open(address.as_written())
                .and_then(read_all)
                .map_err(|error| cannot_read(address.as_written(), &error))?,
            Location::Bucket(bucket) => {
                let mut download = bucket.join(&file.to_string()).download()?;
                let bytes = read_all(&mut download);
                download.check()?;
                bytes.context("downloading a change file failed")?
            }
        };
        if id_of(&bytes) != file.id {
            return Err(damaged("the checksum is wrong"));
        }

        let undecodable = |error: io::Error| damaged(&system_reason(&error));
        if file.form.is_encrypted {
            let no_key = || {
                let hint =
                    "pass --identity with the private key for one of the --encrypt-to recipients";
                Error::usage(format!("there is no key that can decrypt {address}")).hint(hint)
            };
            let plain = storage.identities()?.ok_or_else(no_key)?.decrypt(bytes.as_slice());
            let plain = read_all(plain.map_err(undecodable)?.ok_or_else(no_key)?);
            bytes = plain.map_err(undecodable)?;
        }

        if file.form.is_compressed {
            let plain = Compression::Zstd.decoder(bytes.as_slice(), |_| true).and_then(read_all);
            bytes = plain.map_err(undecodable)?;
        }

        match Content::parse(file, bytes.into()) {
            Some(content) => content.map_err(damaged),
            None => {
                Err(Error::failed(format!("{address} has a newer format"))
                    .hint("use a newer etcdtool"))
            }
        }
    }
}

fn read_all(input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    input.take(MAX_SIZE).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Processes the files in parallel, with one thread per file.
fn at_once<T: Send>(
    files: &[ChangeFile],
    work: impl Fn(&ChangeFile) -> Result<T> + Sync,
) -> Vec<Result<T>> {
    thread::scope(|scope| {
        let threads: Vec<_> = files.iter().map(|file| scope.spawn(|| work(file))).collect();
        let lost = |_| Err(Error::failed("a thread ended without a result"));
        threads.into_iter().map(|it| it.join().unwrap_or_else(lost)).collect::<Vec<_>>()
    })
}
