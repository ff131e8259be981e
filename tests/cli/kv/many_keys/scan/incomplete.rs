//! A server that returns fewer keys than it has counted.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::support::{
    Action, Cluster, Proxy, Servers, drop_in, require_etcd, run, words, write_keys,
};

static SERVERS: Servers = Servers::new();

const KEYS: u8 = 120;
/// The tag of `RangeResponse.count`.
const COUNT: u8 = 0x20;

fn write(server: &Cluster, prefix: &str) {
    let keys = (0..KEYS).map(|number| format!("{prefix}{number:03}").into_bytes());
    write_keys(server, keys, &[b'v'; 4000]);
}

/// Adds one to the count of the whole range. `breaks_off`: the first response ends after some of
/// its keys.
fn counting_one_more(server: &Cluster, breaks_off: bool) -> Proxy {
    let breaks_off = Arc::new(AtomicBool::new(breaks_off));
    Proxy::filtering(&server.endpoints[0], move |chunk, before| {
        if before > 50_000 && breaks_off.swap(false, Ordering::SeqCst) {
            return Action::Disconnect;
        }
        if let Some(place) = chunk.windows(2).position(|field| field == [COUNT, KEYS]) {
            chunk[place + 1] += 1;
        }
        Action::Forward
    })
}

#[test]
fn pages_that_end_early_are_an_error() {
    SERVERS.each(|server| {
        write(server, "early/");
        // The request for the keys after the first page finds none.
        let (proxy, _) = Proxy::replacing(&server.endpoints[0], b"early/099\0", b"early/999\0");
        for line in [
            "get early/ --prefix --keys-only",
            "get early/ --prefix --limit 101",
            "count early/ --prefix --grep v",
            "ls early/",
        ] {
            let line = format!("{line} --endpoints {}", proxy.endpoint());
            let failed = run(server, &line).expect(1);
            assert!(failed.stderr_text().contains("but returned only 100"), "{failed}");
        }
        let line = format!("get early/ --prefix --limit 100 --endpoints {}", proxy.endpoint());
        run(server, &line).expect(0);
    });
}

#[test]
#[ignore = "needs: etcd 3.7 or later"]
fn each_way_of_reading_is_compared_with_the_count() {
    require_etcd(&[3, 7]);
    let server = SERVERS.newest();
    write(server, "count/");
    for (flags, breaks_off) in
        [("", false), ("--stream", false), ("--sort-by modify", false), ("", true)]
    {
        let proxy = counting_one_more(server, breaks_off).endpoint();
        let line = format!("get count/ --prefix {flags} --endpoints {proxy}");
        let failed = run(server, &line).expect(1);
        let cause = "the server counted 121 keys, but returned only 120";
        let stderr = failed.stderr_text();
        assert!(stderr.contains(cause), "{line}: {stderr}");
    }
    let proxy = counting_one_more(server, false).endpoint();
    let get = drop_in(server, words("get count/ --prefix"));
    get.env("ETCDCTL_ENDPOINTS", proxy).run().expect(0);
}
