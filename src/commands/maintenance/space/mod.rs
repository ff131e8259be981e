//! `space`: shows what uses the database, and frees it.

pub mod output;
pub mod reclaim;

use clap::{Args, Subcommand};
use etcd_files::Backend;
use etcdtool_backups::snapshot::{Verify, summarize};
use etcdtool_backups::{Address, snapshot_or_newest_backup};
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::alarms::Alarm;
use etcdtool_cluster::quota::Quotas;
use etcdtool_cluster::{MemberStatus, Survey, naming};
use etcdtool_keys::space::KeySpace;

use self::output::{Database, Sizes, SpaceOutput};
use self::reclaim::ReclaimArgs;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::MetricsOptions;

const EXAMPLES: &str = "\
Examples:
  etcdtool space                     # the databases of all members
  etcdtool space --keys              # with the largest prefixes
  etcdtool space --from backup.db    # of a snapshot, without a server
  etcdtool space reclaim --dry-run

--keys reads all keys with their values, then again without values at the oldest revision.
WRITTEN is the size of all values that were written since then: old revisions use this space until
they are compacted. Free pages are reused by etcd; only a defragmentation returns them to the disk.
If the keys do not explain the space in use, --keys also reads a history of
up to 256 MB and 20,000 revisions, to count deleted keys. --from always does.";

/// Show how the database space is used, and reclaim it
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES, args_conflicts_with_subcommands = true)]
pub struct SpaceArgs {
    /// Read all keys, and show the largest prefixes
    #[arg(long)]
    keys: bool,
    /// Read a snapshot, a data directory, or a directory's newest backup
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::AnyPath)]
    from: Option<Address>,
    #[command(flatten)]
    metrics: MetricsOptions,
    #[command(subcommand)]
    command: Option<SpaceCommand>,
}

#[derive(Clone, Debug, Subcommand)]
enum SpaceCommand {
    Reclaim(ReclaimArgs),
}

impl SpaceArgs {
    pub fn reclaims(&self) -> bool {
        self.command.is_some()
    }

    pub fn reads_file(&self) -> bool {
        self.from.is_some()
    }
}

pub async fn run(args: &SpaceArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if let Some(SpaceCommand::Reclaim(args)) = &args.command {
        return reclaim::run(args, cx, printer).await;
    }
    printer.check::<SpaceOutput>()?;
    if let Some(file) = &args.from {
        printer.print(&of_file(file, cx)?)?;
        return Ok(Outcome::DONE);
    }
    let addresses = args.metrics.endpoints()?;
    let survey = Survey::of(cx.connector(), cx.connector().fresh_deadline()).await?;
    let quotas = Quotas::read(survey.answers(), &addresses, cx.connector()).await;
    let alarms = survey.alarms();
    let databases: Vec<_> =
        survey.members.iter().map(|it| database(it, &alarms, &quotas)).collect();
    let has_errors = databases.iter().any(|database| database.sizes.is_err());
    let keys = if args.keys { Some(read_keys(cx).await?) } else { None };
    let strays = alarms.into_iter().filter(|alarm| !survey.has_member(alarm.member));
    let output = SpaceOutput { databases, stray_alarms: strays.collect(), keys };
    printer.print(&output)?;
    if has_errors { Err(Error::already_reported(Kind::Unhealthy)) } else { Ok(Outcome::DONE) }
}

async fn read_keys(cx: &Context) -> Result<KeySpace> {
    let connection = cx.endless_connection();
    KeySpace::of_cluster(&connection, cx.command_timeout(), cx.reporter()).await
}

fn database(member: &MemberStatus, alarms: &[Alarm], quotas: &Quotas) -> Database {
    let alarms = alarms.iter().filter(|alarm| alarm.member.0 == member.member.id);
    let (endpoint, sizes) = match &member.answer {
        Ok((endpoint, status)) => {
            let alarms = alarms.map(|alarm| alarm.kind.to_string()).collect();
            let sizes = Sizes::of_member(status, quotas.of(status), alarms);
            (Some(endpoint.clone()), Ok(sizes))
        }
        Err(error) => (None, Err(error.clone())),
    };
    Database { name: naming::short_name(&member.member), endpoint, sizes }
}

fn of_file(file: &Address, cx: &Context) -> Result<SpaceOutput> {
    let snapshot = snapshot_or_newest_backup(file, None, &cx.storage());
    let (size, in_use, keys) = snapshot.read(Verify::Checksum, |backend: &Backend<'_>| {
        let summary = summarize(backend, cx.reporter())?;
        let keys = KeySpace::of_file(backend, &summary)?;
        Ok((backend.database().size(), summary.size_in_use, keys))
    })?;
    let sizes = Sizes { size, in_use, quota: None, alarms: Vec::new() };
    Ok(SpaceOutput {
        databases: vec![Database { name: file.to_string(), endpoint: None, sizes: Ok(sizes) }],
        stray_alarms: Vec::new(),
        keys: Some(keys),
    })
}
