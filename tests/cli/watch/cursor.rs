//! `watch --cursor`: a restarted watch continues after the last printed event.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use rustix::process::Signal;
use serde_json::{Value, json};

use crate::support::{
    Action, Cluster, Finished, Member, Program, Proxy, Running, Servers, deployments, lines,
    newest, put, run, scratch, tool, versions_since, wait_for, words,
};

static SERVERS: Servers = Servers::new();

fn folder() -> tempfile::TempDir {
    tempfile::tempdir_in(scratch()).unwrap()
}

fn watch(server: &Cluster, line: &str, cursor: &Path) -> Program {
    let cursor = cursor.to_str().unwrap();
    tool(server, words(line).chain(["--cursor", cursor]))
}

fn content(cursor: &Path) -> Value {
    serde_json::from_slice(&std::fs::read(cursor).unwrap()).unwrap()
}

fn next_revision(cursor: &Path) -> i64 {
    content(cursor)["next_revision"].as_i64().unwrap()
}

#[test]
fn cursor_continues_after_the_last_event() {
    SERVERS.each_deployment(|server| {
        let folder = folder();
        let cursor = folder.path().join("at");
        put(server, "c/old", "unseen");
        let running = Running::start(watch(server, "watch c/ --prefix", &cursor));
        wait_for("the cursor", || cursor.exists());
        drop(running);
        put(server, "c/1", "stopped");
        put(server, "other", "unseen");
        let mut running = Running::start(watch(server, "watch c/ --prefix", &cursor));
        assert_eq!(lines(&mut running, 3), ["PUT", "c/1", "stopped"]);
        let last = put(server, "c/2", "2");
        assert_eq!(lines(&mut running, 3), ["PUT", "c/2", "2"]);
        let (code, rest, stderr) = running.signal(Signal::TERM);
        assert_eq!((code, rest.as_str()), (143, ""));
        server.assert_only_proxy_warning(&stderr);
        assert_eq!(next_revision(&cursor), last + 1);
        assert_eq!(content(&cursor)["key"], json!({"text": "c/"}));
        put(server, "c/3", "3");
        let mut running = Running::start(watch(server, "watch c/ --prefix", &cursor));
        assert_eq!(lines(&mut running, 3), ["PUT", "c/3", "3"]);
        assert_eq!(running.signal(Signal::INT).0, 130);
    });
}

#[test]
fn cursor_has_the_raft_term_of_the_last_event() {
    let mut member = Member::start(&newest(), &[]);
    let folder = folder();
    let cursor = folder.path().join("at");
    let words = ["watch", "k", "--cursor", cursor.to_str().unwrap()];
    let mut running = Running::start(member.tool(words));
    wait_for("the cursor", || cursor.exists());
    let term = || content(&cursor)["raft_term"].as_u64().unwrap();
    let began = term();
    // The restarted member leads in another term.
    member.end(Signal::KILL);
    member.restart();
    wait_for("the member to take keys again", || member.tool(["put", "k", "v"]).run().code == 0);
    assert_eq!(lines(&mut running, 3), ["PUT", "k", "v"]);
    assert_eq!(running.signal(Signal::TERM).0, 143);
    assert!(term() > began, "{began}, then {}", term());
}

/// The member becomes unreachable after the cursor file is created.
#[test]
fn watch_waits_for_a_member_that_is_lost_at_the_start() {
    let server = SERVERS.newest();
    let folder = folder();
    let cursor = folder.path().join("at");
    let is_back = Arc::new(AtomicBool::new(false));
    let (file, is_reachable) = (cursor.clone(), Arc::clone(&is_back));
    let proxy = Proxy::filtering(&server.endpoints[0], move |_, _| {
        if file.exists() && !is_reachable.load(Ordering::SeqCst) {
            Action::Disconnect
        } else {
            Action::Forward
        }
    });
    let line = format!("watch gone --endpoints {}", proxy.endpoint());
    let mut running = Running::start(watch(server, &line, &cursor));
    running.wait_for_stderr("reconnecting to any available member");
    put(server, "gone", "meanwhile");
    is_back.store(true, Ordering::SeqCst);
    assert_eq!(lines(&mut running, 3), ["PUT", "gone", "meanwhile"]);
    assert_eq!(running.signal(Signal::TERM).0, 143);
}

#[test]
fn cursor_file_wins_over_the_rev_flag() {
    let server = SERVERS.newest();
    let folder = folder();
    let cursor = folder.path().join("at");
    let first = put(server, "rev", "1");
    let second = put(server, "rev", "2");
    let running = || {
        let line = format!("watch rev --rev {first} -o jsonl");
        let mut running = Running::start(watch(server, &line, &cursor));
        let event: Value = serde_json::from_str(&running.line()).unwrap();
        assert_eq!(running.signal(Signal::TERM).0, 143);
        event["kv"]["mod_revision"].as_i64().unwrap()
    };
    assert_eq!(running(), first);
    let mut place = content(&cursor);
    place["next_revision"] = second.into();
    std::fs::write(&cursor, place.to_string()).unwrap();
    assert_eq!(running(), second);
}

#[test]
fn cursor_moves_after_a_successful_command() {
    SERVERS.each_deployment(|server| {
        let folder = folder();
        let (cursor, fails) = (folder.path().join("at"), folder.path().join("fails"));
        let first = put(server, "exec", "1");
        put(server, "exec", "2");
        let last = put(server, "exec", "3");
        std::fs::write(&fails, "").unwrap();
        let script = format!(
            "echo ran $ETCD_WATCH_VALUE; [ $ETCD_WATCH_VALUE != '\"2\"' ] || [ ! -e {} ] || exit 9",
            fails.display()
        );
        let line = [
            "watch",
            "exec",
            "--rev",
            &first.to_string(),
            "--cursor",
            cursor.to_str().unwrap(),
            "--output=plain",
            "--",
            "sh",
            "-c",
            &script,
        ]
        .map(str::to_owned);
        let failed = tool(server, line.clone()).run().expect(9);
        assert_eq!(ran(failed.stdout_text()), ["\"1\"", "\"2\""]);
        assert_eq!(next_revision(&cursor), first + 1);
        std::fs::remove_file(&fails).unwrap();
        let mut running = Running::start(tool(server, line));
        let output = lines(&mut running, 8).join("\n");
        assert_eq!(ran(&output), ["\"2\"", "\"3\""]);
        wait_for("the cursor", || next_revision(&cursor) == last + 1);
        assert_eq!(running.signal(Signal::TERM).1, "");
    });
}

fn ran(text: &str) -> Vec<&str> {
    text.lines().filter_map(|line| line.strip_prefix("ran ")).collect()
}

fn assert_refused(finished: &Finished, message: &str) {
    assert!(finished.stderr_text().contains(message), "{message}: {finished}");
    assert_eq!(finished.stdout_text(), "", "{finished}");
}

#[test]
fn cursor_of_another_watch_is_refused() {
    let server = SERVERS.newest();
    let folder = folder();
    let cursor = folder.path().join("at");
    put(server, "mine", "1");
    let running = Running::start(watch(server, "watch mine", &cursor));
    wait_for("the cursor", || cursor.exists());
    let busy = watch(server, "watch mine", &cursor).run().expect(5);
    assert_refused(&busy, "another process is using this cursor");
    assert_eq!(running.signal(Signal::TERM).0, 143);
    for line in ["watch mine --prefix", "watch mine mines", "watch yours"] {
        let other = watch(server, line, &cursor).run().expect(2);
        assert_refused(&other, "watch on different keys");
    }
    let stranger = Cluster::start(&newest(), 1, &[]);
    let other = watch(&stranger, "watch mine", &cursor).run().expect(2);
    assert_refused(&other, "it belongs to cluster");
    // A restored cluster can be behind the cursor.
    let ahead = std::fs::read_to_string(&cursor).unwrap();
    let ahead = ahead.replace(&format!(":{}}}", next_revision(&cursor)), ":1000000}");
    std::fs::write(&cursor, ahead).unwrap();
    let restored = watch(server, "watch mine", &cursor).run().expect(2);
    assert_refused(&restored, "it is at revision 1000000");
    std::fs::remove_file(&cursor).unwrap();
    let early = watch(server, "watch mine --rev 1000000", &cursor).run();
    assert_refused(&early.expect(2), "revision 1000000 does not exist yet");
    std::fs::write(&cursor, "{}").unwrap();
    let broken = watch(server, "watch mine", &cursor).run().expect(2);
    assert_refused(&broken, "it is not a cursor file");
    assert!(broken.stderr_text().contains("remove this one to start"), "{broken}");
}

#[test]
fn cursor_mistakes_are_usage_errors() {
    let folder = folder();
    let cursor = folder.path().join("at");
    let unwritable = folder.path().join("no/such/at");
    let cases: &[(&str, &Path)] = &[
        ("watch k", &unwritable),
        ("watch k", folder.path()),
        ("watch -i", &cursor),
        ("watch k --resync --exit-on-compaction", &cursor),
        ("watch k --resync -w json", &cursor),
        ("watch k -w table", &cursor),
    ];
    for (line, cursor) in cases {
        let words =
            words(line).chain(["--endpoints", "127.0.0.1:1", "--cursor", cursor.to_str().unwrap()]);
        crate::support::offline(words).run().expect(2);
    }
    let typed = crate::support::offline(words("watch -i --endpoints 127.0.0.1:1"));
    let typed = typed.stdin("watch k --cursor at\n").run();
    typed.expect_unknown(2);
    assert!(!cursor.exists());
}

/// Progress notifications move the cursor while no watched key changes. They are not printed.
#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn cursor_moves_on_while_no_watched_key_changes() {
    for version in versions_since(&[3, 5]) {
        let flag = version.progress_notify();
        let server = Cluster::start(&version, 1, &[flag]);
        let folder = folder();
        let cursor = folder.path().join("at");
        let running = Running::start(watch(&server, "watch quiet", &cursor));
        wait_for("the cursor", || cursor.exists());
        let last = (0..5).fold(0, |_, _| put(&server, "loud", "x"));
        wait_for("the cursor to move on", || next_revision(&cursor) == last + 1);
        run(&server, "compaction --latest").expect(0);
        let (code, shown, _) = running.signal(Signal::TERM);
        assert_eq!((code, shown.as_str()), (143, ""));
        put(&server, "quiet", "1");
        let mut running = Running::start(watch(&server, "watch quiet", &cursor));
        assert_eq!(lines(&mut running, 3), ["PUT", "quiet", "1"]);
    }
}

/// Starts and kills the watch repeatedly; returns all printed lines.
fn run_and_kill(start: impl Fn() -> Program, times: u32, out: &Path) -> Vec<String> {
    let mut all = Vec::new();
    for time in 0..times {
        let file = std::fs::File::create(out).unwrap();
        let mut command = start().command();
        let mut child = command.stdout(file).spawn().unwrap();
        // Kills it at a different moment each time: while it connects, prints or saves.
        std::thread::sleep(Duration::from_millis(u64::from(scattered(time)) % 300));
        child.kill().unwrap();
        child.wait().unwrap();
        let text = std::fs::read_to_string(out).unwrap();
        // The last line may be incomplete.
        let whole = text.rsplit_once('\n').map_or("", |(whole, _)| whole);
        all.extend(whole.lines().map(str::to_owned));
    }
    all
}

/// A different number for each round, the same in every run.
fn scattered(time: u32) -> u32 {
    (time + 1).wrapping_mul(2_654_435_761) >> 8
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn watch_killed_at_any_moment_loses_no_event() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &[]);
        let folder = folder();
        let (cursor, out): (PathBuf, PathBuf) =
            (folder.path().join("at"), folder.path().join("out"));
        let first = put(&server, "n/00000", "v");
        let line = format!("watch n/ --prefix --rev {first} --resync -o jsonl");
        let done = AtomicBool::new(false);
        let (written, mut printed) = std::thread::scope(|scope| {
            let writer = scope.spawn(|| {
                let mut written = 1;
                while !done.load(Ordering::SeqCst) {
                    put(&server, &format!("n/{written:05}"), "v");
                    written += 1;
                }
                written
            });
            let printed = run_and_kill(|| watch(&server, &line, &cursor), 25, &out);
            done.store(true, Ordering::SeqCst);
            (writer.join().unwrap(), printed)
        });
        let mut last = Running::start(watch(&server, &line, &cursor));
        let end = put(&server, "n/last", "v");
        loop {
            printed.push(last.line());
            if printed.last().unwrap().contains("n/last") {
                break;
            }
        }
        assert_eq!(last.signal(Signal::TERM).1, "");
        assert_eq!(next_revision(&cursor), end + 1);
        check_events(&printed, written);
    }
}

/// Checks that each key was printed, in order. Only events right before a kill may be printed
/// twice.
fn check_events(printed: &[String], written: usize) {
    let (mut expected, mut repeated) = (0, 0);
    for line in printed {
        let event: Value = serde_json::from_str(line).unwrap();
        assert_eq!(event["synthetic"], false);
        let key = event["kv"]["key"].as_str().unwrap();
        let Ok(number) = key.trim_start_matches("n/").parse::<usize>() else {
            continue;
        };
        assert!(number <= expected, "{number} came before {expected}");
        repeated += expected - number;
        expected = number + 1;
    }
    assert_eq!(expected, written, "lost");
    println!("{written} events, {repeated} twice");
}

#[test]
fn several_prefixes_have_a_cursor_each() {
    // The other tests need their history, which this one compacts.
    static COMPACTED: Servers = Servers::new();
    COMPACTED.each(|server| {
        let folder = folder();
        let cursor = folder.path().join("at");
        let second = folder.path().join("at.2");
        let start = |line: &str| Running::start(watch(server, line, &cursor));
        let running = start("watch several/b/ several/a/ --prefix --resync");
        wait_for("the cursors", || cursor.exists() && second.exists());
        put(server, "several/a/1", "1");
        let last = put(server, "several/b/1", "1");
        wait_for("the cursors to move on", || {
            next_revision(&cursor) >= last && next_revision(&second) > last
        });
        assert_eq!(running.signal(Signal::TERM).0, 143);
        assert_eq!(content(&cursor)["key"], json!({"text": "several/a/"}));

        // One prefix's changes are compacted; the other prefix's changes were already seen.
        put(server, "several/a/2", "2");
        run(server, "del several/b/1").expect(0);
        run(server, "compaction --latest").expect(0);
        // The order of the prefixes does not matter.
        let line = "watch several/a/ several/b/ --prefix --resync -o jsonl --cursor";
        let words = words(line).chain([cursor.to_str().unwrap(), "--", "cat"]);
        let mut running = Running::start(tool(server, words));
        let mut seen = Vec::new();
        while seen.len() < 2 {
            let event: Value = serde_json::from_str(&running.line()).unwrap();
            let key = event["kv"]["key"].as_str().unwrap_or_default();
            let event = (key.to_owned(), event["type"].clone(), event["synthetic"].clone());
            // The command prints the event again.
            if event.1 != "gap" && !seen.contains(&event) {
                seen.push(event);
            }
        }
        seen.sort_by(|one, other| one.0.cmp(&other.0));
        let expected = [("several/a/2", "put"), ("several/b/1", "delete")];
        let expected = expected.map(|(key, kind)| (key.to_owned(), json!(kind), json!(true)));
        assert_eq!(seen, expected);
        put(server, "several/b/3", "3");
        while !running.line().contains("several/b/3") {}
        assert_eq!(running.signal(Signal::TERM).0, 143);
        // The files belong to these prefixes.
        let other = watch(server, "watch several/a/ several/c/ --prefix", &cursor);
        other.run().expect(2);
    });
}

/// The numbers of the files are the same as if each prefix had a watch.
#[test]
fn prefix_within_another_one_has_no_cursor_file() {
    let server = SERVERS.newest();
    let folder = folder();
    let cursor = folder.path().join("at");
    let [second, third] = ["at.2", "at.3"].map(|name| folder.path().join(name));
    let line = "watch within/b/ within/a/x/ within/a/ --prefix";
    let running = Running::start(watch(server, line, &cursor));
    wait_for("the cursors", || third.exists());
    drop(running);
    assert_eq!(content(&third)["key"]["text"], "within/b/");
    assert!(!second.exists());
    put(server, "within/a/x/1", "1");
    let mut running = Running::start(watch(server, line, &cursor));
    assert_eq!(lines(&mut running, 3), ["PUT", "within/a/x/1", "1"]);
    put(server, "within/b/1", "2");
    assert_eq!(lines(&mut running, 3), ["PUT", "within/b/1", "2"]);
}

/// The proxy confirms a watch that it shares with another client with the cluster ID 0.
#[test]
fn watch_continues_if_a_proxy_shares_it() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "shared/b/1", "1");
        let line = format!("watch shared/b/ --prefix --rev {first}");
        let mut other = Running::start(tool(server, words(&line)));
        assert_eq!(other.line(), "PUT");
        let next = put(server, "shared/a/1", "1");
        let (folder, line) = (folder(), format!("watch shared/a/ shared/b/ --prefix --rev {next}"));
        let mut both = Running::start(watch(server, &line, &folder.path().join("at.json")));
        assert_eq!(lines(&mut both, 3), ["PUT", "shared/a/1", "1"]);
        put(server, "shared/b/2", "2");
        assert_eq!(lines(&mut both, 3), ["PUT", "shared/b/2", "2"]);
    });
}

#[test]
fn only_selects_events_and_is_part_of_the_cursor() {
    SERVERS.each_deployment(|server| {
        let folder = folder();
        let cursor = folder.path().join("at");
        let first = put(server, "only/a", "1");
        run(server, "del only/a").expect(0);
        put(server, "only/b", "2");
        let line = format!("watch only/ --prefix --rev {first} --only");
        let mut puts = Running::start(tool(server, words(&format!("{line} put"))));
        assert_eq!(lines(&mut puts, 6), ["PUT", "only/a", "1", "PUT", "only/b", "2"]);
        let deletions = || Running::start(watch(server, &format!("{line} delete"), &cursor));
        let mut running = deletions();
        assert_eq!(lines(&mut running, 3), ["DELETE", "only/a", ""]);
        assert_eq!(running.signal(Signal::TERM).1, "");
        run(server, "del only/b").expect(0);
        let mut running = deletions();
        assert_eq!(lines(&mut running, 3), ["DELETE", "only/b", ""]);
        assert_eq!(running.signal(Signal::TERM).1, "");
        for flags in ["", "--only put", "--only delete --resync"] {
            let other = watch(server, &format!("watch only/ --prefix {flags}"), &cursor);
            assert!(other.run().expect(2).stderr_text().contains("--only"));
        }
    });
}

#[test]
fn only_is_not_combined_with_flags_that_need_the_other_events() {
    let server = Cluster::start(&newest(), 1, &[]);
    for value in ["1", "2", "3"] {
        put(&server, "k", value);
    }
    run(&server, "watch k --only delete --grep 1").expect(2);
    run(&server, "compaction --latest").expect(0);
    for (flags, can_resync) in [("", true), ("--only put", false), ("--match k", false)] {
        let ended = run(&server, &format!("watch k --rev 1 {flags}")).expect(1);
        assert_eq!(ended.stderr_text().contains("--resync"), can_resync, "{ended}");
    }
}
