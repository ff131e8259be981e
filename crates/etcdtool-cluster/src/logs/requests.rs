//! The slow requests in a log, by prefix and by client. Nothing but the key of a read is kept.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::tally::Tally;

/// The response size in bytes that keeps a member busy. Smaller slow reads usually suffer from some
/// other cause.
const LARGE: f64 = 10e6;
/// A page that comes more than this many seconds after the first one starts a new listing.
const MAX_LIST_TIME: i64 = 300;
const MAX_GROUPS: usize = 1000;
const MAX_PREFIX: usize = 200;

#[derive(Debug, Default)]
pub struct Requests {
    /// Large reads that were slow to apply, by prefix. The pages of a list count once.
    pub applied_reads: BTreeMap<String, Tally>,
    /// Large reads that were slow as a whole, by prefix. The text is the client's address. etcd 3.4
    /// does not log them.
    pub answered_reads: BTreeMap<String, Tally>,
    /// All slow requests, by method and host. The text is the client's address.
    pub clients: BTreeMap<(String, String), Tally>,
    /// The latest list of each prefix among the applied reads. The text is the key of its first
    /// page.
    applied_lists: BTreeMap<String, Tally>,
    /// Like `applied_lists`, but among the answered reads.
    answered_lists: BTreeMap<String, Tally>,
}

impl Requests {
    pub(super) fn add_applied(&mut self, entry: &Entry<'_>) -> Option<()> {
        let response: Option<String> = entry.field("response");
        let response = response.as_deref().or_else(|| entry.between("with result \"", "\""))?;
        let (_, size) = response.strip_prefix("range_response_count:")?.split_once(" size:")?;
        let size = size.parse().ok().filter(|size| *size >= LARGE)?;
        // etcd 3.4 quotes the request as JSON does.
        let request = entry.field("request").or_else(|| {
            serde_json::from_str::<String>(entry.between("request ", " with result ")?).ok()
        })?;
        if begins_list(&mut self.applied_lists, &request, entry.time) {
            group(&mut self.applied_reads, prefix(&request)).add(entry.time, size, "");
        }
        Some(())
    }

    pub(super) fn add_answered(&mut self, entry: &Entry<'_>) -> Option<()> {
        let address: String = entry.field("remote")?;
        let path: String = entry.field("response type")?;
        let (host, _) = address.rsplit_once(':')?;
        let (_, method) = path.rsplit_once('/')?;
        let client = (method.to_owned(), host.to_owned());
        group(&mut self.clients, client).add(entry.time, 0.0, &address);
        let size: f64 = entry.field("response size")?;
        if size < LARGE || method != "Range" {
            return None;
        }
        let request: String = entry.field("request content")?;
        if begins_list(&mut self.answered_lists, &request, entry.time) {
            group(&mut self.answered_reads, prefix(&request)).add(entry.time, size, &address);
        }
        Some(())
    }

    pub(super) fn retain(&mut self, is_kept: impl Fn(&Tally) -> bool) {
        self.applied_reads.retain(|_, it| is_kept(it));
        self.answered_reads.retain(|_, it| is_kept(it));
        self.clients.retain(|_, it| is_kept(it));
    }
}

/// Whether a read starts a new listing rather than continuing one. A continuation has a limit and
/// starts after the first page's key.
fn begins_list(lists: &mut BTreeMap<String, Tally>, request: &str, time: Option<i64>) -> bool {
    let key = quoted(request, "key:\"").unwrap_or_default();
    let key: String = key.chars().take(MAX_PREFIX).collect();
    let list = group(lists, prefix(request));
    let is_open = list.count > 0 && !list.is_older(MAX_LIST_TIME, time);
    let is_page = is_open && request.contains(" limit:") && key > list.text;
    if !is_page {
        list.add(time, 0.0, &key);
    }
    !is_page
}

fn quoted<'a>(request: &'a str, name: &str) -> Option<&'a str> {
    request.split_once(name)?.1.split('"').next()
}

/// The group with this key. If there are too many, the smaller half is dropped.
fn group<K: Ord>(groups: &mut BTreeMap<K, Tally>, key: K) -> &mut Tally {
    if groups.len() >= MAX_GROUPS {
        let mut counts: Vec<_> = groups.values().map(|it| it.count).collect();
        let median = *counts.select_nth_unstable(MAX_GROUPS / 2).1;
        groups.retain(|_, it| it.count > median);
    }
    groups.entry(key).or_default()
}

/// The prefix of the range in `key:"/a/" range_end:"/a0"`, with etcd's escapes. The pages of a list
/// have the same one.
fn prefix(request: &str) -> String {
    let key = quoted(request, "key:\"").unwrap_or_default();
    let length = match quoted(request, "range_end:\"") {
        // All keys from the first one on.
        Some("\\000" | "\\x00") => 0,
        Some(end) => 1 + key.chars().zip(end.chars()).take_while(|(a, b)| a == b).count(),
        None => MAX_PREFIX,
    };
    key.chars().take(length.min(MAX_PREFIX)).collect()
}
