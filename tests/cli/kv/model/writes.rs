//! Steps that write keys. A dry run says what the real run does, and a command that fails changes
//! nothing.

use super::Model;
use super::data::{State, below, bytes, differing, json_lines, record};
use crate::support::Finished;

pub(super) fn put(model: &mut Model) {
    let (key, value) = (model.key(), model.value());
    write(model, key, value, 0);
}

/// Returns one of the leases, which may be a new one.
pub(super) fn lease(model: &mut Model) -> i64 {
    if model.leases.len() < 2 {
        let lease = model.random.i64(1..);
        let line = format!("lease grant 3600 --id {lease:x}");
        model.read(&line, &[]).expect(0);
        model.leases.push(lease);
    }
    *model.random.choice(&model.leases).unwrap()
}

/// Often only the lease changes.
pub(super) fn put_with_lease(model: &mut Model) {
    let lease = lease(model);
    let (key, value) = match model.random.choice(&model.now) {
        Some((key, (value, _))) if !key.contains(&0) => (key.clone(), value.clone()),
        _ => (model.key(), model.value()),
    };
    let before = model.revision();
    write(model, key.clone(), value, lease);
    if model.random.bool() {
        revert_to(model, &key, before);
    }
}

pub(super) fn write(model: &mut Model, key: Vec<u8>, value: Vec<u8>, lease: i64) {
    let line = format!("put @ --file /dev/stdin --lease {lease:x}");
    let written = model.run(&line, &[&key], &value).expect(0);
    model.now.insert(key, (value, lease));
    model.check(&written);
}

/// Revokes a lease, or lets one expire.
pub(super) fn end_lease(model: &mut Model) {
    let ended = match model.leases.first().copied().filter(|_| model.random.u8(..4) > 0) {
        Some(lease) => revoke(model, lease),
        None => {
            let key = model.key();
            model.run("put @ brief --ttl 2", &[&key], b"").expect(0);
            model.now.remove(&key);
            model.run("wait @ --absent", &[&key], b"").expect(0)
        }
    };
    model.check(&ended);
}

pub(super) fn revoke(model: &mut Model, lease: i64) -> Finished {
    model.leases.retain(|it| *it != lease);
    model.now.retain(|_, entry| entry.1 != lease);
    let line = format!("lease revoke {lease:x}");
    model.run(&line, &[], b"").expect(0)
}

pub(super) fn import(model: &mut Model) {
    let mut keys: State = (0..30).map(|_| (model.key(), (model.value(), 0))).collect();
    keys.insert([model.key(), b"\0".to_vec()].concat(), (model.value(), 0));
    import_keys(model, keys);
}

pub(super) fn import_many(model: &mut Model) {
    let (prefix, count) = (model.prefix(), model.random.usize(100..300));
    import_numbered(model, prefix, count);
}

/// The keys end with `.tmp`.
pub(super) fn import_numbered(model: &mut Model, prefix: &[u8], count: usize) {
    let key = |number| [prefix, format!("я{number}.tmp").as_bytes()].concat();
    let keys = (0..count).map(|number| (key(number), (model.value(), 0)));
    let keys = keys.collect();
    import_keys(model, keys);
}

fn import_keys(model: &mut Model, keys: State) {
    let file: String = keys.iter().map(|(key, it)| record(key, &it.0)).collect();
    std::fs::write(model.folder.path().join("in.jsonl"), file).unwrap();
    let planned = model.read("import in.jsonl --leases drop --dry-run -o json", &[]);
    let new = keys.keys().filter(|key| !model.now.contains_key(*key));
    assert_eq!(planned.expect(0).json()["new"], new.count());
    let written = model.run("import in.jsonl --leases drop -o json", &[], b"").expect(0);
    assert_eq!(written.json()["written"], keys.len());
    model.now.extend(keys);
    model.check(&written);
}

pub(super) fn txn(model: &mut Model) {
    let quoted = |bytes: &[u8]| {
        let escapes: String = bytes.iter().map(|byte| format!(r"\x{byte:02x}")).collect();
        format!("\"{escapes}\"")
    };
    let (compared, written, deleted) = (model.key(), model.key(), model.key());
    let (value, exists) = (model.value(), model.now.contains_key(&compared));
    let script = format!(
        "ver({}) > \"0\"\n\nput {} {}\n\ndel {}\n\n",
        quoted(&compared),
        quoted(&written),
        quoted(&value),
        quoted(&deleted)
    );
    let finished = model.run("txn", &[], script.as_bytes());
    if exists {
        model.now.insert(written, (value, 0));
    } else {
        model.now.remove(&deleted);
    }
    model.check(&finished.expect(if exists { 0 } else { 5 }));
}

pub(super) fn copy(model: &mut Model) {
    transfer(model, "copy");
}

pub(super) fn rename(model: &mut Model) {
    transfer(model, "rename --batched --overwrite");
}

/// Other keys begin with the name of the key.
pub(super) fn rename_one(model: &mut Model) {
    let (from, value) = (model.prefix(), model.value());
    write(model, from.to_vec(), value, 0);
    let done = model.run("rename @ b --exact --overwrite", &[from], b"");
    let entry = model.now.remove(from).unwrap();
    model.now.insert(b"b".to_vec(), entry);
    model.check(&done.expect(0));
}

fn transfer(model: &mut Model, command: &str) {
    let (from, to) = model.two_prefixes();
    let keys = below(&model.now, from);
    // The store would grow with each copy.
    if keys.is_empty() || keys.len() > 400 {
        return;
    }
    let line = format!("{command} @ @ --prefix --force -o json");
    let planned = model.read(&format!("{line} --dry-run"), &[from, to]);
    let (planned, mut new) = (planned.expect(0).json(), 0);
    for (key, entry) in keys {
        if command != "copy" {
            model.now.remove(&key);
        }
        let key = [to, &key[from.len()..]].concat();
        new += usize::from(model.now.insert(key, entry).is_none());
    }
    let done = model.run(&line, &[from, to], b"").expect(0);
    model.check(&done);
    assert_eq!(planned["new"], new);
    for field in ["new", "changed", "equal"] {
        assert_eq!(planned[field], done.json()[field], "{field}: {done}");
    }
}

pub(super) fn revert(model: &mut Model) {
    let (prefix, revision) = (model.prefix(), model.earlier_revision());
    revert_to(model, prefix, revision);
}

fn revert_to(model: &mut Model, prefix: &[u8], revision: i64) {
    let line = format!("revert @ --prefix --rev {revision} -o jsonl");
    let planned = model.read(&format!("{line} --dry-run"), &[prefix]);
    if revision < model.compacted {
        planned.expect(1);
        model.read(&line, &[prefix]).expect(1);
        return;
    }
    let (before, then) = (model.now.clone(), below(&model.past[&revision], prefix));
    // A key that has a lease now stays as it is, unless it was permanent then.
    let is_spared = |key: &Vec<u8>| {
        before.get(key).is_some_and(|now| now.1 != 0) && then.get(key).is_none_or(|it| it.1 != 0)
    };
    let is_kept =
        |key: &Vec<u8>| !key.starts_with(prefix) || then.contains_key(key) || is_spared(key);
    model.now.retain(|key, _| is_kept(key));
    let mut is_complete = true;
    for (key, entry) in then.iter().filter(|(key, _)| !is_spared(key)) {
        is_complete &= model.restore(key, entry);
    }
    let code = if is_complete || model.now != before { 0 } else { 5 };
    let done = model.run(&line, &[prefix], b"").expect(code);
    assert_eq!(planned.code, code, "{planned}");
    model.check(&done);
    let planned = json_lines(&planned);
    let planned: Vec<_> = planned.iter().map(|it| bytes(it, "key").unwrap()).collect();
    assert!(planned.iter().eq(differing(&before, &model.now)), "{done}");
}

pub(super) fn compact(model: &mut Model) {
    let revision = model.earlier_revision();
    if revision > model.compacted {
        model.read(&format!("compaction {revision}"), &[]).expect(0);
        model.compacted = revision;
    }
}
