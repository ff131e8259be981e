//! The source files of the program and of its internal crates, for tests that read them.

use std::fs;
use std::path::{Path, PathBuf};

pub(crate) struct SourceFile {
    /// The path from the root of the repository, such as `src/cli/run.rs`.
    pub(crate) name: String,
    pub(crate) text: String,
}

impl SourceFile {
    /// The text without the unit tests at its end.
    pub(crate) fn code(&self) -> &str {
        self.text.split("\nmod tests {").next().unwrap()
    }

    /// The lines of [`SourceFile::code`] that are not comments.
    pub(crate) fn code_lines(&self) -> impl Iterator<Item = &str> {
        let lines = self.code().lines();
        lines.filter(|line| !line.trim_start().starts_with("//"))
    }
}

pub(crate) fn repository() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

pub(crate) fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = fs::read_dir(folder).unwrap();
    entries.map(|entry| entry.unwrap().path())
}

/// The `src/` folders of the program and of each `etcdtool-*` crate.
pub(crate) fn source_roots() -> Vec<PathBuf> {
    let is_internal = |folder: &PathBuf| {
        let name = folder.file_name().unwrap().to_str().unwrap();
        name.starts_with("etcdtool-")
    };
    let internal = entries(&repository().join("crates")).filter(is_internal);
    let crates = [repository().to_owned()].into_iter().chain(internal);
    crates.map(|folder| folder.join("src")).collect()
}

/// The files below all [`source_roots`].
pub(crate) fn source_files() -> Vec<SourceFile> {
    let roots = source_roots().into_iter();
    roots.flat_map(|root| files_below(&root)).collect()
}

/// The files below the `src/` of one crate.
pub(crate) fn files_below(root: &Path) -> Vec<SourceFile> {
    let (mut paths, mut files) = (vec![root.to_owned()], Vec::new());
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(entries(&path));
        } else {
            let name = path.strip_prefix(repository()).unwrap().to_str().unwrap();
            files.push(SourceFile {
                name: name.to_owned(),
                text: String::from_utf8_lossy(&fs::read(&path).unwrap()).into_owned(),
            });
        }
    }
    files
}

pub(crate) fn source_file(name: &str) -> SourceFile {
    let mut files = source_files().into_iter();
    files.find(|file| file.name == name).unwrap()
}

/// Runs cargo in the repository, and returns its stdout. It keeps the user's variables, because it
/// needs their toolchain and crates. The plain machine has neither, so a test that calls this needs
/// the label `slow` or `full`, without `plain`.
pub(crate) fn cargo<'a>(arguments: impl IntoIterator<Item = &'a str>) -> String {
    let mut cargo = std::process::Command::new(env!("CARGO"));
    let output = cargo.args(arguments).current_dir(repository()).output();
    let output = output.unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{cargo:?}: {stderr}");
    String::from_utf8(output.stdout).unwrap()
}
