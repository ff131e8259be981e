//! Words that were pasted from a web page, or guessed.

use crate::support::{Servers, drop_in, put, run, stderr_of, tool, words};

static SERVERS: Servers = Servers::new();

#[test]
fn typographic_dash_before_a_flag_is_a_usage_error() {
    let server = SERVERS.newest();
    for (line, flag) in [
        ("get /app/ –prefix --quiet", "--prefix"),
        ("role grant-permission pasted read /app/ —prefix", "--prefix"),
        ("del /app/ –prefix", "--prefix"),
        ("get /app/ -–prefix", "--prefix"),
        ("get –help", "--help"),
        ("get a –password=hidden", "--password"),
        ("–endpoints=127.0.0.1:1 endpoint status", "--endpoints"),
        ("member list –w table", "-w"),
    ] {
        let ended = run(server, line).expect(2);
        let stderr = ended.stderr_text();
        assert!(stderr.contains(&format!("not a flag: write {flag}")), "{ended}");
        assert!(!stderr.contains("add --range") && !stderr.contains("hidden"), "{ended}");
    }
    for line in ["put dash –text", "put dash −5", "get -- a –prefix"] {
        assert_eq!(run(server, line).expect(0).stderr_text(), "");
    }

    let warning = stderr_of(drop_in(server, words("get zz/ –prefix --match none")), 0);
    assert!(warning.starts_with("warning: '–prefix' has a typographic dash"), "{warning}");
}

#[test]
fn guessed_words_get_a_hint() {
    let server = SERVERS.newest();
    put(server, "app/a", "1");
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("keys.csv"), b"key,value\na,\xd6\xd0\n").unwrap();
    let here = |line| tool(server, words(line)).in_folder(folder.path()).run();

    for (line, hint) in [
        ("export everything", "includes all keys"),
        ("get a --sort-by size", "du --top"),
        ("import keys.csv", "gbk for Chinese or shift_jis"),
    ] {
        let ended = here(line);
        assert!(ended.stderr_text().contains(hint), "{ended}");
    }
    assert_eq!(here("export some --prefix app/").expect(0).stderr_text(), "");
}
