//! The sources of a new password.

use super::SERVERS;
use crate::support::{
    Cluster, Member, Program, Terminal, file, newest, run, tool, tool_as, versions, words,
};

#[test]
fn new_password_is_read_from_its_source() {
    let server = SERVERS.newest();
    let path = file("new-password", "pw\nand what follows\n");
    let path = path.to_str().unwrap();
    let add = |name: &str| tool(server, ["user", "add", name, "--new-password-file", path]);
    add("by-file").run().expect(0);
    tool(server, ["user", "passwd", "by-file", "--new-password-file", path]).run().expect(0);
    for line in [
        "user add unknown --new-password-file /no/such",
        "user add unknown --new-password-stdin",
        "user add unknown --interactive=false",
        "user add unknown:",
        "user add :pw",
        "user add unknown --no-password --new-password-stdin",
        "user add unknown --new-password-stdin --new-password-file x",
        "user add unknown --new-user-password x --new-password-stdin",
        "user add unknown --interactive=maybe",
        "user add",
        "user add a b",
        "user passwd unknown --new-password-stdin",
    ] {
        run(server, line).expect(2);
    }
    let binary = tool(server, words("user add unknown --new-password-stdin"));
    binary.stdin(*b"\xff\n").run().expect(2);
    run(server, "user get unknown").expect(4);
}

#[test]
fn new_password_without_a_terminal_needs_a_flag() {
    let server = SERVERS.newest();
    let alone = |line: &str| tool(server, words(line)).without_terminal().run();
    let add = alone("user add unknown").expect(2);
    assert!(add.stderr_text().contains("no terminal for the password prompt"), "{add}");
    for line in ["user add unknown", "user passwd unknown"] {
        let refused = tool(server, words(line)).without_terminal().stdin("pw\n");
        let refused = refused.run().expect(2);
        assert!(refused.stderr_text().contains("--new-password-stdin"), "{refused}");
    }
    let get = alone("get a --user ann").expect(2);
    assert!(get.stderr_text().contains("ETCDTOOL_PASSWORD"), "{get}");
}

#[test]
fn new_password_on_the_command_line_causes_a_warning() {
    let server = SERVERS.newest();
    for line in ["user add warned:s3cret", "user add warned2 --new-user-password s3cret"] {
        let added = run(server, line).expect(0);
        assert!(added.stderr_text().starts_with("warning: "), "{added}");
        assert!(!added.stderr_text().contains("s3cret"), "{added}");
        let quiet = run(server, &format!("{line} -q")).expect(1);
        assert!(!quiet.stderr_text().contains("warning"), "{quiet}");
    }
}

#[test]
fn errors_never_contain_a_password() {
    let server = SERVERS.newest();
    let path = file("secret-password", "s3cret");
    let path = path.to_str().unwrap();
    for format in ["plain", "json"] {
        for line in [
            "user add a b --new-user-password s3cret",
            "user add a b:s3cret",
            "user add a --b:s3cret",
            "user get unknown --user root:s3cret",
            "user passwd unknown --new-password-file PATH",
            "user add x:s3cret --endpoints 127.0.0.1:1 --password s3cret --user s3cret:s3cret",
        ] {
            let line = line.replace("PATH", path);
            let finished = run(server, &format!("{line} -v -v -o {format}"));
            assert_ne!(finished.code, 0, "{finished}");
            assert!(!finished.stderr_text().contains("s3cret"), "{finished}");
            assert!(!finished.stdout_text().contains("s3cret"), "{finished}");
        }
    }
}

#[test]
fn new_password_is_typed_twice() {
    let server = SERVERS.newest();
    let start = |line: &str| Terminal::start(tool(server, words(line)));
    let mut terminal = start("user add typed");
    terminal.wait_for("Password of typed: ");
    terminal.type_line("s3cret");
    let between = terminal.wait_for("Type password of typed again for confirmation: ");
    terminal.type_line("s3cret");
    let (rest, code) = terminal.end();
    assert_eq!(code, 0);
    assert!(rest.contains("added user typed"), "{rest}");
    assert!(!between.contains("s3cret") && !rest.contains("s3cret"), "{between}{rest}");

    let mut terminal = start("user passwd typed");
    terminal.wait_for("Password of typed: ");
    terminal.type_line("one");
    terminal.wait_for("again for confirmation: ");
    terminal.type_line("two");
    let (rest, code) = terminal.end();
    assert_eq!(code, 2, "{rest}");
    assert!(rest.contains("passwords do not match"), "{rest}");
}

/// The shell that started the program uses the same terminal.
#[test]
fn ctrl_c_at_a_password_prompt_restores_echo() {
    let server = SERVERS.newest();
    let script = "stty echo; \"$0\" user add never; echo \"ended with $?\"; stty -a";
    let shell = Program::new("sh", ["-c", script, env!("CARGO_BIN_EXE_etcdtool")]);
    let mut terminal = Terminal::start(shell.at(server));
    terminal.wait_for("Password of never: ");
    terminal.press_control('c');
    let shown = terminal.wait_for("ended with 130");
    assert!(!shown.contains("hint"), "{shown}");
    let (settings, _) = terminal.end();
    assert!(settings.contains("isig icanon iexten echo "), "{settings}");
    run(server, "user get never").expect(4);
}

#[test]
fn ignored_password_is_reported() {
    for version in versions() {
        let member = Member::start(&version, &[]);
        let passwd = |name: &str, flags: &str| {
            let line = format!("user passwd {name} --new-password-stdin {flags}");
            member.tool(words(line.trim_end())).stdin("new\n").run()
        };
        for user in ["admin:old", "root --no-password", "app --no-password"] {
            let line = format!("user add {user} --role root");
            member.tool(words(&line)).run().expect(0);
        }
        let unchecked = passwd("root", "").expect(0);
        assert!(unchecked.stderr_text().contains("was not checked"), "{unchecked}");
        member.tool(["auth", "enable"]).run().expect(0);
        for (name, remedy) in [("app", "user get app"), ("root", "--role root")] {
            let ignored = passwd(name, "--user admin:old").expect(1);
            let stderr = ignored.stderr_text();
            assert!(stderr.contains("has no effect") && stderr.contains(remedy), "{ignored}");
            assert_eq!(ignored.stdout_text(), "");
        }
        let own = passwd("admin", "--user admin:old").expect(0);
        assert!(!own.stderr_text().contains("checked"), "{own}");
    }
}

#[test]
fn root_without_a_password_is_refused_if_nobody_could_log_in() {
    let member = Member::start(&newest(), &[]);
    let run = |line: &str| {
        member.tool(words(line)).stdin("users: {root: {roles: [root], no_password: true}}").run()
    };
    for line in
        ["user add root --no-password", "user add root --no-password --role root", "auth apply -"]
    {
        for flag in ["--yes", "--dry-run"] {
            let refused = run(&format!("{line} {flag}")).expect(5);
            assert!(refused.stderr_text().contains("add --force"), "{refused}");
        }
        assert_eq!(run("user list -o plain").expect(0).stdout_text(), "");

        let forced = run(&format!("{line} --force")).expect(0);
        assert!(forced.stderr_text().contains("lock everybody out"), "{forced}");
        run("user delete root --yes").expect(0);
    }

    let drop_in = tool_as("etcdctl", words("user add root --no-password"));
    drop_in.env("ETCDCTL_ENDPOINTS", &member.url).run().expect(0);
}

#[test]
fn root_needs_no_password_if_the_connection_has_a_certificate() {
    let cluster = Cluster::start(&newest(), 1, &["--tls"]);
    let apply = tool(&cluster, words("auth apply - --dry-run"));
    apply.stdin("users: {root: {no_password: true}}").run().expect(0);
    tool(&cluster, words("user add root --no-password")).run().expect(0);
}
