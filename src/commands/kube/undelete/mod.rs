//! `kube undelete`: cancels the deletion of objects that still wait for a finalizer.

pub mod output;

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, go_duration, printable, shell_word, time};
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeySource;
use etcdtool_kubernetes::ObjectReader;
use etcdtool_kubernetes::undelete::{
    Change, Entry, KubeUndeletePlan, Reading, State, Writer, list_gone, selected_keys,
};
use etcdtool_kubernetes::wording::{arguments, policy_command_if_bound};

use self::output::KubeUndeleteOutput;
use super::options::{FilterOptions, ReaderOptions};
use super::{empty, kubectl_context};
use crate::output::{Output, Printer};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, positive};

const EXAMPLES: &str = "\
Examples:
  etcdtool kube undelete pvc/data -n shop     # and its PV
  etcdtool kube undelete ns/shop --dry-run    # and its terminating objects
  etcdtool kube undelete sts/db -n shop       # and the PVCs that it owns
  etcdtool kube undelete crd/widgets.example.com
  etcdtool kube undelete pvc -A               # all PVCs in Terminating

Saves the objects' values, then edits the objects in etcd. A PV with the
reclaim policy Delete is set to Retain first. Warns about other PVs in danger
and about workloads that have lost pods. Pods cannot be undeleted, and cleanup
that a finalizer's controller has already done is not undone.

A request in flight can still delete an object after the write, so the
objects are read again. Exit code 5 if one is not kept or has lost a finalizer,
and 4 if nothing was found.";

/// How many file names to try, so that the command ends even if the file system reports each name
/// as taken.
const MAX_NAMES: u32 = 100;

/// Cancel the deletion of objects that are still Terminating
///
/// Shows the plan, and asks for confirmation on a terminal.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeUndeleteArgs {
    /// KIND/NAME, or kinds and names; ns/NAME includes the namespace's objects
    #[arg(value_name = "OBJECT", required = true, add = Candidates::Objects)]
    objects: Vec<String>,
    #[command(flatten)]
    filter: FilterOptions,
    #[command(flatten)]
    reader: ReaderOptions,
    /// Save the old values in FILE [default: kube-undelete-TIME-ID.jsonl]
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    save_to: Option<PathBuf>,
    /// Read the objects again DURATION after the writes
    #[arg(long, value_name = "DURATION", default_value = "5s", value_parser = positive)]
    verify_after: Duration,
    #[command(flatten)]
    guard: GuardOptions,
}

pub(super) async fn run(
    args: &KubeUndeleteArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<KubeUndeleteOutput>()?;
    let selection = args.filter.selection(&args.objects)?;
    let mut reader = open(args, cx).await?;
    if reader.is_empty().await? {
        return Err(empty::no_objects(&reader));
    }

    let selected = selection.resolve(&reader).await?;
    let named = selected_keys(&reader, &selected).await?;
    if named.is_empty() {
        return Err(empty::not_found("no matching object is being deleted", &selected));
    }

    let mut before = Box::pin(Reading::read(&mut reader, &named, &[])).await?;
    let writer = Writer { reader: &reader };
    writer.check(&mut before);
    let mut plan = KubeUndeletePlan::new(&before.facts, &named);

    let mut saved = None;
    let mut after = None;
    let earlier_warnings = cx.reporter().warnings().len();
    if !args.guard.dry_run && !plan.steps.is_empty() {
        let written = write(args, &writer, &mut plan, (&before, &named), cx);
        let (file, reading) = Box::pin(written).await?;
        saved = Some(file);
        after = Some(reading);
    } else {
        for warning in plan.disk_warnings(&before.facts).values() {
            cx.reporter().warn_always(warning);
        }
    }

    let now = &after.as_ref().unwrap_or(&before).facts;
    // Look up the deleted objects only now, so that reading the history does not delay the writes.
    let restore = args.reader.add_to(Suggestion::on_cluster("kube restore"));
    for warning in Box::pin(list_gone(&mut reader, &mut plan, (&before, now), &restore)).await {
        cx.reporter().warn_always(&warning);
    }

    let output =
        KubeUndeleteOutput::new(&plan, args.guard.dry_run, saved.as_deref(), cx.connection_flags());
    printer.print(&output)?;
    if let Some(after) = &after {
        mention_effects(&plan, after, cx);
    }

    // Errors, warnings and the advice on restoring a reclaim policy contain kubectl commands, so
    // they need the context warning.
    let has_advice =
        |it: &Entry| it.error.is_some() || it.replaced_policy.is_some() && after.is_some();
    if plan.entries.values().any(has_advice) || cx.reporter().warnings().len() > earlier_warnings {
        kubectl_context::warn(cx);
    }
    Outcome::unless(output.failure())
}

async fn open(args: &KubeUndeleteArgs, cx: &Context) -> Result<ObjectReader> {
    let source = KeySource::Cluster(cx.endless_connection());
    let reader = args.reader.open(source, false, cx).await?;
    reader.at_current_revision().await
}

/// Prompts, saves the old values, writes, and verifies. Returns the file with the old values, and
/// the state read for verification.
async fn write(
    args: &KubeUndeleteArgs,
    writer: &Writer<'_>,
    plan: &mut KubeUndeletePlan,
    (before, named): (&Reading, &[String]),
    cx: &Context,
) -> Result<(PathBuf, Reading)> {
    if cx.must_ask(args.guard) {
        show_steps(plan, cx);
        cx.agree("Write this to etcd?")?;
    }
    let connection = cx.endless_connection();
    connection.confirm("cancelling a deletion").await?;

    let save = |file: &Path| Writer::save(before, &plan.steps, file);
    let saved = match &args.save_to {
        Some(file) => save(file).map(|()| file.clone()),
        None => save_under_free_name(save),
    };
    let file = saved.map_err(|error| {
        let error = error.about("nothing was changed");
        error.hint("use --save-to to save the old values to another file")
    })?;
    cx.reporter().status(&format!("the old values are in {}", shell_word(&file.to_string_lossy())));

    let skipped = writer.write(&connection, before, &plan.steps).await?;
    // Warn about endangered disks now, because the warning is too urgent to wait for the
    // verification.
    let warned = plan.disk_warnings(&before.facts);
    for warning in warned.values() {
        cx.reporter().warn_always(warning);
    }

    let time = go_duration(args.verify_after);
    cx.reporter().status(&format!(
        "written, but not verified yet: reading the objects again in {time}; a deletion that takes longer will not be detected"
    ));
    tokio::time::sleep(args.verify_after).await;
    let reported: Vec<_> = plan.entries.keys().cloned().collect();
    let read = async { Reading::read(&mut open(args, cx).await?, named, &reported).await };
    let after = Box::pin(read).await.map_err(|error| {
        let message = "the writes were made, but it is unknown whether the objects still exist";
        let unknown = Error::new(Kind::OutcomeUnknown, message).because(&error);
        unknown.hint("run the command again")
    })?;

    plan.verify(&before.facts, &after.facts, &skipped);
    for (key, warning) in plan.disk_warnings(&after.facts) {
        if !warned.contains_key(key) {
            cx.reporter().warn_always(&warning);
        }
    }
    Ok((file, after))
}

/// Calls `save` with new file names until one is free, and returns that name. Another run can take
/// a name at any moment, so only the result of `save` shows whether it was free.
fn save_under_free_name(mut save: impl FnMut(&Path) -> Result<()>) -> Result<PathBuf> {
    let mut attempts = 1;
    loop {
        let time = time::date_and_time(time::now()).replace(['-', ':'], "");
        let id = fastrand::u16(..);
        let file = PathBuf::from(format!("kube-undelete-{time}-{id:04x}.jsonl"));
        match save(&file) {
            Ok(()) => return Ok(file),
            Err(error) if error.kind() == Kind::ConditionNotMet && attempts < MAX_NAMES => {
                attempts += 1;
            }
            Err(error) => return Err(error),
        }
    }
}

/// Prints the planned steps, even with `--quiet` and `-o json`, because the prompt refers to them.
fn show_steps(plan: &KubeUndeletePlan, cx: &Context) {
    let line = |text: String| cx.reporter().line(&printable(text.as_bytes()));
    for step in &plan.steps {
        let Some(entry) = plan.entries.get(&step.key) else {
            continue;
        };
        let name = arguments(&entry.name);
        let owners = entry
            .dropped_owners
            .iter()
            .map(|it| format!(", and drop the owner {it}, which is gone"));
        line(match step.change {
            Change::Retain => format!("{name}: set the reclaim policy to Retain"),
            Change::AddFinalizer => format!("{name}: add the kubernetes finalizer"),
            Change::Cancel(_) => {
                format!("{name}: cancel the deletion{}", owners.collect::<String>())
            }
        });
    }
    for entry in plan.entries.values().filter(|it| it.state != State::Planned) {
        if let Some(error) = &entry.error {
            line(format!("{}: not kept: {error}", arguments(&entry.name)));
        }
    }
}

/// Reports the side effects of the writes. The old reclaim policy is not restored automatically,
/// because an undetected deletion would then destroy the disk.
fn mention_effects(plan: &KubeUndeletePlan, after: &Reading, cx: &Context) {
    let mut remaining = plan.entries.values().filter(|entry| entry.state != State::Gone);
    let is_ok = remaining.all(|entry| entry.error.is_none());
    for (key, entry) in &plan.entries {
        let name = arguments(&entry.name);
        let adds_finalizer =
            plan.steps.iter().any(|step| step.key == *key && step.change == Change::AddFinalizer);
        if adds_finalizer && entry.error.is_none() {
            cx.reporter().status_verbatim(&format!("{name} has the kubernetes finalizer again"));
        }
        if let Some(policy) = &entry.replaced_policy {
            // Suggest the command only if the claim is safe, because it would also accept a volume
            // whose claim is still being deleted.
            let advice = if is_ok && !after.facts.has_lost_claim(key) {
                let command = policy_command_if_bound(&entry.name.name, policy);
                format!("to set {policy} again, once its PVC is safe: {command}")
            } else {
                format!(
                    "do not set {policy} again until a later run has succeeded in keeping its PVC"
                )
            };
            cx.reporter()
                .status_verbatim(&format!("{name} now has the reclaim policy Retain; {advice}"));
        }
        if entry.is_owned && entry.state == State::Cancelled {
            cx.reporter().status_verbatim(&format!(
                "{name} will not be deleted with its owner until kube-controller-manager restarts"
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use etcdtool_client::base::files::Draft;

    use super::*;

    #[test]
    fn name_that_another_run_has_taken_is_replaced_by_a_free_one() {
        let folder = tempfile::tempdir().unwrap();
        let mut taken = None;
        let name = save_under_free_name(|name| {
            let path = folder.path().join(name);
            let mut draft = Draft::beside(&path)?.without_replacing();
            if taken.is_none() {
                std::fs::write(&path, "theirs").unwrap();
                taken = Some(path);
            }
            draft.write(b"ours")?;
            draft.finish()
        });
        let ours = folder.path().join(name.unwrap());
        assert_eq!(std::fs::read(ours).unwrap(), b"ours");
        assert_eq!(std::fs::read(taken.unwrap()).unwrap(), b"theirs");
    }

    #[test]
    fn other_errors_are_not_retried() {
        let mut calls = 0;
        let saved = save_under_free_name(|_| {
            calls += 1;
            Err(Error::usage("cannot write"))
        });
        assert_eq!((saved.unwrap_err().kind(), calls), (Kind::Usage, 1));
    }
}
