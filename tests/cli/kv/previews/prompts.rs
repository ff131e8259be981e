//! Another client writes while a prompt waits.

use super::Site;
use crate::support::{Terminal, put};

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
fn mirror_asks_each_question_once() {
    let site = Site::new("once/", false);
    let mirror = "mirror DESTINATION --prefix @src/ --dest-prefix @dst/ --once --prune";
    let mut terminal = Terminal::start(site.tool(mirror));
    terminal.wait_for("Overwrite 2 keys at the destination? [y/N] ");
    site.prepare("put @dst/late v --endpoints DESTINATION");
    terminal.type_line("y");
    let shown = terminal.wait_for("that only the destination has? [y/N] ");
    assert!(shown.contains("Delete 1 key "), "{shown}");
    site.prepare("put @dst/later v --endpoints DESTINATION");
    terminal.type_line("y");

    assert_eq!(terminal.end().1, 0);
    assert_eq!(site.run("count @dst/ --prefix --endpoints DESTINATION").stdout_text(), "4\n");
}

#[test]
fn import_keeps_a_key_that_was_written_during_the_prompt_of_a_protected_context() {
    let site = Site::new("protected/", false);
    let endpoint = &site.clusters[0].endpoints[0];
    site.write(
        "config.toml",
        &format!("[contexts.prod]\nendpoints = ['{endpoint}']\nprotected = true\n"),
    );
    site.write("keys.jsonl", "{\"key\":\"@new\",\"value\":\"imported\"}\n");
    let mut terminal = Terminal::start(site.tool("import keys.jsonl --config config.toml"));
    terminal.wait_for("Type the name of the context to continue: ");
    site.prepare("put @new taken");
    terminal.type_line("prod");

    assert_eq!(terminal.end().1, 5);
    assert_eq!(site.run("get @new --raw").stdout_text(), "taken");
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
