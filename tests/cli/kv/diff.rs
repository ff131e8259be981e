//! `diff`: clusters, contexts, revisions, backups and members side by side.

mod files;
mod members;
mod sources;

use std::path::Path;

use serde_json::{Value, json};

use crate::conventions::schema::check;
use crate::support::{
    Cluster, Finished, Servers, Terminal, file, measure_memory, newest, offline, run, tool, words,
    write_keys,
};

static SERVERS: Servers = Servers::new();
static OTHERS: Servers = Servers::new();

/// Runs `diff` from the other server to this one.
fn compare(server: &Cluster, other: &Cluster, flags: &str) -> Finished {
    run(server, &format!("diff {} {flags}", other.endpoints[0]))
}

/// Saves a backup, and returns its path.
fn save(server: &Cluster, folder: &Path) -> String {
    let file = folder.join("backup.db").to_str().unwrap().to_owned();
    tool(server, ["snapshot", "save", &file]).run().expect(0);
    file
}

#[test]
fn keys_and_values_of_two_clusters_are_compared() {
    SERVERS.each(|server| {
        let other = OTHERS.newest();
        for line in ["put two/a same", "put two/b old", "put two/c gone", "put two/ one"] {
            run(other, line).expect(0);
        }
        // Leases and revisions don't count.
        for line in
            ["put two/a x", "put two/a same", "put two/b new", "put two/d more", "put two/ one"]
        {
            run(server, line).expect(0);
        }
        let shown = compare(server, other, "--prefix two/").expect(5);
        assert_eq!(shown.stdout_text(), "~ two/b\n- two/c\n+ two/d\n");
        assert_eq!(shown.stderr_text(), "");
        let summary = compare(server, other, "--prefix two/ --summary").expect(5);
        assert_eq!(summary.stdout_text(), "1 added, 1 removed, 1 changed, 2 equal\n");
        let summary = compare(server, other, "--prefix two/ --summary -o json").expect(5);
        check("diff-summary", &summary.json());

        let lines = compare(server, other, "--prefix two/ --values -o json").expect(5).json();
        let lines = lines.as_array().unwrap();
        lines.iter().for_each(|line| check("diff", line));
        let fields = |line: &Value| {
            json!([line["change"], line["key"], line["old"]["value"], line["new"]["value"]])
        };
        let fields: Vec<_> = lines.iter().map(fields).collect();
        assert_eq!(
            fields,
            [
                json!(["changed", "two/b", "old", "new"]),
                json!(["removed", "two/c", "gone", null]),
                json!(["added", "two/d", null, "more"]),
            ]
        );

        let first = compare(server, other, "--prefix two/ --limit 1").expect(5);
        assert_eq!(first.stdout_text(), "~ two/b\n");
        let left = "--prefix two/ --exclude two/b --exclude two/c --exclude two/d";
        let equal = compare(server, other, left).expect(0);
        assert_eq!(equal.stdout_text(), "");
        run(server, "diff --prefix two/ --new-prefix two/").expect(0);
        run(server, "copy two/ copied-two/").expect(0);
        run(server, "put copied-two/a x").expect(0);
        let copied = run(server, "diff --prefix two/ --new-prefix copied-two/").expect(5);
        assert_eq!(copied.stdout_text(), "~ copied-two/a\n");
        run(server, "del copied-two/b").expect(0);
        let names = run(server, "diff --prefix two/ --new-prefix copied-two/").expect(5);
        assert_eq!(names.stdout_text(), "~ copied-two/a\n- two/b\n");
        for excluded in ["two/b", "copied-two/b"] {
            let line = format!("diff --prefix two/ --new-prefix copied-two/ --exclude {excluded}");
            assert_eq!(run(server, &line).expect(5).stdout_text(), "~ copied-two/a\n");
        }
        // All old names begin with the excluded prefix.
        run(server, "put two/below/a y").expect(0);
        let parent = run(server, "diff --prefix two/below/ --new-prefix two/ --exclude two/below/");
        assert!(parent.expect(5).stdout_text().contains("~ two/a\n"));
    });
}

#[test]
fn changed_lines_of_values_are_shown() {
    let (server, other) = (SERVERS.newest(), OTHERS.newest());
    let put = |server: &Cluster, key: &str, value: &[u8]| {
        let put = tool(server, ["put", &format!("values/{key}")]).stdin(value);
        put.run().expect(0);
    };
    let lines = |changed: &str| {
        let lines = (1..=12).map(|number| format!("line {number}\n"));
        lines.collect::<String>().replace("line 9\n", changed)
    };
    let json = |port: u16| format!(r#"{{"host":"a","port":{port},"tls":true,"user":"root"}}"#);
    for (key, old, new) in [
        ("binary", b"\xff\0".to_vec(), vec![b'x'; 1500]),
        ("end", b"a\n".to_vec(), b"a".to_vec()),
        ("json", json(1).into(), json(2).into()),
        ("lines", lines("line 9\n").into(), lines("changed\n").into()),
        ("word", b"old".to_vec(), b"new".to_vec()),
    ] {
        put(other, key, &old);
        put(server, key, &new);
    }
    put(server, "zz", b"one\ntwo");
    let shown = compare(server, other, "--prefix values/ --values").expect(5);
    insta::assert_snapshot!(shown.stdout_text(), @r#"
        ~ values/binary
            binary value: 2 B -> 1.5 kB
        ~ values/end
            -a
            +a
            \ No newline at end of value
        ~ values/json
             {
               "host": "a",
            -  "port": 1,
            +  "port": 2,
               "tls": true,
               "user": "root"
             }
        ~ values/lines
            @@ -6,7 +6,7 @@
             line 6
             line 7
             line 8
            -line 9
            +changed
             line 10
             line 11
             line 12
        ~ values/word
            -old
            +new
        + values/zz
            +one
            +two
        "#);

    let line = format!("diff {} --prefix values/word --values", other.endpoints[0]);
    let terminal = tool(server, words(&line));
    let (shown, code) = Terminal::start(terminal).end();
    assert_eq!(code, 5);
    assert!(
        shown.contains("~ values/word\r\n    \x1b[31m-old\x1b[0m\r\n    \x1b[32m+new\x1b[0m"),
        "{shown:?}"
    );
}

/// The buffers of both sources. All values together have 200 MiB.
const MAX_MEMORY: u64 = 90 << 20;

#[test]
#[ignore = "full: size"]
fn large_sources_are_compared_in_little_memory() {
    let server = Cluster::start(&newest(), 1, &[]);
    let keys = |prefix: &str| {
        let prefix = prefix.to_owned();
        (0..100).map(move |number| format!("{prefix}{number:03}").into_bytes())
    };
    write_keys(&server, keys("one/"), &[b'v'; 1 << 20]);
    write_keys(&server, keys("two/"), &[b'v'; 1 << 20]);
    run(&server, "put two/050 x").expect(0);
    let output = file("diff-memory", "");
    let line = "diff --prefix one/ --new-prefix two/ --exclude two/050";
    let peak = measure_memory(&output, tool(&server, words(line)));
    println!("{line}: {} KiB", peak >> 10);
    assert!((1..MAX_MEMORY).contains(&peak), "{peak} bytes");
    let line = "diff --prefix one/ --new-prefix two/ --summary";
    let shown = run(&server, line).expect(5);
    assert_eq!(shown.stdout_text(), "0 added, 0 removed, 1 changed, 99 equal\n");
}

#[test]
fn wrong_arguments_are_refused_before_anything_is_read() {
    for (line, message) in [
        ("diff", "required"),
        ("diff rev=x", "rev=x"),
        ("diff rev=5 --rev 6", "cannot be used together"),
        ("diff absent.db", "there is no file absent.db"),
        ("diff absent.db", "@NAME"),
        ("diff @absent", "there is no context 'absent'"),
        ("diff x://host", "unknown scheme"),
        ("diff rev=5 -o table", "a stream cannot be shown as a table"),
        ("diff rev=5 -w json", "not supported"),
        ("diff rev=5 --limit 0", "--limit"),
        ("diff rev=5 --exclude=", "excludes all keys"),
        ("diff . . --endpoints 127.0.0.1:1", "--endpoints has no effect"),
    ] {
        let refused = offline(words(line)).env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1").run().expect(2);
        assert!(refused.stderr_text().contains(message), "{refused}");
    }
}

#[test]
fn numbers_in_json_are_shown_as_written() {
    let server = SERVERS.newest();
    let put = |key, value: &str| tool(server, ["put", key]).stdin(value).run().expect(0);
    put("numbers/old", r#"{"wei":25000000000000000001,"list":[1.10,1e400],"a":"\u00fc"}"#);
    put("numbers/new", r#"{"a":"ü","list":[1.1,1e400],"wei":25000000000000000999}"#);
    let line = "diff --prefix numbers/old --new-prefix numbers/new --values";
    let expected = r#"~ numbers/new
     {
       "a": "ü",
       "list": [
    -    1.10,
    +    1.1,
         1e400
       ],
    -  "wei": 25000000000000000001
    +  "wei": 25000000000000000999
     }
"#;
    assert_eq!(run(server, line).expect(5).stdout_text(), expected);
    put("numbers/new", &("[".repeat(20_000) + &"]".repeat(20_000)));
    run(server, line).expect(5);
}
