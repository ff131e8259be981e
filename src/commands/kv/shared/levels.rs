//! Flags of the commands that show directories.

use std::ffi::OsString;

use clap::Args;
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Error, Result};
use etcdtool_keys::keyspace::Levels;
use etcdtool_keys::past::State;
use etcdtool_keys::{KeySource, Purpose};
use etcdtool_kubernetes::KeyNames;

use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, ImpliedPrefix, OutputChoice, SourceOptions, bytes_of};

#[derive(Args, Clone, Debug)]
pub(crate) struct LevelsOptions {
    /// Key prefix, usually ending with the separator [default: all keys]
    #[arg(value_name = "PREFIX", default_value = "", hide_default_value = true, add = Candidates::Keys)]
    prefix: OsString,
    #[command(flatten)]
    _implied: ImpliedPrefix,
    /// Separator between the levels of a key
    #[arg(long, value_name = "TEXT", default_value = "/")]
    separator: OsString,
    #[command(flatten)]
    pub(crate) source: SourceOptions,
}

/// Which parts of the keys a command reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fetch {
    KeysOnly,
    KeysAndValues,
}

impl LevelsOptions {
    pub(crate) fn levels(&self) -> Result<Levels> {
        if self.separator.is_empty() {
            return Err(Error::usage("--separator cannot be empty"));
        }
        Ok(Levels { prefix: bytes_of(&self.prefix), separator: bytes_of(&self.separator) })
    }

    /// Opens the source of the keys, and returns it with the request that reads them.
    pub(crate) async fn open(&self, fetch: Fetch, cx: &Context) -> Result<(KeySource, GetRequest)> {
        let range = KeyRange::prefix(bytes_of(&self.prefix));
        super::missing::mention_wildcard(range.key(), cx);
        let when = self.source.when.get();
        let State { keys, revision, .. } = when.open(&range, Purpose::Show, &cx.access()).await?;
        let request = GetRequest {
            revision,
            serializable: self.source.is_serializable(),
            keys_only: fetch == Fetch::KeysOnly,
            ..GetRequest::of(range)
        };
        Ok((keys, request))
    }

    /// The names of Kubernetes objects, which are shown beside their keys on a terminal.
    pub(crate) async fn names(
        &self,
        source: &KeySource,
        printer: &Printer,
        cx: &Context,
    ) -> Option<KeyNames> {
        let is_auto = printer.audience().is_person_with(&[OutputChoice::Auto]);
        if !is_auto || self.separator != "/" {
            return None;
        }
        KeyNames::find(source, cx.command_timeout(), &bytes_of(&self.prefix)).await
    }
}
