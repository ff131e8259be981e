//! The tutorial and the README, in the shell of a playground.

use super::{Step, file, page, run_steps, scripts, shell, steps};
use crate::support::{SLOW_ELECTIONS, free_ports, newest, require_etcd};

const STOP: &str = "kill $PLAYGROUND_M3_PID";
/// A person types the next command after the member has stopped.
const STOPPED: &str = "while etcdtool health --live --endpoints ${ETCDTOOL_ENDPOINTS##*,} >/dev/null 2>&1; do sleep 0.1; done";

/// Runs the steps in the shell that the tutorial starts, with m1 as the leader.
fn run_in_playground(steps: &[Step]) {
    require_etcd(&[3, 7]);
    let start = scripts(&page("tutorial")).remove(0);
    let flags = format!(
        " --etcd {} --base-port {} {SLOW_ELECTIONS} -- ",
        newest().program("etcd").display(),
        free_ports(6)
    );
    let start = format!("{} -c \"$SCRIPT\"", start.trim().replace(" -- ", &flags));
    let folder = tempfile::tempdir().unwrap();
    run_steps(steps, |script| {
        let script = format!("etcdtool move-leader m1\n{script}");
        let script = script.replace(STOP, &format!("{STOP}; {STOPPED}"));
        // A person ends the watch after its event.
        let script = script.replace("# Watch, until Ctrl-C", "--timeout 2s");
        shell(folder.path(), &start).env("SCRIPT", script)
    });
}

#[test]
#[ignore = "full, timed: the verdicts depend on the speed of the members"]
fn tutorial_prints_the_documented_output() {
    run_in_playground(&steps(&page("tutorial")));
}

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn readme_prints_the_documented_output() {
    run_in_playground(&steps(&file("README.md")));
}
