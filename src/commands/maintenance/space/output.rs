//! The output of `space`.

use std::io::{self, Write};

use etcd_client::proto::PbStatusResponse;
use etcdtool_client::base::printable;
use etcdtool_client::{Endpoint, Error};
use etcdtool_cluster::alarms::Alarm;
use etcdtool_cluster::quota::Quota;
use etcdtool_keys::space::KeySpace;
use etcdtool_keys::space::prefixes::Prefix;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::key_value::Key;
use crate::output::{Cell, Id, Output, Table, Text, Tone, View, prefixes, readable_size, table};

pub use super::reclaim::output::{ReclaimedMember, SpaceReclaimDocument, SpaceReclaimOutput};

#[derive(Debug)]
pub struct SpaceOutput {
    pub databases: Vec<Database>,
    /// Alarms of members that are no longer in the cluster. These alarms still block writes.
    pub stray_alarms: Vec<Alarm>,
    /// `None` if the keys were not read.
    pub keys: Option<KeySpace>,
}

/// The database of a member, or a file.
#[derive(Debug)]
pub struct Database {
    /// The name of the member, or the path of the file.
    pub name: String,
    pub endpoint: Option<Endpoint>,
    pub sizes: Result<Sizes, Error>,
}

#[derive(Clone, Debug)]
pub struct Sizes {
    pub size: u64,
    pub in_use: u64,
    /// `None` for a file.
    pub quota: Option<Quota>,
    pub alarms: Vec<String>,
}

/// The output of `space`.
#[derive(Serialize, JsonSchema)]
pub struct SpaceDocument<'a> {
    /// The databases of the members, or the file.
    databases: Vec<DatabaseView<'a>>,
    /// Alarms of members that are not in the cluster: removed members, or members from a restored
    /// backup.
    stray_alarms: Vec<StrayAlarmView<'a>>,
    /// The keys; null unless they were read.
    keys: Option<KeySpaceView<'a>>,
}

/// An alarm whose member is not in the cluster.
#[derive(Serialize, JsonSchema)]
struct StrayAlarmView<'a> {
    /// Member ID in hex.
    member_id: Id,
    /// `NOSPACE` or `CORRUPT`.
    alarm: &'a str,
}

/// The database of a member, or a file.
#[derive(Serialize, JsonSchema)]
struct DatabaseView<'a> {
    /// Member name, or path of the file.
    name: &'a str,
    /// Endpoint of the member; null for a file.
    endpoint: Option<&'a str>,
    /// Why the sizes are not known; null if they are.
    error: Option<String>,
    /// The sizes; null after an error.
    sizes: Option<SizesView<'a>>,
}

/// The size of a database.
#[derive(Serialize, JsonSchema)]
struct SizesView<'a> {
    /// Size of the database, in bytes.
    size: u64,
    /// Size of the part in use, in bytes.
    in_use: u64,
    /// Size of the free pages, in bytes: a defragmentation returns them to the disk.
    free: u64,
    /// Maximum size of the database, in bytes; null for a file, without a limit, and if it is
    /// unknown.
    quota: Option<u64>,
    /// Whether the quota is unknown, because the member does not report it.
    quota_is_assumed: bool,
    /// Size in percent of the quota; null without a quota.
    quota_used_percent: Option<f64>,
    /// Alarms of the member: `NOSPACE`, `CORRUPT`.
    alarms: &'a [String],
}

/// The keys of the database.
#[derive(Serialize, JsonSchema)]
pub(super) struct KeySpaceView<'a> {
    /// Revision of the keys.
    revision: i64,
    /// Oldest readable revision, which is the last compaction's revision.
    oldest_revision: i64,
    /// Number of keys.
    keys: u64,
    /// Size of keys and values, in bytes.
    bytes: u64,
    /// Size of all keys and values that were written since the oldest revision, in bytes.
    written_bytes: u64,
    /// Size of old keys and values, in bytes. Null for a cluster; there it is roughly the size in
    /// use minus `bytes`.
    old_bytes: Option<u64>,
    /// The directories with the most bytes, up to the second `/`, each with all keys below it.
    prefixes: Vec<PrefixView<'a>>,
}

/// The keys with a common prefix, which is text in `key` if it is UTF-8, else base64 in
/// `key_base64`.
#[derive(Serialize, JsonSchema)]
struct PrefixView<'a> {
    #[serde(flatten)]
    prefix: Key<'a>,
    /// Number of keys.
    keys: u64,
    /// Size of keys and values, in bytes.
    bytes: u64,
    /// Size of all keys and values that were written since the oldest revision, in bytes.
    written_bytes: u64,
}

impl<'a> From<&'a KeySpace> for KeySpaceView<'a> {
    fn from(space: &'a KeySpace) -> Self {
        let prefixes = space.prefixes.iter().map(|Prefix { name, sizes }| PrefixView {
            prefix: name.into(),
            keys: sizes.keys,
            bytes: sizes.bytes,
            written_bytes: sizes.written,
        });
        Self {
            revision: space.revision,
            oldest_revision: space.since,
            keys: space.total.keys,
            bytes: space.total.bytes,
            written_bytes: space.total.written,
            old_bytes: space.old_bytes,
            prefixes: prefixes.collect(),
        }
    }
}

impl Sizes {
    pub fn of_member(status: &PbStatusResponse, quota: Quota, alarms: Vec<String>) -> Self {
        let size = |bytes: i64| u64::try_from(bytes).unwrap_or(0);
        Self {
            size: size(status.db_size),
            in_use: size(status.db_size_in_use),
            quota: Some(quota),
            alarms,
        }
    }

    fn free(&self) -> u64 {
        self.size.saturating_sub(self.in_use)
    }

    fn view(&self) -> SizesView<'_> {
        SizesView {
            size: self.size,
            in_use: self.in_use,
            free: self.free(),
            quota: match self.quota {
                Some(Quota::Bytes(bytes)) => Some(bytes),
                _ => None,
            },
            quota_is_assumed: self.quota == Some(Quota::Unknown),
            quota_used_percent: self.quota.and_then(|quota| percent(quota, self.size)),
            alarms: &self.alarms,
        }
    }
}

/// The percentage of the quota that is used, rounded to one decimal; `None` without a known quota.
pub(crate) fn percent(quota: Quota, size: u64) -> Option<f64> {
    let used = quota.used(size)?;
    Some((used * 1000.0).round() / 10.0)
}

/// The quota in words, such as `12.5% of 2.1 GB`.
pub(super) fn quota_used(quota: Quota, size: u64) -> String {
    match quota {
        Quota::Unknown => "unknown quota".to_owned(),
        Quota::Unlimited => "unlimited".to_owned(),
        Quota::Bytes(bytes) => {
            let percent = percent(quota, size).unwrap_or_default();
            format!("{percent}% of {}", readable_size(bytes))
        }
    }
}

impl SpaceOutput {
    /// Describes the size of old revisions. For a cluster, it is estimated as the size in use minus
    /// the current keys.
    fn old_revisions(&self) -> Option<String> {
        let keys = self.keys.as_ref()?;
        if let Some(exact) = keys.old_bytes {
            return Some(format!("Old revisions use {}", readable_size(exact)));
        }
        if keys.revision == keys.since {
            return Some("There are no old revisions".to_owned());
        }
        let sizes = self.databases.iter().filter_map(|it| it.sizes.as_ref().ok());
        let in_use = sizes.map(|sizes| sizes.in_use).max()?;
        let estimate = in_use.saturating_sub(keys.total.bytes);
        let estimate = readable_size(estimate);
        Some(format!("Old revisions and etcd's own data use about {estimate}"))
    }
}

impl View for SpaceOutput {
    fn view(&self) -> SpaceDocument<'_> {
        let databases = self.databases.iter().map(|database| DatabaseView {
            name: &database.name,
            endpoint: database.endpoint.as_ref().map(Endpoint::as_str),
            error: database.sizes.as_ref().err().map(Error::reason),
            sizes: database.sizes.as_ref().ok().map(Sizes::view),
        });
        let stray_alarms = self
            .stray_alarms
            .iter()
            .map(|alarm| StrayAlarmView { member_id: alarm.member, alarm: alarm.kind.name() });
        SpaceDocument {
            databases: databases.collect(),
            stray_alarms: stray_alarms.collect(),
            keys: self.keys.as_ref().map(KeySpaceView::from),
        }
    }
}

impl Output for SpaceOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.table(self.table())?;
        let (Some(keys), Some(old)) = (&self.keys, self.old_revisions()) else {
            return Ok(());
        };
        writeln!(out)?;
        prefixes::write_table(out, &keys.prefixes, &keys.total, true)?;
        writeln!(out)?;
        out.sentence(&format!("{old}. WRITTEN is since revision {}.", keys.since))
    }

    fn table(&self) -> Table {
        let sizes = |database: &Database, size: fn(&Sizes) -> u64| {
            let sizes = database.sizes.as_ref().ok();
            sizes.map_or_else(String::new, |sizes| readable_size(size(sizes)))
        };
        let quota = |database: &Database| {
            let sizes = database.sizes.as_ref().ok()?;
            Some(quota_used(sizes.quota?, sizes.size))
        };

        let mut table = table!(&self.databases, |database| {
            "NAME" => printable(database.name.as_bytes()),
            "ENDPOINT" => database.endpoint.as_ref().map_or_else(|| "".into(), Cell::endpoint),
            "SIZE" => match &database.sizes {
                Ok(sizes) => readable_size(sizes.size).into(),
                Err(error) => Cell::failed("unknown", error.reason()),
            },
            "IN USE" => sizes(database, |sizes| sizes.in_use),
            "FREE" => sizes(database, Sizes::free),
            "QUOTA" => quota(database).unwrap_or_default(),
            "ALARMS" => match &database.sizes {
                Ok(sizes) => Cell::new(sizes.alarms.join("\n"), Tone::Bad),
                Err(_) => "".into(),
            },
        });

        for Alarm { member, kind } in &self.stray_alarms {
            let name = kind.name();
            let row = [format!("{member} (not a member)")]
                .into_iter()
                .chain(std::iter::repeat_n(String::new(), 5));
            let alarm = Cell::new(name, Tone::Bad);
            table.row(row.map(Cell::from).chain([alarm]));
        }

        table.of_members().optional("ENDPOINT").expendable(["ENDPOINT", "FREE"])
    }
}
