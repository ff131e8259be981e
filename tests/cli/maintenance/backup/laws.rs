//! The laws of every store. After any fault, no good backup is gone, no bad one counts as good, no
//! secret is shown, and the command has ended.

use std::cell::Cell;
use std::fs::File;
use std::os::unix::fs::FileExt;

use etcdtool_backups::store::Upload;
use serde_json::Value;

use super::bucket::copy;
use super::encrypted::Key;
use crate::recovery::Logged;
use crate::support::{
    Finished, Program, Reply, Store, StoreCall, block_on, newest, put, write_keys,
};

/// A member with a backup in a store.
struct Scene {
    store: &'static Store,
    member: Logged,
    key: Key,
    /// The output of `backup create`.
    original: Value,
    /// The number of places so far.
    places: Cell<usize>,
}

impl Scene {
    fn new(store: &'static Store) -> Self {
        let (member, key) = (Logged::start(&newest()), Key::new());
        write_keys(&member.server, (0..40).map(|it| vec![b'k', it]), &[b'x'; 400]);
        put(&member.server, "lost", "on-the-lost-page");
        let mut scene = Self { store, member, key, original: Value::Null, places: Cell::new(0) };
        store.write("laws/original/notes.txt", "not a backup");
        scene.original = scene.run("create", "laws/original", "-o json").expect(0).json();
        scene
    }

    /// A new place with a good backup for each of the days. Returns the place's path and the
    /// snapshot paths.
    fn place<const DAYS: usize>(&self) -> (String, [String; DAYS]) {
        let place = format!("laws/{}", self.places.replace(self.places.get() + 1));
        let snapshots = std::array::from_fn(|day| {
            let url = copy(self.store, &self.original, &place, day as u8 + 1);
            url.strip_prefix(&self.store.url("")).unwrap().to_owned()
        });
        (place, snapshots)
    }

    /// New backups are encrypted, and all can be decrypted.
    fn program(&self, command: &str, place: &str, flags: &str) -> Program {
        let key = match command {
            "create" => self.key.encrypt(),
            _ => self.key.identity(),
        };
        let url = self.store.url(place);
        self.member.tool(&format!("backup {command} {url} {key} {flags}"))
    }

    fn run(&self, command: &str, place: &str, flags: &str) -> Finished {
        self.store.serve(self.program(command, place, flags)).run()
    }

    /// The names of the backups that count as good in the output of `list` or `check`.
    fn good(&self, command: &str, place: &str, flags: &str) -> Vec<String> {
        let list = self.run(command, place, &format!("{flags} -o json")).json();
        let backups = list["backups"].as_array().unwrap().iter();
        let good = backups.filter(|it| it["error"].is_null());
        Vec::from_iter(good.map(|it| it["name"].as_str().unwrap().to_owned()))
    }

    /// Checks the laws after a command, and returns the good backups.
    fn assert_laws(&self, place: &str, finished: &Finished) -> Vec<String> {
        let good = self.good("list", place, "");
        assert!(!good.is_empty(), "no good backup is left: {finished}");
        assert_eq!(self.good("check", place, "--all"), good, "{finished}");
        let output = [finished.stdout_text(), finished.stderr_text()].concat();
        let private = std::fs::read_to_string(&self.key.file).unwrap();
        for secret in self.store.secrets().chain([private.as_str(), "on-the-lost-page"]) {
            assert!(!output.contains(secret), "{finished}");
        }
        good
    }

    /// Runs `backup restore`, without writing a data directory. Returns the snapshot that it has
    /// taken.
    fn restored(program: Program) -> Result<String, Finished> {
        let finished = program.run();
        match finished.code {
            0 => Ok(finished.json()["file"].as_str().unwrap().to_owned()),
            _ => Err(finished),
        }
    }

    fn restore(&self, place: &str) -> Program {
        self.program("restore", place, "--members a=http://a:1 -o json")
    }

    fn assert_restores(&self, program: Program, snapshot: &str) {
        match Self::restored(program) {
            Ok(file) => assert_eq!(file, self.store.url(snapshot)),
            Err(finished) => panic!("{finished}"),
        }
    }

    fn change(&self, path: &str, change: impl FnOnce(&mut Vec<u8>)) {
        let mut bytes = self.store.read(path);
        change(&mut bytes);
        self.store.write(path, bytes);
    }
}

fn record_of(snapshot: &str) -> String {
    snapshot.replace(".db.age", ".json")
}

fn trouble_with_old_files_is_reported_and_prevents_nothing(scene: &Scene) {
    let (place, [cut, garbled, bare, _, newest]) = scene.place();
    scene.change(&cut, |bytes| bytes.truncate(1000));
    scene.store.write(&record_of(&garbled), "<html>");
    scene.store.remove(&bare);
    scene.store.write(&format!("{place}/empty"), "");
    scene.assert_restores(scene.store.serve(scene.restore(&place)), &newest);
    let created = scene.run("create", &place, "--keep-last 1").expect(0);
    assert!(created.stderr_text().contains("2 backups have a problem"), "{created}");
    assert_eq!(scene.assert_laws(&place, &created).len(), 1);
    // Retention keeps the files of damaged backups, and removes a JSON file without a snapshot.
    assert_eq!(scene.store.names(&place).len(), 7);
}

fn changed_header_is_damage_with_and_without_a_key(scene: &Scene) {
    for command in ["check", "restore", "check without a key"] {
        let (place, [older, newest]) = scene.place();
        scene.change(&newest, |bytes| bytes[40] = if bytes[40] == b'A' { b'B' } else { b'A' });
        let program = match command {
            "check" => scene.program("check", &place, ""),
            "restore" => scene.restore(&place),
            _ => scene.member.tool(&format!("backup check {}", scene.store.url(&place))),
        };
        let finished = scene.store.serve(program).run().expect(6);
        assert_eq!(scene.assert_laws(&place, &finished).len(), 1);
        scene.assert_restores(scene.store.serve(scene.restore(&place)), &older);
    }
}

fn backup_for_another_key_does_not_end_the_check(scene: &Scene) {
    let (place, [damaged]) = scene.place();
    let (other, url) = (Key::new(), scene.store.url(&place));
    let create = format!("backup create {url} {}", other.encrypt());
    scene.store.serve(scene.member.tool(&create)).run().expect(0);
    let check = || scene.member.tool(&format!("backup check {url} --all {}", other.identity()));
    let checked = scene.store.serve(check()).run().expect(2);
    assert!(checked.stderr_text().contains(&scene.key.public), "{checked}");
    // One line is about each backup.
    assert_eq!(checked.stderr_text().matches("etcd-20").count(), 2, "{checked}");
    scene.change(&damaged, |bytes| bytes[5000] ^= 1);
    scene.store.serve(check()).run().expect(6);
}

fn snapshots_of_other_programs_are_named_and_checked(scene: &Scene) {
    let (place, [_]) = scene.place();
    scene.member.flush();
    let snapshot = std::fs::read(scene.member.path("flushed.db")).unwrap();
    let foreign = format!("{place}/etcd-snapshot-node1-1766700000");
    scene.store.write(&foreign, snapshot);
    scene.store.write(&format!("{place}/notes"), "text");
    scene.run("check", &foreign, "").expect(0);
    let list = scene.run("list", &place, "").expect(0);
    let note = "1 snapshot without a JSON file: etcd-snapshot-node1-1766700000;";
    assert!(list.stderr_text().contains(note), "{list}");
    let wrong = format!("snapshot restore {} --data-dir data", scene.store.url(&place));
    let refused = scene.store.serve(scene.member.tool(&wrong)).run().expect(2);
    assert!(refused.stderr_text().contains("`etcdtool backup restore "), "{refused}");
}

/// Earlier releases verified only the checksum of such backups, and recorded no check.
fn unchecked_backup_displaces_none(scene: &Scene) {
    let (place, [_, newest]) = scene.place();
    scene.change(&record_of(&newest), |bytes| {
        let mut record: Value = serde_json::from_slice(bytes).unwrap();
        record.as_object_mut().unwrap().remove("checked").unwrap();
        *bytes = record.to_string().into_bytes();
    });
    let prune = format!("backup prune {} --keep-last 1", scene.store.url(&place));
    let pruned = scene.store.serve(scene.member.tool(&prune)).run().expect(0);
    assert!(pruned.stderr_text().contains("keeping 1 backup"), "{pruned}");
    assert_eq!(scene.good("list", &place, "").len(), 2);
    let pruned = scene.run("prune", &place, "--keep-last 1").expect(0);
    assert_eq!(scene.assert_laws(&place, &pruned).len(), 1);
}

/// Afterwards the member cannot be backed up.
fn damaged_member_displaces_nothing(scene: &Scene) {
    let (place, [_]) = scene.place();
    scene.member.flush();
    let path = scene.member.path("m1/member/snap/db");
    let database = File::options().write(true).open(&path).unwrap();
    for found in memchr::memmem::find_iter(&std::fs::read(&path).unwrap(), &[b'x'; 400]) {
        database.write_all_at(&[0; 4096], found as u64 / 4096 * 4096).unwrap();
    }
    let (url, before) = (scene.store.url(&place), scene.store.names(&place));
    for flags in ["--keep-last 1", "--keep-last 1 --compress", "--pipe wc"] {
        let create = scene.member.tool(&format!("backup create {url} --force {flags}"));
        let refused = scene.store.serve(create).run().expect(6);
        assert!(refused.stderr_text().contains("the database of "), "{refused}");
        assert_eq!(scene.store.names(&place), before);
    }
}

const REPLIES: [fn() -> Reply; 4] = [
    || Reply::error(500, "InternalError"),
    || Reply::Disconnect,
    || Reply::Cut(0),
    || Reply::With(200, "<html><body>Please log in</body></html>".to_owned()),
];

fn each_request_can_fail(scene: &Scene) {
    use StoreCall::{Complete, Get, Head, List, Part, Put, Remove, Start};
    for call in [List, Head, Get, Put, Remove, Start, Part, Complete] {
        for reply in REPLIES {
            let (place, [_]) = scene.place();
            let relay = scene.store.relay(move |head| (StoreCall::of(head) == call).then(reply));
            let create = scene.program("create", &place, "--keep-last 1 -o json");
            let created = scene.store.serve_through(&relay, create).run();
            let good = scene.assert_laws(&place, &created);
            if created.code == 0 {
                assert_eq!(created.json()["name"], *good[good.len() - 1], "{created}");
            }
        }
    }
}

fn unreadable_backup_is_skipped_only_if_it_is_older(scene: &Scene) {
    let (place, [older, newest]) = scene.place();
    let through = |broken: &str, program| {
        let name = broken.rsplit('/').next().unwrap().to_owned();
        let relay = scene.store.relay(move |head| head.contains(&name).then(REPLIES[0]));
        scene.store.serve_through(&relay, program)
    };
    scene.assert_restores(through(&older, scene.restore(&place)), &newest);
    let refused = Scene::restored(through(&newest, scene.restore(&place))).unwrap_err();
    assert!(refused.stderr_text().contains("--at 2020-01-01T"), "{refused}");
    let create = scene.program("create", &place, "--keep-last 1");
    let created = through(&newest, create).run().expect(0);
    assert!(
        created.stderr_text().contains("has a problem: it cannot be read from the store"),
        "{created}"
    );
    assert_eq!(scene.assert_laws(&place, &created).len(), 2);
}

fn wrong_response_is_no_damage_and_no_reason_to_go_back(scene: &Scene) {
    let (place, [_, newest]) = scene.place();
    let name = newest.rsplit('/').next().unwrap().to_owned();
    let page = scene
        .store
        .relay(|head| (head.contains(".age") && !head.contains("range:")).then(REPLIES[3]));
    let refusal = scene
        .store
        .relay(move |head| head.contains(&name).then(|| Reply::error(403, "AccessDenied")));
    for relay in [page, refusal] {
        let failed = scene.store.serve_through(&relay, scene.restore(&place)).run();
        assert!(![0, 6].contains(&failed.code), "{failed}");
        assert_eq!(scene.assert_laws(&place, &failed).len(), 2);
    }
}

/// No record has the number of the new timeline, and the backup with the lower revision is removed.
fn restore_of_the_cluster_is_not_forgotten(scene: &Scene) {
    let (place, [precious, _, last]) = scene.place();
    for (snapshot, revision) in [(&precious, 1000), (&last, 2000)] {
        scene.change(&record_of(snapshot), |bytes| {
            let mut record: Value = serde_json::from_slice(bytes).unwrap();
            record["revision"] = revision.into();
            *bytes = record.to_string().into_bytes();
        });
    }
    for _ in 0..2 {
        let pruned = scene.run("prune", &place, "--keep-last 1").expect(0);
        assert_eq!(scene.assert_laws(&place, &pruned).len(), 2);
    }
}

fn halves_of_replaced_backups_do_not_fail_a_check(scene: &Scene) {
    let (place, [expired, interrupted, _, lost, _]) = scene.place();
    scene.store.remove(&expired);
    scene.store.remove(&record_of(&interrupted));
    // In a directory, an encrypted file without a JSON file is a foreign one.
    let is_bucket = scene.store.name != Store::directory().name;
    let checked = scene.run("check", &place, "--all").expect(0);
    let warnings = checked.stderr_text().matches("is incomplete").count();
    assert_eq!(warnings, 1 + usize::from(is_bucket), "{checked}");
    scene.store.remove(&lost);
    scene.run("check", &place, "--all").expect(6);
    // Nothing proves that a job has uploaded this snapshot, so it stays.
    let created = scene.run("create", &place, "--keep-last 1 --quiet").expect(0);
    let has_warning = created.stderr_text().contains("the JSON file is missing");
    assert_eq!(has_warning, is_bucket, "{created}");
    assert_eq!(scene.store.names(&place).len(), 3);
    scene.run("check", &place, "--all").expect(0);
}

fn listed_name_selects_its_backup(scene: &Scene) {
    let (place, [older, _]) = scene.place();
    let name = older.strip_suffix(".db.age").unwrap();
    assert_eq!(scene.good("check", name, ""), scene.good("list", &place, "")[..1]);
    let restored = Scene::restored(scene.store.serve(scene.restore(name)));
    assert!(restored.is_ok_and(|file| file.contains(name)));
    let (url, key) = (scene.store.url(name), scene.key.identity());
    for command in ["get lost --from", "snapshot status", "diff", "import --dry-run"] {
        let program = scene.member.tool(&format!("{command} {url} {key}"));
        scene.store.serve(program).run().expect(0);
    }
}

fn archived_backup_is_removed_and_a_refused_one_is_reported(scene: &Scene) {
    let (place, [older, _]) = scene.place();
    let through = |code: &'static str, program| {
        let name = older.rsplit('/').next().unwrap().to_owned();
        let relay = scene.store.relay(move |head| {
            (head.starts_with("GET") && head.contains(&name)).then(|| Reply::error(403, code))
        });
        scene.store.serve_through(&relay, program).run()
    };
    let prune = || scene.program("prune", &place, "--keep-last 1");
    through("AccessDenied", prune()).expect(7);
    let create = scene.program("create", &place, "--keep-last 1 --quiet");
    let created = through("AccessDenied", create).expect(0);
    assert!(created.stderr_text().contains("AccessDenied"), "{created}");
    assert_eq!(scene.store.names(&place).len(), 4);
    let is_azure = scene.store.url("").starts_with("az:");
    through(if is_azure { "BlobArchived" } else { "InvalidObjectState" }, prune()).expect(0);
    assert_eq!(scene.store.names(&place).len(), 2);
}

fn upload_of_an_interrupted_job_is_removed_after_a_day(scene: &Scene) {
    let (place, []) = scene.place();
    let is_record = |head: &str| StoreCall::of(head) == StoreCall::Put;
    let relay = scene.store.relay(move |head| is_record(head).then_some(Reply::Disconnect));
    scene.store.serve_through(&relay, scene.program("create", &place, "")).run().expect(3);
    scene.run("create", &place, "--keep-last 1").expect(0);
    let names = scene.store.names(&place);
    assert_eq!(names.len(), 3);
    // The same upload, years earlier.
    let label = scene.store.object(&format!("{place}/{}", names[0])).label();
    let (label, name) = (label.unwrap().unwrap(), names[0].split_once('Z').unwrap().1);
    let old = scene.store.object(&format!("{place}/etcd-20200101T000000Z{name}"));
    block_on(async {
        let mut upload = Upload::start_with_label(&old, false, &label).await.unwrap();
        upload.write(b"snapshot").await.unwrap();
        upload.finish().await.unwrap();
    });
    scene.run("prune", &place, "--keep-last 1").expect(0);
    assert_eq!(scene.store.names(&place), names);
}

fn assert_all_laws(store: &'static Store) {
    let scene = Scene::new(store);
    trouble_with_old_files_is_reported_and_prevents_nothing(&scene);
    changed_header_is_damage_with_and_without_a_key(&scene);
    backup_for_another_key_does_not_end_the_check(&scene);
    snapshots_of_other_programs_are_named_and_checked(&scene);
    unchecked_backup_displaces_none(&scene);
    restore_of_the_cluster_is_not_forgotten(&scene);
    halves_of_replaced_backups_do_not_fail_a_check(&scene);
    listed_name_selects_its_backup(&scene);
    // Only a server has requests.
    if store.name != Store::directory().name {
        archived_backup_is_removed_and_a_refused_one_is_reported(&scene);
        upload_of_an_interrupted_job_is_removed_after_a_day(&scene);
        each_request_can_fail(&scene);
        wrong_response_is_no_damage_and_no_reason_to_go_back(&scene);
        unreadable_backup_is_skipped_only_if_it_is_older(&scene);
    }
    damaged_member_displaces_nothing(&scene);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn directory_keeps_the_laws() {
    assert_all_laws(Store::directory());
}

#[test]
#[ignore = "slow: MinIO"]
fn minio_keeps_the_laws() {
    assert_all_laws(Store::minio());
}

#[test]
#[ignore = "slow: rclone"]
fn rclone_keeps_the_laws() {
    assert_all_laws(Store::rclone());
}

#[test]
#[ignore = "slow: Azurite"]
fn azurite_keeps_the_laws() {
    assert_all_laws(Store::azurite());
}
