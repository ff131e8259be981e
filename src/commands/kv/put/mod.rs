//! `put`: writes a key.

mod dry_run;
mod keep_alive;
pub mod output;

use std::ffi::OsString;
use std::fs::File;
use std::path::{Path, PathBuf};

use clap::Args;
use etcd_client::TxnOp;
use etcd_client::proto::{PbPutResponse, PbTxnOpResponse};
use etcdtool_client::base::{Outcome, files, process};
use etcdtool_client::kv::{self, CompareTarget, PutRequest};
use etcdtool_client::lease::{self, lease_id};
use etcdtool_client::{Connection, Error, Result};

use self::output::PutOutput;
use super::shared::condition::{self, ConditionOptions, Conditional, Present, run_if};
use super::shared::fence::FenceOptions;
use super::shared::kubernetes::connect_to_put;
use crate::commands::shared::git_bash;
use crate::output::Printer;
use crate::output::diff::DiffOutput;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, Ttl, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool put greeting hello
  etcdtool put config --file app.toml
  date | etcdtool put now
  etcdtool put tls/key \"$(cat key.pem)\"
  etcdtool put leader me --if-absent     # exit code 5 if the key exists
  etcdtool put maintenance on --ttl 30m  # deleted after half an hour
  etcdtool put flags -- --verbose        # a value that looks like a flag
  etcdtool put services/web-1 10.0.0.5:80 --ttl 10s --keep-alive -- ./web

With --keep-alive, the words after -- are a COMMAND. The key exists until COMMAND exits or, if there
is no COMMAND, until a signal arrives. put exits with COMMAND's exit code. SIGHUP is only passed on
to COMMAND. If the key disappears, it is written again. A key that another client has written
meanwhile is neither overwritten nor deleted.";

/// Write a key
///
/// Without VALUE and --file, the value is read from standard input. Input above 256 MiB is refused,
/// unless --max-request-bytes is higher.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct PutArgs {
    /// Key
    #[arg(add = Candidates::Keys)]
    pub key: OsString,
    /// Value
    #[arg(conflicts_with_all = ["file", "ignore_value"])]
    pub value: Option<OsString>,
    /// Read the value from PATH, byte for byte; - is standard input
    #[arg(long, value_name = "PATH", conflicts_with = "ignore_value")]
    pub file: Option<PathBuf>,
    /// Attach the lease ID (hex)
    #[arg(long, value_name = "ID", default_value = "0", value_parser = lease_id, hide_default_value = true, add = Candidates::Leases)]
    pub lease: i64,
    /// Attach a new lease: delete the key after TTL, in seconds or as a duration
    #[arg(long, value_name = "TTL", conflicts_with_all = ["lease", "ignore_lease"])]
    pub ttl: Option<Ttl>,
    /// Renew the --ttl lease until interrupted, or while `-- COMMAND` runs
    #[arg(long, requires = "ttl", conflicts_with_all = ["ignore_value", "fence", "lease", "ignore_lease"])]
    pub keep_alive: bool,
    /// The words after `--`, with `--keep-alive`.
    #[arg(skip)]
    pub command: Vec<OsString>,
    /// Show the change, without making it
    #[arg(long)]
    pub dry_run: bool,
    /// With --dry-run, show the old and the new value
    #[arg(long, requires = "dry_run")]
    pub values: bool,
    /// Write even if the value replaces a Kubernetes object with other data
    #[arg(long)]
    pub force: bool,
    /// Show the previous value, or the stored one if a condition does not hold
    #[arg(long)]
    pub prev_kv: bool,
    /// Keep the current value
    #[arg(long)]
    pub ignore_value: bool,
    /// Keep the current lease
    #[arg(long)]
    pub ignore_lease: bool,
    /// Only if the key does not exist
    #[arg(long, help_heading = "Conditions")]
    pub if_absent: bool,
    #[command(flatten)]
    pub conditions: ConditionOptions,
}

impl PutArgs {
    /// Builds the request. `stdin` supplies the value if the arguments have none. `limit` is the
    /// maximum size of `--file`.
    pub fn request(
        &self,
        limit: u64,
        stdin: impl FnOnce() -> Result<Vec<u8>>,
    ) -> Result<PutRequest> {
        let value = match (&self.value, &self.file) {
            _ if self.ignore_value => Vec::new(),
            (Some(value), _) => bytes_of(value),
            (None, Some(file)) if !means_stdin(file) => read(file, limit)?,
            (None, _) => not_empty(stdin()?)?,
        };
        Ok(PutRequest {
            key: bytes_of(&self.key),
            value,
            lease: self.lease,
            prev_kv: self.prev_kv,
            ignore_value: self.ignore_value,
            ignore_lease: self.ignore_lease,
        })
    }

    pub fn conditions(&self) -> Vec<kv::Compare> {
        let key = bytes_of(&self.key);
        let mut conditions = Vec::new();
        if self.if_absent {
            conditions.push(condition::equal(&key, CompareTarget::CreateRevision(0)));
        }
        conditions.extend(self.conditions.compares(&key));
        conditions
    }

    /// The first given flag that has no effect inside a transaction. The patterns have no `..`, so
    /// that a new flag does not compile until it is either listed here or used by `request`.
    pub fn flag_without_effect_in_txn(&self) -> Option<&'static str> {
        // `--keep-alive` and its command need `--ttl`, and `txn` refuses the conditions itself.
        let Self {
            key: _,
            value: _,
            file: _,
            lease: _,
            ttl,
            keep_alive: _,
            command: _,
            dry_run,
            values: _,
            force,
            prev_kv: _,
            ignore_value: _,
            ignore_lease: _,
            if_absent: _,
            conditions,
        } = self;
        let ConditionOptions { if_mod_rev: _, if_value: _, fence } = conditions;

        let flags = [
            (fence.is_given(), "--fence"),
            (*dry_run, "--dry-run"),
            (*force, "--force"),
            (ttl.is_some(), "--ttl"),
        ];
        flags.into_iter().find_map(|(given, flag)| given.then_some(flag))
    }
}

/// Whether `--file` names standard input. A file with the name `-` takes precedence.
pub(super) fn means_stdin(file: &Path) -> bool {
    file == Path::new("-") && file.symlink_metadata().is_err()
}

fn read(file: &PathBuf, limit: u64) -> Result<Vec<u8>> {
    let read = File::open(file).and_then(|file| files::read_at_most(limit, file));
    read.map_err(|error| {
        Error::usage(format!("cannot read {}", file.display())).local_cause(error.to_string())
    })
}

/// Rejects an empty value, which is probably a mistake in a script.
fn not_empty(value: Vec<u8>) -> Result<Vec<u8>> {
    if value.is_empty() {
        return Err(Error::usage("no value on the command line or standard input")
            .hint("for an empty value, use '' or --file /dev/null"));
    }
    Ok(value)
}

pub async fn run(args: &PutArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.dry_run {
        printer.check::<DiffOutput>()?;
    } else {
        printer.check::<PutOutput>()?;
    }
    process::check_command(&args.command)?;
    git_bash::warn_if_converted(&bytes_of(&args.key), cx);

    let request = args.request(cx.request_limit(), || {
        if cx.is_interactive() && bytes_of(&args.key).contains(&b'=') {
            cx.reporter()
                .status("note: '=' is part of this key; separate KEY and VALUE with a space");
        }
        cx.announce_stdin("the value");
        cx.read_stdin(cx.request_limit())
    })?;
    let fence = &args.conditions.fence;
    fence.check()?;
    let ttl = args.ttl.as_ref().map(Ttl::seconds).transpose()?;

    if args.dry_run {
        return printer.run(dry_run::run(args, request, ttl, cx)).await;
    }

    let replacing = if args.if_absent { None } else { Some(&request) };
    let connection = connect_to_put(replacing.into_iter(), args.force, cx).await?;
    let put = match ttl {
        Some(ttl) if args.keep_alive => {
            return Box::pin(keep_alive::run(args, request, ttl, cx, printer)).await;
        }
        Some(ttl) => put_with_ttl(&connection, request, &args.conditions(), fence, ttl).await?,
        None => put_if(&connection, &request, &args.conditions(), fence).await?,
    };
    show(args, put, printer)
}

/// Prints the result. Fails if a condition was not met.
fn show(args: &PutArgs, mut put: PutOutput, printer: &mut Printer) -> Result<Outcome> {
    if put.written {
        put.has_new_lease = args.ttl.is_some();
        printer.print(&put)?;
        return Ok(Outcome::DONE);
    }

    let present = put.present.as_ref().map(|kv| Present::new(kv.0.clone(), &args.conditions()));
    // The stored value can be a secret, and the output often goes to a job's log.
    if !args.prev_kv {
        put.present = None;
    }
    // Print the result only in our own formats, because etcdctl's cannot express a failed
    // condition.
    if matches!(printer.format(), Format::Ours(_)) {
        printer.print(&put)?;
    }
    Err(condition::not_met(&bytes_of(&args.key), present.as_ref(), "written"))
}

pub(crate) async fn put(connection: &Connection, request: &PutRequest) -> Result<PutOutput> {
    let mut kv = connection.kv().await?;
    let key = request.key.as_slice();
    let value = request.value.as_slice();
    let response = kv.put(key, value, Some(request.options())).await?.0;
    Ok(PutOutput::from(response).with_lease(request.lease))
}

/// Writes the key with a new lease, and revokes the lease if the key was not written.
async fn put_with_ttl(
    connection: &Connection,
    request: PutRequest,
    conditions: &[kv::Compare],
    fence: &FenceOptions,
    ttl: i64,
) -> Result<PutOutput> {
    let lease = lease::grant_lease(connection, ttl, 0).await?.id;
    let request = PutRequest { lease, ..request };
    let put = put_if(connection, &request, conditions, fence).await;
    let is_unwritten = match &put {
        Ok(put) => !put.written,
        // Keep the lease if the write may have been applied, because revoking it would delete the
        // key.
        Err(error) => !error.may_have_written(),
    };
    if is_unwritten {
        // Ignore a failure, because the lease expires anyway.
        let _ = lease::revoke_lease(connection, lease).await;
    }
    put
}

/// Writes the key if the conditions hold.
pub(super) async fn put_if(
    connection: &Connection,
    request: &PutRequest,
    conditions: &[kv::Compare],
    fence: &FenceOptions,
) -> Result<PutOutput> {
    if conditions.is_empty() && !fence.is_given() {
        return put(connection, request).await;
    }
    let key = request.key.as_slice();
    let value = request.value.as_slice();
    let operation = TxnOp::put(key, value, Some(request.options()));
    let Conditional { header, result } =
        run_if(connection, fence, key, conditions, operation).await?;
    let prev_kv = match result {
        Ok(Some(PbTxnOpResponse::ResponsePut(put))) => put.prev_kv,
        Ok(_) => None,
        Err(present) => return Ok(PutOutput::refused(header, present.map(|it| it.kv))),
    };
    Ok(PutOutput::from(PbPutResponse { header, prev_kv }).with_lease(request.lease))
}
