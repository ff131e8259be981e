//! Protects Kubernetes objects, because one unreadable object keeps the API server from listing any
//! object of that kind.

use etcdtool_client::base::{Refusal, counted, printable};
use etcdtool_client::kv::PutRequest;
use etcdtool_client::{Connection, Result};
use etcdtool_keys::ScanOptions;
use etcdtool_keys::kubernetes::BrokenObjects;

use crate::settings::context::Context;

/// Refuses to replace objects by other data. With `--force` or under the name etcdctl, only warns.
pub(crate) fn refuse(broken: &BrokenObjects, is_forced: bool, cx: &Context) -> Result<()> {
    if broken.count() == 0 {
        return Ok(());
    }
    let objects = counted(broken.count(), "Kubernetes object", "Kubernetes objects");
    let first = printable(broken.first_key());
    let danger = format!(
        "this replaces {objects} with other data (first '{first}'), so `kubectl get` would fail for all objects of the same kind"
    );
    let remedy = "change objects with kubectl, or write to another key";
    let only_warns = is_forced || cx.settings().mode.is_drop_in();
    Refusal::new(danger, remedy).unless_forced(only_warns, cx.reporter())
}

/// Returns the connection for these writes. If they would replace Kubernetes objects with other
/// data, fails unless `--force` is given, and then asks on a terminal.
pub(crate) async fn connect_to_put<'a>(
    puts: impl Iterator<Item = &'a PutRequest>,
    is_forced: bool,
    cx: &Context,
) -> Result<Connection> {
    let connection = cx.connection();
    let writes =
        puts.filter(|put| !put.ignore_value).map(|put| (put.key.as_slice(), put.value.as_slice()));
    let reading = ScanOptions::new(cx.command_timeout());
    let broken = BrokenObjects::find(&connection, reading, writes).await?;
    refuse(&broken, is_forced, cx)?;
    if broken.count() == 0 || !cx.can_ask() {
        return Ok(connection);
    }
    cx.agree("Write it anyway?")?;
    Ok(cx.connection_after_prompt())
}
