//! The RPCs of etcd 3.7, and what retries, errors and protected contexts need to know about them.

/// gRPC puts a compression flag and the length before each message.
pub(crate) const FRAME_HEAD: usize = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// Sending the call twice is harmless.
    Read,
    /// Without a response, the call may have been applied.
    Write,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rpc {
    pub path: &'static str,
    pub doing: &'static str,
    pub access: Access,
    /// Whether the call is an open-ended stream, so that no deadline applies.
    pub endless: bool,
    /// Whether the response is streamed to the caller after its first message, instead of being
    /// buffered.
    pub in_chunks: bool,
    /// Whether a member without a leader must refuse the call. Otherwise the call would hang
    /// without an error.
    pub needs_leader: bool,
    /// The first minor version of etcd 3 with this RPC, if some supported versions lack it.
    pub since_minor: Option<u8>,
    /// Whether this write may be sent again although it may have been applied.
    pub is_repeatable: bool,
    /// Whether this write does no harm if it arrives after the caller has given up.
    pub may_arrive_late: bool,
    /// Whether the member passes this small read on to the leader, so that it is lost if the leader
    /// fails.
    pub is_forwarded: bool,
    /// Whether the call scans the whole database, which can take many minutes.
    pub is_long: bool,
}

impl Rpc {
    /// Whether a protected context has to be confirmed first. Renewing a lease counts as a read for
    /// retries, but it changes the cluster.
    pub fn changes(&self) -> bool {
        self.access == Access::Write || self.path == LEASE_KEEP_ALIVE.path
    }

    /// Maximum size of a response. Only keys and leases can need any size.
    pub(crate) fn max_response(&self) -> usize {
        let services = ["/etcdserverpb.KV/", "/etcdserverpb.Lease/"];
        if services.iter().any(|it| self.path.starts_with(it)) { usize::MAX } else { 64 << 20 }
    }

    /// Whether the request names a user: "user name not found" may then be about that user, not the
    /// caller.
    pub(crate) fn names_user(&self) -> bool {
        let call = self.path.strip_prefix("/etcdserverpb.Auth/User");
        call.is_some_and(|call| !matches!(call, "Add" | "List"))
    }

    /// The access to assume after a failure. An unsent write counts as a read, because it cannot
    /// have been applied.
    pub(crate) fn access_if(&self, sent: bool) -> Access {
        if sent { self.access } else { Access::Read }
    }

    const fn since_minor(self, minor: u8) -> Self {
        Self { since_minor: Some(minor), ..self }
    }

    const fn endless(self) -> Self {
        Self { endless: true, ..self }
    }

    /// The response is read as it arrives, even if it is one message.
    pub(crate) const fn in_chunks(self) -> Self {
        Self { in_chunks: true, ..self }
    }

    pub(crate) const fn repeatable(self) -> Self {
        Self { is_repeatable: true, ..self }
    }

    const fn forwarded(self) -> Self {
        Self { is_forwarded: true, ..self }
    }

    const fn long(self) -> Self {
        Self { is_long: true, ..self }
    }

    const fn needing_a_leader(self) -> Self {
        Self { needs_leader: true, ..self }
    }
}

const fn read(path: &'static str, doing: &'static str) -> Rpc {
    Rpc {
        path,
        doing,
        access: Access::Read,
        endless: false,
        in_chunks: false,
        needs_leader: false,
        since_minor: None,
        is_repeatable: false,
        may_arrive_late: false,
        is_forwarded: false,
        is_long: false,
    }
}

const fn write(path: &'static str, doing: &'static str) -> Rpc {
    Rpc { access: Access::Write, ..read(path, doing) }
}

/// Stands in where the RPC is not known, or where none has been chosen yet. It counts as a write,
/// which is the safe side for retries and for a protected context.
pub const UNKNOWN: Rpc = write("", "the call");

pub const RANGE: Rpc = read("/etcdserverpb.KV/Range", "reading keys");
pub(crate) const RANGE_STREAM: Rpc =
    read("/etcdserverpb.KV/RangeStream", "reading keys as a stream").since_minor(7).in_chunks();
pub const STATUS: Rpc = read("/etcdserverpb.Maintenance/Status", "reading the status");
/// gRPC's own service, which is not part of etcd's API.
pub(crate) const PROCESS_CHECK: Rpc = read("/grpc.health.v1.Health/Check", "checking the process");
pub const PUT: Rpc = write("/etcdserverpb.KV/Put", "writing the key");
pub(crate) const COMPACT: Rpc = write("/etcdserverpb.KV/Compact", "compacting").long();
pub(crate) const TXN: Rpc = write("/etcdserverpb.KV/Txn", "the transaction");
/// A transaction that only reads.
pub(crate) const READING_TXN: Rpc = read("/etcdserverpb.KV/Txn", "reading keys");
/// A transaction of the user that has conditions or reads, but no write.
pub(crate) const TXN_WITHOUT_WRITES: Rpc =
    read("/etcdserverpb.KV/Txn", "reading keys in a transaction");
/// A transaction whose conditions never hold.
pub(crate) const TXN_CHECK: Rpc = read("/etcdserverpb.KV/Txn", "the transaction");
pub const SNAPSHOT: Rpc =
    read("/etcdserverpb.Maintenance/Snapshot", "taking the snapshot").endless().in_chunks();
pub(crate) const DEFRAGMENT: Rpc =
    write("/etcdserverpb.Maintenance/Defragment", "defragmenting").long();
pub(crate) const AUTHENTICATE: Rpc = read("/etcdserverpb.Auth/Authenticate", "logging in");
/// A small read that shows whether a token is valid.
pub(crate) const TRIAL: Rpc = read("/etcdserverpb.KV/Range", "checking the token");
/// An empty transaction, which is sent only for the header of its response.
pub(crate) const TERM: Rpc = read("/etcdserverpb.KV/Txn", "reading the raft term");
pub const AUTH_STATUS: Rpc =
    read("/etcdserverpb.Auth/AuthStatus", "reading the authentication status")
        .since_minor(5)
        .forwarded();
pub(crate) const USER_GET: Rpc = read("/etcdserverpb.Auth/UserGet", "reading the user").forwarded();
pub(crate) const USER_LIST: Rpc =
    read("/etcdserverpb.Auth/UserList", "listing the users").forwarded();
pub(crate) const USER_CHANGE_PASSWORD: Rpc =
    write("/etcdserverpb.Auth/UserChangePassword", "changing the password");
pub(crate) const LEASE_GRANT: Rpc = write("/etcdserverpb.Lease/LeaseGrant", "granting the lease");
const LEASE_REVOKE: Rpc = write("/etcdserverpb.Lease/LeaseRevoke", "revoking the lease");
/// Revokes the lease of a lock or a candidate, which is never used again.
pub(crate) const LEASE_RELEASE: Rpc = Rpc { may_arrive_late: true, ..LEASE_REVOKE };
/// Counts as a read, because renewing a lease twice is harmless.
pub(crate) const LEASE_KEEP_ALIVE: Rpc =
    read("/etcdserverpb.Lease/LeaseKeepAlive", "renewing the lease").endless().needing_a_leader();
pub(crate) const LEASE_TIME_TO_LIVE: Rpc =
    read("/etcdserverpb.Lease/LeaseTimeToLive", "reading the lease").forwarded();
pub(crate) const LEASE_LEASES: Rpc = read("/etcdserverpb.Lease/LeaseLeases", "listing the leases");
pub(crate) const MEMBER_LIST: Rpc = read("/etcdserverpb.Cluster/MemberList", "listing the members");
/// A member without a leader refuses this status request.
pub(crate) const STATUS_WITH_LEADER: Rpc =
    read("/etcdserverpb.Maintenance/Status", "reading the status").needing_a_leader();
pub const WATCH: Rpc = read("/etcdserverpb.Watch/Watch", "watching").endless().needing_a_leader();
pub(crate) const LEADER: Rpc = read("/v3electionpb.Election/Leader", "reading the leader");
pub(crate) const OBSERVE: Rpc =
    read("/v3electionpb.Election/Observe", "observing the election").endless().needing_a_leader();
/// Has the same path as [`ALARM`]. A request to that path without an explicit RPC is treated as
/// [`ALARM`].
pub(crate) const ALARM_LIST: Rpc =
    read("/etcdserverpb.Maintenance/Alarm", "listing the alarms").forwarded();
pub const ALARM: Rpc = write("/etcdserverpb.Maintenance/Alarm", "changing the alarm");

/// The base of the next three RPCs, which share one path and differ by the request's action.
const DOWNGRADE: Rpc = write("/etcdserverpb.Maintenance/Downgrade", "the downgrade").since_minor(5);
pub(crate) const DOWNGRADE_VALIDATE: Rpc =
    Rpc { doing: "validating the downgrade", access: Access::Read, ..DOWNGRADE };
pub(crate) const DOWNGRADE_ENABLE: Rpc = Rpc { doing: "enabling the downgrade", ..DOWNGRADE };
pub(crate) const DOWNGRADE_CANCEL: Rpc = Rpc { doing: "cancelling the downgrade", ..DOWNGRADE };

pub const KNOWN: &[Rpc] = &[
    RANGE,
    RANGE_STREAM,
    PUT,
    write("/etcdserverpb.KV/DeleteRange", "deleting keys"),
    TXN,
    COMPACT,
    WATCH,
    LEASE_GRANT,
    LEASE_REVOKE,
    LEASE_KEEP_ALIVE,
    LEASE_TIME_TO_LIVE,
    LEASE_LEASES,
    write("/etcdserverpb.Cluster/MemberAdd", "adding the member"),
    write("/etcdserverpb.Cluster/MemberRemove", "removing the member"),
    write("/etcdserverpb.Cluster/MemberUpdate", "updating the member"),
    MEMBER_LIST,
    write("/etcdserverpb.Cluster/MemberPromote", "promoting the learner"),
    ALARM,
    STATUS,
    DEFRAGMENT,
    read("/etcdserverpb.Maintenance/Hash", "hashing the backend").long(),
    read("/etcdserverpb.Maintenance/HashKV", "hashing the keys").long(),
    SNAPSHOT,
    write("/etcdserverpb.Maintenance/MoveLeader", "moving the leadership"),
    DOWNGRADE,
    write("/etcdserverpb.Auth/AuthEnable", "enabling authentication"),
    write("/etcdserverpb.Auth/AuthDisable", "disabling authentication"),
    AUTH_STATUS,
    AUTHENTICATE,
    write("/etcdserverpb.Auth/UserAdd", "adding the user"),
    USER_GET,
    USER_LIST,
    write("/etcdserverpb.Auth/UserDelete", "deleting the user"),
    USER_CHANGE_PASSWORD,
    write("/etcdserverpb.Auth/UserGrantRole", "granting the role"),
    write("/etcdserverpb.Auth/UserRevokeRole", "revoking the role"),
    write("/etcdserverpb.Auth/RoleAdd", "adding the role"),
    read("/etcdserverpb.Auth/RoleGet", "reading the role").forwarded(),
    read("/etcdserverpb.Auth/RoleList", "listing the roles").forwarded(),
    write("/etcdserverpb.Auth/RoleDelete", "deleting the role"),
    write("/etcdserverpb.Auth/RoleGrantPermission", "granting the permission"),
    write("/etcdserverpb.Auth/RoleRevokePermission", "revoking the permission"),
    write("/v3lockpb.Lock/Lock", "locking"),
    write("/v3lockpb.Lock/Unlock", "unlocking"),
    write("/v3electionpb.Election/Campaign", "campaigning"),
    write("/v3electionpb.Election/Proclaim", "proclaiming the value"),
    LEADER,
    OBSERVE,
    write("/v3electionpb.Election/Resign", "resigning"),
];

pub(crate) fn of_request<B>(request: &http::Request<B>) -> Rpc {
    let rpc = request.extensions().get().copied();
    rpc.unwrap_or_else(|| of_path(request.uri().path()))
}

pub(crate) fn of_path(path: &str) -> Rpc {
    KNOWN.iter().find(|rpc| rpc.path == path).copied().unwrap_or(UNKNOWN)
}

#[cfg(test)]
mod tests {
    use crate::rpc::*;

    #[test]
    fn all_rpcs_that_may_change_the_cluster_need_confirmation() {
        let reads = KNOWN.iter().filter(|rpc| rpc.access == Access::Read);
        let still = reads.filter(|rpc| rpc.changes()).map(|rpc| rpc.path);
        assert_eq!(still.collect::<Vec<_>>(), [LEASE_KEEP_ALIVE.path]);
        let writes = KNOWN.iter().filter(|rpc| rpc.access == Access::Write);
        assert!(writes.chain([&of_path("/x/Unknown")]).all(Rpc::changes));
    }
}
