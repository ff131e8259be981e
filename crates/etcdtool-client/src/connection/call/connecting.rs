//! Connects and logs in with the retries of a call, but sends no request.

use super::attempts::{Attempts, Endpoints, Members, Rules};
use super::call_error::CallError;
use crate::connection::Connection;
use crate::connection::open_session::OpenSession;
use crate::rpc::Rpc;

impl Connection {
    /// A session that is ready for `rpc`. Unlike [`Connection::live`], it repeats a login that has
    /// failed in an election.
    pub(crate) async fn live_with_retries(&self, rpc: Rpc) -> Result<OpenSession, CallError> {
        let rules = Rules {
            rpc,
            interval: self.interval(),
            retries: self.retries(),
            deadline: self.deadline_of_step(),
            longest_pause: self.longest_pause,
            is_parallel: false,
            waits_for_members: false,
        };
        let connecting = Connecting { connection: self, rpc };
        Box::pin(Attempts::new(&connecting, self.endpoints(), rules).run()).await
    }
}

struct Connecting<'a> {
    connection: &'a Connection,
    rpc: Rpc,
}

impl Members for Connecting<'_> {
    type Session = OpenSession;
    type Answer = OpenSession;

    async fn connect(&self, endpoints: &Endpoints) -> Result<(String, OpenSession), CallError> {
        let live = self.connection.live(self.rpc, endpoints).await?;
        Ok((live.session.endpoint().to_owned(), live))
    }

    async fn ask(&self, live: OpenSession) -> Result<OpenSession, CallError> {
        Ok(live)
    }

    fn failed(&self, error: &CallError, next: &str) {
        self.connection.log_retry("connecting", error, next);
    }

    fn silent(&self, _: &str) {}
}
