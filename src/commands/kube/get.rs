//! `kube get`: shows objects.

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::kv::KeyRange;
use etcdtool_keys::Purpose;
use etcdtool_kubernetes::StoredObject;
use serde_json::Value;

use super::empty;
use super::objects::{KubeObject, ShowObjects};
use super::options::{FilterOptions, ReaderOptions};
use super::problems::Problems;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, SourceOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool kube get cm/settings -n shop
  etcdtool kube get deploy,svc -A -l app=web
  etcdtool kube get secrets -n shop -o yaml --encryption-config enc.yaml
  etcdtool kube get -n shop --from backup.db     # every kind; needs no server
  etcdtool kube get cm -n shop --at '1 day ago' --backups /var/backups/etcd
  etcdtool kube get widgets.example.com -A -o json | jq '.items[].spec'

One named object is shown as YAML; anything else as a table or, in a pipe, as names for kubectl.
If the API server runs on this machine, its keys are found without --encryption-config.";

/// Show Kubernetes objects from a cluster or a snapshot
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeGetArgs {
    /// KIND/NAME, or kinds and names [default: all objects in the namespace]
    #[arg(value_name = "OBJECT", add = Candidates::Objects)]
    objects: Vec<String>,
    #[command(flatten)]
    filter: FilterOptions,
    #[command(flatten)]
    source: SourceOptions,
    #[command(flatten)]
    reader: ReaderOptions,
    /// Keep metadata.managedFields in YAML and JSON
    #[arg(long)]
    show_managed_fields: bool,
}

impl KubeGetArgs {
    /// Whether objects are named, so that the command fails if one is missing.
    pub fn has_names(&self) -> bool {
        self.objects.len() > 1 || self.objects.iter().any(|word| word.contains('/'))
    }

    pub fn source(&self) -> &SourceOptions {
        &self.source
    }
}

pub(super) async fn run(
    args: &KubeGetArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let selection = args.filter.selection(&args.objects)?;
    let wanted = selection.single_key();

    let when = args.source.when.get();
    let all = KeyRange::prefix("");
    let state = when.open(&all, Purpose::Show, &cx.access()).await?;
    let serializable = args.source.is_serializable();
    let reader = args.reader.open_for(wanted.as_deref(), state.keys, serializable, cx);
    let reader = reader.await?.at(state.revision);
    let selected = selection.resolve(&reader).await?;

    let mut show = if selection.is_single() {
        ShowObjects::single(printer, &args.filter)?
    } else {
        ShowObjects::list(printer, &args.filter)?
    };
    let mut problems = Problems::new(cx.reporter());
    let needs_content = show.has_content() || args.filter.has_labels();
    // Without the content, decode only the creation time, which the AGE column needs.
    let fields = if show.has_content() { [""] } else { ["/metadata/creationTimestamp"] };

    let mut found = 0;
    let mut missing = Vec::new();
    for part in &selected {
        let objects = reader.each_in_parts(&part.range, &fields, |mut object| {
            if needs_content {
                problems.check(&object);
                if object.content.is_err() {
                    return Ok(());
                }
            }
            if !args.show_managed_fields {
                remove_managed_fields(&mut object);
            }
            show.object(KubeObject {
                name: &object.name,
                json: object.content.as_ref().unwrap_or(&Value::Null),
                size: object.size,
                revision: object.revision,
            })
        });
        let objects = match objects.await {
            // Stop reading, but still fail for the objects that could not be decoded.
            Err(error) if error.kind() == Kind::ClosedPipe => {
                return problems.end().and(Err(error));
            }
            objects => objects?,
        };
        found += objects;
        if objects == 0
            && let Some(named) = &part.named
        {
            missing.push(named);
        }
    }

    show.end()?;
    problems.end()?;
    if let Some(first) = missing.first() {
        let error = empty::not_found(format!("there is no {first}"), &selected);
        return Err(empty::explain(error, &reader).await);
    }
    if found == 0 {
        empty::report(&selected, &reader, cx).await;
    }
    Ok(Outcome::DONE)
}

/// Removes `managedFields`, as kubectl does, because it can be longer than the rest of the object.
fn remove_managed_fields(object: &mut StoredObject) {
    let metadata = object.content.as_mut().ok().and_then(|it| it.get_mut("metadata"));
    if let Some(metadata) = metadata.and_then(Value::as_object_mut) {
        metadata.remove("managedFields");
    }
}
