//! Soak tests: members die, are partitioned and are restarted during watches, writes, locks, an
//! election and a keep-alive.

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use rustix::process::Signal;

use super::lock_contenders::{CONTENDERS, LockContenders};
use super::members::{self, Members};
use super::network::Network;
use super::sockets;
use super::watch::Watch;
use super::writer::{Writer, stored};
use crate::support::{Finished, Running, newest, repeats, tool_as, wait_for};

/// Shorter than all leases.
const SHORT: Duration = Duration::from_millis(300);
/// Longer than the leases of the locks.
const LONG: Duration = Duration::from_secs(6);
/// The TTL of the kept lease and of the election.
const TTL: &str = "40";
/// Both survive this time without a leader, since they are renewed after a third of the TTL.
const SURVIVED: Duration = Duration::from_secs(25);
/// Longer than a watch waits for a silent member.
const PATIENCE: Duration = Duration::from_mins(1);

/// Set at the end of the test, also if it fails.
#[derive(Default)]
struct End(AtomicBool);

struct Ending<'a>(&'a End);

impl Drop for Ending<'_> {
    fn drop(&mut self) {
        self.0.0.store(true, Ordering::SeqCst);
    }
}

/// Kills a member, or freezes it for some time.
fn kill_or_freeze(number: usize, members: &Members, watches: &[Watch]) {
    let watch = &watches[number / 3 % watches.len()];
    let victim = match number % 3 {
        0 => members.leader(),
        1 => member_of(members, watch.pid()),
        _ => (members.leader() + 1 + number / 3 % 2) % 3,
    };
    if number.is_multiple_of(2) {
        return members.kill(victim);
    }
    let _frozen = members.freeze(victim);
    match number {
        // The member of the watch.
        31 => wait_for_move(watch),
        // The leader, in number 59 another member.
        3 | 9 | 59 => thread::sleep(LONG),
        _ => thread::sleep(SHORT),
    }
}

/// Waits until the watch prints new events, which it can only have from another member.
fn wait_for_move(watch: &Watch) {
    // Earlier events have arrived by then.
    thread::sleep(SHORT);
    let (count, end) = (watch.line_count(), Instant::now() + PATIENCE);
    while watch.line_count() == count {
        assert!(Instant::now() < end, "the watch does not leave the silent member");
        thread::sleep(SHORT);
    }
}

/// The index of the member that a process is connected to.
fn member_of(members: &Members, pid: i32) -> usize {
    let end = Instant::now() + PATIENCE;
    loop {
        let ports = sockets::ports_of(pid);
        if let Some(index) = ports.iter().find_map(|port| members.with_port(*port)) {
            return index;
        }
        assert!(Instant::now() < end, "the watch is connected to no member");
        thread::sleep(Duration::from_millis(20));
    }
}

/// Two watches of etcdtool, and one of the drop-in if etcdctl's would continue.
fn watches(members: &Members, fault: Fault) -> Vec<Watch> {
    let line = ["watch", "n/", "--prefix", "--rev=1"];
    let ours = [&line[..], &["--quiet"]].concat();
    let mut watches = vec![Watch::start(members.tool(&ours)), Watch::start(members.tool(&ours))];
    if fault == Fault::Death {
        watches.push(Watch::start(members.at(tool_as("etcdctl", line))));
    }
    watches
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fault {
    Death,
    /// The member loses its leader, which ends a watch of etcdctl.
    Partition,
}

/// Runs all clients during the faults, and checks their results; returns a summary.
fn run_clients(
    members: &Members,
    kind: Fault,
    faults: usize,
    fault: impl Fn(usize, &[Watch]),
) -> String {
    LockContenders::prepare(members);
    let watches = watches(members, kind);
    let granted = members.tool(&["lease", "grant", TTL, "-o", "json"]);
    let granted = granted.run().expect(0).json();
    let lease = granted["id"].as_str().unwrap();
    let keeping = Running::start(members.tool(&["lease", "keep-alive", lease, "-q"]));
    let mut leading = Running::start(members.tool(&["elect", "leader", "me", "--ttl", TTL]));
    let leader = leading.line();
    let (end, writer, contenders) = (End::default(), Writer::default(), LockContenders::default());
    let is_over = || end.0.load(Ordering::SeqCst);
    thread::scope(|scope| {
        let _ending = Ending(&end);
        scope.spawn(|| writer.write(members, is_over));
        for name in CONTENDERS {
            let contenders = &contenders;
            scope.spawn(move || contenders.contend(name, members, is_over));
        }
        for number in 0..faults {
            let (written, held) = (writer.done(), contenders.rounds());
            fault(number, &watches);
            members.wait_until_healthy();
            wait_for("writes and locks after a fault", || {
                writer.done() > written + 5 && contenders.rounds() > held
            });
        }
    });
    members.wait_until_healthy();
    let last = ["put", "n/end", "v", "--command-timeout=30s"];
    members.tool(&last).run().expect(0);
    let stored = stored(members);
    let mut text = writer.check(&stored);
    for watch in &watches {
        text += &watch.check(&stored);
    }
    text += &contenders.check(members);

    let pause = writer.longest_pause();
    if pause > SURVIVED {
        return text
            + &format!("no write for {pause:.0?}: the election and the lease may have ended\n");
    }
    // The election and the lease still exist.
    let shown = members.tool(&["elect", "leader", "--leader"]).run();
    for client in [leading, keeping] {
        let (code, _, stderr) = client.signal(Signal::TERM);
        assert_eq!(code, 143, "{stderr}");
    }
    assert_eq!(shown.stdout_text(), format!("{leader}\nme\n"), "{shown}");
    let left = members.tool(&["lease", "timetolive", lease]);
    left.run().expect(0);
    text
}

/// Repeated reads, with their duration.
#[derive(Default)]
struct Gets(Mutex<Vec<(Duration, Finished)>>);

impl Gets {
    /// Reads one key repeatedly until `is_over`.
    fn get(&self, members: &Members, is_over: impl Fn() -> bool) {
        while !is_over() {
            let start = Instant::now();
            let got = members.tool(&["get", "k"]).run();
            self.0.lock().unwrap().push((start.elapsed(), got));
        }
    }

    fn failures(&self) -> Vec<String> {
        let gets = self.0.lock().unwrap();
        let failed = gets.iter().filter(|(_, got)| got.code != 0);
        failed.map(|(_, got)| got.to_string()).collect()
    }

    fn summary(&self) -> String {
        let failed = self.failures().len();
        let gets = self.0.lock().unwrap();
        let longest = gets.iter().map(|(took, _)| *took).max();
        let longest = longest.unwrap_or_default();
        format!("{} reads: {failed} failed, the longest took {longest:.1?}\n", gets.len())
    }
}

#[test]
#[ignore = "full: soak"]
fn clients_survive_dying_members() {
    // The leader, the member of a watch and another one each die once and freeze once.
    let deaths = repeats(6, 100);
    let members = Members::start(&newest(), members::SHORT, |_, url| url.to_owned());
    let start = Instant::now();
    let text = run_clients(&members, Fault::Death, deaths, |number, watches| {
        kill_or_freeze(number, &members, watches);
    });
    let seconds = start.elapsed().as_secs();
    println!("\n{deaths} dead members in {seconds} s\n{text}");
}

/// Long enough for a new leader, and for the old one to step down.
const PARTITION: Duration = Duration::from_secs(4);

/// Clients still reach the member: the leader, the member of a watch, then another one.
#[test]
#[ignore = "full: soak"]
fn clients_survive_partitions() {
    let (partitions, network) = (repeats(3, 9), Network::default());
    let members =
        Members::start(&newest(), members::DEFAULT, |index, url| network.proxy(index, url));
    let gets = Gets::default();
    let text = run_clients(&members, Fault::Partition, partitions, |number, watches| {
        let watch = &watches[number / 3 % watches.len()];
        let victim = match number % 3 {
            0 => members.leader(),
            1 => member_of(&members, watch.pid()),
            _ => (members.leader() + 1) % 3,
        };
        let _partition = network.partition(victim, members.pid(victim));
        let end = Instant::now() + PARTITION;
        gets.get(&members, || Instant::now() >= end);
        if number % 3 == 1 {
            wait_for_move(watch);
        }
    });
    println!("\n{partitions} partitions\n{}{text}", gets.summary());
    for (_, got) in gets.0.into_inner().unwrap() {
        assert!(matches!(got.code, 0 | 3), "{got}");
    }
}

/// As in an upgrade: one member after the other.
#[test]
#[ignore = "full: soak"]
fn clients_survive_a_rolling_restart() {
    let members = Members::start(&newest(), members::DEFAULT, |_, url| url.to_owned());
    let (end, gets) = (End::default(), Gets::default());
    let is_over = || end.0.load(Ordering::SeqCst);
    let restarts = repeats(3, 6);
    let text = thread::scope(|scope| {
        let _ending = Ending(&end);
        scope.spawn(|| gets.get(&members, is_over));
        run_clients(&members, Fault::Death, restarts, |number, _| members.restart(number % 3))
    });
    println!("\n{restarts} restarted members\n{}{text}", gets.summary());
    assert_eq!(gets.failures(), Vec::<String>::new());
}
