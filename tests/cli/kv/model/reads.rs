//! Steps that read: each source has the keys of the model, all of them.

use super::Model;
use super::data::{FILTERS, State, below, bytes, describe, entry, json_lines, printed_state};
use crate::support::Finished;

fn assert_prints(finished: &Finished, expected: &State) {
    let found = printed_state(finished);
    let command = finished.to_string();
    let command = command.lines().next().unwrap();
    assert!(found == *expected, "{command}: {}", describe(expected, &found));
}

pub(super) fn filters(model: &mut Model) {
    for (flag, pattern, accepts) in FILTERS {
        let mut expected = model.now.clone();
        expected.retain(|key, (value, _)| accepts(key, value));
        let line = format!("get @ --prefix {flag} {pattern} -o jsonl");
        assert_prints(&model.run(&line, &[b""], b""), &expected);
    }
    let mut expected = model.now.clone();
    expected.values_mut().for_each(|(value, _)| value.clear());
    let keys = model.run("get @ --prefix --keys-only -o jsonl", &[b""], b"");
    assert_prints(&keys, &expected);
}

/// The file also restores the values.
pub(super) fn export(model: &mut Model) {
    let prefix = model.prefix();
    let expected = below(&model.now, prefix);
    if expected.is_empty() {
        return;
    }
    let exported = model.read("export --prefix @", &[prefix]);
    assert_prints(&exported, &expected);
    let deleted = model.run("del @ --prefix", &[prefix], b"").expect(0);
    model.now.retain(|key, _| !expected.contains_key(key));
    model.check(&deleted);
    let imported = model.run("import -", &[], &exported.stdout).expect(0);
    model.now.extend(expected);
    model.check(&imported);
}

pub(super) fn snapshot(model: &mut Model) {
    model.read("snapshot save saved.db", &[]).expect(0);
    for revision in [model.revision(), model.earlier_revision()] {
        let prefix = model.prefix();
        for source in ["", "--from saved.db"] {
            let line = format!("get @ --prefix --rev {revision} {source} -o jsonl");
            let found = model.run(&line, &[prefix], b"");
            if revision < model.compacted {
                found.expect(1);
            } else {
                assert_prints(&found, &below(&model.past[&revision], prefix));
            }
        }
    }
}

/// The changes lead through each state since the last compaction.
pub(super) fn history(model: &mut Model) {
    let prefix = model.prefix();
    let shown = model.read("history @ --prefix -o jsonl", &[prefix]);
    let is_cut = shown.stderr_text().contains("compacted");
    assert!(is_cut || model.compacted <= 2, "{}", shown.stderr_text());
    let mut changes = json_lines(&shown).into_iter().peekable();
    let mut state = State::new();
    for (revision, expected) in model.past.range(model.compacted..) {
        let is_due = |it: &serde_json::Value| it["kv"]["mod_revision"].as_i64() <= Some(*revision);
        while let Some(change) = changes.next_if(is_due) {
            let key = bytes(&change["kv"], "key").unwrap();
            if change["type"] == "put" {
                state.insert(key, entry(&change["kv"]));
            } else {
                state.remove(&key);
            }
        }
        let expected = below(expected, prefix);
        assert!(state == expected, "{revision}: {}", describe(&expected, &state));
    }
    assert_eq!(changes.next(), None);
}
