//! Opens a snapshot from a file, a pipe or an object store, and decrypts and decompresses it if
//! needed.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, BufRead, BufReader, IsTerminal, Read, Seek, Write};
use std::path::Path;
use std::sync::Arc;

use etcd_files::{Checksum, Database, MappedFile};
use etcdtool_client::base::Unit;
use etcdtool_client::base::error::{Kind, Stage, Subject, system_reason};
use etcdtool_client::base::files::{
    Compression, Form, Identities, Undecryptable, is_encrypted, is_unsupported, peek,
};
use etcdtool_client::{Error, Result};

use super::error::{cannot_read, damaged};
use super::kind::{can_be_database, container_of, is_database, kind_of};
use super::transfer::{CHECKSUM, Transfer, leading_text};
use crate::store::{Bucket, Download};
use crate::{Address, Storage};

/// How many leading bytes are read to detect the file type.
const SAMPLE: usize = 512;
/// How many leading bytes are searched for a database that follows text.
const LONG_SAMPLE: usize = 4096;
const BUFFER: usize = 1 << 20;

type Input<'r> = Box<dyn BufRead + Send + 'r>;

/// An opened file, with the changes that a transfer has made to it.
#[derive(Clone, Debug)]
pub struct Opened {
    /// The content, without foreign bytes.
    pub file: Arc<MappedFile>,
    pub transfer: Transfer,
}

impl Opened {
    /// `before` is the text that preceded the content of `file`.
    fn new(before: &[u8], mut file: MappedFile) -> Self {
        if file.is_in_use() {
            return Self::unchanged(file);
        }
        let (transfer, end) = Transfer::of(before, &file);
        file.truncate(end);
        Self { file: Arc::new(file), transfer }
    }

    /// Hides a checksum that no longer matches because etcd has written to the file. A member that
    /// runs on a plain copy of a snapshot changes the pages, but not the checksum after them.
    pub(super) fn drop_outdated_checksum(&mut self) {
        if !Database::parse(&self.file).is_ok_and(|it| it.is_changed_since_snapshot()) {
            return;
        }
        self.transfer.hidden_checksum = None;
        if let Some(file) = Arc::get_mut(&mut self.file)
            && Checksum::verify(file) == Checksum::Wrong
        {
            file.truncate(file.len() - CHECKSUM);
        }
    }

    /// A file that was not transferred.
    pub(super) fn unchanged(file: MappedFile) -> Self {
        Self { file: Arc::new(file), transfer: Transfer::default() }
    }
}

/// A file's type, detected from its first bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// A database, perhaps a compressed one.
    Snapshot,
    Encrypted,
    Other,
}

impl Content {
    pub fn of(input: impl Read + Send) -> Self {
        let detect = || -> io::Result<Self> {
            let (mut start, mut input) = start_of(BufReader::new(input))?;
            if is_encrypted(&start) {
                return Ok(Self::Encrypted);
            }
            // Also detect a snapshot that was compressed twice, so that its error can name that.
            for _ in 0..2 {
                if let Some(compression) = Compression::of(&start) {
                    let decoder = compression.decoder(input, can_be_database)?;
                    (start, input) = start_of(BufReader::new(decoder))?;
                }
            }
            Ok(if is_database(&start) || !leading_text(&start).is_empty() {
                Self::Snapshot
            } else {
                Self::Other
            })
        };
        detect().unwrap_or(Self::Other)
    }

    pub fn of_file(path: &Path) -> Result<Self> {
        // Do not sample a pipe, because that would consume its first bytes.
        if !path.is_file() {
            return Ok(Self::Other);
        }
        let file = File::open(path).map_err(|error| cannot_read(path, &error))?;
        Ok(Self::of(file))
    }

    /// Whether this is a snapshot. Encrypted content counts as one if an identity file was given.
    pub fn is_snapshot(self, storage: &Storage) -> bool {
        self == Self::Snapshot || self == Self::Encrypted && !storage.identity_files().is_empty()
    }
}

/// Whether a command that accepts both text and snapshots should read this address as a snapshot.
/// Objects always count as snapshots.
pub fn is_snapshot(address: &Address, storage: &Storage) -> bool {
    match address.database() {
        Address::Object(_) => true,
        Address::File(path) => Content::of_file(&path).is_ok_and(|it| it.is_snapshot(storage)),
        Address::Stdin => false,
    }
}

/// Opens a file that may be damaged, or in use by etcd. `size` is the one that an object is known
/// to have.
pub fn open(address: &Address, size: Option<u64>, storage: &Storage) -> Result<Opened> {
    match open_start(address, size, storage)? {
        (file, None) => Ok(file),
        (_, Some(error)) => Err(undecodable(address.as_written(), &error)),
    }
}

/// Like [`open`], for a pipe that is open already.
pub(super) fn open_stream(
    path: &Path,
    input: impl Read + Send,
    storage: &Storage,
) -> Result<Opened> {
    match unpack(path, input, None, storage)? {
        (file, None) => Ok(file),
        (_, Some(error)) => Err(undecodable(path, &error)),
    }
}

/// Like [`open`], but accepts the first part of a compressed file that is incomplete.
pub(super) fn open_damaged(address: &Address, storage: &Storage) -> Result<Opened> {
    let (file, error) = open_start(address, None, storage).map_err(|error| match error.kind() {
        // Replace the usual hint, because it suggests the salvage command that is already running.
        Kind::Unhealthy => error.hint("use another snapshot"),
        _ => error,
    })?;
    if let Some(error) = error {
        let reason = undecompressed(&error);
        let message = format!("{address}: {reason}; reading the part before that");
        storage.reporter().status(&message);
    }
    Ok(file)
}

/// Opens as much of the file as can be decoded. Also returns the error that stopped the decoding,
/// if any.
fn open_start(
    address: &Address,
    size: Option<u64>,
    storage: &Storage,
) -> Result<(Opened, Option<io::Error>)> {
    let path = address.as_written();
    let unreadable = |error: io::Error| cannot_read(path, &error);
    if *address == Address::Stdin {
        let stdin = io::stdin();
        if stdin.is_terminal() {
            return Err(Error::usage("a snapshot can't be read from a terminal")
                .hint("specify a file, or redirect standard input"));
        }
        return unpack(path, stdin, None, storage);
    }

    if let Some(object) = storage.bucket(address)? {
        // Report a missing object as a usage error, like a missing file, because exit code 4 means
        // that a key is not in the snapshot.
        let download = download(&object, address, storage);
        let mut download = download.map_err(|error| match error.kind() {
            Kind::NotFound => Error::usage(error.message()).because(&error),
            _ => error,
        })?;
        size.map_or(Ok(()), |size| check_size(address, download.size(), size))?;
        let size = Some(download.size());
        let unpacked = unpack(path, &mut download, size, storage);
        return download.check().and(unpacked);
    }

    let mut file = File::open(path).map_err(unreadable)?;
    let metadata = file.metadata().map_err(unreadable)?;
    if !metadata.is_file() {
        return unpack(path, file, None, storage);
    }

    let mut start = Vec::new();
    let read = (&file).take(LONG_SAMPLE as u64).read_to_end(&mut start);
    read.map_err(unreadable)?;
    if Compression::of(&start).is_some() || is_encrypted(&start) || !leading_text(&start).is_empty()
    {
        file.rewind().map_err(unreadable)?;
        return unpack(path, file, Some(metadata.len()), storage);
    }

    check_kind(path, &start)?;
    let file = MappedFile::of(file).map_err(unreadable)?;
    Ok((Opened::new(&[], file), None))
}

/// Downloads the object. If it is missing and the address is a backup name, downloads that backup's
/// snapshot.
fn download(object: &Bucket, address: &Address, storage: &Storage) -> Result<Download> {
    let is_missing =
        |it: &Result<Download>| it.as_ref().is_err_and(|it| it.kind() == Kind::NotFound);
    let exact = object.download();
    if is_missing(&exact)
        && let (Some(name), Some((prefix, _))) = (address.backup_name(), address.split())
        && let Some(prefix) = storage.bucket(&prefix)?
    {
        return Form::ALL
            .into_iter()
            .map(|form| prefix.join(&name.snapshot(form)).download())
            .find(|it| !is_missing(it))
            .unwrap_or(exact);
    }
    exact
}

/// Fails if the download's size differs from the listed size, which means that the store is sending
/// something else.
pub fn check_size(address: &Address, sent: u64, listed: u64) -> Result<()> {
    if sent == listed {
        return Ok(());
    }
    let reason = format!("the store is sending {sent} bytes, but listed the size as {listed}");
    let error = Error::failed(format!("cannot read {address}"));
    Err(error
        .cause(Stage::Transport, None, reason)
        .hint("try again, and check any proxy in front of the store"))
}

/// Copies a stream to a temporary file, which has no name and so vanishes with the process.
/// Decrypts and decompresses it if necessary, and drops text before the database.
fn unpack(
    path: &Path,
    input: impl Read + Send,
    size: Option<u64>,
    storage: &Storage,
) -> Result<(Opened, Option<io::Error>)> {
    let broken = |error: io::Error| undecodable(path, &error);
    let progress = storage.reporter().progress("reading", size, Unit::Bytes);
    let input = BufReader::with_capacity(BUFFER, progress.reading(input));
    let (mut start, mut content) = start_of(input).map_err(|error| cannot_read(path, &error))?;

    if is_encrypted(&start)
        && let Some(identities) = storage.identities()?
    {
        let decrypted = identities.decrypt(content).map_err(broken)?;
        let decrypted = decrypted.ok_or_else(|| wrong_key(path, identities))?;
        (start, content) = start_of(BufReader::new(decrypted)).map_err(broken)?;
    }
    if let Some(compression) = Compression::of(&start) {
        let decoder = compression.decoder(content, can_be_database);
        (start, content) = start_of(BufReader::new(decoder.map_err(broken)?)).map_err(broken)?;
    }

    let before = leading_text(&start);
    check_kind(path, start.get(before.len()..).unwrap_or_default())?;
    content.read_exact(&mut vec![0; before.len()]).map_err(broken)?;

    let unwritable = |error: io::Error| {
        let folder = std::env::temp_dir();
        let message = format!("cannot write a temporary file to {}", folder.display());
        Error::failed(message)
            .local_cause(system_reason(&error))
            .hint("set TMPDIR to use another directory")
    };
    let mut file = tempfile::tempfile().map_err(unwritable)?;
    let mut buffer = vec![0; BUFFER];
    let end = loop {
        match content.read(&mut buffer) {
            Ok(0) => break None,
            Ok(read) => {
                let written = file.write_all(buffer.get(..read).unwrap_or_default());
                written.map_err(unwritable)?;
            }
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => break Some(error),
        }
    };

    let file = MappedFile::of(file).map_err(|error| cannot_read(path, &error))?;
    Ok((Opened::new(before, file), end))
}

/// The first bytes, and the whole input.
fn start_of<'r>(input: impl BufRead + Send + 'r) -> io::Result<(Vec<u8>, Input<'r>)> {
    let (start, mut input) = peek(input, LONG_SAMPLE)?;
    if start.is_empty() {
        // Read again to surface a read error, because an empty sample does not prove that the
        // content is empty.
        input.fill_buf()?;
    }
    Ok((start, Box::new(input)))
}

fn cannot_decrypt(path: &Path) -> Error {
    Error::failed(format!("cannot decrypt {} without a key", name_of(path)))
        .with_subject(Subject::DecryptionKey)
}

fn wrong_key(path: &Path, identities: &Identities) -> Error {
    let reason = format!("none of the keys in {} can decrypt it", identities.file_names());
    Error::usage(format!("cannot decrypt {}", name_of(path))).with_subject(Subject::DecryptionKey)
        .cause(Stage::Settings, None, reason)
        .hint("pass --identity with the private key for one of the --encrypt-to recipients; the file can contain several keys")
}

/// The error of a decoder. Only errors in the data are damage.
fn undecodable(path: &Path, error: &io::Error) -> Error {
    if error.raw_os_error().is_some() {
        cannot_read(path, error)
    } else if error.kind() == io::ErrorKind::NotFound {
        no_snapshot(path)
            .local_cause("it is a zip archive without a snapshot")
            .hint("`unzip -l` lists its files")
    } else if is_unsupported(error) {
        unsupported(path)
            .local_cause(system_reason(error))
            .hint("unpack it, and pass the snapshot instead")
    } else {
        damaged(path, &undecompressed(error))
    }
}

/// The error for a file in an unsupported format, which may still contain an intact snapshot.
fn unsupported(path: &Path) -> Error {
    Error::failed(format!("{} has an unsupported format", name_of(path)))
}

fn no_snapshot(path: &Path) -> Error {
    Error::new(Kind::Unhealthy, format!("{} is not a snapshot", name_of(path)))
}

fn name_of(path: &Path) -> Cow<'_, str> {
    match path.to_string_lossy() {
        name if name == "-" => "standard input".into(),
        name => name,
    }
}

fn undecompressed(error: &io::Error) -> String {
    match error.kind() {
        _ if Undecryptable::is_reason_of(error) => error.to_string(),
        io::ErrorKind::UnexpectedEof => "the compressed file is incomplete".to_owned(),
        _ => format!("it can't be decompressed: {}", system_reason(error)),
    }
}

/// Fails if the first bytes show that the content is not a database.
fn check_kind(path: &Path, start: &[u8]) -> Result<()> {
    let start = start.get(..SAMPLE).unwrap_or(start);
    let (error, (kind, remedy)) = match (container_of(start), kind_of(start)) {
        (Some(container), _) if is_encrypted(start) => (cannot_decrypt(path), container),
        (Some(container), _) => (unsupported(path), container),
        (None, Some(kind)) => (no_snapshot(path), kind),
        (None, None) => return Ok(()),
    };
    let file = Some(path.to_string_lossy()).filter(|name| name != "-");
    Err(error.local_cause(format!("it is {kind}")).hint(remedy.hint(file.as_deref())))
}
