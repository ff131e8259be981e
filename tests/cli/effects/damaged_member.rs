//! Trusting a damaged member, or blaming a healthy one, because of the alarm CORRUPT.

use std::fs;
use std::time::Duration;

use etcd_client::{AlarmAction, AlarmOptions, AlarmType, Client};
use regex::bytes::Regex;

use crate::support::{
    Finished, Members, SlowProxy, Version, block_on, free_url, in_parallel, newest, offline,
    versions, wait_for, words,
};

const CAVEAT: &str = "the one that was the leader at the time";
const M1_DIFFERS: &str = "(m2, m3) has the same data, and the data of m1 differs";

/// Three members with `balance=GOODVALUE`.
struct Incident {
    members: Members,
    version: Version,
    ids: Vec<u64>,
}

impl Incident {
    fn start(version: &Version, flags: &[&str]) -> Self {
        let members = Members::start(version, 3, flags);
        members.tool(words("put balance GOODVALUE")).run().expect(0);

        let mut ids = Vec::new();
        for url in &members.client_urls {
            let read = offline(["get", "balance", "-w", "json", "--endpoints", url]).run();
            ids.push(read.expect(0).json()["header"]["member_id"].as_u64().unwrap());
        }
        Self { members, version: version.clone(), ids }
    }

    /// Damages m1, and raises the alarm for the member at `named`.
    fn with_damaged_m1(version: &Version, named: usize) -> Self {
        let mut incident = Self::start(version, &[]);
        incident.members.stop(0);
        let database = incident.members.database(0);
        let bytes = fs::read(&database).unwrap();
        let damaged = Regex::new("GOODVALUE").unwrap().replace_all(&bytes, b"EVILVALUE");
        fs::write(database, damaged).unwrap();

        incident.restart(0);
        incident.raise_alarm(named);
        incident
    }

    fn raise_alarm(&self, named: usize) {
        self.activate_alarm(named);
        self.wait_for_reads(&[0, 1, 2]);
    }

    fn activate_alarm(&self, named: usize) {
        let mut options = AlarmOptions::new();
        options.with_member(self.ids[named]);
        block_on(async {
            let mut client = Client::connect(&self.members.client_urls[..1], None).await.unwrap();
            client.alarm(AlarmAction::Activate, AlarmType::Corrupt, Some(options)).await.unwrap();
        });
    }

    fn wait_for_reads(&self, places: &[usize]) {
        for place in places {
            wait_for("a read", || self.at(&[*place], "get balance").code == 0);
        }
    }

    fn stop(&mut self, place: usize) {
        self.members.stop(place);
        self.wait_for_reads(&[(place + 1) % 3, (place + 2) % 3]);
    }

    fn restart(&mut self, place: usize) {
        self.members.start_one(place, &self.version, &[]);
        self.wait_for_reads(&[0, 1, 2]);
    }

    fn run(&self, line: &str) -> Finished {
        self.members.tool(words(line)).in_folder(self.members.folder()).run()
    }

    fn at(&self, places: &[usize], line: &str) -> Finished {
        let urls = Vec::from_iter(places.iter().map(|it| self.members.client_urls[*it].as_str()));
        self.run(&format!("{line} --endpoints {}", urls.join(",")))
    }

    fn set_aside(&self, place: usize, flags: &str) -> Finished {
        let id = self.ids[place];
        self.run(&format!("member set-aside {id:x} --data-dir m{} --dry-run {flags}", place + 1))
    }

    /// The member and the message of the finding about the alarm.
    fn finding(&self, flags: &str) -> (String, String) {
        let health = self.run(&format!("health -o json {flags}")).expect(6).json();
        let findings = health["findings"].as_array().unwrap();
        let alarm = findings.iter().find(|it| it["check"] == "alarms").unwrap();
        (alarm["member"].as_str().unwrap().into(), alarm["message"].as_str().unwrap().into())
    }

    fn balance_in(&self, source: &str) -> String {
        let read = self.run(&format!("get balance --raw --from {source}")).expect(0);
        read.stdout_text().trim().to_owned()
    }
}

fn assert_warns(finished: Finished, code: i32, text: &str) {
    let finished = finished.expect(code);
    assert!(finished.stderr_text().contains(text), "{text}: {finished}");
}

#[test]
#[ignore = "slow, plain: three members, and a restart"]
fn checks_blame_the_member_that_differs_from_the_majority() {
    in_parallel(&versions(), |version| {
        for named in [0, 1] {
            let incident = Incident::with_damaged_m1(version, named);

            let (member, message) = incident.finding("--sample 0");
            assert!(member == format!("m{}", named + 1) && message.contains(CAVEAT), "{message}");

            for flags in ["--sample 0 --deep --save report.json", "--from report.json"] {
                let (member, message) = incident.finding(flags);
                assert!(member == "m1" && message.contains(M1_DIFFERS), "{member}: {message}");
            }
            for line in ["diagnose --sample 1s", "diagnose --from report.json"] {
                let found = incident.run(line).expect(6);
                assert!(found.stdout_text().contains(M1_DIFFERS), "{found}");
                assert!(found.stdout_text().contains("help troubleshooting"), "{found}");
            }
        }
    });
}

#[test]
#[ignore = "slow, plain: three members, and a restart"]
fn snapshots_and_backups_come_from_the_majority() {
    in_parallel(&versions(), |version| {
        let mut incident = Incident::with_damaged_m1(version, 1);
        fs::create_dir(incident.members.folder().join("backups")).unwrap();

        assert_warns(incident.at(&[0, 1], "snapshot save a.db --quiet"), 0, M1_DIFFERS);
        assert_eq!(incident.balance_in("a.db"), "GOODVALUE");
        assert_warns(incident.at(&[0, 1], "backup create backups --quiet"), 0, M1_DIFFERS);
        assert_eq!(incident.balance_in("backups"), "GOODVALUE");
        assert_warns(incident.at(&[0], "snapshot save b.db"), 0, "from the member list");
        assert_eq!(incident.balance_in("b.db"), "GOODVALUE");
        assert_warns(incident.at(&[0], "backup create backups"), 0, "from the member list");

        // Without m3, no majority agrees, so the alarm decides.
        incident.stop(2);
        assert_warns(incident.at(&[0, 1], "snapshot save c.db --quiet"), 6, CAVEAT);
        assert_eq!(incident.balance_in("c.db"), "EVILVALUE");
        assert_warns(incident.at(&[1], "snapshot save d.db --quiet"), 6, "raised for this member");
        assert_eq!(incident.balance_in("d.db"), "GOODVALUE");
        assert_warns(incident.at(&[0], "backup create backups"), 6, CAVEAT);
        assert_eq!(incident.balance_in("backups"), "GOODVALUE");
    });
}

#[test]
fn export_warns_once_during_the_alarm() {
    let members = Members::start(&newest(), 1, &[]);
    let incident = Incident { members, version: newest(), ids: vec![7] };
    for key in ["a", "b"] {
        incident.run(&format!("put {key} 1")).expect(0);
    }
    assert_eq!(incident.run("export --quiet").expect(0).stderr_text(), "");

    incident.activate_alarm(0);
    for flags in ["", "keys.yaml", "keys.jsonl --jobs 2"] {
        let export = incident.run(&format!("export --quiet {flags}")).expect(0);
        assert_eq!(export.stderr_text().matches("wrong values").count(), 1, "{export}");
    }
    assert_eq!(incident.run("get a").expect(0).stderr_text(), "");
}

#[test]
#[ignore = "slow, plain: waits for the time limit of a hash"]
fn hash_that_hangs_stops_no_snapshot_and_no_backup() {
    // The members are then only reached through the proxies.
    let nowhere = format!("--advertise-client-urls={}", free_url());
    let incident = Incident::start(&newest(), &[&nowhere]);
    incident.raise_alarm(1);
    fs::create_dir(incident.members.folder().join("backups")).unwrap();

    let proxy = |url: &String| SlowProxy::delaying(url, &["/HashKV"], Duration::from_hours(1));
    let proxies = Vec::from_iter(incident.members.client_urls.iter().map(proxy));
    let endpoints = Vec::from_iter(proxies.iter().map(SlowProxy::endpoint)).join(",");
    for line in ["snapshot save a.db", "backup create backups"] {
        assert_warns(incident.run(&format!("{line} --endpoints {endpoints}")), 6, CAVEAT);
    }
    assert_eq!(incident.balance_in("a.db"), "GOODVALUE");
    assert_eq!(fs::read_dir(incident.members.folder().join("backups")).unwrap().count(), 2);
}

#[test]
#[ignore = "slow, plain: three members, and restarts"]
fn damaged_member_can_be_replaced_although_the_alarm_names_another() {
    in_parallel(&versions(), |version| {
        let mut incident = Incident::with_damaged_m1(version, 1);
        let replace = |incident: &Incident, name: &str, flags: &str| {
            incident.run(&format!("member replace {name} --data-dir {name} --dry-run {flags}"))
        };
        assert_warns(replace(&incident, "m1", ""), 5, "etcd is running");
        assert_warns(replace(&incident, "m2", ""), 0, "nothing to replace");

        let add = format!("member add m4 --learner --peer-urls {} --dry-run", free_url());
        assert_warns(incident.run(&add), 5, "stop m1 first");
        assert_warns(incident.run("member remove m2 --dry-run"), 5, "stop m1 first");
        assert_eq!(incident.run("member remove m1 --dry-run").expect(0).stderr_text(), "");

        // The others are m1 and m2, which differ.
        incident.stop(2);
        assert_warns(incident.set_aside(2, "--force"), 5, CAVEAT);
        incident.restart(2);

        incident.stop(1);
        let risk = "(m1, m3) differ from each other";
        assert_warns(incident.set_aside(1, "--force --quiet"), 0, risk);
        let healthy = incident
            .at(&[0], &format!("member set-aside {:x} --data-dir m2 --dry-run", incident.ids[1]));
        assert!(!healthy.stderr_text().contains("may itself be corrupt"), "{healthy}");
        assert_warns(replace(&incident, "m2", "--force --quiet"), 0, risk);
        assert_warns(incident.run("member replace m2 --dry-run --quiet"), 5, risk);
        assert_warns(incident.run("member remove m2 --dry-run --quiet"), 5, risk);
        incident.restart(1);

        incident.stop(0);
        assert_warns(incident.set_aside(0, ""), 5, "writes that the other members do not have");
        assert_warns(replace(&incident, "m1", ""), 5, "writes that the other members do not have");
        assert_warns(incident.set_aside(0, ""), 5, "may itself be corrupt");
        for forced in [incident.set_aside(0, "--force"), replace(&incident, "m1", "--force")] {
            let forced = forced.expect(0);
            assert!(!forced.stderr_text().contains("can spread damaged data"), "{forced}");
        }
    });
}

#[test]
#[ignore = "slow, plain: three members, and a restart"]
fn recovery_warns_that_the_alarm_can_name_the_healthy_survivor() {
    let mut incident = Incident::with_damaged_m1(&newest(), 1);
    for place in 0..3 {
        incident.members.stop(place);
    }

    let compared = incident.run("member recover m2 m1 --dry-run");
    assert!(compared.stdout_text().contains("the best survivor is m1"), "{compared}");
    assert_warns(compared, 0, CAVEAT);
    assert_warns(incident.run("member recover m1 --dry-run -o json --quiet"), 0, CAVEAT);

    // The warning suggests this command.
    let differences = incident.run("diff m2 m1");
    assert!(differences.stdout_text().contains("balance"), "{differences}");
}
