//! The help texts of the program and of its commands.

pub(super) mod flag_groups;

use std::ffi::OsString;

use clap::builder::{StyledStr, Styles};
use clap::{Arg, ArgAction, Command};
use etcdtool_client::base::mode::Mode;

use self::flag_groups::{common, grouped};
use super::groups::GROUPS;
use super::parse::grammar::{grammar_for, root, whole};
use super::parse::placement::{command_first, subcommand};
use super::row::Origin;
use crate::commands::local::help::topics;
use crate::commands::local::version::version_of_original;
use crate::output::wrap;

/// The options in the drop-in's `-h`. Like etcdctl's, its `--help` shows all options.
const MOST_USED: &[&str] = &["endpoints", "output", "version"];
/// The help for `etcdtool` without arguments and for `-h`. It fits 24 lines, including the shell
/// prompts before and after it.
const FIRST_SCREEN: &str = "\
One tool for etcd: keys, watches, leases, members, users, maintenance

Usage: etcdtool [--endpoints HOST:PORT,...] <COMMAND>

Keys, watches and leases:
  etcdtool put app/color blue         Write a key; also edit, del, apply
  etcdtool get app/ --prefix          Read keys; also ls, browse, export
  etcdtool watch app/ --prefix        Show changes; also history, undelete
  etcdtool lease grant 60             Create a lease; also put --ttl, lock

Cluster, users and maintenance:
  etcdtool member list                Show the members; also endpoint status
  etcdtool user add app --read app/   Add a user; also role, auth
  etcdtool backup create DIRECTORY    Back up the cluster; also snapshot
  etcdtool space reclaim --dry-run    Free disk space; also defrag, alarm
  etcdtool health                     Check the cluster; diagnose finds causes
  etcdtool kube get pods -A           Read Kubernetes objects

More:
  etcdtool help                       All commands, and the topics of the manual
  etcdtool help tutorial              Ten minutes on a local cluster
  etcdtool options                    Flags for TLS, login, JSON; also config
";
const WIDTH: usize = 80;
/// The line budget of a command's `-h`. It shows as many examples as fit, but at least one.
const HEIGHT: usize = 22;
/// The column at which option descriptions begin.
const COLUMN: usize = 28;
/// The minimum width of the names in a list of commands.
const NAME_WIDTH: usize = 12;

/// The grammar for completion scripts. Scripts also offer hidden flags and commands, so remove
/// those for the drop-in, which would refuse them.
pub fn completed(mode: Mode) -> Command {
    if mode.is_drop_in() { without_hidden(&whole(mode)) } else { whole(mode) }
}

fn without_hidden(command: &Command) -> Command {
    let arguments = command.get_arguments().filter(|it| !it.is_hide_set());
    let subcommands = command.get_subcommands().filter(|it| !it.is_hide_set());
    let aliases: Vec<String> = command.get_visible_aliases().map(str::to_owned).collect();
    Command::new(command.get_name().to_owned())
        .disable_help_subcommand(true)
        .about(command.get_about().cloned().unwrap_or_default())
        .visible_aliases(aliases)
        .args(arguments.cloned())
        .subcommands(subcommands.map(without_hidden))
}

/// The version, as `--version` prints it. Scripts for etcdctl compare the version of etcd.
pub(super) fn version(mode: Mode) -> String {
    if mode.is_native() {
        return format!("{} {}\n", mode.program(), env!("CARGO_PKG_VERSION"));
    }
    version_of_original(mode.program())
}

/// The help for a line with `-h` or `--help`: the help of the line's command, or the program's help
/// if it names none.
pub(super) fn help_for(line: &[OsString], mode: Mode, color: bool) -> String {
    let is_long = line.iter().any(|word| word == "--help");
    let text = help_of_command(line, mode, is_long).unwrap_or_else(|| match mode {
        Mode::Native if !is_long => first_screen(),
        _ => overview(mode, is_long),
    });
    shown(&text, color)
}

/// The help of the command that the words name; words after its name are ignored. None if there is
/// no such command.
pub fn help_of(words: &[String], mode: Mode, color: bool) -> Option<String> {
    let words = words.iter().map(OsString::from);
    let line: Vec<_> = [mode.program().into()].into_iter().chain(words).collect();
    let line = command_first(&grammar_for(&line, mode), &line, mode);
    match line.len() {
        1 => Some(shown(&overview(mode, false), color)),
        _ => help_of_command(&line, mode, true).map(|text| shown(&text, color)),
    }
}

/// The help of a command, with its own options and examples. The native `-h` shows only the common
/// options, on one screen; the drop-in's `-h` omits only the details below the summary.
fn help_of_command(line: &[OsString], mode: Mode, is_long: bool) -> Option<StyledStr> {
    let mut names = line.iter().skip(1);
    let is_flag = |word: &OsString| word.as_encoded_bytes().starts_with(b"-");
    if names.clone().all(is_flag) {
        // Avoids building the grammar of all commands.
        return None;
    }

    let mut root = grammar_for(line, mode);
    // clap can only print arguments after the command has been built.
    root.build();
    let mut command = subcommand(&root, names.next()?)?;
    let mut path = command.get_name().to_owned();
    while let Some(below) = names.next().and_then(|name| subcommand(command, name)) {
        command = below;
        path += &format!(" {}", command.get_name());
    }

    let mut text = String::new();
    if command.has_subcommands() {
        let heading = command.get_styles().get_header();
        let subcommands: Vec<_> =
            command.get_subcommands().filter(|it| !it.is_hide_set()).collect();
        text += &format!("{heading}Commands:{heading:#}\n");
        let width = subcommands
            .iter()
            .map(|it| it.get_name().len())
            .max()
            .unwrap_or_default()
            .max(NAME_WIDTH);
        let line = |it: &Command| {
            let mut about = it.get_about().map(ToString::to_string).unwrap_or_default();
            if mode.is_native() {
                let indent = width + 3;
                about = wrap(&about, WIDTH - indent).join(&format!("\n{:indent$}", ""));
            }
            line_of(it.get_name(), width, &about, it.get_styles())
        };
        text.extend(subcommands.into_iter().map(line));
        text += "\n";
    }

    let styles = command.get_styles();
    // Keep global flags without a heading: `endpoint` has one for its subcommands, and `options`
    // does not show it.
    let is_of_program = |flag: &Arg| flag.is_global_set() && flag.get_help_heading().is_some();
    let mut own: Vec<_> = command
        .get_arguments()
        .filter(|it| !is_of_program(it) && it.get_id() != "help")
        .cloned()
        .collect();
    if mode.is_drop_in() {
        let own = own.into_iter().filter(|it| !it.is_global_set());
        text += &arguments(own.chain([help_flag()]), styles);
    } else {
        own.sort_by_key(|it| !it.is_positional());
        if !is_long {
            text += &arguments(common(&path, own), styles);
            return Some(short_help(command, &path, text.trim_end()));
        }
        own.push(help_flag());
        text += &arguments(grouped(&path, own), styles);
    }

    let program = mode.program();
    text += &format!("\n{}\n\nConnection and output options: {program} options", examples(command));
    let about = match command.get_long_about() {
        Some(details) if is_long => paragraphs(&details.to_string()).into(),
        _ => command.get_about().cloned().unwrap_or_default(),
    };
    Some(with_text(command.clone().about(about), text).render_help())
}

/// `-h` of a command. `lists` are its subcommands and arguments.
fn short_help(command: &Command, path: &str, lists: &str) -> StyledStr {
    let render = |examples: &str| {
        let text = format!("{lists}\n\nExamples:\n{examples}{}", footer(path));
        with_text(command.clone(), text.trim_start().to_owned()).render_help()
    };
    let room = HEIGHT.saturating_sub(render("").to_string().lines().count());
    let all = examples(command);
    let lines = all.lines().skip(1).take_while(|line| line.is_empty() || line.starts_with("  "));
    let mut chosen = String::new();
    let mut example = String::new();
    for line in lines {
        example += &format!("{line}\n");
        let is_in_document = example.contains("<<'END'") && line != "  END";
        if is_in_document || !is_end_of_example(line) {
            continue;
        }
        if !chosen.is_empty() && chosen.lines().count() + example.lines().count() > room {
            break;
        }
        chosen += &std::mem::take(&mut example);
    }
    render(&chosen)
}

/// The two last lines of `-h`. Tips share these lines, because the help of the most used commands
/// already fills the screen.
fn footer(path: &str) -> String {
    let related = match path {
        "watch" => "To wait until a key exists or has a value: etcdtool wait -h",
        "backup restore" | "snapshot restore" => {
            "To decrypt a file saved with --encrypt-to: --identity FILE"
        }
        _ => "",
    };
    let global_flags = match path {
        "get" | "put" | "del" | "watch" => "Also -o json and --endpoints. ",
        _ => "",
    };
    format!("{related}\n{global_flags}All options and details: etcdtool {path} --help")
}

fn is_end_of_example(line: &str) -> bool {
    line.starts_with("  ") && !line.starts_with("  #") && !line.ends_with(['|', '\\', '{'])
}

fn first_screen() -> StyledStr {
    let heading = *Styles::styled().get_header();
    let lines = FIRST_SCREEN.lines().map(|line| match line.split_once(':') {
        Some((title, rest)) if !title.contains(' ') => {
            format!("{heading}{title}:{heading:#}{rest}\n")
        }
        _ => format!("{line}\n"),
    });
    lines.collect::<String>().into()
}

/// The help of the program with all commands.
fn overview(mode: Mode, is_long: bool) -> StyledStr {
    // Add a dummy subcommand, because clap otherwise omits `<COMMAND>` from the usage line.
    let mut root = root(mode).subcommand(Command::new("command"));
    root.build();
    let program = mode.program();
    let styles = root.get_styles();
    let mut text = groups(mode, styles);
    if mode.is_native() {
        let heading = styles.get_header();
        text += &format!("{heading}Topics:{heading:#}\n");
        let literal = styles.get_literal();
        for topics::Page { name, summary, .. } in topics::PAGES {
            text += &format!("  {literal}{name:15}{literal:#}  {summary}\n");
        }
        text += &format!("\n`{program} help TOPIC` shows a page of the manual.");
    } else {
        let is_listed = |option: &&Arg| is_long || MOST_USED.contains(&option.get_id().as_str());
        let listed = root.get_arguments().filter(is_listed).filter(|it| it.get_id() != "help");
        text += &arguments(listed.cloned().chain([help_flag()]), styles);
    }
    text += &format!("\n`{program} COMMAND --help` shows a command's options.\n");
    text += &format!("`{program} options` explains the global options.");
    with_text(root, text).render_help()
}

/// Sets the text below the usage line. It is already wrapped, so clap's wrapping is turned off.
fn with_text(command: Command, text: String) -> Command {
    command
        .term_width(usize::MAX)
        .help_template("{about-with-newline}\n{usage-heading} {usage}{after-help}")
        .after_help(text)
}

/// Each command's name and summary, generated from the help. Building all commands just to list
/// them would be too slow.
const SUMMARIES: &str = include_str!("summaries.txt");

fn summary(name: &str) -> &'static str {
    let summary = SUMMARIES.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    summary.unwrap_or_default()
}

/// Lists the commands under group headings, which clap doesn't support.
fn groups(mode: Mode, styles: &Styles) -> String {
    let heading = styles.get_header();
    let mut list = String::new();
    for (group, rows) in GROUPS {
        let commands: String = rows
            .iter()
            .filter(|row| mode.is_native() || row.origin == Origin::Both)
            .map(|row| line_of(row.name, NAME_WIDTH, summary(row.name), styles))
            .collect();
        if !commands.is_empty() {
            list += &format!("{heading}{group}:{heading:#}\n{commands}\n");
        }
    }
    list
}

/// The line of a command in a list of commands.
fn line_of(name: &str, width: usize, summary: &str, styles: &Styles) -> String {
    let literal = styles.get_literal();
    format!("  {literal}{name:<width$}{literal:#} {summary}\n")
}

fn help_flag() -> Arg {
    let help = Arg::new("help").short('h').long("help").help("Print help");
    help.action(ArgAction::HelpShort).num_args(0)
}

/// Lists arguments and options under their headings. Unlike in clap's layout, most take only one
/// line.
fn arguments(listed: impl IntoIterator<Item = Arg>, styles: &Styles) -> String {
    let heading = styles.get_header();
    let literal = styles.get_literal();
    let mut sections: Vec<(String, String)> = Vec::new();
    for argument in listed.into_iter().filter(|it| !it.is_hide_set()) {
        let short = argument.get_short().map(|short| format!("-{short},"));
        let (title, name) = if argument.is_positional() {
            ("Arguments", format!("  {argument}"))
        } else {
            (
                argument.get_help_heading().unwrap_or("Options"),
                format!("  {:<3} {argument}", short.unwrap_or_default()),
            )
        };

        let mut lines = explanation(&argument).into_iter();
        let mut text = if name.len() + 2 <= COLUMN {
            let beside = lines.next().unwrap_or_default();
            format!("{literal}{name:<COLUMN$}{literal:#}{beside}\n")
        } else {
            format!("{literal}{name}{literal:#}\n")
        };
        text.extend(lines.map(|line| format!("{:COLUMN$}{line}\n", "")));

        match sections.iter_mut().find(|(known, _)| known == title) {
            Some((_, section)) => *section += &text,
            None => sections.push((title.to_owned(), text)),
        }
    }

    sections
        .iter()
        .map(|(title, text)| format!("{heading}{title}:{heading:#}\n{text}"))
        .collect::<Vec<_>>()
        .join("\n")
}

/// The help of an option, in lines that fit beside its name.
fn explanation(option: &Arg) -> Vec<String> {
    let mut summary = option.get_help().map(ToString::to_string).unwrap_or_default();
    let details = match option.get_long_help() {
        Some(long) if !option.is_global_set() => long.to_string().replacen(&summary, "", 1),
        _ => String::new(),
    };
    let takes_value = option.get_action().takes_values();
    let defaults: Vec<_> =
        option.get_default_values().iter().map(|value| value.to_string_lossy()).collect();
    if takes_value && !defaults.is_empty() && !option.is_hide_default_value_set() {
        summary += &format!(" [default: {}]", defaults.join(" "));
    }
    let values = option.get_possible_values();
    let values: Vec<_> = values.iter().map(|value| value.get_name()).collect();
    if takes_value && !values.is_empty() && !option.is_hide_possible_values_set() {
        summary += &format!(" [possible values: {}]", values.join(", "));
    }
    let mut lines = wrap(&summary, WIDTH - COLUMN);
    lines.extend(wrap(&details, WIDTH - COLUMN));
    lines
}

/// Returns the examples and the text below them. A command without its own gets the first example
/// of each subcommand.
pub(super) fn examples(command: &Command) -> String {
    let Some(text) = command.get_after_help().map(ToString::to_string) else {
        let subcommands = command.get_subcommands().filter(|it| !it.is_hide_set());
        let texts: Vec<_> = subcommands.map(examples).collect();
        let first = texts.iter().filter_map(|text| text.lines().find(|it| is_end_of_example(it)));
        let mut lines = vec!["Examples:"];
        lines.extend(first);
        return lines.join("\n");
    };
    paragraphs(&text)
}

/// Wraps paragraphs, but not those with indented lines.
fn paragraphs(text: &str) -> String {
    let paragraphs = text.split("\n\n").map(|paragraph| {
        let is_prose = paragraph.lines().all(|line| !line.starts_with(' '));
        if is_prose { wrap(paragraph, WIDTH).join("\n") } else { paragraph.to_owned() }
    });
    paragraphs.collect::<Vec<_>>().join("\n\n")
}

/// The options that every command takes, explained in full.
pub fn options_of_all(mode: Mode, color: bool) -> String {
    let text = Command::new("")
        .args(root(mode).get_arguments().filter(|option| option.is_global_set()))
        .disable_help_flag(true)
        .term_width(WIDTH)
        .help_template("Every command takes these options.\n\n{all-args}")
        .render_long_help();
    shown(&text, color)
}

fn shown(text: &StyledStr, color: bool) -> String {
    if color { text.ansi().to_string() } else { text.to_string() }
}
