//! Finds flags that `lock` would consume although they were meant for its COMMAND:
//! `lock deploy ./job --context staging` would run `./job` without them.

use std::ffi::OsString;

use etcdtool_client::base::files::without_url_secrets;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::shell_bytes;
use etcdtool_client::{Error, Result};

use super::grammar::grammar_for;
use super::help_word::may_ask_for_help;
use super::parse;
use super::placement::command_first;
use crate::cli::{Command, Parsed};
use crate::commands::shared::line::like_cobra;
use crate::settings::table::{Setting, setting_named};

/// Checks the command line `words`, which was parsed as `command`. A flag that `lock` takes from
/// behind COMMAND is a usage error. The drop-in takes the flag as etcdctl does, and only returns
/// a warning.
pub(in crate::cli) fn check(
    command: &Command,
    words: &[OsString],
    mode: Mode,
) -> Result<Option<String>> {
    let Some(line) = job_of(command).and_then(|job| Line::new(job, words, mode)) else {
        return Ok(None);
    };
    if line.taken_flags.is_empty() {
        return Ok(None);
    }

    let program = &line.program;
    let advice = format!(
        "put lock's own flags before the command; to pass flags to the command, write {}",
        line.with_separator()
    );
    let flags = Vec::from_iter(line.taken_flags.iter().map(|flag| format!("'{flag}'"))).join(", ");
    if mode.is_native() {
        let message = format!(
            "'{program}' was not run: {flags} after it could be meant for lock or for the command"
        );
        return Err(Error::usage(message).hint(advice));
    }
    Ok(Some(format!("{flags} went to lock, not to '{program}': {advice}")))
}

/// The warning for a line that shows the help of `lock` instead of running COMMAND, as
/// `lock backup pg_dump -h db` does.
pub(in crate::cli) fn warning_for_help(words: &[OsString], mode: Mode) -> Option<String> {
    if !has_job_without_help(words, mode) {
        return None;
    }
    Some(match line_with_help(words, mode) {
        Some(line) => format!(
            "'{}' was not run, because lock showed its own help: to pass the flag on, write {}",
            line.program,
            line.with_separator()
        ),
        None => "the command was not run, because lock showed its own help".to_owned(),
    })
}

/// The error for a help flag after the first word of COMMAND. A script would otherwise get our help
/// and exit code 0 instead of its job. The drop-in only warns, because etcdctl does the same.
pub(in crate::cli) fn error_for_help(words: &[OsString], mode: Mode) -> Option<Error> {
    if !mode.is_native() || !has_job_without_help(words, mode) {
        return None;
    }
    let line = line_with_help(words, mode)?;
    let message = format!(
        "'{}' was not run: the help flag after it could be meant for lock or for the command",
        line.program
    );
    Some(
        Error::usage(message).hint(format!("to pass the flag on, write {}", line.with_separator())),
    )
}

/// Whether the line gives `lock` a COMMAND, if the help flags are left out.
fn has_job_without_help(words: &[OsString], mode: Mode) -> bool {
    // A help flag can be the value of another flag, which must keep a value.
    let mut line = Vec::new();
    let mut previous = None;
    for word in words {
        if !may_ask_for_help(word) || previous.and_then(value_follows).is_some() {
            line.push(word.clone());
        }
        previous = Some(word);
    }
    // Spare the help of all other commands the time of another parse.
    if !line.iter().skip(1).any(|word| b"lock".starts_with(word.as_encoded_bytes())) {
        return false;
    }

    let grammar = grammar_for(&line, mode);
    let line = command_first(&grammar, &line, mode);
    // COMMAND's own flags are unknown to lock, so use what clap has read up to the first of them.
    let Ok(matches) = like_cobra(grammar, mode).ignore_errors(true).try_get_matches_from(line)
    else {
        return false;
    };
    matches!(matches.subcommand(), Some(("lock", lock)) if lock.contains_id("command"))
}

/// The line, if its help flag follows the first word of COMMAND.
fn line_with_help(words: &[OsString], mode: Mode) -> Option<Line> {
    let help = words.iter().position(may_ask_for_help)?;
    let (before, rest) = words.split_at_checked(help)?;
    let Parsed::Run(cli) = parse(before.to_vec(), mode, false) else {
        return None;
    };
    Line::new(&[job_of(&cli.command)?, rest].concat(), words, mode)
}

/// A command line in which no `--` precedes COMMAND. The words are quoted for a shell.
struct Line {
    before: Vec<String>,
    program: String,
    /// The flags after the program, including `--`, that `lock` consumes, so that the program does
    /// not receive them.
    taken_flags: Vec<String>,
}

impl Line {
    /// `job` is the program with the arguments that it gets.
    fn new(job: &[OsString], words: &[OsString], mode: Mode) -> Option<Self> {
        let (program, passed) = job.split_first()?;
        let start = start_of(program, words, mode)?;
        let mut before = without_secrets(words);
        let program = before.split_off(start).into_iter().next()?;
        let mut left = passed.iter().peekable();
        let mut taken_flags = Vec::new();
        for (index, word) in words.iter().enumerate().skip(start + 1) {
            let is_first = left.len() == passed.len();
            let is_passed = left.next_if_eq(&word).is_some();
            // A `--` before the first argument or before a flag was meant for lock, not for the
            // program.
            let is_separator =
                word == "--" && (is_first || words.get(index + 1).is_some_and(is_flag));
            // The value of a setting such as --password can begin with a dash, too.
            let previous = words.get(index - 1);
            let is_value = previous.is_some_and(|it| it == "--ttl" || value_follows(it).is_some());
            if !is_passed && !is_separator && !is_value && is_flag(word) {
                taken_flags.push(flag_name(word));
            }
        }
        Some(Self { before, program, taken_flags })
    }

    /// The corrected line, with `--` before COMMAND. The warning can end up in a log, and any
    /// argument can be a secret, so a placeholder replaces them all. The placeholder is a shell
    /// error, so a pasted line cannot run with arguments missing.
    fn with_separator(&self) -> String {
        let before = self.before.join(" ");
        format!("`{before} -- {} <…>`, with the arguments in place of <…>", self.program)
    }
}

/// The flag without its value.
fn flag_name(flag: &OsString) -> String {
    let flag = flag.to_string_lossy();
    if flag.starts_with("--") {
        flag.chars().take_while(|it| *it != '=').collect()
    } else {
        flag.chars().take(2).collect()
    }
}

fn job_of(command: &Command) -> Option<&[OsString]> {
    match command {
        Command::Lock(lock) if !lock.command.is_empty() => Some(&lock.command),
        _ => None,
    }
}

/// The index of COMMAND's first word, or `None` if `--` precedes it. The lock name or a flag value
/// can be the same word, so each match is checked with the parser.
fn start_of(program: &OsString, words: &[OsString], mode: Mode) -> Option<usize> {
    let ends_with_job = |index: usize| {
        let line = words.iter().take(index + 1).cloned().collect();
        matches!(parse(line, mode, false), Parsed::Run(cli) if job_of(&cli.command).is_some())
    };
    words
        .iter()
        .take_while(|word| *word != "--")
        .enumerate()
        .position(|(index, word)| word == program && ends_with_job(index))
}

fn is_flag(word: &OsString) -> bool {
    word.as_encoded_bytes().starts_with(b"-")
}

/// The setting whose flag this is, if the next word is its value.
fn value_follows(word: &OsString) -> Option<&'static Setting> {
    let setting = setting_named(word.to_str()?.strip_prefix("--")?);
    setting.filter(|it| it.takes_next_word())
}

/// Each word quoted for a shell, with the secrets of settings such as `--password` hidden.
fn without_secrets(words: &[OsString]) -> Vec<String> {
    let mut previous = None;
    let show = |word: &OsString| {
        let text = word.to_string_lossy();
        let joined = text.split_once('=').and_then(|(flag, value)| {
            Some((flag, setting_named(flag.strip_prefix("--")?)?.redacted(value)))
        });
        let quoted = |value: &str| shell_bytes(without_url_secrets(value).as_bytes());
        match (std::mem::replace(&mut previous, value_follows(word)), joined) {
            (Some(setting), _) => quoted(&setting.redacted(&text)),
            (None, Some((flag, value))) => format!("{flag}={}", quoted(&value)),
            (None, None) => shell_bytes(word.as_encoded_bytes()),
        }
    };
    words.iter().map(show).collect()
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::*;

    fn checked(line: &str, mode: Mode) -> Result<Option<String>> {
        let words = Vec::from_iter(format!("etcdtool {line}").split(' ').map(OsString::from));
        match parse(words.clone(), mode, false) {
            Parsed::Run(cli) => check(&cli.command, &words, mode),
            Parsed::Text(_) => Ok(warning_for_help(&words, mode)),
            Parsed::Wrong(error) => panic!("{line}: {error}"),
        }
    }

    fn warning_for(line: &str) -> Option<String> {
        checked(line, Mode::Native).unwrap()
    }

    fn text_of(error: &Error) -> String {
        format!("{} {}", error.message(), error.hint_text().unwrap())
    }

    #[test]
    fn flag_after_the_command_is_a_usage_error_and_a_warning_in_the_drop_in() {
        #[rustfmt::skip]
        let cases = [
            ("lock a ./job --context staging apply", "'--context'", "lock a -- ./job"),
            ("--retries 1 lock --ttl 5 a job -y --wait=0", "'-y', '--wait'", "--retries 1 lock --ttl 5 a -- job"),
            ("lock a job --ttl 5 -o json", "'--ttl', '-o'", "lock a -- job"),
            ("lock a job -w json --debug", "'-w', '--debug'", "lock a -- job"),
            ("lock a job --ttl 5 -- -x", "'--ttl'", "lock a -- job"),
            ("lock a job --ttl 5 -- shop", "'--ttl'", "lock a -- job"),
            ("lock a a --user a", "'--user'", "lock a -- a"),
            ("lock a kubectl exec pod -- ls", "'--'", "lock a -- kubectl"),
        ];
        for (line, flags, meant) in cases {
            let text = text_of(&checked(line, Mode::Native).unwrap_err());
            assert!(text.contains(&format!(": {flags} after")), "{text}");
            assert!(text.contains(&format!("`etcdtool {meant} <…>`")), "{text}");
        }
        let warning = checked("lock a job --ttl 5 --debug", Mode::Etcdctl).unwrap().unwrap();
        assert!(warning.starts_with("'--ttl', '--debug' went to lock"), "{warning}");
    }

    #[test]
    fn help_instead_of_the_command_has_a_warning() {
        for line in [
            "lock a dump -help",
            "lock a dump -vh db -U admin",
            "lock a dump --user -h -h",
            "lock -h a dump -U admin",
            "lock a --help -- dump",
            "--ttl 5 -h lo a dump",
        ] {
            let warning = warning_for(line).unwrap_or_else(|| panic!("{line}"));
            assert!(warning.contains("was not run"), "{warning}");
        }
    }

    #[test]
    fn warning_and_error_have_no_secret() {
        for line in [
            "--password hunter lock a job --user=b:hunter",
            "--endpoints http://u:hunter@a:1 lock a job --password hunter",
            "lock a env PW=hunter job -q",
            "lock a job Hunter2 -q",
            "lock a job admin hunter --wait",
            "lock a job --key hunter2",
            "lock a job -whunter",
            "lock a job -v -- -p hunter",
            "lock a job -v -- -phunter",
            "lock a job -v -- --token=hunter",
            "lock a dump -h db -phunter",
            "lock a dump --help --token=hunter",
        ] {
            let text = match checked(line, Mode::Native) {
                Ok(warning) => warning.unwrap(),
                Err(error) => text_of(&error),
            };
            assert!(!text.contains("unter"), "{text}");
            assert!(text.contains(" <…>`, with the arguments"), "{text}");
        }
    }

    #[test]
    fn command_that_gets_all_its_words_has_no_warning() {
        for line in [
            "lock -h",
            "lock a --ttl 5 --help",
            "put lock job -h",
            "lock a",
            "lock a --ttl 5",
            "lock a --ttl 5 job apply",
            "lock job --context job -- job --wait",
            "lock a sh -- -c true",
            "lock a job -- shop -f x",
            "lock a expr 1 - -1",
        ] {
            assert_eq!(warning_for(line), None, "{line}");
        }
    }
}
