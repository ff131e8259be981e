//! `kube du`: shows what uses the space and the writes.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::io::{self, Write};

use clap::{Args, ValueEnum};
use etcdtool_client::Result;
use etcdtool_kubernetes::writers::Writers;
use etcdtool_kubernetes::{ObjectRange, StoredObject};
use kube_objects::managers;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::Value;

use super::empty;
use super::options::ReaderOptions;
use crate::output::{Auto, Cell, Lines, Output, Table, Text, readable_size, table};
use crate::settings::context::Context;
use crate::settings::options::FromOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool kube du
  etcdtool kube du --by namespace --from backup.db
  etcdtool kube du --by manager -o json

Old revisions also use space: `etcdtool space` shows the whole database.";

/// How objects are grouped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Group {
    /// Kind, such as pod
    Kind,
    /// Namespace
    Namespace,
    /// Program that made the write, or that last wrote the object
    Manager,
    /// Helm release
    HelmRelease,
}

impl Group {
    /// The fields that decide an object's group, besides its name and labels.
    fn fields(self) -> &'static [&'static str] {
        match self {
            Self::Kind | Self::Namespace => &[],
            Self::Manager => &["/metadata/managedFields"],
            Self::HelmRelease => &["/metadata/annotations", "/type"],
        }
    }
}

/// Show how much space Kubernetes objects use, and how often they were written
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeDuArgs {
    /// Group objects by kind, namespace, manager or Helm release
    #[arg(long, value_name = "GROUP", default_value = "kind")]
    by: Group,
    #[command(flatten)]
    source: FromOptions,
    #[command(flatten)]
    reader: ReaderOptions,
}

impl KubeDuArgs {
    pub fn source(&self) -> &FromOptions {
        &self.source
    }

    fn group(&self, object: &StoredObject) -> String {
        let found = match self.by {
            Group::Kind => return object.name.kind.clone(),
            Group::Namespace => object.name.namespace.clone(),
            Group::Manager => {
                let content = object.content.as_ref().ok();
                content.and_then(|content| Some(managers(content).pop()?.name))
            }
            Group::HelmRelease => object.content.as_ref().ok().and_then(release),
        };
        found.unwrap_or_else(|| "(none)".to_owned())
    }
}

pub(super) async fn run(args: &KubeDuArgs, cx: &Context) -> Result<KubeDuOutput> {
    let source = cx.access().file_or_cluster(args.source.file());
    let mut reader = args.reader.open(source, args.source.is_serializable(), cx).await?;
    let mut writers = None;
    if args.by == Group::Manager {
        // Only warn on failure: reading the history needs a quorum, while reading the objects does
        // not.
        let read = Writers::read(&reader).await.unwrap_or_else(|error| {
            let reason = error.reason();
            cx.reporter()
                .warn(&format!("could not determine the manager for most writes: {reason}"));
            Writers::default()
        });
        reader = reader.at(read.revision());
        writers = Some(read);
    }
    let mut groups: HashMap<String, UsedByObjects> = HashMap::new();
    let count = |object: StoredObject| {
        let group = groups.entry(args.group(&object)).or_default();
        group.objects += 1;
        group.bytes += (reader.full_key(&object.key).len() + object.size) as u64;
        match &mut writers {
            Some(writers) => writers.add_object(&object),
            None => group.writes += u64::try_from(object.writes).unwrap_or_default(),
        }
        Ok(())
    };
    reader.each_in_parts(&ObjectRange::all(), args.by.fields(), count).await?;
    if groups.is_empty() {
        empty::warn_of_prefix(&reader, cx);
    }

    for (manager, writes) in writers.unwrap_or_default().writes {
        groups.entry(manager).or_default().writes = writes;
    }
    let mut groups: Vec<_> =
        groups.into_iter().map(|(name, group)| UsedByObjects { name, ..group }).collect();
    groups.sort_by(|one, other| {
        (Reverse(one.bytes), &one.name).cmp(&(Reverse(other.bytes), &other.name))
    });
    Ok(KubeDuOutput { groups })
}

/// The Helm release that an object belongs to, or whose history it stores.
fn release(object: &Value) -> Option<String> {
    let annotation = object.pointer("/metadata/annotations/meta.helm.sh~1release-name");
    let is_history = object.get("type").is_some_and(|it| it == "helm.sh/release.v1");
    let label = if is_history { object.pointer("/metadata/labels/name") } else { None };
    annotation.or(label)?.as_str().map(str::to_owned)
}

/// The objects of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct UsedByObjects {
    /// Name of the kind, namespace, manager or Helm release.
    pub name: String,
    /// Number of objects.
    pub objects: u64,
    /// Size of their keys and values, in bytes.
    pub bytes: u64,
    /// Number of writes since the objects were created. For a manager: its own writes, also of
    /// objects that were deleted since the last compaction.
    pub writes: u64,
}

/// The output of `kube du`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeDuOutput {
    /// The groups, the largest first.
    pub groups: Vec<UsedByObjects>,
}

impl Output for KubeDuOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.groups.iter().try_for_each(|group| {
            let UsedByObjects { name, objects, bytes, writes } = group;
            writeln!(out, "{objects:>9} {:>9} {writes:>9} {name}", readable_size(*bytes))
        })
    }

    fn table(&self) -> Table {
        table!(&self.groups, |group| {
            "NAME" => Cell::unwrapped(&group.name),
            "OBJECTS" => group.objects,
            "SIZE" => readable_size(group.bytes),
            "WRITES" => group.writes,
        })
        .if_empty("no objects")
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.groups)
    }
}
