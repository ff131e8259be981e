//! Addresses without TLS that members advertise, while all given endpoints have TLS.

use std::net::TcpListener;

use crate::support::{Cluster, Finished, drop_in, newest, tool, words};

/// Listens at the address that the members advertise.
struct Trap(TcpListener);

impl Trap {
    fn new() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        Self(listener)
    }

    fn address(&self) -> String {
        self.0.local_addr().unwrap().to_string()
    }

    /// Whether a program has connected since the last call.
    fn was_used(&self) -> bool {
        std::iter::from_fn(|| self.0.accept().ok()).count() > 0
    }
}

#[test]
#[ignore = "slow: many cases"]
fn plain_advertised_addresses_get_no_password() {
    let trap = Trap::new();
    let address = trap.address();
    let advertise = format!("--etcd-arg=--advertise-client-urls=http://{address}");
    let cluster = Cluster::start(&newest(), 2, &["--tls", &advertise]);
    let at_one = format!("--endpoints {} --user root:secret", cluster.endpoints[0]);
    let run = |line: &str| -> Finished {
        let finished = tool(&cluster, words(&format!("{line} {at_one}"))).run();
        assert!(!trap.was_used(), "{finished}");
        assert!(!finished.stderr_text().contains("unknown"), "{finished}");
        finished
    };
    for line in [
        "space",
        "upgrade check",
        "move-leader",
        "member remove m2 --dry-run",
        "member promote m2",
        "endpoint status --cluster",
        "endpoint hashkv --cluster",
        "defrag --cluster",
        "ping --cluster",
        "member update m2 --peer-urls http://127.0.0.1:1 --dry-run",
    ] {
        run(line);
    }
    let health = run("health").expect(6);
    for finding in [
        "1 of 2 voters responds, and 1 could not be checked".to_owned(),
        format!("was not contacted: http://{address} was skipped: it does not use TLS"),
    ] {
        assert!(health.stdout_text().contains(&finding), "{health}");
    }
    let plan = run("member add m3 --peer-urls http://127.0.0.1:1 --dry-run").expect(0);
    assert!(plan.stdout_text().contains("up, but not reached from here"), "{plan}");
    let map = format!("--endpoint-map {address}=http://{address}");
    let refused = run("ping --cluster");
    assert!(refused.to_string().contains(&map), "{refused}");

    // The member, and not the user, would choose to do without TLS.
    run(&format!("endpoint status --cluster --endpoint-map {address}={address}"));
    let status = "endpoint status --cluster --command-timeout 2s";
    let allowed = format!("{status} {at_one} {map}");
    let allowed = tool(&cluster, words(&allowed)).run();
    assert!(trap.was_used(), "{allowed}");
    // etcdctl uses the address, but our program does not send it a password.
    let etcdctl = |flags: &str| {
        let program = drop_in(&cluster, words(&format!("{status} {flags}")));
        program.without_env("ETCDCTL_ENDPOINTS").run()
    };
    let refused = etcdctl(&at_one);
    assert!(!trap.was_used(), "{refused}");
    let used = etcdctl(&format!("--endpoints {}", cluster.endpoints[0]));
    assert!(trap.was_used(), "{used}");
}
