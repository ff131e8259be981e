//! The metrics of a member, and what happened between two samples of them.

use std::time::Instant;

use etcdtool_client::{Connection, Result};

/// The most series of a histogram that are examined one by one. etcd has one for each peer.
const MAX_SERIES: usize = 100;

/// All metrics of a member at one moment, in Prometheus's text format.
#[derive(Clone, Debug)]
pub struct Sample {
    text: String,
    taken: Instant,
    member: Option<u64>,
    clock_difference: Option<[f64; 2]>,
}

impl Sample {
    /// Reads `/metrics` at the first endpoint of the connection.
    pub async fn take(connection: &Connection) -> Result<Self> {
        let response = connection.metrics().await?;
        Ok(Self {
            member: response.member(),
            clock_difference: response.clock_difference,
            ..Self::new(response.text, Instant::now())
        })
    }

    pub fn new(text: String, taken: Instant) -> Self {
        Self { text, taken, member: None, clock_difference: None }
    }

    /// The ID of the member. `None` if these are the metrics of something else.
    pub fn member(&self) -> Option<u64> {
        self.member
    }

    /// Lower and upper bound for the member's clock minus the local clock, in seconds.
    pub fn clock_difference(&self) -> Option<[f64; 2]> {
        self.clock_difference
    }

    pub(crate) fn seconds_since(&self, earlier: &Self) -> f64 {
        self.taken.duration_since(earlier.taken).as_secs_f64()
    }

    /// The value of a metric, or the sum of all its series. `None` if the member doesn't have it.
    pub fn value(&self, name: &str) -> Option<f64> {
        self.value_where(name, |_| true)
    }

    /// Sums the series whose labels match, such as `{grpc_code="OK",grpc_type="unary"}`. Returns 0
    /// if the metric exists but no series matches.
    pub(crate) fn value_where(&self, name: &str, matches: impl Fn(&str) -> bool) -> Option<f64> {
        let mut sum = None;
        for (labels, value) in self.series(name) {
            let sum = sum.get_or_insert(0.0);
            if matches(labels) {
                *sum += value;
            }
        }
        sum
    }

    /// Sums the series in which the label `key` has this member ID. Returns 0 if there are none.
    pub(crate) fn value_for_member(&self, name: &str, key: &str, id: u64) -> f64 {
        let id = format!("{id:x}");
        self.value_where(name, |labels| label(labels, key) == Some(id.as_str())).unwrap_or(0.0)
    }

    /// The label `key` of a metric's current series. A gauge such as `etcd_cluster_version` keeps
    /// its earlier series, with the value 0.
    pub fn current_label(&self, name: &str, key: &str) -> Option<&str> {
        let (labels, _) = self.series(name).find(|(_, value)| *value > 0.0)?;
        label(labels, key)
    }

    /// The labels and the value of each series of a metric.
    pub fn series<'a>(&'a self, name: &str) -> impl Iterator<Item = (&'a str, f64)> {
        self.text.lines().filter_map(move |line| {
            let rest = line.strip_prefix(name)?;
            let end = match rest.as_bytes().first()? {
                b'{' => rest.rfind('}')? + 1,
                b' ' => 0,
                _ => return None,
            };
            let (labels, value) = rest.split_at_checked(end)?;
            let value: f64 = value.split_ascii_whitespace().next()?.parse().ok()?;
            value.is_finite().then_some((labels, value))
        })
    }

    /// The increase of a counter per second. `None` if the member has restarted in between.
    pub fn rate_since(&self, earlier: &Self, name: &str) -> Option<f64> {
        self.rate_since_where(earlier, name, |_| true)
    }

    /// Like `rate_since`, but only for the series whose labels match.
    pub(crate) fn rate_since_where(
        &self,
        earlier: &Self,
        name: &str,
        matches: impl Fn(&str) -> bool,
    ) -> Option<f64> {
        let seconds = self.seconds_since(earlier);
        let before = earlier.value_where(name, &matches)?;
        let increase = self.value_where(name, &matches)? - before;
        (seconds > 0.0 && increase >= 0.0).then_some(increase / seconds)
    }

    /// The mean of the events that a histogram has counted since an earlier sample. `None` if there
    /// were too few.
    pub(crate) fn mean_since(&self, earlier: &Self, name: &str, min_count: f64) -> Option<f64> {
        let increase = |part: &str| {
            let name = format!("{name}_{part}");
            Some(self.value(&name)? - earlier.value(&name)?)
        };
        let count = increase("count").filter(|count| *count >= min_count)?;
        Some(increase("sum")? / count)
    }

    /// The 99th percentile of the events that a histogram has counted since an earlier sample.
    /// `None` if there were none.
    ///
    /// If the events are few or take similar times, the percentile is among the slowest ones.
    /// Interpolation would put it at the top of their bucket, which can be twice their time.
    pub fn p99_since(&self, earlier: &Self, name: &str) -> Option<f64> {
        let interpolated = self.quantile_since(earlier, name, 0.99)?;
        let buckets = self.buckets_since(earlier, name, "");
        let (_, total) = *buckets.last()?;
        let has_slower_bucket =
            buckets.iter().any(|(_, count)| (0.99 * total..total).contains(count));
        if has_slower_bucket {
            return Some(interpolated);
        }

        let sum = format!("{name}_sum");
        let series = self.series(&sum).take(MAX_SERIES);
        let slowest = series.filter_map(|(labels, _)| self.slowest_since(earlier, name, labels));
        Some(slowest.reduce(f64::max).unwrap_or(interpolated))
    }

    /// The time that the slowest event in one series of a histogram is known to have taken: the
    /// events in the highest bucket share the part of the sum that the faster ones cannot explain.
    fn slowest_since(&self, earlier: &Self, name: &str, labels: &str) -> Option<f64> {
        let sum = |sample: &Self| sample.value_where(&format!("{name}_sum"), |it| it == labels);
        let mut unexplained = sum(self)? - sum(earlier)?;
        let buckets = self.buckets_since(earlier, name, labels.trim_matches(['{', '}']));
        let (_, total) = *buckets.last().filter(|(_, total)| *total > 0.0)?;

        let mut from = 0.0;
        let mut counted = 0.0;
        for (to, count) in buckets {
            if count >= total {
                return Some((unexplained / (total - counted)).max(from).min(to));
            }
            unexplained -= (count - counted) * to;
            from = to;
            counted = count;
        }
        None
    }

    /// A quantile of the events that a histogram has counted since an earlier sample, interpolated
    /// as in Prometheus. `None` if there were none.
    fn quantile_since(&self, earlier: &Self, name: &str, quantile: f64) -> Option<f64> {
        let buckets = self.buckets_since(earlier, name, "");
        let total = buckets.last()?.1;
        if total <= 0.0 {
            return None;
        }
        let rank = quantile * total;
        let mut from = 0.0;
        let mut counted = 0.0;
        for (to, count) in buckets {
            if count >= rank {
                // The last bucket has no upper limit, so return its lower limit instead of
                // interpolating.
                let part = (rank - counted) / (count - counted);
                return Some(if to.is_finite() { from + (to - from) * part } else { from });
            }
            from = to;
            counted = count;
        }
        None
    }

    /// The limits of the highest bucket that at least two, and more than half, of a histogram's
    /// events since an earlier sample have reached. `None` if there were fewer than two.
    pub(crate) fn majority_bucket_since(&self, earlier: &Self, name: &str) -> Option<[f64; 2]> {
        let buckets = self.buckets_since(earlier, name, "");
        let (_, total) = *buckets.last().filter(|(_, total)| *total >= 2.0)?;

        let mut from = 0.0;
        for (to, count) in buckets {
            // More than half of two or more events are at least two.
            if total - count <= total / 2.0 {
                return Some([from, to]);
            }
            from = to;
        }
        None
    }

    /// The number of events in the buckets of a histogram that lie above `limit`.
    pub(crate) fn count_above(&self, name: &str, limit: f64) -> f64 {
        let buckets = self.buckets(name, "");
        let count = |bucket: Option<&(f64, f64)>| bucket.map_or(0.0, |it| it.1);
        count(buckets.last()) - count(buckets.iter().rfind(|it| it.0 <= limit))
    }

    /// Like `buckets`, but counts only the events since an earlier sample.
    fn buckets_since(&self, earlier: &Self, name: &str, filter: &str) -> Vec<(f64, f64)> {
        let mut buckets = self.buckets(name, filter);
        for (bucket, before) in buckets.iter_mut().zip(earlier.buckets(name, filter)) {
            bucket.1 -= before.1;
        }
        buckets
    }

    /// The upper limit of each bucket of a histogram, and the number of events up to that limit,
    /// over all series whose labels contain `filter`.
    fn buckets(&self, name: &str, filter: &str) -> Vec<(f64, f64)> {
        let mut buckets: Vec<(f64, f64)> = Vec::new();
        let name = format!("{name}_bucket");
        for (labels, count) in self.series(&name).filter(|(labels, _)| labels.contains(filter)) {
            let Some(limit) = label(labels, "le").and_then(|it| it.parse::<f64>().ok()) else {
                continue;
            };
            match buckets.iter_mut().find(|bucket| bucket.0 == limit) {
                Some(bucket) => bucket.1 += count,
                None => buckets.push((limit, count)),
            }
        }
        buckets.sort_by(|one, other| one.0.total_cmp(&other.0));
        buckets
    }
}

/// The value of one label in a series' labels, such as `{code="OK",type="unary"}`.
pub(crate) fn label<'a>(labels: &'a str, name: &str) -> Option<&'a str> {
    labels.split(['{', ',']).find_map(|pair| {
        let (value, _) = pair.strip_prefix(name)?.strip_prefix("=\"")?.split_once('"')?;
        Some(value)
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    const BEFORE: &str = "\
# TYPE fsync histogram
fsync_bucket{le=\"0.001\"} 10
fsync_bucket{le=\"0.002\"} 10
fsync_bucket{le=\"+Inf\"} 10
calls{code=\"OK\",method=\"Get {x}\"} 5
calls{code=\"Unavailable\"} 1
memory 3.1719424e+07
";
    const AFTER: &str = "\
fsync_bucket{le=\"0.001\"} 60
fsync_bucket{le=\"0.002\"} 110
fsync_bucket{le=\"+Inf\"} 110
calls{code=\"OK\",method=\"Get {x}\"} 15 1700000000
calls{code=\"Unavailable\"} 3
memory NaN
memory_max 1
";

    fn samples() -> (Sample, Sample) {
        let start = Instant::now();
        let later = start + Duration::from_secs(2);
        (Sample::new(BEFORE.to_owned(), start), Sample::new(AFTER.to_owned(), later))
    }

    #[test]
    fn values_are_sums_of_the_matching_series() {
        let (before, after) = samples();
        assert_eq!(before.value("memory"), Some(31_719_424.0));
        assert_eq!(after.value("memory"), None);
        assert_eq!(after.value("mem"), None);
        assert_eq!(after.value("calls"), Some(18.0));
        let failed = |labels: &str| labels.contains("code=\"Unavailable\"");
        assert_eq!(after.value_where("calls", failed), Some(3.0));
        assert_eq!(after.value_where("calls", |_| false), Some(0.0));
    }

    #[test]
    fn rates_and_quantiles_cover_the_time_between_two_samples() {
        let (before, after) = samples();
        assert_eq!(after.rate_since(&before, "calls"), Some(6.0));
        assert_eq!(before.rate_since(&after, "calls"), None);
        assert_eq!(after.quantile_since(&before, "fsync", 0.5), Some(0.001));
        assert_eq!(after.quantile_since(&before, "fsync", 0.75), Some(0.0015));
        assert_eq!(after.quantile_since(&after, "fsync", 0.99), None);
        assert_eq!(after.count_above("fsync", 0.0), 110.0);
        assert_eq!(after.count_above("fsync", 0.001), 50.0);
        assert_eq!(after.quantile_since(&before, "missing", 0.99), None);
    }

    /// A histogram with etcd's buckets for disks. Each series has its labels and its events in
    /// milliseconds.
    fn histogram(series: &[(&str, &[u32])]) -> Sample {
        let mut text = String::new();
        for (labels, events) in series {
            for limit in (0..14).map(|power| f64::from(1 << power)).chain([f64::INFINITY]) {
                let count = events.iter().filter(|it| f64::from(**it) <= limit).count();
                text += &format!("x_bucket{{{labels},le=\"{}\"}} {count}\n", limit / 1e3);
            }
            let sum = f64::from(events.iter().sum::<u32>()) / 1e3;
            text += &format!("x_sum{{{labels}}} {sum}\n");
        }
        Sample::new(text, Instant::now())
    }

    #[test]
    fn p99_among_the_slowest_events_is_their_known_time() {
        let one_of_many = [[3; 199].as_slice(), &[500]].concat();
        for (events, expected) in [
            (&[130][..], 130.0),
            (&[2, 2, 130], 130.0),
            (&[150; 10], 150.0),
            (&[3, 3, 300], 298.0),
            (&[65, 65, 65, 260], 256.0),
            (&[20_000], 20_000.0),
            (&[143; 200], 143.0),
            (&one_of_many, 4.0),
        ] {
            let before = histogram(&[("a=\"1\"", &[700])]);
            let after = histogram(&[("a=\"1\"", &[&[700], events].concat())]);
            assert_eq!((after.p99_since(&before, "x").unwrap() * 1e3).round(), expected);
        }
    }

    #[test]
    fn near_peer_does_not_hide_a_distant_one() {
        let before = histogram(&[("To=\"a\"", &[]), ("To=\"ab\"", &[])]);
        let after = histogram(&[("To=\"a\"", &[130, 130]), ("To=\"ab\"", &[250, 250])]);
        assert_eq!(after.p99_since(&before, "x"), Some(0.25));
    }

    #[test]
    fn events_above_all_limits_have_the_highest_limit() {
        let sample = |count| {
            let text = format!("x_bucket{{le=\"8.192\"}} 0\nx_bucket{{le=\"+Inf\"}} {count}\n");
            Sample::new(text, Instant::now())
        };
        assert_eq!(sample(5).quantile_since(&sample(0), "x", 0.99), Some(8.192));
    }
}
