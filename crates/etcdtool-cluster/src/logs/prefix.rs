//! The prefix that a collector puts before a line: the program and the time.

use std::sync::LazyLock;

use etcdtool_client::base::pattern::constant_regex;
use etcdtool_client::base::time;
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use regex::Regex;

/// The journal, syslog, `kubectl logs --prefix` and `docker compose logs`.
static PROGRAM: LazyLock<Regex> = LazyLock::new(|| {
    let forms = [
        r#"^(?:[^"{|]*? )??(NAME)\[[0-9]+\]: ?"#,
        r"^[^ ]+ +[0-9]+ [0-9:]{8} [^ ]+ (NAME): ",
        r"^\[pod/[^/]+/(NAME)\] ",
        r"^ *(NAME[[:word:]]) +\| ",
    ];
    constant_regex(&forms.join("|").replace("NAME", "[[:word:].@/-]+"))
});
static DATE: LazyLock<Regex> =
    LazyLock::new(|| constant_regex("[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9:]{8}"));
static DAY: LazyLock<Regex> =
    LazyLock::new(|| constant_regex("[A-Z][a-z]{2} +[0-9]{1,2} [0-9:]{8}"));

/// How complete a log's timestamps are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Precision {
    /// No year. Assumes the latest year in which the date is not in the future.
    #[default]
    NoYear,
    /// No zone. Assumes UTC.
    NoZone,
    Exact,
}

/// The name of the program, the prefix, and the line without the prefix.
pub(super) fn split(line: &str) -> Option<(&str, &str, &str)> {
    let head = line.split('{').next()?;
    let found = PROGRAM.captures(head)?;
    let program = found.iter().skip(1).flatten().next()?.as_str();
    let (prefix, rest) = line.split_at_checked(found.get(0)?.end())?;
    Some((program, prefix, rest))
}

/// The last date with a time in the text, as Unix time.
pub(super) fn local_time(text: &str) -> Option<i64> {
    let found = DATE.find_iter(text).last()?;
    in_utc(found.as_str().parse().ok()?)
}

/// The time in the prefix of the journal.
pub(super) fn time_of(prefix: &str) -> Option<(i64, Precision)> {
    if let Some(time) = local_time(prefix) {
        return Some((time, Precision::NoZone));
    }
    let day = DAY.find(prefix)?.as_str();
    // Allow one extra day, because the log's zone may be ahead of UTC. Only dates are compared, so
    // that the lines of one day never get different years.
    let tomorrow = Timestamp::from_second(time::now() + 86_400).ok()?;
    let tomorrow = Offset::UTC.to_datetime(tomorrow).date();
    // February 29 exists only in one of four years.
    for year in (tomorrow.year() - 4..=tomorrow.year()).rev() {
        if let Ok(time) = DateTime::strptime("%Y %b %d %T", format!("{year} {day}"))
            && time.date() <= tomorrow
        {
            return Some((in_utc(time)?, Precision::NoYear));
        }
    }
    None
}

fn in_utc(time: DateTime) -> Option<i64> {
    Some(Offset::UTC.to_timestamp(time).ok()?.as_second())
}
