use super::*;

fn record(key: &str, size: usize) -> Record {
    Record {
        key: key.into(),
        value: vec![0; size],
        lease: 0,
        create_revision: 0,
        mod_revision: 0,
        version: 0,
        line: 1,
    }
}

fn new_keys(count: usize, size: usize) -> CollectedChanges {
    let mut changes = CollectedChanges::default();
    for number in 0..count {
        changes.put(&record(&number.to_string(), size), None);
    }
    changes
}

#[test]
fn each_change_depends_on_the_revision_that_was_read() {
    let at = |key: &'static [u8], mod_revision| Pair { key, mod_revision, ..Pair::default() };
    let mut changes = CollectedChanges::default();
    changes.put(&record("new", 1), None);
    changes.put(&record("changed", 1), Some(at(b"changed", 7)));
    let stale = [KeyChange { wanted: None, current: Some(at(b"gone", 9).into()) }];

    let transaction = plan(changes, &stale, &ImportStats::default()).unwrap();
    let planned = Vec::from_iter(transaction.changes.iter().map(|it| (it.write(), it.revision)));
    let expected = [
        (Write::Put { key: b"changed", value: &[0], lease: 0 }, 7),
        (Write::Delete { key: b"gone" }, 9),
        (Write::Put { key: b"new", value: &[0], lease: 0 }, 0),
    ];
    assert_eq!(planned, expected);
}

#[test]
fn only_keys_that_a_flag_skips_may_be_left_out() {
    let failure = |leave_out: fn(&mut ImportStats)| {
        let mut compared = ImportStats::default();
        leave_out(&mut compared);
        plan(new_keys(1, 1), &[], &compared).err().map(|error| error.kind())
    };
    assert_eq!(failure(|stats| stats.skipped = 1), None);
    assert_eq!(failure(|stats| stats.failed = 1), Some(Kind::Failed));
    assert_eq!(failure(|stats| stats.conflicts = 1), Some(Kind::ConditionNotMet));
    assert_eq!(failure(|stats| stats.leased.held.add(b"a")), Some(Kind::ConditionNotMet));
    assert_eq!(failure(|stats| stats.leased.ended.add(b"a")), Some(Kind::ConditionNotMet));
    assert_eq!(failure(|stats| stats.leased.foreign.add(b"a")), Some(Kind::ConditionNotMet));
}

#[test]
fn changes_above_the_memory_limit_are_not_kept() {
    let changes = new_keys(40, 1 << 20);
    assert_eq!(changes.kept.len(), 31);
    let error = plan(changes, &[], &ImportStats::default()).unwrap_err();
    assert_eq!(error.kind(), Kind::Failed);
}
