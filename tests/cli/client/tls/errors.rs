//! Each kind of TLS failure has its own message, stage and hint.

use rcgen::SerialNumber;

use super::{TlsServer, dated};
use crate::support::{
    Authority, NAMES, certificate, newest, offline_line, require_etcd, tool_as, versions, words,
};

/// Checks the error against this row of error_table/errors.txt.
fn check_row(server: &TlsServer, flags: &str, name: &str) {
    println!("on etcd {}", server.member.cluster.version);
    crate::conventions::error_table::row(name, |form| server.get(&format!("{flags} {form}")));
    // The drop-in prints the same message for all of them, like etcdctl.
    let line = server.fill(&format!("get k --command-timeout 300ms {flags}"));
    let drop_in = tool_as("etcdctl", words(&line)).run().expect(1);
    assert_eq!(drop_in.stderr_text(), "Error: context deadline exceeded\n");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn refused_server_certificates_have_their_own_messages() {
    for version in versions() {
        let server = TlsServer::start(&version, "theirs", false, &[]);
        let authority = |folder: &str, name| Authority::new(&server.folder.join(folder), name);
        let other = authority("other", "another authority").flag();
        let namesake = authority("namesake", "the authority").flag();
        let at = "--endpoints https://{tls}";
        check_row(&server, &format!("{at} {other}"), "unknown-ca");
        check_row(&server, &format!("{at} {namesake}"), "ca-with-same-name");
        check_row(&server, at, "unknown-ca");
        for (params, name) in [
            (dated(2001, 2002), "expired"),
            (dated(2998, 2999), "not-yet-valid"),
            (certificate(&["other.example"], ""), "wrong-name"),
            (certificate(&[], "127.0.0.1"), "wrong-name"),
        ] {
            server.use_certificate(&server.authority.sign("wrong", &params));
            check_row(&server, &format!("{at} {{ca}}"), name);
        }
        let mut clients = certificate(NAMES, "client");
        clients.extended_key_usages = vec![rcgen::ExtendedKeyUsagePurpose::ClientAuth];
        server.use_certificate(&server.authority.sign("client", &clients));
        check_row(&server, &format!("{at} {{ca}}"), "not-for-servers");
        server.use_valid_certificate();
        server.get(&format!("{at} {{ca}}")).run().expect(0);
    }
}

#[test]
#[ignore = "full: many cases"]
fn tls_on_one_side_only_has_its_own_message() {
    for version in versions() {
        for asks in [false, true] {
            let server = TlsServer::start(&version, "sides", asks, &[]);
            for flags in [
                "--endpoints https://{plain} {ca}",
                "--endpoints {plain} {ca}",
                "--endpoints https://{plain} --insecure-skip-tls-verify",
            ] {
                check_row(&server, flags, "plain-port");
            }
            for flags in
                ["--endpoints {tls}", "--endpoints http://{tls}", "--endpoints http://{tls} {ca}"]
            {
                check_row(&server, flags, "tls-port");
            }
        }
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn refused_client_certificates_have_their_own_messages() {
    require_etcd(&[3, 5]);
    for version in versions() {
        // TLS 1.3 reports a refused client certificate after the handshake, TLS 1.2 during it.
        let newest_etcd = version == newest();
        let kinds: &[&[&str]] =
            if newest_etcd { &[&[], &["--tls-max-version=TLS1.2"]] } else { &[&[]] };
        for flags in kinds {
            let server = TlsServer::start(&version, "ours", true, flags);
            let at = "--endpoints https://{tls} {ca}";
            let ours = server.authority.sign("ours", &certificate(&[], ""));
            server.get(&format!("{at} {}", ours.flags())).run().expect(0);
            check_row(&server, at, "no-client-certificate");
            let stranger = Authority::new(&server.folder.join("stranger"), "a stranger");
            let strangers = stranger.sign("ours", &certificate(&[], ""));
            check_row(
                &server,
                &format!("{at} {}", strangers.flags()),
                "untrusted-client-certificate",
            );
            let old = server.authority.sign("old", &dated(2001, 2002));
            let old = format!("{at} {}", old.flags());
            check_row(&server, &old, "expired-client-certificate");
            let mut servers = certificate(&[], "");
            servers.extended_key_usages = vec![rcgen::ExtendedKeyUsagePurpose::ServerAuth];
            let servers = server.authority.sign("servers", &servers);
            check_row(
                &server,
                &format!("{at} {}", servers.flags()),
                "server-certificate-for-client",
            );
        }
    }
}

#[test]
fn revoked_client_certificate_has_its_own_message() {
    for version in versions() {
        let folder = crate::support::folder(&format!("revoked-{version}"));
        let list = folder.join("revoked.crl");
        let flag = format!("--client-crl-file={}", list.display());
        let server = TlsServer::start_with(&version, "revoked", true, &[&flag], |authority| {
            std::fs::copy(authority.revoke(42), &list).unwrap();
        });
        let mut params = certificate(&[], "");
        params.serial_number = Some(SerialNumber::from(42));
        let revoked = server.authority.sign("revoked", &params);
        let fine = server.authority.sign("fine", &certificate(&[], ""));
        let at = "--endpoints https://{tls} {ca}";
        server.get(&format!("{at} {}", fine.flags())).run().expect(0);
        check_row(&server, &format!("{at} {}", revoked.flags()), "revoked-client-certificate");
    }
}

/// Waiting does not help against it, unlike against a server that is starting.
#[test]
fn mirror_does_not_wait_for_a_trusted_certificate() {
    let server = TlsServer::start(&newest(), "mirror", false, &[]);
    let line = "mirror --prefix=a/ --dest-prefix=b/ http://{plain} --endpoints https://{tls} {ca} --tls-server-name other.example";
    let finished = offline_line(&server.fill(line)).run().expect(3);
    let error = finished.stderr_text();
    assert!(error.contains("not for other.example"), "{finished}");
    assert!(!error.contains("waiting"), "{finished}");
}
