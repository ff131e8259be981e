//! Where a list starts, and how far it goes.

use std::process::Stdio;

use super::{Kine, program};
use crate::support::spawn;

fn execute(kine: &Kine, sql: &str) {
    let mut sqlite = spawn(|command| {
        command.args(["sqlite3", "-cmd", ".timeout 60000"]);
        command.arg(kine.folder.path().join("state.db")).arg(sql).stdin(Stdio::null());
    });
    assert!(sqlite.wait().unwrap().success(), "`make servers` installs sqlite3");
}

#[test]
#[ignore = "full: kine"]
fn values_are_read_if_a_page_leaves_out_its_start() {
    // kine up to 0.14.2 lists with `>`, so a copy with that operator stands in for it.
    let folder = tempfile::tempdir().unwrap();
    let copy = folder.path().join("kine");
    let script = r#"LC_ALL=C sed 's/mkv.name >= ?/mkv.name >  ?/g' "$0" > "$1" &&
        chmod +x "$1" && grep -q 'mkv.name >  ?' "$1""#;
    let mut patch = spawn(|command| {
        command.args(["sh", "-c", script]).arg(program("0.14")).arg(&copy);
    });
    assert!(patch.wait().unwrap().success());

    let kine = Kine::start_program(&copy, "0.14", folder);
    kine.put("/p/", "0");
    execute(
        &kine,
        "with recursive numbers(n) as (select 1000 union all select n + 1 from numbers where n < 2199) \
         insert into kine select null, '/p/' || n, 1, 0, 0, 0, 0, cast(n as blob), null from numbers",
    );

    let values: Vec<_> = (1000..2200).map(|n| format!("{n}\n")).collect();
    let read = |range: &str| kine.stdout(&format!("get {range} --print-value-only"));
    assert!(read("/p/ --prefix") == format!("0\n{}", values.concat()));
    assert_eq!(read("/p/ --prefix --limit 1"), "0\n");
    assert_eq!(read("/p/1500 /p/1502"), "1500\n1501\n");
    assert_eq!(read("/p/ --prefix --order DESCEND --limit 1"), "2199\n");

    kine.put("/p/3", "three");
    kine.put("/p/33", "thirty-three");
    assert_eq!(read("/p/33 --prefix"), "thirty-three\n");
}

#[test]
#[ignore = "full: kine"]
fn only_requested_keys_are_listed_if_the_database_compares_bytes() {
    let kine = Kine::start("0.18");
    for key in ["/p/a1", "/p/a2", "/p/B", "/p/z"] {
        kine.put(key, "v");
    }
    // kine cannot decode this row, so any list that reaches it fails.
    execute(&kine, "update kine set lease = 'x' where name = '/p/z'");
    kine.run("get /p/ --prefix").expect(1);

    assert_eq!(kine.stdout("count /p/ --prefix"), "4\n");
    assert_eq!(kine.stdout("get /p/a --prefix"), "/p/a1\nv\n/p/a2\nv\n");
    assert_eq!(kine.stdout("get /p/a --prefix --order DESCEND --limit 1"), "/p/a2\nv\n");
    assert_eq!(kine.stdout("get /p/ --prefix --limit 1"), "/p/B\nv\n");
}

#[test]
#[ignore = "full: kine"]
fn older_kine_lists_a_directory_from_shortly_before_the_prefix() {
    let kine = Kine::start("0.14");
    for key in ["/p/a", "/p/pn", "/p/po", "/p/pods/1", "/p/pp"] {
        kine.put(key, "v");
    }
    assert_eq!(kine.stdout("count /p/zz --prefix"), "0\n");
    // kine cannot decode this row, so any list that reaches it fails.
    execute(&kine, "update kine set lease = 'x' where name = '/p/a'");
    kine.run("get /p/ --prefix").expect(1);

    assert_eq!(kine.stdout("get /p/po --prefix"), "/p/po\nv\n/p/pods/1\nv\n");
    assert_eq!(kine.stdout("count /p/po --prefix"), "2\n");
    assert_eq!(kine.stdout("count /p/p --prefix"), "4\n");
}

#[test]
#[ignore = "full: kine"]
fn older_kine_finds_a_key_with_its_escape_character() {
    let kine = Kine::start("0.14");
    execute(
        &kine,
        "insert into kine values (null, '/a/x^y', 1, 0, 0, 0, 0, cast('v' as blob), null)",
    );
    kine.put("/a/other", "v");
    assert_eq!(kine.stdout("get /a/x^y"), "/a/x^y\nv\n");
    assert_eq!(kine.stdout("get /a/x^z"), "");
}
