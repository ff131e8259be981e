//! Writes the keys of the files.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Progress, counted};
use etcdtool_client::{Error, Result};
use etcdtool_keys::KeyChange;
use etcdtool_keys::import::{Feed, ImportOptions, ImportStats, Importer, WriteIf};
use etcdtool_keys::kubernetes::BrokenObjects;
use etcdtool_keys::records::RecordFormat;
use etcdtool_keys::write::expiry::DENIED_LEASE_HINT;
use tokio_util::sync::CancellationToken;

use super::cluster::check_cluster;
use super::prepare::Prepared;
use super::report::{
    check_end, check_late_copy, check_leased, most_severe, report_formats, warn_left_out,
    warn_removed_leases,
};
use super::source::{Check, ImportSource, progress, total_keys};
use super::{ImportArgs, parts, prune};
use crate::commands::kv::shared::import_output::ImportOutput;
use crate::commands::kv::shared::import_report::{check_stats, report_problems};
use crate::commands::kv::shared::stoppable::report_interruption;
use crate::commands::kv::shared::undo_log::start_undo_log;
use crate::commands::kv::shared::{OVERWRITE_HINT, kubernetes};
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn write(
    args: &ImportArgs,
    options: ImportOptions,
    sources: &[ImportSource],
    Prepared { inspected, stale, mut lacks_parts, .. }: Prepared,
    cx: &Context,
    printer: &mut Printer,
    stop: CancellationToken,
) -> Result<()> {
    let Some(source) = sources.first() else {
        return Ok(());
    };
    let Some(first) = source.open(Check::Done, cx, &stop).await? else {
        return Ok(());
    };

    let total = total_keys(sources, &inspected).map(|keys| keys + stale.len() as u64);
    // A stream was not inspected in advance, so take its header from the opened feed.
    if source.is_stream() {
        let headers = Vec::from_iter(first.header().cloned());
        lacks_parts = parts::check_missing(args, &headers, cx)?;
        check_cluster(&options, &headers, cx).await?;
    }

    let undo = start_undo_log(args.undo.as_deref(), cx).await?;
    let mut written = Written {
        total,
        is_confirmed: options.confirmed_at.is_some(),
        pruned_prefix: options.prune.clone(),
        is_whole: !lacks_parts,
        ..Written::default()
    };
    let is_guarded_by_prompt = written.is_confirmed && options.write_if != WriteIf::Unchanged;
    let progress = progress("importing", total, cx);
    let importer = Importer::new(cx.endless_connection(), cx.command_timeout(), options, undo);
    let mut writer = Writer { args, cx, importer, stop, progress };

    let mut result = writer.write_files(sources, first, &mut written).await;
    if result.is_ok() && written.file_error.is_none() {
        written.has_kept_later_write =
            is_guarded_by_prompt && writer.importer.stats().conflicts > 0;
        result = writer.prune(stale).await;
    }

    drop(writer.progress);
    written.is_stopped = writer.stop.is_cancelled();
    written.report(result, writer.importer.stats(), args, cx, printer)
}

struct Writer<'a> {
    args: &'a ImportArgs,
    cx: &'a Context,
    importer: Importer,
    stop: CancellationToken,
    progress: Progress,
}

impl Writer<'_> {
    /// Writes the files up to the first broken one, whose error goes into `written`. `first` is the
    /// opened feed of the first file.
    async fn write_files(
        &mut self,
        sources: &[ImportSource],
        first: Feed,
        written: &mut Written,
    ) -> Result<()> {
        let mut first = Some(first);
        for source in sources {
            let feed = match first.take() {
                Some(feed) => Some(feed),
                None => source.open(Check::Done, self.cx, &self.stop).await?,
            };
            let Some(mut feed) = feed else {
                break;
            };

            self.importer.begin_file(source.label());
            written.formats.push(feed.format());
            let refuse =
                |broken: &BrokenObjects| kubernetes::refuse(broken, self.args.force, self.cx);
            let is_unchecked = source.is_stream() && !self.args.if_absent;
            let check_objects = is_unchecked.then_some(&refuse as _);
            self.importer.run(&mut feed, check_objects, &self.stop, &self.progress).await?;
            source.report_warnings_of_stream(&feed, self.cx);
            source.check_prefix_of_stream(self.args, &feed, self.importer.stats(), self.cx)?;
            let broken = self.importer.file_error();
            let ended = check_end(self.args, &source.name(), broken).and(source.check_unchanged());
            written.is_whole &= broken.is_none() && ended.is_ok();
            if let Err(error) = ended {
                written.file_error = Some(error);
                break;
            }
        }
        Ok(())
    }

    async fn prune(&mut self, stale: Vec<KeyChange>) -> Result<()> {
        if stale.is_empty() || self.stop.is_cancelled() {
            return Ok(());
        }
        if self.importer.stats().allows_pruning() {
            Box::pin(self.importer.prune(stale, &self.stop, &self.progress)).await?;
        } else {
            self.cx
                .reporter()
                .warn_always("nothing was deleted, because not all keys were written");
        }
        Ok(())
    }
}

/// What the report needs besides the importer's counts.
#[derive(Default)]
pub(super) struct Written {
    /// The number of keys to write or delete, if it was known in advance.
    pub(super) total: Option<u64>,
    pub(super) formats: Vec<RecordFormat>,
    /// The prefix of `--prune`.
    pub(super) pruned_prefix: Option<Vec<u8>>,
    /// Why a file is broken. The keys before that point are written.
    pub(super) file_error: Option<Error>,
    /// Whether each file was read to its end, and no part of an export is missing.
    pub(super) is_whole: bool,
    /// Whether the user was asked. Some warnings were then shown before the prompt.
    pub(super) is_confirmed: bool,
    /// Whether a key was left alone because another client has written it since the prompt.
    pub(super) has_kept_later_write: bool,
    pub(super) is_stopped: bool,
}

impl Written {
    /// Prints the warnings and the output. `result` has the error that has aborted the import.
    pub(super) fn report(
        self,
        result: Result<()>,
        stats: &ImportStats,
        args: &ImportArgs,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result<()> {
        report_problems(stats, cx);
        if !self.is_confirmed {
            warn_removed_leases(&stats.removed_leases, cx);
        }
        if stats.has_unchecked_leases && stats.written > 0 {
            cx.reporter().warn("leases could not be checked, because a read was refused: overwritten keys may have lost their lease");
        }
        if stats.with_lease > 0 && args.leases.is_none() {
            let keys = counted(stats.with_lease, "key has kept its", "keys have kept their");
            cx.reporter().status(&format!("note: {keys} lease, and will expire with it"));
        }
        let undo_command = self
            .pruned_prefix
            .and_then(|prefix| prune::report_undo(&prefix, args.undo.as_deref(), stats, cx));

        match result {
            // After a signal the writer stops waiting for the cluster, so report the interruption
            // instead of this error.
            Err(error) if self.is_stopped && error.kind() == Kind::Unreachable => {}
            // A second run would be refused in the same way.
            Err(error) if error.kind() == Kind::ConditionNotMet && stats.written == 0 => {
                return Err(error);
            }
            result => result.map_err(|error| error.after_writing(stats.written))?,
        }

        if !self.is_stopped && !self.is_confirmed {
            warn_left_out(args, stats, &self.formats, cx);
        }
        if args.reading.format.is_none() {
            report_formats(&self.formats, cx);
        }
        printer.print(&ImportOutput {
            restored: None,
            undo_command,
            is_complete: !self.is_stopped && self.is_whole,
            stats: stats.clone(),
            formats: self.formats,
            warnings: cx.reporter().warnings(),
        })?;

        if self.is_stopped {
            let (keys, done) = match stats.equal + stats.skipped {
                0 => (stats.written, "written"),
                others => (stats.written + others, "written or skipped"),
            };
            report_interruption(keys, self.total, done, cx);
            return Ok(());
        }
        let written = match check_stats(stats, false) {
            Err(error) if self.has_kept_later_write && error.kind() == Kind::ConditionNotMet => {
                Err(error.hint(OVERWRITE_HINT))
            }
            Err(error) if stats.has_denied_lease => Err(error.hint(DENIED_LEASE_HINT)),
            checked => checked,
        };
        let result = self.file_error.map_or(written, Err);
        let result = most_severe(result, check_leased(&stats.leased, cx), cx);
        most_severe(check_late_copy(stats), result, cx)
    }
}
