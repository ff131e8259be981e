//! What all commands have in common: their arguments, settings, output, errors and signals.

mod abbreviations;
mod dropped_words;
pub(crate) mod error_table;
mod errors;
mod exit_codes;
mod hints;
mod nohup;
mod oversized;
mod pasted;
mod piped_questions;
mod pipes;
mod program_name;
mod saved_files;
pub(crate) mod schema;
mod secrets;
mod settings;
mod stopping;
mod suggestions;
mod tables;
mod terminal_cluster;
mod terminal_text;
mod values;
mod variables;
mod verbosity;
mod yes;
