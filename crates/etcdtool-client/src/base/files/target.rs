//! Output paths: a file, or a stream such as a pipe, a device or an open file descriptor.

use std::fs::{File, OpenOptions};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use super::draft::cannot_open;
use super::links::link_chain;
use super::private::check_owner;
use super::private::folder_of;
use super::{Draft, behind_links};
use crate::base::error::{Error, Result, system_reason};

/// Folders that list the process's own file descriptors.
const DESCRIPTORS: [&str; 2] = ["/proc/self/fd", "/dev/fd"];

/// The folder that lists each file descriptor's flags.
const DESCRIBED: &str = "/proc/self/fdinfo";
/// The flag of a descriptor that child processes do not inherit.
const CLOSE_ON_EXEC: u32 = 0o2_000_000;

#[derive(Debug)]
pub enum OutputTarget {
    /// A regular file, which appears once it is complete.
    File(Draft),
    Stream(Stream),
}

/// A device, a FIFO or an inherited descriptor. It is written to in place.
#[derive(Debug)]
pub struct Stream {
    file: File,
    target: PathBuf,
}

impl OutputTarget {
    /// Opens the target. Opening a FIFO waits for its reader.
    pub async fn open(target: &Path) -> Result<Self> {
        if !is_stream(target) {
            return Draft::beside(target).map(Self::File);
        }
        let opened = match descriptor(target) {
            Some(number) if is_our_own(&number) => Err(ErrorKind::NotFound.into()),
            Some(number) => match duplicate_inherited(&number) {
                Ok(file) if file.metadata().is_ok_and(|it| it.is_file()) => writable(file),
                _ => open(target).await,
            },
            None => match behind_links(target).and_then(|resolved| check_owner(&resolved)) {
                Ok(()) => open(target).await,
                Err(error) => Err(error),
            },
        };
        Ok(Self::Stream(Stream {
            file: opened.map_err(|error| cannot_open(target, &error))?,
            target: target.to_owned(),
        }))
    }

    pub fn write(&mut self, bytes: &[u8]) -> Result<()> {
        match self {
            Self::File(draft) => draft.write(bytes),
            Self::Stream(stream) => stream.write(bytes),
        }
    }

    pub fn finish(self) -> Result<()> {
        match self {
            Self::File(draft) => draft.finish(),
            Self::Stream(_) => Ok(()),
        }
    }
}

impl Stream {
    pub fn write(&mut self, bytes: &[u8]) -> Result<()> {
        self.file.write_all(bytes).map_err(|error| {
            let message = format!("the output written to {} is incomplete", self.target.display());
            Error::failed(message).local_cause(&*system_reason(&error))
        })
    }
}

/// Whether the path leads to standard output, as `/dev/stdout` does.
pub fn is_stdout(target: &Path) -> bool {
    descriptor(target).is_some_and(|number| number == Path::new("1"))
}

/// Whether the path is a stream: neither a file nor a folder, or one of the process's descriptors.
pub fn is_stream(target: &Path) -> bool {
    let is_other = |there: std::fs::Metadata| !there.is_file() && !there.is_dir();
    target.metadata().is_ok_and(is_other) || descriptor(target).is_some() || is_nul(target)
}

/// Whether this is the Windows device that ignores its input. It has no metadata, and is in every
/// folder.
fn is_nul(target: &Path) -> bool {
    cfg!(windows) && target.file_name().is_some_and(|name| name.eq_ignore_ascii_case("nul"))
}

/// The number of the descriptor that the path names, directly or through links.
fn descriptor(target: &Path) -> Option<PathBuf> {
    let folders = DESCRIPTORS.map(|folder| Path::new(folder).canonicalize().ok());
    link_chain(target).find_map(|resolved| {
        let folder = folder_of(&resolved).canonicalize().ok()?;
        let is_ours = folders.iter().flatten().any(|ours| *ours == folder);
        if is_ours { resolved.file_name().map(PathBuf::from) } else { None }
    })
}

/// Opens the stream in another thread, so that a signal can interrupt the wait.
async fn open(target: &Path) -> io::Result<File> {
    let path = target.to_owned();
    let opened = tokio::task::spawn_blocking(move || {
        // Append, because a regular file behind a descriptor may already have content.
        OpenOptions::new().append(true).open(path)
    });
    opened.await.map_err(io::Error::other).flatten()
}

/// Duplicates the inherited descriptor. Opening `/dev/fd/N` by name would not share the file offset
/// with the shell that redirected it.
#[cfg(target_os = "linux")]
fn duplicate_inherited(number: &Path) -> io::Result<File> {
    use rustix::process::{PidfdFlags, PidfdGetfdFlags, getpid, pidfd_getfd, pidfd_open};
    let number =
        number.to_str().and_then(|number| number.parse().ok()).ok_or(ErrorKind::NotFound)?;
    let this = pidfd_open(getpid(), PidfdFlags::empty())?;
    Ok(pidfd_getfd(this, number, PidfdGetfdFlags::empty())?.into())
}

/// Other systems duplicate the descriptor when its name is opened.
#[cfg(not(target_os = "linux"))]
fn duplicate_inherited(_: &Path) -> io::Result<File> {
    Err(ErrorKind::Unsupported.into())
}

fn writable(file: File) -> io::Result<File> {
    #[cfg(unix)]
    {
        use rustix::fs::{OFlags, fcntl_getfl};
        if fcntl_getfl(&file)? & OFlags::RWMODE == OFlags::RDONLY {
            return Err(io::Error::other("it is open for reading only"));
        }
    }
    Ok(file)
}

/// Whether the process opened the descriptor itself, so that the user cannot have meant it.
fn is_our_own(number: &Path) -> bool {
    let described = std::fs::read_to_string(Path::new(DESCRIBED).join(number));
    let described = described.unwrap_or_default();
    let flags = described.lines().find_map(|line| line.strip_prefix("flags:"));
    flags
        .and_then(|flags| u32::from_str_radix(flags.trim(), 8).ok())
        .is_some_and(|flags| flags & CLOSE_ON_EXEC != 0)
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::os::fd::AsRawFd;

    use super::*;

    #[test]
    fn all_names_of_standard_output_are_recognized() {
        let folder = tempfile::tempdir().unwrap();
        let link = folder.path().join("link");
        std::os::unix::fs::symlink("/dev/stdout", &link).unwrap();
        for name in ["/dev/fd/1", "/proc/self/fd/1", "/dev/../dev/stdout"] {
            assert!(is_stdout(Path::new(name)), "{name}");
        }
        assert!(is_stdout(&link));
        for name in ["/dev/stderr", "/dev/fd/11", "1", "/dev/null", ""] {
            assert!(!is_stdout(Path::new(name)), "{name}");
        }
    }

    /// A closed descriptor's number may belong to a file that the process opened itself.
    #[tokio::test]
    async fn only_inherited_descriptors_are_written_to() {
        let file = tempfile::tempfile().unwrap();
        let name = format!("/dev/fd/{}", file.as_raw_fd());
        assert!(OutputTarget::open(Path::new(&name)).await.is_err());
        assert!(!is_our_own(Path::new("2")));
    }
}
