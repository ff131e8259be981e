//! Conditional writes have etcd's result, or are not sent.

use super::{Kine, each};
use crate::support::{
    Cluster, newest, offline_etcdctl, put, run, successful_calls, txn_from_stdin, words,
};

#[test]
#[ignore = "full: kine"]
fn transaction_that_kine_would_misread_is_not_sent() {
    each(|kine| {
        let revision = kine.put("/k/a", "old");
        kine.put("/k/b", "old");
        let before = kine.stdout("get /k/ --prefix -o jsonl");
        let unchanged = format!("mod(\"/k/a\") = \"{revision}\"");

        let mut runs = Vec::new();
        for txn in [
            format!("{unchanged}\n\nput /k/b new\n\nget /k/a\n\n"),
            format!("{unchanged}\n\nput /k/a new\n\nget /k/b\n\n"),
            format!("{unchanged}\n\nput /k/a new\n\nget /k/a --rev 1\n\n"),
            format!("{unchanged}\n\ndel /k/b\n\nget /k/a\n\n"),
            format!("{unchanged}\n\ndel /k/a --prefix\n\nget /k/a\n\n"),
            "mod(\"/k/a\") = \"0\"\n\nput /k/c new\n\n\n".to_owned(),
            "mod(\"/k/a\") = \"0\"\n\ndel /k/b\n\n\n".to_owned(),
            format!("{unchanged}\n\nput /k/b new\n\n\n"),
            format!("{unchanged}\n\nput /k/a --ignore-value\n\n\n"),
            format!("{unchanged}\n\ndel /k/ --prefix\n\n\n"),
        ] {
            runs.push(kine.tool("txn").stdin(txn).run());
        }
        assert!(runs[0].stderr_text().contains("ignore all but one of the keys"), "{}", runs[0]);
        runs.push(kine.run(&format!("put /k/a --ignore-value --if-mod-rev {revision}")));
        runs.push(kine.run("put /k/c new --ignore-lease --if-mod-rev 0"));
        runs.push(kine.run("del /k/a --if-mod-rev 0"));

        for refused in runs {
            let refused = refused.expect(1);
            assert!(refused.stderr_text().contains("kine, which would"), "{refused}");
        }
        assert_eq!(kine.stdout("get /k/ --prefix -o jsonl"), before);
    });
}

#[test]
#[ignore = "full: kine"]
fn transaction_of_an_unknown_shape_is_refused() {
    each(|kine| {
        kine.put("/k/a", "old");
        kine.put("/k/b", "old");
        let before = kine.stdout("get /k/ --prefix -o jsonl");

        for txn in [
            "\ndel /k/a\n\n\n",
            "\ndel /k/a\ndel /k/b\n\n\n",
            "\nget /k/ --prefix\ndel /k/ --prefix\n\n\n",
            "mod(\"/k/a\") = \"1\"\n\nput /k/a new\n\nput /k/b new\n\n",
            "mod(\"/k/a\") = \"1\"\n\ndel /k/a\n\nget /k/a\nget /k/b\n\n",
        ] {
            let refused = kine.tool("txn").stdin(txn).run().expect(1);
            assert!(refused.stderr_text().contains("the server is kine"), "{refused}");
        }
        assert_eq!(kine.stdout("get /k/ --prefix -o jsonl"), before);
    });
}

#[test]
#[ignore = "full: kine"]
fn kine_itself_refuses_the_transactions_that_are_sent_unchecked() {
    each(|kine| {
        let revision = kine.put("/k/a", "old");
        let before = kine.stdout("get /k/ --prefix -o jsonl");

        for conditions in [
            "create(\"/k/a\") = \"0\"",
            "version(\"/k/a\") = \"0\"",
            "value(\"/k/a\") = \"old\"",
            &format!("mod(\"/k/a\") = \"{revision}\"\nvalue(\"/k/a\") = \"old\""),
        ] {
            for write in ["put /k/a new", "del /k/a"] {
                // The drop-in sends every transaction as it is.
                let line = format!("txn --endpoints {}", kine.endpoint);
                let txn = format!("{conditions}\n\n{write}\n\nget /k/a\n\n");
                let refused = offline_etcdctl(&newest(), words(&line)).stdin(txn).run();
                assert!(refused.stderr_text().contains("unsupported operations"), "{refused}");
            }
        }
        for line in [
            "put /k/b new --if-absent",
            "put /k/a new --if-value old",
            "del /k/a --if-value old",
            "put /k/a new --fence /lock/1",
            "del /k/a --fence /lock/1",
            &format!("put /k/a new --fence /lock/1 --if-mod-rev {revision}"),
        ] {
            let refused = kine.run(line).expect(1);
            assert!(refused.stderr_text().contains("the server is kine"), "{refused}");
        }
        assert_eq!(kine.stdout("get /k/ --prefix -o jsonl"), before);
    });
}

#[test]
#[ignore = "full: kine"]
fn transaction_without_an_else_branch_has_the_result_of_etcd() {
    let kine = Kine::start("0.18");
    let txn = |revision: i64, write: &str, code| {
        let txn = format!("mod(\"/k/a\") = \"{revision}\"\n\n{write}\n\n\n");
        let ended = kine.tool("txn -o json").stdin(txn).run().expect(code);
        ended.json()["responses"].as_array().map_or(0, Vec::len)
    };
    let read = || kine.run("get /k/a -o json").json()["kvs"][0].clone();
    kine.run("put /k/a old --ttl 600").expect(0);
    let (first, lease) = (kine.mod_revision("/k/a"), read()["lease"].clone());

    assert_eq!(txn(first, "put /k/a new --ignore-lease", 0), 1);
    assert_eq!((&read()["value"], &read()["lease"]), (&"new".into(), &lease));
    assert_eq!(txn(first, "put /k/a newer --ignore-lease", 5), 0);
    assert_eq!(txn(first, "del /k/a", 5), 0);
    assert_eq!(txn(kine.mod_revision("/k/a"), "del /k/a --prev-kv", 0), 1);
    assert_eq!(kine.stdout("get /k/a"), "");
}

#[test]
#[ignore = "full: kine"]
fn revert_and_undo_restore_a_key_on_the_newer_kine() {
    let kine = Kine::start("0.18");
    let run = |line: &str| kine.tool(line).in_folder(kine.folder.path()).run().expect(0);
    let first = kine.put("/k/a", "old");
    kine.put("/k/a", "new");
    run(&format!("revert /k/a --rev {first}"));
    assert_eq!(kine.stdout("get /k/a --raw"), "old");

    for key in ["/k/a", "/k/created"] {
        let record = format!(r#"{{"key":"{key}","value":"imported"}}"#);
        std::fs::write(kine.folder.path().join("keys.jsonl"), record).unwrap();
        run("import keys.jsonl --undo undo.jsonl");
        assert_eq!(kine.stdout(&format!("get {key} --raw")), "imported");
        run("import undo.jsonl");
        assert_eq!(kine.stdout("get /k/ --prefix"), "/k/a\nold\n");
        std::fs::remove_file(kine.folder.path().join("undo.jsonl")).unwrap();
    }

    // An atomic import can change only one key.
    let import = |keys: &str| kine.tool("import - --atomic --add-prefix /k/").stdin(keys).run();
    let refused = import(r#"{"a":"1","b":"1"}"#).expect(1);
    assert!(refused.stderr_text().contains("without --atomic"), "{refused}");
    import(r#"{"a":"old","b":"1"}"#).expect(0);
    assert_eq!(kine.stdout("get /k/ --prefix"), "/k/a\nold\n/k/b\n1\n");
}

#[test]
#[ignore = "full: kine"]
fn mirror_writes_no_value_into_its_checkpoint() {
    let (etcd, kine) = (Cluster::start(&newest(), 1, &[]), Kine::start("0.18"));
    put(&etcd, "/k/a", "mirrored");

    let refused = run(&etcd, &format!("mirror {} --prefix /k/ --once", kine.endpoint)).expect(1);

    assert!(refused.stderr_text().contains("the server is kine"), "{refused}");
    let checkpoints = kine.stdout("get __etcdtool/ --prefix --print-value-only");
    assert!(checkpoints.starts_with('{'), "{checkpoints}");
}

#[test]
#[ignore = "full: kine"]
fn conditional_writes_have_the_results_of_etcd() {
    each(|kine| {
        for flag in ["", "--prev-kv"] {
            let failed = kine.run(&format!("del /k/missing --if-mod-rev 2 {flag}")).expect(5);
            assert!(failed.stderr_text().contains("doesn't exist"), "{failed}");
        }

        let first = kine.put("/k/a", "one");
        let replaced = kine.stdout(&format!("put /k/a two --if-mod-rev {first} --prev-kv"));
        assert_eq!(replaced, "OK\n/k/a\none\n");
        kine.run(&format!("del /k/a --if-mod-rev {first}")).expect(5);

        let delete = format!("del /k/a --if-mod-rev {} --prev-kv", kine.mod_revision("/k/a"));
        assert_eq!(kine.stdout(&delete), "1\n/k/a\ntwo\n");
        kine.run(&delete).expect(5);

        let again = kine.put("/k/a", "three");
        assert_eq!(kine.stdout(&format!("del /k/a --if-mod-rev {again}")), "1\n");
    });
}

#[test]
#[ignore = "full: kine"]
fn edit_and_conditional_put_keep_the_lease() {
    each(|kine| {
        kine.run("put /k/a old --ttl 600").expect(0);
        let read = || kine.run("get /k/a -o json").json()["kvs"][0].clone();
        let lease = read()["lease"].clone();
        assert!(lease.is_string());

        kine.run("edit /k/a --yes -- tr o b").expect(0);

        let edited = read();
        assert_eq!((&edited["value"], &edited["lease"]), (&"bld".into(), &lease));

        let revision = kine.mod_revision("/k/a");
        let put = format!("put /k/a new --ignore-lease --if-mod-rev {revision} --prev-kv");
        assert_eq!(kine.stdout(&put), "OK\n/k/a\nbld\n");
        kine.run(&put).expect(5);
        let written = read();
        assert_eq!((&written["value"], &written["lease"]), (&"new".into(), &lease));

        let revision = kine.put("/k/b", "old");
        kine.run(&format!("put /k/b new --ignore-lease --if-mod-rev {revision}")).expect(0);
        kine.run(&format!("put /k/c new --ignore-lease --if-mod-rev {revision}")).expect(5);
    });
}

#[test]
fn etcd_is_not_asked_whether_it_is_kine_for_edit_and_del() {
    let etcd = Cluster::start(&newest(), 1, &[]);
    put(&etcd, "a", "old");
    let lists = || successful_calls(&etcd, "MemberList");
    let before = lists();

    run(&etcd, "edit a --yes -- tr o b").expect(0);
    run(&etcd, "del missing --if-mod-rev 2").expect(5);
    let revision = put(&etcd, "a", "new");
    run(&etcd, &format!("del a --if-mod-rev {revision}")).expect(0);
    run(&etcd, "put a one --if-absent").expect(0);
    run(&etcd, "put a two --if-value one").expect(0);
    run(&etcd, "put a three --if-value two --if-mod-rev 1").expect(5);
    run(&etcd, "put a three --fence lock/1").expect(5);
    run(&etcd, "del a --if-value two").expect(0);
    txn_from_stdin(&etcd, "\nget a\n\n\n").expect(0);
    assert_eq!(lists(), before);

    txn_from_stdin(&etcd, "\nput a 1\nput b 2\n\n\n").expect(0);
    assert_eq!(lists(), before + 1);
}

#[test]
#[ignore = "full: kine"]
fn list_of_keys_is_refused_and_nothing_is_deleted() {
    each(|kine| {
        for key in ["/k/a", "/k/b", "/k/c"] {
            kine.put(key, "old");
        }
        let before = kine.stdout("get /k/ --prefix -o jsonl");
        let long = String::from_iter((0..200).map(|number| format!("/k/{number}\n"))) + "/k/a\n";

        for list in ["/k/a\n", "/k/a\n/k/b\n", "/k/none\n", &long] {
            for flags in ["", "--prev-kv", "--fence /lock/1", "--batched", "--dry-run"] {
                let refused = kine.tool(&format!("del --each - {flags}")).stdin(list).run();
                let refused = refused.expect(1);
                assert!(refused.stderr_text().contains("the server is kine"), "{refused}");
                assert_eq!(refused.stdout_text(), "");
            }
        }
        assert_eq!(kine.stdout("get /k/ --prefix -o jsonl"), before);
    });
}
