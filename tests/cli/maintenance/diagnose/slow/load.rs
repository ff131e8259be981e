//! Clients that overload a cluster, and a compaction.

use etcdtool_client::base::Reporter;
use etcdtool_client::lease::grant_lease;
use etcdtool_client::{Connection, Deadline};
use futures_util::future::join_all;
use rustix::process::Signal;

use super::lab::{Lab, Repeated, causes, expect_first, syncs};
use crate::support::{
    Running, block_on, connection_to, newest, offline_etcdctl, offline_line, require_etcd_flag,
    words,
};

fn connect(url: &str) -> Connection {
    let reporter = Reporter::new(Box::new(std::io::sink()), "test", true, 0);
    connection_to(&[url], Deadline::never(), reporter)
}

fn bench(lab: &Lab, place: usize, line: &str) -> Running {
    let line = format!("bench {line} --duration 10m --yes --command-timeout 1m");
    Running::start(lab.tool_at(place, &line))
}

#[test]
#[ignore = "full, timed: incident"]
fn flood_of_writes_is_named_with_its_prefix() {
    let lab = Lab::start(&newest(), 3, &[]);
    // A debug build of this program is too slow for a flood.
    let url = &lab.members.client_urls[1];
    let line = format!("check perf --load xl --prefix /jobs/queue/ --endpoints {url}");
    let _load = Running::start(offline_etcdctl(&newest(), words(&line)));
    lab.wait_for_rate(1, "etcd_mvcc_put_total", 1000.0);
    expect_first(&lab.diagnose("write-flood"), "write-flood m2", "the prefix /jobs/queue/");
}

#[test]
#[ignore = "full, timed: incident"]
fn writes_that_wait_for_a_slow_disk_are_no_flood() {
    let lab = Lab::start(&newest(), 3, syncs(&newest()));
    let _disk = lab.slow_disk(0, "120ms");
    let _load = bench(&lab, 1, "put --clients 300 --rate 700");
    lab.wait_for_rate(1, "etcd_mvcc_put_total", 500.0);
    let found = lab.diagnose("disk-slow-under-load");
    expect_first(&found, "disk-slow m1", "");
    assert!(!causes(&found).iter().any(|it| it.starts_with("write-flood")), "{found}");
}

#[test]
#[ignore = "full, timed: incident"]
fn many_watchers_are_named_with_their_prefix() {
    let lab = Lab::start(&newest(), 3, &[]);
    let _load = bench(
        &lab,
        1,
        "watch --watchers 2000 --streams 4 --rate 10 --value-size 8 --prefix /config/all/",
    );
    lab.wait_for_rate(1, "etcd_debugging_mvcc_events_total", 15_000.0);
    expect_first(&lab.diagnose("many-watchers"), "many-watchers m2", "the prefix /config/all/");
}

#[test]
#[ignore = "full, timed: incident"]
fn large_ranges_are_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    for key in 0..20 {
        let put = lab.tool(&format!("put large/{key} --command-timeout 1m"));
        put.stdin(vec![b'v'; 1_000_000]).run().expect(0);
    }
    let url = &lab.members.client_urls[1];
    let line = format!("get large/ --prefix --print-value-only --endpoints {url}");
    let _load = Repeated::start(2, move || {
        let mut get = offline_line(&line).command();
        get.stdout(std::process::Stdio::null()).status().unwrap();
    });
    lab.wait_for_rate(1, "etcd_network_client_grpc_sent_bytes_total", 40e6);
    let found = lab.diagnose("large-ranges");
    expect_first(&found, "large-ranges m2", "read in pages");
    assert!(found.stdout_text().contains("add m2's log"), "{found}");
}

#[test]
#[ignore = "full, timed: incident"]
fn storm_of_logins_is_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    for line in
        ["user add root:secret", "role add root", "user grant-role root root", "auth enable"]
    {
        lab.succeed(line);
    }
    let line = format!("get k --user root:secret --endpoints {}", lab.members.client_urls[1]);
    let _load = Repeated::start(8, move || drop(offline_line(&line).run()));
    let log_ins = r#"grpc_server_started_total{grpc_method="Authenticate",grpc_service="etcdserverpb.Auth",grpc_type="unary"}"#;
    lab.wait_for_rate(1, log_ins, 6.0);
    let found = lab.diagnose_with("login-storm", "--user root:secret");
    expect_first(&found, "login-storm m2", "logins per second");
}

#[test]
#[ignore = "full, timed: incident"]
fn flood_of_leases_is_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    let url = lab.members.client_urls[0].clone();
    let _load = Repeated::start(1, move || {
        block_on(async {
            let connection = connect(&url);
            join_all((0..100).map(|_| grant_lease(&connection, 3, 0))).await;
        });
        std::thread::sleep(std::time::Duration::from_millis(200));
    });
    lab.wait_for_rate(0, "etcd_debugging_server_lease_expired_total", 100.0);
    expect_first(&lab.diagnose("lease-flood"), "lease-flood m1", "leases expire per second");
}

#[test]
#[ignore = "full, timed: incident"]
fn watcher_that_does_not_read_is_named() {
    let lab = Lab::start(&newest(), 3, &[]);
    let mut watch = Running::start(lab.tool_at(1, "watch --prefix --rev 1 k"));
    watch.line();
    watch.send(Signal::STOP);
    // More than the buffers between the member and the client hold.
    lab.succeed("bench put --prefix k/ --total 2000 --value-size 20000 --yes");
    lab.wait_for_metric(1, "etcd_debugging_mvcc_slow_watcher_total", |it| it > 0.0);
    expect_first(&lab.diagnose("slow-watcher"), "slow-watcher m2", "1 watcher was behind");
}

#[test]
#[ignore = "full, timed: incident"]
fn long_compaction_is_named() {
    require_etcd_flag("--compaction-sleep-interval");
    let flags = [
        "--compaction-batch-limit=5",
        "--compaction-sleep-interval=1us",
        "--unsafe-no-fsync=false",
    ];
    let lab = Lab::start(&newest(), 1, &flags);
    let load =
        "bench txn --txn-ops 100 --total 300 --keys 100 --value-size 1 --yes --command-timeout 1m";
    lab.succeed(load);
    let revision = lab.tool("put k v -o json").run().json()["header"]["revision"].to_string();
    // etcd counts whole milliseconds, so that the batches of a fast disk count as nothing. A disk
    // with these syncs is still good.
    let _slow = lab.slow_disk(0, "4ms");
    lab.tool(&format!("compaction {revision}")).run().expect(0);
    let pauses = "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds_sum";
    lab.wait_for_metric(0, pauses, |it| it > 0.0);
    expect_first(&lab.diagnose("compaction"), "compaction m1", "kept its database locked");
}
