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
/// A stream that stays open this long has worked, even if the election has no leader to send. It is
/// also the delay after a stream that has not worked.
const SETTLED: Duration = Duration::from_secs(1);

const RECOVERED: &str = "observing the election again";

/// The result of asking for the leader.
enum Check {
    Answered(Option<PbLeaderResponse>),
    /// The cluster cannot answer yet.
    Failed(Error),
}

pub struct Observer<'a> {
    connector: &'a Connector,
    name: &'a [u8],
    policy: RetryPolicy,
    connection: Connection,
    stream: Option<ObserveStream>,
    was_connected: bool,
    /// When the last working stream was lost.
    lost_at: Option<Instant>,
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
            stream: None,
            was_connected: false,
            lost_at: None,
            last: None,
            cuts: Cuts::default(),
        }
    }

    /// The current leader, and then each new leader and each new proposal.
    pub async fn next_leader(&mut self) -> Result<PbLeaderResponse> {
        loop {
            let start = Instant::now();
            let received = self.receive().await;
            if matches!(received, Ok(Some(_))) || start.elapsed() >= SETTLED {
                self.lost_at = None;
            }
            let leader = match received {
                Ok(Some(leader)) => {
                    self.cuts = Cuts::default();
                    // `reconnect` does not end a wait for a stream that failed as soon as it was
                    // opened, because the next stream may fail, too.
                    self.connection.report_end_of_wait(self.connection.reporter(), RECOVERED);
                    Some(leader)
                }
                // The server gives no reason, also if it refuses the user. Reconnecting finds that.
                Ok(None) => self.reconnect(None).await?,
                Err(error) => self.reconnect(Some(error)).await?,
            };

            // Skip a repeated leader, because each new stream begins with the current one.
            let Some(leader) = leader else {
                continue;
            };
            let this = leader.kv.as_ref().map(|kv| (kv.key.clone(), kv.mod_revision));
            if this != self.last {
                self.last = this;
                return Ok(leader);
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

    /// Waits until a member responds, after the stream has ended with or without an error. Returns
    /// the leader that the member reports, so that leaders are still shown if every stream fails,
    /// as behind etcd's gRPC proxy with authentication.
    async fn reconnect(&mut self, loss: Option<Error>) -> Result<Option<PbLeaderResponse>> {
        self.stream = None;
        self.was_connected |= self.connection.endpoint().is_some();
        let is_new_loss = self.lost_at.is_none();
        let since = *self.lost_at.get_or_insert_with(Instant::now);

        let mut has_reported = false;
        match loss {
            Some(error) if !self.was_connected || error.kind() != Kind::Unreachable => {
                return Err(error);
            }
            Some(error) if is_new_loss => {
                // The cause is only a detail, because it is often a balancer's idle timeout. A
                // lasting cause is reported below.
                let reporter = self.connection.reporter();
                reporter.status(
                    "the election's stream has ended: reconnecting to any available member",
                );
                reporter.detail(&error.summary());
                has_reported = true;
            }
            Some(error) => self.report_or_give_up(error, since)?,
            None => {}
        }

        sleep(if is_new_loss { PAUSE } else { SETTLED }).await;
        loop {
            let failed = self.connection.endpoint();
            // Start afresh, because the cluster may have been restored with another ID. Unlike a
            // watch, an observer has no revision that could then be wrong.
            let fresh = self.connector.endless_connection().elsewhere(failed.as_deref());
            self.connection = fresh.with_messages_of(&self.connection);
            match self.check().await? {
                Check::Answered(leader) => {
                    if has_reported {
                        let reporter = self.connection.reporter();
                        self.connection.report_recovery(reporter, RECOVERED);
                    }
                    return Ok(leader);
                }
                Check::Failed(error) => self.report_or_give_up(error, since)?,
            }
            has_reported = true;
            sleep(PAUSE).await;
        }
    }

    fn report_or_give_up(&self, error: Error, since: Instant) -> Result<()> {
        if !self.policy.allows(since.elapsed()) {
            return Err(error);
        }
        self.connection.report_wait(&error);
        Ok(())
    }

    /// Asks for the leader, because the stream of an election without a leader is as silent as a
    /// frozen member. Fails if waiting cannot help.
    async fn check(&self) -> Result<Check> {
        let connection = self.connection.with_command_timeout();
        let error = match connection.client().await?.election_client().leader(self.name).await {
            Ok(leader) => return Ok(Check::Answered(Some(leader.0))),
            Err(error) => CallError::of(rpc::LEADER, error),
        };

        let is_lasting =
            error.wrong_cluster().is_some() || matches!(error.failure, Failure::Unreadable(_));
        let awaits_new_token = error.awaits_new_token();
        let error = Error::from(error);
        match error.kind() {
            _ if awaits_new_token => Ok(Check::Failed(error)),
            Kind::NotFound => Ok(Check::Answered(None)),
            Kind::Refused | Kind::Usage => Err(error),
            _ if is_lasting => Err(error),
            _ => Ok(Check::Failed(error)),
        }
    }
}
