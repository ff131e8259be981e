//! Decides whether writes that cannot be verified are a reason to refuse.
//!
//! A member that merely lags often has unverifiable writes: the cluster has overwritten and
//! compacted them, or a transaction has failed. They cause only a warning if the newest puts look
//! like part of the cluster's timeline. This is a heuristic that scripts depend on: a stricter rule
//! would stop them, and a looser one would move data that is protected today.

use std::collections::HashSet;

use etcdtool_client::base::printable;

use super::comparison::{Comparison, Outcome, outcome};
use super::tail::{Change, Source, Tail};

/// Stop comparing after this many matching keys. One match is too few, because it may be a
/// heartbeat with a constant value.
const ENOUGH_MATCHES: usize = 16;

/// Returns a reason to suspect that the cluster has a different timeline. `comparisons` must be
/// ordered newest first.
pub(super) fn find(tail: &Tail, comparisons: &[Comparison<'_>]) -> Option<String> {
    let stored = stored_puts(comparisons);
    let logged = logged_puts(comparisons);
    let may_have_puts = tail.is_partial || !stored.is_empty() || !logged.is_empty();
    match (count_matches(&stored), count_matches(&logged)) {
        (Err(reason), _) | (_, Err(reason)) => Some(reason),
        (Ok(0), Ok(0)) if may_have_puts => Some(
            "the cluster has none of the member's newest writes, or has overwritten them"
                .to_owned(),
        ),
        _ => None,
    }
}

fn stored_puts<'a>(comparisons: &'a [Comparison<'a>]) -> Vec<&'a Comparison<'a>> {
    comparisons
        .iter()
        .filter(|comparison| comparison.write.is_stored() && comparison.write.is_put())
        .collect()
}

/// Returns the committed puts in the write-ahead log whose keys are not deleted later. Assumes that
/// every request succeeded. `comparisons` must be ordered newest first.
fn logged_puts<'a>(comparisons: &'a [Comparison<'a>]) -> Vec<&'a Comparison<'a>> {
    let mut puts = Vec::new();
    let mut later_deletions = Vec::new();
    for comparison in comparisons {
        let write = comparison.write;
        match write.source {
            Source::Committed | Source::Conditional => {}
            Source::Stored(_) | Source::Fallback | Source::Uncommitted => continue,
        }
        match write.change {
            Change::Delete => later_deletions.push(&write.keys),
            Change::Put { value: None, .. } => {}
            Change::Put { value: Some(_), .. } => {
                let is_deleted_later =
                    later_deletions.iter().any(|range| range.contains(write.keys.key()));
                if !is_deleted_later {
                    puts.push(comparison);
                }
            }
        }
    }
    puts
}

/// Counts the puts that the cluster has, or returns a reason to refuse. Only a put that is newer
/// than the newest match can count as lost. `puts` must be ordered newest first.
fn count_matches(puts: &[&Comparison<'_>]) -> Result<usize, String> {
    let mut matches = 0;
    let mut keys_with_unmatched_put = HashSet::new();
    for put in puts {
        let key = put.write.keys.key();
        let Some(readings) = put.readings else {
            return Err(format!("this user is not allowed to read key {}", printable(key)));
        };

        // Log entries carry no revisions, so judge a logged put by its order and the key's current
        // state.
        let reading = if put.write.is_stored() { readings.nearest() } else { readings.current };
        let is_match = outcome(put.write, reading) == Outcome::Present;
        // A key with a lease may have expired, so its absence is not suspicious.
        let has_lease = matches!(put.write.change, Change::Put { has_lease: true, .. });
        let is_absent = reading.found.is_none() && !has_lease;
        // The cluster has this put's value, although the files have a newer put of the key.
        let has_older_value = is_match && keys_with_unmatched_put.contains(key);
        let is_newer_than_all_matches = matches == 0;
        if is_newer_than_all_matches && (is_absent || has_older_value) {
            let subject = put.subject();
            return Err(format!("{subject} was undone, or never reached the cluster"));
        }

        if is_match {
            matches += 1;
        } else {
            keys_with_unmatched_put.insert(key);
        }
        if matches == ENOUGH_MATCHES {
            break;
        }
    }
    Ok(matches)
}
