//! The JSON of etcd's messages: the fields of the Go structures that etcdctl encodes, in their
//! order.

use etcd_client::proto::{
    PbAlarmMember, PbAlarmResponse, PbAuthRoleGetResponse, PbAuthRoleListResponse,
    PbAuthUserGetResponse, PbAuthUserListResponse, PbDeleteResponse, PbDowngradeInfo,
    PbDowngradeResponse, PbHashKvResponse, PbKeyValue, PbLeaseLeasesResponse, PbLeaseStatus,
    PbMember, PbMemberAddResponse, PbMemberListResponse, PbMoveLeaderResponse, PbPutResponse,
    PbRangeResponse, PbResponseHeader, PbResponseOp, PbStatusResponse, PbTxnOpResponse,
    PbTxnResponse,
};
use etcdtool_client::auth::AuthStatusResponse;
use etcdtool_client::kv::{KeyValue, Pair};
use etcdtool_client::watch::{Event, WatchResponse};
use serde::ser::SerializeStruct;

use super::json::{Always, EmptyList, GoStruct, Id, field, go_structs};
use crate::output::Header;

go_structs! {
    PbResponseHeader as header { ..Header::from(Some(*header)), }
    Header as header {
        "cluster_id": Id(header.cluster_id.0),
        "member_id": Id(header.member_id.0),
        "revision": header.revision,
        "raft_term": header.raft_term,
    }

    // Keys and values.
    Pair<'_> as kv {
        "key": kv.key,
        "create_revision": kv.create_revision,
        "mod_revision": kv.mod_revision,
        "version": kv.version,
        "value": kv.value,
        "lease": kv.lease,
    }
    PbKeyValue as kv { ..Pair::from(kv), }
    KeyValue as kv { ..Pair::from(kv), }
    PbPutResponse as put { "header": put.header, "prev_kv": put.prev_kv }
    PbRangeResponse as range {
        "header": range.header,
        "kvs": range.kvs,
        "more": range.more,
        "count": range.count,
    }
    PbDeleteResponse as delete {
        "header": delete.header,
        "deleted": delete.deleted,
        "prev_kvs": delete.prev_kvs,
    }
    PbTxnResponse as txn {
        "header": txn.header,
        "succeeded": txn.succeeded,
        "responses": txn.responses,
    }
    PbResponseOp as operation { "Response": OneOf(operation.response.as_ref()) }

    // Go's client has a structure of its own for watch responses, without JSON names.
    WatchResponse as watch {
        "Header": Always(&watch.header),
        "Events": Always(&watch.events),
        "CompactRevision": Always(&watch.compact_revision),
        "Canceled": Always(&watch.canceled),
        "Created": Always(&watch.created),
        "CancelReason": Always(&watch.cancel_reason),
    }
    Event as event { "type": event.r#type, "kv": event.kv, "prev_kv": event.prev_kv }

    PbLeaseLeasesResponse as list {
        ..list.header.unwrap_or_default(),
        "leases": EmptyList(&list.leases),
    }
    PbLeaseStatus as lease { "id": Always(&lease.id) }

    // Members.
    PbMember as member {
        "ID": Id(member.id),
        "name": member.name,
        "peerURLs": member.peer_ur_ls,
        "clientURLs": member.client_ur_ls,
        "isLearner": member.is_learner,
    }
    PbMemberListResponse as list { "header": list.header, "members": list.members }
    PbMemberAddResponse as add {
        "header": add.header,
        "member": add.member,
        "members": add.members,
    }
    PbMoveLeaderResponse as response { "header": response.header }
    PbDowngradeResponse as response { "header": response.header, "version": response.version }

    // Users and roles.
    AuthStatusResponse as status {
        "header": status.header,
        "enabled": status.enabled,
        "authRevision": status.auth_revision,
    }
    PbAuthUserGetResponse as user { "header": user.header, "roles": user.roles }
    PbAuthUserListResponse as list { "header": list.header, "users": list.users }
    PbAuthRoleListResponse as list { "header": list.header, "roles": list.roles }
    PbAuthRoleGetResponse as role {
        "header": role.header,
        "perm": role.perm.iter().map(|perm| Permission {
            perm_type: perm.perm_type,
            key: &perm.key,
            range_end: &perm.range_end,
        }).collect::<Vec<_>>(),
    }
    Permission<'_> as permission {
        "permType": permission.perm_type,
        "key": permission.key,
        "range_end": permission.range_end,
    }

    // Maintenance.
    PbAlarmResponse as response { "header": response.header, "alarms": response.alarms }
    PbAlarmMember as alarm { "memberID": alarm.member_id, "alarm": alarm.alarm }
    PbStatusResponse as status {
        "header": status.header,
        "version": status.version,
        "dbSize": status.db_size,
        "leader": status.leader,
        "raftIndex": status.raft_index,
        "raftTerm": status.raft_term,
        "raftAppliedIndex": status.raft_applied_index,
        "errors": status.errors,
        "dbSizeInUse": status.db_size_in_use,
        "isLearner": status.is_learner,
        "storageVersion": status.storage_version,
        "dbSizeQuota": status.db_size_quota,
        "downgradeInfo": status.downgrade_info,
    }
    PbDowngradeInfo as info { "enabled": info.enabled, "targetVersion": info.target_version }
    PbHashKvResponse as hash {
        "header": hash.header,
        "hash": hash.hash,
        "compact_revision": hash.compact_revision,
        "hash_revision": hash.hash_revision,
    }
    (&str, &PbStatusResponse) as endpoint {
        "Endpoint": Always(&endpoint.0),
        "Status": Always(endpoint.1),
    }
    (&str, &PbHashKvResponse) as endpoint {
        "Endpoint": Always(&endpoint.0),
        "HashKV": Always(endpoint.1),
    }
}

/// A role's permission, defined here because etcd_client does not export its type.
struct Permission<'a> {
    perm_type: i32,
    key: &'a [u8],
    range_end: &'a [u8],
}

/// The answer to one operation of a transaction: an object with at most one field.
struct OneOf<'a>(Option<&'a PbTxnOpResponse>);

impl GoStruct for OneOf<'_> {
    fn fields<S: SerializeStruct>(&self, hex: bool, object: &mut S) -> Result<(), S::Error> {
        match self.0 {
            Some(PbTxnOpResponse::ResponseRange(range)) => {
                field(object, "response_range", range, hex)
            }
            Some(PbTxnOpResponse::ResponsePut(put)) => field(object, "response_put", put, hex),
            Some(PbTxnOpResponse::ResponseDeleteRange(delete)) => {
                field(object, "response_delete_range", delete, hex)
            }
            Some(PbTxnOpResponse::ResponseTxn(txn)) => field(object, "response_txn", txn, hex),
            None => Ok(()),
        }
    }
}
