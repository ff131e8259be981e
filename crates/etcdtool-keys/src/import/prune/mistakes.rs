//! Detects when `--prune` would delete keys that the files were probably not meant to cover.

use etcdtool_client::base::{Refusal, counted, printable, shell_bytes};
use etcdtool_client::kv::KeyRange;

use super::StaleKeys;
use crate::import::Inspected;
use crate::records::Range;
use crate::write::pruning::{
    PrefixCheck, doubled_prefix, other_pages, outside_of_export, with_slash,
};
use crate::{CountedKeys, PrefixRewrite};

/// The most specific reason why the files do not cover the keys to delete, if there is one.
/// `selected` is the value of `--prefix`, and `pruned` the prefix being pruned.
pub(super) fn refusal(
    selected: &[u8],
    pruned: &[u8],
    rewrite: &PrefixRewrite,
    files: &[Inspected],
    stale: &StaleKeys,
) -> Option<Refusal> {
    let deleted = deleted_outside(stale, |_| false)?;
    if stale.imported == 0
        && let Some(doubled) =
            doubled_prefix("--add-prefix", rewrite.to(), common_directory(files), &deleted)
    {
        return Some(doubled);
    }
    if files.iter().any(|file| file.header.as_ref().is_some_and(|header| header.filtered)) {
        let danger = format!(
            "--prune deletes {deleted} that --match or --grep may have left out of the export"
        );
        return Some(Refusal::new(danger, "leave out --prune, or export without a filter"));
    }
    if files.iter().any(|file| file.has_more) {
        return Some(other_pages(&deleted));
    }
    missing_slash(selected, pruned, rewrite, files, stale)
        .or_else(|| outside_of_export(&exported_ranges(files)?, rewrite, stale.names()))
}

/// Describes deletions that can be a mistake, but also happen if a folder is removed on purpose.
pub(super) fn suspicion(pruned: &[u8], files: &[Inspected], stale: &StaleKeys) -> Option<String> {
    if stale.keys.is_empty() {
        return None;
    }
    outside_of_directory(common_directory(files), stale).or_else(|| no_key_left(pruned, stale))
}

/// The longest common prefix of the imported keys that ends with a slash.
fn common_directory(files: &[Inspected]) -> &[u8] {
    let mut names = files.iter().flat_map(|file| &file.names).map(Vec::as_slice);
    let mut common = names.next().unwrap_or_default();
    for name in names {
        let length = common.iter().zip(name).take_while(|(a, b)| a == b).count();
        common = common.get(..length).unwrap_or_default();
    }
    let end = memchr::memrchr(b'/', common).map_or(0, |slash| slash + 1);
    common.get(..end).unwrap_or_default()
}

/// Counts the keys to delete that are outside an area. `None` if all are inside.
fn deleted_outside(stale: &StaleKeys, is_inside: impl Fn(&[u8]) -> bool) -> Option<CountedKeys> {
    let mut found = CountedKeys::default();
    for key in stale.names() {
        if !is_inside(key) {
            found.add(key);
        }
    }
    (found.count > 0).then_some(found)
}

/// Detects a prefix without its slash, and names the corrected flags.
fn missing_slash(
    selected: &[u8],
    pruned: &[u8],
    rewrite: &PrefixRewrite,
    files: &[Inspected],
    stale: &StaleKeys,
) -> Option<Refusal> {
    let ends_in_selected = selected.len() > rewrite.from().len();
    let source = if ends_in_selected { selected } else { rewrite.from() };
    let mut check = PrefixCheck::new(source, pruned);
    for key in files.iter().flat_map(|file| &file.names) {
        check.add_source_key(key);
    }
    for key in stale.names() {
        check.add_deleted_key(key);
    }
    let mistake = check.mistake()?;

    let mut flags = Vec::new();
    if ends_in_selected || (!selected.is_empty() && selected == source) {
        flags.push(format!("--prefix {}", shell_bytes(&with_slash(selected))));
    }
    if !ends_in_selected {
        // The file's keys may begin with a slash, which the corrected prefix would double.
        let has_own_slash = common_directory(files).starts_with(&mistake.target_prefix);
        let stripped: &[u8] =
            if source.is_empty() && has_own_slash { b"/" } else { &mistake.source_prefix };
        if !stripped.is_empty() {
            flags.push(format!("--strip-prefix {}", shell_bytes(stripped)));
        }
        flags.push(format!("--add-prefix {}", shell_bytes(&mistake.target_prefix)));
    }
    Some(mistake.refusal(format!("use {}", flags.join(" "))))
}

/// The range that each file was exported from. `None` if a file has no header, because it is then
/// not an export and its range is unknown.
fn exported_ranges(files: &[Inspected]) -> Option<Vec<KeyRange>> {
    let mut ranges = Vec::new();
    for file in files {
        let Range { key, end } = file.header.as_ref()?.range.clone();
        ranges.push(match end {
            Some(end) => KeyRange::between(key, end),
            None => KeyRange::single(key),
        });
    }
    Some(ranges)
}

/// Detects the deletion of keys outside the directory that has all imported keys.
fn outside_of_directory(directory: &[u8], stale: &StaleKeys) -> Option<String> {
    let keys = deleted_outside(stale, |key| key.starts_with(directory))?;
    let directory = printable(directory);
    Some(format!(
        "--prune deletes {keys} outside of '{directory}', which contains all imported keys: the prefix may be too short"
    ))
}

/// Detects an import that has no key in common with the cluster.
fn no_key_left(prefix: &[u8], stale: &StaleKeys) -> Option<String> {
    if stale.imported > 0 {
        return None;
    }
    let prefix = printable(prefix);
    let keys = counted(stale.keys.len(), "key", "keys");
    Some(format!(
        "none of the existing keys under '{prefix}' are being imported, and --prune deletes {keys}: check the file and the prefix"
    ))
}
