//! The scenarios with a real API server, which are shell scripts.

use crate::support::{Program, free_ports, in_target, repository, skip};

fn run(script: &str) {
    if !in_target("tools/kubernetes/bin/kube-apiserver").exists() {
        skip("needs Kubernetes, which `make servers` installs with micromamba");
    }
    let scenario = Program::new("bash", [repository().join("scripts").join(script)]);
    scenario.env("FIRST_PORT", free_ports(4).to_string()).run().expect(0);
}

#[test]
#[ignore = "slow: Kubernetes"]
fn deleted_objects_come_back() {
    run("kubernetes/test-objects");
}

#[test]
#[ignore = "slow: Kubernetes"]
fn deletions_are_cancelled_and_disks_survive() {
    run("kubernetes/test-undelete");
}

#[test]
#[ignore = "full: Kubernetes"]
fn broken_cluster_is_repaired() {
    run("kubernetes/test-check");
}

#[test]
#[ignore = "full: Kubernetes"]
fn restored_objects_can_be_upgraded() {
    run("kubernetes/test-upgrades");
}
