//! Members that do not start or join. Each test makes an incident on m3, and carries out the
//! printed remedy.

mod data;
mod environment;
mod logs;
mod messages;
mod peers;
mod remedies;
mod resets;
mod set_aside;
mod symptoms;

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use etcdtool_client::base::Reporter;
use etcdtool_client::{Deadline, Result};
use serde_json::Value;

use super::recording;
use crate::support::{
    Finished, Members, Program, Running, Version, binary, block_on, connection_to, offline,
    versions, wait_for,
};

const M3: usize = 2;
/// More than `--snapshot-count`.
const KEYS: usize = 30;
const FLAGS: [&str; 2] = ["--snapshot-count=20", "--strict-reconfig-check=false"];
const EXISTING: &str = "--initial-cluster-state=existing";
/// Makes etcd 3.4 log like later versions: as JSON, and with their messages. Later versions accept
/// it, too.
const JSON_LOG: &str = "--logger=zap";

/// Three members with some keys.
struct Incident {
    members: Members,
    version: Version,
    flags: Vec<String>,
    keys: usize,
    /// The size of the log of m3 before its last start.
    earlier_log: u64,
}

/// Runs the test with a new cluster of each version, whose m3 is stopped.
fn each(test: impl Fn(&mut Incident)) {
    for version in versions() {
        let mut incident = Incident::start(Members::planned(3), &version, &[]);
        incident.write(KEYS);
        incident.members.stop(M3);
        test(&mut incident);
    }
}

/// `diagnose` without a cluster.
fn diagnose<'a>(sources: impl IntoIterator<Item = &'a str>) -> Program {
    offline(["diagnose", "-o", "json"].into_iter().chain(sources))
}

/// The only cause, which must be this one.
fn only_cause(finished: Finished, cause: &str) -> Value {
    let causes = finished.json()["causes"].clone();
    assert!(
        finished.code == 6 && causes[0]["cause"] == cause && causes[1].is_null(),
        "expected {cause}: {finished}"
    );
    causes[0].clone()
}

fn assert_no_cause(finished: &Finished) {
    assert!(finished.json()["causes"][0].is_null(), "{finished}");
}

fn text(path: &Path) -> String {
    path.to_str().unwrap().to_owned()
}

impl Incident {
    fn start(members: Members, version: &Version, flags: &[&str]) -> Self {
        println!("on etcd {version}");
        let flags = FLAGS.iter().chain(flags).map(ToString::to_string);
        let mut incident = Self {
            members,
            version: version.clone(),
            flags: flags.collect(),
            keys: 0,
            earlier_log: 0,
        };
        (0..3).for_each(|place| incident.start_one(place, &[]));
        incident.wait_until_healthy();
        incident.members.wait_for_cluster_version();
        incident
    }

    fn start_one(&mut self, place: usize, flags: &[&str]) {
        self.start_by(&[], place, flags);
    }

    fn start_by(&mut self, words: &[&str], place: usize, flags: &[&str]) {
        if place == M3 {
            self.earlier_log = self.members.log(M3).metadata().map_or(0, |it| it.len());
        }
        let all = self.flags.iter().map(String::as_str).chain(flags.iter().copied());
        self.members.start_by(words, place, &self.version, &Vec::from_iter(all));
    }

    /// Starts m3, and waits for its end.
    fn fail(&mut self, flags: &[&str]) {
        self.start_one(M3, flags);
        self.members.wait_for_end(M3);
    }

    fn data_dir(&self) -> PathBuf {
        self.members.folder().join("m3")
    }

    fn log(&self, place: usize) -> String {
        text(&self.members.log(place))
    }

    /// Waits until the log of a member has this number of lines with one of the texts.
    fn wait_for_log(&self, place: usize, count: usize, texts: &[&str]) {
        wait_for(texts[0], || {
            let log = std::fs::read_to_string(self.members.log(place)).unwrap();
            log.lines().filter(|line| texts.iter().any(|it| line.contains(it))).count() >= count
        });
    }

    /// A command in the folder of the members. `etcdtool` is our program, pointed at m1 and m2.
    fn shell(&self, command: &str) -> Program {
        let program = binary().parent().unwrap();
        let path = format!("{}:{}", program.display(), std::env::var("PATH").unwrap());
        Program::new("sh", ["-ec", command])
            .in_folder(self.members.folder())
            .env("PATH", path)
            .env("ETCDTOOL_ENDPOINTS", self.members.client_urls[..M3].join(","))
            .env("ETCDTOOL_COMMAND_TIMEOUT", "30s")
    }

    fn run(&self, command: &str) {
        self.shell(command).run().expect(0);
    }

    /// Repeats a command that an election can interrupt.
    fn repeat(&self, command: &str) {
        wait_for(command, || self.shell(command).run().code == 0);
    }

    /// Writes further keys, and waits until all members have them.
    fn write(&mut self, count: usize) {
        let reporter = Reporter::new(Box::new(std::io::sink()), "test", true, 0);
        let urls = self.members.client_urls[..M3].iter().map(String::as_str);
        let connection = connection_to(&Vec::from_iter(urls), Deadline::never(), reporter);
        // One revision for each key, without a process for each.
        block_on(async {
            let end = Instant::now() + Duration::from_mins(2);
            for number in self.keys + 1..=self.keys + count {
                let put = async || -> Result<_> {
                    let mut kv = connection.kv().await?;
                    Ok(kv.put(format!("/app/{number}"), "value", None).await?)
                };
                // An election can interrupt it.
                while let Err(error) = put().await {
                    assert!(Instant::now() < end, "{error:?}");
                }
            }
        });
        self.keys += count;
        self.wait_until_healthy();
    }

    /// Waits until there are three voters, each with all keys.
    fn wait_until_healthy(&self) {
        for url in &self.members.client_urls {
            wait_for("a member with all keys", || {
                let count =
                    ["get", "/app/", "--prefix", "--count-only", "-o", "json", "--endpoints", url];
                let count = offline(count).run();
                count.code == 0 && count.json()["count"] == self.keys
            });
        }
        let list = self.shell("etcdtool member list -o json").run().expect(0).json();
        let voters = list["members"].as_array().unwrap().iter().map(|it| it["is_learner"] == false);
        assert_eq!(Vec::from_iter(voters), [true; 3]);
    }

    /// Saves the state of the cluster and the log of the last start of m3, if incidents are
    /// recorded.
    fn record(&self, incident: &str) {
        let [Some(report), Some(log)] =
            ["json", "log"].map(|it| recording(&format!("{incident}.{it}")))
        else {
            return;
        };
        self.shell(&format!(
            "etcdtool health --sample 0s --command-timeout 10s --save {}",
            report.display()
        ))
        .run();
        let all = std::fs::read_to_string(self.log(M3)).unwrap();
        let last = all[self.earlier_log as usize..]
            .replace(&text(self.members.folder()), "/var/lib/etcd")
            .replace(&text(&self.version.program("")), "/usr/bin/");
        // A member that waits repeats its warnings, with other times and ports. The last five of
        // each suffice.
        let mut counts = HashMap::new();
        let lines = last.split_inclusive('\n').rev().filter(|line| {
            let kind = line.replace(|it: char| it.is_ascii_digit(), "");
            *counts.entry(kind).and_modify(|it| *it += 1).or_insert(1) <= 5
        });
        let mut lines = Vec::from_iter(lines);
        lines.reverse();
        std::fs::write(log, lines.concat()).unwrap();
    }

    /// The log alone must show this cause. Without a quorum in sight, no remedy may move data.
    fn log_shows(&self, cause: &str) -> Value {
        let found = only_cause(diagnose(["--log", &self.log(M3)]).run(), cause);
        assert_eq!(found["member"], "m3");
        assert_keeps_data(&found);
        found
    }

    fn files_show(&self, cause: &str) {
        let found = only_cause(diagnose(["--data-dir", &text(&self.data_dir())]).run(), cause);
        assert_keeps_data(&found);
    }

    /// The cluster and these sources of m3 must show this cause first. A busy machine can add slow
    /// ones.
    fn cluster_shows(&self, sources: &str, cause: &str) -> Value {
        let command =
            format!("etcdtool diagnose --sample 0s --command-timeout 10s -o json {sources}");
        let finished = self.shell(&command).run().expect(6);
        let causes = finished.json()["causes"].as_array().unwrap().clone();
        assert!(
            causes.first().is_some_and(|it| it["cause"] == cause && it["member"] == "m3"),
            "expected {cause}: {finished}"
        );
        assert!(causes.iter().all(|it| it["cause"] != "member-down"), "{finished}");
        assert!(!finished.stdout_text().contains("why m3 is down"), "{finished}");
        causes[0].clone()
    }

    fn all_show(&self, cause: &str) -> Value {
        self.cluster_shows("--log m3.log --data-dir m3", cause)
    }

    /// Runs the commands of the remedy, and starts m3 where it says so. Then the failed start is no
    /// longer a cause.
    fn carry_out(&mut self, cause: &Value) {
        let mut last_command = "";
        // etcd 3.4 does not log whether it would join, so that the steps come later, and in words.
        let is_deferred = cause["remedy"]["now"]
            .to_string()
            .contains("nothing shows that it is configured to join");
        assert!(!is_deferred || !self.version.at_least(&[3, 5]), "{cause}");
        let steps = &cause["remedy"][if is_deferred { "then" } else { "now" }];
        for step in steps.as_array().unwrap() {
            let step_text = step["text"].as_str().unwrap();
            let in_words =
                step_text.strip_prefix("run ").filter(|rest| rest.starts_with("etcdtool "));
            let step_text = in_words.unwrap_or(step_text);
            if step_text.contains("member replace") {
                let mut replace = Running::start(self.shell(&format!("exec {step_text}")));
                replace.wait_for_stderr("added learner");
                self.start_one(M3, &[EXISTING]);
                let (code, _, stderr) = replace.end();
                assert_eq!(code, 0, "{stderr}");
            } else if step["is_command"] == true || in_words.is_some() {
                self.run(step_text);
                last_command = step_text;
            } else if step_text.starts_with("repeat the last command until m3 responds") {
                let url = &self.members.client_urls[M3];
                self.repeat(&format!(
                    "{last_command}; etcdtool get k --endpoints {url} --command-timeout 2s"
                ));
            } else if step_text == "start m3" {
                self.start_one(M3, &[EXISTING]);
            } else if let Some((_, flags)) = step_text.split_once(" with --initial") {
                let flags = format!("{EXISTING} --initial{flags}");
                self.start_one(M3, &Vec::from_iter(flags.split(' ')));
            } else if step_text.ends_with(" again") {
                self.start_one(M3, &[]);
            }
        }
        self.assert_recovered();
    }

    fn assert_recovered(&self) {
        self.wait_until_healthy();
        let finished =
            diagnose(["--log", &self.log(M3), "--data-dir", &text(&self.data_dir())]).run();
        assert_only_stalls(&finished);
    }
}

/// The disk of a busy machine does stall.
fn assert_only_stalls(finished: &Finished) {
    let document = finished.json();
    let mut causes = document["causes"].as_array().unwrap().iter();
    assert!(
        causes.all(|it| it["cause"] == "disk-stalled" || it["cause"] == "disk-slow")
            && document["result"] != "unknown",
        "{finished}"
    );
}

/// No command of the remedy moves data or changes a member.
fn assert_keeps_data(cause: &Value) {
    let steps = ["now", "then"].map(|it| cause["remedy"][it].as_array().unwrap());
    let mut commands = steps.into_iter().flatten().filter(|it| it["is_command"] == true);
    let changes = |text: &str| text.contains("mv ") || text.contains(" member ");
    assert!(!commands.any(|it| changes(it["text"].as_str().unwrap())), "{cause}");
}
