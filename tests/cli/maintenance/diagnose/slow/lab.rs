//! A cluster with faults that a test switches on and off.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, RwLock};
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};

use super::super::recording;
use crate::conventions::schema::check;
use crate::support::{
    Finished, Members, Program, Proxy, SlowDisk, Version, metric, wait_for, words,
};

/// Makes the members sync their disks, unlike the members in other tests. etcd 3.4 always syncs.
pub(crate) fn syncs(version: &Version) -> &'static [&'static str] {
    if version.at_least(&[3, 5]) { &["--unsafe-no-fsync=false"] } else { &[] }
}

/// Each cause as `ID MEMBER`.
pub(crate) fn causes(diagnosed: &Finished) -> Vec<String> {
    let document = diagnosed.json();
    check("diagnose", &document);
    let causes = document["causes"].as_array().unwrap().iter();
    let named = causes
        .map(|it| [&it["cause"], &it["member"]].map(|it| it.as_str().unwrap_or("")).join(" "));
    named.collect()
}

/// Diagnoses an incident once. `run` runs a command line against its cluster.
pub(crate) fn diagnose(incident: &str, flags: &str, run: impl Fn(&str) -> Finished) -> Finished {
    let diagnosed = run(&format!("diagnose -o json {flags}"));
    if let Some(file) = recording(&format!("{incident}.json")) {
        run(&format!("health --save {} {flags}", file.display()));
    }
    diagnosed
}

/// The first cause must be this `ID MEMBER`, and have the text.
pub(crate) fn expect_first(diagnosed: &Finished, cause: &str, text: &str) {
    let first = diagnosed.json()["causes"][0].to_string();
    let is_right = causes(diagnosed).first().is_some_and(|it| it == cause);
    assert!(
        diagnosed.code == 6 && is_right && first.contains(text),
        "expected {cause} with {text:?}: {diagnosed}"
    );
}

/// What happens to a piece of data between two members.
#[derive(Clone, Copy)]
pub(crate) enum Link {
    Good,
    Cut,
    Delayed(Duration),
}

/// The state of the connections that the member at the first place has opened to that at the second
/// one.
type Network = fn(usize, usize) -> Link;

/// Members that reach each other through proxies. m1 leads, and the key `k` has the value `v`.
pub(crate) struct Lab {
    pub(crate) members: Members,
    network: Arc<RwLock<Network>>,
}

impl Lab {
    pub(crate) fn start(version: &Version, size: usize, flags: &[&str]) -> Self {
        let mut members = Members::planned(size);
        let network: Arc<RwLock<Network>> = Arc::new(RwLock::new(|_, _| Link::Good));
        let urls = Arc::new(RwLock::new(Vec::<String>::new()));
        let listening = members.peer_urls.clone();
        for (to, url) in members.peer_urls.iter_mut().enumerate() {
            let (network, urls) = (Arc::clone(&network), Arc::clone(&urls));
            let wait = move |opener: &str| {
                let from = urls.read().unwrap().iter().position(|it| it == opener);
                loop {
                    let network = *network.read().unwrap();
                    match from.map_or(Link::Good, |from| network(from, to)) {
                        Link::Good => break,
                        Link::Cut => sleep(Duration::from_millis(50)),
                        Link::Delayed(time) => break sleep(time),
                    }
                }
            };
            *url = Proxy::of_peer(url, wait).url();
        }
        urls.write().unwrap().clone_from(&members.peer_urls);
        for (place, url) in listening.iter().enumerate() {
            // The leader stays the same on a busy machine.
            let own = ["--listen-peer-urls", url, "--pre-vote", "--election-timeout=2500"];
            members.start_one(place, version, &[&own, flags].concat());
        }
        let lab = Self { members, network };
        for line in ["endpoint health", "move-leader m1", "put k v"] {
            lab.succeed(line);
        }
        lab
    }

    pub(crate) fn set_network(&self, network: Network) {
        *self.network.write().unwrap() = network;
    }

    pub(crate) fn tool(&self, line: &str) -> Program {
        self.members.tool(words(line))
    }

    /// Our program, pointed at one member.
    pub(crate) fn tool_at(&self, place: usize, line: &str) -> Program {
        self.tool(line).env("ETCDTOOL_ENDPOINTS", &self.members.client_urls[place])
    }

    /// Repeats a command until it succeeds.
    pub(crate) fn succeed(&self, line: &str) {
        wait_for(line, || self.tool(line).run().code == 0);
    }

    pub(crate) fn diagnose(&self, incident: &str) -> Finished {
        self.diagnose_with(incident, "")
    }

    pub(crate) fn diagnose_with(&self, incident: &str, flags: &str) -> Finished {
        diagnose(incident, flags, |line| self.tool(line).run())
    }

    /// Waits until a metric of the member meets the condition.
    pub(crate) fn wait_for_metric(&self, place: usize, name: &str, condition: fn(f64) -> bool) {
        wait_for(name, || condition(metric(&self.members.client_urls[place], name)));
    }

    /// Waits until a counter of the member has grown by this amount within a second.
    pub(crate) fn wait_for_rate(&self, place: usize, name: &str, amount: f64) {
        let read = || metric(&self.members.client_urls[place], name);
        wait_for(name, || {
            let (start, before) = (Instant::now(), read());
            sleep(Duration::from_secs(1));
            let rate = (read() - before) / start.elapsed().as_secs_f64();
            println!("{name}: {rate:.0} per second");
            rate >= amount
        });
    }

    pub(crate) fn wait_until_reads_fail(&self, place: usize) {
        let read = || self.tool_at(place, "get k --command-timeout 1s").run();
        wait_for("a failed read", || read().code != 0);
    }

    /// Runs the command of the first cause, and ends the fault. Then all members must work and have
    /// the same data.
    pub(crate) fn remedy<T>(&self, diagnosed: &Finished, fault: T) {
        let step = &diagnosed.json()["causes"][0]["remedy"]["now"][0];
        assert_eq!(step["is_command"], true, "{diagnosed}");
        self.succeed(step["text"].as_str().unwrap().strip_prefix("etcdtool ").unwrap());
        wait_for("m1 to follow", || {
            let health = self.tool("health --sample 0 -o table").run();
            let text = health.stdout_text();
            text.contains(" is the leader in term ") && !text.contains("m1 is the leader")
        });
        drop(fault);
        self.set_network(|_, _| Link::Good);
        self.succeed("endpoint health");
        self.succeed("health --sample 0 --deep --fail-on critical");
        assert_eq!(self.tool("get k --print-value-only").run().stdout_text(), "v\n");
    }

    pub(crate) fn slow_disk(&self, place: usize, delay: &str) -> SlowDisk {
        SlowDisk::of(self.members.pid(place), delay)
    }

    /// Stops a member for 190 of 200 ms, as a CPU limit does.
    pub(crate) fn limit_cpu(&self, place: usize) -> Repeated {
        let pid = Pid::from_raw(self.members.pid(place)).unwrap();
        Repeated::start(1, move || {
            for (signal, time) in [(Signal::STOP, 190), (Signal::CONT, 10)] {
                let _ = kill_process(pid, signal);
                sleep(Duration::from_millis(time));
            }
        })
    }
}

impl Drop for Lab {
    /// Ends the threads that wait at a cut link.
    fn drop(&mut self) {
        self.set_network(|_, _| Link::Good);
    }
}

/// Threads that repeat a step until this is dropped.
pub(crate) struct Repeated {
    is_over: Arc<AtomicBool>,
    threads: Vec<thread::JoinHandle<()>>,
}

impl Repeated {
    pub(crate) fn start(threads: usize, step: impl Fn() + Clone + Send + 'static) -> Self {
        let is_over = Arc::new(AtomicBool::new(false));
        let threads = (0..threads).map(|_| {
            let (is_over, step) = (Arc::clone(&is_over), step.clone());
            thread::spawn(move || {
                while !is_over.load(Ordering::SeqCst) {
                    step();
                }
            })
        });
        let threads = threads.collect();
        Self { is_over, threads }
    }
}

impl Drop for Repeated {
    fn drop(&mut self) {
        self.is_over.store(true, Ordering::SeqCst);
        self.threads.drain(..).for_each(|thread| drop(thread.join()));
    }
}
