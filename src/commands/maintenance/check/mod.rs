//! `check`: measures the cluster under load, or a disk, and judges the result.

pub mod datascale;
pub mod disk;
pub mod perf;

use clap::{Args, Subcommand, ValueEnum};
use etcdtool_client::base::Outcome;
use etcdtool_client::base::process::Signal;
use etcdtool_client::{Result, maintenance};
use etcdtool_cluster::defragmentation::{DefragTarget, DefragTargets, OtherRuns};
use etcdtool_cluster::load::{Cleaned, Client, Keys, Load, LoadPlan, Measured, Stop};

use crate::commands::maintenance::defrag::sequence::{Sequence, after_change, require_permission};
use crate::commands::maintenance::defrag::{mention_learners, warn_of_faults};
use crate::output::Printer;
use crate::settings::context::Context;

/// Check the performance of the cluster under load, or of a disk
#[derive(Clone, Debug, Subcommand)]
pub enum CheckCommand {
    Perf(perf::PerfArgs),
    Datascale(datascale::DatascaleArgs),
    Disk(disk::DiskArgs),
}

impl CheckCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        match self {
            Self::Perf(args) => perf::run(args, cx, printer).await,
            Self::Datascale(args) => datascale::run(args, cx, printer).await,
            Self::Disk(args) => printer.run(disk::run(args, cx)).await,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Size {
    /// Small
    #[value(name = "s", alias = "small")]
    Small,
    /// Medium
    #[value(name = "m", alias = "medium")]
    Medium,
    /// Large
    #[value(name = "l", alias = "large")]
    Large,
    /// Extra large
    #[value(name = "xl", alias = "xLarge")]
    ExtraLarge,
}

/// How `--auto-compact` and `--auto-defrag` work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shrinking {
    /// With the checks, the order and the exit codes of `defrag`.
    Checked,
    /// As in etcdctl: each endpoint in turn, until one fails.
    Unchecked,
}

/// The flags of `perf` and `datascale`.
#[derive(Args, Clone, Debug)]
pub(crate) struct LoadOptions {
    /// Size of the load: s, m, l or xl
    #[arg(long = "load", value_name = "SIZE", default_value = "s", hide_possible_values = true)]
    size: Size,
    /// Compact the history at the end
    #[arg(long)]
    auto_compact: bool,
    /// Defragment the members at the end, one at a time
    #[arg(long)]
    auto_defrag: bool,
}

impl LoadOptions {
    fn size_name(&self) -> &'static str {
        self.pick(["s", "m", "l", "xl"])
    }

    /// Picks the value for the selected load size.
    fn pick<T>(&self, [s, m, l, xl]: [T; 4]) -> T {
        match self.size {
            Size::Small => s,
            Size::Medium => m,
            Size::Large => l,
            Size::ExtraLarge => xl,
        }
    }

    /// Writes a new key with each request, awaits `then`, and deletes the keys. The result includes
    /// the signal that interrupted the run, if any.
    pub(crate) async fn run<T>(
        &self,
        load: &mut Load<'_>,
        plan: LoadPlan,
        keys: &Keys,
        then: impl Future<Output = T>,
        shrinking: Shrinking,
        cx: &Context,
    ) -> Result<(Measured, Cleaned, Option<Signal>, T)> {
        let write = async |mut client: Client<'_>| {
            client.kv.put(keys.next_key(), keys.value(), None).await?;
            Ok(())
        };
        let is_checked = shrinking == Shrinking::Checked;
        if self.auto_defrag && is_checked {
            require_permission(cx).await?;
        }
        if self.auto_defrag && cx.reporter().shows_status() {
            warn_of_faults(&DefragTargets::of_endpoints(cx.connector()).await.members, cx);
        }

        let written = load.run(plan, write).await;
        let then = then.await;
        let delete = keys.delete(cx.connector());
        let mut cleaned = load.clean_up(delete, |error| keys.left(error)).await;
        let (measured, signal) = written.inspect_err(|_| cleaned.report(cx.connector()))?;

        let signal = match load.prepare(Box::pin(self.shrink(&mut cleaned, shrinking, cx))).await {
            Ok(()) => signal,
            Err(Stop::Signal(later)) => signal.or(Some(later)),
            // Fail only after the report, so that the measurement is not lost.
            Err(Stop::Failed(error)) if is_checked && !error.is_signal() => {
                cleaned.shrink_failure = Some(after_change(error));
                signal
            }
            Err(Stop::Failed(error)) => return Err(error),
        };
        Ok((measured, cleaned, signal, then))
    }

    /// Compacts and defragments, as requested.
    async fn shrink(
        &self,
        cleaned: &mut Cleaned,
        shrinking: Shrinking,
        cx: &Context,
    ) -> Result<()> {
        if self.auto_compact {
            cleaned.compact(cx.connector()).await?;
        }
        if !self.auto_defrag {
            return Ok(());
        }

        let endpoints = &cx.settings().connection.endpoints;
        if shrinking == Shrinking::Unchecked {
            for endpoint in endpoints {
                maintenance::defragment(&cx.connector().endless_connection_to(endpoint.clone()))
                    .await?;
                cleaned.defragmented.push(endpoint.as_str().to_owned());
            }
            return Ok(());
        }

        let mut other_runs = OtherRuns::at_endpoints(cx.connector());
        let survey = async || DefragTargets::of_endpoints(cx.connector()).await;
        let targets = other_runs.when_idle(survey).await;
        other_runs.narrow_to(&targets.members);
        mention_learners(&targets, cx);
        for (name, _) in &targets.failed {
            cx.reporter()
                .warn(&format!("{name} is not responding, so it will not be defragmented"));
        }
        let report = |target: DefragTarget, done: Result<_>, _| {
            if done.is_ok() {
                cleaned.defragmented.push(target.endpoint.as_str().to_owned());
            }
            Ok(())
        };
        let result =
            Sequence::AFTER_CHANGE.run(targets, &other_runs, async |_| Ok(()), report, cx).await;
        // Scripts expect the report in the order of --endpoints.
        cleaned
            .defragmented
            .sort_by_key(|done| endpoints.iter().position(|it| it.as_str() == done));
        result
    }
}
