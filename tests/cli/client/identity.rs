//! Users, passwords from every source, tokens, and client certificates.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use rustix::process::Signal;

use crate::support::{
    Authority, Cluster, Member, NAMES, Program, Running, Servers, Terminal, TlsMember, Version,
    certificate, file, folder, jwt, newest, offline_line, openssl, stderr_of, tool, tool_as,
    versions, wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// A cluster with authentication, and the root user's password.
struct SecuredCluster {
    cluster: Cluster,
    password: String,
}

impl SecuredCluster {
    fn start(version: &crate::support::Version) -> Self {
        let cluster = Cluster::start(version, 1, &["--auth"]);
        let password = cluster.environment["ETCDTOOL_PASSWORD"].clone();
        Self { cluster, password }
    }

    /// The program with the cluster's endpoints, but without its user and password.
    fn run(&self, line: &str) -> Program {
        let line = line.replace("{password}", &self.password);
        offline_line(&line).env("ETCDTOOL_ENDPOINTS", self.cluster.endpoint_list())
    }
}

#[test]
fn password_is_read_from_every_source() {
    let secured = SecuredCluster::start(&newest());
    let path = file("password", &format!("{}\nmore\n", secured.password));
    let path = path.display();
    let wrong = file("wrong-password", "wrong");
    let wrong = wrong.display();
    let works = |program: Program| drop(program.run().expect(0));
    let refused = |program: Program| drop(program.run().expect(7));
    works(secured.run("get k --user root:{password}"));
    works(secured.run("get k --user root --password {password}"));
    works(secured.run(&format!("get k --user root --password-file {path}")));
    works(secured.run("get k --user root --password-stdin").stdin(secured.password.as_str()));
    works(secured.run("get k").env("ETCDTOOL_USER", format!("root:{}", secured.password)));
    let root = |line: &str| secured.run(line).env("ETCDTOOL_USER", "root");
    works(root("get k").env("ETCDTOOL_PASSWORD", &secured.password));
    works(root("get k").env("ETCDTOOL_PASSWORD_FILE", path.to_string()));
    works(
        root("get k")
            .env("ETCDTOOL_PASSWORD_STDIN", "true")
            .stdin(format!("{}\r\n", secured.password)),
    );
    works(root("get k").env("ETCDCTL_PASSWORD", &secured.password));

    // A flag wins over a variable, and an etcdtool variable over one of etcdctl.
    let flag = format!("get k --password-file {path}");
    works(root(&flag).env("ETCDTOOL_PASSWORD", "wrong"));
    works(root("get k --password {password}").env("ETCDTOOL_PASSWORD_FILE", wrong.to_string()));
    works(
        root("get k --password-stdin")
            .env("ETCDTOOL_PASSWORD_FILE", wrong.to_string())
            .stdin(secured.password.as_str()),
    );
    works(
        root("get k")
            .env("ETCDTOOL_PASSWORD_FILE", path.to_string())
            .env("ETCDCTL_PASSWORD", "wrong"),
    );
    works(
        root("get k")
            .env("ETCDTOOL_PASSWORD", &secured.password)
            .env("ETCDTOOL_PASSWORD_FILE", wrong.to_string()),
    );
    for (variable, value) in [
        ("ETCDTOOL_AUTH_JWT_TOKEN", "wrong"),
        ("ETCDTOOL_PASSWORD", "wrong"),
        ("ETCDTOOL_PASSWORD_FILE", "/nonexistent"),
        ("ETCDTOOL_PASSWORD_STDIN", "true"),
        ("ETCDCTL_PASSWORD", "wrong"),
    ] {
        let flag = secured.run("get k --user root:{password}");
        works(flag.env(variable, value));
    }
    let as_root = || {
        let user = format!("root:{}", secured.password);
        secured.run("get k").env("ETCDTOOL_USER", user)
    };
    works(as_root().env("ETCDCTL_PASSWORD", "wrong"));
    works(as_root().env("ETCDCTL_AUTH_JWT_TOKEN", "wrong"));
    works(root("get k --password {password}").env("ETCDTOOL_AUTH_JWT_TOKEN", "wrong"));
    refused(
        root(&format!("get k --password-file {wrong}")).env("ETCDTOOL_PASSWORD", &secured.password),
    );
    refused(secured.run("get k"));
    refused(secured.run("get k --user unknown --password {password}"));
    refused(
        secured
            .run("get k --auth-jwt-token wrong")
            .env("ETCDTOOL_USER", format!("root:{}", secured.password)),
    );
}

#[test]
fn password_with_blanks_is_read_whole() {
    let secured = SecuredCluster::start(&newest());
    let root = format!("root:{}", secured.password);
    let new = " two  words ";
    let path = file("password-with-blanks", &format!("{new}\r\nmore\n"));
    let path = path.display();
    let log_in = |line: &str| secured.run(&format!("user get dave {line}"));
    let as_dave = |line: &str| log_in(line).env("ETCDTOOL_USER", "dave");
    for line in [
        "user add dave --interactive=false",
        "user passwd dave --interactive=false",
        "user passwd dave --new-password-stdin",
        &format!("user passwd dave --new-password-file {path}"),
    ] {
        let change = secured.run(line).env("ETCDTOOL_USER", &root);
        change.stdin(format!("{new}\n")).run().expect(0);
        for program in [
            as_dave(&format!("--password-file {path}")),
            as_dave("--password-stdin").stdin(format!("{new}\n")),
            as_dave("").env("ETCDTOOL_PASSWORD", new),
            log_in("").env("ETCDTOOL_USER", format!("dave:{new}")),
        ] {
            program.run().expect(0);
        }
        let mut terminal = Terminal::start(as_dave(""));
        terminal.wait_for("Password: ");
        terminal.type_line(new);
        assert_eq!(terminal.end().1, 0);
        let trimmed = as_dave("").env("ETCDTOOL_PASSWORD", new.trim());
        trimmed.run().expect(7);
    }
}

#[test]
fn secrets_in_public_files_cause_a_warning() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("secret");
    std::fs::write(&path, "secret\n").unwrap();
    let allow = |path: &Path, mode| {
        std::fs::set_permissions(path, Permissions::from_mode(mode)).unwrap();
    };
    let warning = format!("can read the secret in {}", path.display());
    for line in [
        "get k --user root --password-file",
        "get k --auth-jwt-token-file",
        "user passwd unknown --new-password-file",
    ] {
        let is_warned = || {
            let words = words(line).chain([path.to_str().unwrap()]);
            let finished = tool(server, words).run();
            finished.stderr_text().contains(&warning)
        };
        allow(folder.path(), 0o711);
        allow(&path, 0o644);
        assert!(is_warned(), "{line}");
        allow(&path, 0o640);
        assert!(!is_warned(), "{line}");
        // No other user can reach it.
        allow(&path, 0o644);
        allow(folder.path(), 0o700);
        assert!(!is_warned(), "{line}");
    }
}

#[test]
fn password_stdin_leaves_the_remaining_input_to_the_command() {
    let secured = SecuredCluster::start(&newest());
    let put = secured.run("put k --user root --password-stdin");
    put.stdin(format!("{}\nthe\nvalue", secured.password)).run().expect(0);
    let got = secured.run("get k --print-value-only --user root:{password}").run().expect(0);
    assert_eq!(got.stdout_text(), "the\nvalue\n");
}

/// Whether etcd ignores a token while authentication is off. Earlier patch releases check the
/// token, and refuse the call.
fn ignores_stray_token(version: &Version) -> bool {
    if version.at_least(&[3, 5]) {
        version.at_least(&[3, 5, 10])
    } else {
        version.at_least(&[3, 4, 28])
    }
}

#[test]
fn credentials_are_ignored_while_authentication_is_off() {
    SERVERS.each(|server| {
        let endpoints = server.endpoint_list();
        for line in
            ["get k --user root:x", "get k --user root --password x", "put k v --user unknown:x"]
        {
            let native = offline_line(line).env("ETCDTOOL_ENDPOINTS", &endpoints);
            native.run().expect(0);
            let drop_in = tool_as("etcdctl", words(line)).env("ETCDCTL_ENDPOINTS", &endpoints);
            drop_in.run().expect(0);
        }
        // 4 is for the user to show, not for the one that logs in.
        let missing =
            offline_line("user get unknown --user root:x").env("ETCDTOOL_ENDPOINTS", &endpoints);
        missing.run().expect(4);
        let token = offline_line("get k --auth-jwt-token x").env("ETCDTOOL_ENDPOINTS", &endpoints);
        let is_ignored = ignores_stray_token(&server.version);
        token.run().expect(if is_ignored { 0 } else { 7 });
    });
}

#[test]
fn invalid_credential_sources_are_usage_errors() {
    let empty = file("empty-password", "");
    for (line, words) in [
        ("get k --user a --password-file /no/such/file", "cannot read /no/such/file"),
        ("get k --auth-jwt-token-file /no/such/file", "cannot read /no/such/file"),
        ("get k --user a --password x --password-file y", "choose one"),
        ("--password x get k --user a --password-stdin", "choose one"),
        ("get k --user a --password-file x --password-stdin", "choose one"),
        ("get k --auth-jwt-token x --auth-jwt-token-file y", "choose one"),
        ("get k --password-stdin", "--password-stdin has no effect without --user"),
        ("get k --user a --password-stdin=maybe", "expected true or false"),
        ("get k --user a", "--password-file, --password-stdin or ETCDTOOL_PASSWORD"),
        ("get k --user a --password-stdin", "is empty"),
    ] {
        let stderr = stderr_of(offline_line(line), 2);
        assert!(stderr.contains(words), "{line}: {stderr}");
    }
    let empty = format!("get k --user a --password-file {}", empty.display());
    assert!(stderr_of(offline_line(&empty), 2).contains("is empty"));
    let latin_1 = file("latin-1-password", b"Z\xfcrich\n");
    let latin_1 = format!("get k --user a --password-file {}", latin_1.display());
    let stderr = stderr_of(offline_line(&latin_1), 2);
    assert!(stderr.contains("its line is not UTF-8 text"), "{stderr}");
}

#[test]
fn secrets_on_the_command_line_cause_a_warning() {
    let server = SERVERS.newest();
    let at = |line: &str| offline_line(line).env("ETCDTOOL_ENDPOINTS", server.endpoint_list());
    let is_refused =
        |text: &str| text.to_lowercase().contains("token") && !ignores_stray_token(&server.version);
    for (line, how) in [
        ("get k --user root:hunter2", "--user NAME:PASSWORD"),
        ("get k --user root --password hunter2", "--password"),
        ("get k --auth-jwt-token hunter2", "--auth-jwt-token"),
    ] {
        let warned = at(line).run().expect(if is_refused(line) { 7 } else { 0 });
        let kind = if line.contains("token") { "token" } else { "password" };
        let words = format!("warning: a {kind} given as {how} is visible in the process list\n");
        // Another line follows: authentication is off.
        let first = warned.stderr_text().split_inclusive('\n').next();
        assert_eq!(first, Some(words.as_str()));
        if is_refused(line) {
            continue;
        }
        assert_eq!(at(&format!("{line} --quiet")).run().expect(0).stderr_text(), "");
        let drop_in = tool_as("etcdctl", words_of(line, &server.endpoint_list()));
        assert_eq!(drop_in.run().expect(0).stderr_text(), "");
    }
    for (name, value) in [("ETCDTOOL_PASSWORD", "hunter2"), ("ETCDTOOL_AUTH_JWT_TOKEN", "x")] {
        let silent = at("get k").env("ETCDTOOL_USER", "root").env(name, value);
        let silent = silent.env("ETCDTOOL_PASSWORD", "hunter2");
        let silent = silent.run().expect(if is_refused(name) { 7 } else { 0 });
        let stderr = silent.stderr_text();
        assert!(!stderr.contains("process list"), "{silent}");
    }
}

#[test]
fn password_of_a_destination_on_the_command_line_causes_a_warning() {
    // The list of endpoints is invalid, so that each command ends before it connects.
    let to = "ftp://127.0.0.1:1";
    for command in ["mirror", "make-mirror", "copy a b --to"] {
        for (flags, is_visible) in [
            ("--dest-user root:hunter2", true),
            ("--dest-user root --dest-password hunter2", true),
            ("--dest-user root", false),
        ] {
            let line = format!("{command} {to} {flags}");
            let refused = offline_line(&line).run().expect(2);
            let has_warning = refused.stderr_text().contains("process list");
            assert_eq!(has_warning, is_visible, "{refused}");
        }
    }
}

fn words_of(line: &str, endpoints: &str) -> Vec<String> {
    let line = format!("{line} --endpoints {endpoints}");
    words(&line).map(str::to_owned).collect()
}

/// The auth revision after `playground --auth`: 1 at first, and one more for the user, the role and
/// its grant.
const REVISION: u32 = 4;

/// Returns a token that etcd has not issued, signed with the same key.
fn token(folder: &Path, user: &str) -> String {
    let seconds = std::time::UNIX_EPOCH.elapsed().unwrap().as_secs() + 600;
    let part = |json: &str| URL_SAFE_NO_PAD.encode(json);
    let claims = format!(r#"{{"username":"{user}","revision":{REVISION},"exp":{seconds}}}"#);
    let signed = format!("{}.{}", part(r#"{"alg":"RS256","typ":"JWT"}"#), part(&claims));
    std::fs::write(folder.join("signed"), &signed).unwrap();
    openssl(folder, "dgst -sha256 -sign jwt.pem -out signature signed");
    let signature = std::fs::read(folder.join("signature")).unwrap();
    format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature))
}

#[test]
#[ignore = "needs: openssl"]
fn jwt_replaces_user_and_password() {
    for version in versions() {
        let folder = folder(&format!("jwt-{version}"));
        let path = folder.display();
        let flag = format!("--etcd-arg=--auth-token={}", jwt(&folder));
        let cluster = Cluster::start(&version, 1, &["--auth", &flag]);
        let run =
            |line: &str| offline_line(line).env("ETCDTOOL_ENDPOINTS", cluster.endpoint_list());
        let good = token(&folder, "root");
        run(&format!("put k v --auth-jwt-token {good}")).run().expect(0);
        std::fs::write(folder.join("token"), format!("{good}\n")).unwrap();
        run(&format!("get k --auth-jwt-token-file {path}/token")).run().expect(0);
        run("get k").env("ETCDTOOL_AUTH_JWT_TOKEN", &good).run().expect(0);
        run("get k").env("ETCDTOOL_AUTH_JWT_TOKEN_FILE", folder.join("token")).run().expect(0);
        run("get k").env("ETCDCTL_AUTH_JWT_TOKEN", &good).run().expect(0);
        let file_wins = run("get k").env("ETCDTOOL_AUTH_JWT_TOKEN_FILE", folder.join("token"));
        file_wins.env("ETCDCTL_AUTH_JWT_TOKEN", "wrong").run().expect(0);
        let refused = run(&format!("get k --auth-jwt-token {}x -o json", &good[..good.len() - 4]));
        let stderr = stderr_of(refused, 7);
        assert!(!stderr.contains(&good[..40]), "{stderr}");
    }
}

/// Turns authentication on, with the password `first` for root, and writes the key `k`.
fn secure(member: &Member) {
    for line in ["user add root:first --role root", "put k 1", "auth enable"] {
        member.tool(words(line)).run().expect(0);
    }
}

/// Restarts the member, writes `k` with these flags, and expects the event.
fn watch_continues(member: &mut Member, watch: &mut Running, flags: &str) {
    member.end(Signal::TERM);
    member.restart();
    let put = format!("put k 2 --wait-for-server 60s {flags}");
    member.tool(words(&put)).run().expect(0);
    assert!(watch.line().contains(r#""key":"k""#));
}

#[test]
#[ignore = "full: faults and timeouts"]
fn log_in_reads_the_password_file_again() {
    let mut member = Member::start(&newest(), &[]);
    secure(&member);
    let path = file("renewed-password", "first\n");
    let line = format!("watch k --rev 1 -o jsonl --user root --password-file {}", path.display());
    let mut watch = Running::start(member.tool(words(&line)));
    watch.line();
    std::fs::write(&path, "second\n").unwrap();
    let change = member.tool(words("user passwd root --new-password-stdin --user root:first"));
    change.stdin("second").run().expect(0);
    watch_continues(&mut member, &mut watch, "--user root:second");
    // The file is ahead of the cluster, or incomplete.
    std::fs::write(&path, "thi").unwrap();
    watch_continues(&mut member, &mut watch, "--user root:second");
}

#[test]
#[ignore = "full: faults and timeouts"]
fn new_connection_reads_the_token_file_again() {
    let folder = folder("renewed-token");
    let mut member = Member::start(&newest(), &[&format!("--auth-token={}", jwt(&folder))]);
    secure(&member);
    let path = folder.join("token");
    std::fs::write(&path, token(&folder, "root")).unwrap();
    let flag = format!("--auth-jwt-token-file {}", path.display());
    let mut watch = Running::start(member.tool(words(&format!("watch k --rev 1 -o jsonl {flag}"))));
    watch.line();
    // The member gets a new key, and the file only a part of the new token.
    jwt(&folder);
    let renewed = token(&folder, "root");
    std::fs::write(&path, &renewed[..40]).unwrap();
    member.end(Signal::TERM);
    member.restart();
    watch.wait_for_stderr("invalid auth token");
    std::fs::write(&path, renewed).unwrap();
    member.tool(words(&format!("put k 2 {flag}"))).run().expect(0);
    assert!(watch.line().contains(r#""key":"k""#));
}

#[test]
fn client_certificate_common_name_is_the_user() {
    for version in versions() {
        let folder = folder(&format!("common-name-{version}"));
        let authority = Authority::new(&folder.join("authority"), "authority");
        let server_certificate = authority.sign("server", &certificate(NAMES, ""));
        let server = TlsMember::start(
            &version,
            &folder,
            &[
                format!("--cert-file={}", server_certificate.cert.display()),
                format!("--key-file={}", server_certificate.key.display()),
                format!("--trusted-ca-file={}", authority.file("ca.pem").display()),
                "--client-cert-auth".to_owned(),
            ],
        );
        for line in [
            "user add root:pw",
            "role add root",
            "user grant-role root root",
            "user add guest:pw",
            "put k v",
            "auth enable",
        ] {
            let done = tool_as("etcdctl", words(&format!("{line} --endpoints {}", server.plain)));
            done.run().expect(0);
        }
        let run_as = |name: &str, line: &str| {
            let pair = authority.sign(name, &certificate(&[], name));
            offline_line(&format!(
                "{line} --endpoints {} {} {}",
                server.tls,
                authority.flag(),
                pair.flags()
            ))
        };
        let get_as = |name: &str, flags: &str| run_as(name, &format!("get k {flags}"));
        get_as("root", "").run().expect(0);
        get_as("guest", "").run().expect(7);
        get_as("stranger", "").run().expect(7);
        // etcd's own message does not name the user.
        for (name, words) in [
            (
                "guest",
                "'guest' (the client certificate's common name; without a role) may not read 'k'",
            ),
            ("stranger", "there is no user 'stranger' (the client certificate's common name)"),
        ] {
            let stderr = stderr_of(get_as(name, ""), 7);
            assert!(stderr.contains(words), "{stderr}");
        }
        // etcd has the same words for a missing caller and for a missing guest.
        for line in ["user get guest", "user get stranger", "user list"] {
            let stderr = stderr_of(run_as("stranger", &format!("{line} -o json")), 7);
            let error: serde_json::Value = serde_json::from_str(&stderr).unwrap();
            assert_eq!(error["reason"], "permission_denied", "{line}: {stderr}");
            assert!(error["message"].as_str().unwrap().contains("'stranger'"), "{line}: {stderr}");
        }
        run_as("guest", "ping").run().expect(0);
        let missing = run_as("stranger", "ping -o plain").run().expect(7);
        assert!(missing.stdout_text().contains("there is no user 'stranger'"), "{missing}");
        get_as("", "").run().expect(7);
        // A user with a password wins over the certificate.
        get_as("guest", "--user root:pw").run().expect(0);
        get_as("root", "--user guest:pw").run().expect(7);

        for line in ["user revoke-role guest root", "user delete guest"] {
            run_as("root", "user grant-role guest root").run().expect(0);
            let stderr = stderr_of(run_as("guest", line), 0);
            assert!(stderr.contains("guest will lose the root role"), "{line}: {stderr}");
        }
    }
}

/// Longer than the token's TTL and etcd's interval for removing expired tokens.
const TOKEN_EXPIRY: Duration = Duration::from_secs(3);

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn expired_token_is_renewed_during_a_mirror() {
    for version in versions() {
        let source = Cluster::start(&version, 1, &[]);
        let flags = ["--auth", "--etcd-arg=--auth-token-ttl=1"];
        let destination = Cluster::start(&version, 1, &flags);
        let mirror = ["make-mirror", &destination.endpoints[0]];
        let mirror = tool(&source, mirror).env("ETCDTOOL_DEST_USER", "root");
        let password = &destination.environment["ETCDTOOL_PASSWORD"];
        let mirroring = Running::start(mirror.env("ETCDTOOL_DEST_PASSWORD", password));
        for key in ["before", "after"] {
            if key == "after" {
                // A request would extend the token's TTL, so there is no condition to wait for.
                std::thread::sleep(TOKEN_EXPIRY);
            }
            tool(&source, ["put", key, "v"]).run().expect(0);
            wait_for("the key to be mirrored", || {
                let got = tool(&destination, ["get", key, "--exit-code"]);
                got.run().code == 0
            });
        }
        let (code, _, stderr) = mirroring.signal(Signal::INT);
        assert_eq!((code, stderr.contains("token")), (130, false), "{stderr}");
    }
}
