//! Follows the leader of an election, across lost connections.

use std::time::Duration;

use etcd_client::ObserveStream;
use etcd_client::proto::PbLeaderResponse;
use tokio::time::{Instant, sleep};

use crate::base::error::Kind;
use crate::watch::RetryPolicy;
use crate::{CallError, Connection, Connector, Cuts, Error, Failure, Result, rpc};

/// The delay between two attempts to reach a member.
const PAUSE: Duration = Duration::from_millis(250);

pub struct Observer<'a> {
    connector: &'a Connector,
    name: &'a [u8],
    policy: RetryPolicy,
    connection: Connection,
    /// Prints the messages. It outlasts each `connection`, so that repeated messages are left out.
    messages: Connection,
    stream: Option<ObserveStream>,
    was_connected: bool,
    /// The key and the revision of the last leader that was returned.
    last: Option<(Vec<u8>, i64)>,
    cuts: Cuts,
}

impl<'a> Observer<'a> {
    /// Once it has been connected, the observer waits for a member as long as `policy` allows.
    pub fn new(
        connector: &'a Connector,
        connection: Connection,
        name: &'a [u8],
        policy: RetryPolicy,
    ) -> Self {
        Self {
            connector,
            name,
            policy,
            connection,
            messages: connector.endless_connection(),
            stream: None,
            was_connected: false,
            last: None,
            cuts: Cuts::default(),
        }
    }

    /// The current leader, and then each new leader and each new proposal.
    pub async fn next_leader(&mut self) -> Result<PbLeaderResponse> {
        loop {
            match self.receive().await {
                Ok(Some(leader)) => {
                    self.cuts = Cuts::default();
                    // Skip a repeated leader, because each new stream begins with the current one.
                    let this = leader.kv.as_ref().map(|kv| (kv.key.clone(), kv.mod_revision));
                    if this != self.last {
                        self.last = this;
                        return Ok(leader);
                    }
                }
                // The server gives no reason, also if it refuses the user. Reconnecting finds that.
                Ok(None) => self.reconnect(None).await?,
                Err(error) => self.reconnect(Some(error)).await?,
            }
        }
    }

    async fn receive(&mut self) -> Result<Option<PbLeaderResponse>> {
        let mut failed = |error| self.cuts.count(CallError::of(rpc::OBSERVE, error));
        let stream = match &mut self.stream {
            Some(stream) => stream,
            None => {
                let mut elections = self.connection.client().await?.election_client();
                self.stream.insert(elections.observe(self.name).await.map_err(&mut failed)?)
            }
        };
        Ok(stream.message().await.map_err(failed)?.map(|leader| leader.0))
    }

    /// Waits until a member responds, after the stream has ended with or without an error.
    async fn reconnect(&mut self, loss: Option<Error>) -> Result<()> {
        self.stream = None;
        self.was_connected |= self.connection.endpoint().is_some();
        let mut has_reported = loss.is_some();
        if let Some(error) = loss {
            if !self.was_connected || error.kind() != Kind::Unreachable {
                return Err(error);
            }
            let server = self.connection.endpoint().unwrap_or_else(|| "the cluster".to_owned());
            let reason = error.reason();
            self.messages.log_waiting(&format!(
                "observing the election failed at {server}: {reason}: continuing at any member that answers"
            ));
        }

        let since = Instant::now();
        loop {
            sleep(PAUSE).await;
            let failed = self.connection.endpoint();
            // Start afresh, because the cluster may have been restored with another ID. Unlike a
            // watch, an observer has no revision that could then be wrong.
            self.connection = self.connector.endless_connection().elsewhere(failed.as_deref());
            let Some(error) = self.check().await? else {
                break;
            };
            if !self.policy.allows(since.elapsed()) {
                return Err(error);
            }
            self.messages.report_wait(&error);
            has_reported = true;
        }

        if has_reported {
            self.messages.log_waiting("observing the election again");
        }
        Ok(())
    }

    /// Asks for the leader, because the stream of an election without a leader is as silent as a
    /// frozen member. Returns why the cluster cannot answer yet, and fails if waiting cannot help.
    async fn check(&self) -> Result<Option<Error>> {
        let connection = self.connection.with_command_timeout();
        let Err(error) = connection.client().await?.election_client().leader(self.name).await
        else {
            return Ok(None);
        };

        let error = CallError::of(rpc::LEADER, error);
        let is_lasting =
            error.wrong_cluster().is_some() || matches!(error.failure, Failure::Unreadable(_));
        let error = Error::from(error);
        match error.kind() {
            Kind::NotFound => Ok(None),
            Kind::Refused | Kind::Usage => Err(error),
            _ if is_lasting => Err(error),
            _ => Ok(Some(error)),
        }
    }
}
