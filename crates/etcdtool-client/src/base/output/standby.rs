//! A thread that runs the runtime's tasks while the output is stalled, so that connections answer
//! pings and scans read ahead. With a reader that keeps up, the thread only sleeps.

use std::cell::RefCell;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use tokio::runtime::Runtime;

use super::clock::{is_stalled, time_until_stall};

/// The thread starts only after this much output. Less fits into a pipe, so short commands need not
/// pay for a thread.
const START_AFTER: usize = 16 << 10;
/// How often the thread checks whether the stall is over.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);
/// The size of the main thread's stack, because the same tasks run on both threads.
const STACK_SIZE: usize = 8 << 20;

thread_local! {
    static STATE: RefCell<Option<State>> = const { RefCell::new(None) };
}

struct State {
    runtime: Arc<Runtime>,
    written: usize,
    is_over: Arc<AtomicBool>,
    thread: Option<JoinHandle<()>>,
}

/// Covers the current thread's writes until it is dropped.
pub(in crate::base) struct Standby;

impl Standby {
    pub(in crate::base) fn for_runtime(runtime: Arc<Runtime>) -> Self {
        STATE.set(Some(State { runtime, written: 0, is_over: Arc::default(), thread: None }));
        Self
    }
}

impl Drop for Standby {
    fn drop(&mut self) {
        if let Some(State { is_over, thread: Some(thread), .. }) = STATE.take() {
            is_over.store(true, Ordering::SeqCst);
            thread.thread().unpark();
            let _ = thread.join();
        }
    }
}

/// Starts the thread if a write of this many bytes may block.
pub(super) fn expect_write(bytes: usize) {
    STATE.with_borrow_mut(|state| {
        let Some(state) = state else {
            return;
        };
        state.written = state.written.saturating_add(bytes);
        if state.written < START_AFTER || state.thread.is_some() {
            return;
        }

        let runtime = Arc::clone(&state.runtime);
        let is_over = Arc::clone(&state.is_over);
        let builder = thread::Builder::new().stack_size(STACK_SIZE);
        // Go on if the thread cannot start, because the tasks then only wait for the write.
        state.thread = builder.spawn(move || run(&runtime, &is_over)).ok();
    });
}

fn run(runtime: &Runtime, is_over: &AtomicBool) {
    while !is_over.load(Ordering::SeqCst) {
        if is_stalled() {
            runtime.block_on(async { tokio::time::sleep(CHECK_INTERVAL).await });
        } else {
            thread::park_timeout(time_until_stall());
        }
    }
}
