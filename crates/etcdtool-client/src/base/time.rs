//! Dates and times in UTC.

use std::time::{SystemTime, UNIX_EPOCH};

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::fmt::rfc2822;
use jiff::tz::Offset;

use crate::base::golang::duration;

/// The current Unix time in seconds.
pub fn now() -> i64 {
    unix(SystemTime::now())
}

/// A time in seconds since 1970; 0 for earlier times.
pub fn unix(time: SystemTime) -> i64 {
    let seconds = time.duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(seconds.as_secs()).unwrap_or(i64::MAX)
}

/// A Unix time as in `2027-01-31`.
pub fn date(seconds: i64) -> String {
    match Timestamp::from_second(seconds) {
        Ok(time) => time.strftime("%F").to_string(),
        Err(_) => "an invalid date".to_owned(),
    }
}

/// A Unix time as in `2027-01-31T12:00:00Z`; beyond the year 9999, as `@SECONDS`.
pub fn date_and_time(seconds: i64) -> String {
    match Timestamp::from_second(seconds) {
        Ok(time) => time.to_string(),
        Err(_) => format!("@{seconds}"),
    }
}

/// Reads a time such as `2027-01-31 12:00`, `10 minutes ago` or `10m`. Without an offset, it is in
/// UTC.
pub fn parse(text: &str) -> Result<i64, String> {
    parse_at(text, now())
}

pub(super) fn parse_at(text: &str, now: i64) -> Result<i64, String> {
    let text = text.trim();
    let time = if text == "now" {
        Some(now)
    } else if let Some(age) = age(text.trim_suffix("ago").trim()) {
        Some((now - age).max(0))
    } else if let Some(seconds) = text.strip_prefix('@') {
        let (whole, fraction) = seconds.split_once('.').unwrap_or((seconds, ""));
        let is_number = fraction.bytes().all(|byte| byte.is_ascii_digit());
        if is_number { whole.parse().ok() } else { None }
    } else if let Some((_, name)) = text.rsplit_once("etcd-") {
        // The name of a backup.
        name.split('-').next().and_then(absolute)
    } else if let Some(time) = time_of_day(text, now) {
        Some(time)
    } else {
        // If the text has an offset, resolve `today` and `yesterday` in that zone.
        let offset = text
            .rfind(['+', '-'])
            .and_then(|start| text.get(start..))
            .and_then(|it| absolute(&format!("1970-01-01T00:00{it}")));
        absolute(&with_dates(text, now - offset.unwrap_or(0)))
    };
    time.ok_or_else(|| {
        "expected a time such as '10 minutes ago', 'yesterday 14:00' or '2027-01-31 12:00' in UTC, \
         '14:02 local', or 2027-01-31T13:00:00+01:00"
            .to_owned()
    })
}

fn with_dates(text: &str, now: i64) -> String {
    let text = text.replace("today", &date(now));
    text.replace("yesterday", &date(now - 86_400))
}

/// Whether the text is a date or a time of day whose meaning depends on the zone.
pub(super) fn lacks_zone(text: &str) -> bool {
    civil(&with_dates(text, 0)).is_some() || is_time_of_day(text)
}

/// Whether the text is a time without a date and without a zone.
pub(super) fn is_time_of_day(text: &str) -> bool {
    text.contains(':') && civil(&format!("1970-01-01 {text}")).is_some()
}

fn civil(text: &str) -> Option<DateTime> {
    let text = text.replace('T', " ");
    // These also accept numbers without leading zeros.
    let formats = ["%F %H:%M:%S%.f", "%F %H:%M", "%F"];
    formats.iter().map(|it| DateTime::strptime(it, &text)).find_map(Result::ok)
}

/// The most recent past occurrence of a time such as `14:02` or `14:02:30+01:00`.
fn time_of_day(text: &str, now: i64) -> Option<i64> {
    if !text.contains(':') {
        return None;
    }
    let today = absolute(&format!("{} {text}", date(now)))?;
    Some(now - (now - today).rem_euclid(86_400))
}

/// The seconds of `10 minutes` or `1h30m`.
fn age(text: &str) -> Option<i64> {
    let start = text.find(|c: char| !c.is_ascii_digit())?;
    let (number, unit) = text.split_at_checked(start)?;
    let length = match unit.trim() {
        "second" | "seconds" => 1,
        "min" | "minute" | "minutes" => 60,
        "hour" | "hours" => 3600,
        "d" | "day" | "days" => 86_400,
        "w" | "week" | "weeks" => 7 * 86_400,
        _ => {
            let nanos = duration::parse(text).ok().filter(|nanos| *nanos >= 0)?;
            return Some(nanos / 1_000_000_000);
        }
    };
    number.parse::<i64>().ok()?.checked_mul(length)
}

/// Parses an RFC 2822 date. Unknown zone names, such as CEST and `local`, are rejected, because
/// `rfc2822` reads them as UTC.
fn of_mail(text: &str) -> Option<Timestamp> {
    const NAMES: &str = "UT UTC GMT Z EST EDT CST CDT MST MDT PST PDT";
    let zone = text.split('(').next()?.split_whitespace().next_back()?;
    let is_known = zone.starts_with(['+', '-'])
        || NAMES.split(' ').any(|name| name.eq_ignore_ascii_case(zone));
    if !is_known {
        return None;
    }
    Some(rfc2822::parse(text).ok()?.timestamp())
}

fn absolute(text: &str) -> Option<i64> {
    let text = text.trim_end_matches(" UTC");
    // Remove the space before the offset, which logs and git write.
    let joined = text.replace(" +", "+").replace(" -", "-");
    let with_offset = joined.parse::<Timestamp>().ok().or_else(|| of_mail(text));
    let time =
        with_offset.or_else(|| Offset::UTC.to_timestamp(civil(text.trim_end_matches('Z'))?).ok());
    Some(time?.as_second())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unix_times_are_shown_in_utc() {
        assert_eq!(date_and_time(0), "1970-01-01T00:00:00Z");
        assert_eq!(date_and_time(1_801_396_799), "2027-01-31T11:59:59Z");
        assert_eq!(date(i64::MAX), "an invalid date");
    }

    #[test]
    fn unknown_name_of_a_zone_is_not_utc() {
        assert_eq!(absolute("Fri, 02 Jan 1970 00:00:00 GMT"), Some(86_400));
        assert_eq!(absolute("2 Jan 1970 01:00 +0100"), Some(86_400));
        for zone in ["CEST", "JST", "local", "A"] {
            assert_eq!(absolute(&format!("2 Jan 1970 00:00 {zone}")), None);
        }
    }

    #[test]
    fn times_are_absolute_or_relative() {
        for (text, seconds) in [
            ("1970-01-02", 86_400),
            ("1970-01-01 00:01", 60),
            ("1970-1-2 0:01", 86_460),
            ("1970-01-01 00:01Z", 60),
            ("2027-01-31T11:59:59Z", 1_801_396_799),
            ("2027-01-31T12:59:59+01:00", 1_801_396_799),
            ("2027-01-31 06:59:59 -0500", 1_801_396_799),
            ("2027-01-31T11:59:59.525Z", 1_801_396_799),
            ("2027-01-31 11:59:59.525 UTC", 1_801_396_799),
            ("Sun, 31 Jan 2027 12:59:59 +0100", 1_801_396_799),
            ("@1801396799.5", 1_801_396_799),
            ("20270131T115959Z", 1_801_396_799),
            ("backups/etcd-20270131T115959Z-cdf8.db", 1_801_396_799),
        ] {
            assert_eq!(parse(text), Ok(seconds), "{text}");
        }
        for (text, age) in [
            ("10 minutes ago", 600),
            ("1 day ago", 86_400),
            ("2h ago", 7200),
            ("2h", 7200),
            ("1h30m ago", 5400),
        ] {
            let found = now() - parse(text).unwrap();
            assert!((age..age + 60).contains(&found), "{text}: {found}");
        }
        let yesterday = parse("yesterday 14:00").unwrap();
        assert_eq!(yesterday % 86_400, 14 * 3600);
        assert!((10 * 3600..35 * 3600).contains(&(now() - yesterday)));
        let noon = 1_801_396_800;
        assert_eq!(time_of_day("12:00", noon), Some(noon));
        assert_eq!(time_of_day("12:00:01", noon), Some(noon + 1 - 86_400));
        assert_eq!(time_of_day("12:30+01:00", noon), Some(noon - 1800));
        for text in [
            "@",
            "@1.x",
            "yesterday 25:00",
            "",
            "ago",
            "10 ago",
            "x minutes ago",
            "-1h ago",
            "25:00",
            "2027-13-01",
            "2027-01-31 25:00",
        ] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
