//! Paths of files on the SSH host of `--via`.

use std::path::{Path, PathBuf};

const ON_HOST: &str = "via:";

/// The path on the SSH host, if the file is there.
pub fn path_on_host(file: &Path) -> Option<&str> {
    file.to_str()?.strip_prefix(ON_HOST).filter(|path| path.starts_with('/'))
}

/// The setting for an absolute path on the SSH host.
pub fn file_on_host(path: &Path) -> PathBuf {
    format!("{ON_HOST}{}", path.display()).into()
}
