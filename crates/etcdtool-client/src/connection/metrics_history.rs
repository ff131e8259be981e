//! Which endpoints have served metrics during this run, and so how often a read may dial them.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use crate::dial::endpoint::Endpoint;
use crate::dial::error::MAX_CLOSED;

/// A balancer closes a connection if it has picked a dead member, so another attempt can succeed. A
/// port that serves only gRPC closes each one, and differs only by never having served metrics.
#[derive(Debug, Default)]
pub struct MetricsHistory(Mutex<HashMap<String, Seen>>);

#[derive(Clone, Copy, Debug)]
enum Seen {
    Served,
    /// The endpoint has closed all connections of one read, and has never served metrics.
    AlwaysClosed,
}

impl MetricsHistory {
    /// The maximum number of attempts for the next read.
    pub(crate) fn attempts(&self, endpoint: &Endpoint) -> u32 {
        match self.lock().get(endpoint.as_str()) {
            Some(Seen::AlwaysClosed) => 1,
            Some(Seen::Served) | None => MAX_CLOSED,
        }
    }

    pub(crate) fn record_served(&self, endpoint: &Endpoint) {
        self.lock().insert(endpoint.as_str().to_owned(), Seen::Served);
    }

    /// Records that the endpoint has closed the connection at each attempt of a read.
    pub(crate) fn record_closed(&self, endpoint: &Endpoint) {
        self.lock().entry(endpoint.as_str().to_owned()).or_insert(Seen::AlwaysClosed);
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<String, Seen>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_endpoint_that_has_never_served_metrics_loses_its_retries() {
        let history = MetricsHistory::default();
        let endpoint = Endpoint::parse("one:2379", false).unwrap();
        let other = Endpoint::parse("other:2379", false).unwrap();

        history.record_closed(&endpoint);
        assert_eq!(history.attempts(&endpoint), 1);
        assert_eq!(history.attempts(&other), MAX_CLOSED);

        history.record_served(&endpoint);
        history.record_closed(&endpoint);
        assert_eq!(history.attempts(&endpoint), MAX_CLOSED);
    }
}
