//! Why an endpoint could not be dialled.

use std::fmt;

use crate::base::error::{DialFailure, Stage};
use crate::dial::endpoint::Endpoint;

/// The hint for an address such as `::1:2379`, where the intended port is parsed as part of the
/// address.
const BRACKETS: &str = "an IPv6 address with a port needs brackets, for example [::1]:2379";

/// Maximum number of dials while the connection keeps being closed. A load balancer closes it if it
/// picked a dead member, and the next dial may reach another one.
pub(crate) const MAX_CLOSED: u32 = 10;

pub(crate) const NOT_ETCD: &str =
    "check the port: etcd serves clients on 2379; 2380 is for traffic between members";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialError {
    /// The endpoint as the user wrote it.
    pub(crate) endpoint: String,
    pub(crate) stage: Stage,
    pub(crate) failure: DialFailure,
    pub(crate) message: String,
    pub(crate) hint: Option<String>,
    /// Whether the endpoint may have the wrong scheme: `http` for a port with TLS, or the reverse.
    pub(crate) is_scheme_suspect: bool,
    /// Whether a server has accepted and kept the connection, so that the address is not the
    /// problem.
    pub(crate) is_accepted: bool,
    /// Whether a tunnel's program is missing or cannot be started, so that waiting does not help.
    pub(crate) lacks_program: bool,
}

impl DialError {
    pub(crate) fn new(stage: Stage, failure: DialFailure, message: impl Into<String>) -> Self {
        Self {
            endpoint: String::new(),
            stage,
            failure,
            message: message.into(),
            hint: None,
            is_scheme_suspect: false,
            is_accepted: false,
            lacks_program: false,
        }
    }

    pub(crate) fn closed(stage: Stage, message: impl Into<String>) -> Self {
        Self::new(stage, DialFailure::Closed, message).hint(NOT_ETCD)
    }

    /// An error of the proxy or the tunnel.
    pub(crate) fn of_intermediary(message: impl Into<String>) -> Self {
        Self::new(Stage::Connect, DialFailure::Intermediary, message)
    }

    /// Identifies why ssh or kubectl could not connect to the member. They report that only as the
    /// operating system's message.
    #[must_use]
    pub(crate) fn of_forwarding(mut self) -> Self {
        let reason = self.message.to_lowercase();
        if reason.contains("connection refused") {
            self.failure = DialFailure::NothingListens;
        } else if reason.contains("no route to host") {
            self.failure = DialFailure::NoRoute;
        } else if reason.contains("connection timed out") {
            self.failure = DialFailure::Silent;
        }
        self
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.failure == DialFailure::Closed
    }

    #[must_use]
    pub(crate) fn hint(mut self, hint: &str) -> Self {
        self.hint = Some(hint.to_owned());
        self
    }

    /// Rewrites the TLS flags in the hint to their `--dest-` forms.
    #[must_use]
    pub(crate) fn of_destination(mut self) -> Self {
        self.hint = self.hint.map(|hint| {
            ["cacert", "cert", "key"].iter().fold(hint, |hint, flag| {
                hint.replace(&format!("--{flag}"), &format!("--dest-{flag}"))
            })
        });
        self
    }

    #[must_use]
    pub(crate) fn at(mut self, endpoint: &Endpoint) -> Self {
        endpoint.as_str().clone_into(&mut self.endpoint);
        if endpoint.lacks_brackets() { self.hint(BRACKETS) } else { self }
    }
}

impl fmt::Display for DialError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}: {}", self.stage, self.endpoint, self.message)
    }
}

pub(crate) fn root_cause(error: &dyn std::error::Error) -> String {
    let mut error = error;
    while let Some(source) = error.source() {
        error = source;
    }
    error.to_string()
}
