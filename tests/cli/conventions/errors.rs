//! Errors: message, stage, endpoint, causes and hint; never a secret.

mod callers;
mod reasons;

use serde_json::Value;

use crate::support::{
    Cluster, Finished, Servers, in_parallel, newest, normalize, offline, run, tool, words,
};

static SERVERS: Servers = Servers::new();

/// The JSON object on the last line of stderr. Only warnings may precede it.
fn report(finished: &Finished) -> Value {
    let mut lines = finished.stderr_text().lines();
    let text = lines.next_back().unwrap_or_default();
    let is_warning = |line: &str| line.starts_with(r#"{"warning":"#);
    assert!(lines.all(is_warning), "{finished}");
    let report: Value =
        serde_json::from_str(text).unwrap_or_else(|error| panic!("{error}: {finished}"));
    let fields: Vec<_> = report.as_object().unwrap().keys().cloned().collect();
    let mut expected = ["code", "kind", "reason", "stage", "endpoint", "message", "causes", "hint"];
    expected.sort_unstable();
    assert_eq!(fields, expected, "{finished}");
    assert_eq!(report["code"], finished.code);
    report
}

/// The error as text, then as JSON.
fn shown(server: &Cluster, line: &str) -> String {
    let mut shown = normalize(&run(server, line).snapshot());
    for format in ["json", "jsonl", "yaml"] {
        let finished = run(server, &format!("{line} -o {format}"));
        report(&finished);
        if format == "json" {
            shown += &normalize(finished.stderr_text());
        }
    }
    shown
}

#[test]
fn errors_have_message_cause_and_hint() {
    let server = SERVERS.newest();
    insta::assert_snapshot!(shown(server, "get a --endpoints 127.0.0.1:1"), @r#"
    code: 3
    --- stdout
    --- stderr
    error: no endpoint could be reached
      cause: connect at 127.0.0.1:[port]: connection refused, nothing is listening there
      hint: check --endpoints or ETCDTOOL_ENDPOINTS, and that etcd is running there
    {"code":3,"kind":"unreachable","reason":"unreachable","stage":"connect","endpoint":"127.0.0.1:[port]","message":"no endpoint could be reached","causes":[{"stage":"connect","endpoint":"127.0.0.1:[port]","message":"connection refused, nothing is listening there"}],"hint":"check --endpoints or ETCDTOOL_ENDPOINTS, and that etcd is running there"}
    "#);
    insta::assert_snapshot!(shown(server, "count a --rev 999999999"), @r#"
    code: 1
    --- stdout
    --- stderr
    error: revision 999999999 does not exist yet
      cause: server refusal at http://127.0.0.1:[port]: required revision is a future revision
      hint: use an earlier revision
    {"code":1,"kind":"failed","reason":"future_revision","stage":"server_refusal","endpoint":"http://127.0.0.1:[port]","message":"revision 999999999 does not exist yet","causes":[{"stage":"server_refusal","endpoint":"http://127.0.0.1:[port]","message":"required revision is a future revision"}],"hint":"use an earlier revision"}
    "#);
    insta::assert_snapshot!(shown(server, "get a --endpoints ftp://a"), @r#"
    code: 2
    --- stdout
    --- stderr
    error: 'ftp://a' is not a valid endpoint
      cause: unknown scheme 'ftp'
      hint: use HOST:PORT, http://HOST:PORT, https://HOST:PORT or unix://PATH; separate multiple endpoints with commas
    {"code":2,"kind":"usage","reason":null,"stage":"settings","endpoint":null,"message":"'ftp://a' is not a valid endpoint","causes":[{"stage":"settings","endpoint":null,"message":"unknown scheme 'ftp'"}],"hint":"use HOST:PORT, http://HOST:PORT, https://HOST:PORT or unix://PATH; separate multiple endpoints with commas"}
    "#);
    insta::assert_snapshot!(shown(server, "get a --limt 1"), @r#"
    code: 2
    --- stdout
    --- stderr
    error: unknown flag --limt
      hint: did you mean --limit?
    {"code":2,"kind":"usage","reason":null,"stage":"settings","endpoint":null,"message":"unknown flag --limt","causes":[],"hint":"did you mean --limit?"}
    "#);
    insta::assert_snapshot!(shown(server, "put a b --if-mod-rev 1"), @r#"
    code: 5
    --- stdout
    --- stderr
    error: not written, because the condition did not hold: 'a' doesn't exist
    {"code":5,"kind":"condition_not_met","reason":"comparison_failed","stage":null,"endpoint":null,"message":"not written, because the condition did not hold: 'a' doesn't exist","causes":[],"hint":null}
    "#);
}

#[test]
fn error_lists_a_cause_for_each_endpoint() {
    let two = "127.0.0.1:1,localhost:2";
    let tried = offline(words("get a -o json --endpoints")).run();
    report(&tried.expect(2));
    let tried = offline(["get", "a", "-o", "json", "--endpoints", two]).run().expect(3);
    let report = report(&tried);
    let endpoints: Vec<_> =
        report["causes"].as_array().unwrap().iter().map(|cause| &cause["endpoint"]).collect();
    assert_eq!(endpoints, ["127.0.0.1:1", "localhost:2"]);
    assert_eq!((&report["endpoint"], &report["stage"]), (&"127.0.0.1:1".into(), &"connect".into()));
}

#[test]
fn refused_log_in_is_reported_without_secrets() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    let wrong = run(&server, "get a -o json --user root --password wrong").expect(7);
    assert_eq!(report(&wrong)["stage"], "authentication");
    assert_eq!(report(&wrong)["kind"], "refused");
    assert_eq!(report(&wrong)["endpoint"], server.endpoints[0].as_str());
    for line in [
        "get a --user root:hunter2 -vv",
        "put a b --user root --password hunter2 --debug -o json",
        "get a --auth-jwt-token hunter2 -vv",
    ] {
        assert_no_secret(&run(&server, line).expect(7));
    }
}

const SECRET: &str = "hunter2";

#[test]
#[ignore = "slow: many cases"]
fn errors_and_logs_contain_no_secrets() {
    let server = SERVERS.newest();
    let lines = [
        "get a --user root:hunter2",
        "get a --user root --password hunter2",
        "get a --user root --password=hunter2 --nope",
        "get a --user root:hunter2 --endpoints 127.0.0.1:1",
        "get a --user root:hunter2 --dial-timeout x",
        "get a --auth-jwt-token hunter2 --rev 999999999",
        "get a --endpoints http://root:hunter2@127.0.0.1:1",
        "get a --endpoints root:hunter2@127.0.0.1:1",
        "watch a --user root:hunter2 --endpoints 127.0.0.1:1",
        "member list --user root:hunter2",
        "endpoint status --user root:hunter2 --endpoints 127.0.0.1:1",
        "endpoint health --user root:hunter2",
    ];
    let flags = [" -vv", " --debug -o json"];
    let lines = lines.iter().flat_map(|line| flags.map(|flags| format!("{line}{flags}")));
    let lines: Vec<_> = lines.collect();
    // In parallel, since some wait for a timeout.
    in_parallel(&lines, |line| assert_no_secret(&run(server, line)));
    let variables = [
        ("ETCDTOOL_USER", "root:hunter2"),
        ("ETCDCTL_USER", "root:hunter2"),
        ("ETCDTOOL_PASSWORD", "hunter2"),
        ("ETCDTOOL_AUTH_JWT_TOKEN", "hunter2"),
        ("ETCDTOOL_ENDPOINTS", "https://root:hunter2@127.0.0.1:1"),
    ];
    in_parallel(&variables, |(variable, value)| {
        for line in ["get a --rev 999999999 --debug", "get a --endpoints 127.0.0.1:1 -vv"] {
            assert_no_secret(&tool(server, words(line)).env(variable, value).run());
        }
    });
}

fn assert_no_secret(finished: &Finished) {
    for text in [&finished.stdout, &finished.stderr] {
        assert!(!String::from_utf8_lossy(text).contains(SECRET), "{finished}");
    }
}

#[test]
fn output_format_of_options_and_completion_is_refused() {
    for line in ["options -o json", "completion bash -o table", "options -w json"] {
        let refused = offline(words(line)).run().expect(2);
        assert_eq!(refused.stdout_text(), "", "{line}");
        let error = refused.stderr_text();
        assert!(error.contains("only one format"), "{error}");
    }
}

#[test]
fn hashkv_refuses_a_negative_revision() {
    let refused = offline(words("endpoint hashkv --rev=-1")).run().expect(2);
    assert!(refused.stderr_text().contains("-1 is not a revision"), "{refused}");
}

#[test]
fn output_flag_after_switches_makes_an_error_in_the_settings_json() {
    for flags in ["-qo json", "-qojson", "-vqo=json"] {
        report(&offline(words(&format!("get k {flags} --cacert missing.pem"))).run().expect(2));
    }
    report(&offline(words("kube get pods -Ao json --cacert missing.pem")).run().expect(2));
    // The namespace has an `o`, but is no output flag.
    let line = "kube get pods -o json -nmonitoring --cacert missing.pem";
    report(&offline(words(line)).run().expect(2));
}

#[test]
fn flags_after_the_separator_do_not_change_the_format_of_our_errors() {
    let error = |command: &str| {
        let line = format!("lock job --cacert missing.pem -- {command}");
        offline(words(&line)).run().snapshot()
    };
    for command in ["kubectl get pods -o json", "ls --color always"] {
        assert_eq!(error(command), error("true"), "{command}");
    }
}

#[test]
fn flags_after_the_separator_do_not_change_our_exit_code() {
    let server = SERVERS.newest();
    // A lock is held as long as any key has its name as the prefix.
    run(server, "put busy/holder x").expect(0);
    run(server, "lock busy --wait=100ms -- true health --exit-codes nagios").expect(5);
}
