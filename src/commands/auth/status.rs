//! `auth status`

use std::io::{self, Write};

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::auth::{self, AuthStatusResponse};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Header, Output, Table, Text, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::WriteOut;

/// Show whether authentication is on
///
/// Exit code 0 in both cases. Needs etcd 3.5 or later.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth status
  etcdtool auth status -o json | jq .enabled")]
pub struct StatusArgs {}

pub(super) async fn status(cx: &Context) -> Result<AuthStatusOutput> {
    Ok(auth::auth_status(&cx.connection()).await?.into())
}

/// The output of `auth status`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct AuthStatusOutput {
    /// Response header.
    header: Header,
    /// Whether authentication is enabled.
    pub enabled: bool,
    /// Revision of the users, roles and permissions.
    auth_revision: u64,
}

impl From<AuthStatusResponse> for AuthStatusOutput {
    fn from(status: AuthStatusResponse) -> Self {
        Self {
            header: status.header.into(),
            enabled: status.enabled,
            auth_revision: status.auth_revision,
        }
    }
}

impl Output for AuthStatusOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::SIMPLE_JSON_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "Authentication Status: {}", self.enabled)?;
        writeln!(out, "AuthRevision: {}", self.auth_revision)
    }

    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        let state = if self.enabled { "enabled" } else { "disabled" };
        writeln!(out, "Authentication is {state} (auth revision {})", self.auth_revision)
    }

    fn table(&self) -> Table {
        table!(
            "AUTHENTICATION" => if self.enabled { "enabled" } else { "disabled" },
            "AUTH REVISION" => self.auth_revision,
        )
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            _ => {
                let response = AuthStatusResponse {
                    header: Some(self.header.into()),
                    enabled: self.enabled,
                    auth_revision: self.auth_revision,
                };
                etcdctl::response(format, out, &response)
            }
        }
    }
}
