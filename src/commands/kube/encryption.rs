//! `kube encryption`: shows which objects are encrypted.

use std::collections::{BTreeMap, HashSet};
use std::io::{self, Write};

use clap::Args;
use kube_objects::{Envelope, ObjectName};
use schemars::JsonSchema;
use serde::Serialize;

use super::options::PrefixOptions;
use crate::base::error::Result;
use crate::base::{counted, printable, shell_word};
use crate::client::Pair;
use crate::keys::KeySource;
use crate::kubernetes::ObjectRange;
use crate::output::{Auto, Lines, Output, Table, Text, table};
use crate::settings::context::Context;
use crate::settings::options::SourceOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool kube encryption
  etcdtool kube encryption --from backup.db -o json

Before an old key is removed from the API server's configuration, no object may need it.
The values themselves are neither decrypted nor shown.";

/// Show which objects are encrypted, and with which key
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeEncryptionArgs {
    #[command(flatten)]
    source: SourceOptions,
    #[command(flatten)]
    prefix: PrefixOptions,
}

impl KubeEncryptionArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.source
    }
}

pub(super) async fn run(args: &KubeEncryptionArgs, cx: &Context) -> Result<KubeEncryptionOutput> {
    let source = KeySource::new(args.source.file(), cx.endless_connection());
    let reader = args
        .prefix
        .open(source, args.source.is_serializable(), cx)
        .await?;
    let mut counts: BTreeMap<(String, Option<(String, String)>), u64> = BTreeMap::new();
    let count = |key: &str, pair: &Pair<'_>| {
        let envelope = Envelope::of(pair.value);
        let key_name = envelope.map(|it| (it.provider.to_owned(), it.key.to_owned()));
        *counts.entry((kind_of(key), key_name)).or_default() += 1;
        Ok(())
    };
    reader.each_value(&ObjectRange::all(), count).await?;
    let encrypted = counts.keys().filter(|(_, key)| key.is_some());
    let mut shown: HashSet<_> = encrypted.map(|(kind, _)| kind.clone()).collect();
    shown.insert("secret".to_owned());
    let kinds = counts
        .into_iter()
        .filter(|((kind, _), _)| shown.contains(kind));
    let kinds: Vec<_> = kinds
        .map(|((kind, key), objects)| {
            let (provider, key) = key.unzip();
            EncryptedKind {
                kind,
                provider,
                key,
                objects,
            }
        })
        .collect();
    let rewrite = rewrite(&kinds);
    if let Some(command) = &rewrite {
        let message = format!("to encrypt all of them with the current key: {command}");
        cx.reporter().status(&message);
    }
    Ok(KubeEncryptionOutput { kinds, rewrite })
}

/// The kind in an object's key.
fn kind_of(key: &str) -> String {
    ObjectName::of_key(key).kind
}

/// Each write encrypts an object with the current key.
fn rewrite(kinds: &[EncryptedKind]) -> Option<String> {
    let pairs = kinds.iter().zip(kinds.iter().skip(1));
    let mut mixed: Vec<_> = pairs
        .filter(|(kind, next)| kind.kind == next.kind)
        .map(|(kind, _)| &*kind.kind)
        .collect();
    mixed.dedup();
    let kinds = mixed.join(",");
    let kinds = printable(kinds.as_bytes());
    let command = || {
        format!(
            "kubectl get {} -A -o json | kubectl replace -f -",
            shell_word(&kinds)
        )
    };
    (!mixed.is_empty()).then(command)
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
    /// Number of objects.
    pub objects: u64,
}

/// The output of `kube encryption`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct KubeEncryptionOutput {
    /// The kinds with encrypted objects, and secrets.
    pub kinds: Vec<EncryptedKind>,
    /// Command that encrypts all objects of these kinds with the current key; null if each kind has only one key.
    pub rewrite: Option<String>,
}

impl Output for KubeEncryptionOutput {
    const AUTO: Auto = Auto::Table;

    fn view(&self) -> &Self {
        self
    }

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for kind in &self.kinds {
            let objects = counted(kind.objects, "object", "objects");
            match (&kind.provider, &kind.key) {
                (Some(provider), Some(key)) => writeln!(
                    out,
                    "{}: {objects} with the {provider} key {key}",
                    kind.kind
                )?,
                _ => writeln!(out, "{}: {objects} not encrypted", kind.kind)?,
            }
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(&self.kinds, |kind| {
            "KIND" => &kind.kind,
            "PROVIDER" => kind.provider.as_deref().unwrap_or("none"),
            "KEY" => kind.key.as_deref().unwrap_or_default(),
            "OBJECTS" => kind.objects,
        })
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.kinds)
    }
}
