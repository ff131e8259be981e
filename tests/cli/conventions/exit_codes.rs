//! The exit codes in docs/scripting.md.

use std::net::TcpListener;
use std::time::{Duration, Instant};

use rustix::process::Signal;

use crate::support::{
    Cluster, Program, Proxy, Running, SLOW_ELECTIONS, Servers, drop_in, etcdctl, newest, offline,
    offline_line, run, signal, tool, wait_for, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn success_exits_with_0() {
    let server = SERVERS.newest();
    run(server, "put zero x").expect(0);
    run(server, "endpoint health").expect(0);
    offline(["--help"]).run().expect(0);
}

#[test]
fn server_error_exits_with_1() {
    let server = SERVERS.newest();
    run(server, "get one --rev 999999999").expect(1);
}

#[test]
fn usage_error_exits_with_2() {
    for line in [
        "get",
        "get a --limit x",
        "get a --dial-timeout x",
        "get a -o json -w json",
        "watch a -- /no/such/program",
    ] {
        offline(words(line)).run().expect(2);
    }
    for line in ["nope", "get a --nope"] {
        offline(words(line)).run().expect_unknown(2);
    }
    offline(["get", "a"]).env("ETCDTOOL_COMMAND_TIMEOUT", "x").run().expect(2);
}

#[test]
fn unreachable_endpoint_exits_with_3() {
    for line in [
        "get a",
        "put a b",
        "lease grant 60",
        "lease list",
        "lease keep-alive 1",
        "member list",
        "endpoint status",
        "ping",
        "watch a",
        "del a",
        "compaction 1",
        "alarm list",
        "alarm disarm",
        "defrag",
        "endpoint hashkv",
        "snapshot save -",
    ] {
        // Only a system service could listen on port 1.
        offline(words(line)).env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1").run().expect(3);
    }
}

#[test]
fn not_found_exits_with_4() {
    let server = SERVERS.newest();
    run(server, "get four --exit-code").expect(4);
    run(server, "put four x --lease 123456").expect(4);
}

#[test]
fn unmet_condition_exits_with_5() {
    let server = SERVERS.newest();
    run(server, "put five x --if-mod-rev 1").expect(5);
    tool(server, ["txn"]).stdin("mod(\"five\") = \"1\"\n\n\n\n").run().expect(5);
}

#[test]
fn unhealthy_endpoint_exits_with_6() {
    let server = SERVERS.newest();
    let both = format!("{},127.0.0.1:1", server.endpoint_list());
    run(server, &format!("endpoint health --endpoints {both}")).expect(6);
    run(server, &format!("endpoint status --endpoints {both}")).expect(6);
}

#[test]
fn permission_denied_exits_with_7() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    run(&server, "put seven x").expect(0);
    for arguments in [
        vec!["user", "add", "guest:guest"],
        vec!["role", "add", "guests"],
        vec!["role", "grant-permission", "guests", "read", "open"],
        vec!["user", "grant-role", "guest", "guests"],
    ] {
        etcdctl(&server.version, &server, arguments).run().expect(0);
    }
    let as_user = |user: &str, line: &str| -> Program {
        let program = tool(&server, words(line)).env("ETCDTOOL_USER", user);
        program.without_env("ETCDTOOL_PASSWORD").without_env("ETCDCTL_PASSWORD")
    };
    for line in ["get seven", "put seven y", "del seven", "watch seven", "member list"] {
        as_user("root:wrong", line).run().expect(7);
        as_user("missing:wrong", line).run().expect(7);
    }
    as_user("guest:guest", "get open").run().expect(0);
    for line in [
        "get seven",
        "put open y",
        "del seven",
        "watch seven",
        "defrag",
        "endpoint hashkv",
        "endpoint hashkv --backend",
        "endpoint hashkv --compare",
        "snapshot save -",
        "lock seven true",
        "elect seven me",
        "elect seven --leader",
        "elect seven --listen",
    ] {
        as_user("guest:guest", line).run().expect(7);
    }
    for line in ["watch seven", "endpoint hashkv --compare", "defrag", "elect seven --listen"] {
        let anonymous = as_user("", line).without_env("ETCDCTL_USER");
        anonymous.run().expect(7);
    }
    // Older versions allow these without permissions.
    if server.version.at_least(&[3, 6]) {
        as_user("guest:guest", "compaction 1").run().expect(7);
        for line in ["endpoint status", "defrag --dry-run", "lease list"] {
            let anonymous = as_user("", line).without_env("ETCDCTL_USER");
            anonymous.run().expect(7);
        }
    }
    let anonymous = as_user("", "get seven").without_env("ETCDCTL_USER");
    let refused = anonymous.run().expect(7);
    let hint = "hint: authentication is on";
    assert!(refused.stderr_text().contains(hint), "{refused}");
}

#[test]
fn lost_response_to_a_write_exits_with_8() {
    let server = SERVERS.newest();
    let proxy = Proxy::losing_response_to(&server.endpoints[0], "eight");
    let line = format!("put eight x --endpoints {}", proxy.endpoint());
    let unknown = run(server, &line).expect(8);
    let error = "may or may not have been applied";
    assert!(unknown.stderr_text().contains(error), "{unknown}");
    wait_for("the write", || run(server, "get eight --exit-code").code == 0);
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn without_quorum_a_write_exits_with_8_and_a_read_with_3() {
    let cluster = Cluster::start(&newest(), 3, &[SLOW_ELECTIONS]);
    for &pid in &cluster.pids[1..] {
        signal(pid, Signal::STOP);
    }
    let first = format!("--command-timeout 2s --endpoints {}", cluster.endpoints[0]);
    let start = Instant::now();
    let put = run(&cluster, &format!("put quorum x {first}")).expect(8);
    assert!(start.elapsed() >= Duration::from_secs(2), "{put}");
    let error = "no response within 2s";
    assert!(put.stderr_text().contains(error), "{put}");
    // Once the member notices that it has no leader, it refuses the request.
    wait_for("a refusal", || {
        let refused = run(&cluster, &format!("del quorum {first}"));
        assert!(matches!(refused.code, 3 | 8), "{refused}");
        refused.code == 3 && refused.stderr_text().contains("no leader")
    });
    run(&cluster, &format!("get quorum {first}")).expect(3);
    // Only etcdtool has the member refuse requests without a leader.
    let get = drop_in(&cluster, words(&format!("get quorum {first}")));
    let late = get.without_env("ETCDCTL_ENDPOINTS").run().expect(1);
    let error = "context deadline exceeded";
    assert!(late.stderr_text().contains(error), "{late}");
    run(&cluster, &format!("get quorum --consistency s {first}")).expect(0);
    run(&cluster, &format!("endpoint health {first}")).expect(6);
    for &pid in &cluster.pids[1..] {
        signal(pid, Signal::CONT);
    }
}

#[test]
fn signals_exit_with_130_and_143() {
    let server = SERVERS.newest();
    for (number, code) in [(Signal::INT, 130), (Signal::TERM, 143)] {
        run(server, "put ended x").expect(0);
        let mut watch = Running::start(tool(server, words("watch ended --rev 1")));
        assert_eq!(watch.line(), "PUT");
        let (ended, _, stderr) = watch.signal(number);
        assert_eq!((ended, stderr.as_str()), (code, ""));
    }
}

/// The write was applied although the response is too large to read.
#[test]
fn unreadable_response_to_a_write_exits_with_8() {
    let server = SERVERS.newest();
    run(server, "put unreadable before").expect(0);
    let put = run(server, "put unreadable after --prev-kv --max-recv-bytes 5").expect(8);
    assert!(put.stderr_text().contains("probably applied"), "{put}");
    assert_eq!(run(server, "get unreadable --raw").stdout_text(), "after");
    let get = run(server, "get unreadable --max-recv-bytes 5").expect(1);
    assert!(get.stderr_text().contains(&server.endpoints[0]), "{get}");
}

#[test]
fn unsent_write_exits_with_3() {
    let server = SERVERS.newest();
    run(server, "put early yes --command-timeout 0s").expect(3);
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint = silent.local_addr().unwrap().to_string();
    let put = ["put", "early", "yes", "--command-timeout", "300ms", "--endpoints", &endpoint];
    tool(server, put).run().expect(3);
    run(server, "get early --exit-code").expect(4);
}

/// Also if --command-timeout is shorter than --dial-timeout.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn error_names_each_silent_endpoint() {
    let silent = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    let endpoints = silent.map(|listener| {
        let endpoint = listener.local_addr().unwrap().to_string();
        (listener, endpoint)
    });
    let list = endpoints.each_ref().map(|(_, endpoint)| endpoint.as_str());
    for line in [
        "lock three",
        "elect three me",
        "elect three --listen",
        "lease keep-alive 3",
        "lease keep-alive 3 --once",
        "snapshot save -",
        "endpoint hashkv --compare",
        "defrag --dry-run",
    ] {
        let program = offline_line(&format!("{line} --command-timeout 400ms"));
        let ended = program.env("ETCDTOOL_ENDPOINTS", list.join(",")).run().expect(3);
        let text = format!("{}{}", ended.stdout_text(), ended.stderr_text());
        assert!(list.iter().all(|endpoint| text.contains(endpoint)), "{ended}");
    }
}

#[test]
fn stderr_has_only_json_with_structured_output() {
    SERVERS.each(|server| {
        let add = |flags: &str| run(server, &format!("user add warned:secret {flags}"));
        assert!(add("").expect(0).stderr_text().starts_with("warning: "));
        for format in ["json", "jsonl", "yaml"] {
            let failed = add(&format!("-o {format}")).expect(1);
            let (warning, error) = failed.stderr_text().split_once('\n').unwrap();
            let warning: serde_json::Value = serde_json::from_str(warning).unwrap();
            assert!(warning["warning"].as_str().unwrap().contains("process list"), "{failed}");
            let error: serde_json::Value = serde_json::from_str(error).unwrap();
            assert_eq!(error["code"], 1);
            assert_eq!(failed.stdout_text(), "");
        }
        run(server, "user delete warned").expect(0);
    });
}
