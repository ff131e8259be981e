//! `version`: shows the versions of the program and the server.

use std::io::{self, Write};

use clap::Args;
use etcdtool_client::Result;
use etcdtool_client::maintenance;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Output, Table, Text, etcdctl, table};
use crate::settings::context::Context;
use crate::settings::options::WriteOut;

const EXAMPLES: &str = "\
Examples:
  etcdtool version
  etcdtool version -o json | jq -r .server.version";

/// Show the version of this program and of the server
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct VersionArgs {}

/// Returns the versions. Succeeds even if no server can be reached.
pub async fn run(_: &VersionArgs, cx: &Context) -> Result<VersionOutput> {
    let server = server(cx).await;
    Ok(VersionOutput::with_server(server.ok()))
}

async fn server(cx: &Context) -> Result<ServerVersion> {
    let connection = cx.connection();
    let status = maintenance::status(&connection).await?;
    Ok(ServerVersion {
        endpoint: connection.endpoint().unwrap_or_default(),
        version: status.version,
    })
}

/// The version of etcdctl and etcdutl that the drop-in is compatible with.
const ETCDCTL_VERSION: &str = "3.7.5";

/// The text that the `version` command of etcdctl or etcdutl prints.
pub fn version_of_original(program: &str) -> String {
    format!("{program} version: {ETCDCTL_VERSION}\nAPI version: 3.7\n")
}

/// The output of `version`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct VersionOutput {
    /// Version of etcdtool.
    pub version: &'static str,
    /// The compatible version of etcdctl.
    pub etcdctl: &'static str,
    /// Version of the server; null if none responded.
    pub server: Option<ServerVersion>,
}

/// The version of a server.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ServerVersion {
    /// The endpoint that responded.
    pub endpoint: String,
    /// Its version.
    pub version: String,
}

impl VersionOutput {
    pub fn with_server(server: Option<ServerVersion>) -> Self {
        Self { version: env!("CARGO_PKG_VERSION"), etcdctl: ETCDCTL_VERSION, server }
    }
}

impl Output for VersionOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "etcdtool version: {}", self.version)?;
        writeln!(out, "etcdctl version: {}", self.etcdctl)?;
        match &self.server {
            Some(ServerVersion { endpoint, version }) => {
                writeln!(out, "server version: {version} at {endpoint}")
            }
            None => writeln!(out, "server version: unknown, no server responded"),
        }
    }

    fn table(&self) -> Table {
        let server = self.server.as_ref();
        let server = server.map_or("unknown", |server| &server.version);
        let programs = [("etcdtool", self.version), ("etcdctl", self.etcdctl), ("server", server)];
        table!(programs, |(program, version)| { "PROGRAM" => program, "VERSION" => version })
    }

    fn write_out(&self, _: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        out.write_all(version_of_original("etcdctl").as_bytes())
    }
}
