//! Certificates, keys and authorities that are replaced while a command runs.

use std::fs::copy;

use crate::support::{
    Authority, Members, NAMES, Running, certificate, newest, offline_line, openssl, tool_as,
    wait_for, words,
};

/// Starts the member with a new authority, which also signs `client.pem` in its folder.
fn start_with_authority(members: &mut Members, name: &str) -> Authority {
    let authority = Authority::new(&members.folder().join(name), name);
    authority.sign("server", &certificate(NAMES, "server"));
    authority.sign("client", &certificate(&[], "client"));
    start_member(members, &authority);
    authority
}

fn start_member(members: &mut Members, authority: &Authority) {
    let [cert, key, trusted] =
        ["server.pem", "server-key.pem", "ca.pem"].map(|it| authority.file(it));
    let (cert, key, trusted) = (cert.display(), key.display(), trusted.display());
    let flags = format!(
        "--cert-file {cert} --key-file {key} --trusted-ca-file {trusted} --client-cert-auth"
    );
    members.start_one(0, &newest(), &words(&flags).collect::<Vec<_>>());
}

#[test]
fn waiting_commands_name_each_cause_and_continue_with_renewed_files() {
    let mut members = Members::planned(1);
    let url = members.client_urls[0].replace("http:", "https:");
    members.client_urls[0].clone_from(&url);
    let folder = members.folder().to_owned();
    let install =
        |authority: &Authority, name| copy(authority.file(name), folder.join(name)).unwrap();
    let old = start_with_authority(&mut members, "old");
    for name in ["ca.pem", "client.pem", "client-key.pem"] {
        install(&old, name);
    }
    let files = "--cacert ca.pem --cert client.pem --key client-key.pem";
    let flags = format!("--endpoints {url} {files}");
    let native = |line: &str| offline_line(&format!("{line} {flags}")).in_folder(&folder);
    let drop_in =
        |line: &str| tool_as("etcdctl", words(&format!("{line} {flags}"))).in_folder(&folder);
    native("put a/k first --wait-for-server 60s").run().expect(0);
    let mut watches = [native("watch a/k --rev 1 -o jsonl"), drop_in("watch a/k --rev 1 -w json")]
        .map(Running::start);
    for watch in &mut watches {
        watch.line();
    }
    let destination = files.replace("--", "--dest-");
    let mirror = format!("mirror {url} --prefix a/ --dest-prefix b/ {destination}");
    let mut mirror = Running::start(native(&mirror));
    mirror.wait_for_stderr("copied all keys");

    members.kill(0);
    let new = start_with_authority(&mut members, "new");
    let mut late = Running::start(drop_in("watch a/k --rev 1 -w json"));
    let mut all_report = |cause| {
        for running in watches.iter_mut().chain([&mut mirror, &mut late]) {
            running.wait_for_stderr(cause);
        }
    };
    all_report("signed by an unknown authority");
    install(&new, "ca.pem");
    all_report("client certificate");
    install(&new, "client.pem");
    all_report("belongs to a different certificate");
    install(&new, "client-key.pem");

    late.line();
    native("put a/k second").run().expect(0);
    for watch in watches.iter_mut().chain([&mut late]) {
        assert!(watch.line().contains(r#""version":2"#));
    }
    wait_for("the mirror", || {
        native("get b/k --print-value-only").run().stdout_text() == "second\n"
    });
}

#[test]
#[ignore = "needs: openssl"]
fn files_that_are_ahead_of_the_member_do_not_end_a_watch() {
    let mut members = Members::planned(1);
    let url = members.client_urls[0].replace("http:", "https:");
    members.client_urls[0].clone_from(&url);
    let old = start_with_authority(&mut members, "old");
    let new = Authority::new(&members.folder().join("new"), "new");
    let (folder, other) = (members.folder().join("old"), members.folder().join("new"));
    copy(old.file("ca.pem"), old.file("trusted.pem")).unwrap();
    copy(old.file("client.pem"), old.file("shown.pem")).unwrap();
    let native = |line: &str, cacert: &str, cert: &str| {
        let files = format!("--cacert {cacert} --cert {cert} --key client-key.pem");
        offline_line(&format!("{line} --endpoints {url} {files}")).in_folder(&folder)
    };
    let put = || native("put k v --wait-for-server 60s", "ca.pem", "client.pem").run();
    put().expect(0);
    let mut watch = Running::start(native("watch k --rev 1 -o jsonl", "trusted.pem", "shown.pem"));
    watch.line();

    // Another authority, and a certificate whose key is still missing. OpenSSL before 3.2 writes
    // version 1.
    openssl(
        &other,
        "req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -subj /CN=next -out request",
    );
    openssl(&other, "x509 -req -in request -signkey key -out next.pem");
    for (from, to) in [("ca.pem", "trusted.pem"), ("next.pem", "shown.pem")] {
        copy(new.file(from), old.file(to)).unwrap();
        members.kill(0);
        start_member(&mut members, &old);
        put().expect(0);
        watch.line();
    }
}
