//! `apply --documents`, overlays, `--set`, and the plans that they make it refuse.

use std::fs;

use super::{Checkout, SERVERS, put_all, state};
use crate::support::{put, run};

pub(super) fn checkout(files: &[(&str, &str)]) -> Checkout {
    let checkout = Checkout::with(&[]);
    for (path, text) in files {
        checkout.write(path, text.as_bytes());
    }
    checkout
}

/// Checks that the line and its preview fail alike, and that the error has all of `facts`.
#[track_caller]
pub(super) fn assert_refused(checkout: &Checkout, line: &str, code: i32, facts: &[&str]) {
    for preview in ["", "--dry-run"] {
        let refused = checkout.run(&format!("apply {line} {preview}"));
        assert_eq!(refused.code, code, "{refused}");
        assert!(facts.iter().all(|fact| refused.stderr_text().contains(fact)), "{refused}");
    }
}

#[test]
fn expand_gives_a_key_for_each_setting() {
    let checkout = checkout(&[
        ("config/cart.yaml", "port: 80\nhosts: [a, b]\n"),
        ("config/cart.env", "\u{feff}MODE=fast\r\n"),
        ("config/cart/motd", "hello\n"),
        ("config/job.YML", "kind: Job\n"),
        ("config/notes.txt", "text\n"),
        ("config/old.properties", "a.b = c\n"),
        ("config/pay.json", r#"{"key":"k","value":1.10}"#),
        ("config/team/web.toml", "[db]\nhost = 'h'\n"),
    ]);
    let line = "config --prefix expand/ --documents expand --prune";
    checkout.run(&format!("apply {line}")).expect(0);
    let kept = "cart/MODE fast cart/hosts/0 a cart/hosts/1 b cart/motd hello cart/port 80 job/kind Job notes.txt text old/a.b c";
    assert_eq!(state("expand/"), format!("{kept} pay/key k pay/value 1.10 team/web/db/host h"));

    fs::remove_file(checkout.path("config/pay.json")).unwrap();
    checkout.run(&format!("apply {line}")).expect(0);
    assert_eq!(state("expand/"), format!("{kept} team/web/db/host h"));
    checkout.run(&format!("apply {line} --lists json")).expect(0);
    assert!(state("expand/").contains(r#"cart/hosts ["a","b"] cart/motd"#));
    assert_refused(&checkout, "config --prefix expand/ --prune", 5, &["--documents", "expand"]);

    checkout.write("config/cart/port", b"81");
    assert_refused(&checkout, line, 1, &["config/cart.yaml", "config/cart/port"]);
}

#[test]
fn json_gives_one_merged_key_for_each_document() {
    let server = SERVERS.newest();
    let checkout = checkout(&[
        ("base/route.yaml", "uri: /a\nweight: 0.90\nkept: null\nplugins: {cors: {}, on: True}\n"),
        ("base/local.env", "A=1\n"),
        ("prod/route.toml", "host = 'h'\n"),
        ("last/route.json", r#"{"plugins": {"cors": null, "absent": null}}"#),
        ("none/route.yaml", "# no changes\n"),
        ("none/other.toml", "# no changes\n"),
        ("raw/route", "{}"),
        ("ambiguous/route.yaml", "a: 1\nmode: off\n"),
    ]);
    put(server, "json/", "placeholder");
    let line = "base prod last none --prefix json/ --documents json --prune";
    checkout.run(&format!("apply {line}")).expect(0);
    let route = r#"{"uri":"/a","weight":0.90,"kept":null,"plugins":{"on":true},"host":"h"}"#;
    assert_eq!(state("json/"), format!(" placeholder local.env A=1 route {route}"));

    let rewritten =
        r#"{"host": "h", "kept": null, "plugins": {"on": true}, "uri": "\/a", "weight": 0.9}"#;
    for (stored, code) in [(rewritten.to_owned(), 0), (rewritten.replace("true", "1"), 5)] {
        put(server, "json/route", &stored);
        checkout.run(&format!("apply {line} --dry-run --exit-code")).expect(code);
    }

    for (sources, code, facts) in [
        ("raw prod", 1, &["prod/route.toml", "raw file"][..]),
        ("ambiguous", 1, &["ambiguous/route.yaml", "line 2", "quotes"]),
        ("base prod/route.toml", 2, &["prod/route.toml"]),
        ("prod/route.toml", 2, &["directory"]),
        ("base --set a=1", 2, &["--set"]),
        ("base --lists json", 2, &["--lists"]),
    ] {
        assert_refused(
            &checkout,
            &format!("{sources} --prefix json/ --documents json"),
            code,
            facts,
        );
    }
    assert_refused(&checkout, "base --prefix json/ --prune", 5, &["--documents", "json"]);
}

#[test]
fn merge_keeps_the_fields_that_no_document_names() {
    let server = SERVERS.newest();
    let stored = r#"{"pause": true, "db": {"work_mem": "8MB", "rate": 0.50}, "ttl": 30}"#;
    put(server, "merge/config", stored);
    let checkout = checkout(&[
        ("base/config.yaml", "ttl: 30\ndb: {rate: 0.5}\n"),
        ("prod/config.yaml", "db: {work_mem: null}\n"),
        ("prod/new.toml", "a = 1\n"),
        ("list/config.json", "[1]"),
    ]);
    let flags = "--prefix merge/ --documents merge --prune";
    checkout.run(&format!("apply base {flags} --dry-run --exit-code")).expect(0);
    checkout.run(&format!("apply base prod {flags}")).expect(0);
    assert_eq!(state("merge/"), r#"config {"pause":true,"db":{"rate":0.5},"ttl":30} new {"a":1}"#);

    assert_refused(&checkout, &format!("list {flags}"), 1, &["list/config.json"]);
    assert_refused(&checkout, &format!("base {flags} --set a=1"), 2, &["--set"]);
    put(server, "merge/config", "ttl: 30");
    assert_refused(&checkout, &format!("base {flags}"), 5, &["merge/config"]);
}

#[test]
fn ignored_or_excluded_document_protects_its_keys() {
    let kept = ["legacy/a", "locked/a", "secrets/db/password", "vault/pay/TOKEN"];
    put_all("protect/", &kept);
    put_all("protect/", &["cart/port", "cart/old", "gone/port"]);
    let checkout = checkout(&[
        ("config/.etcdignore", "secrets.yaml\nvault/*.env\n*.json\n"),
        ("config/cart.yaml", "port: 80\n"),
        ("config/legacy.json", r#"{"a":2}"#),
        ("config/locked.yaml", "\0GITCRYPT\0nonce"),
    ]);
    let line =
        "apply config --prefix protect/ --documents expand --prune --exclude protect/locked/";
    checkout.run(line).expect(0);
    assert_eq!(state("protect/"), format!("cart/port 80 {} 1", kept.join(" 1 ")));
}

#[test]
fn pruning_follows_the_documents_into_lists_and_unusual_names() {
    put_all("unusual/", &["Vault/a", "cart/http://h/password"]);
    put_all("unusual/", &["cart/users/0/name", "cart/users/0/age", "cart/users/1/password"]);
    let checkout = checkout(&[
        ("config/.etcdignore", "password\nVault.YAML\n"),
        ("config/Vault.YAML", "a: 2\n"),
        ("config/cart.yaml", "users: [{name: a}]\n"),
        ("prod/cart.yaml", "users: {0: {name: b}}\n"),
    ]);
    checkout.run("apply config --prefix unusual/ --documents expand --prune").expect(0);
    assert_eq!(state("unusual/"), "Vault/a 1 cart/http://h/password 1 cart/users/0/name a");
    let line = "config prod --prefix unusual/ --documents expand --lists json --prune";
    assert_refused(&checkout, line, 1, &["prod/cart.yaml", "cart/users"]);
}

#[test]
fn overlay_replaces_and_removes_as_in_helm() {
    let checkout = checkout(&[
        ("base.yaml", "port: 80\ndebug: {level: 9}\ntls: {cert: c}\nhosts: [a, b]\nzone: {a: 1}\n"),
        ("files/tls/extra", "raw"),
        ("prod.yaml", "debug: null\ntls: true\nhosts: {1: x}\n"),
        ("prod.env", "zone=apex\n"),
    ]);
    checkout.run("apply base.yaml files --prefix helm/").expect(0);
    let line = "base.yaml files prod.yaml prod.env --prefix helm/";
    assert_refused(&checkout, line, 5, &["helm/debug/level", "--prune"]);
    checkout.run(&format!("apply {line} --prune")).expect(0);
    let merged = "hosts/0 a hosts/1 x port 80 tls true tls/extra raw zone apex zone/a 1";
    assert_eq!(state("helm/"), merged);

    for (name, text, code, fact) in [
        ("bad.yaml", "port:\n", 1, "line 1"),
        ("bad.yaml", "prot: null\n", 1, "'prot'"),
        ("bad.yaml", "hosts: [a, null]\n", 1, "null"),
        ("bad.yaml", "---\nnull\n...\n", 1, "only null"),
        ("bad.env", " \n", 1, "is empty"),
        ("bad.yaml", "a: 1\nresources: {}\n", 5, "'resources' on line 2"),
        ("bad.yaml", "debug: {level: null}\n", 5, "'debug'"),
    ] {
        checkout.write(name, text.as_bytes());
        let force = if code == 1 { "--force" } else { "" };
        let line = format!("base.yaml {name} --prefix helm/ --prune {force}");
        assert_refused(&checkout, &line, code, &[name, fact]);
    }
    assert_eq!(state("helm/"), merged);
    checkout.run("apply base.yaml bad.yaml --prefix helm/ --exclude helm/debug/").expect(0);
}

#[test]
fn set_overrides_the_sources_but_does_not_stand_in_for_them() {
    let checkout =
        Checkout::with(&["config/port", "config/image/tag", "none/.gitkeep", "other/name"]);
    checkout
        .run("apply config --prefix set/ --set image/tag=v1 --set url=a=b --set image/tag=v2")
        .expect(0);
    for word in ["image/tag=", "image/tag", "=v3", "set/port=1", "/port=1", "jobs/7=x"] {
        assert_refused(
            &checkout,
            &format!("config --prefix set/ --exclude set/jobs/ --set {word}"),
            2,
            &["--set"],
        );
    }
    for (source, code) in [("none", 1), ("other", 5)] {
        assert_refused(
            &checkout,
            &format!("{source} --prefix set/ --prune --set image/tag=v3"),
            code,
            &["sources"],
        );
    }
    assert_eq!(state("set/"), "image/tag v2 port 1 url a=b");
}

#[test]
fn invalid_json_does_not_replace_stored_json() {
    put(SERVERS.newest(), "syntax/limits", r#"{"rps":1}"#);
    let checkout = Checkout::with(&[]);
    for text in [r#"{"rps":2,}"#, "", "<<<<<<< HEAD\n{}\n"] {
        checkout.write("config/limits", text.as_bytes());
        assert_refused(&checkout, "config --prefix syntax/", 5, &["syntax/limits", "JSON"]);
    }
    checkout.write("config/limits", b"false\n");
    checkout.run("apply config --prefix syntax/").expect(0);
    assert_eq!(state("syntax/"), "limits false");
}

#[test]
fn incomplete_checkout_is_refused_unless_its_path_is_left_out() {
    let pointer =
        "version https://git-lfs.github.com/spec/v1\next-0-a sha256:1\noid sha256:4d7a\nsize 9\n";
    for (number, (path, text, fact)) in [
        ("config/sub/big.yaml", pointer, "git lfs install --local && git lfs pull"),
        ("config/sub/key", "\0GITCRYPT\0nonce", "git-crypt unlock"),
        (
            "config/sub/.git",
            "gitdir: ../../.git/modules/sub",
            "/config submodule update --init --recursive --force -- sub`",
        ),
        ("config/sub/.etcdignore", "jobs/\n", ".etcdignore"),
    ]
    .into_iter()
    .enumerate()
    {
        let checkout = checkout(&[
            (path, text),
            ("config/port", "80"),
            (".gitmodules", "path = config/sub\n"),
        ]);
        let prefix = format!("checkout/{number}/");
        let line = format!("config --prefix {prefix} --documents expand");
        assert_refused(&checkout, &line, 5, &["config/sub/", fact]);
        if !path.ends_with(".etcdignore") {
            let itself = path.trim_suffix("/.git");
            assert_refused(&checkout, &format!("{itself} --prefix {prefix}"), 5, &[fact]);
            let import = format!("import config --format files --add-prefix {prefix}");
            checkout.run(&import).expect(5);
            checkout.run(&format!("{import} --prefix port")).expect(0);
            let diff = checkout.run(&format!("diff config --format files --new-prefix {prefix}"));
            assert!(!diff.stderr_text().contains(fact), "{diff}");
        }
        checkout.run(&format!("apply {line} --exclude {prefix}sub/")).expect(0);
        checkout.run(&format!("apply config --prefix {prefix} --force --dry-run")).expect(0);
        checkout.write("config/.etcdignore", b"sub/\n");
        checkout.run(&format!("apply {line}")).expect(0);
        assert_eq!(state(&prefix), "port 80");
    }
}

#[test]
fn fence_must_be_a_held_lock_even_without_changes() {
    let server = SERVERS.newest();
    put(server, "unchanged/a", "1");
    let checkout = checkout(&[("config/a", "1")]);
    let line = "config --prefix unchanged/ --fence";
    assert_refused(&checkout, &format!("{line} deploy"), 5, &[r#"--fence "$ETCD_LOCK_KEY""#]);
    checkout.run(&format!("apply {line} deploy/fe9ce")).expect(5);
    checkout.run(&format!("apply {line} deploy/fe9ce --dry-run")).expect(0);

    run(server, "lease grant 600 --id fe9ce").expect(0);
    run(server, "put deploy/fe9ce x --lease fe9ce").expect(0);
    checkout.run(&format!("apply {line} deploy/fe9ce")).expect(0);
}

#[test]
fn exported_prefix_is_adopted_without_a_change() {
    let server = SERVERS.newest();
    for (name, value) in [
        ("example", r#"{"host": "192.0.2.1", "text": null, "path": "\/"}"#),
        ("example/www", "[]\n"),
        ("hosts/0", "on\n"),
        ("routes.json", "{}"),
        ("twice", r#"{"a":1,"a":2}"#),
    ] {
        put(server, &format!("adopt/{name}"), value);
    }
    let checkout = Checkout::with(&[]);
    let export = |flags: &str| checkout.run(&format!("export {flags} --prefix adopt/"));
    for (target, format, documents) in
        [("a.yaml", "yaml", ""), ("a.json", "json", ""), ("zone", "files", "--documents json")]
    {
        export(&format!("{target} --format {format} {documents} --strip-prefix adopt/")).expect(0);
        let line = format!("apply {target} --prefix adopt/ {documents} --keep-newline --prune");
        checkout.run(&format!("{line} --dry-run --exit-code")).expect(0);
    }
    for file in ["example.json", "example/www.json", "routes.json.json", "twice"] {
        assert!(checkout.path("zone").join(file).is_file(), "{file}");
    }

    export("slip.yaml --strip-prefix adopt").expect(1);
    put(server, "adopt/raw.yaml", "a: 1");
    export("slip --format files --documents json --strip-prefix adopt/").expect(1);
    assert!(!checkout.path("slip.yaml").exists() && !checkout.path("slip").exists());
}
