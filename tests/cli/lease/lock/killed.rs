//! The command of a holder that is killed must end before another client gets the lock.

use std::fs;

use rustix::process::Signal;

use super::{SERVERS, locked};
use crate::support::{Running, folder, tool, wait_for, words};

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn command_of_a_killed_holder_gets_sigterm_and_then_sigkill() {
    let server = SERVERS.newest();
    // Neither the script nor its step ends after SIGTERM.
    let script = r#"sh -c 'trap "touch step-term" TERM; echo $$; for _ in $(seq 600); do sleep 0.1; done' &
        trap 'touch term' TERM; echo $$; for _ in $(seq 600); do sleep 0.1; done"#;
    for line in ["lock killed/a --ttl 9 --", "elect killed/b me --ttl 9 --exec"] {
        let work = folder("killed-holder");
        let program = tool(server, words(line).chain(["sh", "-c", script])).in_folder(&work);
        let mut holder = Running::start(program);
        let ids = [holder.line(), holder.line()];
        let guard_has_started = || {
            let children = format!("/proc/{0}/task/{0}/children", holder.pid());
            // The sentinel, the command and the guard.
            fs::read_to_string(children).map_or(true, |it| it.split_whitespace().count() >= 3)
        };
        wait_for("the guard", guard_has_started);
        holder.send(Signal::KILL);

        // The next holder's command fails if either process still runs.
        let name = words(line).nth(1).unwrap();
        let check = format!(
            "! grep -s '^State:.[^Z]' /proc/{}/status /proc/{}/status | grep .",
            ids[0], ids[1]
        );
        locked(server, &format!("lock {name}"), &check).run().expect(0);
        assert!(work.join("term").exists() && work.join("step-term").exists(), "{line}");
    }
}

#[test]
fn command_runs_unguarded_without_a_shell() {
    let program = tool(SERVERS.newest(), words("lock killed/no-shell -- /bin/echo ran"));
    let ran = program.env("PATH", folder("no-shell")).run().expect(0);
    assert_eq!(ran.stdout_text(), "ran\n");
}
