//! The commands, units and manifests in docs/scheduled-backups.md work.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use super::SERVERS;
use crate::maintenance::snapshot::Folder;
use crate::support::{Finished, Program};

const PAGE: &str = include_str!("../../../../docs/scheduled-backups.md");
const DIRECTORY: &str = "/var/backups/etcd";

/// The blocks of a language, with another directory for the backups.
fn blocks(language: &str, folder: &Folder) -> Vec<String> {
    let directory = folder.path("backups");
    let start = format!("```{language}\n");
    let blocks = PAGE.split(&start).skip(1);
    let blocks = blocks.map(|rest| rest.split("\n```").next().unwrap());
    let blocks = blocks.map(|it| it.replace(DIRECTORY, directory.to_str().unwrap()));
    blocks.collect()
}

/// Runs a script with our program and stand-ins for `age` and `aws`, which store their input in the folder.
fn shell(script: &str, folder: &Folder) -> Finished {
    let programs = folder.path("programs");
    std::fs::create_dir_all(&programs).unwrap();
    for (name, command) in [("age", "cat"), ("aws", "cat > \"$STORED\"")] {
        let path = programs.join(name);
        std::fs::write(&path, format!("#!/bin/sh\n{command}\n")).unwrap();
        std::fs::set_permissions(&path, PermissionsExt::from_mode(0o755)).unwrap();
    }
    let ours = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
    let path = std::env::var("PATH").unwrap();
    let path = format!("{}:{}:{path}", programs.display(), ours.display());
    let server = SERVERS.newest();
    let program = Program::new("sh", ["-euc", script]).at(server);
    program
        .env("PATH", path)
        .env("STORED", folder.path("stored"))
        .run()
}

#[test]
fn documented_commands_work() {
    let folder = Folder::new();
    let scripts = blocks("sh", &folder);
    assert_eq!(scripts.len(), 2);
    for script in scripts {
        shell(&script, &folder).expect(0);
    }
    assert!(folder.path("stored").metadata().unwrap().len() > 0);
}

#[test]
fn documented_unit_and_cron_job_create_backups() {
    let folder = Folder::new();
    std::fs::create_dir(folder.path("backups")).unwrap();
    let units = blocks("ini", &folder).join("\n");
    let command = units
        .lines()
        .find_map(|line| line.strip_prefix("ExecStart=/usr/bin/"));
    shell(command.unwrap(), &folder).expect(0);
    let manifests = blocks("yaml", &folder).concat();
    assert!(
        !manifests.contains("mountPath: /etc/kubernetes/pki/etcd\n"),
        "the folder also has the key of the authority"
    );
    let arguments = manifests
        .lines()
        .find_map(|line| line.trim().strip_prefix("args: ["));
    let arguments = arguments.unwrap().trim_end_matches(']').replace(',', "");
    shell(&format!("etcdtool {arguments}"), &folder).expect(0);
    let backups = std::fs::read_dir(folder.path("backups")).unwrap();
    assert_eq!(backups.count(), 4);
}
