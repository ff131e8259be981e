//! `make-mirror`.

use std::sync::{Arc, OnceLock};

use rustix::process::Signal;

use super::{Keys, Pair, keys};
use crate::support::{
    Cluster, Member, Proxy, Relay, Running, Servers, Terminal, calls_with_code, count_keys,
    drop_in, etcdctl, metric, newest, put, revision, run, tool, versions, wait_for, words,
};

pub(super) static SOURCES: Servers = Servers::new();

/// Writes a key after all others; its arrival shows that they were copied.
pub(super) fn write_last(source: &Cluster, key: &str) {
    run(source, &format!("put {key} last")).expect(0);
}

pub(super) fn wait_for_key(destination: &Cluster, key: &str) {
    wait_for(key, || {
        let got = run(destination, &format!("get {key}")).expect(0);
        got.stdout_text().ends_with("\nlast\n")
    });
}

/// Puts these keys in one transaction.
pub(super) fn puts(source: &Cluster, prefix: &str, numbers: std::ops::Range<usize>, value: &str) {
    let puts: String = numbers.map(|number| format!("put {prefix}{number:05} {value}\n")).collect();
    let txn = format!("\n{puts}\n\n");
    tool(source, ["txn"]).stdin(txn).run().expect(0);
}

fn mirror(source: &Cluster, destination: &Cluster, flags: &str) -> Running {
    let line = words(flags).chain([destination.endpoints[0].as_str()]);
    Running::start(tool(source, ["make-mirror"].into_iter().chain(line)))
}

#[test]
#[ignore = "full: older etcd"]
fn make_mirror_copies_from_the_oldest_to_the_newest_etcd() {
    let oldest = versions().remove(0);
    let source = Cluster::start(&oldest, 1, &[]);
    let destination = Cluster::start(&newest(), 1, &[]);
    for chunk in 0..20 {
        puts(&source, "app/", chunk * 100..(chunk + 1) * 100, "first");
    }
    run(&source, "put other/a unseen").expect(0);
    run(&destination, "put copy/own stays").expect(0);
    let running = mirror(&source, &destination, "--prefix app/ --dest-prefix copy/ -o jsonl");
    wait_for("the first copy", || keys(&destination, "copy/").len() == 2001);

    // Changes after the first copy: a transaction with puts and a delete, and a deleted range.
    let txn = "\nput app/00000 second\nput app/new \"\\x00\\xff\"\ndel app/00001\n\n\n";
    tool(&source, ["txn"]).stdin(txn).run().expect(0);
    run(&source, "del app/00100 app/00200 --range").expect(0);
    let lease = etcdctl(&oldest, &source, ["lease", "grant", "1000"]).run();
    let lease = lease.stdout_text().split(' ').nth(1).unwrap().to_owned();
    run(&source, &format!("put app/leased v --lease {lease}")).expect(0);
    write_last(&source, "app/last");
    wait_for_key(&destination, "copy/last");

    // Leases aren't mirrored: all copies have none, like the destination's own key.
    let got = keys(&destination, "copy/");
    let none = got["copy/own"].lease.clone();
    let mut expected: Keys = keys(&source, "app/")
        .into_iter()
        .map(|(key, pair)| {
            let lease = none.clone();
            (key.replacen("app/", "copy/", 1), Pair { lease, ..pair })
        })
        .collect();
    assert_eq!(expected.len(), 2000 - 1 - 100 + 3);
    assert_eq!(expected["copy/new"].value, "base64:AP8=");
    expected.insert("copy/own".to_owned(), got["copy/own"].clone());
    assert_eq!(got, expected);
    assert!(keys(&destination, "other").is_empty());

    // A write is visible before the mirror counts it, so only this last write may be uncounted.
    write_last(&source, "app/extra");
    wait_for_key(&destination, "copy/extra");
    let (code, stdout, stderr) = running.signal(Signal::TERM);
    assert_eq!(code, 143, "{stderr}");
    let counts: serde_json::Value = serde_json::from_str(stdout.trim()).unwrap();
    assert!(counts["puts"] == 2004 || counts["puts"] == 2005, "{counts}");
    assert_eq!(counts["deletes"], 101);
    // With JSON output, stderr has only errors.
    assert_eq!(stderr, "");
}

#[test]
fn make_mirror_works_on_every_version() {
    SOURCES.each(|source| {
        let destination = Cluster::start(&source.version, 1, &[]);
        puts(source, "same/", 0..50, "v");
        let running = mirror(source, &destination, "--prefix same/");
        write_last(source, "same/last");
        wait_for_key(&destination, "same/last");
        assert_eq!(keys(source, "same/"), keys(&destination, "same/"));
        assert_eq!(running.signal(Signal::INT).0, 130);
    });
}

/// The destination limits the operations of a transaction and the size of a request.
#[test]
fn make_mirror_splits_transactions_for_the_destinations_limits() {
    let version = newest();
    let source = Cluster::start(&version, 1, &[]);
    let arguments = ["--etcd-arg=--max-txn-ops=10", "--etcd-arg=--max-request-bytes=200000"];
    let destination = Cluster::start(&version, 1, &arguments);
    puts(&source, "a/", 0..60, "v");
    puts(&source, "b/", 0..10, &"x".repeat(100_000));
    let _running = mirror(&source, &destination, "");
    wait_for("the first copy", || keys(&destination, "").len() == 70);
    puts(&source, "a/", 0..100, "w");
    write_last(&source, "last");
    wait_for_key(&destination, "last");
    assert_eq!(keys(&source, ""), keys(&destination, ""));
}

/// The flags that reach a destination with TLS and authentication.
fn secured(destination: &Cluster) -> Vec<String> {
    let environment = &destination.environment;
    let flags = ["cacert", "cert", "key", "user"].map(|name| {
        let value = &environment[&format!("ETCDTOOL_{}", name.to_uppercase())];
        format!("--dest-{name}={value}")
    });
    let endpoint = destination.endpoints[0].clone();
    ["make-mirror".to_owned(), endpoint].into_iter().chain(flags).collect()
}

#[test]
#[ignore = "needs: ca-certificates"]
fn make_mirror_uses_tls_and_a_user_at_the_destination() {
    let version = newest();
    let source = Cluster::start(&version, 1, &[]);
    let destination = Cluster::start(&version, 1, &["--tls", "--auth"]);
    let line = secured(&destination);
    let password = &destination.environment["ETCDTOOL_PASSWORD"];
    write_last(&source, "first");
    let endpoint = &destination.endpoints[0];
    let untrusted = ["copy", "first", "second", "--to", endpoint];
    let untrusted = tool(&source, untrusted).run().expect(3);
    let hint = "set --dest-cacert";
    assert!(untrusted.stderr_text().contains(hint), "{untrusted}");

    let running = tool(&source, &line).env("ETCDTOOL_DEST_PASSWORD", password);
    let running = Running::start(running);
    wait_for_key(&destination, "first");
    write_last(&source, "second");
    wait_for_key(&destination, "second");
    assert_eq!(running.signal(Signal::TERM).0, 143);

    let mut terminal = Terminal::start(tool(&source, &line));
    terminal.wait_for("Destination Password: ");
    terminal.type_line(password);
    write_last(&source, "third");
    wait_for_key(&destination, "third");
    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);

    let wrong = tool(&source, &line).env("ETCDTOOL_DEST_PASSWORD", "wrong").run().expect(7);
    assert!(wrong.stderr_text().contains("authentication failed"), "{wrong}");
    assert!(!wrong.stderr_text().contains("wrong\""), "{wrong}");
    let without_user: Vec<_> =
        line.iter().filter(|word| !word.starts_with("--dest-user")).collect();
    tool(&source, without_user).run().expect(7);
    let untrusted = line.iter().filter(|word| !word.starts_with("--dest-ca"));
    let untrusted = tool(&source, untrusted).env("ETCDTOOL_DEST_PASSWORD", password).run();
    assert!(untrusted.expect(3).stderr_text().contains("TLS at https://"));
    let missing = tool(&source, ["make-mirror", "x:1", "--dest-cacert", "/nowhere"]).run();
    assert!(missing.expect(2).stderr_text().contains("cannot read /nowhere"));
}

#[test]
fn make_mirror_reports_a_compacted_revision() {
    for version in versions() {
        let source = Cluster::start(&version, 1, &[]);
        for value in ["1", "2", "3"] {
            run(&source, &format!("put gone {value}")).expect(0);
        }
        run(&source, "compaction --latest").expect(0);
        let destination = SOURCES.newest();
        let line = format!("make-mirror --rev 2 {}", destination.endpoints[0]);
        let ended = run(&source, &line).expect(1);
        let stderr = ended.stderr_text();
        assert!(
            stderr.contains("revision 2 of the source is gone; the oldest available is 4"),
            "{ended}"
        );
        let ended = run(&source, &format!("{line} -o json")).expect(1);
        assert_eq!(ended.json(), serde_json::json!([]));
    }
}

#[test]
fn make_mirror_refuses_a_copy_into_its_own_source() {
    let server = SOURCES.newest();
    let url = &server.endpoints[0];
    for flags in
        ["", "--prefix a/", "--prefix a/ --dest-prefix a/b/", "--prefix a/ --no-dest-prefix"]
    {
        let refused = run(server, &format!("make-mirror {flags} {url}")).expect(2);
        assert!(refused.stderr_text().contains("the source cluster"), "{refused}");
    }
    write_last(server, "within/a");
    let running = mirror(server, server, "--prefix within/ --dest-prefix beside/");
    wait_for_key(server, "beside/a");
    drop(running);
}

#[test]
fn make_mirror_reports_mistakes_and_unreachable_clusters() {
    let server = SOURCES.newest();
    let url = &server.endpoints[0];
    for line in [
        "make-mirror".to_owned(),
        format!("make-mirror {url} {url}"),
        format!("make-mirror {url} --dest-prefix a --no-dest-prefix"),
        format!("make-mirror {url} --max-txn-ops -1"),
        format!("make-mirror {url} --dest-cert {}", file!()),
        format!("make-mirror {url} -o table"),
        "make-mirror ftp://a".to_owned(),
    ] {
        run(server, &line).expect(2);
    }
    write_last(server, "dead/a");
    let dead = run(server, "make-mirror 127.0.0.1:1 --prefix dead/ --dest-prefix b/").expect(3);
    assert!(dead.stderr_text().contains("writing to the destination"), "{dead}");
    let dead = run(
        server,
        &format!("make-mirror {url} --endpoints 127.0.0.1:1 --prefix a/ --dest-prefix b/"),
    );
    assert!(dead.expect(3).stderr_text().contains("reading the source"));
    // One reachable endpoint is enough, on both sides.
    let both = format!("127.0.0.1:1,{url}");
    let line = [
        "make-mirror",
        &both,
        "--endpoints",
        &both,
        "--prefix",
        "dead/",
        "--dest-prefix",
        "alive/",
    ];
    let running = Running::start(tool(server, line));
    wait_for_key(server, "alive/a");
    drop(running);
}

#[test]
fn make_mirror_survives_a_restart_and_names_the_revision_if_it_gives_up() {
    let source = SOURCES.newest();
    let mut destination = Member::start(&newest(), &["--max-request-bytes=10000"]);
    put(source, "restart/a", "1");
    let line = ["make-mirror", "--prefix", "restart/", &destination.url];
    let mut running = Running::start(tool(source, line));
    destination.tool(words("wait restart/a")).run().expect(0);

    destination.end(Signal::KILL);
    run(source, "del restart/a").expect(0);
    running.wait_for_stderr("refused");
    destination.restart();
    destination.wait_until_ready();
    destination.tool(words("wait restart/a --absent")).run().expect(0);

    let next = put(source, "restart/b", "1") + 1;
    put(source, "restart/large", &"x".repeat(20_000));
    let (code, _, stderr) = running.end();
    assert!(code != 0 && stderr.contains(&format!("--rev {next}\n")), "{stderr}");
    assert!(stderr.contains("unless the source has been restored"), "{stderr}");
}

#[test]
fn drop_in_warns_that_a_revision_strips_the_prefix() {
    let source = SOURCES.newest();
    let line = format!("make-mirror --prefix stripped/ --rev 2 {}", source.endpoints[0]);
    Running::start(drop_in(source, words(&line))).wait_for_stderr("add --dest-prefix stripped/");
}

#[test]
#[ignore = "slow, timed: the source must be back before the mirror gives up"]
fn revision_of_a_recreated_source_is_not_suggested() {
    let restart_empty: fn(&mut Member) = Member::restart_empty;
    for (restart, flags) in [
        (restart_empty, ""),
        (Member::restart_as_other_cluster, ""),
        (Member::restart_as_other_cluster, "--rev 1"),
    ] {
        let mut source = Member::start(&newest(), &[]);
        let destination = Cluster::start(&newest(), 1, &[]);
        let url = &destination.endpoints[0];
        let line = format!("make-mirror {url} --prefix a/ --dest-prefix b/ {flags}");
        let mirror = Running::start(source.tool(words(&line)));
        // The second key arrives through the watch.
        for key in ["first", "second"] {
            source.tool(["put", &format!("a/{key}"), "last"]).run().expect(0);
            wait_for_key(&destination, &format!("b/{key}"));
        }

        restart(&mut source);

        let (code, _, stderr) = mirror.end();
        assert_ne!(code, 0, "{stderr}");
        assert!(stderr.contains("newer values") && !stderr.contains("with --rev"), "{stderr}");
    }
}

#[test]
fn make_mirror_fails_if_its_destination_restarts_empty() {
    let source = SOURCES.newest();
    let mut destination = Member::start(&newest(), &[]);
    put(source, "emptied/a", "1");
    let line = ["make-mirror", "--prefix", "emptied/", "-v", &destination.url];
    let mut running = Running::start(tool(source, line));
    running.wait_for_stderr("copied all keys");

    destination.restart_empty();
    put(source, "emptied/b", "1");
    let (code, _, stderr) = running.end();
    assert!(code == 1 && stderr.contains("start again without --rev"), "{stderr}");
    assert!(!stderr.contains("with --rev"), "{stderr}");
}

#[test]
fn make_mirror_writes_beside_a_second_writer_that_makes_every_guard_fail() {
    let server = SOURCES.newest();
    write_last(server, "contested/key");
    // The second writer changes the key before each request of the mirror.
    let proxy = Proxy::before_request_with(&server.endpoints[0], "contest/key", || {
        put(server, "contest/key", "other");
    });
    let line = format!("make-mirror {} --prefix contested/ --dest-prefix contest/", proxy.url());
    let _running = Running::start(tool(server, words(&line)));

    wait_for_key(server, "contest/key");
    let written = run(server, "get contest/key -o json").expect(0).json();
    assert_eq!(written["kvs"][0]["version"], 4, "two guarded attempts, and a plain one");
}

#[test]
fn make_mirror_keeps_a_revision_whole_if_only_its_guard_is_too_large() {
    let source = SOURCES.newest();
    let prefix = format!("long/{}", "k".repeat(3_000));
    puts(source, &prefix, 0..2, "v");
    let limited = Cluster::start(&newest(), 1, &["--etcd-arg=--max-request-bytes=10000"]);

    for (destination, flags) in [(&limited, ""), (source, "--max-request-bytes 10000")] {
        let _running =
            mirror(source, destination, &format!("--prefix long/ --dest-prefix whole/ {flags}"));
        wait_for("the first copy", || keys(destination, "whole/").len() == 2);
        let written = |number| revision(destination, &format!("whole/{}{number:05}", &prefix[5..]));
        assert_eq!(written(0), written(1), "{flags}");
    }
}

#[test]
fn make_mirror_works_for_a_user_who_may_only_write() {
    let source = SOURCES.newest();
    let destination = Cluster::start(&newest(), 1, &["--auth"]);
    for line in [
        "role add writer",
        "role grant-permission writer write blind/ --prefix",
        "user add writer:secret --role writer",
    ] {
        run(&destination, line).expect(0);
    }

    let _running = mirror(
        source,
        &destination,
        "--prefix seen/ --dest-prefix blind/ --dest-user writer:secret",
    );
    for key in 1..=3 {
        write_last(source, &format!("seen/{key}"));
        wait_for_key(&destination, &format!("blind/{key}"));
    }
    assert_eq!(calls_with_code(&destination, "Txn", "PermissionDenied"), 1);
}

#[test]
#[ignore = "full: large values"]
fn make_mirror_waits_for_a_source_that_fails_during_the_first_copy() {
    let mut source = Member::start(&newest(), &[]);
    let value = "v".repeat(100_000);
    for number in 0..30 {
        source.tool(["put", &format!("halfway/{number}"), &value]).run().expect(0);
    }
    let destination = SOURCES.newest();
    let relay = Relay::new(&source.url);
    relay.cut("halfway/25", 1);
    let (proxy, resume) = Proxy::pausing(&relay.url());
    let line = format!(
        "make-mirror {} --prefix halfway/ --endpoints {}",
        destination.endpoints[0],
        proxy.url()
    );
    let mut running = Running::start(source.tool(words(&line)));
    wait_for("the first keys", || count_keys(destination, "halfway/") > 0);

    source.end(Signal::KILL);
    resume();
    running.wait_for_stderr("still waiting: connect");
    source.restart();
    wait_for("all keys", || count_keys(destination, "halfway/") == 30);
}

#[test]
fn make_mirror_notices_a_source_that_is_restored_before_the_watch_begins() {
    let mut source = Member::start(&newest(), &[]);
    for value in ["1", "2", "3"] {
        source.tool(["put", "early/key", value]).run().expect(0);
    }
    let (is_reached, may_pass) = (Arc::new(OnceLock::new()), Arc::new(OnceLock::new()));
    let (reached, pass) = (Arc::clone(&is_reached), Arc::clone(&may_pass));
    let destination =
        Proxy::before_request_with(&SOURCES.newest().endpoints[0], "early/key", move || {
            reached.get_or_init(|| ());
            pass.wait();
        });
    let running =
        Running::start(source.tool(["make-mirror", &destination.url(), "--prefix", "early/"]));

    wait_for("the write of the first copy", || is_reached.get().is_some());
    source.restart_empty();
    may_pass.get_or_init(|| ());

    let (code, _, stderr) = running.end();
    assert!(code != 0 && stderr.contains("but was at 4 before"), "{stderr}");
}

#[test]
fn make_mirror_notices_a_restored_source_that_has_overtaken_the_old_one() {
    let destination = SOURCES.newest();
    // The first key arrives with the first copy, and the second one through the watch.
    for keys in 1..=2 {
        let mut source = Member::start(&newest(), &[]);
        let prefix = format!("overtaken-{keys}/");
        let put = |source: &Member, key: &str| {
            source.tool(["put", &format!("{prefix}{key}"), "last"]).run().expect(0);
        };
        put(&source, "1");
        let line = ["make-mirror", &destination.endpoints[0], "--prefix", &prefix, "-v"];
        let mut running = Running::start(source.tool(line));
        running.wait_for_stderr("copied all keys");
        wait_for("the watch", || metric(&source.url, "etcd_debugging_mvcc_watcher_total") > 0.0);
        if keys == 2 {
            put(&source, "2");
            wait_for_key(destination, &format!("{prefix}2"));
        }

        running.send(Signal::STOP);
        source.restart_empty();
        (0..4).for_each(|_| put(&source, "other"));
        running.send(Signal::CONT);

        running.wait_for_stderr("restored from a snapshot");
        assert_eq!(running.end().0, 1);
    }
}
