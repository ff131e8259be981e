//! Durations and ages in tables, and in sentences on a terminal.

use etcdtool_client::base::golang::duration;
use etcdtool_client::base::wrap::words;

/// The two largest units, rounded: `45s`, `5m 30s`, `2h 30m`, `3d`.
pub(crate) fn human_duration(seconds: i64) -> String {
    const UNITS: [[(i64, char); 2]; 3] =
        [[(86_400, 'd'), (3600, 'h')], [(3600, 'h'), (60, 'm')], [(60, 'm'), (1, 's')]];
    let rounded = |unit: i64| seconds.saturating_add(unit / 2) / unit * unit;
    let round_to = UNITS.iter().find(|[(large, _), _]| seconds >= *large);
    let seconds = round_to.map_or(seconds, |[_, (small, _)]| rounded(*small));
    match UNITS.iter().find(|[(large, _), _]| seconds >= *large) {
        None => format!("{seconds}s"),
        Some([(large, one), (small, other)]) => match seconds % large / small {
            0 => format!("{}{one}", seconds / large),
            rest => format!("{}{one} {rest}{other}", seconds / large),
        },
    }
}

/// Rewrites Go durations such as `2h29m58s` in a sentence with [`human_duration`], except in
/// commands and quoted keys. Plain text in a pipe and JSON keep Go's format.
pub(crate) fn with_human_durations(sentence: &str) -> String {
    let parts = words(sentence).into_iter().map(|word| {
        let text = word.trim_end_matches([' ', ',', ':', ';', '.', ')']);
        let nanos = duration::parse(text).ok();
        let nanos = nanos.filter(|nanos| duration::format(*nanos) == text);
        match nanos.map(|nanos| nanos / 1_000_000_000) {
            // Whole minutes are usually a limit that the user has typed, which must not be rounded
            // to hours.
            Some(seconds @ 86_400..) if seconds % 60 == 0 && seconds % 3600 != 0 => word.to_owned(),
            Some(seconds @ 60..) => word.replacen(text, &human_duration(seconds), 1),
            _ => word.to_owned(),
        }
    });
    parts.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_have_two_units() {
        for (seconds, text) in [
            (0, "0s"),
            (59, "59s"),
            (330, "5m 30s"),
            (3599, "59m 59s"),
            (8998, "2h 30m"),
            (86_399, "1d"),
            (90_000, "1d 1h"),
        ] {
            assert_eq!(human_duration(seconds), text);
        }
        assert_eq!(
            with_human_durations("2h29m58s, 1.5s, 90m, 47h40m0s, `a 1m0s b` or '1m0s'"),
            "2h 30m, 1.5s, 90m, 47h40m0s, `a 1m0s b` or '1m0s'"
        );
    }
}
