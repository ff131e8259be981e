//! A check whose request fails has not passed, and has not found a problem either.

use std::time::Duration;

use tokio::net::TcpStream;

use super::Site;
use crate::recovery::assert_ends;
use crate::support::{
    Action, Finished, HttpMock, NewMember, Proxy, Reply, StoreCall, USUAL_ELECTIONS, free_url,
    grpc_proxy, newest, tool, words,
};

const UNKNOWN: u32 = 2;
const PERMISSION_DENIED: u32 = 7;

/// Flags that send all requests for the site's member to `proxy`.
fn through(site: &Site, proxy: &str) -> String {
    let member = site.cluster.endpoints[0].trim_start_matches("http://");
    format!("--endpoints {proxy} --endpoint-map {member}={proxy}")
}

/// Flags that make each call of `method` fail with this gRPC status.
fn failing(site: &Site, method: &'static str, code: u32, message: &'static str) -> String {
    let member = site.cluster.endpoints[0].trim_start_matches("http://").to_owned();
    let proxy = grpc_proxy::start(move |call| {
        let member = member.clone();
        async move {
            if call.text().contains(method) {
                return call.refuse(code, message);
            }
            call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
        }
    });
    through(site, &proxy.to_string())
}

fn unchecked_warnings(finished: &Finished) -> usize {
    finished.stderr_text().matches("warning: could not check whether").count()
}

#[test]
fn denied_status_is_not_called_a_lost_majority() {
    let site = Site::start(&[]);
    let flags = failing(&site, "/Status", PERMISSION_DENIED, "etcdserver: permission denied");
    let add = format!("member add m2 --learner --peer-urls {} {flags}", free_url());
    assert_ends(site.run(&add), 5, &["a user that has the root role"]);
}

#[test]
fn failed_check_of_the_role_root_causes_a_warning() {
    let site = Site::start(&[]);
    let flags = failing(&site, "/HashKV", UNKNOWN, "broken");
    for (line, code) in [("space reclaim --dry-run", 0), ("member replace m1 --dry-run", 5)] {
        let checked = site.run(line).expect(code);
        assert_eq!(unchecked_warnings(&checked), 0, "{checked}");
        let unchecked = site.run(&format!("{line} {flags}")).expect(code);
        assert_eq!(unchecked_warnings(&unchecked), 1, "{unchecked}");
    }
}

#[test]
#[ignore = "slow: waits for timeouts"]
fn metrics_that_time_out_cause_a_warning() {
    let site = Site::start(&[USUAL_ELECTIONS]);
    let proxy = Proxy::filtering(&site.cluster.endpoints[0], |chunk, _| {
        if chunk.starts_with(b"HTTP/1.") { Action::Hold } else { Action::Forward }
    });
    let peer_url = free_url();
    let added = site.run(&format!("member add m2 --learner --peer-urls {peer_url}")).expect(0);
    let _learner = NewMember::start(&newest(), added.stdout_text(), &peer_url);

    let flags = through(&site, &proxy.endpoint());
    let promoted = site.run(&format!("member promote m2 --wait {flags}")).expect(0);
    assert_eq!(unchecked_warnings(&promoted), 1, "{promoted}");
}

#[test]
fn failed_search_for_backups_below_an_object_causes_a_warning() {
    const UPLOAD: &str = "<Result><UploadId>1</UploadId><ETag>1</ETag></Result>";
    let site = Site::start(&[]);
    for (status, code, warnings) in [(403, "AccessDenied", 0), (500, "InternalError", 1)] {
        let store = HttpMock::start(move |head| match StoreCall::of(head) {
            StoreCall::List => Reply::error(status, code),
            StoreCall::Head => Reply::With(404, String::new()),
            StoreCall::Start | StoreCall::Complete => Reply::With(200, UPLOAD.to_owned()),
            _ => Reply::Headers(&["ETag: \"1\""]),
        });
        let save = tool(&site.cluster, words("snapshot save s3://backups/etcd"))
            .env("AWS_ENDPOINT_URL", &store.url)
            .env("AWS_EC2_METADATA_SERVICE_ENDPOINT", &store.url)
            .env("AWS_ACCESS_KEY_ID", "key")
            .env("AWS_SECRET_ACCESS_KEY", "secret")
            .env("AWS_MAX_ATTEMPTS", "1");
        let saved = save.run().expect(0);
        assert_eq!(unchecked_warnings(&saved), warnings, "{saved}");
    }
}
