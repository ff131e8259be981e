//! The rules that read a listing: status, the route to a time, and retention.

mod retention;
mod routes;
mod targets;
mod timelines;

use std::collections::BTreeSet;
use std::time::Duration;

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::cluster::Position;
use jiff::Timestamp;

use super::*;
use crate::catalog::{
    BackupName, Catalog, Files, Location, PrunePlan, PruneStep, RaftPosition, RetentionPolicy,
};
use crate::store::is_archived;

fn name(second: i64) -> BackupName {
    BackupName { time: Timestamp::from_second(second).unwrap(), cluster: 1 }
}

struct Stored {
    catalog: Catalog,
    listing: ChangeListing,
}

/// Each file is `ID<PARENT SECOND AFTER..LAST`, perhaps with `+` for a snapshot of that second and
/// revision, and then its users.
fn stored(files: &[&str]) -> Stored {
    let mut backups = Vec::new();
    let files = files.iter().map(|text| {
        let numbers = text.split(['<', ' ', '+']).flat_map(|word| word.split(".."));
        let numbers = Vec::from_iter(numbers.filter_map(|word| word.parse::<f64>().ok()));
        let (second, last) = (numbers[2] as i64, numbers[4] as i64);
        let snapshot = text.contains('+').then(|| name(second));
        backups.extend(snapshot.map(|name| Backup {
            name,
            has_record: true,
            revision: Some(last),
            checked: Some(0),
            ..Backup::default()
        }));
        ChangeFile {
            id: numbers[0] as u64,
            parent: numbers[1] as u64,
            until: (numbers[2] * 1000.0).round() as i64,
            cluster: 1,
            after: numbers[3] as i64,
            last,
            snapshot,
            auth_marker: numbers.get(5).map_or(0, |auth_marker| *auth_marker as u64),
            ..ChangeFile::default()
        }
    });
    let mut files = Vec::from_iter(files);
    files.sort_by_key(|file| file.until);
    let location = Location::Directory("b".into());
    let folder = ChangeFolder::of(&location);
    Stored {
        catalog: Catalog::new(&location, backups, Files::new()),
        listing: ChangeListing { folder, is_followed: true, files, time: 10_000 },
    }
}

impl Stored {
    fn changes(&self) -> Changes {
        Changes::new(&self.listing, self.catalog.backups(), 1)
    }

    fn status(&self, now: i64) -> ChangeStatus {
        self.changes().status(now, Some(Duration::from_secs(30))).unwrap()
    }

    fn route(&self, at: Option<i64>) -> Route {
        let target = RouteTarget { at, ..RouteTarget::default() };
        self.changes().route(target).unwrap().unwrap()
    }

    /// The seconds of the removed snapshots, and the IDs of the removed files.
    fn pruned(&self, last: u32, changes: Option<u64>) -> (Vec<i64>, Vec<u64>) {
        let backups = self.catalog.backups();
        let verified = backups.iter().map(|backup| backup.name).collect();
        let PruneStep::Remove(plan) =
            policy(last, changes).prune(backups, &verified, &self.listing)
        else {
            panic!("all backups are verified");
        };
        (removed(&plan), plan.changes.iter().map(|file| file.id).collect())
    }
}

fn policy(last: u32, changes: Option<u64>) -> RetentionPolicy {
    RetentionPolicy {
        last,
        changes: changes.map(Duration::from_secs),
        ..RetentionPolicy::default()
    }
}

fn removed(plan: &PrunePlan) -> Vec<i64> {
    plan.removed().map(|backup| backup.name.time.as_second()).collect()
}

const THREE_SNAPSHOTS: [&str; 6] = [
    "1<0 100 2..2 +",
    "2<1 110 2..4",
    "3<2 200 4..5 +",
    "4<3 210 5..6",
    "5<4 300 6..7 +",
    "6<5 310 7..8",
];

/// The location after the store has begun to refuse its first backup with this code.
fn refusing_the_first(files: &[&str], code: &str) -> Stored {
    let mut location = stored(files);
    let mut backups = location.catalog.backups().to_vec();
    let error = Error::new(Kind::Refused, "cannot read").cause(Stage::ServerRefusal, None, code);
    backups[0] = Backup {
        name: backups[0].name,
        problem: Some(error.reason()),
        failure: Some(error),
        ..Backup::default()
    };
    location.catalog = Catalog::new(location.catalog.location(), backups, Files::new());
    location
}

fn at_revision(revision: i64, surplus: i64, term: u64) -> Position {
    Position {
        cluster: 1,
        revision,
        term: Some(term),
        min_surplus: Some(surplus),
        max_surplus: Some(surplus),
    }
}

/// A backup each hour, with these positions.
fn backups_at(positions: &[Position]) -> Stored {
    let backups = positions.iter().zip(1..).map(|(position, hour)| Backup {
        name: name(hour * 3600),
        has_record: true,
        revision: Some(position.revision),
        raft: Some(RaftPosition::of(position)),
        ..Backup::default()
    });
    let mut location = stored(&[]);
    location.catalog = Catalog::new(location.catalog.location(), backups.collect(), Files::new());
    location
}
