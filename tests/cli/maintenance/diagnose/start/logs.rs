//! The forms in which people have logs. The lines come from real members and are stored in
//! `fuzz/corpus/diagnosed_log`.

use std::fs;
use std::io::Write;
use std::path::Path;

use serde_json::json;

use super::{assert_no_cause, diagnose, only_cause, text};
use crate::support::{Finished, Running, compressed, file, offline, peak_memory, stderr_of};

fn recorded(name: &str) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fuzz/corpus/diagnosed_log");
    fs::read_to_string(folder.join(name)).unwrap()
}

fn of_log(log: impl Into<Vec<u8>>) -> Finished {
    diagnose(["--log", "-"]).stdin(log).run()
}

#[test]
fn prefixes_of_collectors_are_skipped() {
    let forms: [fn(&str) -> String; 9] = [
        |line| format!("{line}\r\n"),
        |line| format!("Jan 31 12:00:00 host etcd[812]: {line}\n"),
        |line| format!("[pod/etcd-m3/etcd] 2027-01-31T12:00:00.123456789Z {line}\n"),
        |line| format!("2027-01-31T12:00:00.123456789Z stderr F {line}\n"),
        |line| format!("etcd-1  | {line}\n"),
        |line| {
            let own = format!("time=\"now\" level=info msg={}", json!(line));
            format!("Jan 31 12:00:00 host k0s[812]: {own} component=etcd stream=stderr\n")
        },
        |line| format!("{}\n", json!({"log": format!("{line}\n"), "stream": "stderr"})),
        |line| format!("{}\n", json!({"_PID": "812", "MESSAGE": line})),
        |line| format!("time=\"now\" level=info msg=\"Waiting for API server\"\n{line}\n"),
    ];
    for (name, cause) in [
        ("3.4-db-corrupt", "db-corrupt"),
        ("3.7-wal-corrupt", "wal-corrupt"),
        ("3.4-large-reads", "large-ranges"),
    ] {
        for form in forms {
            let log: String = recorded(name).lines().map(form).collect();
            assert!(only_cause(of_log(log), cause)["member"].is_string());
        }
    }
}

#[test]
fn etcd_3_4_writes_no_levels_to_the_journal() {
    let log = "Jan 31 12:00:00 host etcd[812]: etcd Version: 3.4.23\n\
               Jan 31 12:00:00 host etcd[812]: name = m3\n\
               Jan 31 12:00:00 host etcd[812]: member a0153cc00de95ea0 has already been bootstrapped\n";
    let finished = of_log(log);
    assert!(finished.stdout_text().contains("add --data-dir"), "{finished}");
    assert_eq!(only_cause(finished, "data-wiped")["member"], "m3");
}

#[test]
fn logs_can_be_compressed_or_utf_16_or_cut_off() {
    let log = recorded("3.7-wal-corrupt");
    for (_, bytes) in compressed("etcd.log", log.as_bytes()) {
        only_cause(of_log(bytes), "wal-corrupt");
    }
    let wide = format!("\u{feff}{log}");
    only_cause(
        of_log(Vec::from_iter(wide.encode_utf16().flat_map(u16::to_le_bytes))),
        "wal-corrupt",
    );
    only_cause(of_log(&log[40..log.rfind("computed").unwrap()]), "wal-corrupt");

    // Neither shows how the last start has ended.
    let [(_, gzip), ..] = compressed("etcd.log", recorded("3.7-healthy").as_bytes());
    for cut in [&gzip[..gzip.len() - 12], &log.as_bytes()[..log.find("bootstrap failed").unwrap()]]
    {
        assert_eq!(of_log(cut).expect(6).json()["result"], "unknown");
    }
}

#[test]
fn other_programs_and_keys_are_no_cause() {
    let others = r#"time="now" level=fatal msg="listen tcp :6443: bind: address already in use"
E0131 12:00:00.000000 812 kubelet.go:1 "Failed" err="write /var/log: no space left on device"
flag provided but not defined: -other
panic: open /etc/other: permission denied
{"level":"fatal","logger":"etcd-client","caller":"v3/retry.go:1","msg":"retrying","error":"walpb: crc mismatch"}
{"level":"warn","caller":"txn/util.go:93","msg":"apply request took too long","request":"key:\"has been permanently removed\""}
2000-01-01 00:00:00.000000 W | etcdserver: request "put:<key:\"has been permanently removed\" >" with result "size:4" took too long (1s) to execute
"#;
    for name in ["3.4-healthy", "3.7-healthy"] {
        let log = recorded(name);
        let (running, _) = log.split_once("signal").unwrap();
        assert_no_cause(&of_log(format!("{running}\n{others}")).expect(0));
    }
    for log in ["", "no log\n"] {
        assert_eq!(of_log(log).expect(6).json()["result"], "unknown");
    }
}

#[test]
fn the_later_log_of_a_member_counts() {
    let failed = recorded("3.7-wal-corrupt");
    let healthy = recorded("3.7-healthy").replace("\"ts\":\"2", "\"ts\":\"3");
    let [failed_file, healthy_file] = [("failed.log", &failed), ("healthy.log", &healthy)]
        .map(|(name, log)| text(&file(name, log)));
    diagnose(["--log", &healthy_file, "--log", &failed_file]).run().expect(0);
    // With `--log-level warn`, no line marks the start.
    let all = failed + &healthy;
    let warnings = all.split_inclusive('\n').filter(|line| !line.contains("\"level\":\"info\""));
    of_log(warnings.collect::<String>()).expect(0);
}

#[test]
fn text_of_a_log_is_escaped() {
    let log = r#"{"level":"fatal","caller":"a.go:1","msg":"odd","error":"\u001b[2J\u202e"}"#;
    let finished = offline(["diagnose", "--log", "-", "-o", "plain"]).stdin(log).run().expect(6);
    assert!(finished.stdout_text().contains(r"odd: \x1b[2J\u202e"), "{finished}");
}

#[test]
fn memory_does_not_grow_with_the_log() {
    let (running, mut stdin) = Running::start_with_stdin(diagnose(["--log", "-"]));
    let mut peak_after = |megabytes| {
        // One line without an end.
        (0..megabytes).for_each(|_| stdin.write_all(&vec![b'x'; 1 << 20]).unwrap());
        peak_memory(running.pid() as u32)
    };
    let (early, late) = (peak_after(1), peak_after(40));
    assert!(late < early + (8 << 20), "{early} {late}");
    write!(stdin, "\n{}", recorded("3.7-wal-corrupt")).unwrap();
    drop(stdin);
    assert!(running.end().1.contains("wal-corrupt"));
}

#[test]
fn wrong_paths_are_refused() {
    let (folder, manifest) =
        (env!("CARGO_MANIFEST_DIR"), concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml"));
    for (sources, error) in [
        (&["--log", "no-such-path"][..], "cannot read no-such-path"),
        (&["--log", folder][..], "is a directory"),
        (&["--log", "-", "-"][..], "only one"),
        (&["--data-dir", "no-such-path"][..], "cannot open the directory"),
        (&["--data-dir", manifest][..], "not a directory"),
    ] {
        let stderr = stderr_of(diagnose(sources.iter().copied()), 2);
        assert!(stderr.contains(error), "{stderr}");
    }
    let other = diagnose(["--data-dir", folder]).run().expect(6);
    assert_eq!(other.json()["result"], "unknown");
}

/// The lines of a member that runs, with the prefix of the journal.
fn journal(name: &str) -> String {
    let log = recorded(name);
    let lines = log.lines().take_while(|line| !line.contains("signal"));
    let lines = lines.map(|line| format!("Jan 31 12:00:00 host etcd[812]: {line}\n"));
    lines.collect()
}

#[test]
fn crash_belongs_to_the_program_in_its_prefix() {
    let crash = include_str!("../../../../incidents/db-crash.log");
    let crash = &crash[crash.find("fatal error").unwrap()..];
    let panic = recorded("3.4-db-corrupt");
    for crash in [crash, &panic[panic.find("panic: ").unwrap()..]] {
        let of = |program: &str| {
            let lines = crash.lines();
            let lines = lines.map(|line| format!("Jan 31 12:00:01 host {program}[9]: {line}\n"));
            of_log(journal("3.7-healthy") + &String::from_iter(lines))
        };
        assert_no_cause(&of("containerd").expect(0));
        only_cause(of("etcd"), "db-corrupt");
        only_cause(of("k3s"), "db-corrupt");
        only_cause(of_log(crash), "db-corrupt");
    }
}

#[test]
fn fatal_line_of_k3s_counts_if_it_is_about_etcd() {
    let log = recorded("3.7-wal-corrupt");
    let error = &log[log.find("walpb: ").unwrap()..];
    let error = error.split('"').next().unwrap();
    let line = |text: &str| format!("Jan 31 12:00:00 host k3s[9]: level=fatal msg=\"{text}\"\n");
    only_cause(of_log(line(error)), "wal-corrupt");
    assert_no_cause(&of_log(line("no token")));
}

#[test]
fn age_is_relative_to_the_end_of_the_log() {
    let line = |day, text| format!("Jan {day} 12:00:00 host etcd[812]: {text}\n");
    let sync = line("01", "sync duration of 1.2s, expected less than 1s");
    only_cause(of_log(sync.clone()), "disk-stalled");
    of_log(sync + &line("01", "store.index: compact 2").replace("12:00", "14:00")).expect(0);

    let old = of_log(recorded("3.7-slow").replace("\"ts\":\"2026", "\"ts\":\"2016"));
    assert_eq!(old.json()["causes"][0]["cause"], "large-ranges");
    assert!(old.stdout_text().contains("ended on 2016-"), "{old}");
}

#[test]
fn failed_start_counts_until_the_next_one_has_a_result() {
    let failed = recorded("3.7-wal-corrupt");
    let next = failed.lines().find(|it| it.contains("Running: ")).unwrap();
    let finished = of_log(format!("{failed}{next}"));
    assert!(finished.stdout_text().contains("from the previous start"), "{finished}");
    only_cause(finished, "wal-corrupt");
}

#[test]
fn messages_without_a_rule_are_quoted() {
    let with = |level: &str, count| {
        let line = format!(r#"{{"level":"{level}","caller":"embed/a.go:1","msg":"odd event"}}"#);
        of_log(journal("3.7-healthy") + &format!("{line}\n").repeat(count))
    };
    let error = with("error", 1).expect(6);
    assert_eq!(error.json()["result"], "unknown");
    for (finished, count) in
        [(error, "1 unrecognized error"), (with("warn", 4).expect(0), "4 unrecognized warnings")]
    {
        let subject = finished.json()["not_checked"][0]["subject"].to_string();
        assert!(subject.contains(count) && subject.contains("odd event"), "{finished}");
    }
    assert!(!with("warn", 1).expect(0).stdout_text().contains("odd"));
}

#[test]
fn timeouts_are_unknown_and_short_delays_are_no_cause() {
    let lines = |text: &str| format!("Jan 31 12:00:00 host etcd[812]: {text}\n").repeat(3);
    let timeouts = lines("timed out waiting for read index response");
    let finished = of_log(timeouts.clone()).expect(6);
    assert_eq!(finished.json()["result"], "unknown");
    assert!(finished.stdout_text().contains("3 timeouts"), "{finished}");
    of_log(timeouts + &lines("raft.node: a elected leader b at term 3")).expect(0);

    let late = |by| {
        of_log(lines(&format!(
            "failed to send out heartbeat on time (exceeded the 100ms timeout for {by})"
        )))
    };
    assert!(late("20ms").expect(0).stdout_text().contains("3 short delays"));
    let evidence = only_cause(late("700ms"), "disk-slow")["evidence"].to_string();
    assert!(evidence.contains("700ms"), "{evidence}");
}

#[test]
fn package_identifies_a_line_without_a_level() {
    let text = "etcdmain: member a0153cc00de95ea0 has already been bootstrapped";
    let log = format!("Jan 31 12:00:00 host podman[812]: 2027/01/31 12:00:00 {text}\n");
    only_cause(of_log(log), "data-wiped");
}

#[test]
fn lines_that_a_pager_has_cut_are_never_nothing_found() {
    let cut = |name, width| {
        let log = journal(name);
        let lines = log.lines().map(|line| match line.get(..width) {
            Some(start) => format!("{start}>\n"),
            None => format!("{line}\n"),
        });
        let finished = of_log(String::from_iter(lines)).expect(6);
        assert!(finished.stdout_text().contains("--no-pager"), "{finished}");
        finished
    };
    for width in [80, 120] {
        only_cause(cut("3.7-wal-corrupt", width), "fatal-error");
    }
    assert_eq!(cut("3.7-healthy", 80).json()["result"], "unknown");
}

#[test]
fn fatal_line_at_the_end_is_never_nothing_found() {
    let stopped = recorded("3.7-healthy");
    let running = &stopped[..stopped.find("signal").unwrap()];
    let fatal = r#"{"level":"fatal","caller":"embed/a.go:1","msg":"odd event"}"#;
    for log in [format!("{stopped}\n{fatal}\n"), format!("{running}\npanic: odd event\n")] {
        let finished = of_log(log).expect(6);
        assert!(finished.stdout_text().contains("odd event"), "{finished}");
    }
}

#[test]
fn crash_has_the_time_of_the_line_before_it() {
    let start =
        timed(&[(1, "I | etcdmain: etcd Version: 3.4.23"), (9, "I | mvcc: restore compact to 7")]);
    let crash = "panic: runtime error: index out of range\n\ngoroutine 1 [running]:\n\
        go.etcd.io/bbolt.(*Bucket).pageNode(0x1)\n";
    only_cause(of_log(start + crash), "db-corrupt");
}

#[test]
fn unit_that_cannot_run_etcd_is_named_until_the_next_start() {
    let failure = "Jan 31 12:00:00 host systemd[1]: etcd.service: Main process exited, code=exited, status=203/EXEC\n";
    let healthy = journal("3.7-healthy");
    for log in [failure.to_owned(), format!("{healthy}{failure}")] {
        only_cause(of_log(log), "unit-failed");
    }
    of_log(format!("{failure}{healthy}")).expect(0);
}

/// Lines of etcd 3.4, each with its second.
fn timed(lines: &[(u8, &str)]) -> String {
    let line =
        |(second, text): &(u8, &str)| format!("2027-01-31 12:00:{second:02}.000000 {text}\n");
    lines.iter().map(line).collect()
}

#[test]
fn requests_that_wait_for_a_defragmentation_are_no_slow_disk() {
    let slow = r#"W | etcdserver: read-only range request "key:\"k\" " with result "size:4" took too long (2s) to execute"#;
    let defragmentation = timed(&[
        (1, "N | etcdserver/api/v3rpc: starting to defragment the storage backend..."),
        (3, "N | etcdserver/api/v3rpc: finished defragmenting the storage backend"),
    ]);
    for (second, cause) in [(4, "defragmentation"), (30, "disk-slow")] {
        let log = defragmentation.clone() + &timed(&[(second, slow); 5]);
        only_cause(of_log(log), cause);
    }
}

#[test]
fn replacement_ends_the_question_about_an_empty_start() {
    let run = |second, verb: &str, id: &str| {
        let identity = format!("I | etcdserver: {verb} member {id} in cluster cccccccccccc");
        timed(&[
            (second, "I | etcdmain: etcd Version: 3.4.23"),
            (second, identity.as_str()),
            (second, "I | embed: ready to serve client requests"),
        ])
    };
    let lost = run(1, "restarting", "aaaaaaaaaaaa") + &run(10, "starting", "aaaaaaaaaaaa");
    only_cause(of_log(lost.clone()), "empty-start");
    let folder = tempfile::tempdir().unwrap();
    let previous = folder.path().join("previous.log");
    std::fs::write(&previous, run(1, "restarting", "aaaaaaaaaaaa")).unwrap();
    let in_two_files = diagnose(["--log", "-", "--log", previous.to_str().unwrap()]);
    only_cause(in_two_files.stdin(run(10, "starting", "aaaaaaaaaaaa")).run(), "empty-start");
    let after_previous = |log: String| {
        diagnose(["--log", "-", "--log", previous.to_str().unwrap()]).stdin(log).run()
    };
    let new = run(10, "starting", "aaaaaaaaaaaa");
    let restarted = new.clone() + &run(20, "restarting", "aaaaaaaaaaaa");
    assert_ne!(after_previous(restarted).code, 0);
    // An earlier copy of the same log shows no earlier data.
    std::fs::write(&previous, &new).unwrap();
    after_previous(new + &timed(&[(15, "I | mvcc: store.index: compact 5")])).expect(0);
    of_log(lost + &run(30, "starting", "bbbbbbbbbbbb")).expect(0);
}

#[test]
fn removal_ends_with_the_next_start_in_a_log_of_warnings() {
    let removal =
        timed(&[(1, "E | etcdserver: the member has been permanently removed from the cluster")]);
    let start = timed(&[(5, "W | auth: simple token is not cryptographically signed")]);
    only_cause(of_log(format!("{start}{removal}")), "member-removed");
    of_log(removal + &start).expect(0);
}

#[test]
fn excerpts_without_a_start_show_their_symptoms() {
    for (line, cause) in [
        (
            "W | rafthttp: health check for peer a0153cc00de95ea0 could not connect: dial tcp 10.0.0.2:2380: socket: too many open files",
            "too-many-files",
        ),
        ("C | mvcc: cannot open database at db (open db: no locks available)", "disk-error"),
        (
            "E | embed: creating peer listener failed: listen tcp 10.0.0.1:2380: bind: cannot assign requested address",
            "listen-address-missing",
        ),
        (
            "C | etcdserver: detected disallowed v2 WAL for stage --v2-deprecation=write-only",
            "v2-data",
        ),
        (
            "E | discovery: cluster status check: error connecting to https://discovery.example, retrying in 2s",
            "discovery-failed",
        ),
        ("E | etcdserver: publish error: etcdserver: request timed out", "no-quorum"),
        (
            "W | rafthttp: dropped internal raft message to a0153cc00de95ea0 since streamMsg's sending buffer is full (bad/overloaded network)",
            "peer-delay",
        ),
    ] {
        only_cause(of_log(timed(&[(1, line); 5])), cause);
    }
    for (line, cause) in [
        (
            "ERROR ==> Headless service domain does not have an IP per initial member in the cluster",
            "name-not-resolved",
        ),
        ("WARN  ==> Cluster not responding!", "join-unanswered"),
        (
            "WARN  ==> Cluster not healthy, not adding self to cluster for now, keeping trying...",
            "join-unanswered",
        ),
    ] {
        only_cause(of_log(format!("etcd 12:00:00.00 {line}\n")), cause);
    }
}
