//! A proxy that cuts a response in the middle of a message, or that reloads.

use super::SERVERS;
use crate::support::{Cluster, Program, Relay, Running, lines, put, tool, words};

fn through(relay: &Relay, server: &Cluster, line: &str) -> Program {
    tool(server, words(line).chain(["--endpoints", &relay.url()]))
}

#[test]
fn read_continues_after_two_cuts_and_ends_at_the_third() {
    let server = SERVERS.newest();
    let revision = put(server, "cut/1", "to-be-cut");
    let watch = format!("watch cut/1 --rev {revision}");

    for line in [&watch, "get cut/1", "export --prefix cut/", "elect cut --leader", "elect cut -l"]
    {
        let relay = Relay::new(&server.endpoints[0]);
        relay.cut("to-be-cut", 2);
        let mut running = Running::start(through(&relay, server, line));
        while !running.line().contains("to-be-cut") {}
        assert_eq!(relay.cuts_left(), 0, "{line}");
        drop(running);

        relay.cut("to-be-cut", 100);
        let ended = through(&relay, server, line).run().expect(1);
        assert!(ended.stderr_text().contains("in the middle of a message, 3 times"), "{ended}");
    }
}

#[test]
fn cuts_between_events_do_not_end_a_watch() {
    let server = SERVERS.newest();
    let relay = Relay::new(&server.endpoints[0]);
    let revision = put(server, "progress", "first");
    let mut watch =
        Running::start(through(&relay, server, &format!("watch progress --rev {revision}")));
    assert_eq!(lines(&mut watch, 3)[2], "first");

    for value in ["value-1", "value-2", "value-3"] {
        relay.cut(value, 2);
        put(server, "progress", value);
        assert_eq!(lines(&mut watch, 3), ["PUT", "progress", value]);
    }
}

#[test]
fn write_whose_response_is_cut_has_an_unknown_outcome() {
    let server = SERVERS.newest();
    put(server, "cut-write", "previous");
    let relay = Relay::new(&server.endpoints[0]);
    relay.cut("previous", 1);

    through(&relay, server, "put cut-write new --prev-kv").run().expect(8);
    let written = tool(server, words("get cut-write -o json")).run().expect(0).json();
    assert_eq!(written["kvs"][0]["version"], 2);
}

#[test]
#[ignore = "slow, plain: waits for a timeout"]
fn watch_with_a_timeout_succeeds_after_a_graceful_goaway() {
    let server = SERVERS.newest();
    let relay = Relay::new(&server.endpoints[0]);
    let line = format!("watch reload --timeout 4s --rev {}", put(server, "reload", "before"));
    let mut watch = Running::start(through(&relay, server, &line));
    assert_eq!(lines(&mut watch, 3)[2], "before");

    relay.go_away();
    put(server, "reload", "after");
    let (code, stdout, stderr) = watch.end();
    assert_eq!((code, stdout.as_str()), (0, "PUT\nreload\nafter\n"), "{stderr}");
}
