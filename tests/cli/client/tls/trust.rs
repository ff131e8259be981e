//! Accepted server certificates, and every form of endpoint.

use super::TlsServer;
use crate::support::{
    Authority, NAMES, TlsMember, certificate, folder, newest, offline_line, tool_as, versions,
    words,
};
use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};

#[test]
fn schemes_and_flags_select_tls_like_in_etcdctl() {
    for version in versions() {
        let server = TlsServer::start(&version, "schemes", false, &[]);
        let works = |flags: &str| drop(server.get(flags).run().expect(0));
        works("--endpoints https://{tls} {ca}");
        works("--endpoints https://{tls}/ {ca}");
        works("--endpoints https://{tls}/some/path {ca}");
        works("--endpoints {tls} {ca}");
        works("--endpoints {tls}/ {ca}");
        works("--endpoints HTTPS://{tls} {ca}");
        works("--endpoints {tls6} {ca}");
        works("--endpoints https://{tls6}/ {ca}");
        works("--endpoints {tls} --insecure-skip-tls-verify");
        works("--endpoints {plain}");
        works("--endpoints {plain} --insecure-transport");
        // The scheme wins over the flags.
        works("--endpoints http://{plain} {ca}");
        works("--endpoints http://{plain} --insecure-transport=false");
        works("--endpoints https://{tls},http://{plain} {ca}");
        if version.at_least(&[3, 6]) {
            works("--endpoints unix://{folder}/plain.sock");
            works("--endpoints unix:{folder}/plain.sock");
            works("--endpoints unixs://{folder}/tls.sock {ca} --tls-server-name localhost");
            works("--endpoints unixs:{folder}/tls.sock {ca} --tls-server-name localhost");
            // For unix:// the flags decide about TLS.
            works("--endpoints unix://{folder}/tls.sock {ca} --tls-server-name localhost");
        }
        let variables =
            server.get("--endpoints {tls}").env("ETCDTOOL_CACERT", server.authority.file("ca.pem"));
        variables.run().expect(0);
    }
}

#[test]
fn system_authorities_are_trusted_without_cacert() {
    let server = TlsServer::start(&newest(), "system", false, &[]);
    for flags in ["--endpoints https://{tls}", "--endpoints {tls} --insecure-transport=false"] {
        let here = server.get(flags);
        let here = here.env("SSL_CERT_FILE", server.authority.file("ca.pem"));
        here.run().expect(0);
        let empty = folder("empty");
        let nowhere = server.get(&format!("{flags} -o json"));
        let nowhere =
            nowhere.env("SSL_CERT_FILE", empty.join("none.pem")).env("SSL_CERT_DIR", &empty);
        let (cause, hint) = super::cause_and_hint(&nowhere.run().expect(2));
        assert!(cause.starts_with("settings: "), "{cause}");
        assert!(hint.contains("--cacert"), "{hint}");
    }
}

#[test]
fn auto_tls_certificates_are_trusted_with_cacert() {
    for version in versions() {
        let folder = folder(&format!("auto-tls-{version}"));
        let data = folder.join("data");
        let flags = ["--auto-tls".to_owned(), format!("--data-dir={}", data.display())];
        let server = TlsMember::start(&version, &folder, &flags);
        let own = data.join("fixtures/client");
        let [cert, key] = ["cert.pem", "key.pem"].map(|name| own.join(name).display().to_string());
        let at = format!("get k --endpoints https://{}", server.tls);
        offline_line(&format!("{at} --cacert {cert}")).run().expect(0);
        offline_line(&format!("{at} --insecure-skip-tls-verify -q")).run().expect(0);
        // The certificate has a P-521 key.
        offline_line(&format!("{at} --cacert {cert} --cert {cert} --key {key}")).run().expect(0);
        let wrong =
            offline_line(&format!("{at} --cacert {cert} --tls-server-name other.example -o json"));
        let (cause, _) = super::cause_and_hint(&wrong.run().expect(3));
        assert!(cause.contains("not for other.example"), "{cause}");
    }
}

/// Creates a self-signed certificate.
fn self_signed(server: &TlsServer, name: &str, params: &CertificateParams) -> super::Pair {
    let key = KeyPair::generate().unwrap();
    let signed = params.self_signed(&key).unwrap();
    server.authority.write(name, &signed, &key)
}

#[test]
fn server_certificate_as_cacert_is_trusted_within_its_dates_and_names() {
    let server = TlsServer::start(&newest(), "itself", false, &[]);
    let mut authoritys = certificate(NAMES, "itself");
    authoritys.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let plain = certificate(NAMES, "itself");
    let one = self_signed(&server, "one", &authoritys);
    let two = self_signed(&server, "two", &plain);
    let three = server.authority.sign("three", &plain);
    let four = server.authority.sign("four", &authoritys);
    for pair in [&one, &two, &three, &four] {
        server.use_certificate(pair);
        let trusted =
            format!("--endpoints https://{{tls}} --cacert {} -o json", pair.cert.display());
        server.get(&trusted).run().expect(0);
        let other = server.get(&format!("{trusted} --tls-server-name other.example"));
        let (cause, _) = super::cause_and_hint(&other.run().expect(3));
        assert!(cause.contains("not for other.example, but for 127.0.0.1"), "{cause}");
    }
    // A certificate with the same name and another key is not trusted.
    server.use_certificate(&self_signed(&server, "impostor", &authoritys));
    let trusted = format!("--endpoints https://{{tls}} --cacert {} -o json", one.cert.display());
    let (cause, _) = super::cause_and_hint(&server.get(&trusted).run().expect(3));
    assert!(cause.starts_with("tls: the server's certificate is"), "{cause}");
    for (name, from, until, words) in [
        ("old", 2001, 2002, "expired on 2002-01-01"),
        ("young", 2998, 2999, "is not valid before 2998-01-01"),
    ] {
        for mut params in [authoritys.clone(), plain.clone()] {
            params.not_before = rcgen::date_time_ymd(from, 1, 1);
            params.not_after = rcgen::date_time_ymd(until, 1, 1);
            let pair = self_signed(&server, name, &params);
            server.use_certificate(&pair);
            let trusted =
                format!("--endpoints https://{{tls}} --cacert {} -o json", pair.cert.display());
            let (cause, _) = super::cause_and_hint(&server.get(&trusted).run().expect(3));
            assert!(cause.contains(words), "{cause}");
        }
    }
}

#[test]
fn intermediate_certificate_may_come_from_server_or_cacert() {
    let server = TlsServer::start(&newest(), "chain", false, &[]);
    let between = server.folder.join("between");
    let between: Authority = server.authority.intermediate(&between, "in between");
    let pair = between.sign("leaf", &certificate(NAMES, "leaf"));
    server.use_certificate(&pair);
    // The server does not send the intermediate certificate.
    server.get("--endpoints {tls} {ca}").run().expect(3);
    server.get(&format!("--endpoints {{tls}} {}", between.flag())).run().expect(0);
    let leaf = std::fs::read_to_string(&pair.cert).unwrap();
    std::fs::write(&pair.cert, leaf + &between.pem()).unwrap();
    server.use_certificate(&pair);
    server.get("--endpoints {tls} {ca}").run().expect(0);
    let both = server.folder.join("both.pem");
    let bundle = format!("of two\n{}\n{}", between.pem(), server.authority.pem());
    std::fs::write(&both, bundle).unwrap();
    let both = format!("--endpoints {{tls}} --cacert {}", both.display());
    server.get(&both).run().expect(0);
}

#[test]
#[ignore = "needs: ca-certificates"]
fn insecure_skip_tls_verify_disables_verification_with_a_warning() {
    let server = TlsServer::start(&newest(), "unchecked", false, &[]);
    let mut old = certificate(&["other.example"], "other");
    old.not_before = rcgen::date_time_ymd(2001, 1, 1);
    old.not_after = rcgen::date_time_ymd(2002, 1, 1);
    server.use_certificate(&self_signed(&server, "old", &old));
    let line = "--endpoints {tls} --insecure-skip-tls-verify";
    let warned = server.get(line).run().expect(0);
    assert!(warned.stderr_text().starts_with("warning: the server certificate is not verified"));
    let variable = server.get("--endpoints https://{tls}");
    let warned = variable.env("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true").run().expect(0);
    assert!(warned.stderr_text().starts_with("warning: "));
    for silent in [
        server.get(&format!("{line} --quiet")),
        server.get("--endpoints http://{plain} --insecure-skip-tls-verify"),
        tool_as("etcdctl", words(&server.fill(&format!("get k {line}")))),
    ] {
        assert_eq!(silent.run().expect(0).stderr_text(), "");
    }
    server.get(&format!("{line}=false")).run().expect(3);
    server.get("--endpoints https://{tls} --insecure-transport").run().expect(3);
}

#[test]
fn tls_server_name_replaces_the_expected_name() {
    let server = TlsServer::start(&newest(), "names", false, &[]);
    let other = server.authority.sign("other", &certificate(&["*.corp.example", "10.0.0.1"], ""));
    server.use_certificate(&other);
    let named =
        |name: &str| server.get(&format!("--endpoints {{tls}} {{ca}} --tls-server-name {name}"));
    named("a.corp.example").run().expect(0);
    named("10.0.0.1").run().expect(0);
    named("a.b.corp.example").run().expect(3);
    server.get("--endpoints {tls} {ca}").run().expect(3);
    let variable = server.get("--endpoints {tls} {ca}");
    variable.env("ETCDTOOL_TLS_SERVER_NAME", "b.corp.example").run().expect(0);
    // An invalid host name.
    named("no/name").run().expect(3);
}
