//! Reads from a database that does not sort by bytes. SQLite's `nocase` stands in for MySQL.

use std::process::Stdio;
use std::sync::atomic::{AtomicBool, Ordering};

use etcd_client::{Compare, CompareOp, Txn, TxnOp};
use etcdtool_client::Deadline;
use etcdtool_client::base::Reporter;

use super::{Kine, VERSIONS};
use crate::support::{
    Cluster, block_on, both, connection_to, count_keys, in_parallel, newest, put, run, spawn,
};

/// kine keeps an existing table.
const TABLE: &str = "create table kine (id integer primary key autoincrement, \
    name text collate nocase, created integer, deleted integer, create_revision integer, \
    prev_revision integer, lease integer, value blob, old_value blob)";

/// Runs `test` on a table with `count` keys. `name` is SQL that derives a key from its number `n`,
/// which is also its value.
fn each_with_keys(count: usize, name: &str, test: impl Fn(&Kine) + Sync) {
    each_with_table(TABLE, count, name, test);
}

fn each_with_table(table: &str, count: usize, name: &str, test: impl Fn(&Kine) + Sync) {
    let sql = format!(
        "{table}; with recursive numbers(n) as \
         (select 1 union all select n + 1 from numbers where n < {count}) \
         insert into kine select n, {name}, 1, 0, 0, 0, 0, cast(n as blob), null from numbers"
    );
    in_parallel(&VERSIONS, |version| {
        let folder = tempfile::tempdir().unwrap();
        let mut sqlite = spawn(|command| {
            command.arg("sqlite3").arg(folder.path().join("state.db")).arg(&sql);
            command.stdin(Stdio::null());
        });
        assert!(sqlite.wait().unwrap().success(), "`make servers` installs sqlite3");
        test(&Kine::start_in(version, folder));
    });
}

#[test]
#[ignore = "full: kine"]
fn numeric_directory_is_found_in_the_table_of_an_older_kine() {
    let table = TABLE.replace("name text collate nocase", "name integer");
    each_with_table(&table, 2, "'2024/' || n", |kine| {
        assert_eq!(kine.stdout("get 2024/ --prefix"), "2024/1\n1\n2024/2\n2\n");
        assert_eq!(kine.stdout("count 2024/ --prefix"), "2\n");
    });
}

#[test]
#[ignore = "full: kine"]
fn reads_have_all_keys_in_byte_order() {
    each_with_keys(1, "'/other'", |kine| {
        let etcd = Cluster::start(&newest(), 1, &[]);
        for key in [
            "/r/admin",
            "/r/Developers",
            "/r/edit",
            "/r/ops_team",
            "/r/opsgenie",
            "/r/View",
            "/R/upper",
            "/a_b/1",
            "/axb/2",
        ] {
            kine.put(key, key);
            put(&etcd, key, key);
        }

        for line in [
            "get /r/ --prefix",
            "get /r/ --prefix --limit 2",
            "get /r/ --prefix --order DESCEND --limit 3",
            "get /r/ --prefix --sort-by VALUE",
            "get /r/E /r/f",
            "get /r/ops --prefix --keys-only",
            "get /r/view",
            "get /a_b/ --prefix",
            "count /r/ --prefix",
            "ls /r/",
        ] {
            let expected = run(&etcd, line);
            let found = kine.run(line).expect(expected.code);
            assert_eq!(found.stdout_text(), expected.stdout_text(), "{found}");
        }

        kine.run(&format!("mirror {} --prefix /r/ --prune --once --yes", etcd.endpoints[0]))
            .expect(0);
        assert_eq!(count_keys(&etcd, "/r/"), 6);
    });
}

#[test]
#[ignore = "full: kine"]
fn pages_have_all_keys_with_their_values() {
    let count = 10_500;
    each_with_keys(count, "'/p/' || substr('aB_', n % 3 + 1, 1) || n", |kine| {
        let mut expected: Vec<_> =
            (1..=count).map(|n| format!("/p/{}{n}\n{n}\n", ["a", "B", "_"][n % 3])).collect();
        expected.sort();

        assert!(kine.stdout("get /p/ --prefix") == expected.concat());
        assert!(kine.stdout("get /p/ --prefix --limit 4000") == expected[..4000].concat());
    });
}

#[test]
#[ignore = "full: kine"]
fn read_fails_and_nothing_is_pruned_if_kine_lists_fewer_keys_than_it_counts() {
    // SQLite sorts blobs after all text, so no bound or start of a page can select among them.
    each_with_keys(10_100, "cast('/b/' || n as blob)", |kine| {
        let etcd = Cluster::start(&newest(), 1, &[]);
        put(&etcd, "/b/9999", "9999");
        let prefix = if kine.is_old { "/b/" } else { "''" };

        let mirror = format!("mirror {} --prefix {prefix} --prune --once --yes", etcd.endpoints[0]);
        let failed = kine.run(&mirror).expect(1);

        assert!(failed.stderr_text().contains("but listed only"), "{failed}");
        assert_eq!(count_keys(&etcd, "/b/9999"), 1);
    });
}

#[test]
#[ignore = "full: kine"]
fn all_keys_include_those_outside_of_ascii() {
    // kine lists the API server's key under the name of its own `compact_rev_key`.
    let names = "case n when 1 then 'compact_rev_key_apiserver' when 2 then 'é' \
        else cast(x'ff' as text) end";
    each_with_keys(3, names, |kine| {
        let listed = kine.run("get '' --prefix --keys-only --hex").expect(i32::from(kine.is_old));
        if !kine.is_old {
            let keys: Vec<_> = listed.stdout_text().split_whitespace().collect();
            assert!(keys.ends_with(&[r"\xc3\xa9", r"\xff"]) && keys.len() == 4, "{listed}");
        }
    });
}

#[test]
#[ignore = "full: kine"]
fn concurrent_deletions_fail_no_read() {
    let count = 3000;
    each_with_keys(count, "'/d/' || n", |kine| {
        let is_done = AtomicBool::new(false);
        let delete = || {
            block_on(async {
                let connection =
                    connection_to(&[&kine.endpoint], Deadline::never(), Reporter::silent());
                let mut kv = connection.kv().await.unwrap();
                for revision in 1..=600 {
                    let key = format!("/d/{revision}");
                    let txn = Txn::new()
                        .when([Compare::mod_revision(&*key, CompareOp::Equal, revision)])
                        .and_then([TxnOp::delete(&*key, None)])
                        .or_else([TxnOp::get(&*key, None)]);
                    assert!(kv.txn(txn).await.unwrap().succeeded());
                }
            });
        };
        let read = || {
            while !is_done.load(Ordering::SeqCst) {
                // The deletions are in order, so one revision has all numbers from some point on.
                let values = kine.stdout("get /d/ --prefix --print-value-only");
                let numbers: Vec<usize> = values.lines().map(|it| it.parse().unwrap()).collect();
                assert_eq!(numbers.len(), count + 1 - numbers.iter().min().unwrap());
            }
        };
        let delete_and_stop = || {
            let deleted = std::thread::scope(|scope| scope.spawn(delete).join());
            is_done.store(true, Ordering::SeqCst);
            deleted.unwrap();
        };
        both(read, delete_and_stop);

        // A directory that was empty at a past revision is no reason to fail either.
        let revision = kine.put("/new/key", "v");
        assert_eq!(kine.stdout(&format!("count /new/ --prefix --rev {}", revision - 1)), "0\n");
    });
}
