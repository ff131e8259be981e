//! `copy`, and what `rename` has in common with it.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use etcdtool_client::base::{Progress, Reporter, Unit};
use etcdtool_keys::PrefixRewrite;
use etcdtool_keys::copy_rename::{CopyOptions, CopyRequest, LeasePolicy, copy};
use rustix::process::Signal;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use crate::support::{
    Action, Cluster, Proxy, Running, Servers, SlowProxy, Terminal, block_on, connection,
    count_keys, file, newest, offline, run, scratch, stdout_of, tool, wait_for, words,
};

pub(super) static SERVERS: Servers = Servers::new();

static DESTINATIONS: Servers = Servers::new();

/// Writes three keys below `prefix`, the last one with a lease.
pub(super) fn fill(server: &Cluster, prefix: &str) {
    run(server, &format!("put {prefix}a one")).expect(0);
    run(server, &format!("put {prefix}b two")).expect(0);
    // Another test may have granted the lease.
    let granted = run(server, "lease grant 6000 --id 77");
    assert!(granted.code == 0 || granted.stderr_text().contains("lease already exists"));
    run(server, &format!("put {prefix}c/d three --lease 77")).expect(0);
}

/// Keys without `prefix`, values and leases.
pub(super) fn below(server: &Cluster, prefix: &str) -> Vec<(String, String, String)> {
    let got = run(server, &format!("get {prefix} --prefix -o json")).expect(0);
    let document = got.json();
    let kvs = document["kvs"].as_array().unwrap().clone();
    let text = |value: &serde_json::Value| value.as_str().unwrap_or_default().to_owned();
    kvs.iter()
        .map(|kv| {
            let key = text(&kv["key"]);
            let key = key.strip_prefix(prefix).unwrap().to_owned();
            (key, text(&kv["value"]), text(&kv["lease"]))
        })
        .collect()
}

pub(super) fn hidden_progress() -> Progress {
    let reporter = Reporter::new(Box::new(std::io::sink()), "etcdtool", true, 0);
    reporter.progress("", None, Unit::Items)
}

#[test]
fn copy_keeps_values_and_leases() {
    SERVERS.each(|server| {
        fill(server, "from/");
        run(server, "put to/a other").expect(0);
        run(server, "put to/more stays").expect(0);
        let answer = |flags: &str| {
            let line = format!("copy from/ to/ -o json {flags}");
            let mut answer = run(server, &line).expect(0).json();
            assert!(answer["revision"].as_i64() > Some(1));
            answer["revision"].take();
            answer
        };
        let counts = |dry: bool, new: u64, changed: u64, unmet: u64| {
            json!({"dry_run": dry, "complete": true, "revision": null, "new": new, "changed": changed, "equal": 0,
                "unmet": unmet, "refused": 0, "leases_dropped": 0, "left_out": 0})
        };
        assert_eq!(answer("--dry-run"), counts(true, 2, 1, 0));
        assert_eq!(answer("--dry-run --if-absent"), counts(true, 2, 0, 1));
        assert_eq!(below(server, "to/").len(), 2);
        assert_eq!(answer("--if-absent"), counts(false, 2, 0, 1));
        assert_eq!(below(server, "to/")[0].1, "other");
        assert_eq!(
            stdout_of(server, "copy from/ to/"),
            "copied 1 key, overwriting 1; 2 already equal\n"
        );
        assert_eq!(
            stdout_of(server, "copy from/ to/"),
            "copied 0 keys; 3 already equal\n"
        );
        let mut copies = below(server, "to/");
        assert_eq!(copies.remove(3).1, "stays");
        assert_eq!(copies, below(server, "from/"));
        assert_ne!(copies[2].2, "");
        assert_eq!(
            stdout_of(server, "copy none/ to/"),
            "copied 0 keys\n"
        );
        // Such a copy would read keys that it has written.
        for line in [
            "copy from/ from/x/",
            "copy from/x/ from/",
            "copy from/ from/",
        ] {
            run(server, line).expect(2);
        }
    });
}

#[test]
fn copy_to_another_cluster_leaves_out_leased_keys_unless_told_otherwise() {
    let (source, destination) = (SERVERS.newest(), DESTINATIONS.newest());
    fill(source, "far/");
    let to = destination.endpoints.join(",");
    for (flags, code, counts, keys) in [
        ("--dry-run", 5, "would copy 2 keys; 1 with a lease left out", 0),
        ("", 5, "copied 2 keys; 1 with a lease left out", 2),
        ("--skip-leased", 0, "copied 0 keys; 2 already equal; 1 with a lease left out", 2),
        ("--leases drop", 0, "copied 1 key; 2 already equal", 3),
        // The key has that value already.
        ("", 0, "copied 0 keys; 3 already equal", 3),
    ] {
        let ended = run(source, &format!("copy far/ far/ --to {to} {flags}")).expect(code);
        assert_eq!(ended.stdout_text(), format!("{counts}\n"));
        let names_flags =
            ["--skip-leased", "--leases drop"].map(|it| ended.stderr_text().contains(it));
        assert_eq!(names_flags, [code == 5; 2], "{ended}");
        assert_eq!(below(destination, "far/").len(), keys);
    }
    let mut wanted = below(source, "far/");
    wanted[2].2.clear();
    assert_eq!(below(destination, "far/"), wanted);
    // The name of a context as destination. The source itself is refused.
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let file = folder.path().join("config.toml");
    let text = format!(
        "[contexts.there]\nendpoints = [\"{}\"]\n[contexts.here]\nendpoints = [\"{}\"]\n",
        destination.endpoints[0], source.endpoints[0]
    );
    std::fs::write(&file, text).unwrap();
    let file = file.to_str().unwrap();
    let line = format!("copy far/ far/ --to there --config {file}");
    assert_eq!(stdout_of(source, &line), "copied 0 keys; 3 already equal\n");
    run(source, &format!("copy far/ far/ --to here --config {file}")).expect(2);
}

#[test]
fn flags_for_leases_also_apply_within_a_cluster() {
    let server = SERVERS.newest();
    fill(server, "leased/");
    run(server, "copy leased/ skipped/ --skip-leased").expect(0);
    assert_eq!(below(server, "skipped/").len(), 2);
    run(server, "copy leased/ dropped/ --leases drop").expect(0);
    assert_eq!(below(server, "dropped/")[2].2, "");
}

#[test]
fn copy_and_rename_exit_with_8_after_a_lost_response() {
    let server = Cluster::start(&newest(), 1, &[]);
    fill(&server, "lost/");
    let lose = |line: &str, last_words: &str| {
        let proxy = Proxy::losing_response_to(&server.endpoints[0], last_words);
        let line = format!("{line} --endpoints {}", proxy.endpoint());
        offline(words(&line)).run().expect(8).stderr_text().to_owned()
    };
    let before = below(&server, "lost/");
    let renamed = lose("rename lost/ found/", "found/c/d");
    assert!(renamed.contains("may or may not have been applied"), "{renamed}");
    wait_for("the new names", || below(&server, "found/") == before);
    let copied = lose("copy found/ again/", "again/c/d");
    assert!(copied.contains("may or may not have been applied"), "{copied}");
    let hints = "hint: keys written: 0, perhaps more, and some changes may still be applied later; run the command again to write the rest, or with --dry-run to count them\n";
    assert!(copied.ends_with(hints), "{copied}");
    wait_for("the copies", || below(&server, "again/") == before);
    let dry = run(&server, "copy found/ again/ --dry-run").expect(0);
    assert_eq!(dry.stdout_text(), "would copy 0 keys; 3 already equal\n");
}

/// Clusters that were started with the same flags have the same ID, but different revisions.
#[test]
fn copy_reads_the_latest_revision_of_the_destination() {
    let [source, destination] = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
    run(&source, "put alike/k v").expect(0);
    // Equal only at the revision of the source.
    run(&destination, "put alike/k v").expect(0);
    run(&destination, "put alike/k other").expect(0);
    let timeout = Duration::from_mins(1);
    let request = CopyRequest {
        source: connection(&source, timeout),
        destination: connection(&destination, timeout),
        is_one_cluster: true,
        leased: LeasePolicy::Keep,
        is_exact: false,
        rewrite: PrefixRewrite::new("alike/", "alike/"),
        timeout,
    };
    let options = CopyOptions {
        if_absent: false,
        confirmed_at: None,
        is_dry_run: false,
        stop: &CancellationToken::new(),
        progress: &hidden_progress(),
    };
    let (_, counts) = block_on(copy(&request, options)).unwrap();
    assert_eq!((counts.changed, counts.equal), (1, 0));
    assert_eq!(below(&destination, "alike/")[0].1, "v");
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn interrupted_copy_reports_the_written_keys() {
    let (source, destination) = (SERVERS.newest(), DESTINATIONS.newest());
    for number in 0..20 {
        tool(source, ["put", &format!("half/{number:02}")])
            .stdin(vec![b'v'; 100_000])
            .run()
            .expect(0);
    }
    let passed = Arc::new(AtomicUsize::new(0));
    let proxy = Proxy::filtering(&source.endpoints[0], move |chunk, _| {
        match passed.fetch_add(chunk.len(), Ordering::SeqCst) {
            0..1_500_000 => Action::Forward,
            _ => Action::Hold,
        }
    });
    let (from, to) = (proxy.endpoint(), destination.endpoints.join(","));
    let line = format!("copy half/ half/ --to {to} --endpoints {from} --command-timeout 3s");
    let ended = offline(words(&line)).run().expect(1);
    // Writes in progress are completed and counted.
    let written = below(destination, "half/").len();
    assert!((1..20).contains(&written), "{written}");
    let message = format!("keys written: {written}; ");
    assert!(ended.stderr_text().contains(&message), "{ended}");
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn interrupted_copy_and_rename_can_be_continued() {
    let server = Cluster::start(&newest(), 1, &[]);
    let line = |number| format!("{{\"key\":\"slow/{number:04}\",\"value\":\"x\"}}\n");
    let lines: String = (0..4_000).map(line).collect();
    tool(&server, ["import", "-"]).stdin(lines).run().expect(0);
    // All transactions that may be sent at once wait for these responses.
    let delayed = ["copied/02", "renamed/02"];
    let proxy = SlowProxy::delaying(&server.endpoints[0], &delayed, Duration::from_secs(3));
    for (line, done) in
        [("copy slow/ copied/", "copied"), ("rename slow/ renamed/ --batched", "renamed")]
    {
        let prefix = format!("{done}/");
        let program = |flags: &str| {
            let line = format!("{line} {flags} --endpoints {}", proxy.endpoint());
            offline(words(&line))
        };
        let running = Running::start(program(""));
        wait_for("the first keys", || count_keys(&server, &prefix) >= 2_000);
        let (code, stdout, stderr) = running.signal(Signal::INT);
        assert_eq!(code, 130, "{stderr}");
        let there = count_keys(&server, &prefix);
        assert!((2_000..4_000).contains(&there), "{there}");
        assert!(stdout.replace(',', "").starts_with(&format!("{done} {there} keys")), "{stdout}");
        let (thousands, rest) = (there / 1_000, there % 1_000);
        let message = format!(
            "interrupted: {thousands},{rest:03} of 4,000 keys {done}; run the same command again to finish\n"
        );
        assert!(stderr.ends_with(&message), "{stderr}");
        let finished = run(&server, &format!("{line} -o json")).expect(0).json();
        assert_eq!(finished["complete"], Value::Bool(true));
        assert_eq!(count_keys(&server, &prefix), 4_000);
    }
}

#[test]
fn other_data_over_kubernetes_objects_needs_force() {
    let server = SERVERS.newest();
    let object = "/registry/pods/default/web";
    let write = |value: &[u8]| tool(server, ["put", object]).stdin(value).run().expect(0);
    let restore = || write(b"k8s\0\n\x0c");
    assert_eq!(restore().stderr_text(), "");
    assert_eq!(restore().stderr_text(), "");
    let danger = format!("1 Kubernetes object with other data (first '{object}')");

    run(server, "put /other/pods/default/web text").expect(0);
    let folder = tempfile::tempdir().unwrap();
    let txn = folder.path().join("txn");
    std::fs::write(&txn, format!("\nput {object} text\n\n\n")).unwrap();
    let txn = txn.to_str().unwrap();
    for line in [
        format!("put {object} text"),
        format!("txn --file {txn}"),
        "copy /other/ /registry/".to_owned(),
        "rename /other/ /registry/ --overwrite".to_owned(),
    ] {
        restore();
        let previews = if line.starts_with("txn") { "" } else { "--dry-run" };
        for flag in ["--yes", previews] {
            let refused = run(server, &format!("{line} {flag}")).expect(5);
            assert!(refused.stderr_text().contains(&danger), "{line}: {refused}");
        }
        assert_eq!(Terminal::start(tool(server, words(&line))).end().1, 5, "{line}");
        assert!(!stdout_of(server, &format!("get {object}")).contains("text"), "{line}");

        let forced = run(server, &format!("{line} --force")).expect(0);
        assert_eq!(forced.stderr_text().matches(&danger).count(), 1, "{line}: {forced}");
        assert!(stdout_of(server, &format!("get {object}")).contains("text"), "{line}");
    }
    assert_eq!(write(b"more").stderr_text(), "");
}

#[test]
fn copy_and_rename_usage_errors_exit_with_2() {
    for line in [
        "copy a",
        "copy a/ a/",
        "rename a/ a/",
        "rename a a --exact",
        "copy a '' --exact",
        "rename a/ a/b/",
        "rename '' b/",
        "rename a/b/ a/",
        "copy a/ b/ -w json",
        "copy a/ b/ --dest-user reader",
        "copy a/ b/ --skip-leased --leases drop",
        "copy a/ b/ --to nowhere:x",
    ] {
        offline(words(line)).run().expect(2);
    }
}

#[test]
fn copy_and_rename_prompt_on_a_terminal() {
    let server = SERVERS.newest();
    fill(server, "asked/");
    for key in ["a", "b", "c/d"] {
        run(server, &format!("put lose/{key} other")).expect(0);
    }
    for (line, question) in [
        ("copy asked/ lose/", "Overwrite 3 keys? [y/N] "),
        ("rename asked/ unasked/", "Rename 3 keys? [y/N] "),
    ] {
        let mut terminal = Terminal::start(tool(server, words(line)));
        terminal.wait_for(question);
        terminal.type_line("n");
        assert_eq!(terminal.end().1, 5);
    }
    assert_eq!(below(server, "lose/")[0].1, "other");
    assert_eq!(below(server, "unasked/"), []);
    let terminal = Terminal::start(tool(server, words("rename asked/ unasked/ --yes")));
    assert_eq!(terminal.end().1, 0);
    assert_eq!(below(server, "unasked/").len(), 3);
}

#[test]
fn copy_keeps_keys_that_were_written_during_the_prompt() {
    let server = SERVERS.newest();
    for key in ["a", "b", "c", "d"] {
        run(server, &format!("put early/{key} copied")).expect(0);
    }
    run(server, "put late/a old").expect(0);
    run(server, "put late/b old").expect(0);
    let mut terminal = Terminal::start(tool(server, words("copy early/ late/")));
    terminal.wait_for("Overwrite 2 keys? [y/N] ");
    run(server, "put late/b changed").expect(0);
    run(server, "put late/c created").expect(0);
    terminal.type_line("y");
    terminal.wait_for("kept 2 keys that another client wrote");
    assert_eq!(terminal.end().1, 5);
    let values = run(server, "get late/ --prefix --print-value-only").expect(0);
    assert_eq!(values.stdout_text(), "copied\nchanged\ncreated\ncopied\n");
}

#[test]
fn hint_for_a_denied_write_is_about_the_destination() {
    let (source, destination) = (SERVERS.newest(), Cluster::start(&newest(), 1, &["--auth"]));
    run(source, "put denied/a 1").expect(0);
    run(&destination, "user add guest:secret").expect(0);
    let to = &destination.endpoints[0];
    let line = format!("copy denied/ copied/ --to {to} --dest-user guest:secret");
    let denied = run(source, &line).expect(7);
    let (_, error) = denied.stderr_text().split_once("error:").unwrap();
    assert!(error.contains("--dest-user") && !error.contains("`etcdtool"), "{error}");
}

#[test]
fn exact_selects_one_key_and_a_key_as_prefix_needs_a_flag() {
    SERVERS.each(|server| {
        let names = || stdout_of(server, "get one/ --prefix --keys-only").replace("one/", "");
        for key in ["one/db", "one/db-pässword"] {
            run(server, &format!("put {key} x")).expect(0);
        }
        for command in ["copy", "rename"] {
            let line = format!("{command} one/db one/store");
            for flag in ["--yes", "--dry-run"] {
                let refused = run(server, &format!("{line} {flag}")).expect(5);
                assert!(refused.stderr_text().contains("--exact one/db one/store`"), "{refused}");
            }
            for (flag, warns) in [("--prefix", false), ("--force", true)] {
                let dry = run(server, &format!("{line} {flag} --dry-run -o json")).expect(0);
                assert_eq!(dry.stderr_text().contains("also selects 1 other key"), warns, "{dry}");
                assert_eq!(dry.json()["new"], 2);
            }
            assert!(stdout_of(server, &format!("{command} -h")).contains("--prefix"));
            run(server, &format!("{command} one/d one/x --exact")).expect(4);
        }
        for line in [
            "copy one/db one/db.bak --exact",
            "rename one/db one/store --exact",
            "rename one/store one/store2 --exact --batched",
        ] {
            assert_eq!(run(server, line).expect(0).stderr_text(), "");
        }
        assert_eq!(names(), "db-pässword\ndb.bak\nstore2\n");
    });
}

#[test]
fn overlapping_names_mean_one_key_if_there_is_no_other() {
    let server = SERVERS.newest();
    for value in ["1", "2"] {
        run(server, &format!("put near/config {value}")).expect(0);
        run(server, "copy near/config near/config.bak").expect(0);
        assert_eq!(stdout_of(server, "get near/config.bak --raw"), value);
    }
    run(server, "rename near/config.bak near/config --overwrite").expect(0);
    assert_eq!(count_keys(server, "near/"), 1);
    run(server, "put near/config2 x").expect(0);
    for line in ["copy near/config near/config.bak", "rename near/conf near/conf.bak"] {
        let refused = run(server, line).expect(2);
        assert!(refused.stderr_text().contains("--exact"), "{refused}");
    }
    assert_eq!(count_keys(server, "near/"), 2);
}

#[test]
fn destination_that_names_a_context_is_refused() {
    let server = SERVERS.newest();
    run(server, "put at-context/a 1").expect(0);
    let config = format!("[contexts.prod]\nendpoints = ['{}']\n", server.endpoints[0]);
    let config = file("at-context.toml", &config);
    for command in ["copy", "rename"] {
        let to = |destination: &str| {
            let line = format!("{command} at-context/ {destination} --config {}", config.display());
            run(server, &line)
        };
        for destination in ["@prod", "@prod/app/", "@prod:app/"] {
            let refused = to(destination).expect(5);
            assert!(refused.stderr_text().contains("--to prod"), "{refused}");
        }
        to(&format!("@production/{command}/")).expect(0);
    }
    let written = stdout_of(server, "get @prod --prefix --keys-only");
    assert_eq!(written, "@production/copy/a\n@production/rename/a\n");
}
