//! `--via` as a setting: its values, and how it combines with contexts.

use rustix::process::Signal;
use serde_json::Value;

use super::processes_with;
use crate::support::{Program, Terminal, offline_line, signal, stderr_of, tool_as, wait_for};

const CONFIG: &str = r#"
current-context = "prod"

[contexts.prod]
via = "ssh://bastion"
endpoints = ["http://192.0.2.1:2379"]
user = "root"
protected = true

[contexts.shop]
via = "kube://shop/etcd"
protected = true

[contexts.tunnel]
via = "ssh://host"

[contexts.direct]
endpoints = ["http://192.0.2.2:2379"]
"#;

/// Our program with [`CONFIG`], which can run neither ssh nor kubectl.
fn tool(line: &str) -> Program {
    static FILE: std::sync::OnceLock<std::path::PathBuf> = std::sync::OnceLock::new();
    let file = FILE.get_or_init(|| crate::support::file("via-contexts.toml", CONFIG));
    let program = offline_line(line).env("ETCDTOOL_CONFIG", file);
    program.env("PATH", "/nonexistent")
}

/// The tunnel, the endpoints and the user that apply.
fn explain(program: Program) -> String {
    let document = program.run().expect(0).json();
    let value = |name: &str| {
        let mut settings = document["settings"].as_array().unwrap().iter();
        let setting = settings.find(|setting| setting["setting"] == name);
        let value = setting.map_or(&Value::Null, |setting| &setting["value"]);
        value.as_str().filter(|text| !text.is_empty()).unwrap_or("-")
    };
    ["via", "endpoints", "user"].map(value).join(" ")
}

#[test]
fn credentials_and_tunnel_of_a_context_go_elsewhere_only_if_both_are_named() {
    for (flags, expected) in [
        ("", "ssh://bastion http://192.0.2.1:2379 root"),
        ("--via ssh://bastion", "ssh://bastion http://192.0.2.1:2379 root"),
        ("--via ssh://other", "ssh://other http://192.0.2.1:2379 -"),
        ("--via=", "- http://192.0.2.1:2379 -"),
        ("--via ssh://other --context prod", "ssh://other http://192.0.2.1:2379 root"),
        ("--via kube://a/b", "kube://a/b 127.0.0.1:2379 -"),
        ("--endpoints 192.0.2.9:1", "- 192.0.2.9:1 -"),
        ("--endpoints 192.0.2.9:1 --context prod", "ssh://bastion 192.0.2.9:1 root"),
    ] {
        let explained = explain(tool(&format!("config explain -o json {flags}")));
        assert_eq!(explained, expected, "{flags}");
    }
    let direct = tool("config explain -o json --context direct").env("ETCDTOOL_VIA", "ssh://other");
    assert_eq!(explain(direct), "- http://192.0.2.2:2379 -");
    let contexts = tool("config get-contexts -o json").run().expect(0).json();
    assert_eq!(contexts["contexts"][1]["via"], "kube://shop/etcd");
}

#[test]
fn invalid_tunnel_is_refused_before_a_program_runs() {
    for (via, reason) in [
        ("bastion", "expected ssh://"),
        ("ssh://-oProxyCommand=x", "begins with '-'"),
        ("kube://shop/--all", "begins with '-'"),
        ("ssh://me:secret@bastion", "cannot contain a password"),
    ] {
        let error = stderr_of(tool(&format!("get k --via {via}")), 2);
        assert!(error.contains(reason) && !error.contains("secret"), "{error}");
    }
}

#[test]
fn missing_program_is_named_without_a_wait() {
    for (context, name) in [("prod", "ssh"), ("shop", "kubectl")] {
        let line = format!("get k --context {context} --wait-for-server 1h");
        let error = stderr_of(tool(&line), 3);
        assert!(error.contains(&format!("--via needs {name} in PATH")), "{error}");
    }
    let drop_in = tool_as("etcdctl", ["version"]).env("ETCDCTL_VIA", "invalid");
    drop_in.run().expect(0);
}

#[test]
fn variable_does_not_redirect_a_context_that_names_only_a_host() {
    let named =
        tool("config explain -o json --context tunnel").env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1");
    assert_eq!(explain(named), "ssh://host 127.0.0.1:2379 -");
}

#[test]
fn drop_in_refuses_the_flag_and_warns_of_the_variable() {
    let get = || {
        tool_as(
            "etcdctl",
            ["get", "k", "--endpoints=unix:///nonexistent", "--command-timeout=10ms"],
        )
    };
    let flag = tool_as("etcdctl", ["get", "k", "--via=ssh://host"]).env("PATH", "/nonexistent");
    flag.run().expect_unknown(1);
    for name in ["ETCDTOOL_VIA", "ETCDCTL_VIA"] {
        let mut terminal = Terminal::start(get().env(name, "ssh://host"));
        terminal.wait_for(&format!("{name} is ignored"));
        terminal.end();
    }
}

#[test]
#[ignore = "needs: pgrep"]
fn log_in_instructions_reach_the_terminal_and_the_program_ends_with_the_command() {
    // Without the trap, the end of the terminal's session would end both processes.
    const SCRIPT: &str = r#"for name in ssh kubectl; do
        printf '#!/bin/sh\ncase $1 in -G | config) exit; esac\ntrap "" HUP\nsleep 600 &\necho Enter ABCD >&2\nexec sleep 600\n' >$name
        chmod +x $name; done"#;
    let folder = tempfile::tempdir().unwrap();
    Program::new("sh", ["-ec", SCRIPT]).in_folder(folder.path()).run().expect(0);
    let path = format!("{}:/usr/bin:/bin", folder.path().display());
    for context in ["tunnel", "shop"] {
        let mut terminal =
            Terminal::start(tool(&format!("get k --context {context}")).env("PATH", &path));
        terminal.wait_for("Enter ABCD");
        signal(terminal.foreground().as_raw_nonzero().get(), Signal::TERM);
        wait_for("the end of the program", || processes_with(&path).is_empty());
        terminal.end();
    }
}
