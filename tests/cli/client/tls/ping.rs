//! `ping` shows the server's certificate chain, trusted or not.

use rcgen::CertificateParams;
use serde_json::{Value, json};

use super::{TlsServer, dated};
use crate::conventions::schema;
use crate::maintenance::ping::without_padding;
use crate::support::{
    Authority, Finished, NAMES, certificate, normalize, offline_line, require_etcd, versions,
    versions_since,
};

/// Runs `ping`; returns the endpoint's part of the JSON.
fn ping(server: &TlsServer, flags: &str, code: i32) -> Value {
    let line = server.fill(&format!("ping -q -o json {flags}"));
    let document = offline_line(&line).run().expect(code).json();
    schema::check("ping", &document);
    document["endpoints"][0].clone()
}

fn step<'a>(endpoint: &'a Value, name: &str) -> &'a Value {
    let mut steps = endpoint["steps"].as_array().unwrap().iter();
    steps.find(|step| step["step"] == name).unwrap()
}

/// Fails the test unless TLS failed with this message; returns the server's own certificate.
fn refused<'a>(endpoint: &'a Value, reason: &str) -> &'a Value {
    let tls = step(endpoint, "tls");
    assert_eq!(tls["result"], "failed", "{endpoint}");
    let message = tls["error"]["message"].as_str().unwrap();
    assert!(message.contains(reason), "{message}");
    assert_ne!(tls["error"]["hint"], Value::Null);
    assert_eq!(step(endpoint, "http2")["result"], "skipped");
    assert_eq!(endpoint["tls"]["trusted"], false, "{endpoint}");
    &endpoint["tls"]["chain"][0]
}

#[test]
fn ping_shows_a_trusted_chain() {
    for version in versions() {
        let server = TlsServer::start(&version, "shown", false, &[]);
        let endpoint = ping(&server, "--endpoints https://{tls} {ca}", 0);
        let tls = &endpoint["tls"];
        assert_eq!(tls["trusted"], true);
        assert_eq!(tls["trusting"], "file");
        assert_eq!(tls["expected_name"], "127.0.0.1");
        assert_eq!(tls["alpn"], "h2");
        assert!(tls["version"].as_str().unwrap().starts_with("TLS 1."));
        assert_eq!(tls["client_certificate_asked"], false);
        let shown = &tls["chain"][0];
        assert_eq!(shown["subject"], "CN=server");
        assert_eq!(shown["issuer"], "CN=the authority");
        assert_eq!(shown["names"], json!(NAMES));
        assert_eq!(shown["unreadable"], Value::Null);
        assert_eq!(shown["sha256"].as_str().unwrap().len(), 64);

        // The chain includes an intermediate authority.
        let folder = server.folder.join("intermediate");
        let intermediate = server.authority.intermediate(&folder, "in between");
        let mut pair = intermediate.sign("server", &certificate(NAMES, "deep"));
        let leaf = std::fs::read_to_string(&pair.cert).unwrap();
        let chain = folder.join("chain.pem");
        std::fs::write(&chain, leaf + &intermediate.pem()).unwrap();
        pair.cert = chain;
        server.use_certificate(&pair);
        let endpoint = ping(&server, "--endpoints https://{tls} {ca}", 0);
        let chain = endpoint["tls"]["chain"].as_array().unwrap();
        let subjects: Vec<_> = chain.iter().map(|shown| &shown["subject"]).collect();
        assert_eq!(subjects, ["CN=deep", "CN=in between"]);
    }
}

#[test]
#[ignore = "needs: ca-certificates"]
fn ping_shows_an_untrusted_chain() {
    for version in versions() {
        let server = TlsServer::start(&version, "unaccepted", false, &[]);
        let at = "--endpoints https://{tls}";
        let unknown = ping(&server, at, 3);
        let shown = refused(&unknown, "an unknown authority");
        assert_eq!(shown["issuer"], "CN=the authority");
        assert_eq!(unknown["tls"]["trusting"], "system");
        let detail = step(&unknown, "tls")["detail"].as_str().unwrap();
        assert_eq!(detail, "not trusted by the system's authorities");
        let other = Authority::new(&server.folder.join("other"), "another");
        refused(&ping(&server, &format!("{at} {}", other.flag()), 3), "an unknown authority");

        let show = |params: &CertificateParams| {
            server.use_certificate(&server.authority.sign("wrong", params));
            ping(&server, "--endpoints https://{tls} {ca}", 3)
        };
        let expired = show(&dated(2001, 2002));
        let shown = refused(&expired, "expired on 2002-01-01");
        assert_eq!(shown["not_before"], "2001-01-01T00:00:00Z");
        assert_eq!(shown["not_after"], "2002-01-01T00:00:00Z");
        assert!(shown["days_left"].as_i64().unwrap() < -8000, "{shown}");
        let early = show(&dated(2998, 2999));
        assert_eq!(refused(&early, "is not valid before")["subject"], "CN=dated");
        let named = show(&certificate(&["other.example"], ""));
        let shown = refused(&named, "is not for 127.0.0.1, but for other.example");
        assert_eq!(shown["names"], json!(["other.example"]));
        assert_eq!(shown["subject"], "");

        // Without verification the chain is shown, too.
        let unchecked = ping(&server, &format!("{at} --insecure-skip-tls-verify"), 0);
        assert_eq!(unchecked["tls"]["trusted"], Value::Null);
        assert_eq!(unchecked["tls"]["trusting"], "anybody");
        assert_eq!(unchecked["tls"]["chain"][0]["names"], json!(["other.example"]));
    }
}

#[test]
fn ping_shows_a_required_client_certificate() {
    for version in versions() {
        let server = TlsServer::start(&version, "asking", true, &[]);
        let at = "--endpoints https://{tls} {ca}";
        let without = ping(&server, at, 3);
        let tls = step(&without, "tls");
        assert_eq!(tls["error"]["message"], "the server requires a client certificate");
        assert_eq!(without["tls"]["client_certificate_asked"], true);
        assert_eq!(without["tls"]["client_certificate"], Value::Null);
        assert_eq!(without["tls"]["client_authorities"], json!(["CN=the authority"]));
        assert_eq!(without["tls"]["trusted"], true);
        let detail = tls["detail"].as_str().unwrap();
        assert!(
            detail.contains("none is set; it accepts certificates signed by CN=the authority"),
            "{detail}"
        );
        let ours = server.authority.sign("ours", &certificate(&[], "me"));
        let with = ping(&server, &format!("{at} {}", ours.flags()), 0);
        assert_eq!(with["tls"]["client_certificate"]["subject"], "CN=me");
        let detail = step(&with, "tls")["detail"].as_str().unwrap();
        assert!(detail.contains("requested a client certificate and received it"), "{detail}");
        let stranger = Authority::new(&server.folder.join("stranger"), "a stranger");
        let theirs = stranger.sign("ours", &certificate(&[], "me"));
        let refused = ping(&server, &format!("{at} {}", theirs.flags()), 3);
        assert_eq!(step(&refused, "tls")["result"], "failed");
        assert_eq!(refused["tls"]["client_certificate"]["issuer"], "CN=a stranger");
    }
}

#[test]
fn ping_detects_tls_on_one_side_only() {
    for version in versions() {
        let server = TlsServer::start(&version, "disagree", false, &[]);
        let plain = ping(&server, "--endpoints https://{plain} {ca}", 3);
        let message = &step(&plain, "tls")["error"]["message"];
        assert_eq!(message, "the server does not use TLS on this port");
        assert_eq!(plain["tls"]["chain"], json!([]));
        assert_eq!(plain["tls"]["client_certificate_asked"], Value::Null);
        let tls = ping(&server, "--endpoints http://{tls}", 3);
        let message = &step(&tls, "http2")["error"]["message"];
        assert_eq!(message, "the server requires TLS");
        assert_eq!(tls["tls"], Value::Null);
    }
}

#[test]
#[ignore = "needs: etcd 3.6 or later"]
fn ping_accepts_unix_sockets() {
    for version in versions_since(&[3, 6]) {
        let server = TlsServer::start(&version, "sockets", false, &[]);
        let plain = ping(&server, "--endpoints unix://{folder}/plain.sock", 0);
        let path = server.fill("{folder}/plain.sock");
        assert_eq!(step(&plain, "connect")["detail"], path.as_str());
        assert_eq!(plain["address"], Value::Null);
        let tls = "--endpoints unixs://{folder}/tls.sock {ca} --tls-server-name localhost";
        let tls = ping(&server, tls, 0);
        assert_eq!(tls["tls"]["expected_name"], "localhost");
        let gone = ping(&server, "--endpoints unix://{folder}/gone.sock", 3);
        assert_eq!(step(&gone, "connect")["error"]["message"], "no such socket");
    }
}

/// Replaces the folder, days and hexadecimal numbers, which differ between runs.
fn normalized(server: &TlsServer, finished: &Finished) -> String {
    let text = finished.snapshot().replace(&server.folder.display().to_string(), "[folder]");
    let text = without_padding(&text);
    let words = text.split(' ').collect::<Vec<_>>();
    let days = |index: usize| words.get(index + 1).is_some_and(|next| next.starts_with("day"));
    let words = words.iter().enumerate();
    let words = words.map(|(index, word)| if days(index) { "[days]" } else { word });
    normalize(&words.collect::<Vec<_>>().join(" "))
}

#[test]
#[ignore = "needs: etcd 3.7 or later"]
fn ping_shows_certificates_in_every_format() {
    require_etcd(&[3, 7]);
    let server = TlsServer::start(&crate::support::newest(), "lines", false, &[]);
    server.use_certificate(&server.authority.sign("wrong", &dated(2001, 2998)));
    let line = |flags: &str| {
        let line = server.fill(&format!("ping --endpoints https://{{tls}} {flags}"));
        offline_line(&line).run()
    };
    let mut all = normalized(&server, &line("{ca} -o plain").expect(0));
    all += &normalized(&server, &line("-o table").expect(3));
    insta::assert_snapshot!(all, @r#"
        code: 0
        --- stdout
        https://127.0.0.1:[port] dns skipped - it is an IP address
        https://127.0.0.1:[port] connect ok [time] 127.0.0.1:[port]
        https://127.0.0.1:[port] tls ok [time] TLS 1.3, TLS13_AES_128_GCM_SHA256; ALPN h2; trusted by [folder]/authority/ca.pem
        https://127.0.0.1:[port] certificate shown - CN=dated; for localhost, 127.0.0.1, ::1; signed by CN=the authority; 2001-01-01 to 2998-01-01, [days] days left
        https://127.0.0.1:[port] http2 ok [time] the server speaks HTTP/2
        https://127.0.0.1:[port] authentication skipped - no user is set
        https://127.0.0.1:[port] status ok [time] etcd 3.7.5, leader [id] of cluster [id]
        https://127.0.0.1:[port] serializable_read ok [time] at revision 1
        https://127.0.0.1:[port] linearizable_read ok [time] at revision 1
        --- stderr
        code: 3
        --- stdout
        │ STEP ┆ RESULT ┆ TOOK ┆ DETAIL │
        │ https://127.0.0.1:[port] ┆ failed ┆ [time] ┆ - │
        │ dns ┆ skipped ┆ - ┆ it is an IP address │
        │ connect ┆ ok ┆ [time] ┆ 127.0.0.1:[port] │
        │ tls ┆ failed ┆ [time] ┆ the server's certificate is signed by an unknown authority │
        │ ┆ ┆ ┆ hint: set --cacert to the certificate of the authority that signed it │
        │ ┆ ┆ ┆ not trusted by the system's authorities │
        │ certificate ┆ - ┆ - ┆ CN=dated │
        │ ┆ ┆ ┆ for localhost, 127.0.0.1, ::1 │
        │ ┆ ┆ ┆ signed by CN=the authority │
        │ ┆ ┆ ┆ 2001-01-01 to 2998-01-01, [days] days left │
        --- stderr
        "#);
}
