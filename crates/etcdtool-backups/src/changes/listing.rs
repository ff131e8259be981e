//! Lists the names of the change files. The rules in the sibling modules decide from these names.

use std::collections::BTreeSet;

use etcdtool_client::Result;
use etcdtool_client::base::time;
use jiff::Timestamp;

use super::folder::{ChangeFolder, FOLDER, MARKER_FILE};
use super::{ChangeListing, Changes, RouteTarget};
use crate::catalog::{Catalog, MAX_CLOCK_DIFFERENCE};

/// In seconds.
const HOUR: i64 = 3600;
const DAY: i64 = 24 * HOUR;
/// If a time range needs more prefix requests than this, a coarser prefix is used, or else all
/// names are listed.
const MAX_REQUESTS: i64 = 24;

impl ChangeListing {
    /// Lists all change files. Sends no request if no follower has ever used the location.
    pub fn of(catalog: &Catalog) -> Result<Self> {
        Self::read(ChangeFolder::of(catalog.location()), is_followed(catalog))
    }

    /// Lists only the files needed for the state at Unix second `at`, because a store takes about a
    /// second per 10,000 names. Falls back to a full listing unless the location has one timeline
    /// and the nearby files form a single chain that reaches `at`.
    pub fn around(catalog: &Catalog, at: i64) -> Result<Self> {
        let timelines: BTreeSet<_> =
            catalog.backups().iter().map(|it| (it.name.cluster, it.timeline)).collect();
        let cluster = match timelines.first() {
            Some(&(cluster, _)) if timelines.len() == 1 => cluster,
            _ => return Self::of(catalog),
        };
        let Some(starts) = starts_around(catalog, at) else {
            return Self::of(catalog);
        };
        let folder = ChangeFolder::of(catalog.location());
        let time = time::now();
        let files = folder.list_some(&starts)?;
        let listing = Self { folder, is_followed: true, files, time };
        let mut pairs = listing.files.iter().zip(listing.files.iter().skip(1));
        let is_one_chain = pairs.all(|(file, next)| next.parent == file.id);
        let target = RouteTarget { at: Some(at), ..RouteTarget::default() };
        let route = Changes::new(&listing, catalog.backups(), cluster).route(target);
        if is_one_chain && matches!(route, Ok(Some(_))) {
            return Ok(listing);
        }
        Self::of(catalog)
    }

    pub fn read(folder: ChangeFolder, is_followed: bool) -> Result<Self> {
        let files = if is_followed { folder.list()? } else { Vec::new() };
        Ok(Self { folder, is_followed, files, time: time::now() })
    }
}

fn is_followed(catalog: &Catalog) -> bool {
    // Also look for the folder, because a lifecycle rule removes the marker file first, as the
    // oldest object.
    let names = [MARKER_FILE, FOLDER, &format!("{FOLDER}/")];
    names.iter().any(|name| catalog.has_file(name))
}

/// Returns the name prefixes (hours or days) of the change files needed to restore Unix second
/// `at`.
///
/// The range starts three snapshots before `at`, because a snapshot may first appear in a change
/// file's name long after the snapshot began, and because a damaged snapshot requires a fallback to
/// the previous one.
fn starts_around(catalog: &Catalog, at: i64) -> Option<Vec<String>> {
    if !is_followed(catalog) || !catalog.location().is_bucket() {
        return None;
    }
    let first = catalog
        .backups()
        .iter()
        .rev()
        .filter(|it| it.problem.is_none() && !it.is_piped && it.name.is_until(Some(at)))
        .take(3)
        .last()?;
    let from = first.name.time.as_second() - MAX_CLOCK_DIFFERENCE;
    let to = at.saturating_add(MAX_CLOCK_DIFFERENCE);
    let is_few = |(unit, _): &(i64, &str)| to / unit - from / unit < MAX_REQUESTS;
    let (unit, format) = [(HOUR, "%Y%m%dT%H"), (DAY, "%Y%m%d")].into_iter().find(is_few)?;
    let start =
        |number| Some(Timestamp::from_second(number * unit).ok()?.strftime(format).to_string());
    (from / unit..=to / unit).map(start).collect()
}

impl Changes {
    pub fn read(catalog: &Catalog, cluster: u64) -> Result<Self> {
        Ok(Self::new(&ChangeListing::of(catalog)?, catalog.backups(), cluster))
    }
}
