//! `watch`: events, formats, commands for events, and its end.

mod cursor;
mod debounce;
mod initial;
mod interactive;
mod lost_events;
mod output_of_command;
mod resume;
mod resync;
mod timeout;
mod timestamps;
mod wait;

use rustix::process::Signal;
use serde_json::Value;

use crate::support::{
    Cluster, Running, Servers, Terminal, deployments, lines, put, run, scratch, tool,
    versions_since, words, write_keys,
};

static SERVERS: Servers = Servers::new();

fn watch(server: &Cluster, line: &str) -> Running {
    Running::start(tool(server, words(line)))
}

/// The keys of the next events of a jsonl stream.
fn keys(watch: &mut Running, count: usize) -> Vec<String> {
    let key = |line: String| {
        let event: Value = serde_json::from_str(&line).unwrap();
        event["kv"]["key"].as_str().unwrap().to_owned()
    };
    lines(watch, count).into_iter().map(key).collect()
}

#[test]
fn watch_prints_events_as_they_occur() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "live/a", "1");
        let mut running = watch(server, &format!("watch live/a --rev {first}"));
        // A past event shows that the watch has started.
        assert_eq!(lines(&mut running, 3), ["PUT", "live/a", "1"]);
        put(server, "live/b", "unseen");
        put(server, "live/a", "2");
        assert_eq!(lines(&mut running, 3), ["PUT", "live/a", "2"]);
        run(server, "del live/a").expect(0);
        assert_eq!(lines(&mut running, 3), ["DELETE", "live/a", ""]);
        assert_eq!(running.signal(Signal::TERM).0, 143);
    });
}

#[test]
fn watch_prints_ranges_history_and_previous_values() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "range/a", "1");
        for key in ["range/b", "range/c", "ranging", "range/a"] {
            put(server, key, "2");
        }
        let printed = |what: &str, count| {
            keys(&mut watch(server, &format!("watch {what} --rev {first} -o jsonl")), count)
        };
        assert_eq!(printed("range/a", 2), ["range/a", "range/a"]);
        assert_eq!(printed("range/ --prefix", 4), ["range/a", "range/b", "range/c", "range/a"]);
        assert_eq!(printed("range/b range/d", 2), ["range/b", "range/c"]);
        assert_eq!(printed("rang --prefix", 5).last().unwrap(), "range/a");
        let mut plain = watch(server, &format!("watch range/a --prev-kv --rev {first}"));
        assert_eq!(
            lines(&mut plain, 8),
            ["PUT", "range/a", "1", "PUT", "range/a", "1", "range/a", "2"]
        );
        let key = tool(server, words(&format!("watch --rev {first}")))
            .env("ETCDTOOL_WATCH_KEY", "range/b");
        assert_eq!(lines(&mut Running::start(key), 3), ["PUT", "range/b", "2"]);
    });
    run(SERVERS.newest(), "watch").expect(2);
    for (line, hint) in [
        ("watch a b c", "use --prefix to watch several prefixes"),
        ("get a/ b/ --prefix", "for two prefixes, run the command for each"),
    ] {
        let refused = run(SERVERS.newest(), line).expect(2);
        assert!(refused.stderr_text().contains(hint), "{refused}");
    }
}

#[test]
fn watch_follows_several_prefixes_and_runs_one_command_at_a_time() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "several/a/1", "1");
        for key in ["several/b/1", "several/no", "several/c/1"] {
            put(server, key, "2");
        }
        let ranges = "several/a/ several/b/ several/c/ --prefix";
        let line = format!("watch {ranges} --rev {first} -o jsonl");
        let mut past = keys(&mut watch(server, &line), 3);
        past.sort();
        assert_eq!(past, ["several/a/1", "several/b/1", "several/c/1"]);
        // Each run gets the event, and none begins before another one has ended.
        let lock = scratch().join(format!("watch-{}", server.version));
        let lock = lock.display();
        let script = format!("mkdir {lock} && cat && sleep 0.1 && rmdir {lock}");
        let line = format!("watch {ranges} --rev {first} -o plain --");
        let program = tool(server, words(&line).chain(["sh", "-c", &script]));
        let mut running = Running::start(program);
        let printed = lines(&mut running, 12);
        let events: Vec<Value> = printed
            .iter()
            .filter_map(|line| serde_json::from_str(line).ok())
            .filter(Value::is_object)
            .collect();
        assert_eq!(events.len(), 3, "{printed:?}");
        assert_eq!(events[0]["type"], "put");
        assert_eq!(running.signal(Signal::TERM).0, 143);
    });
}

#[test]
fn watch_streams_every_format() {
    let server = SERVERS.newest();
    let first = put(server, "format", "1");
    let line = |format: &str| format!("watch format --rev {first} -o {format}");
    let mut jsonl = watch(server, &line("jsonl"));
    let event: Value = serde_json::from_str(&jsonl.line()).unwrap();
    assert_eq!(
        (&event["type"], &event["kv"]["value"], &event["prev_kv"]),
        (&"put".into(), &"1".into(), &Value::Null)
    );
    let mut yaml = watch(server, &line("yaml"));
    let started = lines(&mut yaml, 3);
    assert!(started.iter().any(|line| line.starts_with("header:")), "{started:?}");
    let mut json = watch(server, &line("json"));
    assert_eq!(json.line(), "[");
    let table = lines(&mut watch(server, &line("table")), 4);
    assert!(table[1].contains(" REV ") && table[3].contains("put"), "{table:?}");
}

#[test]
fn watch_completes_its_json_document() {
    let server = SERVERS.newest();
    let first = put(server, "ended", "1");
    let ended = run(server, &format!("watch ended --rev {first} -o json -- false")).expect(1);
    assert_eq!(ended.json()[0]["events"][0]["kv"]["value"], "1");

    let line = format!("watch ended --rev {first} -o json");
    let mut stopped = watch(server, &line);
    assert_eq!((stopped.line().as_str(), stopped.byte()), ("[", b'{'));
    let (code, rest, _) = stopped.signal(Signal::INT);
    let document: Value = serde_json::from_str(&format!("[{{{rest}")).unwrap();
    assert_eq!(document[0]["events"][0]["kv"]["value"], "1");
    assert_eq!(code, 130);
}

#[test]
fn watch_runs_a_command_for_each_event() {
    SERVERS.each_deployment(|server| {
        let first = put(server, "exec", "a\"b");
        put(server, "exec", "2");
        let script = "echo $ETCD_WATCH_REVISION $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_KEY $ETCD_WATCH_VALUE; \
            [ $ETCD_WATCH_VALUE != '\"2\"' ] || exit 42";
        let line = ["watch", "exec", "--rev", &first.to_string(), "-o", "jsonl", "--", "sh", "-c", script].map(str::to_owned);
        let ended = tool(server, line).run().expect(42);
        let output: Vec<_> = ended.stdout_text().lines().filter(|line| !line.starts_with('{')).collect();
        let output: Vec<_> = output.iter().map(|line| line.split_once(' ').unwrap().1).collect();
        assert_eq!(output, [r#""PUT" "exec" "a\"b""#, r#""PUT" "exec" "2""#]);
    });
    let server = SERVERS.newest();
    let first = put(server, "exec/kill", "1");
    let line = format!("watch exec/kill --rev {first} --");
    let killed = tool(server, words(&line).chain(["sh", "-c", "kill -9 $$"])).run();
    killed.expect(137);
    let missing = run(server, &format!("{line} /no/such/program")).expect(2);
    assert!(missing.stderr_text().contains("cannot run /no/such/program"), "{missing}");
}

#[test]
fn watch_of_a_compacted_revision_exits_with_1() {
    for deployment in deployments() {
        println!("on etcd {deployment}");
        let server = Cluster::deploy(&deployment, &[]);
        for value in ["1", "2", "3"] {
            put(&server, "gone", value);
        }
        run(&server, "compaction --latest").expect(0);
        let ended = run(&server, "watch gone --rev 2").expect(1);
        assert!(
            ended.stderr_text().contains("revision 2 was compacted; the oldest available is 4"),
            "{ended}"
        );
        let ended = run(&server, "watch gone --rev 2 -o json").expect(1);
        assert_eq!(ended.json(), serde_json::json!([]));
        assert!(ended.stderr_text().contains("\"stage\":\"server_refusal\""), "{ended}");
    }
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn watch_prints_progress_notifications() {
    for version in versions_since(&[3, 5]) {
        let flag = version.progress_notify();
        let server = Cluster::start(&version, 1, &[flag]);
        let first = put(&server, "progress", "1");
        let line = watch(&server, "watch progress --progress-notify").line();
        assert_eq!(line, format!("progress notify: {first}"));
        let line = watch(&server, "watch progress --progress-notify -o jsonl").line();
        assert_eq!(line, format!("{{\"type\":\"progress\",\"revision\":{first},\"time\":null}}"));
    }
}

#[test]
fn ctrl_c_ends_a_watch() {
    let server = SERVERS.newest();
    put(server, "interrupt", "1");
    let mut terminal = Terminal::start(tool(server, words("watch interrupt --rev 1")));
    terminal.wait_for("  1\r\n");
    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);
}

#[test]
fn closed_pipe_ends_a_watch_silently() {
    let server = SERVERS.newest();
    put(server, "pipe", "1");
    let mut running = watch(server, "watch pipe --rev 1");
    assert_eq!(running.line(), "PUT");
    let ended = std::thread::spawn(move || running.close_stdout());
    // The program notices the closed pipe when it writes.
    while !ended.is_finished() {
        put(server, "pipe", "2");
    }
    assert_eq!(ended.join().unwrap(), (0, String::new()));
}

/// The server sends past events of 12 MB as one message in fragments. Neither etcd-client's size
/// limit nor a smaller one of the user ends the watch.
#[test]
fn watch_receives_large_past_events() {
    SERVERS.each_deployment(|server| {
        let value = "x".repeat(1_000_000);
        let first = put(server, "large/first", "1");
        for number in 0..12 {
            let line = ["put", &format!("large/{number:02}"), "--file", "/dev/stdin"];
            tool(server, line).stdin(value.clone()).run().expect(0);
        }
        put(server, "large/last", "1");
        let line = format!("watch large/ --prefix --rev {first} -o jsonl --max-recv-bytes 4000000");
        let printed = keys(&mut watch(server, &line), 14);
        let numbers = (0..12).map(|number| format!("large/{number:02}"));
        let first_and_last = ["large/first", "large/last"].map(str::to_owned);
        let [first, last] = first_and_last;
        let expected: Vec<_> = [first].into_iter().chain(numbers).chain([last]).collect();
        assert_eq!(printed, expected);
    });
}

#[test]
fn watch_shows_only_keys_and_values_that_match() {
    let server = SERVERS.newest();
    let revision = run(server, "put match/a/state ready -o json").expect(0).json();
    let revision = revision["header"]["revision"].as_i64().unwrap();
    for line in ["match/a/log x", "match/b/state failed", "match/b/state ready"] {
        run(server, &format!("put {line}")).expect(0);
    }
    let line =
        format!("watch match/ --prefix --rev {revision} --match match/*/state --grep ^ready");
    let mut watch = Running::start(tool(server, words(&line)));
    let shown: Vec<_> = (0..6).map(|_| watch.line()).collect();
    let expected = ["PUT", "match/a/state", "ready", "PUT", "match/b/state", "ready"];
    assert_eq!(shown, expected);
    run(server, "watch match/ --prefix --resync --match x").expect(2);
}

#[test]
fn command_runs_also_if_key_or_value_are_too_large_for_a_variable() {
    let server = SERVERS.newest();
    let first = put(server, "huge/first", "small");
    let short = || [b"huge/a".to_vec()].into_iter();
    // Each of these bytes has four characters in a variable.
    let long = || [[&b"huge/"[..], &[0; 40_000]].concat()].into_iter();
    write_keys(server, short(), &[b'v'; 200_000]);
    write_keys(server, short(), &[0; 40_000]);
    write_keys(server, long(), b"\0");
    write_keys(server, long(), &[0; 40_000]);
    let line = format!("watch huge/ --prefix --rev {first} -- sh -c");
    let script = "echo ran ${ETCD_WATCH_KEY+key} ${ETCD_WATCH_VALUE+value} $(wc -l) >&2";
    let program = tool(server, words(&line).chain([script]));
    let without_stdout = ["sh", "-c", r#"exec "$@" >/dev/null"#, "sh"];
    let mut running = Running::start(program.started_by(&without_stdout));
    let warning = |name| format!("warning: ETCD_WATCH_{name} is too large");
    for expected in [
        "ran key value 1",
        &warning("VALUE"),
        "ran key 1",
        &warning("VALUE"),
        "ran key 1",
        &warning("KEY"),
        "ran value 1",
        &warning("KEY"),
        &warning("VALUE"),
        "ran 1",
    ] {
        let line = running.stderr_line();
        assert!(line.starts_with(expected), "{line}, not {expected}");
    }
}

#[test]
fn overlapping_prefixes_have_each_event_once() {
    let server = SERVERS.newest();
    let first = put(server, "nested/a/1", "1");
    let line = format!("watch nested/a/ nested/ nested/ --prefix --rev {first} -o jsonl");
    let mut running = watch(server, &line);
    assert_eq!(keys(&mut running, 1), ["nested/a/1"]);
    for key in ["nested/a/2", "nested/b", "nested/a/3", "nested/c"] {
        put(server, key, "1");
        assert_eq!(keys(&mut running, 1), [key]);
    }
}
