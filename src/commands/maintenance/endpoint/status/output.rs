//! The output of `endpoint status`.

use std::io::{self, Write};

use etcd_client::proto::PbStatusResponse;
use etcdtool_client::Error;
use etcdtool_client::base::golang::humanize;
use etcdtool_cluster::alarms::{Alarm, alarms, is_alarm};
use etcdtool_cluster::naming::Names;
use etcdtool_cluster::thresholds::QUOTA_USED_PERCENT;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::shared::names;
use crate::output::etcdctl::{self, fields, json};
use crate::output::{Auto, Cell, Id, Lines, Output, Table, Text, Tone, View, table};
use crate::settings::options::WriteOut;

#[derive(Debug)]
pub struct EndpointStatusOutput {
    /// The endpoints, as on the command line, and their responses.
    pub endpoints: Vec<(String, Result<PbStatusResponse, Error>)>,
    pub names: Names,
}

impl EndpointStatusOutput {
    /// The endpoints that responded.
    fn answered(&self) -> impl Iterator<Item = (&str, &PbStatusResponse)> {
        self.endpoints
            .iter()
            .filter_map(|(endpoint, status)| Some((endpoint.as_str(), status.as_ref().ok()?)))
    }

    /// The status of the cluster's leader. If two members claim to lead, the one with the later
    /// term wins.
    fn leader_of(&self, cluster: u64) -> Option<&PbStatusResponse> {
        let statuses = self.answered().map(|(_, status)| status);
        let leaders = statuses.filter(|status| {
            let header = status.header.unwrap_or_default();
            header.cluster_id == cluster && is_leader(status)
        });
        leaders.max_by_key(|status| status.raft_term)
    }
}

/// The output of `endpoint status`. With jsonl each endpoint is a line.
#[derive(Serialize, JsonSchema)]
pub struct EndpointStatusDocument<'a> {
    /// Whether each endpoint has responded.
    ok: bool,
    /// The endpoints, in the order of the command line.
    endpoints: Vec<StatusView<'a>>,
}

/// The status of an endpoint.
#[derive(Serialize, JsonSchema)]
struct StatusView<'a> {
    /// Endpoint, as on the command line.
    endpoint: &'a str,
    /// Member name; null if it is not known.
    name: Option<&'a str>,
    /// Whether the endpoint has responded.
    ok: bool,
    /// Why the endpoint did not respond; null if it did.
    error: Option<String>,
    /// The member's status; null if it did not respond.
    status: Option<MemberStatus<'a>>,
}

/// The status of a member.
#[derive(Serialize, JsonSchema)]
struct MemberStatus<'a> {
    /// Cluster ID in hex.
    cluster_id: String,
    /// Member ID in hex.
    member_id: String,
    /// Version of the server.
    version: &'a str,
    /// Version of the storage format; empty before etcd 3.6.
    storage_version: &'a str,
    /// Size of the database file, in bytes.
    db_size: i64,
    /// Size of the part in use, in bytes.
    db_size_in_use: i64,
    /// Maximum size of the database file, in bytes; 0 before etcd 3.6.
    db_size_quota: i64,
    /// Size of the database file in percent of the quota; null before etcd 3.6.
    quota_used_percent: Option<f64>,
    /// Whether the member is the leader.
    is_leader: bool,
    /// Member ID of the leader, in hex; null if the member has no leader.
    leader: Option<String>,
    /// Whether the member is a learner, which has no vote.
    is_learner: bool,
    /// Revision of the store.
    revision: i64,
    /// Raft term.
    raft_term: u64,
    /// Index of the last raft log entry.
    raft_index: u64,
    /// Index of the last applied raft log entry.
    raft_applied_index: u64,
    /// Number of entries in the leader's log that the member has not applied; null if the leader
    /// did not respond.
    raft_lag: Option<u64>,
    /// Alarms of this member: `NOSPACE`, `CORRUPT`.
    alarms: Vec<String>,
    /// All errors that the member reports, including the alarms of other members.
    errors: &'a [String],
    /// Target version of a downgrade in progress.
    downgrade_target: Option<&'a str>,
}

impl<'a> MemberStatus<'a> {
    fn new(status: &'a PbStatusResponse, all: &EndpointStatusOutput) -> Self {
        let header = status.header.unwrap_or_default();
        let downgrade = status.downgrade_info.as_ref().filter(|info| info.enabled);
        let leader = all.leader_of(header.cluster_id);
        let own_alarms =
            alarms(&status.errors).into_iter().filter(|alarm| alarm.member.0 == header.member_id);
        Self {
            cluster_id: Id(header.cluster_id).to_string(),
            member_id: Id(header.member_id).to_string(),
            version: &status.version,
            storage_version: &status.storage_version,
            db_size: status.db_size,
            db_size_in_use: status.db_size_in_use,
            db_size_quota: status.db_size_quota,
            quota_used_percent: percent(status.db_size, status.db_size_quota),
            is_leader: is_leader(status),
            leader: (status.leader != 0).then(|| Id(status.leader).to_string()),
            is_learner: status.is_learner,
            revision: header.revision,
            raft_term: status.raft_term,
            raft_index: status.raft_index,
            raft_applied_index: status.raft_applied_index,
            raft_lag: leader
                .map(|leader| leader.raft_index.saturating_sub(status.raft_applied_index)),
            alarms: own_alarms.map(|alarm| alarm.kind.into()).collect(),
            errors: &status.errors,
            downgrade_target: downgrade.map(|info| info.target_version.as_str()),
        }
    }

    fn quota(&self) -> String {
        let quota = humanize::bytes(self.db_size_quota);
        let used = self.quota_used_percent;
        used.map_or_else(String::new, |used| format!("{used}% of {quota}"))
    }
}

/// The percentage, rounded to one decimal; `None` unless `whole` is positive.
fn percent(part: i64, whole: i64) -> Option<f64> {
    (whole > 0).then(|| (part as f64 / whole as f64 * 1000.0).round() / 10.0)
}

fn is_leader(status: &PbStatusResponse) -> bool {
    let header = status.header.unwrap_or_default();
    status.leader != 0 && status.leader == header.member_id
}

pub(crate) fn role(status: &PbStatusResponse) -> &'static str {
    if is_leader(status) {
        "leader"
    } else if status.is_learner {
        "learner"
    } else {
        "follower"
    }
}

const ETCDCTL_COLUMNS: &[&str] = &[
    "endpoint",
    "ID",
    "version",
    "storage version",
    "db size",
    "in use",
    "percentage not in use",
    "quota",
    "is leader",
    "is learner",
    "raft term",
    "raft index",
    "raft applied index",
    "errors",
    "downgrade target version",
    "downgrade enabled",
];

fn etcdctl_row(endpoint: &str, status: &PbStatusResponse) -> Vec<String> {
    let member = status.header.unwrap_or_default().member_id;
    let downgrade = status.downgrade_info.clone().unwrap_or_default();
    let in_use = status.db_size_in_use.saturating_mul(100);
    let in_use = in_use.checked_div(status.db_size).unwrap_or(0);
    vec![
        endpoint.to_owned(),
        Id(member).to_string(),
        status.version.clone(),
        status.storage_version.clone(),
        humanize::bytes(status.db_size),
        humanize::bytes(status.db_size_in_use),
        format!("{}%", 100_i64.saturating_sub(in_use)),
        humanize::bytes(status.db_size_quota),
        (status.leader == member).to_string(),
        status.is_learner.to_string(),
        status.raft_term.to_string(),
        status.raft_index.to_string(),
        status.raft_applied_index.to_string(),
        status.errors.join(", "),
        downgrade.target_version,
        downgrade.enabled.to_string(),
    ]
}

fn write_fields(out: &mut Text<'_>, endpoint: &str, status: &PbStatusResponse) -> io::Result<()> {
    let downgrade = status.downgrade_info.clone().unwrap_or_default();
    fields::header(out, status.header)?;
    fields::quoted(out, "Version", status.version.as_bytes())?;
    fields::quoted(out, "StorageVersion", status.storage_version.as_bytes())?;
    fields::bare(out, "DBSize", status.db_size)?;
    fields::bare(out, "DBSizeInUse", status.db_size_in_use)?;
    fields::bare(out, "DBSizeQuota", status.db_size_quota)?;
    fields::bare(out, "Leader", status.leader)?;
    fields::bare(out, "IsLearner", status.is_learner)?;
    fields::bare(out, "RaftIndex", status.raft_index)?;
    fields::bare(out, "RaftAppliedIndex", status.raft_applied_index)?;
    fields::bare(out, "Errors", format!("[{}]", status.errors.join(" ")))?;
    fields::quoted(out, "Endpoint", endpoint.as_bytes())?;
    let target = downgrade.target_version;
    fields::quoted(out, "DowngradeTargetVersion", target.as_bytes())?;
    fields::bare(out, "DowngradeEnabled", downgrade.enabled)?;
    writeln!(out)
}

impl View for EndpointStatusOutput {
    fn view(&self) -> EndpointStatusDocument<'_> {
        let endpoints = self.endpoints.iter().enumerate().map(|(index, (endpoint, status))| {
            let answered = status.as_ref().ok();
            StatusView {
                endpoint,
                name: self.names.get(index),
                ok: status.is_ok(),
                error: status.as_ref().err().map(Error::reason),
                status: answered.map(|status| MemberStatus::new(status, self)),
            }
        });
        EndpointStatusDocument {
            ok: self.endpoints.iter().all(|(_, status)| status.is_ok()),
            endpoints: endpoints.collect(),
        }
    }
}

impl Output for EndpointStatusOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for (endpoint, status) in self.answered() {
            writeln!(out, "{}", etcdctl_row(endpoint, status).join(", "))?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        let endpoints = self.view().endpoints;
        let names = endpoints.iter().map(|endpoint| endpoint.name);
        let mut expendable = names::expendable(
            &[
                "STORAGE", "TERM", "APPLIED", "ID", "QUOTA", "IN USE", "ENDPOINT", "LAG", "SIZE",
                "VERSION",
            ],
            names,
        );
        let mut used = endpoints.iter().filter_map(|it| it.status.as_ref()?.quota_used_percent);
        if used.any(|percent| percent >= QUOTA_USED_PERCENT.warning) {
            expendable.retain(|column| *column != "QUOTA");
            expendable.push("ROLE");
        }

        let members: Vec<_> = self
            .answered()
            .map(|(_, status)| status.header)
            .map(|header| header.unwrap_or_default().member_id)
            .collect();
        let rows = self.endpoints.iter().zip(&endpoints);
        let table = table!(rows, |((_, response), view)| {
            "ENDPOINT" => view.endpoint,
            "NAME" => view.name.unwrap_or_default(),
            "ID" => text(view, |status| &status.member_id),
            "VERSION" => text(view, |status| status.version),
            "STORAGE" => text(view, |status| status.storage_version),
            "ROLE" => match response {
                Ok(status) => role(status).into(),
                Err(error) => Cell::new(names::failure(error), Tone::Bad),
            },
            "SIZE" => text(view, |status| humanize::bytes(status.db_size)),
            "IN USE" => text(view, |status| humanize::bytes(status.db_size_in_use)),
            "QUOTA" => text(view, MemberStatus::quota),
            "TERM" => text(view, |status| status.raft_term),
            "APPLIED" => text(view, |status| status.raft_applied_index),
            "LAG" => text(view, |status| {
                status.raft_lag.map_or_else(String::new, |lag| lag.to_string())
            }),
            "DOWNGRADE" => text(view, |status| {
                let target = status.downgrade_target;
                target.map_or_else(String::new, |version| format!("to {version}"))
            }),
            "ALARMS" => Cell::new(text(view, |status| status.alarms.join("\n")), Tone::Bad),
            "ERRORS" => Cell::error(view.errors(&members)),
        })
        .of_members()
        .optional("DOWNGRADE");
        table.expendable(expendable)
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(self.view().endpoints)
    }

    /// Writes only the endpoints that responded, as etcdctl does.
    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let mut answered = self.answered();
        match format {
            WriteOut::Fields => {
                answered.try_for_each(|(endpoint, status)| write_fields(out, endpoint, status))
            }
            WriteOut::Json => json::write(out, &answered.collect::<Vec<_>>()),
            _ => {
                let rows = answered.map(|(endpoint, status)| etcdctl_row(endpoint, status));
                etcdctl::table::write(format, out, ETCDCTL_COLUMNS, rows.collect())
            }
        }
    }
}

/// A part of the member's status as text; empty if the endpoint did not respond.
fn text<'v, T: ToString>(
    view: &'v StatusView<'_>,
    part: impl FnOnce(&'v MemberStatus<'v>) -> T,
) -> String {
    let status = view.status.as_ref();
    status.map_or_else(String::new, |status| part(status).to_string())
}

impl StatusView<'_> {
    /// The status request's error, or the errors that the member reports. Alarms of `members` are
    /// omitted, because their own rows show them.
    fn errors(&self, members: &[u64]) -> String {
        let Some(status) = &self.status else {
            return self.error.clone().unwrap_or_default();
        };
        let errors = status.errors.iter().map(String::as_str).filter(|error| !is_alarm(error));
        let others = alarms(status.errors)
            .into_iter()
            .filter(|alarm| !members.contains(&alarm.member.0))
            .map(|Alarm { member, kind }| format!("alarm {kind} of {member}"));
        errors.map(str::to_owned).chain(others).collect::<Vec<_>>().join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use etcd_client::proto::PbResponseHeader;

    fn status(member: u64, leader: u64, term: u64, index: u64) -> PbStatusResponse {
        PbStatusResponse {
            header: Some(PbResponseHeader {
                cluster_id: 1,
                member_id: member,
                ..PbResponseHeader::default()
            }),
            leader,
            raft_term: term,
            raft_index: index,
            raft_applied_index: index,
            ..PbStatusResponse::default()
        }
    }

    fn lags(statuses: Vec<PbStatusResponse>) -> Vec<Option<u64>> {
        let endpoints = statuses.into_iter().map(|status| (String::new(), Ok(status)));
        let statuses =
            EndpointStatusOutput { endpoints: endpoints.collect(), names: Names::default() };
        let all = statuses.answered();
        all.map(|(_, status)| MemberStatus::new(status, &statuses).raft_lag).collect()
    }

    #[test]
    fn lag_is_relative_to_the_leader_of_the_latest_term() {
        let deposed = status(1, 1, 2, 90);
        let leader = status(2, 2, 3, 100);
        let follower = status(3, 2, 3, 97);
        assert_eq!(lags(vec![deposed, leader, follower]), [Some(10), Some(0), Some(3)]);
        // A status that was requested later may be ahead of the leader's.
        assert_eq!(lags(vec![status(2, 2, 3, 100), status(3, 2, 3, 101)]), [Some(0), Some(0)]);
        assert_eq!(lags(vec![status(3, 2, 3, 97)]), [None]);
    }

    #[test]
    fn percentage_needs_a_known_quota() {
        assert_eq!(percent(1, 0), None);
        assert_eq!(percent(1, 3), Some(33.3));
    }
}
