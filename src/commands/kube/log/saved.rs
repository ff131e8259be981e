//! The files that `kube log --backups` reads.

use std::collections::HashSet;

use etcdtool_backups::Address;
use etcdtool_backups::changes::{Damage, RouteTarget};
use etcdtool_client::base::error::Kind;
use etcdtool_client::{Error, Result};
use etcdtool_keys::past::backups::{BEFORE_RESTORE, Backups, warn_of_left_out};
use etcdtool_keys::past::history::{ChosenTimeline, Start};
use etcdtool_keys::{KeyFile, KeySource};

use crate::settings::context::Context;

pub(super) struct Saved {
    pub chosen: ChosenTimeline,
    /// The snapshots that may belong to this timeline, including those that other programs saved.
    snapshots: Vec<Address>,
}

impl Saved {
    /// Selects the timeline and its snapshots, and warns about the snapshots that are left out.
    pub(super) async fn find(backups: &Backups, at: Option<i64>, cx: &Context) -> Result<Self> {
        let start = Start { at, revision: 0, selects: false };
        let chosen = Box::pin(ChosenTimeline::find(backups, start, &cx.access())).await?;
        let own = &chosen.backups;
        let reporter = cx.reporter();
        let mut snapshots: Vec<_> =
            chosen.own_times().filter_map(|it| it.snapshot.clone()).collect();
        if backups.has_end() {
            return Ok(Self { chosen, snapshots });
        }

        let found = own.catalog.snapshots(own.cluster, &cx.storage());
        let listed: HashSet<_> = own
            .known_times
            .times()
            .iter()
            .filter_map(|it| it.snapshot.as_ref())
            .map(Address::to_string)
            .collect();
        let count = found.addresses.len();
        snapshots
            .extend(found.addresses.into_iter().filter(|it| !listed.contains(&it.to_string())));

        if chosen.base().is_none() {
            let left_out = found.before_restore + count.saturating_sub(snapshots.len());
            warn_of_left_out(left_out, BEFORE_RESTORE, reporter);
        }
        for file in &found.unreadable {
            reporter.warn(&format!("skipping {file}: it cannot be read as a snapshot"));
        }
        if count == 0 {
            reporter.warn(&format!("{} has no snapshots", backups.location));
        }
        Ok(Self { chosen, snapshots })
    }

    /// The source of the newest state: the cluster if this is its current timeline, otherwise the
    /// last saved state.
    pub(super) fn latest(&self, cx: &Context) -> Result<KeySource> {
        if self.chosen.is_live {
            return Ok(cx.endless_connection().into());
        }
        let newest = self.chosen.own_times().rfind(|it| it.snapshot.is_some());
        let file = self.chosen.lineage.last_file();
        if let Some(file) = file.filter(|it| newest.is_none_or(|known| known.revision < it.last)) {
            let target = RouteTarget { file: Some(file.id), ..RouteTarget::default() };
            let route = self.chosen.backups.changes.route(target);
            match route.and_then(|it| {
                it.map(|it| it.open(u64::MAX, Damage::Report, &cx.storage())).transpose()
            }) {
                Ok(Some(built)) => return Ok(KeyFile::new(built).into()),
                // Ignore a gap here, because it is reported when the changes are read.
                Err(error) if !matches!(error.kind(), Kind::NotFound | Kind::Unhealthy) => {
                    return Err(error);
                }
                _ => {}
            }
        }
        let newest = newest.and_then(|it| it.snapshot.as_ref());
        let missing =
            || Error::new(Kind::NotFound, "the backups have no snapshot of this timeline");
        Ok(cx.access().file(newest.ok_or_else(missing)?))
    }

    /// The snapshots needed for the versions since the start. If the change files are complete, the
    /// last snapshot before the start is enough.
    pub(super) fn snapshots(&self, is_whole: bool, has_damage: bool) -> Vec<&Address> {
        let base = if is_whole { None } else { self.chosen.base().map(|it| it.name) };
        let is_complete = base.is_some() && !has_damage && self.chosen.is_complete(0);
        let unneeded: HashSet<_> = self
            .chosen
            .own_times()
            .filter(|it| Some(it.name) < base || (is_complete && Some(it.name) > base))
            .filter_map(|it| Some(it.snapshot.as_ref()?.to_string()))
            .collect();
        self.snapshots.iter().filter(|it| !unneeded.contains(&it.to_string())).collect()
    }
}
