//! The API server that runs on this machine.

use std::path::{Path, PathBuf};

use etcdtool_client::base::process::RunningProcess;

pub(super) const PROGRAM: &str = "kube-apiserver";
/// The default of `--etcd-prefix`.
pub(crate) const DEFAULT_PREFIX: &str = "/registry";

/// A running API server and its flags.
#[derive(Clone, Debug)]
pub(crate) struct ApiServer {
    process: RunningProcess,
}

impl ApiServer {
    /// Finds the API server processes in `proc` below `root` that this user can see. Some systems
    /// have no `/proc`.
    pub(crate) fn running(root: &Path) -> impl Iterator<Item = Self> + use<> {
        RunningProcess::find(root, PROGRAM).map(|process| Self { process })
    }

    /// Parses a command line from another machine; `None` if it belongs to another program.
    pub(crate) fn of<'a>(words: impl Iterator<Item = &'a str>) -> Option<Self> {
        Some(Self { process: RunningProcess::parse(PROGRAM, words, PathBuf::new())? })
    }

    /// The value of a flag, written as `--name=value` or `--name value`.
    pub(crate) fn flag(&self, name: &str) -> Option<&str> {
        let mut arguments = self.process.arguments.iter();
        while let Some(argument) = arguments.next() {
            match argument.strip_prefix("--").and_then(|it| it.strip_prefix(name)) {
                Some("") => return arguments.next().map(String::as_str),
                Some(rest) if rest.starts_with('=') => return rest.get(1..),
                _ => {}
            }
        }
        None
    }

    /// The prefix of its keys, without a slash at the end.
    pub(crate) fn prefix(&self) -> String {
        let prefix = self.flag("etcd-prefix").unwrap_or(DEFAULT_PREFIX);
        format!("/{}", prefix.trim_matches('/'))
    }

    /// The file that a flag names, resolved through `/proc` because the server may run in a
    /// container.
    pub(crate) fn file(&self, name: &str) -> Option<PathBuf> {
        Some(self.process.resolve(self.flag(name)?))
    }
}
