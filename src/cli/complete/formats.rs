//! The values of `-o` that a command accepts.

use clap::{Arg, ValueEnum};
use clap_complete::engine::{ArgValueCandidates, possible_value_candidates};

use crate::cli::groups::has;
use crate::cli::row::Fact;
use crate::settings::options::OutputChoice;

/// If the argument is `-o`, makes it complete only the formats that this command accepts.
pub(super) fn with_formats(argument: Arg, command: &str) -> Arg {
    if argument.get_long() != Some("output") {
        return argument;
    }
    let is_accepted = |format: &&OutputChoice| match format {
        OutputChoice::Table | OutputChoice::Wide => !has(command, Fact::NoTable),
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
