//! `member add`, `remove`, `update` and `promote`.

use rustix::process::Signal;

use crate::support::{
    Cluster, NewMember, Program, Running, Terminal, Transcript, Version, file, free_url,
    in_parallel, newest, run, signal, tool, versions, wait_for, words,
};

fn members(cluster: &Cluster) -> Vec<(String, bool)> {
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

fn voters(names: &[&str]) -> Vec<(String, bool)> {
    names
        .iter()
        .map(|name| ((*name).to_owned(), false))
        .collect()
}

fn id(cluster: &Cluster, name: &str) -> String {
    let listed = run(cluster, "member list -o json").expect(0).json();
    let members = listed["members"].as_array().unwrap();
    let member = members.iter().find(|member| member["name"] == name);
    member.unwrap()["id"].as_str().unwrap().to_owned()
}

/// Adds a learner, promotes it and removes it.
fn add_promote_and_remove(version: &Version) {
    let cluster = Cluster::start(version, 3, &[]);
    let peer_url = free_url();
    let added = run(
        &cluster,
        &format!("member add m4 --peer-urls {peer_url} --learner"),
    );
    let added = added.expect(0);
    assert!(added.stderr_text().contains(" as a learner\n"), "{added}");
    assert!(
        added
            .stderr_text()
            .contains("after:  4 members, 3 voters (3 healthy), 1 more may fail"),
        "{added}"
    );
    assert!(members(&cluster).contains(&(String::new(), true)));
    let number = id(&cluster, "");

    let dry = run(&cluster, &format!("member promote {number} --dry-run")).expect(5);
    let reason = "refused without --force: it has not started yet";
    assert!(dry.stdout_text().contains(reason), "{dry}");
    run(&cluster, &format!("member promote {number}")).expect(5);
    let early = run(&cluster, &format!("member promote {number} --force")).expect(5);
    assert!(
        early.stderr_text().contains("in sync with leader"),
        "{early}"
    );
    let late = run(&cluster, &format!("member promote {number} --wait=300ms")).expect(5);
    assert!(
        late.stderr_text()
            .contains("the learner has not started in time"),
        "{late}"
    );

    let waiting = Running::start(tool(
        &cluster,
        words(&format!("member promote {number} --wait")),
    ));
    let newcomer = NewMember::start(version, added.stdout_text(), &peer_url);
    let (code, stdout, stderr) = waiting.end();
    assert_eq!(code, 0, "{stderr}");
    assert!(stdout.contains(" promoted in cluster "), "{stdout}");
    assert_eq!(members(&cluster), voters(&["m1", "m2", "m3", "m4"]));
    run(&cluster, "put joined yes").expect(0);
    let read = format!("get joined --raw --endpoints {}", newcomer.client_url);
    assert_eq!(run(&cluster, &read).expect(0).stdout_text(), "yes");

    let again = run(&cluster, "member promote m4").expect(0);
    assert!(
        again
            .stdout_text()
            .contains(" is a voter already in cluster "),
        "{again}"
    );
    let removed = run(&cluster, "member remove m4").expect(0);
    assert!(
        removed
            .stdout_text()
            .contains(&format!("{number:>16} removed from cluster")),
        "{removed}"
    );
    assert_eq!(members(&cluster), voters(&["m1", "m2", "m3"]));
    run(&cluster, "member remove m4").expect(4);
    run(&cluster, &format!("member remove {number}")).expect(4);
}

#[test]
fn member_promote_waits_for_a_learner_that_has_not_started() {
    let version = newest();
    let cluster = Cluster::start(&version, 1, &[]);
    run(&cluster, "member promote m2 --wait").expect(4);
    let peer_url = free_url();
    let add = format!("member add m2 --peer-urls {peer_url} --learner");
    let added = run(&cluster, &add).expect(0);
    let unknown = run(&cluster, "member promote m2").expect(4);
    assert!(unknown.stderr_text().contains("(not started"), "{unknown}");
    run(&cluster, "member promote m2 --wait=300ms").expect(4);
    let mut waiting = Running::start(tool(&cluster, words("member promote m2 --wait")));
    waiting.wait_for_stderr("waiting for the learner to start");
    let _newcomer = NewMember::start(&version, added.stdout_text(), &peer_url);
    let (code, stdout, stderr) = waiting.end();
    assert_eq!(code, 0, "{stderr}");
    assert!(stdout.contains(" promoted in cluster "), "{stdout}");
}

/// After an update, etcd before 3.5.31 and 3.6.12 lists a learner as a voter.
#[test]
fn member_update_refuses_a_learner_that_etcd_would_list_as_a_voter() {
    for version in versions() {
        println!("on etcd {version}");
        let is_patched_3_5 = version.at_least(&[3, 5, 31]) && !version.at_least(&[3, 6]);
        let has_fix = version.at_least(&[3, 6, 12]) || is_patched_3_5;
        let cluster = Cluster::start(&version, 1, &[]);
        let (first, second) = (free_url(), free_url());
        let add = format!("member add m2 --peer-urls {first} --learner");
        run(&cluster, &add).expect(0);
        let learner = id(&cluster, "");
        let update = format!("member update {learner} --peer-urls {second}");
        let updated = run(&cluster, &update);
        let is_learner = || members(&cluster).contains(&(String::new(), true));
        assert!(is_learner(), "{updated}");
        if has_fix {
            updated.expect(0);
            continue;
        }
        let finished = updated.expect(5);
        let reason = format!("etcd {version} would list the learner as a voter");
        assert!(finished.stderr_text().contains(&reason), "{finished}");
        run(&cluster, &format!("{update} --force")).expect(0);
        assert!(!is_learner());
        let promoted = run(&cluster, &format!("member promote {learner}")).expect(0);
        assert!(
            promoted
                .stderr_text()
                .contains("remove it and add it again"),
            "{promoted}"
        );
    }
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
        run(&cluster, "member remove m3 --dry-run")
            .stdout_text()
            .contains("voter, down: ")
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
        assert!(
            refused.stderr_text().contains("would lose its quorum: "),
            "{refused}"
        );
        let shown = run(&cluster, &format!("{line} --dry-run -o json"))
            .expect(5)
            .json();
        assert_eq!(shown["before"]["fault_tolerance"], 0);
        assert_eq!(shown["before"]["healthy_voters"], 2);
        assert_eq!(shown["after"]["has_quorum"], false);
        assert!(shown["refusal"].is_string());
    }
    assert_eq!(members(&cluster), voters(&["m1", "m2", "m3"]));
    // With --force the server decides, and this one allows the change.
    let forced = run(
        &cluster,
        &format!("member add m4 --peer-urls {url} --force"),
    )
    .expect(0);
    assert!(
        forced.stderr_text().contains("with --force, though "),
        "{forced}"
    );
}

#[test]
fn member_changes_that_would_lose_the_quorum_are_refused() {
    for version in versions() {
        println!("on etcd {version}");
        check_quorum_with_a_dead_voter(&version);
    }
}

#[test]
fn dead_member_can_be_removed() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let third = id(&cluster, "m3");
    signal(cluster.pids[2], Signal::KILL);
    wait_for("a leader", || run(&cluster, "get a").code == 0);
    // etcd itself refuses this change, also with --force.
    let forced = run(&cluster, "member remove m1 --force").expect(5);
    assert!(
        forced.stderr_text().contains("unhealthy cluster"),
        "{forced}"
    );
    let removed = run(&cluster, &format!("member remove {third}")).expect(0);
    assert!(
        removed
            .stderr_text()
            .contains("after:  2 members, 2 voters (2 healthy), 0 more may fail"),
        "{removed}"
    );
    assert_eq!(members(&cluster), voters(&["m1", "m2"]));
}

#[test]
fn single_member_is_protected() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let last = run(&cluster, "member remove m1").expect(5);
    assert!(
        last.stderr_text().contains("it is the last voter"),
        "{last}"
    );
    let url = free_url();
    let alone = run(&cluster, &format!("member add m2 --peer-urls {url}")).expect(5);
    assert!(
        alone.stderr_text().contains("hint: add it with --learner"),
        "{alone}"
    );
    let updated = run(&cluster, &format!("member update m1 --peer-urls {url}")).expect(0);
    assert!(
        updated.stderr_text().contains(&format!(" to {url}\n")),
        "{updated}"
    );
    assert!(
        updated.stdout_text().contains(" updated in cluster "),
        "{updated}"
    );
    let listed = run(&cluster, "member list").expect(0);
    assert!(listed.stdout_text().contains(&url), "{listed}");
}

#[test]
fn member_mistakes_are_usage_errors() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    for (line, code) in [
        ("member add m2", 2),
        ("member add m2 --peer-urls 10.0.0.4:2380", 2),
        ("member add m2 --peer-urls http://10.0.0.4:2380/", 2),
        ("member add m2 --peer-urls http://127.0.0.1:1 -w table", 2),
        (
            "member add m2 --peer-urls http://127.0.0.1:1 --dry-run -w json",
            2,
        ),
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
    assert!(
        unknown.stderr_text().contains("hint: the members are m1 ("),
        "{unknown}"
    );
}

#[test]
fn member_update_is_refused_while_another_member_has_wrong_peer_urls() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let update =
        |name: &str, url: &str| run(&cluster, &format!("member update {name} --peer-urls {url}"));
    let plan = update("m2 --dry-run -o json", &free_url()).expect(0).json();
    update("m2", &free_url()).expect(0);

    let url = free_url();
    let refused = update("m3", &url).expect(5);
    let reason = "the quorum would need m2 (";
    assert!(refused.stderr_text().contains(reason), "{refused}");
    let listed = run(&cluster, "member list").expect(0);
    assert!(!listed.stdout_text().contains(&url), "{listed}");
    let forced = update("m3 --force --dry-run -o json", &url)
        .expect(0)
        .json();
    let present = forced["peer_urls"][0].as_str().unwrap();
    update("m3 --dry-run", &format!("{present},{url}")).expect(0);

    update("m2", plan["peer_urls"][0].as_str().unwrap()).expect(0);
    update("m3", &url).expect(0);
}

#[test]
fn member_update_is_refused_while_another_member_listens_with_another_scheme() {
    for version in versions() {
        let cluster = Cluster::start(&version, 3, &[]);
        let to_https = |name: &str, flags: &str| {
            let members = run(&cluster, "member list -o json").expect(0).json();
            let mut members = members["members"].as_array().unwrap().iter();
            let member = members.find(|it| it["name"] == name).unwrap();
            let url = member["peer_urls"][0].as_str().unwrap();
            let url = url.replace("http:", "https:");
            run(
                &cluster,
                &format!("member update {name} --peer-urls {url}{flags}"),
            )
        };
        to_https("m2", "").expect(0);

        let plan = to_https("m3", " --dry-run").expect(5);
        let mut lines = plan.stdout_text().lines();
        let line = lines.find(|line| line.starts_with("  m2 ")).unwrap();
        assert!(line.ends_with("unreachable at its peer URLs"), "{plan}");
    }
}

#[test]
fn member_update_shows_its_effect_and_asks() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let url = free_url();
    let line = format!("member update m2 --peer-urls {url}");
    for (answer, code) in [("n", 5), ("y", 0)] {
        let mut terminal = Terminal::start(tool(&cluster, words(&line)));
        let shown = terminal.wait_for(&format!(" to {url}? [y/N] "));
        assert!(
            shown.contains("before: 3 members, 3 voters (3 healthy), 1 more may fail"),
            "{shown}"
        );
        assert!(shown.contains("Update member m2 ("), "{shown}");
        terminal.type_line(answer);
        assert_eq!(terminal.end().1, code);
        let listed = run(&cluster, "member list").expect(0);
        assert_eq!(listed.stdout_text().contains(&url), code == 0);
    }
}

/// No snapshots: members are sorted by their IDs, which differ between runs.
#[test]
fn member_add_and_remove_in_every_format() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    for (port, format) in ["plain", "table", "json", "jsonl", "yaml"]
        .into_iter()
        .enumerate()
    {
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
fn member_add_prints_variables_for_a_shell() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let url = free_url();
    let name = "m 2's $HOME";
    let line = ["member", "add", name, "--learner", "--peer-urls", &url];
    let added = tool(&cluster, line).run().expect(0);
    assert!(added.stderr_text().contains(" as a learner\n"), "{added}");
    let variables = file("m2.env", added.stdout_text());
    let script = ". \"$0\"; printf '%s|' \"$ETCD_NAME\" \"$ETCD_INITIAL_CLUSTER\" \"$ETCD_INITIAL_ADVERTISE_PEER_URLS\" \"$ETCD_INITIAL_CLUSTER_STATE\"";
    let variables = variables.to_str().unwrap();
    let read = Program::new("sh", ["-euc", script, variables]).run();
    let read = read.expect(0);
    let read: Vec<_> = read.stdout_text().split('|').collect();
    let [new, members, peers, "existing", ""] = read[..] else {
        panic!("{read:?}");
    };
    assert_eq!((new, peers), (name, url.as_str()));
    assert!(members.contains(&format!("{name}={url}")), "{members}");
}

#[test]
fn member_dry_run_in_every_format() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let mut transcript = Transcript::default();
    for format in ["plain", "table", "json", "jsonl", "yaml"] {
        let line = "member add m2 --peer-urls http://127.0.0.1:1 --dry-run";
        transcript.run(&cluster, &format!("{line} -o {format}"));
    }
    transcript.run(
        &cluster,
        "member update m1 --peer-urls http://127.0.0.1:1 --dry-run",
    );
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
        │ add member m2 at http://127.0.0.1:[port] ┆        ┆ refused │
        └─────────────────────────────────────┴────────┴─────────┘
        --- stderr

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
              "problem": null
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
        {"change":"add_voter","id":null,"name":"m2","peer_urls":["http://127.0.0.1:[port]"],"new_peer_urls":null,"members":[{"id":"[id]","name":"m1","role":"leader","healthy":true,"problem":null}],"before":{"members":1,"voters":1,"learners":0,"healthy_voters":1,"quorum":1,"has_quorum":true,"fault_tolerance":0},"after":{"members":2,"voters":2,"learners":0,"healthy_voters":1,"quorum":2,"has_quorum":false,"fault_tolerance":0},"refusal":"the cluster would lose its quorum: 1 of 2 voters would be healthy, and 2 are needed","notes":["it counts as down until it has started"]}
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
          problem: null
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

#[test]
fn name_of_another_member_warns_and_asks() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let line = format!("member add m1 --learner --peer-urls {}", free_url());
    let warning = "another member has the name m1";
    let mut terminal = Terminal::start(tool(&cluster, words(&line)));
    assert!(terminal.wait_for("[y/N] ").contains(warning));
    terminal.type_line("n");
    assert_eq!(terminal.end().1, 5);
    for flags in ["--dry-run", "-o json"] {
        let added = run(&cluster, &format!("{line} {flags}")).expect(0);
        assert!(added.stderr_text().contains(warning), "{added}");
    }
    assert_eq!(members(&cluster).len(), 2);
}

#[test]
fn peer_urls_of_other_members_are_refused() {
    let cluster = Cluster::start(&newest(), 2, &[]);
    let line = format!(
        "member update m2 --force --dry-run -o json --peer-urls {}",
        free_url()
    );
    let plan = run(&cluster, &line).expect(0).json();
    let url = plan["peer_urls"][0].as_str().unwrap();
    for change in ["add m3 --learner", "update m1 --force"] {
        let line = format!("member {change} --peer-urls {url} --dry-run");
        let refused = run(&cluster, &line).expect(2);
        assert!(refused.stderr_text().contains("the same URL"), "{refused}");
    }
}
