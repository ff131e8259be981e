//! `--via kube://NAMESPACE/pod/NAME`. A script stands in for kubectl, and its forwarded ports are
//! the member's own.

use std::fs;

use super::{authority, client, start_member};
use crate::support::{Members, Program, wait_for, write_script};

/// Forwarding any port but the client port takes longer than reading a peer certificate may.
const KUBECTL: &str = r#"#!/bin/sh
case $1 in
get) echo '{"metadata": {"name": "etcd"}, "status": {"phase": "Running"}}' ;;
port-forward)
    port=${4#:}
    [ "$port" = "$CLIENT_PORT" ] || sleep 2
    echo "Forwarding from 127.0.0.1:$port -> $port"
    exec sleep 600
esac
"#;

/// Members that require client certificates, and whose peers use TLS.
fn start(size: usize) -> Members {
    let mut members = Members::planned(size);
    for url in members.client_urls.iter_mut().chain(&mut members.peer_urls) {
        *url = url.replace("http:", "https:");
    }
    let authority = authority(&members);
    for place in 0..size {
        start_member(&mut members, place, &authority, "localhost", &[], &["--peer-auto-tls"]);
    }
    let get = format!("get k --tls-server-name localhost --endpoints {}", members.client_urls[0]);
    wait_for("the member", || client(&members, &get).run().code == 0);
    write_script(&members.folder().join("kubectl"), KUBECTL);
    members
}

fn through_pod(members: &Members, line: &str) -> Program {
    let port = members.client_urls[0].rsplit(':').next().unwrap();
    client(members, &format!("{line} --via kube://shop/pod/etcd:{port}"))
        .env("PATH", format!("{}:/usr/bin:/bin", members.folder().display()))
        .env("CLIENT_PORT", port)
}

#[test]
fn probe_for_the_name_of_the_pod_presents_the_client_certificate() {
    let members = start(1);
    through_pod(&members, "get k").run().expect(0);
    let log = fs::read_to_string(members.log(0)).unwrap();
    assert!(!log.contains("provide a certificate"), "{log}");
}

#[test]
#[ignore = "full: takes several seconds"]
fn health_waits_for_kubectl_and_advises_a_service() {
    let members = start(3);
    let health = through_pod(&members, "health --sample 0 -o json").run();
    let report = health.stdout_text();
    assert!(report.contains("--via kube://shop/SERVICE"), "{health}");
    assert!(!report.contains("--endpoint-map"), "{health}");
    assert!(!report.contains("the tunnel did not open"), "{health}");
}
