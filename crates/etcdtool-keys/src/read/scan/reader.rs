//! The task that reads a range: with a stream or page by page, and from another member if one
//! fails.

use std::time::Duration;

use etcdtool_client::base::error::{ServerError, Stage};
use etcdtool_client::kv::{Chunk, GetRequest, KeyRange, RangeCall, RangeSummary};
use etcdtool_client::{CallError, Connection, Cuts, Error, Failure};
use tokio::time::{Instant, sleep};

use super::room::STALLED_READ_AHEAD;
use super::{Part, ReadMode, ScanOptions, Sink};
use crate::retry::{RETRY_DELAY, is_unreachable};

/// The maximum delay between retries while no member is reachable.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(1);
/// The maximum number of retries without a new key, unless --retries is given.
const MAX_RETRIES: u32 = 30;

/// The number of keys in the first page. Small, because the server holds a whole page in memory and
/// key sizes are not known yet.
const FIRST_PAGE: usize = 100;
/// The expected size of a page, in bytes.
const PAGE_SIZE: usize = 32 << 20;
/// The maximum growth factor from one page to the next, because later keys may be larger.
const PAGE_GROWTH: usize = 8;
/// The rest of a range is read as one page if it has at most this many keys, and its expected size
/// is below `LAST_PAGE_SIZE`. The number of keys limits the server's memory if later values are
/// larger.
const LAST_PAGE: usize = 1_000;
const LAST_PAGE_SIZE: usize = 1 << 20;

type Result<T> = std::result::Result<T, CallError>;

pub(super) struct Reader {
    connection: Connection,
    options: ScanOptions,
    sink: Sink,
    whole: GetRequest,
    /// The part of the range that is still to be read.
    rest: GetRequest,
    /// The number of keys in the whole range, from the first response that has it.
    total: Option<i64>,
    keys: i64,
    bytes: usize,
    has_header: bool,
    /// Whether a compaction has moved the rest to a later revision.
    has_changed_revision: bool,
    /// The number of retries since the last key arrived.
    retries: u32,
    cuts: Cuts,
    failing_since: Option<Instant>,
    last_message: String,
}

impl Reader {
    pub(super) fn new(
        connection: Connection,
        request: GetRequest,
        options: ScanOptions,
        sink: Sink,
    ) -> Self {
        Self {
            connection,
            options,
            sink,
            whole: request.clone(),
            rest: request,
            total: None,
            keys: 0,
            bytes: 0,
            has_header: false,
            has_changed_revision: false,
            retries: 0,
            cuts: Cuts::default(),
            failing_since: None,
            last_message: String::new(),
        }
    }

    pub(super) async fn run(mut self) {
        let read = self.read_all().await;
        self.sink.send(read.map(Part::End));
    }

    async fn read_all(&mut self) -> std::result::Result<RangeSummary, Error> {
        let read = match self.options.mode {
            ReadMode::SingleCall => self.read(RangeCall::Whole).await,
            ReadMode::Stream => self.read_stream().await,
            ReadMode::Pages => self.read_pages().await,
        };
        let summary = read.map_err(|error| self.explain(error))?;
        let keys = self.keys;
        let expected = self.expected_keys().await;
        match expected.map_err(|error| self.explain(error))? {
            Some(expected) if keys < expected => {
                let cause = format!("the server counted {expected} keys, but returned only {keys}");
                Err(Error::failed("reading keys ended early")
                    .cause(Stage::ServerRefusal, self.connection.endpoint(), cause)
                    .hint("try a shorter range: servers other than etcd, such as kine, do not support all ranges"))
            }
            _ => Ok(summary),
        }
    }

    /// The number of keys that a complete result must have. `None` if the server's count does not
    /// determine it, and in etcdctl drop-in mode, which accepts any response.
    async fn expected_keys(&mut self) -> Result<Option<i64>> {
        let whole = &self.whole;
        let is_counted = !(whole.count_only || whole.has_bounds() || whole.range.is_single());
        if !is_counted || self.has_changed_revision || !self.connection.is_native() {
            return Ok(None);
        }
        let limit = if whole.limit > 0 { whole.limit } else { i64::MAX };
        if self.total.is_none() {
            // The count comes after the keys, and the first response broke off before it, so count
            // separately.
            self.rest.range = whole.range.clone();
            self.keys = 0;
            self.count().await?;
        }
        Ok(self.total.map(|total| total.min(limit)))
    }

    /// A stream has no count of the whole range, so the keys are counted first.
    async fn read_stream(&mut self) -> Result<RangeSummary> {
        let count = self.count().await?.count;
        let summary = self.read(RangeCall::Streamed).await?;
        Ok(RangeSummary { count, ..summary })
    }

    async fn read_pages(&mut self) -> Result<RangeSummary> {
        // A negative limit means no limit.
        let limit = self.rest.limit.max(0);
        let left = |keys: i64| if limit == 0 { i64::MAX } else { limit - keys };
        let mut max_page = self.options.max_page;
        let mut page = FIRST_PAGE.min(max_page);
        let mut first = None;
        let mut has_tried_stream = false;

        loop {
            let keys_before = self.keys;
            let bytes_before = self.bytes;
            self.rest.limit = left(keys_before).min(i64::try_from(page).unwrap_or(i64::MAX));
            let summary = match self.read(RangeCall::Whole).await {
                Err(error) if error.is_response_too_large() && self.rest.limit > 1 => {
                    // No key of this page was returned, so retry it at half the size.
                    max_page = usize::try_from(self.rest.limit / 2).unwrap_or(usize::MAX);
                    page = max_page;
                    continue;
                }
                summary => summary?,
            };

            // Stop after an empty page, because the same request would otherwise repeat forever.
            let has_more = summary.more && self.keys > keys_before;
            let keys_left = left(self.keys).min(summary.count.saturating_sub(self.keys));
            let first = first.get_or_insert(summary).clone();
            if !has_more || left(self.keys) == 0 {
                return Ok(self.summary(first, limit));
            }

            let page_keys = usize::try_from(self.keys - keys_before).unwrap_or(usize::MAX);
            let page_bytes = self.bytes - bytes_before;
            // Skip the stream for a small rest, because a server without streams takes a round trip
            // to refuse it.
            if is_last_page(keys_left, page_keys, page_bytes, max_page) {
                page = LAST_PAGE.min(max_page);
                continue;
            }

            if !has_tried_stream {
                has_tried_stream = true;
                self.rest.limit = if limit == 0 { 0 } else { left(self.keys) };
                match self.read(RangeCall::Streamed).await {
                    Ok(_) => return Ok(self.summary(first, limit)),
                    // Streaming was refused, so fall back to pages. If those are refused too, their
                    // error is reported.
                    Err(error) if error.is_refusal() => {}
                    Err(error) => return Err(error),
                }
                if left(self.keys) == 0 {
                    return Ok(self.summary(first, limit));
                }
            }

            page = next_page(page_keys, page_bytes).min(max_page);
        }
    }

    /// The summary of the whole range. Without a limit, the count is the number of keys actually
    /// read, because the last keys may come from a later revision.
    fn summary(&self, first: RangeSummary, limit: i64) -> RangeSummary {
        let count = if limit == 0 { self.keys } else { first.count };
        RangeSummary { more: count > self.keys, count, ..first }
    }

    /// Counts the remaining keys, plus those already read.
    async fn count(&mut self) -> Result<RangeSummary> {
        let limit = self.rest.limit;
        let count_only = self.rest.count_only;
        self.rest.limit = 0;
        self.rest.count_only = true;
        let counted = Box::pin(self.read(RangeCall::Whole)).await;
        self.rest.limit = limit;
        self.rest.count_only = count_only;
        counted
    }

    /// Reads the rest. If a call fails, another one continues after the last key.
    async fn read(&mut self, call: RangeCall) -> Result<RangeSummary> {
        let limit = self.rest.limit;
        let first = self.keys;
        loop {
            let before = self.keys;
            match self.call(call).await {
                Ok(summary) => {
                    let count = before + summary.count;
                    return Ok(RangeSummary { count, ..summary });
                }
                Err(error) => self.prepare_retry(error).await?,
            }
            if self.keys > 0 && self.rest.range.is_single() {
                let count = self.keys;
                return Ok(RangeSummary { count, ..RangeSummary::default() });
            }
            if limit > 0 {
                self.rest.limit = limit - (self.keys - first);
                // All keys arrived, but not the end of the response. Only count now, because a
                // limit of 0 would mean no limit.
                if self.rest.limit == 0 {
                    let counted = self.count().await?;
                    return Ok(RangeSummary { more: counted.count > self.keys, ..counted });
                }
            }
        }
    }

    async fn call(&mut self, call: RangeCall) -> Result<RangeSummary> {
        let timeout = self.options.timeout;
        let connection = self.connection.with_stall_timeout(timeout);
        let is_whole_range = self.keys == 0;
        let mut response = connection.range(&self.rest, call, timeout).await?;
        while let Some(chunk) = response.next().await? {
            self.send_header(response.summary());
            self.send_keys(chunk).await;
        }
        let summary = response.summary();
        self.send_header(summary);
        if is_whole_range && self.total.is_none() {
            self.total = Some(summary.count);
            self.sink.send(Ok(Part::Total(summary.count)));
        }
        Ok(summary.clone())
    }

    /// Sends the first header. The rest is read as of its revision.
    fn send_header(&mut self, summary: &RangeSummary) {
        if self.has_header {
            return;
        }
        let Some(header) = &summary.header else {
            return;
        };
        self.has_header = true;
        if self.can_continue() && self.rest.revision == 0 {
            self.rest.revision = header.revision;
        }
        self.sink.send(Ok(Part::Header(*header)));
    }

    async fn send_keys(&mut self, chunk: Chunk) {
        self.retries = 0;
        self.cuts = Cuts::default();
        self.failing_since = None;
        self.keys += i64::try_from(chunk.len()).unwrap_or(i64::MAX);
        self.bytes += chunk.wire().len();
        if self.can_continue()
            && let Some(last) = chunk.last_key()
        {
            let start = [last, b"\0"].concat();
            let end = self.rest.range.end().unwrap_or_default().to_vec();
            self.rest.range = KeyRange::between(start, end);
        }
        self.sink.send_keys(chunk).await;
    }

    /// Whether the keys are sorted by key, so that another call can continue after the last one.
    fn can_continue(&self) -> bool {
        self.rest.is_streamable() && !self.rest.range.is_single()
    }

    /// Waits before a retry, or returns the error if a retry cannot help.
    async fn prepare_retry(&mut self, error: CallError) -> Result<()> {
        let error = self.cuts.count(error);
        let since = self.failing_since.get_or_insert_with(Instant::now).elapsed();
        let is_safe = self.keys == 0 || self.can_continue() || self.rest.range.is_single();
        let is_in_time = self.options.retry_policy.is_some_and(|it| it.allows(since));
        let waits_for_members = is_in_time && is_unreachable(&error.clone().into());
        if !is_safe || !(waits_for_members || self.is_transient(&error, since)) {
            return Err(error);
        }
        if waits_for_members {
            self.connection.report_wait(&error.clone().into());
        }
        self.retries += 1;
        let message = format!("{}: trying again", Error::from(error));
        if message != self.last_message {
            self.connection.log(&message);
            self.last_message = message;
        }
        self.connection.leave_endpoint();
        let factor = if waits_for_members { self.retries } else { 1 };
        sleep(RETRY_DELAY.saturating_mul(factor).min(MAX_RETRY_DELAY)).await;
        Ok(())
    }

    /// Whether keys of this revision were read already.
    fn has_begun(&self) -> bool {
        self.has_header || self.options.is_continued
    }

    fn is_transient(&mut self, error: &CallError, since: Duration) -> bool {
        let retries = self.connection.retries().unwrap_or(MAX_RETRIES);
        if since >= self.options.timeout || self.retries >= retries {
            return false;
        }
        if self.has_begun() && !self.options.is_consistent && error.is(ServerError::Compacted) {
            self.rest.revision = 0;
            self.has_changed_revision = true;
            return true;
        }
        match error.failure {
            Failure::Lost { .. } => true,
            Failure::Deadline { .. } | Failure::Dial(_) => self.has_begun(),
            // This member may lag behind the one that responded first, so retry.
            _ => {
                self.has_begun()
                    && (error.is(ServerError::FutureRevision)
                        || error.is(ServerError::UsersChanged))
            }
        }
    }

    fn explain(&self, error: CallError) -> Error {
        if !self.has_begun() || !error.is(ServerError::Compacted) {
            return error.into();
        }
        let revision = self.rest.revision;
        let mut cause = format!("revision {revision} was compacted while the keys were being read");
        let mut hint = "keep more history on the servers";
        if self.sink.room.is_exhausted() {
            let mebibytes = STALLED_READ_AHEAD >> 20;
            cause += &format!(
                ": the output was read too slowly, and its reader fell {mebibytes} MiB behind"
            );
            hint = "write the output to a file, and read it from there";
        }

        Error::failed("reading keys failed partway through")
            .cause(Stage::ServerRefusal, error.endpoint.clone(), cause)
            .with_server_error(ServerError::Compacted)
            .hint(hint)
            .etcdctl_message(Error::from(error).etcdctl_text())
    }
}

/// Whether the remaining keys fit into one small page, given the keys and bytes in the previous
/// page.
fn is_last_page(keys_left: i64, keys: usize, bytes: usize, max_page: usize) -> bool {
    let keys_left = usize::try_from(keys_left).unwrap_or(usize::MAX);
    let expected_size = (bytes / keys.max(1)).saturating_mul(keys_left);
    (1..=LAST_PAGE.min(max_page)).contains(&keys_left) && expected_size < LAST_PAGE_SIZE
}

/// The size of the next page in keys, given the keys and bytes in the previous page.
fn next_page(keys: usize, bytes: usize) -> usize {
    let average = (bytes / keys.max(1)).max(1);
    let growth = keys.saturating_mul(PAGE_GROWTH);
    (PAGE_SIZE / average).min(growth).max(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn page_size_follows_the_size_of_the_keys() {
        assert_eq!(next_page(1_000, 1_000), 8_000);
        assert_eq!(next_page(8_000, 8_000 << 12), 8_192);
        assert_eq!(next_page(10, 10 << 30), 1);
        assert_eq!(next_page(0, 0), 1);
    }

    #[test]
    fn last_page_is_limited_in_keys_and_in_expected_size() {
        assert!(is_last_page(1_000, 100, 100_000, usize::MAX));
        assert!(!is_last_page(1_001, 100, 100, usize::MAX));
        assert!(!is_last_page(1_000, 100, 110_000, usize::MAX));
        assert!(!is_last_page(1_000, 100, 100, 999));
        // A server that reports more keys but counts none gives no basis for an estimate.
        assert!(!is_last_page(0, 100, 100, usize::MAX));
    }
}
