//! Notes that are printed on stderr if no key was found.

use etcdtool_client::base::{counted, printable, some_of};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_keys::{KeySource, Scan, count_keys};

use crate::settings::context::Context;
use crate::settings::options::FilterOptions;

/// How many missing keys a message names.
const MAX_NAMED: usize = 10;

/// Suggests `--prefix` if the missing key has other keys below it, like a directory. `request` is
/// the read of the missing key.
pub(crate) async fn mention_prefix(source: KeySource, request: &GetRequest, cx: &Context) {
    mention_wildcard(request.range.key(), cx);
    mention_keys_below(source, request, cx).await;
}

/// Like [`mention_prefix`] on a terminal, for a command that has not read the key.
pub(crate) async fn mention_prefix_if_missing(range: &KeyRange, cx: &Context) {
    mention_wildcard(range.key(), cx);
    if !cx.reporter().is_human_readable() || !range.is_single() {
        return;
    }
    let connection = cx.endless_connection();
    let request = GetRequest::of(range.clone());
    let found = count_keys(connection.clone(), request.clone(), cx.command_timeout()).await;
    if found.is_ok_and(|found| found.keys == 0) {
        mention_keys_below(connection.into(), &request, cx).await;
    }
}

async fn mention_keys_below(source: KeySource, request: &GetRequest, cx: &Context) {
    if !cx.reporter().shows_status() || !request.range.is_single() {
        return;
    }
    let mut directory = request.range.key().to_vec();
    if !directory.ends_with(b"/") {
        directory.push(b'/');
    }
    let below = GetRequest { range: KeyRange::prefix(directory.clone()), ..request.clone() };
    // Ignore errors, because the command itself has succeeded and this is only a note.
    let Ok(found) = count_keys(source, below, cx.command_timeout()).await else {
        return;
    };
    if found.keys > 0 {
        let keys = counted(found.keys, "key", "keys");
        let directory = printable(&directory);
        let message = format!("note: --prefix finds {keys} under '{directory}'");
        cx.reporter().status(&message);
    }
}

/// Explains on a terminal that `get A B` reads a range, if the user has probably meant two keys: B
/// exists, or is not after A.
pub(crate) async fn mention_each(source: KeySource, request: &GetRequest, cx: &Context) {
    let key = request.range.key();
    let Some(end) = request.range.end() else {
        return;
    };
    if !cx.reporter().shows_status() || request.range == KeyRange::from_key(key) {
        return;
    }
    let last = GetRequest {
        revision: request.revision,
        serializable: request.serializable,
        ..GetRequest::of(KeyRange::single(end))
    };
    // Ignore errors, because the command itself has succeeded and this is only a note.
    let found = count_keys(source, last, cx.command_timeout()).await;
    if end <= key || found.is_ok_and(|found| found.keys > 0) {
        cx.reporter().status(&format!(
            "note: two arguments specify a range, which ends before '{}'; to read both keys, put --each before them",
            printable(end)
        ));
    }
}

/// Notes on a terminal that `*` in a key is not a wildcard.
pub(crate) fn mention_wildcard(key: &[u8], cx: &Context) {
    if !key.contains(&b'*') || !cx.reporter().is_human_readable() {
        return;
    }
    // Suggest --prefix only for a trailing star, because the text before a star in the middle would
    // select too many keys.
    let is_prefix = key.strip_suffix(b"*").is_some_and(|start| !start.contains(&b'*'));
    let advice = if key == b"*" {
        "use '' --prefix to select all keys"
    } else if is_prefix {
        "remove it and use --prefix"
    } else {
        "use --match for patterns"
    };
    cx.reporter().status(&format!("note: * is not a wildcard in a key: {advice}"));
}

/// Notes on a terminal that `**` may find keys, after `--match` has found none.
pub(crate) fn mention_double_star(filter: &FilterOptions, cx: &Context) {
    if filter.stops_at_slashes() && cx.reporter().is_human_readable() {
        cx.reporter().status("note: in --match, * does not match /, but ** does");
    }
}

/// The message for a key or a range that was not found.
pub(crate) fn nothing_in(range: &KeyRange) -> String {
    if range.is_single() {
        return format!("no such key: '{}'", printable(range.key()));
    }
    format!("no such keys{}", with_prefix(range))
}

/// The message for a finished scan without a result, which may have rejected existing keys.
pub(crate) fn nothing_found(range: &KeyRange, scan: &Scan) -> String {
    if !scan.ranges_with_keys().contains(&true) {
        nothing_in(range)
    } else if range.is_single() {
        format!("'{}' exists, but does not match the filters", printable(range.key()))
    } else {
        format!("no key{} matches the filters", with_prefix(range))
    }
}

/// Names the range if it is a prefix.
fn with_prefix(range: &KeyRange) -> String {
    if range.is_whole_keyspace() || *range != KeyRange::prefix(range.key()) {
        return String::new();
    }
    format!(" with the prefix '{}'", printable(range.key()))
}

/// The message if `get --each` has found only some of the `keys`. It names those that do not exist.
pub(crate) fn some_of_each(found: usize, keys: &[Vec<u8>], exists: &[bool]) -> String {
    let count = format!("found only {found} of {}", counted(keys.len(), "key", "keys"));
    let missing = Vec::from_iter(keys.iter().zip(exists).filter(|(_, exists)| !**exists));
    if missing.is_empty() {
        return format!("{count}; the others do not match the filters");
    }
    let names = missing.iter().take(MAX_NAMED).map(|(key, _)| format!("'{}'", printable(key)));
    format!("{count}; missing: {}", some_of(names, missing.len()))
}
