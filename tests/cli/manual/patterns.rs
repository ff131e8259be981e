//! The scripts of docs/patterns.md, as typed, on several hosts at once and with `kill -9`.

use std::fs::{self, File};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Child, Stdio};

use rustix::process::{Pid, Signal, kill_process_group};
use tempfile::TempDir;

use super::{page, scripts, section};
use crate::support::{
    Cluster, Finished, Program, binary, count_keys, newest, offline, put, run, stdout_of, wait_for,
    write_script,
};

fn pattern(heading: &str) -> String {
    scripts(&section("patterns", heading)).remove(0)
}

/// A cluster, and the folder in which the scripts run. It is also the first folder in their `PATH`.
struct Site {
    cluster: Cluster,
    folder: TempDir,
}

/// A running script. Dropping it sends SIGKILL to its process group.
struct Host(Child);

impl Drop for Host {
    fn drop(&mut self) {
        let _ = kill_process_group(Pid::from_child(&self.0), Signal::KILL);
        let _ = self.0.wait();
    }
}

impl Site {
    fn start() -> Self {
        let cluster = Cluster::start(&newest(), 1, &[]);
        let site = Self { cluster, folder: tempfile::tempdir().unwrap() };
        std::os::unix::fs::symlink(binary(), site.path("etcdtool")).unwrap();
        site
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn add_program(&self, name: &str, script: &str) {
        write_script(&self.path(name), &format!("#!/bin/sh\n{script}\n"));
    }

    fn lines(&self, name: &str) -> Vec<String> {
        let text = fs::read_to_string(self.path(name)).unwrap_or_default();
        text.lines().map(str::to_owned).collect()
    }

    fn shell(&self, script: &str) -> Program {
        let path = format!("{}:{}", self.folder.path().display(), std::env::var("PATH").unwrap());
        let shell = Program::new("sh", ["-c", script]).in_folder(self.folder.path());
        shell.env("PATH", path).at(&self.cluster)
    }

    /// Starts the script, whose stderr goes to the file `NAME.log`. It gets the name in `$HOST`.
    fn host(&self, name: &str, script: &str) -> Host {
        let log = File::create(self.path(&format!("{name}.log"))).unwrap();
        let mut command = self.shell(script).env("HOST", name).command();
        command.process_group(0).stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
        Host(command.spawn().unwrap())
    }

    /// Runs the script on four hosts at once. It must succeed on each.
    fn run_everywhere(&self, script: &str) -> [Finished; 4] {
        std::thread::scope(|scope| {
            let runs = [(); 4].map(|()| scope.spawn(|| self.shell(script).run().expect(0)));
            runs.map(|run| run.join().unwrap())
        })
    }

    /// Kills the script once it has begun this call of etcdtool, counted from 1.
    fn kill_at_step(&self, script: &str, step: usize) {
        let _host = self.host("killed", &format!("set -x\n{script}"));
        wait_for("the step", || {
            let trace = self.lines("killed.log");
            trace.iter().filter(|line| line.starts_with("+ etcdtool ")).count() >= step
        });
    }
}

#[test]
fn page_is_short_and_in_the_help() {
    let page = page("patterns");
    assert!(page.split_whitespace().count() <= 600);
    assert_eq!(scripts(&page).len(), 6, "each pattern needs a test here");
    let help = offline(["help", "patterns"]).run().expect(0);
    assert!(help.stdout_text().contains("edit ids/orders"), "{help}");
}

#[test]
#[ignore = "slow: takes several seconds"]
fn no_id_is_handed_out_twice() {
    let site = Site::start();
    let script = format!("set -e; while :; do {} echo $id >>ids; done", pattern("Unique IDs"));
    for round in 1..=4 {
        let _hosts = ["a", "b", "c", "d"].map(|name| site.host(name, &script));
        wait_for("more IDs", || site.lines("ids").len() >= round * 10);
    }

    let mut ids = Vec::from_iter(site.lines("ids").iter().map(|id| id.parse::<u32>().unwrap()));
    ids.sort_unstable();
    assert!(ids.is_sorted_by(|one, next| one < next), "{ids:?}");
    let counter: u32 = stdout_of(&site.cluster, "get ids/orders --raw").parse().unwrap();
    assert!(ids.last() <= Some(&counter), "{counter}: {ids:?}");
}

#[test]
#[ignore = "slow: waits for a lock to expire"]
fn daily_job_finishes_once_a_day_and_skips_in_silence() {
    let site = Site::start();
    let script = pattern("Once a day");
    let run_silently = || {
        for finished in site.run_everywhere(&script) {
            assert_eq!((finished.stdout_text(), finished.stderr_text()), ("", ""));
        }
    };
    site.add_program("date", "echo 20270101");
    site.add_program("report", "date >>started; while [ -e started ]; do sleep 0.1; done; exit 1");

    let crashing = site.host("crashing", &script);
    wait_for("the report", || !site.lines("started").is_empty());
    run_silently();
    drop(crashing);
    assert_eq!(site.lines("started").len(), 1);
    wait_for("the lock to expire", || count_keys(&site.cluster, "locks/") == 0);

    site.add_program("report", "date >>finished");
    for today in ["20270101", "20270101", "20270102"] {
        site.add_program("date", &format!("echo {today}"));
        run_silently();
    }
    assert_eq!(site.lines("finished"), ["20270101", "20270102"]);
}

#[test]
#[ignore = "slow: waits for a key to expire"]
fn service_is_registered_while_it_is_healthy() {
    let site = Site::start();
    let script = pattern("Registered while healthy");
    let registration = || {
        let found = run(&site.cluster, "get services/web-1 -o json").expect(0).json();
        found["kvs"][0]["lease"].as_str().map(str::to_owned)
    };
    site.add_program("check", "[ ! -e sick ]");

    let first = site.host("first", &script);
    wait_for("the key", || registration().is_some());
    assert_eq!(stdout_of(&site.cluster, "get services/web-1 --raw"), "10.0.0.5:80");

    // A restarted service can overlap with its predecessor.
    let old = registration();
    let second = site.host("second", &script);
    wait_for("a new lease", || registration().is_some_and(|lease| Some(lease) != old));
    drop(first);

    fs::write(site.path("sick"), "").unwrap();
    wait_for("the key to be deleted", || registration().is_none());
    fs::remove_file(site.path("sick")).unwrap();
    wait_for("the key to return", || registration().is_some());

    drop(second);
    wait_for("the key to expire", || registration().is_none());
}

#[test]
#[ignore = "slow: waits for a lock to expire"]
fn each_job_is_finished_once_although_a_worker_crashes() {
    let site = Site::start();
    let tasks = Vec::from_iter((10..22).map(|number| format!("task {number}")));
    for (number, task) in tasks.iter().enumerate() {
        put(&site.cluster, &format!("jobs/{number}"), task);
    }
    let work = r#"if [ "$1" = "task 13" ] && [ ! -e stuck ]; then
            echo $HOST >stuck; while [ -e stuck ]; do sleep 0.1; done; exit 1
        fi
        echo "$1" >>finished"#;
    site.add_program("work", work);

    let script = pattern("A queue's worker");
    let mut workers = Vec::from(["a", "b", "c"].map(|name| (name, site.host(name, &script))));
    wait_for("a stuck worker", || !site.lines("stuck").is_empty());
    workers.retain(|(name, _)| site.lines("stuck") != [*name]);
    wait_for("an empty queue", || count_keys(&site.cluster, "jobs/") == 0);

    let mut finished = site.lines("finished");
    finished.sort();
    assert_eq!(finished, tasks);
    assert_eq!(workers.len(), 2);
    for (name, _) in &workers {
        assert_eq!(site.lines(&format!("{name}.log")), [""; 0]);
    }
}

#[test]
#[ignore = "slow: takes several seconds"]
fn tenant_is_added_and_removed_after_a_kill_at_each_step() {
    let site = Site::start();
    let server = &site.cluster;
    put(server, "tenants/shop2/kept", "v");
    run(server, "user add root:pw --role root").expect(0);
    run(server, "auth enable").expect(0);
    fs::write(site.path("password"), "secret\n").unwrap();
    let [add, remove] = ["Add a tenant", "Remove a tenant"].map(|heading| {
        format!("export ETCDTOOL_USER=root:pw; set -- shop password\n{}", pattern(heading))
    });
    let state = || {
        let lines = ["user list", "role list", "get tenants/ --prefix --keys-only"];
        lines.map(|line| stdout_of(server, &format!("{line} --user root:pw")))
    };
    let before = state();

    for step in 1..=4 {
        site.kill_at_step(&add, step);
        site.run_everywhere(&add);
        run(server, "put tenants/shop/a v --user tenant-shop:secret").expect(0);
        run(server, "get tenants/shop2/kept --user tenant-shop:secret").expect(7);

        site.kill_at_step(&remove, step.min(3));
        site.run_everywhere(&remove);
        assert_eq!(state(), before);
    }
}
