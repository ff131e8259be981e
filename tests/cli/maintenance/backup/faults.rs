//! Whatever fails on the way to the bucket, no incomplete backup counts as good, and no good one is
//! gone.

use std::sync::atomic::{AtomicBool, Ordering};

use rustix::process::Signal;

use super::SERVERS;
use super::bucket::{copy, listed, program};
use crate::maintenance::snapshot::interrupted::damaging_endpoint;
use crate::support::{
    Cluster, HttpMock, Reply, Running, Store, newest, stderr_of, wait_for, write_keys,
};

fn is_second_part(head: &str) -> bool {
    head.contains("partNumber=2")
}

const ABORT: [&str; 2] = ["DELETE ", "uploadId="];

#[test]
#[ignore = "slow: MinIO"]
fn failed_uploads_leave_the_good_backup() {
    let minio = Store::minio();
    // Its snapshot has two parts.
    let server = Cluster::start(&newest(), 1, &[]);
    write_keys(&server, (1..10).map(|it| vec![it]), &[b'x'; 1_000_000]);
    let at =
        |store: &HttpMock, line: &str| minio.serve_through(store, program(minio, &server, line));
    let create = "backup create s3://backups/faults --keep-last 1";

    // Uploads and downloads continue after one broken connection, and without conditional writes.
    let (is_first_part, is_first_download) = (AtomicBool::new(true), AtomicBool::new(true));
    let flaky = minio.relay(move |head| {
        let is_download =
            head.starts_with("GET") && head.contains(".db ") && !head.contains("range:");
        if is_download && is_first_download.swap(false, Ordering::SeqCst) {
            Some(Reply::Cut(1_000_000))
        } else if is_second_part(head) && is_first_part.swap(false, Ordering::SeqCst) {
            Some(Reply::Disconnect)
        } else {
            head.contains("if-none-match").then(|| Reply::error(501, "NotImplemented"))
        }
    });
    stderr_of(at(&flaky, create), 0);
    stderr_of(at(&flaky, "backup check s3://backups/faults"), 0);
    assert!(flaky.has_seen(&["partNumber=2"]) && flaky.has_seen(&["range: bytes=99"]));
    let (names, backups) = (minio.names("faults"), listed(minio, "faults"));
    let assert_unchanged = || assert_eq!(minio.names("faults"), names);

    let broken = minio.relay(|head| is_second_part(head).then_some(Reply::Disconnect));
    stderr_of(at(&broken, create), 3);
    assert!(broken.has_seen(&ABORT));
    assert_unchanged();

    let full =
        minio.relay(|head| is_second_part(head).then(|| Reply::error(507, "XMinioStorageFull")));
    assert!(stderr_of(at(&full, create), 1).contains("XMinioStorageFull"));
    assert_unchanged();

    let changing = damaging_endpoint(&server);
    let damaged = program(minio, &server, &format!("{create} --endpoints {changing}"));
    assert!(stderr_of(damaged, 1).contains("the snapshot is damaged"));
    assert_unchanged();

    for (signal, code) in [(Signal::TERM, 143), (Signal::KILL, 137)] {
        let stalled = minio.relay(|head| is_second_part(head).then_some(Reply::Silence));
        let running = Running::start(at(&stalled, create));
        wait_for("the second part", || stalled.has_seen(&["partNumber=2"]));
        assert_eq!(running.signal(signal).0, code);
        assert_eq!(stalled.has_seen(&ABORT), signal == Signal::TERM);
        assert_unchanged();
    }

    // A failed download is no damage.
    let cutting = minio.relay(|head| {
        let is_resumed = head.contains("range: bytes=99");
        Some(if is_resumed { Reply::Disconnect } else { Reply::Cut(100_000) })
    });
    stderr_of(at(&cutting, "backup check s3://backups/faults"), 3);
    assert_eq!(listed(minio, "faults"), backups);
}

#[test]
#[ignore = "slow: MinIO"]
fn failures_after_the_upload_are_reported() {
    let minio = Store::minio();
    let server = SERVERS.newest();
    let first = program(minio, server, "backup create s3://backups/original -o json");
    copy(minio, &first.run().expect(0).json(), "late", 1);
    let at = |store: &HttpMock, command: &str| {
        let program = program(minio, server, &format!("backup {command} s3://backups/late"));
        minio.serve_through(store, program)
    };
    let problems = || {
        Vec::from_iter(
            listed(minio, "late").iter().map(|it| it["error"].as_str().map(str::to_owned)),
        )
    };

    let undeletable =
        minio.relay(|head| head.starts_with("DELETE").then(|| Reply::error(403, "AccessDenied")));
    let refused = stderr_of(at(&undeletable, "create --keep-last 1"), 7);
    assert!(refused.contains("the backup is complete: cannot remove"), "{refused}");
    stderr_of(at(&undeletable, "prune --keep-last 1"), 7);
    assert_eq!(problems(), [None, None]);

    // An unreadable JSON file must not lead to an older backup.
    let unreadable = minio.relay(|head| head.contains(".json ").then_some(Reply::Disconnect));
    stderr_of(at(&unreadable, "restore --members a=http://a:1"), 3);

    let is_record = |head: &str| head.starts_with("PUT") && head.contains(".json ");
    let without_record = minio.relay(move |head| is_record(head).then_some(Reply::Disconnect));
    let failed = stderr_of(at(&without_record, "create --keep-last 1"), 3);
    assert_eq!(problems(), [None, None, Some("the JSON file is missing".to_owned())]);
    let left = format!(
        "{} was stored, but its JSON file may be missing",
        minio.names("late").last().unwrap()
    );
    assert!(failed.contains(&left) && failed.contains("list s3://backups/late"), "{failed}");

    let is_completion = |head: &str| head.starts_with("POST") && head.contains("uploadId=");
    let stalled = minio.relay(move |head| is_completion(head).then_some(Reply::Silence));
    let running = Running::start(at(&stalled, "create"));
    wait_for("the completion", || stalled.has_seen(&["POST ", "uploadId="]));
    let (code, _, stderr) = running.signal(Signal::TERM);
    assert!(code == 143 && stderr.contains(".db may have been stored"), "{stderr}");

    let refusing =
        minio.relay(move |head| is_completion(head).then(|| Reply::error(403, "AccessDenied")));
    let refused = stderr_of(at(&refusing, "create"), 7);
    assert!(!refused.contains("been stored"), "{refused}");
}

#[test]
#[ignore = "slow: MinIO"]
fn refused_write_succeeds_only_if_the_store_has_the_same_bytes() {
    let minio = Store::minio();
    let create = |store: &HttpMock| {
        let create = program(minio, SERVERS.newest(), "backup create s3://backups/immutable");
        minio.serve_through(store, create)
    };
    let is_record = |head: &str| head.starts_with("PUT") && head.contains(".json ");
    let refusal = || Reply::error(403, "AccessDenied");

    let is_first = AtomicBool::new(true);
    let losing = minio.relay(move |head| {
        is_record(head)
            .then(|| if is_first.swap(false, Ordering::SeqCst) { Reply::Cut(0) } else { refusal() })
    });
    let saved = stderr_of(create(&losing), 0);
    assert!(!saved.contains("warning"), "{saved}");
    assert_eq!(losing.count(&["PUT ", ".json "]), 2);

    let occupied = minio.relay(move |head| {
        if !is_record(head) {
            return None;
        }
        let path = head.split(' ').nth(1)?.strip_prefix("/backups/")?;
        let size = head.lines().find_map(|it| it.strip_prefix("content-length: "))?;
        minio.write(path, vec![b' '; size.parse().unwrap()]);
        Some(refusal())
    });
    stderr_of(create(&occupied), 7);
}
