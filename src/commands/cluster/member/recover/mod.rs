//! `member recover`: rebuilds a cluster that has lost its majority from one stopped, surviving
//! member.

pub mod output;
mod write;

use std::path::{Path, PathBuf, absolute};

use anyhow::Context as _;
use clap::Args;
use etcd_files::{NewCluster, V2Data};
use etcdtool_backups::snapshot::log_check::{LogCheck, LogVerdict};
use etcdtool_client::base::files::SavedFile;
use etcdtool_client::base::{Outcome, Refusal, Reporter, Suggestion, message, printable};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::in_place::{InPlace, unfinished_restore_note};
use etcdtool_cluster::peer_urls;
use etcdtool_cluster::recovery::{self, Directories, Sighting, Survivor, SurvivorFiles};
use serde::Deserialize;

use self::output::MemberRecoverOutput;
use self::write::Target;
use crate::commands::maintenance::snapshot::restore::check_empty;
use crate::output::{Output, Printer};
use crate::settings::Origin;
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;
use crate::settings::table;

const EXAMPLES: &str = "\
Examples:
  # Save a report on each survivor, then find the one with the most writes
  etcdtool member recover /var/lib/etcd --dry-run -o json > m1.json
  etcdtool member recover m1.json m2.json --dry-run
  # On that survivor only
  etcdtool member recover /var/lib/etcd --in-place

Stop etcd on all machines first. The output lists the commands to start the
member and to add the others back.

Exit code 5 if etcd is using the directory, if another member responds, if the
endpoints report a quorum, if another survivor has more writes or a different
timeline, or if the member has v2 API keys; 6 if a file is damaged.";

const UNIDENTIFIED: &str = "the write-ahead log does not show which member this is";

/// Rebuild a cluster from a surviving member if its majority is lost
///
/// It creates a single-voter cluster with every write in the member's database and write-ahead log.
/// The cluster gets a new ID, so that old members cannot join it. Its revision is raised, so that
/// watches fail instead of missing writes.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RecoverArgs {
    /// Data directory of the survivor
    #[arg(value_name = "DATA_DIR", value_hint = clap::ValueHint::AnyPath)]
    survivor: PathBuf,
    /// Other survivors to compare: data directories or dry-run JSON reports
    #[arg(value_name = "OTHER", value_hint = clap::ValueHint::AnyPath)]
    others: Vec<PathBuf>,
    /// Directory of the survivor's write-ahead log, if etcd runs with --wal-dir
    #[arg(long, value_name = "DIR", value_hint = clap::ValueHint::DirPath)]
    wal_dir: Option<PathBuf>,
    /// Drop the entries after INDEX [default: keep all]
    ///
    /// A dry run shows the last entry that is known to be committed. A later write may already
    /// have been confirmed to a client.
    #[arg(long, value_name = "INDEX")]
    until_index: Option<u64>,
    /// etcd binary for the recovery, or its directory [default: etcd in PATH]
    ///
    /// It must match the cluster's version, and is needed only if the database is missing writes.
    #[arg(long, value_name = "PATH", default_value = "etcd", hide_default_value = true)]
    etcd: PathBuf,
    /// Replace the survivor's data, and keep the old data in member.old
    #[arg(long)]
    in_place: bool,
    /// Data directory to create [default: NAME.etcd]
    #[arg(long, value_name = "DIR", conflicts_with = "in_place", value_hint = clap::ValueHint::DirPath)]
    data_dir: Option<PathBuf>,
    /// Name of the member [default: the old one]
    #[arg(long, value_name = "NAME", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    name: Option<String>,
    /// Peer URLs of the member, separated by commas [default: the old ones]
    #[arg(long, value_name = "URLS")]
    peer_urls: Option<String>,
    /// Continue even if servers respond at URLS, separated by commas
    ///
    /// Use it if a server belongs to another cluster, or to make a copy that no client will use.
    /// Specify each URL as it appears in the error.
    #[arg(long, value_name = "URLS", value_delimiter = ',')]
    ignore_endpoints: Vec<String>,
    /// Go ahead even if this is the only member, or if v2 API keys are dropped
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    guard: GuardOptions,
}

/// The part of a dry run's JSON that is read again.
#[derive(Deserialize)]
struct Report {
    survivors: Vec<Survivor>,
}

pub(super) async fn run(
    args: &RecoverArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<MemberRecoverOutput>()?;
    let output = Box::pin(recover(args, cx)).await?;
    let printed = printer.print(&output);
    if let Some(old) = output.old_data() {
        old.warn_if_unprinted(printer, cx.reporter());
    }
    printed?;
    Outcome::unless(output.failure())
}

async fn recover(args: &RecoverArgs, cx: &Context) -> Result<MemberRecoverOutput> {
    let reporter = cx.reporter();
    let is_dry_run = args.guard.dry_run;
    let mut others = Vec::new();
    for path in &args.others {
        others.extend(read_other(path, reporter)?);
    }

    let is_report = args.survivor.metadata().is_ok_and(|it| !it.is_dir());
    if is_dry_run && is_report {
        let survivors = [read_other(&args.survivor, reporter)?, others].concat();
        return compare(survivors, reporter);
    }
    if is_report {
        let message = format!("{} is a file", args.survivor.display());
        return Err(Error::usage(message).hint(
            "specify the survivor's data directory first; comparing only reports requires --dry-run",
        ));
    }

    let data_dir =
        &absolute(&args.survivor).context("cannot determine the survivor's absolute path")?;
    let wal_dir = args
        .wal_dir
        .as_deref()
        .map(absolute)
        .transpose()
        .context("cannot determine the absolute path of --wal-dir")?;
    let old = Directories { data_dir, wal_dir: wal_dir.as_deref() };
    let in_place = if args.in_place && !is_dry_run {
        Some(InPlace::open(data_dir, old.wal_dir, reporter)?)
    } else {
        None
    };

    let mut files = SurvivorFiles::read(data_dir, old.wal_dir, reporter)?;
    // An invalid list selects no member, and `new_cluster` reports it.
    let urls = args.peer_urls.as_deref().and_then(|urls| peer_urls::parse(urls).ok());
    files.select(args.name.as_deref(), &urls.unwrap_or_default());
    let mut output = compare([vec![files.survivor.clone()], others].concat(), reporter)?;
    check_old_cluster(args, &files, cx).await?;
    check_v2_keys(old, args.force, reporter)?;

    if is_dry_run && !files.is_identified() {
        reporter.warn_always(&format!("{UNIDENTIFIED}: pass the member's old name with --name"));
    }

    // Return before the checks below, so that a dry run also shows a survivor that is damaged or
    // not the best.
    if is_dry_run && args.until_index.is_none() {
        return Ok(output);
    }
    let end = files.survivor.end(args.until_index)?;
    output.until_index = Some(end);
    if is_dry_run {
        return Ok(output);
    }

    check_best(&output.survivors)?;
    let is_alone =
        files.own().is_some() && files.others().next().is_none() && !files.has_logged_members;
    if args.in_place && !args.force && is_alone && files.survivor.damage.is_none() {
        check_needs_recovery(&files.survivor, old, reporter)?;
    }

    if let Some(doubt) = in_place.as_ref().and_then(|it| it.doubt.as_ref()) {
        reporter.warn_always(doubt);
    }

    let cluster = new_cluster(args, &files)?;
    if !files.is_identified() {
        reporter.warn_always(&format!(
            "{UNIDENTIFIED}, so the steps add back every old member: skip the steps for the member that used this directory"
        ));
    }
    let target = match in_place {
        Some(in_place) => Target::InPlace(Box::new(in_place)),
        None => Target::New(new_directory(args, &cluster, reporter)?),
    };
    let etcd = write::etcd_if_needed(&files, end, &args.etcd, reporter).await?;
    confirm(args, &files, cx).await?;

    let written = write::run(files, etcd, end, (cluster, target), old, cx);
    let recovered = Box::pin(written).await?;

    if recovered.has_other_members() {
        reporter.status(
            "run the steps on the survivor first. The other members can then join one at a time, in any order",
        );
    }
    output.set_recovered(recovered);
    Ok(output)
}

/// Fails if the cluster's only member can start on its files.
fn check_needs_recovery(
    survivor: &Survivor,
    old: Directories<'_>,
    reporter: &Reporter,
) -> Result<()> {
    let name = survivor.label();
    if let LogVerdict::Damaged(reason) | LogVerdict::Unknown(reason) =
        LogCheck::run(old.data_dir, old.wal_dir).verdict
    {
        reporter.status(&format!("{name} is the only member, but needs to be recovered: {reason}"));
        return Ok(());
    }
    let message = format!(
        "{name} is the only member, and does not need to be recovered; nothing was changed"
    );
    Err(Error::blocked(message).hint(message!(
        "start it as it is. If you have already recovered it, see `{}` for how to add the other members; --force gives it a new cluster ID anyway",
        Suggestion::local("help lost-majority")
    )))
}

fn compare(survivors: Vec<Survivor>, reporter: &Reporter) -> Result<MemberRecoverOutput> {
    let output = MemberRecoverOutput::of_survivors(survivors)?;
    if recovery::are_quorum(&output.survivors) {
        reporter.warn_always(
            "these survivors form a quorum: if all of them can start, the cluster does not need to be recovered",
        );
    }

    for survivor in &output.survivors {
        if output.survivors.len() > 1 && !survivor.has_cluster_id() {
            reporter.warn_always(&format!(
                "cannot check that {} belongs to the same cluster as the other survivors: its write-ahead log is empty",
                printable(survivor.data_dir.as_bytes())
            ));
        }
    }

    let corruption = recovery::corruption(&output.survivors);
    if corruption.has_alarm() {
        reporter.warn_always(&message!(
            "any survivor may have wrong values, because the CORRUPT alarm was raised: {}. `{}` shows the keys that differ from another survivor or from a backup; to recover from a survivor other than the best one, pass only its directory",
            corruption.caveat(),
            Suggestion::local("diff").arg("DATA_DIR").arg("OTHER")
        ));
    }
    Ok(output)
}

/// Reads the survivors in `path`, which is a data directory or the JSON report of a dry run.
fn read_other(path: &Path, reporter: &Reporter) -> Result<Vec<Survivor>> {
    if path.is_dir() {
        return Ok(vec![SurvivorFiles::read(path, None, reporter)?.survivor]);
    }
    let text = SavedFile::open(path)?.text().map_err(|error| error.reason());
    let report =
        text.and_then(|text| serde_json::from_str::<Report>(&text).map_err(|it| it.to_string()));
    report.map(|report| report.survivors).map_err(|reason| {
        let error = Error::usage(format!("{} is not a survivor report", path.display()));
        error.local_cause(reason).hint(message!(
            "to create a report, run `{}` on a data directory",
            Suggestion::local("member recover --dry-run -o json")
        ))
    })
}

fn check_v2_keys(old: Directories<'_>, is_forced: bool, reporter: &Reporter) -> Result<()> {
    let found = V2Data::find(old.data_dir, old.wal_dir);
    if !found.is_ok_and(|it| it.in_snapshot || it.has_logged_keys) {
        return Ok(());
    }
    let danger = "the member has v2 API data, which a recovery would drop";
    Refusal::new(danger, "to keep it, start etcd with its own --force-new-cluster")
        .unless_forced(is_forced, reporter)
}

fn check_best(survivors: &[Survivor]) -> Result<()> {
    let best = recovery::best(survivors)?;
    if survivors.first().is_some_and(|own| std::ptr::eq(own, best)) {
        return Ok(());
    }
    let message = format!("{} is a better survivor; nothing was changed", best.label());
    let hint = format!(
        "run the command on that member's machine, with {}; to continue without its writes, remove it from the arguments",
        printable(best.data_dir.as_bytes())
    );
    Err(Error::blocked(message).hint(hint))
}

/// Fails if an endpoint reports a quorum or, except in a dry run, if an old member responds,
/// because a recovery would create a second cluster. URLs in --ignore-endpoints, and servers whose
/// state is unclear, only cause a warning.
async fn check_old_cluster(args: &RecoverArgs, files: &SurvivorFiles, cx: &Context) -> Result<()> {
    let is_given = [table::ENDPOINTS, table::DISCOVERY_SRV].into_iter().any(|setting| {
        cx.settings().explanation(setting).is_some_and(|it| !matches!(it.origin, Origin::Default))
    });
    let tunnel = cx.settings().connection.tunnel.as_ref();
    let given = if is_given || tunnel.is_some_and(|tunnel| tunnel.via().names_cluster()) {
        &cx.connector().settings().endpoints[..]
    } else {
        &[]
    };

    for sighting in
        recovery::look_for_members(given, files.possibly_running(), cx.connector()).await
    {
        match sighting {
            Sighting::Quorum(endpoint) if !args.ignore_endpoints.contains(&endpoint) => {
                let message = format!("the cluster at {endpoint} has a quorum; nothing was changed");
                return Err(Error::blocked(message).hint(message!(
                    "a recovery would create a second cluster. If that cluster has your keys, start this member again. If its members started without their data and bootstrapped a new cluster, stop them first. `{}` compares the keys. If it is an unrelated cluster, or you are making a copy that no client will use, pass that URL to --ignore-endpoints",
                    Suggestion::on_cluster("diff").bytes(args.survivor.as_os_str().as_encoded_bytes())
                )));
            }
            Sighting::Quorum(endpoint) => {
                cx.reporter().warn_always_once(&format!("the cluster at {endpoint} has a quorum"));
            }
            // Refuse a running member too, because without credentials a member that has a quorum
            // looks the same.
            Sighting::Member(endpoint, reason) if !args.ignore_endpoints.contains(&endpoint) && !args.guard.dry_run => {
                let message = format!("the member at {endpoint} is running; nothing was changed");
                let error = Error::blocked(message).local_cause(reason);
                return Err(error.hint(
                    "pass the TLS and login flags, so that the command can check whether the member has a quorum. If it does not, stop it and include it in the comparison of survivors. If the server is not an old member, pass that URL to --ignore-endpoints",
                ));
            }
            Sighting::Silent(name, reason) => cx.reporter().warn_always_once(&format!(
                "{} may be running ({reason}): make sure that its machine is lost, or that etcd is stopped there",
                printable(name.as_bytes())
            )),
            Sighting::Member(endpoint, reason) | Sighting::Server(endpoint, reason) => cx.reporter().warn_always_once(&format!(
                "a server is responding at {endpoint} ({reason}): if it is an old member, stop it first and include it in the comparison of survivors"
            )),
        }
    }
    Ok(())
}

fn new_cluster(args: &RecoverArgs, files: &SurvivorFiles) -> Result<NewCluster> {
    let own = files.own();
    let name = args.name.clone().or_else(|| own.map(|it| it.name.clone()));
    let urls = match &args.peer_urls {
        Some(urls) => Some(peer_urls::parse(urls)?),
        None => own.map(|it| it.peer_urls.clone()),
    };
    let Some(member) = name.filter(|name| !name.is_empty()).zip(urls) else {
        if !files.is_identified() {
            let names: Vec<_> = files.members.iter().map(|it| it.name.as_str()).collect();
            let names = printable(names.join(", ").as_bytes()).into_owned();
            let hint = format!("pass the member's old name with --name; the files list: {names}");
            return Err(Error::usage(UNIDENTIFIED).hint(hint));
        }
        let message = format!("the files do not list member {}", files.survivor.id);
        return Err(Error::usage(message).hint(
            "the member was removed, or had not caught up, so it may be missing many writes; use --name and --peer-urls to recover from it anyway",
        ));
    };
    // Use a random token, so that two clusters recovered from the same survivor cannot join each
    // other.
    let token = format!("recovered-{:016x}", fastrand::u64(..));
    NewCluster::new([member], &token).ok_or_else(|| Error::usage("a peer URL is listed twice"))
}

fn new_directory(args: &RecoverArgs, cluster: &NewCluster, reporter: &Reporter) -> Result<PathBuf> {
    let name = cluster.members().first().map_or("", |member| &member.name);
    let default = || format!("{}.etcd", name.replace(['/', '\\'], "_")).into();
    let path = absolute(args.data_dir.clone().unwrap_or_else(default))
        .context("cannot determine the absolute path of --data-dir")?;
    check_empty(&path)?;
    if let Some(note) = unfinished_restore_note([path.as_path()]) {
        reporter.status(&note);
    }
    Ok(path)
}

/// Asks for confirmation on a terminal, and then looks for the old cluster again, because it can
/// return while the prompt is open.
async fn confirm(args: &RecoverArgs, files: &SurvivorFiles, cx: &Context) -> Result<()> {
    if !cx.must_ask(args.guard) {
        return Ok(());
    }
    let survivor = files.survivor.label();
    cx.agree(&format!(
        "Is etcd stopped on all other machines, and should the cluster continue from {survivor} alone?"
    ))?;
    check_old_cluster(args, files, cx).await
}
