//! `del --batched`, and the warning of a large atomic deletion.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::net::TcpStream;

use crate::manual::shell;
use crate::recovery::assert_ends;
use crate::support::{
    Cluster, Servers, Terminal, count_keys, drop_in, grpc_proxy, newest, put, revision, run,
    scratch, started_calls, stdout_of, tool, txn_from_stdin, words, write_keys,
};

static SERVERS: Servers = Servers::new();

fn fill(server: &Cluster, prefix: &str, keys: usize) {
    write_keys(server, (0..keys).map(|number| format!("{prefix}{number:06}").into_bytes()), b"x");
}

/// Runs the line on a terminal, calls `meanwhile` at its prompt, and confirms.
pub(super) fn confirm_after(
    server: &Cluster,
    line: &str,
    meanwhile: impl FnOnce(),
) -> (String, i32) {
    let mut terminal = Terminal::start(tool(server, words(line)));
    terminal.wait_for("[y/N] ");
    meanwhile();
    terminal.type_line("y");
    terminal.end()
}

/// Attaches the keys to a new lease, and returns the line that revokes it.
fn attach_to_lease(server: &Cluster, keys: &[&str]) -> String {
    let granted = run(server, "lease grant 600 -o json").expect(0).json();
    let lease = granted["id"].as_str().unwrap();
    for key in keys {
        run(server, &format!("put {key} x --lease {lease}")).expect(0);
    }
    format!("lease revoke {lease} --yes")
}

#[test]
fn one_undelete_restores_the_keys_of_all_batches() {
    SERVERS.each(|server| {
        fill(server, "many/", 1000);
        let before = put(server, "many0", "outside");
        let deleted = run(server, "del many/ --prefix --batched -o json").expect(0);
        assert_eq!(deleted.json()["deleted"], 1000);
        assert!(deleted.json()["header"]["revision"].as_i64() > Some(before + 5), "{deleted}");
        assert!(!deleted.stderr_text().contains("warning"), "{deleted}");
        assert!(deleted.stderr_text().contains("revert --changes"), "{deleted}");
        assert_eq!(count_keys(server, "many"), 1);

        run(server, "undelete many/ --prefix").expect(0);
        assert_eq!(count_keys(server, "many/"), 1000);
    });
}

#[test]
fn quiet_json_has_the_undo_command() {
    let server = SERVERS.newest();
    fill(server, "quiet/", 300);
    let delete = || run(server, "del quiet/ --prefix --batched --quiet -o json").expect(0);
    let deleted = delete();
    assert_eq!(deleted.stderr_text(), "");
    assert_eq!(delete().json().get("undo_command"), Some(&serde_json::Value::Null));

    let undo = shell(scratch(), deleted.json()["undo_command"].as_str().unwrap());
    undo.at(server).run().expect(0);
    assert_eq!(count_keys(server, "quiet/"), 300);
}

#[test]
fn last_transaction_has_more_than_one_key() {
    let server = Cluster::start(&newest(), 1, &[]);
    for keys in [129, 257] {
        let prefix = format!("{keys}/");
        fill(&server, &prefix, keys);
        run(&server, &format!("del {prefix} --prefix --batched")).expect(0);
        run(&server, &format!("undelete {prefix} --prefix")).expect(0);
        assert_eq!(count_keys(&server, &prefix), keys as u64);
    }
}

#[test]
fn failed_deletion_counts_deleted_keys() {
    let server = SERVERS.newest();
    fill(server, "failing/", 200);
    let member = server.endpoints[0].trim_start_matches("http://").to_owned();
    let proxy = grpc_proxy::start(move |call| {
        let member = member.clone();
        async move {
            if call.text().contains("/Txn") && call.text().contains("failing/000000") {
                return call.refuse(2, "broken");
            }
            call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
        }
    });
    let failed = run(server, &format!("del failing/ --prefix --batched --endpoints {proxy}"));
    for text in ["keys deleted: 128", "to delete the rest"] {
        assert!(failed.code != 0 && failed.stderr_text().contains(text), "{failed}");
    }
}

#[test]
fn every_key_still_needs_all() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    fill(&cluster, "", 3);
    assert_ends(run(&cluster, "del '' --prefix --batched"), 2, &["needs --all"]);
    assert_eq!(stdout_of(&cluster, "del '' --prefix --batched --all"), "3\n");
}

#[test]
fn flags_that_batches_would_ignore_are_refused() {
    let server = SERVERS.newest();
    put(server, "guarded", "x");
    let other_revision = format!("--if-mod-rev {}", revision(server, "guarded") + 1);
    for flag in ["--prev-kv", "--if-value other", &other_revision, "--fence lock/1"] {
        let refused = run(server, &format!("del guarded --batched {flag}"));
        assert_ends(refused, 2, &["--batched cannot be combined"]);
    }

    let in_txn = txn_from_stdin(server, "\ndel guarded --batched\n\n\n");
    assert_ends(in_txn, 2, &["--batched has no effect inside a transaction"]);
    assert_eq!(count_keys(server, "guarded"), 1);
}

#[test]
fn flag_selects_the_native_command_under_the_name_etcdctl() {
    let server = SERVERS.newest();
    put(server, "drop-in/a", "x");
    let etcdctl = |line| drop_in(server, words(line)).run();
    assert_ends(
        etcdctl("del drop-in/a --batched --prev-kv"),
        128,
        &["--batched cannot be combined"],
    );
    assert_eq!(etcdctl("del drop-in/ --prefix --batched").expect(0).stdout_text(), "1\n");
    assert_eq!(count_keys(server, "drop-in/"), 0);
}

#[test]
fn expired_keys_count_as_gone_but_rewritten_keys_stay() {
    SERVERS.each(|server| {
        for flag in ["--batched", "--match events/*"] {
            let line = format!("del events/ --prefix {flag}");
            fill(server, "events/", 20);
            let revoke = attach_to_lease(server, &["events/000003", "events/000004"]);
            let expire = || drop(run(server, &revoke).expect(0));
            let (shown, code) = confirm_after(server, &line, expire);
            assert_eq!(code, 0, "{shown}");
            assert!(shown.contains("deleted 18 keys"), "{shown}");
            assert_eq!(count_keys(server, "events/"), 0);

            fill(server, "events/", 20);
            let revoke = attach_to_lease(server, &["events/000003", "events/000004"]);
            let (shown, code) = confirm_after(server, &line, || {
                run(server, &revoke).expect(0);
                put(server, "events/000004", "new");
            });
            assert_eq!(code, 5, "{shown}");
            assert!(shown.contains("deleted: 18; 1 key was not deleted"), "{shown}");
            assert_eq!(stdout_of(server, "get events/ --prefix"), "events/000004\nnew\n");
        }
    });
}

#[test]
fn expired_key_counts_as_left_if_it_cannot_be_read_again() {
    let server = SERVERS.newest();
    put(server, "unread/a", "x");
    let revoke = attach_to_lease(server, &["unread/leased"]);
    let member = server.endpoints[0].trim_start_matches("http://").to_owned();
    // The key is in the transaction that also deletes the other key, then in its own deletion, and
    // then in the read.
    let is_read_next = Arc::new(AtomicBool::new(false));
    let proxy = grpc_proxy::start(move |call| {
        let (member, is_read_next) = (member.clone(), Arc::clone(&is_read_next));
        async move {
            let is_alone =
                call.text().contains("unread/leased") && !call.text().contains("unread/a");
            if is_alone && is_read_next.swap(true, Ordering::Relaxed) {
                return call.refuse(2, "broken");
            }
            call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
        }
    });
    let line = format!("del unread/ --prefix --batched --endpoints {proxy}");
    let (shown, code) = confirm_after(server, &line, || drop(run(server, &revoke).expect(0)));
    assert_eq!(code, 5, "{shown}");
    assert!(shown.contains("deleted: 1; 1 key was not deleted"), "{shown}");
}

#[test]
#[ignore = "slow: many keys"]
fn prompt_and_preview_of_a_large_deletion_name_the_flag() {
    const WARNING: &str = "all writes to the cluster will wait";
    let cluster = Cluster::start(&newest(), 1, &[]);
    let warns = |flags: &str| {
        let line = format!("del large/ --prefix {flags}");
        let preview = run(&cluster, &format!("{line} --dry-run")).expect(0);
        let prompt = Terminal::start(tool(&cluster, words(&line))).wait_for("[y/N] ");
        [preview.stderr_text(), &prompt].map(|it| it.contains(WARNING) && it.contains("--batched"))
    };
    fill(&cluster, "large/", 100_000);
    assert_eq!(warns(""), [false; 2]);
    let before = put(&cluster, "large/last", "x");
    assert_eq!(warns(""), [true; 2]);
    assert_eq!(warns("--batched"), [false; 2]);
    assert_eq!(warns("--match large/*"), [false; 2]);

    // A script reads only the revision, and deletes all keys at once.
    let calls = || ["Range", "Status"].map(|rpc| started_calls(&cluster.endpoints[0], rpc));
    let [reads_before, probes_before] = calls();
    let deleted = run(&cluster, "del large/ --prefix -o json").expect(0);
    // On a busy machine, the deletion is slow enough for probes. Each can add a read to its status.
    let [reads, probes] = calls();
    assert!(reads - reads_before <= 1 + probes - probes_before, "{reads_before} {reads}");
    assert_eq!(deleted.json()["header"]["revision"], before + 1);
    assert_eq!(deleted.stderr_text(), "");
}
