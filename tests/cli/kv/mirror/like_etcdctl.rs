//! `make-mirror` copies the same keys and prints the same counts as etcdctl, and waits like it.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use rustix::process::Signal;

use super::keys;
use super::make_mirror::{SOURCES, puts, wait_for_key, write_last};
use crate::support::{
    Action, Cluster, Proxy, Running, drop_in, etcdctl, newest, newest_since, offline_etcdctl, run,
    tool, tool_as, wait_for, words,
};

/// At first the source closes every connection.
#[test]
#[ignore = "slow: comparison with etcdctl"]
fn drop_in_mirror_waits_for_its_source_like_etcdctl() {
    let source = SOURCES.newest();
    let destination = Cluster::start(&newest(), 1, &[]);
    write_last(source, "awaited/a");
    for is_drop_in in [false, true] {
        let disconnects = Arc::new(AtomicUsize::new(0));
        let is_there = Arc::new(AtomicBool::new(false));
        let (count, passes) = (Arc::clone(&disconnects), Arc::clone(&is_there));
        let proxy = Proxy::filtering(&source.endpoints[0], move |_, _| {
            if passes.load(Ordering::SeqCst) {
                return Action::Forward;
            }
            count.fetch_add(1, Ordering::SeqCst);
            Action::Disconnect
        });
        let url = destination.endpoints[0].trim_start_matches("http://");
        let prefix = format!("{is_drop_in}/");
        let endpoints = format!("--endpoints={}", proxy.endpoint());
        let line = ["make-mirror", url, &endpoints, "--prefix=awaited/"];
        let line = line.into_iter().chain(["--dest-prefix", &prefix]);
        let _running = Running::start(if is_drop_in {
            tool_as("etcdctl", line)
        } else {
            offline_etcdctl(&newest(), line)
        });
        wait_for("a few attempts", || disconnects.load(Ordering::SeqCst) > 2);
        is_there.store(true, Ordering::SeqCst);
        wait_for_key(&destination, &format!("{prefix}a"));
    }
}

/// Flags of `make-mirror`; `{rev}` is a revision in the middle of the source's history.
const FLAGS: &[&str] = &[
    "",
    "--prefix m/",
    "--prefix m/ --dest-prefix c/",
    "--prefix m/ --no-dest-prefix",
    "--dest-prefix c/",
    "--no-dest-prefix",
    "--rev 1",
    "--rev {rev}",
    "--rev {rev} --prefix m/",
    "--rev {rev} --prefix m/ --dest-prefix c/",
    "--rev {rev} --prefix m/ --no-dest-prefix",
    "--rev -1 --prefix m/",
    "--max-txn-ops 1",
    "--max-txn-ops=0 --prefix m/",
    "--prefix m/ --max-txn-ops 2 --rev {rev}",
];

#[test]
#[ignore = "slow: comparison with etcdctl"]
fn make_mirror_copies_the_same_keys_as_etcdctl() {
    // An older etcdctl has no --rev.
    let version = newest_since(&[3, 6]);
    let source = Cluster::start(&version, 1, &[]);
    let destinations = [(); 2].map(|()| Cluster::start(&version, 1, &[]));
    puts(&source, "m/", 0..30, "v");
    puts(&source, "n/", 0..3, "v");
    let line = "put m/middle v -o json";
    let rev = run(&source, line).expect(0).json()["header"]["revision"].to_string();
    puts(&source, "m/", 10..20, "w");
    run(&source, "del m/00000 m/00005 --range").expect(0);
    tool(&source, ["txn"])
        .stdin("\nput m/bin \"\\x00\\xff\"\nput m/empty ''\ndel m/middle\n\n\n")
        .run()
        .expect(0);
    for (number, flags) in FLAGS.iter().enumerate() {
        let flags = flags.replace("{rev}", &rev);
        let line = |destination: &Cluster| {
            run(destination, "del '' --prefix --all").expect(0);
            let url = destination.endpoints[0].trim_start_matches("http://");
            let line = ["make-mirror", url].into_iter().chain(words(&flags));
            line.map(str::to_owned).collect::<Vec<_>>()
        };
        let [expected, actual] = &destinations;
        let running = [
            Running::start(etcdctl(&version, &source, line(expected))),
            Running::start(drop_in(&source, line(actual))),
        ];
        let key = format!("m/last{number}");
        write_last(&source, &key);
        for destination in &destinations {
            wait_for(&format!("{key} with {flags}"), || {
                keys(destination, "").keys().any(|held| held.ends_with(&format!("last{number}")))
            });
        }
        // Existing keys may be copied after the last one.
        wait_for(&format!("the same keys with {flags}"), || {
            let [expected, actual] = [0, 1].map(|place| keys(&destinations[place], ""));
            expected == actual
        });
        for mirror in running {
            let (code, stdout, _) = mirror.signal(Signal::TERM);
            assert_eq!((code, stdout.as_str()), (143, ""), "{flags}");
        }
    }
}

/// etcdctl prints the count every 30 seconds, so the test takes that long.
#[test]
#[ignore = "full: comparison with etcdctl"]
fn make_mirror_prints_its_count_every_30_seconds() {
    let version = newest();
    let source = Cluster::start(&version, 1, &[]);
    let destination = Cluster::start(&version, 1, &[]);
    puts(&source, "", 0..7, "v");
    let line = ["make-mirror", destination.endpoints[0].as_str(), "--dest-prefix"];
    let mut expected = Running::start(etcdctl(&version, &source, line.into_iter().chain(["a/"])));
    let mut actual = Running::start(drop_in(&source, line.into_iter().chain(["b/"])));
    let mut native = Running::start(tool(&source, line.into_iter().chain(["c/"])));
    assert_eq!([expected.line(), actual.line(), native.line()], ["7", "7", "7"]);
    assert_eq!(native.signal(Signal::TERM).1, "7\n");
}
