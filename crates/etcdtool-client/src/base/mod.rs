//! What every other folder uses: errors, exit codes, environment variables, files, processes,
//! prompts, messages on stderr, and Go's text formats.

pub(crate) mod deadline;
mod duration_text;
pub mod env;
pub mod error;
pub mod exit;
pub mod files;
pub mod golang;
mod list_text;
pub(crate) mod member_id;
mod message;
pub mod mode;
mod nearest;
mod outcome;
pub mod output;
pub mod pattern;
mod plural;
pub mod printable;
pub mod process;
mod progress;
mod prometheus;
pub mod prompt;
pub(crate) mod protection;
mod refusal;
mod reporter;
pub mod runtime;
mod server_error;
mod shell_quote;
mod shorten;
pub mod simulation;
mod suggestion;
pub mod time;
pub mod typed_time;
pub mod wrap;
pub mod yaml;

pub use base16ct::lower::encode_string as to_hex;
pub use duration_text::{go_duration, no_response_within, readable_duration, rounded};
pub use golang::humanize::readable_size;
pub use list_text::{joined_with_and, some_of};
pub use message::{Message, MessageBuilder};
pub use nearest::nearest;
pub use outcome::Outcome;
pub use plural::counted;
pub use printable::{printable, printable_lines, without_controls};
pub use progress::{BAR_DELAY, Progress, Unit, grouped};
pub use prometheus::MetricsText;
pub use refusal::Refusal;
pub use reporter::{MAX_LISTED_KEYS, Reporter};
pub use shell_quote::{shell_bytes, shell_word, unix_word};
pub use shorten::shortened;
pub use suggestion::{ConnectionFlags, FlagRole, Suggestion, is_shell_pipe};

pub use crate::message;
