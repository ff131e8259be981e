//! Endpoints from DNS SRV records, with a name server in the test.

mod name_server;

use self::name_server::{NameServer, srv};
use crate::support::{
    Authority, Cluster, NAMES, Program, Servers, TlsMember, certificate, file, folder, newest,
    offline_line, run, stderr_of, tool, tool_as, words,
};

static SERVERS: Servers = Servers::new();

fn port(server: &Cluster) -> u16 {
    let (_, port) = server.endpoints[0].rsplit_once(':').unwrap();
    port.parse().unwrap()
}

/// The program with this name server and without endpoints.
fn discover(names: &NameServer, line: &str) -> Program {
    offline_line(&format!("{line} --dns-server {}", names.address()))
}

#[test]
fn endpoints_come_from_srv_records() {
    SERVERS.each(|server| {
        let names = NameServer::start(&[
            ("_etcd-client._tcp.plain.test", vec![srv(0, 0, port(server), "localhost")]),
            ("_etcd-client-blue._tcp.named.test", vec![srv(0, 0, port(server), "localhost")]),
        ]);
        let succeeds = |program: Program| drop(program.run().expect(0));
        succeeds(discover(&names, "get k --discovery-srv plain.test"));
        succeeds(discover(&names, "get k -d plain.test."));
        succeeds(discover(&names, "get k -d named.test --discovery-srv-name blue"));
        succeeds(discover(&names, "get k -d plain.test --endpoints 127.0.0.1:1"));
        succeeds(discover(&names, "endpoint health -d plain.test"));
        let variable = offline_line("get k").env("ETCDTOOL_DISCOVERY_SRV", "plain.test");
        succeeds(variable.env("ETCDTOOL_DNS_SERVER", names.address()));
        let variable = offline_line("get k").env("ETCDCTL_DISCOVERY_SRV", "named.test");
        let variable = variable.env("ETCDCTL_DISCOVERY_SRV_NAME", "blue");
        succeeds(variable.env("ETCDTOOL_DNS_SERVER", names.address()));
        discover(&names, "get k -d named.test").run().expect(3);
    });
}

#[test]
fn context_of_a_second_cluster_is_discovered() {
    let server = SERVERS.newest();
    let records = vec![srv(0, 0, port(server), "localhost")];
    let names = NameServer::start(&[("_etcd-client._tcp.far.test", records)]);
    let home = folder("discovery-context");
    std::fs::create_dir(home.join("etcdtool")).unwrap();
    let text =
        format!("[contexts.far]\ndiscovery-srv = 'far.test'\ndns-server = '{}'\n", names.address());
    std::fs::write(home.join("etcdtool/config.toml"), text).unwrap();
    for line in ["put far/a 1", "copy far/ near/ --to far", "diff @far --prefix far/"] {
        let program = tool(server, words(line)).env("XDG_CONFIG_HOME", &home);
        program.run().expect(0);
    }
    assert_eq!(run(server, "get near/a --raw").expect(0).stdout, b"1");
}

#[test]
fn protected_context_protects_its_domain() {
    let server = SERVERS.newest();
    let records = || vec![srv(0, 0, port(server), "localhost")];
    let names = NameServer::start(&[
        ("_etcd-client._tcp.shop.test", records()),
        ("_etcd-client-blue._tcp.shop.test", records()),
    ]);
    let text = "current-context = 'prod'\n[contexts.prod]\ndiscovery-srv = 'shop.test'\nprotected = true\n";
    let config = file("discovery-protected.toml", text);
    let put = |flags: &str| {
        discover(&names, &format!("put protected v {flags}")).env("ETCDTOOL_CONFIG", &config)
    };

    for program in [
        put("-d shop.test"),
        put("-d shop.test. --context ''"),
        put("").env("ETCDCTL_DISCOVERY_SRV", "shop.test"),
    ] {
        assert!(stderr_of(program, 2).contains("the context prod is protected"));
    }
    assert_eq!(run(server, "get protected").expect(0).stdout_text(), "");

    put("-d shop.test --confirm-context prod").run().expect(0);
    put("-d shop.test --discovery-srv-name blue").run().expect(0);
}

#[test]
fn srv_records_are_used_by_priority_and_weight() {
    let server = SERVERS.newest();
    let names = NameServer::start(&[(
        "_etcd-client._tcp.two.test",
        vec![
            srv(20, 0, 1, "localhost"),
            srv(10, 1, port(server), "localhost"),
            srv(10, 5, 2, "localhost"),
        ],
    )]);
    discover(&names, "get k -d two.test").run().expect(0);
    let all = discover(&names, "endpoint health -d two.test -o json").run().expect(6);
    let shown = all.stdout_text();
    let place = |port: u16| shown.find(&format!("http://localhost:{port}\"")).expect(shown);
    assert!(place(2) < place(port(server)) && place(port(server)) < place(1), "{shown}");
    // etcdctl keeps the dot at the end of the name.
    let line = format!(
        "endpoint health -d two.test --dns-server {} --command-timeout 1s",
        names.address()
    );
    let drop_in = tool_as("etcdctl", words(&line)).run().expect(1);
    let healthy = format!("http://localhost.:{} is healthy", port(server));
    assert!(drop_in.stdout_text().contains(&healthy), "{drop_in}");
}

#[test]
fn insecure_discovery_false_checks_the_domain_in_certificates() {
    let folder = folder("discovery-tls");
    let authority = Authority::new(&folder.join("authority"), "authority");
    let certificate_files =
        authority.sign("server", &certificate(&[NAMES, &["secure.test"]].concat(), ""));
    let flags = [
        format!("--cert-file={}", certificate_files.cert.display()),
        format!("--key-file={}", certificate_files.key.display()),
    ];
    let server = TlsMember::start(&newest(), &folder, &flags);
    let port = |address: &str| address.rsplit_once(':').unwrap().1.parse::<u16>().unwrap();
    let (tls, plain) = (port(&server.tls), port(&server.plain));
    let names = NameServer::start(&[
        ("_etcd-client-ssl._tcp.secure.test", vec![srv(0, 0, tls, "localhost")]),
        ("_etcd-client._tcp.secure.test", vec![srv(0, 0, plain, "localhost")]),
        ("_etcd-client-ssl._tcp.other.test", vec![srv(0, 0, tls, "localhost")]),
        ("_etcd-client._tcp.open.test", vec![srv(0, 0, plain, "localhost")]),
    ]);
    let ca = authority.flag();
    let ignored = format!("ignoring discovered insecure endpoint \"http://localhost:{plain}\"\n");
    let secure = discover(&names, &format!("get k -d secure.test --insecure-discovery=false {ca}"));
    assert_eq!(secure.run().expect(0).stderr_text(), ignored);
    // The certificate has to be valid for the domain, not only for the host in the record.
    let other = discover(&names, &format!("get k -d other.test --insecure-discovery=false {ca}"));
    let error = stderr_of(other, 3);
    let cause = "the server's certificate is not for other.test";
    assert!(error.contains(cause), "{error}");
    let wanted =
        format!("get k -d other.test --insecure-discovery=false {ca} --tls-server-name localhost");
    discover(&names, &wanted).run().expect(0);
    discover(&names, &format!("get k -d other.test {ca}")).run().expect(0);
    // A TLS setting rules out the plain records, unless the flag allows them.
    assert_eq!(stderr_of(discover(&names, &format!("get k -d secure.test {ca}")), 0), ignored);
    discover(&names, &format!("get k -d open.test {ca}")).run().expect(3);
    discover(&names, &format!("get k -d open.test {ca} --insecure-discovery")).run().expect(0);
    let open = discover(&names, "get k -d open.test --insecure-discovery=false");
    let error = stderr_of(open, 3);
    assert!(error.contains("uses TLS") && error.contains("--insecure-discovery"), "{error}");
    // etcdctl then uses --endpoints.
    let line = format!(
        "get k -d open.test --insecure-discovery=false --dns-server {} --endpoints http://{}",
        names.address(),
        server.plain
    );
    let drop_in = tool_as("etcdctl", words(&line)).run().expect(0);
    assert!(
        drop_in
            .stderr_text()
            .starts_with("ignoring discovered insecure endpoint \"http://localhost.:")
    );
}

#[test]
fn discovery_errors_name_the_record_and_the_reason() {
    let names = NameServer::start(&[("_etcd-client._tcp.empty.test", vec![])]);
    let error = stderr_of(discover(&names, "get k -d nowhere.test"), 3);
    for words in [
        "error: no endpoint was discovered",
        "DNS: _etcd-client-ssl._tcp.nowhere.test: the name server returned NXDOMAIN",
        "DNS: _etcd-client._tcp.nowhere.test: the name server returned NXDOMAIN",
        "hint: check --discovery-srv",
    ] {
        assert!(error.contains(words), "{error}");
    }
    let error = stderr_of(discover(&names, "get k -d empty.test"), 3);
    assert!(error.contains("_etcd-client._tcp.empty.test: there is no SRV record"), "{error}");
    let line = format!("get k -d nowhere.test --dns-server {}", names.address());
    let drop_in = tool_as("etcdctl", words(&line)).run().expect(1);
    assert!(drop_in.stderr_text().starts_with("Error: dns lookup errors: lookup _etcd-client-ssl"));
    // A name server that does not respond.
    let silent = std::net::UdpSocket::bind("127.0.0.1:0").unwrap();
    let line = format!(
        "get k -d nowhere.test --dns-server {} --dial-timeout 300ms",
        silent.local_addr().unwrap()
    );
    let error = stderr_of(offline_line(&line), 3);
    assert!(error.contains("no response within 300ms"), "{error}");
    for (line, words) in [
        ("get k -d a..b", "a..b"),
        ("get k -d a.test --dns-server here", "--dns-server"),
        ("get k -d a.test --insecure-discovery=maybe", "--insecure-discovery"),
    ] {
        assert!(stderr_of(offline_line(line), 2).contains(words), "{line}");
    }
    // A command without a cluster resolves no names.
    offline_line(&format!("version -d nowhere.test --dns-server {}", names.address()))
        .run()
        .expect(0);
}
