//! `put --dry-run`: the change of the key's value and of its lease.

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::printable;
use etcdtool_client::kv::PutRequest;
use etcdtool_client::{Error, Result, headline};
use etcdtool_keys::KeyChange;
use etcdtool_keys::kubernetes::BrokenObjects;
use etcdtool_keys::write::expiry::LeaseChanges;

use super::PutArgs;
use crate::commands::kv::shared::condition::{self, run_if};
use crate::commands::kv::shared::{expiry, kubernetes};
use crate::output::diff::DiffOutput;
use crate::settings::context::Context;

/// The change that the request would make. Fails as the write would if a condition does not hold.
/// `ttl` is the TTL of a new lease, in seconds.
pub(super) async fn run(
    args: &PutArgs,
    request: PutRequest,
    ttl: Option<i64>,
    cx: &Context,
) -> Result<DiffOutput> {
    let key = request.key.as_slice();
    let connection = cx.connection();
    let fence = &args.conditions.fence;
    let conditions = args.conditions();
    if !conditions.is_empty() || fence.is_given() {
        let checked = run_if(&connection, fence, key, &conditions, None).await?;
        if let Err(present) = checked.result {
            return Err(condition::not_met(key, present.as_ref(), "written"));
        }
    }

    let old = connection.kv().await?.get(key, None).await?.0.kvs.pop();
    if old.is_none() && (request.ignore_value || request.ignore_lease) {
        let message = format!("no such key: '{}'", printable(key));
        let error = Error::new(Kind::NotFound, message).with_reason(Reason::KeyNotFound);
        return Err(error.with_headline(headline::no_key(key)));
    }

    if let Some(old) = &old
        && !request.ignore_value
    {
        let mut broken = BrokenObjects::default();
        broken.check(key, &old.value, &request.value);
        kubernetes::refuse(&broken, args.force, cx)?;
    }
    if !request.ignore_lease {
        report_lease(&request, ttl, old.as_ref(), cx).await;
    }
    cx.reporter().status("dry run: nothing was written");

    let mut new = old.clone().unwrap_or_default();
    new.key = request.key;
    if !request.ignore_value {
        new.value = request.value;
    }
    if !request.ignore_lease {
        new.lease = request.lease;
    }
    Ok(DiffOutput {
        difference: KeyChange { current: old, wanted: Some(new) }.into(),
        with_values: args.values || args.prev_kv,
        is_lease_new: ttl.is_some(),
    })
}

async fn report_lease(
    request: &PutRequest,
    ttl: Option<i64>,
    old: Option<&PbKeyValue>,
    cx: &Context,
) {
    let lease = request.lease;
    if lease != 0 && expiry::warn_of_missing([lease].into(), "the put would fail", cx).await {
        return;
    }
    if let Some(ttl) = ttl {
        cx.reporter().status(&format!("would grant a new lease that expires after {ttl} s"));
    }

    let mut changes = LeaseChanges::default();
    changes.add(&request.key, old.map(|old| old.lease), lease != 0 || ttl.is_some());
    expiry::report(&changes, cx);
}
