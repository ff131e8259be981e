//! Ends `mirror --once` if TLS keeps failing, so that a cron job does not hang. The mirror itself
//! would wait for the member, or for a new certificate.

use std::time::Duration;

use etcdtool_client::base::error::{Cause, DialFailure, Kind, Stage};
use etcdtool_client::cluster::{Listing, list_members};
use etcdtool_client::{Connection, Error, is_transient};
use etcdtool_keys::mirror::ContinuousMirror;
use tokio::time::{Instant, sleep};

const INTERVAL: Duration = Duration::from_secs(2);
/// A shorter failure is ignored, because a load balancer also closes connections while its members
/// restart.
const LIMIT: Duration = Duration::from_secs(20);

/// How long the handshakes have been failing.
pub(super) struct FailedHandshakes {
    /// Whether only rejections count, because `--give-up-after` limits the wait for a member.
    has_own_limit: bool,
    since: Option<Instant>,
}

impl FailedHandshakes {
    pub(super) fn new(give_up_after: Option<Duration>) -> Self {
        Self { has_own_limit: give_up_after.is_some(), since: None }
    }

    /// Records the error of an attempt, if any, and returns whether it is time to give up.
    pub(super) fn is_lasting(&mut self, error: Option<&Error>) -> bool {
        if !error.is_some_and(|error| self.counts(error)) {
            self.since = None;
            return false;
        }
        self.since.get_or_insert_with(Instant::now).elapsed() >= LIMIT
    }

    fn counts(&self, error: &Error) -> bool {
        let causes = error.causes();
        let is_of_tls = !causes.is_empty() && causes.iter().all(is_of_handshake);
        error.kind() == Kind::Unreachable
            && is_of_tls
            && !(self.has_own_limit && is_transient(error))
    }
}

fn is_of_handshake(cause: &Cause) -> bool {
    cause.stage == Stage::Tls || cause.dial == Some(DialFailure::UnfinishedHandshake)
}

/// Returns an error once the handshakes with either cluster have kept failing.
pub(super) async fn lasting_error(
    mirror: &ContinuousMirror,
    give_up_after: Option<Duration>,
) -> Error {
    tokio::select! {
        error = poll(&mirror.source, give_up_after) => error.about("querying the source"),
        error = poll(&mirror.destination, give_up_after) => error.about("querying the destination"),
    }
}

async fn poll(connection: &Connection, give_up_after: Option<Duration>) -> Error {
    let mut handshakes = FailedHandshakes::new(give_up_after);
    loop {
        sleep(INTERVAL).await;
        let error = list_members(&connection.with_command_timeout(), Listing::Local).await.err();
        if handshakes.is_lasting(error.as_ref())
            && let Some(error) = error
        {
            return error;
        }
    }
}
