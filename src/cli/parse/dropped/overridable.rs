//! Decides for each flag with a value whether a second value may replace the first in silence.

use clap::Arg;

use crate::settings::table::setting_named;

/// Formats, limits, times and the Kubernetes namespace. An alias or a wrapper script often sets one
/// of them, and its caller overrides it on purpose. That also applies to all settings.
#[rustfmt::skip]
const OVERRIDABLE: &[&str] = &[
    // Formats
    "by", "columns", "conflict-exit-code", "documents", "empty-maps", "encoding", "exit-codes", "format", "lists", "order",
    "separator", "sort-by",
    // Limits
    "bump-revision", "consistency", "count", "depth", "fail-on", "if-free", "if-size", "in-flight", "jobs", "keep",
    "keep-changes", "keep-daily", "keep-hourly", "keep-last", "keep-monthly", "keep-weekly", "keep-within", "keep-yearly",
    "levels", "limit", "max-changes", "max-deletes", "max-rate", "max-txn-ops", "top",
    // Times
    "debounce", "duration", "give-up-after", "interval", "lease-ttl", "max-age", "max-lag", "sample", "snapshot-interval",
    "timeout", "ttl", "verify-after", "wait",
    // As in kubectl
    "namespace",
    // The size of a benchmark or a playground
    "base-port", "clients", "conns", "distribution", "keep-alives", "key-size", "keys", "length", "load", "locks", "rate",
    "size", "streams", "total", "txn-ops", "value-size", "watchers",
];

pub(super) fn is_overridable(flag: &Arg) -> bool {
    let name = flag.get_long().unwrap_or_default();
    OVERRIDABLE.contains(&name) || flag.is_global_set() && setting_named(name).is_some()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use clap::{ArgAction, Command as Grammar};

    use super::*;
    use crate::cli::parse::words::takes_value;

    /// The flags that select, guard, or name a source or a destination. A second value is a
    /// usage error.
    #[rustfmt::skip]
    const SELECTING: &[&str] = &[
        "add-prefix", "as", "at", "away-from", "backups", "base", "changes", "checkpoint-file", "checkpoint-key", "checksum",
        "cluster-id", "confirm-context", "current-key", "cursor", "data-dir", "default", "dest-cacert", "dest-cert", "dest-key",
        "dest-password", "dest-prefix", "dest-user", "encryption-config", "ended-leases", "env", "etcd", "etcd-prefix", "fence",
        "file", "filename", "from", "from-key", "grep", "holder", "id", "if-mod-rev", "if-value",
        "initial-cluster", "initial-cluster-token", "into", "last-file", "lease", "leases", "match", "max-create-rev",
        "max-mod-rev", "member", "members", "metrics-addr", "min-create-rev", "min-mod-rev", "name",
        "new-password-file", "new-prefix", "new-user-password", "only", "peer-url", "peer-urls", "pipe", "prefix", "range-end",
        "rev", "save", "save-to", "selector", "settings", "since", "since-rev", "strip-prefix", "target-version", "to", "type",
        "undo", "until-index", "until-rev", "value", "wal", "wal-dir",
    ];

    /// Adds the flags whose last value wins, apart from the settings.
    fn add_flags<'a>(command: &'a Grammar, all: &mut BTreeSet<&'a str>) {
        for flag in command.get_arguments() {
            let is_replaced = takes_value(flag) && matches!(flag.get_action(), ArgAction::Set);
            if let Some(name) = flag.get_long()
                && is_replaced
                && !(flag.is_global_set() && setting_named(name).is_some())
            {
                all.insert(name);
            }
        }
        for below in command.get_subcommands() {
            add_flags(below, all);
        }
    }

    #[test]
    fn every_flag_with_a_value_is_of_one_kind() {
        let root = crate::cli::command();
        let mut flags = BTreeSet::new();
        add_flags(&root, &mut flags);

        let listed = BTreeSet::from_iter(OVERRIDABLE.iter().chain(SELECTING).copied());
        assert_eq!(listed.len(), OVERRIDABLE.len() + SELECTING.len(), "a flag is in both lists");
        let new = Vec::from_iter(flags.difference(&listed));
        let gone = Vec::from_iter(listed.difference(&flags));
        assert!(
            new.is_empty() && gone.is_empty(),
            "add to OVERRIDABLE or SELECTING: {new:?}; remove: {gone:?}"
        );
    }
}
