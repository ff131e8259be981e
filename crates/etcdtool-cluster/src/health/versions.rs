//! Members with different versions, and versions with known faults.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::cluster::{has_fix, version_numbers};

use super::check::Check;
use super::findings::{Finding, Level};
use super::observation::Observation;

/// The date of the newest releases that were searched for faults: 3.5.37, 3.6.18 and 3.7.5.
const KNOWN_UNTIL: &str = "2026-12-16";

/// Known faults, worst first: the first fixed patch of each minor version, the level, and a
/// description. Each comment names the code below etcd's server/ that a fix has changed.
const FAULTS: &[(&[[u32; 3]], Level, &str)] = &[
    // etcdserver/server.go, `applyEntryNormal`, as of 3.5.3: the consistent index could be saved
    // before the entry's data.
    (&[[3, 5, 3], [3, 6, 0]], Level::Warn, "can corrupt its data if it crashes under load"),
    // etcdserver/server.go, `Defragment` and `applySnapshot`.
    (
        &[[3, 5, 23], [3, 6, 5]],
        Level::Warn,
        "can corrupt its data if it is defragmented while it receives a snapshot",
    ),
    // etcdserver/v3_server.go, `requestCurrentIndex`, and etcdserver/txn/txn.go, `CheckTxnAuth`.
    (
        &[[3, 5, 28], [3, 6, 9]],
        Level::Warn,
        "can return stale data for linearizable reads, and lets users bypass permissions",
    ),
    // etcdserver/api/v3rpc/watch.go, `recvLoop`.
    (
        &[[3, 5, 33], [3, 6, 14], [3, 7, 1]],
        Level::Warn,
        "can send watch events for keys that the user is not allowed to read",
    ),
    // etcdserver/txn/txn.go, `mkGteRange`: an explicitly empty `range_end` meant all later keys,
    // but the permission was checked only for the first.
    (
        &[[3, 5, 37], [3, 6, 18]],
        Level::Note,
        "can return keys that the user is not allowed to read if a request has an empty range end",
    ),
    // storage/backend/backend.go, `defrag`: the directory was not synced after the rename.
    (
        &[[3, 5, 37], [3, 6, 18], [3, 7, 5]],
        Level::Note,
        "can lose writes to its database if its machine crashes after a defragmentation",
    ),
];
/// The oldest minor version that still gets fixes.
const OLDEST_SUPPORTED: [u32; 2] = [3, 5];

/// The names of the members that have returned their status, by version.
fn members_by_version(seen: &Observation) -> BTreeMap<&str, Vec<String>> {
    let mut members: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for member in seen.members.as_deref().unwrap_or_default() {
        if let Ok(status) = &member.status {
            let names = members.entry(&status.version).or_default();
            names.push(member.shown_name());
        }
    }
    members
}

pub fn has_different_versions(seen: &Observation) -> bool {
    members_by_version(seen).len() > 1
}

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = members_by_version(seen);
    let mut findings = Vec::new();
    if members.len() > 1 {
        let versions = members
            .iter()
            .map(|(version, names)| format!("{version} ({})", names.join(", ")))
            .collect::<Vec<_>>()
            .join(", ");
        let message = format!("the members have different versions: {versions}");
        findings.push(Finding::new(Level::Warn, Check::Versions, message));
    }
    let faults = members.keys().filter_map(|version| known_fault(version));
    findings.extend(faults.map(|(level, fault)| Finding::new(level, Check::Versions, fault)));
    if findings.is_empty()
        && let Some(version) = members.keys().next()
    {
        let message = format!("etcd {version} has no known faults as of {KNOWN_UNTIL}");
        findings.push(Finding::new(Level::Ok, Check::Versions, message));
    }
    findings
}

/// The warnings for the known faults to which a defragmentation exposes members of these versions.
pub fn risks_of_defragmenting<'a>(versions: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let risk = |version: &str| {
        let [major, minor, _, ..] = version_numbers(version)[..] else {
            return None;
        };
        let faults = FAULTS
            .iter()
            .filter(|(.., it)| it.contains("defragment"))
            .filter(|(fixes, ..)| !has_fix(version, fixes));
        let fixes = faults.clone().flat_map(|(fixes, ..)| fixes.iter());
        // Skip minor versions that have no fix, because they were not checked for these faults.
        let fixed = fixes.filter(|fix| fix.starts_with(&[major, minor])).max()?;
        let fixed = fixed.map(|number| number.to_string()).join(".");
        let faults = faults.map(|(.., fault)| *fault).collect::<Vec<_>>().join(", and ");
        Some(format!("etcd {version} {faults}; {fixed} has the fix"))
    };
    let distinct: BTreeSet<_> = versions.into_iter().collect();
    distinct.into_iter().filter_map(risk).collect()
}

/// The worst known fault of a version, and the first patch without any.
pub fn known_fault(version: &str) -> Option<(Level, String)> {
    let [major, minor, _, ..] = version_numbers(version)[..] else {
        return None;
    };
    if [major, minor] < OLDEST_SUPPORTED {
        return Some((Level::Warn, format!("etcd {version} no longer receives fixes")));
    }
    let (_, level, fault) = FAULTS.iter().find(|(fixes, ..)| !has_fix(version, fixes))?;
    let fixed = FAULTS
        .iter()
        .flat_map(|(fixes, ..)| fixes.iter())
        .filter(|fix| fix.starts_with(&[major, minor]))
        .max()?;
    let fixed = fixed.map(|number| number.to_string()).join(".");
    let message = format!(
        "etcd {version} {fault}; {fixed} has the fix, and has no known faults as of {KNOWN_UNTIL}"
    );
    Some((*level, message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn risks_of_defragmenting_are_named_once_for_each_version() {
        let risks = risks_of_defragmenting(["3.7.3", "3.7.5", "3.7.3", "3.6.4", "3.8.0", ""]);
        assert_eq!(risks.len(), 2, "{risks:?}");
        assert!(risks[0].contains("receives a snapshot, and can lose writes"));
        assert!(risks[1].ends_with("after a defragmentation; 3.7.5 has the fix"));
    }

    #[test]
    fn worst_known_fault_of_a_version_is_found() {
        for (version, expected) in [
            ("3.4.40", Some("no longer")),
            ("3.5.0", Some("crashes")),
            ("3.5.3", Some("defragmented")),
            ("3.5.27", Some("stale")),
            ("3.5.32", Some("watch")),
            ("3.5.36", Some("empty range end; 3.5.37 has")),
            ("3.5.37", None),
            ("3.6.4", Some("defragmented")),
            ("3.6.17", Some("empty range end; 3.6.18 has")),
            ("3.6.18", None),
            ("3.7.0-rc.1", Some("watch")),
            ("3.7.4", Some("after a defragmentation; 3.7.5 has")),
            ("3.7.5", None),
            ("3.8.0", None),
            ("unknown", None),
        ] {
            let found = known_fault(version);
            let is_expected = match (&found, expected) {
                (Some((_, found)), Some(expected)) => found.contains(expected),
                (found, expected) => found.is_none() && expected.is_none(),
            };
            assert!(is_expected, "{version}: {found:?}");
        }
    }
}
