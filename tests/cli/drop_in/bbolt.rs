//! `etcdutl bbolt` against the bbolt program: both run the same lines on the same files.

use std::process::Stdio;

use crate::support::{
    Cluster, Program, in_parallel, newest_since, run, skip, tool, tool_as, words,
};

/// `snap.db` is a snapshot with branches, large values and free pages. `list.db` has the same
/// buckets, and a list of its free pages. `cut.db` has only the first two pages.
const LINES: &[&str] = &[
    "info snap.db",
    "info absent",
    "info cut.db",
    "info",
    "info snap.db snap.db",
    "buckets snap.db",
    "buckets list.db",
    "buckets cut.db",
    "inspect snap.db",
    "inspect list.db",
    "pages snap.db",
    "pages list.db",
    "pages cut.db",
    "keys snap.db key",
    "keys snap.db key -f ascii-encoded",
    "keys snap.db key --format=hex",
    "keys snap.db key -fbytes",
    "keys list.db key --format redacted",
    "keys snap.db key --format xml",
    "keys snap.db meta",
    "keys snap.db alarm",
    "keys snap.db meta term",
    "keys snap.db absent",
    "keys snap.db",
    "get snap.db meta storageVersion",
    "get snap.db meta term",
    "get list.db meta term --format bytes",
    "get snap.db key 00000000000000035f0000000000000000 --parse-format hex --format ascii-encoded",
    "get snap.db key 00000000000000035F0000000000000001 --parse-format=hex --format redacted",
    "get snap.db key 00000000000000035f0000000000000000",
    "get snap.db key 000 --parse-format hex",
    "get snap.db key xx --parse-format hex",
    "get snap.db meta absent",
    "get snap.db absent term",
    "get snap.db meta",
    "check snap.db",
    "check list.db",
    "check cut.db",
    "check snap.db --from-page 99999999",
    "check snap.db --from-page 1",
    "check snap.db --from-page x",
    "stats snap.db",
    "stats list.db",
    "stats snap.db auth",
    "stats snap.db key",
    "stats snap.db absent",
    "stats snap.db key key",
];

/// Lines with another result, and the reason.
const EXCEPTIONS: &[(&str, &str)] = &[
    ("info cut.db", "bbolt does not look for the missing pages"),
    ("buckets cut.db", "bbolt panics"),
    ("pages cut.db", "bbolt panics"),
    ("check cut.db", "bbolt panics"),
];

#[test]
#[ignore = "needs: etcd 3.7 or later"]
fn bbolt_is_replaced() {
    let version = newest_since(&[3, 7]);
    if !version.program("bbolt").exists() {
        skip("needs bbolt, which scripts/get-etcd builds with Go");
    }
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    let bbolt =
        |line: &str| Program::new(version.program("bbolt"), words(line)).in_folder(folder.path());
    let cluster = Cluster::start(&version, 1, &[]);
    let records = (0..600).map(|number| {
        let size = if number % 100 == 0 { 20_000 } else { 100 };
        format!("{{\"key\":\"key-{number}\",\"value\":\"{:size$}\"}}\n", "")
    });
    std::fs::write(path("keys.jsonl"), records.collect::<String>()).unwrap();
    let import = ["import", path("keys.jsonl").to_str().unwrap()].map(str::to_owned);
    tool(&cluster, &import).run().expect(0);
    run(&cluster, "del key-1 --prefix").expect(0);
    let snapshot = path("snap.db");
    let save = ["snapshot", "save", snapshot.to_str().unwrap()];
    tool(&cluster, save).run().expect(0);
    bbolt("compact -o list.db snap.db").run().expect(0);
    let whole = std::fs::read(&snapshot).unwrap();
    std::fs::write(path("cut.db"), &whole[..8192]).unwrap();

    let differences = in_parallel(LINES, |line| {
        let theirs = bbolt(line).run();
        let ours = tool_as("etcdutl", words(&format!("bbolt {line}")));
        let ours = ours.in_folder(folder.path()).run();
        let is_equal = (theirs.code, &theirs.stdout) == (ours.code, &ours.stdout);
        (!is_equal).then(|| format!("{theirs}\n{ours}"))
    });
    let unexpected = LINES.iter().zip(differences).filter_map(|(line, difference)| {
        let exception = EXCEPTIONS.iter().find(|(known, _)| known == line);
        match (difference, exception) {
            (Some(difference), None) => Some(difference),
            (None, Some((_, reason))) => {
                Some(format!("{line} is equal in spite of its exception: {reason}"))
            }
            _ => None,
        }
    });
    let unexpected: Vec<_> = unexpected.collect();
    assert!(unexpected.is_empty(), "{}", unexpected.join("\n"));
}

#[test]
fn bbolt_commands_wait_for_a_locked_database() {
    let file = tempfile::NamedTempFile::new().unwrap();
    file.as_file().lock().unwrap();
    let info = |timeout| {
        let path = file.path().to_str().unwrap();
        tool_as("etcdutl", ["bbolt", "info", path, "--timeout", timeout])
    };
    let refused = info("1ms").run().expect(1);
    assert!(refused.stderr_text().contains("etcd is running"), "{refused}");
    let mut waiting = info("0").command().stderr(Stdio::piped()).spawn().unwrap();
    assert!(waiting.try_wait().unwrap().is_none());
    file.as_file().unlock().unwrap();
    let ended = waiting.wait_with_output().unwrap();
    let error = String::from_utf8(ended.stderr).unwrap();
    assert!(error.contains("is damaged"), "{error}");
}
