//! Measures the watch events of a load test, from sending a put to receiving its event.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use etcdtool_client::Result;
use tokio::time::{self, Instant};

use super::{Measured, Part};

/// After this time without an event, the missing ones count as lost.
const TIMEOUT: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(5);

/// Counts events and measures their latencies. Each value starts with the time when its put was
/// sent.
#[derive(Debug)]
pub struct Events {
    start: Instant,
    expected: Cell<u64>,
    last: Cell<Instant>,
    measured: RefCell<Measured>,
}

impl Events {
    /// The size of the timestamp in a value, in bytes.
    pub const STAMP: usize = size_of::<u64>();

    pub fn new() -> Result<Self> {
        let start = Instant::now();
        Ok(Self {
            start,
            expected: Cell::new(0),
            last: Cell::new(start),
            measured: RefCell::new(Measured::new()?),
        })
    }

    /// Writes the present time into a value that is sent now.
    pub fn stamp(&self, value: &mut [u8]) {
        if let Some(stamp) = value.first_chunk_mut() {
            let now = self.start.elapsed().as_nanos();
            *stamp = u64::try_from(now).unwrap_or(u64::MAX).to_be_bytes();
        }
    }

    /// Records a successful put, which should produce one event for each of `watchers`.
    pub fn expect(&self, watchers: u64) {
        self.expected.set(self.expected.get() + watchers);
    }

    /// Adds an event with this value.
    pub fn receive(&self, value: &[u8]) {
        if let Some(stamp) = value.first_chunk() {
            let sent = Duration::from_nanos(u64::from_be_bytes(*stamp));
            let latency = self.start.elapsed().saturating_sub(sent);
            self.measured.borrow_mut().note(latency, Ok(()));
            self.last.set(Instant::now());
        }
    }

    pub fn missing(&self) -> u64 {
        let received = self.measured.borrow().answered();
        self.expected.get().saturating_sub(received)
    }

    /// Waits until no event is missing, or none has come for a while.
    pub async fn settle(&self) {
        self.last.set(Instant::now());
        while self.missing() > 0 && self.last.get().elapsed() < TIMEOUT {
            time::sleep(PAUSE).await;
        }
    }

    /// Returns what was measured in a load of this duration, and starts again.
    pub fn take(&self, took: Duration) -> Result<Part> {
        let mut measured = self.measured.replace(Measured::new()?);
        measured.took = took;
        self.expected.set(0);
        Ok(Part { name: "event", measured })
    }
}
