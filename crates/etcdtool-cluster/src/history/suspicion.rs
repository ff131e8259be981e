//! Decides whether writes without evidence are a reason to refuse.
//!
//! A member that is only behind often has such writes: the cluster has overwritten and compacted them, or a transaction has
//! failed. They are a warning if the newest puts look like the past of the cluster. This is an estimate, and scripts depend on it
//! in both directions: a change either stops them, or moves data that was protected.

use std::collections::HashSet;

use etcdtool_client::base::printable;

use super::comparison::{Comparison, Outcome, outcome};
use super::tail::{Change, Source, Tail};

/// After this number of equal keys, the older ones need not be readable. One equal key can be a heartbeat with a constant value.
const ENOUGH_MATCHES: usize = 16;

/// The reason to suspect that the cluster has another history. The newest write is the first.
pub(super) fn find(tail: &Tail, comparisons: &[Comparison<'_>]) -> Option<String> {
    let (stored, logged) = (stored_puts(comparisons), logged_puts(comparisons));
    match (count_matches(&stored), count_matches(&logged)) {
        (Err(reason), _) | (_, Err(reason)) => Some(reason),
        (Ok(0), Ok(0)) if tail.is_partial || !stored.is_empty() || !logged.is_empty() => {
            Some("the cluster has none of its newest writes, or has overwritten them".to_owned())
        }
        _ => None,
    }
}

fn stored_puts<'a>(comparisons: &'a [Comparison<'a>]) -> Vec<&'a Comparison<'a>> {
    let stored = comparisons.iter().filter(|own| own.write.is_stored());
    stored.filter(|own| own.write.is_put()).collect()
}

/// The committed puts of the write-ahead log that it does not delete again. Each request is taken to succeed.
fn logged_puts<'a>(comparisons: &'a [Comparison<'a>]) -> Vec<&'a Comparison<'a>> {
    let (mut puts, mut deletions) = (Vec::new(), Vec::new());
    for own in comparisons {
        let (keys, change) = (&own.write.keys, own.write.change);
        match (own.write.source, change) {
            (Source::Stored(_) | Source::Fallback | Source::Uncommitted, _)
            | (_, Change::Put { value: None, .. }) => {}
            (_, Change::Delete) => deletions.push(keys),
            _ if deletions.iter().any(|range| range.contains(keys.key())) => {}
            _ => puts.push(own),
        }
    }
    puts
}

/// The number of puts that the cluster has, or the objection. Only the puts after the newest match need an explanation.
fn count_matches(puts: &[&Comparison<'_>]) -> Result<usize, String> {
    let (mut matches, mut overwritten) = (0, HashSet::new());
    for put in puts {
        let key = put.write.keys.key();
        let Some(readings) = put.readings else {
            return Err(format!("this user may not read the key {}", printable(key)));
        };
        // The log has no revisions, so the order of its puts counts, and not their time.
        let reading = if put.write.is_stored() {
            readings.nearest()
        } else {
            readings.current
        };
        let is_equal = outcome(put.write, reading) == Outcome::Present;
        let has_lease = matches!(put.write.change, Change::Put { has_lease, .. } if has_lease);
        let is_absent = reading.found.is_none() && !has_lease;
        if matches == 0 && (is_absent || (is_equal && overwritten.contains(key))) {
            let subject = put.subject();
            return Err(format!(
                "{subject} was undone, or never reached the cluster"
            ));
        }
        if is_equal {
            matches += 1;
        } else {
            overwritten.insert(key);
        }
        if matches == ENOUGH_MATCHES {
            break;
        }
    }
    Ok(matches)
}
