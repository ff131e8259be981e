//! The commands that judge or address members, on each layout: healthy, with a dead member, and
//! with none.
//!
//! Each command ends. A healthy cluster is never called broken, and a broken one never healthy.
//! Exit code 0 means that each named member was reached. What etcdctl can do there, etcdtool can.

mod copies;
mod distance;
mod identity;
mod limited_access;
mod one_member;
mod secured;

use std::collections::BTreeSet;

use serde_json::Value;

use crate::conventions::schema::check;
use crate::support::{
    Finished, Layout, Site, Version, in_parallel, installed, newest, offline_etcdctl, versions,
    wait_for, words,
};

macro_rules! layouts {
    ($($name:ident: $layout:ident on $versions:expr,)*) => {$(
        #[test]
        #[ignore = "full, timed: a busy machine cannot find all members behind a balancer in time"]
        fn $name() {
            in_parallel(&$versions, |version| Trial::run(Layout::$layout, version));
        }
    )*};
}

layouts! {
    direct: Direct on [newest()],
    balancer: Balancer on versions(),
    advertised_balancer: AdvertisedBalancer on [newest()],
    one_address: OneAddress on [newest()],
    port_forward: PortForward on versions(),
    gateway: Gateway on [newest()],
    grpc_proxy: GrpcProxy on [newest()],
    learner: Learner on [newest()],
    mixed_versions: MixedVersions on [installed(&[3, 7])],
    kubeadm: Kubeadm on [newest()],
    prefix_user: PrefixUser on versions(),
    certificate_user: CertificateUser on versions(),
}

/// The checks of `health` that depend on the layout, and not on the speed of this machine or on
/// versions.
const CHECKS: [&str; 6] = ["quorum", "members", "alarms", "data", "requests", "certificates"];

struct Trial {
    layout: Layout,
    site: Site,
    version: Version,
    /// Whether each member can be hashed and defragmented.
    can_maintain: bool,
}

impl Trial {
    fn run(layout: Layout, version: &Version) {
        let mut trial = Self {
            layout,
            site: Site::start(layout, version),
            version: version.clone(),
            can_maintain: layout.reaches_all() && layout.is_root(),
        };
        trial.healthy_cluster_is_not_called_broken();
        trial.each_member_is_reached_once();
        trial.leader_can_be_moved();
        let dead = trial.site.member_id(2);
        trial.site.members.kill(2);
        trial.broken_cluster_is_not_called_healthy();
        trial.dead_member_can_be_removed(&dead);
        trial.site.members.kill(1);
        trial.site.members.kill(0);
        trial.commands_end_without_a_cluster();
    }

    fn healthy_cluster_is_not_called_broken(&self) {
        let (site, layout) = (&self.site, self.layout);
        site.run("put app/k v").expect(0);
        let health = site.run("health --sample 0 --fail-on critical -o json").expect(0);
        let unchecked = if layout.reaches_all() { vec![] } else { vec!["unknown members"] };
        assert_eq!(problems(&health), unchecked, "{health}");
        if !layout.reaches_all() {
            let remedy = if layout == Layout::GrpcProxy { "gRPC proxy" } else { "--endpoint-map" };
            let health = site.run("health --sample 0").expect(6);
            assert!(health.stdout_text().contains(remedy), "{health}");
        }
        let deep = site.run("health --sample 0 --deep --fail-on critical -o json");
        let deep = deep.expect(if self.can_maintain { 0 } else { 6 });
        assert_eq!(
            problems(&deep).contains(&"unknown data".to_owned()),
            !self.can_maintain,
            "{deep}"
        );
        assert_ne!(deep.json()["verdict"], "unhealthy", "{deep}");

        let has_users = matches!(layout, Layout::PrefixUser | Layout::CertificateUser);
        if has_users && !self.version.at_least(&[3, 5]) {
            let upgrade = site.run("upgrade check").expect(5);
            assert!(upgrade.stdout_text().contains("authentication is on"), "{upgrade}");
        }
        // `top` has half of its interval to find out that an unreachable member is up.
        let interval = if layout.reaches_all() { "2s" } else { "8s" };
        let top = site.run(&format!("top --count 1 -i {interval} --no-writes -o json")).expect(0);
        assert_eq!(top.json()[0]["has_quorum"], true, "{top}");
        let has_remedy = top.stderr_text().contains("--endpoint-map");
        assert_eq!(has_remedy, layout == Layout::PortForward, "{top}");
        let plan = site.run(&format!("member remove {} --dry-run", self.site.member_id(2)));
        let plan = plan.expect(if layout == Layout::GrpcProxy { 5 } else { 0 });
        assert!(!plan.stdout_text().contains("no quorum"), "{plan}");
    }

    fn each_member_is_reached_once(&self) {
        let (site, layout) = (&self.site, self.layout);
        let voters: BTreeSet<_> = (0..3).map(|place| self.site.member_id(place)).collect();
        for line in ["endpoint status --cluster -o json", "ping --cluster -o json"] {
            let all = site.run(line);
            // The proxy lists itself, which a warning says. A learner serves no linearizable read.
            if layout == Layout::GrpcProxy {
                assert!(all.expect(0).stderr_text().contains("gRPC proxy"));
            } else if layout.hides_addresses() {
                let all = site.run(line.trim_end_matches(" -o json")).expect(3);
                assert!(all.to_string().contains("--endpoint-map"), "{all}");
            } else {
                assert!(all.code == 0 || layout == Layout::Learner, "{all}");
                assert!(member_ids(&all.json()).is_superset(&voters), "{all}");
            }
        }
        let compared = site.run("endpoint hashkv --compare --cluster -o json");
        assert_eq!(compared.code == 0, self.can_maintain, "{compared}");
        if layout == Layout::PortForward {
            assert!(compared.stdout_text().contains("--endpoint-map"), "{compared}");
        }
        if self.can_maintain {
            assert_eq!(member_ids(&compared.json()), voters, "{compared}");
        }
        for line in ["defrag --cluster", "space reclaim --yes --skip-keys"] {
            let before = self.defragmentations(3);
            let done = site.run(line);
            assert_eq!(done.code == 0, self.can_maintain, "{done}");
            let expected = before.iter().map(|count| count + u32::from(self.can_maintain));
            assert_eq!(self.defragmentations(3), Vec::from_iter(expected), "{done}");
        }
    }

    fn leader_can_be_moved(&self) {
        let site = &self.site;
        let moved = site.run("move-leader m2");
        match self.layout {
            Layout::GrpcProxy => assert!(moved.expect(3).stderr_text().contains("gRPC proxy")),
            // Older versions allow it to each user.
            Layout::PrefixUser if moved.code != 0 => {
                moved.expect(7);
                let line = format!("move-leader {} {}", self.site.member_id(1), site.flags);
                assert_ne!(offline_etcdctl(&self.version, words(&line)).run().code, 0);
            }
            _ => {
                moved.expect(0);
                wait_for("the new leader", || site.leads(1));
            }
        }
    }

    fn broken_cluster_is_not_called_healthy(&self) {
        let (site, layout) = (&self.site, self.layout);
        // Enough for a balancer to choose each member.
        for _ in 0..4 {
            site.run("put app/k v").expect(0);
        }
        let health = site.run("health --sample 0 -o json").expect(6);
        if layout != Layout::GrpcProxy {
            assert_eq!(health.json()["verdict"], "degraded", "{health}");
            assert!(health.stdout_text().contains("m3 is not responding"), "{health}");
            assert_ne!(site.run("endpoint health --cluster").code, 0);
        }
        site.run("health --sample 0 --fail-on critical").expect(0);
        site.run("health --sample 0 --fail-on critical --deep").expect(6);
        site.run("upgrade check").expect(5);
        let before = self.defragmentations(2);
        for line in
            ["endpoint hashkv --compare --cluster", "space", "defrag --cluster", "move-leader m3"]
        {
            let failed = site.run(line);
            assert_ne!(failed.code, 0, "{failed}");
        }
        assert_eq!(self.defragmentations(2), before);
        site.run(&format!("member remove {} --dry-run", self.site.member_id(1))).expect(5);
    }

    fn dead_member_can_be_removed(&self, id: &str) {
        let force = if self.layout == Layout::GrpcProxy { " --force" } else { "" };
        let removed = self.site.run(&format!("member remove {id} -o json{force}"));
        if self.layout.is_root() {
            let members = removed.expect(0).json()["members"].to_string();
            assert!(members.contains("m2") && !members.contains(id), "{members}");
        } else {
            removed.expect(7);
        }
    }

    fn commands_end_without_a_cluster(&self) {
        let lines = ["get app/k", "health --sample 0", "endpoint health", "defrag --cluster"];
        in_parallel(&lines, |line| {
            let failed = self.site.run(line);
            assert_ne!(failed.code, 0, "{failed}");
        });
    }

    /// How often each of the first members was defragmented.
    fn defragmentations(&self, members: usize) -> Vec<u32> {
        let name = "etcd_disk_backend_defrag_duration_seconds_count";
        (0..members).map(|place| self.site.metric(place, name) as u32).collect()
    }
}

/// The level and the check of the findings that are not `ok`, without repetitions.
fn problems(health: &Finished) -> Vec<String> {
    let document = health.json();
    check("health", &document);
    let findings = document["findings"].as_array().unwrap().iter();
    let findings =
        findings.map(|it| (it["level"].as_str().unwrap(), it["check"].as_str().unwrap()));
    let problems = findings.filter(|(level, check)| *level != "ok" && CHECKS.contains(check));
    Vec::from_iter(BTreeSet::from_iter(problems.map(|(level, check)| format!("{level} {check}"))))
}

/// The values of all fields `member_id`.
fn member_ids(document: &Value) -> BTreeSet<String> {
    match document {
        Value::Array(items) => items.iter().flat_map(member_ids).collect(),
        Value::Object(fields) => {
            let own = fields.get("member_id").and_then(Value::as_str).map(str::to_owned);
            fields.values().flat_map(member_ids).chain(own).collect()
        }
        _ => BTreeSet::new(),
    }
}
