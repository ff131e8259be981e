//! What a follower writes in rare cases, and what the retention keeps.

use std::sync::atomic::{AtomicBool, Ordering};

use etcd_client::{Client, CompactionOptions, PutOptions};

use super::*;
use crate::support::{Action, Proxy, block_on, peak_memory, require_etcd};

impl Followed {
    fn with_client<T>(&self, work: impl AsyncFnOnce(Client) -> T) -> T {
        block_on(async { work(Client::connect([&self.member.url], None).await.unwrap()).await })
    }
}

#[test]
fn compaction_after_an_empty_cluster_is_a_gap() {
    let it = Followed::start();
    it.follow("").signal(Signal::KILL);
    it.write("put k 1");
    let last = it.write("put k 2");
    it.run(&format!("compaction {last} --yes")).expect(0);
    it.follow("").wait_for_stderr("were compacted");
    assert_eq!(it.restored("k", ""), "2");
}

#[test]
#[ignore = "slow: a thousand revisions"]
fn revision_that_is_compacted_while_the_watch_is_behind_is_in_a_gap() {
    let it = Followed::start();
    // A member sends 1000 revisions at a time.
    let doubtful = it.write("put k 0") + 1000;
    it.follow("").signal(Signal::KILL);
    it.write("put trigger 0");
    it.with_client(async |client| {
        let puts = (0..1001).map(async |_| client.kv_client().put("k", "", None).await.unwrap());
        futures_util::future::join_all(puts).await;
    });
    static IS_COMPACTED: AtomicBool = AtomicBool::new(false);
    let url = it.member.url.clone();
    let proxy = Proxy::filtering(&it.member.url, move |chunk, _| {
        if chunk.windows(7).any(|it| it == b"trigger")
            && !IS_COMPACTED.swap(true, Ordering::Relaxed)
        {
            // Until then, the member sends the second message.
            std::thread::sleep(std::time::Duration::from_millis(500));
            block_on(async {
                let mut client = Client::connect([&url], None).await.unwrap();
                client.compact(doubtful, Some(CompactionOptions::new())).await.unwrap();
            });
        }
        Action::Forward
    });
    let mut follower = it.follow(&format!("--endpoints {}", proxy.url()));
    follower.wait_for_stderr("were compacted");
    let restore = format!("backup restore b --rev {doubtful}");
    assert_ends(it.run(&restore), 4, &["is in a gap"]);
}

#[test]
#[ignore = "slow: restarts etcd"]
fn name_of_an_encrypted_file_does_not_depend_on_values() {
    let (mut it, key) = (Followed::start(), Key::new());
    it.write("put pin 1234");
    let mut follower = it.follow(&key.encrypt());
    let (before, surplus) = (it.newest_snapshot(), it.files().last().unwrap().surplus);
    follower.send(Signal::STOP);
    it.member.restart_empty();
    it.write("put pin 4321");
    // Only the value shows the other timeline.
    it.with_client(async |mut client| {
        for _ in 0..surplus + 20 {
            client.delete("missing", None).await.unwrap();
        }
    });
    follower.send(Signal::CONT);
    follower.wait_for_stderr("history does not match");
    wait_for("a snapshot", || it.newest_snapshot() > before);
    let files = it.files();
    let marks = files.iter().map(|it| it.fingerprint).filter(|it| *it != 0);
    assert_eq!(std::collections::BTreeSet::from_iter(marks).len(), 1);

    // A new process continues by the name, also without encryption.
    for flags in [key.encrypt(), "--force".to_owned(), key.encrypt()] {
        follower.signal(Signal::KILL);
        follower = it.follow(&flags);
    }
    assert_eq!(it.periods().len(), 2);
}

#[test]
#[ignore = "slow: each snapshot needs a second of its own"]
fn retention_keeps_the_snapshot_of_changed_users() {
    require_etcd(&[3, 5]);
    let it = Followed::start();
    it.run("user add former:secret").expect(0);
    let follower = it.follow("");
    let before = it.newest_snapshot();
    it.run("user delete former --yes").expect(0);
    wait_for("a snapshot", || it.newest_snapshot() > before);
    let (changed, at) = (it.newest_snapshot(), it.next_second());
    follower.signal(Signal::KILL);
    it.follow("").signal(Signal::KILL);
    it.run("backup prune b --keep-yearly 3 --yes").expect(0);
    it.restored("k", &at);
    let file = MappedFile::open(it.folder.path("r/member/snap/db")).unwrap();
    assert_eq!(Backend::parse(&file).unwrap().users().count(), 0);

    let changed = changed.unwrap();
    std::fs::remove_file(it.folder.path(&format!("b/{changed}.db"))).unwrap();
    let restored = it.run(&format!("backup restore b {at} --data-dir stale"));
    assert_ends(restored, 0, &["have changed since"]);

    // As if no snapshot could be saved after the change.
    let files = it.files();
    let named =
        files.iter().position(|file| file.snapshot.is_some_and(|name| name.to_string() == changed));
    let before = files[named.unwrap() - 1].id;
    let restored = it.run(&format!("backup restore b --last-file {before:x} --data-dir early"));
    assert_ends(restored, 0, &["have changed since"]);
}

#[test]
#[ignore = "slow: writes many files"]
fn locked_file_does_not_keep_older_ones() {
    let it = Followed::start();
    let follower = it.follow("");
    let revisions = [(); 20].map(|()| {
        let revision = it.write("put k v");
        it.wait_until_saved(revision);
        revision
    });
    follower.signal(Signal::KILL);
    it.follow("").signal(Signal::KILL);
    let (oldest, locked) = (it.path_of(revisions[0]), it.path_of(revisions[18]));
    std::fs::remove_file(&locked).unwrap();
    std::fs::create_dir(&locked).unwrap();
    it.run("backup prune b --keep-last 1 --yes").expect(1);
    assert!(!oldest.exists());
}

#[test]
fn lease_that_is_granted_again_has_its_new_time_to_live() {
    let it = Followed::start();
    it.run("lease grant 500 --id 7").expect(0);
    let _follower = it.follow("");
    for ttl in [100, 9000] {
        it.wait_until_saved(it.with_client(async |mut client| {
            let _ = client.lease_revoke(7).await;
            let id = etcd_client::LeaseGrantOptions::new().with_id(7);
            client.lease_grant(ttl, Some(id)).await.unwrap();
            let put = client.put("k", "", Some(PutOptions::new().with_lease(7)));
            put.await.unwrap().header().unwrap().revision()
        }));
    }
    // A file can be stored before the lookup.
    it.wait_until_saved(it.write("put other v"));
    it.restored("k", "");
    let file = MappedFile::open(it.folder.path("r/member/snap/db")).unwrap();
    let backend = Backend::parse(&file).unwrap();
    assert_eq!(Vec::from_iter(backend.leases().map(|it| it.unwrap().ttl)), [9000]);
}

#[test]
fn restore_has_the_leases_that_were_alive_also_without_keys() {
    let it = Followed::start();
    let _follower = it.follow("");
    let listed = |line: &str| {
        it.run(line).expect(0);
        // The file that is due now can have an earlier list.
        for _ in 0..3 {
            it.wait_until_saved(it.write("put other v"));
        }
    };
    it.run("lease grant 700 --id 7").expect(0);
    listed("lease grant 800 --id 8");
    let both = it.write("put lock mine --lease 7");
    it.write("del lock");
    listed("lease revoke 8");
    let ttls = |flags: &str| {
        it.restored("k", flags);
        let file = MappedFile::open(it.folder.path("r/member/snap/db")).unwrap();
        let backend = Backend::parse(&file).unwrap();
        Vec::from_iter(backend.leases().map(|lease| lease.unwrap().ttl))
    };
    assert_eq!(ttls(""), [700]);
    assert_eq!(ttls(&format!("--rev {both}")), [700, 800]);
}

#[test]
#[ignore = "full: 100,000 keys"]
fn large_deletion_needs_little_memory() {
    let it = Followed::start();
    it.with_client(async |client| {
        let transactions = (0..800).map(async |part| {
            let put = |key| etcd_client::TxnOp::put(format!("many/{part}/{key}"), "", None);
            let txn = etcd_client::Txn::new().and_then(Vec::from_iter((0..125).map(put)));
            client.kv_client().txn(txn).await.unwrap();
        });
        let transactions = futures_util::stream::iter(transactions);
        futures_util::StreamExt::for_each_concurrent(transactions, 8, |it| it).await;
    });
    let follower = it.follow("");
    let before = peak_memory(follower.pid() as u32);
    it.wait_until_saved(it.write("del many/ --prefix --yes --command-timeout 2m"));
    let added = peak_memory(follower.pid() as u32) - before;
    assert!(added < 30 << 20, "{added}");
    follower.signal(Signal::KILL);
    // The mark of a revision in many fragments is the same when it is read again.
    it.follow("").signal(Signal::KILL);
    assert_eq!(it.periods().len(), 1);
    assert_ends(it.run("backup check b"), 0, &["with its changes matches"]);
}

#[test]
fn user_who_may_not_watch_all_keys_is_refused() {
    let it = Followed::start();
    for line in [
        "user add root:secret",
        "user grant-role root root",
        "role add probe",
        "role grant-permission probe read health",
        "user add probe:secret",
        "user grant-role probe probe",
        "auth enable",
    ] {
        it.run(line).expect(0);
    }
    it.run("backup follow b --user probe:secret").expect(7);
}
