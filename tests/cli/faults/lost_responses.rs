//! Writes with a lost response: exit code 0 if a read proves the change, else 8.

use crate::support::{Action, Cluster, Finished, Proxy, Servers, put, run, tool, words};

/// Not shared with the other tests, since these compact.
static SERVERS: Servers = Servers::new();

/// Runs the command through a proxy that loses the response to its write.
fn lose_response(server: &Cluster, line: &str, stdin: &str, fate: Action) -> Finished {
    // A deletion of a range reads the revision first, and a compaction or a transaction with a put
    // checks that the server is not kine.
    let reads_first =
        line.ends_with("--prefix") || line.starts_with("compaction") || stdin.contains("put");
    let number = if reads_first { 2 } else { 1 };
    let url = Proxy::on_complete_request(&server.endpoints[0], number, fate).url();
    let program = tool(server, words(line).chain(["--endpoints", &url]));
    program.stdin(stdin).run()
}

fn assert_unknown(finished: Finished) {
    let finished = finished.expect(8);
    let error = "may or may not have been applied";
    assert!(finished.stderr_text().contains(error), "{finished}");
}

#[test]
fn lost_response_to_a_write_of_keys_exits_with_8() {
    SERVERS.each(|server| {
        for (line, stdin) in [
            ("put lost/a v", ""),
            ("put lost/b v --if-absent", ""),
            ("put lost/a v --if-mod-rev 1", ""),
            ("del lost/a", ""),
            // The request may still wait somewhere, and delete later keys.
            ("del lost/empty/ --prefix", ""),
            ("txn", "\nput lost/a v\n\n\n"),
        ] {
            for fate in [Action::LoseResponse, Action::Disconnect] {
                assert_unknown(lose_response(server, line, stdin, fate));
            }
        }
    });
}

#[test]
fn transaction_without_writes_is_repeated_like_a_read() {
    let server = SERVERS.newest();
    for stdin in ["\nget lost/read\n\n\n", "ver(\"lost/read\") = \"0\"\n\n\n\n"] {
        let finished = lose_response(server, "txn", stdin, Action::LoseResponse);
        assert!(matches!(finished.code, 0 | 3), "{finished}");
        assert!(!finished.stderr_text().contains("applied"), "{finished}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn lost_response_to_a_proven_change_exits_with_0() {
    SERVERS.each(|server| {
        let check = |line: &str| {
            assert_unknown(lose_response(server, line, "", Action::Disconnect));
            let done = lose_response(server, line, "", Action::LoseResponse).expect(0);
            let warning = "was lost, but the change was applied";
            assert!(done.stderr_text().contains(warning), "{done}");
            done.stdout_text().to_owned()
        };
        put(server, "lost/range/a", "v");
        put(server, "lost/range/b", "v");
        assert_eq!(check("del lost/range/ --prefix"), "2\n");
        let id = |granted: &str| granted.split(' ').nth(1).unwrap().to_owned();
        let lease = id(&check("lease grant 600"));
        run(server, &format!("lease timetolive {lease}")).expect(0);
        check(&format!("lease revoke {lease}"));
        run(server, &format!("lease timetolive {lease}")).expect(4);
        let revision = put(server, "lost/c", "v");
        put(server, "lost/c", "v");
        check(&format!("compaction {}", revision + 1));
        let old = run(server, &format!("get lost/c --rev {revision}")).expect(1);
        assert!(old.stderr_text().contains("compacted"), "{old}");
    });
}
