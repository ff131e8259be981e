//! Reads the metrics of all members, at the start and at the end of the sample.

use std::time::Duration;

use etcdtool_client::base::error::Stage;
use etcdtool_client::{Connector, Deadline, Endpoint};
use etcdtool_client::{Error, Result};
use futures_util::future::join_all;

use super::metrics::Metrics;
use super::observation::{Problem, Reading};
use crate::metrics::Sample;
use crate::{MemberStatus, client_urls};

/// The timeout for reading the metrics of a member that did not return its status.
const SILENT_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) struct Scrape<'a> {
    /// The addresses from `--metrics-url`; empty to use the members' own endpoints.
    pub(super) addresses: &'a [Endpoint],
    /// Time between the samples; zero for one sample.
    pub(super) pause: Duration,
    /// Whether to try members that do not return their status. The metrics need neither the disk
    /// nor the database.
    pub(super) includes_silent: bool,
}

impl Scrape<'_> {
    /// The metrics of each member, in the same order. The sample lasts at least until `write` has
    /// ended, because the metrics count a sync only once it is complete.
    pub(super) async fn of_each(
        &self,
        members: &[MemberStatus],
        write: impl Future + Clone,
        connector: &Connector,
    ) -> Vec<Reading<Metrics>> {
        let addresses: Vec<_> = if self.addresses.is_empty() {
            members.iter().filter_map(|it| self.own_address(it, connector)).collect()
        } else {
            self.addresses.iter().map(|it| (it.clone(), None)).collect()
        };
        let reads =
            addresses.iter().map(|(at, timeout)| self.read(at, *timeout, write.clone(), connector));
        let results = join_all(reads).await;

        let of_member = |member: &MemberStatus| {
            let endpoint = member.endpoint().map_err(|error| Problem::from(&error));
            if self.includes_silent || endpoint.is_ok() {
                for ((address, _), result) in addresses.iter().zip(&results) {
                    match result {
                        Ok((id, metrics)) if *id == member.member.id => return Ok(metrics.clone()),
                        Err(error) if endpoint == Ok(address) => return Err(self.problem(error)),
                        _ => {}
                    }
                }
            }

            endpoint?;
            let errors: String = results
                .iter()
                .filter_map(|result| result.as_ref().err())
                .map(|error| format!("; {}", error.reason()))
                .collect();
            Err(Problem::failed(format!("no --metrics-url serves this member's metrics{errors}")))
        };

        members.iter().map(of_member).collect()
    }

    /// Why a member's own endpoint has not returned metrics. A port that serves only gRPC closes
    /// the connection without a reason, so this adds the remedy.
    fn problem(&self, error: &Error) -> Problem {
        let mut problem = Problem::from(error);
        let is_closed = error.causes().iter().any(|cause| cause.stage == Stage::Transport);
        if is_closed && self.addresses.is_empty() {
            problem.reason += "; if this port serves only gRPC, pass --metrics-url";
        }
        problem
    }

    /// Returns the member's metrics address, with a timeout if the command timeout does not apply.
    fn own_address(
        &self,
        member: &MemberStatus,
        connector: &Connector,
    ) -> Option<(Endpoint, Option<Duration>)> {
        match member.endpoint() {
            Ok(endpoint) => Some((endpoint.clone(), None)),
            Err(error) if !self.includes_silent || error.is_unconnected() || error.is_untried() => {
                None
            }
            Err(_) => Some((client_urls(&member.member, connector).next()?, Some(SILENT_TIMEOUT))),
        }
    }

    /// The metrics at one address, and the ID of the member that they are from.
    async fn read(
        &self,
        address: &Endpoint,
        timeout: Option<Duration>,
        write: impl Future,
        connector: &Connector,
    ) -> Result<(u64, Metrics)> {
        let sample = async || {
            let deadline = match timeout {
                Some(timeout) => Deadline::after(timeout),
                None => connector.fresh_deadline(),
            };
            Sample::take(&connector.connection_to([address.clone()], deadline)).await
        };
        let mut first = None;
        if !self.pause.is_zero() {
            first = Some(sample().await?);
            tokio::time::sleep(self.pause).await;
            write.await;
        }
        let last = sample().await?;
        let id = last
            .member()
            .ok_or_else(|| Error::failed("these are not the metrics of an etcd member"))?;
        // Drop a first sample from another member, which can happen behind a load balancer.
        let first = first.filter(|first| first.member() == Some(id));
        Ok((id, Metrics::new(first.as_ref(), &last)))
    }
}
