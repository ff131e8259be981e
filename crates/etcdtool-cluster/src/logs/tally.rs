//! Counters for repeated log messages.

/// A pause of more than this many seconds starts a new series, because a log can cover months.
const MAX_PAUSE: i64 = 600;

/// The latest series of a message.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    pub count: u64,
    /// The largest amount, in seconds or bytes.
    pub largest: f64,
    /// Unix time of the last message.
    pub time: Option<i64>,
    /// Unix time of the first message.
    pub first: Option<i64>,
    /// The last message, or the part of it that may be shown.
    pub text: String,
}

impl Tally {
    pub(super) fn add(&mut self, time: Option<i64>, amount: f64, text: &str) {
        if self.has_ended(time) {
            *self = Self::default();
        }
        self.extend(time, amount, text);
    }

    /// Adds a message to the series, however long the pause was.
    pub(super) fn extend(&mut self, time: Option<i64>, amount: f64, text: &str) {
        self.count += 1;
        self.largest = self.largest.max(amount);
        self.first = self.first.or(time);
        self.time = time;
        text.clone_into(&mut self.text);
    }

    /// Whether a message at this time would begin a new series.
    pub(super) fn has_ended(&self, time: Option<i64>) -> bool {
        self.is_older(MAX_PAUSE, time)
    }

    /// The seconds from the first message to the last one.
    pub fn span(&self) -> i64 {
        let times = self.first.zip(self.time);
        times.map_or(0, |(first, last)| last - first)
    }

    /// Whether the last message precedes this time by more than `seconds`.
    pub(super) fn is_older(&self, seconds: i64, time: Option<i64>) -> bool {
        let times = self.time.zip(time);
        times.is_some_and(|(last, time)| time - last > seconds)
    }
}
