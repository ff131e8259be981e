//! `lease revoke`

use super::{SERVERS, grant, grant_with_keys};
use crate::support::{Cluster, Terminal, etcdctl, run, tool, versions, wait_for, words};

#[test]
fn revoked_lease_deletes_its_keys() {
    SERVERS.each(|server| {
        let lease = grant_with_keys(server, "life/", 2);
        let left = run(server, &format!("lease timetolive {lease} --keys -o json")).json();
        assert_eq!(left["id"], *lease);
        assert_eq!(left["granted_ttl"], 1000);
        assert!((990..=1000).contains(&left["ttl"].as_i64().unwrap()));
        assert_eq!(left["keys"].as_array().unwrap().len(), 2);
        let listed = run(server, "lease list -o json").json();
        let leases = listed["leases"].as_array().unwrap();
        let found = leases.iter().find(|row| row["id"] == *lease).unwrap();
        assert_eq!(found["keys"], 2);
        assert_eq!(found["granted_ttl"], 1000);
        let revoked = run(server, &format!("lease revoke {lease}")).expect(0);
        assert_eq!(revoked.stdout_text(), format!("lease {lease} revoked\n"));
        run(server, "get life/0 --exit-code").expect(4);
        for line in ["timetolive", "revoke", "keep-alive", "keep-alive --once"] {
            run(server, &format!("lease {line} {lease}")).expect(4);
        }
    });
}

#[test]
fn lease_revoke_needs_write_permission_for_its_keys() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &["--auth"]);
        for line in [
            "user add guest:guest",
            "role add open",
            "role grant-permission open readwrite open",
            "user grant-role guest open",
        ] {
            etcdctl(&version, &server, words(line)).run().expect(0);
        }
        let as_guest = |line: &str| {
            let program = tool(&server, words(line)).env("ETCDTOOL_USER", "guest:guest");
            let program = program.without_env("ETCDTOOL_PASSWORD");
            program.without_env("ETCDCTL_PASSWORD").run()
        };
        let lease = grant(&server, "1000");
        run(&server, &format!("put open v --lease {lease}")).expect(0);
        as_guest("lease list").expect(0);
        run(&server, &format!("put closed v --lease {lease}")).expect(0);
        let revoked = as_guest(&format!("lease revoke {lease}")).expect(7);
        let stderr = revoked.stderr_text();
        assert!(stderr.contains("permission denied"), "{revoked}");
        if version.at_least(&[3, 6]) {
            as_guest(&format!("lease timetolive {lease} --keys")).expect(7);
            as_guest("lease list").expect(7);
        }
    }
}

#[test]
fn lease_revoke_asks_for_confirmation_if_there_are_keys() {
    let server = SERVERS.newest();
    let lease = grant_with_keys(server, "asked/", 12);
    let line = format!("lease revoke {lease}");
    let mut terminal = Terminal::start(tool(server, words(&line)));
    terminal.wait_for("and 2 more");
    terminal.wait_for("and delete 12 keys? [y/N] ");
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
    let dry = run(server, &format!("{line} --dry-run")).expect(0);
    assert!(dry.stderr_text().contains("12 keys deleted"), "{dry}");
    run(server, "get asked/0 --exit-code").expect(0);
    let mut terminal = Terminal::start(tool(server, words(&line)));
    terminal.wait_for("[y/N] ");
    terminal.type_line("y");
    assert_eq!(terminal.end().1, 0);
    wait_for("the end of the keys", || {
        run(server, "get asked/0 --exit-code").code == 4
    });
    let other = grant_with_keys(server, "unasked/", 3);
    run(server, &format!("lease revoke {other} --yes")).expect(0);
    run(server, "lease revoke 1234 --dry-run").expect(4);
}
