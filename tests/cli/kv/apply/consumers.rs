//! Deploys the manual's recipes to the real Traefik and the real CoreDNS, and checks what they
//! serve.

use std::net::{Ipv4Addr, TcpStream, UdpSocket};
use std::time::Duration;

use serde_json::{Value, json};

use super::Checkout;
use super::recipe::follow_recipe;
use crate::support::{
    Cluster, Program, Running, free_ports, http_get, installed_tool, newest, put, tool, wait_for,
    words,
};

fn apply(line: &str, checkout: &Checkout, cluster: &Cluster) -> i32 {
    tool(cluster, words(line)).in_folder(&checkout.path("")).run().code
}

#[test]
#[ignore = "slow: starts Traefik"]
fn traefik_serves_the_documents_and_their_overlay() {
    let traefik = installed_tool("traefik/bin/traefik", "Traefik");
    let (cluster, checkout) = (Cluster::start(&newest(), 1, &[]), Checkout::with(&[]));
    let line = follow_recipe("Traefik", &checkout, &cluster);
    let [web, api] = [(); 2].map(|()| format!("127.0.0.1:{}", free_ports(1)));
    let etcd = cluster.endpoints[0].trim_prefix("http://");
    let flags = format!(
        "--global.checkNewVersion=false --global.sendAnonymousUsage=false --api.insecure \
         --providers.etcd.endpoints={etcd} --providers.providersThrottleDuration=100ms \
         --entrypoints.web.address={web} --entrypoints.traefik.address={api}"
    );
    let _traefik =
        Running::start(Program::new(traefik, words(&flags)).env("HOME", checkout.path("")));
    wait_for("Traefik's API", || TcpStream::connect(&api).is_ok());
    let served = |pointer: &str| {
        let response = http_get(&api, "/api/rawdata");
        response.split_once("\r\n\r\n")?.1.parse::<Value>().ok()?.pointer(pointer).cloned()
    };
    wait_for("the router", || served("/routers/shop@etcd").is_some());
    assert!(served("/routers/shop@etcd/tls").is_some());

    checkout.write(
        "traefik/http/routers/debug.yaml",
        b"rule: Host(`debug.test`)\nservice: shop\ntls: {}\n",
    );
    assert_eq!(apply(&line, &checkout, &cluster), 5);
    checkout.write("traefik/http/routers/debug.yaml", b"rule: Host(`debug.test`)\nservice: shop\n");
    let servers =
        b"loadBalancer:\n  servers: [{url: 'http://127.0.0.1:9'}, {url: 'http://127.0.0.1:10'}]\n";
    checkout.write("traefik/http/services/shop.yaml", servers);
    checkout.write("traefik/http/README.md", b"As a key, this would stop Traefik from loading.");
    assert_eq!(apply(&line, &checkout, &cluster), 0);
    wait_for("the second router", || served("/routers/debug@etcd").is_some());

    checkout.write("prod/http/routers.yaml", b"debug: null\n");
    checkout.write(
        "prod/http/services/shop.toml",
        b"[[loadBalancer.servers]]\nurl = 'http://127.0.0.1:11'\n",
    );
    assert_eq!(apply(&format!("{line} prod"), &checkout, &cluster), 0);
    let servers = || served("/services/shop@etcd/loadBalancer/servers");
    wait_for("the overlay", || servers() == Some(json!([{"url": "http://127.0.0.1:11"}])));
    assert!(served("/routers/shop@etcd/tls").is_some() && served("/routers/debug@etcd").is_none());
}

/// Asks for the only A record of a name, and returns its TTL and its address.
fn resolve(name: &str, port: u16) -> Option<(u32, Ipv4Addr)> {
    let mut query = vec![0, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0];
    for label in name.split('.') {
        query.push(label.len() as u8);
        query.extend(label.bytes());
    }
    query.extend([0, 0, 1, 0, 1]);
    let socket = UdpSocket::bind("127.0.0.1:0").unwrap();
    socket.connect(("127.0.0.1", port)).unwrap();
    socket.set_read_timeout(Some(Duration::from_secs(10))).unwrap();
    socket.send(&query).unwrap();
    let mut response = [0; 512];
    let length = socket.recv(&mut response).ok()?;

    // With one answer and no other records, the response ends in its TTL, its length and its data.
    let [ttl @ .., _, _, a, b, c, d] = *response[..length].last_chunk::<10>()?;
    (response[6..12] == [0, 1, 0, 0, 0, 0]).then(|| (u32::from_be_bytes(ttl), [a, b, c, d].into()))
}

#[test]
#[ignore = "slow: starts CoreDNS"]
fn coredns_answers_with_the_documents_and_their_overlay() {
    let coredns = installed_tool("coredns/bin/coredns", "CoreDNS");
    let (cluster, checkout) = (Cluster::start(&newest(), 1, &[]), Checkout::with(&[]));
    for name in ["old", "www"] {
        put(&cluster, &format!("/skydns/org/example/{name}"), r#"{"host":"192.0.2.9"}"#);
    }
    // The first port of a block of ports is in use for UDP, as the mark of this test run.
    let (port, etcd) = (free_ports(2) + 1, &cluster.endpoints[0]);
    let corefile =
        format!("example.org:{port} {{\n bind 127.0.0.1\n etcd {{\n  endpoint {etcd}\n }}\n}}\n");
    checkout.write("Corefile", corefile.as_bytes());
    let _coredns =
        Running::start(Program::new(coredns, ["-conf", "Corefile"]).in_folder(&checkout.path("")));
    wait_for("CoreDNS", || resolve("old.example.org", port).is_some());

    let line = follow_recipe("CoreDNS", &checkout, &cluster);
    assert_eq!(resolve("www.example.org", port), Some((60, [192, 0, 2, 2].into())));
    assert_eq!(resolve("old.example.org", port), None);
    assert_eq!(resolve("example.org", port), Some((60, [192, 0, 2, 1].into())));

    checkout.write("prod/org/example/www.json", br#"{"host": "192.0.2.100"}"#);
    assert_eq!(apply(&format!("{line} prod"), &checkout, &cluster), 0);
    checkout.write("broken/org/example/www", br#"{"host": "192.0.2.3",}"#);
    assert_eq!(apply(&format!("{line} prod broken"), &checkout, &cluster), 5);
    assert_eq!(resolve("www.example.org", port), Some((60, [192, 0, 2, 100].into())));
}
