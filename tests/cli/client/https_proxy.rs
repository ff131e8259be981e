//! `HTTPS_PROXY` and `NO_PROXY` work as in gRPC's Go library, and so as in etcdctl.

use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use crate::support::{
    Cluster, Finished, Program, Servers, newest, offline_etcdctl, offline_line, require_etcd,
    tool_as, words,
};

static SERVERS: Servers = Servers::new();

/// A host name that only the proxy can resolve.
const ENDPOINT: &str = "etcd.invalid:2379";

/// An HTTP proxy that connects every CONNECT request to the same member.
struct HttpProxy {
    address: String,
    requests: Arc<Mutex<Vec<String>>>,
}

impl HttpProxy {
    fn to(cluster: &Cluster) -> Self {
        let member = cluster.endpoints[0].split_once("://").unwrap().1.to_owned();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let requests = Arc::<Mutex<Vec<String>>>::default();
        let recorded = Arc::clone(&requests);
        std::thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let (recorded, member) = (Arc::clone(&recorded), member.clone());
                std::thread::spawn(move || tunnel(client, &member, &recorded));
            }
        });
        Self { address, requests }
    }

    /// Returns and forgets the requests so far: the first line and the credentials of each.
    fn take_requests(&self) -> Vec<String> {
        std::mem::take(&mut *self.requests.lock().unwrap())
    }
}

fn tunnel(client: TcpStream, member: &str, requests: &Mutex<Vec<String>>) {
    let mut reader = BufReader::new(client.try_clone().unwrap());
    let (mut line, mut credentials) = (String::new(), String::new());
    reader.read_line(&mut line).unwrap();
    loop {
        let mut header = String::new();
        reader.read_line(&mut header).unwrap();
        if header.trim().is_empty() {
            break;
        }
        let (name, value) = header.split_once(": ").unwrap();
        if name.eq_ignore_ascii_case("proxy-authorization") {
            credentials = value.trim().to_owned();
        }
    }
    let request = format!("{} {credentials}", line.trim());
    requests.lock().unwrap().push(request.trim().to_owned());
    let member = TcpStream::connect(member).unwrap();
    let mut answer = client.try_clone().unwrap();
    answer.write_all(b"HTTP/1.1 200 OK\r\n\r\n").unwrap();
    let (mut up, mut down) = (member.try_clone().unwrap(), member);
    std::thread::spawn(move || std::io::copy(&mut down, &mut answer));
    // Ends when either side hangs up.
    let _ = std::io::copy(&mut reader, &mut up);
}

fn run_through(proxy: &HttpProxy, program: Program) -> Finished {
    let url = format!("http://user:secret%21@{}", proxy.address);
    program.env("HTTPS_PROXY", url).run()
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn https_proxy_is_used_like_by_etcdctl() {
    require_etcd(&[3, 5]);
    let server = SERVERS.newest();
    let proxy = HttpProxy::to(server);
    let line = || words("get k --endpoints etcd.invalid:2379 -w json");
    let expected = run_through(&proxy, offline_etcdctl(&server.version, line())).expect(0);
    let requests = proxy.take_requests();
    assert_eq!(requests, ["CONNECT etcd.invalid:2379 HTTP/1.1 Basic dXNlcjpzZWNyZXQh"]);
    for actual in
        [tool_as("etcdctl", line()), offline_line("get k --endpoints etcd.invalid:2379 -w json")]
    {
        let actual = run_through(&proxy, actual).expect(0);
        assert_eq!(actual.stdout, expected.stdout, "{actual}");
        assert_eq!(proxy.take_requests(), requests);
    }
    let lower = offline_line(&format!("member list --endpoints {ENDPOINT}"));
    lower.env("https_proxy", &proxy.address).run().expect(0);
    assert_eq!(proxy.take_requests(), ["CONNECT etcd.invalid:2379 HTTP/1.1"]);
}

#[test]
fn no_proxy_and_loopback_endpoints_bypass_the_proxy() {
    let server = SERVERS.newest();
    let proxy = HttpProxy::to(server);
    let line = format!("get k --endpoints {}", server.endpoints[0]);
    run_through(&proxy, offline_line(&line)).expect(0);
    for name in ["NO_PROXY", "no_proxy"] {
        let alone = offline_line(&format!("get k --endpoints {ENDPOINT}")).env(name, "a,*.invalid");
        run_through(&proxy, alone).expect(3);
    }
    assert_eq!(proxy.take_requests(), [""; 0]);
}

#[test]
fn tls_works_through_the_proxy() {
    let cluster = Cluster::start(&newest(), 1, &["--tls"]);
    let proxy = HttpProxy::to(&cluster);
    let line = format!("get k --endpoints https://{ENDPOINT} --tls-server-name localhost");
    run_through(&proxy, crate::support::tool(&cluster, words(&line))).expect(0);
    assert_eq!(proxy.take_requests().len(), 1);
}

#[test]
fn ping_reports_its_steps_up_to_the_proxy() {
    let proxy = HttpProxy::to(SERVERS.newest());
    let line = format!("ping -c 1 --endpoints {ENDPOINT} -o json");
    let report = run_through(&proxy, offline_line(&line)).expect(0).json();
    let steps = report[0]["endpoints"][0]["steps"].as_array().unwrap();
    assert!(steps.len() >= 2, "{report}");
    let details = ["127.0.0.1", &proxy.address];
    for ((step, name), detail) in steps.iter().zip(["dns", "connect"]).zip(details) {
        assert_eq!((&step["step"], &step["detail"]), (&name.into(), &detail.into()));
    }
}

#[test]
fn proxy_password_is_never_printed() {
    let proxy = HttpProxy::to(SERVERS.newest());
    let explained =
        run_through(&proxy, offline_line("config explain -o plain").env("NO_PROXY", "a.invalid,*"));
    let explained = explained.expect(0);
    let text = explained.stdout_text();
    let expected = [&proxy.address, "HTTPS_PROXY", "a.invalid"];
    assert!(expected.iter().all(|expected| text.contains(*expected)), "{explained}");
    let verbose =
        run_through(&proxy, offline_line(&format!("get k --endpoints {ENDPOINT} --debug")))
            .expect(0);
    for shown in [&explained, &verbose] {
        assert!(!format!("{shown}").contains("secret"), "{shown}");
    }
}

#[test]
fn silent_proxy_gets_a_hint_on_the_timeout() {
    let proxy = TcpListener::bind("127.0.0.1:0").unwrap();
    let get = offline_line(&format!("get k --endpoints {ENDPOINT} --dial-timeout 1s"));
    let failed = get.env("HTTPS_PROXY", proxy.local_addr().unwrap().to_string()).run().expect(3);
    assert!(failed.stderr_text().contains("increase --dial-timeout"), "{failed}");
}

#[test]
fn failed_proxy_is_not_bypassed_for_the_domain_of_a_subdomain_entry() {
    let server = SERVERS.newest();
    let port = server.endpoints[0].rsplit(':').next().unwrap();
    // The rules of the proxy take `127.1` for a name, which the system resolves to loopback.
    let get = |entry, timeout| {
        let timeouts = format!("--dial-timeout {timeout} --command-timeout {timeout}");
        let get = offline_line(&format!("get k --endpoints 127.1:{port} {timeouts}"));
        get.env("HTTPS_PROXY", "127.0.0.1:1").env("NO_PROXY", entry).run()
    };

    let failed = get(".127.1", "1s").expect(3);
    assert!(failed.stderr_text().contains("NO_PROXY=HOST"), "{failed}");
    get("127.1", "1m").expect(0);
}

#[test]
fn silent_proxy_is_no_outage_for_nagios() {
    let proxy = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let line = "health --exit-codes nagios --endpoints etcd.invalid:2379 --command-timeout 500ms --dial-timeout 1m";
    let health = crate::support::offline_line(line)
        .env("HTTPS_PROXY", format!("http://{}", proxy.local_addr().unwrap()));
    let unknown = health.run().expect(3);
    assert!(unknown.stdout_text().contains("from the proxy"), "{unknown}");
}
