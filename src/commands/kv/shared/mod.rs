//! Code shared by the key commands.

pub mod condition;
pub(super) mod expiry;
pub mod fence;
pub mod file_options;
pub mod import_output;
pub mod import_report;
pub mod import_summary;
pub mod kubernetes;
pub mod levels;
pub mod missing;
pub mod notices;
pub mod readable;
pub mod reading;
pub mod rows;
pub mod show;
pub mod stoppable;
pub mod undo;
pub mod undo_log;

/// The hint after keeping a key that was written during a prompt. Running the same command again
/// would not help if the key is written all the time.
pub(super) const OVERWRITE_HINT: &str =
    "--yes skips the prompt, and overwrites keys even if another client keeps writing them";
