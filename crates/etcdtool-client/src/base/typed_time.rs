//! A time on the command line. Without a zone it is in UTC, so that a command means the same on
//! every machine, although people often mean the zone of their machine.

use jiff::Timestamp;
use jiff::tz::{AmbiguousOffset, Offset, TimeZone};

use super::env;
use super::time::{self, date_and_time};

const DAY: i64 = 86_400;
/// Allowed clock skew in seconds, because the time may come from another machine whose clock is
/// ahead.
const CLOCK_SKEW: i64 = 60;
const LOCAL: &str = "local";
/// The names of UTC, which need no database.
const UTC: [&str; 4] = ["UTC", "Etc/UTC", "GMT", "Etc/GMT"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TypedTime {
    /// The Unix time.
    pub seconds: i64,
    /// A warning if the time is in the future, or has no zone and would be a different time in the
    /// machine's zone.
    pub warning: Option<String>,
    /// Whether the text has a time of day without a zone, which may be a different time in the
    /// machine's zone. `warning` then says so.
    pub is_ambiguous: bool,
    /// The backup name from `etcd-` on, if the time was given as one.
    pub name: Option<String>,
}

/// The time zone of the machine.
enum Zone {
    Known(TimeZone),
    /// No zone is configured, as in many containers, so the machine shows UTC.
    Unset,
    /// A zone is configured, but its rules are missing.
    Unknown,
}

impl Zone {
    fn of_machine() -> Self {
        if let Ok(zone) = TimeZone::try_system() {
            return Self::Known(zone);
        }
        match std::env::var_os(env::TIME_ZONE) {
            Some(name) if UTC.contains(&name.to_string_lossy().trim_start_matches(':')) => {
                Self::Known(TimeZone::UTC)
            }
            None if cfg!(unix) => Self::Unset,
            _ => Self::Unknown,
        }
    }
}

impl TypedTime {
    /// Reads what [`time::parse`] reads, and a time with the suffix `local`.
    pub fn parse(text: &str) -> Result<Self, String> {
        Ok(Self::read(text, time::now(), &Zone::of_machine())?.checked(text))
    }

    pub fn is_in_future(&self) -> bool {
        self.seconds > time::now() + CLOCK_SKEW
    }

    /// Adds the warning for a time in the future, such as milliseconds or a wrong year.
    fn checked(mut self, text: &str) -> Self {
        if self.is_in_future() {
            let text = text.trim();
            let now = date_and_time(time::now());
            let mut warning = format!("'{text}' is in the future: the current time is {now}");
            if text.starts_with('@') && self.seconds / 100 > time::now() {
                warning += ", and @ takes seconds, not milliseconds";
            }
            self.warning = match self.warning {
                Some(earlier) => Some(format!("{earlier}; {warning}")),
                None => Some(warning),
            };
        }
        self
    }

    fn read(text: &str, now: i64, zone: &Zone) -> Result<Self, String> {
        let text = text.trim();
        if let Some(text) = text.strip_suffix(LOCAL).map(str::trim_end)
            && time::lacks_zone(text)
        {
            let Zone::Known(zone) = zone else {
                return Err(
                    "the time zone of this machine is unknown: specify an offset, such as 14:02+01:00"
                        .to_owned(),
                );
            };
            let (seconds, _) = in_zone(text, now, zone)?;
            let warning = None;
            let name = None;
            return Ok(Self { seconds, warning, is_ambiguous: false, name });
        }

        let seconds = time::parse_at(text, now)?;
        let local = match zone {
            _ if !time::lacks_zone(text) => None,
            Zone::Unset => None,
            Zone::Unknown => Some(
                "this machine's time zone is unknown, because its rules are missing".to_owned(),
            ),
            Zone::Known(zone) => match in_zone(text, now, zone) {
                Ok((local, _)) if local == seconds => None,
                Ok(local) => Some(format!("'{text} {LOCAL}' is {}", with_offset(local))),
                Err(reason) => Some(reason),
            },
        };

        let is_ambiguous = local.is_some() && text.contains(':');
        let utc = date_and_time(seconds);
        let warning = local
            .map(|local| format!("'{text}' is read in UTC as {utc}, not as local time: {local}"));
        let name = text.rfind("etcd-").and_then(|start| text.get(start..)).map(str::to_owned);
        Ok(Self { seconds, warning, is_ambiguous, name })
    }
}

/// A Unix time with the offset of its zone, in seconds.
type Reading = (i64, i64);

/// Reads a text without a zone. Fails for a time that the zone has skipped or repeated.
fn in_zone(text: &str, now: i64, zone: &TimeZone) -> Result<Reading, String> {
    let timestamp = |seconds| Timestamp::from_second(seconds).map_err(|it| it.to_string());
    // A wall time is a local clock reading, encoded as a Unix time as if it were UTC.
    let wall_now = now + i64::from(zone.to_offset(timestamp(now)?).seconds());
    let readings = |wall: i64| -> Result<Vec<Reading>, String> {
        let shown = TimeZone::UTC.to_datetime(timestamp(wall)?);
        let offsets = match zone.to_ambiguous_timestamp(shown).offset() {
            AmbiguousOffset::Unambiguous { offset } => vec![offset],
            AmbiguousOffset::Fold { before, after } => vec![before, after],
            AmbiguousOffset::Gap { .. } => Vec::new(),
        };
        let offsets = offsets.into_iter().map(|it| i64::from(it.seconds()));
        Ok(offsets.map(|offset| (wall - offset, offset)).collect())
    };

    let wall = time::parse_at(text, wall_now)?;
    let mut found = readings(wall)?;
    if time::is_time_of_day(text) {
        // Also try the next day, because after the clocks are set back, a later wall time can be in
        // the past.
        let mut next = readings(wall + DAY)?;
        next.retain(|(seconds, _)| *seconds <= now);
        found.retain(|(seconds, _)| *seconds <= now);
        if !next.is_empty() {
            found = next;
        }
    }

    match *found {
        [only] => Ok(only),
        [first, second] => Err(format!(
            "this local time occurs twice, as {} and as {}",
            with_offset(first),
            with_offset(second)
        )),
        _ => Err(format!(
            "this local time does not exist on {}, since the clocks skip it",
            time::date(wall)
        )),
    }
}

/// As in `2027-01-31T13:00:00+01:00`.
fn with_offset((seconds, offset): Reading) -> String {
    match (Timestamp::from_second(seconds), i32::try_from(offset).map(Offset::from_seconds)) {
        // RFC 3339 has no seconds in an offset, so show such a time in UTC.
        (Ok(time), Ok(Ok(zone))) if offset % 60 == 0 => time.display_with_offset(zone).to_string(),
        _ => date_and_time(seconds),
    }
}

#[cfg(test)]
mod tests {
    use fastrand::Rng;

    use super::*;
    use crate::base::simulation::for_each_seed;

    const BERLIN: &str = "CET-1CEST,M3.5.0,M10.5.0/3";

    fn read(text: &str, now: &str, zone: &Zone) -> String {
        match TypedTime::read(text, time::parse(now).unwrap(), zone) {
            Ok(time) => time.warning.unwrap_or(date_and_time(time.seconds)),
            Err(error) => error,
        }
    }

    #[test]
    fn local_time_is_named_or_refused_where_it_is_ambiguous() {
        let berlin = Zone::Known(TimeZone::posix(BERLIN).unwrap());
        #[rustfmt::skip]
        let cases = [
            ("14:02", "2027-01-31T13:30Z", "'14:02' is read in UTC as 2027-01-30T14:02:00Z, not as local time: '14:02 local' is 2027-01-31T14:02:00+01:00"),
            ("14:02 local", "2027-01-31T13:30Z", "2027-01-31T13:02:00Z"),
            ("14:02 UTC", "2027-01-31T15:30Z", "2027-01-31T14:02:00Z"),
            ("yesterday 14:00 +01:00", "2027-01-31T23:30Z", "2027-01-31T13:00:00Z"),
            ("02:30 local", "2027-10-31T01:10Z", "2027-10-31T00:30:00Z"),
            ("02:30 local", "2027-10-31T09:00Z", "this local time occurs twice, as 2027-10-31T02:30:00+02:00 and as 2027-10-31T02:30:00+01:00"),
            ("02:30 local", "2027-03-28T09:00Z", "this local time does not exist on 2027-03-28, since the clocks skip it"),
        ];
        for (text, now, expected) in cases {
            assert_eq!(read(text, now, &berlin), expected);
        }
        for text in ["local", "2h local", "14:02Z local", "25:00 local"] {
            assert!(read(text, "now", &berlin).starts_with("expected"), "{text}");
        }
        for text in ["9999-12-30 21:00", "0000-01-01 local", "9999-12-31 local"] {
            read(text, "now", &berlin);
        }
    }

    #[test]
    fn time_in_the_future_gets_a_warning() {
        let warning = |text: String| TypedTime::parse(&text).unwrap().warning;
        let now = time::now();
        assert_eq!(date_and_time(now * 1000), format!("@{now}000"));
        assert_eq!(warning(format!("@{now}")), None);
        assert!(warning(format!("@{now}000")).unwrap().ends_with("milliseconds"));
        assert!(warning(date_and_time(now + DAY)).unwrap().contains("in the future"));
    }

    #[test]
    fn zone_without_rules_is_not_taken_for_utc() {
        let now = "2027-01-31T15:30Z";
        assert_eq!(read("14:02", now, &Zone::Unset), "2027-01-31T14:02:00Z");
        assert!(read("14:02", now, &Zone::Unknown).ends_with("its rules are missing"));
        assert_eq!(read("2h", now, &Zone::Unknown), "2027-01-31T13:30:00Z");
        for zone in [Zone::Unset, Zone::Unknown] {
            assert!(read("14:02 local", now, &zone).contains("specify an offset"));
        }
    }

    /// A zone, and a time that is often near a change of its clocks.
    fn random_clock(rng: &mut Rng) -> (TimeZone, i64) {
        let west = |minutes: i32| {
            let sign = if minutes > 0 { '-' } else { '+' };
            format!("{sign}{}:{:02}", minutes.abs() / 60, minutes.abs() % 60)
        };
        let east = if rng.u8(..5) == 0 { 0 } else { rng.i32(-48..=56) * 15 };
        let mut rule = format!("STD{}", west(east));
        if rng.u8(..4) > 0 {
            let mut months = [3, 10];
            rng.shuffle(&mut months);
            let [start, end] =
                months.map(|it| format!("M{it}.{}.0/{}", rng.u8(1..=5), rng.u8(..4)));
            rule += &format!("DST{},{start},{end}", west(east + rng.i32(1..=2) * 30));
        }
        let zone = TimeZone::posix(&rule).unwrap();
        let day = Timestamp::from_second(1_800_000_000 + rng.i64(0..400) * DAY).unwrap();
        let near = zone.following(day).next().map_or(day, |it| it.timestamp());
        let range = if rng.bool() { 2 * 3600 } else { 2 * DAY };
        (zone, near.as_second() + rng.i64(-range / 4..range))
    }

    /// A person reads a time from the machine's clock, and types it later.
    #[test]
    fn simulation_never_gives_another_time_without_naming_the_meant_one() {
        let (mut warned, mut silent, mut refused) = (0, 0, 0);
        for_each_seed(1000, |rng| {
            let (zone, now) = random_clock(rng);
            let offset_at =
                |it| i64::from(zone.to_offset(Timestamp::from_second(it).unwrap()).seconds());
            let age = if rng.bool() { 2 * 3600 } else { 22 * 3600 };
            let meant = (now - rng.i64(0..age)) / 60 * 60;
            let full = with_offset((meant, offset_at(meant)));
            let (date, clock, offset) =
                (&full[..10], &full[11..rng.choice([16, 19]).unwrap()], &full[19..]);
            let is_today = |offset: i64| time::date(now + offset) == date;
            let day = if is_today(offset_at(now)) { "today" } else { "yesterday" };
            let spellings = [
                clock.to_owned(),
                format!("{date} {clock}"),
                format!("{date}T{clock}"),
                format!("{day} {clock}"),
            ];
            let text = rng.choice(spellings).unwrap();
            let has_same_day = is_today(offset_at(now)) == is_today(offset_at(meant));
            let zone = Zone::Known(zone.clone());
            let read = |suffix: &str| TypedTime::read(&format!("{text}{suffix}"), now, &zone);
            let exact =
                Ok(TypedTime { seconds: meant, warning: None, is_ambiguous: false, name: None });

            assert_eq!(TypedTime::read(&full, now, &zone), exact);
            if has_same_day && meant + offset_at(meant) + DAY > now + offset_at(now) {
                assert_eq!(read(offset), exact, "{text}{offset} at {now}");
            }
            match read(" local") {
                Err(error) => {
                    refused += 1;
                    assert!(error.contains(&full), "{text} at {now}: {error}");
                }
                local => assert_eq!(local, exact, "{text} at {now}"),
            }
            let (plain, utc) = (read("").unwrap(), read(" UTC").unwrap());
            assert_eq!((plain.seconds, None), (utc.seconds, utc.warning));
            assert_eq!(plain.is_ambiguous, plain.warning.is_some());
            match plain.warning {
                Some(warning) => {
                    warned += 1;
                    let has_both =
                        warning.contains(&full) && warning.contains(&date_and_time(plain.seconds));
                    assert!(
                        has_both
                            && read(" local")
                                != Ok(TypedTime {
                                    seconds: plain.seconds,
                                    warning: None,
                                    is_ambiguous: false,
                                    name: None,
                                }),
                        "{warning}"
                    );
                }
                None => {
                    silent += 1;
                    assert_eq!(plain.seconds, meant, "{text} at {now}");
                }
            }
        });
        assert!(warned > 100 && silent > 20 && refused > 5, "{warned} {silent} {refused}");
    }
}
