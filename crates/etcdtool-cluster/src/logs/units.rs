//! Whether a report of systemd is about the service that runs etcd.

use super::entry::{Entry, unit_of};
use super::{LogEvent, LogOutput};

/// The last words in the names of the jobs and sidecars beside etcd, such as `etcd-backup.service`.
#[rustfmt::skip]
const HELPERS: &[&str] = &[
    "backup", "backups", "snapshot", "restore", "dump", "defrag", "compact", "maintenance", "certs", "health", "healthcheck",
    "metrics", "exporter", "proxy", "gateway", "agent",
];

impl LogOutput {
    /// Whether a systemd report is about this member. If the unit's name is inconclusive, records
    /// its exit in `ended_unit`.
    pub(super) fn is_about_own_unit(
        &mut self,
        report: &Entry<'_>,
        event: Option<LogEvent>,
    ) -> bool {
        let Some(unit) = unit_of(&report.message) else {
            return true;
        };

        let words: Vec<_> = unit.split(['-', '_', '.', '@']).collect();
        let last = words.last().copied().unwrap_or_default();
        if last == "etcd" || unit.starts_with("etcd@") || self.program.as_deref() == Some(unit) {
            // Record the failure here, because its reason may match no event, as with a timeout.
            if report.message.contains("Failed with result") && !self.has(LogEvent::Stop) {
                self.ended_unit = Some(report.message.clone());
            }
            return true;
        }
        if HELPERS.contains(&last) {
            return false;
        }

        let is_name =
            |word: &&str| word.trim_end_matches(char::is_numeric) == "etcd" || *word == "k3s";
        let has_name = words.iter().any(is_name);
        let is_kill = matches!(event, Some(LogEvent::Killed | LogEvent::NoMemory));
        // In the output of `journalctl -u`, etcd is the only program.
        let is_alone = !self.has_other_programs;
        if has_name && is_kill && is_alone {
            return true;
        }
        if (is_kill && (has_name || is_alone)) || (event == Some(LogEvent::Exited) && has_name) {
            self.ended_unit = Some(report.message.clone());
        }
        false
    }
}
