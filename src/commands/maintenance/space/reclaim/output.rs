//! The output of `space reclaim`: the plan, and its result.

use std::io;

use etcd_client::proto::PbStatusResponse;
use etcdtool_client::base::printable;
use etcdtool_cluster::defragmentation::DefragTarget;
use etcdtool_cluster::quota::Quota;
use etcdtool_keys::space::KeySpace;
use etcdtool_keys::space::prefixes::Prefix;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::space::output::{KeySpaceView, percent, quota_used};
use crate::output::{Output, Table, Text, View, readable_size, table};

#[derive(Debug)]
pub struct SpaceReclaimOutput {
    pub is_dry_run: bool,
    /// `None` if there is nothing to compact.
    pub revision: Option<i64>,
    /// `None` if the keys were not read.
    pub keys: Option<KeySpace>,
    /// In the order of their defragmentation.
    pub members: Vec<ReclaimedMember>,
    /// The names of the members whose NOSPACE alarm was disarmed.
    pub disarmed: Vec<String>,
}

#[derive(Debug)]
pub struct ReclaimedMember {
    /// The member, with its status before the defragmentation.
    pub target: DefragTarget,
    pub quota: Quota,
    /// Its status after the defragmentation.
    pub after: Option<PbStatusResponse>,
}

/// The output of `space reclaim`.
#[derive(Serialize, JsonSchema)]
pub struct SpaceReclaimDocument<'a> {
    /// Whether this was a dry run, which changes nothing.
    dry_run: bool,
    /// Oldest revision that is kept; null if there is nothing to compact.
    compact_revision: Option<i64>,
    /// The keys before; null if they were not read.
    keys: Option<KeySpaceView<'a>>,
    /// The members in the order of their defragmentation.
    members: Vec<ReclaimedMemberView<'a>>,
    /// Names of the members whose NOSPACE alarm was disarmed.
    disarmed: &'a [String],
}

/// The database of a member.
#[derive(Serialize, JsonSchema)]
struct ReclaimedMemberView<'a> {
    /// Member name, or the endpoint if the name is not known.
    name: &'a str,
    /// Endpoint of the member.
    endpoint: &'a str,
    /// Size of the database before, in bytes.
    db_size_before: i64,
    /// Size of the database after, in bytes; null if the member was not defragmented.
    db_size_after: Option<i64>,
    /// Size in percent of the quota, after the defragmentation if there was one; null without a
    /// quota.
    quota_used_percent: Option<f64>,
}

impl ReclaimedMember {
    /// The present size of the database.
    pub fn size(&self) -> i64 {
        self.after.as_ref().unwrap_or(&self.target.status).db_size
    }
}

impl SpaceReclaimOutput {
    /// Describes the planned steps, one per line.
    pub fn plan(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if let Some(most) = self.keys.as_ref().and_then(written_most) {
            let written = readable_size(most.sizes.written);
            let scope = match most.name.as_slice() {
                b"" => "in keys without /".to_owned(),
                name => format!("under the prefix '{}'", printable(name)),
            };
            lines.push(format!("most written since the last compaction: {written} {scope}"));
        }
        lines.push(match self.revision {
            Some(revision) => format!("compact: drop the history before revision {revision}"),
            None => "compact: there is nothing to drop".to_owned(),
        });
        lines.extend(self.members.iter().map(|member| {
            let used = quota_used(member.quota, size(member.size()));
            format!(
                "defragment {}: {}, {used}",
                member.target.label(),
                readable_size(size(member.size()))
            )
        }));
        if let Some(keys) = &self.keys {
            let bytes = readable_size(keys.total.bytes);
            lines.push(format!(
                "expected size of each database: at least {bytes}, the size of the keys"
            ));
        }
        lines
    }
}

/// The prefix with the most written bytes, or the longest prefix below it that has more than half
/// of those bytes.
fn written_most(keys: &KeySpace) -> Option<&Prefix> {
    let written = |prefix: &&Prefix| prefix.sizes.written;
    let most = keys.prefixes.iter().max_by_key(written)?;
    let longer = keys.prefixes.iter().filter(|prefix| {
        prefix.name.starts_with(&most.name) && written(prefix) > written(&most) / 2
    });
    let found = if most.name.is_empty() {
        Some(most)
    } else {
        longer.max_by_key(|prefix| prefix.name.len())
    };
    found.filter(|prefix| prefix.sizes.written > 0)
}

impl View for SpaceReclaimOutput {
    fn view(&self) -> SpaceReclaimDocument<'_> {
        let members = self.members.iter().map(|member| ReclaimedMemberView {
            name: member.target.label(),
            endpoint: member.target.endpoint.as_str(),
            db_size_before: member.target.status.db_size,
            db_size_after: member.after.as_ref().map(|after| after.db_size),
            quota_used_percent: percent(member.quota, size(member.size())),
        });
        SpaceReclaimDocument {
            dry_run: self.is_dry_run,
            compact_revision: self.revision,
            keys: self.keys.as_ref().map(KeySpaceView::from),
            members: members.collect(),
            disarmed: &self.disarmed,
        }
    }
}

impl Output for SpaceReclaimOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if self.is_dry_run {
            return self.plan().iter().try_for_each(|line| out.sentence(line));
        }
        for member in &self.members {
            let before = readable_size(size(member.target.status.db_size));
            let after = readable_size(size(member.size()));
            let name = member.target.label();
            let used = quota_used(member.quota, size(member.size()));
            out.sentence(&format!("{name}: {before} -> {after}, {used}"))?;
        }
        match self.disarmed.as_slice() {
            [] => Ok(()),
            names => out.sentence(&format!("disarmed NOSPACE: {}", names.join(", "))),
        }
    }

    fn table(&self) -> Table {
        table!(&self.members, |member| {
            "NAME" => member.target.label(),
            "BEFORE" => readable_size(size(member.target.status.db_size)),
            "AFTER" => member.after.as_ref().map_or_else(String::new, |after| readable_size(size(after.db_size))),
            "QUOTA" => quota_used(member.quota, size(member.size())),
        }).of_members()
    }
}

fn size(bytes: i64) -> u64 {
    u64::try_from(bytes).unwrap_or(0)
}
