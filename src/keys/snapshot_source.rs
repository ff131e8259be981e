//! Opens snapshots as people have them: also compressed, or from a pipe.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, BufReader, IsTerminal, Read, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use etcd_files::MappedFile;

use super::snapshot_error::{cannot_read, damaged};
use super::snapshot_kind::{can_be_database, container_of, is_database, kind_of};
use crate::base::error::{Error, Kind, Result, Stage, system_reason};
use crate::base::files::{Compression, is_unsupported, peek};
use crate::base::{Reporter, Unit, shell_word};

/// The number of bytes by which other kinds of files are detected.
const SAMPLE: usize = 512;
const BUFFER: usize = 1 << 20;

/// Whether the file is a database, perhaps a compressed one.
pub fn is_snapshot(path: &Path) -> bool {
    let start = || -> io::Result<Vec<u8>> {
        let (start, input) = peek(BufReader::new(File::open(path)?), SAMPLE)?;
        match Compression::of(&start) {
            Some(compression) => {
                let decoder = BufReader::new(compression.decoder(input, can_be_database)?);
                Ok(peek(decoder, SAMPLE)?.0)
            }
            None => Ok(start),
        }
    };
    // Reading a pipe would lose its start.
    path.is_file() && start().is_ok_and(|start| is_database(&start))
}

/// A file that is opened at the first use, and only once: a pipe has its content only once, and unpacking takes long.
pub struct SnapshotSource {
    path: PathBuf,
    reporter: Reporter,
    opened: OnceLock<Result<Arc<MappedFile>>>,
}

impl SnapshotSource {
    pub fn new(path: &Path, reporter: &Reporter) -> Self {
        Self {
            path: path.to_owned(),
            reporter: reporter.clone(),
            opened: OnceLock::new(),
        }
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// The content. The database of a running member is opened again each time, because it grows.
    pub fn file(&self) -> Result<Arc<MappedFile>> {
        let open = || open(&self.path, &self.reporter).map(Arc::new);
        match self.opened.get_or_init(open) {
            Ok(file) if file.is_in_use() => open(),
            opened => opened.clone(),
        }
    }
}

/// Opens a file that may be damaged, or in use by etcd. `-` is standard input.
pub fn open(path: &Path, reporter: &Reporter) -> Result<MappedFile> {
    match open_start(path, reporter)? {
        (file, None) => Ok(file),
        (_, Some(error)) => Err(undecodable(path, &error)),
    }
}

/// Like [`open`], but accepts the first part of a compressed file that is incomplete.
pub fn open_damaged(path: &Path, reporter: &Reporter) -> Result<MappedFile> {
    let (file, error) = open_start(path, reporter)?;
    if let Some(error) = error {
        let reason = undecompressed(&error);
        reporter.status(&format!(
            "{}: {reason}; reading the part before that",
            path.display()
        ));
    }
    Ok(file)
}

/// Returns the error after which nothing more can be decompressed, if there is one.
fn open_start(path: &Path, reporter: &Reporter) -> Result<(MappedFile, Option<io::Error>)> {
    let unreadable = |error: io::Error| cannot_read(path, &error);
    if path == Path::new("-") {
        let stdin = io::stdin();
        if stdin.is_terminal() {
            return Err(Error::usage("a snapshot can't be read from a terminal")
                .hint("name a file, or redirect standard input"));
        }
        return unpack(path, stdin, None, reporter);
    }
    let mut file = File::open(path).map_err(unreadable)?;
    let metadata = file.metadata().map_err(unreadable)?;
    if !metadata.is_file() {
        return unpack(path, file, None, reporter);
    }
    let mut start = Vec::new();
    let read = (&file).take(SAMPLE as u64).read_to_end(&mut start);
    read.map_err(unreadable)?;
    if Compression::of(&start).is_some() {
        file.rewind().map_err(unreadable)?;
        return unpack(path, file, Some(metadata.len()), reporter);
    }
    check_kind(path, &start)?;
    Ok((MappedFile::of(file).map_err(unreadable)?, None))
}

/// Copies a stream to a temporary file, which has no name and so vanishes with the process. Decompresses it if necessary.
fn unpack(
    path: &Path,
    input: impl Read + Send,
    size: Option<u64>,
    reporter: &Reporter,
) -> Result<(MappedFile, Option<io::Error>)> {
    let broken = |error: io::Error| undecodable(path, &error);
    let progress = reporter.progress("reading", size, Unit::Bytes);
    let input = BufReader::with_capacity(BUFFER, progress.reading(input));
    let (start, input) = peek(input, SAMPLE).map_err(|error| cannot_read(path, &error))?;
    let (start, mut content): (_, Box<dyn Read>) = match Compression::of(&start) {
        Some(compression) => {
            let decoder = compression
                .decoder(input, can_be_database)
                .map_err(broken)?;
            let (start, mut content) = peek(BufReader::new(decoder), SAMPLE).map_err(broken)?;
            if start.is_empty() {
                // Fails unless the compressed file was empty.
                io::copy(&mut content.by_ref().take(1), &mut io::sink()).map_err(broken)?;
            }
            (start, Box::new(content))
        }
        None => (start, Box::new(input)),
    };
    check_kind(path, &start)?;
    let unwritable = |error: io::Error| {
        let folder = std::env::temp_dir();
        let message = format!("cannot write a temporary file to {}", folder.display());
        Error::failed(message)
            .cause(Stage::Local, None, system_reason(&error))
            .hint("the variable TMPDIR names another folder")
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
    Ok((file, end))
}

/// The error of a decoder. Only errors in the data are damage.
fn undecodable(path: &Path, error: &io::Error) -> Error {
    if error.raw_os_error().is_some() {
        cannot_read(path, error)
    } else if error.kind() == io::ErrorKind::NotFound {
        no_snapshot(path)
            .cause(Stage::Local, None, "it is a zip archive without a snapshot")
            .hint("`unzip -l` lists its files")
    } else if is_unsupported(error) {
        unsupported(path)
            .cause(Stage::Local, None, system_reason(error))
            .hint("unpack it, and name the snapshot")
    } else {
        damaged(path, &undecompressed(error))
    }
}

/// The error for a file that can contain an intact snapshot.
fn unsupported(path: &Path) -> Error {
    Error::failed(format!("{} has an unsupported format", name_of(path)))
}

fn no_snapshot(path: &Path) -> Error {
    Error::new(
        Kind::Unhealthy,
        format!("{} is not a snapshot", name_of(path)),
    )
}

fn name_of(path: &Path) -> Cow<'_, str> {
    match path.to_string_lossy() {
        name if name == "-" => "standard input".into(),
        name => name,
    }
}

fn undecompressed(error: &io::Error) -> String {
    match error.kind() {
        io::ErrorKind::UnexpectedEof => "the compressed file is incomplete".to_owned(),
        _ => format!("it can't be decompressed: {}", system_reason(error)),
    }
}

/// Fails if the first bytes show that the content is something else than a database.
fn check_kind(path: &Path, start: &[u8]) -> Result<()> {
    let (error, (kind, hint)) = match (container_of(start), kind_of(start)) {
        (Some(container), _) => (unsupported(path), container),
        (None, Some(kind)) => (no_snapshot(path), kind),
        (None, None) => return Ok(()),
    };
    let file = match path.to_string_lossy() {
        name if name == "-" => String::new(),
        name => format!(" {}", shell_word(&name)),
    };
    Err(error
        .cause(Stage::Local, None, format!("it is {kind}"))
        .hint(hint.replace(" {file}", &file)))
}
