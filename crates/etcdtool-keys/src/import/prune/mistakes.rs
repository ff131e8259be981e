//! Detects when `--prune` would delete keys that the files were probably not meant to cover.

use etcdtool_client::base::{counted, printable};
use etcdtool_client::kv::KeyRange;

use super::StaleKeys;
use crate::CountedKeys;
use crate::PrefixRewrite;
use crate::diff::KeyDifference;
use crate::import::Inspected;
use crate::records::Range;

/// Returns the most specific description of a likely mistake, if there is one. `prefix` is the
/// prefix being pruned.
pub(super) fn find(
    prefix: &[u8],
    rewrite: &PrefixRewrite,
    files: &[Inspected],
    stale: &StaleKeys,
) -> Option<String> {
    if stale.keys.is_empty() {
        return None;
    }
    let directory = common_directory(files);
    wrong_added_prefix(rewrite, directory, stale)
        .or_else(|| missing_slash(prefix, directory, stale))
        .or_else(|| outside_of_export(rewrite, files, stale))
        .or_else(|| outside_of_directory(directory, stale))
        .or_else(|| no_key_left(prefix, stale))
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
    for key in stale.keys.iter().map(KeyDifference::key) {
        if !is_inside(key) {
            found.add(key);
        }
    }
    (found.count > 0).then_some(found)
}

/// Detects an `--add-prefix` that puts every imported key beside the existing ones, because it
/// doubles the prefix or lacks its slash.
fn wrong_added_prefix(
    rewrite: &PrefixRewrite,
    directory: &[u8],
    stale: &StaleKeys,
) -> Option<String> {
    let added = rewrite.to();
    if added.is_empty() || stale.imported > 0 {
        return None;
    }
    let with_slash = [added, b"/"].concat();
    let mistake = if directory.starts_with(&added.repeat(2)) {
        "the keys of the file have this prefix already"
    } else if !added.ends_with(b"/")
        && !directory.starts_with(&with_slash)
        && stale.keys.iter().any(|key| key.key().starts_with(&with_slash))
    {
        "the slash at its end is probably missing"
    } else {
        return None;
    };
    let added = printable(added);
    let keys = counted(stale.keys.len(), "key", "keys");
    Some(format!(
        "with --add-prefix '{added}', no existing key is imported, and --prune deletes {keys}: {mistake}"
    ))
}

/// Detects a prefix such as `/app` that also prunes `/apple`, although all imports are in `/app/`.
fn missing_slash(prefix: &[u8], directory: &[u8], stale: &StaleKeys) -> Option<String> {
    let meant = [prefix, b"/"].concat();
    if !directory.starts_with(&meant) {
        return None;
    }
    let keys = deleted_outside(stale, |key| key.starts_with(&meant))?;
    let prefix = printable(prefix);
    if prefix.ends_with('/') {
        return None;
    }
    let meant = printable(&meant);
    Some(format!(
        "--prune deletes {keys} outside of '{meant}': the slash at the end of '{prefix}' is probably missing"
    ))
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

/// Detects the deletion of keys that the files cannot contain, because no export covered them.
fn outside_of_export(
    rewrite: &PrefixRewrite,
    files: &[Inspected],
    stale: &StaleKeys,
) -> Option<String> {
    let ranges = exported_ranges(files)?;
    // The ranges refer to the keys in the files, so undo the prefix rewrite before comparing.
    let undo_rewrite = rewrite.reversed();
    let is_in_export = |cluster_key: &[u8]| {
        let file_key = undo_rewrite.apply(cluster_key);
        ranges.iter().any(|range| range.contains(&file_key))
    };
    let keys = deleted_outside(stale, is_in_export)?;
    let start = printable(ranges.iter().map(KeyRange::key).min()?);
    Some(format!(
        "--prune deletes {keys} outside of the exported range, which begins at '{start}': the prefix is probably too short"
    ))
}

/// Detects the deletion of keys outside the directory that has all imported keys.
fn outside_of_directory(directory: &[u8], stale: &StaleKeys) -> Option<String> {
    let keys = deleted_outside(stale, |key| key.starts_with(directory))?;
    let directory = printable(directory);
    Some(format!(
        "--prune deletes {keys} outside of '{directory}', which has all imported keys: the prefix may be too short"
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
        "no existing key below '{prefix}' is imported, and --prune deletes {keys}: check the file and the prefix"
    ))
}
