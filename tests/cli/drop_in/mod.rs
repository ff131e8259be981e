//! The drop-in against the real etcdctl: tables of command lines that both run on the same state.

mod auth;
mod authority;
mod bbolt;
mod case;
mod checks;
mod compare;
mod endpoints;
mod etcdutl;
mod exceptions;
mod flags;
mod grammar;
mod interactive;
mod leases;
mod locks;
mod log_in;
mod maintenance;
mod members;
mod mirrors;
mod normalize;
mod older_versions;
mod own_flags;
mod protobuf;
mod reads;
mod run;
mod tls;
mod transactions;
mod watches;
mod writes;

use std::cell::Cell;
use std::sync::OnceLock;

use super::support::{
    Cluster, Program, Version, drop_in, etcdctl, folder, in_parallel, newest, newest_since,
    offline, offline_etcdctl, tool_as, versions,
};
use case::Case;
use compare::Target;
use exceptions::EXCEPTIONS;
use interactive::Dialogue;

/// The newest etcd. The drop-in is etcdctl 3.7; `older_versions` knows the differences since 3.5.
fn version() -> Version {
    newest_since(&[3, 5])
}

/// A server with keys for the tables that change nothing.
fn reading() -> &'static Target<'static> {
    static PLACE: OnceLock<Target<'static>> = OnceLock::new();
    PLACE.get_or_init(|| {
        let version: &Version = Box::leak(Box::new(version()));
        // It ends with the test run.
        let cluster = Box::leak(Box::new(Cluster::start(version, 1, &[])));
        let target = Target::new(version, cluster);
        target.seed(&reads::seed());
        target
    })
}

/// Fails if a command line differs without an exception, or if it is equal in spite of one.
fn check(cases: &[Case], differs: impl Fn(&Case) -> Option<String>) {
    report(cases.iter().map(|case| (case, differs(case))));
}

/// As `check`, in parallel for command lines that change nothing. One that differs runs again
/// alone, because short timeouts expire on a busy machine.
fn check_parallel(cases: &[Case], differs: impl Fn(&Case) -> Option<String> + Sync) {
    let differences = cases.iter().zip(in_parallel(cases, &differs));
    report(differences.map(|(case, difference)| (case, difference.and_then(|_| differs(case)))));
}

/// As `check`, for interactive commands.
fn check_dialogues(dialogues: &[Dialogue], theirs: &Target<'_>, ours: &Target<'_>) {
    let difference = |dialogue: &Dialogue| dialogue.difference(theirs, ours);
    report(dialogues.iter().map(|it| (it.case(), difference(it))));
}

fn report<'a>(differences: impl Iterator<Item = (&'a Case, Option<String>)>) {
    let (mut failures, mut all) = (Vec::new(), 0);
    for (case, difference) in differences {
        all += 1;
        match (difference, exceptions::reason(case)) {
            (Some(difference), None) => failures.push(difference),
            // An older version may have been equal.
            (None, Some(reason)) if newest().at_least(&[3, 7]) => {
                let name = case.name();
                failures.push(format!("{name}\n  is equal in spite of its exception: {reason}\n"));
            }
            _ => {}
        }
    }
    let failed = failures.len();
    assert!(failures.is_empty(), "{failed} of {all} lines:\n{}", failures.join("\n"));
}

fn check_reads(cases: &[Case]) {
    let target = reading();
    check_parallel(cases, |case| match older_versions::other_effect(target.version, case) {
        Some(_) => None,
        None => compare::read(target, case),
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn reads_match_etcdctl() {
    check_reads(&reads::cases());
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn command_line_parsing_matches_etcdctl() {
    check_reads(&grammar::cases());
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn make_mirror_errors_match_etcdctl() {
    check_reads(&mirrors::cases());
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn watches_match_etcdctl() {
    check_reads(&watches::cases());
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn endpoint_status_and_health_match_etcdctl() {
    check_reads(&endpoints::cases());
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn log_ins_match_etcdctl() {
    let version = version();
    for arguments in [&[][..], &["--auth"]] {
        let cluster = Cluster::start(&version, 1, arguments);
        // The environment has the user that may grant its lease.
        let target = Target::new(&version, &cluster);
        check_parallel(&log_in::cases(), |case| compare::read(&target, case));
    }
}

#[test]
#[ignore = "full: comparison with etcdctl"]
fn tls_flags_match_etcdctl() {
    let version = version();
    let secured = tls::TlsServer::start(&version);
    let target = Target::new(&version, &secured.server.cluster);
    check(&secured.cases(), |case| compare::read(&target, case));
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn authority_over_unix_sockets_matches_etcdctl() {
    let version = version();
    let folder = folder("authority");
    std::fs::create_dir(folder.join("a")).unwrap();
    let absolute = format!("unix://{}", folder.join("etcd.sock").display());
    for (endpoint, socket) in [
        ("unix:localhost:20010", "localhost:20010"),
        ("unix://a/b:0", "a/b:0"),
        (&absolute, "etcd.sock"),
    ] {
        let line = ["get", "k", "--command-timeout=1s", "--endpoints", endpoint];
        let of = |program| authority::authority(program, &folder, socket);
        let theirs = of(offline_etcdctl(&version, line));
        assert_eq!(of(tool_as("etcdctl", line)), theirs, "{endpoint}");
        assert_eq!(of(offline(line)), theirs, "{endpoint}");
    }
}

/// Without the log lines of etcdctl's client library.
#[test]
#[ignore = "needs: etcd 3.7 or later"]
fn debug_settings_match_etcdctl() {
    // Older versions print fewer settings.
    let version = newest_since(&[3, 7]);
    let cluster = Cluster::start(&version, 1, &[]);
    let shown = |program: Program| {
        let run = program
            .env("ETCDCTL_DIAL_TIMEOUT", "1500ms")
            .env("ETCDCTL_KEEPALIVE_TIME", "70s")
            .env("ETCDCTL_INSECURE_DISCOVERY", "F")
            .env("ETCDCTL_PASSWORD", "se:cret")
            .run()
            .expect(0);
        let lines = run.stderr_text().lines();
        let lines = lines.filter(|line| line.starts_with("ETCDCTL_"));
        lines.map(str::to_owned).collect::<Vec<_>>()
    };
    let line =
        ["get", "a", "--debug", "--hex", "--max-recv-bytes=0x100000", "--command-timeout=90s"];
    let theirs = shown(etcdctl(&version, &cluster, line));
    let ours = shown(drop_in(&cluster, line));
    assert!(theirs.len() > 10, "{theirs:?}");
    // The only difference: the drop-in hides the password.
    let theirs = theirs.join("\n").replace("se:cret", "(hidden)");
    assert_eq!(theirs, ours.join("\n"));
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn hashkv_and_alarms_match_etcdctl() {
    check_reads(&maintenance::reads());
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn check_errors_match_etcdctl() {
    check_reads(&checks::cases());
}

/// Three values of `maintenance::full` exceed it.
const SMALL_QUOTA: &[&str] = &["--etcd-arg=--quota-backend-bytes=1048576"];

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn nospace_alarm_output_matches_etcdctl() {
    let version = version();
    let cluster = Cluster::start(&version, 1, SMALL_QUOTA);
    let target = Target::new(&version, &cluster);
    target.seed(&maintenance::full());
    check_parallel(&maintenance::reads_of_full(), |case| compare::read(&target, case));
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn alarm_disarm_matches_etcdctl() {
    // Without the large values.
    let state = "get --from-key '' -w fields --keys-only";
    check_writes(&maintenance::writes(), SMALL_QUOTA, state);
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn defrag_matches_etcdctl() {
    let version = version();
    let cluster = Cluster::start(&version, 3, &[]);
    let target = Target::new(&version, &cluster);
    check(&maintenance::defragmentations(), |case| compare::read(&target, case));
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn snapshot_save_matches_etcdctl() {
    let target = reading();
    // One at a time: they write the same files.
    check(&maintenance::snapshots(), |case| compare::read(target, case));
    let utl = target.version.program("etcdutl");
    let file = format!("{}/compared.db", compare::folder());
    let saved = |program: Program| {
        program.run().expect(0);
        let status = Program::new(&utl, ["snapshot", "status", &file, "-w", "json"]);
        let status = status.run().expect(0).json();
        std::fs::remove_file(&file).unwrap();
        // The hash and the size depend on internal data of the member.
        ["revision", "totalKey", "version"].map(|field| status[field].clone())
    };
    let line = ["snapshot", "save", &file];
    let theirs = saved(etcdctl(target.version, target.cluster, line));
    assert_eq!(theirs, saved(drop_in(target.cluster, line)));
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn writes_match_etcdctl() {
    check_writes(&writes::cases(), &[], writes::STATE);
}

#[test]
#[ignore = "full: comparison with etcdctl"]
fn leases_match_etcdctl() {
    check_writes(&leases::cases(), &[], writes::STATE);
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn users_and_roles_match_etcdctl() {
    check_writes(&auth::off(), &[], auth::STATE);
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn users_and_roles_with_authentication_match_etcdctl() {
    check_writes(&auth::on(), &["--auth"], auth::STATE);
}

/// Cases between two comparisons of the state. A difference stays visible, since the state includes
/// revisions.
const CASES_PER_STATE: usize = 10;

/// Runs each case with etcdctl on one cluster and with the drop-in on another, and compares the
/// states of the clusters. `playground` has flags for both clusters; `state` is the command line
/// that prints the state.
fn check_writes(cases: &[Case], playground: &[&str], state: &'static str) {
    let version = version();
    let clusters = [(); 2].map(|()| Cluster::start(&version, 1, playground));
    let [theirs, ours] = &clusters;
    let [theirs, ours] = [theirs, ours].map(|cluster| Target::new(&version, cluster));
    let count = Cell::new(0_usize);
    check(cases, |case| {
        count.set(count.get() + 1);
        if older_versions::other_effect(&version, case).is_some() {
            // The state of both stays equal.
            theirs.run(case, true);
            ours.run(case, true);
            return None;
        }
        let is_exception = exceptions::reason(case).is_some();
        let is_due = count.get().is_multiple_of(CASES_PER_STATE) || count.get() == cases.len();
        let difference = compare::write(&theirs, &ours, case).or_else(|| {
            let is_compared = is_exception || is_due;
            let difference = is_compared.then(|| compare::state(&theirs, &ours, state))??;
            let name = case.name();
            Some(format!("state after {name}, or a case before it:\n{difference}"))
        });
        if difference.is_some() && is_exception {
            // Makes the change that the drop-in refused, so that the state is equal again.
            ours.seed(std::slice::from_ref(case));
        }
        difference
    });
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn locks_and_elections_match_etcdctl() {
    let version = version();
    let clusters = [(); 2].map(|()| Cluster::start(&version, 1, &[]));
    let [theirs, ours] = &clusters;
    let [theirs, ours] = [theirs, ours].map(|cluster| Target::new(&version, cluster));
    check(&locks::cases(), |case| compare::claim(&theirs, &ours, case));
}

#[test]
#[ignore = "full: comparison with etcdctl"]
fn member_changes_match_etcdctl() {
    // The differences of 3.5 would change the state for later command lines.
    let version = newest_since(&[3, 6]);
    let clusters = [(); 2].map(|()| Cluster::start(&version, 3, &[]));
    let [theirs, ours] = &clusters;
    let [theirs, ours] = [theirs, ours].map(|cluster| Target::new(&version, cluster));
    let differs = |case: &Case| {
        let difference = members::difference(&theirs, &ours, case);
        if difference.is_some() && exceptions::reason(case).is_some() {
            members::seed(&ours, case);
        }
        difference
    };
    for target in [&theirs, &ours] {
        members::settle(target);
    }
    check(&members::cases(), differs);
    for target in [&theirs, &ours] {
        members::kill_one(target);
    }
    check(&members::cases_with_a_dead_member(), differs);
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn drop_in_has_every_command_and_flag() {
    for version in versions() {
        let missing = flags::unexpected(&version, flags::missing(&version));
        assert!(missing.is_empty(), "missing from etcdctl {version}:\n{}", missing.join("\n"));
    }
}

/// Scripts from the time of etcd's v2 API read it.
#[test]
#[ignore = "needs: etcd 3.7 or later"]
fn version_flag_prints_etcdctls_version() {
    let original = offline_etcdctl(&newest_since(&[3, 7]), ["version"]);
    let original = original.run().expect(0);
    for flag in ["--version", "-V"] {
        let version = tool_as("etcdctl", [flag]).run().expect(0);
        assert_eq!(version.stdout, original.stdout);
    }
}

/// The table decides which lines run the native command.
#[test]
#[ignore = "slow: comparison with etcdctl"]
fn flag_table_matches_etcdctl() {
    let version = newest_since(&[3, 7]);
    let table = include_str!("../../../src/cli/parse/etcdctl_flags.txt").lines();
    let table: Vec<_> = table.filter(|line| !line.starts_with('#')).collect();
    assert_eq!(table, flags::table(&version));
}

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn interactive_commands_match_etcdctl() {
    // The differences of 3.5 would change the state for later command lines.
    let version = newest_since(&[3, 6]);
    let clusters = [(); 2].map(|()| Cluster::start(&version, 1, &[]));
    let [theirs, ours] = &clusters;
    let [theirs, ours] = [theirs, ours].map(|cluster| Target::new(&version, cluster));
    for target in [&theirs, &ours] {
        target.seed(&reads::seed());
    }
    check_dialogues(&interactive::cases(), &theirs, &ours);
    check_dialogues(&auth::typed_cases(), &theirs, &ours);
}

#[test]
fn every_exception_names_a_tested_command_line() {
    let all = [
        reads::cases(),
        grammar::cases(),
        mirrors::cases(),
        watches::cases(),
        endpoints::cases(),
        checks::cases(),
        writes::cases(),
        leases::cases(),
        maintenance::reads(),
        maintenance::reads_of_full(),
        maintenance::snapshots(),
        maintenance::defragmentations(),
        maintenance::writes(),
        locks::cases(),
        auth::off(),
        auth::on(),
        members::cases(),
        members::cases_with_a_dead_member(),
    ];
    let typed = [interactive::cases(), auth::typed_cases()];
    let typed = typed.iter().flatten().map(Dialogue::case);
    let names: Vec<String> = all.iter().flatten().chain(typed).map(Case::name).collect();
    for line in EXCEPTIONS.iter().flat_map(|(_, lines)| *lines) {
        assert!(names.iter().any(|name| name == line), "{line}");
    }
    assert!(names.len() >= 200);
}
