//! Logs whose first or loudest message is easy to misjudge.

use etcdtool_client::base::time;

use super::{diagnose, only_cause, text};
use crate::support::{Finished, Members, newest};

/// `count` lines of etcd, `pause` seconds apart. `rest` has the message and any further fields.
fn lines(count: i64, pause: i64, level: &str, rest: &str) -> String {
    let mut log = String::new();
    for number in 0..count {
        let time = time::date_and_time(1_769_817_600 + number * pause);
        log += &format!(
            r#"{{"level":"{level}","ts":"{time}","caller":"etcdserver/a.go:1","msg":{rest}}}"#
        );
        log.push('\n');
    }
    log
}

fn of_log(log: impl Into<Vec<u8>>) -> Finished {
    diagnose(["-"]).stdin(log).run()
}

#[test]
fn full_disk_comes_before_the_transfers_that_fail_on_it() {
    let failure = r#""failed to save incoming database snapshot","error":"write tmp1: no space left on device""#;
    let found = of_log(lines(5, 60, "warn", failure)).expect(6).json();
    assert_eq!(found["causes"][0]["cause"], "disk-full");
    assert_eq!(found["causes"][1]["cause"], "snapshot-transfer-fails");
}

#[test]
fn cut_last_record_gets_a_newer_etcd_before_a_backup() {
    let start = lines(1, 0, "info", r#""starting an etcd server","name":"m1""#);
    let fatal = |error: &str| {
        let rest = format!(r#""discovery failed","error":"{error}""#);
        start.clone() + &lines(1, 0, "fatal", &rest)
    };
    let first_step = |finished| only_cause(finished, "wal-corrupt")["remedy"]["now"][0].to_string();
    let cut = fatal("wal: max entry size limit exceeded, recBytes: 640, fileSize(64000000)");
    assert!(first_step(of_log(cut.clone())).contains("3.5.7"));
    assert!(!first_step(of_log(fatal("walpb: crc mismatch"))).contains("3.5.7"));

    // Files in which the check finds no damage do not contradict that message.
    let mut members = Members::start(&newest(), 1, &[]);
    members.stop(0);
    let data_dir = text(&members.folder().join("m1"));
    let with_files = diagnose(["-", &data_dir]).stdin(cut).run();
    assert!(first_step(with_files).contains("3.5.7"));
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn log_that_is_full_of_refused_tokens_or_slow_requests_is_unknown() {
    for (message, name) in [
        (r#""invalid auth token","token":"hidden.7""#, "rejected auth"),
        (r#""invalid auth token: hidden.7""#, "rejected auth"),
        (r#""failed to parse a JWT token","token":"hidden""#, "rejected auth"),
        (
            r#""apply request took too long","took":"2s","request":"key:\"hidden\"","error":"context canceled""#,
            "slow requests",
        ),
        (r#""request stats","time spent":"2s""#, "slow requests"),
    ] {
        for count in [30, 300] {
            let found = of_log(lines(count, 2, "warn", message)).expect(6);
            assert!(
                found.json()["result"] == "unknown"
                    && found.stdout_text().contains(name)
                    && !found.to_string().contains("hidden"),
                "{found}"
            );
        }
        // A few lines, and occasional ones, also occur in a healthy cluster.
        of_log(lines(10, 2, "warn", message)).expect(0);
        of_log(lines(300, 60, "warn", message)).expect(0);
        // A pause does not hide the flood before it.
        let late = lines(2, 500, "warn", message);
        let late = late.lines().last().unwrap();
        of_log(format!("{}{late}\n", lines(200, 2, "warn", message))).expect(6);
    }
}

#[test]
fn error_of_a_start_script_is_quoted_without_secrets() {
    let setup = "etcd 10:00:10.40 INFO  ==> Updating member in existing cluster";
    for (error, quoted) in [
        (
            r#"Error: bad member ID arg (strconv.ParseUint: parsing "": invalid syntax), expecting ID in Hex"#,
            "bad member ID arg",
        ),
        ("/run.sh: line 7: etcd: command not found", "not found"),
        ("/run.sh: 4: exec: etcd: not found", "not found"),
        ("/run.sh: line 9: Killed etcdctl -u root:hidden", "Killed"),
        ("ERROR ==> ETCD_ROOT_PASSWORD=hidden is short", "ETCD_ROOT"),
        ("Error: dial http://root:hidden@m1 failed", "m1 failed"),
    ] {
        for prefix in ["", "etcd-1  | "] {
            let found = of_log(format!("{prefix}{setup}\n{prefix}{error}\n")).expect(6);
            let gaps = found.json()["not_checked"].to_string();
            assert!(gaps.contains(quoted), "{found}");
            assert!(!gaps.replace("(hidden)", "").contains("hidden"), "{found}");
        }
    }
    let running = lines(1, 0, "info", r#""ready to serve client requests""#);
    of_log(format!("Error: not yet\n{running}")).expect(0);
}
