//! The flags that a member logs at its start.

use super::entry::Entry;

/// The member's flags. A start that fails early does not log them, so they may come from an earlier
/// start.
#[derive(Clone, Debug, Default)]
pub struct Flags {
    pub name: Option<String>,
    pub data_dir: Option<String>,
    pub wal_dir: Option<String>,
    pub peer_urls: Vec<String>,
    /// The path of one of its certificates.
    pub cert_file: Option<String>,
    initial_cluster: Option<String>,
    initial_state: Option<String>,
    forces_new_cluster: bool,
}

impl Flags {
    /// Whether a start without data would join other members rather than bootstrap a cluster;
    /// `None` if the log does not show it.
    pub(crate) fn joins(&self) -> Option<bool> {
        if self.forces_new_cluster {
            return Some(false);
        }
        if self.initial_state.as_deref() == Some("existing") {
            return Some(true);
        }
        let mut names = self
            .initial_cluster
            .as_ref()?
            .split(',')
            .filter_map(|it| it.split_once('=').map(|(name, _)| name));
        let first = names.next()?;
        Some(names.any(|it| it != first))
    }

    /// Whether its `--initial-cluster` has a member with this name.
    pub(crate) fn lists(&self, name: &str) -> bool {
        self.initial_cluster
            .iter()
            .flat_map(|it| it.split(','))
            .any(|pair| pair.split_once('=').is_some_and(|(own, _)| own == name))
    }

    /// Reads the command line, which etcd logs since 3.5. Other arguments can be secrets, and are
    /// not kept.
    pub(super) fn read_arguments(&mut self, entry: &Entry<'_>) {
        let Some(arguments) = entry.field::<Vec<String>>("args") else {
            return;
        };
        let value = |flag: &str| {
            arguments.iter().enumerate().rev().find_map(|(position, word)| {
                let rest = word.strip_prefix('-')?.trim_start_matches('-');
                match rest.strip_prefix(flag)? {
                    "" => arguments.get(position + 1).cloned(),
                    rest => rest.strip_prefix('=').map(str::to_owned),
                }
            })
        };
        self.cert_file = value("peer-cert-file").or_else(|| value("cert-file"));
        // With a configuration file, etcd ignores the other flags.
        self.initial_cluster =
            if value("config-file").is_some() { None } else { value("initial-cluster") };
        self.initial_state = None;
    }

    pub(super) fn update(&mut self, entry: &Entry<'_>) {
        if let Some(state) = entry.field("initial-cluster-state") {
            self.initial_state = Some(state);
            self.forces_new_cluster = entry.field("force-new-cluster") == Some(true);
            // A member that has data logs an empty list, so keep the earlier value.
            if let Some(list) = entry.field::<String>("initial-cluster")
                && !list.is_empty()
            {
                self.initial_cluster = Some(list);
            }
        }
        let text = |start| entry.message.strip_prefix(start).map(str::to_owned);
        for (flag, field, start) in [
            (&mut self.name, "name", "name = "),
            (&mut self.data_dir, "data-dir", "data dir = "),
            (&mut self.wal_dir, "wal-dir", "dedicated WAL dir = "),
        ] {
            if let Some(value) = entry.field(field).or_else(|| text(start)) {
                *flag = Some(value).filter(|value| !value.is_empty());
            }
        }
        let in_text = || {
            Some(text("initial advertise peer URLs = ")?.split(',').map(str::to_owned).collect())
        };
        if let Some(urls) = entry.field_ending("advertise-peer-urls").or_else(in_text) {
            self.peer_urls = urls;
        }
    }
}
