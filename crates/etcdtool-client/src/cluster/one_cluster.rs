//! Checks that all endpoints belong to one cluster. Otherwise each cluster would have its own
//! holder of a lock, and a change would go to whichever cluster responds first.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::time::Instant;

use crate::base::Reporter;
use crate::connection::call::retry::{self, Retry};
use crate::connection::cluster_id::check_ids;
use crate::connection::login::Token;
use crate::connection::open_session::OpenSession;
use crate::connection::session::Session;
use crate::{
    Connection, ConnectionSettings, Deadline, Endpoint, Failure, Result, maintenance, rpc, watch,
};

/// After the first response, the other endpoints get this long, plus twice the time that the first
/// one took.
const GRACE: Duration = Duration::from_millis(250);

/// An endpoint that has responded.
struct Answer<'a> {
    endpoint: &'a str,
    cluster_id: u64,
    /// The session of the probe, which is not logged in.
    session: Option<Session>,
}

impl Connection {
    /// Fails if endpoints belong to different clusters. Those that are down or much slower than the
    /// first one are not waited for; later calls refuse them if they are of another cluster. Sends
    /// nothing if there is only one endpoint.
    ///
    /// Later calls reuse the connection to the endpoint that responded first.
    pub async fn require_one_cluster(&self) -> Result<()> {
        match self.expect_one_cluster().await? {
            Some(session) if !self.is_open() => Box::pin(self.adopt(session)).await,
            _ => Ok(()),
        }
    }

    /// Like [`Connection::require_one_cluster`], for a connection that makes no further calls, so
    /// it does not log in.
    pub async fn require_one_cluster_without_login(self) -> Result<()> {
        self.expect_one_cluster().await.map(drop)
    }

    /// Asks the endpoints for their cluster's ID, without a login. `None` if none of them tells it.
    /// Fails if they belong to different clusters.
    pub async fn ask_for_cluster_id(&self) -> Result<Option<u64>> {
        Ok(self.first_of_one_cluster().await?.map(|first| first.cluster_id))
    }

    /// Records the cluster that later responses must come from, unless an earlier response has set
    /// one. Returns the session of the first probe, if that is to the expected cluster.
    async fn expect_one_cluster(&self) -> Result<Option<Session>> {
        if self.shared.endpoints.len() < 2 {
            return Ok(None);
        }
        let Some(first) = self.first_of_one_cluster().await? else {
            return Ok(None);
        };
        let is_expected = self.shared.cluster.check(first.endpoint, first.cluster_id).is_ok();
        Ok(if is_expected { first.session } else { None })
    }

    async fn first_of_one_cluster(&self) -> Result<Option<Answer<'_>>> {
        let answers = Box::pin(self.probe_endpoints()).await;
        check_ids(answers.iter().map(|it| (it.endpoint, it.cluster_id)))?;
        Ok(answers.into_iter().next())
    }

    /// Logs in on a probe's session, and keeps it for the next calls. If that login is slow, all
    /// endpoints are dialled as well, because its member may be unable to finish it.
    async fn adopt(&self, session: Session) -> Result<()> {
        let no_token = Token::default();
        let mut connect_anywhere = pin!(async {
            Deadline::after(self.side_timeout(self.interval())).over().await;
            self.connect().await
        });
        let token = tokio::select! {
            biased;
            token = self.log_in(&no_token, &session) => token,
            // The command's own call retries a failed connection, and reports the reason.
            _ = &mut connect_anywhere => return Ok(()),
        };

        match token {
            Ok(token) => {
                self.log(&format!("connected to {}", session.endpoint()));
                self.add_session(OpenSession { session, since: Instant::now(), token });
            }
            Err(error) if retry::after(rpc::AUTHENTICATE, &error) == Retry::Never => {
                return Err(error.into());
            }
            // Fail unless another login succeeds, because the command's own call would wait just as
            // long once more.
            Err(error) if matches!(error.failure, Failure::Deadline { .. }) => {
                return connect_anywhere.await;
            }
            Err(_) => {}
        }
        Ok(())
    }

    /// The endpoints that respond in time, the fastest first.
    async fn probe_endpoints(&self) -> Vec<Answer<'_>> {
        // Probe without logging in, because credentials are valid in only one cluster, and a login
        // is slow.
        let settings = Arc::new(ConnectionSettings {
            identity: None,
            retries: Some(0),
            is_native: false,
            ..(*self.shared.settings).clone()
        });
        let mut probes = FuturesUnordered::new();
        for endpoint in &self.shared.endpoints {
            probes.push(ask(
                endpoint,
                Arc::clone(&settings),
                self.reporter().silent_except_calls(),
            ));
        }

        // On a near cluster, use at most half of the command timeout. If no endpoint responds, the
        // command's own call reports the reason.
        let start = Instant::now();
        let near = self.interval() * 2;
        let mut first = Deadline::after(near).limit(next_answer(&mut probes)).await;
        if first.is_none() {
            // Extend the limit only now, because the probes have measured the round trip meanwhile.
            let more = self.side_timeout(near).saturating_sub(near);
            first = self.deadline_of_step().capped(more).limit(next_answer(&mut probes)).await;
        }
        let Some(first) = first.flatten() else {
            return Vec::new();
        };

        let mut answers = vec![first];
        let grace = Deadline::after(self.interval().min(GRACE + start.elapsed() * 2));
        while let Some(Some(answer)) = grace.limit(next_answer(&mut probes)).await {
            answers.push(answer);
        }
        answers
    }
}

/// The next result of a successful probe; `None` once all probes have ended.
async fn next_answer<T>(
    probes: &mut FuturesUnordered<impl Future<Output = Option<T>>>,
) -> Option<T> {
    loop {
        if let Some(answer) = probes.next().await? {
            return Some(answer);
        }
    }
}

async fn ask(
    endpoint: &Endpoint,
    settings: Arc<ConnectionSettings>,
    reporter: Reporter,
) -> Option<Answer<'_>> {
    let endpoints = vec![endpoint.clone()];
    let member = Connection::new(endpoints, settings, Deadline::never(), reporter);
    if maintenance::status(&member).await.is_err() && member.is_open() {
        // The status may require a user, so fall back to a watch: even a refused watch has a header
        // with the cluster ID.
        watch::open_any_watch(&member).await.ok()?;
    }
    Some(Answer {
        endpoint: endpoint.as_str(),
        cluster_id: member.cluster_id()?,
        session: member.current().map(|live| live.session),
    })
}
