//! Distinguishes servers that are down from a client that cannot use them.

use etcdtool_client::Error;
use etcdtool_client::base::error::{Cause, Stage};

const SILENT: &str = "no response within";
/// Parts of the reasons, in lower case, for which a connection to a stopped server or machine
/// fails. A balancer or a forwarded port accepts the connection first, and then closes it.
const DOWN: [&str; 6] = [
    SILENT,
    "connection refused",
    "connection timed out",
    "no route to host",
    "no such socket",
    "closed the connection at once",
];

/// Whether every endpoint has refused the connection or stayed silent.
pub(super) fn is_outage(error: &Error) -> bool {
    !error.causes().is_empty() && error.causes().iter().all(is_down)
}

fn is_down(cause: &Cause) -> bool {
    let reason = cause.message.to_lowercase();
    match cause.stage {
        // A proxy that fails shows nothing about the servers behind it.
        Stage::Connect if reason.starts_with("the proxy at ") => false,
        Stage::Connect => DOWN.iter().any(|part| reason.contains(part)),
        // A frozen member accepts the connection, and never answers the handshake.
        Stage::Tls => reason.starts_with(SILENT),
        // The reason names a silent name server, proxy or tunnel.
        Stage::Timeout => reason.starts_with(SILENT) && !reason.contains(" from the "),
        Stage::Settings
        | Stage::Dns
        | Stage::Authentication
        | Stage::Quorum
        | Stage::ServerRefusal
        | Stage::Transport
        | Stage::Local => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outage_needs_a_refusal_or_silence_from_every_endpoint() {
        let refused = (Stage::Connect, "connection refused, nothing listens there");
        let frozen = (Stage::Tls, "no response within 2s: the connection opened");
        for (causes, expected) in [
            (&[refused, frozen][..], true),
            (&[(Stage::Connect, "no route to host")], true),
            (&[(Stage::Timeout, "no response within 1s")], true),
            (&[(Stage::Timeout, "no response within 1s from the name server")], false),
            (&[], false),
            (&[refused, (Stage::Dns, "no response within 2s from the name server")], false),
            (&[refused, (Stage::Tls, "the server requires TLS")], false),
            (&[(Stage::Connect, "this is not etcd: it does not speak HTTP/2")], false),
            (&[(Stage::Connect, "the proxy at proxy:3128: connection refused")], false),
        ] {
            let mut error = Error::failed("no endpoint could be reached");
            for (stage, reason) in causes {
                error = error.cause(*stage, None, *reason);
            }
            assert_eq!(is_outage(&error), expected, "{causes:?}");
        }
    }
}
