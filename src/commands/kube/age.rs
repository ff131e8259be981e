//! The ages of objects.

use crate::output::{Cell, human_duration};

/// The AGE cell. In a pipe, it uses kubectl's format.
pub(super) fn age(seconds: i64) -> Cell {
    Cell::from(kubectl_age(seconds)).on_terminal(human_duration(seconds.max(0)))
}

/// Two units for young objects, then one: `90s`, `5m30s`, `3h20m`, `4d`.
fn kubectl_age(seconds: i64) -> String {
    const MINUTE: i64 = 60;
    const HOUR: i64 = 60 * MINUTE;
    const DAY: i64 = 24 * HOUR;
    const YEAR: i64 = 365 * DAY;
    let both = |(large, one): (i64, char), (small, other): (i64, char)| {
        let rest = seconds % large / small;
        let rest = (rest > 0).then(|| format!("{rest}{other}"));
        format!("{}{one}{}", seconds / large, rest.unwrap_or_default())
    };
    match seconds {
        ..0 => "0s".to_owned(),
        0..120 => format!("{seconds}s"),
        120..600 => both((MINUTE, 'm'), (1, 's')),
        600..10_800 => format!("{}m", seconds / MINUTE),
        10_800..28_800 => both((HOUR, 'h'), (MINUTE, 'm')),
        28_800..172_800 => format!("{}h", seconds / HOUR),
        172_800..691_200 => both((DAY, 'd'), (HOUR, 'h')),
        _ if seconds < 2 * YEAR => format!("{}d", seconds / DAY),
        _ if seconds < 8 * YEAR => both((YEAR, 'y'), (DAY, 'd')),
        _ => format!("{}y", seconds / YEAR),
    }
}

#[cfg(test)]
mod tests {
    use super::kubectl_age;

    #[test]
    fn ages_have_the_units_of_kubectl() {
        for (seconds, text) in [
            (-5, "0s"),
            (119, "119s"),
            (120, "2m"),
            (330, "5m30s"),
            (12_000, "3h20m"),
            (90_000, "25h"),
            (176_400, "2d1h"),
            (86_400 * 400, "400d"),
            (86_400 * 1000, "2y270d"),
        ] {
            assert_eq!(kubectl_age(seconds), text);
        }
    }
}
