//! Deleting a range, and deleting what a source lacks.

use super::Site;
use crate::support::{Terminal, count_keys, put, tool, words};

#[test]
fn range_between_two_keys_needs_a_flag() {
    let site = Site::start(&[]);
    site.write("success", "\ndel a z\n");
    site.write("failure", "mod(\"m\") = \"0\"\n\n\ndel a z\n");
    site.write("meant", "\ndel a z --range\n");
    site.write("json", r#"{"success": [{"delete": {"key": "a", "range_end": "z"}}]}"#);
    site.write("all", "\ndel \"\" --prefix\n");

    for (line, code, message, left) in [
        ("del a z", 2, "needs --range", 1),
        ("del a z --range", 0, "", 0),
        ("txn --file success", 2, "line 2: del with two keys", 1),
        ("txn --file failure", 2, "from 'a' up to 'z'", 1),
        ("txn --file meant", 0, "", 0),
        ("txn --file json", 0, "", 0),
        ("txn --file all", 2, "needs --all", 1),
    ] {
        put(&site.cluster, "m", "v");
        site.expect(line, code, message);
        assert_eq!(count_keys(&site.cluster, "m"), left, "{line}");
    }
}

#[test]
fn empty_source_and_empty_prefix_are_refused_or_named() {
    let site = Site::start(&[]);
    let source = Site::start(&[]);
    put(&source.cluster, "other/a", "v");
    let old = put(&site.cluster, "other/a", "v");
    site.run("snapshot save old.db").expect(0);
    let mirror = format!(
        "mirror {} --endpoints {} --once --prune",
        site.cluster.endpoints[0], source.cluster.endpoints[0]
    );

    for (line, code, message, left) in [
        ("import old.db --prefix app/ --prune", 1, "no keys to import", 1),
        (&format!("{mirror} --prefix app/"), 5, "source cluster and --prefix", 1),
        ("revert app/ --prefix --from old.db --dry-run", 5, "only deletes 1 key", 1),
        ("revert app/ --prefix --from old.db", 5, "only deletes 1 key", 1),
        ("revert app/ --prefix --from old.db --force", 0, "only deletes 1 key", 0),
        ("revert app/a --from old.db", 0, "only deletes 1 key", 0),
        (&format!("revert app/ --prefix --rev {old}"), 0, "only deletes 1 key", 0),
        ("revert app/a", 0, "", 0),
        ("revert other/ --prefix --from old.db", 0, "", 1),
        ("import old.db --prefix other/ --strip-prefix other/ --prune", 2, "needs a prefix", 1),
        (&format!("{mirror} --dry-run"), 0, "", 1),
        (&format!("{mirror} --prefix other/ --dest-prefix="), 5, "every key in its store", 1),
        (&format!("{mirror} --prefix other/ --dest-prefix= --force"), 0, "every key in", 0),
    ] {
        put(&site.cluster, "app/a", "v");
        site.expect(line, code, message);
        assert_eq!(count_keys(&site.cluster, "app/"), left, "{line}");
    }
}

#[test]
fn warning_of_an_empty_backup_adds_no_prompt() {
    let site = Site::start(&[]);
    site.run("backup create .").expect(0);
    put(&site.cluster, "new", "v");

    let revert = tool(&site.cluster, words("revert new --backups . --at now"));
    let (shown, code) = Terminal::start(revert.in_folder(site.folder.path())).end();
    assert!(code == 0 && shown.contains("has nothing at"), "{shown}");
}
