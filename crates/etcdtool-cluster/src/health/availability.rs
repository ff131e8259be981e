//! Quorum, members that are down, and the leader.

use etcdtool_client::base::{Message, Suggestion, counted, message};

use super::check::Check;
use super::findings::{Finding, Level, login_advice, notable, readable};
use super::observation::{Member, Observation, Problem, ProblemKind, count_quorum, has_quorum};
use super::peers::fault_tolerance;
use crate::Presence;
use crate::survey::describe_copy;
use crate::thresholds::{ELECTIONS, READ};

/// The time window, in seconds, that the `ELECTIONS` threshold applies to.
const UNSTABLE_WITHIN: f64 = 15.0 * 60.0;

/// What a missing leader shows if the voters could not be counted, as after a failed login. The
/// other members may still accept writes.
pub(crate) const UNCOUNTED: &str = "the member that responded has no working leader, so either it is cut off or the cluster has lost its quorum";

/// The first step after [`UNCOUNTED`].
pub(crate) fn ask_others() -> Message {
    let status = Suggestion::on_cluster("endpoint status");
    message!(
        "check the other members: run `{}` with all of them in --endpoints to see which are up",
        status
    )
}

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = match &seen.members {
        Ok(members) => members,
        Err(problem) => return vec![unlisted(problem, seen)],
    };

    let mut findings = match &seen.proxy {
        Some(proxy) => through_proxy(proxy, members, seen).into(),
        None => vec![quorum(members, seen)],
    };
    let listed = members.iter().filter(|it| seen.proxy.is_none() || it.is_up());
    findings.extend(listed.filter_map(problem_of));
    if has_quorum(members) {
        findings.extend(notable(members.iter().filter_map(read)));
    }

    if !seen.other_clusters.is_empty() {
        // This is critical, because clients may read from and write to any of the clusters.
        let message = format!(
            "the endpoints belong to several clusters, and the cluster at {} was not checked",
            seen.other_clusters.join(", ")
        );
        findings.push(
            Finding::new(Level::Critical, Check::Members, message)
                .command(Suggestion::on_cluster("ping")),
        );
    }
    findings.extend(seen.copies.iter().map(|[first, other]| {
        Finding::new(Level::Critical, Check::Members, describe_copy(first, other))
            .command(Suggestion::on_cluster("endpoint status"))
    }));
    findings.extend(seen.undecided.iter().map(|[first, other]| {
        let message =
            format!("{first} and {other} have the same IDs, but could not be confirmed to be the same server");
        Finding::new(Level::Note, Check::Members, message)
            .command(Suggestion::on_cluster("health --deep"))
    }));

    findings.push(leader(members).unwrap_or_else(|| stability(members, seen)));
    findings
}

/// Compares the number of voters with the number that the user expects. An unknown number is a
/// finding of the quorum, so that it fails the check even with `--fail-on critical`.
pub(super) fn check_voters(seen: &Observation, expected: usize) -> Option<Finding> {
    // A failure to list the members has its own finding.
    let members = seen.members.as_ref().ok()?;
    if seen.is_kine || seen.proxy.is_some() {
        let server = if seen.is_kine { "kine" } else { "the gRPC proxy" };
        let message = format!("--members cannot be checked, because {server} does not list voters");
        return Some(Finding::new(Level::Unknown, Check::Quorum, message));
    }

    let voters = members.iter().filter(|member| !member.is_learner).count();
    if voters == expected {
        return None;
    }

    let voters = counted(voters, "voter", "voters");
    let message = format!("the cluster has {voters}, but --members expects {expected}");
    Some(
        Finding::new(Level::Critical, Check::Members, message)
            .command(Suggestion::on_cluster("member list")),
    )
}

/// Returns the finding for a cluster whose members could not be listed.
fn unlisted(problem: &Problem, seen: &Observation) -> Finding {
    let reason = &problem.reason;
    let finding = match problem.kind {
        ProblemKind::NoQuorum => {
            Finding::new(Level::Critical, Check::Quorum, format!("{UNCOUNTED}: {reason}"))
                .advice(message!("{}; {}", ask_others(), recovery_advice()))
        }
        _ => {
            let message = format!("the members cannot be listed: {reason}");
            Finding::new(Level::Unknown, Check::Quorum, message)
        }
    };
    // `ping` would only repeat a refusal.
    if problem.kind == ProblemKind::Refused {
        return with_log_in(finding, problem, seen);
    }
    finding.command(Suggestion::on_cluster("ping"))
}

fn recovery_advice() -> Message {
    message!(
        "if the others are permanently lost, rebuild the cluster from a surviving member with `{}`: see `{}`",
        Suggestion::local("member recover"),
        Suggestion::local("help lost-majority")
    )
}

/// Adds the remedy if the cluster has refused the user.
fn with_log_in(finding: Finding, problem: &Problem, seen: &Observation) -> Finding {
    match problem.kind {
        ProblemKind::Refused => finding.advice(login_advice(&problem.reason, seen).into()),
        _ => finding,
    }
}

/// Returns the quorum and member findings when the gRPC proxy hides all members but one.
fn through_proxy(proxy: &str, members: &[Member], seen: &Observation) -> [Finding; 2] {
    let quorum = match members.iter().find_map(|it| it.read_seconds.as_ref().err()) {
        None => Finding::new(Level::Ok, Check::Quorum, "the cluster has a quorum"),
        Some(problem) => {
            let level = match problem.kind {
                ProblemKind::Refused => Level::Unknown,
                _ => Level::Critical,
            };
            let message = format!("a read through the proxy failed: {}", problem.reason);
            with_log_in(Finding::new(level, Check::Quorum, message), problem, seen)
        }
    };
    let message = format!(
        "{proxy} is etcd's gRPC proxy, which hides the members: set --endpoints to their addresses to check them"
    );
    [quorum, Finding::new(Level::Unknown, Check::Members, message)]
}

fn quorum(members: &[Member], seen: &Observation) -> Finding {
    let voters = || members.iter().filter(|member| !member.is_learner);
    let quorum = count_quorum(members);
    let all = quorum.voters;
    let up = voters().filter(|it| it.is_up()).count();
    let needed = quorum.needed();
    let respond = format!(
        "{up} of {} respond{}",
        counted(all, "voter", "voters"),
        if up == 1 { "s" } else { "" }
    );

    if has_quorum(members) {
        let untried = voters().filter(|it| it.is_untried()).count();
        let elsewhere =
            |presence| voters().filter(|it| it.is_unreached() && it.presence == presence).count();
        let up_elsewhere = elsewhere(Presence::Up);
        let unknown = elsewhere(Presence::Unknown);
        let respond = match up_elsewhere {
            0 => respond,
            _ => format!("{respond} here, {} up", counted(up_elsewhere, "other is", "others are")),
        };

        let respond = match voters().filter(|it| it.is_up() && !it.is_healthy()).count() {
            0 => respond,
            count => format!("{respond}, {} no leader", counted(count, "has", "have")),
        };

        let message = if untried > 0 {
            format!("{respond}, and {untried} could not be checked")
        } else if all == 2 {
            format!("{respond}, but the cluster cannot tolerate a failure: add a third member")
        } else if unknown == 0 && quorum.holds() {
            let failures = counted(fault_tolerance(members), "more failure", "more failures");
            format!("{respond}; the cluster can tolerate {failures}")
        } else {
            format!("{respond}, and the cluster has a quorum")
        };
        let lacks_voter = quorum.healthy + unknown < all || untried > 0;
        let level = if lacks_voter || all == 2 { Level::Warn } else { Level::Ok };
        return Finding::new(level, Check::Quorum, message);
    }

    let problems = members
        .iter()
        .filter(|member| member.is_up())
        .find_map(|member| member.read_seconds.as_ref().err());
    match problems {
        Some(problem) if problem.kind == ProblemKind::Refused => {
            let message = format!("a read was refused: {}", problem.reason);
            with_log_in(Finding::new(Level::Unknown, Check::Quorum, message), problem, seen)
        }
        Some(problem) if up >= needed => {
            let reason = &problem.reason;
            let message =
                format!("{respond}, but the cluster is not completing requests: {reason}");
            Finding::new(Level::Critical, Check::Quorum, message)
        }
        _ => {
            let message = format!("the cluster has no quorum: {respond}, but it needs {needed}");
            Finding::new(Level::Critical, Check::Quorum, message).advice(recovery_advice())
        }
    }
    .command(Suggestion::on_cluster("endpoint status --cluster"))
}

/// Whether the member serves reads, and how fast.
fn read(member: &Member) -> Option<(f64, Finding)> {
    let is_refusal = |problem: &Problem| problem.kind == ProblemKind::Refused;
    let (seconds, level, message) = match &member.read_seconds {
        Ok(seconds) => {
            let message = format!("takes {} to serve a read", readable(*seconds));
            (*seconds, READ.severity(member.own_time(*seconds)).into(), message)
        }
        // Learners never serve linearizable reads.
        Err(problem) if is_refusal(problem) || !member.is_up() || member.is_learner => return None,
        Err(problem) => {
            let message = format!("is not serving reads: {}", problem.reason);
            (f64::INFINITY, Level::Warn, message)
        }
    };
    let finding = Finding::of(member, level, Check::Reads, message);
    Some((seconds, finding.command(Suggestion::on_cluster("diagnose"))))
}

fn problem_of(member: &Member) -> Option<Finding> {
    let finding = |message: &str| Finding::of(member, Level::Warn, Check::Members, message);
    if member.name.is_empty() && !member.is_up() {
        return Some(finding("has not started yet").command(Suggestion::on_cluster("member list")));
    }

    match &member.status {
        Ok(status) if status.leader.is_none() => {
            Some(finding("has no leader").command(Suggestion::on_cluster("diagnose")))
        }
        Ok(_) => None,
        Err(problem) if member.is_untried() => Some(
            finding(&format!("was not contacted: {}", problem.reason))
                .command(Suggestion::on_cluster("ping --cluster")),
        ),
        Err(problem) if member.is_unreached() => {
            let state = match member.presence {
                Presence::Up => "is up, but was not checked",
                _ => "was not checked",
            };
            let message = format!("{state}: {}", problem.reason);
            Some(Finding::of(member, Level::Unknown, Check::Members, message))
        }
        Err(problem) if !member.is_up() => {
            let finding = finding(&format!("is not responding: {}", problem.reason));
            Some(finding.command(Suggestion::on_cluster("diagnose")))
        }
        Err(problem) => {
            let message =
                format!("did not return its status, which most checks need: {}", problem.reason);
            Some(Finding::of(member, Level::Unknown, Check::Status, message))
        }
    }
}

/// The finding if there is no leader, or none is known.
fn leader(members: &[Member]) -> Option<Finding> {
    let statuses = || members.iter().filter_map(|it| it.status.as_ref().ok());
    if statuses().next().is_none() {
        let message = "the leader is unknown, because no member returned its status";
        Some(Finding::new(Level::Unknown, Check::Leader, message))
    } else if statuses().all(|status| status.leader.is_none()) {
        let finding = Finding::new(Level::Critical, Check::Leader, "the cluster has no leader");
        Some(finding.command(Suggestion::on_cluster("endpoint status --cluster")))
    } else {
        None
    }
}

/// How often the leader has changed, as reported by the member with the most changes.
fn stability(members: &[Member], seen: &Observation) -> Finding {
    let metrics = || members.iter().filter_map(|it| it.metrics.as_ref().ok());
    let recent = metrics().filter_map(|it| it.recent_leader_changes).fold(0.0, f64::max);
    if recent > 0.0 {
        let changes = counted(recent as u64, "leader change", "leader changes");
        let within = seen.sample_seconds;
        let message = format!("{changes} within {within:.0} s");
        return Finding::new(Level::Warn, Check::Leader, message)
            .command(Suggestion::on_cluster("endpoint status --cluster"));
    }

    // Metrics have no timestamps, so the rate is known only for a recently started process.
    let young = members
        .iter()
        .filter_map(changes_since_start)
        .filter(|(_, started)| seen.taken as f64 - started < UNSTABLE_WITHIN);
    let most = young.max_by(|one, other| one.0.total_cmp(&other.0));
    if let Some((changes, started)) = most
        && changes >= too_many_changes(members)
    {
        let message = counted(changes as u64, "leader change", "leader changes");
        let finding = Finding::new(Level::Warn, Check::Leader, message).since(Some(started as i64));
        return finding.command(Suggestion::on_cluster("endpoint status --cluster"));
    }

    let leader = super::replication::leader(members);
    let message = match leader {
        Some((member, status)) => {
            format!("{} is the leader in term {}", member.shown_name(), status.raft_term)
        }
        None => "the leader is not among the responding members".to_owned(),
    };
    Finding::new(Level::Ok, Check::Leader, message)
}

/// The changes that a member has seen after its first leader, and the Unix time of its start.
fn changes_since_start(member: &Member) -> Option<(f64, f64)> {
    let metrics = member.metrics.as_ref().ok()?;
    Some((metrics.leader_changes? - 1.0, metrics.started?))
}

/// The number of changes from which the leader is unstable. A rolling restart stays below it,
/// because each voter hands over at most once. Restarts excuse no change, because a leader that
/// crashes restarts, too.
fn too_many_changes(members: &[Member]) -> f64 {
    ELECTIONS.warning.max(count_quorum(members).voters as f64 + 1.0)
}
