//! Waits until the cluster is ready for a change, or for a member to stop.

use std::time::Duration;

use etcdtool_client::base::error::ServerError;
use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_cluster::plan::MembershipPlan;
use tokio::time::{Instant, sleep};

use crate::settings::context::Context;

const PAUSE: Duration = Duration::from_millis(250);
/// The default wait for a change. It exceeds the 5 seconds for which etcd requires its members to
/// have been connected.
const SETTLING_TIME: Duration = Duration::from_secs(10);
/// After this time a wait is unusually long, so the user gets advice.
const LONG_WAIT: Duration = Duration::from_secs(15);

/// The state of a polling wait, with an optional deadline that starts to run when the wait is
/// created.
pub(super) struct Waiting {
    is_on: bool,
    end: Option<Instant>,
    last_message: String,
    /// When to print the advice for the current wait; `None` once it is printed.
    advice_due: Option<Instant>,
}

impl Waiting {
    /// Waits for at most `limit`, or without a deadline if that is `None`.
    pub(super) fn up_to(limit: Option<Duration>) -> Self {
        let end = limit.and_then(|time| Instant::now().checked_add(time));
        Self { is_on: true, end, ..Self::off() }
    }

    /// Does not wait at all.
    pub(super) fn off() -> Self {
        Self { is_on: false, end: None, last_message: String::new(), advice_due: None }
    }

    /// Waits for members that have just connected, for at most `--command-timeout` if that is
    /// given. Doesn't wait if etcd would refuse the change for another reason.
    pub(super) fn for_change(plan: &MembershipPlan, cx: &Context) -> Self {
        if !plan.is_acceptable() {
            return Self::off();
        }
        let limit = cx.settings().connection.explicit_timeout().unwrap_or(SETTLING_TIME);
        Self::up_to(Some(limit))
    }

    pub(super) fn is_on(&self) -> bool {
        self.is_on
    }

    /// Sleeps for one polling interval. Prints `message` the first time, and `advice` after
    /// `LONG_WAIT`. Returns false at once if waiting is off or the deadline has passed.
    pub(super) async fn pause(&mut self, message: &str, advice: &Message, cx: &Context) -> bool {
        if !self.is_on || self.end.is_some_and(|end| Instant::now() >= end) {
            return false;
        }
        if self.last_message != message {
            cx.reporter().status(message);
            message.clone_into(&mut self.last_message);
            self.advice_due = Some(Instant::now() + LONG_WAIT);
        }
        if self.advice_due.take_if(|due| *due <= Instant::now()).is_some() {
            cx.reporter().warn(&message!("still {message}: {}", advice.clone()));
        }
        sleep(PAUSE).await;
        true
    }

    /// Makes a change, and retries it while its error is temporary.
    pub(super) async fn repeat<T>(
        &mut self,
        connection: &Connection,
        cx: &Context,
        is_temporary: fn(&Error) -> bool,
        change: impl AsyncFn(&Connection) -> Result<T>,
    ) -> Result<T> {
        let advice = message!(
            "etcd refuses the change while too many voters are down. Start the voters that `{}` cannot reach, or remove those that are lost for good with `{}`",
            Suggestion::on_cluster("health"),
            Suggestion::on_cluster("member remove")
        );
        let mut answer = change(connection).await;
        while let Err(error) = &answer
            && is_temporary(error)
            && self.pause("waiting until etcd accepts the change", &advice, cx).await
        {
            answer = change(&connection.with_command_timeout()).await;
        }
        answer
    }
}

/// Whether etcd refuses a change because its members have not been connected for 5 seconds.
pub(super) fn is_unsettled(error: &Error) -> bool {
    error.is(ServerError::UnhealthyCluster)
}
