//! The program and the tests below `nohup`, which ignores SIGHUP.

use rustix::process::Signal;

use crate::support::{
    Program, Running, Servers, in_target, require_namespaces, run, signal, tool, words,
};

static SERVERS: Servers = Servers::new();

fn nohup(program: &str) -> Program {
    Program::new("nohup", words(program))
}

fn wait_for_value(watching: &mut Running, value: &str) {
    loop {
        let line = watching.line();
        assert!(!line.is_empty(), "the watch has ended without {value}");
        if line == value {
            return;
        }
    }
}

#[test]
fn program_below_nohup_ignores_sighup() {
    let server = SERVERS.newest();
    let tool = env!("CARGO_BIN_EXE_etcdtool");
    let mut watching = Running::start(nohup(&format!("{tool} watch hung-up --rev 1")).at(server));
    let mut leading = Running::start(nohup(&format!("{tool} elect hung-up me")).at(server));
    run(server, "put hung-up before").expect(0);
    wait_for_value(&mut watching, "before");
    let key = leading.line();

    for running in [watching.pid(), leading.pid()] {
        signal(running, Signal::HUP);
    }
    run(server, "put hung-up after").expect(0);
    wait_for_value(&mut watching, "after");
    let leader = run(server, "elect hung-up --leader").expect(0);
    assert_eq!(leader.stdout_text(), format!("{key}\nme\n"));
    for running in [watching, leading] {
        let (code, _, stderr) = running.signal(Signal::TERM);
        assert_eq!(code, 143, "{stderr}");
    }
}

/// macOS has no /proc.
#[test]
#[ignore = "needs: namespaces"]
fn lock_below_nohup_ignores_sighup_without_proc() {
    let hide = "mount -t tmpfs none /proc && exec nohup \"$@\"";
    let unshare = ["unshare", "-rm", "sh", "-c", hide, "-"];
    require_namespaces(&unshare);
    // The job succeeds only if it has inherited the ignored signal.
    let lock = tool(SERVERS.newest(), words("lock no-proc -- sh -c").chain(["kill -HUP $$"]));
    lock.started_by(&unshare).run().expect(0);
}

const SIGNALS_TEST: &str = "conventions::nohup::programs_of_the_tests_have_default_signals";

#[test]
fn programs_of_the_tests_have_default_signals() {
    for (number, code) in [(Signal::HUP, 129), (Signal::INT, 130), (Signal::QUIT, 131)] {
        let sleeping = Running::start(Program::new("sleep", ["20"]));
        assert_eq!(sleeping.signal(number).0, code);
    }
}

#[test]
fn tests_pass_below_nohup() {
    let tests = std::env::current_exe().unwrap();
    let line = "trap '' INT QUIT; exec nohup \"$0\" --exact \"$1\"";
    let tests = Program::new("sh", ["-c", line, tests.to_str().unwrap(), SIGNALS_TEST]);
    let passed = tests.env("TEST_TARGET", in_target("")).run().expect(0);
    assert!(passed.stdout_text().contains("1 passed"), "{passed}");
}
