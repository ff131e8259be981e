//! `kube encryption`: shows which objects are encrypted.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, counted, message, printable};
use etcdtool_client::kv::Pair;
use etcdtool_client::{Error, Result};
use etcdtool_kubernetes::wording::{Sample, rewrite_command};
use etcdtool_kubernetes::{KeyResource, ObjectRange};
use kube_objects::{EncryptionKeys, Envelope, ObjectName};
use schemars::JsonSchema;
use serde::Serialize;

use super::empty::no_objects;
use super::inspection::configuration;
use super::options::ReaderOptions;
use crate::output::{Auto, Cell, Lines, Output, Table, Text, table};
use crate::settings::context::Context;
use crate::settings::options::FromOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool kube encryption
  etcdtool kube encryption --from backup.db -o json
  etcdtool kube encryption --check   # is the rotation complete?
  etcdtool kube encryption --check --current-key key2

Remove an old key from the API server's configuration only when no object needs it.
The current key is the first one in that configuration. Values are never shown.
With KMS v1, --check cannot detect a rotation inside the plugin, so it needs --current-key.";

const KMS_V1: &str = "KMS v1 values do not record the plugin's key, so this check cannot detect a rotation inside the plugin: keep the plugin's old keys unless you have rewritten all objects under a new provider name since the rotation";

const HISTORY: &str = "earlier values, unencrypted or with old keys, remain in backups and in each member's write-ahead log: change any secrets that were stored unencrypted or with a leaked key";

/// Show which objects are encrypted, and with which key
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeEncryptionArgs {
    #[command(flatten)]
    source: FromOptions,
    #[command(flatten)]
    reader: ReaderOptions,
    /// Exit with code 6 unless all objects use the current key
    #[arg(long)]
    check: bool,
    /// Name of the current key; for KMS v2 its ID, for KMS v1 the provider's name
    #[arg(long, value_name = "NAME")]
    current_key: Option<String>,
}

impl KubeEncryptionArgs {
    pub fn source(&self) -> &FromOptions {
        &self.source
    }
}

/// The kind, the provider and key name, and the key ID.
type GroupName = (String, Option<(String, String)>, Option<String>);

/// The objects of a kind that have the same key.
#[derive(Default)]
struct Group {
    objects: u64,
    outdated: Sample,
    /// Whether the current key is unknown.
    is_undecided: bool,
    /// Whether kubectl can write the objects.
    is_served: bool,
    rewrite: Rewrite,
}

/// How the API server stores an object that is written again.
#[derive(Clone, Default, PartialEq, Eq)]
enum Rewrite {
    /// The configuration is unknown.
    #[default]
    Unknown,
    CurrentKey,
    /// With this key, which is not the one of `--current-key`.
    OtherKey(String),
    /// Unencrypted, because `identity` is the first provider.
    Identity,
    /// Unencrypted, because the configuration does not list the resource.
    NotListed,
}

/// The current key, as far as it is known.
struct Current<'a> {
    config: Option<EncryptionKeys>,
    name: Option<&'a str>,
}

impl Current<'_> {
    fn envelope<'a>(&self, value: &'a [u8]) -> Option<Envelope<'a>> {
        match &self.config {
            Some(config) => config.envelope(value),
            None => Envelope::of(value),
        }
    }

    fn encrypts(&self, resource: &str) -> bool {
        self.config.as_ref().is_some_and(|it| it.encrypts(resource))
    }

    fn rewrite(&self, resource: &str) -> Rewrite {
        let Some(config) = &self.config else {
            return Rewrite::Unknown;
        };
        match config.write_key(resource) {
            // For KMS, --current-key can be an ID, which the configuration does not have.
            Some(("kms", _)) => Rewrite::CurrentKey,
            Some((_, key)) if self.name.is_none_or(|name| name == key) => Rewrite::CurrentKey,
            Some((_, key)) => Rewrite::OtherKey(key.to_owned()),
            None if config.lists(resource) => Rewrite::Identity,
            None => Rewrite::NotListed,
        }
    }

    /// Whether a value has the current key; none if that is unknown.
    fn is_used(&self, resource: &str, pair: &Pair<'_>) -> Option<bool> {
        let envelope = self.envelope(pair.value);
        let key = envelope.map(|it| it.key_id().unwrap_or(it.key));
        let has_name = self.name.map(|name| key == Some(name));
        let Some(config) = &self.config else {
            return has_name;
        };
        let is_first = config.is_current(resource, pair.key, pair.value);
        match envelope {
            // Only the KMS plugin can tell its current key, so rely on --current-key.
            Some(envelope) if is_first && envelope.provider == "kms" => has_name,
            // Resources other than secrets can be unencrypted on purpose, so ignore --current-key
            // for their unencrypted values.
            None if resource != "secrets" => Some(is_first),
            _ => Some(is_first && has_name.unwrap_or(true)),
        }
    }
}

pub(super) async fn run(args: &KubeEncryptionArgs, cx: &Context) -> Result<KubeEncryptionOutput> {
    let source = cx.access().file_or_cluster(args.source.file());
    let reader = args.reader.open(source, args.source.is_serializable(), cx).await?;
    let config = configuration(&reader, cx).unwrap_or_else(|error| {
        let message = format!("{}: {}", error.message(), error.reason());
        cx.reporter().warn(&message);
        None
    });
    let name = args.current_key.as_deref();
    let current = Current { config, name };
    let mut groups: BTreeMap<GroupName, Group> = BTreeMap::new();
    let mut shown = BTreeSet::from(["secret".to_owned()]);
    let count = |key: &str, pair: &Pair<'_>| {
        let object = ObjectName::of_key(key);
        let resource = KeyResource::of(key);
        let envelope = current.envelope(pair.value);
        if envelope.is_some() || resource.is_known() && current.encrypts(&resource.name) {
            shown.insert(object.kind.clone());
        }
        let key = envelope.map(|it| (it.provider.to_owned(), it.key.to_owned()));
        let id = envelope.and_then(|it| it.key_id()).map(str::to_owned);
        let group = groups.entry((object.kind.clone(), key, id)).or_insert_with(|| Group {
            is_served: resource.is_known(),
            rewrite: current.rewrite(&resource.name),
            ..Group::default()
        });
        group.objects += 1;
        match current.is_used(&resource.name, pair) {
            Some(true) => {}
            Some(false) => group.outdated.add(&object),
            None => group.is_undecided = true,
        }
        Ok(())
    };
    reader.each_value(&ObjectRange::all(), count).await?;
    if groups.is_empty() {
        return Err(no_objects(&reader));
    }
    groups.retain(|(kind, ..), _| shown.contains(kind));
    warn_of_configuration(&groups, cx);

    let has_outdated = groups.values().any(|it| it.outdated.count > 0);
    if args.check && !has_outdated {
        require_proof(&groups)?;
    }
    if args.check && relies_on_kms_v1(&groups) {
        cx.reporter().warn_always(KMS_V1);
    }
    let rewrite = rewrite(&groups);
    report(&groups, rewrite.as_deref(), cx);
    if rewrite.is_some() && args.source.file().is_none() {
        super::kubectl_context::warn(cx);
    }
    Ok(KubeEncryptionOutput {
        kinds: groups.into_iter().map(EncryptedKind::of).collect(),
        rewrite,
        has_failed: args.check && has_outdated,
    })
}

/// Fails if finding no outdated object proves nothing, because nothing is encrypted or the current
/// key is unknown.
fn require_proof(groups: &BTreeMap<GroupName, Group>) -> Result<()> {
    if groups.keys().all(|(_, key, _)| key.is_none()) {
        return Err(Error::new(Kind::Unhealthy, "no object is encrypted"));
    }
    if groups.iter().any(|(name, group)| is_kms_v1(name) && group.is_undecided) {
        let message = "the current key is unknown, because KMS v1 values do not record their key";
        let hint = "rewrite all objects under a new provider name, and pass that name to --current-key; or move to KMS v2";
        return Err(Error::failed(message).hint(hint));
    }
    if groups.values().any(|it| it.is_undecided) {
        let hint =
            "specify the key with --current-key (its ID for KMS v2), or use --encryption-config";
        return Err(Error::failed("the current key is unknown").hint(hint));
    }
    Ok(())
}

/// Whether a value of KMS v1, which has no key ID, counts as having the current key.
fn relies_on_kms_v1(groups: &BTreeMap<GroupName, Group>) -> bool {
    groups.iter().any(|(name, group)| is_kms_v1(name) && group.outdated.count < group.objects)
}

fn is_kms_v1((_, key, id): &GroupName) -> bool {
    id.is_none() && key.as_ref().is_some_and(|(provider, _)| provider == "kms")
}

/// Warns of each kind that a rewrite would not encrypt with the current key.
fn warn_of_configuration(groups: &BTreeMap<GroupName, Group>, cx: &Context) {
    let mut warnings = BTreeSet::new();
    for ((kind, key, _), group) in groups {
        let (problem, remedy) = match &group.rewrite {
            Rewrite::Identity => (
                "identity is the first provider, so a rewrite would store all objects unencrypted".to_owned(),
                "to encrypt them, first put a provider with a key before identity",
            ),
            Rewrite::NotListed if key.is_some() => (
                "the configuration does not list the resource, so the API server writes it unencrypted and cannot read its encrypted objects".to_owned(),
                "first add the resource with its keys",
            ),
            Rewrite::OtherKey(name) => (
                format!("a rewrite would use the key {name}, which differs from --current-key"),
                "first move the intended key to the top",
            ),
            _ => continue,
        };
        warnings.insert(format!(
            "{kind}: {problem}; {remedy} in the --encryption-provider-config file, and restart the API servers"
        ));
    }

    for warning in warnings {
        cx.reporter().warn(&*printable(warning.as_bytes()));
    }
}

/// The kubectl command that re-encrypts the kinds with outdated objects or with several keys.
fn rewrite(groups: &BTreeMap<GroupName, Group>) -> Option<String> {
    let has_several = |kind| groups.keys().filter(|(it, ..)| it == kind).count() > 1;
    let served = groups.iter().filter(|(_, group)| group.is_served);
    let mut kinds: Vec<_> = served
        .filter(|(_, group)| matches!(group.rewrite, Rewrite::CurrentKey | Rewrite::Unknown))
        .filter(|((kind, ..), group)| group.outdated.count > 0 || has_several(kind))
        .map(|((kind, ..), _)| kind.as_str())
        .collect();
    kinds.dedup();
    (!kinds.is_empty()).then(|| rewrite_command(&kinds.join(",")))
}

fn report(groups: &BTreeMap<GroupName, Group>, rewrite: Option<&str>, cx: &Context) {
    let reporter = cx.reporter();
    for ((kind, key, _), group) in groups.iter().filter(|(_, it)| it.outdated.count > 0) {
        let state = match (key, &group.rewrite) {
            (None, _) => "not encrypted",
            (Some(_), Rewrite::Identity | Rewrite::NotListed) => "still encrypted",
            (Some(_), _) => "with an old key",
        };
        let line = format!("{kind} {state}: {}", group.outdated.listed());
        reporter.status(&printable(line.as_bytes()));
    }
    if let Some(command) = rewrite {
        if groups.values().any(|group| group.rewrite == Rewrite::Unknown) {
            reporter.status("use --encryption-config to check that identity is not the first provider; if it is, the next command will decrypt the objects");
        }
        reporter
            .status_verbatim(&format!("to encrypt all of them with the current key: {command}"));
    }
    if groups.keys().any(|(_, key, _)| key.is_some()) {
        reporter.status(HISTORY);
        reporter.status(&message!(
            "`{}` and `{}` remove earlier values from the database, but not from backups or write-ahead logs",
            Suggestion::on_cluster("compaction --latest"),
            Suggestion::on_cluster("defrag --cluster")
        ));
    }
}

/// The objects of a kind that are encrypted with the same key, or not at all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct EncryptedKind {
    /// Kind in lower case with its group; the plural for custom resources.
    pub kind: String,
    /// `aescbc`, `aesgcm`, `secretbox` or `kms`; null if the objects are not encrypted.
    pub provider: Option<String>,
    /// Name of the key or of the KMS plugin; null if the objects are not encrypted.
    pub key: Option<String>,
    /// ID of the key of a KMS v2 plugin; null for other providers.
    pub key_id: Option<String>,
    /// Number of objects.
    pub objects: u64,
    /// Number of these objects that do not have the current key; null if the current key is
    /// unknown.
    pub outdated: Option<u64>,
    /// The first 100 outdated objects, as `NAMESPACE/NAME` or `NAME`.
    pub outdated_names: Vec<String>,
}

impl EncryptedKind {
    fn of(((kind, key, key_id), group): (GroupName, Group)) -> Self {
        let (provider, key) = key.unzip();
        Self {
            kind,
            provider,
            key,
            key_id,
            objects: group.objects,
            outdated: (!group.is_undecided).then_some(group.outdated.count),
            outdated_names: group.outdated.names,
        }
    }

    fn key_with_id(&self) -> String {
        let key = self.key.as_deref().unwrap_or_default();
        match &self.key_id {
            Some(id) => format!("{key} (ID {id})"),
            None => key.to_owned(),
        }
    }
}

/// The output of `kube encryption`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeEncryptionOutput {
    /// The kinds with encrypted objects, and secrets.
    pub kinds: Vec<EncryptedKind>,
    /// Command that encrypts all objects of these kinds with the current key; null if none needs
    /// it. It leaves out the kinds that the API server does not write with that key.
    pub rewrite: Option<String>,
    /// Whether `--check` has found an outdated object.
    #[serde(skip)]
    has_failed: bool,
}

impl Output for KubeEncryptionOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for kind in &self.kinds {
            let objects = counted(kind.objects, "object", "objects");
            let key = kind.key_with_id();
            match &kind.provider {
                Some(provider) => {
                    writeln!(out, "{}: {objects} with the {provider} key {key}", kind.kind)?
                }
                None => writeln!(out, "{}: {objects} not encrypted", kind.kind)?,
            }
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(&self.kinds, |kind| {
            "KIND" => Cell::unwrapped(&kind.kind),
            "PROVIDER" => kind.provider.as_deref().unwrap_or("none"),
            "KEY" => Cell::unwrapped(kind.key_with_id()).essential(true),
            "OBJECTS" => kind.objects,
        })
        .if_empty("no objects")
        .expendable(["KEY"])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.kinds)
    }

    fn failure(&self) -> Option<Kind> {
        self.has_failed.then_some(Kind::Unhealthy)
    }
}
