//! `member remove`, `defrag` and `space reclaim` move the leadership away from a member first.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use rustix::process::Signal;
use tokio::net::TcpStream;

use crate::recovery::assert_ends;
use crate::support::{
    Cluster, Finished, Members, Running, SlowDisk, SlowProxy, Version, drop_in, free_url,
    grpc_proxy, in_parallel, installed, newest, run, signal, started_calls, tool_as, versions,
    wait_for, words,
};

const UNKNOWN: u32 = 2;
const PERMISSION_DENIED: u32 = 7;
const UNAVAILABLE: u32 = 14;

/// Three members, of which m3 leads.
struct Three(Members);

impl Three {
    fn start(version: &Version, flags: &[&str]) -> Self {
        let three = Self(Members::start(version, 3, flags));
        wait_for("m3 to lead", || three.run("move-leader m3").code == 0);
        wait_for("all members", || three.run("endpoint health").code == 0);
        three
    }

    fn run(&self, line: &str) -> Finished {
        self.0.tool(words(line)).run()
    }

    fn address(&self, place: usize) -> &str {
        self.0.client_urls[place].trim_start_matches("http://")
    }

    fn log(&self, place: usize) -> String {
        std::fs::read_to_string(self.0.log(place)).unwrap()
    }

    /// The number of times that m1 and m2 were asked to take over. Their logs outlive m3.
    fn handovers(&self) -> usize {
        (self.log(0) + &self.log(1)).matches("received MsgTimeoutNow").count()
    }

    /// Flags that make these members unreachable for the program.
    fn hiding(&self, places: &[usize]) -> String {
        let visible = (0..3).find(|place| !places.contains(place)).unwrap();
        let map = places.iter().map(|place| format!("{}={}", self.address(*place), free_url()));
        let map = Vec::from_iter(map).join(",");
        format!("--endpoints {} --endpoint-map {map}", self.address(visible))
    }

    /// Flags that make m3 refuse a handover with this status, after `meanwhile` has run.
    fn refusing(
        &self,
        (code, message): (u32, &'static str),
        meanwhile: impl Fn() + Clone + Send + 'static,
    ) -> String {
        let leader = self.address(2).to_owned();
        let proxy = grpc_proxy::start(move |call| {
            let (leader, meanwhile) = (leader.clone(), meanwhile.clone());
            async move {
                if call.text().contains("/MoveLeader") {
                    meanwhile();
                    return call.refuse(code, message);
                }
                call.forward(TcpStream::connect(leader).await?, Duration::ZERO).await
            }
        });
        let endpoints = format!("{proxy},{},{}", self.address(0), self.address(1));
        format!("--endpoints {endpoints} --endpoint-map {}={proxy}", self.address(2))
    }

    /// Flags that delay the responses of these members to `method`.
    fn delaying(&self, places: &[usize], method: &str, delay: Duration) -> String {
        let mut endpoints = Vec::from_iter((0..3).map(|place| self.address(place).to_owned()));
        let mut map = Vec::new();
        for place in places {
            let proxy = SlowProxy::delaying(self.address(*place), &[method], delay).endpoint();
            map.push(format!("{}={proxy}", self.address(*place)));
            endpoints[*place] = proxy;
        }
        format!("--endpoints {} --endpoint-map {}", endpoints.join(","), map.join(","))
    }

    fn defragmentations(&self) -> [u64; 3] {
        [0, 1, 2].map(|place| started_calls(&self.0.client_urls[place], "Defragment"))
    }
}

fn warnings(finished: &Finished) -> usize {
    let starts =
        ["warning: could not transfer leadership", "warning: could not move the leadership"];
    starts.iter().map(|start| finished.stderr_text().matches(start).count()).sum()
}

#[test]
#[ignore = "slow: etcd waits 5 s before it changes its members"]
fn leader_hands_over_before_it_is_removed() {
    for version in versions() {
        let three = Three::start(&version, &[]);
        let before = three.handovers();
        let removed = three.run("member remove m3").expect(0);
        assert!(removed.stdout_text().contains(" removed from cluster "), "{removed}");
        assert_eq!(removed.stdout_text().lines().count(), 1, "{removed}");
        assert!(removed.stderr_text().contains("transferring leadership: m3 ("), "{removed}");
        assert_eq!(three.handovers(), before + 1);
    }
}

#[test]
#[ignore = "slow, timed: the members must keep their leader"]
fn follower_with_a_slow_disk_does_not_take_over() {
    let three = Three::start(&newest(), &["--unsafe-no-fsync=false"]);
    // A choice by the length of the log would take the follower with the lower ID.
    let list = three.run("member list -o json").expect(0).json();
    let [first, second] = ["m1", "m2"].map(|name| {
        let member = list["members"].as_array().unwrap().iter().find(|it| it["name"] == name);
        u64::from_str_radix(member.unwrap()["id"].as_str().unwrap(), 16).unwrap()
    });
    let slow = usize::from(second < first);
    let _slow_disk = SlowDisk::of(three.0.pid(slow), "200ms");
    let fast = format!("→ m{} (", 2 - slow);
    for line in ["move-leader", "defrag --cluster --move-leader"] {
        let moved = three.run(line).expect(0);
        assert!(moved.stderr_text().contains(&fast), "{moved}");
        three.run("move-leader m3").expect(0);
        wait_for("all members", || three.run("endpoint health").code == 0);
    }

    // The slow follower has no leader for a moment after a handover, so a survey would fail.
    let statuses = || started_calls(&three.0.client_urls[slow], "Status");
    let before = statuses();
    let removed = three.run("member remove m3").expect(0);
    assert!(removed.stderr_text().contains(&fast), "{removed}");
    // The check for one cluster asks for the status, too.
    assert!(statuses() - before <= 2, "a second survey: {removed}");
}

#[test]
#[ignore = "slow: etcd waits 5 s before it changes its members"]
fn only_a_requested_handover_goes_to_a_follower_that_stalls() {
    let three = Three::start(&newest(), &[]);
    let flags = three.delaying(&[0, 1], "/Alarm", Duration::from_millis(1500));
    for line in ["move-leader", "defrag --cluster --move-leader"] {
        let before = three.handovers();
        three.run(&format!("{line} {flags}")).expect(0);
        assert_eq!(three.handovers(), before + 1, "{line}");
        three.run("move-leader m3").expect(0);
    }

    let before = three.handovers();
    three.run(&format!("member remove m3 {flags}")).expect(0);
    assert_eq!(three.handovers(), before);
}

#[test]
#[ignore = "slow: waits for the command timeout"]
fn handover_ends_after_the_command_timeout() {
    let three = Three::start(&newest(), &[]);
    let flags = three.delaying(&[2], "/MoveLeader", Duration::from_hours(1));
    let start = Instant::now();
    let removed = three.run(&format!("member remove m3 {flags}")).expect(0);
    assert_eq!(warnings(&removed), 1, "{removed}");
    // An extended timeout would last 50 seconds.
    assert!(start.elapsed() < Duration::from_secs(30), "{removed}");
}

#[test]
#[ignore = "slow: three members"]
fn denied_command_moves_no_leadership_on_an_old_version() {
    let three = Three::start(&installed(&[3, 4]), &[]);
    for line in ["user add root:secret", "user grant-role root root", "user add ann:secret"] {
        three.run(line).expect(0);
    }
    three.run("auth enable").expect(0);

    let before = three.handovers();
    for line in
        ["member remove m3", &format!("defrag --move-leader --endpoints {}", three.address(2))]
    {
        let denied = three.run(&format!("{line} --user ann:secret"));
        assert!(denied.code != 0 && denied.stderr_text().contains("denied"), "{denied}");
        assert_eq!(three.handovers(), before, "{denied}");
    }
}

#[test]
#[ignore = "slow: etcd waits 5 s before it changes its members"]
fn other_removals_move_nothing() {
    let cases: [fn(&Three); 6] = [
        |three| {
            let preview = three.run("member remove m3 --dry-run").expect(0);
            let note = "note: it is the leader: another member must take over";
            assert!(preview.stdout_text().contains(note), "{preview}");
            let replacement = three.run("member replace m3 --dry-run");
            assert!(replacement.stdout_text().contains(note), "{replacement}");
            assert_ne!(replacement.code, 0, "{replacement}");
            three.run("member remove m1").expect(0);
        },
        |three| {
            signal(three.0.pid(0), Signal::KILL);
            wait_for("a refusal", || three.run("member remove m3 --dry-run").code == 5);
            assert_ends(three.run("member remove m3"), 5, &["would lose its quorum"]);
        },
        |three| wait_for("the removal", || three.run("member remove m3 --force").code == 0),
        |three| {
            let removed = three.run(&format!("member remove m3 {}", three.hiding(&[0, 1])));
            assert!(!removed.stderr_text().contains("leadership"), "{removed}");
            removed.expect(0);
        },
        |three| {
            let removed = three.run(&format!("member remove m3 {}", three.hiding(&[2])));
            assert!(!removed.stderr_text().contains("leadership"), "{removed}");
            removed.expect(0);
        },
        |three| {
            let leader = three.run("move-leader m3 -o json").expect(0).json();
            let id = leader["to"]["id"].as_str().unwrap();
            let line = ["member", "remove", id, "--endpoints", three.address(0)];
            wait_for("the removal", || tool_as("etcdctl", line).run().code == 0);
        },
    ];
    in_parallel(&cases, |case| {
        let three = Three::start(&newest(), &[]);
        let before = three.handovers();
        case(&three);
        assert_eq!(three.handovers(), before);
    });
}

#[test]
#[ignore = "slow: etcd waits 5 s before it changes its members"]
fn removal_goes_on_after_a_failed_handover() {
    let cases =
        [((UNKNOWN, "broken"), 1), ((PERMISSION_DENIED, "etcdserver: permission denied"), 0)];
    in_parallel(&cases, |(status, expected_warnings)| {
        let three = Three::start(&newest(), &[]);
        let flags = three.refusing(*status, || {});
        let removed = three.run(&format!("member remove m3 {flags}")).expect(0);
        assert!(removed.stderr_text().contains("transferring leadership"), "{removed}");
        assert_eq!(warnings(&removed), *expected_warnings, "{removed}");
    });
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn removal_is_refused_if_a_follower_has_died_during_the_handover() {
    let three = Three::start(&newest(), &[]);
    let follower = three.0.pid(0);
    let address = three.address(0).to_owned();
    let flags = three.refusing((UNKNOWN, "broken"), move || {
        signal(follower, Signal::KILL);
        wait_for("the follower's end", || std::net::TcpStream::connect(&address).is_err());
    });
    let refused = three.run(&format!("member remove m3 {flags}"));
    let texts = ["changed during the handover", "would lose its quorum"];
    assert_eq!(warnings(&assert_ends(refused, 5, &texts)), 1);
    assert_eq!(started_calls(&three.0.client_urls[1], "MemberRemove"), 0);
}

#[test]
#[ignore = "slow: three members"]
fn no_member_leads_while_it_is_defragmented() {
    for version in versions() {
        let three = Three::start(&version, &[]);
        let before = three.handovers();
        let preview = three.run("defrag --cluster --move-leader --dry-run").expect(0);
        assert_eq!(preview.stderr_text().matches("the leadership would move: m3 (").count(), 1);
        three.run("defrag --cluster --move-leader=false").expect(0);
        assert_eq!((three.handovers(), three.defragmentations()), (before, [1; 3]));

        let done = three.run("defrag --cluster --move-leader").expect(0);
        assert_eq!((three.handovers(), three.defragmentations()), (before + 1, [2; 3]), "{done}");
        let log = three.log(2);
        // etcd 3.4 has another wording.
        let log = log.replace("starting to defragment", "starting defragment");
        let (earlier, _) = log.rsplit_once("starting defragment").unwrap();
        assert!(earlier.rfind("became follower") > earlier.rfind("became leader"), "{log}");
    }
}

/// Makes each defragmentation of this member take over a second.
fn slow_defragmentation(three: &Three, place: usize) -> SlowDisk {
    SlowDisk::of_calls(three.0.pid(place), "/^rename", "1200ms")
}

#[test]
#[ignore = "slow, timed: a defragmentation must take less than a second"]
fn leader_hands_over_by_default_after_a_slow_follower() {
    let three = Three::start(&newest(), &[]);
    let count_handovers = |line: &str| {
        three.run("move-leader m3").expect(0);
        let before = three.handovers();
        three.run(line).expect(0);
        three.handovers() - before
    };
    assert_eq!(count_handovers("defrag --cluster"), 0);
    assert_eq!(count_handovers("space reclaim --move-leader"), 1);
    // The checks before a request are slow on a distant cluster, but do not stop the leader.
    let distant = three.delaying(&[0], "/MemberList", Duration::from_millis(80));
    assert_eq!(count_handovers(&format!("defrag --cluster {distant}")), 0);

    let _slow_disk = slow_defragmentation(&three, 0);
    three.run("lease grant 3600").expect(0);
    assert_eq!(count_handovers("defrag --cluster"), 0);
    let _holder = hold_short_lease(&three);
    for line in ["defrag --cluster", "space reclaim"] {
        assert_eq!(count_handovers(line), 1, "{line}");
        assert_eq!(count_handovers(&format!("{line} --move-leader=false")), 0, "{line}");
    }
}

#[test]
#[ignore = "slow: three members"]
fn default_handover_does_not_stop_the_defragmentation() {
    let three = Three::start(&newest(), &[]);
    let _slow_disk = slow_defragmentation(&three, 0);
    let _holder = hold_short_lease(&three);
    let before = three.handovers();

    let refusing = three.refusing((UNKNOWN, "broken"), || {});
    let done = three.run(&format!("defrag --cluster {refusing}")).expect(0);
    assert_eq!(warnings(&done), 1, "{done}");

    let stalling = three.delaying(&[0, 1], "/Alarm", Duration::from_millis(1500));
    let done = three.run(&format!("defrag --cluster {stalling}")).expect(0);
    assert!(done.stderr_text().contains("m3 stays the leader"), "{done}");
    assert_eq!((three.handovers(), three.defragmentations()), (before, [2; 3]));
}

#[test]
#[ignore = "slow: three members"]
fn leader_is_not_defragmented_after_a_failed_handover() {
    let three = Three::start(&newest(), &[]);
    let flags = three.refusing((UNKNOWN, "broken"), || {});
    let failed = three.run(&format!("defrag --cluster --move-leader {flags}"));
    assert_ne!(failed.code, 0, "{failed}");
    assert!(failed.stderr_text().contains("error: m3 was not defragmented"), "{failed}");
    assert_eq!(three.defragmentations(), [1, 1, 0]);
}

#[test]
fn only_voter_is_defragmented_while_it_leads() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    run(&cluster, &format!("member add m2 --learner --peer-urls {}", free_url())).expect(0);
    for flag in ["--dry-run", ""] {
        let done = run(&cluster, &format!("defrag --cluster --move-leader {flag}")).expect(0);
        assert!(!done.stderr_text().contains("leadership"), "{done}");
    }

    run(&cluster, "defrag --move-leader --data-dir .").expect(2);
    assert_eq!(started_calls(&cluster.endpoints[0], "Defragment"), 1);

    let as_etcdctl = drop_in(&cluster, words("defrag --move-leader")).run().expect(0);
    assert!(as_etcdctl.stderr_text().contains("m1 (1 of 1): defragmenting"), "{as_etcdctl}");
    assert_eq!(started_calls(&cluster.endpoints[0], "Defragment"), 2);
}

#[test]
#[ignore = "slow: etcd waits 5 s before it changes its members"]
fn applied_removal_succeeds_behind_a_balancer_for_each_request() {
    let three = Three::start(&newest(), &[]);
    let addresses = [0, 1, 2].map(|place| three.address(place).to_owned());
    let calls = Arc::new(AtomicUsize::new(0));
    let removed_at = Arc::new(OnceLock::new());
    let balancer = grpc_proxy::start(move |call| {
        let mut place = calls.fetch_add(1, Ordering::SeqCst) % 3;
        // The removal reaches a member that the program has not chosen, and the next requests go
        // to the removed member.
        if call.text().contains("/MemberRemove") {
            place = 2;
            removed_at.get_or_init(Instant::now);
        }
        let is_lost = place != 2 && removed_at.get().is_some_and(|at| at.elapsed().as_secs() < 3);
        let address = addresses[place].clone();
        async move {
            if is_lost {
                return call.refuse(UNAVAILABLE, "etcdserver: server stopped");
            }
            match TcpStream::connect(address).await {
                Ok(member) => call.forward(member, Duration::ZERO).await,
                Err(_) => call.refuse(UNAVAILABLE, "connection refused"),
            }
        }
    });

    // etcd refuses the first removals of a new cluster, which would start the outage too early.
    let learner = free_url();
    three
        .run(&format!(
            "member add m4 --learner --peer-urls {learner} --endpoints {}",
            three.address(2)
        ))
        .expect(0);
    three.run(&format!("member remove {learner}")).expect(0);

    let map = [0, 1, 2].map(|place| format!("{}={balancer}", three.address(place))).join(",");
    three.run(&format!("member remove m3 --endpoints {balancer} --endpoint-map {map}")).expect(0);
    let listed = three.run(&format!("member list --endpoints {}", three.address(0))).expect(0);
    assert_eq!(listed.stdout_text().lines().count(), 2, "{listed}");
}

/// Keeps a lease alive that a slow defragmentation of the leader puts at risk.
fn hold_short_lease(three: &Three) -> Running {
    let holder = Running::start(three.0.tool(words("put service up --ttl 10 --keep-alive")));
    three.run("wait service").expect(0);
    holder
}
