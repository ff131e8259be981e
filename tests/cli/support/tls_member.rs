//! A cluster of one member with TLS and plain ports and sockets, and with a test's own
//! certificates.

use std::path::Path;

use super::cluster::Cluster;
use super::ports::free_ports;
use super::process::wait_for;
use super::program::offline;
use super::versions::Version;

/// etcd reads its certificate files again for every connection, so tests can replace them.
pub(crate) struct TlsMember {
    pub(crate) cluster: Cluster,
    /// `127.0.0.1:PORT` with TLS.
    pub(crate) tls: String,
    /// `[::1]:PORT` with TLS.
    pub(crate) tls6: String,
    /// `127.0.0.1:PORT` without TLS.
    pub(crate) plain: String,
}

impl TlsMember {
    /// Starts the member with these flags of etcd. From etcd 3.6 on it also has the sockets
    /// `tls.sock` and `plain.sock` in the folder.
    pub(crate) fn start(version: &Version, folder: &Path, flags: &[String]) -> Self {
        let base = free_ports(3);
        let [plain, tls] = [base, base + 2].map(|port| format!("127.0.0.1:{port}"));
        let tls6 = format!("[::1]:{}", base + 2);
        let mut urls = format!("http://{plain},https://{tls},https://{tls6}");
        if version.at_least(&[3, 6]) {
            let folder = folder.display();
            urls += &format!(",unix://{folder}/plain.sock,unixs://{folder}/tls.sock");
        }
        let mut arguments = vec!["--base-port".to_owned(), base.to_string()];
        arguments.push(format!("--etcd-arg=--listen-client-urls={urls}"));
        arguments.extend(flags.iter().map(|flag| format!("--etcd-arg={flag}")));
        let arguments: Vec<_> = arguments.iter().map(String::as_str).collect();
        let cluster = Cluster::start(version, 1, &arguments);
        wait_for("the TLS port", || accepts_tls(&tls));
        Self { cluster, tls, tls6, plain }
    }
}

/// The plain port is ready first; for the TLS port etcd reads the certificate files once more.
fn accepts_tls(address: &str) -> bool {
    let line = ["get", "k", "--insecure-skip-tls-verify", "-q", "--endpoints"];
    let finished = offline(line.into_iter().chain([address])).run();
    finished.code == 0 || finished.stderr_text().contains("client certificate")
}
