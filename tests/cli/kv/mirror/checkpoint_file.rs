//! `mirror --checkpoint-file`.

use fastrand::Rng;
use rustix::process::Signal;

use super::{cluster, versions_of_keys, write_random};
use crate::support::{Cluster, Member, Running, newest, run, tool, versions, wait_for};

fn values(member: &Member) -> Vec<(String, String)> {
    let values = versions_of_keys(member).into_iter();
    values.map(|(key, (value, _))| (key, value)).collect()
}

#[test]
#[ignore = "slow: many cases"]
fn mirror_with_a_checkpoint_file_loses_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("mark");
    let flag = format!("--checkpoint-file={}", file.display());
    let source = Member::start(&newest(), &[]);
    let mut destination = Member::start(&newest(), &["--max-txn-ops=8"]);
    let seed = fastrand::u64(..);
    println!("seed {seed}");
    let mut random = Rng::with_seed(seed);
    let start = |destination: &Member| {
        let words = ["mirror", "--prefix=k/", &flag, &destination.url];
        Running::start(source.tool(words))
    };
    write_random(&source, &mut random, 20);
    let mut mirror = start(&destination);
    for round in 0..4 {
        for _ in 0..15 {
            write_random(&source, &mut random, 20);
        }
        if round == 1 {
            destination.end(Signal::KILL);
            destination.restart();
        }
        // Another client writes the same key; the source's value wins.
        if round == 2 {
            wait_for("the destination to answer", || {
                destination.tool(["get", "k"]).run().code == 0
            });
            destination.tool(["put", "k/007", "x"]).run().expect(0);
            source.tool(["put", "k/007", "y"]).run().expect(0);
        }
        mirror.signal(Signal::KILL);
        mirror = start(&destination);
    }
    // The mirror has locked the file when it prints this.
    mirror.wait_for_stderr("mirroring to");
    let is_same = |destination: &Member| values(&source) == values(destination);
    wait_for("equal keys on both sides", || is_same(&destination));
    let all = ["count", "", "--prefix"];
    let count = destination.tool(all).run().expect(0);
    assert_eq!(count.stdout_text().trim(), versions_of_keys(&source).len().to_string());

    let words = ["mirror", "--prefix=k/", "--once", &flag, &destination.url];
    let busy = source.tool(words).run().expect(5);
    assert!(busy.stderr_text().contains("another process"), "{busy}");
    let (code, ..) = mirror.signal(Signal::INT);
    assert_eq!(code, 130);

    // A destination that has lost its data gets it again.
    destination.restart_empty();
    let mut mirror = start(&destination);
    mirror.wait_for_stderr("the destination is missing mirrored changes");
    wait_for("equal keys on both sides", || is_same(&destination));
    mirror.signal(Signal::INT);
}

#[test]
fn checkpoint_file_of_another_mirror_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("mark");
    let flag = format!("--checkpoint-file={}", file.display());
    let (source, destination) = (cluster(), cluster());
    let url = destination.endpoints[0].as_str();
    run(&source, "put k/a 1").expect(0);
    let once = |source: &Cluster, prefix: &str, url: &str| {
        tool(source, ["mirror", "--once", "--prefix", prefix, &flag, url]).run()
    };
    once(&source, "k/", url).expect(0);
    let refused = |finished: crate::support::Finished, reason: &str| {
        let finished = finished.expect(2);
        let stderr = finished.stderr_text();
        assert!(stderr.contains("cannot use the checkpoint"), "{stderr}");
        assert!(stderr.contains(reason), "{stderr}");
    };
    refused(once(&source, "l/", url), "it belongs to \"k/\" of cluster");
    refused(once(&source, "l/", url), ", mirrored to \"k/\"");
    refused(once(&destination, "k/", &source.endpoints[0]), "it belongs to \"k/\" of cluster");
    let third = cluster();
    refused(once(&source, "k/", &third.endpoints[0]), "different destination");
    assert_eq!(run(&third, "count k/ --prefix").stdout_text(), "0\n");

    let whole = std::fs::read_to_string(&file).unwrap();
    let line = whole.lines().position(|line| line.contains("\"revision\"")).unwrap();
    let damaged = whole.replacen("\"revision\": ", "\"revision\": x", 1);
    std::fs::write(&file, damaged).unwrap();
    refused(once(&source, "k/", url), &format!("line {}", line + 1));
    std::fs::write(&file, &whole[..whole.len() / 2]).unwrap();
    refused(once(&source, "k/", url), "it is not a checkpoint: EOF");
    std::fs::write(&file, whole).unwrap();
    once(&source, "k/", url).expect(0);

    let both = ["mirror", &flag, "--checkpoint-key=k", url];
    tool(&source, both).run().expect(2);
    let nowhere = ["mirror", "--checkpoint-file=/no/such/mark", url];
    tool(&source, nowhere).run().expect(2);
}

/// The user at the destination needs permission only for the copied keys. It cannot write other
/// keys, also not on old versions, which don't check the permissions of nested transactions.
#[test]
fn mirror_with_a_checkpoint_file_needs_permission_only_for_the_copies() {
    let source = Member::start(&newest(), &[]);
    for key in ["k/a", "k/b", "k/c"] {
        source.tool(["put", key, "1"]).run().expect(0);
    }
    for version in versions() {
        let folder = tempfile::tempdir().unwrap();
        let destination = Member::start(&version, &[]);
        for line in [
            "user add root:pw",
            "user grant-role root root",
            "role add copies",
            "role grant-permission copies --prefix readwrite copy/",
            "role grant-permission copies --prefix read read/",
            "user add copier:pw",
            "user grant-role copier copies",
            "put read/b 0",
            "auth enable",
        ] {
            destination.tool(line.split(' ')).run().expect(0);
        }
        let mirror = |to: &str| {
            let file = folder.path().join(to.trim_end_matches('/'));
            let flags =
                [format!("--checkpoint-file={}", file.display()), format!("--dest-prefix={to}")];
            let words = ["mirror", "--once", "--prefix=k/", "--dest-user=copier"];
            let flags = flags.iter().map(String::as_str);
            let words = words.into_iter().chain(flags).chain([&*destination.url]);
            source.tool(words).env("ETCDTOOL_DEST_PASSWORD", "pw").run()
        };
        let held = |prefix: &str| {
            let got = destination.tool(["get", prefix, "--prefix", "--user=root"]);
            let got = got.env("ETCDTOOL_PASSWORD", "pw").run().expect(0);
            got.stdout_text().to_owned()
        };
        mirror("copy/").expect(0);
        assert_eq!(held("copy/"), "copy/a\n1\ncopy/b\n1\ncopy/c\n1\n");
        mirror("read/").expect(7);
        assert_eq!(held("read/"), "read/b\n0\n", "etcd {version}");
    }
}

#[test]
fn checkpoint_stays_before_a_write_that_has_failed() {
    let folder = tempfile::tempdir().unwrap();
    let in_file = format!("--checkpoint-file={}/mark", folder.path().display());
    let source = Member::start(&newest(), &[]);
    let destination = Member::start(&newest(), &["--max-request-bytes=10000"]);

    for (prefix, flag) in [("file/", in_file.as_str()), ("key/", "--quiet")] {
        let mirror =
            || Running::start(source.tool(["mirror", "--prefix", prefix, flag, &destination.url]));
        let key = format!("{prefix}a");
        source.tool(["put", &key, "small"]).run().expect(0);
        let first = mirror();
        destination.tool(["wait", &key]).run().expect(0);

        source.tool(["put", &key, &"x".repeat(20_000)]).run().expect(0);
        assert_eq!(first.end().0, 1);
        // A mirror that had recorded the refused write would now keep running.
        assert_eq!(mirror().end().0, 1);
    }
}
