//! Both sides of each limit, and `health --threshold`, on changed copies of a saved report. That
//! report is from an earlier release, so it also shows what applies without the newer fields.

use serde_json::{Value, json};

use super::findings;
use crate::support::{Finished, offline, offline_line, repository, words};

const DAY: i64 = 24 * 3600;

/// The measurements of a healthy cluster of three members.
struct Report(Value);

impl Report {
    fn new() -> Self {
        let text = std::fs::read(repository().join("tests/incidents/healthy-3.7.json")).unwrap();
        Self(serde_json::from_slice(&text).unwrap())
    }

    fn now(&self) -> i64 {
        self.0["observation"]["taken"].as_i64().unwrap()
    }

    fn member(&mut self, place: usize) -> &mut Value {
        &mut self.0["observation"]["members"]["value"][place]
    }

    /// Gives the first member a database file of this size, of which 39% are in use.
    fn with_size(size: u64, quota: u64) -> Self {
        let mut report = Self::new();
        let member = report.member(0);
        member["status"]["value"]["db_size"] = json!(size);
        member["status"]["value"]["db_size_in_use"] = json!(size / 100 * 39);
        member["status"]["value"]["db_size_quota"] = json!(quota);
        member["metrics"]["value"]["activity"]["quota"] = Value::Null;
        member["metrics"]["value"]["growth"] = json!(0);
        report
    }

    /// Gives the first member a certificate with these numbers of days.
    fn with_certificate(lifetime: Option<i64>, left: i64) -> Self {
        let mut report = Self::new();
        let end = report.now() + left * DAY;
        report.member(0)["certificate_end"] = json!(end);
        if let Some(lifetime) = lifetime {
            report.member(0)["certificate_start"] = json!(end - lifetime * DAY);
        }
        report
    }

    fn health(&self, flags: &str) -> Finished {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, self.0.to_string()).unwrap();
        let line = ["health", "--exclude=versions", "--from", file.path().to_str().unwrap()];
        offline(line.into_iter().chain(words(flags))).run()
    }

    /// The level of the check's worst finding.
    fn level(&self, check: &str, flags: &str) -> String {
        findings(&self.health(&format!("-o json {flags}")), check).remove(0).0
    }
}

#[test]
fn certificate_is_judged_by_its_lifetime_or_by_the_users_limit() {
    for (lifetime, left, flags, expected) in [
        (Some(7), 2, "", "ok"),
        (Some(7), 1, "", "warn"),
        (Some(365), 10, "", "warn"),
        (None, 29, "", "warn"),
        (Some(365), 10, "--threshold certificates=7d", "ok"),
        (Some(7), 6, "--threshold certificates=7d", "warn"),
        (Some(365), 50, "--threshold certificates=60d", "warn"),
        (Some(365), -1, "--threshold certificates=1h", "critical"),
    ] {
        let level = Report::with_certificate(lifetime, left).level("certificates", flags);
        assert_eq!(level, expected, "{left} of {lifetime:?} days {flags}");
    }
}

#[test]
fn free_pages_are_a_note_only_below_half_of_a_known_quota() {
    for (size, quota, expected) in [
        (300_000_000, 2_000_000_000, "note"),
        (999_000_000, 2_000_000_000, "note"),
        (1_000_000_000, 2_000_000_000, "warn"),
        (300_000_000, 0, "warn"),
    ] {
        assert_eq!(Report::with_size(size, quota).level("fragmentation", ""), expected, "{size}");
    }
}

#[test]
fn note_of_a_sound_cluster_is_on_stderr_in_a_pipe() {
    let report = Report::with_size(300_000_000, 2_000_000_000);
    let note = "could free 61%";
    for flags in ["", "-o plain", "--exit-codes nagios"] {
        let piped = report.health(flags).expect(0);
        assert_eq!(piped.stdout_text(), "healthy\n");
        assert!(piped.stderr_text().starts_with("note: "), "{piped}");
        assert!(piped.stderr_text().contains(note), "{piped}");
    }
    for flags in ["--force-tty", "-o json", "-o table"] {
        let shown = report.health(flags).expect(0);
        assert!(shown.stdout_text().contains(note), "{shown}");
        assert!(!shown.stderr_text().contains(note), "{shown}");
    }

    let warned = Report::with_size(1_200_000_000, 2_000_000_000).health("").expect(6);
    assert!(warned.stdout_text().contains(note), "{warned}");
}

#[test]
fn restarts_excuse_no_change_of_the_leader() {
    // Each member has its age in seconds, and its count, which includes its first leader.
    for (members, expected) in [
        ([(300, 4), (200, 1), (100, 1)], "ok"),
        ([(300, 5), (200, 1), (100, 1)], "warn"),
        ([(302, 5), (301, 5), (300, 5)], "warn"),
    ] {
        let mut report = Report::new();
        let now = report.now();
        for (place, (age, count)) in members.into_iter().enumerate() {
            let metrics = &mut report.member(place)["metrics"]["value"];
            metrics["started"] = json!(now - age);
            metrics["leader_changes"] = json!(count);
        }
        assert_eq!(report.level("leader", ""), expected, "{members:?}");
    }
}

#[test]
fn earlier_report_shows_a_dead_voter_by_its_missing_connections() {
    let mut report = Report::new();
    let connected = report.member(1)["id"].clone();
    report.member(0)["metrics"]["value"]["links"] =
        json!({"connected": [connected], "has_two_samples": true});
    let unreached = json!({"problem": {"kind": "failed", "reason": "not reached from here"}});
    for place in [1, 2] {
        for field in ["status", "read_seconds", "metrics"] {
            report.member(place)[field] = unreached.clone();
        }
        report.member(place)["presence"] = json!("unknown");
    }
    let health = report.health("--exclude members").expect(6);
    assert_eq!(health.stdout_text().matches("is connected to it").count(), 1, "{health}");
}

#[test]
fn distance_of_the_client_is_subtracted_from_a_read() {
    for (distance, read, expected) in [(0.0, 1.2, "warn"), (0.9, 1.2, "ok"), (0.9, 2.0, "warn")] {
        let mut report = Report::new();
        report.member(0)["distance_seconds"] = json!(distance);
        report.member(0)["read_seconds"]["value"] = json!(read);
        super::expect(&report.health("-o json"), "reads", expected, &format!("takes {read}s"));
    }
}

#[test]
fn threshold_moves_the_limits_of_space() {
    for (percent, flags, expected, nagios_code) in [
        (65, "", "ok", 0),
        (65, "--threshold space=60%", "warn", 1),
        (82, "--threshold space=60%", "warn", 1),
        (82, "--threshold space=60%:80%", "critical", 2),
        (88, "--threshold network=1s,space=90%:95%", "ok", 0),
        (88, "--threshold space=90%:95% --threshold network=1s", "ok", 0),
    ] {
        let report = Report::with_size(percent * 1_000_000, 100_000_000);
        assert_eq!(report.level("space", flags), expected, "{percent}% {flags}");
        report.health(&format!("--exit-codes nagios {flags}")).expect(nagios_code);
    }
}

#[test]
fn member_with_the_alarm_corrupt_at_another_revision_casts_no_doubt_on_the_majority() {
    let mut report = Report::new();
    report.member(0)["alarms"] = json!(["CORRUPT"]);
    let voters = [0, 1, 2].map(|place| {
        let member = report.member(place);
        let hash = json!({"revision": if place == 0 { 5 } else { 9 }, "value": 7});
        json!({"id": member["id"], "name": member["name"], "hash": hash})
    });
    report.0["observation"]["hashes"] = json!(voters);
    let (_, message) = findings(&report.health("-o json"), "alarms").remove(0);
    assert!(message.contains("at another revision") && !message.contains("leader"), "{message}");
}

#[test]
fn threshold_moves_the_limit_of_both_measurements_of_the_network() {
    let mut by_metrics = Report::new();
    by_metrics.member(0)["metrics"]["value"]["activity"]["peer_round_trip_p99"] = json!(0.2);
    let mut by_reads = Report::new();
    for place in 0..3 {
        by_reads.member(place)["confirmation_seconds"] = json!(0.2);
    }
    for report in [by_metrics, by_reads] {
        assert_eq!(report.level("network", ""), "warn");
        assert_eq!(report.level("network", "--threshold network=190ms"), "warn");
        report.health("--threshold network=300ms").expect(0);
    }
}

#[test]
fn threshold_moves_the_limit_of_backups_and_needs_them() {
    let mut report = Report::new();
    let unchecked = report.health("--threshold backups=8d").expect(2);
    assert!(unchecked.stderr_text().contains("--backups DIR"), "{unchecked}");
    offline_line("health --threshold backups=8d --endpoints 127.0.0.1:1").run().expect(2);

    let newest = report.now() - 7 * DAY;
    report.0["observation"]["backups"] = json!({"directory": "weekly", "newest": newest});
    assert_eq!(report.level("backups", ""), "warn");
    assert_eq!(report.level("backups", "--threshold backups=6d"), "warn");
    let accepted = report.health("--threshold backups=8d -o json").expect(0);
    super::expect(&accepted, "backups", "ok", "less than 8 days old");
}

#[test]
fn wrong_threshold_is_refused_with_the_four_checks() {
    let health = |limit: &str| {
        offline_line(&format!("health --endpoints 127.0.0.1:1 --threshold {limit}")).run().expect(2)
    };
    for limit in [
        "disk=1s",
        "space",
        "space=60",
        "space=7d",
        "space=0%",
        "space=101%",
        "space=NaN%",
        "space=60%:",
        "certificates=7",
        "network=10%",
        "backups=-1d",
        "network=300m",
        "certificates=300ms",
    ] {
        let refused = health(limit);
        for example in ["space=60%", "certificates=7d", "network=300ms", "backups=8d"] {
            assert!(refused.stderr_text().contains(example), "{refused}");
        }
    }
    for limit in ["space=90%", "space=80%:60%"] {
        let refused = health(limit);
        assert!(refused.stderr_text().contains("above the critical limit"), "{refused}");
    }
    health("space=60% --live");
}
