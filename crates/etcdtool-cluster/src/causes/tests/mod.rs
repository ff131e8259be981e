//! The rules on recordings of real incidents, in `tests/incidents/`. The tests in
//! `tests/cli/maintenance/diagnose/` make them.

mod journals;
mod notes;
mod remedies;

use std::collections::BTreeSet;
use std::fs::File;
use std::path::{Path, PathBuf};

use etcd_files::Mismatch;
use etcdtool_client::base::time;

use super::{Cause, Diagnosis, RemedyAction, Sources};
use crate::health::{self, Observation};
use crate::logs::LogOutput;
use crate::member_files::{Disk, MemberFiles, State, WriteVerdict};

/// A running cluster: its recording, all its causes as `ID MEMBER`, and the start of the first step
/// of the remedy.
#[rustfmt::skip]
const LIVE: &[(&str, &[&str], &str)] = &[
    ("member-down",               &["member-down m3"],       "start m3"),
    ("no-quorum",                 &["no-quorum"],            "start the members that are down"),
    ("alarm",                     &["alarm m1"],             "space reclaim"),
    ("defragmentation",           &["defragmentation m3"],   "wait until"),
    ("compaction",                &["compaction m1"],        "wait until"),
    ("disk-hangs",                &["disk-hangs m3"],        "stop m3"),
    ("disk-stalled",              &["disk-stalled m3"],      "find out what"),
    ("disk-slow-leader",          &["disk-slow m1"],         "move-leader"),
    ("disk-slow-follower",        &["disk-slow m3"],         "send clients to the other members"),
    ("disk-slow-under-load",      &["disk-slow m1"],         "move-leader"),
    ("disk-slow-with-tls",        &["disk-slow m2"],         ""),
    ("cpu-leader",                &["cpu-shortage m1"],      "move-leader"),
    ("cpu-follower",              &["cpu-shortage m3"],      "send clients to the other members"),
    ("link-cut",                  &["link-cut m3"],          "move-leader m2"),
    ("peer-port-blocked",         &["peer-port-blocked m3"], "allow connections"),
    ("peer-link-missing",         &["peer-link-missing m3"], "make m3 listen"),
    ("peer-delay-leader",         &["peer-delay m1"],        "move-leader"),
    ("peer-delay-follower",       &["peer-delay m3"],        "send clients to the other members"),
    ("peer-loss-leader",          &["peer-loss m1"],         "move-leader"),
    ("peer-loss-follower",        &["peer-loss m3"],         "send clients to the other members"),
    ("clock-drift",               &["clock-drift m3"],       "synchronise"),
    ("login-storm",               &["login-storm m2"],       "throttle"),
    ("many-watchers",             &["many-watchers m2"],     "throttle"),
    ("large-ranges",              &["large-ranges m2"],      "measure again"),
    ("lease-flood",               &["lease-flood m1"],       "throttle"),
    ("write-flood",               &["write-flood m2"],       "throttle"),
    ("slow-watcher",              &["slow-watcher m2"],      "find out why"),
    ("dead-member-and-slow-disk", &["member-down m3", "disk-slow m1"], "start m3"),
    ("three-faults",              &["disk-slow m2", "cpu-shortage m3", "peer-delay m5"], "send clients"),
];

/// A start of m3: its recording, the cause in its log alone, and the cause with the cluster.
#[rustfmt::skip]
const STARTS: &[(&str, &str, &str)] = &[
    ("unknown-flag",            "unknown-flag",          "unknown-flag"),
    ("port-in-use",             "port-in-use",           "port-in-use"),
    ("wrong-permissions",       "wrong-permissions",     "wrong-permissions"),
    ("data-of-newer-version",   "data-of-newer-version", "data-of-newer-version"),
    ("join-wrong-list",         "join-wrong-list",       "join-wrong-list"),
    ("disk-full",               "disk-full",             "disk-full"),
    ("member-removed",          "member-removed",        "member-removed"),
    ("added-with-old-data",     "member-removed",        "added-with-old-data"),
    ("cluster-id-mismatch",     "cluster-id-mismatch",   "cluster-id-mismatch"),
    ("wal-corrupt",             "wal-corrupt",           "wal-corrupt"),
    ("db-corrupt",              "db-corrupt",            "db-corrupt"),
    ("snap-missing",            "snap-missing",          "snap-missing"),
    ("db-old",                  "db-old",                "db-old"),
    ("db-missing",              "db-old",                "db-old"),
    ("wal-missing",             "data-wiped",            "data-wiped"),
    ("data-wiped",              "data-wiped",            "data-wiped"),
    ("data-wiped-existing",     "data-wiped",            "data-wiped"),
    ("data-rolled-back",        "data-rolled-back",      "data-rolled-back"),
    ("fatal-error",             "fatal-error",           "fatal-error"),
    ("peer-cert-expired",       "peer-cert-expired",     "peer-cert-expired"),
    ("peer-cert-wrong-address", "peer-cert-refused",     "peer-cert-refused"),
    ("peer-url-changed",        "peer-url-changed",      "peer-url-changed"),
    ("alone",                   "alone",                 "alone"),
];

fn path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/incidents").join(file)
}

fn observation(incident: &str) -> Observation {
    health::load(&path(&format!("{incident}.json"))).unwrap()
}

/// Only a recent observation shows a quorum.
fn as_of_now(incident: &str) -> Observation {
    Observation { taken: time::now(), ..observation(incident) }
}

fn of_start(incident: &str, seen: Option<&Observation>, files: Option<&MemberFiles>) -> Diagnosis {
    let log = File::open(path(&format!("{incident}.log"))).unwrap();
    let logs = &[LogOutput::read("m3.log", log)];
    let mut diagnosis = seen.map(Diagnosis::of).unwrap_or_default();
    diagnosis.add(Sources { seen, logs, files, now: time::now() });
    diagnosis
}

fn names(diagnosis: &Diagnosis) -> Vec<String> {
    let name = |cause: &Cause| match &cause.member {
        Some(member) => format!("{} {member}", cause.id),
        None => cause.id.to_owned(),
    };
    diagnosis.causes.iter().map(name).collect()
}

fn text(step: &RemedyAction) -> String {
    match step {
        RemedyAction::Tool(command) | RemedyAction::Unchecked(command) => {
            command.quoted_arguments()
        }
        RemedyAction::Shell(command) => command.clone(),
        RemedyAction::Advice(advice) => advice.without_flags().to_owned(),
    }
}

fn gives_up_data(diagnosis: &Diagnosis) -> bool {
    let mut steps = diagnosis.causes.iter().flat_map(|it| &it.now).map(text);
    steps.any(|step| ["mv ", "aside", "member replace"].iter().any(|it| step.contains(it)))
}

#[test]
fn incidents_of_a_running_cluster_have_their_causes_and_no_others() {
    for (incident, causes, remedy) in LIVE {
        let found = Diagnosis::of(&observation(incident));
        assert_eq!(names(&found), *causes, "{incident}: {found:#?}");
        let step = text(&found.causes[0].now[0]);
        assert!(step.starts_with(remedy), "{incident}: {step}");
    }
}

/// The majority needs m3, which runs for 10 of 200 ms. Whether a read through m4 meets that moment
/// is chance.
#[test]
fn good_link_is_not_blamed_for_a_slow_majority() {
    for (confirmation, late_reads) in [(0.111, 0), (0.002, 3)] {
        let mut seen = observation("three-faults");
        for member in seen.members.as_mut().unwrap() {
            if member.shown_name() == "m4" {
                member.confirmation_seconds = Some(confirmation);
                member.latency.late_reads = late_reads;
            }
            member.latency.fastest_read = member.confirmation_seconds;
        }
        let expected = ["disk-slow m2", "cpu-shortage m3", "peer-delay m5"];
        assert_eq!(names(&Diagnosis::of(&seen)), expected);
    }
}

#[test]
fn each_rule_for_a_running_cluster_has_a_recording() {
    let causes = LIVE.iter().flat_map(|(_, causes, _)| *causes);
    let recorded = BTreeSet::from_iter(causes.filter_map(|it| it.split(' ').next()));
    for id in super::live::ids() {
        assert!(recorded.contains(id), "{id}");
    }
}

#[test]
fn leader_is_not_moved_if_all_disks_are_slow() {
    let found = Diagnosis::of(&observation("disk-slow-all"));
    assert_eq!(names(&found), ["disk-slow m1", "disk-slow m2", "disk-slow m3"]);
    assert!(found.causes.iter().all(|it| it.now.is_empty()), "{found:#?}");
}

#[test]
fn healthy_clusters_have_no_cause_and_no_essential_gap() {
    for state in ["idle", "3.4", "3.5", "3.6", "3.7"] {
        let found = Diagnosis::of(&observation(&format!("healthy-{state}")));
        let has_gap = found.gaps.iter().any(|it| it.is_essential);
        assert!(found.causes.is_empty() && !has_gap, "{state}: {found:#?}");
    }
}

#[test]
fn failed_starts_have_their_causes_and_no_others() {
    for (incident, in_log, with_cluster) in STARTS {
        let alone = of_start(incident, None, None);
        let ids = Vec::from_iter(alone.causes.iter().map(|it| it.id));
        assert_eq!(ids, [*in_log], "{incident}: {alone:#?}");
        let found = of_start(incident, Some(&as_of_now(incident)), None);
        let expected = [format!("{with_cluster} m3")];
        assert_eq!(names(&found), expected, "{incident}: {found:#?}");
    }
}

/// bbolt reads the pages in one thread and reports their damage in another. The first one can crash
/// before the report.
#[test]
fn crash_in_a_damaged_database_is_named_without_the_report_of_bbolt() {
    let found = of_start("db-crash", None, None);
    let ids = Vec::from_iter(found.causes.iter().map(|it| it.id));
    assert_eq!(ids, ["db-corrupt"], "{found:#?}");
}

#[test]
fn repaired_log_is_a_cause_only_without_the_cluster() {
    assert_eq!(names(&of_start("wal-torn", None, None)), ["wal-torn m3"]);
    let found = of_start("wal-torn", Some(&as_of_now("wal-torn")), None);
    assert!(found.causes.is_empty(), "{found:#?}");
}

#[test]
fn files_decide_between_causes_with_the_same_log() {
    for (incident, applied_index, state) in [
        ("db-missing", 0, State::Mismatch(Mismatch::DatabaseBehind(21))),
        ("db-old", 7, State::Mismatch(Mismatch::DatabaseBehind(21))),
        ("wal-missing", 30, State::NoWalFiles),
        ("data-wiped", 0, State::NoWalDir),
    ] {
        let files = MemberFiles {
            data_dir: "/var/lib/etcd/m3".into(),
            wal_dir: None,
            ids: None,
            members: Vec::new(),
            applied_index,
            state,
            disk: Disk::default(),
            alarms: Vec::new(),
            write_verdict: WriteVerdict::default(),
            stray_path: None,
        };
        let found = of_start(incident, Some(&as_of_now(incident)), Some(&files));
        assert_eq!(names(&found), [format!("{incident} m3")], "{found:#?}");
    }
}

#[test]
fn log_without_files_gives_up_no_data() {
    for (incident, ..) in STARTS {
        let stale = Observation { taken: time::now() - 3600, ..observation(incident) };
        for seen in [None, Some(&stale)] {
            let found = of_start(incident, seen, None);
            assert!(!gives_up_data(&found), "{incident}: {found:#?}");
        }
    }
    let found = of_start("wal-corrupt", Some(&as_of_now("wal-corrupt")), None);
    assert!(!gives_up_data(&found), "{found:#?}");
}
