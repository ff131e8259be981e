//! For a location with several timelines, describes which one a command reads and how to select the
//! others.

use etcdtool_client::base::time::date_and_time;

use super::{ChangeListing, Changes};
use crate::catalog::{Backup, BackupName, Catalog};

/// The number of other timelines that are named.
const MAX_NAMED: usize = 5;

/// The flags by which a command selects a timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// `--at`.
    Time,
    /// `--last-file`.
    File,
    /// `--last-file` with `--cluster-id`, or else `--at`.
    Restore,
}

/// The first and the last good backup of a timeline.
type Span<'a> = (&'a Backup, &'a Backup);

impl Catalog {
    /// Describes the timeline that is read and how to select the others; empty if there is no
    /// other. `read` is a backup of the timeline that is read, if it has one.
    pub fn describe_timelines(
        &self,
        listing: &ChangeListing,
        read: Option<BackupName>,
        selection: Selection,
    ) -> Vec<String> {
        let mut spans = Vec::<Span<'_>>::new();
        for backup in self.backups().iter().filter(|it| it.problem.is_none()) {
            let key = |it: &Backup| (it.name.cluster, it.timeline);
            match spans.iter_mut().find(|(first, _)| key(first) == key(backup)) {
                Some((_, last)) => *last = backup,
                None => spans.push((backup, backup)),
            }
        }

        let is_read = |(first, last): &Span<'_>| {
            read.is_some_and(|name| {
                name.cluster == first.name.cluster && (first.name..=last.name).contains(&name)
            })
        };
        let others: Vec<_> = spans.iter().zip(1..).filter(|(span, _)| !is_read(span)).collect();
        if others.is_empty() {
            return Vec::new();
        }

        let location = self.location();
        let count = spans.len();
        let first = match spans.iter().zip(1..).find(|(span, _)| is_read(span)) {
            Some(((first, _), number)) => format!(
                "reading timeline {number} of {count} in {location}, which begins with {}",
                first.name
            ),
            None => format!("reading a timeline that has no backup in {location}"),
        };

        let mut lines = vec![first];
        let unnamed = others.len().saturating_sub(MAX_NAMED);
        for (span, number) in others.iter().skip(unnamed) {
            lines.push(format!("timeline {number} {}", self.choice(listing, span, selection)));
        }
        if unnamed > 0 {
            lines.push("'backup list' shows the backups of the earlier timelines".to_owned());
        }
        lines
    }

    fn choice(
        &self,
        listing: &ChangeListing,
        (first, last): &Span<'_>,
        selection: Selection,
    ) -> String {
        let file =
            Changes::new(listing, self.backups(), last.name.cluster).last_file_after(last.name);
        let end = file.map_or(0, |it| it.until / 1000).max(last.name.time.as_second());
        let choice = match (selection, file) {
            (Selection::File, Some(file)) => format!("--last-file {:016x} selects it", file.id),
            (Selection::Restore, Some(file)) => format!(
                "--cluster-id {:x} --last-file {:016x} selects its last state",
                file.cluster, file.id
            ),
            (Selection::File, None) => format!("--last-file {} selects it", last.name),
            _ => format!("--at {} selects its last backup", last.name),
        };
        format!("was saved from {} to {}: {choice}", first.name.timestamp(), date_and_time(end))
    }
}
