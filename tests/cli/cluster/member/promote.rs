//! `member promote`

use crate::support::{
    Cluster, NewMember, Running, USUAL_ELECTIONS, free_url, installed, newest, run, tool, wait_for,
    wait_until_applied, words,
};

#[test]
fn member_promote_waits_for_a_learner_that_has_not_started() {
    let version = newest();
    let cluster = Cluster::start(&version, 1, &[USUAL_ELECTIONS]);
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
    assert!(code == 0 && !stderr.contains("warning"), "{stderr}");
    assert!(stdout.contains(" promoted in cluster "), "{stdout}");
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn promotion_with_a_user_succeeds_through_a_follower_of_an_old_version() {
    let version = installed(&[3, 4]);
    let cluster = Cluster::start(&version, 3, &[USUAL_ELECTIONS]);
    let peer_url = free_url();
    let add = format!("member add m4 --peer-urls {peer_url} --learner");
    let added = run(&cluster, &add).expect(0);
    wait_until_applied(&cluster);
    let _newcomer = NewMember::start(&version, added.stdout_text(), &peer_url);
    for line in
        ["move-leader m2", "user add root:secret", "user grant-role root root", "auth enable"]
    {
        run(&cluster, line).expect(0);
    }
    let endpoints = cluster.endpoint_list();
    let follower = endpoints.split(',').next().unwrap();
    let line = format!("member promote m4 --wait=1m --user root:secret --endpoints {follower}");
    run(&cluster, &line).expect(0);
}

#[test]
#[ignore = "slow: waits for the peers to connect"]
fn learner_that_its_peers_cannot_reach_is_promoted_only_with_force() {
    let cluster = Cluster::start(&newest(), 1, &[USUAL_ELECTIONS]);
    let url = free_url();
    let added = run(&cluster, &format!("member add m2 --learner --peer-urls {url}")).expect(0);
    let learner = NewMember::start(&newest(), added.stdout_text(), &free_url());
    let status = format!("endpoint status --endpoints {} -o json", learner.client_url);
    wait_for("the learner", || run(&cluster, "member list").stdout_text().contains("m2"));
    wait_for("its status", || run(&cluster, &status).code == 0);

    for (flags, code) in [("--dry-run", 5), ("--yes", 5), ("--wait=4s", 5), ("--wait --force", 0)] {
        let done = run(&cluster, &format!("member promote m2 --quiet {flags}")).expect(code);
        let danger = format!("cannot connect to m2 at its peer URL {url}");
        assert!(done.stderr_text().contains(&danger), "{done}");
    }
}
