//! What a log shows besides the last start: earlier incidents, repeated messages, and failed
//! requests to peers.

use etcdtool_client::base::time;

use super::journals::diagnose;
use super::{STARTS, names, of_start};
use crate::causes::NoteKind;

/// A line of etcd at this minute after midnight. `rest` has the message and any further fields.
fn line(minute: i64, level: &str, rest: &str) -> String {
    let time = time::date_and_time(1_769_817_600 + minute * 60);
    format!(r#"{{"level":"{level}","ts":"{time}","caller":"etcdserver/a.go:1","msg":{rest}}}"#)
        + "\n"
}

fn repeated(count: i64, rest: &str) -> String {
    String::from_iter((0..count).map(|minute| line(minute, "warn", rest)))
}

fn start(minute: i64) -> String {
    let messages = [r#""Running: ""#, r#""ready to serve client requests""#];
    messages.map(|it| line(minute, "info", it)).concat()
}

fn notes(log: &str) -> Vec<String> {
    let diagnosis = diagnose(log);
    assert!(diagnosis.gaps.iter().all(|gap| !gap.is_essential), "{diagnosis:#?}");
    let notes = diagnosis.notes.iter();
    notes.map(|it| format!("{}: {}", it.summary, it.line)).collect()
}

#[test]
fn stall_is_mentioned_after_an_hour_and_after_a_restart() {
    let stall = repeated(4, r#""slow fdatasync","took":"12.4s""#);
    assert_eq!(notes(&stall), [""; 0]);
    let expected = "slow disk syncs from 2026-01-31 00:00:00 to 2026-01-31 00:03:00 (4 lines, up to 12.4s): slow fdatasync";
    let later_stall = line(300, "warn", r#""slow fdatasync","took":"1.1s""#);
    for later in [line(200, "info", r#""compact""#), start(5), later_stall] {
        assert_eq!(notes(&(stall.clone() + &later)), [expected], "{later}");
    }
}

#[test]
fn repeated_messages_without_a_rule_are_quoted_without_secrets() {
    for (count, message, expected) in [
        (3, "something new", Some("something new")),
        (2, "something new", None),
        (19, "failed to revoke lease", None),
        (20, "failed to revoke lease", Some("failed to revoke lease")),
        (20, "invalid auth token: abc.7", Some("invalid auth token")),
    ] {
        let found = notes(&(repeated(count, &format!("\"{message}\"")) + &start(100)));
        let lines = Vec::from_iter(found.iter().filter_map(|it| Some(it.rsplit_once("): ")?.1)));
        assert_eq!(lines, Vec::from_iter(expected), "{count} {message}");
    }
}

#[test]
fn failed_request_of_a_start_is_quoted_with_and_without_a_cause() {
    let request = r#""failed to get cluster response","error":"dial tcp: no route to host""#;
    let begun = line(0, "info", r#""Running: ""#) + &line(0, "warn", request);
    let fatal = r#""discovery failed","error":"cannot fetch cluster info from peer urls""#;
    let ready = line(0, "info", r#""ready to serve client requests""#);
    for (end, count) in [(line(0, "fatal", fatal), 1), (String::new(), 1), (ready, 0)] {
        let notes = diagnose(&(begun.clone() + &end)).notes.into_iter();
        let notes =
            notes.filter(|it| it.kind == NoteKind::FailedRequest && it.line.ends_with("to host"));
        assert_eq!(notes.count(), count, "{end}");
    }
}

#[test]
fn transfers_that_keep_failing_are_a_cause_until_one_succeeds() {
    let of_34 = |text: &str| format!("2026-01-31 00:00:00.000000 W | rafthttp: {text}\n");
    let of_35 = |text: &str| line(0, "warn", &format!(r#""{text}","remote-peer-id":"c3""#));
    let to_writer = of_35("sent database snapshot to writer");
    for (failure, success, expected) in [
        (
            to_writer + &of_35("failed to send database snapshot"),
            of_35("sent database snapshot"),
            "snapshot-transfer-fails c3",
        ),
        (
            of_34("database snapshot [index: 9, to: c3] failed to be sent out (EOF)"),
            of_34("database snapshot [index: 9, to: c3] sent out successfully"),
            "snapshot-transfer-fails c3",
        ),
        (
            of_35("failed to save incoming database snapshot"),
            of_35("received and saved database snapshot"),
            "snapshot-transfer-fails",
        ),
    ] {
        assert_eq!(names(&diagnose(&failure.repeat(3))), [expected]);
        for log in [failure.repeat(2), failure.repeat(3) + &success] {
            assert_eq!(names(&diagnose(&log)), [""; 0], "{log}");
        }
    }
}

#[test]
fn transfers_count_for_each_receiver_until_the_log_cannot_know_more() {
    let failure = |minute, to: &str| {
        line(
            minute,
            "warn",
            &format!(r#""failed to send database snapshot","remote-peer-id":"{to}""#),
        )
    };
    // Each transfer takes 20 minutes, and the receivers alternate.
    let slow = String::from_iter((0..6).map(|it| failure(it * 20, ["b2", "c3"][it as usize % 2])));
    let after = |rest: &str| names(&diagnose(&(slow.clone() + &line(101, "info", rest))));
    let [b2, c3] = ["snapshot-transfer-fails b2", "snapshot-transfer-fails c3"];
    assert_eq!(after(r#""compact""#), [c3, b2]);
    assert_eq!(after(r#""removed member","removed-remote-peer-id":"c3""#), [b2]);
    assert_eq!(after(r#""raft.node: a1 changed leader from a1 to b2 at term 3""#), [""; 0]);
    let single = diagnose(&failure(0, "c3")).notes;
    assert!(single[0].summary.ends_with("to c3 failed"), "{single:?}");
}

#[test]
fn worst_stall_outlasts_many_small_ones() {
    let stall = |hour: i64, took: &str| {
        line(hour * 60, "warn", &format!(r#""slow fdatasync","took":"{took}""#))
    };
    let small = String::from_iter((2..30).map(|hour| stall(hour, "1.1s")));
    let found = notes(&(stall(0, "1.1s") + &stall(1, "12s") + &small + &start(40 * 60)));
    assert!(found.len() == 5 && found[0].contains("up to 12s"), "{found:#?}");
}

#[test]
fn hourly_error_is_repeated_and_elections_of_a_start_are_usual() {
    let hourly =
        String::from_iter((0..3).map(|hour| line(hour * 60, "error", r#""something new""#)));
    assert_eq!(notes(&(hourly + &start(200))).len(), 1);
    let election = line(0, "info", r#""a1 is starting a new election at term 1""#).repeat(5);
    assert_eq!(notes(&(election.clone() + &start(1) + &start(9))), [""; 0]);
    assert_eq!(notes(&(start(0) + &election + &start(9))).len(), 1);
}

#[test]
fn recorded_starts_have_no_repeated_message_without_a_rule() {
    for (incident, ..) in STARTS {
        let notes = of_start(incident, None, None).notes;
        let is_repeated = notes.iter().any(|it| it.kind == NoteKind::RepeatedMessage);
        assert!(!is_repeated, "{incident}: {notes:#?}");
    }
}
