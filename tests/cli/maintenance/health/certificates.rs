//! Certificates that have expired although the connections of this command work.

use rcgen::{ExtendedKeyUsagePurpose, date_time_ymd};

use super::{expect, findings};
use crate::support::{
    Authority, Members, NAMES, Version, certificate, free_url, newest, versions, wait_for, words,
};

/// A single member with these flags, and with TLS for clients or for peers.
fn member(mut members: Members, version: &Version, flags: &str, trust: &str) -> Members {
    members.start_one(0, version, &words(flags).collect::<Vec<_>>());
    let ready = format!("get k {trust}");
    wait_for("the member", || members.tool(words(ready.trim())).run().code == 0);
    members
}

fn with_tls(url: &mut String) {
    *url = url.replace("http:", "https:");
}

#[test]
fn expired_authority_is_critical() {
    let mut members = Members::planned(1);
    with_tls(&mut members.client_urls[0]);
    let authority = Authority::expired(members.folder(), "old");
    let pair = authority.sign("server", &certificate(NAMES, "server"));
    let chain = std::fs::read_to_string(&pair.cert).unwrap() + &authority.pem();
    std::fs::write(&pair.cert, chain).unwrap();
    let flags = format!("--cert-file {} --key-file {}", pair.cert.display(), pair.key.display());
    let unchecked = "--insecure-skip-tls-verify";
    let members = member(members, &newest(), &flags, unchecked);
    let line = format!("health --sample 0 -o json {}", authority.flag());
    let refused = members.tool(words(&line)).run().expect(6);
    let cause = "'CN=old', which expired on 2020-01-01";
    assert!(refused.stdout_text().contains(cause), "{refused}");
    let line = format!("health --sample 0 -o json {unchecked}");
    let health = members.tool(words(&line)).run().expect(6);
    expect(&health, "certificates", "critical", "the CA certificate CN=old has expired");
}

#[test]
fn peer_certificate_is_checked_or_named_as_unchecked() {
    for version in versions() {
        let mut members = Members::planned(1);
        with_tls(&mut members.peer_urls[0]);
        let authority = Authority::new(members.folder(), "ca");
        let mut expired = certificate(NAMES, "peer");
        expired.not_after = date_time_ymd(2020, 1, 1);
        let pair = authority.sign("peer", &expired);
        let flags = format!(
            "--peer-cert-file {} --peer-key-file {} --peer-trusted-ca-file {} --peer-client-cert-auth",
            pair.cert.display(),
            pair.key.display(),
            authority.file("ca.pem").display()
        );
        let members = member(members, &version, &flags, "");
        let health = members.tool(words("health --sample 0 -o json")).run();
        let expired = ("critical".to_owned(), "the peer certificate of m1 has expired".to_owned());
        assert_eq!(findings(&health, "certificates"), [expired], "{health}");

        let closed = free_url().replace("http://", "");
        let line =
            format!("health --sample 0 -o json --endpoint-map {}={closed}", members.peer_urls[0]);
        let health = members.tool(words(&line)).run();
        expect(&health, "certificates", "unknown", "the peer certificate of m1 was not checked");
    }
}

#[test]
fn renewed_peer_certificate_that_members_would_refuse_is_noted() {
    let mut members = Members::planned(1);
    with_tls(&mut members.peer_urls[0]);
    let authority = Authority::new(members.folder(), "ca");
    let pair = authority.sign("peer", &certificate(NAMES, "peer"));
    let flags =
        format!("--peer-cert-file {} --peer-key-file {}", pair.cert.display(), pair.key.display());
    let members = member(members, &newest(), &flags, "");

    let mut for_servers = certificate(NAMES, "peer");
    for_servers.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    for (renewed, flaw) in [
        (for_servers, "m1 does not have the clientAuth key usage:"),
        (certificate(&["other.test"], "peer"), "m1 does not include the host of its peer URL"),
    ] {
        authority.sign("peer", &renewed);
        let health = members.tool(words("health --sample 0 -o json")).run();
        let found = findings(&health, "certificates");
        assert!(
            found.iter().any(|(level, text)| level == "note" && text.contains(flaw)),
            "{health}"
        );
    }
}
