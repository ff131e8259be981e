//! Members that run and wait, and the slowness that their logs show.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;

use rcgen::date_time_ymd;

use super::{Incident, M3, assert_keeps_data, diagnose, each, only_cause, text};
use crate::support::{
    Authority, Members, NAMES, Running, SlowDisk, certificate, free_url, offline_etcdctl, versions,
    wait_for,
};

const WAITS: [&str; 2] = ["failed to publish local member", "publish error"];
const PROBES: [&str; 2] = ["prober detected unhealthy", "health check for peer"];

impl Incident {
    /// Empties the logs, so that the lines of the first start do not count.
    fn clear_logs(&self) {
        self.run(": > m1.log; : > m2.log; : > m3.log");
    }
}

#[test]
#[ignore = "full: incident"]
fn alone() {
    each(|it| {
        it.members.kill(0);
        it.members.kill(1);
        it.clear_logs();
        it.start_one(M3, &[]);
        it.wait_for_log(M3, 1, &WAITS);
        it.wait_for_log(M3, 4, &PROBES);
        it.record("alone");
        let found = it.log_shows("alone");
        assert!(found["remedy"].to_string().contains("lost-majority"));
        assert_keeps_data(&it.all_show("alone"));
        it.start_one(0, &[]);
        it.start_one(1, &[]);
        it.wait_for_log(M3, 2, &["became active"]);
        it.assert_recovered();
    });
}

#[test]
#[ignore = "full: incident"]
fn peer_url_changed() {
    each(|it| {
        // The leader keeps 5000 entries. After more, it must connect to m3 to send a snapshot.
        it.repeat("etcdtool bench put --total 5500 --clients 50 --yes");
        it.clear_logs();
        it.members.peer_urls[M3] = free_url();
        it.start_one(M3, &[]);
        it.wait_for_log(M3, 1, &WAITS);
        it.record("peer-url-changed");
        it.log_shows("peer-url-changed");
        it.carry_out(&it.all_show("peer-url-changed"));
    });
}

/// The peers of m3 log `refusal`.
fn with_wrong_certificate(cause: &str, refusal: &str, wrong: &rcgen::CertificateParams) {
    for version in versions() {
        let mut members = Members::planned(3);
        members.peer_urls.iter_mut().for_each(|url| *url = url.replace("http:", "https:"));
        let authority = Authority::new(&members.folder().join("tls"), "ca");
        let good = certificate(NAMES, "peer");
        let flags = |pair: crate::support::Pair| {
            [
                format!("--peer-cert-file={}", text(&pair.cert)),
                format!("--peer-key-file={}", text(&pair.key)),
            ]
        };
        let [cert, key] = flags(authority.sign("peer", &good));
        let trusted = format!("--peer-trusted-ca-file={}", text(&authority.file("ca.pem")));
        let mut it =
            Incident::start(members, &version, &[&cert, &key, &trusted, "--peer-client-cert-auth"]);
        it.members.stop(M3);
        it.clear_logs();
        let [cert, key] = flags(authority.sign("m3", wrong));
        it.start_one(M3, &[&cert, &key]);
        it.wait_for_log(M3, 1, &WAITS);
        // Two probes also fail during an ordinary restart, so they are no cause yet.
        wait_for("four refused probes", || {
            let log = std::fs::read_to_string(it.log(0)).unwrap();
            let probes = log.lines().filter(|line| PROBES.iter().any(|it| line.contains(it)));
            probes.filter(|line| line.contains(refusal)).count() >= 4
        });
        it.record(cause);
        let of_peer = diagnose(["--log", &it.log(0)]).run();
        assert_eq!(of_peer.json()["causes"][0]["cause"], cause, "{of_peer}");
        let own = diagnose(["--log", &it.log(M3)]).run().expect(6).json();
        assert!(own["causes"][0]["cause"].as_str().unwrap().starts_with("peer-cert-"), "{own}");
        assert_eq!(own["causes"][0]["member"], "m3");
        it.cluster_shows("--log m1.log", cause);
        it.cluster_shows("--log m1.log m3.log --data-dir m3", cause);
        authority.sign("m3", &good);
        it.assert_recovered();
    }
}

#[test]
#[ignore = "full: incident"]
fn peer_cert_expired() {
    let mut expired = certificate(NAMES, "peer");
    expired.not_after = date_time_ymd(2020, 1, 1);
    with_wrong_certificate("peer-cert-expired", "certificate has expired", &expired);
}

#[test]
#[ignore = "full: incident"]
fn peer_cert_wrong_address() {
    with_wrong_certificate(
        "peer-cert-wrong-address",
        "certificate is valid for",
        &certificate(&["192.0.2.1"], "peer"),
    );
}

/// Answers the probes at a peer URL with a time in the past.
fn serve_old_time(url: &str) {
    let listener = TcpListener::bind(url.trim_start_matches("http://")).unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let head = BufReader::new(&stream).lines().map_while(Result::ok);
            let head = Vec::from_iter(head.take_while(|line| !line.is_empty()));
            if head.first().is_some_and(|line| line.contains("/raft/probing")) {
                let body = r#"{"OK":true,"Now":"2020-01-01T00:00:00Z"}"#;
                let _ = write!(stream, "HTTP/1.0 200 OK\r\n\r\n{body}");
            }
        }
    });
}

#[test]
#[ignore = "full: incident"]
fn a_log_shows_the_peer_whose_clock_is_behind() {
    each(|it| {
        serve_old_time(&it.members.peer_urls[M3]);
        it.members.stop(0);
        it.start_one(0, &[]);
        it.wait_for_log(0, 1, &["high clock drift", "clock difference against"]);
        let found = diagnose(["--log", &it.log(0), &it.log(M3)]).run().expect(6).json();
        let mut causes = found["causes"].as_array().unwrap().iter();
        assert!(causes.any(|it| it["cause"] == "clock-drift" && it["member"] == "m3"), "{found}");
    });
}

#[test]
#[ignore = "full, timed: incident"]
fn a_log_shows_large_reads_with_their_prefix_and_client() {
    for version in versions() {
        // So the reads are logged also on a fast machine.
        let flags: &[_] = if version.at_least(&[3, 6]) {
            &["--warning-apply-duration=1ms", "--warning-unary-request-duration=1ms"]
        } else {
            &["--experimental-warning-apply-duration=1ms"]
        };
        let members = Members::start(&version, 1, flags);
        for number in 0..15 {
            let put = members.tool(["put", &format!("/large/{number}"), "--command-timeout=60s"]);
            put.stdin("secret".repeat(200_000)).run().expect(0);
        }
        // etcdctl reads all keys with one request.
        let _readers = [(); 3].map(|()| {
            let words = [
                "get",
                "/large/",
                "--prefix",
                "--command-timeout=60s",
                "--endpoints",
                &members.client_urls[0],
            ];
            let repeat = ["sh", "-c", "while \"$@\" > /dev/null; do :; done", "sh"];
            Running::start(offline_etcdctl(&version, words).started_by(&repeat))
        });
        let log = text(&members.log(0));
        wait_for("slow reads in the log", || {
            let log = std::fs::read_to_string(&log).unwrap();
            log.matches("range_response_count:15").count() >= 20
        });
        let found = diagnose(["--log", &log]).run();
        let shown = found.stdout_text();
        assert!(!shown.contains("secret"), "{found}");
        assert!(shown.contains("the prefix /large/ from m1"), "{found}");
        let has_client = shown.contains("came from 127.0.0.1:");
        assert!(has_client || !version.at_least(&[3, 6]), "{found}");

        // The prefix is further evidence for what the cluster shows.
        let found = members.tool(["diagnose", "-o", "json", "--log", &log]).run().json();
        let causes = found["causes"].as_array().unwrap().iter();
        let causes = Vec::from_iter(causes.filter(|it| it["cause"] == "large-ranges"));
        assert_eq!(causes.len(), 1, "{found}");
        let not_checked = found["not_checked"].to_string();
        assert!(!not_checked.contains("keys are being read"), "{found}");
        let evidence = causes[0]["evidence"].as_array().unwrap();
        let mut evidence = evidence.iter().map(|it| it.as_str().unwrap());
        let place = evidence.position(|it| it.contains("the prefix /large/"));
        assert!(place > Some(0), "{found}");
    }
}

#[test]
#[ignore = "full: incident"]
fn a_log_shows_a_stalled_disk() {
    for version in versions() {
        let syncs = version.no_fsync().map(|_| "--unsafe-no-fsync=false");
        let members = Members::start(&version, 1, syncs.as_slice());
        let _slow = SlowDisk::of(members.pid(0), "1100ms");
        members.tool(["put", "k", "v"]).run();
        let log = members.log(0);
        wait_for("a slow sync", || {
            let log = std::fs::read_to_string(&log).unwrap();
            log.contains("slow fdatasync") || log.contains("sync duration of")
        });
        let found = diagnose(["--log", &text(&log)]).run();
        assert_eq!(only_cause(found, "disk-stalled")["member"], "m1");
    }
}
