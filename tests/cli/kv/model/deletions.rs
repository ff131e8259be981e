//! Steps that delete keys and bring them back: what one command has deleted comes back whole.

use super::data::{FILTERS, Filter, State, below, printed_state};
use super::{Model, writes};

pub(super) fn of_range(model: &mut Model) {
    let prefix = model.prefix();
    let deleted = delete(model, prefix, ("", "", |_, _| true));
    if model.random.bool() {
        undelete(model, prefix, &deleted);
    }
}

pub(super) fn with_filter(model: &mut Model) {
    let (prefix, filter) = (model.prefix(), model.choose(FILTERS));
    let deleted = delete(model, prefix, filter);
    if model.random.bool() {
        undelete(model, prefix, &deleted);
    }
}

/// Another key expires before the keys come back, and stays away.
pub(super) fn of_many_keys(model: &mut Model) {
    let (prefix, count) = (model.prefix(), model.random.usize(130..420));
    writes::import_numbered(model, prefix, count);
    let expiring = [prefix, b"expiring"].concat();
    writes::write(model, expiring.clone(), b"off".to_vec(), 0);
    let filter: Filter = ("--match", "**.tmp", |key, _| key.ends_with(b".tmp"));
    let deleted = delete(model, prefix, filter);
    model.read("lease grant 3600 --id 7", &[]).expect(0);
    writes::write(model, expiring, b"on".to_vec(), 7);
    let revoked = writes::revoke(model, 7);
    model.check(&revoked);
    assert!(undelete(model, prefix, &deleted));
    delete(model, prefix, filter);
}

/// Returns the deleted keys.
fn delete(model: &mut Model, prefix: &[u8], (flag, pattern, accepts): Filter) -> State {
    let mut selected = below(&model.now, prefix);
    selected.retain(|key, (value, _)| accepts(key, value));
    let line = format!("del @ --prefix {flag} {pattern}");
    let planned = model.read(&format!("{line} --dry-run -o jsonl"), &[prefix]);
    assert!(printed_state(&planned).keys().eq(selected.keys()), "{planned}");
    let finished = model.run(&line, &[prefix], b"").expect(0);
    assert_eq!(finished.stdout_text(), format!("{}\n", selected.len()));
    model.now.retain(|key, _| !selected.contains_key(key));
    model.check(&finished);
    selected
}

/// Returns false if the command needed `--rev`.
fn undelete(model: &mut Model, prefix: &[u8], deleted: &State) -> bool {
    let mut expected = deleted.clone();
    expected.retain(|_, (_, lease)| *lease == 0);
    if expected.is_empty() {
        return true;
    }
    let planned = model.read("undelete @ --prefix --dry-run -o jsonl", &[prefix]);
    let finished = model.run("undelete @ --prefix", &[prefix], b"");
    assert_eq!(planned.code, finished.code, "{planned}{finished}");
    if !finished.stderr_text().contains("may have begun before") {
        // The leases of the deleted keys still exist, so leaving those keys out is a failure.
        let code = if expected.len() < deleted.len() { 5 } else { 0 };
        assert!(printed_state(&planned).keys().eq(expected.keys()), "{planned}");
        model.now.extend(expected);
        model.check(&finished.expect(code));
        return true;
    }
    model.check(&finished);
    // One revision is right if the deletion had several transactions, the other if it had one.
    let mut advice = finished.stderr_text().split("--rev ").skip(1);
    let is_restored = advice.any(|advice| {
        let revision = advice.split(' ').next().unwrap().parse().unwrap();
        let (_, then) = model.state_of_server(revision);
        restore_missing(model, prefix, revision, &then);
        expected.keys().all(|key| model.now.contains_key(key))
    });
    assert!(is_restored, "{finished}");
    false
}

pub(super) fn undelete_at(model: &mut Model) {
    let (prefix, revision) = (model.prefix(), model.earlier_revision());
    let then = model.past[&revision].clone();
    restore_missing(model, prefix, revision, &then);
    // Exit code 0 means that the key exists.
    let line = format!("undelete @ --rev {}", model.revision());
    model.read(&line, &[b"never written"]).expect(4);
}

fn restore_missing(model: &mut Model, prefix: &[u8], revision: i64, then: &State) {
    let then = below(then, prefix);
    let mut code = if revision < model.compacted {
        1
    } else if then.is_empty() {
        4
    } else {
        0
    };
    let keys_before = model.now.len();
    let mut is_complete = true;
    for (key, entry) in &then {
        if code == 0 && !model.now.contains_key(key) {
            is_complete &= model.restore(key, entry);
        }
    }
    if !is_complete && model.now.len() == keys_before {
        code = 5;
    }
    let line = format!("undelete @ --prefix --rev {revision}");
    let finished = model.run(&line, &[prefix], b"").expect(code);
    model.check(&finished);
}
