//! Gives every program that the tests start the default signal handlers, also below `nohup` or in a
//! script's background.

use std::fs;
use std::sync::Once;

use rustix::process::Signal;
use tokio::signal::unix::{SignalKind, signal};

/// The signals that `nohup`, `perf` and shells make their children ignore.
const OFTEN_IGNORED: [Signal; 5] =
    [Signal::HUP, Signal::INT, Signal::QUIT, Signal::TERM, Signal::USR2];

/// A child process inherits ignored signals, but not handlers. So each ignored signal gets a
/// handler that does nothing.
pub(crate) fn use_default_signals() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let ignored = ignored_signals();
        let install_handlers = move || {
            super::block_on(async {
                for number in OFTEN_IGNORED.map(Signal::as_raw) {
                    if ignored & 1 << (number - 1) != 0 {
                        let _ = signal(SignalKind::from_raw(number)).unwrap();
                    }
                }
            });
        };
        // The caller may be inside a tokio runtime, which allows no second one on the same thread.
        std::thread::spawn(install_handlers).join().unwrap();
    });
}

/// The signals that this process ignores, as a bit mask.
fn ignored_signals() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    u64::from_str_radix(mask.unwrap().trim(), 16).unwrap()
}
