//! `kube restore`: writes manifests that bring earlier objects back.

use std::path::PathBuf;

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use kube_objects::{LeftOut, Manifest, ObjectName};

use super::objects::{KubeObject, ShowObjects};
use super::options::{FilterOptions, ReaderOptions};
use super::problems::Problems;
use crate::base::error::{Error, Kind, Result};
use crate::base::{Outcome, counted, printable, shell_word};
use crate::keys::KeySource;
use crate::kubernetes::conflicts::{self, Conflicts};
use crate::kubernetes::{ObjectRange, ObjectReader, Selected};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, revision};

const EXAMPLES: &str = "\
Examples:
  etcdtool kube restore ns/shop --from monday.db > shop.yaml
  etcdtool kube restore cm/a -n shop --from monday.db | kubectl create -f -
  etcdtool kube restore cm/a -n shop --rev 4710    # before its deletion

etcd keeps earlier revisions for 5 to 10 minutes; `kube log -o table` shows those of an object.
Nothing is written to etcd. A namespace comes with its objects, except those that the cluster
makes itself. If the cluster can be reached, conflicts with its objects are shown on stderr.";

/// Write a manifest that brings deleted objects back
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeRestoreArgs {
    /// KIND/NAME, or kinds and names; ns/NAME for a whole namespace
    #[arg(value_name = "OBJECT", required = true, add = Candidates::Objects)]
    objects: Vec<String>,
    /// A snapshot, a db file or a data directory with the objects
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::AnyPath,
        value_parser = OsStringValueParser::new().map(PathBuf::from))]
    from: Option<PathBuf>,
    /// Take the objects as of REVISION from the cluster
    #[arg(long, value_name = "REVISION", value_parser = revision, conflicts_with = "from")]
    rev: Option<i64>,
    #[command(flatten)]
    filter: FilterOptions,
    #[command(flatten)]
    reader: ReaderOptions,
}

/// The objects to restore, in the order of their creation.
#[derive(Default)]
struct Plan {
    keys: Vec<String>,
    manifests: Vec<Manifest>,
    left_out: Vec<(ObjectName, LeftOut)>,
}

pub(super) async fn run(
    args: &KubeRestoreArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.from.is_none() && args.rev.is_none() {
        let error = Error::usage("the place of the earlier objects is missing");
        return Err(error.hint("--from FILE names a backup, --rev REVISION an earlier revision"));
    }
    let mut show = ShowObjects::documents(printer)?;
    let selection = args.filter.selection(&args.objects)?;
    let source = KeySource::verified(args.from.as_deref(), cx.endless_connection());
    let earlier = args.reader.open(source, false, cx).await?;
    let earlier = earlier.at(args.rev.unwrap_or(0));
    let mut problems = Problems::new(cx.reporter());
    let selected = selection.resolve(&earlier).await?;
    let mut plan = Plan::read(&earlier, selected, &mut problems).await?;
    if plan.manifests.is_empty() {
        problems.end()?;
        return Err(plan.nothing_to_restore());
    }
    let conflicts = conflicts(args, &mut plan, cx).await;
    for manifest in &plan.manifests {
        show.object(KubeObject {
            name: &ObjectName::of(manifest.json()),
            json: manifest.json(),
            size: 0,
            revision: 0,
        })?;
    }
    show.end()?;
    report(&plan, &conflicts, cx);
    problems.end()?;
    Ok(Outcome::DONE)
}

/// The conflicts with the current cluster, which may be the one that is lost.
async fn conflicts(args: &KubeRestoreArgs, plan: &mut Plan, cx: &Context) -> Conflicts {
    let found = async {
        let source = KeySource::Cluster(cx.endless_connection());
        let cluster = args.reader.open(source, false, cx).await?;
        conflicts::resolve(&cluster, &plan.keys, &mut plan.manifests).await
    };
    found.await.unwrap_or_else(|error: Error| {
        let reason = error.reason();
        let message = format!("conflicts with the current cluster are unknown: {reason}");
        cx.reporter().status(&message);
        Conflicts::default()
    })
}

impl Plan {
    async fn read(
        earlier: &ObjectReader,
        selected: Vec<Selected>,
        problems: &mut Problems<'_>,
    ) -> Result<Self> {
        let mut objects = Vec::new();
        let mut plan = Self::default();
        let mut parts: Vec<_> = selected.into_iter().rev().collect();
        while let Some(part) = parts.pop() {
            let found = earlier.each(&part.range, |object| {
                problems.check(&object);
                if object.name.kind == "namespace" {
                    let range = ObjectRange::namespace(&object.name.name);
                    parts.push(Selected { range, named: None });
                }
                let Ok(content) = object.content else {
                    return Ok(());
                };
                match Manifest::of(content) {
                    Ok(manifest) => objects.push((object.key, manifest)),
                    Err(reason) => plan.left_out.push((object.name, reason)),
                }
                Ok(())
            });
            if let (0, Some(named)) = (found.await?, part.named) {
                let message = match earlier.revision() {
                    0 => format!("the backup has no {named}"),
                    revision => format!("revision {revision} has no {named}"),
                };
                return Err(
                    Error::new(Kind::NotFound, message).hint("-n selects another namespace")
                );
            }
        }
        objects.sort_by(|(key, one), (other_key, other)| {
            (one.rank(), key).cmp(&(other.rank(), other_key))
        });
        objects.dedup_by(|(key, _), (previous, _)| key == previous);
        (plan.keys, plan.manifests) = objects.into_iter().unzip();
        Ok(plan)
    }

    fn nothing_to_restore(&self) -> Error {
        let Some((name, reason)) = self.left_out.first() else {
            return Error::new(Kind::NotFound, "there were no such objects");
        };
        Error::new(
            Kind::ConditionNotMet,
            format!("nothing to restore: {name}: {reason}"),
        )
    }
}

fn report(plan: &Plan, conflicts: &Conflicts, cx: &Context) {
    // A line break in a name could look like a further command.
    let status = |message: &str| cx.reporter().status(&printable(message.as_bytes()));
    let finished = plan
        .left_out
        .iter()
        .filter(|(_, reason)| *reason == LeftOut::Finished)
        .count();
    let made = plan.left_out.len() - finished;
    let parts = [
        (made, "that the cluster makes itself"),
        (finished, "that have finished and would run again"),
    ];
    let parts = parts.iter().filter(|(count, _)| *count > 0);
    let parts: Vec<_> = parts
        .map(|(count, reason)| format!("{count} {reason}"))
        .collect();
    let objects = counted(plan.manifests.len() as u64, "object", "objects");
    if parts.is_empty() {
        status(&objects);
    } else {
        status(&format!("{objects}; left out: {}", parts.join(", ")));
    }
    for manifest in &plan.manifests {
        let finalizers = manifest.finalizers();
        if !finalizers.is_empty() {
            let name = ObjectName::of(manifest.json());
            status(&format!(
                "{name} has the finalizer {}",
                finalizers.join(", ")
            ));
        }
    }
    for note in &conflicts.notes {
        status(note);
    }
    for command in &conflicts.commands {
        status(&format!("first: {command}"));
    }
    let file = output_file();
    let file = shell_word(&file);
    if conflicts.existing == plan.manifests.len() {
        status(&format!(
            "all of them exist; next: kubectl replace -f {file}"
        ));
        return;
    }
    if conflicts.existing > 0 {
        let existing = conflicts.existing;
        status(&format!(
            "{existing} of them exist already, and kubectl leaves these unchanged"
        ));
    }
    status(&format!("next: kubectl create -f {file}"));
}

/// The file to which standard output is redirected, or `-`.
fn output_file() -> String {
    let target = std::fs::read_link("/proc/self/fd/1").ok();
    let file = target.filter(|target| target.is_file());
    let folder = std::env::current_dir().unwrap_or_default();
    file.map_or_else(
        || "-".to_owned(),
        |file| {
            file.strip_prefix(folder)
                .unwrap_or(&file)
                .display()
                .to_string()
        },
    )
}
