//! The lines of `--debug`: the method, the endpoint, the result and the time of each call.
//! Requests, responses and headers never get here, because they contain values and credentials.

use std::time::Instant;

use crate::base::{Reporter, readable_duration};
use crate::connection::call::call_error::Failure;
use crate::rpc::Rpc;

/// The log line of one call, which is printed when the result is known.
pub(crate) struct CallLog {
    reporter: Reporter,
    /// The method and the endpoint, such as `KV/Put at 127.0.0.1:2379`.
    call: String,
    start: Instant,
    /// Whether the call is a stream without an end, such as a watch.
    is_endless: bool,
    has_response: bool,
    is_logged: bool,
}

impl CallLog {
    pub(crate) fn start(reporter: Reporter, rpc: Rpc, endpoint: &str) -> Self {
        let method = rpc.path.rsplit('.').next().unwrap_or(rpc.path);
        Self {
            reporter,
            call: format!("{method} at {endpoint}"),
            start: Instant::now(),
            is_endless: rpc.endless && !rpc.in_chunks,
            has_response: false,
            is_logged: false,
        }
    }

    /// Records a part of the response. An endless stream is logged now, because its end may be
    /// days away.
    pub(crate) fn responded(&mut self) {
        self.has_response = true;
        if self.is_endless && !self.is_logged {
            self.log("stream opened");
        }
    }

    /// Logs a failure, also of a stream that was logged when it opened.
    pub(crate) fn failed(&mut self, failure: &Failure) {
        self.log(&format!("failed: {}", failure.reason()));
    }

    fn log(&mut self, result: &str) {
        self.is_logged = true;
        let took = readable_duration(self.start.elapsed());
        self.reporter.detail(&format!("{}: {result} ({took})", self.call));
    }
}

/// Logs a call without a failure, because callers drop a response once they have read enough, and
/// drop a call that has timed out or that another member has answered.
impl Drop for CallLog {
    fn drop(&mut self) {
        if !self.is_logged {
            self.log(if self.has_response { "OK" } else { "cancelled without a response" });
        }
    }
}
