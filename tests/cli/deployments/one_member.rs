//! Clusters in which the user reaches only a follower, as with k0s or a forwarded port.

use etcdtool_client::cluster::has_fix;
use rustix::process::Signal;

use crate::support::{
    Action, Finished, Layout, Proxy, Screen, Site, Terminal, Version, every_version, free_url,
    in_parallel, newest, offline_line, signal, tool_as, versions, wait_for, words,
};

const WAITING: &str = "cannot reach m3 from here: waiting 6s";
const UNCHECKED: &str = "warning: m3 was not checked";

/// All members advertise the address of m1, which is the only endpoint. m2 leads.
fn at_follower(version: &Version) -> Site {
    let mut site = Site::start(Layout::OneAddress, version);
    site.make_leader(1);
    site.flags = format!("--endpoints {}", site.members.client_urls[0]);
    site.members.wait_for_cluster_version();
    wait_for("the link from m1 to m3", || site.metric(0, &link_to_m3(&site)) == 1.0);
    site
}

fn link_to_m3(site: &Site) -> String {
    let [local, remote] = [0, 2].map(|place| site.member_id(place));
    format!("etcd_network_active_peers{{Local=\"{local}\",Remote=\"{remote}\"}}")
}

/// Runs a command as on the machine of this member.
fn run_at(site: &Site, place: usize, line: &str) -> Finished {
    offline_line(&format!("{line} --endpoints {}", site.members.client_urls[place])).run()
}

#[test]
#[ignore = "slow: three members, and delayed metrics"]
fn slow_metrics_are_no_evidence_that_a_member_is_down() {
    let site = Site::start(Layout::PortForward, &newest());
    let proxy = Proxy::filtering(&site.members.client_urls[0], |response, _| {
        if response.starts_with(b"HTTP/1.1 ") {
            std::thread::sleep(std::time::Duration::from_millis(1200));
        }
        Action::Forward
    });
    // m1 and m2 are a quorum, so only the metrics can show anything about m3.
    let endpoints = format!("{},{}", proxy.url(), site.members.client_urls[1]);
    let health = offline_line(&format!("health --sample 0 --endpoints {endpoints}")).run();
    assert!(health.stdout_text().contains("m3 was not checked"), "{health}");
}

fn add_voter() -> String {
    format!("member add m4 --peer-urls {}", free_url())
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn top_names_the_leader_and_the_unchecked_members() {
    let mut site = at_follower(&newest());
    let top = site.run("top -i 500ms -c 2 --no-writes").expect(0);
    assert_eq!(top.stdout_text().matches(" leader=m2 ").count(), 2, "{top}");
    assert!(top.stderr_text().contains(UNCHECKED), "{top}");

    let line = format!("top -i 500ms {}", site.flags);
    let mut screen = Screen::with_size(offline_line(&line), 30, 200);
    // Only the second interval has rates, and it reuses the connections of the first.
    let shown = screen.wait_until("the CPU time of m1", |shown| {
        shown.lines().any(|line| line.starts_with("m1 ") && line.matches('%').count() == 2)
    });
    for text in [" not checked  leader m2 ", "m3 was not checked"] {
        assert!(shown.contains(text), "{shown}");
    }
    assert!(!shown.contains("down") && !shown.contains("may fail"), "{shown}");

    site.members.kill(2);
    screen.wait_for("m3 does not respond");
}

#[test]
#[ignore = "slow: waits for two samples"]
fn voter_that_stays_connected_counts_for_add_and_remove() {
    in_parallel(&versions(), add_and_remove);
}

fn add_and_remove(version: &Version) {
    let site = at_follower(version);
    // The timeout is shorter than the wait.
    let url = free_url();
    let added = site.run(&format!("member add m4 --peer-urls {url} --command-timeout 5s"));
    let added = added.expect(0);
    // With four voters, the quorum itself would prove that m3 runs.
    site.run(&format!("member remove {url}")).expect(0);
    let removed = site.run("member remove m2 --command-timeout 5s").expect(0);
    for done in [added, removed] {
        let stderr = done.stderr_text();
        assert!(stderr.contains(WAITING) && stderr.contains(UNCHECKED), "{done}");
    }
    wait_for("a write without m2", || site.run("put k v").code == 0);
}

/// The reason and the hint of a refusal, a few seconds after m3 has frozen.
fn refusal_for_frozen_m3(version: &Version) -> [&'static str; 2] {
    // From 3.5.0 up to these patches, etcd never closes the connection to a frozen peer.
    let is_fixed = has_fix(&version.to_string(), &[[3, 5, 37], [3, 6, 18], [3, 7, 5]]);
    if version.at_least(&[3, 5]) && !is_fixed {
        ["m3 may be frozen", "on the machine of the leader, m2 "]
    } else {
        ["m1 has no connection to it either", "start the members that are down"]
    }
}

#[test]
#[ignore = "slow: waits for two samples"]
fn frozen_voter_does_not_count_while_its_connection_is_still_active() {
    in_parallel(&every_version(), |version| {
        let site = at_follower(version);
        signal(site.members.pid(2), Signal::STOP);
        in_parallel(&["member remove m2".to_owned(), add_voter()], |line| {
            let refused = site.run(line).expect(5);
            let texts = refusal_for_frozen_m3(version);
            assert!(texts.iter().all(|text| refused.stderr_text().contains(text)), "{refused}");
        });

        let plan = run_at(&site, 1, "member remove m2 --dry-run").expect(5);
        assert!(plan.stdout_text().contains("voter, down: "), "{plan}");
    });
}

#[test]
#[ignore = "full: waits for two samples twice"]
fn voter_that_freezes_during_the_prompt_is_noticed() {
    let site = at_follower(&newest());
    let mut terminal = Terminal::start(offline_line(&format!("member remove m2 {}", site.flags)));
    terminal.wait_for("[y/N] ");
    signal(site.members.pid(2), Signal::STOP);
    terminal.type_line("y");
    terminal.wait_for(refusal_for_frozen_m3(&newest())[1]);
    assert_eq!(terminal.end().1, 5);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn other_changes_do_not_wait_for_a_second_sample() {
    let mut site = at_follower(&newest());
    let update = format!("member update m2 --peer-urls {}", free_url());
    for (line, code) in [
        ("member remove m3 --dry-run", 0),
        ("member remove m2 --dry-run --force", 0),
        (&format!("{update} --dry-run"), 5),
    ] {
        assert_eq!(site.run(line).expect(code).stderr_text(), "");
    }
    let learner = site.run(&format!("{} --learner --dry-run", add_voter())).expect(0);
    assert!(!learner.stderr_text().contains("frozen"), "{learner}");

    let refused = site.run(&update).expect(5);
    assert!(refused.stderr_text().contains("on the machine of the leader, m2 "), "{refused}");
    run_at(&site, 1, &format!("{update} --dry-run")).expect(0);

    let link = link_to_m3(&site);
    let url = free_url();
    let add = format!("member add m4 --peer-urls {url} {}", site.flags);
    // etcd refuses the change until its members have been connected for 5 seconds.
    wait_for("etcdctl to add the member", || {
        let added = tool_as("etcdctl", words(&add)).run();
        assert!(!added.stderr_text().contains("m3"), "{added}");
        added.code == 0
    });
    site.run(&format!("member remove {url} --force")).expect(0);

    site.members.kill(2);
    wait_for("the link to close", || site.metric(0, &link) == 0.0);
    let refused = site.run("member remove m2").expect(5);
    assert!(refused.stderr_text().contains("m1 has no connection to it either"), "{refused}");
    assert!(!refused.stderr_text().contains("waiting"), "{refused}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn without_metrics_the_user_has_to_check_the_other_voters() {
    let mut site = Site::start(Layout::PortForward, &newest());
    site.make_leader(1);
    let (proxy, _) = Proxy::replacing(&site.members.client_urls[0], b"/metrics", b"/missing");
    site.flags = format!("--endpoints {}", proxy.url());

    let top = site.run("top -i 500ms -c 1 --no-writes").expect(0);
    assert!(top.stdout_text().contains(" healthy=1/3 leader=m2 "), "{top}");
    assert_eq!(top.stderr_text().matches(" was not checked").count(), 2, "{top}");

    for (line, names) in [("member remove m2", "m3,"), (&add_voter(), "m2 and m3,")] {
        let refused = site.run(line).expect(5);
        let hint = format!("run 'endpoint health' locally on {names}");
        assert!(refused.stderr_text().contains(&hint), "{refused}");
        assert!(!refused.stderr_text().contains("waiting"), "{refused}");
    }
    run_at(&site, 2, "endpoint health").expect(0);
    site.run("member remove m2 --force --dry-run").expect(0);
}
