//! `playground`: a local cluster to try things or for tests.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::{self, Write};
use std::path::PathBuf;
use std::sync::Arc;

use clap::{Args, ValueHint};
use etcdtool_client::base::env::{Environment, PLAYGROUND_ENDPOINTS};
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::process::{self, Signals};
use etcdtool_client::base::{Outcome, Reporter, shell_word};
use etcdtool_client::{Connection, Deadline, Error, Result};
use etcdtool_cluster::playground::{self, Cluster, LocalMember, Spec};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Output, Printer, Table, Text, table};
use crate::settings::Settings;
use crate::settings::context::Context;
use crate::settings::options::GlobalOptions;
use crate::settings::table::CONTEXT;

const EXAMPLES: &str = "\
Examples:
  etcdtool playground --size 3                 # until Ctrl-C
  etcdtool playground -- make integration-test # exits with the command's code
  etcdtool playground --tls --auth -- etcdctl member list";

/// Start a local cluster of real etcd members
///
/// It runs until you press Ctrl-C or COMMAND exits. COMMAND gets ETCDTOOL_* and ETCDCTL_* variables
/// for the cluster; the current context does not apply to it. `kill $PLAYGROUND_M3_PID` stops
/// member m3; the others keep running. Members listen only on 127.0.0.1, but any user of this
/// machine can connect unless you pass --tls or --auth.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct PlaygroundArgs {
    #[command(flatten)]
    spec: Spec,
    /// Run COMMAND, then stop the cluster
    #[arg(last = true, value_name = "COMMAND", value_hint = ValueHint::AnyPath)]
    command: Vec<OsString>,
}

pub async fn run(args: &PlaygroundArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<PlaygroundOutput>()?;
    process::check_command(&args.command)?;
    let mut signals = Signals::for_command()?;
    let starting = async { start(&args.spec, cx).await.map_err(explain) };
    let mut cluster = signals.until_signal(starting).await?;
    let outcome = if args.command.is_empty() {
        if !args.spec.tls && !args.spec.auth {
            let note = "every user of this machine can read and change its data";
            cx.reporter().status(&format!("note: {note}; --tls or --auth prevents that"));
        }
        run_until_signal(&mut cluster, &mut signals, cx, printer).await
    } else {
        // Announce the start and the end, because a shell looks the same inside and outside of the
        // playground.
        let note = |text: &str| {
            if cx.reporter().is_human_readable() {
                cx.reporter().status(&format!("playground: {text}"));
            }
        };
        let endpoints = cluster.endpoints().join(", ");
        note(&format!("the cluster is running at {endpoints}"));
        let ran =
            playground::run_command(&cluster, &args.command, &mut signals, cx.reporter()).await;
        note("stopping the cluster");
        ran.map(Outcome::exit_code).map_err(explain)
    };
    cluster.stop().await.map_err(explain)?;
    outcome
}

async fn start(spec: &Spec, cx: &Context) -> anyhow::Result<Cluster> {
    let mut cluster = Cluster::start(spec).await?;
    if spec.auth {
        let connection =
            connection_without_user(&cluster, cx.connector().deadline(), cx.reporter())?;
        cluster.enable_auth(&mut connection.auth().await?).await?;
    }
    Ok(cluster)
}

/// A connection that does not log in.
pub(in crate::commands) fn connection_without_user(
    cluster: &Cluster,
    deadline: Deadline,
    reporter: &Reporter,
) -> Result<Connection> {
    let variables = cluster
        .environment()
        .into_iter()
        .filter(|(name, _)| !name.ends_with("_USER") && !name.ends_with("_PASSWORD"));
    let settings = Settings::resolve(
        &GlobalOptions::default(),
        &Environment::new(Mode::Native, variables),
        Mode::Native,
    )?;
    let connection = Arc::new(settings.connection);
    let endpoints = connection.endpoints.clone();
    Ok(Connection::new(endpoints, connection, deadline, reporter.clone()))
}

async fn run_until_signal(
    cluster: &mut Cluster,
    signals: &mut Signals,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let has_context = cx.environment().for_other_commands(CONTEXT.variable()).is_some();
    printer.print(&PlaygroundOutput::new(cluster, has_context))?;
    printer.require_written()?;
    loop {
        let next = async { cluster.next_ended().await.map_err(explain) };
        let Some(ended) = signals.until_signal(next).await? else {
            return Err(Error::failed("no member is left"));
        };
        cx.reporter().status(&ended.to_string());
        for line in &ended.log_lines {
            cx.reporter().status_verbatim(&format!("  {line}"));
        }
    }
}

/// Extracts our own `Error` from the chain if there is one, and otherwise converts the `anyhow`
/// error.
pub(in crate::commands) fn explain(error: anyhow::Error) -> Error {
    error.downcast().unwrap_or_else(Error::from)
}

/// The output of `playground`: the cluster that it has started.
// No Debug: a variable may hold the password.
#[derive(Serialize, JsonSchema)]
pub struct PlaygroundOutput {
    /// Client URLs of the members.
    pub endpoints: Vec<String>,
    /// The members.
    pub members: Vec<StartedMember>,
    /// Environment variables for etcdtool and etcdctl.
    pub environment: BTreeMap<String, String>,
    /// Whether `ETCDTOOL_CONTEXT` is set, which would conflict with these variables.
    #[serde(skip)]
    has_context: bool,
}

/// A member of the cluster.
#[derive(Debug, Serialize, JsonSchema)]
pub struct StartedMember {
    /// Member name.
    pub name: String,
    /// URL for clients.
    pub client_url: String,
    /// URL for other members.
    pub peer_url: String,
    /// Process ID.
    pub pid: u32,
    /// Data directory.
    pub data_dir: PathBuf,
    /// Log file.
    pub log_file: PathBuf,
}

impl PlaygroundOutput {
    fn new(cluster: &Cluster, has_context: bool) -> Self {
        let member = |member: &LocalMember| StartedMember {
            name: member.name.clone(),
            client_url: member.client_url.clone(),
            peer_url: member.peer_url.clone(),
            pid: member.pid,
            data_dir: member.data_dir.clone(),
            log_file: member.log_file.clone(),
        };
        Self {
            endpoints: cluster.endpoints(),
            members: cluster.members().iter().map(member).collect(),
            environment: cluster.environment().into_iter().collect(),
            has_context,
        }
    }
}

impl Output for PlaygroundOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for StartedMember { name, client_url, pid, .. } in &self.members {
            writeln!(out, "# {name} at {client_url}, process {pid}")?;
        }
        if self.has_context {
            writeln!(out, "unset {}", CONTEXT.variable().of_etcdtool())?;
        }
        for (name, value) in &self.environment {
            writeln!(out, "export {name}={}", shell_word(value))?;
        }
        if out.audience().is_person() {
            let endpoints = self.endpoints.join(",");
            writeln!(out, "export {PLAYGROUND_ENDPOINTS}={}", shell_word(&endpoints))?;
        }
        if out.audience().is_person() && self.members.len() > 1 {
            for StartedMember { name, pid, .. } in &self.members {
                writeln!(out, "export {}={pid}", playground::pid_variable(name))?;
            }
        }
        writeln!(out, "# Ctrl-C ends the cluster.")
    }

    fn table(&self) -> Table {
        let table = table!(&self.members, |member| {
            "NAME" => &member.name,
            "CLIENT URL" => &member.client_url,
            "PEER URL" => &member.peer_url,
            "PROCESS" => member.pid,
            "DATA" => member.data_dir.display(),
        });
        table.expendable(["PROCESS", "PEER URL"])
    }
}
