//! Generated files in the repository are up to date. `make generated` updates them.

use std::path::Path;

use etcdtool::internal::settings::settings;

use crate::support::offline;

fn assert_up_to_date(path: &str, generated: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    if std::env::var_os("UPDATE_GENERATED").is_some() {
        std::fs::create_dir_all(file.parent().unwrap()).unwrap();
        std::fs::write(&file, generated).unwrap();
    }
    let committed = std::fs::read_to_string(&file).unwrap_or_default();
    assert!(committed == generated, "{path} is out of date: run 'make generated' and commit it");
}

#[test]
fn summaries_are_up_to_date() {
    let grammar = etcdtool::internal::cli::command();
    let commands = grammar.get_subcommands().filter(|it| !it.is_hide_set());
    let summaries = commands.map(|it| format!("{} {}\n", it.get_name(), it.get_about().unwrap()));
    assert_up_to_date("src/cli/help/summaries.txt", &summaries.collect::<String>());
}

#[test]
fn schemas_are_up_to_date() {
    for (name, schema) in etcdtool::internal::cli::schemas() {
        let text = serde_json::to_string_pretty(&schema).unwrap() + "\n";
        assert_up_to_date(&format!("docs/schema/{name}.json"), &text);
    }
}

/// Compares the text between the marks in a page of the manual.
fn assert_page_up_to_date(name: &str, generated: &str) {
    let page = crate::manual::page(name);
    let start = format!("<!-- generated: {name} -->\n");
    let (before, rest) = page.split_once(&start).unwrap();
    let (_, after) = rest.split_once("<!-- end -->").unwrap();
    let page = format!("{before}{start}\n{}\n\n<!-- end -->{after}", generated.trim());
    assert_up_to_date(&format!("docs/{name}.md"), &page);
}

#[test]
fn table_of_settings_is_up_to_date() {
    let mut table = "| setting | meaning | given by | default |\n|---|---|---|---|\n".to_owned();
    for setting in settings() {
        let sources = setting.sources;
        let variable = if sources.etcdctl { "both variables" } else { "variable" };
        let given = [
            (sources.flag, "flag"),
            (sources.has_variable(), variable),
            (sources.config_file, "config"),
        ];
        let given = Vec::from_iter(given.iter().filter(|it| it.0).map(|it| it.1));
        let row = format!(
            "| `{}` | {} | {} | {} |",
            setting.name,
            setting.help.lines().next().unwrap(),
            given.join(", "),
            setting.default
        );
        table += &(row.replace("|  |", "| |") + "\n");
    }
    assert_page_up_to_date("settings", &table);
}

/// In the groups and in the order of the help.
#[test]
fn list_of_commands_is_up_to_date() {
    let grammar = etcdtool::internal::cli::command();
    let help = offline(["--help"]).run().expect(0);
    let (groups, _) = help.stdout_text().split_once("\nTopics:\n").unwrap();
    let mut list = String::new();
    for line in groups.lines() {
        if let Some(group) = line.strip_suffix(':') {
            list += &format!("\n## {group}\n\n| command | purpose |\n|---|---|\n");
        }
        let name = line.strip_prefix("  ").and_then(|it| it.split(' ').next());
        let Some(command) = name.and_then(|name| grammar.find_subcommand(name)) else {
            continue;
        };
        let subcommands = command.get_subcommands().filter(|it| !it.is_hide_set());
        let mut purpose = command.get_about().unwrap().to_string();
        for (place, subcommand) in subcommands.enumerate() {
            let before = if place == 0 { ":" } else { "," };
            purpose += &format!("{before} `{}`", subcommand.get_name());
        }
        list += &format!("| `{}` | {purpose} |\n", command.get_name());
    }
    assert_page_up_to_date("commands", &list);
}
