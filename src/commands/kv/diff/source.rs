//! The notation of the sources that `diff` compares. It depends on the text alone, not on existing
//! files or contexts.

use std::ffi::OsString;
use std::path::Path;

use etcdtool_backups::snapshot::Snapshot;
use etcdtool_backups::snapshot::open::is_snapshot;
use etcdtool_backups::{Address, Origin, database_path, find_origin};
use etcdtool_client::base::files;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{ConnectionSettings, Error, Result};
use etcdtool_keys::diff::{DiffSide, DiffSource};
use etcdtool_keys::import::{Input, Pipe, is_text_file, is_text_pipe, read_sorted};
use etcdtool_keys::past::{State, When};
use etcdtool_keys::records::{RecordFormat, STDIN};
use etcdtool_keys::{KeyFile, KeySource, Purpose};

use crate::commands::kv::mirror::connect_with;
use crate::commands::kv::shared::file_options::{FILES_HINT, FileOptions, is_plain_directory};
use crate::commands::kv::shared::notices::report_notices;
use crate::settings::Settings;
use crate::settings::context::Context;
use crate::settings::options::{DestinationOptions, revision};

const REVISION: &str = "rev=";
/// How many bytes of a pipe show whether it has a snapshot. Enough for a compressed block.
const PIPE_SAMPLE: u64 = 1 << 20;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Compared {
    /// The current cluster as of a revision; 0 means the latest revision.
    Revision(i64),
    /// A context name, including the `@`.
    Context(String),
    Endpoints(String),
    File(Address),
}

impl Compared {
    pub(crate) fn parse(word: OsString) -> std::result::Result<Self, String> {
        let address = Address::new(&word);
        let is_path = address.file().is_none_or(Path::is_absolute)
            || word.as_encoded_bytes().starts_with(b".");
        let text = match word.to_str() {
            Some(text) if !is_path => text,
            _ => return Ok(Self::File(address)),
        };
        Ok(match text.strip_prefix(REVISION) {
            Some(number) => match revision(number)? {
                0 => return Err("revisions start at 1".to_owned()),
                revision => Self::Revision(revision),
            },
            None if text.starts_with('@') => Self::Context(text.to_owned()),
            None if text.contains(':') => Self::Endpoints(text.to_owned()),
            None if text.is_empty() => return Err("it is empty".to_owned()),
            None => Self::File(address),
        })
    }

    /// Whether the settings of the current cluster apply.
    pub(crate) fn needs_cluster(&self) -> bool {
        matches!(self, Self::Revision(_) | Self::Endpoints(_))
    }

    /// Whether the source is a single endpoint, and so may stand for one specific member.
    pub(crate) fn is_endpoint(&self) -> bool {
        matches!(self, Self::Endpoints(list) if !list.contains(','))
    }

    pub(crate) fn is_stdin(&self) -> bool {
        matches!(self, Self::File(Address::Stdin))
    }

    fn is_stream(&self) -> bool {
        self.is_stdin() || matches!(self, Self::File(Address::File(path)) if files::is_stream(path))
    }

    pub(crate) fn is_file(&self) -> bool {
        matches!(self, Self::File(_))
    }

    /// The path, if the source is a local directory.
    pub(super) fn directory(&self) -> Option<&Path> {
        match self {
            Self::File(address) => address.file().filter(|path| path.is_dir()),
            _ => None,
        }
    }

    /// Like [`Compared::open`], but also reads the formats of `import`.
    pub(super) async fn open_side(
        &self,
        prefix: Vec<u8>,
        options: &FileOptions,
        cx: &Context,
    ) -> Result<DiffSide> {
        let Self::File(address) = self else {
            return self.open(prefix, cx).await.map(DiffSide::Stored);
        };
        if self.directory().is_some_and(is_plain_directory)
            && let Origin::Snapshot(snapshot) = find_origin(address, None, &cx.storage())
            && let Err(error) = snapshot.file()
        {
            return Err(error.add_hint(FILES_HINT));
        }
        let path = address.as_written();
        let is_text = if options.given().is_some() {
            options.format != Some(RecordFormat::Snapshot) && !is_snapshot(address, &cx.storage())
        } else {
            self.is_stream() || is_text_file(path)
        };
        if !is_text {
            return self.open(prefix, cx).await.map(DiffSide::Stored);
        }

        let (mut input, name) = if self.is_stdin() {
            cx.announce_stdin("keys");
            (Input::Stream(cx.take_stdin()), STDIN.to_owned())
        } else {
            (Input::File(path.to_owned()), path.display().to_string())
        };
        if self.is_stream() && options.given().is_none() {
            let pipe = Pipe::read(input.open(&name)?, PIPE_SAMPLE, &name)?;
            if !is_text_pipe(&pipe) {
                let snapshot = Snapshot::of_stream(address, pipe.reader(), &cx.storage())?;
                let keys = KeyFile::new(snapshot).into();
                return Ok(DiffSide::Stored(DiffSource { keys, prefix, revision: 0 }));
            }
            input = Input::Stream(pipe.reader());
        }

        let options = options.read_options(path);
        let (keys, notices) = read_sorted(input, options, name, prefix.clone()).await?;
        report_notices(&notices, cx);
        Ok(DiffSide::File { keys, prefix })
    }

    pub(crate) async fn open(&self, prefix: Vec<u8>, cx: &Context) -> Result<DiffSource> {
        let settings = match self {
            &Self::Revision(revision) => {
                return stored(&When::Cluster { revision }, prefix, cx).await;
            }
            Self::File(Address::File(path)) if !path.exists() && !database_path(path).exists() => {
                let message = format!("there is no file {}", path.display());
                let hint = "use @NAME for a context, or HOST:PORT for an endpoint";
                return Err(Error::usage(message).hint(hint));
            }
            Self::File(address) => {
                return stored(&When::snapshot(address.clone()), prefix, cx).await;
            }
            Self::Context(name) => of_context(name, cx)?.connection,
            Self::Endpoints(list) => of_endpoints(list, cx)?,
        };
        Ok(DiffSource { keys: connect(settings, cx).await?, prefix, revision: 0 })
    }
}

/// Opens the current cluster's keys with this prefix, as of `when`.
pub(super) async fn stored(when: &When, prefix: Vec<u8>, cx: &Context) -> Result<DiffSource> {
    let range = KeyRange::prefix(prefix.clone());
    let State { keys, revision, .. } = when.open(&range, Purpose::Show, &cx.access()).await?;
    Ok(DiffSource { keys, prefix, revision })
}

pub(crate) async fn connect(settings: ConnectionSettings, cx: &Context) -> Result<KeySource> {
    let ask = |name: &str| {
        let instead = "set password-file in the context";
        cx.ask_secret(&format!("Password of {name}: "), instead)
    };
    Ok(KeySource::Cluster(connect_with(settings, ask, cx).await?))
}

/// The settings of `@NAME`.
pub(crate) fn of_context(name: &str, cx: &Context) -> Result<Settings> {
    // Ignore the environment variables for the current cluster and for a destination, because they
    // describe other clusters.
    let environment = cx.environment().clone().without_cluster();
    let flags = DestinationOptions::default();
    let settings = cx.settings().of_context(name, &flags, &environment)?;
    settings.ok_or_else(|| Error::usage(format!("{name} is not a context")))
}

/// Settings for these endpoints, with the certificates and the user that `--endpoints` would get.
fn of_endpoints(list: &str, cx: &Context) -> Result<ConnectionSettings> {
    let settings = cx.settings().with_endpoints(list, cx.environment())?;
    for warning in &settings.warnings {
        if !cx.settings().warnings.contains(warning) {
            cx.reporter().warn(warning);
        }
    }
    let mut connection = settings.connection;
    if connection.identity.is_some() {
        connection.identity = cx.connector().settings().identity.clone();
    }
    Ok(connection)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_notation_has_one_meaning() {
        let parse = |text: &str| Compared::parse(text.into());
        let file = |text: &str| Ok(Compared::File(Address::new(text)));
        let endpoints = |text: &str| Ok(Compared::Endpoints(text.into()));
        for text in ["backup.db", "./rev=5", "./a:b", "../@x", "/var/lib/etcd", "."] {
            assert_eq!(parse(text), file(text));
        }
        for text in ["host:2379", "https://host", "[::1]:2379", "a:1,b:2", "unix:///s"] {
            assert_eq!(parse(text), endpoints(text));
        }
        assert_eq!(parse("@prod"), Ok(Compared::Context("@prod".into())));
        assert_eq!(parse("rev=12"), Ok(Compared::Revision(12)));
        for wrong in ["", "rev=", "rev=x", "rev=-1", "rev=0"] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
    }
}
