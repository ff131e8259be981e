//! The probes that follow a slow login or a slow forwarded read.

use std::fs;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tokio::net::TcpStream;

use crate::support::{
    Authority, Cluster, KilledOnDrop, Members, NAMES, Proxy, certificate, every_version, folder,
    free_url, grpc_proxy, in_parallel, metric, metric_sum, newest, offline_line, run,
    start_grpc_proxy, started_calls, tool_as, wait_for, words,
};

/// Longer than the interval between the probes of a login.
const DELAY: Duration = Duration::from_millis(800);

/// etcd does not promise how it treats an empty transaction, so this runs on every version.
#[test]
#[ignore = "slow: delays each response"]
fn probe_returns_the_term_and_leaves_no_trace() {
    in_parallel(&every_version(), |version| {
        // With this flag, etcd takes the certificate's name for a user, and there is no such user.
        let authority = Authority::new(&folder(&format!("probes-{version}")), "ca");
        let pair = authority.sign("node", &certificate(NAMES, "node-1"));
        let mut members = Members::planned(1);
        let (plain, tls) = (members.client_urls[0].clone(), free_url().replace("http:", "https:"));
        let flags = format!(
            "--client-cert-auth --trusted-ca-file={} --cert-file={} --key-file={} \
             --listen-client-urls={plain},{tls} --bcrypt-cost=4 --logger=zap --log-level=warn",
            authority.file("ca.pem").display(),
            pair.cert.display(),
            pair.key.display()
        );
        members.start_one(0, version, &Vec::from_iter(flags.split(' ')));
        members.tool(words("get k --wait-for-server 60s")).run().expect(0);
        for line in ["user add root:secret", "user grant-role root root", "auth enable"] {
            members.tool(words(line)).run().expect(0);
        }
        let (proxy, process) = start_grpc_proxy(version, &plain, &[]);
        let _proxy = KilledOnDrop(process);

        let log = || fs::read_to_string(members.log(0)).unwrap();
        let probes = || metric_sum(&plain, "grpc_server_handled_total", &["\"Txn\"", "\"OK\""]);
        let watchers = || metric(&plain, "etcd_debugging_mvcc_watcher_total");
        wait_for("the proxy's own watches", || started_calls(&plain, "Watch") > 0);
        let (log_before, watchers_before) = (log().len(), watchers());

        let with_certificate = format!("{} {}", authority.flag(), pair.flags());
        for (url, flags) in [(&tls, with_certificate.as_str()), (&proxy, "")] {
            let before = probes();
            let slow = Proxy::slow(&url.replace("https:", "http:"), DELAY).endpoint();
            let limits = "--dial-timeout 1m --command-timeout 1m";
            let line = format!("get k --user root:secret --endpoints {slow} {limits} {flags}");
            offline_line(line.trim_end()).run().expect(0);
            assert!(probes() > before, "{version}: no probe was answered at {url}");

            let empty = format!("txn -w json --endpoints {url} {flags}");
            let empty = tool_as("etcdctl", words(empty.trim_end())).stdin("\n\n\n").run().expect(0);
            assert!(empty.json()["header"]["raft_term"].as_u64() >= Some(2), "{version}: {empty}");
        }

        assert!(watchers() <= watchers_before, "{version}");
        // A busy machine makes etcd report slow requests.
        let is_about_speed = |line: &str| ["took", "time spent"].iter().any(|it| line.contains(it));
        let log = log();
        let added = Vec::from_iter(log[log_before..].lines().filter(|line| !is_about_speed(line)));
        assert_eq!(added, [""; 0], "{version}");
    });
}

/// A balancer that picks a member for each call, and gives two calls in a row to a frozen one: the
/// first call with `text`, and the probe after it. Returns the number of calls with `text`, too.
fn balancer_with_frozen_member(member: &str, text: &'static str) -> (String, Arc<AtomicUsize>) {
    let member = member.trim_start_matches("http://").to_owned();
    let (copies, probes) = (Arc::new(AtomicUsize::new(0)), Arc::new(AtomicUsize::new(0)));
    let counted = Arc::clone(&copies);
    let address = grpc_proxy::start(move |call| {
        let is_lost = if call.text().contains(text) {
            copies.fetch_add(1, Ordering::SeqCst) == 0
        } else {
            copies.load(Ordering::SeqCst) > 0 && probes.fetch_add(1, Ordering::SeqCst) == 0
        };
        let member = member.clone();
        async move {
            if is_lost {
                std::future::pending::<()>().await;
            }
            call.forward(TcpStream::connect(member).await?, Duration::ZERO).await
        }
    });
    (address.to_string(), counted)
}

#[test]
#[ignore = "slow: waits for lost requests"]
fn request_is_sent_again_if_its_probe_has_also_reached_a_frozen_member() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    run(&cluster, "role add readers").expect(0);
    in_parallel(&["Authenticate", "RoleGet"], |method| {
        let (balancer, copies) = balancer_with_frozen_member(&cluster.endpoints[0], method);
        // The long dial timeout holds back the probes that explain a slow call.
        let limits = "--dial-timeout 1m --command-timeout 20s";
        run(&cluster, &format!("role get readers --endpoints {balancer} {limits}")).expect(0);
        assert!(copies.load(Ordering::SeqCst) >= 2, "{method}");
    });
}
