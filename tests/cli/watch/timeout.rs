//! `watch --timeout`.

use std::time::Duration;

use rustix::process::Signal;

use super::SERVERS;
use crate::auth::as_user;
use crate::support::{
    Cluster, Member, Running, SlowProxy, newest, newest_since, put, run, tool, words,
    write_revisions,
};

#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn watch_ends_after_the_timeout_and_the_next_one_continues() {
    SERVERS.each_deployment(|server| {
        let folder = tempfile::tempdir().unwrap();
        let first = put(server, "limited/a", "1");
        let line = format!("watch limited/ --prefix --rev {first} --timeout 1s --cursor at.json");
        let watch = || tool(server, words(&line)).in_folder(folder.path()).run();
        assert_eq!(watch().expect(0).stdout_text(), "PUT\nlimited/a\n1\n");
        put(server, "limited/b", "2");
        assert_eq!(watch().expect(0).stdout_text(), "PUT\nlimited/b\n2\n");
        assert_eq!(watch().expect(0).stdout_text(), "");
    });
}

#[test]
#[ignore = "slow, timed: the watch must begin within its timeout"]
fn past_events_are_shown_or_reported_if_the_check_for_a_proxy_is_slow() {
    let server = SERVERS.newest();
    let first = put(server, "held/a", "1");
    let watch = |delay, flags: &str| {
        let proxy = SlowProxy::delaying(&server.endpoints[0], &["MemberList"], delay);
        let endpoint = proxy.endpoint();
        let line =
            format!("watch held/a --rev {first} --timeout 1s --endpoints {endpoint} {flags}");
        run(server, &line)
    };

    let shown = watch(Duration::from_secs(2), "").expect(0);
    assert_eq!((shown.stdout_text(), shown.stderr_text()), ("PUT\nheld/a\n1\n", ""));

    let held = watch(Duration::from_mins(1), "--command-timeout 1s").expect(5);
    assert_eq!(held.stdout_text(), "");
    assert!(held.stderr_text().contains("were still waiting"), "{held}");
}

/// The command itself writes the key, so that a new event is waiting when the time is up.
#[test]
#[ignore = "slow, timed: the watch must begin within its timeout"]
fn only_waiting_events_from_before_the_start_give_exit_code_5() {
    let server = SERVERS.newest();
    let command = ["sh", "-c", r#""$0" put waiting new; sleep 2"#, env!("CARGO_BIN_EXE_etcdtool")];
    for (old_events, code) in [(1, 0), (2, 5)] {
        let revisions: Vec<_> = (0..old_events).map(|_| put(server, "waiting", "old")).collect();
        let line = format!("watch waiting --rev {} --timeout 1s --", revisions[0]);
        let ended = tool(server, words(&line).chain(command)).run().expect(code);
        assert!(ended.stderr_text().contains("were still waiting"), "{ended}");
    }
}

#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn command_runs_for_each_event_that_was_shown() {
    let server = SERVERS.newest();
    let first = put(server, "handled/a", "1");
    put(server, "handled/b", "2");
    let folder = tempfile::tempdir().unwrap();
    let watch = |flags: &str, script| {
        let line = format!("watch handled/ --prefix --rev {first} --timeout 1s -o plain {flags}");
        let line = words(&line).chain(["--", "sh", "-c", script]);
        tool(server, line).in_folder(folder.path()).run()
    };
    let (a, b) = ("PUT\nhandled/a\n1\n", "PUT\nhandled/b\n2\n");
    let collected = watch("--debounce 1h", "wc -l").expect(0);
    assert_eq!(collected.stdout_text(), format!("{a}{b}2\n"));
    let slow = "sleep 2; echo done";
    let behind = watch("", slow).expect(5);
    assert_eq!(behind.stdout_text(), format!("{a}done\n"));
    assert!(behind.stderr_text().contains("error: the timeout expired"), "{behind}");
    for (event, is_behind) in [(a, true), (b, false)] {
        let resumed = watch("--cursor at.json", slow).expect(0);
        assert_eq!(resumed.stdout_text(), format!("{event}done\n"));
        let has_warned = resumed.stderr_text().contains("the next run continues");
        assert_eq!(has_warned, is_behind, "{resumed}");
    }
    watch("", "sleep 2; exit 9").expect(9);
}

#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn timeout_without_a_working_watch_exits_with_3() {
    for fault in [Signal::KILL, Signal::STOP] {
        let member = Member::start(&newest(), &[]);
        member.tool(words("put k v")).run().expect(0);
        let line = "watch k --rev 1 --timeout 2s --command-timeout 1s";
        let mut watch = Running::start(member.tool(words(line)));
        assert_eq!(watch.line(), "PUT");
        member.signal(fault);
        let (code, _, stderr) = watch.end();
        assert!(code == 3 && stderr.contains("without a working watch"), "{stderr}");
        for line in ["watch k --timeout 100ms", "watch k --timeout 100ms --resync"] {
            member.tool(words(line)).run().expect(3);
        }
    }
}

#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn resync_is_completed_after_the_timeout() {
    let (cluster, folder) = (Cluster::start(&newest(), 1, &[]), tempfile::tempdir().unwrap());
    let watch = || {
        let line = words("watch r/ s/ --prefix --cursor at.json --resync --timeout 1s -- sh -c");
        let watch = tool(&cluster, line.chain(["sleep 0.7; echo done"]));
        watch.in_folder(folder.path()).run().expect(0)
    };
    watch();
    for key in ["r/1", "r/2", "s/1"] {
        put(&cluster, key, "v");
    }
    let last = put(&cluster, "other", "v");
    run(&cluster, &format!("compaction {last}")).expect(0);
    assert_eq!(watch().stdout_text().matches("done\n").count(), 3);
    assert_eq!(watch().stdout_text(), "");
}

#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn past_events_arrive_despite_a_short_timeout() {
    let server = SERVERS.newest();
    let first = put(server, "short", "1");
    let line = format!("watch short --rev {first} --timeout 80ms");
    // Exit code 3 is right if the watch has not begun by then.
    let ended = run(server, &line);
    assert_eq!(ended.code == 0, ended.stdout_text() == "PUT\nshort\n1\n", "{ended}");
}

#[test]
#[ignore = "slow, timed: the watch must begin within its timeout"]
fn cursor_of_a_quiet_prefix_survives_a_compaction() {
    // Older members cannot report their progress reliably.
    let cluster = Cluster::start(&newest_since(&[3, 6]), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let watch = || {
        let line = words("watch quiet/ --prefix --cursor at.json --timeout 500ms");
        tool(&cluster, line).in_folder(folder.path()).run().expect(0)
    };
    watch();
    let last = (0..5).map(|_| put(&cluster, "other", "v")).max().unwrap();
    watch();
    run(&cluster, &format!("compaction {last}")).expect(0);
    put(&cluster, "quiet/a", "1");
    assert_eq!(watch().stdout_text(), "PUT\nquiet/a\n1\n");
}

/// etcd sends 1,000 past revisions every 100 ms.
#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn history_that_is_cut_off_is_reported() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    write_revisions(&cluster, "long", 20_000);
    let cut = run(&cluster, "watch long --rev 1 --timeout 500ms -o jsonl").expect(5);
    assert!(cut.stdout_text().lines().count() < 20_000);
    assert!(cut.stderr_text().contains("still waiting"), "{}", cut.stderr_text());
}

/// The member needs a while to read these values before it sends the first one.
#[test]
#[ignore = "full, timed: the watch must begin within its timeout"]
fn silence_before_a_large_history_is_not_taken_for_its_end() {
    let cluster = Cluster::start(&newest_since(&[3, 6]), 1, &[]);
    let value = "v".repeat(1 << 20);
    for _ in 0..150 {
        put(&cluster, "large", &value);
    }
    // Use the shortest timeout within which the watch begins on this machine.
    let watch = |timeout| run(&cluster, &format!("watch large --rev 1 --timeout {timeout}"));
    let mut runs = ["200ms", "500ms", "2s"].into_iter().map(watch);
    let ended = runs.find(|it| !it.stderr_text().contains("without a working watch"));
    let ended = ended.expect("a watch that has begun");
    let events = ended.stdout_text().matches("PUT\n").count();
    assert!(
        ended.code == if events == 150 { 0 } else { 5 },
        "{events} events: {}",
        ended.stderr_text()
    );
}

#[test]
fn timeout_needs_a_duration_and_one_watch() {
    for line in ["watch k --timeout 0s", "watch -i --timeout 1s"] {
        let refused = run(SERVERS.newest(), line).expect(2);
        assert!(refused.stderr_text().contains("--timeout <DURATION>"), "{refused}");
    }
}

#[test]
fn oldest_event_of_a_second_prefix_is_not_starved() {
    let server = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let first = put(&server, "b/oldest", "v");
    write_revisions(&server, "a/busy", 200);
    let line = format!("watch a/ b/ --prefix --rev {first} --cursor at.json -o plain -- sleep 0.1");
    let mut watch = Running::start(tool(&server, words(&line)).in_folder(folder.path()));
    // Events of a/ can arrive first. Each has three lines, and the command for all of them would
    // take 20 seconds.
    let position = (0..600).position(|_| watch.line() == "b/oldest");
    assert!(position.is_some_and(|line| line < 300), "{position:?}");
}

#[test]
#[ignore = "full, timed: the password must change within the timeout"]
fn changed_password_is_not_blamed_on_the_member() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    for line in ["put k v", "user add root:old --role root", "auth enable"] {
        run(&cluster, line).expect(0);
    }
    let mut watch = Running::start(as_user(&cluster, "root:old", "watch k --rev 1 --timeout 4s"));
    assert_eq!(watch.line(), "PUT");

    as_user(&cluster, "root:old", "user passwd root --new-password-stdin")
        .stdin("new")
        .run()
        .expect(0);

    let (code, _, stderr) = watch.end();
    assert_eq!(code, 3, "{stderr}");
    assert!(stderr.contains("authentication") && !stderr.contains("is down"), "{stderr}");
}
