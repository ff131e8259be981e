//! `health --members`.

use crate::support::{Cluster, Running, free_url, newest, offline_line, run, tool, words};

const HEALTH: &str = "health --fail-on critical --exclude members,versions";

#[test]
fn another_number_of_voters_fails_live_and_in_a_saved_report() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    run(&cluster, &format!("member add new --learner --peer-urls {}", free_url())).expect(0);
    let folder = tempfile::tempdir().unwrap();
    let saved = folder.path().join("saved.json");
    let saved = saved.display();

    run(&cluster, &format!("{HEALTH} --sample 0 --members 1 --save {saved}")).expect(0);

    let finding = "the cluster has 1 voter, but --members expects 2";
    let live = run(&cluster, &format!("{HEALTH} --sample 0 --members 2 --force-tty")).expect(6);
    assert!(live.stdout_text().starts_with(&format!("unhealthy\ncritical: {finding}")), "{live}");
    assert!(live.stdout_text().contains("`etcdtool member list`"), "{live}");

    offline_line(&format!("{HEALTH} --from {saved} --members 1")).run().expect(0);
    offline_line(&format!("{HEALTH} --from {saved} --members 2")).run().expect(6);
}

#[test]
fn wait_goes_on_while_a_voter_is_missing() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let line = format!("{HEALTH} --sample 0 --members 3 --wait");
    Running::start(tool(&cluster, words(&line)))
        .wait_for_stderr("healthy cluster: the cluster has 1 voter");
}

#[test]
fn number_of_voters_is_unknown_behind_the_grpc_proxy() {
    let mut cluster = Cluster::start(&newest(), 1, &[]);
    let proxy = cluster.start_proxy(&newest(), &[]);

    let line = format!("{HEALTH} --sample 0 --members 1 --endpoints {proxy}");
    let checked = offline_line(&line).run().expect(6);
    assert!(checked.stdout_text().contains("--members cannot be checked"), "{checked}");
}
