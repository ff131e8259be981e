//! The storage version, which a new member records only after it has begun to serve requests.

use std::io::{BufRead, BufReader};

use serde_json::Value;

use super::metrics::send_get;
use super::process::wait_for;

/// Waits until a new member has recorded its storage version, which exists since etcd 3.6. This
/// takes a peer URL without TLS, because a client URL may serve only gRPC.
///
/// If the election ends before the database's first commit, etcd fails to record the version, and
/// tries again after 4 s. Until then, a snapshot has no version, and the status can say 3.5.
pub(crate) fn wait_for_storage_version(peer_url: &str) {
    wait_for("the storage version", || {
        // Stop at the end of the JSON, because a peer port can keep the connection open for 5 s.
        let mut response = Vec::new();
        BufReader::new(send_get(peer_url, "/version")).read_until(b'}', &mut response).unwrap();
        let response = String::from_utf8(response).unwrap();

        let (_, body) = response.split_once("\r\n\r\n").unwrap();
        let versions: Value = serde_json::from_str(body).unwrap();
        versions.get("storage").is_none_or(|storage| *storage == versions["etcdcluster"])
    });
}
