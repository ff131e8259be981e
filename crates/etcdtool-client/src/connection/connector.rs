//! Makes the connections of a command. They share the log-in and the expected cluster.
//! `base/deadline.rs` lists their time limits.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use futures_util::future::join_all;

use crate::base::Reporter;
use crate::{Connection, ConnectionSettings, Deadline, Endpoint, ExpectedCluster, Login};

pub struct Connector {
    settings: Arc<ConnectionSettings>,
    log_in: OnceLock<Arc<Login>>,
    home: Arc<ExpectedCluster>,
    deadline: OnceLock<Deadline>,
    reporter: Reporter,
}

impl Connector {
    /// Creates a connector without connecting. The password must already be in the settings.
    pub fn new(settings: ConnectionSettings, reporter: Reporter) -> Self {
        Self {
            settings: Arc::new(settings),
            log_in: OnceLock::new(),
            home: Arc::default(),
            deadline: OnceLock::new(),
            reporter,
        }
    }

    pub fn settings(&self) -> &ConnectionSettings {
        &self.settings
    }

    pub fn reporter(&self) -> &Reporter {
        &self.reporter
    }

    /// The command's deadline. It starts on first use, so that time spent at earlier prompts does
    /// not count.
    pub fn deadline(&self) -> Deadline {
        *self.deadline.get_or_init(|| self.settings.deadline())
    }

    /// A connection for a short command. Its calls share the command's deadline only if that is
    /// fixed; a soft one restarts for each call.
    pub fn connection(&self) -> Connection {
        self.connection_within(self.deadline())
    }

    /// A new deadline, for the next round of repeated work.
    pub fn fresh_deadline(&self) -> Deadline {
        self.settings.deadline()
    }

    /// A connection with its own deadline, for one step of a command.
    pub fn connection_within(&self, deadline: Deadline) -> Connection {
        self.connection_to(self.settings.endpoints.clone(), deadline)
    }

    /// Accepts the next cluster that responds, whatever its ID is.
    pub fn forget_cluster(&self) {
        self.home.forget();
    }

    /// Logs in again for the next connection.
    pub fn renew_log_in(&self) {
        if let Some(log_in) = self.log_in.get() {
            log_in.renew();
        }
    }

    pub fn command_timeout(&self) -> Duration {
        self.settings.command_timeout
    }

    /// See [`ConnectionSettings::side_timeout`].
    pub fn side_timeout(&self, near: Duration) -> Duration {
        self.settings.side_timeout(near)
    }

    /// A connection without a deadline, for streams and long work.
    /// [`Connection::with_command_timeout`] limits a single call.
    pub fn endless_connection(&self) -> Connection {
        self.connection_within(Deadline::never())
    }

    /// Like [`Connector::endless_connection`], to this member only.
    pub fn endless_connection_to(&self, endpoint: Endpoint) -> Connection {
        self.connection_to([endpoint], Deadline::never())
    }

    /// A connection to any of `endpoints`, instead of the endpoints in the settings.
    pub fn connection_to(
        &self,
        endpoints: impl Into<Vec<Endpoint>>,
        deadline: Deadline,
    ) -> Connection {
        let endpoints: Vec<Endpoint> = endpoints.into();
        let settings = Arc::clone(&self.settings);
        let log_in =
            self.log_in.get_or_init(|| Login::with_cache(&settings, self.reporter.clone()).into());
        let log_in = Arc::clone(log_in);
        let reporter = self.reporter.clone();
        let home = match endpoints.len() {
            // A single endpoint was chosen on purpose, so do not require it to be in the command's
            // cluster.
            1 => Arc::default(),
            _ => Arc::clone(&self.home),
        };
        Connection::sharing(log_in, home, endpoints, settings, deadline, reporter)
    }

    /// Like [`Connector::ask_each_within`] with the command's deadline. Warns if the endpoints
    /// belong to different clusters.
    pub async fn ask_each<T, F: Future<Output = T>>(
        &self,
        endpoints: &[Endpoint],
        ask: impl Fn(Connection) -> F,
    ) -> Vec<(String, T)> {
        let ask = |connection: Connection| {
            let answer = ask(connection.clone());
            async move { (answer.await, connection.cluster_id()) }
        };
        let answers = self.ask_each_within(self.deadline(), endpoints, ask).await;
        if self.settings.is_native {
            let ids =
                answers.iter().filter_map(|(endpoint, (_, id))| Some((endpoint.as_str(), (*id)?)));
            self.home.warn_of_several(ids, &self.reporter);
        }
        answers.into_iter().map(|(endpoint, (answer, _))| (endpoint, answer)).collect()
    }

    /// Calls `ask` for all endpoints at once. The results are in the order of the endpoints.
    pub async fn ask_each_within<T, F: Future<Output = T>>(
        &self,
        deadline: Deadline,
        endpoints: &[Endpoint],
        ask: impl Fn(Connection) -> F,
    ) -> Vec<(String, T)> {
        let connect = |endpoint: &Endpoint| self.connection_to([endpoint.clone()], deadline);
        let answers = join_all(endpoints.iter().map(connect).map(ask)).await;
        endpoints.iter().map(|it| it.as_str().to_owned()).zip(answers).collect()
    }
}
