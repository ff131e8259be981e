//! Small requests about the connected member. They are not retried, and print nothing.

use std::time::Duration;

use etcd_client::proto::{PbMemberListResponse, PbStatusResponse};
use http::HeaderValue;
use prost::Message;

use crate::base::deadline::Deadline;
use crate::base::error::{Error, ServerError};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::open_session::OpenSession;
use crate::connection::session::Session;
use crate::protocol::{RangeRequest, is_of_proxy};
use crate::rpc::{self, Rpc};

impl Session {
    /// Sends a small read. It has no time limit, so run it beside a call that has one.
    pub(crate) async fn read_health_key(
        &self,
        token: Option<HeaderValue>,
        is_serializable: bool,
    ) -> Result<(), Box<CallError>> {
        let request = RangeRequest::for_health_key(is_serializable);
        // Boxed to keep the futures small, because most calls finish before this probe.
        Box::pin(self.ask(rpc::RANGE, request, token, Deadline::never())).await
    }
}

impl Connection {
    /// Whether the connected member answers a status request within this time; `None` without a
    /// connection.
    pub async fn is_answering(&self, within: Duration) -> Option<bool> {
        let is_late = |error: Box<CallError>| matches!(error.failure, Failure::Deadline { .. });
        Some(!self.ask_status(within).await?.is_err_and(is_late))
    }

    /// Whether the connected server responds in time, and does not report that it has no leader.
    pub(crate) async fn has_leader(&self, within: Duration) -> bool {
        match self.ask_connected::<PbStatusResponse>(rpc::STATUS_WITH_LEADER, within).await {
            // kine reports neither a leader nor a term, so accept term 0.
            Some(Ok(status)) => status.leader != 0 || status.raft_term == 0,
            // Newer versions return the status only to some users, but check for a leader first.
            Some(Err(error)) => error.is_refusal() && !error.is(ServerError::NoLeader),
            None => false,
        }
    }

    /// The refusal of the connected member, if it reports in time that it has no leader.
    pub async fn missing_leader(&self, within: Duration) -> Option<Error> {
        let status = self.ask_connected::<PbStatusResponse>(rpc::STATUS_WITH_LEADER, within).await;
        let error = status?.err().filter(|error| error.is(ServerError::NoLeader))?;
        Some(Error::from(*error))
    }

    /// The status of the connected member.
    pub async fn status_of_member(&self, within: Duration) -> Option<PbStatusResponse> {
        self.ask_status(within).await?.ok()
    }

    /// Whether the connected server is certainly a member, and not etcd's gRPC proxy, whose member
    /// list has no header.
    pub async fn is_member(&self, within: Duration) -> bool {
        let list = self.ask_members(within).await;
        list.is_some_and(|list| list.header.is_some())
    }

    /// Whether the connected server is certainly etcd's gRPC proxy.
    pub async fn is_proxy(&self, within: Duration) -> bool {
        let list = self.ask_members(within).await;
        list.is_some_and(|list| is_of_proxy(&list))
    }

    /// Makes the leader exchange heartbeats with all members now, by sending a linearizable read.
    /// Without a quorum, this waits until the deadline.
    pub async fn trigger_heartbeats(&self) {
        if self.connect().await.is_ok()
            && let Some(live) = self.current()
        {
            let request = RangeRequest::for_health_key(false);
            let deadline = self.deadline_of_step();
            let read = live.session.ask::<_, ()>(rpc::RANGE, request, live.token.value, deadline);
            let _ = read.await;
        }
    }

    async fn ask_members(&self, within: Duration) -> Option<PbMemberListResponse> {
        self.ask_connected(rpc::MEMBER_LIST, within).await?.ok()
    }

    async fn ask_status(
        &self,
        within: Duration,
    ) -> Option<Result<PbStatusResponse, Box<CallError>>> {
        self.ask_connected(rpc::STATUS, within).await
    }

    /// Sends an empty request to the connected endpoint; `None` without a connection.
    async fn ask_connected<A: Message + Default + 'static>(
        &self,
        rpc: Rpc,
        within: Duration,
    ) -> Option<Result<A, Box<CallError>>> {
        let ask = async |live: OpenSession| {
            live.session.ask(rpc, (), live.token.value, Deadline::after(within)).await
        };
        let live = self.current()?;
        let endpoint = live.session.endpoint().to_owned();
        match ask(live).await {
            // After a graceful GOAWAY, as at each reload of nginx, the connection still serves its
            // streams but takes no new request, so the probe needs a new connection.
            Err(error) if matches!(error.failure, Failure::Lost { sent: false, .. }) => {
                let dialling = self.with_fixed_timeout(self.side_timeout(within));
                let live = dialling.live(rpc, &[endpoint].into()).await.ok()?;
                Some(ask(live).await)
            }
            answer => Some(answer),
        }
    }
}
