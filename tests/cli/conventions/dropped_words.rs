//! A word of a command line takes effect, or the line is a usage error. The unit tests in
//! `src/cli/parse/dropped/` have the spellings.

use std::fs;
use std::io::Write;

use crate::support::{
    Running, Servers, count_keys, drop_in, folder, lines, newest_since, offline_etcdctl,
    offline_line, put, run, stderr_of, stdout_of, tool, tool_as, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn del_with_two_exclusions_deletes_nothing_and_its_hint_works() {
    let server = SERVERS.newest();
    for key in ["two/cache/1", "two/config/db", "two/secrets/token"] {
        put(server, key, "v");
    }

    let line = "del two/ --prefix --match !two/secrets/** --match !two/config/**";
    let refused = run(server, line).expect(2);
    assert!(refused.stderr_text().contains("--match '!{a,b}'"), "{refused}");
    assert_eq!(count_keys(server, "two/"), 3);

    run(server, "del two/ --prefix --match !{two/secrets/**,two/config/**}").expect(0);
    let left = stdout_of(server, "get two/ --prefix --keys-only");
    assert_eq!(left, "two/config/db\ntwo/secrets/token\n");
}

#[test]
fn dry_run_is_not_taken_as_a_value() {
    let server = SERVERS.newest();
    put(server, "swallowed/old", "--dry-run");
    let line = "import - --add-prefix swallowed/ --prune --undo --dry-run";
    let error = stderr_of(tool(server, words(line)).stdin(r#"{"port":"80"}"#), 2);
    assert!(error.starts_with("error: --dry-run has no effect, because --undo"), "{error}");
    assert_eq!(stdout_of(server, "get swallowed/ --prefix"), "swallowed/old\n--dry-run\n");

    let joined = run(server, "put swallowed/old new --if-value=--dry-run").expect(0);
    assert_eq!((joined.stdout_text(), joined.stderr_text()), ("OK\n", ""));
}

#[test]
fn auth_apply_with_two_files_prunes_nothing() {
    let (server, folder) = (SERVERS.newest(), folder("dropped-auth"));
    run(server, "user add shop --no-password").expect(0);
    fs::write(folder.join("shop.yaml"), "roles: {}\nusers: {shop: {roles: []}}").unwrap();
    fs::write(folder.join("web.yaml"), "roles: {}\nusers: {}").unwrap();

    let apply = tool(server, words("auth apply -f shop.yaml -f web.yaml --prune"));
    assert!(stderr_of(apply.in_folder(&folder), 2).contains("--filename is repeated"));
    run(server, "user get shop").expect(0);
}

#[test]
fn second_value_is_a_usage_error_and_a_warning_as_etcdctl() {
    let server = SERVERS.newest();
    let refused = run(server, "export --prefix first/ --prefix second/").expect(2);
    assert!(refused.stderr_text().contains("--prefix is repeated"), "{refused}");
    assert_eq!(refused.stdout_text(), "");

    let warning = stderr_of(drop_in(server, words("get none --prefix --match a --match b")), 0);
    assert!(warning.starts_with("warning: --match is repeated"), "{warning}");
}

#[test]
fn etcdctl_reports_lost_endpoints_and_nothing_else() {
    let server = SERVERS.newest();
    let line = format!("--endpoints 127.0.0.1:1 get none --endpoints {}", server.endpoint_list());
    let warning = stderr_of(tool_as("etcdctl", words(&line)), 0);
    assert!(warning.starts_with("warning: --endpoints after the command replaces"), "{warning}");
    assert_eq!(stderr_of(offline_line(&line), 0), "");
    assert_eq!(stderr_of(drop_in(server, words("get none --rev 1 --rev 0")), 0), "");
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn word_that_only_begins_like_the_help_flag_fails_as_in_the_original() {
    let version = newest_since(&[3, 5]);
    for line in ["put k -http.addr=:8080", "lock nightly ./dump -h127.0.0.1", "get k -hex"] {
        let original = offline_etcdctl(&version, words(line)).run();
        let ours = tool_as("etcdctl", words(line)).run().expect(original.code);
        assert_eq!(ours.stderr_text().lines().next(), original.stderr_text().lines().next());
        assert_eq!(offline_line(line).run().expect_unknown(2).stdout_text(), "");
    }
    tool_as("etcdctl", words("snapshot status -hex")).run().expect(1);
    tool_as("etcdutl", words("snapshot status -hex")).run().expect(1);
}

#[test]
fn config_set_refuses_the_flags_that_it_does_not_store() {
    let folder = folder("dropped-config");
    let config = |line: &str, code| {
        let program = offline_line(&format!("--config c.toml config {line}")).in_folder(&folder);
        stderr_of(program.env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1"), code)
    };
    let error = config("set prod user=root --endpoints a:1 --password hunter", 2);
    assert!(error.contains("--endpoints and --password would not be saved"), "{error}");
    assert!(error.contains("config set prod endpoints=VALUE`"), "{error}");
    assert!(!error.contains("hunter") && !folder.join("c.toml").exists(), "{error}");

    assert_eq!(config("set prod user=root -o json", 0), "");
    assert_eq!(config("set prod user=root --context prod", 0), "");
    assert!(
        config("set test user=root --context prod", 2).contains("--context would not be saved")
    );
    assert!(config("import-env dev --user root", 0).contains("config set dev user=VALUE`"));
}

#[test]
fn interactive_watch_applies_its_filters() {
    let server = SERVERS.newest();
    let first = put(server, "filtered/1", "done");
    put(server, "filtered/2", "failed");
    let start = |filter: &str, line: &str| {
        let (watch, mut stdin) = Running::start_with_stdin(tool(server, ["watch", "-i", filter]));
        writeln!(stdin, "watch filtered/ --prefix {line}").unwrap();
        watch
    };

    for filter in ["--match=filtered/2", "--grep=failed"] {
        let mut watch = start(filter, &format!("--rev {first}"));
        assert_eq!(lines(&mut watch, 2), ["PUT", "filtered/2"]);
    }
    start("--grep=failed", "--only delete").wait_for_stderr("--grep cannot select deletions");
}

#[test]
fn colon_belongs_to_the_name_if_a_flag_provides_the_password() {
    let (server, folder) = (SERVERS.newest(), folder("dropped-colon"));
    fs::write(folder.join("password"), "a-made-up-password\n").unwrap();
    for (line, name) in [
        ("file:web --new-password-file password", "file:web"),
        ("piped:web --new-password-stdin", "piped:web"),
        ("split:web --interactive=false", "split"),
    ] {
        let add = tool(server, words(&format!("user add {line}"))).in_folder(&folder);
        let added = add.stdin("another-password\n").run().expect(0);
        assert_eq!(added.stdout_text(), format!("User {name} created\n"));
    }
}

#[test]
fn elect_refuses_to_wait_for_a_leader() {
    let error = stderr_of(offline_line("elect nobody --leader --wait 20s"), 2);
    assert!(error.starts_with("error: --wait has no effect with --leader"), "{error}");
}

#[test]
fn kube_diff_reports_a_namespace_without_objects() {
    let server = SERVERS.newest();
    let object =
        r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"shop"}}"#;
    let revision = put(server, "/registry/configmaps/shop/a", object);
    let diff = |namespace| {
        let old = format!("rev={revision}");
        stderr_of(tool(server, ["kube", "diff", &old, "-q", "-n", namespace]), 0)
    };

    assert_eq!(diff("shop"), "");
    for namespace in ["shpo", ""] {
        assert!(diff(namespace).starts_with("warning: neither source has objects"));
    }
}
