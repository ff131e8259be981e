//! The recent values of each member, for the charts.

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use ratatui::style::Color;

use super::output::{MemberLoad, latency, rate, size};
use crate::output::Id;

/// The time span that the charts cover once enough values are collected. With long intervals they
/// cover more.
const PERIOD: Duration = Duration::from_mins(5);
/// The maximum number of points per member: enough to cover `PERIOD` at the shortest interval.
const MAX_POINTS: usize = 3_000;
/// How late an interval may end, for example because a member does not respond. A longer delay, as
/// after Ctrl-Z, is drawn as a gap.
const MAX_DELAY: Duration = Duration::from_secs(5);

pub(super) struct Metric {
    pub(super) heading: &'static str,
    pub(super) value: fn(&MemberLoad) -> Option<f64>,
    pub(super) format: fn(f64) -> String,
    /// The smallest upper end of the scale.
    pub(super) min_scale: f64,
    pub(super) color: Color,
}

pub(super) const METRICS: [Metric; 4] = [
    Metric {
        heading: "WRITES/S",
        value: |member| member.writes_per_second,
        format: rate,
        min_scale: 10.0,
        color: Color::Green,
    },
    Metric {
        heading: "READ",
        value: |member| member.read_seconds,
        format: latency,
        min_scale: 0.001,
        color: Color::Cyan,
    },
    Metric {
        heading: "FSYNC",
        value: |member| member.wal_fsync_p99_seconds,
        format: latency,
        min_scale: 0.001,
        color: Color::Magenta,
    },
    Metric {
        heading: "DB",
        value: |member| member.db_size.map(|bytes| bytes as f64),
        format: size,
        min_scale: 1_000.0,
        color: Color::Blue,
    },
];

/// The recent values of all members. Times are measured from the start of the command.
#[derive(Clone, Default)]
pub(super) struct ChartPoints {
    /// The points of each member by ID, oldest first.
    members: HashMap<Id, VecDeque<Point>>,
    now: Duration,
    interval: Duration,
}

/// The values of an interval, in the order of the metrics.
#[derive(Clone, Copy)]
struct Point {
    start: Duration,
    end: Duration,
    values: [Option<f64>; METRICS.len()],
}

impl ChartPoints {
    /// Adds an interval that ends `now`, and forgets removed members.
    pub(super) fn add(&mut self, members: &[MemberLoad], now: Duration, interval: Duration) {
        let is_late = now > (self.now + MAX_DELAY).saturating_add(interval.saturating_mul(2));
        let start = if is_late { now } else { self.now };
        (self.now, self.interval) = (now, interval);
        self.members.retain(|id, _| members.iter().any(|member| member.id == *id));
        for member in members {
            let points = self.members.entry(member.id).or_default();
            if points.len() == MAX_POINTS {
                points.pop_front();
            }
            points.push_back(Point {
                start,
                end: now,
                values: METRICS.map(|metric| (metric.value)(member)),
            });
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.members.is_empty()
    }

    /// The time span of one bar in a chart with this many bars: a whole number of intervals.
    pub(super) fn bar_time(&self, bars: u16) -> Duration {
        let shortest = self.interval.as_millis() * u128::from(bars);
        let intervals = self.now.min(PERIOD).as_millis().div_ceil(shortest.max(1));
        let intervals = u32::try_from(intervals).unwrap_or(u32::MAX);
        self.interval.saturating_mul(intervals.max(1))
    }

    /// The highest value within each bar's time span, newest first; `None` for a bar without a
    /// value.
    pub(super) fn bars(&self, member: Id, metric: usize, bars: u16) -> Vec<Option<f64>> {
        let bar_time = self.bar_time(bars).as_millis().max(1);
        // Bars begin at fixed times, so that they keep their heights while they move.
        let age = |time: Duration| {
            let age = self.now.as_millis() / bar_time - time.as_millis() / bar_time;
            usize::try_from(age).unwrap_or(usize::MAX)
        };
        let mut bars: Vec<Option<f64>> = vec![None; bars.into()];
        for point in self.members.get(&member).into_iter().flatten() {
            let Some(value) = point.values.get(metric).copied().flatten() else {
                continue;
            };
            let first = age(point.end);
            let end = age(point.start);
            for bar in bars.iter_mut().skip(first).take((end - first).max(1)) {
                *bar = Some(bar.map_or(value, |highest| highest.max(value)));
            }
        }
        bars
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    fn add(chart_points: &mut ChartPoints, second: u32, writes_per_second: Option<f64>) {
        let member = MemberLoad { writes_per_second, ..MemberLoad::default() };
        chart_points.add(&[member], SECOND * second, SECOND);
    }

    #[test]
    fn missing_values_and_stops_are_gaps_but_slow_intervals_are_not() {
        let mut chart_points = ChartPoints::default();
        for (second, value) in [(1, Some(0.0)), (2, None), (4, Some(7.0)), (14, Some(1.0))] {
            add(&mut chart_points, second, value);
        }
        let bars = chart_points.bars(Id(0), 0, 15);
        assert_eq!(bars[0], Some(1.0));
        assert_eq!(bars[1..10], [None; 9]);
        assert_eq!(bars[10..], [Some(7.0), Some(7.0), None, Some(0.0), None]);
    }

    #[test]
    fn points_are_bounded_and_keep_peaks() {
        let mut chart_points = ChartPoints::default();
        for second in 1..=5_000 {
            let value = if second == 4_993 { 9.0 } else { 1.0 };
            add(&mut chart_points, second, Some(value));
        }
        assert_eq!(chart_points.members[&Id(0)].len(), MAX_POINTS);
        assert_eq!(chart_points.bar_time(30) * 30, PERIOD);
        assert_eq!(chart_points.bars(Id(0), 0, 30)[..3], [1.0, 9.0, 1.0].map(Some));
        chart_points.add(&[], SECOND * 5_001, SECOND);
        assert!(chart_points.is_empty());
    }
}
