//! A cluster with TLS and users gets the same results as one without.
//!
//! Three clusters go through the same states side by side. [`TABLE`] has the result that all of
//! them must give, and [`EXCEPTIONS`] the differences that have a reason.

mod cluster;
mod commands;
mod partition;

use std::thread;

use rustix::process::Signal;

use self::Command::{Diagnose, Health, Live, Mirror, Nagios, Put, Ready};
use self::State::{
    Corrupt, CutOff, Defragmenting, EmptyBalancer, Frozen, FrozenAmongOthers, Healthy, NoQuorum,
    Starting, Stopped, StoppedThenStarted,
};
use self::cluster::{Security, TestCluster};
use self::commands::{Command, Outcome, User};
use crate::support::{Member, both, in_parallel, newest_since, signal};

/// The state of a cluster of three. m1 has the fault and is the only endpoint, unless a state says
/// otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Healthy,
    /// The alarm CORRUPT is raised.
    Corrupt,
    Defragmenting,
    Frozen,
    /// m1 is frozen, and all members are endpoints.
    FrozenAmongOthers,
    /// m1 and its peers cannot reach each other, and the peers accept writes.
    CutOff,
    /// Only m1 still runs.
    NoQuorum,
    /// No member runs.
    Stopped,
    /// No member runs, and the endpoint is a TCP balancer.
    EmptyBalancer,
    /// m1 has started alone, so it accepts connections but is silent.
    Starting,
    /// The command waits through `Stopped` and `Starting`, until all members run again.
    StoppedThenStarted,
}

/// The exit code and the verdict of each pair. `User::verdict` explains the verdicts.
#[rustfmt::skip]
const TABLE: &[(State, Command, i32, &str)] = &[
    (Healthy, Ready, 0, "ready"),
    (Healthy, Live, 0, "live"),

    (Corrupt, Put, 1, "failed"),
    (Corrupt, Mirror, 0, "written"),
    (Corrupt, Diagnose, 6, "alarm"),
    (Corrupt, Health, 6, "unhealthy"),
    (Corrupt, Nagios, 2, "unhealthy"),
    (Corrupt, Ready, 6, "not ready"),
    (Corrupt, Live, 0, "live"),

    (Defragmenting, Put, 3, "timed out"),
    (Defragmenting, Mirror, 3, "timed out"),
    (Defragmenting, Diagnose, 6, "defragmentation m1"),
    (Defragmenting, Health, 6, "degraded"),
    (Defragmenting, Nagios, 1, "degraded"),
    (Defragmenting, Ready, 6, "not ready"),
    (Defragmenting, Live, 0, "live"),

    (Frozen, Put, 3, "timed out"),
    (Frozen, Mirror, 3, "timed out"),
    (Frozen, Diagnose, 6, "connection-failed"),
    (Frozen, Health, 6, "unknown"),
    (Frozen, Nagios, 2, "unknown"),
    (Frozen, Ready, 6, "not ready"),
    (Frozen, Live, 6, "not live"),

    (FrozenAmongOthers, Put, 0, "written"),
    (FrozenAmongOthers, Mirror, 0, "written"),
    (FrozenAmongOthers, Diagnose, 6, "member-down m1"),
    (FrozenAmongOthers, Health, 6, "degraded"),

    (CutOff, Put, 3, "timed out"),
    (CutOff, Mirror, 3, "timed out"),
    (CutOff, Diagnose, 6, "link-cut m1"),
    (CutOff, Health, 6, "degraded"),
    (CutOff, Nagios, 1, "degraded"),
    (CutOff, Ready, 6, "not ready"),
    (CutOff, Live, 0, "live"),

    (NoQuorum, Put, 3, "timed out"),
    (NoQuorum, Mirror, 3, "timed out"),
    (NoQuorum, Diagnose, 6, "no-quorum, quorum lost"),
    (NoQuorum, Health, 6, "unhealthy, quorum lost"),
    (NoQuorum, Nagios, 2, "unhealthy, quorum lost"),
    (NoQuorum, Ready, 6, "not ready"),
    (NoQuorum, Live, 0, "live"),

    (Stopped, Diagnose, 6, "connection-failed"),
    (Stopped, Health, 6, "unknown"),
    (Stopped, Nagios, 2, "unknown"),
    (Stopped, Ready, 6, "not ready"),
    (Stopped, Live, 6, "not live"),

    (EmptyBalancer, Put, 3, "timed out"),
    (EmptyBalancer, Mirror, 3, "timed out"),
    (EmptyBalancer, Diagnose, 6, "connection-failed"),
    (EmptyBalancer, Health, 6, "unknown"),
    (EmptyBalancer, Nagios, 2, "unknown"),
    (EmptyBalancer, Ready, 6, "not ready"),

    (Starting, Put, 3, "timed out"),
    (Starting, Mirror, 3, "timed out"),
    (Starting, Diagnose, 6, "connection-failed"),
    (Starting, Health, 6, "unknown"),
    (Starting, Nagios, 2, "unknown"),
    (Starting, Ready, 6, "not ready"),
    (Starting, Live, 0, "live"),

    (StoppedThenStarted, Put, 0, "written"),
    (StoppedThenStarted, Mirror, 0, "written"),
    (StoppedThenStarted, Health, 0, "healthy"),
    (StoppedThenStarted, Nagios, 0, "healthy"),
];

/// Results of one cluster that replace the rows of [`TABLE`].
struct Exception {
    security: Security,
    reason: &'static str,
    rows: &'static [(State, Command, i32, &'static str)],
}

const EXCEPTIONS: &[Exception] = &[
    Exception {
        security: Security::Password,
        reason: "a login needs a leader, so the voters can be neither listed nor counted",
        rows: &[
            (CutOff, Diagnose, 6, "no-quorum"),
            (CutOff, Health, 6, "unhealthy"),
            (CutOff, Nagios, 2, "unhealthy"),
            (NoQuorum, Diagnose, 6, "no-quorum"),
            (NoQuorum, Health, 6, "unhealthy"),
            (NoQuorum, Nagios, 2, "unhealthy"),
        ],
    },
    Exception {
        security: Security::Password,
        reason: "a login waits for the defragmentation, so the other members cannot be listed",
        rows: &[
            (Defragmenting, Diagnose, 6, "defragmentation"),
            (Defragmenting, Health, 6, "unknown"),
            (Defragmenting, Nagios, 3, "unknown"),
        ],
    },
];

#[test]
#[ignore = "slow: three clusters wait for timeouts in each state"]
fn tls_and_a_password_change_no_result() {
    // The table needs `/readyz`, which old releases lack.
    let version = newest_since(&[3, 6]);
    let destination = Member::start(&version, &[]);

    let failures = in_parallel(&Security::ALL, |&security| {
        let cluster = TestCluster::start(security, &version);
        let user = User::new(&cluster, &destination);
        let outcomes = go_through_all_states(cluster, &user);
        assert_eq!(outcomes.len(), TABLE.len(), "a state of the table was not entered");
        Vec::from_iter(outcomes.iter().filter_map(|outcome| describe_failure(security, outcome)))
    });

    let failures = failures.concat();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The order lets each state build on the previous one, which saves elections.
fn go_through_all_states(mut cluster: TestCluster, user: &User<'_>) -> Vec<Outcome> {
    let mut outcomes = run_rows(user, &[Healthy]);

    cluster.raise_corrupt_alarm();
    outcomes.extend(run_rows(user, &[Corrupt]));
    cluster.disarm_alarms();

    cluster.while_defragmenting(|| outcomes.extend(run_rows(user, &[Defragmenting])));

    signal(cluster.members.pid(0), Signal::STOP);
    outcomes.extend(run_rows(user, &[Frozen, FrozenAmongOthers]));
    signal(cluster.members.pid(0), Signal::CONT);

    let partition = cluster.cut_off_m1();
    outcomes.extend(run_rows(user, &[CutOff]));

    cluster.members.kill(1);
    cluster.members.kill(2);
    outcomes.extend(run_rows(user, &[NoQuorum]));

    cluster.members.kill(0);
    drop(partition);
    let restart = || {
        outcomes.extend(run_rows(user, &[Stopped, EmptyBalancer]));
        cluster.start_m1_alone();
        outcomes.extend(run_rows(user, &[Starting]));
        cluster.start_member(1);
        cluster.start_member(2);
    };
    let ((), waited) = both(restart, || run_rows(user, &[StoppedThenStarted]));
    outcomes.extend(waited);
    outcomes
}

/// Runs the commands of these states, all at once, because most of them wait for a timeout.
fn run_rows(user: &User<'_>, states: &[State]) -> Vec<Outcome> {
    thread::scope(|scope| {
        let rows = TABLE.iter().filter(|(state, ..)| states.contains(state));
        let runs = rows.map(|&(state, command, ..)| scope.spawn(move || user.run(state, command)));
        Vec::from_iter(runs).into_iter().map(|run| run.join().unwrap()).collect()
    })
}

/// Describes the outcome if it differs from the table, or from its exception.
fn describe_failure(security: Security, outcome: &Outcome) -> Option<String> {
    let Outcome { state, command, verdict, finished } = outcome;
    let find = |rows: &'static [(State, Command, i32, &str)]| {
        let row = rows.iter().find(|row| row.0 == *state && row.1 == *command)?;
        Some((row.2, row.3))
    };
    let mut exceptions = EXCEPTIONS.iter().filter(|it| it.security == security);
    let (expected, reason) = exceptions
        .find_map(|exception| Some((find(exception.rows)?, exception.reason)))
        .unwrap_or((find(TABLE).unwrap(), "the table"));

    let found = (finished.code, verdict.as_str());
    if found == expected {
        return None;
    }
    let pair = format!("{security:?}, {state:?}, {command:?}");
    Some(format!("{pair}: {found:?} instead of {expected:?} ({reason})\n{finished}"))
}
