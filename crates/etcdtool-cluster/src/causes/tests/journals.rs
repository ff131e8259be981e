//! Logs as people collect them: joined in any order, and from the journal of any unit.

use super::{Diagnosis, LogOutput, Sources, observation, time};

const RUNNING: [(&str, &str); 3] = [
    ("info", "Running: "),
    ("info", "starting an etcd server"),
    ("info", "ready to serve client requests"),
];
const FAILED: [(&str, &str); 2] = [("info", "Running: "), ("fatal", "walpb: crc mismatch")];

/// Lines of etcd, ten seconds apart, from this minute on.
fn lines(minute: u32, messages: &[(&str, &str)]) -> String {
    let line = |(second, (level, message)): (u32, &(&str, &str))| {
        let time = format!("2026-01-31T12:{minute:02}:{second}0Z");
        format!(
            r#"{{"level":"{level}","ts":"{time}","caller":"etcdmain/etcd.go:1","msg":"{message}","name":"m1"}}"#
        ) + "\n"
    };
    (0..).zip(messages).map(line).collect()
}

pub(super) fn diagnose(log: &str) -> Diagnosis {
    let mut log = LogOutput::read("log", log.as_bytes());
    log.use_failed_start();
    let mut diagnosis = Diagnosis::default();
    diagnosis.add(Sources { seen: None, logs: &[log], files: None, now: time::now() });
    diagnosis
}

/// The first cause, or else the result.
fn result(log: &str) -> &'static str {
    let diagnosis = diagnose(log);
    match diagnosis.causes.first() {
        Some(cause) => cause.id,
        None if diagnosis.gaps.iter().any(|gap| gap.is_essential) => "unknown",
        None => "nothing",
    }
}

#[test]
fn newest_start_counts_in_any_order_of_files() {
    let orders = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];
    for (newest, expected) in [(&FAILED[..], "wal-corrupt"), (&RUNNING[..], "nothing")] {
        for older in [&FAILED[..], &RUNNING[..]] {
            let files = [lines(1, older), lines(20, older), lines(40, newest)];
            for order in orders {
                let log = order.map(|place| files[place].as_str()).concat();
                // A clock that was set back before the last start gives the same lines.
                let is_in_doubt = expected == "nothing" && older == FAILED && order[2] != 2;
                let expected = if is_in_doubt { "unknown" } else { expected };
                assert_eq!(result(&log), expected, "{order:?} {log}");
            }
        }
    }
}

#[test]
fn recorded_failures_are_never_hidden_by_the_order_of_lines() {
    for (incident, cause, _) in super::STARTS {
        let log = std::fs::read_to_string(super::path(&format!("{incident}.log"))).unwrap();
        let lines = Vec::from_iter(log.split_inclusive('\n'));
        let reversed = String::from_iter(lines.iter().rev().copied());
        assert_ne!(result(&reversed), "nothing", "{incident}");
        let older = self::lines(1, &RUNNING[..1]);
        if *cause != "unknown-flag" {
            assert_eq!(result(&(log + &older)), *cause, "{incident}");
        }
    }
}

#[test]
fn log_that_is_too_long_to_sort_has_no_good_result() {
    let padding = format!("ignored file {}", "x".repeat(200_000));
    let warnings = lines(30, &[("warn", &padding)]).repeat(170);
    let log = lines(20, &RUNNING) + &warnings + &lines(1, &RUNNING);
    assert_eq!(result(&log), "unknown");
}

#[test]
fn failure_after_the_clock_was_set_back_counts() {
    let later = lines(30, &[("warn", "ignored file")]);
    let log = lines(1, &RUNNING) + &later + &lines(20, &FAILED);
    assert_eq!(result(&log), "wal-corrupt");
}

/// The journal of a program that runs, with further lines.
fn journal(program: &str, further: &[String]) -> String {
    let lines = lines(1, &RUNNING);
    let own = lines.lines().map(|line| format!("{program}[700]: {line}"));
    let all = own.chain(further.iter().cloned());
    all.map(|it| format!("Jan 31 12:01:00 host {it}\n")).collect()
}

#[test]
fn kill_counts_for_the_unit_that_runs_etcd() {
    let killed = |unit| format!("systemd[1]: {unit}.service: Failed with result 'oom-kill'.");
    for (unit, program, expected) in [
        ("etcd", "etcd", "out-of-memory"),
        ("snap.etcd.etcd", "etcd", "out-of-memory"),
        ("devstack@etcd", "etcd", "out-of-memory"),
        ("k3s", "k3s", "out-of-memory"),
        ("store", "store", "out-of-memory"),
        ("store", "etcd", "unknown"),
        ("etcd-events", "etcd", "out-of-memory"),
        ("etcd3", "etcd", "out-of-memory"),
        ("etcd@agent", "etcd", "out-of-memory"),
        ("etcd-backup", "etcd", "nothing"),
    ] {
        assert_eq!(result(&journal(program, &[killed(unit)])), expected, "{unit}");
    }
    let failed =
        "systemd[1]: etcd-sync.service: Main process exited, code=exited, status=1/FAILURE";
    assert_eq!(result(&journal("etcd", &[failed.to_owned()])), "unknown");
    for (report, expected) in [
        ("Main process exited, code=exited, status=137/n/a", "killed"),
        ("Failed with result 'watchdog'.", "unknown"),
    ] {
        let report = format!("systemd[1]: etcd.service: {report}");
        assert_eq!(result(&journal("etcd", &[report])), expected);
    }
    let of_nginx = ["nginx[9]: started".to_owned(), killed("nginx")];
    assert_eq!(result(&journal("etcd", &of_nginx)), "nothing");
}

#[test]
fn messages_without_a_reason_get_the_remedy_of_their_step() {
    let listing =
        "2026-01-31 12:00:00.000000 C | etcdmain: error listing data dir: /var/lib/etcd\n";
    assert_eq!(result(listing), "wrong-permissions");
    let error = "failed to verify flags: json: cannot unmarshal string into Go value of type embed.configYAML";
    let diagnosis = diagnose(&lines(1, &[("warn", error)]));
    assert!(super::text(&diagnosis.causes[0].now[0]).contains("as YAML"));
}

#[test]
fn findings_of_health_are_named_once() {
    let further = |seen: &super::Observation| {
        let findings = Diagnosis::of(seen).further_findings().into_iter();
        Vec::from_iter(findings.map(|it| it.check.name()))
    };
    let mut seen = observation("member-down");
    let before = further(&seen);
    assert!(!before.contains(&"members") && !before.contains(&"quorum"), "{before:?}");
    seen.other_clusters.push("127.0.0.1:1".to_owned());
    assert!(further(&seen).contains(&"members"));
}
