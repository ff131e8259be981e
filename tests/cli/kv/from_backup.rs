//! `--from`: keys from a backup, as the server returns them.

use std::path::Path;

use fastrand::Rng;

use crate::conventions::schema::check;
use crate::support::{
    Cluster, Program, Running, Servers, offline, offline_line, run, tool, words, write_keys,
};

/// Only one test writes to these.
static SERVERS: Servers = Servers::new();
static OTHERS: Servers = Servers::new();

/// Saves a backup, and returns its path.
fn save(server: &Cluster, folder: &Path) -> String {
    let file = folder.join("backup.db").to_str().unwrap().to_owned();
    tool(server, ["snapshot", "save", &file]).run().expect(0);
    file
}

/// Writes, changes and deletes keys. Returns a revision before the last changes and after a
/// compaction.
fn fill(server: &Cluster) -> i64 {
    for number in 0..30 {
        let value = "v".repeat(1 + number * 7 % 30);
        run(server, &format!("put app/{}/{number} {value}", number % 3)).expect(0);
    }
    let binary = tool(server, ["put", "app/binary"]).stdin(b"\0\xFF\n".to_vec());
    binary.run().expect(0);
    run(server, "del app/1/ --prefix").expect(0);
    run(server, "compaction --latest --physical").expect(0);
    for line in ["put app/0/3 later", "put app/1/4 again", "put zz last", "del app/2/2"] {
        run(server, line).expect(0);
    }
    let count = run(server, "count -o json").expect(0).json();
    for line in ["put app/0/3 latest", "del zz", "put app/3 new", "put app/3 newer"] {
        run(server, line).expect(0);
    }
    count["header"]["revision"].as_i64().unwrap()
}

/// A file does not have the IDs and the term in the header of a response.
fn without_ids(output: &[u8]) -> String {
    let of_cluster = ["cluster_id", "member_id", "raft_term", "ClusterID", "MemberID", "RaftTerm"];
    let text = String::from_utf8_lossy(output).into_owned();
    let lines = text.split_inclusive('\n');
    lines.filter(|line| !of_cluster.iter().any(|name| line.contains(name))).collect()
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn a_backup_answers_like_its_server() {
    SERVERS.each(|server| {
        let revision = fill(server);
        let folder = tempfile::tempdir().unwrap();
        let file = save(server, folder.path());
        let lines = "
            get app/0/3
            get app/0/3 --rev REV
            get app/0/3 -o json
            get app/0/3 --print-value-only
            get app/1/1 --exit-code
            get app/2/2 --rev REV
            get app/binary --raw
            get app/0 app/2
            get app/2 app/0
            get app/2/ --from-key --keys-only
            get '' --prefix -o jsonl
            get '' --prefix -o json
            get '' --prefix -o yaml --rev REV
            get '' --prefix -o table
            get '' --prefix -w fields
            get '' --prefix -w simple --hex
            get '' --prefix -0
            get '' --prefix --keys-only -o json
            get app/ --prefix --count-only
            get app/ --prefix --count-only -o json --limit 2
            get app/ --prefix --limit 3 -o json
            get app/ --prefix --limit 100 -o json
            get app/ --prefix --order descend --limit 4
            get app/ --prefix --order ascend --sort-by version --min-mod-rev REV
            get app/ --prefix --sort-by create
            get app/ --prefix --sort-by modify --order descend --limit 5 -o json
            get app/0 --prefix --sort-by value
            get app/ --prefix --min-mod-rev REV -o json
            get app/ --prefix --max-mod-rev 20 --limit 3 -o json
            get app/ --prefix --min-create-rev 9 --max-create-rev 12 --keys-only
            count
            count app/0/ --prefix --rev REV
            count app/0 app/2 -o json
            ls
            ls app/ -l
            ls app/ -l --rev REV -o json
            ls -r app/0/ -o jsonl
            tree
            tree app/ --depth 1 --rev REV
            du --top 3
            du app/ --depth 2 -o json
        ";
        let lines = lines.replace("REV", &revision.to_string());
        for line in lines.lines().filter(|line| !line.trim().is_empty()) {
            let expected = run(server, line);
            let found = offline(words(line).chain(["--from", &file])).run();
            assert_eq!(found.code, expected.code, "{expected}{found}");
            let output = without_ids(&found.stdout);
            assert_eq!(output, without_ids(&expected.stdout), "{expected}{found}");
            assert_eq!(found.stderr_text(), expected.stderr_text(), "{line}");
        }
        // The same keys, after a first line with the source, and before a last one with the
        // checksum.
        let keys = |program: Program| {
            let exported = program.run().expect(0);
            let lines: Vec<_> = exported.stdout_text().lines().map(str::to_owned).collect();
            lines[1..lines.len() - 1].to_vec()
        };
        let line = "export --prefix app/ -o jsonl";
        let exported = keys(offline(words(line).chain(["--from", &file])));
        assert_eq!(exported, keys(tool(server, words(line))));
        assert!(exported.len() > 15);

        for (revision, message) in [(5, "no revision 5"), (9999, "no revision 9999")] {
            let line = format!("get app/0/3 --rev {revision} --from {file}");
            let refused = offline_line(&line).run().expect(1);
            assert!(refused.stderr_text().contains(message), "{refused}");
        }
    });
}

#[test]
fn directory_of_backups_is_no_data_directory() {
    let folder = tempfile::tempdir().unwrap();
    let file = save(SERVERS.newest(), folder.path());
    let line = ["get", "a", "--from", folder.path().to_str().unwrap()];
    let refused = offline(line).run().expect(2);
    let hint = format!("hint: the newest snapshot in that directory is {file}\n");
    assert!(refused.stderr_text().ends_with(&hint), "{refused}");
}

#[test]
fn lost_keys_come_back_from_a_backup() {
    let server = OTHERS.newest();
    for line in ["put lost/a 1", "put lost/b 2", "put kept 3"] {
        run(server, line).expect(0);
    }
    let folder = tempfile::tempdir().unwrap();
    let file = save(server, folder.path());
    run(server, "del lost/ --prefix").expect(0);
    run(server, "put kept 4").expect(0);
    let exported = offline(["export", "--from", &file, "--prefix", "lost/"]).run();
    let import = tool(server, ["import", "-"]).stdin(exported.expect(0).stdout);
    import.run().expect(0);
    let found = run(server, "get lost/ --prefix").expect(0);
    assert_eq!(found.stdout_text(), "lost/a\n1\nlost/b\n2\n");
    assert_eq!(run(server, "get kept --raw").expect(0).stdout, b"4");
    let parts = folder.path().join("keys.jsonl");
    let line = ["export", "--from", &file, "--jobs", "2", parts.to_str().unwrap()];
    let exported = offline(line.into_iter().chain(["-o", "json"])).run().expect(0).json();
    assert_eq!(exported["files"].as_array().unwrap().len(), 2);
    assert!(exported["keys"].as_u64() >= Some(3), "{exported}");
}

#[test]
fn no_cluster_is_needed_or_accepted() {
    let server = OTHERS.newest();
    run(server, "put alone x").expect(0);
    let folder = tempfile::tempdir().unwrap();
    let file = save(server, folder.path());
    let get = || offline(["get", "alone", "--raw", "--from", &file]);
    // Settings for a connection are not even checked.
    let found = get().env("ETCDTOOL_ENDPOINTS", "x://").env("ETCDTOOL_USER", "root").run();
    assert_eq!(found.expect(0).stdout, b"x");
    for flags in [
        "--endpoints 127.0.0.1:1",
        "--user root",
        "--command-timeout 1s",
        "--consistency s",
        "--stream",
    ] {
        let line = ["get", "alone", "--from", &file];
        let refused = offline(line.into_iter().chain(words(flags))).run().expect(2);
        let flag = flags.split([' ', '=']).next().unwrap();
        assert!(refused.stderr_text().contains(flag), "{refused}");
    }
    let txn = format!("\nget alone --from {file}\n\n\n");
    let refused = tool(server, ["txn"]).stdin(txn).run().expect(2);
    assert!(refused.stderr_text().contains("--from has no effect"), "{refused}");
    let absent = offline(["ls", "--from", "/absent"]).run().expect(2);
    assert!(absent.stderr_text().contains("no such file"), "{absent}");
}

/// While the output is not read, the program waits in the middle of the file.
#[test]
fn backup_that_shrinks_while_it_is_read_is_an_error() {
    let server = OTHERS.newest();
    let names = (0..4000).map(|number| format!("shrinking/{number:04}").into_bytes());
    write_keys(server, names, &[b'x'; 2000]);
    let folder = tempfile::tempdir().unwrap();
    let file = save(server, folder.path());
    let line = ["get", "shrinking/", "--prefix", "--from", &file];
    let mut reading = Running::start(offline(line));
    assert_eq!(reading.line(), "shrinking/0000");
    let writer = std::fs::File::options().write(true).open(&file).unwrap();
    writer.set_len(10_000).unwrap();
    let (code, _, stderr) = reading.end();
    assert_eq!(code, 1, "{stderr}");
    assert!(stderr.contains("it became shorter"), "{stderr}");
}

#[test]
#[ignore = "slow: size"]
fn keys_of_a_damaged_backup_are_salvaged() {
    let server = OTHERS.newest();
    let names = (0..200).map(|number| format!("salvage/{number:03}").into_bytes());
    write_keys(server, names, &[b'x'; 300]);
    let folder = tempfile::tempdir().unwrap();
    let file = save(server, folder.path());
    let sound = std::fs::read(&file).unwrap();
    let keys = folder.path().join("keys.jsonl");
    let salvage = |code| {
        let line = ["snapshot", "salvage", &file, keys.to_str().unwrap(), "-o", "json"];
        offline(line).run().expect(code)
    };
    let salvaged = || {
        let document = salvage(0).json();
        check("snapshot-salvage", &document);
        let import = tool(server, ["import", keys.to_str().unwrap(), "--dry-run"]);
        import.run().expect(0);
        ["keys", "damaged", "lost_changes"].map(|field| document[field].as_u64())
    };
    let [all, damaged, lost] = salvaged();
    assert_eq!((damaged, lost), (Some(0), Some(0)));
    assert!(all >= Some(200));

    // The page with a value from the middle.
    let mut damaged = sound.clone();
    let key = b"salvage/100";
    let place = damaged.windows(key.len()).position(|it| it == key).unwrap();
    damaged[place / 4096 * 4096..][..4096].fill(0);
    std::fs::write(&file, &damaged).unwrap();
    let exported = folder.path().join("exported.jsonl");
    let line = ["export", exported.to_str().unwrap(), "--from", &file];
    let refused = offline(line).run().expect(6);
    assert!(refused.stderr_text().contains("snapshot salvage"), "{refused}");
    assert!(!exported.exists());
    // An older copy of the page can have some of its keys.
    let [left, damaged, lost] = salvaged();
    assert_eq!(damaged, Some(1));
    // If it has all of them, the loss is unknown.
    let (left, all, lost) = (left.unwrap(), all.unwrap(), lost.unwrap_or(0));
    assert!(lost < 15 && left + lost >= all, "{left} of {all}, {lost} lost");

    offline(["snapshot", "salvage", &file, "-"]).run().expect(2);
    std::fs::write(&file, &sound[..100]).unwrap();
    assert!(salvage(6).stderr_text().contains("no key can be read"));

    let mut random = Rng::with_seed(6);
    for _ in 0..10 {
        let mut damaged = sound.clone();
        for _ in 0..20 {
            damaged[random.usize(0..sound.len())] = random.u8(..);
        }
        std::fs::write(&file, &damaged).unwrap();
        salvage(0);
        offline(["get", "", "--prefix", "--from", &file]).run().expect(6);
    }
}
