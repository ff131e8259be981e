//! From a key to its lease, and from a lease to its keys.

use super::{SERVERS, grant, grant_with_keys};
use crate::support::{Terminal, put, run, stdout_of, tool, words};

#[test]
fn timetolive_takes_a_key_unless_it_is_a_lease_id() {
    SERVERS.each(|server| {
        let lease = grant(server, "1000");
        for key in ["expiring/ü", "db"] {
            run(server, &format!("put {key} v --lease {lease}")).expect(0);
        }
        let left = run(server, "lease timetolive expiring/ü -o json").expect(0).json();
        assert_eq!(left["id"], lease);
        assert_eq!(left["granted_ttl"], 1000);
        put(server, "lasting", "v");
        for (word, reason) in [
            ("lasting", "it does not expire".to_owned()),
            ("missing", "nor an existing key".to_owned()),
            ("db", format!("lease timetolive {lease}`")),
        ] {
            let failed = run(server, &format!("lease timetolive {word}")).expect(4);
            assert!(failed.stderr_text().contains(&reason), "{failed}");
        }
    });
}

#[test]
fn lease_list_names_all_keys_in_a_pipe_and_a_few_on_a_terminal() {
    let server = SERVERS.newest();
    grant_with_keys(server, "named/", 5);
    let (shown, _) = Terminal::start(tool(server, words("lease list")).with_columns(80)).end();
    assert!(shown.contains("named/2") && shown.contains("… and 2 more"), "{shown}");
    assert!(stdout_of(server, "lease list -o table").contains("named/4"));
}
