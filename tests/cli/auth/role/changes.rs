//! Changes of users and roles make etcd refuse concurrent calls, which are retried.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use crate::support::{
    Authority, Cluster, NAMES, Running, TlsMember, block_on, certificate, connections, folder,
    in_parallel, newest, offline_line, run, tool, tool_as, versions, words,
};

/// Adds and deletes a role in a loop while `work` runs. Each change makes etcd refuse the calls in
/// progress. The pause between two changes is `calls` times as long as a change, so that other
/// calls can succeed also on a busy machine.
fn while_roles_change(server: &Cluster, calls: u32, work: impl FnOnce()) {
    let connection = connections(server, 1).remove(0);
    let is_done = AtomicBool::new(false);
    std::thread::scope(|scope| {
        scope.spawn(|| {
            block_on(async {
                let mut auth = connection.auth().await.unwrap();
                while !is_done.load(Ordering::Relaxed) {
                    let start = Instant::now();
                    auth.role_add("passing").await.unwrap();
                    auth.role_delete("passing").await.unwrap();
                    tokio::time::sleep(start.elapsed() * calls).await;
                }
            });
        });
        let worked = std::panic::catch_unwind(std::panic::AssertUnwindSafe(work));
        is_done.store(true, Ordering::Relaxed);
        worked.unwrap();
    });
}

#[test]
fn imports_and_reads_succeed_while_roles_change() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &["--auth"]);
        let line = |number| format!("{{\"key\":\"k/{number:05}\",\"value\":\"v\"}}\n");
        let text: String = (0..10_000).map(line).collect();
        while_roles_change(&server, 20, || {
            for flags in ["", "--skip-equal"] {
                let words = ["import", "-"].into_iter().chain(flags.split_whitespace());
                tool(&server, words).stdin(text.as_str()).run().expect(0);
            }
            let got = run(&server, "get k/ --prefix --keys-only").expect(0);
            let keys = got.stdout_text().lines().filter(|line| !line.is_empty());
            assert_eq!(keys.count(), 10_000);
        });
    }
}

#[test]
#[ignore = "slow: size"]
fn large_reads_are_complete_after_a_change_of_roles() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    for number in 0..20 {
        let value = "v".repeat(1_000_000);
        tool(&server, ["put", &format!("large/{number}")]).stdin(value).run().expect(0);
    }
    let mut lines = vec!["get large/ --prefix", "export --prefix large/"];
    if server.version.at_least(&[3, 7]) {
        lines.push("get large/ --prefix --stream");
    }
    for line in lines {
        let mut reading = Running::start(tool(&server, words(line)));
        reading.line();
        run(&server, "role add passing").expect(0);
        run(&server, "role delete passing").expect(0);
        let (code, rest, stderr) = reading.end();
        assert_eq!(code, 0, "{line}: {stderr}");
        assert!(rest.len() > 19_000_000, "{line}: {}", rest.len());
    }
}

/// The user of a client certificate has no token to renew.
#[test]
fn user_of_a_certificate_writes_while_roles_change() {
    in_parallel(&versions(), |version| {
        let folder = folder(&format!("users-change-{version}"));
        let authority = Authority::new(&folder.join("authority"), "authority");
        let shown = authority.sign("server", &certificate(NAMES, ""));
        let files = [
            format!("--cert-file={}", shown.cert.display()),
            format!("--key-file={}", shown.key.display()),
            format!("--trusted-ca-file={}", authority.file("ca.pem").display()),
            "--client-cert-auth".to_owned(),
        ];
        let mut server = TlsMember::start(version, &folder, &files);
        for line in
            ["user add root:pw", "role add root", "user grant-role root root", "auth enable"]
        {
            let line = format!("{line} --endpoints {}", server.plain);
            tool_as("etcdctl", words(&line)).run().expect(0);
        }
        let variables = [
            ("ETCDTOOL_ENDPOINTS", server.plain.clone()),
            ("ETCDTOOL_USER", "root".to_owned()),
            ("ETCDTOOL_PASSWORD", "pw".to_owned()),
        ];
        let variables = variables.map(|(name, value)| (name.to_owned(), value));
        server.cluster.environment.extend(variables);
        let pair = authority.sign("root", &certificate(&[], "root"));
        let place = format!("--endpoints {} {} {}", server.tls, authority.flag(), pair.flags());
        while_roles_change(&server.cluster, 2, || {
            for number in 0..10 {
                let line = format!("put k{number} v {place}");
                offline_line(&line).run().expect(0);
                tool_as("etcdctl", words(&line)).run().expect(0);
                offline_line(&format!("lease grant 60 {place}")).run().expect(0);
            }
        });
    });
}
