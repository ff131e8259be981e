//! `member set-aside`: renames the data of a stopped member, after the checks that a plain `mv`
//! lacks.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::Args;
use etcd_files::MappedFile;
use etcdtool_client::base::{Suggestion, message, printable, time};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::causes::safety::{self, Blocker};
use etcdtool_cluster::corruption::{self, Corruption};
use etcdtool_cluster::health::{self, Scope};
use etcdtool_cluster::in_place::inside_data_dir;
use etcdtool_cluster::member_files::{MemberFiles, WriteVerdict};
use etcdtool_cluster::naming;
use etcdtool_cluster::set_aside::{self, Move, SetAsidePlan};
use etcdtool_cluster::write_check;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Id, Output, Table, Text, table};
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool member set-aside 8211f1d0f64f3269 --data-dir /var/lib/etcd --dry-run
  etcdtool member set-aside 8211f1d0f64f3269 --data-dir /var/lib/etcd

It renames member/ in DIR to member.old; nothing is deleted. Before you start the member again, set
--initial-cluster-state existing and list all members in --initial-cluster. Otherwise it may
bootstrap an empty cluster.

Exit code 5 if DIR belongs to another member or is in use, or if the other members have no quorum,
are missing its writes or seem to have a different timeline. Also if a CORRUPT alarm is raised for
another member, unless a majority has that member's data. You only get a warning for writes that
cannot be compared, or if the files do not show whether a write succeeded.";

/// Move a stopped member's data aside, if the others have a copy
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct SetAsideArgs {
    /// ID of the member, in hex
    #[arg(value_name = "ID")]
    member: String,
    /// Data directory of the member
    #[arg(long, value_name = "DIR")]
    data_dir: PathBuf,
    /// Directory of its write-ahead log, if that is not in --data-dir
    #[arg(long, value_name = "DIR")]
    wal_dir: Option<PathBuf>,
    /// Move the data even if the other members may not have its writes
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

/// The output of `member set-aside`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct SetAsideOutput {
    /// Member ID in hex.
    member: Id,
    /// Whether nothing was changed, because of `--dry-run`.
    dry_run: bool,
    /// The directories that were renamed.
    moved: Vec<Moved>,
}

/// A directory that was renamed.
#[derive(Debug, Serialize, JsonSchema)]
struct Moved {
    /// Its old path.
    from: String,
    /// Its new path.
    to: String,
}

fn parse_id(text: &str) -> Result<Id> {
    naming::parse_id(text).map(Id).ok_or_else(|| {
        Error::usage(format!("{} is not a member ID", printable(text.as_bytes())))
            .hint(message!("run `{}` to see the IDs", Suggestion::on_cluster("member list")))
    })
}

pub(super) async fn run(args: &SetAsideArgs, cx: &Context) -> Result<SetAsideOutput> {
    let id = parse_id(&args.member)?;
    let mut files = MemberFiles::read(&args.data_dir, args.wal_dir.as_deref())?;
    if let Some(error) = inside_data_dir(&files.data_dir) {
        return Err(error);
    }
    let mut plan = plan_moves(args, &mut files, id, cx).await?;
    if !args.guard.dry_run {
        if cx.must_ask(args.guard) {
            cx.agree(&format!("Move the data in {} aside?", shown(&files.data_dir)))?;
            // The cluster can change while the prompt is open, so check it again.
            if !args.force {
                plan = plan_moves(args, &mut files, id, cx).await?;
            }
        }
        move_aside(&plan, &files, cx)?;
    }
    let moved =
        plan.moves.iter().map(|Move { from, to }| Moved { from: shown(from), to: shown(to) });
    Ok(SetAsideOutput { member: id, dry_run: args.guard.dry_run, moved: moved.collect() })
}

/// Plans the moves, and fails if the cluster may still need the files.
async fn plan_moves(
    args: &SetAsideArgs,
    files: &mut MemberFiles,
    id: Id,
    cx: &Context,
) -> Result<SetAsidePlan> {
    let corruption = compare(files, id, cx).await?;
    if let Some(warning) = corruption.replacement_warning(Some(id)) {
        cx.reporter().warn_always_once(&warning);
    }
    let plan = set_aside::plan(files, args.force, exists).map_err(refusal)?;
    warn_of_risks(&plan, cx);
    Ok(plan)
}

/// Prints each of the plan's warnings once, because the plan is made again after a prompt.
pub(super) fn warn_of_risks(plan: &SetAsidePlan, cx: &Context) {
    if let Some(doubt) = &plan.doubt {
        cx.reporter().warn_always_once(doubt);
    }
    for warning in &plan.warnings {
        cx.reporter().warn_once(warning);
    }
}

/// Checks that the cluster works without the member `id`, and compares the files with it. Returns
/// the CORRUPT alarms and the voters' hashes.
pub(super) async fn compare(files: &mut MemberFiles, id: Id, cx: &Context) -> Result<Corruption> {
    safety::check_directory(files, id).map_err(refusal)?;

    let mut seen = health::collect(&Scope::default(), cx.connector()).await?;
    if seen.corruption().has_alarm() {
        seen.hashes = corruption::hash_voters(cx.connector()).await;
    }
    safety::check_member(files, id, &seen, time::now()).map_err(refusal)?;

    let cluster_id = seen.cluster_id.unwrap_or_default();
    files.write_verdict = Box::pin(write_check::compare(files, cluster_id, &cx.connection())).await;

    let corruption = seen.corruption();
    let others_agree = corruption.has_alarm() && corruption.replacement_warning(Some(id)).is_none();
    if others_agree && matches!(files.write_verdict, WriteVerdict::Differs(_)) {
        cx.reporter().warn_always_once(&message!(
            "the CORRUPT alarm is raised, so a value that only this member has may itself be corrupt: see `{}`",
            Suggestion::local("help troubleshooting")
        ));
    }
    Ok(corruption)
}

pub(super) fn exists(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}

/// Moves the data aside, after printing the command that moves it back.
pub(super) fn move_aside(plan: &SetAsidePlan, files: &MemberFiles, cx: &Context) -> Result<()> {
    // Check again, because a supervisor may have started etcd meanwhile.
    if MappedFile::open(files.database()).is_ok_and(|database| database.is_in_use()) {
        let message = format!("etcd has started on {}", shown(&files.data_dir));
        let error = Error::blocked(message);
        return Err(error.hint("stop it, and make sure that nothing restarts it"));
    }
    // Print the undo command before the first rename, because a run after an interruption knows
    // only the remaining moves. Restoring only the old WAL would break the member.
    if plan.moves.first().is_some_and(|it| files.database().starts_with(&it.from)) {
        cx.reporter().status("to get the old data back, stop etcd, and run:");
        cx.reporter().status_verbatim(&format!("  {}", plan.undo(&files.database())));
    }
    set_aside::rename_all(plan)
}

pub(super) fn refusal(blocker: Blocker) -> Error {
    let message = format!("nothing was moved: {}", blocker.reason);
    Error::blocked(message).hint(blocker.next)
}

pub(super) fn shown(path: &Path) -> String {
    printable(path.as_os_str().as_encoded_bytes()).into_owned()
}

impl Output for SetAsideOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let verb = if self.dry_run { "would move" } else { "moved" };
        self.moved.iter().try_for_each(|Moved { from, to }| writeln!(out, "{verb} {from} to {to}"))
    }

    fn table(&self) -> Table {
        table!(&self.moved, |moved| {
            "FROM" => &moved.from,
            "TO" => &moved.to,
        })
    }
}
