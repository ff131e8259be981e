//! Alarms whose cause is gone: the quota was raised, the member was removed, or the data comes from
//! another cluster's backup.

use etcd_client::{AlarmAction, AlarmOptions, AlarmType, Client};

use super::expect;
use crate::conventions::schema::check;
use crate::support::{
    Action, Cluster, Members, Proxy, block_on, in_parallel, newest, run, tool, versions, wait_for,
    words,
};

/// The ID of no member.
const GONE: u64 = 0x77;

fn raise(cluster: &Cluster, alarm: AlarmType) {
    raise_for(GONE, cluster, alarm);
}

fn raise_for(member: u64, cluster: &Cluster, alarm: AlarmType) {
    let mut options = AlarmOptions::new();
    options.with_member(member);
    block_on(async {
        let mut client = Client::connect([&cluster.endpoints[0]], None).await.unwrap();
        let raised = client.alarm(AlarmAction::Activate, alarm, Some(options));
        raised.await.unwrap();
    });
}

#[test]
fn alarm_of_a_member_that_is_gone_counts() {
    in_parallel(&versions(), |version| {
        let cluster = Cluster::start(version, 1, &[]);
        let run = |line: &str| run(&cluster, line);
        raise(&cluster, AlarmType::Nospace);
        run("put refused x").expect(1);
        let health = run("health --sample 0 -o json").expect(6);
        assert_eq!(health.json()["verdict"], "unhealthy");
        expect(&health, "alarms", "critical", "NOSPACE alarm is left over from 77, ");
        let space = run("space -o json").expect(0).json();
        check("space", &space);
        let stray = serde_json::json!([{"member_id": "77", "alarm": "NOSPACE"}]);
        assert_eq!(space["stray_alarms"], stray);
        for (line, code, text) in [
            ("space", 0, "77 (not a member)"),
            ("space -o table", 0, "77 (not a member)"),
            ("endpoint status -o table", 0, "alarm NOSPACE of 77"),
            ("endpoint health -o jsonl", 6, "alarm raised: NOSPACE"),
            ("top -c 1 -i 100ms", 0, "alarms=NOSPACE"),
            ("upgrade check", 5, "NOSPACE alarm is left over from 77, "),
            // As with every NOSPACE, it serves reads and deletions.
            ("health --ready", 0, "ready"),
        ] {
            let shown = run(line).expect(code);
            assert!(shown.stdout_text().contains(text), "{line}: {shown}");
        }
        let findings = health.json()["findings"].as_array().unwrap().clone();
        let command = findings[0]["command"].as_str().unwrap();
        let (_, command) = command.split_once("alarm disarm").unwrap();
        run(&format!("alarm disarm{command}")).expect(0);
        run("put accepted x").expect(0);

        raise(&cluster, AlarmType::Corrupt);
        let not_ready = run("health --ready").expect(6);
        assert_eq!(not_ready.stdout_text(), "not ready: the CORRUPT alarm is raised\n");
        run("health --sample 0").expect(6);
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn alarm_is_only_disarmed_once_the_quota_was_raised() {
    let mut members = Members::start(&newest(), 1, &["--quota-backend-bytes=1000000"]);
    wait_for("the alarm", || {
        let put = members.tool(words("put big")).stdin([b'v'; 200_000]);
        put.run().code != 0
    });
    let health = members.tool(words("health --sample 0")).run().expect(6);
    assert!(health.stdout_text().contains("space reclaim"), "{health}");
    assert!(!health.stdout_text().contains("alarm disarm"), "{health}");

    for quota in ["100000000", "-1"] {
        members.stop(0);
        members.start_one(0, &newest(), &[&format!("--quota-backend-bytes={quota}")]);
        wait_for("the member", || members.tool(words("get k")).run().code == 0);
        let put = members.tool(words("put k v")).run().expect(1);
        assert!(put.stderr_text().contains("alarm disarm"), "{put}");
        for line in ["health --sample 0", "diagnose"] {
            let verdict = members.tool(words(line)).run().expect(6);
            assert!(verdict.stdout_text().contains("alarm disarm"), "{verdict}");
            assert!(!verdict.stdout_text().contains("reclaim"), "{verdict}");
        }
    }
}

#[test]
fn only_the_alarm_names_a_command_while_it_is_raised() {
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=2000000"]);
    tool(&cluster, ["put", "big"]).stdin(vec![b'v'; 1_000_000]).run().expect(0);
    wait_for("the commit", || {
        let status = run(&cluster, "endpoint status -o json").expect(0).json();
        status["endpoints"][0]["status"]["db_size"].as_u64().unwrap() > 1_000_000
    });
    let command_of = |check: &str| {
        let health = run(&cluster, "health --sample 0 --threshold space=10% -o json").expect(6);
        let findings = health.json()["findings"].as_array().unwrap().clone();
        let finding = findings.iter().find(|it| it["check"] == check).unwrap();
        assert_ne!(finding["level"], "ok", "{health}");
        finding["command"].clone()
    };
    assert!(command_of("space").is_string());

    let status = run(&cluster, "get k -w json").expect(0).json();
    raise_for(status["header"]["member_id"].as_u64().unwrap(), &cluster, AlarmType::Nospace);
    assert_eq!(command_of("alarms"), "etcdtool space reclaim");
    assert!(command_of("space").is_null());
}

#[test]
fn advice_on_corruption_begins_with_a_comparison() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    raise_for(0, &cluster, AlarmType::Corrupt);
    raise(&cluster, AlarmType::Corrupt);
    for line in ["health --sample 0", "diagnose"] {
        let found = run(&cluster, line).expect(6);
        let text = found.stdout_text();
        assert!(text.contains("the whole cluster") && text.contains("hashkv --compare"), "{found}");
        assert!(!text.contains("alarm disarm"), "{found}");
    }
}

#[test]
fn backup_records_the_alarm_even_if_the_members_agree() {
    let cluster = Cluster::start(&newest(), 2, &[]);
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path().display();
    run(&cluster, &format!("backup create {folder}")).expect(0);

    let named = &cluster.endpoints[1];
    let status = run(&cluster, &format!("get k -w json --endpoints {named}")).expect(0).json();
    raise_for(status["header"]["member_id"].as_u64().unwrap(), &cluster, AlarmType::Corrupt);
    run(&cluster, &format!("alarm list --endpoints {named}")).expect(0);

    let saved = run(&cluster, &format!("backup create {folder} --quiet")).expect(0);
    assert!(saved.stderr_text().contains("(m1, m2) has the same data"), "{saved}");

    let pruned = run(&cluster, &format!("backup prune {folder} --keep-last 1 --dry-run")).expect(0);
    assert!(pruned.stdout_text().contains("have the alarm CORRUPT"), "{pruned}");
}

#[test]
fn each_reader_of_a_backup_warns_once_of_its_corrupt_alarm() {
    // Two members confirm each other's data, once both have applied the write.
    let cluster = Cluster::start(&newest(), 2, &[]);
    run(&cluster, "put k v").expect(0);
    for endpoint in &cluster.endpoints {
        run(&cluster, &format!("get k --endpoints {endpoint}")).expect(0);
    }

    for (alarm, warnings) in [(AlarmType::Nospace, 0), (AlarmType::Corrupt, 1)] {
        let folder = tempfile::tempdir().unwrap();
        let run = |line| tool(&cluster, words(line)).in_folder(folder.path()).run().expect(0);
        std::fs::create_dir(folder.path().join("backups")).unwrap();
        raise(&cluster, alarm);
        run("snapshot save a.db");
        run("backup create backups");
        run("alarm disarm");

        for line in [
            "snapshot restore a.db --data-dir from-file --quiet",
            "snapshot check a.db",
            "backup restore backups --data-dir from-directory",
            "backup check backups",
            "backup list backups",
            "backup status backups",
            "diff a.db a.db",
            "revert k --from a.db",
            "revert k --from backups",
            "get k --from a.db",
            "export --from a.db",
            "snapshot salvage a.db salvaged.jsonl",
        ] {
            let read = run(line);
            assert_eq!(read.stderr_text().matches("CORRUPT alarm").count(), warnings, "{read}");
        }
    }
}

#[test]
fn check_records_an_alarm_that_an_earlier_release_has_left_out() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let run = |line| tool(&cluster, words(line)).in_folder(folder.path()).run().expect(0);
    let sound = run("backup create . -o json").json();
    raise(&cluster, AlarmType::Corrupt);
    let create = tool(&cluster, words("backup create . -o json")).in_folder(folder.path());
    let mut suspect = create.run().expect(6).json();

    for field in ["corrupt_alarm", "unconfirmed"] {
        suspect["backup"].as_object_mut().unwrap().remove(field).unwrap();
    }
    let record = folder.path().join(format!("{}.json", suspect["name"].as_str().unwrap()));
    std::fs::write(record, suspect["backup"].to_string()).unwrap();

    run("backup check .");
    run("backup prune . --keep-last 1 --yes");
    assert!(folder.path().join(sound["file"].as_str().unwrap()).exists());
}

#[test]
fn backup_records_an_alarm_that_only_its_snapshot_has() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    raise(&cluster, AlarmType::Corrupt);
    // Hide the alarm in the member's status, as if it was raised just afterwards.
    let proxy = Proxy::filtering(&cluster.endpoints[0], |response, _| {
        while let Some(at) = memchr::memmem::find(response, b"CORRUPT") {
            response[at..at + 7].copy_from_slice(b"NOSPACE");
        }
        Action::Forward
    });
    for flags in ["", "--compress"] {
        let folder = tempfile::tempdir().unwrap();
        let line = format!("backup create . -o json --endpoints {} {flags}", proxy.endpoint());
        let created = tool(&cluster, words(&line)).in_folder(folder.path()).run().expect(6);
        assert_eq!(created.json()["backup"]["corrupt_alarm"], true, "{created}");
        assert_eq!(
            created.stderr_text().matches("CORRUPT alarm is raised").count(),
            1,
            "{created}"
        );
    }
}
