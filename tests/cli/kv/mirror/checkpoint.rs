//! `mirror`: its checkpoint decides which keys at the destination it may delete.

use super::{cluster, keys, once};
use crate::support::{
    Cluster, Finished, Running, run, tool, versions, wait_for, write_keys, write_revisions,
};

#[test]
fn mirror_once_makes_both_equal() {
    for version in versions() {
        let (source, destination) = (Cluster::start(&version, 1, &[]), cluster());
        run(&source, "put k/new 1").expect(0);
        run(&source, "put k/changed 1").expect(0);
        run(&source, "put k/equal 1").expect(0);
        run(&destination, "put k/changed 0").expect(0);
        run(&destination, "put k/equal 1").expect(0);
        run(&destination, "put k/extra 1").expect(0);
        let url = &destination.endpoints[0];
        let line = format!("mirror --prefix k/ --dry-run {url}");
        assert_eq!(
            run(&source, &line).expect(0).stdout_text(),
            "1 new, 1 changed, 1 equal, 1 at the destination only\n"
        );
        let finished = once(&source, &destination, "--prefix k/").expect(0);
        assert!(finished.stdout_text().starts_with("mirrored: 2 written, 0 deleted"));
        assert!(
            finished.stderr_text().contains("1 key exists only at the destination"),
            "{finished}"
        );
        once(&source, &destination, "--prefix k/ --prune").expect(0);
        assert_eq!(keys(&source, "k/"), keys(&destination, "k/"));
        let again = once(&source, &destination, "--prefix k/ --prune").expect(0);
        assert!(again.stdout_text().starts_with("mirrored: 0 written, 0 deleted"));
        let got = run(&destination, "get k/equal -o json").expect(0).json();
        assert_eq!(got["kvs"][0]["version"], 1);
    }
}

/// Only keys that the mirror has written are deleted when they are gone at the source.
#[test]
fn mirror_deletes_only_keys_that_it_has_written() {
    let (source, destination) = (cluster(), cluster());
    run(&destination, "put k/mine 1").expect(0);
    run(&source, "put k/gone 1").expect(0);
    run(&source, "put k/stays 1").expect(0);
    once(&source, &destination, "--prefix k/").expect(0);
    run(&source, "del k/gone").expect(0);
    let finished = once(&source, &destination, "--prefix k/").expect(0);
    assert!(finished.stdout_text().starts_with("mirrored: 0 written, 1 deleted"));
    let names = run(&destination, "get k/ --prefix --keys-only").expect(0);
    assert_eq!(names.stdout_text(), "k/mine\nk/stays\n");
    // After a compaction it is unknown which keys the mirror has written, and they stay.
    run(&source, "del k/stays").expect(0);
    run(&source, "put k/new 1").expect(0);
    run(&source, "compact --latest").expect(0);
    let finished = once(&source, &destination, "--prefix k/").expect(5);
    assert!(finished.stderr_text().contains("2 keys exist only at the destination"), "{finished}");
}

/// The checkpoint can be in the middle of a revision; the keys that were written count as the
/// mirror's own.
#[track_caller]
fn assert_one_deleted_and_none_kept(finished: &Finished, destination: &Cluster) {
    let url = &destination.endpoints[0];
    let expected = format!(
        "mirroring to {url}\ncopied all keys as of revision 3\ndeleted 1 key that only the destination had\n"
    );
    assert_eq!(finished.stderr_text(), expected);
}

#[test]
fn mirror_deletes_keys_of_a_revision_that_was_copied_in_part() {
    let (source, destination) = (cluster(), cluster());
    let once = || once(&source, &destination, "--prefix k/ --checkpoint-key mark");
    let txn = "\nput k/a 1\nput k/b 1\n\n\n";
    tool(&source, ["txn"]).stdin(txn).run().expect(0);
    once().expect(0);
    let mark = run(&destination, "get mark --print-value-only");
    let mark = mark.expect(0).stdout_text().to_owned();
    let half = mark.replacen(r#""revision":2"#, r#""revision":1"#, 1);
    let half = half.replace(r#""within":0"#, r#""within":1"#);
    assert_ne!(half, mark);
    let put = ["put", "mark", half.trim_end()];
    tool(&destination, put).run().expect(0);
    run(&destination, "del k/b").expect(0);
    run(&source, "del k/a").expect(0);
    let finished = once().expect(0);
    assert_one_deleted_and_none_kept(&finished, &destination);
    assert_eq!(keys(&source, "k/"), keys(&destination, "k/"));
}

/// An empty source is probably the wrong cluster.
#[test]
fn mirror_prune_refuses_an_empty_source() {
    let (source, destination) = (cluster(), cluster());
    run(&destination, "put k/kept 1").expect(0);
    let line = format!("mirror --once --yes --prune --prefix k/ {}", destination.endpoints[0]);
    let refused = run(&source, &line).expect(5);
    assert!(refused.stderr_text().contains("check the source cluster"), "{refused}");
    run(&source, &format!("{line} --dry-run")).expect(5);
    assert_eq!(keys(&destination, "k/").len(), 1);
    run(&destination, "del k/kept").expect(0);
    run(&source, &line).expect(0);
}

#[test]
fn mirror_prune_refuses_a_wrong_prefix_before_its_first_copy() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put app/a 1").expect(0);
    for key in ["app/extra", "apple/a", "copy/a"] {
        run(&destination, &format!("put {key} 1")).expect(0);
    }

    let before = keys(&destination, "");
    for (prefixes, hint) in [
        ("--prefix app", "use --prefix app/"),
        ("--prefix app --dest-prefix copy/", "use --prefix app/ --dest-prefix copy/"),
        ("--prefix app/ --dest-prefix copy", "use --prefix app/ --dest-prefix copy/"),
        ("--prefix app/ --dest-prefix=", "use --prefix app/ --dest-prefix app/"),
        ("--dest-prefix app/", "use --prefix app/ instead of --dest-prefix"),
    ] {
        for flag in ["--dry-run", "--yes"] {
            let refused = once(&source, &destination, &format!("{prefixes} --prune {flag}"));
            let refused = refused.expect(5);
            assert!(refused.stderr_text().contains(hint), "{refused}");
        }
    }
    assert_eq!(keys(&destination, ""), before);

    // A missing slash is harmless if no key is deleted because of it.
    once(&source, &destination, "--prefix app --dest-prefix new --prune").expect(0);
    let pruned = once(&source, &destination, "--prefix app/ --prune").expect(0);
    assert!(pruned.stderr_text().contains("deleted 1 key "), "{pruned}");
    assert!(!pruned.stderr_text().contains("warning"), "{pruned}");

    for flag in ["--force", ""] {
        run(&destination, "put apple/a 1").expect(0);
        let pruned = once(&source, &destination, &format!("--prefix app --prune {flag}")).expect(0);
        assert_eq!(pruned.stderr_text().matches("outside of 'app/'").count(), 1, "{pruned}");
        assert!(keys(&destination, "apple/").is_empty());
    }
}

#[test]
fn undelete_restores_all_keys_that_a_mirror_has_pruned() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put app/150x 1").expect(0);
    write_keys(&destination, (0..300).map(|number| format!("app/{number}").into()), b"1");
    once(&source, &destination, "--prefix app/ --prune").expect(0);
    run(&destination, "undelete app/ --prefix").expect(0);
    assert_eq!(keys(&destination, "app/").len(), 301);
}

/// The key of the `etcdtool del` command in a message.
fn key_to_delete(message: &str) -> &str {
    let (_, command) = message.split_once("del ").expect(message);
    command.split(['`', ' ']).next().unwrap()
}

/// Keys of another cluster's mirror are protected by its checkpoint.
#[test]
fn mirror_prune_refuses_keys_of_another_source() {
    let (source, other, destination) = (cluster(), cluster(), cluster());
    run(&source, "put k/a 1").expect(0);
    run(&other, "put k/b 1").expect(0);
    once(&source, &destination, "--prefix k/").expect(0);
    let flags = "--prefix k/ --prune --yes";
    let refused = once(&other, &destination, flags).expect(5);
    let read = run(&source, "get k/a -o json").expect(0).json();
    let id = read["header"]["cluster_id"].as_str().unwrap();
    let owner = format!("of cluster {id}");
    assert!(refused.stderr_text().contains(&owner), "{refused}");
    once(&other, &destination, "--prefix k/ --prune --dry-run").expect(5);
    // The same for a larger range that contains those keys.
    once(&other, &destination, "--prune --yes").expect(5);
    assert_eq!(keys(&source, "k/"), keys(&destination, "k/"));
    // The mirror that owns the keys goes on, and so does one to another prefix.
    once(&source, &destination, flags).expect(0);
    let elsewhere = "--prefix k/ --dest-prefix l/ --prune --yes";
    once(&other, &destination, elsewhere).expect(0);
    let key = key_to_delete(refused.stderr_text());
    assert_eq!(run(&destination, &format!("del {key}")).stdout_text(), "1\n");
    once(&other, &destination, flags).expect(0);
    assert_eq!(keys(&other, "k/"), keys(&destination, "k/"));
    once(&source, &destination, "--prefix k/").expect(0);
    assert_eq!(keys(&destination, "k/").len(), 2);
}

/// Checkpoints are recognized by their content, under any key.
#[test]
fn mirror_prune_keeps_other_checkpoints() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put a/x 1").expect(0);
    once(&source, &destination, "--prefix a/ --checkpoint-key marks/a").expect(0);
    run(&destination, "put marks/extra 1").expect(0);
    run(&source, "put marks/b 1").expect(0);
    let finished = once(&source, &destination, "--prefix marks/ --prune --yes").expect(0);
    assert_one_deleted_and_none_kept(&finished, &destination);
    let names = run(&destination, "get marks/ --prefix --keys-only").expect(0);
    assert_eq!(names.stdout_text(), "marks/a\nmarks/b\n");
}

#[test]
fn mirror_in_the_opposite_direction_is_refused() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put k/a/x old").expect(0);
    once(&source, &destination, "--prefix k/").expect(0);
    run(&source, "put k/a/x new").expect(0);

    let refused = once(&destination, &source, "--prefix k/a/ --yes").expect(5);
    assert_eq!(keys(&source, "k/")["k/a/x"].value, "new");
    once(&destination, &source, "--prefix l/").expect(0);

    let removed = run(&destination, &format!("del {}", key_to_delete(refused.stderr_text())));
    assert_eq!(removed.stdout_text(), "1\n");
    once(&destination, &source, "--prefix k/").expect(0);
}

/// Keys below the reserved prefix for checkpoints are not copied.
#[test]
fn mirror_copies_no_reserved_keys() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put copy/__etcdtool/mirror/x 1").expect(0);
    run(&source, "put copy/a 1").expect(0);
    let words = ["mirror", "--prefix=copy/", "--dest-prefix=", destination.endpoints[0].as_str()];
    let mut mirror = Running::start(tool(&source, words));
    mirror.wait_for_stderr("copied all keys");
    run(&source, "put copy/__etcdtool/mirror/y 1").expect(0);
    run(&source, "put copy/b 1").expect(0);
    wait_for("the last key", || keys(&destination, "b").contains_key("b"));
    let reserved = keys(&destination, "__etcdtool/mirror/");
    assert!(!reserved.keys().any(|key| key.ends_with("/x") || key.ends_with("/y")), "{reserved:?}");
}

#[test]
fn mirror_refuses_contradictory_arguments() {
    let (source, destination) = (cluster(), cluster());
    let url = &destination.endpoints[0];
    for line in [
        "mirror".to_owned(),
        format!("mirror {url} --max-changes 0"),
        format!("mirror {url} -w json --dry-run"),
        format!("mirror --prefix k/ {}", source.endpoints[0]),
        format!("mirror --prefix k/ --checkpoint-key k/mark {url}"),
        format!("mirror --checkpoint-key mark {url}"),
    ] {
        run(&source, &line).expect(2);
    }
    run(&destination, "put mark mine").expect(0);
    let refused = once(&source, &destination, "--prefix k/ --checkpoint-key mark").expect(5);
    assert!(refused.stderr_text().contains("'mark' is not a checkpoint"), "{refused}");
    assert_eq!(run(&destination, "get mark").stdout_text(), "mark\nmine\n");
    once(&source, &destination, "--prefix k/ --checkpoint-key other").expect(0);
    let refused = once(&source, &destination, "--prefix l/ --checkpoint-key other").expect(5);
    assert!(refused.stderr_text().contains("the checkpoint of another mirror"), "{refused}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn mirror_prune_counts_the_deletions_of_repeated_comparisons() {
    let (source, destination) = (cluster(), cluster());
    run(&source, "put app/a 1").expect(0);
    write_keys(&destination, (0..300).map(|it| format!("app/e{it}").into()), b"1");
    let folder = tempfile::tempdir().unwrap();
    let flags = format!("--prefix app/ --prune --checkpoint-file {}/file", folder.path().display());
    let pruned = std::thread::scope(|scope| {
        // A key that changes before its deletion causes another comparison.
        let mirror = scope.spawn(|| {
            wait_for("the writer", || run(&destination, "get app/z").stdout_text().contains('z'));
            once(&source, &destination, &flags).expect(0)
        });
        // The first batch of deletions shows that a comparison has read the key.
        let has_first = || run(&destination, "get app/e0").stdout_text().contains("e0");
        while !mirror.is_finished() && has_first() {
            write_revisions(&destination, "app/z", 2_000);
        }
        mirror.join().unwrap()
    });
    let (_, rest) = pruned.stderr_text().split_once("deleted ").unwrap();
    let deleted: u64 = rest.split(' ').next().unwrap().parse().unwrap();
    assert!(deleted >= 300, "{pruned}");
}
