//! `undelete --wal`: undecided keys, the last deletion, backups as a start, and leases that have
//! ended.

use serde_json::json;

use super::{Logged, assert_ends};
use crate::support::{Terminal, newest};

fn keys(logged: &Logged, prefix: &str) -> String {
    let keys = logged.run(&format!("get {prefix} --prefix"));
    keys.stdout_text().trim().replace('\n', " ")
}

#[test]
fn undecided_keys_are_listed_until_a_backup_decides_them() {
    let logged = Logged::start(&newest());
    logged.run("put app/old true");
    logged.run("snapshot save gap.db");
    logged.run("put app/untouched value");
    let start = logged.mark();
    logged.run("put app/new value");
    logged.run("snapshot save base.db");
    logged.tool("txn").stdin("ver(\"app/old\") = \"0\"\n\nput app/old refused\n\n\n").run();
    logged.run("del app/ --prefix --yes");
    logged.copy_log("cut", start);
    let undelete = |flags: &str, texts: &[&str]| {
        logged.run("del app/ --prefix --yes");
        let line = format!("undelete app/ --prefix --from cut --wal -o json {flags}");
        let finished = assert_ends(logged.tool(&line).run(), 0, texts);
        (keys(&logged, "app/"), finished)
    };

    let skipping = logged.tool("undelete app/ --prefix --from cut --wal --yes");
    assert_ends(skipping.run(), 5, &["left out 1 key", "--certain", "--force"]);
    assert_eq!(keys(&logged, "app/"), "app/new value");
    let (found, guessed) = undelete("--force", &["the value of 1 key: app/old", "may be missing"]);
    assert_eq!(found, "app/new value app/old refused");
    let candidates = &guessed.json()["undecided"][0]["candidates"];
    assert_eq!(candidates[0]["value"], "refused");
    assert_eq!(candidates[1], json!({"exists": true, "index": null, "lease": null}));
    assert_eq!(undelete("--certain", &["leaving out"]).0, "app/new value");
    let (found, _) =
        undelete("--base gap.db --force", &["between them are missing", "1 key: app/old"]);
    assert_eq!(found, "app/new value app/old true");
    let (found, exact) = undelete("--base base.db", &[]);
    assert_eq!(found, "app/new value app/old true app/untouched value");
    assert_eq!(exact.stderr_text(), "");

    let other = Logged::start(&newest());
    other.run(&format!("snapshot save {}", logged.path("other.db").display()));
    let foreign = logged.tool("undelete app/ --prefix --from cut --wal --base other.db");
    assert_ends(foreign.run(), 5, &["does not continue the snapshot"]);
}

#[test]
fn the_last_deletion_is_checked_against_the_log_and_the_cluster() {
    let logged = Logged::start(&newest());
    for line in ["put app/a 1", "put app/token secret", "del app/token"] {
        logged.run(line);
    }
    logged.copy_log("behind", 0);
    logged.run("del app/ --prefix --yes");
    logged.copy_log("quiet", 0);
    let behind = logged.tool("undelete app/ --prefix --from behind --wal").run();
    assert_ends(behind, 5, &["'app/a' was deleted after the end of the write-ahead log"]);
    // Without the database, the last entry is not known to be committed.
    logged.run("undelete app/ --prefix --from quiet/member/wal --wal");
    assert_eq!(keys(&logged, "app/"), "app/a 1");
}

#[test]
fn keys_whose_lease_has_ended_are_skipped_or_renewed() {
    let logged = Logged::start(&newest());
    for line in [
        "lease grant 600 --id 5",
        "put app/lock me --lease 5",
        "put app/k v",
        "snapshot save old.db",
    ] {
        logged.run(line);
    }
    let index = logged.mark();
    logged.run("lease revoke 5");
    let undelete = |flags: &str| {
        logged.run("del app/ --prefix --yes");
        logged.tool(&format!("undelete app/ --prefix {flags}"))
    };
    let lease = || logged.run("get app/lock -o json").json()["kvs"][0]["lease"].clone();

    assert_ends(undelete("--from old.db").run(), 5, &["--ended-leases permanent"]);
    assert_eq!(keys(&logged, "app/"), "app/k v");
    assert_ends(undelete("--from old.db --ended-leases permanent").run(), 0, &["do not expire"]);
    assert!(lease().is_null());
    assert_ends(undelete("--from old.db --ended-leases skip").run(), 0, &["leaving out 1 key"]);
    assert_eq!(keys(&logged, "app/"), "app/k v");
    assert_ends(undelete("--rev 3 --ended-leases renew").run(), 0, &["has the TTL"]);
    assert_eq!(keys(&logged, "app/"), "app/k v");
    for source in ["--from old.db", &format!("--from m1 --wal --until-index {index}")] {
        undelete(&format!("{source} --ended-leases renew")).run().expect(0);
        let shown = logged.run(&format!("lease timetolive {}", lease().as_str().unwrap()));
        assert!(shown.stdout_text().contains("TTL(600s)"), "{shown}");
    }
    logged.run("del app/lock");
    let mut terminal = Terminal::start(logged.tool("undelete app/lock --from old.db"));
    terminal.wait_for("without a lease? [y/N]");
    terminal.type_line("");
    assert_eq!(terminal.end().1, 0);
    assert_eq!(keys(&logged, "app/"), "app/k v");
}
