//! The values of `-o` that a command accepts.

use clap::{Arg, ValueEnum};
use clap_complete::engine::{ArgValueCandidates, possible_value_candidates};

use crate::settings::options::OutputChoice;

/// The commands whose output is a stream without a table.
#[rustfmt::skip]
const STREAMS: &[&str] = &["export", "diff", "mirror", "make-mirror", "lease keep-alive", "elect", "top", "kube diff"];

/// If the argument is `-o`, makes it complete only the formats that this command accepts.
pub(super) fn with_formats(argument: Arg, command: &str) -> Arg {
    if argument.get_long() != Some("output") {
        return argument;
    }
    let is_accepted = |format: &&OutputChoice| match format {
        OutputChoice::Table | OutputChoice::Wide => !STREAMS.contains(&command),
        OutputChoice::Metrics => matches!(command, "health" | "backup status"),
        OutputChoice::Name => command == "kube get",
        _ => true,
    };
    let formats: Vec<_> = OutputChoice::value_variants()
        .iter()
        .filter(is_accepted)
        .filter_map(|format| Some(format.to_possible_value()?.hide(false)))
        .collect();
    argument.add(ArgValueCandidates::new(move || possible_value_candidates(formats.clone())))
}
