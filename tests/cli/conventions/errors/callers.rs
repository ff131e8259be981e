//! Errors that are about the caller: a certificate or a token that names no user, and an outdated
//! token.

use std::fs;
use std::net::SocketAddr;
use std::time::Duration;

use etcd_client::Client;
use tokio::net::TcpStream;

use super::reasons::{assert_failures, hint_of};
use crate::support::{
    Authority, Cluster, NAMES, Proxy, TlsMember, Version, block_on, certificate, folder,
    grpc_proxy, jwt, newest, run, versions,
};

const SETUP: [&str; 5] = [
    "role add dev",
    "user add al:pw --role dev",
    "user add job:pw --role root",
    "user add root:pw --role root",
    "auth enable",
];

/// A cluster that signs its tokens, and the flag for a token of the user `job`.
fn with_signed_token(version: &Version, name: &str) -> (Cluster, String) {
    let folder = folder(&format!("{name}-{version}"));
    let tokens = format!("--etcd-arg=--auth-token={}", jwt(&folder));
    let server = Cluster::start(version, 1, &[&tokens, "--etcd-arg=--bcrypt-cost=4"]);
    for line in SETUP {
        run(&server, line).expect(0);
    }
    let token = block_on(async {
        let client = Client::connect(&server.endpoints, None).await.unwrap();
        let response = client.auth_client().authenticate("job".to_owned(), "pw".to_owned()).await;
        response.unwrap().token().to_owned()
    });
    fs::write(folder.join("token"), token).unwrap();
    (server, format!("--auth-jwt-token-file {}", folder.join("token").display()))
}

#[test]
fn certificate_without_a_user_is_denied_also_on_a_slow_link() {
    for version in versions() {
        let folder = folder(&format!("unknown-caller-{version}"));
        let authority = Authority::new(&folder.join("authority"), "authority");
        let own = authority.sign("server", &certificate(NAMES, ""));
        let flags = [
            format!("--cert-file={}", own.cert.display()),
            format!("--key-file={}", own.key.display()),
            format!("--trusted-ca-file={}", authority.file("ca.pem").display()),
            "--client-cert-auth".to_owned(),
            "--bcrypt-cost=4".to_owned(),
        ];
        let member = TlsMember::start(&version, &folder, &flags);
        let server = &member.cluster;
        for line in SETUP {
            run(server, line).expect(0);
        }
        let slow = Proxy::slow(&member.tls, Duration::from_millis(100));
        let caller = |name: &str, endpoint: &str| {
            let pair = authority.sign(name, &certificate(&[], name));
            format!("--endpoints {endpoint} {} {}", authority.flag(), pair.flags())
        };
        let (ghost, root) = (caller("ghost", &member.tls), caller("root", &member.tls));
        let snapshot = folder.join("s.db");
        #[rustfmt::skip]
        assert_failures(server, &[
            (7, "permission_denied", "'ghost'", &format!("user revoke-role al dev {}", caller("ghost", &slow.endpoint()))),
            (7, "permission_denied", "'ghost'", &format!("user delete al {ghost}")),
            (7, "permission_denied", "'ghost'", &format!("role get dev {ghost}")),
            (7, "permission_denied", "", &format!("snapshot save {} {ghost}", snapshot.display())),
            (7, "permission_denied", "", &format!("defrag {ghost}")),
            (4, "user_not_found", "'bob'", &format!("user delete bob {root}")),
        ]);
    }
}

#[test]
#[ignore = "needs: openssl"]
fn token_of_a_deleted_user_is_denied() {
    for version in versions() {
        let (server, token) = with_signed_token(&version, "deleted-caller");
        assert_failures(
            &server,
            &[(4, "user_not_found", "'bob'", &format!("user get bob {token}"))],
        );
        run(&server, "user delete job --user root:pw").expect(0);
        for line in ["user revoke-role al dev", "user delete al", "user get al", "role get dev"] {
            assert_failures(
                &server,
                &[(7, "permission_denied", "caller", &format!("{line} {token}"))],
            );
        }
    }
}

#[test]
fn missing_user_is_not_reported_if_the_caller_cannot_be_checked() {
    let server = Cluster::start(&newest(), 1, &[]);
    let member: SocketAddr = server.endpoints[0].trim_start_matches("http://").parse().unwrap();
    let proxy = grpc_proxy::start(move |call| async move {
        if call.text().contains("UserList") {
            return std::future::pending().await;
        }
        call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
    });
    let line = format!("user revoke-role bob dev --command-timeout 1s --endpoints {proxy}");
    assert_failures(&server, &[(3, "unreachable", "caller", &line)]);
}

#[test]
#[ignore = "needs: openssl"]
fn outdated_token_is_a_failed_login() {
    for version in versions() {
        let (server, token) = with_signed_token(&version, "outdated-token");
        run(&server, "role add other --user root:pw").expect(0);
        for line in ["get k", "get k --readable", "put k v", "watch k", "watch k --rev 1"] {
            assert_failures(&server, &[(7, "login_failed", "", &format!("{line} {token}"))]);
        }
        let import = format!(r#"import - --dry-run {token} < {{"key":"k","value":"1"}}"#);
        assert_failures(&server, &[(7, "login_failed", "", &import)]);
        assert!(hint_of(&server, &format!("get k {token}")).contains("get a new one"));
        run(&server, &format!("health --sample 0 {token}")).expect(7);
    }
}
