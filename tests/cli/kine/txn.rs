//! Conditional writes have etcd's result, or are not sent.

use super::each;
use crate::support::{Cluster, newest, put, run, successful_calls};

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
            "\nget /k/ --prefix\ndel /k/ --prefix\n\n\n".to_owned(),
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

    assert_eq!(lists(), before);
}
