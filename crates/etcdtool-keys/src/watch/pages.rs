//! Turns the pages of a scan into synthetic events, for `--initial` and `--resync`.

use etcdtool_client::kv::{GetRequest, Pair};
use etcdtool_client::watch::{Event, RetryPolicy};
use etcdtool_client::{Connector, Result};

use crate::{Scan, ScanOptions};

pub(super) async fn start_scan(
    connector: &Connector,
    retry_policy: RetryPolicy,
    request: GetRequest,
) -> Result<Scan> {
    let connection = connector.endless_connection();
    let options =
        ScanOptions { retry_policy: Some(retry_policy), ..ScanOptions::relaxed(&connection) };
    Scan::start(connection, request, options).await
}

/// Lets `add_events` turn each key into events, and passes those of each page to `report`, until
/// that returns a value.
pub(super) async fn report_pages<T>(
    scan: &mut Scan,
    mut add_events: impl FnMut(Pair<'_>, &mut Vec<Event>),
    mut report: impl AsyncFnMut(Vec<Event>) -> Result<Option<T>>,
) -> Result<Option<T>> {
    while let Some(chunk) = scan.next().await? {
        let mut events = Vec::new();
        for pair in chunk.pairs() {
            add_events(pair?, &mut events);
        }
        if !events.is_empty()
            && let Some(end) = report(events).await?
        {
            return Ok(Some(end));
        }
    }
    Ok(None)
}
