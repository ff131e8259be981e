//! `auth apply`

pub mod output;
mod passwords;

use std::path::{Path, PathBuf};

use clap::Args;
use etcdtool_auth::change::Change;
use etcdtool_auth::plan::{AuthPlan, Options, plan};
use etcdtool_auth::{AuthFile, Definitions};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::{SMALL, SavedFile};
use etcdtool_client::base::{Outcome, Unit, counted, message};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::records::STDIN;

use self::output::AuthApplyOutput;
use self::passwords::Passwords;
use super::definitions::read_definitions;
use super::own_access::{caller, require_root_certificate};
use super::send::make_change;
use crate::output::{Printer, wants_structure};
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

/// Make the users and roles match a YAML or JSON file
///
/// Shows the difference first, and asks for confirmation on a terminal. The users and roles in FILE
/// get exactly the roles and permissions that it lists. If interrupted, run the same command again.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth apply auth.yaml --dry-run   # only show the difference
  etcdtool auth apply auth.yaml
  etcdtool auth apply auth.yaml --prune     # also delete other users and roles

An example file (`etcdtool auth export` writes one from the cluster):
  roles:
    shop:
      readwrite: [{prefix: shop/}]
      read: [{key: motd}, {from: a, to: f}]
  users:
    alice:
      roles: [shop]
      password_file: alice.txt   # or password_env: NAME, or no_password: true")]
pub struct ApplyArgs {
    /// File with users and roles; - is standard input
    #[arg(value_name = "FILE", required = true, value_hint = clap::ValueHint::FilePath)]
    file: Option<PathBuf>,
    /// Same as FILE, as in kubectl
    #[arg(
        short = 'f',
        long = "filename",
        alias = "file",
        value_name = "FILE",
        conflicts_with = "file",
        hide = true
    )]
    flagged_file: Option<PathBuf>,
    /// Delete users and roles not in FILE, except root
    ///
    /// FILE must have both `roles` and `users`; {} means none.
    #[arg(long)]
    prune: bool,
    /// Also set the passwords of existing users from FILE
    #[arg(long)]
    update_passwords: bool,
    /// Create root without a password, even if that locks everybody out
    #[arg(long)]
    force: bool,
    /// With --dry-run, exit with code 5 if anything would change
    #[arg(long, requires = "dry_run")]
    exit_code: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

impl ApplyArgs {
    /// The file, from the argument or from `-f`. clap ensures that one of them is given.
    fn file(&self) -> &Path {
        let file = self.file.as_deref().or(self.flagged_file.as_deref());
        file.unwrap_or(Path::new(""))
    }
}

pub(super) async fn run(args: &ApplyArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<AuthApplyOutput>()?;
    let wanted = read(args, cx)?;
    let AuthPlan { changes, warnings, needs_root_certificate } =
        plan_for_cluster(&wanted, args, cx).await?;
    if needs_root_certificate {
        require_root_certificate("give root a password_file or password_env", args.force, cx)?;
    }
    for warning in warnings {
        cx.reporter().warn(&warning.to_string());
    }

    let mut output = AuthApplyOutput::new(&changes);
    // JSON and YAML are printed only once, after the changes, so that they include the result.
    let is_document = wants_structure(printer.format());
    if !is_document {
        printer.print(&output)?;
    }

    let count = counted(changes.len(), "change", "changes");
    let summary = if changes.is_empty() {
        "no changes: the users and roles match the file".to_owned()
    } else if args.guard.dry_run {
        format!("{count} would be made")
    } else {
        if cx.must_ask(args.guard) {
            if is_document || !printer.is_terminal() {
                for change in &output.changes {
                    cx.reporter().verbatim(&change.to_string());
                }
            }
            cx.agree(&format!("Make {count}?"))?;
        }
        make(&changes, &wanted, args.prune, cx).await?;
        output.applied = true;
        format!("{count} made")
    };

    cx.reporter().status(&summary);
    if is_document {
        printer.print(&output)?;
    }
    Outcome::unless((args.exit_code && !changes.is_empty()).then_some(Kind::ConditionNotMet))
}

fn read(args: &ApplyArgs, cx: &Context) -> Result<Definitions> {
    let saved = if args.file() == Path::new("-") {
        cx.announce_stdin("users and roles");
        SavedFile::new(STDIN, cx.read_stdin(SMALL)?)
    } else {
        SavedFile::open(args.file())?
    };
    let name = saved.name();
    let invalid = |reason: String| Error::usage(format!("cannot apply {name}")).local_cause(reason);
    let file = AuthFile::parse(&saved.text()?).map_err(invalid)?;
    if args.prune
        && let Some(section) = file.missing_section
    {
        let reason = format!("the file has no {section}, so --prune would delete all of them");
        return Err(invalid(reason).hint(format!("if that is intended, write '{section}: {{}}'")));
    }
    Ok(file.definitions)
}

async fn plan_for_cluster(
    wanted: &Definitions,
    args: &ApplyArgs,
    cx: &Context,
) -> Result<AuthPlan> {
    let connection = cx.connection();
    let current = read_definitions(&mut connection.auth().await?).await?;
    let passwords = Passwords {
        folder: args.file().parent().unwrap_or(Path::new("")),
        updates: args.update_passwords,
        connection: &connection,
        cx,
    };
    let options = Options {
        prunes: args.prune,
        caller: caller(cx),
        passwords: passwords.to_set(wanted, &current).await?,
    };
    plan(&current, wanted, options)
}

async fn make(changes: &[Change], wanted: &Definitions, prunes: bool, cx: &Context) -> Result<()> {
    let connection = cx.connection_after_prompt();
    connection.confirm("changing users and roles").await?;
    let total = changes.len();
    let progress = cx.reporter().progress("applying", Some(total as u64), Unit::Items);
    // Verify the result before setting new passwords, because the command may be unable to log in
    // afterwards.
    let is_password = |change: &Change| matches!(change, Change::SetPassword(..));
    let last_checked = changes.iter().rposition(|change| !is_password(change));
    for (made, change) in changes.iter().enumerate() {
        let result = Box::pin(make_change(change, &connection.with_command_timeout())).await;
        result.map_err(|error| interrupted(error, made, total))?;
        progress.advance(1);
        if last_checked == Some(made) {
            let connection = connection.with_command_timeout();
            let result = Box::pin(check_result(wanted, prunes, &connection)).await;
            result.map_err(|error| interrupted(error, made + 1, total))?;
        }
    }
    Ok(())
}

/// Fails if the cluster still differs from the file: another client can make changes after the
/// plan.
async fn check_result(wanted: &Definitions, prunes: bool, connection: &Connection) -> Result<()> {
    let current = read_definitions(&mut connection.auth().await?).await?;
    let options = Options { prunes, ..Options::default() };
    if plan(&current, wanted, options)?.changes.is_empty() {
        return Ok(());
    }
    Err(Error::failed(
        "the users and roles do not match the file: another client changed them in the meantime",
    ))
}

fn interrupted(error: Error, made: usize, total: usize) -> Error {
    let rest = format!("changes made: {made} of {total}; run the command again");
    let hint = match error.hint_message() {
        Some(advice) if error.kind() != Kind::OutcomeUnknown => message!("{}; {rest}", advice),
        _ => rest.into(),
    };
    // Do not return `Unreachable`: its exit code promises that nothing was changed, but a change
    // can consist of several requests.
    match error.kind() {
        Kind::Unreachable => Error::failed(error.message()).because(&error).hint(hint),
        _ => error.hint(hint),
    }
}
