//! The checks, and how each command treats their findings.

use clap::ValueEnum;

/// The subject of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Check {
    Quorum,
    Members,
    Status,
    Leader,
    Alarms,
    Space,
    Fragmentation,
    RaftLag,
    Metrics,
    Disk,
    Network,
    Cpu,
    Reads,
    Requests,
    Certificates,
    Clock,
    Versions,
    Backups,
    Data,
    Flags,
    Authentication,
    V2Data,
}

/// When a check has a finding even if all is well.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Measured {
    InEachCluster,
    WithSeveralMembers,
    /// Only on request, with TLS, or to report a problem. A missing finding then means nothing.
    Sometimes,
}

// No `match` here has a default, so that the compiler asks for each property of a new check.
impl Check {
    /// All checks, in the order in which they are listed for the user.
    pub fn all() -> impl Iterator<Item = Self> {
        Self::value_variants().iter().copied()
    }

    /// The name in the output and for `--exclude`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Quorum => "quorum",
            Self::Members => "members",
            Self::Status => "status",
            Self::Leader => "leader",
            Self::Alarms => "alarms",
            Self::Space => "space",
            Self::Fragmentation => "fragmentation",
            Self::RaftLag => "raft_lag",
            Self::Metrics => "metrics",
            Self::Disk => "disk",
            Self::Network => "network",
            Self::Cpu => "cpu",
            Self::Reads => "reads",
            Self::Requests => "requests",
            Self::Certificates => "certificates",
            Self::Clock => "clock",
            Self::Versions => "versions",
            Self::Backups => "backups",
            Self::Data => "data",
            Self::Flags => "flags",
            Self::Authentication => "authentication",
            Self::V2Data => "v2_data",
        }
    }

    /// Whether `health --exclude` accepts the check. It needs the quorum for any verdict, and does
    /// not run the checks that only `upgrade check` has.
    pub fn is_excludable(self) -> bool {
        use Check::*;
        match self {
            Members | Status | Leader | Alarms | Space | Fragmentation | RaftLag | Metrics
            | Disk | Network | Cpu | Reads | Requests | Certificates | Clock | Versions
            | Backups | Data => true,
            Quorum | Flags | Authentication | V2Data => false,
        }
    }

    /// Whether the cluster is not known to work while the result of the check is unknown.
    pub(super) fn is_needed_for_verdict(self) -> bool {
        use Check::*;
        match self {
            Quorum | Leader | Data => true,
            Members | Status | Alarms | Space | Fragmentation | RaftLag | Metrics | Disk
            | Network | Cpu | Reads | Requests | Certificates | Clock | Versions | Backups
            | Flags | Authentication | V2Data => false,
        }
    }

    pub(super) fn measured(self) -> Measured {
        use Check::*;
        match self {
            Leader | Alarms | Space | Fragmentation | RaftLag | Disk | Cpu | Reads | Requests
            | Versions => Measured::InEachCluster,
            Network | Clock => Measured::WithSeveralMembers,
            Quorum | Members | Status | Metrics | Certificates | Backups | Data | Flags
            | Authentication | V2Data => Measured::Sometimes,
        }
    }

    /// Whether a warning means that the cluster is slow or broken now, so that `diagnose` has to
    /// explain it. The other checks warn of future problems.
    pub(crate) fn is_symptom(self) -> bool {
        use Check::*;
        match self {
            Members | Leader | RaftLag | Disk | Network | Cpu | Reads | Requests | Clock => true,
            Quorum | Status | Alarms | Space | Fragmentation | Metrics | Certificates
            | Versions | Backups | Data | Flags | Authentication | V2Data => false,
        }
    }

    /// Whether even a warning or an unknown result blocks an upgrade: restarting another member
    /// could cost the quorum, a member's version is known only from its status, and a failed
    /// upgrade needs a backup.
    pub(crate) fn is_needed_for_upgrade(self) -> bool {
        use Check::*;
        match self {
            Quorum | Members | Status | RaftLag | Backups => true,
            Leader | Alarms | Space | Fragmentation | Metrics | Disk | Network | Cpu | Reads
            | Requests | Certificates | Clock | Versions | Data | Flags | Authentication
            | V2Data => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(is_chosen: impl Fn(Check) -> bool) -> String {
        Vec::from_iter(Check::all().filter(|check| is_chosen(*check)).map(Check::name)).join(" ")
    }

    #[test]
    fn released_checks_keep_their_names_and_properties() {
        assert_eq!(
            names(Check::is_excludable),
            "members status leader alarms space fragmentation raft_lag metrics disk network cpu \
             reads requests certificates clock versions backups data"
        );
        assert_eq!(names(|check| !check.is_excludable()), "quorum flags authentication v2_data");
        assert_eq!(
            names(Check::is_symptom),
            "members leader raft_lag disk network cpu reads requests clock"
        );
        assert_eq!(names(Check::is_needed_for_upgrade), "quorum members status raft_lag backups");
    }
}
