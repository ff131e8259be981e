//! Turns the flags into the options for reading and writing keys.

use clap::ValueEnum;
use etcdtool_client::base::{Refusal, printable, shell_bytes};
use etcdtool_client::{Error, Result};
use etcdtool_keys::import::prune::plan::pruned_prefix;
use etcdtool_keys::import::{ImportOptions, LeaseMode, OverriddenRecords, WriteIf};
use etcdtool_keys::write::bulk::BulkOptions;
use etcdtool_keys::{PrefixRewrite, PrefixUse};
use tokio_util::sync::CancellationToken;

use super::ImportArgs;
use crate::settings::options::{Ttl, bytes_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum LeaseChoice {
    /// The lease with the same ID; --lease-ttl creates it if it does not exist
    Keep,
    /// A new lease for each lease in the file, with --lease-ttl
    New,
    /// No lease
    Drop,
}

impl ImportArgs {
    pub(super) fn options(&self, stop: &CancellationToken) -> Result<ImportOptions> {
        let write_if = if self.if_absent {
            WriteIf::Absent
        } else if self.if_unchanged {
            WriteIf::Unchanged
        } else if self.skip_equal {
            WriteIf::Different
        } else {
            WriteIf::Always
        };
        let prefix = bytes_of(&self.prefix);
        let rewrite = PrefixRewrite::new(bytes_of(&self.strip_prefix), bytes_of(&self.add_prefix));
        let prune = if self.prune { Some(pruned_prefix(&prefix, &rewrite)?) } else { None };
        // `--exit-code` judges the final state, to which an overridden value makes no difference.
        let judges_last_values = self.exit_code && write_if == WriteIf::Always;
        Ok(ImportOptions {
            write_if,
            prefix,
            rewrite,
            prune,
            leases: self.lease_mode()?,
            skips_leased: self.skip_leased,
            confirmed_at: None,
            is_atomic: self.atomic,
            merges_duplicates: self.skip_equal || self.prune || self.atomic || judges_last_values,
            overridden: OverriddenRecords::default(),
            bulk: self.bulk(stop),
        })
    }

    fn lease_mode(&self) -> Result<LeaseMode> {
        let ttl = self.lease_ttl.as_ref().map(Ttl::seconds).transpose()?;
        match (self.leases, ttl) {
            // Keep the records' leases, because they decide which keys are skipped.
            _ if self.skip_leased => Ok(LeaseMode::Keep(None)),
            (None, None) => Ok(LeaseMode::Live),
            (Some(LeaseChoice::Drop), None) => Ok(LeaseMode::Drop),
            (Some(LeaseChoice::Keep), ttl) => Ok(LeaseMode::Keep(ttl)),
            (Some(LeaseChoice::New), Some(ttl)) => Ok(LeaseMode::New(ttl)),
            (Some(LeaseChoice::New), None) => {
                Err(Error::usage("--leases new needs --lease-ttl: files do not contain TTLs"))
            }
            (None | Some(LeaseChoice::Drop), Some(_)) => {
                Err(Error::usage("--lease-ttl needs --leases new or --leases keep"))
            }
        }
    }

    /// The options for the bulk writer. A write whose response was lost is repeated without a
    /// condition, which would slow down every import and leave its keys undecided for `--wal`.
    pub(super) fn bulk(&self, stop: &CancellationToken) -> BulkOptions {
        BulkOptions {
            in_flight: usize::from(self.in_flight),
            rate: self.max_rate,
            repeats_lost: true,
            stop: stop.clone(),
            ..BulkOptions::default()
        }
    }

    /// Refuses a `--prefix` that selects nothing because the files' keys lack it.
    pub(super) fn missed_prefix(&self, selection: PrefixUse) -> Option<Refusal> {
        let prefix = bytes_of(&self.prefix);
        let danger = format!("no key in the files begins with '{}'", printable(&prefix));
        let remedy = format!(
            "to put the keys under that prefix, use --add-prefix {} instead",
            shell_bytes(&prefix)
        );
        selection.is_missed().then(|| Refusal::new(danger, remedy))
    }

    /// Refuses a prefix that would be glued to the name of each file, or has an empty part.
    pub(super) fn wrong_added_prefix(&self) -> Option<Refusal> {
        let prefix = self.add_prefix.to_string_lossy();
        let remedy = if prefix.ends_with(char::is_alphanumeric) {
            format!("use --add-prefix {}", shell_bytes(format!("{prefix}/").as_bytes()))
        } else if prefix.ends_with("//") {
            "check whether a variable in --add-prefix is unset".to_owned()
        } else {
            return None;
        };
        let danger = format!(
            "a file named 'port' would become the key '{}port'",
            printable(prefix.as_bytes())
        );
        (self.reading.reads_directories() && self.strip_prefix.is_empty())
            .then(|| Refusal::new(danger, remedy))
    }

    /// The first flag that has no effect on an undo file.
    pub(super) fn flag_without_effect_on_undo(&self) -> Option<&'static str> {
        [
            (self.if_absent, "--if-absent"),
            (self.if_unchanged, "--if-unchanged"),
            (self.skip_equal, "--skip-equal"),
            (self.skip_leased, "--skip-leased"),
            (self.undo.is_some(), "--undo"),
            (self.leases.is_some_and(|leases| leases != LeaseChoice::Drop), "--leases"),
            (!self.prefix.is_empty(), "--prefix"),
            (!self.strip_prefix.is_empty(), "--strip-prefix"),
            (!self.add_prefix.is_empty(), "--add-prefix"),
            (self.prune, "--prune"),
            (self.atomic, "--atomic"),
            (self.keep_going, "--keep-going"),
            (self.partial, "--partial"),
            (self.force, "--force"),
            (self.values, "--values"),
        ]
        .into_iter()
        .find_map(|(is_given, flag)| is_given.then_some(flag))
        .or(self.reading.given())
    }
}
