//! An answer in a format: a byte for its kind, one for the format, and the message.

use etcd_client::proto::{
    PbAuthRoleListResponse, PbAuthUserListResponse, PbDeleteResponse, PbLeaseGrantResponse,
    PbLeaseKeepAliveResponse, PbLeaseLeasesResponse, PbMemberListResponse, PbPutResponse,
    PbRangeResponse,
};
use etcdtool::internal::commands::{
    AlarmOutput, AuthStatusOutput, BackendHashOutput, DelOutput, DowngradeAction, DowngradeOutput,
    EndpointStatusOutput, GetOutput, GetStyle, HashkvCompareOutput, HashkvOutput, Leader, Lease,
    LeaseGrantOutput, LeaseKeepAliveOutput, LeaseListOutput, LeaseRevokeOutput,
    LeaseTimetoliveOutput, MemberAddOutput, MemberChange, MemberChangeOutput, MemberListOutput,
    MoveLeaderOutput, PutOutput, RoleGetOutput, RoleListOutput, TxnOutput, UserDetailOutput,
    UserGetOutput, UserListOutput, WatchOutput,
};
use etcdtool::internal::output::Id;
use etcdtool_client::Error;
use etcdtool_client::auth::AuthStatusResponse;
use etcdtool_client::base::error::Kind;
use etcdtool_cluster::comparison::{HashVerdict, Hashes};
use etcdtool_cluster::naming::Names;
use prost::Message;

use super::support::{show, written};

pub(super) fn run(bytes: &[u8]) {
    let [kind, format, message @ ..] = bytes else {
        return;
    };
    let (format, flag) = (*format, format % 2 == 1);
    let name = || String::from_utf8_lossy(&message[..message.len().min(8)]).into_owned();
    let user = |response| UserGetOutput::new(&name(), response);
    let hashes = |hash| Hashes {
        names: Names(vec![Some(name())]),
        endpoints: vec![(name(), Ok(hash))],
        rev: 0,
    };
    macro_rules! show {
        ($wrap:expr) => {
            if let Ok(message) = Message::decode(message) {
                show(&$wrap(message), format);
            }
        };
    }
    match kind % 24 {
        0 => show!(|response: PbRangeResponse| GetOutput {
            style: GetStyle {
                value_only: flag,
                count_only: !flag && kind & 64 != 0,
                keys_only: kind & 128 != 0,
            },
            ..response.into()
        }),
        1 => show!(|response: PbPutResponse| {
            if flag {
                PutOutput::refused(response.header, response.prev_kv)
            } else {
                response.into()
            }
        }),
        2 => show!(<DelOutput as From<PbDeleteResponse>>::from),
        3 => show!(|response| TxnOutput { request: Default::default(), response }),
        4 => show!(WatchOutput::seen),
        5 => show!(<LeaseGrantOutput as From<PbLeaseGrantResponse>>::from),
        6 => show!(|response| LeaseRevokeOutput::new(-1, &response)),
        7 => show!(|response| LeaseTimetoliveOutput::new(response, flag)),
        8 => show!(<LeaseKeepAliveOutput as From<PbLeaseKeepAliveResponse>>::from),
        9 => {
            if let Ok(response) = Message::decode(message) {
                let lease = Lease::new(&Default::default(), flag);
                written(format, |out| {
                    let leases = <LeaseListOutput as From<PbLeaseLeasesResponse>>::from(response);
                    let mut show = out.list()?;
                    show.begin(&leases)?;
                    show.item(&leases, &lease)?;
                    show.end(&leases)
                });
            }
        }
        10 => show!(<MemberListOutput as From<PbMemberListResponse>>::from),
        11 => show!(|response| MemberAddOutput::new(&name(), &name(), response)),
        12 => show!(|response: PbMemberListResponse| {
            let PbMemberListResponse { header, members } = response;
            MemberChangeOutput::new(MemberChange::Promoted, 1, header, members)
        }),
        13 => {
            let leader = |id| Leader { id: Id(id), name: name() };
            show!(|response| MoveLeaderOutput::new(leader(0), leader(u64::MAX), Some(response)))
        }
        14 => show!(|response| {
            DowngradeOutput::new(DowngradeAction::Enable, Some(&name()), response, &[])
        }),
        15 => show!(<AuthStatusOutput as From<AuthStatusResponse>>::from),
        16 => show!(<UserListOutput as From<PbAuthUserListResponse>>::from),
        17 => show!(<RoleListOutput as From<PbAuthRoleListResponse>>::from),
        18 => show!(|response| RoleGetOutput::new(&name(), response)),
        19 => show!(user),
        20 => show!(|response| UserDetailOutput::new(user(response), Vec::new())),
        21 => show!(|response| AlarmOutput::new(response, &[])),
        22 => show!(|status| EndpointStatusOutput {
            endpoints: vec![
                (name(), Ok(status)),
                (name(), Err(Error::new(Kind::Unreachable, name()))),
            ],
            names: Names(vec![Some(name())]),
        }),
        _ => {
            if let Ok(hash) = Message::decode(message) {
                show(&BackendHashOutput(HashkvOutput(&hashes(hash))), format);
            }
            show!(|hash| HashkvCompareOutput {
                hashes: hashes(hash),
                verdict: HashVerdict::Differ,
                found: None,
            });
        }
    }
}
