//! The output of `top`: one document per interval.

use std::collections::BTreeSet;
use std::io::{self, Write};

use etcdtool_client::base::golang::humanize;
use etcdtool_client::base::{printable, time};
use etcdtool_cluster::Presence;
use etcdtool_cluster::health::{
    Finding, Level, Member, Observation, Status, count_quorum, failure_level, fault_tolerance,
    has_quorum, judge, leader,
};
use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use super::elections::Elections;
use crate::output::key_value::Key;
use crate::output::{Id, Output, Table, Text, table};

/// The state and the load of a cluster at the end of an interval.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "TopView")]
pub struct TopOutput {
    /// UTC time, as in `2027-01-31T12:00:00Z`.
    pub time: String,
    /// Cluster ID in hex; null if no member responds.
    pub cluster_id: Option<Id>,
    /// Number of members with a vote.
    pub voters: usize,
    /// Number of voters that respond and have a leader.
    pub healthy_voters: usize,
    /// Number of voters that are not reached from here, and may be up or down.
    pub unchecked_voters: usize,
    /// The name or ID of the leader, as a responding member reports it.
    #[serde(skip)]
    pub leader: Option<String>,
    /// Whether a majority confirms reads.
    pub has_quorum: bool,
    /// Number of healthy voters that may fail without losing the quorum.
    pub fault_tolerance: usize,
    /// Number of elections within the last 15 minutes, but not before the start of the command.
    pub elections: usize,
    /// Number of voters that have restarted in the same period, for the live view.
    #[serde(skip)]
    pub restarted_voters: usize,
    /// The types of all stored alarms, including alarms of members that are not in the cluster.
    pub alarms: Vec<String>,
    /// The members.
    pub members: Vec<MemberLoad>,
    /// What needs attention, for the live view.
    #[serde(skip)]
    pub findings: Vec<Finding>,
    /// Writes by key prefix; null with `--no-writes`.
    pub writes: Option<Writes>,
}

/// The state and the load of a member. Rates and percentiles are those of the interval.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct MemberLoad {
    /// Member ID in hex.
    pub id: Id,
    /// Member name; empty if the member has never started.
    pub name: String,
    /// `leader`, `follower`, `learner`, `down`, or `unknown` if the user may not read the status,
    /// or if the member is not reached from here.
    pub role: &'static str,
    /// Why the member does not return its status; null if it does.
    pub error: Option<String>,
    /// Why the metrics of the member cannot be read; null if they can.
    pub metrics_problem: Option<String>,
    /// Version of the server.
    pub version: Option<String>,
    /// Size of the database file, in bytes.
    pub db_size: Option<u64>,
    /// Size of the part of the database file that is in use, in bytes.
    pub db_size_in_use: Option<u64>,
    /// Maximum size of the database file, in bytes.
    pub db_size_quota: Option<u64>,
    /// Size of the database file in percent of the quota.
    pub quota_used_percent: Option<f64>,
    /// Number of entries in the leader's log that the member has not applied.
    pub raft_lag: Option<u64>,
    /// Duration of a linearizable read through this member.
    pub read_seconds: Option<f64>,
    /// 99th percentile of the duration of a WAL fsync.
    pub wal_fsync_p99_seconds: Option<f64>,
    /// 99th percentile of the duration of a backend commit.
    pub backend_commit_p99_seconds: Option<f64>,
    /// 99th percentile of the round trip to other members, which etcd measures every 30 seconds.
    pub peer_round_trip_p99_seconds: Option<f64>,
    /// Requests per second, without streams.
    pub requests_per_second: Option<f64>,
    /// Requests per second that failed because of the server.
    pub failed_requests_per_second: Option<f64>,
    /// Failed raft proposals per second.
    pub failed_proposals_per_second: Option<f64>,
    /// Whether the failed requests need attention.
    #[serde(skip)]
    pub failures: Level,
    /// Puts and deletions that the member has applied per second, for the live view.
    #[serde(skip)]
    pub writes_per_second: Option<f64>,
    /// Number of watchers.
    pub watchers: Option<u64>,
    /// CPU time of the process per second: 1 is a whole core.
    pub cpu_cores: Option<f64>,
    /// Resident memory of the process, in bytes.
    pub memory_bytes: Option<u64>,
    /// Alarms of this member: `NOSPACE`, `CORRUPT`.
    pub alarms: Vec<String>,
}

/// Writes in the interval, counted by a watch of all keys.
#[derive(Clone, Debug, Default, Serialize, JsonSchema)]
pub struct Writes {
    /// Why the writes are not counted; null if they are.
    pub error: Option<String>,
    /// Keys written or deleted per second.
    pub writes_per_second: f64,
    /// Bytes of their keys and values per second.
    pub bytes_per_second: f64,
    /// The prefixes with the most writes.
    pub prefixes: Vec<PrefixWrites>,
}

/// Writes of the keys with a common prefix that ends with `/`.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct PrefixWrites {
    /// The prefix; empty for keys without a `/`.
    #[serde(flatten, serialize_with = "as_key")]
    #[schemars(flatten, with = "Key<'static>")]
    pub prefix: Vec<u8>,
    /// Keys written or deleted per second.
    pub writes_per_second: f64,
    /// Bytes of their keys and values per second.
    pub bytes_per_second: f64,
}

fn as_key<S: Serializer>(prefix: &Vec<u8>, serializer: S) -> Result<S::Ok, S::Error> {
    Key::from(prefix).serialize(serializer)
}

impl TopOutput {
    pub(super) fn new(seen: &Observation, elections: &Elections, writes: Option<Writes>) -> Self {
        let members = seen.members.as_deref().unwrap_or_default();
        let quorum = count_quorum(members);
        let leader = named_leader(members);
        let alarms: BTreeSet<_> = members
            .iter()
            .flat_map(|member| &member.alarms)
            .chain(seen.stray_alarms.iter().map(|alarm| &alarm.kind))
            .collect();
        Self {
            time: time::date_and_time(seen.taken),
            cluster_id: seen.cluster_id,
            alarms: alarms.into_iter().map(ToString::to_string).collect(),
            voters: quorum.voters,
            healthy_voters: quorum.healthy,
            unchecked_voters: members.iter().filter(|it| is_unchecked_voter(it)).count(),
            leader: leader.map(|it| printable(it.shown_name().as_bytes()).into_owned()),
            has_quorum: has_quorum(members),
            fault_tolerance: fault_tolerance(members),
            elections: elections.count(),
            restarted_voters: elections.restarted_voters(),
            members: members.iter().map(|it| MemberLoad::new(it, seen)).collect(),
            findings: judge(seen),
            writes,
        }
    }

    /// The highest value of all members.
    fn highest(&self, value: impl Fn(&MemberLoad) -> Option<f64>) -> Option<f64> {
        self.members.iter().filter_map(value).max_by(f64::total_cmp)
    }

    fn sum(&self, value: impl Fn(&MemberLoad) -> Option<f64>) -> Option<f64> {
        let values = self.members.iter().filter_map(value);
        values.reduce(|sum, value| sum + value)
    }
}

impl MemberLoad {
    fn new(member: &Member, seen: &Observation) -> Self {
        let all = seen.members.as_deref().unwrap_or_default();
        let status = member.status.as_ref().ok();
        let metrics = member.metrics.as_ref().ok();
        let activity = metrics.map(|it| it.activity).unwrap_or_default();
        let leader = leader(all).map(|(_, status)| status.raft_index);
        let lag = |(last, status): (u64, &Status)| last.saturating_sub(status.raft_applied_index);
        let size = status.map(|status| status.db_size);
        let quota = member.quota();
        let used = size.zip(quota).map(|(size, quota)| size as f64 / quota * 100.0);

        Self {
            id: member.id,
            name: member.name.clone(),
            role: role(member, all),
            error: member.status.as_ref().err().map(|it| it.reason.clone()),
            metrics_problem: member.metrics.as_ref().err().map(|it| it.reason.clone()),
            version: status.map(|status| status.version.clone()),
            db_size: size,
            db_size_in_use: status.map(|status| status.db_size_in_use),
            db_size_quota: quota.map(|quota| quota as u64),
            quota_used_percent: used.map(|used| (used * 10.0).round() / 10.0),
            raft_lag: leader.zip(status).map(lag),
            read_seconds: member.read_seconds.as_ref().ok().copied(),
            wal_fsync_p99_seconds: activity.wal_fsync_p99,
            backend_commit_p99_seconds: activity.backend_commit_p99,
            peer_round_trip_p99_seconds: activity.peer_round_trip_p99,
            requests_per_second: activity.requests_per_second,
            failed_requests_per_second: activity.failed_requests_per_second,
            failed_proposals_per_second: activity.failed_proposals_per_second,
            failures: failure_level(member, &activity, seen.sample_seconds),
            watchers: activity.watchers.map(|watchers| watchers as u64),
            alarms: member.alarms.iter().map(ToString::to_string).collect(),
            ..Self::default()
        }
    }

    /// Name, or the ID of a member without a name.
    pub fn label(&self) -> String {
        match &*self.name {
            "" => self.id.to_string(),
            name => printable(name.as_bytes()).into_owned(),
        }
    }
}

/// The leader that a responding member reports in the latest term.
fn named_leader(members: &[Member]) -> Option<&Member> {
    let statuses = members.iter().filter_map(|it| it.status.as_ref().ok());
    let latest = statuses.filter(|it| it.leader.is_some()).max_by_key(|it| it.raft_term)?;
    members.iter().find(|it| latest.leader == Some(it.id))
}

fn is_unchecked_voter(member: &Member) -> bool {
    !member.is_learner && !member.is_healthy() && member.is_unreached()
}

fn role(member: &Member, all: &[Member]) -> &'static str {
    let leads = named_leader(all).is_some_and(|leader| leader.id == member.id);
    let may_be_up = member.is_up() || member.is_unreached() || member.presence == Presence::Up;
    match &member.status {
        Ok(status) if status.leader == Some(member.id) => "leader",
        Ok(_) if member.is_learner => "learner",
        Ok(_) => "follower",
        Err(_) if may_be_up && leads => "leader",
        Err(_) if may_be_up => "unknown",
        Err(_) => "down",
    }
}

/// A duration with a unit and two digits, for example `1.2ms`.
pub fn latency(seconds: f64) -> String {
    match seconds * 1e3 {
        ms if ms < 9.95 => format!("{ms:.1}ms"),
        ms if ms < 999.5 => format!("{ms:.0}ms"),
        ms => format!("{:.1}s", ms / 1e3),
    }
}

/// A size without a space, for example `1.8GB`.
pub fn size(bytes: f64) -> String {
    humanize::bytes(bytes as i64).replace(' ', "")
}

/// A number per second, or another number, in at most five characters: `0.5`, `1234`, `12k`.
pub fn rate(value: f64) -> String {
    match value {
        _ if value > 0.0 && value < 9.95 && value.fract() != 0.0 => format!("{value:.1}"),
        _ if value < 9999.5 => format!("{value:.0}"),
        _ if value < 999_500.0 => format!("{:.0}k", value / 1e3),
        _ => format!("{:.0}M", value / 1e6),
    }
}

impl Output for TopOutput {
    /// One line, as `key=value` words. Each duration is the highest among the members.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let shown = |value: Option<f64>, format: fn(f64) -> String| {
            value.map_or_else(|| "-".to_owned(), format)
        };
        let writes = self.writes.as_ref().filter(|writes| writes.error.is_none());
        let alarms = self.alarms.join(",");
        writeln!(
            out,
            "{} healthy={}/{} leader={} quota={} lag={} fsync={} commit={} peers={} read={} requests={} errors={} writes={} watchers={} alarms={}",
            self.time,
            self.healthy_voters,
            self.voters,
            self.leader.as_deref().unwrap_or("-"),
            shown(self.highest(|it| it.quota_used_percent), |used| format!("{used}%")),
            shown(self.highest(|it| it.raft_lag.map(|lag| lag as f64)), rate),
            shown(self.highest(|it| it.wal_fsync_p99_seconds), latency),
            shown(self.highest(|it| it.backend_commit_p99_seconds), latency),
            shown(self.highest(|it| it.peer_round_trip_p99_seconds), latency),
            shown(self.highest(|it| it.read_seconds), latency),
            shown(self.sum(|it| it.requests_per_second), rate),
            shown(self.sum(|it| it.failed_requests_per_second), rate),
            shown(writes.map(|writes| writes.writes_per_second), rate),
            shown(self.sum(|it| it.watchers.map(|count| count as f64)), rate),
            if alarms.is_empty() { "-" } else { &alarms },
        )
    }

    fn table(&self) -> Table {
        table!(&self.members, |member| {
            "MEMBER" => member.label(),
            "ROLE" => member.role,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_have_at_most_five_characters() {
        for (seconds, text) in [
            (0.0, "0.0ms"),
            (0.00123, "1.2ms"),
            (0.00996, "10ms"),
            (0.5, "500ms"),
            (0.9996, "1.0s"),
            (8.192, "8.2s"),
        ] {
            assert_eq!(latency(seconds), text);
        }
        for (value, text) in [
            (0.0, "0"),
            (0.5, "0.5"),
            (3.0, "3"),
            (9.96, "10"),
            (1234.5, "1234"),
            (9999.9, "10k"),
            (999_700.0, "1M"),
        ] {
            assert_eq!(rate(value), text);
        }
    }
}
