//! The remedies that move data, on the recording of a damaged write-ahead log.

use etcdtool_client::base::{ConnectionFlags, FlagRole, time};

use super::{as_of_now, gives_up_data, names, path};
use crate::causes::{Diagnosis, RemedyAction, Sources, safety};
use crate::logs::LogOutput;
use crate::member_files::{Ids, MemberFiles, State, WriteVerdict};

const INCIDENT: &str = "wal-corrupt";
const DATA_DIR: &str = "/var/lib/etcd/m3";

fn recorded_log(incident: &str) -> String {
    std::fs::read_to_string(path(&format!("{incident}.log"))).unwrap()
}

/// The damaged files of m3. The others have its writes.
fn files() -> MemberFiles {
    let seen = as_of_now(INCIDENT);
    let members = seen.members.unwrap();
    let m3 = members.iter().find(|member| member.name == "m3").unwrap();
    MemberFiles {
        data_dir: DATA_DIR.into(),
        ids: Some(Ids { member: m3.id.0, cluster: seen.cluster_id.unwrap().0 }),
        state: State::WalDamaged("wrong checksum".to_owned()),
        ..safety::tests::files()
    }
}

fn diagnose(log: &str, files: Option<&MemberFiles>) -> Diagnosis {
    let seen = as_of_now(INCIDENT);
    let mut diagnosis = Diagnosis::of(&seen);
    diagnosis.add(Sources {
        seen: Some(&seen),
        logs: &[LogOutput::read("m3.log", log.as_bytes())],
        files,
        now: time::now(),
    });
    diagnosis
}

/// The steps for now and for later, one on each line, for a command with `--context prod`.
fn remedy(diagnosis: &Diagnosis) -> [String; 2] {
    assert_eq!(names(diagnosis), ["wal-corrupt m3"], "{diagnosis:#?}");
    let mut flags = ConnectionFlags::default();
    flags.push(FlagRole::Cluster, "context", "prod");
    let line = |step: &RemedyAction| match step {
        RemedyAction::Tool(command) | RemedyAction::Unchecked(command) => {
            command.render(&flags) + "\n"
        }
        RemedyAction::Shell(command) => format!("{command}\n"),
        RemedyAction::Advice(advice) => advice.render(&flags) + "\n",
    };
    let cause = &diagnosis.causes[0];
    [&cause.now, &cause.then].map(|steps| steps.iter().map(line).collect())
}

fn assert_keeps_data(diagnosis: &Diagnosis) {
    let causes = diagnosis.causes.iter();
    let mut steps = causes.flat_map(|cause| cause.now.iter().chain(&cause.then));
    let has_command =
        steps.any(|step| matches!(step, RemedyAction::Tool(_) | RemedyAction::Shell(_)));
    assert!(!has_command && !gives_up_data(diagnosis), "{diagnosis:#?}");
}

#[test]
fn data_is_moved_unless_the_cluster_may_lack_a_write() {
    let reason = || "REASON".to_owned();
    for (write_verdict, is_moved) in [
        (WriteVerdict::Shared(reason()), true),
        (WriteVerdict::Incomplete(reason()), true),
        (WriteVerdict::Unconfirmed(reason()), false),
        (WriteVerdict::Unknown(reason()), false),
        (WriteVerdict::Differs(reason()), false),
    ] {
        let files = MemberFiles { write_verdict, ..files() };
        let found = diagnose(&recorded_log(INCIDENT), Some(&files));
        let [now, then] = remedy(&found);
        let set_aside = "etcdtool --context prod member set-aside";
        if is_moved {
            assert!(now.contains(set_aside), "{now}");
            assert!(found.causes[0].evidence.contains(&reason()));
        } else {
            assert_keeps_data(&found);
            assert!(now.contains("REASON") && now.contains("`etcdtool help diagnose`"));
            assert!(then.contains(set_aside), "{then}");
        }
    }
}

#[test]
fn certificate_shows_the_deployment() {
    for (certificate, part, expected) in [
        ("/etc/kubernetes/pki/etcd/peer.crt", 0, "move etcd.yaml back"),
        ("/etc/kubernetes/static-pod-certs/peer.crt", 0, "forceRedeploymentReason"),
        ("/system/secrets/etcd/peer.crt", 1, "talosctl etcd remove-member"),
    ] {
        let flag = format!("\"--peer-cert-file={certificate}\",\"--name\"");
        let log = recorded_log(INCIDENT).replace("\"--name\"", &flag);
        let steps = &remedy(&diagnose(&log, Some(&files())))[part];
        assert!(steps.contains(expected), "{expected}: {steps}");
    }
}

#[test]
fn data_directory_shows_the_deployment() {
    let log_with = |directory| {
        let log = recorded_log(INCIDENT).replace(DATA_DIR, directory);
        log.replace("127.0.0.1", "etcd-2.etcd-headless.default.svc")
    };
    for (directory, expected) in [
        ("/none/rancher/k3s/server/db/etcd-tmp", "stop the k3s service"),
        ("/none/rancher/rke2/server/db/etcd", "rke2-killall.sh"),
        ("/none/bitnami/etcd/data", "volume claim"),
    ] {
        let found = diagnose(&log_with(directory), Some(&files()));
        assert_keeps_data(&found);
        let [now, then] = remedy(&found);
        assert!(then.contains(expected), "{expected}: {then}");
        let all = now + &then;
        assert!(!all.contains("etcd-tmp") && !all.contains("member replace"));
    }
    let [now, _] = remedy(&diagnose(&log_with("/none/db/etcd-tmp"), None));
    assert!(now.contains("--data-dir /none/db/etcd\n"), "{now}");
}

#[test]
fn steps_are_general_without_evidence_of_a_deployment() {
    let kubeadm = "\"--peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt\",\"--name\"";
    let steps = |service: &str, old: &str, new: &str| {
        let log = recorded_log(INCIDENT).replace(old, new);
        let prefix = match service {
            "" => String::new(),
            name => format!("Jan 31 12:00:00 host {name}[812]: "),
        };
        let log = String::from_iter(log.lines().map(|line| format!("{prefix}{line}\n")));
        remedy(&diagnose(&log, Some(&files()))).concat()
    };
    let general = steps("", DATA_DIR, DATA_DIR);
    for (service, old, new) in [
        ("", DATA_DIR, "/none/db/etcd"),
        ("", DATA_DIR, "/none/rancher/k3s/etcd"),
        ("", DATA_DIR, "/none/bitnami/etcd/data"),
        ("etcd", DATA_DIR, "/none/rancher/k3s/server/db/etcd"),
        ("etcd", "\"--name\"", kubeadm),
    ] {
        assert_eq!(steps(service, old, new), general, "{service} {new}");
    }
    let k3s = steps("k3s", DATA_DIR, "/none/server/db/etcd");
    assert!(k3s.contains("stop the k3s service"), "{k3s}");
}

#[test]
fn intact_files_contradict_the_log() {
    let state = State::Sound;
    let found = diagnose(&recorded_log(INCIDENT), Some(&MemberFiles { state, ..files() }));
    assert_eq!(names(&found), ["member-down m3"]);
    let mut gaps = found.gaps.iter();
    assert!(gaps.any(|gap| gap.subject.contains("are intact")));
}

#[test]
fn log_of_another_member_costs_no_data() {
    let own = recorded_log(INCIDENT);
    // This start of m3 is from another cluster, so it has the name of m3 and another ID. It is
    // dated before.
    let earlier = recorded_log("wal-torn").replace("\"ts\":\"2", "\"ts\":\"1");
    for (start, expected) in
        [(own.replace("m3", "m2"), "several members"), (earlier, "different ID")]
    {
        let found = diagnose(&(start + &own), None);
        assert_keeps_data(&found);
        let [now, _] = remedy(&found);
        assert!(now.contains(expected), "{expected}: {now}");
    }
}
