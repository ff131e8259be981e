//! Passwords in `auth export` and `auth apply`.

use std::os::unix::fs::PermissionsExt;
use std::sync::{Arc, Mutex};

use super::{HASH, SHOP, Setup, assert_error, log_in};
use crate::support::{Action, Proxy, block_on, installed, newest, versions, versions_since};

#[test]
fn existing_password_changes_only_with_the_flag() {
    for version in versions() {
        let setup = Setup::new(&version, 1, &[]).with_auth();
        setup.apply(SHOP, "").expect(0);
        std::fs::create_dir(setup.folder.path().join("git")).unwrap();
        let file = SHOP.replace("password_env: PASSWORD", "password_file: alice.txt");
        setup.write("git/auth.yaml", file);
        // The source is not even read.
        assert_eq!(setup.stdout("auth apply git/auth.yaml"), "");
        setup.write("git/alice.txt", "\u{feff}new one\r\n");
        let update = "auth apply git/auth.yaml --update-passwords";
        assert!(setup.can_log_in("alice", "pw"));
        assert_eq!(setup.stdout(update), "~ user alice: password\n");
        assert!(setup.can_log_in("alice", "new one"));
        assert_eq!(setup.stdout(update), "");
    }
}

#[test]
fn password_that_etcd_would_ignore_is_refused() {
    let setup = Setup::new(&newest(), 1, &[]).with_auth();
    let apply = |file| setup.apply(file, "--update-passwords");
    for _ in 0..2 {
        let applied = apply("users: {node: {no_password: true}}").expect(0);
        assert!(!applied.stderr_text().contains("warning"), "{applied}");
    }
    assert!(!setup.can_log_in("node", ""));
    let ignored = apply("users: {node: {password_env: PASSWORD}}");
    assert_error(ignored, 5, "user node: etcd ignores the password");
    let kept = apply("users: {root: {roles: [root], no_password: true}}");
    assert_error(kept, 5, "etcd cannot remove a password");
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn passwords_move_through_a_private_file_and_the_empty_one_never_works() {
    let old = Setup::new(&versions()[0], 1, &[]).with_auth();
    old.apply(format!("{SHOP}  node: {{no_password: true}}"), "").expect(0);
    // etcd 3.4 stores this password, but never accepts it.
    block_on(async {
        let endpoint = &old.cluster.endpoints[0];
        let mut root = log_in(endpoint, "root", "pw").await.unwrap();
        root.user_change_password("node", "").await.unwrap();
    });
    old.run("snapshot save backup.db").expect(0);
    let export = |rest: &str| old.run(&format!("auth export --from backup.db {rest}"));
    let has_no_hash = |finished: crate::support::Finished| {
        assert!(!finished.to_string().contains("$2a$"), "{finished}");
    };
    for file in ["", "-", "/dev/stdout", "/dev/stderr"] {
        let refused = export(&format!("--with-passwords {file}"));
        has_no_hash(assert_error(refused, 2, "needs a regular file"));
    }
    let live = old.run("auth export --with-passwords auth.yaml");
    assert_error(live, 2, "needs --from");
    assert_error(export("backup.db"), 2, "command reads from it");
    has_no_hash(export("").expect(0));
    has_no_hash(export("--with-passwords auth.yaml -o json -vv").expect(0));
    let mode = old.folder.path().join("auth.yaml").metadata().unwrap();
    assert_eq!(mode.permissions().mode() & 0o777, 0o600);

    for version in versions_since(&[3, 5]) {
        let new = Setup::new(&version, 1, &[]).with_auth();
        let (endpoint, results) = (new.cluster.endpoints[0].clone(), Arc::default());
        let seen: Arc<Mutex<Vec<bool>>> = Arc::clone(&results);
        // The proxy keeps each response meanwhile, so that every state between two requests is
        // tried.
        let proxy = Proxy::filtering(&new.cluster.endpoints[0], move |_, _| {
            let works = block_on(log_in(&endpoint, "alice", "")).is_some();
            seen.lock().unwrap().push(works);
            Action::Forward
        });
        let flags = format!("-vv --endpoints {} --dial-timeout 60s", proxy.url());
        has_no_hash(new.apply(old.read("auth.yaml"), &flags).expect(0));
        let results = results.lock().unwrap().clone();
        assert!(results.len() > 10 && !results.contains(&true), "{results:?}");
        assert!(new.can_log_in("alice", "pw"));
        assert!(!new.can_log_in("alice", "") && !new.can_log_in("node", ""));
        assert_eq!(new.stdout("role list"), "root\nshop\n");
    }
}

#[test]
#[ignore = "slow: older etcd"]
fn hash_is_never_sent_to_etcd_3_4() {
    let setup = Setup::new(&installed(&[3, 4]), 1, &[]).with_auth();
    let before = setup.stdout("auth export");
    for user in ["bob", "root"] {
        let file = format!("{SHOP}  {user}: {{roles: [root], password_hash: '{HASH}'}}");
        let refused = setup.apply(file, "--update-passwords");
        assert_error(refused, 5, "needs etcd 3.5 or later");
    }
    assert_eq!(setup.stdout("auth export"), before);
}
