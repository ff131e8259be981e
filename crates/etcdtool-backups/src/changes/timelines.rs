//! Groups change files into timelines, using only their names. A restored cluster can keep its ID,
//! and reuses revisions.

use std::collections::HashSet;

use etcdtool_client::base::time::date_and_time;
use etcdtool_client::cluster::Position;

use super::lineage::LeftOut;
use super::{ChangeFile, ChangeListing, Changes, Lineage, Node, Route};
use crate::catalog::{BackupName, ClusterSpan};

impl ChangeListing {
    /// The cluster of the file with this ID.
    pub fn cluster_of(&self, id: u64) -> Option<u64> {
        Some(self.files.iter().find(|it| it.id == id)?.cluster)
    }

    /// Drops the files written in or after the second of the backup `last`.
    pub fn end_with(&mut self, last: BackupName) {
        self.files.retain(|it| it.until < last.time.as_millisecond());
    }

    /// The clusters that have files, in the order of their first ones.
    pub fn spans(&self) -> Vec<ClusterSpan> {
        ClusterSpan::of(self.files.iter().map(|it| (it.cluster, it.until / 1000)))
    }
}

impl ChangeFile {
    /// A hint with the `--last-file` flag that selects the timeline up to this file.
    pub fn choice(&self) -> String {
        let time = date_and_time(self.until / 1000);
        format!("--last-file {:016x} selects the changes up to {time}", self.id)
    }
}

impl Changes {
    fn index_of(&self, id: u64) -> Option<usize> {
        self.nodes.iter().position(|it| it.file.id == id)
    }

    pub fn file(&self, id: u64) -> Option<ChangeFile> {
        Some(self.node(self.index_of(id)?)?.file)
    }

    /// Whether the files lead to a revision, in any timeline.
    pub fn has_revision(&self, revision: i64) -> bool {
        self.spans().any(|(_, it)| (it.first_revision..=it.last_revision).contains(&revision))
    }

    /// The file before this one in its timeline.
    fn before(&self, node: &Node) -> Option<&Node> {
        match node.parent {
            // A follower cannot verify a link across missing revisions, so the snapshots can still
            // show a restore there.
            Some(parent) => self.node(parent).filter(|parent| {
                parent.file.last == node.file.after || !self.backups_show_restore(parent, node)
            }),
            None => self.before_loss(node).or_else(|| self.before_resumption(node)),
        }
    }

    /// The preceding file, if a follower started a new chain at exactly its last revision. That
    /// happens when the revision has only deletions and is compacted, so it cannot be verified.
    /// Both chains are shown together, with a warning, but never restored together.
    fn before_resumption(&self, node: &Node) -> Option<&Node> {
        let before = self.node(self.index_of(node.file.id)?.checked_sub(1)?)?;
        (node.file.resumes(&before.file) && !self.is_restored_between(before, node))
            .then_some(before)
    }

    /// Whether the file names or the backups show a restore between `last` and `first`, which has
    /// no parent.
    fn is_restored_between(&self, last: &Node, first: &Node) -> bool {
        first.file.start().has_left(&last.file.position()) || self.backups_show_restore(last, first)
    }

    /// Whether the only sign of a restore between two files is that the cluster has overtaken an
    /// abandoned timeline.
    fn is_rollback_assumed(&self, last: &Node, first: &Node) -> bool {
        let before = last.file.position();
        let after = first.file.start();
        let ends = self.abandoned_positions();
        !after.has_left(&before)
            && ends.into_iter().any(|end| before.has_left(&end) && !after.has_left(&end))
    }

    /// Whether the backups put two files into different timelines.
    fn backups_show_restore(&self, last: &Node, first: &Node) -> bool {
        // The snapshot that reveals a restore is named only after the new timeline's first file, so
        // search forwards.
        let mut later = self.nodes.iter().skip_while(|it| it.file.id != first.file.id);
        let timeline = later.find_map(|it| self.snapshot_of(it)).map(|it| it.timeline);
        self.timeline_of(last).is_some_and(|it| Some(it) < timeline)
    }

    /// Whether the backups or the cluster's position show a restore after a file.
    fn is_restored_after(&self, node: &Node, position: Option<&Position>) -> bool {
        let present = self.backups.iter().rfind(|it| it.has_record);
        position.is_some_and(|it| it.has_left(&node.file.position()))
            || self.timeline_of(node).is_some_and(|it| Some(it) < present.map(|it| it.timeline))
    }

    /// The timeline up to a file; empty without one.
    pub fn lineage(&self, last: Option<ChangeFile>) -> Lineage {
        let last = last.and_then(|it| self.node(self.index_of(it.id)?));
        let mut nodes: Vec<_> =
            std::iter::successors(last, |it| self.before(it)).take(self.nodes.len()).collect();
        nodes.reverse();
        let left_out = nodes.first().and_then(|first| self.left_out_before(first));
        let backups = nodes.iter().filter_map(|it| self.snapshot_of(it));
        let timeline = backups.clone().next_back().map(|it| it.timeline);
        let snapshots = backups
            .filter_map(|it| Some((it.revision?, self.folder.backups().address_of(&it.file()))))
            .collect();
        Lineage {
            folder: self.folder.clone(),
            files: nodes.iter().map(|it| it.file).collect(),
            snapshots,
            timeline,
            left_out,
            skipped: 0,
        }
    }

    /// The files before a timeline's `first` file, unless none of them has a revision.
    fn left_out_before(&self, first: &Node) -> Option<LeftOut> {
        let earlier = || self.nodes.iter().take_while(|node| node.time < first.time);
        if !earlier().any(|node| node.file.last > node.file.after) {
            return None;
        }
        let last = earlier().last()?;
        let is_restored =
            self.is_restored_between(last, first) && !self.is_rollback_assumed(last, first);
        Some(LeftOut { last: last.file, is_restored })
    }

    /// The timeline up to the newest file. Empty if the cluster was restored after that.
    pub fn present_lineage(&self, position: Option<&Position>) -> Lineage {
        match self.nodes.last() {
            Some(newest) if self.is_restored_after(newest, position) => {
                let left_out = LeftOut { last: newest.file, is_restored: true };
                Lineage { left_out: Some(left_out), ..self.lineage(None) }
            }
            newest => self.lineage(newest.map(|it| it.file)),
        }
    }

    /// The last file of the route's timeline, if the cluster was restored after that file.
    pub fn last_before_restore(
        &self,
        route: &Route,
        position: Option<&Position>,
    ) -> Option<ChangeFile> {
        // With two followers, the newest file may belong to the other follower, so compare times
        // and not links.
        let present = self.present_lineage(position);
        if present.files.first().is_some_and(|it| it.until <= route.end.until) {
            return None;
        }
        let start = self.index_of(route.end.id)?;
        let mut ids = HashSet::from([route.end.id]);
        let mut last = start;
        for (index, node) in self.nodes.iter().enumerate().skip(start + 1) {
            if self.before(node).is_some_and(|it| ids.contains(&it.file.id)) {
                ids.insert(node.file.id);
                last = index;
            }
        }
        let node = self.node(last)?;
        let next = self.node(last + 1);
        let is_restored = self.is_restored_after(node, position)
            || next.is_some_and(|next| self.is_restored_between(node, next));
        is_restored.then_some(node.file)
    }

    /// The last file that leads to a revision and is from before the present timeline.
    pub fn earlier_file_with(
        &self,
        revision: i64,
        position: Option<&Position>,
    ) -> Option<ChangeFile> {
        let left_out = self.present_lineage(position).left_out?;
        let end = self.index_of(left_out.last.id)?;
        let (index, _) = self.spans().rfind(|(index, it)| {
            *index <= end && (it.first_revision..=it.last_revision).contains(&revision)
        })?;
        Some(self.node(index)?.file)
    }
}
