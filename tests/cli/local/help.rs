//! Help texts are short and have examples, and the overview lists every command in one group.

use clap::Command;
use etcdtool_client::base::mode::Mode;

use crate::support::{Terminal, offline, words};

/// Collects all visible commands with their full names.
fn commands(command: &Command, path: &str, found: &mut Vec<(String, Command)>) {
    for command in command.get_subcommands().filter(|it| !it.is_hide_set()) {
        let path = format!("{path} {}", command.get_name());
        commands(command, &path, found);
        found.push((path.trim().to_owned(), command.clone()));
    }
}

pub(crate) fn all_commands() -> Vec<(String, Command)> {
    let mut found = Vec::new();
    commands(&etcdtool::internal::cli::command(), "", &mut found);
    assert!(found.len() > 80, "{}", found.len());
    found
}

#[test]
fn every_help_is_short_and_has_examples() {
    let mut wrong = Vec::new();
    let mut check = |is_right: bool, what: String| {
        if !is_right {
            wrong.push(what);
        }
    };
    let mut all = all_commands();
    all.push((String::new(), etcdtool::internal::cli::command()));
    for (path, command) in all {
        let about = command.get_about().unwrap().to_string();
        let is_one_line = (1..=80).contains(&about.chars().count()) && !about.contains('\n');
        check(is_one_line, format!("{path}: description"));
        for argument in command.get_arguments() {
            let name = argument.get_id();
            let text = argument.get_help().map(ToString::to_string);
            let width = text.unwrap_or_default().lines().next().map(|line| line.chars().count());
            check(width.is_some_and(|width| width <= 80), format!("{path}: {name}"));
        }
        if path.is_empty() {
            continue;
        }
        let names: Vec<_> = path.split(' ').map(str::to_owned).collect();
        let help = etcdtool::internal::cli::help_of(&names, Mode::Native, false).unwrap();
        let (_, examples) = help.split_once("\nExamples:\n").unwrap_or_default();
        let is_called = examples.contains(&format!("etcdtool {path}"));
        check(is_called, format!("{path}: examples"));
        // A group has the first example of each command, but not the comment above it.
        let is_group = command.get_after_help().is_none();
        let mut examples = examples.lines().take_while(|line| !line.is_empty());
        let has_comment = is_group && examples.any(|line| line.starts_with("  #"));
        check(!has_comment, format!("{path}: comment without an example"));
        // Terminals wrap longer lines, which breaks copying them.
        let below = command.get_after_help().map(ToString::to_string);
        let below = below.unwrap_or_default();
        let mut examples = below.lines().filter(|line| line.starts_with("  "));
        let is_narrow = examples.all(|line| line.chars().count() <= 80);
        check(is_narrow, format!("{path}: width of examples"));
    }
    assert!(wrong.is_empty(), "help texts to shorten:\n{}", wrong.join("\n"));
}

#[test]
fn help_of_a_command_lists_only_its_own_options() {
    for line in ["get --help", "help get", "--help get"] {
        let help = offline(words(line)).env("COLUMNS", "80").run().expect(0);
        let text = help.stdout_text();
        assert!(text.lines().count() <= 70, "{text}");
        assert!(text.contains("--limit") && !text.contains("--endpoints"), "{text}");
        assert!(text.ends_with("\nConnection and output options: etcdtool options\n"), "{text}");
        assert_eq!(help.stderr_text(), "");
    }
}

#[test]
fn options_command_lists_every_global_option() {
    let help = offline(["options"]).run().expect(0);
    let text = help.stdout_text();
    let root = etcdtool::internal::cli::command();
    for flag in root.get_arguments().filter_map(|option| option.get_long()) {
        let count = text.lines().filter(|line| {
            let mut words = line.split([' ', '[', '.']);
            line.starts_with("  ") && words.any(|word| word == format!("--{flag}"))
        });
        assert_eq!(count.count(), 1, "--{flag} in\n{text}");
    }
}

#[test]
fn every_command_is_in_one_group() {
    let help = offline(["--help"]).run().expect(0);
    let text = help.stdout_text();
    assert!(!text.contains("--cacert"), "{text}");
    assert_eq!(offline(["help"]).run().expect(0).stdout_text(), text);
    let (groups, _) = text.split_once("\nTopics:\n").unwrap();
    for command in etcdtool::internal::cli::command().get_subcommands() {
        let entries = groups.lines().filter(|line| {
            line.starts_with("  ") && line.split_whitespace().next() == Some(command.get_name())
        });
        let expected = usize::from(!command.is_hide_set() && command.get_name() != "help");
        assert_eq!(entries.count(), expected, "{} in\n{groups}", command.get_name());
    }
}

#[test]
fn first_help_fits_one_screen_and_its_examples_can_be_run() {
    let help = offline(["-h"]).run().expect(0);
    let text = help.stdout_text();
    assert!(text.lines().count() <= 22, "{text}");
    assert!(text.lines().all(|line| line.len() <= 80), "{text}");
    assert_eq!(offline(words("")).run().expect(0).stdout_text(), text);
    let examples = text.lines().filter_map(|line| line.strip_prefix("  etcdtool "));
    let examples: Vec<_> = examples.filter_map(|it| it.split("  ").next()).collect();
    assert!(examples.len() > 10);
    for next_step in ["space reclaim --dry-run", "endpoint status", "backup", "config", "help  "] {
        assert!(text.contains(next_step), "{next_step}: {text}");
    }
    for example in examples {
        assert!(super::flags::is_accepted(example), "{example}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn every_page_of_the_manual_is_listed_with_a_description() {
    let overview = offline(["help"]).run().expect(0);
    let (_, topics) = overview.stdout_text().split_once("\nTopics:\n").unwrap();
    let docs = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("docs");
    let mut count = 0;
    for entry in std::fs::read_dir(&docs).unwrap() {
        let file = entry.unwrap().file_name().into_string().unwrap();
        let Some(name) = file.strip_suffix(".md") else {
            continue;
        };
        let mut lines = topics.lines();
        let line = lines.find(|it| it.starts_with(&format!("  {name} ")));
        assert!(line.unwrap().split_whitespace().count() > 2, "{name}");
        let page = crate::manual::page(name);
        let title = page.lines().next().unwrap().trim_start_matches("# ");
        let shown = offline(["help", name]).run().expect(0);
        let text = shown.stdout_text();
        assert!(text.lines().any(|line| line == title), "{name}: {text}");
        // A link that is left names a file that the user lacks.
        let has_link = text.replace("*.md", "").contains(".md");
        assert!(!has_link && !text.contains("<!--"), "{name}: {text}");
        count += 1;
    }
    assert!(count > 15, "{count}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn short_topics_are_found() {
    let names = "auth backups bench browse certificates commands connecting contexts diagnose diff etcdutl export \
        health import install keys kubernetes locks lost-majority measurements members mirror moving object-stores \
        output ping recovery retries settings space top upgrades watching windows restore errors exit-codes";
    for name in names.split_whitespace() {
        let shown = offline(["help", name]).run().expect(0);
        let own = offline([name, "--help"]).run();
        assert!(shown.stdout_text().len() > own.stdout_text().len() + 300, "{name}");
    }
    let codes = offline(["help", "exit-codes"]).run();
    let text = codes.stdout_text();
    assert!(text.starts_with("Exit codes\n\n  code  "), "{text}");
    assert!(text.ends_with("\nThe whole page: `etcdtool help scripting`\n"));
}

#[test]
fn long_topic_opens_in_the_pager_on_a_terminal() {
    let shown = |topic: &str, pager: &str| {
        let help = offline(["help", topic]).with_size(24, 80).env("PAGER", pager);
        let (text, code) = Terminal::start(help.env("NO_COLOR", "1")).end();
        assert_eq!(code, 0, "{text}");
        text
    };
    let marking = "sed 's/^/paged: /'";
    assert!(shown("restore", marking).starts_with("paged: Restore a cluster"));
    assert!(shown("restore", &format!("cat | {marking}")).starts_with("paged: "));
    // A pager can end before it has read the text.
    assert!(shown("restore", "true").is_empty());
    assert!(!shown("retries", marking).contains("paged"));
    for unusable in ["", "missing-pager", "false", "'"] {
        assert!(shown("restore", unusable).starts_with("Restore a cluster"));
    }
    let piped = offline(["help", "restore"]).env("PAGER", marking).run();
    assert!(piped.stdout_text().starts_with("Restore a cluster"));
}

#[test]
fn a_page_follows_the_help_of_the_command_with_its_name() {
    let shown = |line: &str| offline(words(line)).run().expect(0).stdout_text().to_string();
    let (help, both) = (shown("health --help"), shown("help health"));
    assert!(both.starts_with(&help) && both.contains("\nSupport bundles\n"));
    assert_eq!(shown("help exit codes"), shown("help exit-codes"));
    let wrong = offline(["help", "lost-majorty"]).run().expect(2);
    assert!(wrong.stderr_text().contains("did you mean lost-majority?"));
    let original = crate::support::tool_as("etcdctl", ["help", "auth"]).run();
    assert!(!original.expect(0).stdout_text().contains("etcdtool help"));
}

#[test]
fn help_of_etcdctl_has_no_commands_of_etcdtool() {
    let etcdctl = |line| crate::support::tool_as("etcdctl", words(line)).run().expect(0);
    let help = etcdctl("--help");
    assert!(help.stdout_text().contains("  member "), "{help}");
    for ours in ["  kube ", "  backup "] {
        assert!(!help.stdout_text().contains(ours), "{help}");
    }
    let kube = crate::support::tool_as("etcdctl", ["kube", "--help"]).run().expect_unknown(1);
    assert!(kube.stderr_text().contains(r#"unknown command "kube" for "etcdctl""#), "{kube}");
}
