//! Words that were pasted from a web page, or guessed.

use crate::support::{Servers, put, run, tool, txn_from_stdin, words};

static SERVERS: Servers = Servers::new();

#[test]
fn typographic_dash_before_a_flag_is_named() {
    let server = SERVERS.newest();
    run(server, "role add pasted").expect(0);
    for (line, code, flag) in [
        ("get /app/ –prefix --quiet", 0, "--prefix"),
        ("role grant-permission pasted read /app/ —prefix", 0, "--prefix"),
        ("del /app/ –prefix", 2, "--prefix"),
        ("get /app/ -–prefix", 0, "--prefix"),
        ("get –help", 0, "--help"),
        ("get a –password=hidden", 0, "--password"),
        ("–endpoints=127.0.0.1:1 endpoint status", 2, "--endpoints"),
        ("member list –w table", 2, "-w"),
    ] {
        let ended = run(server, line);
        let stderr = ended.stderr_text();
        assert!(
            ended.code == code && stderr.contains(&format!("not a flag: write {flag}")),
            "{ended}"
        );
        assert!(!stderr.contains("add --range") && !stderr.contains("hidden"), "{ended}");
    }
    for line in ["put dash –text", "put dash −5", "get -- a –prefix"] {
        assert_eq!(run(server, line).expect(0).stderr_text(), "");
    }
}

#[test]
fn typographic_dash_in_a_transaction_is_named() {
    let ended = txn_from_stdin(SERVERS.newest(), "\ndel zz/ –prefix\n\n\n").expect(0);
    let stderr = ended.stderr_text();
    assert!(stderr.contains("write --prefix") && !stderr.contains("add --range"), "{ended}");
}

#[test]
fn guessed_words_get_a_hint() {
    let server = SERVERS.newest();
    put(server, "app/a", "1");
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("keys.csv"), b"key,value\na,\xd6\xd0\n").unwrap();
    let here = |line| tool(server, words(line)).in_folder(folder.path()).run();

    for (line, hint) in [
        ("export everything", "these are all keys"),
        ("get a --sort-by size", "du --top"),
        ("import keys.csv", "gbk for Chinese or shift_jis"),
    ] {
        let ended = here(line);
        assert!(ended.stderr_text().contains(hint), "{ended}");
    }
    assert_eq!(here("export some --prefix app/").expect(0).stderr_text(), "");
}
