//! Finds kinds, names and namespaces of Kubernetes objects, in a cluster or in a backup.

use std::ffi::OsString;

use clap::Command as Grammar;
use clap_complete::engine::CompletionCandidate;
use etcdtool_backups::Address;
use etcdtool_client::Result;
use etcdtool_kubernetes::{KeyRing, ObjectReader, Selection};
use kube_objects::Resource;

use crate::settings::context::Context;

/// The object selection that has been typed so far.
#[derive(Debug, Default)]
pub(super) struct ObjectLine {
    words: Vec<String>,
    namespace: Option<String>,
    all_namespaces: bool,
    file: Option<Address>,
    prefix: Option<String>,
}

impl ObjectLine {
    /// Parses the words after the command name, ignoring errors because the line is unfinished.
    pub(super) fn read(grammar: &Grammar, words: &[OsString]) -> Self {
        let grammar = grammar.clone().ignore_errors(true);
        let Ok(mut matches) = grammar.try_get_matches_from(words) else {
            return Self::default();
        };
        let mut text = |name| matches.try_remove_one::<String>(name).ok().flatten();
        let namespace = text("namespace");
        let prefix = text("etcd_prefix");
        let words = ["objects", "object"].into_iter().find_map(|name| {
            let words = matches.try_remove_many::<String>(name).ok()?;
            Some(words?.collect())
        });
        let all_namespaces = matches.try_remove_one::<bool>("all_namespaces");
        Self {
            words: words.unwrap_or_default(),
            namespace,
            all_namespaces: all_namespaces.ok().flatten().unwrap_or_default(),
            file: matches.try_remove_one("from").ok().flatten(),
            prefix,
        }
    }

    /// Returns the kind whose object names are being completed, and the `KIND/` prefix for each
    /// name, if any. Returns `None` if the kind itself is being completed.
    fn kind<'a>(&'a self, typed: &'a str) -> Option<(&'a str, &'a str)> {
        if let Some(slash) = typed.find('/') {
            return Some((typed.get(..slash)?, typed.get(..=slash)?));
        }
        let kind = self.words.first().filter(|word| !word.contains('/'))?;
        Some((kind, ""))
    }

    /// The built-in kinds, which need no cluster.
    pub(super) fn built_in_kinds(&self, typed: &str) -> Vec<CompletionCandidate> {
        if self.kind(typed).is_some() {
            return Vec::new();
        }
        Resource::built_in().map(|it| CompletionCandidate::new(it.plural.as_str())).collect()
    }

    /// The names of objects, or the kinds of custom resources.
    pub(super) async fn objects(
        &self,
        cx: &Context,
        typed: &str,
    ) -> Result<Vec<CompletionCandidate>> {
        let reader = self.open(cx).await?;
        let Some((kind, before)) = self.kind(typed) else {
            let definitions = "/apiextensions.k8s.io/customresourcedefinitions/";
            let kinds = reader.names(definitions).await?;
            return Ok(kinds.into_iter().map(CompletionCandidate::new).collect());
        };
        let selection = Selection::parse(&[kind.to_owned()])?;
        let selection = selection.in_namespace(self.namespace.as_deref(), self.all_namespaces);
        let mut found = Vec::new();
        for part in selection.resolve(&reader).await? {
            let names = reader.names(&part.range.key).await?;
            let names = names.iter().map(|name| format!("{before}{name}"));
            found.extend(names.map(CompletionCandidate::new));
        }
        Ok(found)
    }

    pub(super) async fn namespaces(&self, cx: &Context) -> Result<Vec<CompletionCandidate>> {
        let names = self.open(cx).await?.names("/namespaces/").await?;
        Ok(names.into_iter().map(CompletionCandidate::new).collect())
    }

    async fn open(&self, cx: &Context) -> Result<ObjectReader> {
        let source = cx.access().file_or_cluster(self.file.as_ref());
        let timeout = cx.command_timeout();
        let prefix = self.prefix.as_deref().or(cx.settings().etcd_prefix.as_deref());
        ObjectReader::open(source, true, timeout, prefix, None, KeyRing::empty()).await
    }
}
