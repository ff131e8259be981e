//! The values of `-o` that a command accepts.

use std::ffi::OsString;

use clap::{Arg, ValueEnum};
use clap_complete::engine::{ArgValueCandidates, possible_value_candidates};

use crate::cli::groups::{has, row_of};
use crate::cli::row::Fact;
use crate::settings::options::OutputChoice;

/// If the argument is `-o`, makes it complete only the formats that this command accepts with
/// these words.
pub(super) fn with_formats(argument: Arg, command: &str, words: &[OsString]) -> Arg {
    if argument.get_long() != Some("output") {
        return argument;
    }
    let is_accepted = |format: &&OutputChoice| match format {
        OutputChoice::Table | OutputChoice::Wide => has_table(command, words),
        OutputChoice::Metrics => has(command, Fact::Metrics),
        OutputChoice::Name => has(command, Fact::Names),
        _ => true,
    };
    let formats: Vec<_> = OutputChoice::value_variants()
        .iter()
        .filter(is_accepted)
        .filter_map(|format| Some(format.to_possible_value()?.hide(false)))
        .collect();
    argument.add(ArgValueCandidates::new(move || possible_value_candidates(formats.clone())))
}

fn has_table(command: &str, words: &[OsString]) -> bool {
    let facts = row_of(command).map(|row| row.facts).unwrap_or_default();
    facts.iter().all(|fact| match fact {
        Fact::NoTable => false,
        Fact::TableWith(flag) => words.iter().any(|word| word == flag),
        _ => true,
    })
}
