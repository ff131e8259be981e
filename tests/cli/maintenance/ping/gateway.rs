//! `ping --gateway`: the ways in which etcd's JSON gateway fails while gRPC works.

use rcgen::{CertificateParams, ExtendedKeyUsagePurpose};

use super::{SERVERS, failure, ping, step};
use crate::support::{
    Authority, Cluster, Members, NAMES, Version, certificate, free_url, installed, newest,
    offline_line, require_etcd_flag, run, versions, wait_for, words,
};

/// The message and the hint of the gateway, after all other steps have succeeded.
fn refusal(endpoint: &str, flags: &str, code: i32) -> String {
    let pinged = ping(&[endpoint], &format!("--gateway {flags}"), code);
    let endpoint = &pinged["endpoints"][0];
    let (name, message) = failure(endpoint);
    assert_eq!(name, "gateway", "{pinged}");
    format!("{message}; {}", step(endpoint, name)["error"]["hint"])
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    assert!(parts.iter().all(|part| text.contains(part)), "{text}");
}

/// A member that requires client certificates, and the flags for one with the common name `root`
/// and for one without any.
fn with_certificates(version: &Version, server: &CertificateParams) -> (Members, [String; 2]) {
    let mut members = Members::planned(1);
    members.client_urls[0] = members.client_urls[0].replace("http:", "https:");
    let authority = Authority::new(members.folder(), "CA");
    let own = authority.sign("server", server);
    let flags = format!(
        "--client-cert-auth --bcrypt-cost=4 --cert-file={} --key-file={} --trusted-ca-file={}",
        own.cert.display(),
        own.key.display(),
        authority.file("ca.pem").display()
    );
    members.start_one(0, version, &Vec::from_iter(flags.split(' ')));
    let clients = ["root", ""].map(|name| {
        let pair = authority.sign(&format!("client{name}"), &certificate(&["client"], name));
        format!("{} {}", authority.flag(), pair.flags())
    });
    let get = format!("get k --endpoints {} {}", members.client_urls[0], clients[0]);
    wait_for("the member", || offline_line(&get).run().code == 0);
    (members, clients)
}

#[test]
fn working_gateway_is_the_last_step() {
    SERVERS.each(|server| {
        let pinged = ping(&[&server.endpoints[0]], "--gateway", 0);
        let steps = pinged["endpoints"][0]["steps"].as_array().unwrap();
        assert_eq!(steps[8]["step"], "gateway");
        assert_eq!(steps[8]["result"], "ok");
    });
}

#[test]
fn gateway_that_is_off_is_named() {
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--enable-grpc-gateway=false"]);
    let refusal = refusal(&cluster.endpoints[0], "", 6);
    assert_has(&refusal, &["the gateway is off", "enable-grpc-gateway: true"]);
}

/// https://github.com/patroni/patroni/issues/1939
#[test]
#[ignore = "full: older etcd"]
fn config_file_turns_the_gateway_off() {
    let mut members = Members::planned(1);
    let (url, peer) = (members.client_urls[0].clone(), &members.peer_urls[0]);
    let file = members.folder().join("etcd.yaml");
    let config = format!(
        "data-dir: {}/data\nlisten-client-urls: {url}\nadvertise-client-urls: {url}\nlisten-peer-urls: {peer}\n\
        initial-advertise-peer-urls: {peer}\ninitial-cluster: default={peer}\n",
        members.folder().display()
    );
    let restart = |members: &mut Members, text: &str| {
        std::fs::write(&file, text).unwrap();
        members.start_one(0, &installed(&[3, 4]), &["--config-file", file.to_str().unwrap()]);
        wait_for("the member", || members.tool(["get", "k"]).run().code == 0);
    };
    restart(&mut members, &config);
    assert_has(&refusal(&url, "", 6), &["404 page not found", "enable-grpc-gateway: true"]);
    members.kill(0);
    restart(&mut members, &(config + "enable-grpc-gateway: true\n"));
    ping(&[&url], "--gateway", 0);
}

/// https://github.com/patroni/patroni/issues/2036 without a password, and 3071 with one.
#[test]
fn certificate_with_a_common_name_is_named() {
    for version in versions() {
        let (members, [named, unnamed]) =
            with_certificates(&version, &certificate(NAMES, "server"));
        let url = members.client_urls[0].as_str();
        for line in
            ["user add root:pw", "role add root", "user grant-role root root", "auth enable"]
        {
            offline_line(&format!("{line} --endpoints {url} {named}")).run().expect(0);
        }
        for user in ["", "--user root:pw"] {
            let refusal = refusal(url, &format!("{named} {user}"), 6);
            assert_has(&refusal, &["has a common name", "--client-cert-auth"]);
        }
        ping(&[url], &format!("--gateway {unnamed} --user root:pw"), 0);
    }
}

/// https://github.com/etcd-io/etcd/issues/17969
#[test]
fn server_certificate_that_is_not_for_clients_is_named() {
    for version in versions() {
        let mut server = certificate(NAMES, "server");
        server.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        let (members, [client, _]) = with_certificates(&version, &server);
        let refusal = refusal(&members.client_urls[0], &client, 6);
        assert_has(&refusal, &["cannot connect to its own member", "clientAuth"]);
    }
}

#[test]
fn user_without_access_to_the_key_passes() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    for line in [
        "user add root:pw",
        "role add root",
        "user grant-role root root",
        "user add app:pw",
        "auth enable",
    ] {
        run(&cluster, line).expect(0);
    }
    ping(&[&cluster.endpoints[0]], "--gateway --user app:pw", 0);
}

#[test]
#[ignore = "needs: etcd with --listen-client-http-urls"]
fn gateway_on_a_port_of_its_own_is_tested() {
    require_etcd_flag("--listen-client-http-urls");
    let http = free_url();
    let member = Members::start(&newest(), 1, &[&format!("--listen-client-http-urls={http}")]);
    let line = format!("ping --gateway -o json --endpoints {http}");
    let pinged = member.tool(words(&line)).run().json();
    let last = pinged["endpoints"][0]["steps"].as_array().unwrap().last();
    let gateway = last.unwrap();
    assert_eq!([&gateway["step"], &gateway["result"]], ["gateway", "ok"], "{pinged}");
}
