//! Jobs of a service, for a user with one prefix in a cluster with a dead member.

use crate::support::{
    Cluster, Running, free_url, lines, newest, run, signal, tool, wait_for, words,
};

#[test]
#[ignore = "full: three members with authentication"]
fn user_with_one_prefix_works_beside_a_dead_member() {
    let cluster = Cluster::start(&newest(), 3, &["--auth"]);
    for line in [
        "role add app",
        "role grant-permission app readwrite app/ --prefix",
        "user add app:pw",
        "user grant-role app app",
    ] {
        run(&cluster, line).expect(0);
    }
    let add = format!("member add m4 --learner --if-absent --peer-urls {}", free_url());
    let added = run(&cluster, &add).expect(0);
    signal(cluster.pids[0], rustix::process::Signal::KILL);
    let app = |line: &str| {
        let program = tool(&cluster, words(line)).env("ETCDTOOL_USER", "app:pw");
        program.without_env("ETCDTOOL_PASSWORD").without_env("ETCDCTL_PASSWORD")
    };
    let stdout = |line: &str| app(line).run().expect(0).stdout_text().to_owned();
    wait_for("a leader", || app("put app/n 1").run().code == 0);
    stdout("edit app/n -- sed s/1/2/");
    stdout("put app/alive v --ttl 9 --keep-alive -- true");
    assert_eq!(stdout("get --each app/n app/alive"), "app/n\n2\n");
    app("get --each other app/n").run().expect(7);
    let mut watch = Running::start(app("watch app/ --prefix --rev 1 --only delete"));
    assert_eq!(lines(&mut watch, 2), ["DELETE", "app/alive"]);
    stdout("lease grant 600 --id 1");
    let empty = stdout("lease list --empty");
    run(&cluster, "lease grant 600 --id 2").expect(0);
    run(&cluster, "put other v --lease 2").expect(0);
    let revoked = app("lease revoke - 2").stdin(empty).run().expect(5);
    assert!(revoked.stdout_text().contains("1 revoked"), "{revoked}");
    app("lease revoke 1 2 --with-keys").run().expect(7);
    assert_eq!(run(&cluster, &add).expect(0).stdout_text(), added.stdout_text());
}
