//! States that well-run clusters have. The README's line for CI passes in each, with the flags that
//! the state needs, and prints the bare verdict.

use std::io::{self, Write};
use std::net::TcpStream;
use std::time::Duration;
use std::{fs, thread};

use rcgen::{DistinguishedName, DnType, ExtendedKeyUsagePurpose, KeyPair};

use crate::support::{
    Authority, Cluster, Layout, Members, NAMES, Site, calls_with_code, certificate,
    certificate_with_days, newest, offline_line, repository, require_etcd, wait_for, words,
};

macro_rules! states {
    ($($name:ident: $voters:literal voters, needs $flags:literal, notes $note:literal;)*) => {
        mod ci_line_passes_with {$(
            #[test]
            #[ignore = "slow: imitates a production cluster, and takes a sample"]
            fn $name() {
                super::$name(&super::Expected { voters: $voters, flags: $flags, note: $note });
            }
        )*}
    };
}

states! {
    short_lived_certificates:   1 voters, needs "",                           notes "";
    old_auto_tls:               1 voters, needs "--insecure-skip-tls-verify", notes "is from --auto-tls";
    separate_peer_certificates: 3 voters, needs "",                           notes "does not have the clientAuth key usage";
    free_pages:                 1 voters, needs "",                           notes "could free";
    well_filled_quota:          1 voters, needs "--threshold space=90%:95%",  notes "";
    rolling_restart:            5 voters, needs "",                           notes "";
    logins_without_auth:        1 voters, needs "",                           notes "";
    one_reachable_follower:     3 voters, needs "--exclude members",          notes "a frozen voter may go unnoticed";
    permanent_learner:          3 voters, needs "",                           notes "";
}

/// A row of the table.
struct Expected {
    voters: usize,
    flags: &'static str,
    /// A part of the note or warning on stderr; empty if the state has none.
    note: &'static str,
}

impl Expected {
    /// Runs the README's line on the cluster that the flags in `connection` lead to.
    fn check(&self, connection: &str) {
        let readme = fs::read_to_string(repository().join("README.md")).unwrap();
        let line = readme.lines().find_map(|line| line.strip_prefix("etcdtool health --members 3"));
        let (usual_flags, _comment) = line.unwrap().split_once('#').unwrap();
        let line =
            format!("health --members {} {usual_flags} {} {connection}", self.voters, self.flags);
        // A false alarm should not hold up the tests for five minutes.
        let line = line.replace("--wait 5m", "--wait 1m");
        let health = offline_line(&line).run().expect(0);

        // A busy machine can add a note about its speed.
        let is_relevant = |line: &&str| !line.contains("(excluded): ") && !is_about_speed(line);
        let lines: Vec<_> = health.stdout_text().lines().filter(is_relevant).collect();
        assert_eq!(lines, ["healthy"], "{health}");
        assert!(health.stderr_text().contains(self.note), "{health}");
    }
}

fn is_about_speed(line: &str) -> bool {
    line.starts_with("note: ") && (line.contains(" takes ") || line.contains(" delayed "))
}

fn endpoints(urls: &[String]) -> String {
    format!("--endpoints {}", urls.join(","))
}

/// One member with TLS for its clients, which does not run yet.
fn planned_with_tls() -> Members {
    let mut members = Members::planned(1);
    members.client_urls[0] = members.client_urls[0].replace("http:", "https:");
    members
}

fn short_lived_certificates(expected: &Expected) {
    let mut members = planned_with_tls();
    let authority = Authority::new(members.folder(), "ca");
    // step-ca and cert-manager renew a certificate when a third of its lifetime remains.
    let server = authority.sign("server", &certificate_with_days(7, 2));
    let client = authority.sign("client", &certificate_with_days(90, 29));
    let flags =
        format!("--cert-file {} --key-file {}", server.cert.display(), server.key.display());
    members.start_one(0, &newest(), &Vec::from_iter(words(&flags)));

    let connection =
        format!("{} {} {}", endpoints(&members.client_urls), authority.flag(), client.flags());
    expected.check(&connection);
    for line in ["ping", "endpoint health"] {
        let checked = offline_line(&format!("{line} {connection}")).run().expect(0);
        assert_eq!(checked.stderr_text(), "");
    }
}

fn old_auto_tls(expected: &Expected) {
    let mut members = planned_with_tls();
    let fixtures = members.folder().join("m1/fixtures/client");
    fs::create_dir_all(&fixtures).unwrap();
    let write_certificate = |days_left| {
        let mut params = certificate_with_days(365, days_left);
        params.distinguished_name = DistinguishedName::new();
        params.distinguished_name.push(DnType::OrganizationName, "etcd");
        let key = KeyPair::generate().unwrap();
        fs::write(fixtures.join("cert.pem"), params.self_signed(&key).unwrap().pem()).unwrap();
        fs::write(fixtures.join("key.pem"), key.serialize_pem()).unwrap();
    };
    write_certificate(-100);
    members.start_one(0, &newest(), &["--auto-tls"]);
    expected.check(&endpoints(&members.client_urls));

    // A client that trusts this certificate is about to lose its access.
    write_certificate(10);
    let trust = format!("--cacert {}", fixtures.join("cert.pem").display());
    let line = format!("health --sample 0 -o json {trust}");
    let verified = members.tool(words(&line)).run().expect(6);
    assert_eq!(super::findings(&verified, "certificates")[0].0, "warn", "{verified}");
    expected.check(&endpoints(&members.client_urls));
}

fn separate_peer_certificates(expected: &Expected) {
    require_etcd(&[3, 5]);
    let mut members = Members::planned(3);
    for url in &mut members.peer_urls {
        *url = url.replace("http:", "https:");
    }
    let authority = Authority::new(members.folder(), "ca");
    let mut flags = format!(
        "--peer-client-cert-auth --peer-trusted-ca-file {}",
        authority.file("ca.pem").display()
    );
    for (prefix, usage) in [
        ("peer", ExtendedKeyUsagePurpose::ServerAuth),
        ("peer-client", ExtendedKeyUsagePurpose::ClientAuth),
    ] {
        let mut params = certificate(NAMES, "peer");
        params.extended_key_usages = vec![usage];
        let pair = authority.sign(prefix, &params);
        flags += &format!(" --{prefix}-cert-file {}", pair.cert.display());
        flags += &format!(" --{prefix}-key-file {}", pair.key.display());
    }
    for place in 0..3 {
        members.start_one(place, &newest(), &Vec::from_iter(words(&flags)));
    }
    expected.check(&endpoints(&members.client_urls));
}

fn free_pages(expected: &Expected) {
    let cluster = Cluster::start(&newest(), 1, &[]);
    super::metrics::free_most_pages(&cluster);
    expected.check(&endpoints(&cluster.endpoints));
}

fn well_filled_quota(expected: &Expected) {
    let mut members = Members::start(&newest(), 1, &[]);
    members.tool(["put", "large"]).stdin(vec![b'x'; 1_000_000]).run().expect(0);
    let size = || {
        let status = members.tool(words("endpoint status -o json")).run().expect(0);
        status.json()["endpoints"][0]["status"]["db_size"].as_u64().unwrap()
    };
    wait_for("the commit", || size() > 1_000_000);
    let quota = format!("--quota-backend-bytes={}", size() * 100 / 80);
    members.stop(0);
    members.start_one(0, &newest(), &[&quota]);

    expected.check(&endpoints(&members.client_urls));
    let by_default = members.tool(words("health --sample 0 -o json")).run().expect(6);
    super::expect(&by_default, "space", "warn", "% of its quota");
}

fn rolling_restart(expected: &Expected) {
    let mut members = Members::start(&newest(), 5, &[]);
    for place in 0..5 {
        // In the worst case, each leader hands over to the member whose turn comes next.
        let successor = format!("move-leader m{}", (place + 1) % 5 + 1);
        wait_for("the handover", || members.tool(words(&successor)).run().code == 0);
        members.stop(place);
        members.start_one(place, &newest(), &[]);
        let read = format!("get k --endpoints {}", members.client_urls[place]);
        wait_for("the member", || members.tool(words(&read)).run().code == 0);
    }
    expected.check(&endpoints(&members.client_urls));
}

fn logins_without_auth(expected: &Expected) {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let address = cluster.endpoints[0].trim_start_matches("http://").to_owned();
    // The clients end with the cluster.
    thread::spawn(move || {
        while log_in(&address).is_ok() {
            thread::sleep(Duration::from_millis(20));
        }
    });
    wait_for("refused logins", || {
        calls_with_code(&cluster, "Authenticate", "FailedPrecondition") > 10
    });
    expected.check(&endpoints(&cluster.endpoints));
}

/// Sends a login, as etcd's Go client does for each new connection if it has a user.
fn log_in(address: &str) -> io::Result<u64> {
    let body = r#"{"name":"app","password":"secret"}"#;
    let length = body.len();
    let mut stream = TcpStream::connect(address)?;
    let request = format!(
        "POST /v3/auth/authenticate HTTP/1.0\r\nHost: {address}\r\nContent-Length: {length}\r\n\r\n{body}"
    );
    stream.write_all(request.as_bytes())?;
    io::copy(&mut stream, &mut io::sink())
}

fn one_reachable_follower(expected: &Expected) {
    let site = Site::start(Layout::PortForward, &newest());
    site.make_leader(1);
    expected.check(&site.flags);
}

fn permanent_learner(expected: &Expected) {
    expected.check(&Site::start(Layout::Learner, &newest()).flags);
}
