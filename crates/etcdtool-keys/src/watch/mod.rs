//! A watch that misses no change: its position across restarts, and the changes in revisions that
//! were compacted.

mod cursor;
mod initial;
mod known_keys;
mod pages;
mod resync;
#[cfg(test)]
mod simulation;
mod tracker;

pub use cursor::CursorFile;
pub use initial::{Initial, Reported};
pub use resync::{Gap, Missing, Resync};
pub use tracker::{Resynced, Tracker};
