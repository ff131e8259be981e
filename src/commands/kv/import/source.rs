//! The files of an import, and their check before anything is sent.

use std::collections::HashSet;
use std::io::{Cursor, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use etcdtool_backups::Address;
use etcdtool_backups::snapshot::open::is_snapshot;
use etcdtool_client::base::{Progress, Unit, counted};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeySource;
use etcdtool_keys::import::{
    Feed, FileLists, ImportOptions, ImportStats, Input, Inspected, OverriddenRecords, Pipe,
    ReplacedLists, WriteIf, file_notice, inspect,
};
use etcdtool_keys::records::{Directory, ReadOptions, RecordFormat, STDIN};
use tokio_util::sync::CancellationToken;

use super::ImportArgs;
use crate::commands::kv::shared::file_options::{FILES_HINT, is_plain_directory};
use crate::commands::kv::shared::import_report::report_problems;
use crate::commands::kv::shared::notices::{report_notices, report_repeated};
use crate::settings::context::Context;
use crate::settings::options::bytes_of;

/// A pipe of up to this many bytes is read to its end, and checked like a file.
const MAX_PIPE: u64 = 64 << 20;

pub(super) struct ImportSource {
    path: PathBuf,
    options: ReadOptions,
    /// Whether messages have to name the file.
    is_one_of_several: bool,
    /// Size and modification time before the file was read; None for a stream.
    stamp: Option<Stamp>,
    /// The keys of a snapshot.
    snapshot: Option<(KeySource, KeyRange)>,
    /// The content of a directory in the format `files`.
    directory: Option<Arc<Directory>>,
    /// The part of a pipe that [`Self::read_pipe`] has read.
    pipe: Option<Pipe>,
    /// The keys of the lists that another file replaces.
    replaced: Arc<HashSet<Vec<u8>>>,
}

/// Whether [`ImportSource::inspect`] has already run for a source.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Check {
    Done,
    NotDone,
}

type Stamp = (u64, Option<SystemTime>);

fn stamp(path: &Path) -> Option<Stamp> {
    let metadata = path.metadata().ok().filter(std::fs::Metadata::is_file);
    metadata.map(|metadata| (metadata.len(), metadata.modified().ok()))
}

impl ImportSource {
    /// Builds a source for each file. A pipe is rejected beside other files.
    pub(super) fn all(args: &ImportArgs, cx: &Context) -> Result<Vec<Self>> {
        let is_one_of_several = args.files.len() > 1;
        let mut sources = Vec::new();
        for path in &args.files {
            let mut source = Self {
                path: path.clone(),
                options: args.reading.read_options(path),
                is_one_of_several,
                stamp: stamp(path),
                snapshot: None,
                directory: None,
                pipe: None,
                replaced: Arc::default(),
            };
            let address = Address::new(path);
            if args.reading.reads_directories() {
                let directory = args.reading.read_directory(path, args.force, cx)?;
                let prefix = bytes_of(&args.prefix);
                for flaw in directory.flaws.iter().filter(|flaw| flaw.is_under(&prefix)) {
                    flaw.refusal(path).unless_forced(args.force, cx.reporter())?;
                }
                source.directory = Some(Arc::new(directory));
            } else if is_plain_directory(path) && !source.is_stdin() {
                let message = format!("{} is a directory, but not a data directory", source.name());
                return Err(Error::usage(message).hint(FILES_HINT));
            } else if is_snapshot(&address, &cx.storage()) {
                let keys = cx.access().file(&address);
                source.snapshot = Some((keys, KeyRange::prefix(bytes_of(&args.prefix))));
            }
            sources.push(source);
        }

        match sources.iter().find(|source| source.is_stream()) {
            Some(stream) if is_one_of_several => Err(Error::usage(format!(
                "{} can be read only once: import it separately",
                stream.name()
            ))),
            _ => Ok(sources),
        }
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    pub(super) fn is_stdin(&self) -> bool {
        self.path == Path::new("-") && self.directory.is_none()
    }

    /// Reads a pipe into memory if it is short enough. `--keep-going` needs no check in advance, so
    /// it writes the keys as they arrive.
    pub(super) fn read_pipe(&mut self, args: &ImportArgs, cx: &Context) -> Result<()> {
        if !self.is_stream() || args.keep_going {
            return Ok(());
        }
        let input: Box<dyn Read + Send> = if self.is_stdin() && cx.is_interactive() {
            // Leave the terminal open, because the prompt reads its answer there.
            cx.announce_stdin("keys");
            Box::new(Cursor::new(cx.read_stdin(MAX_PIPE)?))
        } else {
            self.input(cx).open(&self.name())?
        };
        self.pipe = Some(Pipe::read(input, MAX_PIPE, &self.name())?);
        if args.prune && self.is_stream() {
            return Err(self.unfit_for_prune(&format!("is larger than {} MiB", MAX_PIPE >> 20)));
        }
        Ok(())
    }

    fn unfit_for_prune(&self, reason: &str) -> Error {
        let message = format!("--prune needs complete input, but {} {reason}", self.name());
        Error::usage(message).hint("save it to a file, and import that")
    }

    fn input(&self, cx: &Context) -> Input {
        if let Some(pipe) = &self.pipe {
            Input::Stream(pipe.reader())
        } else if self.is_stdin() {
            cx.announce_stdin("keys");
            Input::Stream(cx.take_stdin())
        } else {
            Input::File(self.path.clone())
        }
    }

    /// Whether the source can be read only once.
    pub(super) fn is_stream(&self) -> bool {
        if let Some(pipe) = &self.pipe {
            return !pipe.is_complete();
        }
        let is_file = self.snapshot.is_some() || self.path.is_file();
        self.is_stdin() || (self.path.exists() && !is_file && !self.path.is_dir())
    }

    /// Fails if the file was changed after it was checked.
    pub(super) fn check_unchanged(&self) -> Result<()> {
        if self.stamp.is_none() || stamp(&self.path) == self.stamp {
            return Ok(());
        }
        let message = format!("{} changed while it was being imported", self.name());
        Err(Error::failed(message).hint("import it again: old and new content may be mixed"))
    }

    pub(super) fn name(&self) -> String {
        if self.is_stdin() { STDIN.to_owned() } else { self.path.display().to_string() }
    }

    /// The file's name, if there are several files.
    pub(super) fn label(&self) -> Option<Arc<str>> {
        self.is_one_of_several.then(|| self.name().into())
    }

    /// Opens the file and reads up to its first key. Returns `None` if the import was stopped.
    pub(super) async fn open(
        &self,
        check: Check,
        cx: &Context,
        stop: &CancellationToken,
    ) -> Result<Option<Feed>> {
        if let Some((keys, range)) = &self.snapshot {
            return Feed::of_snapshot(keys.clone(), range.clone(), stop).await;
        }
        if let Some(directory) = &self.directory {
            return Ok(Some(Feed::of_directory(Arc::clone(directory))));
        }
        let options = ReadOptions {
            is_verified: check == Check::Done && !self.is_stream(),
            is_stream: self.is_stream(),
            ..self.options.clone()
        };
        let feed = Feed::open(self.input(cx), options, &self.name(), stop).await?;
        Ok(feed.map(|feed| feed.without(Arc::clone(&self.replaced))))
    }

    /// Reads the whole file to check it. Returns `None` for a stream, which can be read only once.
    pub(super) async fn inspect(
        &self,
        options: &ImportOptions,
        cx: &Context,
        stop: &CancellationToken,
    ) -> Result<Option<Inspected>> {
        if self.is_stream() {
            return Ok(None);
        }
        let progress = progress("checking", None, cx);
        let Some(mut feed) = self.open(Check::NotDone, cx, stop).await? else {
            return Ok(Some(Inspected::default()));
        };
        let is_env = feed.format() == RecordFormat::Env;
        let mut inspected = inspect(&mut feed, self.label(), options, stop, &progress).await;
        inspected.directory.clone_from(&self.directory);
        drop(progress);
        self.report_warnings(&feed, options.prune.is_some(), cx);
        if is_env
            && inspected.keys + inspected.invalid.failed == 0
            && inspected.file_error.is_none()
        {
            cx.reporter().warn(&format!("{} has no keys", self.name()));
        }
        report_repeated(&self.name(), &inspected.repeated, cx);
        Ok(Some(inspected))
    }

    /// Reports the warnings about a stream that has ended. [`Self::inspect`] does so for a file.
    pub(super) fn report_warnings_of_stream(&self, feed: &Feed, cx: &Context) {
        if self.is_stream() {
            self.report_warnings(feed, false, cx);
        }
    }

    /// Refuses a `--prefix` that has missed all keys of a stream, which shows only at its end.
    pub(super) fn check_prefix_of_stream(
        &self,
        args: &ImportArgs,
        feed: &Feed,
        stats: &ImportStats,
        cx: &Context,
    ) -> Result<()> {
        match args.missed_prefix(stats.prefix_use) {
            Some(refusal) if self.is_stream() && !feed.has_whole_keys() => {
                refusal.unless_forced(args.force, cx.reporter())
            }
            _ => Ok(()),
        }
    }

    /// Fails for a data directory that has further writes in its write-ahead log.
    pub(super) fn check_complete(&self) -> Result<()> {
        self.snapshot.as_ref().map_or(Ok(()), |(keys, _)| keys.check_complete())
    }

    fn report_warnings(&self, feed: &Feed, prunes: bool, cx: &Context) {
        for warning in feed.warnings() {
            report_notices([&file_notice(warning, &self.name(), prunes)], cx);
        }
    }

    /// Fails if the file is damaged, before anything is sent.
    pub(super) fn check(
        &self,
        args: &ImportArgs,
        inspected: &Inspected,
        cx: &Context,
    ) -> Result<()> {
        let name = self.name();
        let is_accepted = args.partial && inspected.is_truncated();
        let broken = if is_accepted { None } else { inspected.file_error.as_ref() };
        let invalid = inspected.invalid.failed;
        let has_invalid_lines = invalid > 0 && !args.keep_going;
        // A preview goes on to compare the readable lines, and fails at its end. With --prune it
        // cannot, because the keys on the other lines would be listed as deleted.
        if args.guard.dry_run && !args.prune {
            if broken.is_some() || has_invalid_lines {
                cx.reporter().status(&format!(
                    "note: the import would write nothing, because {name} has errors"
                ));
            }
            return Ok(());
        }

        if let Some(broken) = broken {
            let error = broken.explained(&name);
            return Err(if inspected.is_truncated() && !args.prune {
                error.hint("nothing was sent; use --partial to import the complete lines")
            } else {
                error
            });
        }

        if has_invalid_lines {
            report_problems(&inspected.invalid, cx);
            let lines = counted(invalid, "line", "lines");
            let message = format!("{lines} of {name} cannot be imported; nothing was sent");
            let error = Error::failed(message);
            return Err(if args.prune {
                error
            } else {
                error.hint("use --keep-going to import the remaining lines")
            });
        }

        if args.prune
            && let Some(pipe) = &self.pipe
            && !pipe.has_visible_end(inspected, self.options.encoding)
        {
            return Err(self.unfit_for_prune(
                "is neither an export nor a single JSON list or tree, so it may have been truncated",
            ));
        }
        Ok(())
    }
}

/// Makes each source leave out the lists that another one replaces.
pub(super) async fn replace_lists(
    sources: &mut [ImportSource],
    write_if: WriteIf,
    cx: &Context,
    stop: &CancellationToken,
) -> ReplacedLists {
    if sources.len() < 2 {
        return ReplacedLists::default();
    }
    let mut files = Vec::new();
    for source in &*sources {
        let mut lists = FileLists::default();
        // Ignore an error, because the check of the file reports it.
        if source.snapshot.is_none()
            && let Ok(Some(feed)) = source.open(Check::NotDone, cx, stop).await
        {
            lists = FileLists::read(feed, stop).await;
        }
        files.push(lists);
    }

    let mut lists = ReplacedLists::find(&files, write_if);
    for (source, keys) in sources.iter_mut().zip(std::mem::take(&mut lists.by_file)) {
        source.replaced = Arc::new(keys);
    }
    lists
}

/// The number of keys in all files; none if one of them is a stream.
pub(super) fn total_keys(sources: &[ImportSource], inspected: &[Inspected]) -> Option<u64> {
    let is_known = inspected.len() == sources.len();
    is_known.then(|| inspected.iter().map(|file| file.keys).sum())
}

/// Finds the records that a later record overrides, and frees the memory that this needed.
pub(super) fn overridden(inspected: &mut [Inspected]) -> OverriddenRecords {
    let hashes =
        inspected.iter_mut().flat_map(|file| std::mem::take(&mut file.key_hashes)).collect();
    OverriddenRecords::find(hashes)
}

/// A progress bar that covers all files.
pub(super) fn progress(action: &str, total: Option<u64>, cx: &Context) -> Progress {
    cx.reporter().progress(action, total, Unit::Items)
}
