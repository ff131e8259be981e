//! `watch --timestamps`.

use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::{SERVERS, watch};
use crate::support::{Running, lines, put, run, tool, words};

/// Checks that `text` is a time of this test, with milliseconds.
fn assert_is_since(start: Timestamp, text: &str) {
    assert_eq!(text.len(), "2020-01-01T00:00:00.000Z".len(), "{text}");
    let time: Timestamp = text.parse().unwrap();
    assert!(start - SignedDuration::from_millis(1) <= time && time <= Timestamp::now(), "{text}");
}

#[test]
fn each_format_has_the_time_at_which_an_event_was_received() {
    let server = SERVERS.newest();
    let revision = put(server, "timed", "1");
    let start = Timestamp::now();
    let line = format!("watch timed --rev {revision} --timestamps");

    let plain = lines(&mut watch(server, &line), 3);
    let (time, change) = plain[0].split_once(' ').unwrap();
    assert_is_since(start, time);
    assert_eq!([change, &plain[1], &plain[2]], ["PUT", "timed", "1"]);

    let for_person = watch(server, &format!("{line} --force-tty")).line();
    let (time, event) = for_person.split_once(' ').unwrap();
    assert_is_since(start, time);
    assert_eq!(event, format!("rev {revision}  put     timed  1"));

    let table = lines(&mut watch(server, &format!("{line} --force-tty -o table")), 2);
    assert!(table[0].starts_with("TIME"), "{table:?}");
    assert_is_since(start, table[1].split_once(' ').unwrap().0);

    // The second line comes from the command's standard input.
    for event in lines(&mut watch(server, &format!("{line} -o jsonl -- cat")), 2) {
        let event: Value = serde_json::from_str(&event).unwrap();
        assert_is_since(start, event["time"].as_str().unwrap());
    }

    let without_flag = watch(server, &format!("watch timed --rev {revision} -o jsonl")).line();
    assert!(without_flag.ends_with(r#""time":null}"#), "{without_flag}");
    assert!(run(server, &format!("{line} -w json")).expect(2).stderr_text().contains("use -o"));
}

#[test]
fn event_that_waits_for_a_command_keeps_the_time_of_its_arrival() {
    let server = SERVERS.newest();
    let revision = put(server, "queued", "1");
    put(server, "queued", "2");

    // --timeout makes the watch print the second event only after the first event's command.
    let line = format!("watch queued --rev {revision} --timestamps --timeout 1h -o jsonl");
    let mut running = Running::start(tool(server, words(&format!("{line} -- sleep 0.05"))));
    let time = |line: String| serde_json::from_str::<Value>(&line).unwrap()["time"].clone();
    let first = time(running.line());
    assert!(first.is_string());
    assert_eq!(time(running.line()), first);
}
