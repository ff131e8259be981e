//! `lease grant`

use super::SERVERS;
use crate::support::{Cluster, USUAL_ELECTIONS, run};

#[test]
fn lease_grant_uses_the_given_id() {
    SERVERS.each(|server| {
        let line = "lease grant 60 --id 7a57e";
        let granted = run(server, line).expect(0);
        let expected = "lease 000000000007a57e granted with TTL(60s)\n";
        assert_eq!(granted.stdout_text(), expected);
        let again = run(server, line).expect(1);
        assert!(again.stderr_text().contains("already exists"), "{again}");
        run(server, "lease revoke 000000000007a57e").expect(0);
    });
}

#[test]
fn lease_ttl_is_seconds_or_a_duration() {
    let server = SERVERS.newest();
    for (ttl, seconds) in [("60", 60), ("1m30s", 90), ("4500ms", 5)] {
        let granted = run(server, &format!("lease grant {ttl} -o json")).expect(0);
        assert_eq!(granted.json()["ttl"], seconds, "{ttl}");
    }
    // The minimum follows from the election timeout.
    let usual = Cluster::start(&server.version, 1, &[USUAL_ELECTIONS]);
    let least = run(&usual, "lease grant 1").expect(0);
    assert!(least.stdout_text().ends_with("granted with TTL(2s)\n"));
    assert_eq!(least.stderr_text(), "the cluster set the TTL to its minimum of 2s\n");
    for ttl in ["0", "0s", "x", "5x", "''", "-5", "99999999999999999999"] {
        run(server, &format!("lease grant -- {ttl}")).expect(2);
    }
    let far = run(server, "lease grant 99999999999").expect(1);
    assert!(far.stderr_text().contains("too large lease TTL"), "{far}");
}
