//! Records that a check found a change file damaged, so that code that reads only file names can
//! see the damage.
//!
//! The record is an empty file beside the damaged one, whose revisions then count as a gap.

use std::collections::HashSet;

use super::name::ChangeFile;

const SUFFIX: &str = ".damaged";

pub(super) fn record_of(file: &ChangeFile) -> String {
    format!("{file}{SUFFIX}")
}

/// Parses the names in the changes folder, and flags each file that has a damage record.
pub(super) fn files_with_damage(names: impl Iterator<Item = String>) -> Vec<ChangeFile> {
    let mut files = Vec::new();
    let mut damaged = HashSet::new();
    for name in names {
        match name.strip_suffix(SUFFIX) {
            Some(name) => damaged.extend(ChangeFile::parse(name).map(|file| file.id)),
            None => files.extend(ChangeFile::parse(&name)),
        }
    }
    for file in &mut files {
        file.is_damaged = damaged.contains(&file.id);
    }
    files
}
