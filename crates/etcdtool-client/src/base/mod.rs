//! What every other folder uses: errors, exit codes, environment variables, files, processes,
//! prompts, messages on stderr, and Go's text formats.

pub mod env;
pub mod error;
pub mod exit;
pub mod files;
pub mod golang;
mod message;
pub mod mode;
mod nearest;
mod outcome;
pub mod pattern;
mod printable;
pub mod process;
mod progress;
mod prometheus;
pub mod prompt;
mod reporter;
pub mod runtime;
mod server_error;
pub mod simulation;
mod suggestion;
pub mod time;
pub mod typed_time;
pub mod wrap;
pub mod yaml;

pub use message::{Message, MessageBuilder};
pub use nearest::nearest;
pub use outcome::Outcome;
pub use printable::{
    counted, go_duration, no_response_within, printable, printable_lines, readable_duration,
    rounded, shell_bytes, shell_word, shortened, to_hex, unix_word, without_controls,
};
pub use progress::{BAR_DELAY, Progress, Unit, grouped};
pub use prometheus::MetricsText;
pub use reporter::{MAX_LISTED_KEYS, Reporter};
pub use suggestion::{ConnectionFlags, FlagRole, Suggestion, is_shell_pipe};

pub use crate::message;
