//! Detects the signs that a directory does not have the files that its repository has.

use std::ffi::OsStr;
use std::path::Path;

use etcdtool_client::base::files::SavedFile;
use etcdtool_client::base::{Refusal, printable, shell_bytes};

const LFS_POINTER: &[u8] = b"version https://git-lfs.github.com/spec/v1";
const GIT_CRYPT: &[u8] = b"\0GITCRYPT\0";

/// A problem with a file or a folder in a directory.
#[derive(Debug)]
pub struct Flaw {
    /// The path in the directory. A folder ends in a slash, and the directory itself is empty.
    pub path: Vec<u8>,
    pub kind: FlawKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlawKind {
    UnfetchedSubmodule,
    /// The folder has an `.etcdignore`, which takes effect only at the top.
    NestedPatterns,
    Content(WrongContent),
}

/// What a file has instead of its real content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WrongContent {
    LfsPointer,
    Encrypted,
}

impl WrongContent {
    /// The flaw of a file that begins with these bytes, if it has one.
    pub fn of(start: &[u8]) -> Option<Self> {
        if matches!(start.strip_prefix(LFS_POINTER), Some([b'\n' | b'\r', ..])) {
            return Some(Self::LfsPointer);
        }
        start.starts_with(GIT_CRYPT).then_some(Self::Encrypted)
    }

    /// The refusal for the file with this name.
    pub fn refusal(self, name: &str) -> Refusal {
        let (problem, remedy) = match self {
            Self::LfsPointer => (
                "is a Git LFS pointer, not the real file",
                "run `git lfs install --local && git lfs pull`",
            ),
            Self::Encrypted => ("is still encrypted by git-crypt", "run `git-crypt unlock`"),
        };
        Refusal::new(format!("{name} {problem}"), remedy)
    }
}

impl Flaw {
    /// Whether it affects a file whose path begins with `prefix`.
    pub fn is_under(&self, prefix: &[u8]) -> bool {
        self.path.starts_with(prefix)
            || (self.path.ends_with(b"/") && prefix.starts_with(&self.path))
    }

    /// `directory` is the path of the directory that has this flaw.
    pub fn refusal(&self, directory: &Path) -> Refusal {
        let name = shown_path(directory, &self.path);
        match self.kind {
            FlawKind::UnfetchedSubmodule => Refusal::new(
                format!("{name} is a Git submodule that was not fetched"),
                fetch_hint(&directory.join(&*String::from_utf8_lossy(self.path.trim_suffix(b"/")))),
            ),
            FlawKind::NestedPatterns => Refusal::new(
                format!(
                    "{name} has an .etcdignore, which only takes effect in a source's top-level directory"
                ),
                "move its patterns into the top-level .etcdignore",
            ),
            FlawKind::Content(content) => content.refusal(&name),
        }
    }
}

/// The command names the submodule, because `--force` would discard the edits in all others.
fn fetch_hint(submodule: &Path) -> String {
    let submodule = submodule.canonicalize().unwrap_or_else(|_| submodule.to_owned());
    let word = |part: Option<&OsStr>| shell_bytes(part.unwrap_or_default().as_encoded_bytes());
    format!(
        "run `git -C {} submodule update --init --recursive --force -- {}`",
        word(submodule.parent().map(Path::as_os_str)),
        word(submodule.file_name())
    )
}

/// The path of a file in a directory, for messages.
pub(crate) fn shown_path(directory: &Path, path: &[u8]) -> String {
    let directory = directory.as_os_str().as_encoded_bytes().trim_suffix(b"/");
    printable(&[directory, b"/", path].concat()).into_owned()
}

/// Whether the folder has nothing except `.git`, and a `.gitmodules` above it lists it.
pub(super) fn is_unfetched(folder: &Path) -> bool {
    let is_git =
        |entry: std::io::Result<std::fs::DirEntry>| entry.is_ok_and(|it| it.file_name() == ".git");
    if !folder.read_dir().is_ok_and(|mut entries| entries.all(is_git)) {
        return false;
    }
    let folder = folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    for parent in folder.ancestors().skip(1) {
        let Ok(file) = SavedFile::open(&parent.join(".gitmodules")) else {
            continue;
        };
        for line in file.lossy_text().lines() {
            if let Some((name, path)) = line.split_once('=')
                && name.trim() == "path"
                && parent.join(path.trim().trim_matches('"')) == folder
            {
                return true;
            }
        }
    }
    false
}
