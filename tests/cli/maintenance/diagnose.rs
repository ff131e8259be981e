//! `diagnose`: each incident is made on real members.

pub(crate) mod slow;
mod start;

use std::path::{Path, PathBuf};

/// With `RECORD_INCIDENTS`, the place for a file that the unit tests of the rules read.
pub(crate) fn recording(file: &str) -> Option<PathBuf> {
    std::env::var_os("RECORD_INCIDENTS")?;
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/incidents");
    let _ = std::fs::remove_file(folder.join(file));
    Some(folder.join(file))
}
