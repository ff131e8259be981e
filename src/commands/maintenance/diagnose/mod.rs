//! `diagnose`: the causes of a slow cluster, or of a member that does not start.

mod files;
pub mod output;
mod prefix;

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_cluster::causes::{Diagnosis, NoteKind};
use etcdtool_cluster::describe_copy;
use etcdtool_cluster::health::{self, Observation, Scope};

use self::files::FileOptions;
use self::output::DiagnoseOutput;
use crate::commands::shared::checked;
use crate::output::{Output, Printer};
use crate::settings::context::Context;
use crate::settings::options::{MetricsOptions, not_negative};

const EXAMPLES: &str = "\
Examples:
  etcdtool diagnose
  etcdtool diagnose --sample 30s       # for a problem that comes and goes
  etcdtool diagnose --from bundle.json # saved by 'health --save'
  etcdtool diagnose -o json
  etcdtool diagnose etcd.log
  journalctl -u etcd | etcdtool diagnose --data-dir /var/lib/etcd --log -

Prints the causes, most likely first, each with evidence and a remedy. It does not change anything.
Exits with 0 if nothing was found, 6 if a cause was found or too little could be checked, and 7 if
the cluster refuses the login.";

/// The maximum number of repeated log messages that match no rule to print on stderr.
const MAX_MESSAGES: usize = 10;

/// Find out why the cluster is slow, or why a member does not start
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DiagnoseArgs {
    /// Measure the cluster for DURATION
    #[arg(long, value_name = "DURATION", default_value = "3s", value_parser = not_negative)]
    sample: Duration,
    #[command(flatten)]
    metrics: MetricsOptions,
    /// Use the measurements in FILE, saved by 'health --save', instead of a cluster
    #[arg(long, value_name = "FILE", conflicts_with_all = ["sample", "metrics_url"])]
    from: Option<PathBuf>,
    #[command(flatten)]
    files: FileOptions,
}

impl DiagnoseArgs {
    /// Whether the command reads saved measurements, and so needs no cluster.
    pub fn reads_file(&self) -> bool {
        self.from.is_some()
    }
}

pub async fn run(args: &DiagnoseArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DiagnoseOutput>()?;
    let mut files = args.files.read(cx)?;
    let seen = if args.files.are_alone(cx) && !args.reads_file() {
        None
    } else {
        Some(observe(args, cx).await?)
    };
    files.set_time(seen.as_ref());
    if !args.reads_file()
        && let Some(seen) = &seen
    {
        Box::pin(files.compare(seen, cx)).await;
    }

    let mut diagnosis = seen.as_ref().map(Diagnosis::of).unwrap_or_default();
    diagnosis.add(files.with(seen.as_ref()));
    if seen.is_some() && !args.reads_file() {
        Box::pin(prefix::add(&mut diagnosis, cx)).await;
    }

    let output = DiagnoseOutput::new(diagnosis, cx.connection_flags());
    printer.print(&output)?;
    for finding in &output.findings {
        // Print these on stderr, because scripts compare stdout with `nothing found`.
        cx.reporter().status(&format!("health: {}", finding.line()));
    }
    report_notes(&output, cx);
    if output.failure().is_none() {
        checked::report(&files.with(seen.as_ref()).describe(), cx, printer);
    }
    if seen.as_ref().is_some_and(Observation::is_login_refused) {
        return Outcome::unless(Some(Kind::Refused));
    }
    Outcome::unless(output.failure())
}

/// Prints the notes about the logs on stderr. Repeated messages are limited to the most frequent
/// ones.
fn report_notes(output: &DiagnoseOutput, cx: &Context) {
    let notes = || output.log_notes.iter().enumerate();
    let mut messages: Vec<_> =
        notes().filter(|(_, it)| it.kind == NoteKind::RepeatedMessage).collect();
    messages.sort_by_key(|(_, it)| Reverse(it.count));
    let omitted: BTreeSet<_> =
        messages.iter().skip(MAX_MESSAGES).map(|(index, _)| *index).collect();
    for (_, note) in notes().filter(|(index, _)| !omitted.contains(index)) {
        cx.reporter().status(&format!("note: {}", note.line()));
    }
    if !omitted.is_empty() {
        let count = counted(omitted.len(), "more repeated message", "more repeated messages");
        cx.reporter().status(&format!("note: use -o json to see {count}"));
    }
}

async fn observe(args: &DiagnoseArgs, cx: &Context) -> Result<Observation> {
    if let Some(file) = &args.from {
        return health::load(file);
    }
    let scope = Scope {
        sample: args.sample,
        metrics: args.metrics.endpoints()?,
        causes: true,
        ..Scope::default()
    };
    let seen = health::collect(&scope, cx.connector()).await?;
    if seen.is_rejected {
        cx.warn_of_foreign_variables();
    }

    let copies = seen.copies.iter().map(|[first, other]| describe_copy(first, other));
    for warning in copies.chain(seen.unanswered.iter().cloned()) {
        cx.reporter().warn(&warning);
    }
    Ok(seen)
}
