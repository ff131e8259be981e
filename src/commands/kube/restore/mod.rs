//! `kube restore`: writes manifests that bring earlier objects back.

mod log;
mod report;

use std::collections::HashSet;
use std::sync::Arc;

use clap::Args;
use etcdtool_client::base::{Outcome, Suggestion, counted, message};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::maintenance;
use etcdtool_client::{Error, Result};
use etcdtool_keys::past::When;
use etcdtool_keys::past::wal::KeyRules;
use etcdtool_keys::{KeySource, Purpose};
use etcdtool_kubernetes::conflicts::{self, Conflicts};
use etcdtool_kubernetes::deletion::{self, Part};
use etcdtool_kubernetes::kubectl::KubectlPlan;
use etcdtool_kubernetes::plan::KubeRestorePlan;
use etcdtool_kubernetes::{Decryptor, ObjectReader, Selected, Selection, StoredObject, handover};
use kube_objects::{ObjectName, UnknownField};

use self::report::Report;
use super::objects::{KubeObject, ShowObjects};
use super::options::{FilterOptions, ReaderOptions};
use super::problems::Problems;
use super::{empty, kubectl_context};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, WalOptions, WhenOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool kube restore ns/shop --from monday.db > shop.yaml
  etcdtool kube restore cm/a -n shop --from monday.db > a.yaml
  etcdtool kube restore cm/a -n shop --rev 4711    # deleted in this revision
  etcdtool kube restore ns/shop --at '1 hour ago' --backups /var/backups/etcd
  etcdtool kube restore ns/shop --from /var/lib/etcd --wal     # no snapshot
  etcdtool kube restore ns/shop --from /var/lib/etcd --wal --base monday.db
  etcdtool kube restore crd/widgets.example.com --with-resources --rev 4711

etcd keeps earlier revisions for 5 to 10 minutes; `kube log -o table` lists them for an object.
Nothing is written to etcd. A namespace includes its objects, except those that the cluster
creates itself. Stderr lists skipped objects, conflicts with the cluster, and what to run next.
For an object that is still in Terminating, use `kube undelete`.";

/// Write a manifest that brings deleted objects back
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("from", |from| from.help("Read the objects from a snapshot, db file or data directory")))]
#[command(mut_arg("rev", |rev| rev.help("Read the objects at REVISION, or just before if it deleted them")))]
pub struct KubeRestoreArgs {
    /// KIND/NAME, or kinds and names; ns/NAME for a whole namespace
    #[arg(value_name = "OBJECT", required = true, add = Candidates::Objects)]
    objects: Vec<String>,
    #[command(flatten)]
    when: WhenOptions,
    #[command(flatten)]
    wal: WalOptions,
    /// Add the custom resources of each CRD, from all namespaces
    #[arg(long)]
    with_resources: bool,
    /// Make the manifest free the PVs of deleted PVCs, without kubectl patch
    #[arg(long)]
    free_volumes: bool,
    #[command(flatten)]
    filter: FilterOptions,
    #[command(flatten)]
    reader: ReaderOptions,
}

pub(super) async fn run(
    args: &KubeRestoreArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.when.given().is_none() {
        let error = Error::usage("no source was given to restore the objects from");
        return Err(
            error.hint("use --from FILE for a snapshot, or --rev REVISION for an earlier revision")
        );
    }
    let mut show = ShowObjects::documents(printer, &args.filter)?;
    let selection = args.filter.selection(&args.objects)?;
    let when = args.wal.given(&args.when, &cx.storage())?;
    let is_log = matches!(when, Some(When::Wal { .. }));
    // Deletions after the end of the WAL matter only when searching for the last deletion, not if
    // the user chose an entry.
    let log_end = match &when {
        Some(When::Wal { index, .. }) if !args.wal.has_end(&args.when) => Some(*index),
        _ => None,
    };
    let Earlier { mut reader, source, log_rules, selected, lacking, later } =
        match when.unwrap_or(When::NOW) {
            When::Wal { log, index, .. } => {
                Box::pin(log::earlier(args, &log, index, &selection, cx)).await?
            }
            when => earlier(args, &when, &selection, cx).await?,
        };
    let revision = reader.revision();
    let mut parts: Vec<_> =
        selected.into_iter().map(|selected| Part { selected, revision }).collect();
    if !is_log {
        deletion::go_before(&mut reader, &mut parts).await?;
        report::name_revisions(&parts, revision, cx.reporter());
    }
    let mut problems = Problems::new(cx.reporter()).naming_all();
    // The key and the revision of the first object that only a KMS plugin can decrypt.
    let mut of_plugin = None;
    // The keys of the objects whose manifest would lack a field.
    let mut incomplete = HashSet::new();
    let inspect = |object: &StoredObject, read_at: i64| {
        problems.check(object);
        if object.unknown_fields.iter().any(UnknownField::belongs_in_manifest) {
            incomplete.insert(object.key.clone());
        }
        let decryptor = object.content.as_ref().err().and_then(Decryptor::needed_for);
        if decryptor == Some(Decryptor::Plugin) && of_plugin.is_none() {
            of_plugin = Some((object.key.clone(), read_at));
        }
    };
    let has_revision = args.when.rev.is_some() && !is_log;
    let read = KubeRestorePlan::read(
        &mut reader,
        parts,
        args.with_resources,
        has_revision,
        &later,
        inspect,
    );
    let mut plan = match read.await {
        Ok(plan) => plan,
        Err(error) => return Err(empty::explain(error, &reader).await),
    };
    if let Some((key, read_at)) = of_plugin {
        let source = if read_at == revision { source } else { source.at_revision(read_at) };
        // Suggest `undelete` instead of `revert`, because the object may still exist with a newer
        // value.
        let key = reader.full_key(&key);
        let undelete =
            source.add_to(Suggestion::on_cluster("undelete").operand(&key), &cx.storage());
        let index = log_rules.and_then(|rules| rules.index(key.as_bytes()));
        problems.suggest_restore(args.wal.add_to(undelete, index));
    }

    let conflicts = conflicts(args, &mut plan, log_end, cx).await;
    plan.complete(&conflicts);
    let kubectl = KubectlPlan::new(&plan.objects, &conflicts);
    let report = Report {
        plan: &plan,
        conflicts: &conflicts,
        handovers: handover::plan(&plan.objects, &conflicts, kubectl.verb),
        kubectl,
        with_resources: args.with_resources,
        undelete: args.reader.add_to(Suggestion::on_cluster("kube undelete")),
        reporter: cx.reporter(),
    };
    report.warn();
    if plan.objects.is_empty() {
        problems.end()?;
        log::check_complete(args, lacking)?;
        let error = plan.nothing_to_restore();
        // The reader of a WAL has only the selected objects, so it proves nothing about the prefix.
        return Err(if is_log { error } else { empty::explain(error, &reader).await });
    }
    let manifests = plan.objects.iter().map(|object| &object.manifest);
    for manifest in conflicts.volumes.iter().chain(manifests) {
        show.object(KubeObject {
            name: &manifest.name(),
            json: manifest.json(),
            size: 0,
            revision: 0,
        })?;
    }
    show.end()?;
    report.summarize();
    kubectl_context::warn(cx);
    problems.end()?;
    if !plan.elsewhere.is_empty() {
        let objects = counted(plan.elsewhere.len() as u64, "object", "objects");
        let error =
            Error::failed(format!("the manifest is missing {objects} stored under other prefixes"));
        return Err(error.hint(message!(
            "to read a stored value, run `{}` with its key and the same --from or --rev",
            Suggestion::on_cluster("get --raw")
        )));
    }
    check_fields(&plan, &incomplete)?;
    log::check_complete(args, lacking)?;
    Ok(Outcome::DONE)
}

/// Fails if the manifest has an object whose key is in `incomplete`.
fn check_fields(plan: &KubeRestorePlan, incomplete: &HashSet<String>) -> Result<()> {
    let count = plan.objects.iter().filter(|object| incomplete.contains(&object.key)).count();
    if count == 0 {
        return Ok(());
    }
    let objects = counted(count, "object", "objects");
    let message = format!(
        "the manifest is missing fields of {objects} written by a newer Kubernetes version"
    );
    Err(Error::failed(message).hint("upgrade etcdtool, or add the missing fields to the manifest"))
}

/// The objects before their deletion.
struct Earlier {
    reader: ObjectReader,
    /// The flags with which a suggested command reads the same source.
    source: WhenOptions,
    /// For a write-ahead log, the entry at which each key is read.
    log_rules: Option<Arc<dyn KeyRules>>,
    selected: Vec<Selected>,
    /// Number of selected objects that are known to have existed, but that the reader lacks.
    lacking: usize,
    /// The objects for which the reader has only a later version than the requested one.
    later: Vec<ObjectName>,
}

async fn earlier(
    args: &KubeRestoreArgs,
    when: &When,
    selection: &Selection,
    cx: &Context,
) -> Result<Earlier> {
    let state = when.open(&KeyRange::prefix(""), Purpose::Restore, &cx.access()).await?;
    let source = args.when.pinned_to(&state.keys);
    let reader = args.reader.open(state.keys, false, cx).await?;
    let reader = reader.at(state.revision);
    let selected = selection.resolve(&reader).await?;
    Ok(Earlier { reader, source, log_rules: None, selected, lacking: 0, later: Vec::new() })
}

/// Finds conflicts with the current cluster. That cluster may be lost, so a failure is only a
/// warning.
async fn conflicts(
    args: &KubeRestoreArgs,
    plan: &mut KubeRestorePlan,
    log_end: Option<u64>,
    cx: &Context,
) -> Conflicts {
    let controllers: Vec<_> = plan.controllers.keys().cloned().collect();
    if plan.objects.is_empty() && controllers.is_empty() {
        return Conflicts::default();
    }

    let found = async {
        let source = KeySource::Cluster(cx.endless_connection());
        let cluster = args.reader.open(source, false, cx).await?;
        let objects = &mut plan.objects;
        let volumes = &plan.earlier_volumes;
        let resolved = conflicts::resolve(&cluster, objects, &controllers, args.free_volumes);
        let mut conflicts = Box::pin(resolved).await?;
        Box::pin(conflicts.add_consequences(&cluster, objects, volumes)).await?;

        if empty::is_prefix_unused(&cluster).await {
            empty::warn_of_prefix(&cluster, cx);
        }
        if let Some(end) = log_end {
            let connection = cx.endless_connection().with_command_timeout();
            let status = Box::pin(maintenance::status(&connection)).await;
            if status.is_ok_and(|it| it.raft_index > end) {
                conflicts.warnings.push(format!(
                    "the write-ahead log ends at entry {end}, but the cluster has later entries: later deletions and changes are not included, so the manifest may be outdated"
                ));
            }
        }
        Ok(conflicts)
    };

    let found = found.await;
    found.unwrap_or_else(|error: Error| {
        let reason = error.reason();
        let message = format!("could not check for conflicts with the current cluster: {reason}");
        cx.reporter().warn(&message);
        Conflicts::unknown(&mut plan.objects)
    })
}
