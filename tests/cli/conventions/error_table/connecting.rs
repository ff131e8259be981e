//! Errors before a call: name resolution, TCP, proxies, TLS and servers that are not etcd.

use std::io::{Read, Write};

use super::fake_servers::{answering, greeting, serving};
use super::row;
use crate::faults::endpoints::{BlackHole, Frozen, Refusing};
use crate::support::{
    Cluster, Program, Servers, in_parallel, newest, offline_line, require_namespaces, run,
};

static SERVERS: Servers = Servers::new();

/// `:status: 200` and `:status: 404` in HPACK's static table.
const OK: u8 = 0x88;
const NOT_FOUND: u8 = 0x8d;

fn get(endpoint: &str, flags: &str) -> Program {
    offline_line(&format!("get k --endpoints {endpoint} {flags}"))
}

/// Runs `get` at each endpoint and compares its error with the row.
fn check_rows(rows: &[(&str, &str)]) {
    in_parallel(rows, |(name, endpoint)| {
        row(name, |flags| get(endpoint, flags));
    });
}

#[test]
fn name_resolution_and_connect_errors() {
    let (refusing, hole) = (Refusing::new(), BlackHole::new());
    check_rows(&[
        ("name-not-found", "no-such-host.invalid:2379"),
        ("refused", &refusing.url()),
        ("no-socket", "unix:///no/such"),
        ("packets-lost", &hole.url()),
        ("ipv6-without-brackets", "::1:2379"),
        ("short-timeout", &format!("{} --command-timeout 300ms", hole.url())),
    ]);
}

/// In a new network namespace, whose only interface is a loopback that is down.
#[test]
#[ignore = "needs: namespaces"]
fn no_route_error() {
    let isolated = ["unshare", "-rn"];
    require_namespaces(&isolated);
    row("no-route", |flags| get("192.0.2.1:2379", flags).started_by(&isolated));
}

#[test]
fn https_proxy_errors() {
    let through = |proxy: &str, flags: &str| {
        get("etcd.invalid:2379", flags).env("HTTPS_PROXY", format!("http://u:secret@{proxy}"))
    };
    let responding = |response: &'static str| {
        serving(move |mut stream| {
            let _ = stream.read(&mut [0; 4096]);
            let _ = stream.write_all(response.as_bytes());
        })
    };
    let refusing = Refusing::new().url();
    let unreachable = refusing.trim_start_matches("http://");
    row("proxy-unreachable", |flags| through(unreachable, flags));
    let forbids = responding("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
    row("proxy-refused", |flags| through(&forbids, flags));
    let asks =
        responding("HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 0\r\n\r\n");
    row("proxy-log-in", |flags| through(&asks, flags));
    row("proxy-unsupported", |flags| {
        get("etcd.invalid:2379", flags).env("HTTPS_PROXY", "socks5://u:secret@proxy:1")
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn errors_of_servers_that_accept_but_do_not_respond() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let _frozen = Frozen::member(cluster.pids[0]);
    let silent = serving(|stream| drop(std::io::copy(&mut &stream, &mut std::io::sink())));
    check_rows(&[
        ("frozen", &cluster.endpoints[0]),
        ("frozen", &silent),
        ("frozen-with-tls", &format!("https://{silent}")),
        ("closed-at-once", &serving(drop)),
    ]);
}

#[test]
#[ignore = "needs: ca-certificates"]
fn errors_of_servers_that_are_not_etcd() {
    for words in
        [&b"HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n"[..], b"SSH-2.0-OpenSSH_9.9\r\n"]
    {
        let other = greeting(words);
        row("not-etcd", |flags| get(&other, flags));
        row("no-tls", |flags| get(&format!("https://{other}"), flags));
    }
    let web = answering(NOT_FOUND, &[]);
    row("http-server", |flags| get(&web, flags));
    let other = answering(
        OK,
        &[
            ("content-type", "application/grpc"),
            ("grpc-status", "12"),
            ("grpc-message", "unknown service etcdserverpb.KV"),
        ],
    );
    row("other-grpc", |flags| get(&other, flags));
    SERVERS.each(|server| {
        if !server.version.at_least(&[3, 6]) {
            // Its peer port also accepts clients.
            return;
        }
        let list = run(server, "member list -o json").expect(0).json();
        let peer = list["members"][0]["peer_urls"][0].as_str().unwrap();
        row("not-etcd", |flags| get(peer, flags));
    });
}
