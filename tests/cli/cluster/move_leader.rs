//! `move-leader`.

use rustix::process::Signal;

use crate::support::{
    Cluster, Transcript, Version, free_url, newest, run, signal, versions, wait_for,
};

/// The leader's name.
fn leader(cluster: &Cluster) -> String {
    let shown = run(cluster, "move-leader unknown").expect(4);
    let hint = shown.stderr_text().to_owned();
    let statuses = run(cluster, "endpoint status -o json").json();
    let statuses = statuses["endpoints"].as_array().unwrap();
    let leads = |status: &&serde_json::Value| status["status"]["is_leader"] == true;
    let led = statuses.iter().find(leads).unwrap();
    let id = led["status"]["member_id"].as_str().unwrap();
    let names = ["m1", "m2", "m3"];
    let is = |name: &&&str| hint.contains(&format!("{name} ({id})"));
    (*names.iter().find(is).unwrap()).to_owned()
}

fn move_leader_to_every_member(version: &Version) {
    let cluster = Cluster::start(version, 3, &[]);
    let before = leader(&cluster);
    let moved = run(&cluster, "move-leader").expect(0);
    assert!(moved.stdout_text().starts_with("Leadership transferred from "), "{moved}");
    let after = leader(&cluster);
    assert_ne!(before, after);
    assert!(moved.stderr_text().starts_with(&format!("leader: {before} (")), "{moved}");
    assert!(moved.stderr_text().contains(&format!("→ {after} (")), "{moved}");
    // Through the leader's endpoint and the followers' endpoints.
    for (endpoint, target) in cluster.endpoints.iter().zip(["m1", "m2", "m3"]) {
        let line = format!("move-leader {target} --endpoints {endpoint} -o json");
        let moved = run(&cluster, &line).expect(0).json();
        assert_eq!(moved["to"]["name"], target);
        assert_eq!(moved["moved"], moved["from"]["name"] != target);
        assert_eq!(leader(&cluster), target);
    }
    let id = run(&cluster, "move-leader m1 -o json").json();
    let id = id["to"]["id"].as_str().unwrap();
    run(&cluster, "move-leader m2").expect(0);
    run(&cluster, &format!("move-leader {id}")).expect(0);
    assert_eq!(leader(&cluster), "m1");
    let already = run(&cluster, &format!("move-leader {id}")).expect(0);
    assert_eq!(already.stdout_text(), format!("Leadership is at {id} already\n"));
}

#[test]
#[ignore = "full: faults and timeouts"]
fn move_leader_works_through_every_endpoint() {
    for version in versions() {
        println!("on etcd {version}");
        move_leader_to_every_member(&version);
    }
}

#[test]
#[ignore = "full: faults and timeouts"]
fn move_leader_refuses_learners_and_dead_members() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    wait_for("a learner", || {
        let url = free_url();
        run(&cluster, &format!("member add m4 --peer-urls {url} --learner")).code == 0
    });
    let listed = run(&cluster, "member list -o json").json();
    let members = listed["members"].as_array().unwrap();
    let learner = members.iter().find(|member| member["is_learner"] == true);
    let learner = learner.unwrap()["id"].as_str().unwrap();
    let refused = run(&cluster, &format!("move-leader {learner}")).expect(5);
    assert!(
        refused.stderr_text().contains("cannot become the leader: it is a learner"),
        "{refused}"
    );
    run(&cluster, "move-leader m1").expect(0);
    signal(cluster.pids[2], Signal::KILL);
    wait_for("m3 to be gone", || run(&cluster, "move-leader m3").code == 5);
    run(&cluster, "move-leader").expect(0);
    assert_eq!(leader(&cluster), "m2");
    run(&cluster, "move-leader --endpoints 127.0.0.1:1").expect(3);
    run(&cluster, "move-leader -w table").expect(2);
    run(&cluster, "move-leader m1 m2").expect(2);
}

#[test]
fn move_leader_refuses_a_single_member() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let alone = run(&cluster, "move-leader").expect(5);
    assert!(alone.stderr_text().contains("no other voter is healthy"), "{alone}");
    run(&cluster, "move-leader m1").expect(0);
    run(&cluster, "move-leader --away-from m1").expect(5);
}

#[test]
#[ignore = "slow, timed: an unplanned election changes the leader"]
fn away_from_moves_the_leadership_only_if_the_member_leads() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let moves = |member: &str| {
        let line = format!("move-leader --away-from {member} -o json");
        run(&cluster, &line).expect(0).json()["moved"] == true
    };
    run(&cluster, "move-leader m2").expect(0);
    assert!(!moves("m1"));
    let simple = run(&cluster, "move-leader --away-from m1 -w simple").expect(0);
    assert!(simple.stdout_text().starts_with("Leadership is at "), "{simple}");
    assert_eq!(leader(&cluster), "m2");
    assert!(moves("m2"));
    assert_ne!(leader(&cluster), "m2");

    run(&cluster, "move-leader m2").expect(0);
    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| moves("m2"));
        }
    });
    assert_ne!(leader(&cluster), "m2");

    run(&cluster, "move-leader --away-from m9").expect(4);
    run(&cluster, "move-leader m1 --away-from m2").expect(2);
    signal(cluster.pids[1], Signal::KILL);
    assert!(!moves("m2"));
}

#[test]
#[ignore = "slow: waits for a frozen leader"]
fn away_from_waits_for_the_successor_of_a_leader_that_has_just_hung() {
    for version in versions() {
        let cluster = Cluster::start(&version, 3, &[]);
        run(&cluster, "move-leader m1").expect(0);
        signal(cluster.pids[0], Signal::STOP);
        let others = cluster.endpoints[1..].join(",");
        let line = format!(
            "move-leader --away-from m1 -o json --command-timeout 15s --endpoints {others}"
        );
        let done = run(&cluster, &line);
        signal(cluster.pids[0], Signal::KILL);
        assert_ne!(done.expect(0).json()["to"]["name"], "m1");
    }
}

#[test]
#[ignore = "slow, timed: an unplanned election changes the output"]
fn move_leader_in_every_format() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let mut transcript = Transcript::default();
    run(&cluster, "move-leader m1").expect(0);
    for (target, format) in [("m2", "plain"), ("m1", "json"), ("m2", "jsonl"), ("m1", "yaml")] {
        transcript.run(&cluster, &format!("move-leader {target} -o {format}"));
    }
    insta::assert_snapshot!(transcript.text(), @r#"
        $ etcdtool move-leader m2 -o plain
        code: 0
        --- stdout
        Leadership transferred from [id] to [id]
        --- stderr
        leader: m1 ([id]) → m2 ([id])

        $ etcdtool move-leader m1 -o json
        code: 0
        --- stdout
        {
          "moved": true,
          "from": {
            "id": "[id]",
            "name": "m2"
          },
          "to": {
            "id": "[id]",
            "name": "m1"
          }
        }
        --- stderr

        $ etcdtool move-leader m2 -o jsonl
        code: 0
        --- stdout
        {"moved":true,"from":{"id":"[id]","name":"m1"},"to":{"id":"[id]","name":"m2"}}
        --- stderr

        $ etcdtool move-leader m1 -o yaml
        code: 0
        --- stdout
        moved: true
        from:
          id: [id]
          name: m2
        to:
          id: [id]
          name: m1
        --- stderr
        "#);
    let table = run(&cluster, "move-leader m2 -o table").expect(0);
    assert!(table.stdout_text().contains("│ before ┆ "), "{table}");
}
