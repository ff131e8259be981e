//! Compares the table of added and removed flags with the real programs.

use std::cell::RefCell;
use std::process::Stdio;

use etcdtool_client::cluster::Minor;
use etcdtool_cluster::health::Level;
use etcdtool_cluster::settings::EtcdSettings;
use etcdtool_cluster::upgrade::incompatible_flags;

use crate::support::{
    EtcdLine, Program, Version, free_url, installed, offline, source_file, wait_for,
};

/// The upgrades and downgrades, as minor versions of etcd 3.
const PATHS: [(u32, u32); 5] = [(4, 5), (5, 6), (6, 7), (7, 6), (6, 5)];

/// Each value in the table, and a flag of each direction, with the path on which it matters.
const SAMPLES: [(u32, u32, &str, &str); 8] = [
    (4, 5, "logger", "capnslog"),
    (5, 6, "auto-compaction-mode", ""),
    (5, 6, "discovery-fallback", "proxy"),
    (5, 6, "v2-deprecation", "not-yet"),
    (5, 6, "proxy", "off"),
    (6, 5, "feature-gates", "InitialCorruptCheck=true"),
    (7, 6, "feature-gates", "FastLeaseKeepAlive=true"),
    (7, 6, "feature-gates", "InitialCorruptCheck=true,PriorityRequest=true"),
];

fn is_accepted(text: &str, from: u32, to: u32) -> bool {
    let settings = EtcdSettings::of_file("it", text);
    let findings = incompatible_flags(&settings, Minor::new(3, from), Minor::new(3, to));
    findings.iter().all(|finding| finding.level != Level::Critical)
}

fn has_flag(version: &Version, flag: &str) -> bool {
    let parsed = Program::new(version.program("etcd"), [flag, "--version"]).run();
    !parsed.stderr_text().contains("flag provided but not defined")
}

/// Whether etcd serves reads with this flag, variable or line of a config file.
fn starts(version: &Version, setting: &str) -> bool {
    let folder = tempfile::tempdir().unwrap();
    let (data, url) = (folder.path().join("data"), free_url());
    let line = EtcdLine::new(version, &data, &url);
    let process = if setting.starts_with("--") {
        line.flags(setting.split(' ')).spawn_by(&[], Stdio::null())
    } else if setting.starts_with("ETCD_") {
        line.spawn_by(&["env", setting], Stdio::null())
    } else {
        let config = folder.path().join("etcd.yaml");
        let text = format!(
            "{setting}\ndata-dir: {}\nlisten-client-urls: {url}\nadvertise-client-urls: {url}\nlisten-peer-urls: http://127.0.0.1:0\n",
            data.display()
        );
        std::fs::write(&config, text).unwrap();
        line.flags(["--config-file", config.to_str().unwrap()]).spawn_by(&[], Stdio::null())
    };

    let process = RefCell::new(process);
    let has_ended = || process.borrow_mut().try_wait().unwrap().is_some();
    wait_for("etcd to respond or to end", || {
        has_ended() || offline(["get", "k", "--endpoints", &url]).run().code == 0
    });
    let is_running = !has_ended();

    let mut process = process.into_inner();
    process.kill().unwrap();
    process.wait().unwrap();
    is_running
}

#[test]
#[ignore = "full: older etcd"]
fn settings_are_accepted_exactly_if_etcd_starts() {
    let versions = [4, 5, 6, 7].map(|minor| installed(&[3, minor]));
    let index = |minor: u32| minor as usize - 4;
    let mut wrong = Vec::new();

    let names = source_file("crates/etcdtool-cluster/src/settings/flags.txt").text;
    for flag in names.split_whitespace().map(|name| format!("--{name}=0")) {
        let is_known = versions.each_ref().map(|version| has_flag(version, &flag));
        for (from, to) in PATHS {
            if is_known[index(from)] && is_accepted(&flag, from, to) != is_known[index(to)] {
                wrong.push(format!("{flag} from 3.{from} to 3.{to}"));
            }
        }
    }

    let mut cases = vec![
        (5, 6, "auto-compaction-mode:".to_owned()),
        (5, 6, "--auto-compaction-mode= --auto-compaction-mode=periodic".to_owned()),
        (5, 6, "--v2-deprecation=not-yet --v2-deprecation=write-only".to_owned()),
    ];
    for (from, to, name, value) in SAMPLES {
        let variable = name.to_uppercase().replace('-', "_");
        cases.push((from, to, format!("--{name}={value}")));
        cases.push((from, to, format!("ETCD_{variable}={value}")));
        cases.push((from, to, format!("{name}: '{value}'")));
    }
    for (from, to, setting) in cases {
        if is_accepted(&setting, from, to) != starts(&versions[index(to)], &setting) {
            wrong.push(format!("{setting} from 3.{from} to 3.{to}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
