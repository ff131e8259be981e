//! A suggested command reaches the cluster of the command that printed it.

use std::fs;

use crate::support::{
    Authority, Cluster, NAMES, Servers, TlsMember, certificate, drop_in, file, folder, newest,
    offline_line, revision, run, source_files, stderr_of, stdout_of, tool, words,
};

/// The cluster in the variables, which no suggested command may reach.
static DEFAULT: Servers = Servers::new();

/// The commands in backquotes, without the program name.
fn commands(text: &str) -> Vec<&str> {
    let quoted = text.split('`').skip(1).step_by(2);
    Vec::from_iter(quoted.filter_map(|command| command.strip_prefix("etcdtool ")))
}

/// A cluster that has raised the alarm NOSPACE, and whose keys are deleted but not yet compacted.
fn full_cluster() -> Cluster {
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=1048576"]);
    let put = || tool(&cluster, ["put", "full"]).stdin(vec![b'x'; 300_000]);
    while put().run().code == 0 {}
    run(&cluster, "del full").expect(0);
    cluster
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn hint_finding_and_warning_reach_the_same_cluster() {
    let (default, full) = (DEFAULT.newest(), full_cluster());
    let flag = format!("--endpoints {}", full.endpoint_list());
    let reclaim = format!("{flag} space reclaim");
    let at_full = |line: &str| run(default, &format!("{line} {flag}"));

    let disarm = format!("{flag} alarm disarm --type nospace");
    let refused = at_full("put a 1").expect(1);
    assert_eq!(commands(refused.stderr_text()), [&reclaim, &disarm]);
    let refused = at_full("put a 1 -o json").expect(1);
    let error: serde_json::Value = serde_json::from_str(refused.stderr_text()).unwrap();
    assert_eq!(commands(error["hint"].as_str().unwrap()), [&reclaim, &disarm]);

    let health = at_full("health -o json").expect(6).json();
    let mut findings = health["findings"].as_array().unwrap().iter();
    let alarm = findings.find(|finding| finding["check"] == "alarms");
    assert_eq!(alarm.unwrap()["command"], format!("etcdtool {reclaim}"));

    // Older versions do not report their quota.
    if newest().at_least(&[3, 6]) {
        let disarmed = at_full("alarm disarm").expect(0);
        assert_eq!(commands(disarmed.stderr_text()), [&reclaim]);
    }

    run(default, "put kept 1").expect(0);
    let first = revision(default, "kept");
    run(default, "put kept 2").expect(0);
    run(default, &format!("{reclaim} --yes")).expect(0);
    run(&full, "put a 1").expect(0);
    let history = format!("get kept --rev {first} --print-value-only");
    assert_eq!(stdout_of(default, &history), "1\n");
}

#[test]
fn hint_about_a_destination_reaches_the_destination() {
    let (source, full) = (DEFAULT.newest(), full_cluster());
    run(source, "put copied/a 1").expect(0);
    let (from, to) = (source.endpoint_list(), full.endpoint_list());
    let copy = format!("copy copied/ other/ --endpoints {from} --to");
    let refused = run(source, &format!("{copy} {to}")).expect(1);
    let remedies = ["space reclaim", "alarm disarm --type nospace"];
    let expected = remedies.map(|remedy| format!("--endpoints {to} {remedy}"));
    assert_eq!(commands(refused.stderr_text()), expected);

    let text = format!("[contexts.full]\nendpoints = [\"{to}\"]\n");
    let config = file("suggested-context.toml", &text);
    let copy = tool(source, words(&format!("{copy} @full")));
    let error = stderr_of(copy.env("ETCDTOOL_CONFIG", config), 1);
    assert_eq!(commands(&error), remedies.map(|remedy| format!("--context full {remedy}")));
}

#[test]
fn variable_beside_a_context_is_repeated() {
    let server = DEFAULT.newest();
    let at = server.endpoint_list();
    let text = format!(
        "current-context = 'other'\n[contexts.other]\nendpoints = ['127.0.0.1:1']\n[contexts.own]\nendpoints = ['{at}']\n"
    );
    let config = file("suggested-variables.toml", &text);
    let config = config.to_str().unwrap();
    let endpoints = format!("--endpoints {at}");
    #[rustfmt::skip]
    let cases = [
        ("ETCDTOOL_CONTEXT", "own", "", format!("--config {config} --context own")),
        ("ETCDTOOL_ENDPOINTS", &at, "", format!("--config {config} {endpoints}")),
        ("ETCDCTL_ENDPOINTS", &at, "", format!("--config {config} {endpoints}")),
        // With `--context`, the credentials of the context would go to these endpoints.
        ("ETCDTOOL_CONTEXT", "other", &endpoints, endpoints.clone()),
    ];
    for (variable, value, given, flags) in cases {
        let revoke = offline_line(&format!("lease revoke 123 {given}"));
        let revoke = revoke.env("ETCDTOOL_CONFIG", config).env(variable, value);
        let list = format!("{flags} lease list");
        assert_eq!(commands(&stderr_of(revoke, 4)), [&list]);
        offline_line(&list).run().expect(0);
    }
}

#[test]
fn command_printed_as_etcdctl_names_the_endpoints() {
    let server = DEFAULT.newest();
    run(server, "put drop-in/a 1").expect(0);
    let deleted = stderr_of(drop_in(server, words("del drop-in/ --prefix --grep 1")), 0);
    let (_, undo) = deleted.split_once("undo: etcdtool ").unwrap();
    let undo = offline_line(undo.trim()).env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1");
    undo.run().expect(0);
    assert_eq!(stdout_of(server, "get drop-in/a --print-value-only"), "1\n");
}

#[test]
fn deletion_at_a_destination_has_its_context_and_its_endpoints() {
    let (source, destination) = (DEFAULT.newest(), Cluster::start(&newest(), 1, &[]));
    run(&destination, "put -- -stale/a 1").expect(0);
    let to = destination.endpoint_list();
    let text = format!("[contexts.copy]\nendpoints = ['{to}']\n");
    let config = file("suggested-mirror.toml", &text);
    let config = format!("--config {}", config.display());
    let mirror = format!("{config} mirror @copy --prefix=-stale/ --prune --once --yes");
    let refused = run(source, &mirror).expect(5);
    let del = format!("{config} --context copy --endpoints {to} del --prefix -- -stale/");
    assert_eq!(commands(refused.stderr_text()), [&del]);
    assert_eq!(stdout_of(source, &del), "1\n");
}

#[test]
fn command_for_root_lacks_the_refused_credentials() {
    let folder = folder("suggested-credentials");
    let authority = Authority::new(&folder.join("authority"), "authority");
    let own = authority.sign("server", &certificate(NAMES, ""));
    let flags = [
        format!("--cert-file={}", own.cert.display()),
        format!("--key-file={}", own.key.display()),
        format!("--trusted-ca-file={}", authority.file("ca.pem").display()),
        "--client-cert-auth".to_owned(),
    ];
    let server = TlsMember::start(&newest(), &folder, &flags);
    for line in ["user add root:pw", "role add root", "user grant-role root root", "auth enable"] {
        let line = format!("{line} --endpoints {}", server.plain);
        offline_line(&line).run().expect(0);
    }
    let cluster = format!("--endpoints {} {}", server.tls, authority.flag());
    let [ann, root] =
        ["ann", "root"].map(|name| authority.sign(name, &certificate(&[], name)).flags());
    let refusal = |user: &str| stderr_of(offline_line(&format!("get k {cluster} {user}")), 7);

    let missing = refusal(&ann);
    let add = format!("{cluster} user add ann --no-password");
    let grant = format!("{cluster} user grant-role ann ROLE");
    assert_eq!(commands(&missing), [&add, &grant]);
    offline_line(&format!("{add} {root}")).run().expect(0);

    // A user can read its own roles.
    let denied = refusal(&ann);
    let expected = [
        format!("{cluster} {ann} user get ann --detail"),
        "role grant-permission".to_owned(),
        "user grant-role".to_owned(),
    ];
    assert_eq!(commands(&denied), expected);
    offline_line(&expected[0]).run().expect(0);

    // The command for the own roles logs in as the same user, but never shows the password.
    offline_line(&format!("user add ci:secret {cluster} {root}")).run().expect(0);
    let denied = refusal(&format!("{ann} --user ci:secret"));
    let get = format!("{cluster} {ann} --user ci user get ci --detail");
    assert_eq!(commands(&denied)[0], get);
    offline_line(&get).env("ETCDTOOL_PASSWORD", "secret").run().expect(0);

    // Beside a password, the certificate only opens the connection.
    let wrong = refusal(&format!("{ann} --user bob:secret"));
    let list = format!("{cluster} {ann} user list");
    assert_eq!(commands(&wrong), [&list]);
    assert!(!wrong.contains("secret"), "{wrong}");
    offline_line(&format!("{list} --user root:pw")).run().expect(0);
}

#[test]
fn command_without_a_cluster_gets_no_flags_of_one() {
    let (default, folder) = (DEFAULT.newest(), folder("suggested-local"));
    fs::write(folder.join("config.toml"), "").unwrap();
    fs::write(folder.join("packed"), "BZh91AY&SY").unwrap();
    let error = |line: &str| {
        let line = format!("{line} --config config.toml");
        let failed = tool(default, words(&line)).in_folder(&folder).run();
        failed.stderr_text().to_owned()
    };
    let set = "--config config.toml config set prod endpoints=127.0.0.1:2379";
    assert_eq!(commands(&error("get a --context prod")), [set]);
    let packed = error("snapshot check packed");
    assert!(packed.contains("| etcdtool snapshot check -`"), "{packed}");
}

/// Files that spell out a command of this program outside the help of a command, and why.
const SPELLED_OUT: &[(&str, &str)] = &[
    ("src/cli/hints/", "a line that cannot be parsed has no flags"),
    ("src/commands/local/help/markdown.rs", "links of the manual"),
    ("src/commands/local/help/topics.rs", "links of the manual"),
];

/// The lines of code, without comments, unit tests and the constants that hold the help of a
/// command.
fn lines_outside_help(text: &str) -> Vec<&str> {
    let code = text.split("\nmod tests {").next().unwrap();
    let mut is_help = false;
    let lines = code.lines().filter(|line| {
        let is_text = line.contains("const ") && line.contains(": &str = ");
        is_help |= is_text && ["EXAMPLES", "HELP"].iter().any(|name| line.contains(name));
        is_help |= line.contains("after_help = \"") || line.contains("after_long_help = \"");
        let was_help = is_help;
        is_help &= !line.ends_with("\";") && !line.ends_with("\"#;") && !line.ends_with(")]");
        !was_help && !line.trim_start().starts_with("//")
    });
    lines.collect()
}

#[test]
fn messages_suggest_commands_only_through_the_type() {
    let (mut wrong, mut unused) = (Vec::new(), SPELLED_OUT.to_vec());
    for file in source_files() {
        let name = &file.name;
        let test_files = ["tests.rs", "/tests/", "/simulation", "/fixtures.rs"];
        let is_test = test_files.iter().any(|part| name.contains(part));
        if !name.ends_with(".rs") || is_test {
            continue;
        }
        // The two methods return a text without its connection flags.
        let signs = [
            "`etcdtool ",
            "| etcdtool ",
            "\"etcdtool {}",
            "\"etcdtool {flags",
            ".hint_text()",
            ".without_flags()",
        ];
        let mut lines = lines_outside_help(&file.text);
        lines.retain(|line| signs.iter().any(|sign| line.contains(sign)));
        if SPELLED_OUT.iter().any(|(start, _)| name.starts_with(start)) {
            unused.retain(|(start, _)| lines.is_empty() || !name.starts_with(start));
        } else {
            wrong.extend(lines.iter().map(|line| format!("{name}: {}", line.trim())));
        }
    }
    assert!(wrong.is_empty(), "use Suggestion and Message:\n{}", wrong.join("\n"));
    assert!(unused.is_empty(), "no longer exceptions: {unused:?}");
}

#[test]
fn warning_about_the_user_of_a_destination_names_the_destination() {
    let server = DEFAULT.newest();
    run(server, "put needless/a 1").expect(0);
    let to = server.endpoint_list();
    let line = format!("copy needless/ needless-copy/ --to {to} --dest-user a:b");
    let copied = run(server, &line).expect(0);
    let stderr = copied.stderr_text();
    let warning = format!("{}: the user has no effect there", to.trim_start_matches("http://"));
    assert!(stderr.contains(&warning), "{stderr}");
}
