//! `kube check --wait`: waits until the control plane works again after a restore.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Progress, counted, some_of};
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::watch::{DELETE, RetryPolicy, WatchRequest, Watcher};
use etcdtool_client::{Deadline, Error, Result, refusal};
use etcdtool_keys::{Scan, ScanOptions};
use etcdtool_kubernetes::ObjectReader;

use crate::output::go_duration;
use crate::settings::context::Context;

/// The leases of programs and of nodes: `kube-system/NAME` and `kube-node-lease/NODE`.
const PREFIX: &str = "/leases/kube-";
const PROGRAMS: &[&str] = &["kube-controller-manager", "kube-scheduler"];
/// The maximum number of leases that a message lists.
const MAX_LISTED: usize = 5;

/// Retries without a limit of its own, so that only the `--wait` timeout ends the wait.
const RETRY_POLICY: RetryPolicy = RetryPolicy::Native { give_up_after: None };

/// The holder of a lease.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Holder {
    Program(String),
    Node(String),
}

impl Holder {
    /// The holder of the lease with this key below [`PREFIX`]. Returns `None` for other leases,
    /// which are not renewed continuously.
    fn of(key: &[u8]) -> Option<Self> {
        let (namespace, name) = str::from_utf8(key).ok()?.split_once('/')?;
        match namespace {
            "system" if PROGRAMS.contains(&name) => Some(Self::Program(name.to_owned())),
            "node-lease" => Some(Self::Node(name.to_owned())),
            _ => None,
        }
    }

    fn is_node(&self) -> bool {
        matches!(self, Self::Node(_))
    }
}

impl std::fmt::Display for Holder {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Program(name) => f.write_str(name),
            Self::Node(name) => write!(f, "node {name}"),
        }
    }
}

/// The leases that have not been renewed since the start of the command.
struct Waiting<'a> {
    prefix: String,
    /// The revision of the first read.
    start: i64,
    holders: BTreeSet<Holder>,
    nodes: usize,
    live: Progress,
    cx: &'a Context,
}

/// Waits until every lease that existed at the start has been renewed.
pub(super) async fn wait(
    reader: &ObjectReader,
    timeout: Option<Duration>,
    cx: &Context,
) -> Result<()> {
    let limit = timeout.map_or_else(Deadline::never, Deadline::in_real_time);
    let prefix = reader.full_key(PREFIX);
    let (mut revision, leases) = read(&prefix, None, cx).await?;
    let mut holders = BTreeSet::new();
    holders.extend(leases.into_keys());
    if holders.is_empty() {
        let message = format!("there are no control plane leases under {}", reader.prefix());
        return Err(
            Error::new(Kind::NotFound, message).hint("use --etcd-prefix to select another prefix")
        );
    }

    let mut waiting = Waiting {
        prefix,
        start: revision,
        nodes: holders.iter().filter(|it| it.is_node()).count(),
        holders,
        live: cx.reporter().live(),
        cx,
    };

    let leases = counted(waiting.holders.len() as u64, "lease", "leases");
    cx.reporter().status(&format!("waiting for the control plane to renew {leases}"));
    while !waiting.holders.is_empty() {
        match limit.limit(waiting.follow(revision)).await {
            Some(followed) => revision = followed?,
            None => return Err(waiting.timed_out(&limit)),
        }
    }
    Ok(())
}

/// The current revision, and the holders of the leases with the revisions of the last renewals.
async fn read(
    prefix: &str,
    retry_policy: Option<RetryPolicy>,
    cx: &Context,
) -> Result<(i64, HashMap<Holder, i64>)> {
    let request = GetRequest { keys_only: true, ..GetRequest::of(KeyRange::prefix(prefix)) };
    let options = ScanOptions { retry_policy, ..ScanOptions::new(cx.command_timeout()) };
    let mut scan = Scan::start(cx.endless_connection(), request, options).await?;
    let mut leases = HashMap::new();
    while let Some(chunk) = scan.next().await? {
        for pair in chunk.pairs() {
            let pair = pair?;
            if let Some(key) = pair.key.strip_prefix(prefix.as_bytes())
                && let Some(holder) = Holder::of(key)
            {
                leases.insert(holder, pair.mod_revision);
            }
        }
    }
    Ok((scan.header().revision, leases))
}

impl Waiting<'_> {
    /// Watches the leases after `revision` until all are renewed or a compaction interrupts the
    /// watch. Returns the revision to resume after.
    async fn follow(&mut self, revision: i64) -> Result<i64> {
        let reporter = self.cx.reporter().clone();
        let mut watcher = Watcher::new(self.cx.endless_connection(), reporter, RETRY_POLICY);
        watcher.add(WatchRequest {
            range: KeyRange::prefix(self.prefix.as_str()),
            revision: revision + 1,
            prev_kv: false,
            progress_notify: false,
            only: None,
        });

        while !self.holders.is_empty() {
            self.show();
            let response = watcher.next().await?.response;
            if response.compact_revision > 0 {
                let (revision, leases) = read(&self.prefix, Some(RETRY_POLICY), self.cx).await?;
                for holder in self.holders.clone() {
                    self.update(&holder, leases.get(&holder).copied());
                }
                return Ok(revision);
            }
            if response.canceled {
                let reason = &response.cancel_reason;
                return Err(refusal(
                    "waiting for lease renewals failed",
                    watcher.endpoint(),
                    reason,
                ));
            }

            for event in response.events {
                let is_deleted = event.r#type == DELETE;
                let Some(lease) = event.kv else { continue };
                let key = lease.key.strip_prefix(self.prefix.as_bytes());
                if let Some(holder) = key.and_then(Holder::of) {
                    self.update(&holder, (!is_deleted).then_some(lease.mod_revision));
                }
            }
        }
        Ok(revision)
    }

    /// Records a lease's new revision, or its deletion (`None`). A deleted node lease counts as
    /// done, because Kubernetes deletes the leases of removed nodes.
    fn update(&mut self, holder: &Holder, revision: Option<i64>) {
        let is_over = revision.map_or(holder.is_node(), |revision| revision > self.start);
        if !is_over || !self.holders.remove(holder) {
            return;
        }
        let renewed = match holder {
            Holder::Program(name) => name.clone(),
            Holder::Node(_) if self.holders.iter().any(Holder::is_node) => return,
            Holder::Node(_) => counted(self.nodes as u64, "node", "nodes"),
        };
        self.cx.reporter().status(&format!("renewed: {renewed}"));
    }

    fn show(&self) {
        self.live.say(format!("waiting for {}", self.listed()));
    }

    fn listed(&self) -> String {
        some_of(self.holders.iter().take(MAX_LISTED), self.holders.len())
    }

    fn timed_out(&self, limit: &Deadline) -> Error {
        let after = go_duration(limit.allowed());
        let holders = self.listed();
        let message = format!("timed out after {after}: no lease renewal from {holders}");
        let hint = "check that they are running and can reach the API server; `kubectl delete node` removes a node that is gone";
        Error::new(Kind::ConditionNotMet, message).hint(hint)
    }
}
