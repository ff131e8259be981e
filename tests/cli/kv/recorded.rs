//! Whole outputs of `undelete`, `revert` and `import --prune`. Each test has a new cluster, so that
//! its revisions are fixed.

use regex::Regex;

use crate::recovery::Logged;
use crate::support::{Transcript, newest, write_keys};

/// Runs each line of the script, and records those that begin with `$`. The other lines must
/// succeed.
fn record(cluster: &Logged, script: &str) -> String {
    let mut transcript = Transcript::default();
    for line in script.trim().lines().map(str::trim) {
        match line.strip_prefix("$ ") {
            Some(line) => transcript.record(line, &cluster.tool(line).run()),
            None => drop(cluster.run(line)),
        }
    }
    transcript.text().to_owned()
}

/// The number of entries before the first write depends on the version of etcd.
fn without_indexes(text: &str) -> String {
    let index = Regex::new(r"(entry|entries|--until-index) \d+( to \d+)?").unwrap();
    index.replace_all(text, "$1 [index]").into_owned()
}

#[test]
fn undelete_output() {
    let cluster = Logged::start(&newest());
    let mut text = record(
        &cluster,
        "
        put app/a 1
        put app/b 2
        put app/early 3
        lease grant 600 --id 5
        put app/lock me --lease 5
        snapshot save old.db
        del app/early
        put other 1
        del app/ --prefix --yes
        put app/b new
        $ undelete app/ --prefix --dry-run
        $ undelete app/ --prefix --dry-run --values --ended-leases permanent -o jsonl
        $ undelete app/ --prefix --match app/none
        $ undelete app/ --prefix
        $ undelete app/early -o json
        $ undelete app/none
        $ undelete app --rev 5
        $ undelete none/ --prefix --from old.db
        $ undelete app/a --rev 0
        put locks/a me --lease 5
        lease revoke 5
        $ undelete locks/ --prefix
        $ undelete app/ --prefix --from old.db --ended-leases skip --quiet
        $ undelete app/ --prefix --rev 5 --ended-leases renew --quiet
        $ undelete app/ --prefix --from old.db --ended-leases renew --dry-run
        $ undelete app/ --prefix --from old.db
        $ undelete app/ --prefix --from old.db --ended-leases permanent
        $ get app/ --prefix
        ",
    );
    let keys = (0..300).map(|number| format!("many/{number:03}").into_bytes());
    write_keys(&cluster.server, keys, b"v");
    text += &record(
        &cluster,
        "
        del many/ --prefix --match many/*
        $ undelete many/0 --prefix
        ",
    );
    insta::assert_snapshot!(text);
}

#[test]
fn undelete_from_a_log_output() {
    let cluster = Logged::start(&newest());
    let txn = |condition: &str, operation: &str| {
        let script = format!("{condition}\n\n{operation}\n\n\n");
        cluster.tool("txn").stdin(script).run();
    };
    record(&cluster, "put app/old true\nput mode a");
    let start = cluster.mark();
    cluster.run("put app/new value");
    txn("ver(\"app/old\") = \"0\"", "put app/old refused");
    record(&cluster, "del app/ --prefix --yes\nput jobs/a 1\nput jobs/b 1");
    txn("val(\"mode\") = \"a\"", "del jobs/b");
    cluster.run("put tasks/a 1");
    txn("val(\"mode\") = \"a\"", "del tasks/a");
    txn("val(\"mode\") = \"a\"", "put tasks/b 1");
    cluster.run("put other 1");
    cluster.copy_log("cut", start);
    let text = record(
        &cluster,
        "
        del jobs/a
        del tasks/b
        $ undelete app/ --prefix --from cut --wal --dry-run --values
        $ undelete app/ --prefix --from cut --wal --dry-run --values --force
        $ undelete app/ --prefix --from cut --wal --certain
        $ undelete jobs/ --prefix --from cut --wal
        $ undelete tasks/ --prefix --from cut --wal --dry-run --values
        $ undelete other --from cut --wal
        $ undelete app/none --from cut --wal
        ",
    );
    insta::assert_snapshot!(without_indexes(&text));
}

#[test]
fn revert_output() {
    let text = record(
        &Logged::start(&newest()),
        "
        put app/a good
        put app/gone 1
        put app/a bad
        put app/a bad
        put app/a bad
        put app/new 1
        del app/gone
        $ revert app/ --prefix --rev 3 --dry-run --values
        $ revert app/ --prefix --changes 2,7 --dry-run
        $ revert app/ --prefix --changes 2,7
        $ revert app/a
        $ revert app/gone -o json
        $ revert app/gone
        $ revert app/ --prefix --rev 3
        $ revert app --rev 3
        $ revert app
        $ revert app/ --prefix
        $ revert app/none --changes 4
        $ revert app/a --rev 0
        $ revert '' --prefix --rev 1 --yes
        put same 1
        put same 1
        $ revert same
        lease grant 600 --id 5
        put app/a good --lease 5
        put app/a good
        lease revoke 5
        $ revert app/a
        $ get '' --prefix
        compaction --latest
        $ revert same
        put same 1
        $ revert same
        ",
    );
    insta::assert_snapshot!(text);
}

#[test]
fn prune_output() {
    let cluster = Logged::start(&newest());
    for (name, text) in [
        ("all.yaml", "app:\n  db/a: 1\n  web/a: 2\n"),
        ("web.yaml", "app:\n  web/a: 1\n"),
        ("relative.yaml", "db/a: 1\n"),
        ("unrelated.yaml", "b: 1\n"),
        ("indented.yaml", "app:\n  db/a: 1\nweb/a: 1\n"),
    ] {
        std::fs::write(cluster.path(name), text).unwrap();
    }
    // --max-deletes 0 keeps the keys. --quiet must not hide the warnings.
    let text = record(
        &cluster,
        "
        put app/db/a 1
        put app/web/a 1
        put apple/a 1
        export --prefix app/web/ web.jsonl
        $ import all.yaml --prune
        $ import all.yaml --prune --prefix none/
        $ import all.yaml --prune --prefix app --max-deletes 0 --quiet
        $ import web.jsonl --prune --prefix app/ --max-deletes 0 --quiet
        $ import web.yaml --prune --prefix app/ --max-deletes 0 --quiet
        $ import relative.yaml --prune --add-prefix app --max-deletes 0 --quiet
        $ import all.yaml --prune --add-prefix app/ --max-deletes 0 --quiet
        $ import unrelated.yaml --prune --add-prefix app/ --max-deletes 0 --quiet
        $ import indented.yaml --prune --prefix app/ --max-deletes 0 --quiet
        put app/old 1
        put app/lock me --ttl 600
        $ import all.yaml --prune --prefix app/ --max-deletes 0 --dry-run
        $ import all.yaml --prune --prefix app/ --skip-leased --dry-run --values -o json
        $ import all.yaml --prune --prefix app/ --max-deletes 1
        $ get app --prefix
        ",
    );
    insta::assert_snapshot!(text);
}
