//! Large values, size limits, and memory use with many keys.

use std::time::Duration;

use crate::support::{
    Cluster, Running, Servers, block_on, connection, drop_in, measure_memory, newest, peak_memory,
    repeats, run, scratch, tool, words, write_keys,
};

static SERVERS: Servers = Servers::new();

const LONG: Duration = Duration::from_mins(1);

#[test]
fn too_large_values_are_refused_with_a_hint() {
    SERVERS.each(|server| {
        let large = vec![b'x'; 1 << 20];
        tool(server, ["put", "large"]).stdin(large.clone()).run().expect(0);
        assert_eq!(run(server, "get large --raw").expect(0).stdout, large);
        let table = run(server, "get large -o table").expect(0);
        assert!(table.stdout_text().contains(&"x".repeat(1 << 20)));
        // The first exceeds etcd's limit, the second gRPC's.
        for size in [1_600_000, 3_000_000] {
            let refused =
                tool(server, ["put", "large/too"]).stdin(vec![b'x'; size]).run().expect(1);
            let stderr = refused.stderr_text();
            assert!(
                stderr.contains("too large") || stderr.contains("larger than max"),
                "{refused}"
            );
            assert!(
                stderr.contains("hint: the limit is the servers' --max-request-bytes"),
                "{refused}"
            );
        }
        assert_eq!(
            run(server, "get large/too --prefix --count-only").expect(0).stdout_text(),
            "0\n"
        );
    });
}

#[test]
fn max_request_bytes_and_max_recv_bytes_limit_messages() {
    let server = SERVERS.newest();
    let value = "x".repeat(2000);
    let unsent =
        tool(server, ["put", "bound", &value, "--max-request-bytes", "1000"]).run().expect(1);
    assert!(unsent.stderr_text().contains("larger than --max-request-bytes"), "{unsent}");
    run(server, "get bound --exit-code").expect(4);
    tool(server, ["put", "bound", &value]).run().expect(0);
    let unread = run(server, "get bound --max-recv-bytes 1000").expect(1);
    assert!(
        unread.stderr_text().contains("increase --max-recv-bytes, or read less at once"),
        "{unread}"
    );
}

#[test]
fn range_larger_than_max_recv_bytes_is_read_in_pages() {
    SERVERS.each(|server| {
        let value = "x".repeat(2000);
        let puts = (10..50).map(|number| format!("put pages/{number} {value}\n"));
        let txn = format!("\n{}\n\n", puts.collect::<String>());
        tool(server, ["txn"]).stdin(txn).run().expect(0);
        let whole = run(server, "get pages/ --prefix").expect(0);
        // Seven keys in each page instead of all in the first one.
        let in_pages = run(server, "get pages/ --prefix --max-recv-bytes 16000").expect(0);
        assert!(in_pages.stdout == whole.stdout, "{in_pages}");
        run(server, "get pages/ --prefix --max-recv-bytes 1000").expect(1);
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn ten_thousand_keys_in_every_format() {
    let server = SERVERS.newest();
    fill(server, "many/", 10_000);
    let lines = |flags: &str| {
        let got = run(server, &format!("get many/ --prefix {flags}")).expect(0);
        got.stdout.iter().filter(|&&byte| byte == b'\n').count()
    };
    assert_eq!(lines("-o plain"), 20_000);
    assert_eq!(lines("--keys-only"), 10_000);
    assert_eq!(lines("-o jsonl"), 10_000);
    assert_eq!(lines("-o table"), 10_004);
    assert_eq!(lines("--limit 7 -o jsonl"), 7);
    let document = run(server, "get many/ --prefix -o json").expect(0).json();
    assert_eq!(document["kvs"].as_array().unwrap().len(), 10_000);
    let yaml = run(server, "get many/ --prefix -o yaml").expect(0);
    assert_eq!(yaml.stdout_text().matches("- key: many/").count(), 10_000);
    assert_eq!(run(server, "del many/ --prefix").expect(0).stdout_text(), "10000\n");
}

/// The size in MiB of a range that must not be held in memory at once.
const LARGE: usize = 70;
/// A program that holds the range exceeds this: the peak includes its unoptimized code, which takes
/// 40 MiB or more, depending on the page cache.
const MAX_MEMORY: u64 = (LARGE as u64 + 30) << 20;

#[test]
#[ignore = "full: size"]
fn large_range_is_read_in_little_memory() {
    let servers = Servers::new();
    servers.each(|server| {
        write_megabytes(server, "heavy/", b'v');
        let folder = tempfile::tempdir_in(scratch()).unwrap();
        let shown = folder.path().join("shown");
        let all = (LARGE as u64) << 20;
        // Older versions send ranges differently, which two commands show.
        let is_short = server.version != newest() && repeats(0, 1) == 0;
        let commands = if is_short { 2 } else { usize::MAX };
        for (line, as_etcdctl, least) in [
            ("get heavy/ --prefix", false, all),
            ("get heavy/ --prefix -o table", false, all),
            ("get heavy/ --prefix -o jsonl", false, all),
            ("get heavy/ --prefix -w json", true, all),
            ("export --prefix heavy/", false, all),
            ("du heavy/ --top 3 -o jsonl", false, 1),
            ("copy heavy/ copied/ --dry-run -o jsonl", false, 1),
        ]
        .into_iter()
        .take(commands)
        {
            let program =
                if as_etcdctl { drop_in(server, words(line)) } else { tool(server, words(line)) };
            let peak = measure_memory(&shown, program);
            let size = shown.metadata().unwrap().len();
            println!("{}: {line}: {} KiB", server.version, peak >> 10);
            assert!(size >= least, "{line}: {size} bytes");
            assert!((1..MAX_MEMORY).contains(&peak), "{line}: {peak} bytes");
        }
    });
}

/// The server sends up to a thousand past revisions in one message.
#[test]
#[ignore = "full: size"]
fn large_history_is_watched_in_little_memory() {
    SERVERS.each(|server| {
        write_megabytes(server, "history/", b'v');
        let line = "watch history/ --prefix --rev 1 -o jsonl";
        let mut watch = Running::start(tool(server, words(line)));
        for number in 0..LARGE {
            let event: serde_json::Value = serde_json::from_str(&watch.line()).unwrap();
            assert_eq!(event["kv"]["key"], format!("history/{number:03}"));
        }
        let peak = peak_memory(u32::try_from(watch.pid()).unwrap());
        println!("{}: {line}: {} KiB", server.version, peak >> 10);
        assert!((1..MAX_MEMORY).contains(&peak), "{peak} bytes");
    });
}

/// Writes [`LARGE`] MiB.
fn write_megabytes(server: &Cluster, prefix: &str, value: u8) {
    block_on(async {
        let mut kv = connection(server, LONG).kv().await.unwrap();
        for number in 0..LARGE {
            let key = format!("{prefix}{number:03}");
            kv.put(key, vec![value; 1 << 20], None).await.unwrap();
        }
    });
}

fn fill(server: &Cluster, prefix: &str, count: usize) {
    let keys = (0..count).map(|number| format!("{prefix}{number:05}").into_bytes());
    write_keys(server, keys, b"value");
}

/// All names together are larger.
const NAMES_MEMORY: u64 = 32 << 20;

#[test]
#[ignore = "full: size"]
fn many_long_names_are_listed_in_little_memory() {
    let server = SERVERS.newest();
    let name = "n".repeat(4000);
    fill(server, &format!("names/{name}"), 15_000);
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let shown = folder.path().join("shown");
    let held = |line: &str| measure_memory(&shown, tool(server, words(line)));
    let few = held("ls names/none");
    for line in [
        "ls names/",
        "ls names/ -l -o jsonl",
        "tree names/ -o jsonl",
        "du names/ -o jsonl",
        "get names/ --prefix --keys-only",
    ] {
        let most = held(line);
        assert!(most < few + NAMES_MEMORY, "{line}: {most} B, {few} B without keys");
    }
}

/// For the pages that are read ahead on both sides, and the writes in progress.
const COPY_MEMORY: u64 = 52 << 20;

#[test]
#[ignore = "full: size"]
fn large_values_are_copied_in_little_memory() {
    let server = SERVERS.newest();
    write_megabytes(server, "from/", b'v');
    write_megabytes(server, "to/", b'w');
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let shown = folder.path().join("shown");
    let held = |line: &str| measure_memory(&shown, tool(server, words(line)));
    let nothing = held("copy none/ to/ --dry-run");
    let most = held("copy from/ to/");
    let output = std::fs::read_to_string(&shown).unwrap();
    assert_eq!(output, format!("copied {LARGE} keys, overwriting {LARGE}\n"));
    assert!(most < nothing + COPY_MEMORY, "{most} B, {nothing} B without keys");
}
