//! The whole outputs of `auth apply`.

use super::{SHOP, Setup};
use crate::support::{Transcript, newest};

const BEFORE: &str = "
roles:
  ops: {read: [{key: app}, {key: old}]}
  shop: {readwrite: [{key: shop/}, {prefix: shop/}]}
users:
  alice: {roles: [ops, shop], password_env: PASSWORD}
  bob: {no_password: true}
  eve: {roles: [ops], no_password: true}
";

const AFTER: &str = "
roles:
  ops: {read: [{key: app}, {key: secret}]}
  dev: {read: [{key: app}]}
  shop: {readwrite: [{key: shop/}], read: [{prefix: shop/}]}
users:
  alice: {roles: [dev, shop]}
  bob: {roles: [ops]}
";

const SWAPPED: &str = "
roles: {ops: {read: [{key: 'x*'}]}, dev: {write: [{prefix: y}]}}
users: {alice: {roles: [ops]}, bob: {roles: [dev]}, root: {roles: []}}
";

/// Runs `auth apply` with each file and flags.
fn record(setup: &Setup, transcript: &mut Transcript, runs: &[(&str, &str)]) {
    for (name, flags) in runs {
        let line = format!("auth apply {name}.yaml {flags}");
        transcript.record(line.trim_end(), &setup.run(&line));
    }
}

#[test]
fn changes_and_warnings() {
    let setup = Setup::new(&newest(), 1, &[]).with_auth();
    setup.write("before.yaml", BEFORE);
    setup.write("after.yaml", AFTER);
    setup.write("swapped.yaml", SWAPPED);
    let mut transcript = Transcript::default();
    let runs = [
        ("before", ""),
        ("before", ""),
        ("after", "--dry-run"),
        ("after", "--dry-run --prune -o table"),
        ("after", "--dry-run --prune -o jsonl"),
        ("after", "--prune"),
        ("after", "--prune -o json"),
        ("swapped", ""),
    ];
    record(&setup, &mut transcript, &runs);
    transcript.record("auth export", &setup.run("auth export"));
    insta::assert_snapshot!(transcript.text());
}

#[test]
fn passwords_and_refusals() {
    let mut setup = Setup::new(&newest(), 1, &[]);
    let admin = "users: {admin: {roles: [root], password_env: PASSWORD}}";
    setup.write("admin.yaml", admin);
    setup.write("shop.yaml", SHOP);
    setup.write("no-password.yaml", "users: {root: {no_password: true}, admin: }");
    setup.write("no-source.yaml", "users: {bob: }");
    setup.write("no-role.yaml", "users: {bob: {roles: [shop]}}");
    let mut transcript = Transcript::default();
    let runs = [
        ("admin", ""),
        ("admin", "--update-passwords"),
        ("admin", "--prune"),
        ("no-password", "--dry-run --quiet"),
        ("no-source", ""),
        ("no-role", ""),
    ];
    record(&setup, &mut transcript, &runs);
    setup = setup.with_auth();
    setup.user = Some("admin");
    record(&setup, &mut transcript, &[("shop", "--prune")]);
    insta::assert_snapshot!(transcript.text());
}

#[test]
fn exit_code_of_a_dry_run_is_5_if_anything_would_change() {
    let setup = Setup::new(&newest(), 1, &[]);
    setup.apply(SHOP, "--exit-code").expect(2);
    let preview = setup.apply(SHOP, "--dry-run --exit-code -o json").expect(5);
    assert_eq!(preview.json()["applied"], false);
    setup.apply(SHOP, "--dry-run").expect(0);
    assert_eq!(setup.stdout("role list"), "");

    setup.apply(SHOP, "").expect(0);
    setup.run("role add extra").expect(0);
    setup.apply(SHOP, "--dry-run --exit-code").expect(0);
    setup.apply(SHOP, "--dry-run --exit-code --prune").expect(5);
}
