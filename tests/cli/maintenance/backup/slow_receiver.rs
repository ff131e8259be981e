//! A receiver that takes nothing does not keep the member's snapshot open.

use std::fs;

use crate::recovery::Logged;
use crate::support::{Running, newest, tool, wait_for, write_keys};

/// It takes the first byte, and the others once the file `go` exists.
const RECEIVER: &str = "dd bs=1 count=1 status=none >taken.db; touch begun; until test -e go; do sleep 0.05; done; cat >>taken.db";

#[test]
#[ignore = "slow: a snapshot that is larger than the buffers"]
fn snapshot_waits_in_an_encrypted_file_or_else_in_the_member() {
    let member = Logged::start(&newest());
    write_keys(&member.server, (1..40).map(|it| vec![it]), &[b'x'; 1_000_000]);
    let start = |temporary: &str| {
        let _ = fs::remove_file(member.path("go"));
        let create = tool(&member.server, ["backup", "create", "--pipe", RECEIVER]);
        let create = create.in_folder(&member.path(""));
        Running::start(create.env("TMPDIR", member.path(temporary)))
    };
    let finish = |running: Running| {
        fs::write(member.path("go"), "").unwrap();
        let (code, _, stderr) = running.end();
        assert_eq!(code, 0, "{stderr}");
        member.run("snapshot check taken.db");
    };

    fs::create_dir(member.path("spool")).unwrap();
    let running = start("spool");
    wait_for("the receiver", || member.path("begun").exists());
    // It waits for the end of the snapshot.
    member.run("defrag --command-timeout 60s");
    let open = fs::read_dir(format!("/proc/{}/fd", running.pid())).unwrap().flatten();
    let is_spool = |it: &fs::DirEntry| {
        fs::read_link(it.path()).is_ok_and(|it| it.starts_with(member.path("spool")))
    };
    let spool = fs::read(open.into_iter().find(is_spool).unwrap().path()).unwrap();
    assert!(spool.len() > 10_000_000 && memchr::memmem::find(&spool, &[b'x'; 16]).is_none());
    finish(running);

    let mut running = start("missing");
    running.wait_for_stderr("the member can now send only as fast as the receiver reads");
    finish(running);
}
