//! Finds out which member runs in each pod of `--via kube://`, so that advertised addresses are
//! routed to the right pods.

use etcd_client::proto::{PbMemberListResponse, PbStatusResponse};
use futures_util::future::join_all;

use crate::base::member_id::MemberId;
use crate::connection::Connection;
use crate::dial::tunnel::Tunnel;
use crate::rpc;

impl Connection {
    /// Asks each unmatched pod for its member ID. Runs after every member list, because advertised
    /// addresses come from that list.
    pub(crate) async fn match_pods(&self, tunnel: &Tunnel, list: &PbMemberListResponse) {
        let pods = tunnel.unmatched_pods(list).await;
        let ask = pods.iter().map(async |pod| {
            let connection = self.with_endpoints(vec![pod.clone()], None);
            let connection = connection.with_capped_timeout(self.dial_timeout());
            let status = connection.try_call::<_, PbStatusResponse>(rpc::STATUS, ()).await;
            if let Some(id) = status.ok().as_ref().and_then(MemberId::of)
                && MemberId::listed(list, id.member) == Some(id)
            {
                tunnel.match_pod(pod, id.member);
            }
        });
        join_all(ask).await;
    }
}
