//! Members whose responses real ones give only for a moment, or never.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::thread;

use super::{expect, findings};
use crate::support::{Cluster, newest, offline_line, run};

/// An empty SETTINGS frame, with which an HTTP/2 server begins.
const SETTINGS: [u8; 9] = [0, 0, 0, 4, 0, 0, 0, 0, 0];

/// Starts a member that accepts gRPC connections, answers no call, and serves metrics. Returns
/// `HOST:PORT`.
fn silent_member(write_metrics: fn(&mut TcpStream)) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            thread::spawn(move || {
                let mut request = [0; 4096];
                let length = stream.read(&mut request).unwrap_or(0);
                if request[..length].starts_with(b"GET /metrics ") {
                    let _ = stream.write_all(b"HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n");
                    return write_metrics(&mut stream);
                }
                let _ = stream.write_all(&SETTINGS);
                while stream.read(&mut request).is_ok_and(|length| length > 0) {}
            });
        }
    });
    address
}

#[test]
#[ignore = "full: faults and timeouts"]
fn member_that_defragments_is_not_called_frozen() {
    let member = silent_member(|stream| {
        let _ = stream.write_all(b"etcd_disk_defrag_inflight 1\n");
    });
    let text = "the member is defragmenting its database, and will respond when it is done: do not restart it";
    let get = format!("get k --endpoints {member} --command-timeout 3s");
    let get = offline_line(&get).run().expect(3);
    assert!(get.stderr_text().contains(text), "{get}");
    // A liveness probe would restart it.
    let live = format!("health --live --endpoints {member} --command-timeout 3s");
    offline_line(&live).run().expect(0);
    let ready = format!("health --ready --endpoints {member} --command-timeout 3s");
    offline_line(&ready).run().expect(6);

    let cluster = Cluster::start(&newest(), 3, &[]);
    let address = cluster.endpoints[2].trim_start_matches("http://");
    let health = format!(
        "health --sample 0 -o json --endpoints {} --endpoint-map {address}={member}",
        cluster.endpoints[0]
    );
    let health = run(&cluster, &health).expect(6);
    expect(&health, "members", "warn", text);
}

#[test]
fn endless_metrics_are_refused() {
    let member = silent_member(|stream| {
        let line = b"etcd_server_quota_backend_bytes 1\n".repeat(1000);
        while stream.write_all(&line).is_ok() {}
    });
    let cluster = Cluster::start(&newest(), 1, &[]);
    let health = format!("health --sample 0 -o json --metrics-url http://{member}");
    let found = findings(&run(&cluster, &health), "metrics");
    assert!(found[0].1.contains("larger than 32 MiB"), "{found:?}");
}
