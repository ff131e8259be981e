//! The address of a snapshot or of a backup location.

use std::ffi::OsString;
use std::fmt;
use std::path::{Path, PathBuf};

use etcdtool_client::base::files::Form;

use crate::catalog::BackupName;
use crate::store;

/// What a command-line argument refers to. Only its text decides; the file system is not consulted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Address {
    /// `-`, which is standard output for a command that writes.
    Stdin,
    /// A file or a directory.
    File(PathBuf),
    /// The URL of an object, or of the prefix of several.
    Object(String),
}

impl Address {
    pub fn new(argument: impl Into<PathBuf>) -> Self {
        match argument.into() {
            url if store::is_url(&url) => Self::Object(url.to_string_lossy().into_owned()),
            path => Self::local(path),
        }
    }

    /// Parses an argument as etcdutl does: it has no object stores, so `s3://` is just the start of
    /// a file name.
    pub fn local(argument: impl Into<PathBuf>) -> Self {
        match argument.into() {
            path if path == Path::new("-") => Self::Stdin,
            path => Self::File(path),
        }
    }

    /// The argument, for messages.
    pub fn as_written(&self) -> &Path {
        match self {
            Self::Stdin => Path::new("-"),
            Self::File(path) => path,
            Self::Object(url) => Path::new(url),
        }
    }

    /// The local path; `None` for standard input and objects.
    pub fn file(&self) -> Option<&Path> {
        match self {
            Self::File(path) => Some(path),
            Self::Stdin | Self::Object(_) => None,
        }
    }

    pub fn is_object(&self) -> bool {
        matches!(self, Self::Object(_))
    }

    /// The correct URL syntax, if this is a local path that looks like a mistyped object URL, such
    /// as `s3:/bucket`.
    pub fn intended_url(&self) -> Option<&'static str> {
        let path = self.file()?.to_string_lossy().to_lowercase();
        match path.split_once(':').or(path.split_once("//"))?.0 {
            "s3" => Some("s3://BUCKET/PATH"),
            "az" | "azure" => Some("az://CONTAINER/PATH"),
            _ => None,
        }
    }

    /// The backup, if the address ends with its name as `backup list` prints it.
    pub fn backup_name(&self) -> Option<BackupName> {
        self.split()?.1.parse().ok()
    }

    /// Resolves a member's data directory or a backup name to its database file. Other addresses
    /// stay unchanged.
    #[must_use]
    pub fn database(&self) -> Self {
        match self {
            Self::File(path) => Self::File(database_path(path)),
            other => other.clone(),
        }
    }

    /// The directory or the prefix, and the name in it.
    pub fn split(&self) -> Option<(Self, &str)> {
        match self {
            Self::Stdin => None,
            Self::File(path) => {
                let directory =
                    path.parent().filter(|it| *it != Path::new("")).unwrap_or(Path::new("."));
                Some((Self::File(directory.into()), path.file_name()?.to_str()?))
            }
            Self::Object(url) => {
                let (prefix, name) = url.rsplit_once('/')?;
                let is_object = store::is_url(Path::new(prefix)) && !name.is_empty();
                is_object.then(|| (Self::Object(prefix.to_owned()), name))
            }
        }
    }
}

/// Lets clap parse an argument into an address.
impl From<OsString> for Address {
    fn from(argument: OsString) -> Self {
        Self::new(argument)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_written().display().fmt(f)
    }
}

/// The database in a data directory or in a copy of its `member`, the snapshot of the backup with
/// this name, or the file itself.
pub fn database_path(path: &Path) -> PathBuf {
    if path.is_dir() {
        return etcd_files::member_dir(path).join("snap/db");
    }
    if let Some(name) = Address::local(path).backup_name()
        && !path.exists()
    {
        for form in Form::ALL {
            let snapshot = path.with_file_name(name.snapshot(form));
            if snapshot.exists() {
                return snapshot;
            }
        }
    }
    path.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_decides_what_an_argument_is() {
        let object = |url: &str| Address::Object(url.to_owned());
        assert_eq!(Address::new("-"), Address::Stdin);
        assert_eq!(Address::new("./-"), Address::File("./-".into()));
        assert_eq!(Address::new("s3://b/a.db"), object("s3://b/a.db"));
        assert_eq!(Address::local("s3://b"), Address::File("s3://b".into()));
        assert_eq!(object("s3://b/a").split(), Some((object("s3://b"), "a")));
        assert_eq!(object("s3://b").split(), None);
        assert_eq!(object("s3://b/a/").split(), None);
    }

    #[test]
    fn mistyped_urls_are_recognized() {
        for path in ["s3:b", "s3:/b", "s3//b", "S3://b", "az:b/a", "azure:b:/"] {
            assert!(Address::new(path).intended_url().is_some(), "{path}");
        }
        for path in ["s3://b", "./s3:b", "s3", "s3/b", "a/s3:b", "C:/b"] {
            assert_eq!(Address::new(path).intended_url(), None, "{path}");
        }
    }
}
