//! The states between the requests of `auth apply`.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use etcdtool_client::auth::AuthStatusResponse;
use etcdtool_client::base::Reporter;
use etcdtool_client::{Connection, Deadline, rpc};

use super::{HASH, Setup, log_in};
use crate::support::{Action, Proxy, block_on, connection_to, newest_since, versions};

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
                // A frame that is no response can pass during a change, which etcd reports with
                // another error.
                let mut errors = results.into_iter().filter_map(Result::err);
                !errors.any(|it| it.to_string().contains("permission denied"))
            });
            seen.lock().unwrap().push(has_access);
            Action::Forward
        });
        let flags = format!("--prune --endpoints {} --dial-timeout 60s", proxy.url());
        setup.apply(AFTER, &flags).expect(0);
        let results = results.lock().unwrap().clone();
        assert!(results.len() > 15 && !results.contains(&false), "{results:?}");
        assert_eq!(setup.apply(AFTER, "--prune").expect(0).stdout_text(), "");
    }
}

fn auth_revision(endpoint: &str) -> u64 {
    block_on(async {
        let deadline = Deadline::after(Duration::from_mins(1));
        let connection: Connection = connection_to(&[endpoint], deadline, Reporter::silent());
        let status: AuthStatusResponse = connection.call(rpc::AUTH_STATUS, ()).await.unwrap();
        status.auth_revision
    })
}

#[test]
#[ignore = "slow: several runs"]
fn second_run_completes_after_an_interruption() {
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
    // The simulation tries every request. Here the run ends while bob has a random password, while
    // only a temporary role has a permission, and before the check of the result.
    let mut temporary_roles = String::new();
    for made in [6, 14, requests] {
        let (last, member) = (reset() + made, endpoint.clone());
        let proxy = Proxy::filtering(endpoint, move |_, _| {
            if auth_revision(&member) < last { Action::Forward } else { Action::Disconnect }
        });
        let url = proxy.url();
        let flags = format!("--prune --retries 0 --endpoints {url} --dial-timeout 60s");
        let interrupted = setup.apply(&after, &flags);
        assert!([1, 8].contains(&interrupted.code), "{interrupted}");
        let hint = "run the command again";
        assert!(interrupted.stderr_text().contains(hint), "{interrupted}");
        temporary_roles += &setup.stdout("role list");
        setup.apply(&after, "--prune").expect(0);
        assert_eq!(state(), expected, "after {made} requests");
        setup.run("snapshot save backup.db").expect(0);
        setup.run("auth export --from backup.db --with-passwords hashes.yaml").expect(0);
        assert!(setup.read("hashes.yaml").contains(HASH), "after {made}");
    }
    for role in ["apply/password/bob", "apply/permission/a"] {
        assert!(temporary_roles.contains(role), "{temporary_roles}");
    }
}
