//! `apply`: its plan, its sources and its guards.

mod consumers;
mod documents;
mod patroni;
mod recipe;
mod rules;
mod secrets;
mod transaction;

use std::fs;

use serde_json::json;

use super::directories::{Checkout, SERVERS};
use crate::support::{count_keys, put, revision, run, stdout_of};

/// The keys and values below the prefix, as one line.
fn state(prefix: &str) -> String {
    let listed = stdout_of(SERVERS.newest(), &format!("get {prefix} --prefix"));
    Vec::from_iter(listed.lines().map(|line| line.trim_prefix(prefix))).join(" ")
}

fn put_all(prefix: &str, names: &[&str]) {
    for name in names {
        put(SERVERS.newest(), &format!("{prefix}{name}"), "1");
    }
}

#[test]
fn apply_makes_the_prefix_match_in_one_revision() {
    let server = SERVERS.newest();
    put_all("match/", &["same", "port", "old"]);
    let equal = revision(server, "match/same");
    let checkout = Checkout::with(&["config/same", "config/db/host", "config/.gitkeep"]);
    checkout.write("config/port", b"8080\n");
    let apply = |flags: &str| checkout.run(&format!("apply config --prefix match/ {flags}"));

    let plan = "+ match/db/host\n- match/old\n~ match/port\n1 to add, 1 to change, 1 to delete; 1 equal, 1 ignored, 0 kept\n";
    assert_eq!(apply("--prune --dry-run").expect(0).stdout_text(), plan);
    apply("--prune --dry-run --exit-code").expect(5);
    apply("--prune --max-deletes 0").expect(5);
    assert_eq!(state("match/"), "old 1 port 1 same 1");

    let done = apply("--prune -o json").expect(0);
    assert!(!done.stderr_text().contains("warning"), "{done}");
    assert_eq!(state("match/"), "db/host 1 port 8080 same 1");
    let done = done.json();
    let written = ["match/db/host", "match/port"].map(|key| revision(server, key));
    assert_eq!(json!(written), json!([done["revision"], done["revision"]]));
    assert_eq!(revision(server, "match/same"), equal);
    apply("--prune --dry-run --exit-code").expect(0);
    assert_eq!(apply("--prune -o json").expect(0).json()["revision"], json!(null));

    run(server, done["undo_command"].as_str().unwrap().trim_prefix("etcdtool ")).expect(0);
    assert_eq!(state("match/"), "old 1 port 1 same 1");
    apply("").expect(0);
    assert_eq!(state("match/"), "db/host 1 old 1 port 8080 same 1");
}

#[test]
fn plan_shows_values_only_if_asked_to() {
    put(SERVERS.newest(), "values/password", "old-hunter");
    put(SERVERS.newest(), "values/token", "hunter\n");
    let checkout = Checkout::with(&[]);
    checkout.write("config/password", b"new-hunter");
    checkout.write("config/token", b"hunter\n");
    let plan = |flags: &str| {
        checkout.run(&format!("apply config --prefix values/ --dry-run {flags}")).expect(0)
    };
    for format in ["plain", "json", "yaml", "table"] {
        let shown = plan(&format!("-o {format}")).to_string();
        assert!(shown.contains("values/password") && !shown.contains("hunter"), "{shown}");
    }
    assert!(
        plan("").stdout_text().contains("~ values/token (only the final line break differs)\n")
    );
    assert!(!plan("--keep-newline").stdout_text().contains("values/token"));
    assert!(plan("--values").stdout_text().contains("    -old-hunter\n    +new-hunter\n"));
}

#[test]
fn later_source_wins_and_leaves_no_surplus_item() {
    let checkout = Checkout::with(&["base/db", "base/hosts/0", "base/hosts/1", "none/.gitkeep"]);
    checkout.write("prod.yaml", b"db: prod\nhosts: [x]\n");
    checkout.write("local.env", b"\xef\xbb\xbfLEVEL=warn\r\n");
    checkout.write("comment.yaml", b"# no override yet\n");
    checkout.run("apply base --prefix layers/").expect(0);

    let line = "apply base prod.yaml local.env none comment.yaml --prefix layers/";
    let refused = checkout.run(line).expect(5);
    assert!(refused.stderr_text().contains("add --prune"), "{refused}");
    checkout.run(&format!("{line} --prune")).expect(0);
    assert_eq!(state("layers/"), "LEVEL warn db prod hosts/0 x");
    checkout.run("apply base prod.yaml --prefix layers-json/ --lists json").expect(0);
    checkout.run("apply base --prefix layers-json/ --lists json").expect(2);
}

#[test]
fn ignored_excluded_and_leased_keys_stay() {
    let server = SERVERS.newest();
    put_all("stay/", &["notes.md", ".lock", "vault/public", "jobs/7", "routes/", "stale", "port"]);
    run(server, "put stay/mode 1 --ttl 600").expect(0);
    let checkout = Checkout::with(&["base/port", "base/README.md", "base/port~", "base/.git/HEAD"]);
    checkout.write(
        "base/.etcdignore",
        b"\xef\xbb\xbf*.md\r\n!.env\r\nvault/\r\n!vault/public\r\n!.git\r\n",
    );
    checkout.link("base/broken.md", "nowhere");
    for name in ["prod/.env", "prod/vault/public", "prod/jobs/7", "prod/mode"] {
        checkout.write(name, b"2");
    }

    let line = "apply base prod --prefix stay/ --prune --exclude stay/jobs/";
    for flag in ["--dry-run", "--yes", "--force"] {
        let refused = checkout.run(&format!("{line} {flag}")).expect(5);
        assert!(refused.stderr_text().contains("--skip-leased"), "{refused}");
    }
    checkout.run(&format!("{line} --skip-leased")).expect(0);
    assert_eq!(
        state("stay/"),
        ".env 2 .lock 1 jobs/7 1 mode 1 notes.md 1 port 1 routes/ 1 vault/public 1"
    );
}

#[test]
fn slips_change_nothing() {
    put_all("slip/", &["prod/port"]);
    let checkout = Checkout::with(&["config/port", "none/.gitkeep", "secret", "linked/a"]);
    checkout.link("linked/token", "../secret");
    fs::create_dir(checkout.path("unfetched")).unwrap();
    checkout.write("cut.yaml", b"");
    checkout.write("null.json", b"null\n");
    checkout.write("broken.yaml", b"a: 1\nb: [2\n");
    checkout.write("leased.csv", b"key,value,lease\na,1,1f\n");
    for line in [
        "export dump.jsonl --prefix slip/",
        "export dump.yaml --prefix slip/",
        "snapshot save dump.db",
    ] {
        checkout.run(line).expect(0);
    }

    for (arguments, code, message) in [
        ("config", 2, "--prefix"),
        ("-f config --prefix slip/", 2, "SOURCE"),
        ("config --prefix slip", 2, "use --prefix slip/"),
        ("config --prefix slip//", 2, "two slashes"),
        ("config --prefix=", 5, "--force"),
        ("config --prefix= --prune --force", 2, "needs a prefix"),
        ("config --prefix slip/ --exclude jobs/", 2, "is not under --prefix"),
        ("config --prefix slip/ --prune", 5, "none of the sources' keys exist"),
        ("config unfetched --prefix slip/", 1, "unfetched is empty"),
        ("config cut.yaml --prefix slip/", 1, "cut.yaml is empty"),
        ("config null.json --prefix slip/", 1, "contains only null"),
        ("config broken.yaml --prefix slip/", 1, "broken.yaml"),
        ("config missing --prefix slip/", 2, "missing"),
        ("config linked --prefix slip/", 1, "outside linked"),
        ("config - --prefix slip/", 2, "save it to a file"),
        ("leased.csv --prefix slip/", 1, "has a lease"),
        ("none --prefix slip/ --prune", 1, "no key"),
        ("dump.jsonl --prefix slip/", 2, "import"),
        ("dump.db --prefix slip/", 2, "import"),
        ("dump.yaml --prefix slip/", 5, "import"),
    ] {
        for preview in ["", "--dry-run"] {
            let refused = checkout.run(&format!("apply {arguments} {preview}"));
            assert_eq!(refused.code, code, "{refused}");
            assert!(refused.stderr_text().contains(message), "{refused}");
        }
    }
    assert_eq!(state("slip/"), "prod/port 1");
    assert_eq!(count_keys(SERVERS.newest(), "port"), 0);
}

#[test]
fn kubernetes_object_is_replaced_only_with_force() {
    put(SERVERS.newest(), "/objects/pods/default/web", "k8s\0\n\t\n\x02v1\x12\x03Pod\x12\0");
    let checkout = Checkout::with(&["config/pods/default/web"]);
    let refused = checkout.run("apply config --prefix /objects/").expect(5);
    assert!(refused.stderr_text().contains("Kubernetes object"), "{refused}");
    checkout.run("apply config --prefix /objects/ --force").expect(0);
}
