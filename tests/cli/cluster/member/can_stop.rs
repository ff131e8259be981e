//! `member can-stop`. The tests stop the member after a verdict, to see whether it was right.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::Value;
use tokio::net::TcpStream;

use crate::conventions::schema::check;
use crate::support::{
    FAST_PASSWORDS, Finished, Members, Proxy, Running, Version, free_url, grpc_proxy, metric,
    metric_sum, newest, newest_since, versions, wait_for, words,
};

/// A busy machine must not cause an election.
const STEADY: &str = "--election-timeout=2000";

fn run(members: &Members, line: &str) -> Finished {
    members.tool(words(line)).run()
}

/// Runs a command at one member until it succeeds.
fn succeed_at(members: &Members, place: usize, line: &str) {
    let line = format!("{line} --endpoints {}", members.client_urls[place]);
    wait_for(&line, || run(members, &line).code == 0);
}

/// The number of peers to which the member has opened a connection.
fn links(members: &Members, place: usize) -> u64 {
    metric_sum(&members.client_urls[place], "etcd_network_active_peers", &[])
}

/// Waits until the three members serve reads and are connected, and makes m1 the leader.
fn settle(members: &Members) {
    for place in 0..3 {
        succeed_at(members, place, "get k");
        wait_for("the links", || links(members, place) >= 2);
    }
    lead(members, "m1");
}

fn lead(members: &Members, name: &str) {
    succeed_at(members, 0, &format!("move-leader {name}"));
    for place in 0..3 {
        succeed_at(members, place, "get k");
    }
}

fn three(version: &Version) -> Members {
    let members = Members::start(version, 3, &[STEADY, FAST_PASSWORDS]);
    settle(&members);
    members
}

/// Checks the answer for these arguments, and returns the JSON document.
fn answer(members: &Members, arguments: &str, is_yes: bool) -> Value {
    let asked = run(members, &format!("member can-stop {arguments} -o json"));
    let document = asked.expect(if is_yes { 0 } else { 5 }).json();
    check("member-can-stop", &document);
    assert_eq!(document["ok"], is_yes, "{document}");
    document
}

/// The names of the members that have a `problem`.
fn blamed(document: &Value) -> Vec<&str> {
    let members = document["members"].as_array().unwrap().iter();
    members.filter(|it| !it["problem"].is_null()).map(|it| it["name"].as_str().unwrap()).collect()
}

/// A deletion also works during the NOSPACE alarm.
fn assert_writes(members: &Members, place: usize) {
    succeed_at(members, place, "del k");
}

/// The timeout is longer than an election.
fn assert_no_writes(members: &Members, place: usize) {
    let line = format!("del k --command-timeout 6s --endpoints {}", members.client_urls[place]);
    let deleted = run(members, &line);
    assert_ne!(deleted.code, 0, "{deleted}");
}

#[test]
fn one_of_three_members_can_stop_and_two_cannot() {
    let mut members = three(&newest());
    let yes = run(&members, "member can-stop m2").expect(0);
    assert_eq!((yes.stdout_text(), yes.stderr_text()), ("yes\n", ""));
    for format in ["table", "yaml", "jsonl"] {
        let shown = run(&members, &format!("member can-stop m2 -o {format}")).expect(0);
        assert!(shown.stdout_text().contains(if format == "table" { "yes" } else { "true" }));
    }
    answer(&members, "m2 m2", true);

    // Without a limit, this would not end if it waited.
    let no = run(&members, "member can-stop m1 m2 --wait").expect(5);
    assert_eq!(no.stdout_text(), "no\n");
    assert_eq!(no.stderr_text(), "the quorum needs 2 of 3 voters, but only 1 would remain\n");
    run(&members, "member can-stop m2 m9 --wait").expect(4);
    run(&members, "member can-stop --wait 2m").expect(2);

    let document = answer(&members, "m1", true);
    let states = document["members"].as_array().unwrap().iter().map(|it| &it["state"]);
    assert_eq!(Vec::from_iter(states), ["leader", "follower", "follower"]);
    assert!(blamed(&document).is_empty(), "{document}");
    members.stop(0);
    assert_writes(&members, 1);
}

#[test]
#[ignore = "slow: waits for timeouts"]
fn second_member_cannot_stop_while_one_is_down() {
    for version in versions() {
        let mut members = three(&version);
        answer(&members, "m3", true);
        members.stop(2);
        assert_writes(&members, 0);

        assert!(blamed(&answer(&members, "m3", true)).is_empty());
        assert_eq!(blamed(&answer(&members, "m1", false)), ["m3"]);
        let no = run(&members, "member can-stop m2").expect(5);
        assert!(no.stderr_text().contains("\nm3: connect: connection refused"), "{no}");
        members.stop(1);
        assert_no_writes(&members, 0);

        // Without a quorum, not even a member that is down gets a yes.
        assert_eq!(blamed(&answer(&members, "m3", false)), ["m1", "m2"]);
        members.kill(0);
        let unreached = run(&members, "member can-stop m1").expect(3);
        assert_eq!(unreached.stdout_text(), "");
    }
}

#[test]
#[ignore = "slow: restarts members, and waits for timeouts"]
fn leader_cannot_stop_if_the_others_have_no_link() {
    for version in versions() {
        let mut members = three(&version);
        // Each follower then connects to the leader, but does not accept any connection.
        for place in [1, 2] {
            members.stop(place);
            members.start_one(place, &version, &[STEADY, "--listen-peer-urls", &free_url()]);
            succeed_at(&members, place, "get k");
        }
        wait_for("the link to close", || links(&members, 1) == 1 && links(&members, 2) == 1);

        answer(&members, "m2", true);
        members.stop(1);
        assert_writes(&members, 2);
        members.start_one(1, &version, &[STEADY, "--listen-peer-urls", &free_url()]);
        succeed_at(&members, 1, "get k");

        let document = answer(&members, "m1", false);
        assert_eq!(blamed(&document), ["m2", "m3"]);
        assert_eq!(document["members"][1]["problem"], "it has no connection to m3");
        members.stop(0);
        assert_no_writes(&members, 1);
    }
}

#[test]
#[ignore = "slow: waits for timeouts"]
fn voter_that_was_just_cut_off_does_not_count() {
    let mut members = Members::planned(3);
    let listening = members.peer_urls.clone();
    let is_cut = Arc::new(AtomicBool::new(false));
    // m3 comes first, because the other proxies recognise its connections by its URL.
    for place in [2, 1, 0] {
        let (is_cut, m3) = (Arc::clone(&is_cut), members.peer_urls[2].clone());
        let wait = move |opener: &str| {
            while is_cut.load(Ordering::Relaxed) && (place == 2 || opener == m3) {
                sleep(Duration::from_millis(50));
            }
        };
        members.peer_urls[place] = Proxy::of_peer(&listening[place], wait).url();
    }
    // m3 takes a long time to notice that its leader is gone.
    for (place, timeout) in [STEADY, STEADY, "--election-timeout=50000"].into_iter().enumerate() {
        members.start_one(place, &newest(), &[timeout, "--listen-peer-urls", &listening[place]]);
    }
    settle(&members);

    is_cut.store(true, Ordering::Relaxed);
    let document = answer(&members, "m2", false);
    assert_eq!(blamed(&document), ["m3"]);
    assert_eq!(document["members"][2]["state"], "follower");
    answer(&members, "m3", true);
    assert_writes(&members, 0);
    members.kill(1);
    assert_no_writes(&members, 0);
}

#[test]
#[ignore = "slow: restarts a member"]
fn voter_that_only_sends_heartbeats_does_not_count() {
    let mut members = three(&newest());
    members.stop(2);
    let hidden = free_url();
    members.start_one(2, &newest(), &[STEADY, "--listen-client-urls", &hidden]);
    wait_for("m3", || run(&members, &format!("get k --endpoints {hidden}")).code == 0);

    let document = answer(&members, "m2", false);
    assert_eq!(blamed(&document), ["m3"]);
    assert_eq!(document["members"][2]["state"], "up_not_reached");

    members.client_urls[2] = hidden;
    answer(&members, "m2", true);
    members.stop(1);
    assert_writes(&members, 0);
}

#[test]
#[ignore = "slow: fills the database"]
fn without_metrics_only_a_follower_can_stop_even_during_an_alarm() {
    let version = newest_since(&[3, 5]);
    let mut members = Members::planned(3);
    for place in 0..3 {
        let flags =
            [STEADY, "--quota-backend-bytes=1000000", "--listen-client-http-urls", &free_url()];
        members.start_one(place, &version, &flags);
    }
    succeed_at(&members, 0, "get k");
    lead(&members, "m1");
    wait_for("the alarm", || {
        members.tool(["put", "large"]).stdin(vec![b'x'; 300_000]).run();
        run(&members, "alarm list").stdout_text().contains("NOSPACE")
    });

    answer(&members, "m2", true);
    assert_eq!(blamed(&answer(&members, "m1", false)), ["m2", "m3"]);
    let no = run(&members, "member can-stop m1").expect(5);
    assert!(no.stderr_text().contains("`etcdtool move-leader --away-from m1`"), "{no}");

    run(&members, "move-leader --away-from m1").expect(0);
    lead(&members, "m2");
    answer(&members, "m1", true);
    members.stop(0);
    assert_writes(&members, 2);
}

#[test]
fn learner_can_stop_but_the_only_voter_cannot() {
    let members = Members::start(&newest(), 1, &[]);
    let peer_url = free_url();
    run(&members, &format!("member add m2 --learner --peer-urls {peer_url}")).expect(0);

    assert!(blamed(&answer(&members, &peer_url, true)).is_empty());
    assert_writes(&members, 0);
    let no = run(&members, "member can-stop m1 --wait").expect(5);
    assert_eq!(no.stderr_text(), "the cluster cannot work without its only voter\n");
}

#[test]
#[ignore = "slow: waits for timeouts"]
fn wait_goes_on_through_an_outage_and_ends_at_its_limit() {
    let mut members = three(&newest());
    members.stop(2);
    let start = Instant::now();
    let no = run(&members, "member can-stop m2 --wait 3s").expect(5);
    assert!(start.elapsed() >= Duration::from_secs(3));
    assert_eq!(no.stdout_text(), "no\n");
    assert_eq!(no.stderr_text().matches("waiting for m3 to serve reads\n").count(), 1, "{no}");

    let mut waiting = Running::start(members.tool(words("member can-stop m2 --wait")));
    waiting.wait_for_stderr("waiting for m3 to serve reads\n");
    members.kill(0);
    members.kill(1);
    waiting.wait_for_stderr("waiting for a member to respond\n");
    run(&members, "member can-stop m2 --wait 1s").expect(3);

    for place in 0..3 {
        members.start_one(place, &newest(), &[STEADY]);
    }
    let (code, stdout, stderr) = waiting.end();
    assert_eq!((code, stdout.as_str()), (0, "yes\n"), "{stderr}");
    members.stop(1);
    assert_writes(&members, 0);
}

#[test]
#[ignore = "slow: waits for timeouts"]
fn user_without_a_role_gets_the_same_answers() {
    for version in versions() {
        let mut members = three(&version);
        for line in ["user add root:secret --role root", "user add ops:secret", "auth enable"] {
            run(&members, line).expect(0);
        }
        for place in 0..3 {
            succeed_at(&members, place, "get k --user root:secret");
        }
        answer(&members, "m1 --user ops:secret", true);
        answer(&members, "m2 --user ops:secret", true);
        run(&members, "member can-stop m2 --wait --user ops:wrong").expect(7);
        run(&members, "member can-stop m2 --wait").expect(7);

        members.stop(2);
        succeed_at(&members, 0, "del k --user root:secret");
        assert_eq!(blamed(&answer(&members, "m2 --user ops:secret", false)), ["m3"]);

        // A login needs a leader.
        members.stop(1);
        let m1 = &members.client_urls[0];
        wait_for("m1 to step down", || metric(m1, "etcd_server_has_leader") == 0.0);
        answer(&members, "m3 --user ops:secret", false);
    }
}

#[test]
fn denied_read_does_not_count_if_a_balancer_may_have_sent_it_to_another_member() {
    let cluster = Members::start(&newest(), 3, &[STEADY]);
    run(&cluster, "move-leader m1").expect(0);
    let members =
        Vec::from_iter(cluster.client_urls.iter().map(|it| it.trim_prefix("http://").to_owned()));
    let turn = Arc::new(AtomicUsize::new(0));
    let addresses = members.clone();
    let balancer = grpc_proxy::start(move |call| {
        let member = addresses[turn.fetch_add(1, Ordering::SeqCst) % 3].clone();
        async move {
            if call.text().contains("/Range") {
                return call.refuse(7, "etcdserver: permission denied");
            }
            call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
        }
    });

    let maps =
        Vec::from_iter(members.iter().map(|member| format!("--endpoint-map {member}={balancer}")));
    let line = format!("member can-stop m2 --endpoints {balancer} {}", maps.join(" "));
    let refused = run(&cluster, &line).expect(5);
    assert!(refused.stderr_text().contains("use the members' own addresses"), "{refused}");
}
