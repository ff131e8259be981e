//! `edit KEY -- FILTER`

use super::{SERVERS, value};
use crate::support::{Finished, Proxy, put, revision, run, tool, wait_for, words};

const ADD_ONE: [&str; 2] = ["awk", "{ print $1 + 1 }"];

pub(super) fn filter(line: &str, script: &str) -> Finished {
    let script = ["--", "sh", "-c", script, env!("CARGO_BIN_EXE_etcdtool")];
    tool(SERVERS.newest(), words(line).chain(script)).run()
}

#[test]
fn filter_keeps_the_lease_and_adds_no_line_break() {
    let server = SERVERS.newest();
    run(server, "lease grant 600 --id f117").expect(0);
    for (before, script, after) in [
        ("1", "echo 2", "2"),
        ("1\n", "echo 2", "2\n"),
        ("\x08\x09", r"printf '\010\n'", "\x08\n"),
        (r#"{"a":1}"#, r#"printf '{\n  "a": 2\n}\n'"#, r#"{"a":2}"#),
    ] {
        tool(server, ["put", "filter/a", before, "--lease", "f117"]).run().expect(0);
        let done = filter("edit filter/a -o json", script).expect(0).json();
        crate::conventions::schema::check("edit", &done);
        assert_eq!(value("filter/a"), after);
        let now = run(server, "get filter/a -o json").json();
        assert_eq!(now["kvs"][0]["lease"], "000000000000f117");
        assert_eq!(done["lease"], "000000000000f117");
    }
}

#[test]
fn failed_or_silent_filter_and_dry_run_write_nothing() {
    let written = put(SERVERS.newest(), "filter/b", "1");
    for (script, code) in [("echo 2; exit 3", 1), ("true", 1), ("echo", 1), ("yes", 1), ("cat", 0)]
    {
        filter("edit filter/b", script).expect(code);
    }
    let shown = filter("edit filter/b --dry-run -o json", "echo 2").expect(0);
    assert_eq!(shown.json()["new"]["value"], "2");
    let editor =
        tool(SERVERS.newest(), words("edit filter/b --dry-run")).env("VISUAL", "sed -i s/1/2/");
    editor.run().expect(0);
    assert_eq!(revision(SERVERS.newest(), "filter/b"), written);
    filter("edit filter/missing", "echo 2").expect(4);
}

#[test]
fn damaged_json_is_written_only_with_force() {
    let before = r#"{"id":12345678901234567890,"port":80}"#;
    let written = put(SERVERS.newest(), "filter/json", before);
    for (script, reason) in [
        ("echo 80", "no longer a JSON object"),
        ("echo {}; echo {}", "no longer a JSON object"),
        ("sed s/7890,/7000,/", "rounded 12345678901234567890"),
    ] {
        for flag in ["--yes", "--dry-run"] {
            let refused = filter(&format!("edit filter/json {flag}"), script).expect(5);
            assert!(refused.stderr_text().contains(reason), "{refused}");
        }
        let shown = filter("edit filter/json --dry-run --force", script).expect(0);
        assert!(shown.stderr_text().contains(reason), "{shown}");
    }
    assert_eq!(revision(SERVERS.newest(), "filter/json"), written);
    filter("edit filter/json", "sed s/:80/:81/").expect(0);
    filter("edit filter/json", "sed s/:123/:223/").expect(0);
    filter("edit filter/json --force", "echo 80").expect(0);
    assert_eq!(value("filter/json"), "80");
    put(SERVERS.newest(), "filter/json", "9007199254740993");
    filter("edit filter/json", "echo 9007199254740992").expect(5);
    put(SERVERS.newest(), "filter/json", "[\"\u{92}\"]");
    filter("edit filter/json", "echo '['; echo 1; echo ']'").expect(0);
    assert_eq!(value("filter/json"), "[1]");
}

#[test]
fn variables_that_are_toml_by_chance_get_only_a_warning() {
    put(SERVERS.newest(), "filter/variables", "PORT=80");
    let edited = filter("edit filter/variables", "sed s/80/http/").expect(0);
    assert!(edited.stderr_text().contains("no longer valid TOML"), "{edited}");
    assert_eq!(value("filter/variables"), "PORT=http");
}

#[test]
fn broken_yaml_or_toml_is_written_only_with_force() {
    for (before, syntax) in [("hosts: [a, 1]\nport: 80\n", "YAML"), ("ports = [0, 1]\n", "TOML")] {
        put(SERVERS.newest(), "filter/document", before);
        let refused = filter("edit filter/document --yes", "tr -d ]").expect(5);
        assert!(refused.stderr_text().contains(&format!("no longer valid {syntax}")), "{refused}");
        assert_eq!(value("filter/document"), before);

        filter("edit filter/document", "tr 1 2").expect(0);
        filter("edit filter/document --force", "tr -d ]").expect(0);
        assert!(!value("filter/document").contains(']'));
    }
}

#[test]
fn filter_runs_again_after_a_conflict() {
    put(SERVERS.newest(), "filter/c", "1");
    let script = r#"n=$(cat); [ $n = 1 ] && "$0" put filter/c 10 >&2; echo $((n + 1))"#;
    filter("edit filter/c", script).expect(0);
    assert_eq!(value("filter/c"), "11");
    filter("edit filter/c", r#""$0" del filter/c"#).expect(4);
}

#[test]
fn filter_is_not_applied_twice_after_a_lost_response() {
    let server = SERVERS.newest();
    put(server, "filter/d", "77777770");
    let url = Proxy::losing_response_to(&server.endpoints[0], "77777771").url();
    let line = format!("edit filter/d --endpoints {url} -- sed s/0/1/;t;s/1/2/");
    run(server, &line).expect(8);
    wait_for("the write", || value("filter/d") != "77777770");
    assert_eq!(value("filter/d"), "77777771");
}

#[test]
fn key_can_follow_the_separator() {
    let server = SERVERS.newest();
    run(server, "put -- -filter 1").expect(0);
    let editor = tool(server, words("edit -- -filter")).env("VISUAL", "sed -i s/1/2/");
    editor.run().expect(0);
    filter("edit -- -filter", "echo $(($(cat) + 1))").expect(0);
    assert_eq!(run(server, "get --raw -- -filter").stdout_text(), "3");
    run(server, "edit filter/e true").expect(2);
}

#[test]
#[ignore = "slow: runs 80 commands that conflict"]
fn concurrent_filters_lose_no_increment() {
    let server = SERVERS.newest();
    put(server, "filter/counter", "0");
    let add = || tool(server, words("edit filter/counter --").chain(ADD_ONE)).run().expect(0);
    std::thread::scope(|scope| {
        for _ in 0..8 {
            scope.spawn(|| (0..10).for_each(|_| drop(add())));
        }
    });
    assert_eq!(value("filter/counter"), "80");
}

#[test]
fn default_starts_a_missing_counter_and_overwrites_nothing() {
    let add = "awk '{ print $1 + 1 }'";
    let refused = filter("edit filter/new", add).expect(4);
    assert!(refused.stderr_text().contains("--default"), "{refused}");
    filter("edit filter/new --default 10 --dry-run", add).expect(0);
    for expected in ["11", "12"] {
        filter("edit filter/new --default 10", add).expect(0);
        assert_eq!(value("filter/new"), expected);
    }
    filter("edit filter/same --default 10", "cat").expect(0);
    assert_eq!(value("filter/same"), "10");
    // Another client creates the key while the filter runs.
    let racing = format!("\"$0\" put filter/race 50 --if-absent >&2; {add}");
    filter("edit filter/race --default 0", &racing).expect(0);
    assert_eq!(value("filter/race"), "51");
}

#[test]
fn single_line_that_is_yaml_by_chance_gets_only_a_warning() {
    put(SERVERS.newest(), "filter/motd", "Maintenance: Sunday\n");
    let edited = filter("edit filter/motd", "cat; echo Thank you").expect(0);
    assert!(edited.stderr_text().contains("no longer valid YAML"), "{edited}");
    assert_eq!(value("filter/motd"), "Maintenance: Sunday\nThank you\n");
}
