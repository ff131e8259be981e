//! Changes with endpoints of two clusters, either of which could get them.

use std::time::Duration;

use crate::support::{Cluster, Proxy, count_keys, file, newest, put, run, stdout_of};

#[test]
#[ignore = "slow, plain: many cases"]
fn command_that_can_prompt_refuses_endpoints_of_two_clusters() {
    let clusters = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
    // The timeout for the second response grows with the first one's latency, so with these delays
    // a busy machine makes no difference.
    let slow = |it: &Cluster| Proxy::slow(&it.endpoints[0], Duration::from_millis(100)).endpoint();
    let both = clusters.each_ref().map(slow).join(",");
    for cluster in &clusters {
        put(cluster, "app/k", "v");
    }
    let keys = file("two-clusters.env", "A=1\n");
    let import = format!("import {} --add-prefix app/", keys.display());
    let apply = format!("apply {} --prefix app/", keys.display());
    let atomic = format!("{import} --atomic");

    let at_source = [
        "del app/ --prefix",
        "del app/ --prefix --dry-run",
        "del --each app/a app/b",
        "del app/ --prefix --batched --yes",
        &import,
        &atomic,
        &apply,
        "copy app/ app2/",
        "rename app/ app2/",
        "revert app/k --rev 1",
        "undelete app/ --prefix",
        "edit app/k",
        "txn",
        "compaction 2",
        "lease revoke 1",
        "member add m9 --peer-urls http://127.0.0.1:1 --learner",
        "user add alice --no-password",
        "role delete readers",
        "auth disable",
        "space reclaim",
    ];
    let mut lines: Vec<_> = at_source.iter().map(|it| format!("{it} --endpoints {both}")).collect();
    lines.push(format!("copy app/ app2/ --to {both}"));
    lines.push(format!("mirror {both} --prefix app/ --dest-prefix app2/ --once"));
    for line in lines {
        let refused = run(&clusters[0], &line).expect(2);
        let is_named = refused.stderr_text().contains("endpoints belong to different clusters");
        assert!(is_named, "{line}: {refused}");
    }
    assert_eq!(clusters.each_ref().map(|it| count_keys(it, "app")), [1, 1]);

    // The write of one key stays one request.
    for line in ["put one v", "del one"] {
        let done = run(&clusters[0], &format!("{line} --endpoints {both} -vv")).expect(0);
        assert!(!done.stderr_text().contains("Watch/Watch"), "{done}");
    }
    let one_cluster = format!("{},127.0.0.1:1", clusters[0].endpoints[0]);
    assert_eq!(
        stdout_of(&clusters[0], &format!("del app/ --prefix --endpoints {one_cluster}")),
        "1\n"
    );
}
