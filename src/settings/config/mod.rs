//! The config file: contexts, each with the settings for one cluster.

mod edit;
mod file;
mod parse;

pub use edit::{bare, edit, quoted};
pub use file::{ConfigFile, default_file, in_home, is_out_of_reach, is_own_home, set_context};
pub use parse::{Config, Entry, Mistake, NamedContext, check_name, key, parse};

/// The key with the name of the context that is used by default.
pub const CURRENT_CONTEXT: &str = "current-context";
/// The table of the contexts.
pub const CONTEXTS: &str = "contexts";
