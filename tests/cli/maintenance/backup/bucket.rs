//! Backups in each kind of store.

use serde_json::Value;

use super::SERVERS;
use super::encrypted::Key;
use crate::conventions::schema::check;
use crate::maintenance::snapshot::Folder;
use crate::support::{Cluster, Finished, Program, Store, in_parallel, put, stderr_of, tool, words};

/// `STORE/` in the line is the bucket.
pub(super) fn program(store: &Store, server: &Cluster, line: &str) -> Program {
    store.serve(tool(server, words(&line.replace("STORE/", &store.url("")))))
}

pub(super) fn listed(store: &Store, prefix: &str) -> Vec<Value> {
    let line = format!("backup list STORE/{prefix} -o json");
    let list = program(store, SERVERS.newest(), &line).run().expect(0).json();
    check("backup-list", &list);
    list["backups"].as_array().unwrap().clone()
}

/// Copies the backup that `create` has printed to an earlier day. Returns the URL of its snapshot.
pub(super) fn copy(store: &Store, created: &Value, prefix: &str, day: u8) -> String {
    let name = created["name"].as_str().unwrap();
    let cluster = created["backup"]["cluster_id"].as_str().unwrap();
    let earlier = format!("{prefix}/etcd-2020010{day}T000000Z-{cluster}");
    let (path, extension) = created["file"].as_str().unwrap().split_once(name).unwrap();
    let path = path.strip_prefix(&store.url("")).unwrap();
    for extension in [extension, ".json"] {
        let bytes = store.read(&format!("{path}{name}{extension}"));
        store.write(&format!("{earlier}{extension}"), bytes);
    }
    store.url(&format!("{earlier}{extension}"))
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn backups_are_created_listed_checked_and_pruned() {
    SERVERS.each(|server| create_list_check_and_prune(Store::minio(), server));
    create_list_check_and_prune(Store::rclone(), SERVERS.newest());
    create_list_check_and_prune(Store::azurite(), SERVERS.newest());
}

fn create_list_check_and_prune(store: &Store, server: &Cluster) {
    let prefix = format!("etcd-{}/ä+%41", server.version);
    let run = |command: &str, flags: &str| -> Finished {
        let line = format!("backup {command} STORE/{prefix}/ {flags}");
        program(store, server, &line).run()
    };
    run("status", "").expect(6);
    let created = run("create", "-o json").expect(0).json();
    check("backup-create", &created);
    assert_eq!(store.names(&prefix).len(), 2);
    let oldest = copy(store, &created, &prefix, 1);
    copy(store, &created, &prefix, 2);
    // Backups below and beside the prefix belong to others.
    let others = [format!("{prefix}/below"), format!("{prefix}-beside")];
    for other in &others {
        copy(store, &created, other, 3);
    }
    let read = stderr_of(program(store, server, &format!("get k --from STORE/{prefix}")), 0);
    assert!(read.contains(created["file"].as_str().unwrap()), "{read}");
    let backups = listed(store, &prefix);
    assert!(backups.len() == 3 && backups.iter().all(|it| it["error"].is_null()), "{backups:?}");
    run("status", "").expect(0);
    run("check", "--all").expect(0);
    let line = format!("backup check {oldest} -o jsonl");
    let single = program(store, server, &line).run().expect(0).json();
    assert_eq!(single["name"], backups[0]["name"]);
    // The checks have recorded their times.
    let backups = listed(store, &prefix);
    run("prune", "--keep-last 2").expect(0);
    assert_eq!(listed(store, &prefix), backups[1..]);
    run("create", "--keep-last 1 --compress").expect(0);
    assert_eq!(store.names(&prefix).len(), 2);
    assert!(others.iter().all(|other| store.names(other).len() == 2));
}

#[test]
#[ignore = "slow: MinIO and Azurite"]
fn commands_for_snapshots_and_keys_take_objects() {
    take_objects(Store::minio());
    take_objects(Store::azurite());
}

fn take_objects(store: &Store) {
    let (server, key, folder) = (SERVERS.newest(), Key::new(), Folder::new());
    let run = |line: &str| {
        let program = program(store, server, line).env("ETCDTOOL_IDENTITY", &key.file);
        program.in_folder(&folder.path("")).run()
    };
    let url = "STORE/single/etcd.db.age";
    put(server, "object/key", "confidential");
    run("snapshot save STORE/single/").expect(2);
    run(&format!("snapshot save {url}")).expect(5);
    run(&format!("get object/key --from {url}")).expect(2);
    let save = format!("snapshot save {url} {} --no-overwrite -o json", key.encrypt());
    check("snapshot-save", &run(&save).expect(0).json());
    run(&save).expect(5);
    assert!(store.read("single/etcd.db.age").starts_with(b"age-encryption.org/"));
    run(&format!("backup create STORE/times {}", key.encrypt())).expect(0);
    run("del object/key").expect(0);
    for (line, expected) in [
        ("snapshot status URL", "correct"),
        ("snapshot restore URL --data-dir data", "restored"),
        ("snapshot restore URL --members a=http://a:1,b=http://b:1", "db.age --identity /"),
        ("get object/key --from URL", "confidential"),
        ("get object/key --backups STORE/times --at now", "confidential"),
        ("history object/key --backups STORE/times", "confidential"),
    ] {
        let finished = run(&line.replace("URL", url)).expect(0);
        assert!(finished.stdout_text().contains(expected), "{finished}");
    }
    let health = run("health --backups STORE/times -o json");
    assert!(health.stdout_text().contains("less than 26 hours old"), "{health}");
    run(&format!("import {url} --prefix object/")).expect(0);
    run(&format!("diff {url} --prefix object/")).expect(0);
}

#[test]
#[ignore = "slow: MinIO"]
fn concurrent_uploads_do_not_replace_each_other() {
    let minio = Store::minio();
    let key = Key::new();
    // Each encryption has other bytes, so that a snapshot beside another one's JSON file is
    // noticed.
    let line = format!("backup create s3://backups/concurrent {}", key.encrypt());
    in_parallel(&[(); 3], |()| {
        program(minio, SERVERS.newest(), &line).run().expect(0);
    });
    let backups = listed(minio, "concurrent");
    assert!(backups.len() == 3 && backups.iter().all(|it| it["error"].is_null()), "{backups:?}");
}

#[test]
#[ignore = "slow: MinIO"]
fn store_is_verified_with_the_own_authority() {
    let minio = Store::minio_with_tls("minio-tls");
    let create = || program(&minio, SERVERS.newest(), "backup create s3://backups");
    let untrusted = stderr_of(create().without_env("AWS_CA_BUNDLE"), 3);
    assert!(untrusted.contains("AWS_CA_BUNDLE"), "{untrusted}");
    let refused = stderr_of(create().env("AWS_SECRET_ACCESS_KEY", "mistyped"), 7);
    assert!(
        refused.contains("AWS_SECRET_ACCESS_KEY") && !refused.contains("mistyped"),
        "{refused}"
    );
    let missing = stderr_of(program(&minio, SERVERS.newest(), "backup list s3://missing"), 2);
    assert!(missing.contains("NoSuchBucket"), "{missing}");
    create().env("AWS_CHECKSUM_ALGORITHM", "sha256").run().expect(0);
    assert!(listed(&minio, "")[0]["error"].is_null());
}

#[test]
#[ignore = "slow: MinIO"]
fn server_side_encryption_is_requested_by_variables() {
    let minio = Store::minio_with_tls("minio-encrypting");
    let (method, kms) = ("AWS_SERVER_SIDE_ENCRYPTION", "AWS_SSE_KMS_KEY_ID");
    let customer = "AWS_SSE_CUSTOMER_KEY_BASE64";
    let key = format!("{}=", "A".repeat(43));
    let run = |line: &str| program(&minio, SERVERS.newest(), line);
    for (name, value) in [(method, "AES256"), (kms, "backup-key"), (customer, &key)] {
        for command in ["create", "check"] {
            let line = format!("backup {command} STORE/{name}");
            stderr_of(run(&line).env(name, value), 0);
        }
    }
    // The store has used the keys.
    let unknown = run("backup create STORE/unknown").env(kms, "unknown-key");
    let unknown = unknown.env("AWS_MAX_ATTEMPTS", "1").run();
    assert!(unknown.to_string().contains("does not exist"), "{unknown}");
    let snapshot = minio.url(&format!("{customer}/{}", minio.names(customer)[0]));
    let refused = stderr_of(run(&format!("snapshot status {snapshot}")), 1);
    assert!(refused.contains(method), "{refused}");
}

#[test]
#[ignore = "slow: MinIO and Azurite"]
fn object_with_the_name_of_a_location_does_not_hide_backups_silently() {
    for store in [Store::minio(), Store::azurite()] {
        let run = |line: &str| stderr_of(program(store, SERVERS.newest(), line), 0);
        run("backup create STORE/hidden");
        let refused = stderr_of(program(store, SERVERS.newest(), "snapshot save STORE/hidden"), 5);
        assert!(refused.contains("is a backup location"), "{refused}");
        run("snapshot save STORE/hidden.db");
        assert!(!store.names("hidden").is_empty());

        // Another program can still write such an object.
        store.write("hidden", "other");
        if store.names("hidden").is_empty() {
            // At least one of them begins in the second of a hidden backup, and must find another
            // name.
            for _ in 0..3 {
                let created = run("backup create STORE/hidden --quiet");
                assert!(created.contains("does not list"), "{created}");
            }
        } else {
            assert!(run("backup check STORE/hidden --all").contains("etcd-20"));
        }
    }
}

#[test]
#[ignore = "slow: MinIO"]
fn mistakes_in_the_location_and_the_endpoint_are_named() {
    let minio = Store::minio();
    let run = |line: &str| program(minio, SERVERS.newest(), line);
    stderr_of(run("backup create STORE/nested/production"), 0);
    let refused = stderr_of(run("backup restore STORE/nested --data-dir unused"), 4);
    let location = minio.url("nested/production");
    assert!(refused.contains(&location), "{refused}");

    let with_bucket = format!("{}/backups", minio.variable("AWS_ENDPOINT_URL"));
    let list = run("backup list STORE/nested").env("AWS_ENDPOINT_URL", with_bucket);
    let refused = stderr_of(list, 1);
    assert!(refused.contains("without the bucket"), "{refused}");
}
