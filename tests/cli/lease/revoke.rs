//! `lease revoke`

use super::{SERVERS, grant, grant_with_keys};
use crate::support::{
    Cluster, Terminal, drop_in, etcdctl, free_url, grant_leases, newest, run, stdout_of, tool,
    versions, wait_for, words,
};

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
    wait_for("the end of the keys", || run(server, "get asked/0 --exit-code").code == 4);
    let other = grant_with_keys(server, "unasked/", 3);
    run(server, &format!("lease revoke {other} --yes")).expect(0);
    run(server, "lease revoke 1234 --dry-run").expect(4);
}

#[test]
fn empty_leases_are_revoked_unless_they_have_got_keys() {
    let server = Cluster::start(&newest(), 1, &[]);
    grant_leases(&server, 20, 1000);
    let (used, late) = (grant_with_keys(&server, "used/", 1), grant(&server, "1000"));
    let empty = stdout_of(&server, "lease list --empty");
    assert_eq!(empty.lines().count(), 21);
    assert!(stdout_of(&server, "lease list --empty -w simple").starts_with("found 21 "));
    run(&server, &format!("put late v --lease {late}")).expect(0);
    let revoke = |flags: &str, input: &str| {
        tool(&server, words(&format!("lease revoke - {flags}"))).stdin(input).run()
    };
    revoke("", &format!("{empty}no ID\n")).expect(2);
    revoke("--dry-run", &empty).expect(5);
    assert_eq!(stdout_of(&server, "lease list").lines().count(), 22);
    let revoked = revoke("-o json", &empty).expect(5).json();
    crate::conventions::schema::check("lease-revoke-many", &revoked);
    assert_eq!(stdout_of(&server, "lease list").lines().count(), 2);
    run(&server, "get late --exit-code").expect(0);
    revoke("", "").expect(0);
    // Only four requests are in flight, and none follows a failure.
    let unreached = revoke(&format!("--endpoints {}", free_url()), &empty).expect(3);
    let untried = unreached.stdout_text().matches("not tried").count();
    assert!(untried >= 17, "{unreached}");
    let line = format!("lease revoke {used} 1234 {late} {used} --with-keys");
    let expected =
        format!("lease {used} revoked\nlease 0000000000001234 not found\nlease {late} revoked\n");
    assert_eq!(stdout_of(&server, &line), expected);
}

#[test]
fn etcdctl_revokes_only_one_lease() {
    let server = SERVERS.newest();
    for line in ["lease revoke 1 2", "lease revoke -", "lease revoke 1 zz"] {
        let ours = drop_in(server, words(line)).run();
        let theirs = etcdctl(&server.version, server, words(line)).run();
        assert_eq!(ours.snapshot(), theirs.snapshot());
    }
}
