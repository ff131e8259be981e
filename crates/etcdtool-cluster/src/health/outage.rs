//! Distinguishes servers that are down from a client that cannot use them.

use etcdtool_client::Error;
use etcdtool_client::base::error::{Cause, Stage};

/// Whether every endpoint has refused or closed the connection, or stayed silent without a reason.
pub(super) fn is_outage(error: &Error) -> bool {
    !error.is_defragmenting() && !error.causes().is_empty() && error.causes().iter().all(is_down)
}

fn is_down(cause: &Cause) -> bool {
    match cause.dial {
        Some(failure) => failure.is_down(),
        // The member has accepted the connection, and then not responded to a request.
        None => cause.stage == Stage::Timeout,
    }
}

#[cfg(test)]
mod tests {
    use etcdtool_client::base::error::DialFailure::{
        Certificate, Closed, Intermediary, NoRoute, NothingListens, Other, Silent, TlsMismatch,
    };

    use super::*;

    #[test]
    fn outage_needs_a_refusal_or_silence_from_every_endpoint() {
        for (failures, expected) in [
            (&[NothingListens, Silent, Closed, NoRoute][..], true),
            (&[], false),
            (&[NothingListens, Intermediary], false),
            (&[NothingListens, TlsMismatch], false),
            (&[Certificate], false),
            (&[Other], false),
        ] {
            let mut error = Error::failed("no endpoint could be reached");
            for failure in failures {
                error = error.cause(Stage::Timeout, None, "any words").with_dial_failure(*failure);
            }
            assert_eq!(is_outage(&error), expected, "{failures:?}");
        }
    }

    #[test]
    fn unanswered_request_is_an_outage_but_a_refused_one_is_not() {
        let failed = |stage| Error::failed("listing failed").cause(stage, None, "any words");
        assert!(is_outage(&failed(Stage::Timeout)));
        assert!(!is_outage(&failed(Stage::Authentication)));
    }
}
