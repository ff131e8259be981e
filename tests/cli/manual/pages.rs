//! The links and commands in the pages exist.

use std::fs;

use etcdtool::internal::cli::{Parsed, parse};
use etcdtool_client::base::mode::Mode;
use regex::Regex;

use super::{file, page, section};
use crate::local::flags::is_accepted;
use crate::local::help::all_commands;
use crate::support::{repository, source_file, source_files};

/// The paths of the Markdown files in a directory of the repository.
fn files_in(directory: &str) -> Vec<String> {
    let entries = fs::read_dir(repository().join(directory)).unwrap();
    let names = entries.map(|it| it.unwrap().file_name().into_string().unwrap());
    let names = names.filter(|name| name.ends_with(".md"));
    names.map(|name| format!("{directory}/{name}")).collect()
}

fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|it| it.is_alphanumeric() || " -".contains(*it));
    String::from_iter(kept).trim().to_lowercase().replace(' ', "-")
}

#[test]
fn links_lead_to_files_and_headings() {
    let link = Regex::new(r"\]\(([^):#]*)(?:#([^)]*))?\)").unwrap();
    let mut wrong = Vec::new();
    for path in [files_in("."), files_in("docs"), files_in("docs/reference")].concat() {
        for found in link.captures_iter(&file(&path)) {
            let target = match &found[1] {
                "" => repository().join(&path),
                name => repository().join(&path).parent().unwrap().join(name),
            };
            let has_heading = found.get(2).is_none_or(|wanted| {
                let text = fs::read_to_string(&target).unwrap_or_default();
                let mut headings = text.lines().filter(|line| line.starts_with('#'));
                headings.any(|it| anchor(it) == wanted.as_str())
            });
            if !target.exists() || !has_heading {
                wrong.push(format!("{path}: {}", &found[0]));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The blocks and the spans of code, with continued lines joined.
fn code_of(page: &str) -> String {
    let parts = page.split("```").enumerate();
    let code = parts.flat_map(|(place, part)| match place % 2 {
        0 => Vec::from_iter(part.split('`').skip(1).step_by(2)),
        _ => vec![part],
    });
    Vec::from_iter(code).join("\n").replace("\\\n", " ")
}

/// Also those that no test runs.
#[test]
fn commands_in_the_pages_are_accepted() {
    // Up to a comment or an operator of the shell.
    let command = Regex::new(r"(?m)(?:^ *|\(|[$|&] )etcdtool ([^`|<>#&\n)]+)").unwrap();
    let (mut count, mut wrong) = (0, Vec::new());
    for path in [files_in("docs"), vec!["README.md".into()]].concat() {
        for found in command.captures_iter(&code_of(&file(&path))) {
            let line = &found[1];
            // Placeholders, and arguments that need a shell.
            let signs = ["COMMAND", "TOPIC", "$", "'"];
            if signs.iter().any(|sign| line.contains(sign)) {
                continue;
            }
            count += 1;
            if !is_accepted(line) {
                wrong.push(format!("{path}: {line}"));
            }
        }
    }
    assert!(wrong.is_empty() && count > 150, "{count}: {wrong:#?}");
}

#[test]
fn no_example_has_a_word_without_effect() {
    let mut texts = Vec::new();
    for path in [files_in("docs"), vec!["README.md".into()]].concat() {
        texts.push(code_of(&file(&path)));
    }
    for (_, command) in all_commands() {
        texts.extend(command.get_after_help().map(|it| it.to_string().replace("\\\n", " ")));
    }

    // Up to an operator of the shell.
    let command = Regex::new(r"\betcdtool [^`|<>&;\n)]+").unwrap();
    let mut count = 0;
    for line in texts.iter().flat_map(|text| command.find_iter(text)) {
        let words = shlex::split(line.as_str()).unwrap_or_default();
        if let Parsed::Run(cli) = parse(words.iter().map(Into::into).collect(), Mode::Native, false)
        {
            count += 1;
            assert_eq!(cli.warnings, [""; 0], "{}", line.as_str());
        }
    }
    assert!(count > 500, "{count}");
}

#[test]
fn each_cause_in_the_manual_is_in_the_code_and_each_recorded_one_in_the_manual() {
    let page = page("causes");
    let (causes, _) = page.split_once("## Problems of kube check").unwrap();
    let cells = causes.lines().filter_map(|row| row.strip_prefix("| `"));
    let cells = cells.filter_map(|row| row.split("` |").next());
    let listed = Vec::from_iter(cells.flat_map(|cell| cell.split("`, `")));
    let code = String::from_iter(source_files().into_iter().map(|file| file.text));
    for id in &listed {
        assert!(code.contains(&format!("\"{id}\"")), "{id}");
    }
    let recorded = Regex::new(r#"&\["([a-z-]+) m\d""#).unwrap();
    let tests = source_file("crates/etcdtool-cluster/src/causes/tests/mod.rs").text;
    let recorded = Vec::from_iter(recorded.captures_iter(&tests));
    assert!(recorded.len() > 20);
    for found in recorded {
        assert!(listed.contains(&&found[1]), "{}", &found[1]);
    }
}

/// The six modules of an etcd client: their headings in the list of commands, and their pages.
const MODULES: [(&str, &[&str]); 6] = [
    ("Keys", &["keys", "undo", "import-export", "deploy", "mirror", "maintenance"]),
    ("Watches", &["watching"]),
    ("Leases and locks", &["leases"]),
    ("Cluster", &["members", "maintenance", "restore"]),
    ("Auth", &["security"]),
    ("Maintenance", &["maintenance", "monitoring", "troubleshooting", "backup", "restore", "undo"]),
];

/// Commands whose examples stand only in `--help`, because a page would only repeat their flags.
const ONLY_IN_HELP: [&str; 6] =
    ["hashkv", "bench get", "bench range", "bench txn", "bench lease", "bench lock"];

#[test]
fn each_command_of_the_six_modules_has_an_example_on_their_pages() {
    let (all, mut missing) = (all_commands(), Vec::new());
    for (module, pages) in MODULES {
        let text = String::from_iter(pages.iter().map(|name| page(name)));
        let blocks = String::from_iter(text.split("```").skip(1).step_by(2)).replace('\n', " ");
        let list = section("commands", module);
        let names = Vec::from_iter(list.lines().filter_map(|row| row.split('`').nth(1)));
        assert!(!names.is_empty(), "{module}");
        for (path, command) in &all {
            let is_wanted = !command.has_subcommands()
                && names.contains(&path.split(' ').next().unwrap())
                && !ONLY_IN_HELP.contains(&path.as_str());
            if is_wanted && !blocks.contains(&format!("etcdtool {path} ")) {
                missing.push(format!("{module}: {path}"));
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}
