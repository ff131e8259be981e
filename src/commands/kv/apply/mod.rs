//! `apply`: makes a prefix match directories and files.

pub mod output;
mod single_keys;
mod sources;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::kv::missing_in_kine;
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::PrefixRewrite;
use etcdtool_keys::apply::{ConfirmedWrites, Desired, EmptyMaps, Plan, Scope, read_plan};
use etcdtool_keys::import::prune::plan::{check_limit, pruned_prefix};
use etcdtool_keys::records::Layout;
use tokio_util::sync::CancellationToken;

use self::output::ApplyOutput;
use self::single_keys::SingleKeys;
use super::shared::fence::FenceOptions;
use super::shared::file_options::FileOptions;
use super::shared::stoppable::{report_interruption, run_until_signal};
use super::shared::{kubernetes, undo};
use crate::commands::shared::git_bash;
use crate::output::{Printer, wants_structure};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, GuardOptions, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool apply config/ --prefix app/ --prune --dry-run
  etcdtool apply config/ prod/ --prefix app/ --documents expand --prune
  etcdtool apply config/ prod.yaml --prefix app/ --exclude app/jobs/
  etcdtool apply config/ --prefix app/ --set image/tag=v2
  etcdtool apply config/ --prefix app/ --set-env db/password=DB_PASSWORD

The plan lists each key that is added (+), changed (~) or deleted (-), and is written in one
transaction. Unchanged keys and keys with a lease are never written. Paths and their keys are
ignored if they match .*, *~ or a pattern in the .etcdignore file at the top of a directory.

Exit code 5 if the plan is refused, or if another client changes its keys first. Exit code 6 if it
was written, but another client has changed other keys meanwhile.";

/// How often a transaction is sent while other clients write between the keys of its plan.
const ATTEMPTS: usize = 10;

/// Make a prefix match directories and files
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ApplyArgs {
    /// Directories or documents; a later one wins
    #[arg(value_name = "SOURCE", required = true, value_parser = OsStringValueParser::new().map(PathBuf::from), value_hint = clap::ValueHint::AnyPath)]
    sources: Vec<PathBuf>,
    /// Put the keys under PREFIX, such as app/
    #[arg(long, value_name = "PREFIX", required = true, add = Candidates::Keys)]
    prefix: OsString,
    /// How to read a directory: raw, expand, json or merge
    ///
    /// With raw, the default, each file is one key. With expand, a file cart.yaml that contains
    /// `port: 80` gives the key cart/port. With json, it gives the key cart with the value
    /// {"port":80}. With merge, it sets the field port in the JSON object that the key cart has,
    /// and keeps the other fields.
    ///
    /// Documents are the files that end in .yaml, .yml, .json or .toml, and with expand also in
    /// .env or .properties. Other files are always single keys.
    #[arg(long, value_name = "MODE", value_enum, hide_possible_values = true)]
    documents: Option<Layout>,
    /// What to do with a map that gives no key: refuse (default) or skip
    #[arg(
        long,
        value_name = "ACTION",
        value_enum,
        default_value_t,
        hide_default_value = true,
        hide_possible_values = true
    )]
    empty_maps: EmptyMaps,
    #[command(flatten)]
    single_keys: SingleKeys,
    /// Delete keys under --prefix that are not in the sources
    #[arg(long)]
    prune: bool,
    /// Write nothing if --prune would delete more than N keys
    #[arg(long, value_name = "N", requires = "prune")]
    max_deletes: Option<usize>,
    /// Do not read or change keys under PREFIX; can be repeated
    #[arg(long, value_name = "PREFIX", add = Candidates::Keys)]
    exclude: Vec<OsString>,
    /// Skip keys that have a lease, instead of failing if they differ
    #[arg(long)]
    skip_leased: bool,
    /// Keep all bytes of a one-line file, including its final line break
    #[arg(long)]
    keep_newline: bool,
    #[command(flatten)]
    reading: FileOptions,
    /// Show the changed lines of each value; may reveal secrets
    ///
    /// The keys of --set-env and --set-file are shown without their values.
    #[arg(long)]
    values: bool,
    /// With --dry-run, exit with code 5 if a key would change
    #[arg(long, requires = "dry_run")]
    exit_code: bool,
    /// Write in several transactions, for a plan that does not fit into one
    ///
    /// Readers may then see a partly applied plan. Deletions come last.
    #[arg(long)]
    batched: bool,
    /// Go ahead even if the prefix, a source or a deletion looks wrong
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    fence: FenceOptions,
    #[command(flatten)]
    guard: GuardOptions,
}

impl ApplyArgs {
    fn scope(&self, cx: &Context) -> Result<Scope> {
        let scope =
            Scope::new(bytes_of(&self.prefix), self.exclude.iter().map(bytes_of).collect())?;
        git_bash::warn_if_converted(&scope.prefix, cx);
        if self.prune {
            pruned_prefix(&scope.prefix, &PrefixRewrite::default())
                .map_err(|error| error.hint("specify one, such as --prefix app/"))?;
        }
        if let Some(refusal) = scope.refusal() {
            refusal.unless_forced(self.force, cx.reporter())?;
        }
        Ok(scope)
    }

    /// Fails if the plan must not be written. A preview and its run share this.
    fn check(&self, plan: &Plan, cx: &Context) -> Result<()> {
        if !self.skip_leased {
            plan.check_leased()?;
        }
        for refusal in plan.refusals.iter().cloned() {
            refusal.unless_forced(self.force, cx.reporter())?;
        }
        kubernetes::refuse(&plan.broken_objects, self.force, cx)?;
        check_limit(plan.counts.deleted, self.max_deletes)
    }
}

pub async fn run(args: &ApplyArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ApplyOutput<'_>>()?;
    args.fence.check()?;
    // Check the form of the key now, because a plan without changes would not use it.
    args.fence.condition()?;
    let scope = args.scope(cx)?;
    let inputs = sources::read(args, &scope, cx)?;
    let desired = Desired::new(&scope, &inputs)?;

    let mut deploy = Deploy {
        args,
        desired,
        connection: cx.endless_connection(),
        cx,
        stop: CancellationToken::new(),
        written: ConfirmedWrites::default(),
    };
    let plan = deploy.plan(0).await?;
    let mut output = ApplyOutput {
        plan: &plan,
        with_values: args.values,
        secret_keys: args.single_keys.secret_keys(&scope)?,
        dry_run: args.guard.dry_run,
        revision: None,
        undo_command: None,
    };

    if args.guard.dry_run {
        printer.print(&output)?;
        args.check(&plan, cx)?;
        for warning in plan.size_warnings(args.batched, &deploy.connection).await {
            cx.reporter().warn(&warning);
        }
        let has_drift = args.exit_code && !plan.changes.is_empty();
        return Outcome::unless(has_drift.then_some(Kind::ConditionNotMet));
    }

    // A document has the result, too, so it can only be printed at the end.
    let is_document = wants_structure(printer.format());
    if !is_document {
        printer.print(&output)?;
    } else if cx.must_ask(args.guard) && !plan.changes.is_empty() {
        printer.on_stderr().print(&output)?;
    }
    let outcome = Box::pin(deploy.run(&plan)).await;

    let ConfirmedWrites { keys, revisions, checksum } = &deploy.written;
    if *keys > 0 {
        let (first, last) = (revisions.first(), revisions.last());
        let when = if first == last {
            format!("revision {last}")
        } else {
            format!("revisions {first} to {last}")
        };
        cx.reporter().status(&format!("applied {} in {when}", counted(*keys, "change", "changes")));
        let has_unknown = outcome.as_ref().is_err_and(|error| error.kind() == Kind::OutcomeUnknown);
        let keys = undo::Scope::Prefix(scope.prefix.clone());
        output.undo_command = undo::report(revisions, *checksum, has_unknown, &keys, cx);
        output.revision = Some(last);
    }
    if is_document {
        printer.print(&output)?;
    }
    outcome
}

struct Deploy<'a> {
    args: &'a ApplyArgs,
    desired: Desired<'a>,
    connection: Connection,
    cx: &'a Context,
    stop: CancellationToken,
    written: ConfirmedWrites,
}

impl Deploy<'_> {
    async fn plan(&self, revision: i64) -> Result<Plan> {
        Box::pin(read_plan(&self.desired, revision, &self.connection, self.cx.command_timeout()))
            .await
    }

    /// Asks on a terminal, and writes the plan that was shown.
    async fn run(&mut self, shown: &Plan) -> Result<Outcome> {
        let cx = self.cx;
        self.args.check(shown, cx)?;
        if self.connection.is_kine().await {
            return Err(missing_in_kine("applying the plan", self.connection.endpoint())
                .hint("only --dry-run works there; import writes one key at a time"));
        }
        if shown.changes.is_empty() {
            self.args.fence.require_held(&self.connection.with_command_timeout()).await?;
            return Ok(Outcome::DONE);
        }

        self.connection.confirm("applying").await?;
        let asks = cx.must_ask(self.args.guard);
        if asks {
            cx.agree(&format!("Apply {}?", counted(shown.changes.len(), "change", "changes")))?;
        }
        let stop = self.stop.clone();
        run_until_signal(Box::pin(self.write(shown, asks)), &stop, cx).await
    }

    /// Sends the changes of `shown`, as long as a new plan has the same ones.
    async fn write(&mut self, shown: &Plan, was_asked: bool) -> Result<()> {
        for attempt in 0..ATTEMPTS {
            let fresh = if was_asked || attempt > 0 { Some(self.plan(0).await?) } else { None };
            let plan = fresh.as_ref().unwrap_or(shown);
            if plan.changes.is_empty() && !self.has_leased_difference(plan) {
                self.cx.reporter().status("another client has made the same changes");
                return Ok(());
            }
            if !plan.is_same(shown) {
                return Err(conflict(
                    Kind::ConditionNotMet,
                    "nothing was written: another client has changed the keys since the plan was made",
                ));
            }
            self.args.check(plan, self.cx)?;

            if !self.stop.is_cancelled() && !self.send(plan).await? {
                continue;
            }
            let total = plan.changes.len() as u64;
            if self.written.keys < total {
                report_interruption(self.written.keys, Some(total), "written", self.cx);
                return Ok(());
            }
            return self.verify(plan).await;
        }
        let message =
            "nothing was written, because other clients keep changing keys under the prefix";
        Err(conflict(Kind::ConditionNotMet, message).add_hint(
            "use --exclude to ignore their prefix, or --batched to compare only the changed keys",
        ))
    }

    /// Returns false if a condition has failed before anything was written.
    async fn send(&mut self, plan: &Plan) -> Result<bool> {
        let Self { args, connection, stop, written, .. } = self;
        let fence = args.fence.condition()?;
        let has_held = if args.batched {
            plan.send_in_batches(fence.as_ref(), connection, stop, written).await?
        } else {
            plan.send(fence.as_ref(), connection, written).await?
        };
        if has_held {
            return Ok(true);
        }

        if written.keys > 0 {
            let cause = if fence.is_some() {
                "the lock was lost, or another client has changed a key"
            } else {
                "another client has changed a key"
            };
            let message = format!(
                "only {} of {} changes were written: {cause}",
                written.keys,
                plan.changes.len()
            );
            return Err(conflict(Kind::Unhealthy, message));
        }
        args.fence.require_held(&connection.with_command_timeout()).await?;
        Ok(false)
    }

    /// Plans once more at the revision of the write, because its conditions notice neither a
    /// deletion nor a new key outside of their ranges.
    async fn verify(&self, plan: &Plan) -> Result<()> {
        let revision = self.written.revisions.last();
        if revision == plan.revision + 1 {
            return Ok(());
        }
        let after = self.plan(revision).await.map_err(|error| {
            Error::new(
                Kind::Unhealthy,
                "the changes were applied, but the result could not be checked",
            )
            .because(&error)
            .hint("use --dry-run to see whether any keys differ")
        })?;
        if after.changes.is_empty() && !self.has_leased_difference(&after) {
            return Ok(());
        }
        Err(conflict(
            Kind::Unhealthy,
            "the changes were applied, but another client has changed other keys meanwhile",
        ))
    }

    fn has_leased_difference(&self, plan: &Plan) -> bool {
        plan.leased.count > 0 && !self.args.skip_leased
    }
}

fn conflict(kind: Kind, message: impl Into<String>) -> Error {
    Error::new(kind, message)
        .with_reason(Reason::Conflict)
        .hint("run the command again to make a new plan")
}
