//! Checks that all members check permissions inside nested transactions.

use std::collections::HashSet;

use etcd_client::proto::PbStatusResponse;
use futures_util::future::join_all;

use crate::base::error::Kind;
use crate::cluster::{self, Listing, has_fix, version_numbers};
use crate::{Connection, Result, maintenance};

/// Patches with the fix of CVE-2026-33343. Before them, every user can read and write all keys in
/// nested transactions. Older minor versions have no fix.
const FIXED_IN: [[u32; 3]; 3] = [[3, 4, 42], [3, 5, 28], [3, 6, 9]];

impl Connection {
    /// Whether nested transactions are safe: there is no user, or all members check permissions.
    pub async fn may_nest(&self) -> bool {
        if !self.has_identity() {
            return true;
        }
        let ask = async || match Box::pin(self.all_check_nested()).await {
            // Treat errors as "unsafe", but do not cache that for an unreachable member, so that it
            // is queried again next time.
            Err(error) if error.kind() != Kind::Unreachable => Ok(false),
            answer => answer,
        };
        let checks = self.shared.checks_nested.get_or_try_init(ask).await;
        checks.is_ok_and(|checks| *checks)
    }

    /// All members must have the fix, since each one checks a transaction by itself when it applies
    /// it.
    async fn all_check_nested(&self) -> Result<bool> {
        let first = maintenance::status(&self.with_command_timeout()).await?;
        if !is_fixed(&first.version) {
            return Ok(false);
        }
        // No member is older than the storage version, so above 3.6 all members have the fix.
        if let [major, minor, ..] = version_numbers(&first.storage_version)[..]
            && (major, minor) > (3, 6)
        {
            return Ok(true);
        }
        let members = cluster::list_members(&self.with_command_timeout(), Listing::Linearizable)
            .await?
            .members;
        let mut unknown: HashSet<_> = members.iter().map(|member| member.id).collect();
        let settings = &self.shared.settings;
        let endpoints = settings.endpoint_map.with_advertised(&self.shared.endpoints, &members);
        let statuses = endpoints.into_iter().map(async |endpoint| {
            let member =
                self.with_endpoints(vec![endpoint], None).with_capped_timeout(self.dial_timeout());
            maintenance::status(&member).await
        });
        let others = join_all(statuses).await.into_iter().flatten();
        for status in others.chain([first]) {
            unknown.remove(&member_id(&status));
            if !is_fixed(&status.version) {
                return Ok(false);
            }
        }
        Ok(unknown.is_empty())
    }
}

fn member_id(status: &PbStatusResponse) -> u64 {
    status.header.as_ref().map_or(0, |header| header.member_id)
}

fn is_fixed(version: &str) -> bool {
    has_fix(version, &FIXED_IN)
}

#[cfg(test)]
mod tests {
    use super::is_fixed;

    #[test]
    fn versions_with_the_fix_are_recognized() {
        for version in ["3.4.42", "3.5.28", "3.6.9", "3.6.16", "3.7.0-rc.1", "4.0.0"] {
            assert!(is_fixed(version), "{version}");
        }
        for version in ["3.3.99", "3.4.41", "3.5.1", "3.6.8", "3.6", "", "v3.7.3", "x.y.z"] {
            assert!(!is_fixed(version), "{version}");
        }
    }
}
