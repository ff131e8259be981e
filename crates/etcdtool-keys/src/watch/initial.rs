//! `watch --initial`: reports the keys that exist before a watch begins, as synthetic puts.

use etcd_client::proto::PbResponseHeader;
use etcdtool_client::base::error::ServerError;
use etcdtool_client::kv::{GetRequest, Pair};
use etcdtool_client::watch::{Event, RetryPolicy, WatchRequest, WatchResponse};
use etcdtool_client::{Connector, Result};

use super::known_keys::{Keys, take_deleted};
use super::pages::{report_pages, start_scan};
use super::tracker::Tracker;

pub struct Initial<'a> {
    pub connector: &'a Connector,
    pub retry_policy: RetryPolicy,
    /// The watch. Its range is read at the revision before its first one.
    pub request: &'a WatchRequest,
}

/// How far the initial keys were reported.
pub enum Reported<T> {
    All,
    /// The revision was compacted after this key; `None` before the first one.
    UpTo(Option<Vec<u8>>),
    /// The receiver has ended the list.
    Ended(T),
}

impl Initial<'_> {
    /// Passes each page of keys to `report`, until that returns a value. The keys that an
    /// interrupted run has delivered, and that are gone now, come first as deletions.
    pub async fn run<T>(
        &self,
        tracker: Option<&mut Tracker>,
        report: impl AsyncFnMut(WatchResponse) -> Result<Option<T>>,
    ) -> Result<Reported<T>> {
        let mut last_key = None;
        let gone = tracker.map(|tracker| std::mem::take(&mut tracker.gone)).unwrap_or_default();
        match self.list(gone, &mut last_key, report).await {
            Ok(None) => Ok(Reported::All),
            Ok(Some(end)) => Ok(Reported::Ended(end)),
            Err(error) if error.is(ServerError::Compacted) => Ok(Reported::UpTo(last_key)),
            Err(error) => Err(error),
        }
    }

    async fn list<T>(
        &self,
        mut gone: Keys,
        last_key: &mut Option<Vec<u8>>,
        mut report: impl AsyncFnMut(WatchResponse) -> Result<Option<T>>,
    ) -> Result<Option<T>> {
        let revision = self.request.revision - 1;
        // Report the deletions before the scan starts, because a compaction can make it fail.
        if !gone.is_empty() {
            let header = Some(PbResponseHeader { revision, ..PbResponseHeader::default() });
            let events = take_deleted(&mut gone, None, revision).collect();
            let response = WatchResponse { header, events, ..WatchResponse::default() };
            if let Some(end) = report(response).await? {
                return Ok(Some(end));
            }
        }

        let request = GetRequest { revision, ..GetRequest::of(self.request.range.for_reading()) };
        let mut scan = start_scan(self.connector, self.retry_policy, request).await?;
        let header = Some(PbResponseHeader { revision, ..*scan.header() });
        let add_put = |pair: Pair<'_>, events: &mut Vec<Event>| {
            pair.key.clone_into(last_key.get_or_insert_default());
            events.push(Event { kv: Some(pair.into()), ..Event::default() });
        };
        let report = async |events| {
            report(WatchResponse { header, events, ..WatchResponse::default() }).await
        };
        report_pages(&mut scan, add_put, report).await
    }
}
