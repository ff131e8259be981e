//! Errors of the playground, with their causes and hints.

use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, TcpListener};

use rustix::process::Signal;

use super::folder::{Running, TempFolder};
use crate::support::{newest, offline, versions, write_script};

#[test]
fn playground_reports_a_port_in_use() {
    let folder = TempFolder::new();
    let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    let address = taken.local_addr().unwrap();
    let base = address.port().to_string();
    let done = folder.playground(&newest(), &["--base-port", &base]).run().expect(1);
    assert_eq!(
        done.stderr_text(),
        format!(
            "error: cannot listen on {address}, the client port of m1: it is already in use\n  \
             hint: choose other ports with --base-port, or omit that flag to use free ports\n"
        )
    );
    folder.expect_nothing_left("a taken port");
}

#[test]
fn playground_reports_a_missing_etcd() {
    let hint = "  hint: install etcd (https://etcd.io/docs/latest/install/), or specify the binary with --etcd PATH\n";
    let missing = offline(["playground", "--etcd", "/nowhere/etcd"]).run().expect(1);
    assert_eq!(
        missing.stderr_text(),
        format!("error: cannot run /nowhere/etcd: there is no such file\n{hint}")
    );
    let missing = offline(["playground"]).env("PATH", "/nowhere").run().expect(1);
    assert_eq!(
        missing.stderr_text(),
        format!("error: cannot run etcd: no such program in PATH\n{hint}")
    );
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn playground_refuses_other_data_directories() {
    let place = TempFolder::new();
    let folder = place.path().join("kept");
    let kept = folder.to_str().unwrap();
    let playground = |flags: &[&str]| {
        let flags = [&["--data-dir", kept], flags].concat();
        place.playground(&newest(), &flags)
    };
    let refused = |flags: &[&str], code, reason: &str| {
        let refused = playground(flags).run().expect(code);
        assert!(refused.stderr_text().contains(reason), "{refused}");
    };
    std::fs::create_dir(&folder).unwrap();
    std::fs::write(folder.join("thesis.txt"), "text").unwrap();
    refused(&["--", "true"], 2, "has other files in it");
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 1);
    std::fs::remove_file(folder.join("thesis.txt")).unwrap();

    // A failed first start leaves the folder empty.
    refused(&["--etcd-arg=--nonsense"], 1, "flag provided but not defined");
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);

    let mut running = Running::start(playground(&["--size=3"]));
    BufReader::new(running.stdout()).read_line(&mut String::new()).unwrap();
    refused(&["--size=3"], 1, "another playground is using");
    running.send(Signal::INT);
    assert_eq!(running.code(), 130);
    refused(&["--", "true"], 2, "restart it with --size 3 --base-port ");
}

#[test]
fn playground_reports_a_member_that_fails_to_start() {
    for version in versions() {
        let folder = TempFolder::new();
        let done =
            folder.playground(&version, &["--size=3", "--etcd-arg=--nonsense"]).run().expect(1);
        let stderr = done.stderr_text();
        assert!(stderr.starts_with("error: m1 exited during startup: exit status: "), "{done}");
        assert!(stderr.contains("flag provided but not defined: -nonsense"), "{done}");
        folder.expect_nothing_left("a member that died");
    }
}

#[test]
fn playground_checks_its_command_before_it_starts() {
    let folder = TempFolder::new();
    let etcd = folder.path().join("etcd");
    // If the program were started, the exit code would be 1.
    write_script(&etcd, "#!/bin/sh\nexit 1\n");
    let etcd = etcd.to_str().unwrap();
    for (command, reason) in [
        ("no-such-command", "no such program in PATH"),
        ("/nowhere/command", "there is no such file"),
        ("/etc/passwd", "it is not executable"),
        ("/", "it is not a file"),
    ] {
        let done = offline(["playground", "--etcd", etcd, "--", command]).run().expect(2);
        assert_eq!(done.stderr_text(), format!("error: cannot run {command}: {reason}\n"));
    }
}
