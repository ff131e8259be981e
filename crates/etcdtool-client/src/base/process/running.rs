//! Reads the arguments and variables of a running program from `/proc`.

use std::fs;
use std::path::{Path, PathBuf};

/// A process that was found by the name of its program.
#[derive(Clone, Debug)]
pub struct RunningProcess {
    /// The command line without the program.
    pub arguments: Vec<String>,
    /// The directory of the process below `/proc`.
    directory: PathBuf,
}

impl RunningProcess {
    /// Finds the processes of `program` that this user can see in `proc` below `root`. Finds none
    /// on a system without `/proc`.
    pub fn find(root: &Path, program: &'static str) -> impl Iterator<Item = Self> + use<> {
        let entries = fs::read_dir(root.join("proc")).into_iter().flatten().flatten();
        entries.filter_map(move |entry| {
            let directory = entry.path();
            let words = read_strings(&directory.join("cmdline"));
            Self::parse(program, words.iter().map(String::as_str), directory)
        })
    }

    /// Parses a command line; `None` if it belongs to another program.
    pub fn parse<'a>(
        program: &str,
        mut words: impl Iterator<Item = &'a str>,
        directory: PathBuf,
    ) -> Option<Self> {
        if Path::new(words.next()?).file_name()? != program {
            return None;
        }
        Some(Self { arguments: words.map(str::to_owned).collect(), directory })
    }

    /// Reads the environment variables, as `NAME=VALUE`; empty if this user may not read them.
    pub fn variables(&self) -> Vec<String> {
        read_strings(&self.directory.join("environ"))
    }

    /// Resolves a path from the point of view of the process, which may run in a container.
    pub fn resolve(&self, path: &str) -> PathBuf {
        match path.strip_prefix('/') {
            Some(path) => self.directory.join("root").join(path),
            None => self.directory.join("cwd").join(path),
        }
    }
}

/// Reads a file of NUL-terminated strings. An unreadable file counts as empty.
fn read_strings(file: &Path) -> Vec<String> {
    let bytes = fs::read(file).unwrap_or_default();
    String::from_utf8_lossy(&bytes).split_terminator('\0').map(str::to_owned).collect()
}
