//! The commands, units and manifests about backups in the manual and in examples/ work.

use std::path::Path;

use super::SERVERS;
use super::bucket::listed;
use super::encrypted::Key;
use crate::maintenance::snapshot::Folder;
use crate::manual::{file, scripts, section};
use crate::support::{
    Cluster, EtcdLine, Finished, Program, Running, Store, free_url, newest, offline_line, put,
    tool, wait_for, write_script,
};

const DIRECTORY: &str = "/var/backups/etcd";

/// The text with another directory for the backups.
fn moved(text: &str, folder: &Folder) -> String {
    text.replace(DIRECTORY, folder.path("backups").to_str().unwrap())
}

/// Runs a script with our program and a stand-in for `gcloud`, which stores its input in the
/// folder.
fn shell(script: &str, folder: &Folder) -> Finished {
    let programs = folder.path("programs");
    std::fs::create_dir_all(&programs).unwrap();
    let stand_in = programs.join("gcloud");
    write_script(&stand_in, "#!/bin/sh\ncat > \"$STORED\"\n");
    let ours = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
    let path = std::env::var("PATH").unwrap();
    let path = format!("{}:{}:{path}", programs.display(), ours.display());
    let server = SERVERS.newest();
    let program = Program::new("sh", ["-euc", script]).at(server);
    program.in_folder(&folder.path("")).env("PATH", path).env("STORED", folder.path("stored")).run()
}

#[test]
#[ignore = "needs: age"]
fn documented_commands_work() {
    let folder = Folder::new();
    let scripts = scripts(&moved(&crate::manual::page("backup"), &folder));
    assert_eq!(scripts.len(), 6);
    for script in scripts.into_iter().filter(|it| !it.contains("s3://")) {
        shell(&script, &folder).expect(0);
    }
    assert!(folder.path("stored").metadata().unwrap().len() > 0);
}

#[test]
fn documented_unit_creates_a_backup() {
    let folder = Folder::new();
    std::fs::create_dir(folder.path("backups")).unwrap();
    let units = moved(&file("examples/etcd-backup.service"), &folder);
    let command = units.lines().find_map(|line| line.strip_prefix("ExecStart=/usr/bin/"));
    shell(command.unwrap(), &folder).expect(0);
    let backups = std::fs::read_dir(folder.path("backups")).unwrap();
    assert_eq!(backups.count(), 2);
}

/// A job with one endpoint has no backup while that member is down.
#[test]
fn examples_name_all_members() {
    for name in [
        "etcd-backup.service",
        "etcd-follow.service",
        "backup-cronjob.yaml",
        "follow-deployment.yaml",
    ] {
        let example = file(&format!("examples/{name}"));
        assert_eq!(example.matches(":2379").count(), 3, "{name}");
    }
}

/// `scripts/test-packages` checks and restores a compressed backup in the real image.
#[test]
fn image_has_a_directory_for_temporary_files() {
    assert!(file("Dockerfile").contains("\nCOPY root/ /\n"));
    assert!(file("scripts/packages").contains(r#"install -d -m 1777 "$folder/root/tmp""#));
}

#[test]
#[ignore = "slow: MinIO"]
fn documented_cron_job_uploads_an_encrypted_backup() {
    let minio = Store::minio();
    let key = Key::new();
    let manifests = file("examples/backup-cronjob.yaml");
    assert!(
        !manifests.contains("mountPath: /etc/kubernetes/pki/etcd\n"),
        "the folder also has the key of the authority"
    );
    let (_, arguments) = manifests.split_once("args:\n").unwrap();
    let arguments = arguments.lines().map_while(|line| line.trim().strip_prefix("- "));
    let arguments =
        arguments.map(|it| it.replace("PUBLIC_KEY", &key.public).replace("/etcd", "/job"));
    // The image has no programs, and its directory for temporary files can be read-only.
    let job = minio.serve(tool(SERVERS.newest(), arguments));
    let job = job.env("PATH", "/nonexistent").env("TMPDIR", "/nonexistent");
    job.run().expect(0);
    let backup = &listed(minio, "job")[0];
    assert!(backup["encrypted"] == true && backup["error"].is_null(), "{backup}");
}

#[test]
#[ignore = "slow: MinIO"]
fn lost_machines_are_restored_with_one_command_and_one_key_file() {
    let minio = Store::minio();
    let folder = Folder::new();
    let ours = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
    let path = format!("{}:{}", ours.display(), std::env::var("PATH").unwrap());
    let [encrypt, upload, restore] = [
        section("backup", "Encryption"),
        section("backup", "Object stores"),
        section("restore", "From a bucket or a directory of backups"),
    ]
    .map(|section| scripts(&section).remove(0));
    // The environment variables point to the test's own store.
    let save = [encrypt.lines().next(), upload.lines().last()].map(Option::unwrap);
    let mut steps = [save.join("\n"), restore].into_iter().map(|script| {
        let script = script.replace("s3://backups/etcd", "s3://backups/story");
        let program =
            Program::new("sh", ["-euc", &script.replace("/var/lib/etcd/default", "data")]);
        minio.serve(program).env("PATH", &path).in_folder(&folder.path(""))
    });
    let lost = Cluster::start(&newest(), 1, &[]);
    put(&lost, "story", "survives");
    steps.next().unwrap().at(&lost).run().expect(0);
    drop(lost);
    assert_eq!(folder.names(), ["key.txt"]);

    steps.next().unwrap().run().expect(0);
    assert!(steps.next().is_none());
    let url = free_url();
    let _etcd = Running::start(EtcdLine::new(&newest(), &folder.path("data"), &url).program());
    let get = || offline_line(&format!("get story --endpoints {url}")).run();
    wait_for("the restored key", || get().stdout_text().contains("survives"));
}
