//! A hint fits the command that has failed.

use etcdtool::internal::cli::{Parsed, parse};
use etcdtool_client::base::mode::Mode;

use crate::auth::as_user;
use crate::support::{
    Cluster, Servers, Terminal, newest, offline, offline_line, put, run, stderr_of, tool, tool_as,
    words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn hints_for_commands_of_other_tools_change_no_more_than_those() {
    for (line, hint) in [
        ("patch k v", "`etcdtool edit`"),
        ("renamenx a b", "`etcdtool rename --exact`"),
        ("clone a b", "`etcdtool copy --exact`"),
        ("expire k 5", "--ignore-value"),
    ] {
        let unknown = offline_line(line).run().expect_unknown(2);
        assert!(unknown.stderr_text().contains(hint), "{unknown}");
    }
}

#[test]
fn password_for_a_new_user_has_flags_of_its_own() {
    for line in [
        "user add a --password-stdin",
        "user add a --password pw",
        "user passwd a --password-file pw.txt",
    ] {
        let refused = stderr_of(tool(SERVERS.newest(), words(line)).without_terminal(), 2);
        let hint = "use --new-password-file or --new-password-stdin";
        assert!(refused.contains(hint), "{refused}");
    }
}

/// The error of a line that is refused before it runs, and its hint.
fn refusal(line: &str) -> (String, String) {
    let all = ["etcdtool"].into_iter().chain(words(line));
    let Parsed::Wrong(error) = parse(all.map(Into::into).collect(), Mode::Native, false) else {
        panic!("{line} is accepted");
    };
    let hint = error.hint_text().unwrap().to_owned();
    (error.message().to_owned(), hint)
}

#[test]
fn output_of_lease_grant_as_a_lease_gets_the_way_to_the_id() {
    let way = "-o json | jq -r .id";
    assert!(refusal("put k v --lease lease 694d granted with TTL(60s)").1.contains(way));
    let quoted = offline(["put", "k", "v", "--lease", "lease 694d granted with TTL(60s)"]);
    assert!(stderr_of(quoted, 2).contains(way));

    let quotes = "put takes one key and one value: put quotes around a value with spaces";
    assert!(refusal("put k two words --lease 694d").1.starts_with(quotes));
    assert_eq!(refusal("put k two words").1, quotes);
}

#[test]
fn wrong_flags_and_subcommands_lead_on() {
    #[rustfmt::skip]
    let cases = [
        // A value for a switch.
        ("get --prefix=app/", "with a space: --prefix app/"),
        ("del k --dry-run=client", "--dry-run alone turns it on"),
        // The word order of `get`, for a flag that takes a value.
        ("export /app --prefix", "--prefix /app"),
        ("export /app app.jsonl --prefix", "--prefix /app"),
        ("export /app --prefix -o json", "--prefix /app"),
        ("diff app.jsonl /app --prefix", "--prefix /app"),
        // A flag that does not do what its name suggests.
        ("user add a --readonly app/", "did you mean --read PREFIX?"),
        ("user add a --new-password pw", "--new-password-file"),
        ("top --timeout 5s", "--count ends"),
        ("lease keep-alive 1 --timeout 5s", "until it receives a signal"),
        ("mirror b:2379 --timeout 5s", "--once exits"),
        ("bench put --timeout 5s", "--duration"),
        // A flag for an argument.
        ("mirror --to b:2379", "usage: etcdtool mirror DESTINATION"),
        ("lease grant --ttl 60", "usage: etcdtool lease grant TTL"),
        ("member remove --name m1", "ID|NAME without a flag"),
        ("compact --rev 5", "REVISION without a flag"),
        ("watch k --exec ls", "usage: etcdtool watch KEY -- COMMAND"),
        ("backup list -r dir", "LOCATION without a flag"),
        ("get --key k", "KEY without a flag"),
        // An argument for a flag.
        ("upgrade check 3.7", "--to VERSION"),
        ("member add m4 http://a:2380", "--peer-urls URLS"),
        ("alarm disarm NOSPACE", "--type TYPE"),
        ("revert k 5", "--rev REVISION"),
        ("snapshot restore a.db /var/lib/etcd", "--data-dir DIR"),
        // Another name.
        ("get --snapshot", "--from FILE"),
        ("-o json get k --revision 5", "--rev REVISION"),
        ("endpoint status --all", "--cluster"),
        ("del k --force", "--yes"),
        ("get k --prefx", "did you mean --prefix?"),
        ("get k --endpoint a", "did you mean --endpoints?"),
        ("alarm clear", "did you mean disarm?"),
        ("kube describe", "did you mean get?"),
        // Of another command.
        ("snapshot restore a.db --at 1h", "a flag of `etcdtool backup restore`"),
        ("user delete a --detail", "a flag of `etcdtool user get`"),
        ("snapshot diff a b", "`etcdtool diff`"),
        ("backup /var/backups", "are: create, follow, list"),
        // An unknown flag that cannot be a value, or a flag of COMMAND.
        ("exists k", "`etcdtool get --exit-code` exits with code 4 if the key does not exist"),
        ("get k --fail", "--exit-code exits with code 4 if the key does not exist"),
        ("put k v --if-not-exists", "did you mean --if-absent?"),
        ("put --no-overwrite k v", "did you mean --if-absent?"),
        ("put k v --frobnicate", "--help shows the flags"),
        ("put k --ttl 5s -o json --frobnicate", "put -- before a value"),
        ("put k --file f --frobnicate", "--help shows the flags"),
        ("lock a --ttl 5 job --t", "put -- before a command"),
        ("lock a --no-wait -- job", "--wait 0"),
        ("lock a --tttl 5 -- job", "did you mean --ttl?"),
        ("lock a --ttl 5 --frobnicate -- job", "--help shows the flags"),
        // The table.
        ("snapshot restore a.db --prefix app/", "--from FILE, `etcdtool undelete` brings"),
        ("user add app --prefix app/", "--readwrite"),
        ("lock a --timeout 5s", "--wait"),
        ("kube check --wait --timeout 5s", "--wait limits"),
        ("wait a --match b", "--grep"),
        ("backup list dir --cluster 1f", "--cluster-id"),
        ("backup create b --every 1h", "`etcdtool help schedule`"),
        ("space --dry-run", "`etcdtool space reclaim --dry-run`"),
        ("lock a curl -k", "put -- before a command"),
        ("get k -w", "`etcdtool watch`"),
        ("get a b c", "--each"),
        ("config set a --endpoints b", "endpoints=10.0.0.1:2379"),
    ];
    for (line, expected) in cases {
        let (_, hint) = refusal(line);
        assert!(hint.contains(expected), "{line}: {hint}");
    }
    let shown = offline_line("get --prefix=app/").run().expect(2);
    assert!(shown.stderr_text().contains("takes no value"), "{shown}");
}

#[test]
fn hints_for_wrong_lines_change_no_more_than_was_typed() {
    for (line, unwanted) in [
        ("del k --from a.db", "--from-key"),
        ("del k --prefix=no", "--prefix no"),
        ("snapshot save --from a.db", "FILE"),
        ("export --from-file a.db", "without a flag"),
        ("backup list dir --keep-last 1", "prune"),
        ("member list --force", "remove"),
        ("alarm delete", "user"),
        ("member remove m1 -f", "--force"),
        ("del events/ --until 2026", "RANGE_END"),
        ("compaction 5 6", "did you mean"),
    ] {
        let (_, hint) = refusal(line);
        assert!(!hint.contains(unwanted), "{line}: {hint}");
    }
}

#[test]
fn hints_for_wrong_lines_repeat_no_secret() {
    for line in [
        "put k v hunter2",
        "put k --value=hunter2",
        "put k v --prev-kv=hunter2",
        "put k --hunter2",
        "put k v --hunter2",
        "user add app hunter2",
        "user add app --new-password-stdin=hunter2",
        "user passwd app --no-password=hunter2",
        "member list http://root:hunter2@a:2379",
    ] {
        let (message, hint) = refusal(line);
        assert!(!format!("{message}{hint}").contains("hunter2"), "{line}");
    }
}

#[test]
fn hint_for_a_refusal_depends_on_the_call() {
    let version = newest();
    let server = Cluster::start(&version, 1, &["--auth"]);
    let compaction = format!("compaction {}", put(&server, "k", "1"));
    run(&server, &compaction).expect(0);
    for (line, hint) in [
        (&*compaction, "hint: the history before this revision"),
        ("user delete root", "hint: while authentication is on"),
    ] {
        let error = stderr_of(tool(&server, words(line)), 1);
        assert!(error.contains(hint), "{error}");
    }
    let error = stderr_of(tool(&server, words("user delete root --dry-run")), 1);
    assert!(error.contains("hint: while authentication"), "{error}");
    if version.at_least(&[3, 5]) {
        run(&server, "role add r").expect(0);
        let error = stderr_of(tool(&server, words("role grant-permission r read b a")), 1);
        assert!(error.ends_with("must be after its key\n"), "{error}");
        run(&server, "user add app --no-password").expect(0);
        let error = stderr_of(as_user(&server, "app:pw", "get k"), 7);
        assert!(error.contains("hint: this user has no password"), "{error}");
    }
}

#[test]
fn error_for_a_decimal_id_has_its_hex_form() {
    let server = SERVERS.newest();
    let check = |line: &str, id: u64, code| {
        let error = stderr_of(tool(server, words(&format!("{line} {id}"))), code);
        assert!(error.contains(&format!("-w json, use {id:x}")), "{error}");
    };
    let id = 0x694d_77aa_9e38_260f;
    for (line, code) in [
        ("lease timetolive", 4),
        ("lease revoke", 2),
        ("lease keep-alive", 2),
        ("put k v --lease", 2),
        ("backup list none --cluster-id", 2),
    ] {
        check(line, id, code);
    }
    let txn = tool(server, ["txn"]).stdin(format!("lease(\"k\") = \"{id}\"\n\n\n\n"));
    assert!(stderr_of(txn, 2).contains("use 694d77aa9e38260f"));
    let members = run(server, "member list -w json").expect(0).json();
    let member = members["members"][0]["ID"].as_u64().unwrap();
    check("move-leader", member, 4);
}

#[test]
fn file_as_the_output_format_gets_a_hint() {
    for (line, hint) in [
        ("export -o x.yaml", "'export FILE'"),
        ("get k -o k.txt", "> FILE writes the output to a file"),
    ] {
        let refused = run(SERVERS.newest(), line).expect(2);
        assert!(refused.stderr_text().contains(hint), "{refused}");
    }
}

#[test]
fn first_guesses_get_a_note_on_a_terminal() {
    for (line, note) in [
        ("put guess=1", "separate KEY and VALUE"),
        ("get guess/*", "remove it and use --prefix"),
        ("watch guess/*", "remove it and use --prefix"),
        ("ls guess/*", "remove it"),
        ("undelete guess/", "use --prefix to search the keys under it"),
        ("del guess/*/old", "use --match for patterns"),
    ] {
        Terminal::start(tool(SERVERS.newest(), words(line))).wait_for(note);
    }
}

#[test]
fn key_with_keys_below_it_gets_a_note_from_each_command() {
    let server = SERVERS.newest();
    put(server, "below/a", "1");
    for command in ["get", "del", "watch", "wait", "history"] {
        let mut terminal = Terminal::start(tool(server, [command, "below/"]));
        terminal.wait_for("--prefix finds 1 key under 'below/'");
    }
    let note = stderr_of(tool(server, words("wait below/ --absent")), 0);
    assert!(note.contains("--prefix finds 1 key"), "{note}");
}

#[test]
fn first_attempts_name_the_flag_that_helps() {
    let server = Cluster::start(&newest(), 1, &["--auth"]);
    let error = stderr_of(tool(&server, words("put k v --lease 60")), 4);
    assert!(error.contains("--ttl"), "{error}");
    assert!(refusal("compaction").1.contains("--latest"));
    let anonymous = offline_line(&format!("health --endpoints {}", server.endpoint_list()));
    let defrag = offline_line(&format!(
        "defrag --endpoints https://{}",
        server.endpoints[0].replace("http://", "")
    ));
    let error = stderr_of(defrag, 3);
    assert!(!error.contains("--keep-going"), "{error}");
    let health = anonymous.run().expect(7);
    assert!(health.stdout_text().contains("--user"), "{health}");
}

#[test]
#[ignore = "needs: ca-certificates"]
fn failed_handshake_gets_no_hint_about_the_quorum() {
    let address = SERVERS.newest().endpoints[0].replace("http://", "");
    for command in ["member list", "get k"] {
        let line = format!("{command} --endpoints https://{address}");
        let error = stderr_of(offline_line(&line), 3);
        assert!(error.contains("TLS") && !error.contains("quorum"), "{error}");
    }
}

#[test]
fn refused_revocation_names_the_command_for_the_shown_key() {
    let server = SERVERS.newest();
    run(server, "role add web").expect(0);
    run(server, "role grant-permission web read web/ --prefix").expect(0);
    for key in ["web/*", "web/* (prefix)", "web/"] {
        let error = stderr_of(tool(server, ["role", "revoke-permission", "web", key]), 4);
        let command = "`etcdtool role revoke-permission web web/ --prefix`";
        assert!(error.contains(command), "{error}");
    }
}

#[test]
fn offered_formats_are_accepted() {
    for (command, has_own) in [
        ("get k", false),
        ("watch k", false),
        ("lease keep-alive 1", false),
        ("ping", false),
        ("health", true),
        ("kube get ns", true),
    ] {
        let count = words(command).count() + 2;
        let line = format!("__complete zsh {count} etcdtool {command} -o");
        let offered = offline_line(&line).run().expect(0);
        let formats = offered.stdout_text().lines();
        let formats = Vec::from_iter(formats.filter_map(|line| line.split('\t').next()));
        assert_eq!(formats.len() > 7, has_own, "{offered}");
        assert!(formats.contains(&"json"), "{offered}");
        for format in formats {
            let line = format!("{command} -o {format} --endpoints 127.0.0.1:1");
            assert_ne!(offline_line(&line).run().code, 2, "{line}");
        }
    }
    let error = stderr_of(offline_line("get k -o xml"), 2);
    assert!(error.contains("jsonl") && !error.contains("metrics"), "{error}");
}

#[test]
fn member_that_has_not_started_is_removed_by_its_peer_url() {
    let server = Cluster::start(&newest(), 1, &[]);
    let url = "http://127.0.0.1:1";
    run(&server, &format!("member add m2 --peer-urls {url} --learner")).expect(0);
    let error = stderr_of(tool(&server, words("member remove m2")), 4);
    assert!(error.contains(&format!("its peer URL {url}")), "{error}");
    run(&server, &format!("member replace {url} --dry-run")).expect(2);
    run(&server, &format!("member remove {url}")).expect(0);
    assert_eq!(run(&server, "member list").stdout_text().lines().count(), 1);
}

#[test]
fn commands_that_defragment_warn_of_the_fault_that_health_finds() {
    let server = SERVERS.newest();
    let fault = "crashes after a defragmentation";
    let health = run(server, "health --sample 0 -o json");
    for line in ["defrag --dry-run", "space reclaim --dry-run"] {
        let warnings = stderr_of(tool(server, words(line)), 0);
        // `health` names only the worst fault, but this one was the last to be fixed in each
        // series.
        let is_known = health.stdout_text().contains("has the fix");
        assert_eq!(warnings.contains(fault), is_known, "{warnings}");
    }
}

#[test]
fn endpoints_can_stand_in_brackets() {
    let flag = format!("--endpoints=[{0},{0}]", SERVERS.newest().endpoint_list());
    let line = [&flag, "put", "brackets", "1"];
    for put in [offline(line), tool_as("etcdctl", line)] {
        assert_eq!(put.run().expect(0).stdout_text(), "OK\n");
    }
}

#[test]
fn decimal_id_that_may_be_rounded_gets_no_hex_form() {
    // 7012340880467497367 as jq 1.6 prints it, and as Python does after a conversion to a float.
    for id in [7_012_340_880_467_497_000_u64, 7_012_340_880_467_496_960] {
        for line in ["lease timetolive", "lease revoke", "put k v --lease"] {
            let failed = tool(SERVERS.newest(), words(&format!("{line} {id}"))).run();
            let error = failed.stderr_text();
            assert!(error.contains("-o json has the exact ID"), "{error}");
            assert!(!error.contains(&format!("{id:x}")), "{error}");
        }
    }
}

#[test]
fn hints_name_what_the_user_was_looking_for() {
    for (line, expected) in [
        ("get k -o value", "--raw"),
        ("get k -o raw", "--raw"),
        ("whoami", "config explain"),
        ("user whoami", "config explain"),
    ] {
        let failed = offline(words(line)).run();
        assert!(failed.stderr_text().contains(expected), "{failed}");
    }
}

#[test]
fn hint_about_new_passwords_does_not_replace_another_one() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("password"), "secret").unwrap();
    let in_folder = |line: &str| {
        let program = offline(words(line)).in_folder(folder.path());
        program.env("XDG_CONFIG_HOME", folder.path()).without_terminal()
    };
    let endpoint = &SERVERS.newest().endpoints[0];
    let set = format!("config set prod endpoints={endpoint} user=root protected=true");
    in_folder(&set).run().expect(0);
    let error = stderr_of(in_folder("user add shop --password-file password --dial-timeout x"), 2);
    assert!(!error.contains("--new-password"), "{error}");
    let add = "--context prod user add shop --password-file password --no-password";
    let error = stderr_of(in_folder(add), 2);
    assert!(error.contains("--confirm-context") && !error.contains("--new-password"), "{error}");
}

#[test]
fn guessed_flags_get_the_way_to_do_the_job() {
    for (line, hint) in [
        ("watch k --once", "`etcdtool wait`"),
        ("get k --default v", "--exit-code"),
        ("lease list --keys", "the first keys of each lease"),
    ] {
        let unknown = offline_line(line).run().expect_unknown(2);
        assert!(unknown.stderr_text().contains(hint), "{unknown}");
    }
}

#[test]
fn star_in_the_prefix_of_a_new_user_gets_advice_without_a_flag() {
    let line = "user add shop --write shop/* --no-password --dry-run";
    let warning = stderr_of(tool(SERVERS.newest(), words(line)), 0);
    assert!(warning.contains("with this prefix, use shop/\n"), "{warning}");
}
