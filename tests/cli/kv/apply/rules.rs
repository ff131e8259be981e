//! The rules that keep `apply` from deploying or deleting something else than the user means.

use super::documents::{assert_refused, checkout};
use super::{SERVERS, put_all, state};
use crate::support::put;

#[test]
fn forgotten_documents_flag_is_refused_unless_the_repository_is_raw() {
    put(SERVERS.newest(), "forgotten/config", r#"{"ttl":30}"#);
    let patroni = checkout(&[("patroni/config.yaml", "ttl: 60\n")]);
    let modes = ["forgotten/config.yaml", "raw", "expand", "json", "merge", "--dry-run"];
    assert_refused(&patroni, "patroni --prefix forgotten/", 5, &modes);
    patroni.run("apply patroni --prefix forgotten/ --documents raw").expect(0);

    put_all("raw/", &["db/old", "rules.yaml"]);
    let raw = checkout(&[("config/db.env", "A=1"), ("config/rules.yaml", "1")]);
    raw.run("apply config --prefix raw/ --prune").expect(0);
    assert_eq!(state("raw/"), "db.env A=1 rules.yaml 1");
}

#[test]
fn paths_and_urls_in_a_map_are_pruned_unless_a_pattern_protects_them() {
    let kept = [
        "cache/http://h",
        "web/.lock",
        "web/routes/",
        "web/routes//vault/a",
        "web/urls/http://h/password",
    ];
    put_all("urls/", &kept);
    put_all(
        "urls/",
        &["web/routes//shop", "web/routes//admin", "web/routes//docs/", "web/urls/http://old"],
    );
    let checkout = checkout(&[
        ("config/.etcdignore", "password\n/web/routes/vault/\n"),
        ("config/web.yaml", "routes: {/shop: 1}\n"),
        ("top.yaml", "web: {routes: {/shop: 1}}\n"),
    ]);
    checkout.run("apply config top.yaml --prefix urls/ --documents expand --prune").expect(0);
    let mut left = [&kept[..], &["web/routes//shop"]].concat();
    left.sort_unstable();
    assert_eq!(state("urls/"), format!("{} 1", left.join(" 1 ")));
}

#[test]
fn overlay_or_list_that_removes_a_protected_key_is_refused() {
    let checkout = checkout(&[
        ("config/.etcdignore", "password\n"),
        ("config/db.yaml", "password: dev\nusers: [{name: a}]\n"),
        ("prod/db.yaml", "password: null\n"),
    ]);
    put_all("null/", &["db/password", "db/users/0/name"]);
    put_all("item/", &["db/password", "db/users/0/password"]);
    for prune in ["", "--prune"] {
        let line = format!("config prod --prefix null/ --documents expand {prune}");
        assert_refused(&checkout, &line, 5, &["null/db/password", "--exclude"]);
        let line = format!("config --prefix item/ --documents expand {prune}");
        assert_refused(&checkout, &line, 5, &["item/db/users/0/password", "map"]);
    }
    let line =
        "apply config prod --prefix null/ --documents expand --prune --exclude null/db/password";
    checkout.run(line).expect(0);
    assert_eq!(state("null/"), "db/password 1 db/users/0/name a");
}

#[test]
fn two_overlays_remove_one_key_and_empty_maps_can_be_skipped() {
    let checkout = checkout(&[
        ("base.yaml", "image: {tag: v1}\ndebug: {level: 9}\nresources: {}\n"),
        ("prod.yaml", "debug: null\n"),
    ]);
    let line = "base.yaml prod.yaml prod.yaml --prefix twice/";
    assert_refused(&checkout, line, 5, &["--empty-maps skip"]);
    let line = format!("{line} --empty-maps skip");
    assert_refused(&checkout, &format!("{line} --set image.tag=v2"), 2, &["image/tag"]);
    checkout.run(&format!("apply {line} --set example.org=1")).expect(0);
    assert_eq!(state("twice/"), "example.org 1 image/tag v1");
}

#[test]
fn json_file_must_be_json() {
    let checkout = checkout(&[("config/db.json", "404: Not Found")]);
    for sources in ["config --documents json", "config --documents expand", "config/db.json"] {
        assert_refused(&checkout, &format!("{sources} --prefix download/"), 1, &["config/db.json"]);
    }
    checkout.write("config/db.json", b"\xef\xbb\xbf// the database\n{\"port\": 1,}");
    checkout.run("apply config --documents expand --prefix download/").expect(0);
}

#[test]
fn repeated_name_in_a_map_is_an_error() {
    let checkout = checkout(&[]);
    for text in ["a: [1]\na: []", "a: {b: 1}\na: {c: 1}", "a: {b: 1}\na: 2", "a: 2\na: {b: 1}"] {
        checkout.write("a.yaml", text.as_bytes());
        assert_refused(&checkout, "a.yaml --prefix repeated/", 1, &["twice"]);
        checkout.run("import a.yaml --add-prefix repeated/").expect(1);
    }
    // These names give the same path, but are in different maps.
    checkout.write("a.yaml", b"a/b: 1\na: {b: {c: 2}}\n");
    checkout.run("apply a.yaml --prefix repeated/").expect(0);
    assert_eq!(state("repeated/"), "a/b 1 a/b/c 2");
}

#[test]
fn folder_whose_content_is_ignored_has_no_flaws() {
    put_all("vendor/", &["port", "vendor/a"]);
    let checkout = checkout(&[
        (".gitmodules", "path = config/vendor\n"),
        ("config/vendor/.git", "gitdir: elsewhere"),
        ("config/prod/.etcdignore", "token\n"),
        ("config/port", "80"),
    ]);
    for (patterns, code) in [("vendor/*\n/prod/**", 0), ("vendor/*\n/prod/**\n!vendor/a", 5)] {
        checkout.write("config/.etcdignore", patterns.as_bytes());
        checkout.run("apply config --prefix vendor/ --prune").expect(code);
    }
    assert_eq!(state("vendor/"), "port 80 vendor/a 1");
}
