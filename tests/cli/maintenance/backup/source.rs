//! Snapshots and backups of a member whose data may be old or wrong.

use std::time::Duration;

use etcd_client::{AlarmAction, AlarmOptions, AlarmType, Client};

use super::{create, listed, run};
use crate::conventions::schema::check;
use crate::maintenance::snapshot::Folder;
use crate::support::{
    Cluster, Members, SlowProxy, block_on, newest, offline_line, put, tool, words,
};

fn raise_corrupt_alarm(cluster: &Cluster) {
    let mut options = AlarmOptions::new();
    options.with_member(7);
    block_on(async {
        let mut client = Client::connect(&cluster.endpoints, None).await.unwrap();
        client.alarm(AlarmAction::Activate, AlarmType::Corrupt, Some(options)).await.unwrap();
    });
}

#[test]
fn unconfirmed_backup_fails_the_checks_and_is_restored_only_by_its_name() {
    let (cluster, folder) = (Cluster::start(&newest(), 1, &[]), Folder::new());
    let saved = |flags: &str, code| {
        let created = create(&cluster, &folder, &format!("-o json {flags}")).run().expect(code);
        check("backup-create", &created.json());
        assert_eq!(created.json()["backup"]["unconfirmed"] == true, code == 6, "{created}");
        created.json()["name"].as_str().unwrap().to_owned()
    };
    let restored = |flags: &str| {
        let plan = run("restore", &folder, &format!("--members a=http://a:1 -o json {flags}"));
        plan.expect(0).json()["file"].as_str().unwrap().to_owned()
    };
    let good = saved("", 0);
    put(&cluster, "k", "v");

    // The only voter cannot confirm its own data.
    raise_corrupt_alarm(&cluster);
    saved("--keep-last 1", 6);
    let unconfirmed = saved("--keep-last 1", 6);
    let names = Vec::from_iter(listed(&folder).into_iter().map(|it| it["name"].clone()));
    assert_eq!(names, [good.as_str(), &unconfirmed]);
    for command in ["status", "check"] {
        let failed = run(command, &folder, "").expect(6);
        assert!(failed.stdout_text().contains("not confirmed by a majority"), "{failed}");
    }
    assert!(restored("").contains(&good) && restored("--force").contains(&good));
    assert!(restored(&format!("--at {unconfirmed}")).contains(&unconfirmed));

    tool(&cluster, words("alarm disarm")).run().expect(0);
    let get = tool(&cluster, words(&format!("get k --raw --backups . --at {unconfirmed}")));
    assert_eq!(get.in_folder(&folder.path("")).run().expect(0).stdout_text(), "v");
    let later = saved("", 0);
    run("status", &folder, "").expect(0);
    run("check", &folder, "--all").expect(0);
    assert!(restored("").contains(&later));
    run("prune", &folder, "--keep-last 1").expect(0);
    assert_eq!(listed(&folder).len(), 1);
}

#[test]
#[ignore = "slow: waits for several reads to time out"]
fn endpoint_that_fails_a_read_is_replaced_or_reported() {
    for (size, code, text) in [(3, 0, "from the member list"), (1, 6, "missing confirmed writes")] {
        let (members, folder) = (Members::start(&newest(), size, &[]), Folder::new());
        let hour = Duration::from_hours(1);
        let proxy = SlowProxy::delaying(&members.client_urls[0], &["/Range"], hour);
        for command in ["snapshot save a.db", "snapshot save -", "backup create ."] {
            let line = format!("{command} --command-timeout 4s --endpoints {}", proxy.endpoint());
            let saved = offline_line(&line).in_folder(&folder.path("")).run().expect(code);
            assert!(saved.stderr_text().contains(text), "{}", saved.stderr_text());
        }
        assert_eq!(folder.names().len(), 3);
        run("check", &folder, "").expect(0);
    }
}
