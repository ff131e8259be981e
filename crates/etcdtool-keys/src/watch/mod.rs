//! A watch that misses no change: its position across restarts, and the changes in revisions that
//! were compacted.

mod cursor;
mod known_keys;
mod resync;
mod tracker;

pub use cursor::CursorFile;
pub use resync::{Gap, Missing, Resync};
pub use tracker::Tracker;
