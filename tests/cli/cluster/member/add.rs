//! `member add`

use super::changes::members;
use crate::support::{
    Cluster, Members, NewMember, Program, Terminal, USUAL_ELECTIONS, file, free_url, metric,
    newest, run, tool, tool_as, wait_for, words,
};

#[test]
fn member_add_prints_variables_for_a_shell() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let url = free_url();
    let name = "m 2's $HOME";
    let line = ["member", "add", name, "--learner", "--peer-urls", &url];
    let added = tool(&cluster, line).run().expect(0);
    assert!(added.stderr_text().contains(" as a learner\n"), "{added}");
    assert!(!added.stderr_text().contains("promote"), "{added}");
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
fn new_member_starts_although_two_others_share_a_name() {
    let version = newest();
    let mut cluster = Members::start(&version, 2, &[]);
    cluster.stop(1);
    cluster.start_one(1, &version, &["--name=m1"]);
    let names = || {
        let listed = cluster.tool(words("member list -o jsonl")).run();
        listed.stdout_text().to_owned()
    };
    wait_for("the repeated name", || names().matches(r#""name":"m1""#).count() == 2);

    let url = free_url();
    let line = format!("member add m3 --learner --peer-urls {url}");
    let added = cluster.tool(words(&line)).run().expect(0);
    assert!(!added.stdout_text().contains("m1="), "{added}");
    let _new = NewMember::start(&version, added.stdout_text(), &url);
    wait_for("the new member's start", || names().contains(r#""name":"m3""#));

    cluster.tool(words("member remove m3")).run().expect(0);
    let line = format!(
        "member add m4 --learner --peer-urls {} --endpoints {}",
        free_url(),
        cluster.client_urls[0]
    );
    let as_etcdctl = tool_as("etcdctl", words(&line)).run().expect(0);
    assert_eq!(as_etcdctl.stdout_text().matches("m1=").count(), 2, "{as_etcdctl}");
}

#[test]
fn new_learner_gets_its_next_step_on_a_terminal() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let line = format!("member add m2 --learner --yes --peer-urls {}", free_url());
    let (shown, code) = Terminal::start(tool(&cluster, words(&line))).end();
    assert!(code == 0 && shown.contains("`etcdtool member promote m2 --wait`"), "{shown}");
}

#[test]
fn name_or_client_url_of_another_member_is_refused() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let with_name = format!("member add m1 --learner --peer-urls {}", free_url());
    let with_url = format!("member add m2 --learner --peer-urls {}", cluster.endpoints[0]);
    for (line, danger) in
        [(&with_name, "already named m1"), (&with_url, "is a client URL of member m1")]
    {
        for (flags, code) in [("", 5), ("--yes", 5), ("--dry-run", 5), ("--dry-run --force", 0)] {
            let done = run(&cluster, &format!("{line} {flags}")).expect(code);
            assert!(done.stderr_text().contains(danger), "{done}");
        }
        assert_eq!(Terminal::start(tool(&cluster, words(line))).end().1, 5);
    }
    assert_eq!(members(&cluster).len(), 1);

    run(&cluster, &format!("{with_name} --force")).expect(0);
    assert_eq!(members(&cluster).len(), 2);
}

#[test]
fn peer_urls_of_other_members_are_refused() {
    let cluster = Cluster::start(&newest(), 2, &[]);
    let line = format!("member update m2 --force --dry-run -o json --peer-urls {}", free_url());
    let plan = run(&cluster, &line).expect(0).json();
    let url = plan["peer_urls"][0].as_str().unwrap();
    for change in ["add m3 --learner", "update m1 --force"] {
        let line = format!("member {change} --peer-urls {url} --dry-run");
        let refused = run(&cluster, &line).expect(2);
        assert!(refused.stderr_text().contains("the same URL"), "{refused}");
    }
}

#[test]
fn repeated_add_names_if_absent() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let line = format!("member add m2 --learner --peer-urls {}", free_url());
    run(&cluster, &line).expect(0);
    let refused = run(&cluster, &line).expect(1);
    assert!(refused.stderr_text().contains("hint: --if-absent "), "{refused}");
}

#[test]
fn if_absent_prints_the_same_variables_again() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let line = format!("member add m2 --if-absent --learner --peer-urls {}", free_url());
    let first = run(&cluster, &line).expect(0);
    for flags in ["", "--dry-run"] {
        let again = run(&cluster, &format!("{line} {flags}")).expect(0);
        assert_eq!(again.stdout_text(), first.stdout_text());
    }
    let twin = run(&cluster, &line.replace("add m2", "add m1")).expect(0);
    assert!(twin.stderr_text().contains("already named m1"), "{twin}");
    let document = run(&cluster, &format!("{line} -o json")).json();
    crate::conventions::schema::check("member-add", &document);
    assert_eq!(document["added"], false);
    assert_eq!(members(&cluster).len(), 2);
    let listed = document["members"].as_array().unwrap();
    let started = listed.iter().find(|it| it["name"] == "m1").unwrap();
    let url = started["peer_urls"][0].as_str().unwrap();
    run(&cluster, &format!("member add m1 --if-absent --peer-urls {url}")).expect(0);
    run(&cluster, &format!("member add m3 --if-absent --peer-urls {url}")).expect(2);
}

#[test]
fn if_absent_adds_no_second_member_of_a_name() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let url = free_url();
    let line = format!("member add m1 --if-absent --learner --peer-urls {url}");
    let refused = run(&cluster, &line).expect(5);
    let update = format!("member update m1 --peer-urls {url} --dry-run");
    assert!(refused.stderr_text().contains(&update), "{refused}");
    assert_eq!((refused.stdout_text(), members(&cluster).len()), ("", 1));
}

#[test]
#[ignore = "slow: waits for a timeout"]
fn if_absent_works_when_the_new_voter_has_cost_the_quorum() {
    let cluster = Cluster::start(&newest(), 1, &[USUAL_ELECTIONS]);
    let line = format!("member add m2 --if-absent --force --peer-urls {}", free_url());
    let (first, again) = (run(&cluster, &line).expect(0), run(&cluster, &line).expect(0));
    assert_eq!(again.stdout_text(), first.stdout_text());
}

#[test]
fn preview_of_a_second_learner_warns() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let add = |name: &str| format!("member add {name} --learner --peer-urls {}", free_url());
    let first = run(&cluster, &format!("{} --dry-run", add("m2"))).expect(0);
    assert_eq!(first.stderr_text(), "");

    run(&cluster, &add("m2")).expect(0);
    let second = run(&cluster, &format!("{} --dry-run", add("m3"))).expect(0);
    assert!(second.stderr_text().contains("etcd allows only one by default"), "{second}");
    run(&cluster, &add("m3")).expect(5);
}

#[test]
#[ignore = "slow: stops a member"]
fn learner_is_not_recommended_while_etcd_would_refuse_it() {
    let mut members = Members::start(&newest(), 3, &[]);
    let add = |members: &Members, flags: &str| {
        let line = format!("member add m4 --peer-urls {} {flags}", free_url());
        members.tool(words(&line)).run()
    };
    let healthy = add(&members, "--learner --dry-run").expect(0);
    assert!(!healthy.stderr_text().contains("warning"), "{healthy}");

    members.tool(words("move-leader m1")).run().expect(0);
    let list = members.tool(words("member list -o json")).run().expect(0).json();
    let [leader, stopped] = ["m1", "m3"].map(|name| {
        let member = list["members"].as_array().unwrap().iter().find(|it| it["name"] == name);
        member.unwrap()["id"].as_str().unwrap().trim_start_matches('0')
    });
    members.stop(2);
    let preview = add(&members, "--learner --dry-run").expect(0);
    assert!(preview.stderr_text().contains("new members while m3 is down"), "{preview}");
    let voter = add(&members, "").expect(5);
    assert!(voter.stderr_text().contains("hint: start the members that are down"), "{voter}");
    assert!(!voter.stderr_text().contains("--learner"), "{voter}");

    let link = format!("etcd_network_active_peers{{Local=\"{leader}\",Remote=\"{stopped}\"}}");
    wait_for("the leader to lose its peer", || metric(&members.client_urls[0], &link) == 0.0);
    let refused = add(&members, &format!("--learner --endpoints {}", members.client_urls[0]));
    assert!(refused.stderr_text().contains("unhealthy cluster"), "{refused}");
    assert!(!refused.stderr_text().contains("warning"), "{refused}");
}
