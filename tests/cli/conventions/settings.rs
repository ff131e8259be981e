//! Sources of settings, their precedence, and invalid values.

use crate::support::{Program, Servers, offline, offline_line, run, stderr_of, tool, words};

static SERVERS: Servers = Servers::new();

#[test]
fn flags_win_over_etcdtool_variables_and_those_over_etcdctl_variables() {
    let server = SERVERS.newest();
    let reachable = &server.endpoint_list();
    run(server, "put settings x").expect(0);
    let get = || offline_line("get settings");
    let flag = |flag: &str| offline(["get", "settings", "--endpoints", flag]);
    get().env("ETCDCTL_ENDPOINTS", reachable).run().expect(0);
    get()
        .env("ETCDCTL_ENDPOINTS", "127.0.0.1:1")
        .env("ETCDTOOL_ENDPOINTS", reachable)
        .run()
        .expect(0);
    get()
        .env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1")
        .env("ETCDCTL_ENDPOINTS", reachable)
        .run()
        .expect(3);
    flag(reachable)
        .env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1")
        .env("ETCDCTL_ENDPOINTS", "127.0.0.1:1")
        .run()
        .expect(0);
    flag("127.0.0.1:1").env("ETCDTOOL_ENDPOINTS", reachable).run().expect(3);
    // An empty variable is an unset one.
    get().env("ETCDTOOL_ENDPOINTS", "").env("ETCDCTL_ENDPOINTS", reachable).run().expect(0);
    flag(&format!("127.0.0.1:1, {reachable}")).run().expect(0);
}

#[test]
fn default_endpoint_is_port_2379() {
    let stderr = stderr_of(
        offline_line("get a --command-timeout 5s -o json").env("ETCDTOOL_DIAL_TIMEOUT", "1ns"),
        3,
    );
    assert!(stderr.contains("\"endpoint\":\"127.0.0.1:2379\""), "{stderr}");
}

#[test]
fn output_format_is_read_from_flags_and_variables() {
    let server = SERVERS.newest();
    run(server, "put format x").expect(0);
    let get = |flags: &str| tool(server, words(&format!("get format {flags}")));
    let starts = |program: Program| {
        program.run().expect(0).stdout_text().chars().take(9).collect::<String>()
    };
    assert_eq!(starts(get("")), "format\nx\n");
    assert_eq!(starts(get("").env("ETCDTOOL_OUTPUT", "yaml")), "header:\n ");
    assert_eq!(starts(get("").env("ETCDCTL_WRITE_OUT", "fields")), "\"ClusterI");
    assert_eq!(starts(get("-o jsonl").env("ETCDTOOL_OUTPUT", "yaml")), "{\"key\":\"f");
    assert_eq!(starts(get("-o jsonl").env("ETCDTOOL_WRITE_OUT", "fields")), "{\"key\":\"f");
    assert_eq!(starts(get("-w fields").env("ETCDTOOL_OUTPUT", "yaml")), "\"ClusterI");
    assert_eq!(starts(get("-o yaml -o plain")), "format\nx\n");
    assert_eq!(starts(get("-w simple --hex")), "\\x66\\x6f\\");
    assert_eq!(starts(get("-w simple").env("ETCDCTL_HEX", "true")), "\\x66\\x6f\\");
    assert_eq!(starts(get("-w simple --hex=false").env("ETCDCTL_HEX", "true")), "format\nx\n");
    for both in ["-o json -w json", "-w simple -o plain"] {
        assert_eq!(stderr_of(get(both), 2).matches("cannot be used together").count(), 1);
    }
}

#[test]
fn invalid_value_is_reported_with_its_source() {
    for (flag, value) in [
        ("dial-timeout", "5"),
        ("command-timeout", "5_s"),
        ("keepalive-time", "x"),
        ("keepalive-timeout", "1d"),
        ("max-request-bytes", "-1"),
        ("max-recv-bytes", "1k"),
        ("insecure-transport", "maybe"),
        ("endpoints", "a:b:c"),
        ("output", "xml"),
        ("write-out", "xml"),
        ("color", "blue"),
        ("hex", "x"),
    ] {
        let stderr = stderr_of(offline_line(&format!("get a --{flag}={value}")), 2);
        assert!(stderr.contains(value), "{stderr}");
        assert!(stderr.contains(&format!("--{flag}")) || flag == "endpoints", "{stderr}");
        let variable = format!("ETCDTOOL_{}", flag.replace('-', "_").to_uppercase());
        let stderr = stderr_of(offline_line("get a").env(&variable, value), 2);
        assert!(stderr.contains(&variable) || flag == "endpoints", "{stderr}");
    }
    let stderr = stderr_of(offline_line("get a").env("ETCDCTL_DIAL_TIMEOUT", "x"), 2);
    assert!(stderr.contains("ETCDCTL_DIAL_TIMEOUT"), "{stderr}");
    assert!(
        stderr_of(offline_line("get a --cert x"), 2)
            .contains("--cert and --key must be used together")
    );
    assert!(stderr_of(offline_line("get a --cacert="), 2).contains("--cacert"));
}

#[test]
fn durations_have_gos_syntax() {
    let server = SERVERS.newest();
    run(server, "put duration x").expect(0);
    for duration in ["50s", "1m30s", "50000ms", "1.5h", "+20s", "30000000us", "30000000µs", "1h0m"]
    {
        run(server, &format!("get duration --command-timeout {duration}")).expect(0);
    }
    run(server, "get duration --command-timeout 1ns").expect(3);
    for wrong in ["5", "s", "1d", "1 s", "1s2", "."] {
        tool(server, ["get", "duration", "--command-timeout", wrong]).run().expect(2);
    }
}

/// A variable is set for all commands, also for those that have only one format.
#[test]
fn formats_of_variables_apply_only_where_they_exist() {
    let server = SERVERS.newest();
    run(server, "put default x").expect(0);
    for (name, value) in [
        ("ETCDCTL_WRITE_OUT", "table"),
        ("ETCDCTL_WRITE_OUT", "json"),
        ("ETCDTOOL_OUTPUT", "json"),
        ("ETCDTOOL_OUTPUT", "metrics"),
    ] {
        let with = |line: &str| tool(server, words(line)).env(name, value).run().expect(0);
        let live = format!("health --live --endpoints {}", server.endpoints[0]);
        assert_eq!(with(&live).stdout_text(), "live\n");
        assert!(with("completion bash").stdout_text().starts_with('#'));
        assert!(!with("snapshot save -").stdout.is_empty());
        let key = with("get default --print-value-only");
        assert_eq!(key.stdout_text(), "x\n");
        with("ls");
        with("health --sample 0 --exclude versions");
    }
    for line in ["health --live -o json", "ls -w table", "ls -o metrics"] {
        run(server, line).expect(2);
    }
}
