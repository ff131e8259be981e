//! `health`: each finding is produced by real members.

mod alarms;
mod backups;
mod bundle;
mod certificates;
mod data;
mod exclude;
mod limits;
mod links;
mod login;
mod metrics;
mod probes;
mod slowness;
mod sound;
mod traces;
mod unreached;
mod unusual;
mod voters;

use rustix::process::Signal;
use serde_json::Value;

use crate::conventions::schema::check;
use crate::support::{
    Cluster, Finished, NewMember, Running, Terminal, every_version, free_url, in_parallel,
    installed, newest, newest_since, offline_line, require_etcd, run, signal, tool, versions,
    wait_for, words,
};

/// The findings of one check in JSON output, each with its level and its message.
fn findings(finished: &Finished, of: &str) -> Vec<(String, String)> {
    let document = finished.json();
    check("health", &document);
    let findings = document["findings"].as_array().unwrap().iter();
    let findings = findings.filter(|finding| finding["check"] == of);
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    findings.map(|finding| (text(&finding["level"]), text(&finding["message"]))).collect()
}

/// Fails the test unless the check has one finding, with this level and this text.
fn expect(finished: &Finished, check: &str, level: &str, text: &str) {
    let found = findings(finished, check);
    let is_expected =
        matches!(&found[..], [(of, message)] if of == level && message.contains(text));
    assert!(is_expected, "{check} is not {level} '{text}': {finished}");
}

#[test]
#[ignore = "full, timed: verdict on the speed"]
fn idle_cluster_is_healthy_during_a_sample() {
    let cluster = Cluster::start(&newest_since(&[3, 7, 1]), 3, &[]);
    assert_eq!(run(&cluster, "health").expect(0).stdout_text(), "healthy\n");
}

#[test]
#[ignore = "slow, timed: verdict on the speed"]
fn cluster_without_problems_is_healthy() {
    // `health` warns of the faults of earlier versions.
    require_etcd(&[3, 7, 1]);
    let cluster = Cluster::start(&newest(), 3, &[]);
    let healthy = run(&cluster, "health --sample 0").expect(0);
    assert_eq!(healthy.stdout_text(), "healthy\n", "{healthy}");
    assert_eq!(healthy.stderr_text(), "");
    let shown = run(&cluster, "health --sample 0 -o json").expect(0);
    assert_eq!(shown.json()["verdict"], "healthy");
    expect(
        &shown,
        "quorum",
        "ok",
        "3 of 3 voters respond; the cluster can tolerate 1 more failure",
    );
    expect(&shown, "leader", "ok", " is the leader in term ");
    expect(&shown, "alarms", "ok", "no alarm is raised");
    expect(&shown, "space", "ok", "% of its quota: ");
    assert!(findings(&shown, "versions")[0].1.contains("no known faults as of 20"), "{shown}");
    let terminal = Terminal::start(tool(&cluster, words("health --sample 0")));
    let shown = terminal.end().0;
    assert!(
        shown.starts_with("\x1b[32mhealthy\x1b[0m\r\n") && shown.contains("\r\nchecked "),
        "{shown}"
    );
    let metrics = run(&cluster, "health --sample 0 -o metrics").expect(0);
    for line in [
        "etcdtool_health{verdict=\"healthy\"} 1",
        "etcdtool_health{verdict=\"unhealthy\"} 0",
        "etcdtool_health_findings{check=\"quorum\",member=\"\",level=\"ok\"} 1",
    ] {
        assert!(metrics.stdout_text().lines().any(|it| it == line), "{metrics}");
    }
    run(&cluster, "space -o metrics").expect(2);
    let table = run(&cluster, "health --sample 0 -o table").expect(0);
    assert!(table.stdout_text().contains("3 of 3 voters respond"), "{table}");
}

#[test]
#[ignore = "full: faults and timeouts"]
fn members_that_are_down_degrade_the_cluster_until_the_quorum_is_lost() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    signal(cluster.pids[2], Signal::STOP);
    let health = |flags: &str| run(&cluster, &format!("health --sample 0 -o json {flags}"));
    wait_for("a leader among the others", || run(&cluster, "get a --command-timeout 1s").code == 0);
    let frozen = health("").expect(6);
    assert_eq!(frozen.json()["verdict"], "degraded");
    expect(
        &frozen,
        "quorum",
        "warn",
        "2 of 3 voters respond; the cluster can tolerate 0 more failures",
    );
    expect(&frozen, "members", "warn", "m3 is not responding: ");
    health("--fail-on critical").expect(0);
    health("--exit-codes nagios").expect(1);
    health("--exit-codes nagios --fail-on critical").expect(0);
    signal(cluster.pids[2], Signal::KILL);
    signal(cluster.pids[1], Signal::KILL);
    wait_for("the quorum to be lost", || {
        health("--fail-on critical").json()["verdict"] == "unhealthy"
    });
    let lost = health("").expect(6);
    let message = "the cluster has no quorum: 1 of 3 voters responds, but it needs 2";
    expect(&lost, "quorum", "critical", message);
    let plugin = run(&cluster, "health --sample 0 --exit-codes nagios").expect(2);
    let first = plugin.stdout_text().lines().next().unwrap();
    assert!(first.starts_with("unhealthy: the cluster has no "), "{first}");
    // Only the command's own requests failed, so there is no finding about requests.
    assert!(findings(&health(""), "requests").is_empty());
    // After the time is up, the state is judged all the same.
    let line = words("health --sample 0 -o json --wait-for-server 1s");
    let waited = tool(&cluster, line).run().expect(6);
    assert_eq!(waited.json()["verdict"], "unhealthy");
    let live = format!("health --live --endpoints {}", cluster.endpoints[0]);
    let live = tool(&cluster, words(&live)).env("ETCDTOOL_WAIT_FOR_SERVER", "1m");
    live.run().expect(0);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn health_waits_until_the_cluster_is_healthy() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    signal(cluster.pids[2], Signal::STOP);
    wait_for("the member to be missed", || {
        run(&cluster, "health --sample 0 --exclude versions").code == 6
    });
    let waiting =
        Running::start(tool(&cluster, words("health --sample 0 --exclude versions --wait 1m")));
    std::thread::sleep(std::time::Duration::from_millis(500));
    signal(cluster.pids[2], Signal::CONT);
    let (code, stdout, _) = waiting.end();
    assert_eq!((code, stdout.lines().next()), (0, Some("healthy")));
    signal(cluster.pids[2], Signal::STOP);
    run(&cluster, "health --sample 0 --exclude versions --wait 1s").expect(6);
    signal(cluster.pids[2], Signal::CONT);
}

#[test]
fn unreachable_cluster_has_an_unknown_health() {
    let line = "health --endpoints 127.0.0.1:1 -o json";
    let unknown = offline_line(line).run().expect(6);
    assert_eq!(unknown.json()["verdict"], "unknown");
    expect(&unknown, "quorum", "unknown", "the members cannot be listed: connect: ");
    let command = &unknown.json()["findings"][0]["command"];
    assert_eq!(command, "etcdtool --endpoints 127.0.0.1:1 ping");
}

#[test]
fn plugin_is_critical_if_every_endpoint_is_down_and_unknown_after_other_failures() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let silent = listener.local_addr().unwrap();
    let folder = tempfile::tempdir().unwrap();
    let report = folder.path().join("report.json").display().to_string();
    let line = "health --exit-codes nagios --dial-timeout 300ms";
    for (flags, code) in [
        (format!("--endpoints 127.0.0.1:1,{silent} --save {report}"), 2),
        (format!("--endpoints https://{silent} --insecure-skip-tls-verify"), 2),
        (format!("--endpoints {silent} --command-timeout 100ms"), 2),
        (format!("--endpoints unix://{report}.socket --fail-on critical"), 2),
        ("--endpoints 127.0.0.1:1 --cacert /no/such/file".to_owned(), 3),
        ("--endpoints ''".to_owned(), 3),
        ("--from /no/such/file".to_owned(), 3),
    ] {
        offline_line(&format!("{line} {flags}")).run().expect(code);
    }
    offline_line(&format!("health --exit-codes nagios --from {report}")).run().expect(2);

    let cluster = Cluster::start(&newest(), 1, &[]);
    let without_tls = cluster.endpoints[0].replace("http:", "https:");
    let line = format!("health --exit-codes nagios --endpoints https://127.0.0.1:1,{without_tls}");
    offline_line(&line).run().expect(3);
    let wrong = offline_line(&format!("{line} --no-such-flag")).run();
    wrong.expect_unknown(3);
}

#[test]
#[ignore = "full: size"]
fn full_database_is_critical() {
    in_parallel(&versions(), |version| {
        let quota = "--etcd-arg=--quota-backend-bytes=16777216";
        let server = Cluster::start(version, 1, &[quota]);
        let put = |key: usize| {
            let words = ["put".to_owned(), format!("full/{key}")];
            tool(&server, words).stdin(vec![b'x'; 400_000]).run().code
        };
        let health = || run(&server, "health --sample 0 -o json");
        let is_used = |_: &usize| findings(&health(), "space")[0].0 != "ok";
        let first = (0..40).inspect(|&key| assert_eq!(put(key), 0)).find(is_used);
        let nearly_full = health().expect(6);
        expect(&nearly_full, "alarms", "ok", "no alarm is raised");
        assert!((first.unwrap()..80).any(|key| put(key) != 0));
        let full = health().expect(6);
        assert_eq!(full.json()["verdict"], "unhealthy");
        expect(&full, "space", "critical", "of its quota: ");
        expect(&full, "alarms", "critical", "m1 has raised the NOSPACE alarm");
    });
}

#[test]
fn versions_with_known_faults_are_a_warning() {
    in_parallel(&every_version(), |version| {
        let server = Cluster::start(version, 1, &[]);
        let health = run(&server, "health --sample 0 -o json");
        let (level, text) = match () {
            () if !version.at_least(&[3, 5]) => ("warn", "no longer receives fixes"),
            () if !version.at_least(&[3, 5, 3]) => ("warn", "can corrupt its data"),
            () if version.at_least(&[3, 7, 5]) => ("ok", "has no known faults as of"),
            () if version.at_least(&[3, 7, 1]) => ("note", "defragmentation; 3.7.5 has the fix"),
            () => return,
        };
        expect(&health, "versions", level, text);
    });
}

#[test]
fn endpoints_of_several_clusters_are_critical() {
    let clusters = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
    let [one, other] = clusters.each_ref().map(Cluster::endpoint_list);
    for endpoints in [format!("{one},{other}"), format!("{other},{one}")] {
        let line = format!("health --sample 0 -o json --endpoints {endpoints}");
        let mixed = run(&clusters[0], &line).expect(6);
        let message = "the endpoints belong to several clusters, and the cluster at http";
        expect(&mixed, "members", "critical", message);
    }
}

#[test]
#[ignore = "full: older etcd"]
fn different_versions_are_a_warning() {
    let (older, newer) = (installed(&[3, 6]), installed(&[3, 7]));
    let cluster = Cluster::start(&older, 1, &[]);
    let peer_url = free_url();
    let line = format!("member add m2 --peer-urls {peer_url} --learner");
    let added = run(&cluster, &line).expect(0);
    let not_started = run(&cluster, "health --sample 0 -o json").expect(6);
    expect(&not_started, "members", "warn", " has not started yet");
    let others = run(&cluster, "endpoint health --cluster").expect(0);
    let left_out = " has not started; skipping it\n";
    assert!(others.stderr_text().ends_with(left_out), "{others}");
    let _newcomer = NewMember::start(&newer, added.stdout_text(), &peer_url);
    let mixed = || run(&cluster, "health --sample 0 -o json");
    wait_for("the new member", || findings(&mixed(), "members").is_empty());
    let reads = findings(&mixed(), "reads");
    assert!(reads.iter().all(|(_, text)| !text.contains("m2")), "{reads:?}");
    let found = findings(&mixed(), "versions");
    let expected = format!("{older} (m1), {newer} (m2)");
    assert!(found[0].1.ends_with(&expected), "{found:?}");
}

#[test]
fn address_at_which_nothing_listens_is_named_on_stderr() {
    let url = free_url();
    let health = offline_line(&format!("health --endpoints {url}")).run().expect(6);
    assert!(health.stderr_text().contains(&format!("{url}: connection refused")), "{health}");
}

#[test]
fn wait_reports_a_wrong_password_at_once_and_keeps_waiting() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    // JSON has no status messages, so only a warning can name the reason.
    let health =
        tool(&cluster, ["health", "--wait", "--fail-on=critical", "--sample=0", "-o", "json"]);
    let mut terminal = Terminal::start(health.env("ETCDTOOL_PASSWORD", "wrong"));
    terminal.wait_for("invalid user ID or password");
    let passwd = tool(&cluster, ["user", "passwd", "root", "--new-password-stdin"]);
    passwd.stdin("wrong").run().expect(0);
    terminal.wait_for("\"verdict\"");
}

#[test]
fn wrong_password_is_reported_once() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    for line in ["health --sample 0", "diagnose"] {
        let refused = run(&cluster, &format!("{line} --user root:wrong")).expect(7);
        let text = refused.stdout_text();
        assert!(text.contains("invalid user ID or password"), "{refused}");
        assert!(text.ends_with(" check the user name and password\n"), "{refused}");
        assert!(!text.contains("refused"), "{refused}");
        assert!(!refused.stderr_text().contains("invalid user ID"), "{refused}");
    }
    let metrics = run(&cluster, "health --sample 0 -o metrics --user root:wrong").expect(7);
    assert!(metrics.stderr_text().contains("invalid user ID"), "{metrics}");
}

#[test]
fn short_help_has_the_line_for_ci() {
    let help = offline_line("health -h").run().expect(0);
    assert!(help.stdout_text().contains("health --members 3 --wait 5m"), "{help}");
}
