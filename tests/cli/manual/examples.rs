//! The examples of the README and of the pages about daily work.

use super::{page, run_examples, run_steps, scripts, section, shell, steps};
use crate::support::{Cluster, folder, installed, newest, newest_since, offline, put, words};

/// Each page on a new cluster, so that the revisions are those on the page.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn examples_print_the_documented_output() {
    let undo = page("undo");
    // recovery/stories.rs has the others.
    let (undo, _) = undo.split_once("\n## From a backup\n").unwrap();
    for text in [
        &page("keys"),
        &page("watching"),
        &page("leases"),
        &page("scripting"),
        &page("import-export"),
        &page("backup"),
        &page("deploy"),
        undo,
    ] {
        run_examples(&Cluster::start(&newest(), 1, &[]), text);
    }
}

#[test]
fn uninstalling_leaves_no_file_in_the_home_directory() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let home = tempfile::tempdir().unwrap();
    let in_home = |script: &str| shell(home.path(), script).env("HOME", home.path()).at(&cluster);
    in_home("etcdtool config set prod user=root").run().expect(0);

    run_steps(&steps(&page("install")), in_home);

    let left = in_home("find . -type f").run().expect(0);
    assert!(left.stdout_text().is_empty(), "{left}");
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn examples_of_users_and_roles_print_the_documented_output() {
    // etcd 3.4 has no `auth status`.
    let cluster = Cluster::start(&newest_since(&[3, 5]), 1, &[]);
    let page = page("security");
    let (text, _) = page.split_once("\n## Users and roles as a file\n").unwrap();
    run_examples(&cluster, text);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn commands_for_users_of_etcdctl_work_with_its_variables() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let page = page("from-etcdctl");
    run_examples(&cluster, &page);
    let script = format!("set -ex; {} ./etcdctl get owner", scripts(&page).concat());
    // The etcd of a distribution usually has a known fault.
    let script = script.replace("etcdtool health", "etcdtool health --exclude versions");
    let folder = tempfile::tempdir().unwrap();
    let shell = shell(folder.path(), &script).env("ETCDCTL_ENDPOINTS", cluster.endpoint_list());
    let ran = shell.run().expect(0);
    assert!(ran.stdout_text().ends_with("owner\nalice\n"), "{ran}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn first_command_for_each_symptom_answers_and_changes_nothing() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let revision = put(&cluster, "app/a", "1");
    let folder = tempfile::tempdir().unwrap();
    let message = "listen tcp 127.0.0.1:2380: bind: address already in use";
    let line = serde_json::json!({"level": "fatal", "msg": "discovery failed", "error": message});
    std::fs::write(folder.path().join("etcd.log"), format!("{line}\n")).unwrap();
    let page = page("troubleshooting");
    let (table, _) = page.split_once("\n## ").unwrap();
    let commands = Vec::from_iter(table.lines().filter_map(|row| row.split('`').nth(1)));
    assert!(commands.len() >= 10, "{commands:?}");
    crate::support::in_parallel(&commands, |command| {
        let ran = shell(folder.path(), command).at(&cluster).run();
        // A verdict, or that there are no objects of Kubernetes.
        let is_answer = matches!(ran.code, 0 | 6) && !ran.stdout_text().is_empty();
        assert!(is_answer || command.contains("kube") && ran.code == 4, "{ran}");
    });
    assert_eq!(put(&cluster, "app/a", "2"), revision + 1);
}

#[test]
#[ignore = "needs: ca-certificates"]
fn first_command_for_a_refused_certificate_prints_an_error_of_the_page() {
    let cluster = Cluster::start(&newest(), 1, &["--tls"]);
    let section = section("troubleshooting", "A certificate is refused");
    let script = &super::scripts(&section)[0];
    let line = script.split("   #").next().unwrap().strip_prefix("etcdtool ");
    let ping = offline(words(line.unwrap())).env("ETCDTOOL_ENDPOINTS", cluster.endpoint_list());
    let ping = ping.run();
    let quote = "signed by an unknown authority";
    assert!(section.contains(&format!("| `{quote}` |")));
    assert!(ping.stdout_text().contains(quote), "{ping}");
}

#[test]
fn recipe_for_prometheus_publishes_a_bad_verdict_under_set_e() {
    let recipes = scripts(&page("monitoring"));
    let recipe = recipes.iter().find(|script| script.contains("-o metrics")).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let program = shell(folder.path(), &format!("set -e\n{recipe}"));
    program.env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1").run().expect(0);
    let metrics = std::fs::read_to_string(folder.path().join("etcd.prom")).unwrap();
    assert!(metrics.contains("etcdtool_health{verdict=\"healthy\"} 0"), "{metrics}");
}

/// On a cluster of the version that the text is about.
#[test]
#[ignore = "full: older etcd"]
fn commands_for_monitoring_and_upgrades_succeed() {
    let folder = folder("runbooks");
    for name in ["etcd.service", "etcd.yaml"] {
        std::fs::write(folder.join(name), "--name=m1\n").unwrap();
    }
    for (text, minor) in [
        (page("monitoring").replace("--members 3", "--members 1"), 7),
        (section("maintenance", "Status and alarms"), 7),
        (section("maintenance", "Compact and defragment"), 7),
        (section("maintenance", "Upgrade"), 6),
    ] {
        let cluster = Cluster::start(&installed(&[3, minor]), 1, &[]);
        let script = format!("exec 2>&1; set -ex; {}", scripts(&text).concat());
        assert!(script.lines().count() > 1);
        shell(&folder, &script).at(&cluster).run().expect(0);
    }
}
