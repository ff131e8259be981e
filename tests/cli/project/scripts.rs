//! The scripts behind `make`, on machines that lack something.

mod runner;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;

use serde_json::json;
use tempfile::TempDir;

use crate::support::{
    Finished, Program, find_or_install_etcd, repository, scratch, words, write_script,
};

/// All that `make demo` may use besides cargo, a compiler and etcd.
const BASIC_TOOLS: &str = "bash sh env sed grep sort head tail paste dirname mkdir mktemp rm mv ln find readlink uname id";

/// A copy of the scripts, and a `PATH` without apt-get, Go and etcd.
struct Machine(TempDir);

impl Machine {
    fn new() -> Self {
        let machine = Self(tempfile::tempdir_in(scratch()).unwrap());
        let setup = format!(
            r#"mkdir -p bin tools target/debug
            cp -R "$0/scripts" "$0/Cargo.toml" . && cp -R "$0/tools/etcd" tools
            for tool in {BASIC_TOOLS} sha256sum; do ln -s "$(command -v $tool)" bin; done"#
        );
        let setup = Program::new("sh", ["-ec", &setup, repository().to_str().unwrap()]);
        setup.in_folder(machine.0.path()).run().expect(0);
        machine.install("bin/cargo", "[ $1 != --version ] || echo cargo 1.999.0");
        machine.install("bin/make", "");
        machine.install("bin/cc", "");
        machine
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// Adds or replaces a program.
    fn install(&self, name: &str, script: &str) {
        write_script(&self.path(name), &format!("#!/bin/sh\n{script}\n"));
    }

    fn program(&self, line: &str) -> Program {
        let path = format!("PATH={}", self.path("bin").display());
        Program::new("env", [&*path].into_iter().chain(words(line))).in_folder(self.0.path())
    }

    fn run(&self, line: &str) -> Finished {
        self.program(line).run()
    }
}

#[test]
fn demo_without_etcd_says_how_to_get_one() {
    let machine = Machine::new();
    let demo = machine.run("scripts/demo").expect(1);
    assert!(demo.stderr_text().contains("package manager"), "{demo}");
    assert!(!demo.stdout_text().contains("compiling"), "{demo}");

    machine.install("bin/etcd", "echo etcd Version: 3.3.25");
    let demo = machine.run("scripts/demo").expect(1);
    assert!(demo.stderr_text().contains("older than 3.4"), "{demo}");
}

#[test]
fn playground_has_both_programs_in_its_path() {
    let machine = Machine::new();
    machine.install("bin/etcd", "echo etcd Version: 3.10.0");
    machine.install("target/debug/etcdtool", "echo \"$*\"; command -v etcd");
    let shell = machine.run("scripts/demo shell").expect(0);
    for text in ["playground --size 3 -- bash --norc\n", "bin/etcd\n"] {
        assert!(shell.stdout_text().contains(text), "{shell}");
    }
}

#[test]
fn demo_needs_only_etcd_itself_in_path() {
    let machine = Machine::new();
    machine.install("bin/etcd", "echo etcd Version: 3.10.0");
    let tool = "echo \"$1 with $(command -v etcd) [$ETCDTOOL_USER$ETCDCTL_USER]\"";
    machine.install("target/debug/etcdtool", tool);
    let demo = machine.run("ETCDTOOL_USER=a ETCDCTL_USER=b scripts/demo");
    let expected = format!("playground with {} []\n", machine.path("bin/etcd").display());
    assert!(demo.expect(0).stdout_text().ends_with(&expected));
}

#[test]
fn demo_takes_the_newest_installed_etcd() {
    let machine = Machine::new();
    for version in ["3.5.9", "3.5.12", "3.4.30"] {
        fs::create_dir_all(machine.path(&format!("target/etcd/{version}"))).unwrap();
        for name in ["etcd", "etcdctl", "etcdutl"] {
            let program = format!("target/etcd/{version}/{name}");
            machine.install(&program, &format!("echo {name} version: {version}"));
        }
    }
    machine.install("target/debug/etcdtool", "etcd");
    let demo = machine.run("scripts/demo").expect(0);
    let stdout = demo.stdout_text();
    assert!(stdout.contains(": 3.5.12 3.5.9 3.4.30\n"), "{demo}");
    assert!(stdout.ends_with("etcd version: 3.5.12\n"), "{demo}");
}

#[test]
fn tests_install_the_etcd_in_path_if_there_is_none() {
    let machine = Machine::new();
    for name in ["etcd", "etcdctl"] {
        machine.install(&format!("bin/{name}"), &format!("echo {name} version: 3.4.30"));
    }
    let folder = machine.path("target/etcd");
    let find = || find_or_install_etcd(&folder, machine.program("scripts/get-etcd").command());

    let found = find().unwrap();
    assert_eq!(fs::read_link(found[0].program("etcd")).unwrap(), machine.path("bin/etcd"));

    machine.install("scripts/get-etcd", ": >called");
    assert_eq!(find(), Ok(found));
    assert!(!machine.path("called").exists());

    fs::remove_file(machine.path("bin/etcd")).unwrap();
    assert!(find().is_err() && machine.path("called").exists());
}

#[test]
fn tests_name_the_command_that_installs_etcd_instead_of_using_sudo() {
    let machine = Machine::new();
    for name in ["apt-get", "apt-cache", "dpkg-deb"] {
        machine.install(&format!("bin/{name}"), "");
    }
    machine.install("bin/id", "echo 1000");
    machine.install("bin/sudo", ": >sudo-was-used");

    let get_etcd = machine.program("scripts/get-etcd").command();
    let error = find_or_install_etcd(&machine.path("target/etcd"), get_etcd).unwrap_err();
    assert!(error.ends_with("run `make etcd`"), "{error}");
    assert!(!machine.path("sudo-was-used").exists());

    machine.run("scripts/get-etcd").expect(1);
    assert!(machine.path("sudo-was-used").exists());
}

#[test]
fn macos_can_build_but_not_test() {
    let machine = Machine::new();
    machine.install("bin/uname", "echo Darwin");
    machine.run("scripts/install-tools build").expect(0);
    let refused = machine.run("scripts/install-tools").expect(1);
    assert!(refused.stderr_text().contains("need Linux"), "{refused}");
}

#[test]
fn tests_are_refused_in_a_path_with_a_space() {
    let machine = Machine::new();
    machine.install("bin/spaced", "TMPDIR='/a b' scripts/install-tools");
    let refused = machine.run("spaced").expect(1);
    assert!(refused.stderr_text().contains("'/a b'"), "{refused}");
}

#[test]
fn files_of_another_user_in_target_are_named() {
    let machine = Machine::new();
    fs::set_permissions(machine.path("target/debug"), PermissionsExt::from_mode(0o555)).unwrap();
    let install = machine.program("scripts/install-tools build");
    let refused = install.without_privileges().run().expect(1);
    assert!(refused.stderr_text().contains("chown -R"), "{refused}");
}

#[test]
fn old_rust_is_refused() {
    let machine = Machine::new();
    machine.install("bin/cargo", "echo cargo 1.63.0");
    let refused = machine.run("scripts/install-tools build").expect(1);
    assert!(refused.stderr_text().contains("rustup"), "{refused}");
}

#[test]
#[ignore = "needs: jq"]
fn licences_are_found_in_any_directory_of_the_registry() {
    let machine = Machine::new();
    let link = Program::new("sh", ["-ec", r#"ln -s "$(command -v jq)" bin"#]);
    link.in_folder(machine.0.path()).run().expect(0);
    let mut packages = Vec::new();
    for (index, name, file) in [("a a", "one", "LICENSE"), ("b", "two", "c/license.txt")] {
        let directory = machine.path(&format!("registry/src/{index}/{name}-1.0.0"));
        fs::create_dir_all(directory.join("c")).unwrap();
        fs::write(directory.join(file), "the same text\n").unwrap();
        let manifest = directory.join("Cargo.toml");
        packages.push(json!({"name": name, "version": "1.0.0", "manifest_path": manifest}));
    }
    let metadata = json!({"packages": packages});
    let cargo = format!(
        "case $1 in metadata) echo '{metadata}' ;; *) printf '%s v1.0.0: MIT\\n' one two ;; esac"
    );
    machine.install("bin/cargo", &cargo);
    let listed = machine.run("scripts/dependency-licenses TARGET").expect(0);
    insta::assert_snapshot!(listed.stdout_text(), @"
    etcdtool contains these crates:

    one-1.0.0: MIT
    two-1.0.0: MIT

    ----
    one-1.0.0/LICENSE
    two-1.0.0/c/license.txt

    the same text
    ");
}

#[test]
#[ignore = "needs: jq"]
fn summary_ends_with_the_reason_of_each_failure() {
    let stdout = "on etcd 3.4\nthread 'a' panicked at a.rs:1:\nthe port is taken\n";
    let event = json!({"type": "test", "event": "failed", "name": "a", "stdout": stdout});
    let filter = r#"include "test-report"; summary(""; "1 s"; "log")"#;

    let jq = Program::new("jq", ["-rRn", "-L", "scripts", filter]).stdin(event.to_string());
    let summary = jq.in_folder(repository()).run().expect(1);

    let failed = "failed:\n  a\n    thread 'a' panicked at a.rs:1:\n    the port is taken\n";
    assert!(summary.stdout_text().contains(failed), "{summary}");
}

#[test]
#[ignore = "needs: git"]
fn clone_on_windows_keeps_the_line_ends() {
    let folder = tempfile::tempdir().unwrap();
    let clone = r#"git init -q; cp "$0/.gitattributes" "$0/src/cli/help/flag_groups.txt" .; git add .
        rm flag_groups.txt; git -c core.autocrlf=true checkout -q -- .; cat flag_groups.txt"#;
    let clone = Program::new("sh", ["-ec", clone, repository().to_str().unwrap()]);
    let cloned = clone.in_folder(folder.path()).run().expect(0);
    assert!(cloned.stdout.contains(&b'\n') && !cloned.stdout.contains(&b'\r'));
}
