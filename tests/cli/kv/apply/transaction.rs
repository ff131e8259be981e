//! The transaction of `apply`: its size, and other clients.

use rustix::process::Signal;

use super::{Checkout, SERVERS, put_all, state};
use crate::support::{
    Cluster, Relay, Running, Terminal, count_keys, newest, put, revision, run, tool, wait_for,
    words, write_keys,
};

fn files(count: usize, value: &[u8]) -> Checkout {
    let checkout = Checkout::with(&[]);
    for number in 0..count {
        checkout.write(&format!("config/{number:04}"), value);
    }
    checkout
}

#[test]
fn largest_plan_is_one_revision_even_between_keys_that_stay() {
    let server = SERVERS.newest();
    write_keys(server, (0..200).map(|it| format!("large/{:04}~", it * 20).into_bytes()), b"1");
    let checkout = files(4032, b"1");
    for number in 0..1000 {
        checkout.write(&format!("config/more/{number}"), b"1");
    }
    let apply = |flags: &str| checkout.run(&format!("apply config --prefix large/ {flags}"));
    assert!(apply("--dry-run").expect(0).stderr_text().contains("--batched"));
    let refused = apply("-o json").expect(1);
    assert!(refused.stderr_text().contains(r#""too_large""#), "{refused}");
    assert_eq!(count_keys(server, "large/"), 200);

    let mut holder = Running::start(tool(server, words("lock large-lock")));
    let flags = format!("--exclude large/more/ --fence {}", holder.line());
    assert_eq!(apply(&format!("{flags} --dry-run")).expect(0).stderr_text(), "");
    apply(&flags).expect(0);
    assert_eq!(revision(server, "large/0000"), revision(server, "large/4031"));
}

#[test]
fn batches_begin_with_an_oversized_file_and_end_with_the_deletions() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=50"]);
    let checkout = files(300, &[b'x'; 7000]);
    let apply = |flags: &str| {
        checkout.command(&format!("apply config --prefix app/ --prune {flags}")).at(&server).run()
    };
    for key in ["app/0000", "app/0", "app/1", "app/2"] {
        put(&server, key, "old");
    }
    assert!(apply("--dry-run").expect(0).stderr_text().contains("--max-request-bytes"));
    assert!(apply("").expect(1).stderr_text().contains("--batched"));

    checkout.write("config/rules", &vec![b'x'; 1_700_000]);
    for flag in ["", "--batched"] {
        let refused = apply(flag).expect(1);
        let stderr = refused.stderr_text();
        assert!(
            stderr.contains("'app/rules' alone") && !stderr.contains("add --batched"),
            "{refused}"
        );
    }
    assert_eq!(count_keys(&server, "app/"), 4);

    checkout.write("config/rules", b"1");
    let last = apply("--batched -o json").expect(0).json()["revision"].as_i64().unwrap();
    assert_eq!(revision(&server, "app/rules"), last - 1);
    apply("--dry-run --exit-code").expect(0);
    run(&server, "undelete app/ --prefix --yes").expect(0);
    assert_eq!(count_keys(&server, "app/"), 304);
}

#[test]
fn change_at_the_prompt_is_not_overwritten() {
    let server = SERVERS.newest();
    let checkout = Checkout::with(&["config/mode"]);
    checkout.write("config/host", b"2");
    for (other, code, expected) in [
        ("put asked/host hotfix", 5, "host hotfix mode 1"),
        ("put asked/extra 1", 5, "extra 1 host 1 mode 1"),
        ("del asked/mode", 5, "host 1"),
        ("put asked/host 2", 0, "host 2 mode 1"),
        ("put asked/mode 1", 0, "host 2 mode 1"),
    ] {
        run(server, "del asked/ --prefix").expect(0);
        put_all("asked/", &["host", "mode"]);
        let mut terminal =
            Terminal::start(checkout.command("apply config --prefix asked/ --prune"));
        assert!(terminal.wait_for("Apply 1 change?").contains("asked/host"));
        run(server, other).expect(0);
        terminal.type_line("y");
        assert_eq!((terminal.end().1, state("asked/").as_str()), (code, expected), "{other}");
    }
}

#[test]
fn change_while_the_transaction_is_on_its_way_is_noticed() {
    let server = SERVERS.newest();
    let checkout = Checkout::with(&["config/a", "config/z"]);
    checkout.write("config/host", b"held-value");
    for (flag, other, code, expected) in [
        ("", "put raced/host hotfix", 5, "a 1 host hotfix z 1"),
        ("--batched", "put raced/host hotfix", 5, "a 1 host hotfix z 1"),
        ("", "put raced/z 2", 5, "a 1 host 1 z 2"),
        ("", "put raced/member up --ttl 600", 0, "a 1 host held-value member up z 1"),
        ("", "del raced/z", 6, "a 1 host held-value"),
    ] {
        run(server, "del raced/ --prefix").expect(0);
        put_all("raced/", &["a", "host", "z"]);
        let relay = Relay::new(&server.endpoints[0]);
        relay.hold_silently("held-value");
        let line = format!(
            "apply config --prefix raced/ --prune -o json {flag} --command-timeout 1m --endpoints {}",
            relay.url()
        );
        let running = Running::start(checkout.command(&line));
        wait_for("the transaction", || relay.is_holding());
        run(server, other).expect(0);
        relay.resume();

        let (actual, _, stderr) = running.end();
        assert_eq!((actual, state("raced/").as_str()), (code, expected), "{other}: {stderr}");
        assert_eq!(stderr.contains(r#""conflict""#), code != 0, "{stderr}");
    }
}

#[test]
fn deploy_without_its_lock_writes_nothing() {
    let checkout = Checkout::with(&["config/a"]);
    let mut holder = Running::start(tool(SERVERS.newest(), words("lock fenced-lock")));
    let lock = holder.line();
    holder.signal(Signal::TERM);
    for flag in ["", "--batched"] {
        let refused =
            checkout.run(&format!("apply config --prefix fenced/ --fence {lock} {flag}")).expect(5);
        assert!(refused.stderr_text().contains("is no longer held"), "{refused}");
    }
    assert_eq!(state("fenced/"), "");
}
