//! `--resync` with binary and many keys, and its file of known keys.

use std::path::Path;

use rustix::process::Signal;

use super::{LONG, Stopped, compact, del, event, json};
use crate::support::{
    Cluster, Running, block_on, connection, lines, newest, peak_memory, put, repeats, run, scratch,
    tool, wait_for, words,
};

/// The arguments of a watch with `--resync`.
fn resync_watch<'a>(prefix: &'a str, cursor: &'a Path) -> [&'a str; 8] {
    let [cursor, jsonl] = [cursor.to_str().unwrap(), "jsonl"];
    ["watch", prefix, "--prefix", "--resync", "-o", jsonl, "--cursor", cursor]
}

#[test]
fn resync_without_its_keys_file_reports_unknown_deletes() {
    let server = Cluster::start(&newest(), 1, &[]);
    let stopped = Stopped::after(&server, &["s/gone"]);
    del(&server, "s/gone");
    put(&server, "s/new", "1");
    compact(&server);
    std::fs::remove_file(stopped.keys()).unwrap();
    let mut running = stopped.watch(&server, "-o jsonl");
    assert_eq!(json(&mut running)["deletes_known"], false);
    assert_eq!(event(&mut running), json!(["put", "s/new", "1", true]));
    // New keys are known again.
    del(&server, "s/new");
    assert_eq!(event(&mut running), json!(["delete", "s/new", "", false]));
    assert_eq!(running.signal(Signal::TERM).0, 143);
    put(&server, "s/x", "1");
    put(&server, "x", "1");
    compact(&server);
    let mut running = stopped.watch(&server, "-o jsonl");
    assert_eq!(json(&mut running)["deletes_known"], true);
}

#[test]
fn command_gets_a_resync_without_deletions_only_with_force() {
    let server = Cluster::start(&newest(), 1, &[]);
    let stopped = Stopped::after(&server, &["s/gone"]);
    std::fs::remove_file(stopped.keys()).unwrap();
    del(&server, "s/gone");
    put(&server, "s/new", "1");
    compact(&server);
    let cursor = format!("--cursor {}", stopped.cursor().display());
    let watch =
        |flags: &str| run(&server, &format!("watch s/ --prefix --timeout 500ms {flags} -- cat"));

    let ended = watch(&cursor).expect(1);
    assert!(ended.stderr_text().contains("needs --force once"), "{ended}");
    for _ in 0..2 {
        assert_eq!(watch(&format!("{cursor} --resync")).expect(5).stdout_text(), "");
    }
    for flags in [&format!("{cursor} --resync --force"), "--rev 2 --resync"] {
        let done = watch(flags).expect(0);
        assert!(done.stdout_text().contains("s/new"), "{done}");
        assert!(done.stderr_text().contains("cannot get the deletions"), "{done}");
    }
}

#[test]
fn key_that_a_failed_command_has_got_is_reported_as_deleted() {
    let server = Cluster::start(&newest(), 1, &[]);
    for is_synthetic in [false, true] {
        let stopped = Stopped::after(&server, &["s/old"]);
        put(&server, "s/new", "1");
        put(&server, "x", "1");
        if is_synthetic {
            compact(&server);
        }
        // The second run rewrites the file, and must keep the name in it.
        for _ in 0..2 {
            let cursor = stopped.cursor();
            let line = resync_watch("s/", &cursor).into_iter().chain(["--", "false"]);
            let failed = tool(&server, line).run().expect(1);
            assert!(failed.stdout_text().contains("s/new"), "{failed}");
        }

        del(&server, "s/new");
        put(&server, "s/old", "2");
        compact(&server);
        let mut running = stopped.watch(&server, "-o jsonl");
        assert_eq!(json(&mut running)["deletes_known"], true);
        assert_eq!(event(&mut running), json!(["delete", "s/new", "", true]));
    }
}

/// Without the file the keys at the cursor are read from the history, until it is compacted.
#[test]
fn damaged_keys_file_is_rebuilt_from_history() {
    let server = Cluster::start(&newest(), 1, &[]);
    let stopped = Stopped::after(&server, &["s/a", "s/b"]);
    std::fs::write(stopped.keys(), "damaged").unwrap();
    let running = stopped.watch(&server, "");
    wait_for("the keys", || std::fs::read(stopped.keys()).unwrap() != b"damaged");
    assert_eq!(running.signal(Signal::TERM).0, 143);
    del(&server, "s/a");
    put(&server, "x", "1");
    compact(&server);
    let mut running = stopped.watch(&server, "-o jsonl");
    assert_eq!(json(&mut running)["deletes_known"], true);
    assert_eq!(event(&mut running), json!(["delete", "s/a", "", true]));
}

/// etcd accepts the empty key in a watch, but not in a read.
#[test]
fn resync_accepts_the_empty_key_as_start() {
    let server = Cluster::start(&newest(), 1, &[]);
    let words = |key: &'static [&str]| ["watch", ""].iter().chain(key).chain(&["--resync"]);
    for key in [&[][..], &["b"]] {
        let mut running = Running::start(tool(&server, words(key).chain(&["--rev", "2"])));
        if key == ["b"] {
            assert_eq!(lines(&mut running, 3), ["PUT", "a", "1"]);
        } else {
            put(&server, "a", "1");
        }
        running.send(Signal::TERM);
        assert_eq!(running.end().0, 143);
    }
}

#[test]
fn resync_works_for_a_single_key() {
    let server = Cluster::start(&newest(), 1, &[]);
    let first = put(&server, "one", "old");
    put(&server, "one", "new");
    put(&server, "one-more", "new");
    compact(&server);
    let line = format!("watch one --resync --rev {first} -o jsonl");
    let mut running = Running::start(tool(&server, words(&line)));
    assert_eq!(json(&mut running)["type"], "gap");
    assert_eq!(event(&mut running), json!(["put", "one", "new", true]));
    put(&server, "one", "live");
    assert_eq!(event(&mut running), json!(["put", "one", "live", false]));
}

#[test]
fn resync_works_for_binary_keys() {
    let server = Cluster::start(&newest(), 1, &[]);
    block_on(async {
        let mut kv = connection(&server, LONG).kv().await.unwrap();
        for key in [&b"\x00"[..], b"\xff\xfe", b"a\nb", b"\xff\xff\xff"] {
            kv.put(key, "1", None).await.unwrap();
        }
    });
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let cursor = folder.path().join("at");
    let line = resync_watch("", &cursor);
    let running = Running::start(tool(&server, line));
    wait_for("the cursor", || cursor.exists());
    assert_eq!(running.signal(Signal::TERM).0, 143);
    block_on(async {
        let mut kv = connection(&server, LONG).kv().await.unwrap();
        kv.delete(&b"\xff\xfe"[..], None).await.unwrap();
        kv.delete(&b"a\nb"[..], None).await.unwrap();
        kv.put(&b"\x00"[..], "2", None).await.unwrap();
    });
    compact(&server);
    let mut running = Running::start(tool(&server, line));
    assert_eq!(json(&mut running)["type"], "gap");
    assert_eq!(event(&mut running), json!(["put", "\u{0}", "2", true]));
    assert_eq!(event(&mut running), json!(["delete", "a\nb", "", true]));
    let deleted = json(&mut running);
    assert_eq!(
        (&deleted["type"], &deleted["kv"]["key_base64"]),
        (&"delete".into(), &"//4=".into())
    );
}

#[test]
#[ignore = "full: size"]
fn resync_of_many_keys_takes_little_memory() {
    let many = repeats(30_000, 100_000);
    let server = Cluster::start(&newest(), 1, &[]);
    write(&server, 0..many, "old");
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let cursor = folder.path().join("at");
    let line = resync_watch("n/", &cursor);
    let running = Running::start(tool(&server, line));
    wait_for("the cursor", || cursor.exists());
    let with_keys = peak_memory(running.pid() as u32) >> 10;
    assert_eq!(running.signal(Signal::TERM).0, 143);
    write(&server, 0..many / 2, "new");
    let last = key(many - 1);
    run(&server, &format!("del {last}")).expect(0);
    compact(&server);
    let mut running = Running::start(tool(&server, line));
    assert_eq!(json(&mut running)["deletes_known"], true);
    for number in 0..many / 2 {
        assert_eq!(json(&mut running)["kv"]["key"], key(number));
    }
    assert_eq!(event(&mut running), json!(["delete", last, "", true]));
    let in_all = peak_memory(running.pid() as u32) >> 10;
    println!(
        "{many} keys of 10 bytes: {with_keys} KiB while watching, {in_all} KiB at most in a resync"
    );
    assert!(in_all < 100_000);
}

fn key(number: usize) -> String {
    format!("n/{number:08}")
}

fn write(server: &Cluster, numbers: std::ops::Range<usize>, value: &str) {
    use etcd_client::{Txn, TxnOp};
    block_on(async {
        let mut kv = connection(server, LONG).kv().await.unwrap();
        for start in numbers.clone().step_by(100) {
            let puts = (start..numbers.end.min(start + 100))
                .map(|number| TxnOp::put(key(number), value, None));
            kv.txn(Txn::new().and_then(puts.collect::<Vec<_>>())).await.unwrap();
        }
    });
}
