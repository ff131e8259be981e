//! Clusters in which the user reaches only a follower, as with k0s or a forwarded port.

use crate::support::{
    Action, Finished, Layout, Proxy, Screen, Site, Version, free_url, in_parallel, newest,
    offline_line, tool_as, versions, wait_for, words,
};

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
    screen.wait_for("m3 is not responding");
}

#[test]
#[ignore = "slow: etcd waits 5 s before it changes its members"]
fn change_that_depends_on_an_unseen_follower_is_refused_except_at_the_leader() {
    in_parallel(&versions(), |version| {
        let site = at_follower(version);
        for line in ["member remove m2", "member remove m1 --yes", &add_voter()] {
            site.run(&format!("{line} --dry-run")).expect(5);
            let refused = site.run(line).expect(5);
            let hint = "on the machine of the leader, m2 ";
            assert!(refused.stderr_text().contains(hint), "{refused}");
            run_at(&site, 1, &format!("{line} --dry-run")).expect(0);
        }
        run_at(&site, 1, "member remove m1").expect(0);
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn follower_allows_the_changes_that_need_no_unseen_voter() {
    let mut site = at_follower(&newest());
    let update = format!("member update m2 --peer-urls {}", free_url());
    for (line, code) in [
        ("member remove m3 --dry-run", 0),
        ("member remove m2 --dry-run --force", 0),
        (&format!("{update} --dry-run"), 5),
    ] {
        assert_eq!(site.run(line).expect(code).stderr_text(), "");
    }
    site.run(&format!("{} --learner --dry-run", add_voter())).expect(0);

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
    }
    run_at(&site, 2, "endpoint health").expect(0);
    site.run("member remove m2 --force --dry-run").expect(0);
}
