//! Another client writes while a prompt waits.

use std::fs;

use super::Site;
use crate::support::{Cluster, Terminal, newest, put, run, stdout_of, tool, words};

const NAME_PROMPT: &str = "Type the name of the context to continue: ";

fn protected_context(cluster: &Cluster) -> String {
    format!("[contexts.prod]\nendpoints = ['{}']\nprotected = true\n", cluster.endpoints[0])
}

#[test]
fn rename_keeps_a_new_name_that_was_taken_meanwhile() {
    for (prefix, flag) in [("atomic/", ""), ("batched/", "--batched")] {
        let site = Site::new(prefix, false);
        let mut terminal =
            Terminal::start(site.tool(&format!("rename @src/ @new/ --overwrite {flag}")));
        terminal.wait_for("Rename 4 keys? [y/N] ");
        site.prepare("put @new/a taken");
        terminal.type_line("y");

        assert_eq!(terminal.end().1, 5);
        assert_eq!(site.run("get @new/a --raw").stdout_text(), "taken");
        assert_eq!(site.run("get @src/a --raw").stdout_text(), "1");
    }
}

#[test]
fn hint_names_yes_only_if_the_guard_of_the_prompt_has_kept_a_key() {
    for (prefix, line, written, names_yes) in [
        ("hint1/", "copy @src/ @dst/", "dst/b", true),
        ("hint2/", "rename @src/ @dst/ --overwrite", "dst/b", true),
        ("hint3/", "rename @src/ @dst/ --overwrite --batched", "dst/b", true),
        ("hint4/", "import keys.jsonl", "dst/b", true),
        ("hint5/", "rename @src/ @dst/ --overwrite", "src/a", false),
        ("hint6/", "rename @src/ @new/ --batched", "new/a", false),
        ("hint7/", "import keys.jsonl --if-unchanged", "dst/b", false),
    ] {
        let site = Site::new(prefix, false);
        let exported = site.run("export - --prefix @dst/").expect(0);
        let changed = exported.stdout_text().lines().filter(|line| line.contains("\"old\""));
        let changed: Vec<_> = changed.map(|line| line.replace("\"old\"", "\"new\"")).collect();
        site.write("keys.jsonl", &changed.join("\n"));
        let mut terminal = Terminal::start(site.tool(line));
        terminal.wait_for("[y/N] ");
        site.prepare(&format!("put @{written} taken"));
        terminal.type_line("y");

        let (shown, code) = terminal.end();
        assert_eq!((code, shown.contains("--yes")), (5, names_yes), "{line}: {shown}");
    }
}

#[test]
fn rename_without_a_confirmation_prompt_overwrites_a_later_write() {
    let site = Site::new("unasked/", false);
    site.write("config.toml", &protected_context(site.clusters[0]));
    let rename = "rename @src/a @new --exact --overwrite --batched --config config.toml";
    let mut terminal = Terminal::start(site.tool(rename));
    terminal.wait_for(NAME_PROMPT);
    site.prepare("put @new taken");
    terminal.type_line("prod");

    assert_eq!(terminal.end().1, 0);
    assert_eq!(site.run("get @new --raw").stdout_text(), "1");
}

#[test]
fn mirror_asks_each_question_once() {
    let site = Site::new("once/", false);
    let mirror = "mirror DESTINATION --prefix @src/ --dest-prefix @dst/ --once --prune";
    let mut terminal = Terminal::start(site.tool(mirror));
    terminal.wait_for("Overwrite 2 keys at the destination? [y/N] ");
    site.prepare("put @dst/late v --endpoints DESTINATION");
    terminal.type_line("y");
    let shown = terminal.wait_for("found only at the destination? [y/N] ");
    assert!(shown.contains("Delete 1 key "), "{shown}");
    site.prepare("put @dst/later v --endpoints DESTINATION");
    terminal.type_line("y");

    assert_eq!(terminal.end().1, 0);
    assert_eq!(site.run("count @dst/ --prefix --endpoints DESTINATION").stdout_text(), "4\n");
}

#[test]
fn name_of_a_protected_context_adds_no_guard() {
    let site = Site::new("protected/", false);
    site.write("config.toml", &protected_context(site.clusters[0]));
    site.write("keys.jsonl", "{\"key\":\"@new\",\"value\":\"1\"}\n");
    for line in ["copy @src/a @new --exact", "import keys.jsonl"] {
        let mut terminal = Terminal::start(site.tool(&format!("{line} --config config.toml")));
        terminal.wait_for(NAME_PROMPT);
        site.prepare("put @new taken");
        terminal.type_line("prod");

        assert_eq!(terminal.end().1, 0, "{line}");
        assert_eq!(site.run("get @new --raw").stdout_text(), "1");
        site.prepare("del @new");
    }
}

#[test]
fn import_in_a_protected_context_needs_no_permission_to_read() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    for line in [
        "role add loader",
        "role grant-permission loader write app/ --prefix",
        "user add loader:secret --role loader",
    ] {
        run(&cluster, line).expect(0);
    }
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("config.toml"), protected_context(&cluster)).unwrap();
    fs::write(folder.path().join("keys.jsonl"), r#"{"key":"app/a","value":"1"}"#).unwrap();

    let line = "import keys.jsonl --config config.toml --user loader:secret";
    let mut terminal = Terminal::start(tool(&cluster, words(line)).in_folder(folder.path()));
    terminal.wait_for(NAME_PROMPT);
    terminal.type_line("prod");

    assert_eq!(terminal.end().1, 0);
    assert_eq!(stdout_of(&cluster, "get app/a --raw"), "1");
}

#[test]
fn prompt_does_not_reduce_the_keys_of_an_atomic_rename() {
    let site = Site::new("many/", false);
    let cluster = site.clusters[0];
    // A transaction has at most 128 comparisons, which is too few for two for each key.
    for number in 0..70 {
        put(cluster, &format!("many/old/{number}"), "v");
    }

    let mut terminal = Terminal::start(site.tool("rename @old/ @new/ --overwrite"));
    terminal.wait_for("Rename 70 keys? [y/N] ");
    terminal.type_line("y");
    assert_eq!(terminal.end().1, 0);
    assert_eq!(site.run("count @new/ --prefix").stdout_text(), "70\n");
}
