//! `export`: writes keys to a file.

mod files;
mod format;
mod jobs;
mod leases;
pub mod output;
mod swapped;

use std::ffi::OsString;
use std::path::{Path, PathBuf, is_separator};

use clap::Args;
use clap::builder::{OsStringValueParser, TypedValueParser};
use etcd_client::proto::PbStatusResponse;
use etcdtool_backups::Address;
use etcdtool_client::base::files::is_stdout;
use etcdtool_client::base::output::while_writing;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, Progress, counted, message, readable_size};
use etcdtool_client::kv::GetRequest;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::alarms::alarms;
use etcdtool_cluster::corruption::compare_members;
use etcdtool_keys::past::State;
use etcdtool_keys::records::{FilePart, Header, Layout, is_yaml_name, unsupported_export_name};
use etcdtool_keys::{
    Exported, FilesExport, KeyFilter, KeySource, Purpose, Scan, ScanOptions, TreeExport,
};

use self::format::ExportFormat;
use self::leases::{LeaseChoice, check_left_out};
use self::output::ExportOutput;
use super::shared::reading;
use crate::commands::shared::overwrite::{Content, OverwriteOptions};
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{ExportedRangeOptions, FilterOptions, SourceOptions, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool export all.jsonl.zst            # every key, compressed by zstd
  etcdtool export --prefix jobs/ jobs.jsonl
  etcdtool export --prefix app/ app.yaml   # a tree, for editing and for Git
  etcdtool export config/ --format files --prefix app/ --strip-prefix app/
  etcdtool export --prefix jobs/ | jq -r 'select(.value) | .key'
  etcdtool export --prefix jobs/ --rev 1200 | etcdtool import -
  etcdtool export --from backup.db --prefix jobs/ | etcdtool import -
  etcdtool export --match '/registry/secrets/**' secrets.jsonl
  etcdtool export --jobs 4 all.jsonl.zst   # four files at once

All keys are read at one revision; if it is compacted during the export, the exit code is 1. FILE
appears only once it is complete, and only its owner can read it. Its last line records the number
of keys, so that an incomplete copy can be detected.

A tree or a directory cannot hold leases, so keys with a lease are skipped. The exit code is then
5, unless you pass --skip-leased or --leases drop.";

/// The file name to assume when verifying a tree for standard output. It also serves for JSON,
/// which `import` reads the same way.
const STDOUT_NAME: &str = "keys.yaml";

/// Write keys to a file, with their lease IDs and revisions
///
/// The file has a JSON object per line: the source, each key, and at the end the number of keys and
/// a checksum. A tree in YAML or JSON has only the keys and values. `import` reads all of them.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ExportArgs {
    /// File to write; .zst compresses it with zstd [default: standard output]
    #[arg(value_name = "FILE", value_parser = OsStringValueParser::new().map(PathBuf::from))]
    file: Option<PathBuf>,
    #[command(flatten)]
    keys: ExportedRangeOptions,
    #[command(flatten)]
    filter: FilterOptions,
    /// Skip keys that have a lease
    #[arg(long)]
    skip_leased: bool,
    /// With drop, write leased keys to a tree or to files, without the lease
    #[arg(long, value_name = "WHAT", value_enum, conflicts_with = "skip_leased")]
    leases: Option<LeaseChoice>,
    /// Format of the file [default: yaml for .yaml and .yml, else jsonl]
    ///
    /// yaml and json write a tree of at most 64 MiB, without leases and revisions.
    ///
    /// With files, FILE is a new or empty directory, and each key is the path of a file below it.
    /// If a key cannot be a path, no file is written.
    #[arg(long, value_name = "FORMAT", value_enum)]
    format: Option<ExportFormat>,
    /// Strip PREFIX from each key, for a tree or for --format files
    #[arg(long, value_name = "PREFIX")]
    strip_prefix: Option<OsString>,
    /// With --format files, json adds .json to the names of JSON documents
    ///
    /// `apply --documents json` reads such a directory. The default is raw.
    #[arg(long, value_name = "MODE", value_parser = ["raw", "json"], hide_possible_values = true)]
    documents: Option<String>,
    /// Split the keys across N files, written in parallel, with 1-of-N in their names
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=64))]
    pub(super) jobs: u64,
    #[command(flatten)]
    pub(super) overwrite: OverwriteOptions,
    #[command(flatten)]
    source: SourceOptions,
}

impl ExportArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.source
    }

    pub(super) fn request(&self, state: &State) -> GetRequest {
        GetRequest {
            revision: state.revision,
            serializable: self.source.is_serializable(),
            ..GetRequest::of(self.keys.range())
        }
    }

    pub(super) fn filter(&self) -> KeyFilter {
        KeyFilter { skips_leased: self.skip_leased, ..self.filter.patterns() }
    }

    fn drops_leases(&self) -> bool {
        self.leases == Some(LeaseChoice::Drop)
    }

    /// The file to write; `None` for standard output.
    pub(super) fn file(&self) -> Option<&Path> {
        let file = self.file.as_deref();
        file.filter(|&file| file != Path::new("-") && !is_stdout(file))
    }
}

/// Rejects a file name that looks like a key prefix, or whose extension suggests an unsupported
/// format.
pub fn check_name(file: &Path) -> Result<()> {
    let end = file.as_os_str().as_encoded_bytes().last();
    if end.is_some_and(|&end| is_separator(end.into())) {
        let message = format!("{} is not a file name", file.display());
        return Err(Error::usage(message)
            .hint("use --prefix to select keys, or --format files to write a directory"));
    }
    match unsupported_export_name(file) {
        Some((format, hint)) => {
            let message = format!("cannot export {format}: {}", file.display());
            Err(Error::usage(message).hint(hint))
        }
        None => Ok(()),
    }
}

pub async fn run(args: &ExportArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.format == Some(ExportFormat::Files) {
        files::check(args)?;
    } else if args.documents.is_some() {
        return Err(Error::usage("--documents is only for --format files")
            .hint("add --format files to write a directory"));
    }
    let format = format::choose(args.format, args.file(), printer)?;
    if args.strip_prefix.is_some() && format == ExportFormat::Jsonl {
        return Err(Error::usage("--strip-prefix is only for a tree or for --format files")
            .hint("JSON lines keep the full key names, so pass --strip-prefix to the import"));
    }
    if args.drops_leases() && format == ExportFormat::Jsonl {
        let message = "--leases drop is only for a tree or files: JSON lines keep the leases";
        return Err(Error::usage(message).hint("remove it here, and pass it to the import"));
    }
    if format.tree().is_some() && args.jobs > 1 {
        return Err(Error::usage("a tree is one file: remove --jobs"));
    }
    let when = args.source.when.get();
    let range = args.keys.range();
    let state = when.open(&range, Purpose::Show, &cx.access()).await?;
    if let Some(file) = args.file()
        && format != ExportFormat::Files
    {
        swapped::check(args, &state, file, cx).await?;
        if format.tree().is_none() || !is_yaml_name(file) {
            check_name(file)?;
        }
        format::mention_tree(args.format, file, cx);
        let files = jobs::names(file, args.jobs);
        let source = state.keys.address().and_then(Address::file);
        args.overwrite.confirm(files, Content::Export, source, cx)?;
    }
    let source = state.keys.clone();
    let reads_latest = state.revision <= 0;
    // A signal drops the export future, which removes the incomplete file.
    let work = export(args, state, format, cx, printer);
    let exported = Signals::for_command()?.until_signal(work).await;
    if let Some(file) = args.file()
        && exported.as_ref().is_err_and(Error::is_signal)
    {
        let file = file.display();
        cx.reporter()
            .problem(&format!("interrupted: {file} was not written; run the same command again"));
    }
    exported?;
    // Later writes in a write-ahead log cannot change a revision that the database has.
    if reads_latest {
        source.check_complete()?;
    }

    // Mention the scope, because the file's name may have been meant as a prefix.
    if args.file().is_some()
        && range.is_whole_keyspace()
        && args.filter.is_empty()
        && !args.skip_leased
    {
        cx.reporter().status(
            "note: this export includes all keys; the argument is the file name, so use --prefix to select keys",
        );
    }
    Ok(Outcome::DONE)
}

async fn export(
    args: &ExportArgs,
    state: State,
    format: ExportFormat,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    if args.jobs > 1 {
        return jobs::run(args, &state, cx, printer).await;
    }

    let drops_leases = args.drops_leases();
    let strip_prefix = args.strip_prefix.as_ref().map(bytes_of).unwrap_or_default();
    let work = Work {
        request: args.request(&state),
        source: state.keys,
        filter: args.filter(),
        part: None,
        tree: format.tree().map(|syntax| TreeExport {
            syntax,
            strip_prefix: strip_prefix.clone(),
            drops_leases,
        }),
    };
    let Some(file) = args.file() else {
        let progress = work.progress(cx).await?;
        let (header, exported) =
            work.read(cx, Path::new(STDOUT_NAME), &progress, |bytes| printer.chunk(bytes)).await?;
        drop(progress);
        cx.reporter().status(&format!(
            "exported {} ({}) as of revision {}",
            counted(exported.written.keys, "key", "keys"),
            readable_size(exported.size),
            header.revision
        ));
        return check_left_out(exported.left_out, format);
    };

    printer.check::<ExportOutput>()?;
    let written = if format == ExportFormat::Files {
        let layout =
            if args.documents.as_deref() == Some("json") { Layout::Json } else { Layout::Raw };
        files::write(work, &FilesExport { strip_prefix, layout, drops_leases }, file, cx).await?
    } else {
        work.write(file, args.overwrite, cx).await?
    };
    printer.print(&written)?;
    check_left_out(written.left_out, format)
}

/// The keys to export into one file, and the file's format.
pub struct Work {
    pub source: KeySource,
    pub request: GetRequest,
    pub filter: KeyFilter,
    pub part: Option<FilePart>,
    /// `None` for JSON lines.
    pub tree: Option<TreeExport>,
}

impl Work {
    /// Writes the file, which appears once it is complete.
    pub async fn write(
        self,
        file: &Path,
        overwrite: OverwriteOptions,
        cx: &Context,
    ) -> Result<ExportOutput> {
        let mut target = overwrite.open(file).await?;
        let progress = self.progress(cx).await?;
        let write = |bytes: &[u8]| while_writing(bytes.len(), || target.write(bytes));
        let (header, exported) = self.read(cx, file, &progress, write).await?;
        drop(progress);
        target.finish()?;
        Ok(ExportOutput::new(file.to_owned(), &header, exported))
    }

    /// Starts the scan, and returns it with the header for the file.
    pub(super) async fn start(self, cx: &Context) -> Result<(Scan, Header)> {
        let range = (&self.request.range).into();
        let revision = self.request.revision;
        let options = ScanOptions::new(cx.command_timeout());
        let scan = Scan::start(self.source.clone(), self.request, options).await?;
        let scan = scan.filtered(&self.filter, 0);
        let answered = *scan.header();
        let status = self.source.server_status().await;
        if let Some(status) = &status {
            warn_of_corrupt_alarm(status, cx);
        }

        let header = Header {
            cluster_id: answered.cluster_id,
            revision: match revision {
                0 => answered.revision,
                revision => revision,
            },
            server_version: status.map(|status| status.version),
            tool_version: env!("CARGO_PKG_VERSION").to_owned(),
            range,
            leases: true,
            filtered: self.filter.has_pattern(),
            part: self.part,
        };
        Ok((scan, header))
    }

    async fn read(
        self,
        cx: &Context,
        name: &Path,
        progress: &Progress,
        write: impl FnMut(&[u8]) -> Result<()>,
    ) -> Result<(Header, Exported)> {
        let tree = self.tree.clone();
        let is_compressed = etcdtool_keys::is_compressed(name);
        let (mut scan, header) = self.start(cx).await?;
        let exported = match tree {
            Some(tree) => {
                etcdtool_keys::export_tree(&mut scan, tree, name, progress, write).await?
            }
            None => {
                etcdtool_keys::export(&mut scan, &header, is_compressed, progress, write).await?
            }
        };
        Ok((header, exported))
    }

    async fn progress(&self, cx: &Context) -> Result<Progress> {
        let range = (&self.source, self.request.clone());
        reading::progress("exporting", [range], cx).await
    }
}

/// Warns during the alarm CORRUPT, whichever member it names, because that can be a healthy one.
/// The alarm is read from the status, because listing alarms needs a quorum.
fn warn_of_corrupt_alarm(status: &PbStatusResponse, cx: &Context) {
    if alarms(&status.errors).iter().any(|alarm| alarm.kind == AlarmKind::Corrupt) {
        cx.reporter().warn_always_once(&message!(
            "the export may contain wrong values, because the CORRUPT alarm is raised; compare the members with `{}`, and export from one that agrees with the majority",
            compare_members()
        ));
    }
}
