//! The server's error messages. Only this file matches their text; other code checks the type, as
//! in `error.is(ServerError::Compacted)`.
//!
//! Most texts are from etcd's api/v3rpc/rpctypes/error.go. A comment names the source of each other
//! one.

use crate::base::error::{Kind, ServerError, Stage};
use crate::base::{Message, Suggestion, message};

/// The kind, the stage and the hint of an error.
type Report = (Kind, Stage, Hint);
/// A substring of the server's message, its type if any code checks for it, and how to report it.
type KnownMessage = (&'static str, Option<ServerError>, Option<Report>);

#[derive(Clone, Copy)]
enum Hint {
    Absent,
    Text(&'static str),
    WithCommand(fn() -> Message),
}

/// The hint for a cluster without a quorum.
pub fn majority_hint() -> Message {
    message!(
        "too few members are up or connected to each other: `{}` shows which; start those that are down, or see `{}` if they are lost for good",
        Suggestion::on_cluster("endpoint status --cluster"),
        Suggestion::local("help lost-majority")
    )
}

fn roles_hint() -> Message {
    message!("`{}` shows what a user's roles allow", Suggestion::on_cluster("user get --detail"))
}

/// The hint for a call that a learner has refused.
pub const LEARNER_HINT: &str =
    "the endpoint is a learner, which supports only a few calls: use another member";

const SIZE_LIMIT: &str = "the limit is the servers' --max-request-bytes (1.5 MiB by default): write less at once, or raise the limit on every member";

/// Identifies the error in a server message, including a message inside a stream.
pub fn identify(message: &str) -> Option<ServerError> {
    find(message)?.1
}

/// How to report the message; `None` if its gRPC code decides. `path` is the call's gRPC path, or
/// empty.
pub(crate) fn report_of(message: &str, path: &str) -> Option<(Kind, Stage, Option<Message>)> {
    let (pattern, _, report) = find(message)?;
    let (kind, stage, hint) = (*report)?;
    let own = HINTS_OF_CALLS.iter().find(|(of, call, _)| of == pattern && *call == path);
    let hint = match own.map_or(hint, |(.., text)| Hint::Text(text)) {
        Hint::Absent => None,
        Hint::Text(text) => Some(text.into()),
        Hint::WithCommand(hint) => Some(hint()),
    };
    Some((kind, stage, hint))
}

/// Pattern, call and hint for messages that mean something different for one particular call.
#[rustfmt::skip]
const HINTS_OF_CALLS: &[(&str, &str, &str)] = &[
    ("has been compacted", "/etcdserverpb.KV/Compact", "the history before this revision is already compacted: use a later revision to remove more"),
    ("invalid auth management", "/etcdserverpb.Auth/RoleGrantPermission", "the end of a range must be after its key"),
];

fn find(message: &str) -> Option<&'static KnownMessage> {
    REFUSALS.iter().find(|(pattern, ..)| message.contains(pattern))
}

/// The known errors. The first pattern that the message contains wins.
#[rustfmt::skip]
const REFUSALS: &[KnownMessage] = {
    use Hint::{Absent, Text, WithCommand};
    use Kind::{ConditionNotMet, Failed, NotFound, Refused, Unreachable};
    use ServerError::*;
    use Stage::{Authentication, Quorum, ServerRefusal};
    &[
        // The prefix tells a denial from the server's own failure to open a file.
        ("etcdserver: permission denied", Some(PermissionDenied), Some((Refused, Authentication, WithCommand(roles_hint)))),
        // This row and the next: etcd's server/auth/store.go, for the maintenance calls of 3.4 and
        // 3.5. They name no user, so the missing one is the caller.
        ("auth: permission denied", Some(PermissionDenied), Some((Refused, Authentication, WithCommand(roles_hint)))),
        ("auth: user not found", Some(UserNotFound), Some((Refused, Authentication, Absent))),
        // etcd's server/auth/store.go, `ErrNoPasswordUser`.
        ("given for no password user", Some(NoPassword), Some((Refused, Authentication, Text("this user has no password, and logs in with a client certificate: use --cert and --key without --user")))),
        ("authentication failed", Some(WrongPassword), Some((Refused, Authentication, WithCommand(|| message!("check the user name and the password; as root, `{}` shows the users", Suggestion::on_cluster("user list").for_other_user()))))),
        ("user name is empty", Some(NoUser), Some((Refused, Authentication, Text("authentication is on: pass --user, or set ETCDTOOL_USER and ETCDTOOL_PASSWORD")))),
        ("invalid auth token", Some(InvalidToken), Some((Refused, Authentication, Text("the token has expired or belongs to another cluster: get a new one, or use --user")))),
        ("user name not found", Some(UserNotFound), Some((NotFound, ServerRefusal, Absent))),
        ("role name not found", Some(RoleNotFound), Some((NotFound, ServerRefusal, Absent))),
        ("role is not granted to the user", Some(RoleNotGranted), Some((NotFound, ServerRefusal, WithCommand(|| message!("`{}` shows the roles of a user", Suggestion::on_cluster("user get")))))),
        ("permission is not granted to the role", Some(PermissionNotGranted), Some((NotFound, ServerRefusal, WithCommand(|| message!("to revoke a permission, use the same key or range that it was granted with: `{}` shows them", Suggestion::on_cluster("role get")))))),
        ("lease not found", Some(LeaseNotFound), Some((NotFound, ServerRefusal, WithCommand(|| message!("it has expired or was revoked: `{}` shows the leases", Suggestion::on_cluster("lease list")))))),
        ("invalid auth management", Some(InvalidAuthChange), Some((Failed, ServerRefusal, Text("while authentication is on, the root user must exist and have the root role")))),
        ("member not found", Some(MemberNotFound), Some((NotFound, ServerRefusal, Absent))),
        ("key not found", Some(KeyNotFound), Some((NotFound, ServerRefusal, Absent))),
        // This row and the next: etcd's client/v3/concurrency/election.go.
        ("election: no leader", Some(NobodyElected), Some((NotFound, ServerRefusal, Absent))),
        ("election: not leader", Some(NotElected), Some((ConditionNotMet, ServerRefusal, Absent))),
        ("has been compacted", Some(Compacted), Some((Failed, ServerRefusal, Text("use a later revision, or omit it to read the current state")))),
        ("is a future revision", Some(FutureRevision), Some((Failed, ServerRefusal, Text("use an earlier revision")))),
        ("database space exceeded", Some(NoSpace), Some((Failed, ServerRefusal, WithCommand(|| message!("`{}` frees space by dropping the history; if that is not enough, delete keys first; if you have raised --quota-backend-bytes on every member, just run `{}`", Suggestion::on_cluster("space reclaim"), Suggestion::on_cluster("alarm disarm --type nospace")))))),
        ("corrupt cluster", Some(Corrupt), Some((Failed, ServerRefusal, WithCommand(|| message!("the CORRUPT alarm is raised: `{}` shows what to do", Suggestion::on_cluster("diagnose")))))),
        ("request is too large", Some(TooLarge), Some((Failed, ServerRefusal, Text(SIZE_LIMIT)))),
        // grpc-go's rpc_util.go.
        ("received message larger than max", Some(TooLarge), Some((Failed, ServerRefusal, Text(SIZE_LIMIT)))),
        // grpc-go's server.go, for a response, which says nothing about the request.
        ("grpc: trying to send message larger than max", None, None),
        // grpc-go's stream.go, in the client with which etcd's proxy forwards the request.
        ("trying to send message larger than max", Some(TooLarge), Some((Failed, ServerRefusal, Text("the limit is the proxy's --max-send-bytes: write less at once, raise that limit, or connect to the members")))),
        ("too many operations", Some(TooManyOperations), Some((Failed, ServerRefusal, Text("the limit is the servers' --max-txn-ops (128 by default): split the transaction, or raise the limit on every member")))),
        ("not enough started members", Some(TooFewStartedMembers), Some((ConditionNotMet, Quorum, Text("first start the members that were added, or remove them")))),
        ("unhealthy cluster", Some(UnhealthyCluster), Some((ConditionNotMet, Quorum, WithCommand(|| message!("every member has to be up and connected for 5 seconds first: `{}` checks them", Suggestion::on_cluster("endpoint health --cluster")))))),
        ("in sync with leader", Some(LearnerBehind), Some((ConditionNotMet, ServerRefusal, Text("use --wait to wait until it has caught up")))),
        ("too many learner members", Some(TooManyLearners), Some((ConditionNotMet, ServerRefusal, Text("promote or remove the learner first; the limit is the servers' --max-learners")))),
        ("rpc not supported for learner", Some(Learner), Some((Failed, ServerRefusal, Text(LEARNER_HINT)))),
        ("invalid downgrade target version", Some(InvalidDowngrade), Some((Failed, ServerRefusal, Text("a cluster can be downgraded by one minor version at a time, such as from 3.7 to 3.6")))),
        ("wrong downgrade target version format", Some(InvalidDowngrade), Some((Failed, ServerRefusal, Text("use a version such as 3.6")))),
        ("downgrade job in progress", Some(DowngradeInProgress), Some((ConditionNotMet, ServerRefusal, WithCommand(|| message!("install the older etcd on each member; run `{}` only if you no longer want to downgrade", Suggestion::on_cluster("downgrade cancel")))))),
        ("no inflight downgrade", Some(NoDowngrade), Some((ConditionNotMet, ServerRefusal, Absent))),
        ("etcdserver: not capable", Some(NotCapable), Some((Unreachable, ServerRefusal, Text("the member has just started: try again")))),
        // etcd-io/raft's raft.go, `ErrProposalDropped`.
        ("raft proposal dropped", Some(ProposalDropped), Some((Unreachable, Quorum, Absent))),
        ("etcdserver: no leader", Some(NoLeader), Some((Unreachable, Quorum, WithCommand(majority_hint)))),
        // Other wordings get no type, because they do not prove that nothing was applied.
        ("no leader", None, Some((Unreachable, Quorum, WithCommand(majority_hint)))),
        ("too many requests", Some(TooManyRequests), Some((Unreachable, Quorum, Text("the members cannot keep up with the requests: a disk is slow, or clients are writing too much; try again later")))),
        ("revision of auth store is old", Some(UsersChanged), None),
        // etcd's server/auth/store.go, `ErrAuthOldRevision`: 3.4.0 to 3.4.18, 3.5.0 and 3.5.1.
        ("revision in header is old", Some(UsersChanged), None),
        ("authentication is not enabled", Some(AuthDisabled), None),
        ("user name already exists", Some(UserExists), None),
        ("role name already exists", Some(RoleExists), None),
        ("root user does not have root role", Some(RootLacksRole), None),
        ("lease already exists", Some(LeaseExists), None),
        ("Peer URLs already exists", Some(MemberExists), None),
        ("member ID already exist", Some(MemberExists), None),
        ("key is not provided", Some(EmptyKey), None),
        ("duplicate key given", Some(DuplicateKey), None),
        ("etcdserver: not leader", Some(NotLeader), None),
        ("leader changed", Some(LeaderChanged), None),
        ("request timed out", Some(TimedOut), None),
        ("watch canceled", Some(WatchCanceled), None),
        // This row and the next two: kine's pkg/server/types.go, maintenance.go and lease.go.
        ("not implemented", Some(Unsupported), None),
        ("is not supported", Some(Unsupported), None),
        ("unsupported operations", Some(Unsupported), None),
        // This row and the next: grpc-go's server.go, `handleStream`.
        ("unknown method", Some(Unsupported), None),
        ("unknown service", Some(Unsupported), None),
    ]
};

#[cfg(test)]
mod tests {
    use super::*;

    /// An earlier row must not hide a later one.
    #[test]
    fn full_messages_have_their_type() {
        use ServerError::*;
        #[rustfmt::skip]
        let cases = [
            (NotLeader, "etcdserver: not leader"),
            (Unsupported, "sortOrder is not implemented by kine"),
            (Unsupported, "alarm is not supported"),
            (Unsupported, "etcdserver: unsupported operations in txn request"),
            (Unsupported, "unknown method RangeStream for service etcdserverpb.KV"),
            (Unsupported, "unknown service etcdserverpb.Auth"),
            (PermissionDenied, "etcdserver: permission denied"),
            (PermissionDenied, "rpc error: code = PermissionDenied desc = etcdserver: permission denied"),
            (PermissionDenied, "auth: permission denied"),
            (UserNotFound, "auth: user not found"),
            (NoUser, "etcdserver: user name is empty"),
            (InvalidToken, "etcdserver: invalid auth token"),
            (UsersChanged, "etcdserver: revision of auth store is old"),
            (UsersChanged, "auth: revision in header is old"),
            (AuthDisabled, "etcdserver: authentication is not enabled"),
            (UserNotFound, "etcdserver: user name not found"),
            (UserExists, "etcdserver: user name already exists"),
            (RoleExists, "etcdserver: role name already exists"),
            (RootLacksRole, "etcdserver: root user does not have root role"),
            (LeaseNotFound, "etcdserver: requested lease not found"),
            (NoPassword, "auth: authentication failed, password was given for no password user"),
            (WrongPassword, "etcdserver: authentication failed, invalid user ID or password"),
            (LeaseExists, "etcdserver: lease already exists"),
            (MemberExists, "etcdserver: Peer URLs already exists"),
            (MemberExists, "etcdserver: member ID already exist"),
            (EmptyKey, "etcdserver: key is not provided"),
            (DuplicateKey, "etcdserver: duplicate key given in txn request"),
            (Compacted, "etcdserver: mvcc: required revision has been compacted"),
            (FutureRevision, "etcdserver: mvcc: required revision is a future revision"),
            (NoSpace, "etcdserver: mvcc: database space exceeded"),
            (TooLarge, "etcdserver: request is too large"),
            (TooLarge, "grpc: received message larger than max (2097153 vs. 2097152)"),
            (TooLarge, "trying to send message larger than max (3000010 vs. 2097152)"),
            (Corrupt, "etcdserver: corrupt cluster"),
            (TooManyOperations, "etcdserver: too many operations in txn request"),
            (TooManyRequests, "etcdserver: too many requests"),
            (UnhealthyCluster, "etcdserver: unhealthy cluster"),
            (LearnerBehind, "etcdserver: can only promote a learner member which is in sync with leader"),
            (Learner, "etcdserver: rpc not supported for learner"),
            (NotCapable, "etcdserver: not capable"),
            (ProposalDropped, "raft proposal dropped"),
            (NoLeader, "etcdserver: no leader"),
            (LeaderChanged, "etcdserver: leader changed"),
            (TimedOut, "etcdserver: request timed out"),
            (TimedOut, "etcdserver: request timed out, possibly due to previous leader failure"),
            (WatchCanceled, "etcdserver: watch canceled"),
            (RoleNotFound, "etcdserver: role name not found"),
            (RoleNotGranted, "etcdserver: role is not granted to the user"),
            (PermissionNotGranted, "etcdserver: permission is not granted to the role"),
            (InvalidAuthChange, "etcdserver: invalid auth management"),
            (MemberNotFound, "etcdserver: member not found"),
            (KeyNotFound, "etcdserver: key not found"),
            (NobodyElected, "election: no leader"),
            (NotElected, "election: not leader"),
            (TooFewStartedMembers, "etcdserver: re-configuration failed due to not enough started members"),
            (TooManyLearners, "etcdserver: too many learner members in cluster"),
            (InvalidDowngrade, "etcdserver: invalid downgrade target version"),
            (InvalidDowngrade, "etcdserver: wrong downgrade target version format"),
            (DowngradeInProgress, "etcdserver: cluster has a downgrade job in progress"),
            (NoDowngrade, "etcdserver: no inflight downgrade job"),
        ];
        for (expected, message) in cases {
            assert_eq!(identify(message), Some(expected), "{message}");
        }
        assert_eq!(identify("open /var/lib/etcd/member/snap/db.tmp.1: permission denied"), None);
        for row in REFUSALS {
            assert_eq!(find(row.0).map(|found| found.0), Some(row.0));
            assert!(row.1.is_none_or(|error| cases.iter().any(|case| case.0 == error)));
        }
    }
}
