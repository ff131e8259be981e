//! The effect of planned writes on the expiry of keys, for previews and prompts.

use std::collections::HashSet;

use etcdtool_client::{Connection, Error, Result, lease};
use futures_util::{StreamExt, TryStreamExt, stream};

use crate::CountedKeys;

/// The number of leases that are looked up at once.
const CONCURRENT_LOOKUPS: usize = 16;

/// Why keys are left out that would join a live lease under another name.
pub const RENAMED_WITH_LEASE: &str = "with a live lease: with authentication, the copy could stop the lease's owner from renewing it";
/// The hint after etcd has denied a put with a lease.
pub const DENIED_LEASE_HINT: &str =
    "to skip all keys with a lease, use --skip-leased and remove --leases";

/// The keys that would begin or cease to expire.
#[derive(Clone, Debug, Default)]
pub struct LeaseChanges {
    /// New keys with a lease.
    pub created: CountedKeys,
    /// Existing keys that have no lease, and get one.
    pub attached: CountedKeys,
    /// Keys that lose their lease.
    pub removed: CountedKeys,
}

impl LeaseChanges {
    /// Counts a put. `current` is the key's lease: 0 without one, and `None` for a new key.
    pub fn add(&mut self, key: &[u8], current: Option<i64>, will_expire: bool) {
        match (current, will_expire) {
            (None, true) => self.created.add(key),
            (Some(0), true) => self.attached.add(key),
            (None | Some(0), false) | (Some(_), true) => {}
            (Some(_), false) => self.removed.add(key),
        }
    }
}

/// Returns the leases that have expired, were revoked, or never existed.
pub async fn missing_leases(leases: HashSet<i64>, cluster: &Connection) -> Result<HashSet<i64>> {
    let lookups = stream::iter(leases).map(async |lease| {
        let found = lease::time_to_live(&cluster.with_command_timeout(), lease, false).await?;
        Ok::<_, Error>((found.ttl < 0).then_some(lease))
    });
    let missing: Vec<_> = lookups.buffer_unordered(CONCURRENT_LOOKUPS).try_collect().await?;
    Ok(missing.into_iter().flatten().collect())
}
