//! Load tests: clients send requests at a given rate, every request is measured, and all data is
//! removed at the end.

mod clean_up;
mod events;
mod keys;
mod leases;
mod measured;
pub mod performance;
mod schedule;

pub use clean_up::Cleaned;
pub use events::Events;
pub use keys::{Distribution, Keys};
pub use leases::{Leases, MAX_CONCURRENT, leases_left};
pub use measured::{Measured, Part, StepTimer};
pub(crate) use schedule::Schedule;
pub use schedule::{LoadPlan, Until};

use std::cell::{Cell, RefCell};
use std::pin::pin;
use std::time::Duration;

use etcd_client::{GetOptions, KvClient};
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::process::{Signal, Signals};
use etcdtool_client::base::{Unit, counted};
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Connector, Error, Result};
use futures_util::future::{LocalBoxFuture, join_all};
use tokio::time::{self, Instant};

/// How long to wait for requests in flight when a load ends. This is longer than a dead server or
/// connection takes to fail.
const GRACE: Duration = Duration::from_secs(10);
/// One connection carries many requests at once, so more connections would load this machine rather
/// than the cluster.
const MAX_CONNECTIONS: usize = 100;

/// The connections that the clients of a load share.
pub struct Load<'a> {
    connector: &'a Connector,
    connections: Vec<(Connection, KvClient)>,
    /// Signals are caught, so that the load is cleaned up before the process exits.
    signals: Signals,
    /// Whether a load without a time limit gives up when the cluster stops responding.
    has_limit: bool,
}

/// One of the concurrent clients of a load.
pub struct Client<'a> {
    /// The client's index, starting at 0.
    pub number: usize,
    pub connection: &'a Connection,
    pub kv: KvClient,
    pub schedule: &'a Schedule,
}

/// The reason why a load ended early.
#[derive(Debug)]
pub enum Stop {
    Signal(Signal),
    Failed(Error),
}

pub type LoadResult<T> = std::result::Result<T, Stop>;

impl From<Error> for Stop {
    fn from(error: Error) -> Self {
        Self::Failed(error)
    }
}

impl<'a> Load<'a> {
    /// Opens `count` connections, spread over the endpoints that respond, and warns about the
    /// others.
    pub async fn connect(connector: &'a Connector, count: usize) -> Result<Self> {
        connector.connection().confirm("running a load test").await?;
        let endpoints = &connector.settings().endpoints;
        let ask = async |connection: Connection| maintenance::status(&connection).await;
        let answers = connector.ask_each_within(connector.deadline(), endpoints, ask).await;
        // Reject endpoints of several clusters, because only one of them would be cleaned up.
        etcdtool_client::check_one_cluster(etcdtool_client::headers(&answers))?;

        let mut alive = Vec::new();
        let mut failure = Error::usage("there is no endpoint");
        for (endpoint, (name, answer)) in endpoints.iter().zip(answers) {
            match answer {
                Ok(_) => alive.push(endpoint.clone()),
                Err(error) => {
                    let warning = format!("skipping {name}: {}", error.reason());
                    connector.reporter().warn(&warning);
                    failure = error;
                }
            }
        }
        if alive.is_empty() {
            return Err(failure);
        }

        let mut connections = Vec::new();
        for endpoint in alive.into_iter().cycle().take(count.min(MAX_CONNECTIONS)) {
            let connection = connector.endless_connection_to(endpoint);
            // Connects now, so that connecting is not measured.
            maintenance::status(&connection).await?;
            let kv = connection.kv().await?;
            connections.push((connection, kv));
        }
        Ok(Self { connector, connections, signals: Signals::for_command()?, has_limit: true })
    }

    /// Makes the load keep waiting for an unresponsive cluster instead of giving up.
    #[must_use]
    pub fn without_limit(self) -> Self {
        Self { has_limit: false, ..self }
    }

    pub fn connections(&self) -> impl Iterator<Item = &Connection> + Clone {
        self.connections.iter().map(|(connection, _)| connection)
    }

    /// Runs work that is not measured, unless a signal arrives first.
    pub async fn prepare<T>(&mut self, work: impl Future<Output = Result<T>>) -> LoadResult<T> {
        tokio::select! {
            done = work => Ok(done?),
            signal = self.signals.next() => Err(Stop::Signal(signal)),
        }
    }

    /// Measures as `run` does; a signal is an error.
    pub async fn measure(
        &mut self,
        plan: LoadPlan,
        request: impl AsyncFn(Client<'_>) -> Result<()>,
    ) -> LoadResult<Measured> {
        match self.run(plan, request).await? {
            (measured, None) => Ok(measured),
            (_, Some(signal)) => Err(Stop::Signal(signal)),
        }
    }

    /// Has each client send one request after the other, and returns the signal that ended the load
    /// early, if one did.
    ///
    /// # Errors
    /// If the cluster can't be reached any more and the load has no time limit. Failed requests are
    /// part of the result.
    pub async fn run(
        &mut self,
        plan: LoadPlan,
        request: impl AsyncFn(Client<'_>) -> Result<()>,
    ) -> Result<(Measured, Option<Signal>)> {
        self.run_clients(plan, &request).await
    }

    async fn run_clients(
        &mut self,
        plan: LoadPlan,
        request: &dyn Request,
    ) -> Result<(Measured, Option<Signal>)> {
        let progress =
            self.connector.reporter().progress("measuring", plan.requests(), Unit::Items);
        let schedule = Schedule::new(plan);
        let measured = RefCell::new(Measured::new()?);
        let in_flight = Cell::new(0);
        let last_answer = Cell::new(Instant::now());

        let client = async |(number, (connection, kv)): (usize, &(Connection, KvClient))| {
            while let Some(due) = schedule.next().await {
                in_flight.set(in_flight.get() + 1);
                let answer = request
                    .send(Client { number, connection, kv: kv.clone(), schedule: &schedule })
                    .await;
                in_flight.set(in_flight.get() - 1);
                if !is_unanswered(&answer) {
                    last_answer.set(Instant::now());
                }
                measured.borrow_mut().note(due.elapsed(), answer);
                progress.advance(1);
            }
        };

        let start = Instant::now();
        let signal = {
            let connections = self.connections.iter().cycle();
            let clients = (0..plan.clients).zip(connections).map(client);
            let mut clients = pin!(join_all(clients));
            let is_endless = matches!(plan.until, Until::Requests(_));
            let gives_up = is_endless && self.has_limit;
            tokio::select! {
                _ = &mut clients => None,
                () = schedule.over_for(GRACE) => None,
                error = unreachable(self.connector, &last_answer), if gives_up => return Err(error),
                signal = self.signals.next() => {
                    schedule.stop();
                    // Wait for requests in flight, because they may still write keys that the
                    // clean-up must remove.
                    let _ = time::timeout(GRACE, clients).await;
                    Some(signal)
                }
            }
        };

        let mut measured = measured.into_inner();
        if signal.is_none() {
            for _ in 0..in_flight.get() {
                measured.note(GRACE, Err(unanswered()));
            }
        }
        measured.took = start.elapsed();
        Ok((measured, signal))
    }
}

/// A type-erased request, so that all loads share one copy of the client code.
trait Request {
    fn send<'a>(&'a self, client: Client<'a>) -> LocalBoxFuture<'a, Result<()>>;
}

impl<F: AsyncFn(Client<'_>) -> Result<()>> Request for F {
    fn send<'a>(&'a self, client: Client<'a>) -> LocalBoxFuture<'a, Result<()>> {
        Box::pin(self(client))
    }
}

fn is_unanswered(answer: &Result<()>) -> bool {
    let kind = answer.as_ref().err().map(Error::kind);
    matches!(kind, Some(Kind::Unreachable | Kind::OutcomeUnknown))
}

fn unanswered() -> Error {
    let cause = format!("no response within {GRACE:?} after the load ended");
    Error::new(Kind::Unreachable, "the request timed out").cause(Stage::Timeout, None, cause)
}

/// Waits until neither the load's requests nor a test read get a response within the command
/// timeout, then returns the error.
async fn unreachable(connector: &Connector, last_answer: &Cell<Instant>) -> Error {
    let read = async || -> Result<()> {
        let mut kv = connector.connection_within(connector.fresh_deadline()).kv().await?;
        kv.get(etcdtool_client::kv::HEALTH_KEY, None).await?;
        Ok(())
    };
    loop {
        time::sleep(connector.command_timeout()).await;
        let start = Instant::now();
        if let Err(error) = read().await
            && error.kind() == Kind::Unreachable
            && last_answer.get() < start
        {
            return error.about("the load was stopped");
        }
    }
}

/// Counts the cluster's keys, or returns `None` if the user may not count them. Warns that other
/// clients will slow down, unless the cluster is known to be empty.
pub async fn count_all_keys(connector: &Connector) -> Result<Option<i64>> {
    let mut kv = connector.connection().kv().await?;
    let options = GetOptions::new().with_count_only().with_all_keys();
    let (count, found) = match kv.get([], Some(options)).await.map_err(Error::from) {
        Ok(counted) if counted.count() == 0 => return Ok(Some(0)),
        Ok(answer) => {
            let count = answer.count();
            (Some(count), format!("holds {}", counted(count, "key", "keys")))
        }
        Err(error) if error.kind() == Kind::Refused => (None, "may hold keys".to_owned()),
        Err(error) => return Err(error),
    };
    connector
        .reporter()
        .warn(&format!("the cluster {found}; the load will slow down its other clients"));
    Ok(count)
}
