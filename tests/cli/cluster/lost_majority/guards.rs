//! What `member recover` and `--in-place` refuse, and what they keep of a member.

use std::fs;

use etcd_client::{AlarmAction, AlarmOptions, AlarmType, Client};
use rustix::process::Signal;

use super::{FLAGS, START_SERVICE, Site};
use crate::cluster::upgrade::request_v2;
use crate::recovery::assert_ends;
use crate::support::{
    Members, block_on, entries, free_url, installed, newest, offline, signal, skip, versions, words,
};

#[test]
fn cluster_that_was_founded_again_is_no_better_survivor() {
    let mut site = Site::start(&newest(), 1);
    site.at(0, "put precious v").expect(0);
    site.members.stop(0);
    site.sh("mv m1 survivor").expect(0);
    site.members.start_one(0, &newest(), &[]);
    for _ in 0..3 {
        site.at(0, "put heartbeat v --wait-for-server 1m").expect(0);
    }
    site.members.stop(0);
    let forked = site.sh("etcdtool member recover survivor m1 --dry-run").expect(5);
    assert!(forked.stderr_text().contains("different timelines"), "{forked}");
}

#[test]
#[ignore = "slow: three members"]
fn member_with_an_empty_log_is_the_only_or_the_named_one() {
    for size in [1, 3] {
        let mut members = Members::start(&newest(), size, &[]);
        (0..size).for_each(|place| members.stop(place));
        for file in entries(&members.folder().join("m1/member/wal")) {
            fs::write(file, "").unwrap();
        }
        let recover = |flags: &str| {
            offline(words(&format!("member recover m1 {flags}"))).in_folder(members.folder()).run()
        };
        let dry_run = recover("--dry-run -o json");
        let is_warned = dry_run.stderr_text().contains("does not show which member");
        assert_eq!(is_warned, size > 1, "{dry_run}");
        assert!(!dry_run.stderr_text().contains("same cluster"), "{dry_run}");
        let report = dry_run.json();
        let until = format!("--until-index {}", report["survivors"][0]["last_index"]);

        let mut selections = vec![String::new()];
        if size > 1 {
            assert_ends(recover("m2 --dry-run"), 0, &["m1 belongs to the same cluster as"]);
            assert_ends(recover(&until), 2, &["does not show which member", "--name"]);
            let unknown = format!("{until} --name new --peer-urls {}", free_url());
            assert_ends(recover(&unknown), 0, &["does not show which member"]);
            selections = vec!["--name m1".into(), format!("--peer-urls {}", members.peer_urls[0])];
        }

        for (number, selection) in selections.iter().enumerate() {
            let flags = format!("{until} --data-dir new{number} {selection}");
            let recovered = recover(flags.trim()).expect(0);
            let steps = recovered.stdout_text();
            assert!(steps.contains(&members.client_urls[0]), "{recovered}");
            assert_eq!(steps.matches("member replace ").count(), size - 1, "{recovered}");
        }
    }
}

#[test]
#[ignore = "slow: three members and timeouts"]
fn running_member_is_found_at_its_peer_url() {
    // As on separate machines, where each member advertises localhost.
    let nowhere = format!("--advertise-client-urls={}", free_url());
    let mut members = Members::start(&newest(), 3, &[&nowhere]);
    members.kill(0);
    let recover = |flags: &str| {
        let line = format!("member recover m1 --command-timeout 1s {flags}");
        offline(words(&line)).in_folder(members.folder()).run()
    };
    assert_ends(recover("--in-place"), 5, &["peer port is responding"]);
    (1..3).for_each(|place| signal(members.pid(place), Signal::STOP));
    assert_ends(recover("--dry-run"), 0, &["m2 may be running", "m3 may be running"]);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn member_with_the_alarm_corrupt_comes_last() {
    let mut site = Site::start(&newest(), 1);
    block_on(async {
        let mut client = Client::connect(&site.members.client_urls, None).await.unwrap();
        let mut options = AlarmOptions::new();
        options.with_member(client.status().await.unwrap().header().unwrap().member_id());
        client.alarm(AlarmAction::Activate, AlarmType::Corrupt, Some(options)).await.unwrap();
    });
    site.members.kill(0);
    let mut report = site.sh("etcdtool member recover m1 --dry-run -o json").expect(0).json();
    let sound = &mut report["survivors"][0];
    (sound["id"], sound["name"], sound["alarms"]) =
        ("2".into(), "m2".into(), serde_json::json!([]));
    fs::write(site.members.folder().join("m2.json"), report.to_string()).unwrap();
    let compared = site.sh("etcdtool member recover m1 m2.json --dry-run").expect(0);
    let texts = ["the CORRUPT alarm", "the best survivor is m2"];
    assert!(texts.iter().all(|it| compared.stdout_text().contains(it)), "{compared}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn voter_that_only_the_log_has_needs_a_recovery() {
    let mut site = Site::start(&newest(), 1);
    site.at(0, &format!("member add m2 --peer-urls {} --force", free_url()));
    site.members.kill(0);
    site.sh("etcdtool member recover m1 --in-place").expect(0);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn process_that_has_opened_the_database_stops_the_swap() {
    let mut site = Site::start(&newest(), 1);
    site.members.kill(0);
    // Like an etcd that is stalled before it has the lock.
    let database = site.data_dir(0).join("member/snap/db");
    let opened = fs::File::options().read(true).write(true).open(database).unwrap();
    let recover = "etcdtool member recover m1 --in-place --force";
    assert_ends(site.sh(recover), 5, &["etcd is running"]);
    assert!(!site.data_dir(0).join("member.old").exists());
    drop(opened);
    site.sh(recover).expect(0);
}

#[test]
#[ignore = "slow: each version"]
fn restores_keep_the_member_and_raise_the_real_revision() {
    for version in versions() {
        let mut site = Site::start(&version, 1);
        for line in ["put a 1", "put b 1", "del b", "compaction 4 --physical --yes"] {
            site.at(0, line).expect(0);
        }
        site.sh("etcdtool snapshot save s.db").expect(0);
        site.members.stop(0);
        let restore = "etcdtool snapshot restore s.db --data-dir m1 --in-place";
        site.sh(restore).expect(0);
        let second = site.sh(&format!("{restore} --bump-revision 1 -o json")).expect(0).json();
        assert_eq!(
            (&second["revision"], &second["members"][0]["name"]),
            (&5.into(), &"m1".into()),
            "{version}"
        );
        site.members.start_one(0, &version, &FLAGS);
        site.wait_for_voter(0);
        assert_eq!(site.at(0, "get a -o json").json()["header"]["revision"], 5, "{version}");
        assert!(site.at(0, "member list").stdout_text().contains(&site.members.peer_urls[0]));
    }
}

#[test]
#[ignore = "slow: a member without a quorum"]
fn old_member_does_not_answer_for_the_new_cluster() {
    let mut site = Site::start(&newest(), 3);
    (0..3).for_each(|place| site.members.kill(place));
    let printed = site.sh("etcdtool member recover m2 --in-place").expect(0);
    site.carry_out(&printed, 1);
    // The machines of m1 and m3 return, and m3 is stopped to add it again.
    for place in [0, 2] {
        site.members.start_one(place, &newest(), &[]);
    }
    site.wait_for_voter(0);
    site.members.kill(2);
    let add = format!(
        "etcdtool member add m3 --peer-urls {} --learner --if-absent --command-timeout 3s",
        site.members.peer_urls[2]
    );
    assert_ends(site.sh(&add), 2, &["different clusters"]);

    // Its files need a confirmation, and no --force.
    site.members.kill(0);
    let replace = "etcdtool member replace m1 --data-dir m1 --wait 0s";
    assert_ends(site.sh(replace), 5, &["--yes"]);
    assert_ends(site.sh(&format!("{replace} --yes")), 5, &["added learner"]);
}

#[test]
#[ignore = "slow: three members"]
fn printed_commands_keep_the_owner_and_accept_a_lost_log() {
    if !rustix::process::geteuid().is_root() {
        skip("needs root");
    }
    let mut site = Site::start(&newest(), 3);
    (0..3).for_each(|place| site.members.kill(place));
    site.sh("rm -r m2/member/wal m3; cp -a m1 copy; chown -R 4242:4242 copy").expect(0);
    let of_other = site.sh("etcdtool member recover copy --in-place").expect(0);
    let starts = ["\nsetpriv --reuid 4242 --regid 4242 --clear-groups etcd ", START_SERVICE];
    assert!(starts.iter().any(|it| of_other.stdout_text().contains(it)), "{of_other}");
    let printed = site.sh("etcdtool member recover m1 --in-place").expect(0);
    site.carry_out(&printed, 2);
    assert!(site.data_dir(1).join("member.old").exists());
}

#[test]
#[ignore = "full: older etcd"]
fn keys_of_the_v2_api_are_dropped_only_by_force() {
    let version = installed(&[3, 4]);
    let mut members = Members::start(&version, 1, &["--enable-v2"]);
    let recover = |members: &Members, flags: &str| {
        let etcd = version.program("etcd");
        let line = format!("member recover m1 --etcd {} {flags}", etcd.display());
        offline(words(&line)).in_folder(members.folder()).run()
    };
    // Like etcd's own health check, this leaves a read in the write-ahead log.
    request_v2(&members.client_urls[0], "GET", "?quorum=true", "");
    members.stop(0);
    recover(&members, "--data-dir without").expect(0);

    members.start_one(0, &version, &["--enable-v2"]);
    members.tool(words("put k v --wait-for-server 1m")).run().expect(0);
    request_v2(&members.client_urls[0], "PUT", "network", "value=x");
    members.stop(0);
    for flags in ["--dry-run", "--data-dir new --yes"] {
        assert_ends(recover(&members, flags), 5, &["v2 API", "--force-new-cluster"]);
    }
    assert!(!members.folder().join("new").exists());
    assert_ends(recover(&members, "--data-dir new --force"), 0, &["v2 API"]);
}
