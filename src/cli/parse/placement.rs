//! Finds the command in a line whose flags stand before it, as in `etcdctl --consistency s get a`.

use std::ffi::OsString;

use clap::{Arg, Command};
use etcdtool_client::base::mode::Mode;

use super::aliases::aliased;
use super::words::{Word, classify, find, takes_value};

/// Reorders the line so that the command names come right after the program name, followed by all
/// flags. As in cobra, a flag belongs to the subcommand wherever it appears. Aliases are replaced
/// with the real names.
pub(in crate::cli) fn command_first(
    root: &Command,
    line: &[OsString],
    mode: Mode,
) -> Vec<OsString> {
    let Some((program, rest)) = line.split_first() else {
        return Vec::new();
    };

    let mut sorted = vec![program.clone()];
    let mut rest = rest.to_vec();
    let mut path = vec![root];
    while let Some(parent) = path.last()
        && parent.has_subcommands()
    {
        let index = if mode.is_drop_in() {
            next_name_for_cobra(&path, &rest)
        } else {
            next_name(&path, &rest, subcommand).or_else(|| next_name(&path, &rest, aliased))
        };

        let Some(index) = index else { break };
        let mut name = rest.remove(index);
        if mode.is_native()
            && let Some(command) = aliased(parent, &name)
        {
            name = command.get_name().into();
        }

        let found = subcommand(parent, &name);
        sorted.push(name);
        match found {
            Some(command) => path.push(command),
            None => break,
        }
    }

    sorted.append(&mut rest);
    sorted
}

/// The index of the next subcommand's name, by cobra's rules: an unknown flag takes the next word
/// as its value, and combined short flags never do.
fn next_name_for_cobra(path: &[&Command], words: &[OsString]) -> Option<usize> {
    let mut words = words.iter().map(|word| word.to_string_lossy()).enumerate();
    loop {
        let (index, word) = words.next().filter(|(_, word)| word != "--")?;
        if !word.starts_with('-') && !word.is_empty() {
            return Some(index);
        }
        let is_single = word.starts_with("--") || word.chars().count() == 2;
        let is_help = path.len() == 1 && is_help(&word);
        let known = path.iter().find_map(|command| find(command, &word));
        if is_single && !word.contains('=') && !is_help && known.is_none_or(takes_value) {
            words.next();
        }
    }
}

/// The index of the first word that names a subcommand and is preceded only by known flags and
/// their values. A flag is known if a command in `path`, that subcommand, or one below it defines
/// it.
fn next_name(
    path: &[&Command],
    words: &[OsString],
    named: for<'a> fn(&'a Command, &OsString) -> Option<&'a Command>,
) -> Option<usize> {
    let parent = path.last()?;
    let mut commands =
        words.iter().enumerate().filter_map(|(index, name)| Some((index, named(parent, name)?)));
    let has_all_flags = |(index, command): &(usize, &Command)| {
        let find = |flag: &str| {
            let known = path.iter().find_map(|command| find(command, flag));
            known.or_else(|| find_below(command, flag, words))
        };
        first_argument(words, find) == Some(*index)
    };
    commands.find(has_all_flags).map(|(index, _)| index)
}

/// The index of the first argument that can be a command's name; `None` after `--`, and after an
/// unknown flag whose value it may be.
pub(in crate::cli) fn first_argument<'a>(
    words: &'a [OsString],
    find: impl Fn(&str) -> Option<&'a Arg>,
) -> Option<usize> {
    for word in classify(words, find) {
        match word {
            Word::Argument(index) if !matches!(words.get(index)?.to_str(), Some("" | "-")) => {
                return Some(index);
            }
            Word::Unknown(flag) if !is_help(&flag) => break,
            Word::Separator => break,
            _ => {}
        }
    }
    None
}

/// Whether this is a help flag. `find` cannot see those, because clap adds them only when it
/// parses.
fn is_help(flag: &str) -> bool {
    matches!(flag, "--help" | "-h")
}

/// Looks up a flag in the command, or in any of its subcommands that `words` names.
pub(in crate::cli) fn find_below<'a>(
    command: &'a Command,
    flag: &str,
    words: &[OsString],
) -> Option<&'a Arg> {
    let mut below = words
        .iter()
        .filter_map(|name| subcommand(command, name).or_else(|| aliased(command, name)));
    find(command, flag).or_else(|| below.find_map(|command| find_below(command, flag, words)))
}

/// The subcommand with that name or alias, or the only one with that prefix.
pub(in crate::cli) fn subcommand<'a>(parent: &'a Command, name: &OsString) -> Option<&'a Command> {
    let name = name.to_str().filter(|name| !name.is_empty())?;
    let has_prefix = |command: &&Command| {
        let names = command.get_name_and_visible_aliases();
        names.iter().any(|known| known.starts_with(name))
    };
    if let Some(exact) = parent.find_subcommand(name) {
        return Some(exact);
    }
    let mut candidates = parent.get_subcommands().filter(has_prefix);
    match (candidates.next(), candidates.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::parse::grammar::whole;
    use crate::cli::{Parsed, parse};

    fn words(line: &[String]) -> Vec<OsString> {
        line.iter().map(OsString::from).collect()
    }

    /// Every command that can be run, with its path.
    fn commands<'a>(
        command: &'a Command,
        path: &[String],
        all: &mut Vec<(Vec<String>, &'a Command)>,
    ) {
        if !command.has_subcommands() {
            all.push((path.to_vec(), command));
        }
        for below in command.get_subcommands().filter(|it| !it.is_hide_set()) {
            commands(below, &[path, &[below.get_name().to_owned()]].concat(), all);
        }
    }

    /// The flag with a value, as one word and as two.
    fn spellings(flag: &Arg, mode: Mode) -> Vec<Vec<String>> {
        let Some(long) = flag.get_long() else {
            return Vec::new();
        };
        let name = format!("--{long}");
        if !takes_value(flag) {
            // cobra takes the next word as its value where the flag is unknown.
            let alone = (!mode.is_drop_in()).then(|| vec![name.clone()]);
            return alone.into_iter().chain([vec![format!("{name}=true")]]).collect();
        }
        let values = flag.get_possible_values();
        let value = values.first().map_or("1", |value| value.get_name());
        vec![vec![format!("{name}={value}")], vec![name, value.to_owned()]]
    }

    #[test]
    fn flags_of_every_command_may_precede_its_name() {
        for mode in [Mode::Native, Mode::Etcdctl] {
            let root = whole(mode);
            let mut all = Vec::new();
            commands(&root, &[], &mut all);
            assert!(all.len() > 40, "{}", all.len());
            for (path, command) in all {
                let flags = command.get_arguments().filter(|it| !it.is_positional());
                for flag in flags.flat_map(|flag| spellings(flag, mode)) {
                    let program = [mode.program().to_owned()];
                    let usual = [&program[..], &path, &flag].concat();
                    for place in 0..path.len() {
                        let (before, after) = path.split_at(place);
                        let line = [&program[..], before, &flag, after].concat();
                        let sorted = command_first(&root, &words(&line), mode);
                        assert_eq!(sorted, words(&usual), "{line:?}");
                    }
                }
            }
        }
    }

    fn read(line: &str, mode: Mode) -> String {
        let line = format!("{} {line}", mode.program());
        let line = line.split(' ').map(OsString::from).collect();
        match parse(line, mode, false) {
            Parsed::Run(cli) => format!("{cli:?}"),
            Parsed::Text(text) => text,
            Parsed::Wrong(error) => error.etcdctl_text(),
        }
    }

    #[test]
    fn combined_short_flags_are_read_like_separate_ones() {
        for (combined, separate) in [
            ("-qo json rm k", "del k -q -o json"),
            ("-qo json --limit 1 get a", "get a --limit 1 -q -o json"),
            ("-qn lock kube get pods", "kube get pods -q -n lock"),
        ] {
            assert_eq!(read(combined, Mode::Native), read(separate, Mode::Native), "{combined}");
        }
    }

    #[test]
    fn position_of_flags_does_not_matter() {
        for (before, after) in [
            ("--consistency s get a", "get --consistency s a"),
            ("member --consistency s list", "member list --consistency s"),
            ("--limit 1 -w json ge a", "get a --limit 1 -w json"),
            ("--help get", "get --help"),
        ] {
            for mode in [Mode::Native, Mode::Etcdctl] {
                assert_eq!(read(before, mode), read(after, mode), "{before}");
            }
        }
        // cobra takes `get` as the value of a flag that the root lacks.
        assert!(read("--prefix get a", Mode::Etcdctl).contains("unknown command \"a\""));
        assert_eq!(read("--prefix get a", Mode::Native), read("get --prefix a", Mode::Native));
        assert!(read("--nope get a", Mode::Native).contains("--nope"));
    }
}
