//! Removes the keys and leases of a load.

use etcd_client::CompactionOptions;
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::{message, no_response_within};
use etcdtool_client::{Connector, Error, Result};

use super::Load;

/// The timeout for one clean-up step, as a multiple of the command timeout. Deleting thousands of
/// keys is slow.
const TIMEOUTS: u32 = 6;

#[derive(Clone, Debug, Default)]
pub struct Cleaned {
    /// The reason why something is left.
    pub problem: Option<Error>,
    /// The revision at which the keys were gone.
    pub revision: i64,
    /// The revision before which the history was compacted.
    pub compacted: Option<i64>,
    /// The endpoints of the members that were defragmented.
    pub defragmented: Vec<String>,
    /// Why the compaction or the defragmentation has failed.
    pub shrink_failure: Option<Error>,
}

impl Load<'_> {
    /// Runs the clean-up `work`, which returns the revision at which the keys were gone. Another
    /// signal cancels it. `left` turns a failure into an error that names what remains.
    pub async fn clean_up(
        &mut self,
        work: impl Future<Output = Result<i64>>,
        left: impl Fn(&Error) -> Error,
    ) -> Cleaned {
        let removed = tokio::select! {
            removed = work => removed,
            _ = self.signals.next() => {
                Err(given_up("another signal interrupted the clean-up".to_owned()))
            }
        };
        match removed {
            Ok(revision) => Cleaned { revision, ..Cleaned::default() },
            Err(error) => Cleaned { problem: Some(left(&error)), ..Cleaned::default() },
        }
    }
}

impl Cleaned {
    /// An error if something is left, or the space was not freed as requested.
    pub fn check(&self) -> Result<()> {
        self.problem.clone().or(self.shrink_failure.clone()).map_or(Ok(()), Err)
    }

    /// Prints the remaining keys and leases, for a command that ends with another error.
    pub fn report(&self, connector: &Connector) {
        if let Some(problem) = &self.problem {
            let advice = problem.hint_message().cloned().unwrap_or_default();
            let message = problem.message();
            let reason = problem.reason();
            let reporter = connector.reporter();
            reporter.problem(&message!("{message}: {reason}; {}", advice));
        }
    }

    /// Compacts the history if the keys are gone.
    pub async fn compact(&mut self, connector: &Connector) -> Result<()> {
        if self.problem.is_none() {
            let mut kv = connector.endless_connection().kv().await?;
            let physical = CompactionOptions::new().with_physical();
            kv.compact(self.revision, Some(physical)).await?;
            self.compacted = Some(self.revision);
        }
        Ok(())
    }
}

/// Limits the time of one step of a clean-up, so that a cluster that is gone doesn't block the
/// command.
pub(super) async fn step<T>(
    connector: &Connector,
    work: impl Future<Output = Result<T>>,
) -> Result<T> {
    let timeout = connector.command_timeout() * TIMEOUTS;
    let done = tokio::time::timeout(timeout, work).await;
    done.unwrap_or_else(|_| Err(given_up(no_response_within(timeout))))
}

fn given_up(reason: String) -> Error {
    Error::failed("the clean-up was not completed").cause(Stage::Timeout, None, reason)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failed_defragmentation_does_not_hide_the_keys_that_are_left() {
        let [problem, shrink_failure] = ["keys", "space"].map(|left| Some(Error::failed(left)));
        let cleaned = Cleaned { problem, shrink_failure, ..Cleaned::default() };
        assert_eq!(cleaned.check().unwrap_err().message(), "keys");
    }
}
