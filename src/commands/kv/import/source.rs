//! The files of an import, and their check before anything is sent.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use etcdtool_backups::Address;
use etcdtool_backups::snapshot::open::is_snapshot;
use etcdtool_client::base::{Progress, Unit, counted};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use etcdtool_keys::bulk::Stop;
use etcdtool_keys::import::{
    Feed, ImportOptions, Input, Inspected, LeaseMode, OverriddenRecords, inspect,
};
use etcdtool_keys::records::{FileWarning, ReadOptions, RecordFormat, STDIN};
use etcdtool_keys::{KeySource, Purpose};

use super::ImportArgs;
use super::report::{report_problems, report_repeated};
use crate::settings::context::Context;
use crate::settings::options::bytes_of;

pub(super) struct ImportSource {
    path: PathBuf,
    options: ReadOptions,
    /// Whether messages have to name the file.
    is_one_of_several: bool,
    /// Size and modification time before the file was read; None for a stream.
    stamp: Option<Stamp>,
    /// The keys of a snapshot.
    snapshot: Option<(KeySource, KeyRange)>,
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
    /// Builds a source for each file. A stream cannot be checked in advance, so it is rejected with
    /// other files or `--prune`.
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
            };
            let address = Address::new(path);
            if is_snapshot(&address, &cx.storage()) {
                let keys = cx.access().file(&address, Purpose::Restore);
                source.snapshot = Some((keys, KeyRange::prefix(bytes_of(&args.prefix))));
            }
            sources.push(source);
        }

        match sources.iter().find(|source| source.is_stream()) {
            Some(stream) if is_one_of_several => Err(Error::usage(format!(
                "{} can be read only once: import it separately",
                stream.name()
            ))),
            Some(stream) if args.prune => Err(Error::usage(format!(
                "--prune checks all keys first, but {} can be read only once",
                stream.name()
            ))
            .hint("save it to a file, and import that")),
            _ => Ok(sources),
        }
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    pub(super) fn is_stdin(&self) -> bool {
        self.path == Path::new("-")
    }

    /// Whether the source can be read only once.
    pub(super) fn is_stream(&self) -> bool {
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
        stop: &mut Stop,
    ) -> Result<Option<Feed>> {
        if let Some((keys, range)) = &self.snapshot {
            return Feed::of_snapshot(keys.clone(), range.clone(), stop).await;
        }
        let input = if self.is_stdin() {
            cx.announce_stdin("keys");
            Input::Stream(cx.take_stdin())
        } else {
            Input::File(self.path.clone())
        };
        let options = ReadOptions {
            is_verified: check == Check::Done && !self.is_stream(),
            is_stream: self.is_stream(),
            ..self.options.clone()
        };
        Feed::open(input, options, &self.name(), stop).await
    }

    /// Reads the whole file to check it. Returns `None` for a stream, which can be read only once.
    pub(super) async fn inspect(
        &self,
        plan: &ImportOptions,
        cx: &Context,
        stop: &Stop,
    ) -> Result<Option<Inspected>> {
        if self.is_stream() {
            return Ok(None);
        }
        let progress = progress("checking", None, cx);
        let mut stop = stop.clone();
        let Some(mut feed) = self.open(Check::NotDone, cx, &mut stop).await? else {
            return Ok(Some(Inspected::default()));
        };
        let is_env = feed.format() == RecordFormat::Env;
        let inspected = inspect(&mut feed, self.label(), plan, &mut stop, &progress).await;
        drop(progress);
        self.report_warnings(&feed, plan.prune.is_some(), cx);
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

    fn report_warnings(&self, feed: &Feed, prunes: bool, cx: &Context) {
        for warning in feed.warnings() {
            let can_lose_data = prunes || matches!(warning, FileWarning::IgnoredColumns(_));
            let warning = warning.text(&self.name(), prunes);
            if can_lose_data {
                cx.reporter().warn_always(&warning);
            } else {
                cx.reporter().warn(&warning);
            }
        }
    }

    /// Fails if the file is damaged, before anything is sent.
    pub(super) fn check(
        &self,
        args: &ImportArgs,
        plan: &ImportOptions,
        inspected: &Inspected,
        cx: &Context,
    ) -> Result<()> {
        let name = self.name();
        if inspected.leased > 0 && plan.leases == LeaseMode::Drop {
            let keys = counted(inspected.leased, "key", "keys");
            cx.reporter().status(&format!(
                "the leases of {keys} in {name} are not imported: --leases can keep or replace them"
            ));
        }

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
        Ok(())
    }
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
