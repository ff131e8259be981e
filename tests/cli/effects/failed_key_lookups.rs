//! A check whose lookup fails says so, and the command goes ahead.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::net::TcpStream;

use super::Site;
use crate::support::{grpc_proxy, put, stdout_of};

const PERMISSION_DENIED: u32 = 7;
const INTERNAL: u32 = 13;
const UNAVAILABLE: u32 = 14;

impl Site {
    /// Runs the line with `--quiet`, through a proxy that refuses the first call that contains
    /// `text`. The command has to succeed. Returns its stderr.
    fn run_with_refusal(&self, line: &str, text: &'static str, code: u32) -> String {
        let member = self.cluster.endpoints[0].trim_start_matches("http://").to_owned();
        let has_refused = Arc::new(AtomicBool::new(false));
        let flag = Arc::clone(&has_refused);
        let proxy = grpc_proxy::start(move |call| {
            let (member, flag) = (member.clone(), Arc::clone(&flag));
            async move {
                if call.text().contains(text) && !flag.swap(true, Ordering::SeqCst) {
                    let is_denial = code == PERMISSION_DENIED;
                    let message =
                        if is_denial { "etcdserver: permission denied" } else { "broken" };
                    return call.refuse(code, message);
                }
                call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
            }
        });

        let ended = self.run(&format!("{line} --quiet --retries 0 --endpoints {proxy}")).expect(0);
        assert!(has_refused.load(Ordering::SeqCst), "{ended}");
        ended.stderr_text().to_owned()
    }

    /// Checks that a failure of the call gives one warning, and a denial gives none.
    fn expect_unchecked(&self, line: &str, text: &'static str, whether: &str) {
        let stderr = self.run_with_refusal(line, text, INTERNAL);
        assert_warns(&stderr, whether);
        assert_eq!(self.run_with_refusal(line, text, PERMISSION_DENIED), "", "{line}");
    }
}

fn assert_warns(stderr: &str, whether: &str) {
    let warning = format!("warning: could not check whether {whether}: ");
    assert!(stderr.starts_with(&warning) && stderr.lines().count() == 1, "{stderr}");
}

#[test]
fn import_warns_if_it_cannot_look_for_kubernetes_objects() {
    let site = Site::start(&[]);
    let key = "/registry/namespaces/shop";
    put(&site.cluster, key, r#"{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}"#);
    site.write("keys.json", &format!(r#"{{"{key}": "text"}}"#));

    let whether = "the import replaces Kubernetes objects with other data";
    site.expect_unchecked("import keys.json", "KV/Range", whether);
    assert_eq!(stdout_of(&site.cluster, &format!("get {key} --raw")), "text");
}

#[test]
fn administrator_is_warned_if_its_roles_cannot_be_read() {
    let site = Site::start(&["--auth"]);
    site.run("user add ann:secret --role root").expect(0);
    let delete = "user delete ann --user ann:secret";
    assert_warns(&site.run_with_refusal(delete, "UserGet", INTERNAL), "ann loses the root role");

    site.run("user add ann:secret --role root").expect(0);
    assert_eq!(site.run_with_refusal(delete, "UserGet", PERMISSION_DENIED), "");
}

#[test]
fn preview_of_a_mirror_warns_of_the_checks_that_failed() {
    let [source, destination] = [(); 2].map(|()| Site::start(&[]));
    put(&source.cluster, "app/a", "1");
    let mirror = format!("mirror {} --prefix app/ --once", destination.cluster.endpoints[0]);
    source.run(&mirror).expect(0);

    let preview = format!("{mirror} --dry-run");
    source.expect_unchecked(
        &preview,
        "__etcdtool/",
        "a mirror is running in the opposite direction",
    );
    let stderr = source.run_with_refusal(&preview, "Status", UNAVAILABLE);
    assert_warns(&stderr, "the source was restored from a snapshot");
}
