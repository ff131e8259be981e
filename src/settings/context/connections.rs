//! The connections of a command.
//!
//! Connections differ in their deadline. The client's `base/deadline.rs` lists the limits.
//!
//! | connection | right for |
//! |---|---|
//! | `cx.connection()` | the calls of a short command |
//! | `cx.connection_after_prompt()` | the same calls after a prompt, with a new deadline |
//! | `cx.endless_connection()` | streams and long work; `.with_command_timeout()` limits a single call |
//! | `connector.connection_within(deadline)` | a step with a deadline of its own |
//! | `connector.connection_to(endpoints, deadline)`, `.endless_connection_to(endpoint)` | chosen members |
//! | `cx.silent_connection()` | one attempt without a log-in or messages |

use std::sync::Arc;
use std::time::Duration;

use etcdtool_client::{Connection, ConnectionSettings, Connector, Deadline, Result};

use super::Context;

impl Context {
    /// The connector. Call [`Context::identify`] first, otherwise it may lack the password.
    pub fn connector(&self) -> &Connector {
        let new = || Connector::new(self.settings.connection.clone(), self.reporter.clone());
        self.connector.get_or_init(new)
    }

    pub fn connection(&self) -> Connection {
        self.connector().connection()
    }

    pub fn endless_connection(&self) -> Connection {
        self.connector().endless_connection()
    }

    /// A new connection with a new deadline, for use after a prompt: a proxy may have dropped an
    /// idle connection.
    pub fn connection_after_prompt(&self) -> Connection {
        let connector = self.connector();
        connector.connection_within(connector.fresh_deadline())
    }

    /// A connection for one attempt, which neither logs in nor prints messages.
    pub fn silent_connection(&self) -> Connection {
        Connection::silent(&self.settings.connection, self.reporter())
    }

    pub fn command_timeout(&self) -> Duration {
        self.settings.connection.command_timeout
    }

    /// Waits until a member is ready, up to `--wait-for-server`.
    pub async fn wait_for_server(&self) -> Result<()> {
        let deadline = Deadline::in_real_time(self.settings.connection.wait_for_server);
        etcdtool_client::wait_for_server(&self.anonymous_connection(deadline)).await
    }

    /// Waits until a server listens.
    pub async fn dial_without_end(&self) -> Result<()> {
        self.anonymous_connection(Deadline::never()).connect().await
    }

    /// Stops the tunnel from prompting. Call this before starting a user's program that reads the
    /// terminal.
    pub fn lend_terminal(&self) {
        if let Some(tunnel) = &self.settings.connection.tunnel {
            tunnel.end_prompts();
        }
    }

    /// A connection that does not log in, because logging in needs a leader and a password.
    fn anonymous_connection(&self, deadline: Deadline) -> Connection {
        let settings = ConnectionSettings { identity: None, ..self.settings.connection.clone() };
        let endpoints = settings.endpoints.clone();
        let reporter = self.reporter.clone();
        Connection::new(endpoints, Arc::new(settings), deadline, reporter)
    }
}
