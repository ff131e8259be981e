//! The columns of the member table: their values, order and thresholds.

use etcdtool_cluster::health::Level;
use etcdtool_cluster::thresholds::{self, Threshold};

use super::output::{MemberLoad, latency, rate, size};

pub(super) struct Column {
    pub(super) heading: &'static str,
    /// The description on the help screen.
    pub(super) about: &'static str,
    pub(super) cell: fn(&MemberLoad) -> Cell,
}

pub(super) struct Cell {
    pub(super) text: String,
    pub(super) level: Level,
    /// The sort key, highest first; `None` for text.
    value: Option<f64>,
}

impl Cell {
    fn text(text: impl Into<String>) -> Self {
        Self { text: text.into(), level: Level::Ok, value: None }
    }

    fn number(value: Option<f64>, format: impl Fn(f64) -> String) -> Self {
        Self { value, ..Self::text(value.map_or_else(|| "-".to_owned(), format)) }
    }

    fn size(bytes: Option<u64>) -> Self {
        Self::number(bytes.map(|bytes| bytes as f64), size)
    }

    fn judged(value: Option<f64>, format: impl Fn(f64) -> String, threshold: Threshold) -> Self {
        Self {
            level: value.map_or(Level::Ok, |value| threshold.severity(value).into()),
            ..Self::number(value, format)
        }
    }
}

pub(super) const COLUMNS: [Column; 16] = [
    Column {
        heading: "NAME",
        about: "name of the member, or its ID",
        cell: |member| Cell::text(member.label()),
    },
    Column {
        heading: "ROLE",
        about: "leader, follower, learner or down",
        cell: |member| Cell {
            level: match member.role {
                "down" => Level::Warn,
                _ => Level::Ok,
            },
            ..Cell::text(member.role)
        },
    },
    Column {
        heading: "VERSION",
        about: "version of etcd",
        cell: |member| Cell::text(member.version.as_deref().unwrap_or("-")),
    },
    Column {
        heading: "DB",
        about: "size of the database file",
        cell: |member| Cell::size(member.db_size),
    },
    Column {
        heading: "IN-USE",
        about: "size of the part of the file that is in use",
        cell: |member| Cell::size(member.db_size_in_use),
    },
    Column {
        heading: "QUOTA",
        about: "share of the quota that the file uses",
        cell: |member| {
            let threshold = thresholds::QUOTA_USED_PERCENT;
            Cell::judged(member.quota_used_percent, |used| format!("{used:.0}%"), threshold)
        },
    },
    Column {
        heading: "LAG",
        about: "leader's log entries that are not applied yet",
        cell: |member| {
            let lag = member.raft_lag.map(|lag| lag as f64);
            Cell::judged(lag, rate, thresholds::RAFT_LAG)
        },
    },
    Column {
        heading: "FSYNC",
        about: "WAL fsync time (p99); a high value means a slow disk",
        cell: |member| Cell::judged(member.wal_fsync_p99_seconds, latency, thresholds::WAL_FSYNC),
    },
    Column {
        heading: "COMMIT",
        about: "commit time (p99); a high value means a slow disk",
        cell: |member| {
            let time = member.backend_commit_p99_seconds;
            Cell::judged(time, latency, thresholds::BACKEND_COMMIT)
        },
    },
    Column {
        heading: "PEERS",
        about: "round trip to other members (p99); high on a slow network",
        cell: |member| {
            let time = member.peer_round_trip_p99_seconds;
            Cell::judged(time, latency, thresholds::PEER_ROUND_TRIP)
        },
    },
    Column {
        heading: "READ",
        about: "latency of a linearizable read on the member",
        cell: |member| Cell::number(member.read_seconds, latency),
    },
    Column {
        heading: "REQ/S",
        about: "requests per second",
        cell: |member| Cell::number(member.requests_per_second, rate),
    },
    Column {
        heading: "ERR/S",
        about: "requests per second that failed on the server",
        cell: |member| Cell {
            level: member.failures,
            ..Cell::number(member.failed_requests_per_second, rate)
        },
    },
    Column {
        heading: "WATCH",
        about: "number of watchers",
        cell: |member| Cell::number(member.watchers.map(|count| count as f64), rate),
    },
    Column {
        heading: "CPU",
        about: "CPU time of the process; 100% is one core",
        cell: |member| Cell::number(member.cpu_cores, |cores| format!("{:.0}%", cores * 100.0)),
    },
    Column {
        heading: "MEM",
        about: "resident memory of the process",
        cell: |member| Cell::size(member.memory_bytes),
    },
];

/// Sorts the members by a column: numbers descending, text ascending.
pub(super) fn sorted<'m>(members: &'m [MemberLoad], column: &Column) -> Vec<&'m MemberLoad> {
    let mut members: Vec<_> = members.iter().collect();
    members.sort_by(|one, other| {
        let a = (column.cell)(one);
        let b = (column.cell)(other);
        let by_value = match (a.value, b.value) {
            (Some(a), Some(b)) => b.total_cmp(&a),
            (None, None) => a.text.cmp(&b.text),
            (a, b) => b.is_some().cmp(&a.is_some()),
        };
        by_value.then_with(|| one.label().cmp(&other.label()))
    });
    members
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(members: &[MemberLoad], heading: &str) -> String {
        let column = COLUMNS.iter().find(|column| column.heading == heading);
        let sorted = sorted(members, column.unwrap());
        let names: Vec<_> = sorted.iter().map(|member| member.label()).collect();
        names.join(" ")
    }

    #[test]
    fn numbers_are_sorted_from_the_highest_and_text_from_a_to_z() {
        let member = |name: &str, lag, version: &str| MemberLoad {
            name: name.to_owned(),
            raft_lag: lag,
            version: Some(version.to_owned()),
            ..MemberLoad::default()
        };
        let members = [
            member("m3", Some(5), "3.6.1"),
            member("m1", None, "3.6.1"),
            member("m2", Some(20), "3.5.9"),
        ];
        assert_eq!(order(&members, "NAME"), "m1 m2 m3");
        assert_eq!(order(&members, "LAG"), "m2 m3 m1");
        assert_eq!(order(&members, "VERSION"), "m2 m1 m3");
    }
}
