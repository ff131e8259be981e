//! etcd's error messages that have a kind, a stage or a hint of their own.

use crate::base::error::{Kind, Stage};

/// A part of the server's message, and the kind, the stage and the hint (or "") of the error.
pub(super) type Refusal = (&'static str, Kind, Stage, &'static str);

/// The hint for a cluster without a quorum.
pub const MAJORITY: &str = "too few members are up or connected to each other: `etcdtool endpoint status --cluster` shows which; start those that are down, or see docs/lost-majority.md if they are lost for good";

const TOO_LARGE: &str = "the servers' --max-request-bytes is the limit, 1.5 MiB unless set: write less at once, or raise it on every member";

/// A member that has just started refuses every call.
pub(super) const NOT_CAPABLE: &str = "etcdserver: not capable";

/// A member without a vote refuses most calls.
pub(super) const LEARNER: &str = "rpc not supported for learner";

/// Users or roles changed after the member accepted the call; nothing was applied. The second text is
/// that of etcd 3.4.0 to 3.4.18, 3.5.0 and 3.5.1.
const USERS_CHANGED: [&str; 2] = ["revision of auth store is old", "revision in header is old"];
/// The token has expired, or its user has changed; nothing was applied.
const TOKEN_REFUSED: [&str; 2] = ["invalid auth token", "user name is empty"];

pub(super) fn is_one_of(message: &str, texts: &[&str]) -> bool {
    texts.iter().any(|text| message.contains(text))
}

/// Whether the call was refused, unapplied, for a token that a new log-in replaces.
pub(super) fn is_token_refused(message: &str) -> bool {
    is_one_of(message, &TOKEN_REFUSED)
}

/// Whether the call was refused, unapplied, only because users or roles changed meanwhile.
pub(super) fn have_users_changed(message: &str) -> bool {
    is_one_of(message, &USERS_CHANGED)
}

pub(super) fn find(message: &str) -> Option<&'static Refusal> {
    REFUSALS
        .iter()
        .find(|(pattern, ..)| message.contains(pattern))
}

/// The first pattern that the message contains counts.
#[rustfmt::skip]
const REFUSALS: &[Refusal] = {
    use Kind::{ConditionNotMet, Failed, NotFound, Refused, Unreachable};
    use Stage::{Authentication, Quorum, ServerRefusal};
    &[
        ("permission denied", Refused, Authentication, "`etcdtool user get --detail` shows what the roles of a user allow"),
        ("authentication failed", Refused, Authentication, "etcd does not report whether the user or the password is wrong; as root, `etcdtool user list` shows the users"),
        ("user name is empty", Refused, Authentication, "authentication is on: give --user, or ETCDTOOL_USER and ETCDTOOL_PASSWORD"),
        ("invalid auth token", Refused, Authentication, "the token has expired or belongs to another cluster: get a new one, or use --user"),
        ("user name not found", NotFound, ServerRefusal, ""),
        ("role name not found", NotFound, ServerRefusal, ""),
        ("role is not granted to the user", NotFound, ServerRefusal, "`etcdtool user get` shows the roles of a user"),
        ("permission is not granted to the role", NotFound, ServerRefusal, "a permission is revoked with the same key or range as it was granted: `etcdtool role get` shows them"),
        ("lease not found", NotFound, ServerRefusal, "it has expired or was revoked: `etcdtool lease list` shows the leases"),
        ("invalid auth management", Failed, ServerRefusal, "the end of a range must be after its key; while authentication is on, the user root has to keep the role root"),
        ("member not found", NotFound, ServerRefusal, ""),
        ("key not found", NotFound, ServerRefusal, ""),
        ("election: no leader", NotFound, ServerRefusal, ""),
        ("election: not leader", ConditionNotMet, ServerRefusal, ""),
        ("has been compacted", Failed, ServerRefusal, "revisions before the last compaction are gone: use a later one, or leave it out for the current state"),
        ("is a future revision", Failed, ServerRefusal, "the cluster has not reached that revision yet"),
        ("database space exceeded", Failed, ServerRefusal, "the quota is used up: `etcdtool space reclaim` frees the space of old revisions; if that is not enough, delete keys first, or raise --quota-backend-bytes on every member"),
        ("request is too large", Failed, ServerRefusal, TOO_LARGE),
        ("received message larger than max", Failed, ServerRefusal, TOO_LARGE),
        ("too many operations", Failed, ServerRefusal, "the servers' --max-txn-ops is the limit, 128 unless set: split the transaction, or raise it on every member"),
        ("not enough started members", ConditionNotMet, Quorum, "first start the members that were added, or remove them"),
        ("unhealthy cluster", ConditionNotMet, Quorum, "every member has to be up and connected for 5 seconds first: `etcdtool endpoint health --cluster` checks them"),
        ("in sync with leader", ConditionNotMet, ServerRefusal, "use --wait to wait until it has caught up"),
        ("too many learner members", ConditionNotMet, ServerRefusal, "promote or remove the learner first; the servers' --max-learners is the limit"),
        (LEARNER, Failed, ServerRefusal, "the endpoint is a learner, which answers few calls: use another member"),
        ("invalid downgrade target version", Failed, ServerRefusal, "a cluster can be downgraded by one minor version at a time, such as from 3.7 to 3.6"),
        ("wrong downgrade target version format", Failed, ServerRefusal, "use a version such as 3.6"),
        ("downgrade job in progress", ConditionNotMet, ServerRefusal, "install the older etcd for each member; only if you no longer want that, `etcdtool downgrade cancel` ends it"),
        ("no inflight downgrade", ConditionNotMet, ServerRefusal, ""),
        (NOT_CAPABLE, Unreachable, ServerRefusal, "the member has just started: try again"),
        ("raft proposal dropped", Unreachable, Quorum, ""),
        ("no leader", Unreachable, Quorum, MAJORITY),
        ("too many requests", Unreachable, Quorum, "the members cannot keep up with the requests: a disk is slow, or clients write too much; try again later"),
    ]
};
