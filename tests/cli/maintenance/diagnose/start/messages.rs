//! Wrong settings, refused connections, restarts, quotas and slow disks, each in the log of a
//! single member.

use std::fs;
use std::io::Write;
use std::net::TcpStream;

use rcgen::{ExtendedKeyUsagePurpose, date_time_ymd};
use serde_json::Value;

use super::{JSON_LOG, assert_only_stalls, diagnose, each, only_cause, recording, text};
use crate::support::{
    Authority, Members, NAMES, Program, Running, SlowDisk, certificate, newest, offline,
    offline_etcdctl, require_etcd, versions, wait_for,
};

/// The cause with this ID. A busy machine can add slow ones.
fn find(paths: &[&str], id: &str) -> Value {
    let finished = diagnose(paths.iter().copied()).run().expect(6);
    let causes = finished.json()["causes"].as_array().unwrap().clone();
    let cause = causes.into_iter().find(|it| it["cause"] == id);
    cause.unwrap_or_else(|| panic!("expected {id}: {finished}"))
}

#[test]
fn wrong_settings_are_named() {
    for version in versions() {
        let mut members = Members::planned(1);
        let authority = Authority::new(&members.folder().join("tls"), "ca");
        let [pair, other] = ["a", "b"].map(|it| authority.sign(it, &certificate(NAMES, it)));
        let url = members.client_urls[0].replace("http:", "https:");
        let tls = |cert: &str, key| {
            let key = text(key);
            format!("--listen-client-urls={url} --cert-file={cert} --key-file={key}")
        };
        let mut cases = vec![
            ("wrong-flags", "--name=other".to_owned()),
            ("wrong-flags", format!("--listen-client-urls={url}")),
            ("listen-address-missing", "--listen-peer-urls=http://192.0.2.1:1".to_owned()),
            ("file-missing", tls("missing.pem", &pair.key)),
            ("key-pair-unusable", tls(&text(&pair.cert), &other.key)),
            ("join-unanswered", "--initial-cluster-state=existing".to_owned()),
        ];
        if version.at_least(&[3, 6]) {
            let flags = "--log-format=console --name=other";
            cases.push(("wrong-flags", flags.to_owned()));
        }
        for (cause, flags) in cases {
            // A start that fails late leaves data, with which etcd ignores the flags of a first
            // start.
            let _ = fs::remove_dir_all(members.folder().join("m1"));
            fs::write(members.log(0), "").unwrap();
            members.start_one(0, &version, &Vec::from_iter(flags.split(' ')));
            members.wait_for_end(0);
            only_cause(diagnose([&*text(&members.log(0))]).run(), cause);
        }
    }
}

#[test]
#[ignore = "full: incident"]
fn other_fatal_error_is_quoted() {
    each(|it| {
        it.run("mkdir m3/proxy");
        it.fail(&[]);
        it.record("fatal-error");
        let found = it.all_show("fatal-error");
        assert!(found["evidence"].to_string().contains("invalid datadir"));
    });
}

#[test]
#[ignore = "full: incident"]
fn refused_client_is_named_with_the_side_that_must_change() {
    for version in versions() {
        let mut members = Members::planned(1);
        members.client_urls[0] = members.client_urls[0].replace("http:", "https:");
        let [authority, stranger] =
            ["ca", "other"].map(|it| Authority::new(&members.folder().join(it), it));
        let good = certificate(NAMES, "good");
        let (mut expired, mut of_server) = (good.clone(), good.clone());
        expired.not_after = date_time_ymd(2020, 1, 1);
        of_server.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        let server = authority.sign("server", &good);
        let [ca, other_ca] = [&authority, &stranger].map(|it| text(&it.file("ca.pem")));
        let flags = format!(
            "--client-cert-auth --cert-file={} --key-file={} --trusted-ca-file={ca}",
            text(&server.cert),
            text(&server.key)
        );
        members.start_one(0, &version, &Vec::from_iter(flags.split(' ')));
        members.wait_for_log(0, 1, "serving client");
        let (url, log) = (&members.client_urls[0], text(&members.log(0)));
        let expired = Some(authority.sign("expired", &expired));
        let of_server = Some(authority.sign("usage", &of_server));
        for (pair, ca, words, cause) in [
            (expired, &ca, "has expired", "client-cert-expired"),
            (of_server, &ca, "key usage", "client-cert-refused"),
            (None, &ca, "provide a cert", "client-cert-missing"),
            (None, &other_ca, "remote error", "server-cert-refused"),
        ] {
            fs::write(&log, "").unwrap();
            let mut get = format!("get k --endpoints={url} --cacert={ca}");
            if let Some(pair) = pair {
                get += &format!(" --cert={} --key={}", text(&pair.cert), text(&pair.key));
            }
            let _client = Running::start(offline_etcdctl(&version, get.split(' ')));
            members.wait_for_log(0, 1, words);
            let summary = find(&[&log], cause)["summary"].to_string();
            assert!(summary.contains("at 127.0.0.1"), "{summary}");
        }
        fs::write(&log, "").unwrap();
        let mut plain = TcpStream::connect(url.trim_start_matches("https://")).unwrap();
        plain.write_all(b"GET /health HTTP/1.0\r\n\r\n").unwrap();
        members.wait_for_log(0, 1, "look like a TLS");
        find(&[&log], "tls-mismatch");

        let own = diagnose(["--endpoints", url, "--cacert", &other_ca]).run();
        only_cause(own, "connection-failed");
    }
}

#[test]
#[ignore = "full: incident"]
fn restart_loop_is_named_with_its_signal() {
    for version in versions() {
        let stop: fn(&mut Members, usize) = Members::stop;
        for (end, words) in [(stop, "by a signal"), (Members::kill, "killed")] {
            let mut members = Members::start(&version, 1, &[]);
            for starts in 2..=5 {
                let earlier = diagnose([&*text(&members.log(0))]).run();
                assert!(!earlier.stdout_text().contains("restart-loop"), "{earlier}");
                end(&mut members, 0);
                members.start_one(0, &version, &[]);
                let get = members.tool(["get", "k", "--wait-for-server", "100s"]);
                get.run().expect(0);
                members.wait_for_log(0, starts, "ready to serve client");
            }
            let summary = find(&[&text(&members.log(0))], "restart-loop")["summary"].to_string();
            assert!(summary.contains(words), "{summary}");
        }
    }
}

#[test]
fn exceeded_quota_is_in_the_log_and_in_the_database() {
    for version in versions() {
        let mut members = Members::start(&version, 1, &["--quota-backend-bytes=100000"]);
        let put = members.tool(["put", "k", "--command-timeout=60s"]).stdin("x".repeat(200_000));
        assert_ne!(put.run().code, 0);
        // Newer versions log the alarm only for a probe.
        let address = members.client_urls[0].trim_start_matches("http://");
        let mut probe = TcpStream::connect(address).unwrap();
        probe.write_all(b"GET /health HTTP/1.0\r\n\r\n").unwrap();
        members.wait_for_log(0, 1, "NOSPACE");
        if let Some(report) = recording("alarm.json") {
            members.tool(["health", "--save", &text(&report)]).run();
        }
        members.stop(0);
        for path in [members.log(0), members.folder().join("m1")] {
            let found = find(&[&text(&path)], "alarm").to_string();
            // A shell runs the command between the backticks of a pasted line.
            assert!(found.contains("quota") && found.contains("reclaim --dry-run`"), "{found}");
        }
    }
}

#[test]
#[ignore = "full: incident"]
fn syncs_below_a_second_are_a_slow_disk() {
    let version = newest();
    let syncs = version.no_fsync().map(|_| "--unsafe-no-fsync=false");
    let flags = Vec::from_iter(syncs.into_iter().chain([JSON_LOG]));
    let members = Members::start(&version, 1, &flags);
    let _slow = SlowDisk::of(members.pid(0), "200ms");
    let repeat = ["sh", "-c", "while :; do \"$@\"; done > /dev/null", "sh"];
    let _clients = ["put k v", "get k", "get k", "get k"].map(|line| {
        let words = line.split(' ');
        let words = words.chain(["--endpoints", &members.client_urls[0]]);
        Running::start(offline(words).started_by(&repeat))
    });
    members.wait_for_log(0, 25, "apply request took too long");
    // On a busy machine, a sync can take more than a second.
    let found = diagnose([&*text(&members.log(0))]).run().expect(6).json();
    let cause = found["causes"][0]["cause"].as_str().unwrap();
    assert!(["disk-slow", "disk-stalled"].contains(&cause), "{found}");
}

#[test]
fn scanner_is_no_cause_unless_it_keeps_trying() {
    let mut members = Members::planned(1);
    members.client_urls[0] = members.client_urls[0].replace("http:", "https:");
    let authority = Authority::new(&members.folder().join("tls"), "ca");
    let pair = authority.sign("server", &certificate(NAMES, "server"));
    let cert = format!("--cert-file={}", text(&pair.cert));
    let key = format!("--key-file={}", text(&pair.key));
    members.start_one(0, &newest(), &[&cert, &key, JSON_LOG]);
    members.wait_for_log(0, 1, "serving client traffic");
    for count in 1..=3 {
        let address = members.client_urls[0].trim_start_matches("https://");
        drop(TcpStream::connect(address).unwrap());
        let mut plain = TcpStream::connect(address).unwrap();
        plain.write_all(b"GET / HTTP/1.0\r\n\r\n").unwrap();
        members.wait_for_log(0, count, "look like a TLS");
    }
    let log = fs::read_to_string(members.log(0)).unwrap();
    let line = log.lines().find(|it| it.contains("look like a TLS")).unwrap();
    let (start, _) = log.split_once(line).unwrap();
    let at = |seconds: [i64; 3]| {
        let mut line: Value = serde_json::from_str(line).unwrap();
        let lines = seconds.map(|it| {
            line["ts"] = (4_000_000_000 + it).into();
            format!("{line}\n")
        });
        diagnose(["-"]).stdin(start.to_owned() + &lines.concat()).run()
    };
    let scan = at([0, 1, 2]).expect(0);
    assert!(scan.stdout_text().contains("3 refused connections"), "{scan}");
    only_cause(at([0, 40, 80]), "tls-mismatch");
}

#[test]
fn peer_whose_certificate_lacks_its_address_is_named() {
    let mut members = Members::planned(2);
    for url in &mut members.peer_urls {
        *url = url.replace("http:", "https:");
    }
    let authority = Authority::new(&members.folder().join("tls"), "ca");
    // m2 trusts m1, and so sends its own certificate.
    for (place, names) in [NAMES, &["192.0.2.1"]].into_iter().enumerate() {
        let pair = authority.sign(&format!("m{place}"), &certificate(names, "peer"));
        let flags = format!(
            "--peer-client-cert-auth --peer-cert-file={} --peer-key-file={} --peer-trusted-ca-file={}",
            text(&pair.cert),
            text(&pair.key),
            text(&authority.file("ca.pem"))
        );
        members.start_one(place, &newest(), &Vec::from_iter(flags.split(' ')));
    }
    members.wait_for_log(0, 1, "rejected connection");
    find(&[&text(&members.log(0))], "peer-cert-wrong-address");
}

#[test]
fn name_that_does_not_resolve_is_named() {
    let mut members = Members::planned(1);
    members.start_one(0, &newest(), &["--initial-cluster=m1=http://etcd.invalid:1"]);
    members.wait_for_log(0, 1, "failed to resolve");
    find(&[&text(&members.log(0))], "name-not-resolved");
}

#[test]
fn low_limit_of_open_files_is_named() {
    for version in versions() {
        let mut members = Members::planned(1);
        let limited = ["sh", "-c", "ulimit -n 64; exec \"$@\"", "sh"];
        members.start_by(&limited, 0, &version, &[]);
        members.wait_for_end(0);
        only_cause(diagnose([&*text(&members.log(0))]).run(), "too-many-files");
    }
}

#[test]
fn files_of_a_running_member_are_named_and_it_keeps_running() {
    let mut members = Members::planned(2);
    members.start_one(0, &newest(), &[JSON_LOG]);
    members.wait_for_log(0, 1, "starting local member");
    let wal = format!("--wal-dir={}", text(&members.folder().join("m1/member/wal")));
    members.start_one(1, &newest(), &[&wal]);
    members.wait_for_end(1);
    let found = only_cause(diagnose([&*text(&members.log(1))]).run(), "data-in-use");
    assert!(found["remedy"].to_string().contains("leave it running"));
}

#[test]
fn elections_without_a_leader_are_no_quorum() {
    let mut members = Members::planned(3);
    members.start_one(
        0,
        &newest(),
        &["--heartbeat-interval=10", "--election-timeout=50", JSON_LOG],
    );
    members.wait_for_log(0, 4, "is starting a new election");
    // The later probes of the peers would show more.
    let log = fs::read_to_string(members.log(0)).unwrap();
    let lines =
        log.split_inclusive('\n').filter(|it| it.contains("\"raft\"") || it.contains("\"raft/"));
    only_cause(diagnose(["-"]).stdin(String::from_iter(lines)).run(), "no-quorum");
}

#[test]
#[ignore = "needs: curl"]
fn signal_to_a_pod_is_a_cause_only_soon_after_its_start() {
    let mut members = Members::planned(1);
    let data = format!("--data-dir={}", text(&members.folder().join("bitnami/etcd")));
    members.start_one(0, &newest(), &[&data, JSON_LOG, "--enable-pprof"]);
    members.wait_for_log(0, 1, "serving client traffic");
    members.tool(["get", "k", "--wait-for-server", "100s"]).run().expect(0);
    // etcd logs a signal only once this goroutine runs. etcd 3.4 has no log line for that moment.
    let url = format!("{}/debug/pprof/goroutine?debug=1", members.client_urls[0]);
    wait_for("the signal handler", || {
        let goroutines = Program::new("curl", [&url]).run().expect(0);
        goroutines.stdout_text().contains("HandleInterrupts")
    });
    members.stop(0);
    let log = fs::read_to_string(members.log(0)).unwrap();
    let stop = log.find("received signal").unwrap();
    let (run, stop) = log.split_at(log[..stop].rfind('\n').unwrap());
    let later = stop.replace("\"ts\":\"2", "\"ts\":\"3");
    assert_only_stalls(&diagnose(["-"]).stdin(format!("{run}{later}")).run());
    // A stalled disk would be the cause.
    let lines = log.split_inclusive('\n').filter(|it| !it.contains("\"warn\""));
    only_cause(diagnose(["-"]).stdin(String::from_iter(lines)).run(), "stopped-by-signal");
}

#[test]
fn stall_of_last_night_is_mentioned_beside_nothing_found() {
    let line = |time: &str, rest: &str| {
        format!(
            r#"{{"level":"warn","ts":"2026-01-31T{time}:00Z","caller":"wal/wal.go:1","msg":{rest}}}"#
        ) + "\n"
    };
    let log =
        line("02:10", r#""slow fdatasync","took":"12s""#) + &line("08:00", r#""skipped a step""#);
    let plain = offline(["diagnose", "-"]).stdin(log.clone()).run().expect(0);
    assert!(plain.stdout_text().starts_with("nothing found\n"), "{plain}");
    let note = "slow disk syncs at 2026-01-31 02:10:00 (1 line, up to 12s)";
    assert!(plain.stderr_text().contains(note) && !plain.stdout_text().contains("sync"), "{plain}");
    let json = diagnose(["-"]).stdin(log).run().expect(0).json();
    assert_eq!(json["log_notes"][0]["last"], "2026-01-31T02:10:00Z");
}

#[test]
#[ignore = "full: incident"]
fn members_that_were_restored_apart_are_named_by_their_endpoints_and_by_their_logs() {
    // etcd 3.4 does not log the --initial-cluster of a member that has data.
    require_etcd(&[3, 5]);
    let mut members = Members::planned(2);
    let is_up = |members: &Members, place: usize| {
        offline(["get", "k", "--endpoints", &members.client_urls[place]]).run().code == 0
    };
    for place in 0..2 {
        let alone = format!("--initial-cluster=m{}={}", place + 1, members.peer_urls[place]);
        members.start_one(place, &newest(), &[&alone]);
        wait_for("a cluster of its own", || is_up(&members, place));
    }
    let logs = [0, 1].map(|place| text(&members.log(place)));
    let of_logs = || diagnose(logs.iter().map(String::as_str)).run();
    assert!(!of_logs().stdout_text().contains("separate-clusters"));
    // The usual flags list both members, but the data wins.
    for place in 0..2 {
        members.stop(place);
        members.start_one(place, &newest(), &[]);
        wait_for("the restart", || is_up(&members, place));
    }
    assert!(of_logs().expect(6).stdout_text().contains("separate-clusters"));
    assert!(of_logs().stdout_text().contains("export --endpoints STRAY-MEMBER"));
    let endpoints = members.client_urls.join(",");
    find(&["--endpoints", &endpoints], "separate-clusters");
}
