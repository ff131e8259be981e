//! Opens a session with the member that an endpoint is for: see `member_id.rs`.

use etcd_client::proto::PbMemberListResponse;
use tokio::time::Instant;

use crate::base::error::{DialFailure, Kind, Stage};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::dialer::Dialer;
use crate::connection::login::Token;
use crate::connection::member_id::{WrongMember, search};
use crate::connection::open_session::OpenSession;
use crate::dial::endpoint::Endpoint;
use crate::dial::error::DialError;
use crate::protocol::MemberListRequest;
use crate::rpc;
use crate::{Error, Result};

/// After this many responses in a row from the right member, assume that no load balancer picks a
/// member per request.
const SAME_ANSWERS: usize = 16;

impl Connection {
    /// Opens a session with the endpoint's required member, or with any member if it requires none.
    pub(crate) async fn find_member(
        &self,
        dialer: &Dialer,
        endpoint: &Endpoint,
    ) -> std::result::Result<OpenSession, Failure> {
        // With a single endpoint, redial a slow connection: that is the only way past a frozen
        // member behind a load balancer.
        let is_hedged = self.is_native() && self.shared.endpoints.len() == 1;
        let attempt = async || {
            let dial = || self.dial(dialer, endpoint);
            let session = match endpoint.member() {
                None if is_hedged => search(dial, |_| None).await,
                _ => dial().await,
            };
            let session = session.map_err(|error| Failure::Dial(vec![error]))?;
            let token = self.log_in(&Token::default(), &session).await;
            let live = OpenSession {
                session,
                since: Instant::now(),
                token: token.map_err(Failure::before_call)?,
            };
            if endpoint.member().is_some() {
                self.identify(&live).await.map_err(Failure::before_call)?;
            }
            Ok(live)
        };

        if endpoint.member().is_none() {
            return attempt().await;
        }
        let other = |failure: &Failure| match failure {
            Failure::WrongMember(wrong) if wrong.is_of_same_cluster() => Some(wrong.found.member),
            _ => None,
        };
        search(attempt, other).await.map_err(|failure| match failure {
            Failure::WrongMember(wrong) => {
                let error = DialError::new(Stage::Connect, DialFailure::Other, wrong.reason());
                Failure::Dial(vec![error.hint(WrongMember::HINT).at(endpoint)])
            }
            failure => failure,
        })
    }

    /// Makes a call whose response has a header, so that the session checks the member's ID.
    /// Prefers the member list, which needs neither the store nor the disk. Falls back to the
    /// status, because learners refuse the list and the gRPC proxy's list has no header.
    async fn identify(&self, live: &OpenSession) -> std::result::Result<(), CallError> {
        let session = &live.session;
        let token = live.token.value.clone();
        let request = MemberListRequest::default();
        let listed = session.ask(rpc::MEMBER_LIST, request, token, self.deadline_of_step());
        match listed.await {
            Ok(PbMemberListResponse { header: Some(_), .. }) => Ok(()),
            Err(error) if !matches!(error.failure, Failure::Status(_)) => Err(*error),
            _ => self.request_status(live).await,
        }
    }

    /// Fails if a load balancer picks a member per request, as nginx and etcd's gRPC proxy do. Use
    /// it before a call whose response does not identify the member.
    pub(crate) async fn require_one_member(&self) -> Result<()> {
        let live = self.live_with_retries(rpc::STATUS).await?;
        for _ in 0..SAME_ANSWERS {
            self.identify(&live).await.map_err(|error| {
                if !matches!(error.failure, Failure::WrongMember(_)) {
                    return Error::from(error);
                }
                let reason = "the load balancer or proxy picks a different member for each request: use the members' own addresses";
                Error::new(Kind::Unreachable, "the member cannot be reached from here")
                    .cause(Stage::Connect, error.endpoint, reason)
                    .hint(WrongMember::HINT)
            })?;
        }
        Ok(())
    }
}
