//! What `member add`, `remove`, `update` and `promote` have in common: the check of the quorum, and
//! the formats.

use rustix::process::Signal;

use crate::support::{
    Cluster, NewMember, Running, Transcript, Version, free_url, in_parallel, newest, run, signal,
    tool, versions, wait_for, wait_until_applied, words,
};

pub(super) fn members(cluster: &Cluster) -> Vec<(String, bool)> {
    let listed = run(cluster, "member list -o json").expect(0).json();
    let members = listed["members"].as_array().unwrap().iter();
    let mut members: Vec<_> = members
        .map(|member| {
            let name = member["name"].as_str().unwrap().to_owned();
            (name, member["is_learner"].as_bool().unwrap())
        })
        .collect();
    members.sort();
    members
}

pub(super) fn voters(names: &[&str]) -> Vec<(String, bool)> {
    names.iter().map(|name| ((*name).to_owned(), false)).collect()
}

pub(super) fn id(cluster: &Cluster, name: &str) -> String {
    let listed = run(cluster, "member list -o json").expect(0).json();
    let members = listed["members"].as_array().unwrap();
    let member = members.iter().find(|member| member["name"] == name);
    member.unwrap()["id"].as_str().unwrap().to_owned()
}

/// Adds a learner, promotes it and removes it.
fn add_promote_and_remove(version: &Version) {
    let cluster = Cluster::start(version, 3, &[]);
    let peer_url = free_url();
    let added = run(&cluster, &format!("member add m4 --peer-urls {peer_url} --learner"));
    let added = added.expect(0);
    assert!(added.stderr_text().contains(" as a learner\n"), "{added}");
    assert!(
        added.stderr_text().contains("after:  4 members, 3 voters (3 healthy), 1 more may fail"),
        "{added}"
    );
    wait_until_applied(&cluster);
    assert!(members(&cluster).contains(&(String::new(), true)));
    let number = id(&cluster, "");

    let dry = run(&cluster, &format!("member promote {number} --dry-run")).expect(5);
    let reason = "refused without --force: it has not started yet";
    assert!(dry.stdout_text().contains(reason), "{dry}");
    run(&cluster, &format!("member promote {number} --dry-run --force")).expect(5);
    run(&cluster, &format!("member promote {number}")).expect(5);
    let early = run(&cluster, &format!("member promote {number} --force")).expect(5);
    assert!(early.stderr_text().contains("in sync with leader"), "{early}");
    let late = run(&cluster, &format!("member promote {number} --wait=300ms")).expect(5);
    assert!(late.stderr_text().contains("the learner did not start in time"), "{late}");

    let waiting = Running::start(tool(&cluster, words(&format!("member promote {number} --wait"))));
    let newcomer = NewMember::start(version, added.stdout_text(), &peer_url);
    let (code, stdout, stderr) = waiting.end();
    assert_eq!(code, 0, "{stderr}");
    assert!(stdout.contains(" promoted in cluster "), "{stdout}");
    wait_until_applied(&cluster);
    assert_eq!(members(&cluster), voters(&["m1", "m2", "m3", "m4"]));
    run(&cluster, "put joined yes").expect(0);
    let read = format!("get joined --raw --endpoints {}", newcomer.client_url);
    wait_for("the new voter", || run(&cluster, &read).code == 0);
    assert_eq!(run(&cluster, &read).expect(0).stdout_text(), "yes");

    let again = run(&cluster, "member promote m4").expect(0);
    assert!(again.stdout_text().contains(" is already a voter in cluster "), "{again}");
    let removed = run(&cluster, "member remove m4").expect(0);
    assert!(
        removed.stdout_text().contains(&format!("{number:>16} removed from cluster")),
        "{removed}"
    );
    wait_until_applied(&cluster);
    assert_eq!(members(&cluster), voters(&["m1", "m2", "m3"]));
    run(&cluster, "member remove m4").expect(4);
    run(&cluster, &format!("member remove {number}")).expect(4);
}

#[test]
fn member_add_promote_and_remove() {
    in_parallel(&versions(), add_promote_and_remove);
}

/// With one of three members dead, changes that need it for a quorum are refused.
fn check_quorum_with_a_dead_voter(version: &Version) {
    let cluster = Cluster::start(version, 3, &["--etcd-arg=--strict-reconfig-check=false"]);
    signal(cluster.pids[2], Signal::KILL);
    wait_for("m3 to be gone", || {
        run(&cluster, "member remove m3 --dry-run").stdout_text().contains("voter, down: ")
    });
    wait_for("a leader", || run(&cluster, "get a").code == 0);
    let url = free_url();
    for line in [
        "member remove m1".to_owned(),
        "member remove m2 --yes".to_owned(),
        format!("member add m4 --peer-urls {url}"),
        format!("member update m1 --peer-urls {url}"),
    ] {
        let refused = run(&cluster, &line).expect(5);
        assert!(refused.stderr_text().contains("would lose its quorum: "), "{refused}");
        let shown = run(&cluster, &format!("{line} --dry-run -o json")).expect(5).json();
        assert_eq!(shown["before"]["fault_tolerance"], 0);
        assert_eq!(shown["before"]["healthy_voters"], 2);
        assert_eq!(shown["after"]["has_quorum"], false);
        assert!(shown["refusal"].is_string());
    }
    assert_eq!(members(&cluster), voters(&["m1", "m2", "m3"]));
    // With --force the server decides, and this one allows the change.
    let forced = run(&cluster, &format!("member add m4 --peer-urls {url} --force -q")).expect(0);
    let mut warnings = forced.stderr_text().lines().filter(|line| line.starts_with("warning: "));
    assert!(warnings.any(|line| line.contains("would lose its quorum")), "{forced}");
}

#[test]
fn member_changes_that_would_lose_the_quorum_are_refused() {
    for version in versions() {
        println!("on etcd {version}");
        check_quorum_with_a_dead_voter(&version);
    }
}

#[test]
#[ignore = "slow: many cases"]
fn member_mistakes_are_usage_errors() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    for (line, code) in [
        ("member add m2", 2),
        ("member add m2 --peer-urls 10.0.0.4:2380", 2),
        ("member add m2 --peer-urls http://10.0.0.4:2380/", 2),
        ("member add m2 --peer-urls http://127.0.0.1:1 -w table", 2),
        ("member add m2 --peer-urls http://127.0.0.1:1 --dry-run -w json", 2),
        ("member update m1", 2),
        ("member promote m1 --wait=x", 2),
        ("member promote m1 --wait --dry-run", 2),
        ("member remove", 2),
        ("member remove m9", 4),
        ("member update m9 --peer-urls http://127.0.0.1:1", 4),
        ("member promote 123", 4),
    ] {
        run(&cluster, line).expect(code);
        run(&cluster, &format!("{line} --endpoints 127.0.0.1:1")).expect(if code == 2 {
            2
        } else {
            3
        });
    }
    let unknown = run(&cluster, "member remove m9").expect(4);
    assert!(unknown.stderr_text().contains("hint: the members are m1 ("), "{unknown}");
}

/// No snapshots: members are sorted by their IDs, which differ between runs.
#[test]
#[ignore = "slow: many cases"]
fn member_add_and_remove_in_every_format() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    for (port, format) in ["plain", "table", "json", "jsonl", "yaml"].into_iter().enumerate() {
        let url = format!("http://127.0.0.1:{}", port + 1);
        let line = format!("member add new --peer-urls {url} --learner -o {format}");
        let added = run(&cluster, &line).expect(0);
        let text = added.stdout_text();
        assert!(text.contains("ETCD_INITIAL_CLUSTER"), "{added}");
        match format {
            "plain" => assert!(text.starts_with("ETCD_NAME=new\n"), "{added}"),
            "table" => assert!(text.contains(&format!("new={url}")), "{added}"),
            "yaml" => assert!(text.contains("\n  ETCD_NAME: new\n"), "{added}"),
            _ => {
                assert_eq!(added.stderr_text(), "");
                let document = added.json();
                assert_eq!(document["member"]["peer_urls"][0], *url);
                assert_eq!(document["members"].as_array().unwrap().len(), 4);
                let list = &document["environment"]["ETCD_INITIAL_CLUSTER"];
                assert!(list.as_str().unwrap().contains(&format!("new={url}")));
            }
        }
        let number = id(&cluster, "");
        let removed = run(&cluster, &format!("member remove {number} -o {format}")).expect(0);
        let text = removed.stdout_text();
        match format {
            "plain" => assert!(text.contains(&format!("{number:>16} removed from cluster "))),
            "table" => assert!(text.contains(" m1 ") && !text.contains(&number)),
            "yaml" => assert!(text.contains("\nchange: removed\n"), "{removed}"),
            _ => {
                assert_eq!(removed.json()["id"], *number);
                assert_eq!(removed.json()["change"], "removed");
            }
        }
    }
}

#[test]
fn member_dry_run_in_every_format() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let mut transcript = Transcript::default();
    for format in ["plain", "table", "json", "jsonl", "yaml"] {
        let line = "member add m2 --peer-urls http://127.0.0.1:1 --dry-run";
        transcript.run(&cluster, &format!("{line} -o {format}"));
    }
    transcript.run(&cluster, "member update m1 --peer-urls http://127.0.0.1:1 --dry-run");
    transcript.run(&cluster, "member remove m1 --dry-run");
    insta::assert_snapshot!(transcript.text(), @r#"
        $ etcdtool member add m2 --peer-urls http://127.0.0.1:1 --dry-run -o plain
        code: 5
        --- stdout
        add member m2 at http://127.0.0.1:[port]
          m1 ([id]): leader
        before: 1 member, 1 voter (1 healthy), 0 more may fail
        after:  2 members, 2 voters (1 healthy), no quorum, which needs 2
        note: it counts as down until it has started
        refused without --force: the cluster would lose its quorum: 1 of 2 voters would be healthy, and 2 are needed
        --- stderr

        $ etcdtool member add m2 --peer-urls http://127.0.0.1:1 --dry-run -o table
        code: 5
        --- stdout
        ┌─────────────────────────────────────┬────────┬─────────┐
        │ WHAT                                ┆ BEFORE ┆ AFTER   │
        ╞═════════════════════════════════════╪════════╪═════════╡
        │ members                             ┆ 1      ┆ 2       │
        │ voters                              ┆ 1      ┆ 2       │
        │ healthy voters                      ┆ 1      ┆ 1       │
        │ quorum                              ┆ 1      ┆ 2       │
        │ more may fail                       ┆ 0      ┆ 0       │
        │ add member m2 at http://127.0.0.1:[port] ┆ -      ┆ refused │
        └─────────────────────────────────────┴────────┴─────────┘
        --- stderr
        refused without --force: the cluster would lose its quorum: 1 of 2 voters would be healthy, and 2 are needed

        $ etcdtool member add m2 --peer-urls http://127.0.0.1:1 --dry-run -o json
        code: 5
        --- stdout
        {
          "change": "add_voter",
          "id": null,
          "name": "m2",
          "peer_urls": [
            "http://127.0.0.1:[port]"
          ],
          "new_peer_urls": null,
          "members": [
            {
              "id": "[id]",
              "name": "m1",
              "role": "leader",
              "healthy": true,
              "ok": true,
              "error": null
            }
          ],
          "before": {
            "members": 1,
            "voters": 1,
            "learners": 0,
            "healthy_voters": 1,
            "quorum": 1,
            "has_quorum": true,
            "fault_tolerance": 0
          },
          "after": {
            "members": 2,
            "voters": 2,
            "learners": 0,
            "healthy_voters": 1,
            "quorum": 2,
            "has_quorum": false,
            "fault_tolerance": 0
          },
          "refusal": "the cluster would lose its quorum: 1 of 2 voters would be healthy, and 2 are needed",
          "notes": [
            "it counts as down until it has started"
          ]
        }
        --- stderr

        $ etcdtool member add m2 --peer-urls http://127.0.0.1:1 --dry-run -o jsonl
        code: 5
        --- stdout
        {"change":"add_voter","id":null,"name":"m2","peer_urls":["http://127.0.0.1:[port]"],"new_peer_urls":null,"members":[{"id":"[id]","name":"m1","role":"leader","healthy":true,"ok":true,"error":null}],"before":{"members":1,"voters":1,"learners":0,"healthy_voters":1,"quorum":1,"has_quorum":true,"fault_tolerance":0},"after":{"members":2,"voters":2,"learners":0,"healthy_voters":1,"quorum":2,"has_quorum":false,"fault_tolerance":0},"refusal":"the cluster would lose its quorum: 1 of 2 voters would be healthy, and 2 are needed","notes":["it counts as down until it has started"]}
        --- stderr

        $ etcdtool member add m2 --peer-urls http://127.0.0.1:1 --dry-run -o yaml
        code: 5
        --- stdout
        change: add_voter
        id: null
        name: m2
        peer_urls:
        - http://127.0.0.1:[port]
        new_peer_urls: null
        members:
        - id: [id]
          name: m1
          role: leader
          healthy: true
          ok: true
          error: null
        before:
          members: 1
          voters: 1
          learners: 0
          healthy_voters: 1
          quorum: 1
          has_quorum: true
          fault_tolerance: 0
        after:
          members: 2
          voters: 2
          learners: 0
          healthy_voters: 1
          quorum: 2
          has_quorum: false
          fault_tolerance: 0
        refusal: "the cluster would lose its quorum: 1 of 2 voters would be healthy, and 2 are needed"
        notes:
        - it counts as down until it has started
        --- stderr

        $ etcdtool member update m1 --peer-urls http://127.0.0.1:1 --dry-run
        code: 0
        --- stdout
        update member m1 ([id]) from http://127.0.0.1:[port] to http://127.0.0.1:[port]
          m1 ([id]): leader
        before: 1 member, 1 voter (1 healthy), 0 more may fail
        after:  1 member, 1 voter (1 healthy), 0 more may fail
        --- stderr

        $ etcdtool member remove m1 --dry-run
        code: 5
        --- stdout
        remove member m1 ([id])
          m1 ([id]): leader
        before: 1 member, 1 voter (1 healthy), 0 more may fail
        after:  0 members, 0 voters (0 healthy), no quorum, which needs 1
        refused without --force: it is the last voter
        --- stderr
        "#);
}
