//! Which of the calls in a member's metrics count as failures of the server.

use std::collections::HashMap;

use etcdtool_client::base::printable;
use serde::{Deserialize, Serialize};

use crate::metrics::{Sample, label};

/// The counter of calls, with a series for each method and gRPC code.
pub(crate) const REQUESTS: &str = "grpc_server_handled_total";

/// The gRPC codes that count as failures of the server, as in the alerts of etcd's monitoring
/// mixin.
const FAILURES: [&str; 7] = [
    "Unknown",
    "FailedPrecondition",
    "ResourceExhausted",
    "Internal",
    "Unavailable",
    "DataLoss",
    "DeadlineExceeded",
];

/// The services that also use one of those codes for an ordinary answer.
const ANSWERS: [(&str, &str); 4] = [
    // Authentication is off, or a user or a role exists already.
    ("etcdserverpb.Auth", "FailedPrecondition"),
    // A lease with that ID exists already.
    ("etcdserverpb.Lease", "FailedPrecondition"),
    // The election has no leader, or another one.
    ("v3electionpb.Election", "Unknown"),
    // A client has given up waiting for a lock, on etcd 3.5.
    ("v3lockpb.Lock", "Unknown"),
];

/// A gRPC method, and the code with which it has failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailedCall {
    pub method: String,
    pub code: String,
}

/// Whether the series with these labels counts requests. Streams do not count, because a stream
/// ends when its client exits, which is not a failure.
pub(crate) fn is_request(labels: &str) -> bool {
    label(labels, "grpc_type") == Some("unary")
}

/// Whether the series with these labels counts failed requests.
pub(crate) fn is_failure(labels: &str) -> bool {
    let service = label(labels, "grpc_service").unwrap_or_default();
    let code = label(labels, "grpc_code").unwrap_or_default();
    is_request(labels) && FAILURES.contains(&code) && !ANSWERS.contains(&(service, code))
}

/// The call that has failed most often between two samples; `None` if no call has failed.
pub(crate) fn most_frequent(first: &Sample, last: &Sample) -> Option<FailedCall> {
    let before: HashMap<_, _> = first.series(REQUESTS).collect();
    let mut most = None;
    let mut most_failures = 0.0;
    for (labels, count) in last.series(REQUESTS) {
        let failures = count - before.get(labels).unwrap_or(&0.0);
        if failures > most_failures && is_failure(labels) {
            most = Some(labels);
            most_failures = failures;
        }
    }

    let text = |name| Some(printable(label(most?, name)?.as_bytes()).to_string());
    Some(FailedCall { method: text("grpc_method")?, code: text("grpc_code")? })
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use super::*;

    fn labels(service: &str, method: &str, code: &str) -> String {
        format!(
            r#"{{grpc_code="{code}",grpc_method="{method}",grpc_service="{service}",grpc_type="unary"}}"#
        )
    }

    #[test]
    fn code_is_excused_only_for_the_service_that_answers_with_it() {
        for (service, code, expected) in [
            ("etcdserverpb.Auth", "FailedPrecondition", false),
            ("etcdserverpb.Lease", "FailedPrecondition", false),
            ("v3electionpb.Election", "Unknown", false),
            ("v3lockpb.Lock", "Unknown", false),
            ("etcdserverpb.KV", "PermissionDenied", false),
            ("etcdserverpb.KV", "FailedPrecondition", true),
            ("etcdserverpb.Auth", "Unknown", true),
            ("etcdserverpb.Lease", "Unavailable", true),
            ("v3electionpb.Election", "FailedPrecondition", true),
            ("v3lockpb.Lock", "Unavailable", true),
        ] {
            assert_eq!(is_failure(&labels(service, "Call", code)), expected, "{service} {code}");
        }
    }

    #[test]
    fn most_frequent_failure_is_counted_between_the_samples() {
        let sample = |[logins, reads, puts]: [u64; 3]| {
            let lines = [
                (labels("etcdserverpb.Auth", "Authenticate", "FailedPrecondition"), logins),
                (labels("etcdserverpb.KV", "Range", "Unavailable"), reads),
                (labels("etcdserverpb.KV", "Put", "ResourceExhausted"), puts),
            ];
            let lines = lines.map(|(labels, count)| format!("{REQUESTS}{labels} {count}\n"));
            Sample::new(lines.concat(), Instant::now())
        };
        let first = sample([0, 1000, 0]);
        let call = most_frequent(&first, &sample([90, 1005, 20])).unwrap();
        assert_eq!([call.method, call.code], ["Put", "ResourceExhausted"]);
        assert_eq!(most_frequent(&first, &sample([90, 1000, 0])), None);
    }
}
