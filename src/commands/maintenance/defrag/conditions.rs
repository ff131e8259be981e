//! `--if-free` and `--if-size`, which skip the members that need no defragmentation.

use clap::Args;
use etcdtool_client::base::golang::humanize;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::defragmentation::{DefragTarget, MinSpace};
use etcdtool_cluster::quota::{Quota, Quotas};
use futures_util::future::join_all;

use super::space;
use crate::settings::context::Context;

#[derive(Args, Clone, Copy, Debug)]
pub(super) struct Conditions {
    /// Only members that can free at least FREE, such as 20% or 1GB
    #[arg(long, value_name = "FREE")]
    if_free: Option<MinSpace>,
    /// Only databases of at least SIZE, such as 100MB, or 80% of the quota
    ///
    /// With --if-free, a member must meet both conditions.
    #[arg(long, value_name = "SIZE")]
    if_size: Option<MinSpace>,
}

impl Conditions {
    /// A database consists of pages of at least 4 KiB, so the user probably forgot the unit of a
    /// smaller size.
    pub(super) fn warn_of_missing_unit(self, cx: &Context) {
        for (flag, threshold, effect) in [
            ("--if-free", self.if_free, "nearly every member can free"),
            ("--if-size", self.if_size, "every database exceeds"),
        ] {
            if let Some(MinSpace::Bytes(bytes @ ..4096.0)) = threshold
                && bytes > 0.0
            {
                cx.reporter().warn(&format!(
                    "{flag} {bytes} means {bytes} bytes, which {effect}: add a unit, such as 20% or 500MB"
                ));
            }
        }
    }

    /// Returns the members that meet the conditions, and reports the others.
    pub(super) async fn select(
        self,
        mut members: Vec<DefragTarget>,
        cx: &Context,
    ) -> Result<Vec<DefragTarget>> {
        if let Some(limit) = self.if_size {
            members = if_size(members, limit, cx).await?;
        }
        if let Some(limit) = self.if_free {
            let checks = members.into_iter().map(|member| if_free(member, limit, cx));
            members = join_all(checks).await.into_iter().flatten().collect();
        }
        Ok(members)
    }
}

/// Returns the members whose database is large enough.
async fn if_size(
    members: Vec<DefragTarget>,
    limit: MinSpace,
    cx: &Context,
) -> Result<Vec<DefragTarget>> {
    let mut quotas = None;
    if matches!(limit, MinSpace::Percent(_)) {
        let statuses = members.iter().map(|member| (&member.endpoint, &member.status));
        quotas = Some(Quotas::read(statuses, &[], cx.connector()).await);
    }

    let mut large = Vec::new();
    for member in members {
        let name = member.label();
        let quota = quotas.as_ref().map_or(Quota::Unknown, |quotas| quotas.of(&member.status));
        let Some(min_size) = limit.size(quota) else {
            let state = if quota == Quota::Unlimited { "unlimited" } else { "unknown" };
            let message = format!(
                "--if-size cannot use a percentage, because the quota of {name} is {state}: no member was defragmented"
            );
            return Err(Error::failed(message).hint("give a size instead, such as --if-size 1GB"));
        };
        if member.status.db_size as f64 >= min_size {
            large.push(member);
        } else {
            let size = humanize::bytes(member.status.db_size);
            let min_size = humanize::bytes(min_size as i64);
            cx.reporter().status(&format!("skipping {name}: {size} is less than {min_size}"));
        }
    }
    Ok(large)
}

/// Returns the member unless it has too little free space, even once its size has settled.
async fn if_free(mut member: DefragTarget, limit: MinSpace, cx: &Context) -> Option<DefragTarget> {
    // After an error, decide by the status that the member has just returned.
    if !limit.is_free(&member.status)
        && let Ok(settled) = member.settled_status(cx.connector()).await
    {
        member.status = settled;
    }
    if limit.is_free(&member.status) {
        return Some(member);
    }

    let name = member.label();
    let space = space(&member.status);
    cx.reporter()
        .status(&format!("skipping {name}: {space}; a recent compaction may not be counted yet"));
    None
}
