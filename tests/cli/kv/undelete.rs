//! `undelete`: finding the last deletion, and restoring its keys.

use std::time::Duration;

use age::secrecy::ExposeSecret;
use serde_json::json;
use tokio::net::TcpStream;

use super::revert::{SERVERS, content};
use crate::recovery::{Logged, assert_ends};
use crate::support::{
    Cluster, Terminal, count_keys, deployments, file, grpc_proxy, newest, offline_line, put, run,
    stdout_of, tool, words, write_keys, write_revisions,
};

#[test]
fn undelete_restores_the_last_deletion() {
    SERVERS.each_deployment(|server| {
        for key in ["u/1", "u/2", "u/3", "u/early"] {
            put(server, key, "old");
        }
        run(server, "del u/early").expect(0);
        put(server, "u/again", "old");
        run(server, "del u/again").expect(0);
        put(server, "u/again", "new");
        run(server, "del u/ --prefix --yes").expect(0);
        put(server, "u/2", "new");
        // An expired key is no accident.
        run(server, "lease grant 600 --id 7e57").expect(0);
        run(server, "put u/leased x --lease 7e57").expect(0);
        run(server, "lease revoke 7e57").expect(0);
        let done = run(server, "undelete u/ --prefix").expect(0);
        assert!(done.stdout_text().starts_with("restored 3 keys "), "{done}");
        let (_, earlier) = done.stderr_text().split_once("previous one is revision ").unwrap();
        let (deletion, advice) = earlier.split_once(':').unwrap();
        assert!(advice.starts_with(" its keys were created again"), "{done}");
        let now = "u/1 old u/2 new u/3 old u/again new ";
        assert_eq!(content(server, "u/"), now);
        let line = format!("undelete u/ --prefix --rev {deletion}");
        let nothing = run(server, &line);
        let reason = "no keys from that state are missing\n";
        assert!(nothing.expect(0).stderr_text().starts_with(reason));
        run(server, "undelete u/leased").expect(0);
        run(server, "undelete u/early").expect(0);
        assert_eq!(count_keys(server, "u/"), 6);
        let none = run(server, "undelete u/none").expect(4);
        assert!(none.stderr_text().contains("no deletion of 'u/none'"), "{none}");
    });
}

#[test]
fn keys_that_were_created_again_are_reported_from_every_source() {
    let logged = Logged::start(&newest());
    let write = |key: &str, value| put(&logged.server, &format!("db/{key}"), value);
    write("updated", "old");
    write("equal", "old");
    write("gone", "old");
    let revision = write("settings", "tuned");
    std::fs::create_dir(logged.path("b")).unwrap();
    let key = age::pq::Identity::generate();
    std::fs::write(logged.path("key.txt"), key.to_string().expose_secret()).unwrap();
    logged.run(&format!("backup create b --encrypt-to {}", key.to_public()));
    let index = logged.mark();
    logged.copy_log("before", 0);
    logged.run("del db/e db/t --range --yes");
    write("updated", "new");
    write("equal", "old");
    write("settings", "default");

    let warning = "1 key that has had a different value since a deletion or a restore: db/settings";
    for source in [
        String::new(),
        format!("--rev {revision}"),
        "--from b --identity key.txt".to_owned(),
        "--at 2100-01-01 --backups b --identity key.txt".to_owned(),
        "--from m1 --wal".to_owned(),
        format!("--from m1 --wal --until-index {index}"),
        format!("--from before --wal --until-index {index}"),
    ] {
        let planned = logged.run(&format!("undelete db/ --prefix --dry-run --quiet {source}"));
        assert_eq!(planned.stdout_text(), "+ db/gone\n");
        let (_, advice) = planned.stderr_text().split_once(warning).expect(&source);
        if source.contains("--wal") {
            assert_eq!(advice, "\n");
            continue;
        }
        let revert = advice.split('`').nth(1).unwrap().strip_prefix("etcdtool ").unwrap();
        if source.starts_with("--from b ") {
            // The next backup would change the meaning of the directory.
            assert!(revert.contains("--from b/etcd-"), "{revert}");
        }
        let reverted = logged.run(&format!("{revert} --dry-run --values"));
        assert_eq!(reverted.stdout_text(), "~ db/settings\n    -default\n    +tuned\n");
    }

    let done = logged.run("undelete db/ --prefix -o json").json();
    assert_eq!(done["recreated"], json!([{"key": "db/settings"}]));
    let now = "db/equal old db/gone old db/settings default db/updated new ";
    assert_eq!(content(&logged.server, "db/"), now);
}

/// `del --match` deletes many keys in several transactions.
#[test]
fn undelete_restores_all_transactions_of_a_deletion() {
    for deployment in deployments() {
        // Writes of other tests between the transactions would make the beginning unclear.
        let server = &Cluster::deploy(&deployment, &[]);
        let keys = (0..1000).map(|number| format!("many/{number:03}").into_bytes());
        write_keys(server, keys, b"v");
        run(server, "del many/999").expect(0);
        run(server, "del many/ --prefix --match many/*").expect(0);
        // A part of the range lacks the beginning.
        let unclear = run(server, "undelete many/2 --prefix").expect(5);
        assert_eq!(count_keys(server, "many/"), 0);
        let (_, advice) = unclear.stderr_text().split_once("--rev ").unwrap();
        let (revision, _) = advice.split_once(' ').unwrap();
        run(server, &format!("undelete many/2 --prefix --rev {revision}")).expect(0);
        assert_eq!(count_keys(server, "many/"), 100);
        run(server, "undelete many/ --prefix").expect(0);
        assert_eq!(count_keys(server, "many/"), 999);
    }
}

#[test]
fn clean_up_from_before_the_keys_existed_is_a_separate_deletion() {
    let server = &Cluster::start(&newest(), 1, &[]);
    for numbers in [100..120, 200..230] {
        let mail = numbers.clone().map(|number| format!("jobs/mail/{number}"));
        let print = numbers.take(3).map(|number| format!("jobs/print/{number}"));
        write_keys(server, mail.chain(print).map(String::into_bytes), b"done");
        run(server, "del jobs/ --prefix --grep done").expect(0);
    }
    run(server, "undelete jobs/mail/ --prefix").expect(0);
    assert_eq!(["jobs/mail/1", "jobs/mail/2"].map(|it| count_keys(server, it)), [0, 30]);
}

#[test]
fn undelete_restores_a_deletion_of_small_transactions() {
    let server = Cluster::start(&newest(), 1, &["--etcd-arg=--max-txn-ops=16"]);
    let keys = (0..100).map(|number| format!("small/{number}").into_bytes());
    write_keys(&server, keys, b"v");
    let deleted = run(&server, "del small/ --prefix --grep v -o json").expect(0);
    assert!(deleted.stderr_text().starts_with(r#"{"undo":"etcdtool "#), "{deleted}");
    run(&server, "undelete small/ --prefix").expect(0);
    assert_eq!(count_keys(&server, "small/"), 100);
}

/// The first search covers a part of the deletion, and then nothing of it.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn undelete_finds_a_deletion_behind_many_revisions() {
    let server = &Cluster::start(&newest(), 1, &[]);
    let keys = (0..600).map(|number| format!("far/{number}").into_bytes());
    write_keys(server, keys, b"v");
    run(server, "del far/ --prefix --match far/*").expect(0);
    for later in [897, 300] {
        write_revisions(server, "near", later);
        let planned = stdout_of(server, "undelete far/ --prefix --dry-run -o jsonl");
        assert_eq!(planned.lines().count(), 600);
    }
}

#[test]
fn undelete_fails_if_the_key_stays_missing() {
    let server = SERVERS.newest();
    let before = put(server, "lacking/other", "1");
    let backup = file("lacking.db", "");
    let backup = backup.to_str().unwrap();
    run(server, &format!("snapshot save {backup}")).expect(0);
    let last = put(server, "lacking/dir/key", "1");
    run(server, "del lacking/dir/key").expect(0);
    for (line, message) in [
        (format!("lacking/dir/key --from {backup}"), "does not have"),
        (format!("lacking/dir/ --prefix --rev {before}"), "does not have"),
        (format!("lacking/dir --rev {last}"), "--prefix finds 1 key"),
    ] {
        let missing = run(server, &format!("undelete {line}")).expect(4);
        assert!(missing.stderr_text().contains(message), "{missing}");
    }
}

#[test]
#[ignore = "slow: many revisions"]
fn deletion_is_restored_whole_after_many_writes_between_its_transactions() {
    let server = &Cluster::start(&newest(), 1, &[]);
    write_keys(server, (10..30).map(|number| format!("gap/{number}").into_bytes()), b"v");
    // These are the transactions of `del --batched` with a limit of 10 operations.
    delete_in_order(server, &[28, 29, 27, 26, 25, 24, 23, 22, 21, 20]);
    // The first search covers fewer revisions.
    write_revisions(server, "other", 1100);
    delete_in_order(server, &[19, 18, 17, 16, 15, 14, 13, 12, 11, 10]);
    run(server, "undelete gap/ --prefix").expect(0);
    assert_eq!(count_keys(server, "gap/"), 20);
}

#[test]
fn short_last_batch_after_many_writes_is_not_restored_alone() {
    let server = &Cluster::start(&newest(), 1, &[]);
    write_keys(server, (10..23).map(|number| format!("gap/{number}").into_bytes()), b"v");
    delete_in_order(server, &[21, 22, 20, 19, 18, 17, 16, 15, 14, 13]);
    write_revisions(server, "other", 150);
    delete_in_order(server, &[12, 11, 10]);

    let unclear = run(server, "undelete gap/ --prefix").expect(5);
    assert_eq!(count_keys(server, "gap/"), 0);
    let advice = unclear.stderr_text().split("--rev ").skip(1);
    let revisions = Vec::from_iter(advice.map(|text| text.split(' ').next().unwrap()));
    for (revision, keys) in [(revisions[1], 3), (revisions[0], 13)] {
        run(server, &format!("undelete gap/ --prefix --rev {revision}")).expect(0);
        assert_eq!(count_keys(server, "gap/"), keys);
    }
}

/// Deletes these keys under `gap/` in one transaction.
fn delete_in_order(server: &Cluster, numbers: &[u32]) {
    let requests = numbers.iter().map(|number| format!("del gap/{number}\n"));
    let script = format!("\n{}\n\n", String::from_iter(requests));
    tool(server, ["txn"]).stdin(script).run().expect(0);
}

#[test]
fn hint_for_keys_with_a_lease_names_the_first_transaction() {
    let server = &Cluster::start(&newest(), 1, &[]);
    run(server, "lease grant 600 --id 5").expect(0);
    let records = (0..300).map(|n| format!(r#"{{"key":"e/{n}","value":"x","lease":"5"}}"#) + "\n");
    let import = tool(server, words("import - --leases keep"));
    import.stdin(String::from_iter(records)).run().expect(0);
    run(server, "del e/ --prefix --batched").expect(0);

    let hinted = assert_ends(run(server, "undelete e/ --prefix"), 4, &["--ended-leases permanent"]);
    let (_, advice) = hinted.stderr_text().split_once("--rev ").unwrap();
    let (revision, _) = advice.split_once(' ').unwrap();
    run(server, &format!("undelete e/ --prefix --rev {revision}")).expect(0);
    assert_eq!(count_keys(server, "e/"), 300);
}

#[test]
fn no_key_with_a_lease_becomes_permanent_or_is_left_out_silently() {
    let logged = Logged::start(&newest());
    for line in ["lease grant 600 --id 5", "put app/lock me --lease 5", "put app/k v"] {
        logged.run(line);
    }
    logged.run("snapshot save old.db");
    let check = |line: &str, code: i32, keys: &str| {
        logged.run("del app/ --prefix");
        logged.tool(&format!("{line} --dry-run")).run().expect(code);
        let hints: &[&str] = if code == 5 { &["--ended-leases skip", "permanent"] } else { &[] };
        assert_ends(logged.tool(line).run(), code, hints);
        assert_eq!(content(&logged.server, "app/"), keys, "{line}");
    };
    let (one, both) = ("app/k v ", "app/k v app/lock me ");

    // The keys exist in revision 3, and revision 4 deletes them.
    check("undelete app/ --prefix", 5, one);
    check("undelete app/ --prefix --rev 3", 0, both);
    check("undelete app/ --prefix --ended-leases skip", 0, one);
    logged.run("lease revoke 5");
    for command in ["undelete", "revert"] {
        for (arguments, code, keys) in [
            ("app/ --prefix --rev 3", 0, one),
            ("app/ --prefix --from old.db", 5, one),
            ("app/ --prefix --from old.db --ended-leases skip", 0, one),
            ("app/ --prefix --from old.db --ended-leases permanent", 0, both),
            ("app/l --prefix --rev 3", 5, ""),
            ("app/l --prefix --rev 3 --ended-leases skip", 0, ""),
            ("app/lock --rev 3", 0, "app/lock me "),
        ] {
            check(&format!("{command} {arguments}"), code, keys);
        }
    }
    logged.run("revert app/ --prefix --from old.db");

    logged.run("lease grant 600 --id 6");
    let deletion = logged.run("put gone x --lease 6 -o json").json()["header"]["revision"].clone();
    logged.run("del gone");
    logged.run("lease revoke 6");
    let undo = format!("revert gone --changes {}", deletion.as_i64().unwrap() + 1);
    for (flag, code) in [("", 5), ("--ended-leases skip", 0), ("--ended-leases permanent", 2)] {
        logged.tool(&format!("{undo} {flag}")).run().expect(code);
    }
}

#[test]
fn lease_that_ends_during_the_prompt_is_no_failure() {
    let server = SERVERS.newest();
    run(server, "lease grant 600 --id e1").expect(0);
    run(server, "put ending/deleted old --lease e1").expect(0);
    let before = put(server, "ending/permanent", "old");
    run(server, "del ending/deleted").expect(0);
    run(server, "put ending/permanent new --lease e1").expect(0);

    let line = format!("revert ending/ --prefix --rev {before}");
    let mut terminal = Terminal::start(tool(server, words(&line)));
    terminal.wait_for("[y/N] ");
    run(server, "lease revoke e1 --yes").expect(0);
    terminal.type_line("y");
    let (shown, code) = terminal.end();
    assert!(code == 0 && shown.contains("skipping 1 key"), "{shown}");
    assert_eq!(content(server, "ending/"), "ending/permanent old ");
}

#[test]
fn lease_that_ends_just_before_the_write_is_no_failure() {
    let server = SERVERS.newest();
    run(server, "lease grant 600 --id e2").expect(0);
    run(server, "put late/lock holder --lease e2").expect(0);
    let before = put(server, "late/other", "old");
    run(server, "del late/ --prefix").expect(0);

    let member = server.endpoints[0].trim_start_matches("http://").to_owned();
    let proxy = grpc_proxy::start(move |call| {
        let member = member.clone();
        async move {
            if call.text().contains("holder") {
                offline_line(&format!("lease revoke e2 --endpoints {member}")).run();
            }
            call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
        }
    });
    let line = format!("undelete late/ --prefix --rev {before} --endpoints {proxy}");
    assert_ends(run(server, &line), 0, &["skipping 1 key"]);
    assert_eq!(content(server, "late/"), "late/other old ");
}
