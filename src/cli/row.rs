//! What the program has to know about a command before it has parsed the line.

use clap::Command as Grammar;

pub(super) struct Row {
    pub(super) name: &'static str,
    pub(super) origin: Origin,
    pub(super) facts: &'static [Fact],
    /// Names known from docker, gh and shells. They are kept out of the grammar, so that they
    /// neither make an abbreviation ambiguous nor appear in the help.
    pub(super) aliases: &'static [&'static str],
    pub(super) subcommands: &'static [Row],
    /// Adds the command's arguments, its subcommands and its help.
    pub(super) augment: fn(Grammar) -> Grammar,
}

/// Whether etcdctl has a command.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Both,
    Ours,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fact {
    /// The command changes nothing by default. So its abbreviation needs no confirmation, and a
    /// hint may suggest it.
    Reads,
    /// The command prompts, but has no `GuardOptions`. Its help then shows `--yes`.
    Prompts,
    /// An argument can be a value or a password, so errors do not repeat an unknown flag.
    Secrets,
    /// The output is a stream, so completion does not offer `-o table`.
    NoTable,
    /// Like `NoTable`, unless the line has this flag.
    TableWith(&'static str),
    /// The command has `-o metrics`.
    Metrics,
    /// The command has `-o name`.
    Names,
}

/// The row of a top-level command.
pub(super) const fn top(
    name: &'static str,
    origin: Origin,
    facts: &'static [Fact],
    augment: fn(Grammar) -> Grammar,
) -> Row {
    Row { name, origin, facts, aliases: &[], subcommands: &[], augment }
}

/// The row of a subcommand, whose grammar is built with its parent's.
pub(super) const fn sub(name: &'static str, origin: Origin, facts: &'static [Fact]) -> Row {
    top(name, origin, facts, std::convert::identity)
}

impl Row {
    pub(super) const fn aliases(self, aliases: &'static [&'static str]) -> Self {
        Self { aliases, ..self }
    }

    pub(super) const fn with(self, subcommands: &'static [Self]) -> Self {
        Self { subcommands, ..self }
    }

    pub(super) fn has(&self, fact: Fact) -> bool {
        self.facts.contains(&fact)
    }

    pub(super) fn subcommand(&self, name: &str) -> Option<&'static Self> {
        self.subcommands.iter().find(|row| row.name == name)
    }
}
