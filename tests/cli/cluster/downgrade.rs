//! `downgrade`. etcd 3.5 supports only `validate` and `cancel`, 3.4 nothing.

use rustix::process::Signal;

use crate::support::{
    Cluster, Members, Servers, Terminal, installed, newest, require_etcd, run, signal, tool,
    wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// The minor version below the server's.
fn minor_below(server: &Cluster) -> String {
    let version = server.version.to_string();
    let minor: u32 = version.split('.').nth(1).unwrap().parse().unwrap();
    format!("3.{}", minor - 1)
}

fn target(server: &Cluster) -> serde_json::Value {
    let status = run(server, "endpoint status -o json").expect(0).json();
    status["endpoints"][0]["status"]["downgrade_target"].clone()
}

#[test]
fn downgrade_is_validated_enabled_and_cancelled() {
    SERVERS.each_version(|server| {
        let below = minor_below(server);
        let status = run(server, "downgrade status").expect(0);
        let is_offered = status.stdout_text().contains(&format!("downgrade enable {below}`"));
        assert_eq!(is_offered, server.version.at_least(&[3, 6]), "{status}");
        if !server.version.at_least(&[3, 5]) {
            for line in ["validate 3.3", "enable 3.3", "enable 3.3 --dry-run", "cancel"] {
                let refused = run(server, &format!("downgrade {line}")).expect(1);
                assert!(refused.stderr_text().contains("needs etcd 3.5"), "{refused}");
            }
            return;
        }
        let valid = run(server, &format!("downgrade validate {below}")).expect(0);
        assert!(valid.stdout_text().starts_with("Downgrade validate success, cluster version 3."));
        let own = format!("): {}", server.version);
        assert!(valid.stderr_text().contains(&own), "{valid}");
        let wrong = run(server, "downgrade validate 3.0").expect(1);
        assert!(wrong.stderr_text().contains("one minor version at a time"), "{wrong}");
        let malformed = run(server, "downgrade enable x").expect(1);
        assert!(malformed.stderr_text().contains("hint: use a version such as 3.6"), "{malformed}");
        if !server.version.at_least(&[3, 6]) {
            // After that, no member would start again.
            let refused = run(server, &format!("downgrade enable {below}")).expect(5);
            let reason = "cannot be downgraded with this command: its members would not start";
            assert!(refused.stderr_text().contains(reason), "{refused}");
            let none = run(server, "downgrade cancel").expect(5);
            assert!(none.stderr_text().contains("no inflight downgrade"), "{none}");
            return;
        }
        run(server, &format!("downgrade enable {below} --dry-run")).expect(0);
        assert!(target(server).is_null());
        let enabled = run(server, &format!("downgrade enable {below}.0 -o json")).expect(0).json();
        assert_eq!(enabled["action"], "enable");
        assert_eq!(enabled["members"][0]["version"], server.version.to_string());
        assert_eq!(target(server), format!("{below}.0"));
        // A new member reports 3.5 until it has recorded a version, and `enable` accepts each one
        // up to its target.
        wait_for("the storage version", || {
            let status = run(server, "endpoint status -o json").expect(0).json();
            status["endpoints"][0]["status"]["storage_version"] == format!("{below}.0")
        });
        let upgrade = run(server, "upgrade check").expect(5);
        let advice = format!("install etcd {below} on m1");
        assert!(upgrade.stdout_text().contains(&advice), "{upgrade}");
        let table = run(server, "endpoint status -o table").expect(0);
        assert!(table.stdout_text().contains(&format!(" to {below}.0 ")), "{table}");
        let again = run(server, &format!("downgrade enable {below}")).expect(5);
        assert!(again.stderr_text().contains("is already enabled"), "{again}");
        let cancelled = run(server, "downgrade cancel").expect(0);
        assert!(cancelled.stdout_text().starts_with("Downgrade cancel success, "), "{cancelled}");
        assert!(target(server).is_null());
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn downgrade_enable_prompts_if_it_is_possible() {
    require_etcd(&[3, 6]);
    let server = Cluster::start(&newest(), 1, &[]);
    let below = minor_below(&server);
    let line = format!("downgrade enable {below}");
    for (answer, code) in [("n", 5), ("y", 0)] {
        let mut terminal = Terminal::start(tool(&server, words(&line)));
        let shown = terminal.wait_for(&format!(" to {below}? [y/N] "));
        assert!(shown.contains("m1 ("), "{shown}");
        assert!(target(&server).is_null());
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
    }
    assert!(target(&server).is_string());
    let terminal = Terminal::start(tool(&server, words(&line)));
    let (shown, code) = terminal.end();
    assert!(code != 0 && !shown.contains("[y/N]"), "{shown}");
}

#[test]
fn downgrade_usage_errors_exit_with_2() {
    let server = SERVERS.newest();
    for line in [
        "downgrade validate",
        "downgrade validate ''",
        "downgrade enable 3.6 3.5",
        "downgrade validate 3.6 -w table",
        "downgrade cancel -w fields",
    ] {
        run(server, line).expect(2);
    }
    run(server, "downgrade validate 3.6 --endpoints 127.0.0.1:1").expect(3);
}

#[test]
#[ignore = "full: older etcd"]
fn downgrade_needs_all_members() {
    let cluster = Cluster::start(&installed(&[3, 6]), 3, &[]);
    signal(cluster.pids[2], Signal::KILL);
    wait_for("a leader", || run(&cluster, "put k v").code == 0);
    let refused = run(&cluster, "downgrade enable 3.5").expect(5);
    let reason = "no response from m3";
    assert!(refused.stderr_text().contains(reason), "{refused}");
    let unknown = run(&cluster, "downgrade status").expect(6);
    let step = "next: do not restart any other member yet: m3";
    assert!(unknown.stdout_text().contains(step), "{unknown}");
    let status = run(&cluster, "endpoint status -o json").expect(6).json();
    let target = &status["endpoints"][0]["status"]["downgrade_target"];
    assert!(target.is_null(), "{status}");
}

#[test]
#[ignore = "full: older etcd"]
fn downgrade_status_leads_through_a_downgrade() {
    let mut members = Members::start(&installed(&[3, 7]), 2, &[]);
    let status = |members: &Members| members.tool(words("downgrade status -o json")).run();
    assert_eq!(status(&members).expect(0).json()["phase"], "none");
    members.tool(words("downgrade enable 3.6")).run().expect(0);
    let mut restarted = Vec::new();
    for _ in 0..2 {
        let next = status(&members).expect(0).json();
        crate::conventions::schema::check("downgrade-status", &next);
        assert_eq!(next["phase"], "replacing");
        assert_eq!(next["target_version"], "3.6");
        let place = usize::from(next["next_member"] == "m2");
        let statuses = members.tool(words("endpoint status -o json")).run().expect(0).json();
        let leads = statuses["endpoints"][place]["status"]["is_leader"] == true;
        assert!(!leads || !restarted.is_empty(), "the leader is the last one");
        restarted.push(place);
        members.stop(place);
        members.start_one(place, &installed(&[3, 6]), &[]);
        wait_for("the member", || status(&members).code == 0);
    }
    assert_ne!(restarted[0], restarted[1]);
    wait_for("the end", || status(&members).expect(0).json()["phase"] == "none");
    let finished = status(&members).expect(0);
    assert!(finished.stdout_text().contains("the downgrade is finished"), "{finished}");
}

#[test]
#[ignore = "full: older etcd"]
fn downgrade_warns_of_flags_and_is_cancelled_at_a_downgraded_member() {
    let mut members = Members::planned(2);
    let gate = "--feature-gates=InitialCorruptCheck=false";
    members.start_by(&["env", "ETCD_ENABLE_V2=true"], 0, &installed(&[3, 6]), &[gate]);
    members.start_one(1, &installed(&[3, 6]), &["--log-format=json"]);
    wait_for("the version of the cluster", || {
        members.tool(words("downgrade validate 3.5")).run().code == 0
    });
    members.wait_for_cluster_version();

    for line in ["downgrade validate 3.5", "downgrade enable 3.5", "downgrade status"] {
        let warned = members.tool(words(line)).run().expect(0);
        for text in ["m1 sets --feature-gates, which etcd 3.5 does not", "crashes all 3.6"] {
            assert!(warned.stderr_text().contains(text), "{warned}");
        }
    }
    let elsewhere = members.tool(words("downgrade status")).without_other_processes().run();
    assert!(elsewhere.stderr_text().contains("were not checked"), "{elsewhere}");

    members.stop(0);
    members.start_one(0, &installed(&[3, 5]), &[]);
    let at_m1 = |line| members.tool(words(line)).env("ETCDTOOL_ENDPOINTS", &members.client_urls[0]);
    wait_for("the member", || at_m1("downgrade status").run().code == 0);
    at_m1("downgrade cancel").run().expect(0);

    let status = at_m1("downgrade status").run().expect(0);
    assert!(status.stderr_text().contains("m2 sets --log-format"), "{status}");
    let step = "either restart m1 with etcd 3.6, or restart m2 with etcd 3.5";
    assert!(status.stdout_text().contains(step), "{status}");
}
