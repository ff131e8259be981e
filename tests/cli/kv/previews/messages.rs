//! What previews and prompts report beyond the changed keys.

use serde_json::json;

use super::Site;
use crate::support::{
    Cluster, Finished, Member, Running, newest, put, run, tool, wait_for, words, write_keys,
};

const MIRROR: &str = "mirror DESTINATION --prefix @src/ --dest-prefix @dst/";

#[track_caller]
fn assert_reports(finished: &Finished, text: &str) {
    assert!(finished.stderr_text().contains(text), "{text}: {finished}");
}

#[test]
fn preview_shows_values_only_on_request() {
    let site = Site::new("values/", false);
    site.prepare("put @app/a secret-1; put @app/b secret-2; export keys.jsonl --prefix @app/");
    site.prepare("put @app/a secret-3; del @app/b");
    for line in ["import keys.jsonl", "put @app/a other", "revert @app/a", "undelete @app/b"] {
        for flags in ["", "-o json", "--values", "--values -o json"] {
            let preview = site.run(&format!("{line} --dry-run {flags}")).expect(0);
            assert!(preview.stdout_text().contains("values/app/"), "{preview}");
            let has_value = preview.snapshot().contains("secret");
            assert_eq!(has_value, flags.contains("--values"), "{preview}");
        }
        site.run(&format!("{line} --values")).expect(2);
    }
    let previous = site.run("put @app/a other --dry-run --prev-kv").expect(0);
    assert!(previous.stdout_text().contains("secret-3"), "{previous}");
}

#[test]
fn import_names_the_keys_that_would_change_and_no_equal_ones() {
    let site = Site::new("named/", false);
    site.write("keys.yaml", "named/src: {a: 1, b: 2, c: 3, d: changed, e: new}\n");
    let preview = |format| site.run(&format!("import keys.yaml --dry-run -o {format}")).expect(0);
    let keys = json!([{"key": "named/src/d"}, {"key": "named/src/e"}]);
    assert_eq!(preview("json").json()["first_keys"], keys);

    let table = preview("table");
    assert_reports(&table, "first keys: named/src/d, named/src/e\n");
    for text in ["EQUAL", "DELETED", "SKIPPED", "CONFLICTS", "tree"] {
        assert!(table.stdout_text().contains(text), "{text}: {table}");
    }
}

#[test]
fn preview_of_an_import_fails_at_an_undo_file_that_its_run_refuses() {
    let site = Site::new("undo/", false);
    site.write("keys.yaml", "undo/new: 1\n");
    site.write("notes.txt", "no undo file");
    let before = site.keys();
    for file in ["notes.txt", "-", ".", "missing/undo"] {
        let line = format!("import keys.yaml --undo {file}");
        let preview = site.run(&format!("{line} --dry-run"));
        assert_ne!(preview.code, 0, "{preview}");
        site.run(&line).expect(preview.code);
    }
    site.run("import keys.yaml --undo new.undo --dry-run").expect(0);
    assert!(!site.folder.path().join("new.undo").exists());
    assert_eq!(site.keys(), before);
}

#[test]
fn put_shows_the_new_lease_of_a_ttl_and_the_loss_of_a_lease() {
    let site = Site::new("ttl/", true);
    let renewed = site.run("put @src/a 1 --ttl 30m --dry-run --values").expect(0);
    assert_eq!(renewed.stdout_text(), site.expand("~ @src/a\n    lease: LEASE -> new\n"));
    assert_reports(&renewed, "expires after 1800 s");

    let permanent = site.run("put @src/a 2 --dry-run --values").expect(0);
    assert_eq!(permanent.stdout_text(), "~ ttl/src/a\n    -1\n    +2\n");
    assert_reports(&permanent, "warning: 1 key ('ttl/src/a') would be left without a lease");
}

#[test]
fn preview_names_a_missing_lease() {
    let site = Site::new("missing/", true);
    site.prepare("export keys.jsonl --prefix @src/; lease revoke LEASE");
    for (line, preview_code, code) in [
        ("put @a 1 --lease LEASE", 0, 4),
        ("import keys.jsonl --leases keep", 1, 1),
        ("import keys.jsonl --leases keep --atomic", 4, 4),
    ] {
        let preview = site.run(&format!("{line} --dry-run")).expect(preview_code);
        assert_reports(&preview, &site.expand("warning: lease LEASE does not exist"));
        site.run(line).expect(code);
    }

    let granting = site.run("import keys.jsonl --leases keep --lease-ttl 1h --dry-run").expect(0);
    assert!(!granting.stderr_text().contains("warning"), "{granting}");
    let ended = site.run("import keys.jsonl --dry-run").expect(0);
    assert_reports(&ended, "whose lease has ended");
}

#[test]
fn import_looks_up_a_limited_number_of_leases() {
    let site = Site::new("many/", false);
    let line =
        |number| format!("{{\"key\":\"@{number}\",\"value\":\"v\",\"lease\":\"{number:016x}\"}}\n");
    site.write("keys.jsonl", &String::from_iter((1..=300).map(line)));
    let preview = site.run("import keys.jsonl --leases keep --dry-run").expect(1);
    assert_reports(&preview, "only 200 of the 300 leases are looked up");
    assert_reports(&preview, "200 leases do not exist");
}

#[test]
fn import_names_the_file_that_wins() {
    let site = Site::new("files/", false);
    site.write("base.yaml", "files: {db: localhost, port: 1}\n");
    site.write("prod.yaml", "files: {db: internal}\n");
    for (flags, winner, value) in
        [("--if-absent", "earlier", "localhost"), ("", "later", "internal")]
    {
        let line = format!("import base.yaml prod.yaml {flags}");
        let note =
            format!("note: several files contain 1 key ('files/db'): the {winner} file wins");
        assert_reports(&site.run(&format!("{line} --dry-run")).expect(0), &note);
        assert!(!site.run(&line).expect(0).stderr_text().contains("note"));
        assert_eq!(site.run("get @db --raw").stdout_text(), value);
    }
}

#[test]
fn import_says_that_a_bad_line_stops_all_writes() {
    let site = Site::new("bad/", false);
    site.write("keys.jsonl", "{\"key\":\"@a\",\"value\":\"1\"}\n{\"key\":\"\",\"value\":\"2\"}\n");
    let note = "the import would write nothing";
    assert_reports(&site.run("import keys.jsonl --dry-run").expect(1), note);
    assert_reports(&site.run("import keys.jsonl").expect(1), "nothing was sent");
    let going_on = site.run("import keys.jsonl --keep-going --dry-run").expect(1);
    assert!(!going_on.stderr_text().contains(note), "{going_on}");
}

#[test]
fn import_of_a_stream_refuses_revisions_of_another_cluster() {
    let site = Site::new("stream/", false);
    let export = site.run("export --prefix @src/ --endpoints DESTINATION").expect(0).stdout;
    let import =
        |flags| site.tool(&format!("import - --if-unchanged {flags}")).stdin(&*export).run();
    for flags in ["", "--dry-run", "--keep-going", "--keep-going --dry-run"] {
        assert_reports(&import(flags).expect(2), "--if-unchanged cannot compare revisions");
    }
}

#[test]
fn warnings_come_before_the_prompt() {
    let site = Site::new("prompt/", true);
    site.write("tree.yaml", "prompt: {dst: {b: 1, c: 1}, other: 1}\n");
    site.prepare("put @src/c 5 --lease LEASE; put @src/d 5");
    let before = site.keys();
    let mirror = format!("{MIRROR} --once --leases drop");
    #[rustfmt::skip]
    let cases = [
        ("copy @src/ @dst/", "Overwrite 3 keys?", "would get a lease"),
        ("rename @src/ @dst/ --overwrite", "Rename 4 keys, overwriting 3?", "would get a lease"),
        ("import tree.yaml --prefix @dst/ --leases drop", "Overwrite 2 keys?", "--prefix leaves out 1 key"),
        ("revert @src/ --prefix --rev REVISION", "Write 2 keys?", "never expire"),
        (&mirror, "Overwrite 3 keys at the destination?", "no lease at the destination"),
    ];
    for (line, prompt, warning) in cases {
        let shown = site.before_prompt(line, prompt);
        assert!(shown.contains(warning), "{line}: {shown}");
    }
    assert_eq!(site.keys(), before);
}

#[test]
fn wrong_direction_of_a_mirror_is_refused_and_is_shown_before_a_forced_prompt() {
    let site = Site::new("back/", false);
    site.prepare(&format!("{MIRROR} --once; put @src/new 1"));
    let source = &site.clusters[0].endpoints[0];
    let back = format!(
        "mirror {source} --endpoints DESTINATION --prefix @dst/ --dest-prefix @src/ --once --prune"
    );

    let danger = "can overwrite the originals";
    for flag in ["--dry-run", "--yes"] {
        assert_reports(&site.run(&format!("{back} {flag}")).expect(5), danger);
    }
    let forced = format!("{back} --force");
    let shown = site.before_prompt(&forced, "Delete 1 key found only at the destination?");
    assert!(shown.contains(danger), "{shown}");
    assert_eq!(site.run(&forced).expect(0).stderr_text().matches(danger).count(), 1);
}

#[test]
fn mirror_reads_its_checkpoint_file_without_a_lock() {
    let site = Site::new("lock/", false);
    let mirror = format!("{MIRROR} --checkpoint-file checkpoint.json");
    site.run(&format!("{mirror} --dry-run")).expect(0);
    assert_eq!(site.folder.path().read_dir().unwrap().count(), 0);

    let mut running = Running::start(site.tool(&mirror));
    running.wait_for_stderr("copied all keys");
    let beside = site.run(&format!("{mirror} --dry-run")).expect(0);
    assert!(!beside.stderr_text().contains("warning"), "{beside}");
}

#[test]
fn mirror_says_that_it_resumes_without_a_comparison() {
    let site = Site::new("resume/", false);
    site.prepare(&format!("{MIRROR} --once"));
    let note = "would copy only the source's changes since revision";
    assert_reports(&site.run(&format!("{MIRROR} --dry-run")).expect(0), note);
    assert!(!site.run(&format!("{MIRROR} --once --dry-run")).stderr_text().contains(note));
}

#[test]
fn preview_of_a_mirror_fails_if_its_checkpoint_may_not_be_read() {
    let destination = Cluster::start(&newest(), 1, &["--auth"]);
    for line in [
        "role add reader",
        "role grant-permission reader read denied/ --prefix",
        "user add reader:secret --role reader",
    ] {
        run(&destination, line).expect(0);
    }
    let to = format!("{} --dest-user reader:secret", destination.endpoints[0]);
    let site = Site::new("denied/", false);
    let line = format!("mirror {to} --prefix @ --once --dry-run --quiet");
    site.run(&format!("{line} --checkpoint-key own")).expect(7);
    site.run(&line).expect(7);
}

#[test]
fn preview_of_a_mirror_fails_at_a_checkpoint_that_its_run_refuses() {
    let site = Site::new("refused/", false);
    site.write("text", "no checkpoint");
    for (flag, code) in
        [("file text", 2), ("file missing/file", 2), ("file .", 2), ("key @src/a", 5)]
    {
        let mirror = format!("{MIRROR} --once --checkpoint-{flag}");
        site.run(&format!("{mirror} --dry-run")).expect(code);
        site.run(&mirror).expect(code);
    }
}

#[test]
fn mirror_that_is_refused_for_an_empty_source_leaves_no_checkpoint() {
    let site = Site::new("empty/", false);
    let empty = Cluster::start(&newest(), 1, &[]);
    for checkpoint in ["--checkpoint-file checkpoint.json", ""] {
        let mirror = format!("{MIRROR} --once --prune {checkpoint}");
        let refused = site.run(&format!("{mirror} --endpoints {}", empty.endpoints[0]));
        assert_reports(&refused.expect(5), "the source has no keys");
        site.run(&mirror).expect(0);
    }
}

#[test]
#[ignore = "slow: restarts a member"]
fn mirror_announces_no_deletions_after_a_restore_of_its_source() {
    let destination = Cluster::start(&newest(), 1, &[]);
    let mut source = Member::start(&newest(), &[]);
    let mirror = |source: &Member, flags: &str| {
        let line = format!("mirror {} --prefix k/ --once {flags}", destination.endpoints[0]);
        source.tool(words(&line)).run()
    };
    source.tool(words("put k/a 1")).run().expect(0);
    mirror(&source, "").expect(0);
    // The new timeline has the key at the checkpoint's revision, too, but with another value.
    source.restart_empty();
    for line in ["put k/a 2", "put k/b 2", "del k/a"] {
        source.tool(words(line)).run().expect(0);
    }

    assert_reports(
        &mirror(&source, "--prune --dry-run").expect(5),
        "the source is missing changes",
    );
    mirror(&source, "--prune").expect(5);
    mirror(&source, "--dry-run").expect(5);
    assert_eq!(mirror(&source, "--force --dry-run -o json").expect(0).json()["deletes"], 0);
    mirror(&source, "--force").expect(0);
    run(&destination, "get k/a --exit-code").expect(0);
}

#[test]
fn check_of_a_rename_is_not_charged_for_its_values() {
    let quota = 1_200_000;
    let flag = format!("--etcd-arg=--quota-backend-bytes={quota}");
    let cluster = Cluster::start(&newest(), 1, &[&flag]);
    put(&cluster, "app/a", &"v".repeat(700_000));
    wait_for("the value in the database", || {
        let status = run(&cluster, "endpoint status -w json").expect(0).json();
        status[0]["Status"]["dbSize"].as_u64().unwrap() > 700_000
    });

    run(&cluster, "rename app/ new/ --dry-run").expect(0);
    put(&cluster, "small", "v");
    assert_reports(&run(&cluster, "rename app/ new/"), "space");
}

#[test]
fn check_of_a_rename_is_not_charged_for_its_keys() {
    let flags = ["--etcd-arg=--quota-backend-bytes=700000", "--etcd-arg=--max-txn-ops=10000"];
    let cluster = Cluster::start(&newest(), 1, &flags);
    // etcd charges 256 bytes for each put.
    write_keys(&cluster, (0..3_000).map(|number| format!("a/{number}").into_bytes()), b"v");

    run(&cluster, "rename a/ b/ --dry-run").expect(0);
    put(&cluster, "small", "v");
}

#[test]
fn check_of_a_rename_covers_the_permission_for_each_lease() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    let lease = run(&cluster, "lease grant 1h -o json").expect(0).json()["id"].clone();
    let lease = lease.as_str().unwrap();
    for line in [
        "role add app",
        "role grant-permission app readwrite app/ --prefix",
        "user add app:secret --role app",
        "put app/old/1 v",
        &format!("put app/old/2 v --lease {lease}"),
        &format!("put other v --lease {lease}"),
    ] {
        run(&cluster, line).expect(0);
    }
    let rename =
        |flags| run(&cluster, &format!("rename app/old/ app/new/ --user app:secret {flags}"));
    assert_eq!(rename("--dry-run").code, rename("").code);
}

#[test]
fn rename_that_is_too_large_fails_its_preview() {
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--max-request-bytes=100000"]);
    for (prefix, size, code) in [("fits/", 49_000, 0), ("exceeds/", 51_000, 1)] {
        for key in ["a", "b"] {
            put(&cluster, &format!("{prefix}{key}"), &"v".repeat(size));
        }
        for flags in ["--dry-run", ""] {
            let line = format!("rename {prefix} new/{prefix} {flags}");
            let renamed = tool(&cluster, words(&line)).run().expect(code);
            assert_eq!(renamed.stderr_text().contains("--batched"), code != 0, "{renamed}");
        }
    }
}
