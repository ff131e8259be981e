//! Counts slow requests, late heartbeats, and messages that matter only if they are frequent.

use super::entry::{Entry, seconds};
use super::{CURRENT, LogEvent, LogOutput, MAX_EXCERPT, RETRY, Tally};

/// The response size in bytes at which a request can be slow on any disk.
const LARGE_RESPONSE: f64 = 1e6;
/// Refused tokens and slow requests are counted in windows of this many seconds, so that rare ones
/// never add up.
const FLOOD_WINDOW: i64 = 600;

impl LogOutput {
    /// Records a slow-request line as a quota rejection, a timeout, or a delay of a small request.
    pub(super) fn add_request(&mut self, entry: &Entry<'_>) {
        const NO_SPACE: &str = "etcdserver: no space";
        let field: Option<String> = entry.field("response");
        let response =
            field.as_deref().or_else(|| entry.between("with result \"", "\"")).unwrap_or_default();
        let size = response.rsplit_once("size:").and_then(|it| it.1.parse().ok());
        let has_failed = response.starts_with("error:") || entry.field::<String>("error").is_some();
        if entry.message.ends_with(NO_SPACE) || response.ends_with(NO_SPACE) {
            // Store a fixed text, because the message may contain the request.
            self.count(LogEvent::Quota, self.end, 0.0, NO_SPACE);
        } else if has_failed && entry.mentions("etcdserver: request timed out") {
            self.count(LogEvent::Timeout, self.end, 0.0, "etcdserver: request timed out");
        } else if !has_failed && size.unwrap_or(0.0) < LARGE_RESPONSE {
            self.add_delay(seconds(entry, "took", ("took too long (", ")")));
        }
    }

    pub(super) fn add_delay(&mut self, seconds: f64) {
        if seconds > 0.0 {
            let is_blocked = self.was_defragmenting(seconds);
            let event = if is_blocked { LogEvent::Blocked } else { LogEvent::Delay };
            let tally = self.events.entry(event).or_default();
            // Discard a few old delays, because isolated delays also happen in a healthy cluster
            // and must not add up.
            if tally.is_older(CURRENT, self.end) && tally.count < 10 && self.lines > MAX_EXCERPT {
                *tally = Tally::default();
            }
            self.count(event, self.end, seconds, "");
        }
    }

    /// Whether a defragmentation ran within the last `seconds`. A failed one logs no end, so its
    /// start counts only for `RETRY` seconds.
    fn was_defragmenting(&self, seconds: f64) -> bool {
        let is_within = |event, seconds| {
            let tally: Option<&Tally> = self.get(event);
            tally.is_some_and(|it| it.time.is_some() && !it.is_older(seconds, self.end))
        };
        is_within(LogEvent::Defragments, RETRY)
            || is_within(LogEvent::Defragmented, seconds.ceil() as i64)
    }

    /// Counts a line that matters only if it is frequent, and keeps the fullest recent window as
    /// the event. The line's text is not kept, because it can contain a token or a value.
    pub(super) fn count_in_flood(&mut self, event: LogEvent) {
        let window = self.flood_windows.entry(event).or_default();
        if let (Some(first), Some(now)) = (window.first, self.end)
            && now - first > FLOOD_WINDOW
        {
            *window = Tally::default();
        }
        window.add(self.end, 0.0, "");
        let fullest = self.events.entry(event).or_default();
        if window.count >= fullest.count || fullest.is_older(FLOOD_WINDOW, self.end) {
            fullest.clone_from(window);
        }
    }
}
