//! Watches and mirrors after a restore that raises the revision, and behind a proxy that drops
//! events.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::SeqCst;

use rustix::process::Signal;

use crate::maintenance::snapshot::Folder;
use crate::recovery::assert_ends;
use crate::support::{
    Action, Cluster, Finished, Member, Program, Proxy, Running, count_keys, lines, newest, put,
    start_grpc_proxy, tool, wait_for, words, write_revisions,
};

/// A member with a snapshot, and a write after that.
struct Restorable {
    member: Member,
    folder: Folder,
}

impl Restorable {
    fn start() -> Self {
        let (member, folder) = (Member::start(&newest(), &[]), Folder::new());
        let it = Self { member, folder };
        for line in ["put app/a old", "snapshot save old.db", "put app/a new", "put app/lost 1"] {
            it.run(line).expect(0);
        }
        it
    }

    fn tool(&self, line: &str) -> Program {
        self.member.tool(words(line)).in_folder(&self.folder.path(""))
    }

    fn run(&self, line: &str) -> Finished {
        self.tool(line).run()
    }

    fn restore(&mut self) {
        self.member.restore_raised(&self.folder.path("old.db"));
    }
}

#[test]
fn watch_notices_a_restore_that_raises_the_revision() {
    let mut it = Restorable::start();
    let line = "watch app/ --prefix --cursor at";
    let mut running = Running::start(it.tool(&format!("{line} --resync")));
    wait_for("the cursor", || it.folder.path("at").exists());
    it.run("put app/a newer").expect(0);
    assert_eq!(lines(&mut running, 3)[2], "newer");
    it.restore();
    let (code, _, stderr) = running.end();
    assert!(code == 1 && stderr.contains("raft log has started over"), "{stderr}");

    assert_ends(it.run(line), 2, &["was the cluster restored"]);
    let mut running = Running::start(it.tool(&format!("{line} --resync -o jsonl")));
    let events = lines(&mut running, 3).concat();
    assert!(events.contains(r#""old""#) && events.contains("app/lost"), "{events}");
}

#[test]
fn interrupted_resync_after_a_restore_is_repeated() {
    let mut it = Restorable::start();
    let line = "watch app/ --prefix --initial --cursor at --resync --timeout 1s -o jsonl";
    it.run(line).expect(0);
    it.restore();
    it.run(&format!("{line} -- false")).expect(1);
    let repeated = it.run(line).expect(0);
    assert!(repeated.stdout_text().contains(r#""old""#), "{repeated}");
}

#[test]
fn watch_and_mirror_notice_the_way_back_to_data_that_is_ahead() {
    let (mut it, copy) = (Restorable::start(), Cluster::start(&newest(), 1, &[]));
    for _ in 0..20 {
        it.run("lease grant 1000").expect(0);
    }
    let old = it.folder.path("old");
    it.member.exchange_data(&old);
    it.run("put app/a 1").expect(0);
    let watch = "watch app/ --prefix --cursor at --resync";
    let mut watch = Running::start(it.tool(watch));
    let line = format!("mirror {} --prefix app/ --prune", copy.endpoint_list());
    let mirror = Running::start(it.tool(&line));
    wait_for("the start", || count_keys(&copy, "app/") == 1 && it.folder.path("at").exists());
    it.run("put app/order paid").expect(0);
    assert_eq!(lines(&mut watch, 3)[2], "paid");
    wait_for("the mirror", || count_keys(&copy, "app/order") == 1);
    it.member.exchange_data(&old);
    let (code, _, stderr) = watch.end();
    assert!(code == 1 && stderr.contains("keys at revision 3 are not the same"), "{stderr}");
    let (code, _, stderr) = mirror.end();
    assert_eq!((code, count_keys(&copy, "app/order")), (5, 1), "{stderr}");
}

#[test]
fn stopped_watch_and_mirror_notice_the_way_back_also_after_a_compaction() {
    let (mut it, copy) = (Restorable::start(), Cluster::start(&newest(), 1, &[]));
    for _ in 0..40 {
        it.run("lease grant 1000").expect(0);
    }
    for _ in 0..5 {
        it.run("put other 1").expect(0);
    }
    it.run("compact 9 --yes").expect(0);
    let old = it.folder.path("old");
    it.member.exchange_data(&old);
    for line in ["put other 1", "put other 1", "put app/order paid", "put app/a 1"] {
        it.run(line).expect(0);
    }
    let watch = "watch app/ --prefix --cursor at --rev 2";
    let mut running = Running::start(it.tool(watch));
    assert_eq!(lines(&mut running, 6)[2], "paid");
    running.signal(Signal::TERM);
    let mirror = format!("mirror {} --prefix app/ --once", copy.endpoint_list());
    it.run(&mirror).expect(0);

    it.member.exchange_data(&old);
    assert_ends(it.run(watch), 2, &["keys at revision 5 are not the same"]);
    let mut running = Running::start(it.tool(&format!("{watch} --resync -o jsonl")));
    assert!(lines(&mut running, 3).concat().contains("app/lost"));
    let pruning = format!("{mirror} --prune");
    assert_ends(it.run(&pruning), 5, &["--prune would delete"]);
    assert_eq!(count_keys(&copy, "app/order"), 1);
    assert_ends(it.run(&mirror), 5, &["would be overwritten"]);
    assert_ends(it.run(&format!("{mirror} --force")), 0, &["comparing all keys"]);
    it.run(&pruning).expect(0);
}

#[test]
fn mirror_deletes_no_key_that_a_raised_restore_has_lost() {
    let (mut it, copy) = (Restorable::start(), Cluster::start(&newest(), 1, &[]));
    let line = format!("mirror {} --prefix app/ --prune", copy.endpoint_list());
    it.run(&format!("{line} --once")).expect(0);
    it.restore();
    assert_ends(it.run(&format!("{line} --once")), 5, &["--prune would delete"]);
    assert_eq!(count_keys(&copy, "app/"), 2);
}

#[test]
fn running_mirror_deletes_no_key_that_a_raised_restore_has_lost() {
    let (mut it, copy) = (Restorable::start(), Cluster::start(&newest(), 1, &[]));
    let mirror =
        Running::start(it.tool(&format!("mirror {} --prefix app/ --prune", copy.endpoint_list())));
    wait_for("the copy", || count_keys(&copy, "app/") == 2);
    it.run("put app/watched 1").expect(0);
    wait_for("the watch", || count_keys(&copy, "app/") == 3);
    it.restore();
    let (code, _, stderr) = mirror.end();
    assert_eq!((code, count_keys(&copy, "app/")), (5, 3), "{stderr}");
}

#[test]
fn first_comparison_deletes_no_key_that_a_raised_restore_has_lost() {
    let (mut it, copy) = (Restorable::start(), Cluster::start(&newest(), 1, &[]));
    put(&copy, "app/lost", "1");
    // The response with the keys of the source waits for the restore, and is lost.
    let (is_held, is_restored) =
        (Arc::new(AtomicBool::new(false)), Arc::new(AtomicBool::new(false)));
    let flags = (Arc::clone(&is_held), Arc::clone(&is_restored));
    let source = Proxy::filtering(&it.member.url, move |chunk, _| {
        if !String::from_utf8_lossy(chunk).contains("app/lost") {
            return Action::Forward;
        }
        flags.0.store(true, SeqCst);
        wait_for("the restore", || flags.1.load(SeqCst));
        Action::Disconnect
    });
    let line = format!(
        "mirror {} --prefix app/ --prune --once --endpoints {}",
        copy.endpoint_list(),
        source.url()
    );
    let mirror = Running::start(it.tool(&line));
    wait_for("the comparison", || is_held.load(SeqCst));
    it.restore();
    is_restored.store(true, SeqCst);
    let (code, _, stderr) = mirror.end();
    assert_eq!((code, count_keys(&copy, "app/lost")), (5, 1), "{stderr}");
}

#[test]
fn mirror_with_a_file_notices_a_raised_restore_of_its_destination() {
    let (source, mut copy) = (Cluster::start(&newest(), 1, &[]), Restorable::start());
    let line = format!("mirror {} --prefix m/ --checkpoint-file at", copy.member.url);
    let folder = copy.folder.path("");
    let mirror = || Running::start(tool(&source, words(&line)).in_folder(&folder));
    let has =
        |copy: &Restorable, key: &str| copy.run(&format!("get {key}")).stdout_text().contains(key);
    put(&source, "m/1", "v");
    let mut running = mirror();
    running.wait_for_stderr("copied all keys");
    running.signal(Signal::TERM);
    copy.restore();
    let mut running = mirror();
    running.wait_for_stderr("the destination is missing mirrored changes");
    wait_for("the key", || has(&copy, "m/1"));
}

#[test]
fn mirror_with_a_file_notices_a_destination_that_is_empty_again() {
    let (source, mut copy) = (Cluster::start(&newest(), 1, &[]), Restorable::start());
    copy.member.restart_empty();
    let line = format!("mirror {} --prefix m/ --checkpoint-file at", copy.member.url);
    let folder = copy.folder.path("");
    let mirror = || Running::start(tool(&source, words(&line)).in_folder(&folder));
    put(&source, "m/1", "v");
    let mut running = mirror();
    running.wait_for_stderr("copied all keys");
    running.signal(Signal::TERM);
    copy.member.restart_empty();
    mirror().wait_for_stderr("the destination is missing mirrored changes");
}

#[test]
#[ignore = "slow: waits for a regular check"]
fn running_watch_and_mirror_save_the_present_surplus() {
    let (it, copy) = (Restorable::start(), Cluster::start(&newest(), 1, &[]));
    let _watch = Running::start(it.tool("watch app/ --prefix --cursor at"));
    let _mirror = Running::start(
        it.tool(&format!("mirror {} --prefix app/ --checkpoint-file to", copy.endpoint_list())),
    );
    wait_for("the start", || it.folder.path("at").exists() && count_keys(&copy, "app/") == 2);
    let surpluses = || {
        [("at", "min_surplus"), ("to", "source_surplus")].map(|(file, field)| {
            let saved: serde_json::Value =
                serde_json::from_slice(&std::fs::read(it.folder.path(file)).unwrap()).unwrap();
            saved[field].as_i64()
        })
    };
    wait_for("the first checkpoint", || !surpluses().contains(&None));
    let before = surpluses();
    it.run("lease grant 600").expect(0);
    wait_for("the surplus", || {
        it.run("put app/a again").expect(0);
        surpluses().iter().zip(before).all(|(now, before)| *now > before)
    });
}

#[test]
#[ignore = "slow: waits for a regular check"]
fn watch_behind_the_proxy_notices_an_empty_start() {
    let mut it = Restorable::start();
    let (proxy, mut process) = start_grpc_proxy(&newest(), &it.member.url, &[]);
    let mut watch =
        Running::start(it.tool(&format!("watch app/ --prefix --cursor at --endpoints {proxy}")));
    watch.wait_for_stderr("gRPC proxy");
    it.member.restart_empty();
    let (code, _, stderr) = watch.end();
    assert!(code == 1 && stderr.contains("was it restored"), "{stderr}");
    process.kill().and_then(|()| process.wait()).unwrap();
}

#[test]
#[ignore = "slow: thousands of revisions"]
fn no_event_is_lost_behind_the_proxy_beside_another_client() {
    let (mut source, copy) = (Cluster::start(&newest(), 1, &[]), Cluster::start(&newest(), 1, &[]));
    let proxy = source.start_proxy(&newest(), &[]);
    let start = |line: &str| {
        Running::start(tool(&source, words(&format!("{line} --prefix app/ --endpoints {proxy}"))))
    };
    let watch = |flags: &str| {
        Running::start(tool(
            &source,
            words(&format!("watch app/ --prefix -o jsonl --endpoints {proxy} {flags}")),
        ))
    };
    let mut other = watch("--only delete");
    other.wait_for_stderr("gRPC proxy");
    let line = format!("mirror {}", copy.endpoint_list());
    let mut mirror = start(&line);
    mirror.wait_for_stderr("gRPC proxy");
    mirror.signal(Signal::TERM);

    let first = put(&source, "app/first", "1");
    write_revisions(&source, "app/busy", 1500);
    put(&source, "app/middle", "1");
    tool(&source, ["del", "app/first"]).run().expect(0);
    write_revisions(&source, "app/busy", 1100);
    assert!(other.line().contains("app/first"));

    assert_eq!(lines(&mut watch(&format!("--rev {first}")), 2603).len(), 2603);
    assert!(watch(&format!("--rev {first} --only delete")).line().contains("app/first"));
    let _mirror = start(&line);
    wait_for("a key of the second batch", || count_keys(&copy, "app/middle") == 1);
}

/// An empty start with these writes, whose old data is ahead and compacted at revision 3. Returns
/// the path of the old data.
fn abandoned(writes: [&str; 3]) -> (Restorable, PathBuf) {
    let mut it = Restorable::start();
    for _ in 0..20 {
        it.run("lease grant 1000").expect(0);
    }
    it.run("compact 3 --yes").expect(0);
    let old = it.folder.path("old");
    it.member.exchange_data(&old);
    for line in writes {
        it.run(line).expect(0);
    }
    (it, old)
}

#[test]
fn mirror_notices_the_way_back_by_a_new_key_whose_revision_is_compacted() {
    let (mut it, old) = abandoned(["put app/new 1", "put other 1", "put other 1"]);
    let copy = Cluster::start(&newest(), 1, &[]);
    let mirror = format!("mirror {} --prefix app/ --once --prune", copy.endpoint_list());
    it.run(&mirror).expect(0);
    it.member.exchange_data(&old);
    assert_ends(it.run(&mirror), 5, &["--prune would delete"]);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn cursor_notices_the_way_back_by_a_deletion_and_with_a_filter() {
    for (flag, count, last) in [("", 6, "revision 4"), ("--only put", 3, "revision 3")] {
        let (mut it, old) = abandoned(["put other 1", "put app/new 1", "del app/new"]);
        let watch = format!("watch app/ --prefix --cursor at --rev 2 {flag}");
        let mut running = Running::start(it.tool(&watch));
        lines(&mut running, count);
        running.signal(Signal::TERM);
        it.member.exchange_data(&old);
        assert_ends(it.run(&watch), 2, &["are not the same as before", last]);
    }
}

#[test]
fn cursor_notices_the_way_back_behind_a_write_that_both_timelines_have() {
    let (mut it, old) = abandoned(["put app/order paid", "put app/a 1", "put app/lost 1"]);
    let watch = "watch app/ --prefix --cursor at --rev 2";
    let mut running = Running::start(it.tool(watch));
    lines(&mut running, 9);
    running.signal(Signal::TERM);
    it.member.exchange_data(&old);
    assert_ends(it.run(watch), 2, &["are not the same as before"]);
}
