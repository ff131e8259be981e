//! Listings, uploads and downloads with stores that fail for a while, or depart from the protocol.

use std::sync::atomic::{AtomicUsize, Ordering};

use etcdtool_backups::store::Upload;

use super::SERVERS;
use super::bucket::program;
use super::credentials::{list, with_keys};
use crate::support::{
    HttpMock, Program, Reply, Store, StoreCall, block_on, offline_line, stderr_of,
};

fn through(store: &Store, relay: &HttpMock, line: &str) -> Program {
    store.serve_through(relay, program(store, SERVERS.newest(), line))
}

/// A relay whose fault gets the number of each call of one kind, from 0.
fn counting(
    store: &Store,
    call: StoreCall,
    fault: impl Fn(usize) -> Option<Reply> + Send + Sync + 'static,
) -> HttpMock {
    let calls = AtomicUsize::new(0);
    store.relay(move |head| {
        let number = (StoreCall::of(head) == call).then(|| calls.fetch_add(1, Ordering::SeqCst));
        fault(number?)
    })
}

#[test]
fn incomplete_listing_is_an_error() {
    let s3 = |rest: &str| format!("<ListBucketResult><IsTruncated>true</IsTruncated>{rest}");
    let azure = |rest: &str| format!("<EnumerationResults><Blobs/>{rest}</EnumerationResults>");
    let token = "<NextContinuationToken>a</NextContinuationToken></ListBucketResult>";
    let prefixed = "<s3:ListBucketResult xmlns:s3='a'><s3:IsTruncated>true</s3:IsTruncated></s3:ListBucketResult>";
    let web_page = "<html><body>Sign in</body></html>".to_owned();
    for (scheme, page, expected) in [
        ("s3", s3("</ListBucketResult>"), "no token"),
        ("s3", s3(token), "repeated"),
        ("s3", prefixed.to_owned(), "no token"),
        ("s3", "<ListBucketResult><Name>b</Name>".into(), "cannot list"),
        ("s3", "<ListAllMyBucketsResult/>".into(), "not a bucket listing"),
        ("s3", web_page.clone(), "not a bucket listing"),
        ("s3", String::new(), "not a bucket listing"),
        ("az", azure(""), "no token"),
        ("az", azure("<NextMarker>a</NextMarker>"), "repeated"),
        ("az", web_page, "not a container listing"),
    ] {
        let mock = HttpMock::start(move |_| Reply::With(200, page.clone()));
        let program = with_keys(offline_line(&format!("backup list {scheme}://backups")))
            .env("AWS_ENDPOINT_URL", &mock.url)
            .env("AZURE_STORAGE_ENDPOINT", &mock.url)
            .env("AZURE_STORAGE_SAS_TOKEN", "sig=a");
        let message = stderr_of(program, 1);
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn listing_is_read_to_its_last_page() {
    let mock = HttpMock::start(|head| {
        let rest = if head.contains("continuation-token=a&") {
            // The name of a foreign folder does not matter.
            "<CommonPrefixes><Prefix>etcd//</Prefix></CommonPrefixes><NextContinuationToken/>"
        } else {
            "<IsTruncated>true</IsTruncated><NextContinuationToken>a</NextContinuationToken>"
        };
        Reply::With(200, format!("<ListBucketResult>{rest}</ListBucketResult>"))
    });
    stderr_of(with_keys(list(&mock)), 0);
    assert_eq!(mock.count(&[]), 2);
}

#[test]
fn foreign_keys_do_not_fail_a_listing() {
    let backup = "etcd-20240101T000000Z-cdf818194e3a8c32.db";
    let names = ["Icon\r", "a&#13;", "a&#x1;b", "a\u{7f}", backup, ".", "..", "&#46;", "/"];
    let entries =
        |entry: &str| names.map(|it| entry.replace("KEY", &format!("etcd/{it}"))).concat();
    let objects = entries(
        "<Contents><Key>KEY</Key><Size>1</Size><LastModified>2024-01-01T00:00:00Z</LastModified></Contents>",
    );
    let blobs = entries(
        "<Blob><Name>KEY</Name><Properties><Last-Modified>Mon, 01 Jan 2024 00:00:00 GMT</Last-Modified>\
         <Content-Length>1</Content-Length><Content-Type>a</Content-Type></Properties></Blob>",
    );
    let encoded = r#"<Blob><Name Encoded="true">etcd%2Fa%01</Name></Blob>"#;
    let s3 = format!("<ListBucketResult>{objects}</ListBucketResult>");
    let prefixed = s3.replace('<', "<s3:").replace("<s3:/", "</s3:");
    let azure = format!(
        "<EnumerationResults><Blobs>{blobs}{encoded}</Blobs><NextMarker/></EnumerationResults>"
    );
    for (scheme, page) in [("s3", s3), ("s3", prefixed), ("az", azure)] {
        let mock = HttpMock::start(move |head| match StoreCall::of(head) {
            StoreCall::List => Reply::With(200, page.clone()),
            _ => Reply::With(404, String::new()),
        });
        let program = with_keys(offline_line(&format!("backup list {scheme}://backups/etcd")))
            .env("AWS_ENDPOINT_URL", &mock.url)
            .env("AZURE_STORAGE_ENDPOINT", &mock.url)
            .env("AZURE_STORAGE_SAS_TOKEN", "sig=a");
        let listed = program.run().to_string();
        assert!(listed.contains(backup.trim_end_matches(".db")), "{listed}");
    }
}

#[test]
#[ignore = "slow: MinIO"]
fn lasting_conflict_at_the_completion_starts_a_new_upload() {
    let (store, conflict) = (Store::minio(), "ConditionalRequestConflict");
    for (status, code) in [(409, conflict), (404, "NoSuchUpload")] {
        let relay = counting(store, StoreCall::Complete, move |number| match number {
            0 => Some(Reply::error(409, conflict)),
            1 => Some(Reply::error(status, code)),
            _ => None,
        });
        let create = through(store, &relay, &format!("backup create STORE/conflict-{status}"));
        stderr_of(create.env("AWS_MAX_ATTEMPTS", "2"), 0);
        assert_eq!(relay.count(&["POST ", "?uploads"]), 2);
    }
}

#[test]
fn only_transient_refusals_are_retried() {
    for (status, code, attempts) in [
        (503, "SlowDown", 3),
        (400, "RequestTimeout", 3),
        (400, "ThrottlingException", 3),
        (400, "KMS.ThrottlingException", 3),
        (400, "KMS.DisabledException", 1),
        (409, "ConditionalRequestConflict", 3),
        (200, "InternalError", 3),
        (400, "InvalidArgument", 1),
        (404, "Unknown", 1),
    ] {
        let mock = HttpMock::start(move |_| Reply::error(status, code));
        let message = stderr_of(with_keys(list(&mock)).env("AWS_MAX_ATTEMPTS", "3"), 1);
        assert!(message.contains(code), "{message}");
        assert_eq!(mock.count(&[]), attempts, "{code}");
    }
}

#[test]
#[ignore = "slow: waits until the retries end"]
fn lasting_failure_ends_the_command() {
    let mock = HttpMock::start(|_| Reply::Disconnect);
    stderr_of(with_keys(list(&mock)), 3);
    assert!(mock.count(&[]) > 1);
}

#[test]
#[ignore = "slow: MinIO"]
fn upload_outlasts_an_outage() {
    let store = Store::minio();
    let outage = |number| (number < 6).then(|| Reply::error(503, "SlowDown"));
    let relay = counting(store, StoreCall::Part, outage);
    let save = through(store, &relay, "snapshot save STORE/outage/a.db");
    stderr_of(save.without_env("AWS_MAX_ATTEMPTS"), 0);
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn advancing_download_is_resumed_unless_the_object_changes() {
    for store in Store::SERVERS.map(|it| it()) {
        let save = program(store, SERVERS.newest(), "snapshot save STORE/resumed/a.db");
        stderr_of(save, 0);
        let status = "snapshot status STORE/resumed/a.db";
        let step = store.read("resumed/a.db").len() as u64 / 4;
        let cutting = counting(store, StoreCall::Get, move |_| Some(Reply::Cut(step)));
        stderr_of(through(store, &cutting, status), 0);
        assert!(cutting.count(&["range: bytes="]) >= 4, "{}", store.name);

        let replacing = counting(store, StoreCall::Get, move |number| {
            if number == 1 {
                let size = store.read("resumed/a.db").len();
                store.write("resumed/a.db", vec![0; size]);
            }
            Some(Reply::Cut(step))
        });
        let message = stderr_of(through(store, &replacing, status), 1);
        assert!(message.contains("was replaced"), "{message}");
    }
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn range_is_read_and_a_missing_object_is_removed() {
    for store in Store::SERVERS.map(|it| it()) {
        store.write("range/a", "0123456789");
        assert_eq!(store.object("range/a").read_range(7..9).unwrap(), b"78");
        store.remove("range/a");
        store.remove("range/a");
        assert_eq!(store.object("range/a").size().unwrap(), None);
    }
}

#[test]
#[ignore = "slow: MinIO"]
fn upload_is_completed_without_a_refused_condition() {
    let store = Store::minio();
    let relay = store.relay(|head| {
        let is_conditional = head.contains("if-none-match");
        is_conditional.then(|| Reply::error(400, "NotImplemented"))
    });
    stderr_of(through(store, &relay, "backup create STORE/condition"), 0);
    assert!(relay.has_seen(&["if-none-match"]));
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn upload_recognizes_its_object_after_a_lost_response() {
    for store in Store::SERVERS.map(|it| it()) {
        for (name, flag, lost) in
            [("a", "--yes", 1), ("b", "--no-overwrite", 1), ("c", "--no-overwrite", usize::MAX)]
        {
            let lose = move |number| (number < lost).then_some(Reply::Cut(0));
            let relay = counting(store, StoreCall::Complete, lose);
            let save = format!("snapshot save STORE/lost/{name}.db {flag}");
            stderr_of(through(store, &relay, &save), 0);
        }
        // The object of the earlier upload has the same name and size.
        let relay = counting(store, StoreCall::Complete, |_| Some(Reply::Disconnect));
        stderr_of(through(store, &relay, "snapshot save STORE/lost/a.db"), 3);
    }
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn object_that_appears_during_an_upload_is_kept() {
    for (store, call) in [
        (Store::minio(), StoreCall::Complete),
        (Store::azurite(), StoreCall::Complete),
        // It ignores the condition, so only the check before the completion helps.
        (Store::rclone(), StoreCall::Part),
    ] {
        let relay = counting(store, call, move |_| {
            store.write("race/a.db", "of another job");
            None
        });
        let save = "snapshot save STORE/race/a.db --no-overwrite";
        stderr_of(through(store, &relay, save), 5);
        assert_eq!(store.read("race/a.db"), b"of another job");
    }
}

#[test]
#[ignore = "slow: Azurite"]
fn real_listing_without_its_marker_is_an_error() {
    let store = Store::azurite();
    let edit = |_| Some(Reply::Edit(|page| page.replace("NextMarker", "Other")));
    let relay = counting(store, StoreCall::List, edit);
    let message = stderr_of(through(store, &relay, "backup list STORE/marker"), 1);
    assert!(message.contains("incomplete"), "{message}");
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn every_store_lists_only_the_objects_directly_below_a_path() {
    let servers = Store::SERVERS.map(|it| it());
    for store in servers.into_iter().chain([Store::directory()]) {
        for path in ["direct/b", "direct/a", "direct/below/c", "direct-beside/d"] {
            store.write(path, path);
        }
        assert_eq!(store.names("direct"), ["a", "b"], "{}", store.name);
        assert_eq!(store.read("direct/a"), b"direct/a");
    }
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn parts_are_joined_in_their_order() {
    let bytes = [vec![1; 8 << 20], vec![2; 8 << 20], vec![3]].concat();
    for store in Store::SERVERS.map(|it| it()) {
        let object = store.object("parts/a");
        block_on(async {
            let mut upload = Upload::start(&object, false).await.unwrap();
            upload.write(&bytes).await.unwrap();
            upload.finish().await.unwrap();
        });
        assert!(store.read("parts/a") == bytes, "{}", store.name);
    }
}

#[test]
#[ignore = "slow: MinIO, rclone and Azurite"]
fn data_that_is_damaged_on_its_way_is_sent_again_or_fails() {
    for store in Store::SERVERS.map(|it| it()) {
        for call in [StoreCall::Part, StoreCall::Put] {
            let place = format!("damaged/{call:?}");
            let create = format!("backup create STORE/{place} --keep-last 1");
            let once = counting(store, call, |number| (number == 0).then_some(Reply::Damage));
            stderr_of(through(store, &once, &create), 0);
            let good = store.names(&place);
            let always = counting(store, call, |_| Some(Reply::Damage));
            stderr_of(through(store, &always, &create), 1);
            assert!(store.names(&place).starts_with(&good), "{}", store.name);
            let check = format!("backup check STORE/{place}/{}", good[0]);
            stderr_of(program(store, SERVERS.newest(), &check), 0);
        }
    }
}
