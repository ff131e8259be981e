//! Rounds and formats durations for messages.

use std::time::Duration;

use crate::base::golang::duration;

/// The reason of a timeout.
pub fn no_response_within(limit: Duration) -> String {
    format!("no response within {:?}", rounded(limit))
}

/// Rounds the duration to three significant digits.
pub fn rounded(duration: Duration) -> Duration {
    let nanoseconds = u64::try_from(duration.as_nanos()).unwrap_or(u64::MAX);
    let unit = 10_u64.pow(nanoseconds.max(1).ilog10().saturating_sub(2));
    Duration::from_nanos(nanoseconds.saturating_add(unit / 2) / unit * unit)
}

/// A duration as Go prints it, for example `1.5s`.
pub fn go_duration(duration: Duration) -> String {
    duration::format(i64::try_from(duration.as_nanos()).unwrap_or(i64::MAX))
}

/// Formats a duration with three significant digits, for example `53.4ms`.
pub fn readable_duration(duration: Duration) -> String {
    go_duration(rounded(duration))
}
