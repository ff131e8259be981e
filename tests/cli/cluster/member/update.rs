//! `member update`

use super::changes::{id, members};
use crate::support::{
    Cluster, Members, Terminal, free_url, newest, run, tool, versions, wait_for,
    wait_until_applied, words,
};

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
        assert!(promoted.stderr_text().contains("remove it and add it again"), "{promoted}");
    }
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
    let forced = update("m3 --force --dry-run -o json", &url).expect(0).json();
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
            run(&cluster, &format!("member update {name} --peer-urls {url}{flags}"))
        };
        to_https("m2", "").expect(0);
        wait_until_applied(&cluster);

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

#[test]
fn member_update_to_the_same_urls_succeeds_while_another_member_is_down() {
    let mut members = Members::start(&newest(), 3, &[]);
    members.stop(2);
    let update = |url: &str| members.tool(["member", "update", "m2", "--peer-urls", url]).run();
    wait_for("a leader", || members.tool(words("put k v")).run().code == 0);

    update(&free_url()).expect(5);
    let repeated = update(&members.peer_urls[1]).expect(0);
    assert!(!repeated.stderr_text().contains("counts as down"), "{repeated}");
}
