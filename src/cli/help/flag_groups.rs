//! Chooses the flags for `-h`, and the headings for `--help`. They are in a table and not in
//! attributes, because commands share structs of flags but need different headings, and because the
//! drop-in's help has none.

use clap::Arg;

const TABLE: &str = include_str!("flag_groups.txt");
/// The label of the table line that lists the flags for `-h`.
const COMMON: &str = "-h";
const OTHERS: &str = "Other options";

/// The arguments that `-h` shows, without their details.
pub(in crate::cli) fn common(command: &str, mut arguments: Vec<Arg>) -> Vec<Arg> {
    if let Some((_, flags)) = lines(command).find(|(name, _)| *name == COMMON) {
        arguments.retain(|it| it.is_positional() || position(it, flags).is_some());
        arguments.sort_by_key(|it| position(it, flags));
    }
    let plain = |it: Arg| it.long_help(None::<&str>).help_heading(None::<&str>);
    arguments.into_iter().map(plain).collect()
}

/// All arguments with their headings, in the order of the table.
pub(in crate::cli) fn grouped(command: &str, arguments: Vec<Arg>) -> Vec<Arg> {
    let groups: Vec<_> = lines(command).filter(|(name, _)| *name != COMMON).collect();
    if groups.is_empty() {
        return arguments;
    }
    let (mut sorted, mut rest): (Vec<_>, Vec<_>) =
        arguments.into_iter().partition(Arg::is_positional);
    for (heading, flags) in groups {
        let mut group: Vec<_> = rest.extract_if(.., |it| position(it, flags).is_some()).collect();
        group.sort_by_key(|it| position(it, flags));
        sorted.extend(group.into_iter().map(|it| it.help_heading(heading)));
    }
    sorted.extend(rest.extract_if(.., |it| it.get_help_heading().is_some()));
    sorted.extend(rest.into_iter().map(|it| it.help_heading(OTHERS)));
    sorted
}

/// Returns the label and the flags of each line in the command's block of the table.
fn lines(command: &str) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
    let mut blocks = TABLE.split("\n\n").filter_map(|it| it.split_once('\n'));
    let block = blocks.find(|(commands, _)| commands.split(", ").any(|it| it == command));
    let (_, lines) = block.unwrap_or_default();
    lines.lines().filter_map(|line| line.split_once(": "))
}

fn position(flag: &Arg, flags: &str) -> Option<usize> {
    flags.split(' ').position(|it| flag.get_long() == Some(it))
}
