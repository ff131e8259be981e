//! Renews the counterparts that copies have, and revokes the others. This needs only the
//! destination, so the copies outlast an outage of the source.

use std::time::Duration;

use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::{counted, go_duration};
use etcdtool_client::lease::{
    PROXY_LIMIT, StreamEnd, grant_lease, list_leases, new_id, renew, renew_unchecked, revoke_lease,
    time_to_live,
};
use etcdtool_client::{Connection, Error, Result};
use futures_util::future::{join_all, try_join};
use tokio::time::{Instant, sleep};

use super::{CONCURRENT_CALLS, LeaseHandling, LeaseIds, Leases, repeatable};
use crate::retry::retry_unreachable;

/// The time between two searches for due or unused leases.
const TICK: Duration = Duration::from_millis(250);
/// The maximum time between two rounds of [`renew_listed`].
const LIST_INTERVAL: Duration = Duration::from_secs(20);
/// The time before a failed renewal is repeated.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// How long a counterpart stays without a copy, because its session often takes the next lock soon.
const GRACE: Duration = Duration::from_secs(5);
/// The TTL of the lease that tests whether the destination renews leases, in seconds.
const PROBE_TTL: i64 = 60;
/// The maximum time between that lease's renewal and the request that must overtake the renewal.
const PROBE_DELAY: Duration = Duration::from_secs(2);

/// Keeps renewing all counterparts that the destination lists. A restarted mirror knows one only
/// after it has read its copy, which can take longer than the TTL if there are many keys.
pub(in crate::mirror) async fn renew_listed(destination: &Connection, ids: &LeaseIds) -> ! {
    loop {
        // Ignore errors, because a user may lack the permission, and the repair writes lost copies.
        let listed = list_leases(&destination.with_command_timeout()).await.unwrap_or_default();
        let own: Vec<_> =
            listed.leases.iter().map(|it| it.id).filter(|id| ids.is_own(*id)).collect();
        let mut pause = LIST_INTERVAL;
        for ids in own.chunks(CONCURRENT_CALLS) {
            let renewed = join_all(
                ids.iter().map(|id| renew_unchecked(destination, *id, StreamEnd::InBackground)),
            )
            .await;
            for lease in renewed.into_iter().flatten() {
                pause = pause.min(Duration::from_secs(lease.ttl.unsigned_abs()) / 3);
            }
        }
        sleep(pause.max(TICK)).await;
    }
}

impl Leases {
    /// Renews and revokes counterparts until `work` ends. Fails if the destination renews no lease.
    pub(in crate::mirror) async fn keep_during<T>(
        &self,
        work: impl Future<Output = Result<T>>,
    ) -> Result<T> {
        tokio::select! {
            ended = work => ended,
            Err(error) = Box::pin(self.keep_renewing()), if self.handling != LeaseHandling::Drop => Err(error),
            never = Box::pin(self.keep_revoking()) => never,
        }
    }

    /// Leaves each counterpart with its full TTL, and revokes the unused ones.
    pub(in crate::mirror) async fn finish(&self) -> Result<()> {
        if self.handling != LeaseHandling::Drop {
            let used: Vec<_> = self.table.borrow().used().map(|(id, _)| id).collect();
            for ids in used.chunks(CONCURRENT_CALLS) {
                let renew = async || self.renew(ids, StreamEnd::Awaited).await?.map_or(Ok(()), Err);
                retry_unreachable(&self.destination, self.retry_policy, renew).await?;
            }
        }
        self.revoke_unused(Duration::ZERO).await;
        Ok(())
    }

    /// Reports how many copies will expire after the mirror's end, and when the first does.
    pub(in crate::mirror) fn report_expiry(&self) {
        let Some((copies, first)) = self.table.borrow().expiry() else {
            return;
        };
        let copies = counted(copies, "copy has a lease", "copies have a lease");
        let left = Duration::from_secs(first.duration_since(Instant::now()).as_secs());
        self.destination.reporter().status(&format!(
            "{copies} and will expire unless the mirror runs again in time (next expiry in {}); --lease-ttl sets the minimum TTL",
            go_duration(left)
        ));
    }

    async fn keep_renewing(&self) -> Result<!> {
        loop {
            let due = self.table.borrow().due(Instant::now(), CONCURRENT_CALLS);
            if let Some(error) = self.renew(&due, StreamEnd::InBackground).await? {
                let message =
                    format!("renewing a lease at the destination failed: {}", error.reason());
                match error.kind() {
                    Kind::Unreachable => self.destination.reporter().detail(&message),
                    _ => self.destination.reporter().warn_once(&message),
                }
            }
            if due.len() < CONCURRENT_CALLS {
                sleep(TICK).await;
            }
        }
    }

    /// Renews the leases, and requests a repair if one has expired. Returns the error of a failed
    /// renewal, if there is one. Fails only if the destination renews no lease at all.
    async fn renew(&self, ids: &[i64], end: StreamEnd) -> Result<Option<Error>> {
        let results = join_all(ids.iter().map(|id| self.renew_one(*id, end))).await;
        let has_renewed_none = !ids.is_empty() && results.iter().all(Result::is_err);

        let mut expired = Vec::new();
        let mut failure = None;
        for (id, result) in ids.iter().zip(results) {
            match result {
                Ok(()) => {}
                Err(error) if error.kind() == Kind::NotFound => expired.push(*id),
                Err(error) => {
                    self.table.borrow_mut().renew_at(*id, Instant::now() + RETRY_DELAY);
                    failure = Some(repeatable(error));
                }
            }
        }

        // Test twice, so that no short fault between two requests can end the mirror.
        if has_renewed_none && self.ignores_renewal().await && self.ignores_renewal().await {
            return Err(Error::failed("the destination accepts writes but does not renew leases, so the copies of leased keys expire")
                .cause(Stage::ServerRefusal, self.destination.endpoint(), PROXY_LIMIT)
                .hint("connect directly to the destination's members, or make the copies permanent with --leases drop"));
        }
        if !expired.is_empty() {
            self.table.borrow_mut().remove_expired(&expired);
            self.destination.reporter().warn_always_once(
                "copies of leased keys expired before they could be renewed, and are missing until they are repaired; a longer --lease-ttl prevents that",
            );
            self.request_repair();
        }
        Ok(failure)
    }

    async fn renew_one(&self, id: i64, end: StreamEnd) -> Result<()> {
        let sent = Instant::now();
        // A proxy that cannot renew a lease responds with its remaining time, so compare that with
        // the granted TTL. `renew` looks it up if there can be such a proxy.
        let granted_ttl = self.table.borrow().ttl(id);
        let renewed = match granted_ttl {
            0 => Box::pin(renew(&self.destination, id, end)).await?,
            _ => Box::pin(renew_unchecked(&self.destination, id, end)).await?,
        };
        if renewed.ttl < granted_ttl {
            return Err(Error::new(Kind::Unreachable, "renewing the lease did not reset its TTL"));
        }
        self.table.borrow_mut().renewed(id, renewed.ttl, sent);
        Ok(())
    }

    /// Whether the destination fails to renew a new lease, although it grants it, reports on it
    /// meanwhile, and revokes it, all under one leader. An outage would stop one of those, too.
    async fn ignores_renewal(&self) -> bool {
        let destination = &self.destination;
        let Ok(id) = new_id() else {
            return false;
        };
        let Ok(granted) = grant_lease(&destination.with_command_timeout(), PROBE_TTL, id).await
        else {
            return false;
        };

        let renewal_fails = async {
            match renew_unchecked(destination, id, StreamEnd::InBackground).await {
                Ok(renewed) if renewed.ttl >= granted.ttl => Err(()),
                _ => Ok(()),
            }
        };
        let lookup_works = async {
            let half = destination.command_timeout() / 2;
            sleep(half.min(PROBE_DELAY)).await;
            time_to_live(&destination.with_fixed_timeout(half), id, false).await.map_err(drop)
        };
        let is_ignored = Box::pin(try_join(renewal_fails, lookup_works)).await.is_ok();

        let Ok(revoked) = revoke_lease(&destination.with_command_timeout(), id).await else {
            return false;
        };
        let [before, after] = [granted.header, revoked.header].map(Option::unwrap_or_default);
        is_ignored && before.raft_term == after.raft_term
    }

    async fn keep_revoking(&self) -> ! {
        loop {
            sleep(TICK).await;
            self.revoke_unused(GRACE).await;
        }
    }

    /// Gives up at a failure, because a lease that is not renewed ends by itself.
    async fn revoke_unused(&self, grace: Duration) {
        let unused = self.table.borrow().unused(grace, Instant::now());
        for ids in unused.chunks(CONCURRENT_CALLS) {
            let results = join_all(ids.iter().map(|id| self.revoke(*id, grace))).await;
            if results.iter().all(Result::is_err) {
                return;
            }
        }
    }

    async fn revoke(&self, id: i64, grace: Duration) -> Result<()> {
        // Look for keys first, because a revocation would also delete those that this run has not
        // seen, such as the copies of a mirror that has taken over.
        let lease = time_to_live(&self.destination.with_command_timeout(), id, true).await;
        let is_unused = self.table.borrow_mut().remove_unused(id, grace, Instant::now());
        let lease = lease?;
        if !is_unused || lease.ttl < 0 || !lease.keys.is_empty() {
            return Ok(());
        }

        let revoked = revoke_lease(&self.destination.with_command_timeout(), id).await;
        // A new copy can have got the lease meanwhile, and only a renewal shows whether it is lost.
        self.table.borrow_mut().renew_at(id, Instant::now());
        revoked.map(drop)
    }
}
