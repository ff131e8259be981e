//! The states between the requests of `auth apply`.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use etcdtool::internal::base::Reporter;
use etcdtool::internal::client::{AuthStatusResponse, Connection, Deadline, rpc};

use super::{HASH, Setup, assert_error, log_in};
use crate::support::{Action, Proxy, block_on, connection_to, newest, newest_since, versions};

/// The prefix `k` has the start key of another permission, which etcd's grant does not replace.
const BEFORE: &str = "
roles:
  a: {read: [{key: x}], readwrite: [{key: k}, {prefix: k}]}
  b: {write: [{key: x}]}
  old: {read: [{key: y}]}
users:
  alice: {roles: [a, b, old], password_env: PASSWORD}
";

/// Alice keeps reading `k1`, `x` and `y`, and writing `x`, mostly through other roles.
const AFTER: &str = "
roles:
  a: {write: [{key: x}], readwrite: [{key: k}], read: [{prefix: k}]}
  b: {read: [{key: x}]}
  new: {read: [{key: y}]}
users:
  alice: {roles: [a, b, new]}
";

#[test]
fn access_that_the_file_keeps_exists_after_each_request() {
    for version in versions() {
        let setup = Setup::new(&version, 1, &[]).with_auth();
        setup.apply(BEFORE, "").expect(0);
        let (endpoint, results) = (setup.cluster.endpoints[0].clone(), Arc::default());
        let seen: Arc<Mutex<Vec<bool>>> = Arc::clone(&results);
        let proxy = Proxy::filtering(&setup.cluster.endpoints[0], move |_, _| {
            let has_access = block_on(async {
                let mut alice = log_in(&endpoint, "alice", "pw").await.unwrap();
                let mut results = vec![alice.delete("x", None).await.map(drop)];
                for key in ["k1", "x", "y"] {
                    results.push(alice.get(key, None).await.map(drop));
                }
                // A frame that is no response can pass during a change, which etcd reports with another error.
                let mut errors = results.into_iter().filter_map(Result::err);
                !errors.any(|it| it.to_string().contains("permission denied"))
            });
            seen.lock().unwrap().push(has_access);
            Action::Forward
        });
        let flags = format!("--prune --endpoints {} --dial-timeout 60s", proxy.url());
        setup.apply(AFTER, &flags).expect(0);
        let results = results.lock().unwrap().clone();
        assert!(
            results.len() > 15 && !results.contains(&false),
            "{results:?}"
        );
        assert_eq!(setup.apply(AFTER, "--prune").expect(0).stdout_text(), "");
    }
}

#[test]
fn users_that_leave_or_join_a_role_get_none_of_its_other_permissions() {
    let setup = Setup::new(&newest(), 1, &[]);
    let before = "
roles: {ops: {read: [{key: app}, {key: old}]}}
users: {alice: {roles: [ops], no_password: true}, bob: {no_password: true}, eve: {roles: [ops], no_password: true}}
";
    let after = "
roles: {ops: {read: [{key: app}, {key: secret}]}, dev: {read: [{key: app}]}}
users: {alice: {roles: [dev]}, bob: {roles: [ops]}}
";
    setup.apply(before, "").expect(0);
    let applied = setup.apply(after, "--prune").expect(0);
    let expected = "\
+ role dev
+ role dev: read app
+ user alice: role dev
- user alice: role ops
- user eve
+ role ops: read secret
- role ops: read old
+ user bob: role ops
";
    assert_eq!(applied.stdout_text(), expected);
    assert!(!applied.stderr_text().contains("warning"), "{applied}");

    let swapped = "
roles: {ops: {read: [{key: x}, {key: secret}]}, dev: {read: [{key: y}]}}
users: {alice: {roles: [ops]}, bob: {roles: [dev]}}
";
    assert_error(setup.apply(swapped, ""), 0, "both its old and its new");
}

#[test]
fn permission_in_a_temporary_role_survives_an_export_and_another_file() {
    let setup = Setup::new(&newest(), 1, &[]);
    let file = "{roles: {a: }, users: {alice: {roles: [a], no_password: true}}}";
    setup.apply(file, "").expect(0);
    let temporary = "__etcdtool/apply/permission/a";
    for line in [
        format!("role add {temporary}"),
        format!("role grant-permission {temporary} read k"),
        format!("user grant-role alice {temporary}"),
    ] {
        setup.run(&line).expect(0);
    }
    let other = setup.apply("roles: {b: }", "").expect(0);
    assert_eq!(other.stdout_text(), "+ role b\n");
    let restored = setup.apply(setup.stdout("auth export"), "").expect(0);
    assert_eq!(
        restored.stdout_text(),
        format!("+ role a: read k\n- user alice: role {temporary}\n- role {temporary}\n")
    );
}

fn auth_revision(endpoint: &str) -> u64 {
    block_on(async {
        let deadline = Deadline::after(Duration::from_secs(60));
        let connection: Connection = connection_to(&[endpoint], deadline, Reporter::silent());
        let status: AuthStatusResponse = connection.call(rpc::AUTH_STATUS, ()).await.unwrap();
        status.auth_revision
    })
}

#[test]
#[ignore = "slow: a run for each request"]
fn second_run_completes_after_an_interruption_at_any_request() {
    let setup = Setup::new(&newest_since(&[3, 5]), 1, &[]);
    let endpoint = &setup.cluster.endpoints[0];
    let after = format!("{AFTER}  bob: {{roles: [a], password_hash: '{HASH}'}}");
    let reset = || {
        setup.apply("{roles: {}, users: {}}", "--prune").expect(0);
        setup.apply(BEFORE, "").expect(0);
        auth_revision(endpoint)
    };
    let start = reset();
    setup.apply(&after, "--prune").expect(0);
    let requests = auth_revision(endpoint) - start;
    let state = || ["auth export", "role list"].map(|line| setup.stdout(line));
    let expected = state();
    assert!(requests > 15, "{requests}");
    for made in 1..=requests {
        let (last, member) = (reset() + made, endpoint.clone());
        let proxy = Proxy::filtering(endpoint, move |_, _| {
            if auth_revision(&member) < last {
                Action::Forward
            } else {
                Action::Disconnect
            }
        });
        let url = proxy.url();
        let flags = format!("--prune --retries 0 --endpoints {url} --dial-timeout 60s");
        let interrupted = setup.apply(&after, &flags);
        assert!([1, 8].contains(&interrupted.code), "{interrupted}");
        let hint = "run the command again";
        assert!(interrupted.stderr_text().contains(hint), "{interrupted}");
        setup.apply(&after, "--prune").expect(0);
        assert_eq!(state(), expected, "after {made} requests");
        setup.run("snapshot save backup.db").expect(0);
        setup
            .run("auth export --from backup.db --with-passwords hashes.yaml")
            .expect(0);
        assert!(setup.read("hashes.yaml").contains(HASH), "after {made}");
    }
}
