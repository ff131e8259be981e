//! `auth forget`: deletes stored tokens.

use std::io::{self, Write};
use std::path::PathBuf;

use clap::Args;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::token_cache::{TokenCache, Unusable};
use etcdtool_client::{Error, Result};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Lines, Output, Printer, Table, Text, table};
use crate::settings::context::Context;

/// Delete the tokens stored by --token-cache for all users and clusters
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth forget
  etcdtool auth forget -o json | jq '[.folders[].tokens] | add'

The tokens stay valid on the servers until they expire, by default after five minutes without use
(--auth-token-ttl), or until the user's password is changed.")]
pub struct ForgetArgs {}

pub(super) fn run(cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<AuthForgetOutput>()?;
    let folders = cx.environment().token_folders().into_iter().map(forget);
    printer.print(&AuthForgetOutput { folders: folders.collect::<Result<_>>()? })?;
    Ok(Outcome::DONE)
}

fn forget(folder: PathBuf) -> Result<ForgottenIn> {
    let failed = |unusable: Unusable| {
        Error::failed("the tokens were not removed")
            .local_cause(unusable.reason())
            .hint(unusable.remedy())
    };
    let tokens = TokenCache::new(folder.clone()).forget().map_err(failed)?;
    Ok(ForgottenIn { folder, tokens })
}

/// The output of `auth forget`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct AuthForgetOutput {
    /// The folders of the token cache.
    pub folders: Vec<ForgottenIn>,
}

/// The tokens removed from one folder.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ForgottenIn {
    /// The folder.
    pub folder: PathBuf,
    /// Number of removed tokens.
    pub tokens: usize,
}

impl Output for AuthForgetOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        match self.folders.iter().map(|folder| folder.tokens).sum() {
            0 => writeln!(out, "There was no token"),
            tokens => writeln!(out, "{} removed", counted(tokens, "token", "tokens")),
        }
    }

    fn table(&self) -> Table {
        table!(&self.folders, |folder| {
            "FOLDER" => folder.folder.display(),
            "TOKENS REMOVED" => folder.tokens,
        })
        .if_empty("no cached tokens")
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.folders)
    }
}
