//! `get`: ranges, orders, revisions, exact bytes, and control characters on a terminal.

mod stream;

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::formats::transcript;
use crate::support::{
    Proxy, Servers, Terminal, drop_in, etcdctl, file, put, revision, run, stdout_of, tool,
    txn_from_stdin, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn get_sorts_ranges() {
    SERVERS.each(|server| {
        for (key, value) in [("g/1", "c"), ("g/2", "x"), ("g/3", "b"), ("g/2", "a")] {
            run(server, &format!("put {key} {value}")).expect(0);
        }
        let keys =
            |flags: &str| stdout_of(server, &format!("get {flags} --keys-only")).replace('\n', " ");
        assert_eq!(keys("g/1 g/3"), "g/1 g/2 ");
        assert_eq!(keys("g/ --prefix"), "g/1 g/2 g/3 ");
        assert_eq!(keys("g/ --prefix --limit 2"), "g/1 g/2 ");
        assert_eq!(keys("g/2 --from-key --limit 2"), "g/2 g/3 ");
        assert_eq!(keys("g/ --prefix --order descend"), "g/3 g/2 g/1 ");
        assert_eq!(keys("g/ --prefix --order DESCEND --sort-by key"), "g/3 g/2 g/1 ");
        assert_eq!(keys("g/ --prefix --sort-by value --order ascend"), "g/2 g/3 g/1 ");
        assert_eq!(keys("g/ --prefix --sort-by modify --order ascend"), "g/1 g/3 g/2 ");
        assert_eq!(keys("g/ --prefix --sort-by create --order descend"), "g/3 g/2 g/1 ");
        assert_eq!(keys("g/ --prefix --sort-by version --order descend --limit 1"), "g/2 ");
        assert_eq!(keys("g/ --prefix --consistency s"), "g/1 g/2 g/3 ");
        assert_eq!(stdout_of(server, "get g/ --prefix --count-only --limit 1"), "3\n");
        assert_eq!(stdout_of(server, "get g/ --prefix --print-value-only"), "c\na\nb\n");
    });
}

#[test]
fn get_reads_by_revision() {
    SERVERS.each(|server| {
        run(server, "put rev/a old").expect(0);
        let first = revision(server, "rev/a");
        run(server, "put rev/b 1").expect(0);
        run(server, "put rev/a new").expect(0);
        let (a, b) = (revision(server, "rev/a"), revision(server, "rev/b"));
        let keys = |flags: &str| {
            stdout_of(server, &format!("get rev/ --prefix --keys-only {flags}")).replace('\n', " ")
        };
        assert_eq!(stdout_of(server, &format!("get rev/a --rev {first}")), "rev/a\nold\n");
        assert_eq!(keys(&format!("--min-mod-rev {a}")), "rev/a ");
        assert_eq!(keys(&format!("--max-mod-rev {b}")), "rev/b ");
        assert_eq!(keys(&format!("--min-create-rev {b}")), "rev/b ");
        assert_eq!(keys(&format!("--max-create-rev {first}")), "rev/a ");
        let crossed = run(server, "get rev/a --min-mod-rev 9 --max-mod-rev 8").expect(2);
        assert!(
            crossed.stderr_text().contains("--min-mod-rev 9 is greater than --max-mod-rev 8"),
            "{crossed}"
        );
    });
}

#[test]
fn get_raw_and_null_print_exact_bytes() {
    let server = SERVERS.newest();
    tool(server, ["put", "raw/1", "a\nb"]).run().expect(0);
    run(server, "put raw/2 c").expect(0);
    assert_eq!(stdout_of(server, "get raw/ --prefix --raw"), "a\nbc");
    assert_eq!(stdout_of(server, "get raw/ --prefix -0"), "raw/1\0a\nb\0raw/2\0c\0");
    assert_eq!(stdout_of(server, "get raw/ --prefix --null --keys-only"), "raw/1\0raw/2\0");
    assert_eq!(stdout_of(server, "get raw/ --prefix --null --print-value-only"), "a\nb\0c\0");
    assert_eq!(stdout_of(server, "get raw/none --raw"), "");
    for refused in [
        "--raw -o json",
        "-0 -w simple -o plain",
        "--null -o table",
        "--raw --null",
        "--raw --keys-only",
    ] {
        run(server, &format!("get raw/1 {refused}")).expect(2);
    }
}

#[test]
fn control_characters_are_escaped_on_a_terminal_only() {
    let server = SERVERS.newest();
    let value = "a:\n\t- \"b\"\x1b[2J\r";
    let shown = "a:\r\n\t- \"b\"\\x1b[2J\\r";
    tool(server, ["put", "control/\x1b[1m"]).stdin(value).run().expect(0);
    let operations = file("control.txn", "\nget control/ --prefix\n\n\n");
    let transaction = format!("txn -o plain --file {}", operations.display());
    for line in [
        "get control/ --prefix -o plain",
        "get control/ --prefix --print-value-only",
        "get control/ --prefix -w simple",
        &transaction,
    ] {
        let (text, code) = Terminal::start(tool(server, words(line))).end();
        assert_eq!((text.contains(shown), code), (true, 0), "{line}: {text:?}");
        assert!(!text.contains('\x1b'), "{line}: {text:?}");
        let piped = run(server, line).expect(0);
        assert!(piped.stdout_text().contains(value), "{line}: {piped}");
    }
    for line in [
        "get control/ --prefix",
        "get control/ --prefix -o wide",
        &transaction.replace(" -o plain", ""),
    ] {
        let (text, _) = Terminal::start(tool(server, words(line)).env("NO_COLOR", "1")).end();
        assert!(text.contains(r"\x1b[2J") && !text.contains('\x1b'), "{line}: {text:?}");
    }
    // The second one reverses the text after it.
    tool(server, ["put", "control/\u{9b}2J\u{202e}\u{7f}", "x"]).run().expect(0);
    for line in ["get control/ --prefix -o jsonl", "export --prefix control/"] {
        let (json, _) = Terminal::start(tool(server, words(line))).end();
        let shown = "control/\\u009b2J\\u202e\\u007f";
        assert!(json.contains(shown), "{line}: {json:?}");
    }
    let watch = words("watch -o plain control/ --prefix --rev 1");
    let before = Terminal::start(tool(server, watch)).wait_for(shown);
    assert!(!before.contains('\x1b'), "{before:?}");
    let (raw, _) = Terminal::start(tool(server, words("get control/ --prefix --raw"))).end();
    assert!(raw.contains("\x1b[2J"), "{raw:?}");
    let delete = words("del control/ --prefix --prev-kv --yes -o plain");
    let (deleted, _) = Terminal::start(tool(server, delete)).end();
    assert!(deleted.contains(shown), "{deleted:?}");
}

#[test]
fn missing_keys_are_mentioned_on_a_terminal() {
    let server = SERVERS.newest();
    run(server, "put missing/a 1").expect(0);
    let below = "note: --prefix finds 1 key under 'missing/'";
    let (shown, code) = Terminal::start(tool(server, words("get missing"))).end();
    assert_eq!(code, 0);
    assert!(shown.contains("no such key: 'missing'"), "{shown}");
    assert!(shown.contains(below), "{shown}");
    let piped = run(server, "get missing").expect(0);
    assert_eq!((piped.stdout_text(), piped.stderr_text()), ("", ""));
    for line in ["count missing", "count missing/"] {
        let none = run(server, line).expect(0);
        assert_eq!(none.stdout_text(), "0\n");
        assert!(none.stderr_text().contains(below), "{none}");
    }
    assert_eq!(run(server, "count missing/a/").stderr_text(), "");
}

#[test]
fn get_exit_code_is_4_for_a_missing_key() {
    let server = SERVERS.newest();
    run(server, "put there 1").expect(0);
    run(server, "get there --exit-code").expect(0);
    run(server, "get there/none").expect(0);
    let missing = run(server, "get there/none --exit-code").expect(4);
    assert_eq!(
        missing.snapshot(),
        "code: 4\n--- stdout\n--- stderr\nerror: no such key: 'there/none'\n"
    );
    run(server, "get there/ --prefix --exit-code -o json").expect(4);
}

#[test]
fn limit_applies_after_sorting() {
    SERVERS.each(|server| {
        for (key, value) in [("e", 3), ("d", 1), ("c", 4), ("b", 5), ("a", 6), ("e", 2)] {
            run(server, &format!("put first/{key} {value}")).expect(0);
        }
        for (target, key) in [("create", "e"), ("modify", "d"), ("value", "d"), ("key", "a")] {
            let line = format!("get first/ --prefix --sort-by {target} --limit 1 --keys-only");
            assert_eq!(stdout_of(server, &line), format!("first/{key}\n"), "{line}");
            let ours = drop_in(server, words(&line)).run().expect(0);
            let original = etcdctl(&server.version, server, words(&line)).run().expect(0);
            assert_eq!(ours.stdout_text(), original.stdout_text(), "{line}");
        }
    });
}

#[test]
fn count_has_only_keys_within_the_revision_bounds() {
    SERVERS.each(|server| {
        for key in ["a", "b", "c", "a"] {
            run(server, &format!("put bounds/{key} 1")).expect(0);
        }
        let (a, b) = (revision(server, "bounds/a"), revision(server, "bounds/b"));
        let count = "get bounds/ --prefix --count-only";
        for (flags, expected) in [
            (format!("--min-mod-rev {a}"), "1\n"),
            (format!("--max-mod-rev {b}"), "1\n"),
            (format!("--min-create-rev {b}"), "2\n"),
            (format!("--max-create-rev {b} --limit 1"), "2\n"),
            (format!("--max-create-rev {b} --match */b"), "1\n"),
        ] {
            let counted = stdout_of(server, &format!("{count} {flags}"));
            assert_eq!(counted, expected, "{flags}");
        }
        run(server, &format!("{count} --max-mod-rev 1 --exit-code")).expect(4);
        let line = format!("{count} --min-mod-rev {a} -w fields");
        let as_etcdctl = drop_in(server, words(&line)).run().expect(0);
        assert!(as_etcdctl.stdout_text().ends_with("\"Count\" : 3\n"), "{as_etcdctl}");
    });
}

#[test]
fn listings_without_values_have_the_lease() {
    SERVERS.each(|server| {
        run(server, "put leased/a secret --ttl 10m").expect(0);
        let got = run(server, "get leased/a -o json").expect(0).json();
        let lease = got["kvs"][0]["lease"].as_str().unwrap();
        for line in [
            "get leased/a --keys-only",
            "get leased/ --prefix --keys-only",
            "ls leased/",
            "ls leased/ -r",
        ] {
            for format in ["json", "jsonl", "yaml", "table"] {
                let shown = stdout_of(server, &format!("{line} -o {format}"));
                assert!(shown.contains(lease) && !shown.contains("secret"), "{line}: {shown}");
            }
        }
        let listed = run(server, "ls leased/ -o json").expect(0).json();
        assert!(listed["entries"][0]["size"].is_null(), "{listed}");
    });
}

#[test]
fn get_in_every_format() {
    insta::assert_snapshot!(transcript("get"));
}

#[test]
fn get_each_reads_the_given_keys_in_their_order() {
    SERVERS.each(|server| {
        let first = put(server, "each/a", "1");
        for line in ["put each/b 2", "put each/c 3", "put each/a 4"] {
            run(server, line).expect(0);
        }
        let get = |line: &str| stdout_of(server, &format!("get {line}"));
        assert_eq!(get("--each each/c each/none each/a each/c"), "each/c\n3\neach/a\n4\n");
        assert_eq!(get(&format!("--each each/c each/a --rev {first}")), "each/a\n1\n");
        assert_eq!(get("--each each/a each/c --count-only"), "2\n");
        assert_eq!(get("each/a each/c --keys-only"), "each/a\neach/b\n");
        let document = run(server, "get --each each/a each/c -o json").json();
        crate::conventions::schema::check("get", &document);
        assert_eq!(document["count"], 2);
        for flag in ["--exit-code", "--print-value-only", "--raw"] {
            run(server, &format!("get --each each/none each/a {flag}")).expect(4);
        }
        run(server, "get each/a --each each/b").expect(2);
        run(server, "get --each each/a each/a --print-value-only").expect(2);
        txn_from_stdin(server, "\nget --each a b\n\n\n").expect(2);
    });
}

#[test]
fn get_each_ignores_writes_between_its_reads() {
    let server = SERVERS.newest();
    for key in ["once/a", "once/b"] {
        put(server, key, "0");
    }
    // Both keys change before each piece of a request or a response.
    let writes = Arc::new(AtomicUsize::new(1));
    let url = Proxy::gated(&server.endpoints[0], move |_| {
        let number = writes.fetch_add(1, Ordering::SeqCst);
        let text = format!("\nput once/a {number}\nput once/b {number}\n\n\n");
        txn_from_stdin(server, &text);
    })
    .url();
    let line = format!(
        "get --each once/a once/b --print-value-only --command-timeout 1m --dial-timeout 1m --endpoints {url}"
    );
    let values = stdout_of(server, &line);
    let (a, b) = values.trim().split_once('\n').unwrap();
    assert_eq!(a, b);
}
