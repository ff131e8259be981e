//! Flags, ports, permissions, space and versions.

use std::net::TcpListener;

use super::{EXISTING, Incident, M3, assert_no_cause, diagnose, each, only_cause, text};
use crate::support::{
    Members, Program, installed, require_namespaces, skip, stop_listening, versions,
};

#[test]
fn only_the_last_start_counts() {
    for version in versions() {
        let mut members = Members::start(&version, 1, &[]);
        let log = text(&members.log(0));
        let cause = |cause| only_cause(diagnose(["--log", &log]).run(), cause);
        members.stop(0);

        members.start_one(0, &version, &["--no-such-flag"]);
        members.wait_for_end(0);
        let found = cause("unknown-flag");
        assert_eq!(found["member"], "m1");
        assert!(found["summary"].as_str().unwrap().contains("--no-such-flag"));

        let port = TcpListener::bind(members.client_urls[0].trim_start_matches("http://")).unwrap();
        members.start_one(0, &version, &[]);
        members.wait_for_end(0);
        assert_eq!(cause("port-in-use")["member"], "m1");
        stop_listening(port);

        members.start_one(0, &version, &["--log-outputs=stderr", "--heartbeat-interval=900"]);
        members.wait_for_end(0);
        cause("wrong-flags");

        members.start_one(0, &version, &[]);
        members.tool(["get", "k", "--wait-for-server", "100s"]).run().expect(0);
        super::assert_only_stalls(&diagnose(["--log", &log]).run());
    }
}

#[test]
fn a_log_in_a_directory_of_its_own_is_not_missing() {
    let mut members = Members::planned(1);
    let [data, wal] = ["m1", "wal"].map(|name| text(&members.folder().join(name)));
    members.start_one(0, &crate::support::newest(), &["--wal-dir", &wal]);
    members.tool(["put", "k", "v", "--wait-for-server", "100s"]).run().expect(0);
    members.stop(0);
    let without = diagnose(["--data-dir", &data]).run().expect(6);
    assert_no_cause(&without);
    assert!(without.stdout_text().contains("add --wal-dir"), "{without}");
    diagnose(["--data-dir", &data, "--wal-dir", &wal]).run().expect(0);
}

#[test]
#[ignore = "full: incident"]
fn unknown_flag_and_port_in_use() {
    each(|it| {
        it.fail(&["--no-such-flag"]);
        it.record("unknown-flag");
        it.carry_out(&it.all_show("unknown-flag"));
        it.members.stop(M3);
        let port =
            TcpListener::bind(it.members.peer_urls[M3].trim_start_matches("http://")).unwrap();
        it.fail(&[]);
        it.record("port-in-use");
        it.all_show("port-in-use");
        stop_listening(port);
        it.start_one(M3, &[]);
        it.assert_recovered();
    });
}

#[test]
#[ignore = "full: incident"]
fn join_wrong_list() {
    each(|it| {
        let urls = it.members.peer_urls.clone();
        it.repeat("etcdtool member remove m3 --yes");
        it.repeat(&format!("etcdtool member add m3 --yes --peer-urls {}", urls[M3]));
        // m3 gets the member list from m1, so m1 must have applied the addition.
        it.repeat(&format!("etcdtool get k --endpoints {}", it.members.client_urls[0]));
        it.run("rm -r m3");
        it.fail(&[EXISTING, &format!("--initial-cluster=m1={},m3={}", urls[0], urls[M3])]);
        it.record("join-wrong-list");
        it.all_show("join-wrong-list");
        it.carry_out(&it.log_shows("join-wrong-list"));
    });
}

#[test]
#[ignore = "full: incident"]
fn data_of_newer_version() {
    for minor in [4, 5, 6] {
        let mut it = Incident::start(Members::planned(3), &installed(&[3, minor + 1]), &[]);
        it.write(super::KEYS);
        it.members.stop(M3);
        let newer = std::mem::replace(&mut it.version, installed(&[3, minor]));
        it.fail(&[]);
        it.record("data-of-newer-version");
        it.version = newer;
        it.log_shows("data-of-newer-version");
        it.carry_out(&it.all_show("data-of-newer-version"));
    }
}

/// Whether this machine can run a program through these words.
fn can_run(words: &[&str], command: &[&str]) -> bool {
    let all = ["-c", "exec \"$@\"", "sh"].iter().chain(words).chain(command);
    Program::new("sh", all).run().code == 0
}

#[test]
#[ignore = "full: incident"]
fn wrong_permissions() {
    let user = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "--pdeathsig=keep"];
    each(|it| {
        it.run("chmod a+x .");
        let (etcd, folder) = (text(&it.version.program("etcd")), text(it.members.folder()));
        if !can_run(&user, &["test", "-x", &etcd, "-a", "-x", &folder]) {
            skip("needs root, and a checkout that other users can read");
        }
        it.run("chown -R 65534:65534 m3; chown 0:0 m3/member/snap/db");
        it.start_by(&user, M3, &[]);
        it.members.wait_for_end(M3);
        it.record("wrong-permissions");
        it.log_shows("wrong-permissions");
        it.files_show("wrong-permissions");
        let found = it.all_show("wrong-permissions");
        it.run("touch m3/other");
        it.run(found["remedy"]["now"][0]["text"].as_str().unwrap());
        it.run("test -O m3/other");
        it.start_by(&user, M3, &[]);
        it.assert_recovered();
    });
}

#[test]
#[ignore = "full: incident"]
fn disk_full() {
    each(|it| {
        // The program sees a copy of the data on a small file system of its own.
        let data = text(&it.data_dir());
        let mount = "mount -t tmpfs -o size=8m none \"$0\"; cp -R --sparse=always \"$0.copy/member\" \"$0\"; exec \"$@\"";
        let small = ["unshare", "-rm", "sh", "-ec", mount, &data];
        it.run("cp -a m3 m3.copy");
        require_namespaces(&small);
        it.start_by(&small, M3, &[]);
        it.members.wait_for_end(M3);
        it.record("disk-full");
        it.log_shows("disk-full");
        only_cause(diagnose(["--data-dir", &data]).started_by(&small).run(), "disk-full");
        it.carry_out(&it.all_show("disk-full"));
    });
}
