//! A pod in which nothing listens. kubectl reports the first refused connection, and closes further
//! ones without a message while it exits. A script stands in for kubectl, and stays in that state.

use std::fs;
use std::net::TcpListener;

use super::failed_step;
use crate::support::{offline_line, wait_for, write_script};

const KUBECTL: &str = r#"#!/bin/sh
case $1 in
get) echo '{"metadata": {"name": "etcd"}}' ;;
port-forward)
    echo "Forwarding from 127.0.0.1:$LOCAL_PORT -> 2379"
    until [ -e accepted ]; do sleep 0.01; done
    echo "an error occurred forwarding $LOCAL_PORT -> 2379: connection refused" >&2
    : >reported
    exec sleep 600
esac
"#;

/// With TLS, the first connection only reads the names in the pod's certificate.
#[test]
fn refusal_of_an_earlier_connection_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    write_script(&folder.path().join("kubectl"), KUBECTL);

    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let signs = folder.path().to_owned();
    std::thread::spawn(move || {
        for _socket in listener.incoming() {
            fs::write(signs.join("accepted"), "").unwrap();
            wait_for("kubectl's message", || signs.join("reported").exists());
        }
    });

    let ping = offline_line("ping -o json --via kube://shop/pod/etcd --insecure-skip-tls-verify")
        .in_folder(folder.path())
        .env("PATH", format!("{}:/usr/bin:/bin", folder.path().display()))
        .env("LOCAL_PORT", port.to_string())
        .env("ETCDTOOL_DIAL_TIMEOUT", "20s")
        .env("ETCDTOOL_COMMAND_TIMEOUT", "60s");
    assert_eq!(failed_step(&ping.run().expect(3)), "connect: kubectl: connection refused");
}
