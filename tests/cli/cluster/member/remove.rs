//! `member remove`

use rustix::process::Signal;

use super::changes::{id, members, voters};
use crate::recovery::assert_ends;
use crate::support::{Cluster, free_url, installed, newest, run, signal, wait_for};

#[test]
fn dead_member_can_be_removed() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let third = id(&cluster, "m3");
    signal(cluster.pids[2], Signal::KILL);
    wait_for("a leader", || run(&cluster, "get a").code == 0);
    // etcd itself refuses this change, also with --force.
    let forced = run(&cluster, "member remove m1 --force").expect(5);
    assert!(forced.stderr_text().contains("unhealthy cluster"), "{forced}");
    let removed = run(&cluster, &format!("member remove {third}")).expect(0);
    assert!(
        removed.stderr_text().contains("after:  2 members, 2 voters (2 healthy), 0 more may fail"),
        "{removed}"
    );
    assert_eq!(members(&cluster), voters(&["m1", "m2"]));
}

#[test]
fn single_member_is_protected() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let last = run(&cluster, "member remove m1").expect(5);
    assert!(last.stderr_text().contains("it is the last voter"), "{last}");
    let url = free_url();
    let alone = run(&cluster, &format!("member add m2 --peer-urls {url}")).expect(5);
    assert!(alone.stderr_text().contains("hint: add it with --learner"), "{alone}");
    let updated = run(&cluster, &format!("member update m1 --peer-urls {url}")).expect(0);
    assert!(updated.stderr_text().contains(&format!(" to {url}\n")), "{updated}");
    assert!(updated.stdout_text().contains(" updated in cluster "), "{updated}");
    let listed = run(&cluster, "member list").expect(0);
    assert!(listed.stdout_text().contains(&url), "{listed}");
}

/// After an update, etcd 3.4 lists a learner as a voter, and the cluster then seems to lack one.
#[test]
fn refusal_names_force_while_a_member_leads() {
    let cluster = Cluster::start(&installed(&[3, 4]), 1, &[]);
    let [first, second] = [free_url(), free_url()];
    run(&cluster, &format!("member add m2 --learner --peer-urls {first}")).expect(0);
    run(&cluster, &format!("member update {first} --peer-urls {second} --force")).expect(0);

    let refused = run(&cluster, &format!("member remove {second}"));
    assert_ends(refused, 5, &["only 1 of 2 voters", "is still the leader", "--force"]);
    run(&cluster, &format!("member remove {second} --force")).expect(0);
}
