//! Adapts watches to kine, which supports only some ranges. Older versions, such as 0.16.3, also
//! send past events to a watch without a revision (kine's pkg/logstructured/logstructured.go,
//! `Watch`).

use super::{Watch, WatchNumber, Watcher};
use crate::CallError;
use crate::watch::{DELETE, WatchRequest, WatchResponse};

impl Watcher {
    /// Requests all watches again as soon as the server turns out to be kine.
    pub(super) async fn check_for_kine(&mut self) {
        if self.is_kine || !self.connection.is_kine().await {
            return;
        }
        self.is_kine = true;
        self.stream = None;
        self.requested = None;
        self.confirmed_before = 0;
        for watch in self.watches.iter_mut().flatten() {
            watch.id = None;
        }
    }

    pub(super) async fn request_for_kine(
        &mut self,
        number: WatchNumber,
        request: WatchRequest,
    ) -> Result<WatchRequest, CallError> {
        Ok(WatchRequest {
            range: self.connection.range_for_kine(&request.range).await?,
            revision: self.watch(number).map_or(0, |it| it.resume_revision()),
            ..request
        })
    }
}

impl Watch {
    /// The response that etcd would have sent; `None` if all events are left out.
    pub(super) fn response_of_kine(&self, mut response: WatchResponse) -> Option<WatchResponse> {
        let had_events = !response.events.is_empty();
        response.events.retain_mut(|event| {
            event.prev_kv.take_if(|kv| !self.request.prev_kv || kv.mod_revision == 0);
            let Some(kv) = &mut event.kv else {
                return false;
            };
            if event.r#type == DELETE {
                kv.create_revision = 0;
                kv.lease = 0;
                kv.value.clear();
            }
            // kine ignores event filters and may watch a wider range, so filter here (kine's
            // pkg/server/watch.go, `Create`).
            self.request.range.contains(&kv.key)
                && self.request.excluded_type() != Some(event.r#type)
        });
        if had_events && response.events.is_empty() {
            return None;
        }
        Some(response)
    }
}
