//! A handshake that is silent or closed counts as a member that is down. A rejection does not.

use std::net::TcpListener;
use std::sync::Arc;
use std::time::{Duration, Instant};

use etcdtool_client::ring_provider;
use rcgen::SerialNumber;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::{ServerConfig, ServerConnection};

use super::TlsServer;
use crate::faults::endpoints::{Frozen, Refusing};
use crate::support::{
    Authority, Proxy, Running, certificate, folder, in_parallel, newest, offline_line, stderr_of,
};

const NAGIOS: &str = "health --exit-codes nagios";
const CRITICAL: i32 = 2;
const UNKNOWN: i32 = 3;

#[test]
fn commands_wait_for_a_silent_handshake() {
    let server = TlsServer::start(&newest(), "silent", false, &[]);
    let mirror = "mirror --once --prefix a/ --dest-prefix b/ https://{tls} --dest-cacert";
    let mirror = format!("{mirror} {}", server.authority.file("ca.pem").display());

    let frozen = Frozen::member(server.member.cluster.pids[0]);
    let mut waiting = ["put k v --wait-for-server 100s", mirror.as_str()].map(|line| {
        let line = format!("{line} --endpoints https://{{tls}} {{ca}} --dial-timeout 1s");
        Running::start(offline_line(&server.fill(&line)))
    });
    waiting[0].wait_for_stderr("waiting for a server: TLS: no response");
    waiting[1].wait_for_stderr("waiting until both clusters respond");
    drop(frozen);

    for running in waiting {
        let (code, _, stderr) = running.end();
        assert_eq!(code, 0, "{stderr}");
    }
}

#[test]
fn balancer_without_members_is_down() {
    let folder = folder("balancer-without-members");
    let client = Authority::new(&folder, "ca").sign("client", &certificate(&[], "client"));
    let member = Refusing::new();

    for balancer in [Proxy::balancing(&[member.url()]).endpoint(), terminating_balancer()] {
        let flags =
            format!("--endpoints https://{balancer} --insecure-skip-tls-verify {}", client.flags());
        offline_line(&format!("{NAGIOS} {flags}")).run().expect(CRITICAL);

        let get = offline_line(&format!("get k --wait-for-server 100s {flags}"));
        Running::start(get).wait_for_stderr("waiting for a server: TLS: the server closed");
    }
}

/// A load balancer that finishes each handshake without asking for a certificate, and then closes
/// the connection. Returns its address.
fn terminating_balancer() -> String {
    let own = rcgen::generate_simple_self_signed(["balancer".to_owned()]).unwrap();
    let key = PrivateKeyDer::Pkcs8(own.signing_key.serialize_der().into());
    let config = ServerConfig::builder_with_provider(ring_provider().into());
    let config = config.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    let config = Arc::new(config.with_single_cert(vec![own.cert.der().clone()], key).unwrap());

    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        for mut socket in listener.incoming().flatten() {
            let _ = ServerConnection::new(Arc::clone(&config)).unwrap().complete_io(&mut socket);
        }
    });
    address
}

#[test]
fn rejection_ends_the_wait_and_is_no_outage() {
    let list = folder("rejections-list").join("revoked.crl");
    let flag = format!("--client-crl-file={}", list.display());
    let server = TlsServer::start_with(&newest(), "rejections", true, &[&flag], |authority| {
        std::fs::copy(authority.revoke(42), &list).unwrap();
    });
    let mut params = certificate(&[], "");
    params.serial_number = Some(SerialNumber::from(42));
    let revoked = server.authority.sign("revoked", &params).flags();

    for (flags, cause) in [
        (format!("https://{{tls}} {{ca}} {revoked}"), "after receiving the client certificate"),
        ("https://{tls} {ca}".into(), "requires a client certificate"),
        ("https://{tls} {ca} --tls-server-name other.example".into(), "not for other.example"),
        ("https://{plain} {ca}".into(), "does not use TLS"),
        ("http://{tls}".into(), "requires TLS"),
    ] {
        let flags = server.fill(&format!("--endpoints {flags}"));
        let stderr = stderr_of(server.get(&format!("--wait-for-server 20s {flags}")), 3);
        assert!(stderr.contains(cause) && !stderr.contains("waiting"), "{stderr}");
        offline_line(&format!("{NAGIOS} {flags}")).run().expect(UNKNOWN);
    }
}

#[test]
#[ignore = "slow: waits for the limit of 20 seconds"]
fn mirror_once_gives_up_on_failing_handshakes_at_its_start() {
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let silent = silent.local_addr().unwrap().to_string();
    let member = Refusing::new();
    let closing = Proxy::balancing(&[member.url()]).endpoint();

    let cases = [
        (&silent, "", 20),
        (&closing, "", 20),
        (&silent, "--dial-timeout 30s", 20),
        (&silent, "--give-up-after 28s", 28),
    ];
    in_parallel(&cases, |(address, flags, seconds)| {
        let line = format!(
            "mirror --once {} --endpoints https://{address} --insecure-skip-tls-verify {flags}",
            member.url()
        );
        let start = Instant::now();
        let finished = offline_line(&line).run_with_timeout(Duration::from_secs(100)).expect(3);
        assert!(start.elapsed() >= Duration::from_secs(*seconds), "{finished}");
    });
}
