//! A learner refuses streams other than snapshots. They move to a voter.

use std::time::Duration;

use rustix::process::Signal;

use super::SLACK;
use super::failover::connect_to_broken;
use crate::support::{
    Member, NewMember, Program, Running, Version, free_url, newest, run_within, versions, wait_for,
    words,
};

/// A cluster with one voter and one learner.
struct Pair {
    voter: Member,
    learner: NewMember,
}

impl Pair {
    fn start(version: &Version) -> Self {
        let voter = Member::start(version, &[]);
        let peer_url = free_url();
        let add = format!("member add learner --learner --peer-urls {peer_url}");
        let added = voter.tool(words(&add)).run();
        let added = added.expect(0);
        let learner = NewMember::start(version, added.stdout_text(), &peer_url);
        let read = format!("get k --consistency=s --endpoints {}", learner.client_url);
        wait_for("the learner to answer", || voter.tool(read.split(' ')).run().code == 0);
        Self { voter, learner }
    }

    /// The program with both endpoints, which connects to the learner first.
    fn at_both(&self, line: &str) -> Program {
        let program = self.voter.tool(line.split(' '));
        connect_to_broken(&self.learner.client_url, &self.voter.url, program)
    }

    fn at_learner(&self, line: &str) -> Program {
        let program = self.voter.tool(line.split(' '));
        program.env("ETCDTOOL_ENDPOINTS", &self.learner.client_url)
    }
}

#[test]
#[ignore = "full: faults and timeouts"]
fn streams_move_from_a_learner_to_a_voter() {
    for version in versions() {
        println!("on etcd {version}");
        let pair = Pair::start(&version);
        let run = |line: &str| pair.voter.tool(line.split(' ')).run().expect(0);
        let revision = run("put k v -o json").json()["header"]["revision"].to_string();
        run("lease grant 600 --id 77");
        let leader = Running::start(pair.voter.tool(["elect", "office", "me"]));
        wait_for("a leader", || {
            let leader = pair.voter.tool(["elect", "office", "--leader"]);
            leader.run().code == 0
        });
        for line in [
            &format!("watch k --rev {revision}"),
            &format!("watch k --rev {revision} --resync"),
            "lease keep-alive 77",
            "elect office --listen",
        ] {
            Running::start(pair.at_both(line)).line();
        }
        // Waiting for a lock is also a watch.
        let mut holder = Running::start(pair.voter.tool(["lock", "door"]));
        assert!(holder.line().starts_with("door/"));
        let waiting = Running::start(pair.at_both("lock door -- echo in"));
        wait_for("the second client in the queue", || {
            let line = pair.voter.tool(["get", "door/", "--prefix", "--keys-only"]);
            line.run().stdout_text().matches("door/").count() == 2
        });
        holder.signal(Signal::TERM);
        assert_eq!(waiting.end().1, "in\n");
        leader.signal(Signal::TERM);
    }
}

#[test]
#[ignore = "full: faults and timeouts"]
fn watch_with_a_learner_survives_a_restart_of_the_voter() {
    for version in versions() {
        println!("on etcd {version}");
        let mut pair = Pair::start(&version);
        let put = |pair: &Pair, value: &str| {
            wait_for("the voter to take keys", || {
                pair.voter.tool(["put", "k", value]).run().code == 0
            });
        };
        put(&pair, "before");
        let mut watch = Running::start(pair.at_both("watch k --rev 1 --prefix"));
        for expected in ["PUT", "k", "before"] {
            assert_eq!(watch.line(), expected);
        }
        pair.voter.end(Signal::KILL);
        watch.wait_for_stderr("reconnecting to any available member");
        pair.voter.restart();
        put(&pair, "after");
        for expected in ["PUT", "k", "after"] {
            assert_eq!(watch.line(), expected, "{:?}", watch.end());
        }
    }
}

#[test]
#[ignore = "full, timed: limit of a command"]
fn streams_with_only_a_learner_exit_with_1() {
    let pair = Pair::start(&newest());
    pair.voter.tool(["lease", "grant", "600", "--id", "77"]).run().expect(0);
    for line in ["watch k", "watch k --rev 1", "lease keep-alive 77", "elect office --listen"] {
        let (ended, _) = run_within(SLACK + Duration::from_secs(1), pair.at_learner(line));
        let ended = ended.expect(1);
        let error = "the endpoint is a learner";
        assert!(ended.stderr_text().contains(error), "{ended}");
    }
}

#[test]
fn diagnose_at_a_learner_has_the_hint_of_get() {
    let pair = Pair::start(&newest());
    let get = pair.at_learner("get k").run().expect(1);
    let (_, hint) = get.stderr_text().split_once("hint: ").unwrap();
    let diagnosis = pair.at_learner("diagnose").run().expect(6);
    let text = diagnosis.stdout_text();
    assert!(text.contains(hint), "{diagnosis}");
    assert!(!text.contains("certificates") && !text.contains("running member"), "{diagnosis}");
}
