//! The API server that runs on this machine.

use std::fs;
use std::path::{Path, PathBuf};

pub(super) const PROGRAM: &str = "kube-apiserver";
/// The default of `--etcd-prefix`.
pub(crate) const DEFAULT_PREFIX: &str = "/registry";

/// A running API server and its flags.
#[derive(Clone, Debug)]
pub(crate) struct ApiServer {
    arguments: Vec<String>,
    /// The directory of the process below `/proc`.
    process: PathBuf,
}

impl ApiServer {
    /// Finds the API server processes in `proc` below `root` that this user can see. Some systems
    /// have no `/proc`.
    pub(crate) fn running(root: &Path) -> impl Iterator<Item = Self> + use<> {
        fs::read_dir(root.join("proc")).into_iter().flatten().flatten().filter_map(|process| {
            let process = process.path();
            let line = fs::read(process.join("cmdline")).ok()?;
            Self::of(String::from_utf8_lossy(&line).split_terminator('\0'), process)
        })
    }

    /// Parses a command line; `None` if it belongs to another program.
    pub(crate) fn of<'a>(
        mut words: impl Iterator<Item = &'a str>,
        process: PathBuf,
    ) -> Option<Self> {
        (Path::new(words.next()?).file_name()? == PROGRAM)
            .then(|| Self { arguments: words.map(str::to_owned).collect(), process })
    }

    /// The value of a flag, written as `--name=value` or `--name value`.
    pub(crate) fn flag(&self, name: &str) -> Option<&str> {
        let mut arguments = self.arguments.iter();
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
        let file = self.flag(name)?;
        Some(match file.strip_prefix('/') {
            Some(file) => self.process.join("root").join(file),
            None => self.process.join("cwd").join(file),
        })
    }
}
