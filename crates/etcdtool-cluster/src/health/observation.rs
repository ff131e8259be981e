//! The measurements that the checks need. They contain no keys, values or secrets.

use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::time;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Endpoint, Error};
use serde::{Deserialize, Serialize};

use super::metrics::Metrics;
use super::timing::Latency;
use super::work::Work;
use crate::alarms::Alarm;
use crate::corruption::{Corruption, Voter};
use crate::quorum::Quorum;
use crate::{Id, Presence, Survey};

/// A measured value, or the reason why it could not be measured.
pub type Reading<T> = Result<T, Problem>;

/// The state of a cluster at one moment.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Observation {
    /// Unix time in seconds.
    pub taken: i64,
    /// `None` if no member responds.
    #[serde(default)]
    pub cluster_id: Option<Id>,
    /// Time between the two metrics samples; 0 for a single sample.
    pub sample_seconds: f64,
    #[serde(with = "ReadingForm")]
    pub members: Reading<Vec<Member>>,
    /// The endpoint of the gRPC proxy, if one hides the members. `members` then holds only the
    /// member that answered through it.
    #[serde(default)]
    pub proxy: Option<String>,
    /// Whether the server is kine. `members` then holds only kine.
    #[serde(default)]
    pub is_kine: bool,
    /// The given endpoints that belong to another cluster than the one that was checked.
    #[serde(default)]
    pub other_clusters: Vec<String>,
    /// Pairs of endpoints that have the same IDs, but are separate servers. The first one was
    /// checked.
    #[serde(default)]
    pub copies: Vec<[String; 2]>,
    /// Pairs of given endpoints that have the same IDs, and may be one server or two. Empty if
    /// their data was compared.
    #[serde(default)]
    pub undecided: Vec<[String; 2]>,
    /// A warning for each given endpoint that did not return its status and is not covered by a
    /// finding.
    #[serde(skip)]
    pub unanswered: Vec<String>,
    /// If the members could not be listed: the failure at each endpoint, with its address.
    #[serde(skip)]
    pub connection_failures: Vec<String>,
    /// Whether the members could not be listed because TLS or the login failed.
    #[serde(skip)]
    pub is_rejected: bool,
    /// Whether every endpoint has refused the connection or stayed silent.
    #[serde(default)]
    pub is_down: bool,
    /// Whether the members could not be listed because the endpoint's member is defragmenting,
    /// which blocks a login.
    #[serde(default)]
    pub is_blocked_by_defragmentation: bool,
    /// Whether the members could not be listed because the endpoint is a learner.
    #[serde(default)]
    pub is_at_learner: bool,
    /// Alarms of members that were removed, or that belong to the cluster of a restored backup.
    #[serde(default)]
    pub stray_alarms: Vec<Alarm>,
    /// Whether the settings have a client certificate, even if no member has accepted it.
    #[serde(default)]
    pub has_client_certificate: bool,
    /// Unix time at which the client certificate expires.
    pub client_certificate_end: Option<i64>,
    /// Unix time from which the client certificate is valid.
    #[serde(default)]
    pub client_certificate_start: Option<i64>,
    /// The CA certificates and the members' peer certificates.
    #[serde(default)]
    pub certificates: Vec<CertificateEnd>,
    /// The attempts to write, in their order; empty if none was made.
    #[serde(default)]
    pub writes: Vec<WriteAttempt>,
    /// Whether all members have the same data; `None` if that was not requested.
    pub data: Option<Data>,
    /// The voters with their hashes; empty unless they were requested during the alarm CORRUPT.
    #[serde(default)]
    pub hashes: Vec<Voter>,
    /// `None` if no directory with backups was given.
    pub backups: Option<Backups>,
}

/// A member as the cluster lists it, and its own responses.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Member {
    pub id: Id,
    /// Empty if the member has never started.
    pub name: String,
    pub is_learner: bool,
    pub client_urls: Vec<String>,
    #[serde(default)]
    pub peer_urls: Vec<String>,
    #[serde(with = "ReadingForm")]
    pub status: Reading<Status>,
    /// Alarms of this member: `NOSPACE`, `CORRUPT`.
    pub alarms: Vec<AlarmKind>,
    /// Duration of a linearizable read, in seconds.
    #[serde(with = "ReadingForm")]
    pub read_seconds: Reading<f64>,
    #[serde(with = "ReadingForm")]
    pub metrics: Reading<Metrics>,
    /// Unix time at which the server certificate expires.
    pub certificate_end: Option<i64>,
    /// Unix time from which the server certificate is valid.
    #[serde(default)]
    pub certificate_start: Option<i64>,
    /// Whether the server certificate is from `--auto-tls`, and this client has not verified it.
    #[serde(default)]
    pub has_unverified_auto_tls: bool,
    /// The member's median response time minus its fastest one.
    #[serde(default)]
    pub delay_seconds: Option<f64>,
    /// Shortest time that the member needs to have a read confirmed by other members.
    #[serde(default)]
    pub confirmation_seconds: Option<f64>,
    #[serde(default)]
    pub latency: Latency,
    /// Whether the member appears to be up according to another member, if it does not respond
    /// here.
    #[serde(default)]
    pub presence: Presence,
    /// The shortest round trip from the client to any member. It is a part of each timed request.
    #[serde(default)]
    pub distance_seconds: f64,
}

/// One request for the alarms, which passes through raft and the disks, but changes no key.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct WriteAttempt {
    /// The name of the voter that was asked.
    pub member: String,
    /// Why the voter has not confirmed the request; `None` if it has responded.
    pub failure: Option<String>,
}

/// The time at which a certificate expires.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CertificateEnd {
    /// A description such as `the peer certificate of m1`.
    pub name: String,
    /// Unix time.
    #[serde(with = "ReadingForm")]
    pub end: Reading<i64>,
    /// Unix time from which the certificate is valid.
    #[serde(default)]
    pub start: Option<i64>,
    /// Why the other members may refuse a peer certificate.
    #[serde(default)]
    pub flaws: Vec<String>,
    /// Whether there is no peer certificate because the https URL answers without TLS.
    #[serde(default)]
    pub lacks_tls: bool,
}

impl Observation {
    /// An observation of these members, without any further check.
    pub fn new(members: Reading<Vec<Member>>, sample: Duration) -> Self {
        Self {
            taken: time::now(),
            cluster_id: None,
            sample_seconds: sample.as_secs_f64(),
            members,
            proxy: None,
            is_kine: false,
            other_clusters: Vec::new(),
            copies: Vec::new(),
            undecided: Vec::new(),
            unanswered: Vec::new(),
            connection_failures: Vec::new(),
            is_rejected: false,
            is_down: false,
            is_blocked_by_defragmentation: false,
            is_at_learner: false,
            stray_alarms: Vec::new(),
            has_client_certificate: false,
            client_certificate_end: None,
            client_certificate_start: None,
            certificates: Vec::new(),
            writes: Vec::new(),
            data: None,
            hashes: Vec::new(),
            backups: None,
        }
    }

    /// Like `new`, but also includes what the survey found.
    pub fn of(survey: &Survey, members: Vec<Member>, sample: Duration) -> Self {
        let strays = survey.alarms().into_iter().filter(|alarm| !survey.has_member(alarm.member));
        let copies = survey.copies();
        let proxy = survey.behind_proxy.as_ref().map(|it| it.endpoint());
        Self {
            cluster_id: survey.header.map(|it| Id(it.cluster_id)),
            proxy: proxy.map(|it| it.map_or("the endpoint", Endpoint::as_str).to_owned()),
            other_clusters: survey.other_clusters.iter().map(Endpoint::to_string).collect(),
            copies: copies.map(|it| [it.first.to_string(), it.other.to_string()]).collect(),
            unanswered: survey.describe_unanswered().collect(),
            stray_alarms: strays.collect(),
            ..Self::new(Ok(members), sample)
        }
    }

    /// Whether the quorum could not be checked because the cluster has refused the login. Some
    /// versions list their members without a login, and refuse only the reads.
    pub fn is_login_refused(&self) -> bool {
        let is_refusal = |problem: &Problem| problem.kind == ProblemKind::Refused;
        match &self.members {
            Err(problem) => is_refusal(problem),
            Ok(members) => {
                !has_quorum(members)
                    && members.iter().any(|it| it.read_seconds.as_ref().is_err_and(is_refusal))
            }
        }
    }

    /// The CORRUPT alarms, with the hashes that were taken.
    pub fn corruption(&self) -> Corruption {
        let mut named = Vec::new();
        for member in self.members.as_deref().unwrap_or_default() {
            if member.alarms.contains(&AlarmKind::Corrupt) {
                named.push(member.id);
            }
        }
        for alarm in &self.stray_alarms {
            if alarm.kind == AlarmKind::Corrupt {
                named.push(alarm.member);
            }
        }
        Corruption { named, voters: self.hashes.clone() }
    }
}

/// Whether the cluster has a quorum. One successful linearizable read proves it, no matter how many
/// members are reachable from here.
pub fn has_quorum(members: &[Member]) -> bool {
    members.iter().any(|member| member.read_seconds.is_ok())
}

/// Counts the voters that the quorum can rely on.
pub fn count_quorum(members: &[Member]) -> Quorum {
    Quorum::count(members.iter().map(|it| (!it.is_learner, it.is_healthy())))
}

impl Member {
    /// Whether the member responds and is not known to lack a leader, or another member shows that
    /// it is up.
    pub fn is_healthy(&self) -> bool {
        let lacks_leader = self.status.as_ref().is_ok_and(|status| status.leader.is_none());
        self.presence == Presence::Up || (self.is_up() && !lacks_leader)
    }

    /// The part of a request's duration that the cluster has caused, and not the client's distance.
    pub(crate) fn own_time(&self, seconds: f64) -> f64 {
        (seconds - self.distance_seconds).max(0.0)
    }

    /// The name, or the ID of a member without a name.
    pub fn shown_name(&self) -> String {
        if self.name.is_empty() { self.id.to_string() } else { self.name.clone() }
    }

    /// Maximum size of the database file in bytes. Before etcd 3.6 only the metrics have it.
    pub fn quota(&self) -> Option<f64> {
        self.reported_quota().filter(|quota| *quota > 0.0)
    }

    /// Like [`Member::quota`], but negative if the quota is turned off.
    pub(super) fn reported_quota(&self) -> Option<f64> {
        match self.status.as_ref().ok()?.db_size_quota {
            0 => self.metrics.as_ref().ok()?.activity.quota,
            quota => Some(quota as f64),
        }
    }

    /// The member's work during the sample; `None` without two samples of its metrics.
    pub fn work(&self) -> Option<&Work> {
        self.metrics.as_ref().ok()?.work.as_ref()
    }

    /// Whether the settings forbid contacting the member, so that its state is unknown.
    pub fn is_untried(&self) -> bool {
        let is_untried = |problem: &Problem| problem.kind == ProblemKind::Untried;
        self.status.as_ref().is_err_and(is_untried)
    }

    /// Whether the member does not respond here, although it is or may be up.
    pub fn is_unreached(&self) -> bool {
        self.presence != Presence::Down && !self.is_up() && !self.is_untried()
    }

    /// Whether the member responds, even if it rejects the user.
    pub fn is_up(&self) -> bool {
        let is_refusal = |problem: &Problem| problem.kind == ProblemKind::Refused;
        match &self.status {
            Ok(_) => true,
            Err(problem) => is_refusal(problem) || self.read_seconds.is_ok(),
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Status {
    pub version: String,
    pub leader: Option<Id>,
    pub raft_term: u64,
    pub raft_index: u64,
    pub raft_applied_index: u64,
    /// `None` in the reports of earlier releases.
    #[serde(default)]
    pub revision: Option<i64>,
    /// Size of the database file in bytes.
    pub db_size: u64,
    pub db_size_in_use: u64,
    /// The quota in bytes; 0 before etcd 3.6, which does not report it.
    pub db_size_quota: u64,
    /// Target version of a downgrade in progress.
    pub downgrade_target: Option<String>,
}

/// The backups of the cluster in a directory.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Backups {
    pub directory: String,
    /// Unix time of the newest good one.
    pub newest: Option<i64>,
}

/// Whether all members have the same data.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Data {
    Equal,
    Differs,
    /// Not comparable, with the reason.
    Unknown(String),
}

/// Why a value is missing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    pub kind: ProblemKind,
    pub reason: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProblemKind {
    /// The user lacks a permission, or there is no user.
    Refused,
    /// The member has no leader, or a majority does not respond.
    NoQuorum,
    /// The settings forbid contacting the member.
    Untried,
    Failed,
}

impl Problem {
    pub fn failed(reason: impl Into<String>) -> Self {
        Self { kind: ProblemKind::Failed, reason: reason.into() }
    }
}

impl From<&Error> for Problem {
    fn from(error: &Error) -> Self {
        let kind = match error.kind() {
            Kind::Refused => ProblemKind::Refused,
            _ if error.is_untried() => ProblemKind::Untried,
            _ if error.lacks_quorum() => ProblemKind::NoQuorum,
            _ => ProblemKind::Failed,
        };
        Self { kind, reason: error.reason() }
    }
}

/// The JSON form of a [`Reading`]: `{"value": …}` or `{"problem": …}`.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Result")]
enum ReadingForm<T, E> {
    #[serde(rename = "value")]
    Ok(T),
    #[serde(rename = "problem")]
    Err(E),
}
