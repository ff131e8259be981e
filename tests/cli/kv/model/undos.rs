//! Steps with an undo: it takes back only the writes of its command, and only of keys that are
//! unchanged since.

use super::data::{FILTERS, State, below, differing};
use super::{Model, other_client, writes};
use crate::support::{Finished, tool};

pub(super) fn of_del(model: &mut Model) {
    let (prefix, (flag, pattern, accepts)) = (model.prefix(), model.choose(FILTERS));
    writes::import(model);
    let lock = other_client::lock(model, prefix);
    let before = model.now.clone();
    let line = format!("del @ --prefix {flag} {pattern}");
    let deleted = other_client::during(model, &lock, || model.run(&line, &[prefix], b""));
    let is_selected = |key: &[u8], value: &[u8]| key.starts_with(prefix) && accepts(key, value);
    model.now.retain(|key, it| !is_selected(key, &it.0));
    model.check(&deleted);
    if model.now != before {
        undo(model, prefix, &before, &printed_undo(&deleted.expect(0)));
    }
}

/// Exports a tree, and makes the cluster like it again after changes.
pub(super) fn of_prune(model: &mut Model) {
    let (prefix, value) = (model.prefix(), model.value());
    writes::write(model, [prefix, b"kept"].concat(), value, 0);
    let lock = other_client::lock(model, prefix);
    let mut tree = below(&model.now, prefix);
    tree.retain(|_, (_, lease)| *lease == 0);
    let export = "export --prefix @ tree.yaml --skip-leased --yes";
    model.check(&model.run(export, &[prefix], b"").expect(0));
    other_client::change(model, prefix, tree.keys().cloned().collect());
    let stale = [prefix, model.random.u64(..).to_string().as_bytes()].concat();
    writes::write(model, stale, b"stale".to_vec(), 0);

    let before = model.now.clone();
    let flags = model.choose(&[
        "--leases drop",
        "--skip-equal --leases drop",
        "--skip-equal --skip-leased",
    ]);
    let is_leased = |key: &Vec<u8>| before.get(key).is_some_and(|it| it.1 != 0);
    let is_kept =
        |key: &Vec<u8>| !key.starts_with(prefix) || tree.contains_key(key) || is_leased(key);
    let deleted = before.keys().filter(|key| !is_kept(key)).count();
    // A random prefix may lack its slash, which needs --force.
    let line = format!("import tree.yaml --prefix @ --prune --force {flags} --max-deletes");
    model.read(&format!("{line} {}", deleted - 1), &[prefix]).expect(5);

    let file = model.folder.path().join(format!("undo-{}", model.revision()));
    let file = model.random.bool().then(|| file.display().to_string());
    let saves = file.iter().map(|file| format!("--undo {file}"));
    let line = format!("{line} {deleted} {}", saves.collect::<String>());
    let done = other_client::during(model, &lock, || model.run(&line, &[prefix], b"")).expect(0);
    model.now.retain(|key, _| is_kept(key));
    if flags.contains("--skip-leased") {
        tree.retain(|key, _| !is_leased(key));
    }
    let has_warned = done.stderr_text().contains("removes the lease");
    assert_eq!(has_warned, tree.keys().any(is_leased), "{done}");
    model.now.extend(tree);
    model.check(&done);
    model.read("diff tree.yaml --prefix @ --skip-leased", &[prefix]).expect(0);
    let command = file.map_or_else(|| printed_undo(&done), |file| format!("import {file}"));
    undo(model, prefix, &before, &command);
}

fn printed_undo(finished: &Finished) -> String {
    let (_, command) = finished.stderr_text().split_once("undo: etcdtool").unwrap();
    command.lines().next().unwrap().to_owned()
}

/// Lets the other client work, and then runs the undo of the command that has changed the state
/// `before`.
fn undo(model: &mut Model, prefix: &[u8], before: &State, command: &str) {
    let after = model.now.clone();
    let written: Vec<_> = differing(before, &after).into_iter().cloned().collect();
    if model.random.bool() {
        let lease = writes::lease(model);
        let revoked = writes::revoke(model, lease);
        model.check(&revoked);
    }
    let lock = other_client::lock(model, prefix);
    other_client::change(model, prefix, written.clone());
    let mut code = 0;
    for key in written {
        let has_lease = |lease: i64| lease == 0 || model.leases.contains(&lease);
        let old = before.get(&key).filter(|it| has_lease(it.1));
        let now = model.now.get(&key);
        if old == now || old == after.get(&key) {
            continue;
        }
        match old {
            _ if now != after.get(&key) => code = 5,
            Some(old) => drop(model.now.insert(key, old.clone())),
            None => drop(model.now.remove(&key)),
        }
    }
    // Without this flag, `revert` fails if ended leases leave it nothing to write.
    let command = command.replacen(" revert ", " revert --ended-leases skip ", 1);
    let script = format!("\"$0\" {command}");
    let program = tool(&model.server, [""; 0]).env("ETCDTOOL_COMMAND_TIMEOUT", "60s");
    let program = program.started_by(&["bash", "-c", &script]);
    let finished = other_client::during(model, &lock, || program.run());
    model.check(&finished.expect(code));
}
