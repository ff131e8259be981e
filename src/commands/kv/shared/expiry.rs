//! Reports the keys that would begin or cease to expire, in a preview or before a prompt.

use std::collections::{BTreeSet, HashSet};

use etcdtool_client::lease::hex_id;
use etcdtool_keys::write::expiry::{LeaseChanges, missing_leases};

use crate::settings::context::Context;

/// Each lease takes a request, and an export can have one for each key.
const MAX_LOOKUPS: usize = 200;

pub(crate) fn report(changes: &LeaseChanges, cx: &Context) {
    report_expiring(changes, cx);
    let keys = &changes.removed;
    if keys.count > 0 {
        cx.reporter().warn(&format!("{keys} would be left without a lease and would never expire"));
    }
}

/// Like [`report`], but only for the keys that get a lease.
pub(crate) fn report_expiring(changes: &LeaseChanges, cx: &Context) {
    let LeaseChanges { created, attached, .. } = changes;
    if created.count > 0 {
        cx.reporter().status(&format!(
            "note: {created} would be created with a lease and would expire with it"
        ));
    }
    if attached.count > 0 {
        cx.reporter().warn(&format!("{attached} would get a lease and would expire with it"));
    }
}

/// Warns if one of the leases does not exist, and returns whether it did. `effect` is what then
/// happens to the write.
pub(crate) async fn warn_of_missing(leases: HashSet<i64>, effect: &str, cx: &Context) -> bool {
    let all = leases.len();
    if all > MAX_LOOKUPS {
        cx.reporter()
            .status(&format!("note: only {MAX_LOOKUPS} of the {all} leases are looked up"));
    }
    let leases = BTreeSet::from_iter(leases).into_iter().take(MAX_LOOKUPS).collect();

    // Ignore a failure, because a write can work without this lookup, as on kine.
    let missing = missing_leases(leases, &cx.endless_connection()).await.unwrap_or_default();
    let Some(first) = missing.iter().copied().min().map(hex_id) else {
        return false;
    };

    let problem = match missing.len() {
        1 => format!("lease {first} does not exist"),
        count => format!("{count} leases do not exist (first {first})"),
    };
    cx.reporter().warn(&format!("{problem}: {effect}"));
    true
}
