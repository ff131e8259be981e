//! A member that is cut off from the others must not decide anything from its own data.

use super::members::{self, Members};
use super::network::Network;
use crate::support::{Running, newest, offline, words};

#[test]
#[ignore = "slow: faults and timeouts"]
fn conditions_and_leases_are_not_judged_on_outdated_data() {
    let network = Network::default();
    let members =
        Members::start(&newest(), members::DEFAULT, |index, url| network.proxy(index, url));
    let leader = members.leader();
    let lagging = (leader + 1) % 3;
    let at = |index: usize, line: &str| {
        offline(words(line)).env("ETCDTOOL_ENDPOINTS", &members.endpoints[index])
    };
    let owner_is = |owner: &str, flags: &str| {
        let conditions = format!("val(\"owner\") = \"{owner}\"\n\n\n\n");
        at(lagging, &format!("txn {flags}")).stdin(conditions).run()
    };
    at(lagging, "put owner first").run().expect(0);
    let partition = network.partition(lagging, members.pid(lagging));
    at(leader, "put owner second --ttl 1h").run().expect(0);

    let undecided = owner_is("first", "--command-timeout 1s");
    assert!(undecided.code == 3 && undecided.stdout.is_empty(), "{undecided}");
    assert!(!undecided.stderr_text().contains("applied"), "{undecided}");
    let listed = at(lagging, "lease list --command-timeout 1s").run().expect(0);
    assert!(listed.stderr_text().contains("may be outdated"), "{listed}");

    let (mut import, mut stdin) =
        Running::start_with_stdin(at(lagging, "import - --leases drop --command-timeout 60s"));
    std::io::Write::write_all(&mut stdin, br#"{"key":"owner","value":"third"}"#).unwrap();
    drop(stdin);
    // The import must not trust the lagging member's empty list of leases.
    import.wait_for_stderr("still reading keys");
    drop(partition);
    let (code, _, stderr) = import.end();
    assert!(code == 0 && stderr.contains("removes the lease"), "{stderr}");

    // The read that makes the conditions current is no part of the output.
    assert_eq!(owner_is("first", "").expect(5).stdout_text(), "FAILURE\n");
    let failed = owner_is("first", "-o json").expect(5).json();
    assert_eq!(failed["responses"], serde_json::json!([]));
}
