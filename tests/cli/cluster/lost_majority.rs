//! `member recover`: a cluster continues from a survivor with the printed commands alone.

mod guards;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};

use etcd_client::{Client, Compare, CompareOp, Txn, TxnOp};
use fastrand::Rng;
use regex::bytes::Regex;

use crate::support::{
    Finished, Members, Program, Running, Version, block_on, every_version, in_parallel, newest,
    offline, repeats, spawn, versions, wait_for, words,
};

/// Writes stay in the log alone, and no election replaces entries.
const FLAGS: [&str; 2] = ["--backend-batch-interval=1h", "--election-timeout=5000"];
const START_SERVICE: &str = "systemctl start etcd";

/// The old members, and the processes that the printed commands have started.
struct Site {
    started: Vec<Child>,
    members: Members,
    version: Version,
}

impl Site {
    fn start(version: &Version, size: usize) -> Self {
        let site = Self {
            started: Vec::new(),
            members: Members::start(version, size, &FLAGS),
            version: version.clone(),
        };
        (0..size).for_each(|place| site.commit_database(place));
        site
    }

    fn commit_database(&self, place: usize) {
        self.at(place, "snapshot save /dev/null").expect(0);
    }

    fn data_dir(&self, place: usize) -> PathBuf {
        self.members.folder().join(format!("m{}", place + 1))
    }

    fn path(&self) -> String {
        let programs = [env!("CARGO_BIN_EXE_etcdtool").into(), self.version.program("etcd")];
        let folders = programs.map(|it: PathBuf| it.parent().unwrap().display().to_string());
        format!("{}:{}", folders.join(":"), std::env::var("PATH").unwrap())
    }

    fn shell(&self, script: &str) -> Program {
        let shell = Program::new("sh", ["-c", script]).env("PATH", self.path());
        let shell = shell.env("ETCDTOOL_ENDPOINTS", self.members.client_urls.join(","));
        shell.in_folder(self.members.folder())
    }

    fn sh(&self, script: &str) -> Finished {
        self.shell(script).run()
    }

    fn at(&self, place: usize, line: &str) -> Finished {
        let endpoint = &self.members.client_urls[place];
        offline(words(line)).env("ETCDTOOL_ENDPOINTS", endpoint).run()
    }

    /// Runs the printed commands for the first `machines` members.
    ///
    /// If this machine has an etcd service, the commands name that service and its settings. A test
    /// must not touch those, so it starts the members itself.
    fn carry_out(&mut self, printed: &Finished, machines: usize) {
        let step = regex::Regex::new(r"# on m(\d): .*\n(.*)").unwrap();
        let mut places = BTreeSet::new();
        for captures in step.captures_iter(printed.stdout_text()) {
            let (_, [number, line]) = captures.extract();
            let place = number.parse::<usize>().unwrap() - 1;
            places.insert(place);
            if places.len() > machines {
                break;
            }
            if line.starts_with("etcdtool member replace ") {
                self.join(place, line.split(" --settings ").next().unwrap());
            } else if line.starts_with("etcdtool ") {
                self.sh(line).expect(0);
            } else if line.starts_with("etcd ") {
                self.started.push(spawn(|command| {
                    command
                        .args(["sh", "-c", &format!("exec {line}")])
                        .env("PATH", self.path())
                        .stdin(Stdio::null())
                        .stderr(Stdio::null());
                }));
            } else {
                assert_eq!(line, START_SERVICE);
                self.members.start_one(place, &self.version, &[]);
                self.wait_for_voter(place);
            }
        }
    }

    /// Runs a `member replace`, and starts the member with the `--initial-cluster` that it prints.
    fn join(&mut self, place: usize, replace: &str) {
        let mut replace = Running::start(self.shell(&format!("exec {replace} --yes")));
        replace.wait_for_stderr("add --initial-cluster=");
        let cluster = format!("--initial-cluster={}", replace.stderr_line());
        let flags = [cluster.as_str(), "--initial-cluster-state=existing"];
        self.members.start_one(place, &self.version, &flags);
        let (code, _, stderr) = replace.end();
        assert_eq!(code, 0, "{stderr}");
    }

    /// A promoted member refuses requests until it has applied its promotion itself.
    fn wait_for_voter(&self, place: usize) {
        wait_for("a voter", || self.at(place, "get k").code == 0);
    }

    fn keys(&self, place: usize, prefix: &str) -> BTreeSet<String> {
        self.wait_for_voter(place);
        let keys = self.at(place, &format!("get {prefix} --prefix --keys-only")).expect(0);
        keys.stdout_text().split_whitespace().map(str::to_owned).collect()
    }

    fn leader(&self) -> usize {
        let is_leader = |place: &usize| {
            let status = self.at(*place, "endpoint status -w json").expect(0).json();
            status[0]["Status"]["leader"] == status[0]["Status"]["header"]["member_id"]
        };
        (0..self.members.client_urls.len()).find(is_leader).unwrap()
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        for process in &mut self.started {
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

/// Writes until the member is gone. Each write depends on the revision of the one before, which
/// only a replay before the raise keeps.
async fn write_chain(url: &str, client: usize, confirmed: &AtomicUsize) -> Option<()> {
    let mut etcd = Client::connect([url], None).await.ok()?;
    let (head, mut revision) = (format!("head/{client}"), 0);
    for number in 0.. {
        let is_next = Compare::mod_revision(head.as_str(), CompareOp::Equal, revision);
        let keys = [head.clone(), format!("chain/{client}/{number}/end")];
        let puts = keys.map(|key| TxnOp::put(key, "v", None));
        let response = etcd.txn(Txn::new().when([is_next]).and_then(puts)).await.ok()?;
        assert!(response.succeeded());
        revision = response.header()?.revision();
        confirmed.fetch_add(1, Ordering::Relaxed);
    }
    None
}

/// The keys that occur in the bytes of a log.
fn keys_in_log(data_dir: &Path) -> BTreeSet<String> {
    let key = Regex::new(r"chain/\d+/\d+/end").unwrap();
    let first = "member/wal/0000000000000000-0000000000000000.wal";
    let mut log = Vec::new();
    let file = fs::File::open(data_dir.join(first)).unwrap();
    std::io::copy(&mut std::io::Read::take(file, 8 << 20), &mut log).unwrap();
    let keys = key.find_iter(&log);
    keys.map(|it| String::from_utf8_lossy(it.as_bytes()).into_owned()).collect()
}

fn lose_majority(version: &Version, size: usize, rng: &mut Rng) {
    let mut site = Site::start(version, size);
    let (urls, confirmed) = (site.members.client_urls.clone(), &AtomicUsize::new(0));
    let mut places = Vec::from_iter(0..size);
    std::thread::scope(|scope| {
        for (client, url) in urls.iter().cycle().take(6).enumerate() {
            scope.spawn(move || block_on(write_chain(url, client, confirmed)));
        }
        let has_written = |count| wait_for("writes", || confirmed.load(Ordering::Relaxed) > count);
        has_written(rng.usize(10..100));
        site.commit_database(rng.usize(..size));
        has_written(confirmed.load(Ordering::Relaxed) + rng.usize(10..100));
        rng.shuffle(&mut places);
        places.iter().for_each(|place| site.members.kill(*place));
    });
    rng.shuffle(&mut places);
    let (survivors, lost) = places.split_at(size / 2);
    for place in lost {
        fs::remove_dir_all(site.data_dir(*place)).unwrap();
    }
    let logged = survivors.iter().flat_map(|place| keys_in_log(&site.data_dir(*place)));
    let logged = BTreeSet::from_iter(logged);

    for name in survivors.iter().map(|place| format!("m{}", place + 1)) {
        let report = format!("etcdtool member recover {name} --dry-run -o json > {name}.json");
        site.sh(&report).expect(0);
    }
    let compare = "etcdtool member recover m?.json --dry-run -o json";
    let compared = site.sh(compare).expect(0).json();
    let mut reports = compared["survivors"].as_array().unwrap().iter();
    let best = reports.find(|it| it["id"] == compared["best"]).unwrap();
    let place = best["name"].as_str().unwrap()[1..].parse::<usize>().unwrap() - 1;
    let recover = format!("etcdtool member recover m{} --in-place", place + 1);
    let printed = site.sh(&recover).expect(0);
    site.carry_out(&printed, usize::MAX);

    let listed = site.at(place, "member list -o json").expect(0).json();
    let members = listed["members"].as_array().unwrap();
    assert_eq!(members.len(), size, "{listed}");
    assert!(members.iter().all(|it| it["is_learner"] == false), "{listed}");
    assert_ne!(listed["header"]["cluster_id"], best["cluster_id"]);
    assert!(logged.len() >= 20);
    for place in 0..size {
        assert_eq!(site.keys(place, "chain/"), logged);
    }
    // A client that has seen more than the survivor has.
    let seen = confirmed.load(Ordering::Relaxed) + 10;
    let (etcdctl, endpoint) = (version.program("etcdctl"), &urls[place]);
    let watch =
        format!("timeout 60 {} --endpoints {endpoint} watch k --rev {seen}", etcdctl.display());
    let watched = site.sh(&watch);
    assert!(watched.code != 0 && watched.stderr_text().contains("compacted"), "{watched}");
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after the one before"]
fn cluster_continues_from_its_best_survivor() {
    let first = std::env::var("RECOVER_SEED").map_or(0, |seed| seed.parse().unwrap());
    for version in versions() {
        for seed in first..first + repeats(2, 8) as u64 {
            println!("on etcd {version} with RECOVER_SEED={seed}");
            lose_majority(&version, [3, 5][seed as usize % 2], &mut Rng::with_seed(seed));
        }
    }
}

#[test]
fn recovery_keeps_the_writes_that_only_the_log_has() {
    let mut site = Site::start(&newest(), 1);
    site.at(0, "put größe/1 v").expect(0);
    let running = site.sh("etcdtool member recover m1 --in-place").expect(5);
    assert!(running.stderr_text().contains("etcd is running"), "{running}");
    site.members.kill(0);
    let parent = site.sh("etcdtool member recover .").expect(2);
    assert!(parent.stderr_text().contains("/m1: specify the directory"), "{parent}");
    let without_etcd = site.sh("etcdtool member recover m1 --etcd ./missing").expect(1);
    assert!(without_etcd.stderr_text().contains("--etcd PATH"), "{without_etcd}");
    let recover =
        r#"etcdtool member recover m1 --data-dir new --etcd "$(dirname "$(command -v etcd)")""#;
    let printed = site.sh(recover).expect(0);
    assert!(printed.stdout_text().contains("only in the write-ahead log: 1 write\n"), "{printed}");
    assert_eq!(site.data_dir(0).read_dir().unwrap().count(), 1);
    site.carry_out(&printed, 1);
    assert_eq!(site.keys(0, "größe/"), ["größe/1".to_owned()].into());
    // The first recovery has a quorum now.
    let second = site.sh("etcdtool member recover m1 --data-dir second --force").expect(5);
    assert!(second.stderr_text().contains("has a quorum"), "{second}");
    let ignoring = "etcdtool member recover m1 --dry-run --ignore-endpoints";
    site.sh(&format!("{ignoring} {}", site.members.peer_urls[0])).expect(5);
    site.sh(&format!("{ignoring} {}", site.members.client_urls[0])).expect(0);
}

#[test]
#[ignore = "slow: three members"]
fn pipe_terminal_and_json_have_the_same_commands() {
    let mut site = Site::start(&newest(), 3);
    (0..3).for_each(|place| site.members.kill(place));
    let recover = |flags: &str| {
        site.sh(&format!("rm -rf new; etcdtool member recover m1 --data-dir new --yes {flags}"))
            .expect(0)
    };
    let recovered = &recover("-o json").json()["recovered"];
    assert_eq!(recovered.get("steps"), None);
    let steps = recovered["service_steps"].as_array().unwrap().iter();
    let commands = Vec::from_iter(steps.map(|step| step["command"].as_str().unwrap()));
    assert_eq!(commands.iter().filter(|it| it.contains("member replace ")).count(), 2);
    for flags in ["", "--force-tty"] {
        let printed = recover(flags);
        let lines = printed.stdout_text().lines();
        let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
        assert_eq!(Vec::from_iter(lines), commands, "{printed}");
    }
}

#[test]
fn output_of_1_10_is_read_as_a_report() {
    let folder = tempfile::tempdir().unwrap();
    let report = include_str!("lost_majority/output-1.10.0.json");
    fs::write(folder.path().join("m1.json"), report).unwrap();
    let compare = offline(words("member recover m1.json --dry-run -o json"));
    let compared = compare.in_folder(folder.path()).run().expect(0).json();
    assert_eq!(compared["best"], "1512e7959dba47fe");
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn members_that_the_database_lists_are_asked_for_a_quorum() {
    let mut site = Site::start(&newest(), 3);
    let follower = (site.leader() + 1) % 3;
    site.members.kill(follower);
    let data_dir = site.data_dir(follower);
    let refused = offline(["member", "recover", "--in-place", data_dir.to_str().unwrap()]).run();
    assert!(refused.expect(5).stderr_text().contains("has a quorum"));
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn write_without_an_outcome_is_listed_and_can_be_dropped() {
    for version in versions() {
        let mut site = Site::start(&version, 2);
        let leader = site.leader();
        site.at(leader, "put chain/0/0/end v").expect(0);
        site.members.kill(1 - leader);
        assert_ne!(site.at(leader, "put chain/0/1/end secret --command-timeout 1s").code, 0);
        wait_for("the entry", || keys_in_log(&site.data_dir(leader)).len() == 2);
        site.members.kill(leader);
        let [best, other] = [leader, 1 - leader].map(|place| format!("m{}", place + 1));
        let worse = site
            .sh(&format!("etcdtool member recover {other} {best} --in-place --force"))
            .expect(5);
        assert!(
            ["is a better survivor", "form a quorum"]
                .iter()
                .all(|it| worse.stderr_text().contains(it)),
            "{worse}"
        );
        let recover = format!("etcdtool member recover {best}");
        let shown = site.sh(&format!("{recover} --dry-run")).expect(0);
        let shown = shown.stdout_text();
        assert!(shown.contains(": put chain/0/1/end\n") && !shown.contains("secret"), "{shown}");
        let kept = site.sh(&format!("{recover} --data-dir all -o json")).expect(0).json();
        assert_eq!(kept["recovered"]["keys"], 2);
        let index = kept["survivors"][0]["uncommitted"].as_array().unwrap().last().unwrap();
        let index = index["index"].as_u64().unwrap() - 1;
        let printed = site.sh(&format!("{recover} --in-place --until-index {index}")).expect(0);
        site.carry_out(&printed, 1);
        assert_eq!(site.keys(leader, "chain/"), ["chain/0/0/end".to_owned()].into());
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn learner_can_be_the_survivor() {
    for version in versions() {
        let mut members = Members::planned(2);
        let [voter, learner] = [0, 1].map(|place| members.peer_urls[place].clone());
        members.start_one(0, &version, &[&format!("--initial-cluster=m1={voter}")]);
        let mut site = Site { started: Vec::new(), members, version: version.clone() };
        site.at(0, "put chain/0/0/end v --wait-for-server 1m").expect(0);
        site.at(0, &format!("member add m2 --learner --peer-urls {learner}")).expect(0);
        site.members.start_one(1, &version, &["--initial-cluster-state=existing"]);
        wait_for("the learner to save its name", || {
            let database = fs::read(site.members.database(1)).unwrap_or_default();
            memchr::memmem::find(&database, br#""name":"m2""#).is_some()
        });
        site.members.stop(1);
        site.members.kill(0);
        fs::remove_dir_all(site.data_dir(0)).unwrap();
        let printed = site.sh("etcdtool member recover m2 --in-place").expect(0);
        assert!(printed.stdout_text().contains(", a learner, "), "{printed}");
        site.carry_out(&printed, usize::MAX);
        site.wait_for_voter(0);
        site.at(0, "put chain/0/1/end v").expect(0);
        assert_eq!(site.keys(1, "chain/").len(), 2);
    }
}

/// The database of some releases has neither the name of an added member, nor client URLs.
#[test]
#[ignore = "slow: older etcd"]
fn members_are_known_on_each_release() {
    in_parallel(&every_version(), |version| {
        let mut members = Members::planned(2);
        let [first, added] = [0, 1].map(|place| members.peer_urls[place].clone());
        members.start_one(0, version, &[&format!("--initial-cluster=m1={first}")]);
        let mut site = Site { started: Vec::new(), members, version: version.clone() };
        site.at(0, "put k v --wait-for-server 1m").expect(0);
        let add = format!("member add m2 --learner --peer-urls {added}");
        site.at(0, &add).expect(0);
        site.members.start_one(1, version, &["--initial-cluster-state=existing"]);
        site.at(0, "member promote m2 --wait=1m").expect(0);
        site.wait_for_voter(1);
        site.at(1, "put k v").expect(0);
        site.at(1, "snapshot save /dev/null").expect(0);
        site.members.kill(1);
        let recover = "unset ETCDTOOL_ENDPOINTS; etcdtool member recover m2 --in-place";
        let refused = site.sh(recover).expect(5);
        assert!(refused.stderr_text().contains(" is running;"), "{refused}");
        site.members.kill(0);
        let printed = site.sh(recover).expect(0);
        let survivor = &site.members.client_urls[1];
        let replace = format!("member replace --endpoints {survivor} m1 --peer-urls {first} ");
        assert!(printed.stdout_text().contains(&replace), "{printed}");
        assert!(!printed.stdout_text().contains(", a learner"), "{printed}");
        let again = site.sh(recover).expect(5);
        assert!(again.stderr_text().contains("does not need to be recovered"), "{again}");
    });
}
