//! `kube check`: finds objects that the API server or its controllers cannot handle.

pub mod output;

use std::time::Duration;

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::golang::{boolean, duration};
use etcdtool_client::base::{Outcome, Suggestion, counted, message};
use etcdtool_kubernetes::check::{ObjectProblem, check};
use etcdtool_kubernetes::undelete::Reading;
use etcdtool_kubernetes::wording::naming;

use self::output::KubeCheckOutput;
use super::empty::no_objects;
use super::inspection::configuration;
use super::options::ReaderOptions;
use super::{kubectl_context, renewal};
use crate::commands::shared::checked;
use crate::output::{Output, Printer};
use crate::settings::context::Context;
use crate::settings::options::FromOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool kube check
  etcdtool kube check --from backup.db --encryption-config keys.yaml
  etcdtool kube check --wait 5m   # after a restore

Finds values that the API server cannot decrypt or decode, webhooks and APIs without endpoints,
API server addresses that never expire, deletions that cannot start or have not finished after
5 minutes, and objects whose namespace, CRD or version is gone. Exit code 6 if there is a problem,
or if objects cannot be checked. An object whose owner is gone only causes a warning.

--wait first waits until the controller manager, the scheduler and all nodes have renewed their
leases. Exit code 5 if that takes longer than DURATION.";

/// How many orphaned objects are listed on stderr.
const MAX_WARNINGS: usize = 100;

/// Find objects that are damaged, stuck or orphaned
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeCheckArgs {
    #[command(flatten)]
    source: FromOptions,
    #[command(flatten)]
    reader: ReaderOptions,
    /// Don't fail for objects that cannot be checked, e.g. without a key
    #[arg(long)]
    allow_unchecked: bool,
    /// First wait for a working control plane, for at most DURATION if given
    #[arg(long, value_name = "DURATION", num_args = 0..=1, default_missing_value = "true", value_parser = wait, conflicts_with = "from")]
    wait: Option<Wait>,
}

/// The value of `--wait`.
#[derive(Clone, Copy, Debug)]
enum Wait {
    No,
    UntilReady,
    AtMost(Duration),
}

/// Parses the value of `--wait`: a duration, or `true` or `false` as for a switch.
fn wait(text: &str) -> std::result::Result<Wait, String> {
    match boolean::parse(text) {
        Some(false) => Ok(Wait::No),
        Some(true) => Ok(Wait::UntilReady),
        None => duration::argument(text).map(Wait::AtMost),
    }
}

impl KubeCheckArgs {
    pub fn source(&self) -> &FromOptions {
        &self.source
    }
}

pub(super) async fn run(
    args: &KubeCheckArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<KubeCheckOutput>()?;
    let output = find_problems(args, cx).await?;
    printer.print(&output)?;
    if output.problems.is_empty() && output.unchecked.is_empty() && output.encrypted == 0 {
        let subject = "values, deletions, namespaces, owners, definitions, webhooks and APIs";
        checked::report(subject, cx, printer);
    }
    Outcome::unless(output.failure())
}

async fn find_problems(args: &KubeCheckArgs, cx: &Context) -> Result<KubeCheckOutput> {
    let source = cx.access().file_or_cluster(args.source.file());
    let reader = args.reader.open(source, args.source.is_serializable(), cx).await?;
    match args.wait {
        None | Some(Wait::No) => {}
        Some(Wait::UntilReady) => Box::pin(renewal::wait(&reader, None, cx)).await?,
        Some(Wait::AtMost(limit)) => Box::pin(renewal::wait(&reader, Some(limit), cx)).await?,
    }

    let reader = reader.at_current_revision().await?;
    let is_backup = args.source.file().is_some();
    let config = configuration(&reader, cx);
    let has_config = matches!(config, Ok(Some(_)));
    let report = check(&reader, config, is_backup, cx.connection_flags()).await?;
    if report.objects == 0 {
        return Err(no_objects(&reader));
    }

    if !has_config && !is_backup && !report.has_encrypted {
        cx.reporter().status(
            "no values are encrypted; if the API server has an EncryptionConfiguration, check it with --encryption-config",
        );
    }
    for (resource, count) in &report.leftovers {
        let objects = counted(*count, "object", "objects");
        let note =
            format!("{resource}: {objects} ignored, because Kubernetes has removed the resource");
        cx.reporter().status(&note);
    }
    // Orphans are only warnings, because most deletions are intended.
    warn_of_orphans(&report.warnings, cx);

    let findings = [&report.problems, &report.warnings, &report.unchecked];
    let mut has_commands = !report.notes.is_empty() || findings.iter().any(|it| !it.is_empty());
    if !is_backup {
        let volumes = Box::pin(Reading::of_volumes(&reader)).await?;
        for warning in volumes.facts.disk_warnings().values() {
            cx.reporter().warn_always(warning);
            has_commands = true;
        }
    }

    for note in &report.notes {
        cx.reporter().status_verbatim(note);
    }
    for object in &report.cancellable {
        let command = naming(args.reader.add_to(Suggestion::on_cluster("kube undelete")), object);
        cx.reporter().status_verbatim(&message!("if this deletion is a mistake: {}", command));
    }
    if has_commands && !is_backup {
        kubectl_context::warn(cx);
    }

    Ok(KubeCheckOutput {
        ok: report.problems.is_empty() && (report.unchecked.is_empty() || args.allow_unchecked),
        objects: report.objects,
        encrypted: report.encrypted,
        problems: report.problems,
        omitted: report.omitted,
        unchecked: report.unchecked,
        warnings: report.warnings,
    })
}

/// Prints the first orphaned objects, each with the command that keeps it.
fn warn_of_orphans(orphans: &[ObjectProblem], cx: &Context) {
    for ObjectProblem { object, reason, command, .. } in orphans.iter().take(MAX_WARNINGS) {
        cx.reporter().labelled("warning", &format!("{object}: {reason}: {command}"));
    }
    if let more @ 1.. = orphans.len().saturating_sub(MAX_WARNINGS) {
        let objects = counted(more, "more object has", "more objects have");
        cx.reporter()
            .warn(&format!("{objects} an owner that no longer exists: -o json lists them"));
    }
}
