//! `kube check`: finds objects that the API server or its controllers cannot handle.

pub mod output;

use std::collections::{BTreeMap, HashSet};
use std::time::Duration;

use clap::Args;
use kube_objects::{Error as DecodeError, Resource, metadata_time};
use serde_json::Value;

use self::output::{KubeCheckOutput, ObjectProblem, Problem};
use super::options::ReaderOptions;
use super::renewal;
use crate::base::error::Result;
use crate::base::golang::duration;
use crate::base::{counted, printable, shell_word, time};
use crate::keys::KeySource;
use crate::kubernetes::{ObjectRange, ObjectReader, StoredObject};
use crate::settings::context::Context;
use crate::settings::options::SourceOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool kube check
  etcdtool kube check --from backup.db
  etcdtool kube check --wait --timeout 5m   # after a restore

It finds values that cannot be decoded, deletions that have not ended after 5 minutes, custom
resources without a definition, and objects whose owner is gone. Exit code 6 if there is a problem.

--wait first waits until the controller manager, the scheduler and all nodes have renewed their
leases. Exit code 5 after the timeout.";

/// Deletions that take longer are reported, in seconds.
const MAX_TERMINATING: i64 = 300;

/// Find objects that are damaged, stuck or orphaned
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeCheckArgs {
    #[command(flatten)]
    source: SourceOptions,
    #[command(flatten)]
    reader: ReaderOptions,
    /// Wait until the control plane and the nodes work again, then check
    #[arg(long, conflicts_with = "from")]
    wait: bool,
    /// Wait at most DURATION [default: without end]
    #[arg(long, value_name = "DURATION", requires = "wait", value_parser = duration::parse_time)]
    timeout: Option<Duration>,
}

impl KubeCheckArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.source
    }
}

pub(super) async fn run(args: &KubeCheckArgs, cx: &Context) -> Result<KubeCheckOutput> {
    let source = KeySource::new(args.source.file(), cx.endless_connection());
    let reader = args
        .reader
        .open(source, args.source.is_serializable(), cx)
        .await?;
    if args.wait {
        Box::pin(renewal::wait(&reader, args.timeout, cx)).await?;
    }
    let mut seen = Seen::default();
    let mut output = KubeCheckOutput::default();
    let check = |object: StoredObject| {
        output.objects += 1;
        match &object.content {
            Ok(content) => {
                seen.add(&object, content);
                output.problems.extend(terminating(&object, content));
            }
            Err(DecodeError::Encrypted { .. }) => {
                output.encrypted += 1;
                seen.unread.insert(object.name.name.clone());
            }
            Err(error) => output.problems.push(unreadable(&object, error, &reader)),
        }
        seen.count_custom(&object);
        Ok(())
    };
    reader.each(&ObjectRange::all(), check).await?;
    output.problems.extend(seen.without_definition());
    output.problems.extend(seen.without_owner());
    Ok(output)
}

fn arguments(object: &StoredObject) -> String {
    let name = word(&object.name.to_string());
    match &object.name.namespace {
        Some(namespace) => format!("{name} -n {}", word(namespace)),
        None => name,
    }
}

/// A word of a command. A line break in a name could look like a further command.
fn word(name: &str) -> String {
    shell_word(&printable(name.as_bytes())).into_owned()
}

fn unreadable(object: &StoredObject, error: &DecodeError, reader: &ObjectReader) -> ObjectProblem {
    let key = word(&reader.full_key(&object.key));
    ObjectProblem {
        problem: Problem::Unreadable,
        object: arguments(object),
        reason: error.to_string(),
        command: format!("etcdtool get {key} --raw > object.bin && etcdtool del {key}"),
    }
}

fn terminating(object: &StoredObject, content: &Value) -> Option<ObjectProblem> {
    let since = time::now() - metadata_time(content, "deletionTimestamp")?;
    if since < MAX_TERMINATING {
        return None;
    }
    let names = |path| {
        let names = content.pointer(path).and_then(Value::as_array);
        let names = names.into_iter().flatten().filter_map(Value::as_str);
        names.collect::<Vec<_>>().join(", ")
    };
    let finalizers = names("/metadata/finalizers");
    let arguments = arguments(object);
    let (reason, command) = if object.name.kind == "namespace" {
        let namespace = word(&object.name.name);
        let reason = "it still has objects that wait for their finalizers".to_owned();
        (reason, format!("etcdtool kube get -n {namespace}"))
    } else {
        let patch = r#"--type merge -p '{"metadata":{"finalizers":null}}'"#;
        let reason = format!("it waits for the finalizer {finalizers}: is its controller running?");
        (reason, format!("kubectl patch {arguments} {patch}"))
    };
    Some(ObjectProblem {
        problem: Problem::Terminating,
        object: arguments,
        reason: format!("deleted {} minutes ago: {reason}", since / 60),
        command,
    })
}

/// Facts for the findings that need all objects.
#[derive(Default)]
struct Seen {
    uids: HashSet<String>,
    /// Names of objects whose UIDs are unknown.
    unread: HashSet<String>,
    /// Objects with their owners' names and UIDs.
    owned: Vec<(String, Vec<(String, String)>)>,
    /// The number of custom resources by the name of their definition.
    custom: BTreeMap<String, u64>,
    definitions: HashSet<String>,
}

impl Seen {
    fn add(&mut self, object: &StoredObject, content: &Value) {
        let text =
            |value: Option<&Value>| value.and_then(Value::as_str).unwrap_or_default().to_owned();
        self.uids.insert(text(content.pointer("/metadata/uid")));
        if object.name.kind.starts_with("customresourcedefinition.") {
            self.definitions.insert(object.name.name.clone());
        }
        let owners = content
            .pointer("/metadata/ownerReferences")
            .and_then(Value::as_array);
        let owners = owners.into_iter().flatten();
        let owners: Vec<_> = owners
            .map(|it| (text(it.get("name")), text(it.get("uid"))))
            .collect();
        if !owners.is_empty() {
            self.owned.push((arguments(object), owners));
        }
    }

    /// The keys of custom resources have their group and plural in front.
    fn count_custom(&mut self, object: &StoredObject) {
        let mut parts = object.key.trim_start_matches('/').split('/');
        let (Some(group), Some(plural)) = (parts.next(), parts.next()) else {
            return;
        };
        if group.contains('.') && !Resource::has_group(group) {
            *self.custom.entry(format!("{plural}.{group}")).or_default() += 1;
        }
    }

    fn without_definition(&self) -> impl Iterator<Item = ObjectProblem> {
        let custom = self
            .custom
            .iter()
            .filter(|(name, _)| !self.definitions.contains(*name));
        custom.map(|(name, count)| ObjectProblem {
            problem: Problem::NoDefinition,
            object: word(name),
            reason: format!(
                "{} without a definition",
                counted(*count, "object", "objects")
            ),
            command: format!(
                "etcdtool kube restore {} --from BACKUP | kubectl create -f -",
                word(&format!("crd/{name}"))
            ),
        })
    }

    fn without_owner(&self) -> impl Iterator<Item = ObjectProblem> {
        let is_alive =
            |(name, uid): &(String, String)| self.uids.contains(uid) || self.unread.contains(name);
        let orphans = self
            .owned
            .iter()
            .filter(move |(_, owners)| !owners.iter().any(is_alive));
        orphans.map(|(object, owners)| {
            let names: Vec<_> = owners.iter().map(|(name, _)| name.as_str()).collect();
            let patch = r#"--type merge -p '{"metadata":{"ownerReferences":null}}'"#;
            ObjectProblem {
                problem: Problem::NoOwner,
                object: object.clone(),
                reason: format!(
                    "its owner {} no longer exists: it will be deleted, unless you keep it",
                    names.join(", ")
                ),
                command: format!("kubectl patch {object} {patch}"),
            }
        })
    }
}
