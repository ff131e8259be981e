//! `member replace`: a new etcd process takes the place of a dead member, also after interruptions.

use std::fs;
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use rustix::process::Signal;
use serde_json::Value;

use crate::conventions::schema::check;
use crate::maintenance::diagnose::slow::lab::{Lab, Link};
use crate::maintenance::snapshot::Folder;
use crate::recovery::assert_ends;
use crate::support::{
    self, Cluster, Members, Program, Running, SlowDisk, USUAL_ELECTIONS, Version, free_url,
    in_parallel, installed, metric, newest, newest_since, run, signal, spawn, tool, versions,
    wait_for, wait_until_applied, words,
};

/// A new member, started as the command prints it.
struct NewMember(Child);

impl NewMember {
    fn start(version: &Version, folder: &Folder) -> Self {
        let line = format!(
            "set -a; . ./m3.env; exec {} --data-dir data",
            version.program("etcd").display()
        );
        Self(spawn(|command| {
            command
                .args(["sh", "-euc", &line])
                .current_dir(folder.path(""))
                .stdin(Stdio::null())
                .stdout(Stdio::null())
                .stderr(Stdio::null());
        }))
    }
}

impl Drop for NewMember {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Without the leader, which an election can change at any time.
fn members(cluster: &Cluster) -> Vec<Value> {
    let listed = run(cluster, "member list -o json").expect(0).json();
    let mut members = listed["members"].as_array().unwrap().clone();
    for member in &mut members {
        member["is_leader"] = Value::Null;
    }
    members
}

/// The names of the voters.
fn voters(cluster: &Cluster) -> Vec<String> {
    let members = members(cluster).into_iter();
    let voters = members.filter(|member| member["is_learner"] == false);
    let mut names: Vec<_> =
        voters.map(|member| member["name"].as_str().unwrap().to_owned()).collect();
    names.sort();
    names
}

/// Starts three members with additional arguments of `playground`, and kills the third.
fn with_a_dead_member(version: &Version, arguments: &[&str]) -> Cluster {
    let cluster = Cluster::start(version, 3, arguments);
    signal(cluster.pids[2], Signal::KILL);
    wait_for("the loss of m3", || {
        let plan = run(&cluster, "member remove m3 --dry-run");
        plan.stdout_text().contains("voter, down: ") && run(&cluster, "get a").code == 0
    });
    cluster
}

fn replace(cluster: &Cluster, folder: &Folder, flags: &str) -> Program {
    tool(cluster, words("member replace m3").chain(words(flags))).in_folder(&folder.path(""))
}

fn replace_dead_member(version: &Version, arguments: &[&str]) {
    let cluster = with_a_dead_member(version, arguments);
    run(&cluster, "put before 1").expect(0);
    let folder = Folder::new();
    let flags = format!("--peer-urls {}", free_url());
    let plan = replace(&cluster, &folder, &format!("{flags} --dry-run -o json"));
    let plan = plan.run().expect(0).json();
    check("member-plan", &plan);
    assert_eq!(plan["change"], "replace");
    assert!(folder.names().is_empty());

    let timeout = Duration::from_secs(3);
    let (start, limited) = (Instant::now(), format!("{flags} --command-timeout 3s"));
    let mut replacing = Running::start(replace(&cluster, &folder, &limited));
    replacing.wait_for_stderr("etcd --data-dir /var/lib/etcd\n");
    assert_eq!(folder.names(), ["m3.env"]);
    let continued = replace(&cluster, &folder, &format!("{flags} --dry-run"));
    continued.run().expect(0);
    // The time limit is for each request, not for the new member.
    wait_for("the time limit to pass", || start.elapsed() > timeout);
    let _newcomer = NewMember::start(version, &folder);
    let (code, stdout, stderr) = replacing.end();
    assert_eq!(code, 0, "{stderr}");
    assert!(stdout.contains(" promoted in cluster "), "{stdout}");
    wait_until_applied(&cluster);
    assert_eq!(voters(&cluster), ["m1", "m2", "m3"]);
    // Its client URL has the port of the old member.
    let read = format!("get before --raw --endpoints {}", cluster.endpoints[2]);
    assert_eq!(run(&cluster, &read).expect(0).stdout_text(), "1");
    let again = replace(&cluster, &folder, &flags).run().expect(0);
    assert!(again.stdout_text().contains(" is already a voter in"), "{again}");
}

#[test]
fn dead_member_is_replaced() {
    in_parallel(&versions(), |version| replace_dead_member(version, &[]));
}

/// The new member receives a snapshot instead of the log, and so no token from before.
#[test]
#[ignore = "slow: faults and timeouts"]
fn dead_member_is_replaced_with_authentication() {
    let arguments =
        ["--auth", "--etcd-arg=--snapshot-count=2", "--etcd-arg=--snapshot-catchup-entries=1"];
    replace_dead_member(&installed(&[3, 7]), &arguments);
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn interrupted_replacement_continues() {
    let version = newest();
    let cluster = with_a_dead_member(&version, &[]);
    let folder = Folder::new();
    let old = members(&cluster).into_iter().find(|it| it["name"] == "m3");
    let old = old.unwrap();
    // A rebuilt machine keeps its URLs, which are the default.
    let interrupt = |after: &str, number| {
        let mut replacing = Running::start(replace(&cluster, &folder, ""));
        replacing.wait_for_stderr(after);
        replacing.signal(number);
    };
    interrupt("removed member m3", Signal::KILL);
    interrupt("waiting for the learner to start", Signal::INT);
    interrupt("waiting for the learner to start", Signal::KILL);
    // The state right after the removal.
    let learner = members(&cluster).into_iter().find(|it| it["is_learner"] == true);
    let learner = learner.unwrap();
    assert_ne!(learner["id"], old["id"]);
    assert_eq!(learner["peer_urls"], old["peer_urls"]);
    let remove = format!("member remove {}", learner["id"].as_str().unwrap());
    run(&cluster, &remove).expect(0);
    assert_eq!(members(&cluster).len(), 2);
    interrupt("added learner", Signal::INT);
    assert_eq!(members(&cluster).len(), 3);
    let late = replace(&cluster, &folder, "--wait 300ms");
    late.run().expect(5);

    let _newcomer = NewMember::start(&version, &folder);
    replace(&cluster, &folder, "").run().expect(0);
    assert_eq!(voters(&cluster), ["m1", "m2", "m3"]);
    replace(&cluster, &folder, "").run().expect(0);
}

#[test]
fn lost_learner_is_replaced_at_its_own_urls() {
    let version = newest();
    let cluster = Cluster::start(&version, 1, &[USUAL_ELECTIONS]);
    let (folder, url) = (Folder::new(), free_url());
    let add = format!("member add m3 --learner --peer-urls {url}");
    let added = run(&cluster, &add).expect(0);
    let learner = support::NewMember::start(&version, added.stdout_text(), &url);
    wait_for("the learner", || members(&cluster).iter().any(|it| it["name"] == "m3"));
    // Its data is lost, too.
    drop(learner);
    wait_for("the loss of the learner", || {
        let plan = run(&cluster, "member remove m3 --dry-run");
        plan.stdout_text().contains("learner, down: ")
    });
    let flags = format!("--peer-urls {url}");
    let mut replacing = Running::start(replace(&cluster, &folder, &flags));
    replacing.wait_for_stderr("etcd --data-dir /var/lib/etcd\n");
    let _newcomer = NewMember::start(&version, &folder);
    let (code, _, stderr) = replacing.end();
    assert_eq!(code, 0, "{stderr}");
    assert_eq!(voters(&cluster), ["m1", "m3"]);
}

#[test]
fn replacement_keeps_the_client_urls_and_continues_only_in_its_cluster() {
    let version = newest();
    let (cluster, other) = (
        Cluster::start(&version, 1, &[USUAL_ELECTIONS]),
        Cluster::start(&version, 1, &[USUAL_ELECTIONS]),
    );
    let (folder, url) = (Folder::new(), free_url());
    let add = format!("member add m3 --learner --peer-urls {url}");
    let added = run(&cluster, &add).expect(0);
    let client_url = free_url().replace("127.0.0.1", "localhost");
    let variables = format!(
        "{}\nETCD_LISTEN_PEER_URLS={url}\nETCD_LISTEN_CLIENT_URLS={client_url}\nETCD_ADVERTISE_CLIENT_URLS={client_url}\n",
        added.stdout_text()
    );
    let first = Folder::new();
    fs::write(first.path("m3.env"), variables).unwrap();
    let learner = NewMember::start(&version, &first);
    wait_for("the learner", || members(&cluster).iter().any(|it| it["name"] == "m3"));
    drop(learner);
    wait_for("the loss of the learner", || {
        let plan = run(&cluster, "member remove m3 --dry-run");
        plan.stdout_text().contains("learner, down: ")
    });
    let mut replacing = Running::start(replace(&cluster, &folder, ""));
    replacing.wait_for_stderr("added learner");
    replacing.signal(Signal::KILL);
    let path = folder.path("m3.env");
    let written = fs::read_to_string(&path).unwrap();
    let advertised = format!("ETCD_ADVERTISE_CLIENT_URLS={client_url}\n");
    assert!(written.contains(&advertised), "{written}");

    let corrected = written.lines().map(|line| match line.split_once('=') {
        Some((name, _)) if name.starts_with("ETCD_LISTEN_") => {
            format!("{name}=http://127.0.0.9:1\n")
        }
        _ => format!("{line}\n"),
    });
    let corrected: String = corrected.collect();
    fs::write(&path, &corrected).unwrap();
    let mut continued = Running::start(replace(&cluster, &folder, ""));
    continued.wait_for_stderr("if this command is interrupted");
    continued.signal(Signal::KILL);
    assert_eq!(fs::read_to_string(&path).unwrap(), corrected);

    let (without_id, _) = written.split_once("MEMBER_REPLACE_CLUSTER_ID=").unwrap();
    for text in [&written, without_id] {
        fs::write(&path, text).unwrap();
        let refused = replace(&other, &folder, "--wait 1s").run().expect(4);
        assert!(refused.stderr_text().contains("is for another cluster"), "{refused}");
        assert_eq!(members(&other).len(), 1);
        assert_eq!(fs::read_to_string(&path).unwrap(), text);
        let continued = replace(&cluster, &folder, "--dry-run").run();
        assert!(continued.stdout_text().starts_with("promote learner"), "{continued}");
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn one_of_two_dead_members_is_replaced_at_a_time() {
    // Older versions add no member while a voter is down.
    let cluster = Cluster::start(&newest_since(&[3, 6, 11]), 5, &[]);
    for pid in &cluster.pids[3..] {
        signal(*pid, Signal::KILL);
    }
    wait_for("the loss of two members", || {
        let plan = run(&cluster, "member remove m5 --dry-run");
        plan.stdout_text().matches("voter, down: ").count() == 2
    });
    let folder = Folder::new();
    let replace = |name: &str| {
        let line = format!("member replace {name} --wait 20s --peer-urls {}", free_url());
        tool(&cluster, words(&line)).in_folder(&folder.path(""))
    };
    let mut replacing = Running::start(replace("m5"));
    replacing.wait_for_stderr("added learner");
    replacing.signal(Signal::KILL);
    // etcd would refuse a second learner after the removal of m4.
    let before = members(&cluster);
    let refused = replace("m4").run().expect(5);
    assert!(refused.stderr_text().contains("there is another learner"), "{refused}");
    assert_eq!(members(&cluster), before);
    assert_eq!(before.len(), 5);
}

#[test]
fn unsafe_replacements_are_refused() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let folder = Folder::new();
    let before = members(&cluster);
    let url = free_url();
    let refused = |flags: &str, code: i32, reason: &str| {
        let refused = replace(&cluster, &folder, flags).run().expect(code);
        assert!(refused.stderr_text().contains(reason), "{refused}");
    };
    let to_url = format!("--peer-urls {url}");
    refused(&to_url, 5, "still responding, and its data would be lost");
    refused("", 5, "still responding");
    let file = format!("{to_url} --env no/such/folder/m3.env");
    refused(&file, 2, "no such file or directory");
    let taken = before[0]["peer_urls"][0].as_str().unwrap();
    if before[0]["name"] != "m3" {
        refused(&format!("--peer-urls {taken}"), 2, "has the same URL");
    }
    run(&cluster, &format!("member replace m9 {to_url}")).expect(4);
    signal(cluster.pids[2], Signal::KILL);
    wait_for("the loss of m3", || {
        let line = format!("member replace m2 {to_url} --dry-run");
        let plan = run(&cluster, &line).stdout_text().to_owned();
        plan.contains("refused without --force: the cluster would lose its quorum")
    });
    assert_eq!(members(&cluster), before);
    assert!(folder.names().is_empty());
}

#[test]
fn running_member_is_not_replaced() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let folder = Folder::new();
    let urls = members(&cluster).into_iter();
    let mut urls = urls.map(|member| member["peer_urls"][0].as_str().unwrap().to_owned());
    let own = urls.next().unwrap();
    for url in [own, free_url()] {
        let flags = format!("--peer-urls {url} --yes");
        let name = members(&cluster)[0]["name"].as_str().unwrap().to_owned();
        let line = format!("member replace {name} {flags}");
        let replace = tool(&cluster, words(&line)).in_folder(&folder.path(""));
        replace.run().expect(5);
    }
    assert_eq!(voters(&cluster), ["m1", "m2", "m3"]);
    assert!(folder.names().is_empty());
}

/// Under load, the leader syncs other entries before it finishes the removal, which the follower
/// has confirmed by then.
#[test]
#[ignore = "slow: faults and timeouts"]
fn slow_leader_does_not_drop_the_new_member() {
    for version in versions() {
        let flags = ["--election-timeout=5000", "--unsafe-no-fsync=false"];
        let mut members = Members::start(&version, 3, &flags);
        members.tool(words("move-leader m2")).run().expect(0);
        // etcd adds no member in the first 5 seconds, and the retry would give the leader time.
        let (client, peer) = (&members.client_urls[0], &members.peer_urls[0]);
        let again = format!("member add m1 --learner --peer-urls {peer} --endpoints {client}");
        wait_for("another refusal than that of an unhealthy cluster", || {
            let refused = Program::new(version.program("etcdctl"), words(&again)).run();
            refused.stderr_text().contains("already exists")
        });
        members.kill(2);
        // The leader also accepts connections slowly, so that the changes go to the follower.
        let _slow = SlowDisk::of_calls(members.pid(1), "fdatasync,accept4", "400ms");
        let replace = members.tool(words("member replace m3 --command-timeout 10s"));
        let mut replace = Running::start(replace.in_folder(members.folder()));
        let added = std::thread::spawn(move || replace.wait_for_stderr("added learner"));
        // Each sync needs a new write, so the writes do not wait for each other.
        let mut writes = Vec::new();
        while !added.is_finished() {
            let put = members.tool(["put", "k", "v", "--endpoints", &members.client_urls[0]]);
            writes.insert(0, Running::start(put));
            writes.truncate(20);
            std::thread::sleep(Duration::from_millis(100));
        }
        added.join().unwrap();
    }
}

/// The new etcd exits if it gets the member list from a member that lags.
#[test]
#[ignore = "slow: a member that lags"]
fn start_is_requested_after_each_voter_has_applied_the_addition() {
    let mut lab = Lab::start(&newest_since(&[3, 6]), 4, &[]);
    lab.members.kill(2);
    lab.set_network(|from, to| {
        if from == 3 || to == 3 { Link::Delayed(Duration::from_millis(300)) } else { Link::Good }
    });

    // m4 also accepts connections slowly, so that the changes go to another member.
    let _slow = SlowDisk::of_calls(lab.members.pid(3), "accept4", "50ms");

    let url = free_url();
    let replace = lab.tool(&format!("member replace m3 --peer-urls {url} --command-timeout 30s"));
    let mut replacing = Running::start(replace.in_folder(lab.members.folder()));
    replacing.wait_for_stderr("etcd --data-dir");

    let list = format!("member list --consistency s --endpoints {}", lab.members.client_urls[3]);
    let listed = Program::new(newest().program("etcdctl"), words(&list)).run().expect(0);
    assert!(listed.stdout_text().contains(&url), "{listed}");
}

#[test]
#[ignore = "slow: waits for timeouts"]
fn defragmenting_member_is_replaced_only_with_force() {
    const WAIT_OR_FORCE: &str = "hint: wait for the defragmentation to finish; --force";
    // Older members respond to a status request during a defragmentation.
    let version = newest_since(&[3, 7]);
    // A defragmentation begins by locking its new file, and ends by renaming it. Only at the end
    // has etcd released the old file, so that the data directory looks unused.
    let stages = [("flock", "hint: it is only defragmenting: wait"), ("/^rename", WAIT_OR_FORCE)];
    for (calls, local_hint) in stages {
        let members = Members::start(&version, 3, &[]);
        let run = |line: &str| members.tool(words(line)).in_folder(members.folder()).run();
        wait_for("m1 to lead", || run("move-leader m1").code == 0);
        let url = &members.client_urls[2];
        let _disk = SlowDisk::of_calls(members.pid(2), calls, "3600s");
        let _defrag = Running::start(members.tool(["defrag", "--endpoints", url]));
        wait_for("the defragmentation", || metric(url, "etcd_disk_defrag_inflight") == 1.0);

        let replace = format!("member replace m3 --wait=1s --endpoints {}", members.client_urls[0]);
        for (flags, hint) in [("", WAIT_OR_FORCE), (" --data-dir m3", local_hint)] {
            let refused = assert_ends(run(&format!("{replace}{flags}")), 5, &[hint]);
            assert!(!refused.stderr_text().contains("stop"), "{refused}");
        }
        run(&format!("{replace} --dry-run --force")).expect(0);
    }
}
