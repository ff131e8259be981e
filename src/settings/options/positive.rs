use std::time::Duration;

use etcdtool_client::base::golang::duration;

const DAY: i64 = 24 * 3600 * 1_000_000_000;

/// Parses a duration greater than zero, in Go's format with an optional leading number of days.
pub fn positive(text: &str) -> Result<Duration, String> {
    match u64::try_from(nanoseconds(text)?) {
        Ok(nanoseconds @ 1..) => Ok(Duration::from_nanos(nanoseconds)),
        _ => Err("expected a duration longer than zero".to_owned()),
    }
}

/// Like `positive`, but also accepts zero.
pub fn not_negative(text: &str) -> Result<Duration, String> {
    let nanoseconds = u64::try_from(nanoseconds(text)?);
    let nanoseconds = nanoseconds.map_err(|_| "expected a duration of zero or more".to_owned())?;
    Ok(Duration::from_nanos(nanoseconds))
}

fn nanoseconds(text: &str) -> Result<i64, String> {
    let parse = |text: &str| duration::parse(text).map_err(|error| error.to_string());
    let Some((days, rest)) = text.split_once('d') else {
        return parse(text);
    };
    let Ok(days) = days.parse::<u16>() else {
        return parse(text);
    };
    let rest = if rest.is_empty() { 0 } else { parse(rest)? };
    Ok(i64::from(days) * DAY + rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_can_begin_with_days() {
        let hours = |hours: u64| Ok(Duration::from_secs(hours * 3600));
        assert_eq!(positive("2d"), hours(48));
        assert_eq!(positive("1d12h"), hours(36));
        assert_eq!(positive("26h"), hours(26));
        assert_eq!(not_negative("0d"), hours(0));
        for wrong in ["d", "-1d", "1.5d", "1dx", "65536d", "0d"] {
            assert!(positive(wrong).is_err(), "{wrong}");
        }
    }
}
