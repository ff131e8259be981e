//! Warnings about certificates that expire soon.

use rcgen::CertificateParams;

use super::TlsServer;
use crate::support::{Program, certificate_with_days, newest, offline_line};

/// A certificate for a year, of which this number of days and two hours remain.
fn valid_for(days: i64) -> CertificateParams {
    certificate_with_days(365, days)
}

#[test]
fn yearly_certificates_that_expire_within_30_days_are_warned_about() {
    let server = TlsServer::start(&newest(), "expiry", true, &[]);
    let run = |line: &str, client_days: i64| -> Program {
        let client = server.authority.sign("client", &valid_for(client_days));
        let line = format!("{line} --endpoints {{tls}} {{ca}} {}", client.flags());
        offline_line(&server.fill(&line))
    };
    server.use_certificate(&server.authority.sign("server", &valid_for(10)));
    for line in ["ping", "endpoint health"] {
        let warned = run(line, 5).run().expect(0);
        let warnings: Vec<_> = warned.stderr_text().lines().collect();
        let [server_warning, client_warning] = warnings[..] else {
            panic!("{warned}");
        };
        assert!(
            client_warning.starts_with("warning: the client certificate expires on ")
                && client_warning.ends_with(", in 5 days"),
            "{client_warning}"
        );
        assert!(
            server_warning.contains(&server.member.tls) && server_warning.ends_with(", in 10 days"),
            "{server_warning}"
        );
        let document = run(&format!("{line} -o json"), 5).run().expect(0);
        let lines = document.stderr_text().lines();
        let lines = lines.filter(|line| line.starts_with(r#"{"warning":"#));
        assert_eq!(lines.count(), 2, "{document}");
        let warnings = &document.json()["endpoints"][0]["warnings"];
        assert_eq!(warnings.as_array().unwrap().len(), 2, "{document}");
    }
    server.use_valid_certificate();
    for line in ["ping", "endpoint health"] {
        assert_eq!(run(line, 40).run().expect(0).stderr_text(), "");
    }
}

#[test]
fn health_judges_the_certificates_of_its_connections() {
    let server = TlsServer::start(&newest(), "health-expiry", true, &[]);
    let client = server.authority.sign("client", &valid_for(5));
    let health = |server_days: i64, flags: &str| {
        server.use_certificate(&server.authority.sign("server", &valid_for(server_days)));
        let line = "health --sample 0 -o json --endpoints {tls} {ca}";
        offline_line(&server.fill(&format!("{line} {} {flags}", client.flags()))).run()
    };
    let soon = health(10, "").expect(6);
    for text in [
        "the server certificate of m1 expires on ",
        ", in 10 days",
        "the client certificate expires on ",
        ", in 5 days",
    ] {
        assert!(soon.stdout_text().contains(text), "{text}: {soon}");
    }
    let expired = health(-10, "").expect(6);
    assert_eq!(expired.json()["verdict"], "unknown");
    assert!(expired.stdout_text().contains("certificate expired on "), "{expired}");
    let unchecked = health(-10, "--insecure-skip-tls-verify").expect(6);
    assert_eq!(unchecked.json()["verdict"], "unhealthy");
    let text = "the server certificate of m1 has expired";
    assert!(unchecked.stdout_text().contains(text), "{unchecked}");
}
