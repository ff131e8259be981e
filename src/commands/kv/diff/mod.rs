//! `diff`: shows the keys that differ between two sources.

mod source;

use std::ffi::OsString;
use std::io::{self, Write};
use std::sync::Arc;

use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::{Arg, Args};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, Unit, message, printable};
use etcdtool_client::{Error, Result};
use etcdtool_keys::diff::{
    DiffOptions, DiffSide, DiffStats, KeyDiff, align_members, is_same_behind_tunnel,
};
use schemars::JsonSchema;
use serde::Serialize;

use self::source::stored;
use super::shared::file_options::FileOptions;
use super::shared::reading;
use crate::output::diff::DiffOutput;
use crate::output::{Output, Printer, Table, Text, table};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, TimeOptions, bytes_of, revision, with_summary};

pub(crate) use self::source::{Compared, connect, of_context};

const EXAMPLES: &str = "\
Examples:
  etcdtool diff backup.db                     # changes since the snapshot
  etcdtool diff app.yaml --prefix app/        # a file that `import` reads
  etcdtool diff rev=4711 --values             # changes since a revision
  etcdtool diff config/ --format files --new-prefix app/   # a key per file
  etcdtool diff --at '1 day ago' --backups /var/backups/etcd
  etcdtool diff @staging @prod --prefix app/  # two contexts
  etcdtool diff 10.0.0.1:2379 10.0.0.2:2379   # two members of a cluster
  etcdtool diff --prefix jobs/ --new-prefix old-jobs/
  etcdtool diff backup.db --limit 1 > /dev/null || echo changed

OLD and NEW default to the current cluster. Each can be one of these:
  FILE          a snapshot, a data directory, or any file that `import` reads
  -             such a file on standard input
  DIRECTORY     with --format files, a key for each file in it
  @NAME         a context
  HOST:PORT     endpoints, separated by commas
  rev=REVISION  the current cluster as of REVISION
If a path looks like one of the other forms, put ./ in front of it.

The output has a line for each key that differs:
  + KEY         only in NEW
  - KEY         only in OLD
  ~ KEY         the values differ

Leases and revisions are compared only between members of one cluster. Exit code 0 if there is no
difference, 5 if there is one.";

/// Compare the keys of clusters, files, revisions or members
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES, mut_arg("at", instead_of_old))]
pub struct DiffArgs {
    /// Old keys: FILE, @CONTEXT, HOST:PORT or rev=REVISION
    #[arg(required_unless_present_any = ["new_prefix", "at"], value_parser = source(), value_hint = clap::ValueHint::AnyPath)]
    old: Option<Compared>,
    /// New keys, in the same notation [default: the current cluster]
    #[arg(value_parser = source(), value_hint = clap::ValueHint::AnyPath)]
    new: Option<Compared>,
    /// Compare only keys with PREFIX [default: all keys]
    #[arg(long, value_name = "PREFIX", default_value = "", hide_default_value = true, add = Candidates::Keys)]
    prefix: OsString,
    /// Prefix of the new keys, instead of --prefix
    #[arg(long, value_name = "PREFIX", add = Candidates::Keys)]
    new_prefix: Option<OsString>,
    /// Ignore new and old keys with PREFIX; can be repeated
    #[arg(long, value_name = "PREFIX", add = Candidates::Keys)]
    exclude: Vec<OsString>,
    /// Ignore keys that have a lease in either source
    #[arg(long)]
    skip_leased: bool,
    /// Read both sources as of REVISION
    #[arg(long, value_name = "REVISION", value_parser = revision, default_value_t = 0, hide_default_value = true)]
    rev: i64,
    #[command(flatten)]
    time: TimeOptions,
    /// Show the changed lines of text values, and the sizes of others
    ///
    /// JSON is indented and sorted by name first.
    #[arg(long, conflicts_with = "summary")]
    values: bool,
    /// Show only the key count per kind of difference
    #[arg(long)]
    summary: bool,
    /// Stop after N differences
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    limit: Option<u64>,
    #[command(flatten)]
    files: FileOptions,
    /// With --format files, follow links that point outside the directory
    #[arg(long, requires = "format")]
    force: bool,
}

fn instead_of_old(at: Arg) -> Arg {
    let summary = "Compare the last known state before TIME (UTC by default) with the current one";
    with_summary(at, summary).conflicts_with_all(["old", "rev"])
}

pub(crate) fn source() -> impl TypedValueParser<Value = Compared> {
    OsStringValueParser::new().try_map(Compared::parse)
}

impl DiffArgs {
    fn sources(&self) -> [Compared; 2] {
        [&self.old, &self.new].map(|source| source.clone().unwrap_or(Compared::Revision(0)))
    }

    /// Fails if `--format files` applies to neither source.
    fn check_directory(&self) -> Result<()> {
        let sources = self.sources();
        if !self.files.reads_directories() || sources.iter().any(|side| side.directory().is_some())
        {
            return Ok(());
        }
        let error = Error::usage("--format files needs a directory as OLD or NEW");
        Err(match sources {
            [Compared::File(address), _] | [_, Compared::File(address)] => {
                error.local_cause(format!("{address} is not a directory"))
            }
            _ => error,
        })
    }

    /// Whether neither source needs the current cluster or its settings.
    pub fn is_local(&self) -> bool {
        !self.sources().iter().any(Compared::needs_cluster)
    }

    pub fn reads_only_files(&self) -> bool {
        self.sources().iter().all(Compared::is_file)
    }
}

pub async fn run(args: &DiffArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    // Reject an empty prefix, as from an unset variable, because it would make any two sources look
    // equal.
    if args.exclude.iter().any(|prefix| prefix.is_empty()) {
        return Err(Error::usage("--exclude: an empty prefix excludes all keys"));
    }
    if args.sources().iter().all(Compared::is_stdin) {
        return Err(Error::usage("only one of OLD and NEW can be standard input"));
    }
    args.check_directory()?;

    // Reject an unsupported output format before anything is sent.
    printer.check::<DiffSummaryOutput>()?;
    let mut show = if args.summary { None } else { Some(printer.stream::<DiffOutput>()?) };

    let (mut diff, text_files, missed_prefix) = start(args, cx).await?;
    while let Some(difference) = diff.next().await? {
        if let Some(show) = &mut show {
            show.add(&DiffOutput { difference, with_values: args.values, is_lease_new: false })?;
            // One difference decides the verdict, so the others are of no use without a reader.
            if show.require_written().is_err() {
                return Err(Error::already_reported(Kind::ConditionNotMet));
            }
        }
        if Some(diff.stats().different()) == args.limit {
            break;
        }
    }

    let stats = diff.stats();
    let (old_revision, new_revision) = diff.revisions();
    // Drop the diff now to remove its progress bar.
    drop(diff);
    if Some(stats.different()) != args.limit && !missed_prefix {
        warn_of_wrong_prefix(args, stats, text_files, cx);
    }

    let only_in_store = match text_files {
        [true, false] => stats.added,
        [false, true] => stats.removed,
        _ => 0,
    };
    match show {
        Some(show) => show.end()?,
        None => printer.print(&DiffSummaryOutput { stats, old_revision, new_revision })?,
    }

    if only_in_store > 0 && args.prefix.is_empty() && args.new_prefix.is_none() {
        cx.reporter().status(if args.files.reads_directories() && text_files == [true, false] {
            "note: the directory was compared with all keys; use --new-prefix to specify its prefix in the cluster"
        } else {
            "note: the file was compared with all keys; use --prefix to compare only some of them"
        });
    }
    if text_files == [true, false] && stats.different() > 0 && cx.reporter().is_terminal() {
        cx.reporter().status(
            &message!(
                "note: - shows the file and + shows the other source; `{}` with --dry-run shows what an import would change",
                Suggestion::on_cluster("import")
            ),
        );
    }

    if missed_prefix {
        return Err(Error::new(
            Kind::ConditionNotMet,
            "nothing in the file was compared: none of its keys has the prefix",
        )
        .hint(
            "to compare a file with the keys under PREFIX, use `diff FILE --new-prefix PREFIX`",
        ));
    }
    let failure = (stats.different() > 0).then_some(Kind::ConditionNotMet);
    Outcome::unless(failure)
}

/// Warns if the prefix selects no key at all, or none in a text file. `text_files` marks the
/// sources that are text files.
fn warn_of_wrong_prefix(args: &DiffArgs, stats: DiffStats, text_files: [bool; 2], cx: &Context) {
    if stats.changed + stats.equal > 0 {
        return;
    }
    let new_prefix = args.new_prefix.as_ref().unwrap_or(&args.prefix);
    let (subject, prefix) = match (stats.removed, stats.added, text_files) {
        (0, 0, _) => ("neither source has keys", &args.prefix),
        (0, _, [true, _]) => ("the file has no keys", &args.prefix),
        (_, 0, [_, true]) => ("the file has no keys", new_prefix),
        _ => return,
    };
    if !prefix.is_empty() {
        let prefix = bytes_of(prefix);
        let message = format!("{subject} to compare under the prefix '{}'", printable(&prefix));
        cx.reporter().warn(&message);
    }
}

/// Opens the sources. Also returns which of them are text files, and whether the prefix has missed
/// all keys of those.
async fn start(args: &DiffArgs, cx: &Context) -> Result<(KeyDiff, [bool; 2], bool)> {
    let prefix = bytes_of(&args.prefix);
    let new_prefix = args.new_prefix.as_ref().map(bytes_of).unwrap_or_else(|| prefix.clone());
    let [old, new] = args.sources();
    let may_be_members = old.is_endpoint() && new.is_endpoint();
    let is_address = |side: &Compared| matches!(side, Compared::Endpoints(_));
    let is_current = |side: &Compared| is_address(side) || *side == Compared::Revision(0);
    let may_be_itself = args.time.given().is_none()
        && is_current(&old)
        && is_current(&new)
        && (is_address(&old) || is_address(&new));

    let open = async |side: Compared, prefix| match side {
        Compared::Revision(own) if args.time.backups().is_some() => {
            let revision = if own > 0 { own } else { args.rev };
            let mut source = stored(&args.time.revision(revision), prefix, cx).await?;
            source.revision = own;
            Ok(DiffSide::Stored(source))
        }
        side if args.files.reads_directories() => match side.directory() {
            Some(path) => {
                let directory = args.files.read_directory(path, args.force, cx)?;
                Ok(DiffSide::Directory { directory, prefix })
            }
            // Detect the format of a file, so that a directory can be compared with an export.
            None => side.open_side(prefix, &FileOptions::default(), cx).await,
        },
        side => side.open_side(prefix, &args.files, cx).await,
    };
    let mut old = match args.time.given() {
        Some(when) => DiffSide::Stored(stored(&when, prefix, cx).await?),
        None => open(old, prefix).await?,
    };
    let mut new = open(new, new_prefix).await?;

    if args.rev > 0 {
        for source in [old.stored(), new.stored()].into_iter().flatten() {
            if source.revision > 0 {
                return Err(Error::usage("--rev and rev=REVISION cannot be used together"));
            }
            source.revision = args.rev;
        }
    }

    let timeout = cx.command_timeout();
    let mut are_members = false;
    let progress = match (old.stored(), new.stored()) {
        (Some(old), Some(new)) => {
            are_members = may_be_members && align_members(old, new, timeout).await?;
            if are_members {
                let revision = old.revision;
                cx.reporter().status(&format!(
                    "the endpoints are members of one cluster: comparing both as of revision {revision}"
                ));
            }
            // The user may mean a mirror's destination outside the tunnel, so refuse to compare the
            // cluster with itself.
            if may_be_itself && !are_members && is_same_behind_tunnel(old, new, timeout).await? {
                return Err(Error::usage("OLD and NEW are the same cluster: HOST:PORT is also reached through the tunnel")
                    .hint("for a cluster outside the tunnel, create a context and use @NAME; to compare two members, specify both endpoints"));
            }
            let ranges =
                [(&old.keys, old.request(are_members)), (&new.keys, new.request(are_members))];
            reading::progress("comparing", ranges, cx).await?
        }
        _ => cx.reporter().progress("comparing", None, Unit::Items),
    };

    let options = DiffOptions {
        are_members,
        excluded: args.exclude.iter().map(bytes_of).collect::<Arc<_>>(),
        timeout,
    };
    let text_files = [old.stored().is_none(), new.stored().is_none()];
    let missed_prefix = old.prefix_use().and(new.prefix_use()).is_missed();
    let diff = KeyDiff::between(old, new, &options).await?;
    Ok((diff.skipping_leased(args.skip_leased).with_progress(progress), text_files, missed_prefix))
}

/// The output of `diff --summary`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DiffSummaryOutput {
    #[serde(flatten)]
    pub stats: DiffStats,
    /// Revision of the old source.
    pub old_revision: i64,
    /// Revision of the new source.
    pub new_revision: i64,
}

impl Output for DiffSummaryOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let DiffStats { added, removed, changed, equal, .. } = self.stats;
        writeln!(out, "{added} added, {removed} removed, {changed} changed, {equal} equal")
    }

    fn table(&self) -> Table {
        table!(
            "ADDED" => self.stats.added,
            "REMOVED" => self.stats.removed,
            "CHANGED" => self.stats.changed,
            "EQUAL" => self.stats.equal,
        )
    }
}
