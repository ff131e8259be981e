//! `health --backups` and `upgrade check --backups`.

use serde_json::{Value, json};

use super::expect;
use crate::support::{Cluster, folder, installed, offline, run, tool};

#[test]
#[ignore = "full: older etcd"]
fn missing_and_old_backups_are_a_warning() {
    let cluster = Cluster::start(&installed(&[3, 6, 11]), 1, &[]);
    let folder = folder("health-backups");
    let backups = folder.join("backups");
    std::fs::create_dir(&backups).unwrap();
    let (backups, saved) = (backups.to_str().unwrap(), folder.join("bundle.json"));
    let saved = saved.to_str().unwrap();
    let words = ["health", "--sample", "0", "-o", "json", "--backups", backups];
    let health = || tool(&cluster, words.iter().chain(&["--save", saved])).run();
    let missing = health().expect(6);
    expect(&missing, "backups", "warn", "there is no good backup of this cluster");
    run(&cluster, &format!("upgrade check --backups {backups}")).expect(5);
    run(&cluster, &format!("backup create {backups}")).expect(0);
    expect(&health().expect(0), "backups", "ok", "the newest backup is less than 26 hours old");
    run(&cluster, &format!("upgrade check --backups {backups}")).expect(0);

    let bundle = std::fs::read(saved).unwrap();
    let mut bundle: Value = serde_json::from_slice(&bundle).unwrap();
    let newest = &mut bundle["observation"]["backups"]["newest"];
    *newest = json!(newest.as_i64().unwrap() - 27 * 3600);
    std::fs::write(saved, bundle.to_string()).unwrap();
    let old = offline(["health", "-o", "json", "--from", saved]).run().expect(6);
    expect(&old, "backups", "warn", "no new backup");
    run(&cluster, "health --backups /no/such/folder").expect(2);
}
