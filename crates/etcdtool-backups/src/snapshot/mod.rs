//! The content of a snapshot or of a member's database, read without a server.

pub mod error;
mod hash;
pub mod kind;
pub mod log_check;
mod missing_writes;
pub mod open;
mod transfer;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Once, OnceLock};
use std::thread::{self, Scope};
use std::time::SystemTime;

use etcd_files::{Backend, Checksum, Damage, MappedFile, Record, Summary};

use self::error::{cannot_read, damaged};
pub use self::hash::FileHash;
pub use self::missing_writes::MissingWrites;
use self::open::Opened;
pub use self::transfer::Transfer;
use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::{Reporter, Suggestion, Unit, message};
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Error, Result};

use crate::{Address, Storage};

/// How many times to try reading a file that keeps changing.
const ATTEMPTS: usize = 5;

/// A snapshot, or a member's database. It is opened lazily and only once, because a pipe can be
/// read only once and unpacking is slow.
///
/// The first read warns of foreign bytes in the file, of writes that are only in the member's
/// write-ahead log, and of the alarm CORRUPT.
pub struct Snapshot {
    address: Address,
    /// The size that an object is known to have.
    size: Option<u64>,
    storage: Storage,
    opened: OnceLock<Result<Opened>>,
    /// The cached checksum result, with the file's change time when it was computed.
    checksum: OnceLock<(SystemTime, Checksum)>,
    missing_writes: OnceLock<Option<MissingWrites>>,
    warned: Once,
}

/// Which damage a read finds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verify {
    /// Also verifies the checksum if the file has one, which detects changed values but reads the
    /// whole file.
    Checksum,
    /// Only damage in the structure of the pages that are read.
    PagesRead,
}

/// A callback that reads from a database. It is called again if the database has changed meanwhile.
pub trait ReadBackend<T>: Fn(&Backend<'_>) -> std::result::Result<T, etcd_files::Error> {}

impl<T, F: Fn(&Backend<'_>) -> std::result::Result<T, etcd_files::Error>> ReadBackend<T> for F {}

/// What was found in a file.
#[derive(Debug)]
pub struct Inspected<T> {
    /// The name of the file, for messages.
    pub path: PathBuf,
    pub file: Arc<MappedFile>,
    pub transfer: Transfer,
    /// `Checksum::Missing` if the checksum was not verified.
    pub checksum: Checksum,
    /// The first damage, if there is any. Damage inside of values is detected only by the checksum.
    pub content: std::result::Result<T, Damage>,
}

impl<T> Inspected<T> {
    pub fn is_sound(&self) -> bool {
        self.content.is_ok() && self.checksum != Checksum::Wrong
    }

    /// Returns the file and the content, or an error if there is any damage.
    pub fn sound(self) -> Result<(Arc<MappedFile>, T)> {
        if let Some(damage) = &self.transfer.damage {
            let error = damaged(&self.path, &damage.to_string());
            // Replace the usual hint, because `snapshot salvage` finds no keys in such a file
            // either.
            return Err(error.hint("if that is not possible, use another snapshot"));
        }
        match (self.content, self.checksum) {
            (Err(damage), _) => Err(damaged(&self.path, &damage.to_string())),
            (Ok(_), Checksum::Wrong) => Err(damaged(&self.path, "the checksum is wrong")),
            (Ok(content), _) => Ok((self.file, content)),
        }
    }
}

impl Snapshot {
    /// Creates a handle without reading anything. The address can be a member's data directory.
    pub fn new(address: &Address, storage: &Storage) -> Self {
        Self {
            address: address.database(),
            size: None,
            storage: storage.clone(),
            opened: OnceLock::new(),
            checksum: OnceLock::new(),
            missing_writes: OnceLock::new(),
            warned: Once::new(),
        }
    }

    #[must_use]
    pub(super) fn with_size(self, size: Option<u64>) -> Self {
        Self { size, ..self }
    }

    /// Makes each read return this error.
    #[must_use]
    pub(super) fn failed(self, error: Error) -> Self {
        Self { opened: OnceLock::from(Err(error)), ..self.without_log() }
    }

    /// Opens a file that may be damaged. Of an incomplete compressed file, it has the first part.
    pub fn open_damaged(address: &Address, storage: &Storage) -> Result<Self> {
        let mut snapshot = Self::new(address, storage);
        snapshot.opened = OnceLock::from(Ok(open::open_damaged(&snapshot.address, storage)?));
        Ok(snapshot)
    }

    /// Reads a pipe whose start the caller has inspected. `input` has all of its bytes.
    pub fn of_stream(
        address: &Address,
        input: impl io::Read + Send,
        storage: &Storage,
    ) -> Result<Self> {
        let opened = open::open_stream(address.as_written(), input, storage)?;
        Ok(Self { opened: OnceLock::from(Ok(opened)), ..Self::new(address, storage) })
    }

    /// Skips the comparison with the write-ahead log, for a caller that reads the log itself.
    #[must_use]
    pub fn without_log(self) -> Self {
        Self { missing_writes: OnceLock::from(None), ..self }
    }

    /// The database of a member whose write-ahead log the caller reads itself. It is neither
    /// encrypted nor in a bucket.
    pub fn of_member(database: &Path, reporter: &Reporter) -> Self {
        let address = Address::File(database.to_owned());
        Self::new(&address, &Storage::files_only(reporter)).without_log()
    }

    /// A database that was built from other files. `name` is for messages. It prints no warnings,
    /// because reading those files has printed them.
    pub fn of_file(name: &Path, file: MappedFile, reporter: &Reporter) -> Self {
        let snapshot = Self::of_member(name, reporter);
        snapshot.warned.call_once(|| ());
        Self { opened: OnceLock::from(Ok(Opened::unchanged(file))), ..snapshot }
    }

    pub fn address(&self) -> &Address {
        &self.address
    }

    /// The name of the file, for messages.
    pub fn path(&self) -> &Path {
        self.address.as_written()
    }

    pub fn reporter(&self) -> &Reporter {
        self.storage.reporter()
    }

    /// The bytes, unchecked. The database of a running member is opened again each time, because it
    /// grows.
    pub fn file(&self) -> Result<Arc<MappedFile>> {
        Ok(self.opened()?.file)
    }

    /// The changes that a transfer has made to the file.
    pub fn transfer(&self) -> Result<Transfer> {
        Ok(self.opened()?.transfer)
    }

    /// The writes that the database lacks; `None` unless it belongs to a stopped member.
    pub fn missing_writes(&self) -> Option<&MissingWrites> {
        let find = || MissingWrites::find(self.address.file()?);
        self.missing_writes.get_or_init(find).as_ref()
    }

    /// Warns of foreign bytes, a hidden checksum, missing writes and the alarm CORRUPT, unless it
    /// has done so already.
    pub fn warn(&self, transfer: &Transfer) {
        self.warned.call_once(|| {
            if let Some(foreign) = transfer.foreign_bytes() {
                let warning = format!("{}: ignoring {foreign}", self.address);
                self.reporter().warn_always(&warning);
            }
            if let Some(problem) = transfer.hidden_checksum {
                let warning = format!("{} {problem}", self.address);
                self.reporter().warn_always(&warning);
            }
            for warning in self.missing_writes().iter().flat_map(|it| &it.warnings) {
                self.reporter().warn_always(warning);
            }
            self.warn_of_corrupt_alarm();
        });
    }

    /// Whether the database has the alarm CORRUPT. An unreadable file has none, and is left to the
    /// caller's read.
    pub fn has_corrupt_alarm(&self) -> bool {
        let Ok(file) = self.file() else { return false };
        let alarms = Backend::parse(&file).and_then(|backend| backend.alarms()).unwrap_or_default();
        alarms.iter().any(|alarm| AlarmKind::of_number(alarm.kind) == AlarmKind::Corrupt)
    }

    /// Warns of the alarm CORRUPT, because no checksum shows the wrong values of a damaged member.
    pub fn warn_of_corrupt_alarm(&self) {
        if self.has_corrupt_alarm() {
            self.reporter().warn_always_once(&format!(
                "{} may have wrong values, because its cluster had a CORRUPT alarm: compare it with a backup from before the alarm",
                self.address
            ));
        }
    }

    fn opened(&self) -> Result<Opened> {
        let open = || -> Result<Opened> {
            let mut opened = open::open(&self.address, self.size, &self.storage)?;
            if self.path().ends_with("snap/db") {
                opened.drop_outdated_checksum();
            }
            Ok(opened)
        };
        match self.opened.get_or_init(open) {
            Ok(opened) if opened.file.is_in_use() => open(),
            opened => opened.clone(),
        }
    }

    /// Verifies the checksum, and caches the result while the file is unchanged: a command can read
    /// several ranges, and the checksum takes longer than each read.
    fn checksum(&self, file: &MappedFile) -> Checksum {
        if let Ok(now) = file.changed_at()
            && !file.is_in_use()
        {
            let (then, checksum) = *self.checksum.get_or_init(|| (now, Checksum::verify(file)));
            if then == now {
                return checksum;
            }
        }
        Checksum::verify(file)
    }

    /// Runs `read` on the database. Fails if the file is damaged, or if a running etcd changes it
    /// faster than it can be read.
    pub fn read<T: Send>(&self, verify: Verify, read: impl ReadBackend<T>) -> Result<T> {
        Ok(self.inspect(verify, read)?.sound()?.1)
    }

    /// Like [`Snapshot::read`], but returns the damage.
    pub fn inspect<T: Send>(
        &self,
        verify: Verify,
        read: impl ReadBackend<T>,
    ) -> Result<Inspected<T>> {
        let inspected = thread::scope(|scope| {
            // Read the write-ahead log meanwhile, because that can take as long as reading the
            // database.
            if self.missing_writes.get().is_none() {
                scope.spawn(|| self.missing_writes());
            }
            self.inspect_silently(verify, read)
        })?;
        if inspected.content.is_ok() {
            self.warn(&inspected.transfer);
        }
        Ok(inspected)
    }

    /// Like [`Snapshot::inspect`], but without warnings, for a command whose output has the
    /// findings.
    pub fn inspect_silently<T: Send>(
        &self,
        verify: Verify,
        read: impl ReadBackend<T>,
    ) -> Result<Inspected<T>> {
        let path = self.path();
        for _ in 0..ATTEMPTS {
            let Opened { file, transfer } = self.opened()?;
            let backend = match &transfer.damage {
                Some(damage) => Err(damage.clone()),
                None => Backend::parse(&file),
            };

            let mut checksum = Checksum::Missing;
            let content = thread::scope(|scope| {
                if verify == Verify::Checksum {
                    self.spawn_checksum(scope, &file, &mut checksum);
                }
                read(backend.as_ref().map_err(Clone::clone)?)
            });
            check_complete(path, &file)?;
            let content = damage_of(content).map_err(|error| {
                let reason = format!("a temporary file: {}", system_reason(&error));
                let message = format!("reading {} failed", path.display());
                Error::failed(message).local_cause(reason)
            })?;

            let has_changed = file.is_in_use()
                && match &backend {
                    Ok(backend) => {
                        let transaction = backend.database().transaction();
                        let changed = file.has_changed(transaction);
                        changed.map_err(|error| cannot_read(path, &error))?
                    }
                    Err(_) => true,
                };
            if !has_changed {
                return Ok(Inspected { path: path.to_owned(), file, transfer, checksum, content });
            }
        }

        let message =
            format!("{} changed while it was being read: etcd is running on it", path.display());
        Err(Error::failed(message).hint(message!(
            "make a copy with `{}`, and read that",
            Suggestion::on_cluster("snapshot save")
        )))
    }

    /// Verifies the checksum on another thread. This is a function of its own, because the code of
    /// a thread would otherwise be compiled for each kind of read.
    fn spawn_checksum<'a>(
        &'a self,
        scope: &'a Scope<'a, '_>,
        file: &'a MappedFile,
        result: &'a mut Checksum,
    ) {
        scope.spawn(|| *result = self.checksum(file));
    }
}

/// What was read from a database, unless that is damaged.
pub type OrDamage<T> = std::result::Result<T, Damage>;

/// Separates damage from the failure of a temporary file.
pub fn damage_of<T>(content: std::result::Result<T, etcd_files::Error>) -> io::Result<OrDamage<T>> {
    match content {
        Ok(content) => Ok(Ok(content)),
        Err(etcd_files::Error::Damage(damage)) => Ok(Err(damage)),
        Err(etcd_files::Error::Io(error)) => Err(error),
    }
}

/// Fails if another program has shortened the file while it was read.
pub fn check_complete(path: &Path, file: &MappedFile) -> Result<()> {
    file.check_complete().map_err(|error| {
        Error::failed(format!("reading {} failed", path.display()))
            .local_cause(system_reason(&error))
            .hint("if the file is being copied or downloaded, wait until that has finished")
    })
}

/// Checks every page and entry, with a progress bar.
pub fn summarize(
    backend: &Backend<'_>,
    reporter: &Reporter,
) -> std::result::Result<Summary, etcd_files::Error> {
    summarize_with(backend, reporter, |_| ())
}

/// Like [`summarize`], and calls `on_record` with each change of a key.
pub fn summarize_with(
    backend: &Backend<'_>,
    reporter: &Reporter,
    mut on_record: impl FnMut(&Record<'_>),
) -> std::result::Result<Summary, etcd_files::Error> {
    let progress = reporter.progress("checking", Some(backend.database().size()), Unit::Bytes);
    Summary::read_with(backend, &|bytes| progress.advance(bytes), &mut on_record)
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use std::io::{Seek, Write};
    use std::time::Instant;

    use ring::digest::{SHA256, digest};

    use super::*;

    #[test]
    fn checksum_is_verified_again_after_an_overwrite_that_keeps_the_mtime() {
        let (mut file, content) = (tempfile::NamedTempFile::new().unwrap(), [0; 512]);
        file.write_all(&content).unwrap();
        file.write_all(digest(&SHA256, &content).as_ref()).unwrap();
        file.as_file().set_modified(SystemTime::UNIX_EPOCH).unwrap();
        let mapped = MappedFile::open(file.path()).unwrap();
        let snapshot = Snapshot::of_file(file.path(), mapped, &Reporter::silent());
        let checksum = || snapshot.checksum(&snapshot.file().unwrap());
        assert_eq!([checksum(), checksum()], [Checksum::Correct; 2]);
        // The clock of a file system advances in steps of some milliseconds.
        let changed_at = || snapshot.file().unwrap().changed_at().unwrap();
        let (before, start) = (changed_at(), Instant::now());
        while changed_at() == before && start.elapsed().as_secs() < 5 {
            file.rewind().unwrap();
            file.write_all(b"new").unwrap();
            file.as_file().set_modified(SystemTime::UNIX_EPOCH).unwrap();
        }
        assert_eq!(checksum(), Checksum::Wrong);
    }
}
