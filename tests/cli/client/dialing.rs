//! Addresses that are dead or slow.

use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::time::Duration;
use std::{io, thread};

use etcdtool::internal::settings::Settings;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::{Connection, Deadline};
use tokio::net::TcpSocket;

use crate::support::{
    Cluster, Members, Running, Servers, block_on, file, free_ports, lines, newest, offline_line,
    require_namespaces, tool_as, wait_for, words,
};

static SERVERS: Servers = Servers::new();

/// Fills a listener's queue, so that it drops packets like a machine that is off, for as long as
/// the result lives.
fn drop_packets_at(address: SocketAddr) -> (TcpListener, Vec<TcpStream>) {
    let socket = TcpSocket::new_v4().unwrap();
    // A free port can still have connections in TIME_WAIT from an earlier run.
    socket.set_reuseaddr(true).unwrap();
    socket.bind(address).unwrap();
    let listener = block_on(async { socket.listen(0).unwrap().into_std().unwrap() });

    let connect = || TcpStream::connect_timeout(&address, Duration::from_millis(300)).ok();
    (listener, std::iter::from_fn(connect).collect())
}

/// Forwards the listener's connections to the server, each after `delay`.
fn relay(listener: TcpListener, server: &Cluster, delay: Duration) {
    let member = server.endpoints[0].replace("http://", "");
    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            thread::sleep(delay);
            let member = TcpStream::connect(&member).unwrap();
            for (from, to) in [(&client, &member), (&member, &client)] {
                let mut from = from.try_clone().unwrap();
                let mut to = to.try_clone().unwrap();
                thread::spawn(move || io::copy(&mut from, &mut to));
            }
        }
    });
}

#[test]
#[ignore = "needs: namespaces"]
fn name_leads_past_a_silent_and_a_refusing_address() {
    require_namespaces(&["unshare", "-rm"]);
    let port = free_ports(1);
    let _silent = drop_packets_at(([127, 0, 0, 4], port).into());
    relay(TcpListener::bind(("127.0.0.6", port)).unwrap(), SERVERS.newest(), Duration::ZERO);

    // The resolver would sort 127.0.0.1 first, so none of the addresses is that one.
    let hosts =
        file("dialing-hosts", "127.0.0.4 etcd.test\n127.0.0.5 etcd.test\n127.0.0.6 etcd.test\n");
    let options = file("dialing-host.conf", "multi on\n");
    let mount = r#"mount --bind "$0" /etc/hosts && exec "$@""#;
    let with_hosts = ["unshare", "-rm", "sh", "-c", mount, hosts.to_str().unwrap()];

    let line = format!(
        "member list --endpoints etcd.test:{port} --dial-timeout 60s --command-timeout 10s"
    );
    for program in [offline_line(&line), tool_as("etcdctl", words(&line))] {
        let listed =
            program.started_by(&with_hosts).env("RESOLV_HOST_CONF", &options).run().expect(0);
        assert!(listed.stdout_text().contains("m1"), "{listed}");
    }
}

#[test]
#[ignore = "full, timed: the timeout must come before the delayed response"]
fn only_the_drop_in_waits_for_a_connection_beyond_the_dial_timeout() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    relay(listener, SERVERS.newest(), Duration::from_millis(1500));
    let line = format!("get k --endpoints {address} --dial-timeout 200ms --command-timeout 15s");

    tool_as("etcdctl", words(&line)).run().expect(0);

    let failed = offline_line(&line).run().expect(3);
    assert!(failed.stderr_text().contains("increase --dial-timeout"), "{failed}");
}

/// A watch avoids a member that has cancelled it, as a member sometimes does when it shuts down.
#[test]
#[ignore = "full: waits for the silent endpoint's head start"]
fn drop_in_returns_to_an_avoided_member_while_another_endpoint_is_silent() {
    let silent = SocketAddr::from(([127, 0, 0, 1], free_ports(1)));
    let _silent = drop_packets_at(silent);
    let member = &SERVERS.newest().endpoints[0];
    let variables = [
        ("ETCDCTL_ENDPOINTS".into(), format!("{silent},{member}")),
        ("ETCDCTL_DIAL_TIMEOUT".into(), "1h".into()),
    ];
    let environment = Environment::new(Mode::Etcdctl, variables);
    let settings = Settings::resolve(&Default::default(), &environment, Mode::Etcdctl).unwrap();

    let settings = Arc::new(settings.connection);
    let endpoints = settings.endpoints.clone();
    let all = Connection::new(endpoints, settings, Deadline::never(), Reporter::silent());
    let avoiding = all.elsewhere(Some(member));

    let connected = block_on(Deadline::after(Duration::from_secs(30)).limit(avoiding.connect()));
    connected.expect("still waiting for the silent endpoint").unwrap();
}

#[test]
#[ignore = "full: restarts a member"]
fn silent_endpoint_does_not_delay_the_drop_ins_return_to_a_restarted_member() {
    let silent = SocketAddr::from(([127, 0, 0, 1], free_ports(1)));
    let _silent = drop_packets_at(silent);
    let mut members = Members::planned(1);
    let start_and_put = |members: &mut Members, value: &str| {
        members.start_one(0, &newest(), &[]);
        wait_for("the member", || members.tool(["get", "k"]).run().code == 0);
        members.tool(["put", "k", value]).run().expect(0);
    };

    // The first attempt at the silent endpoint outlasts the test.
    start_and_put(&mut members, "before");
    let line = format!(
        "watch k --rev 1 --dial-timeout 1h --endpoints {silent},{}",
        members.client_urls[0]
    );
    let mut watch = Running::start(tool_as("etcdctl", words(&line)));
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "before"]);

    members.stop(0);
    start_and_put(&mut members, "after");
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "after"]);
}
