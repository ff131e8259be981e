//! Which reads are sent to kine again, and which only once.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::net::UnixStream;

use super::{Kine, each};
use crate::support::grpc_proxy::{self, Call, Done};
use crate::support::{Program, stderr_of};

const OUT_OF_RANGE: u32 = 11;
const FUTURE_REVISION: &str = "etcdserver: mvcc: required revision is a future revision";
/// Part of each range that probes the order. These ranges lie around kine's own `/registry/health`.
const PROBE: &str = "healt";

/// A proxy that records the calls. It refuses the first reads of `/busy`, as kine 0.14 does while
/// other clients write.
#[derive(Clone)]
struct Recorder {
    socket: String,
    refusals: usize,
    calls: Arc<Mutex<Vec<String>>>,
}

impl Recorder {
    fn refusing(kine: &Kine, refusals: usize) -> Self {
        let socket = kine.endpoint.trim_start_matches("unix://").to_owned();
        Self { socket, refusals, calls: Arc::default() }
    }

    fn tool(&self, kine: &Kine, line: &str) -> Program {
        let recorder = self.clone();
        let address = grpc_proxy::start(move |call| recorder.clone().handle(call));
        kine.tool(line).env("ETCDTOOL_ENDPOINTS", address.to_string())
    }

    async fn handle(self, call: Call) -> Done {
        let text = call.text();
        self.calls.lock().unwrap().push(text.clone());
        if text.contains("/busy") && self.calls_with("/busy") <= self.refusals {
            return call.refuse(OUT_OF_RANGE, FUTURE_REVISION);
        }
        call.forward(UnixStream::connect(&self.socket).await?, Duration::ZERO).await
    }

    fn calls_with(&self, text: &str) -> usize {
        self.calls.lock().unwrap().iter().filter(|call| call.contains(text)).count()
    }
}

#[test]
#[ignore = "full: kine"]
fn read_refused_for_a_future_revision_is_repeated_but_not_forever() {
    let kine = Kine::start("0.14");
    let revision = kine.put("/busy/k", "v");

    let at_revision = format!("get /busy/k --rev {revision}");
    for line in ["get /busy/k", "get /busy/ --prefix", &at_revision] {
        let found = Recorder::refusing(&kine, 4).tool(&kine, line).run().expect(0);
        assert_eq!(found.stdout_text(), "/busy/k\nv\n");
    }

    let stderr = stderr_of(kine.tool("get /busy/k --rev 1000"), 1);
    assert!(stderr.contains("future revision"), "{stderr}");
}

#[test]
#[ignore = "full: kine"]
fn order_of_the_database_is_probed_once_for_a_connection() {
    each(|kine| {
        kine.put("/p/a/k", "v");
        let probes = |line: &str| {
            let recorder = Recorder::refusing(kine, 0);
            recorder.tool(kine, line).run().expect(0);
            recorder.calls_with(PROBE)
        };

        let for_one_read = probes("get /p/a --prefix");
        assert!(for_one_read > 0);
        assert_eq!(probes("copy /p/a /p/b --prefix --dry-run"), for_one_read);
    });
}
