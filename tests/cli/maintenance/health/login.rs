//! A refused login is no verdict on the cluster.

use crate::support::{
    Authority, Cluster, FAST_PASSWORDS, Members, NAMES, certificate, folder, newest, offline_line,
    run, versions,
};

const CHECKS: [&str; 5] = [
    "health --sample 0",
    "health --sample 0 --fail-on critical --wait 100ms",
    "endpoint health",
    "diagnose --sample 0",
    "upgrade check",
];

#[test]
fn refused_login_exits_with_7_except_in_probes_and_plugins() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &["--auth"]);
        let anonymous = |line: &str| {
            offline_line(&format!("{line} --endpoints {}", cluster.endpoint_list())).run()
        };
        for line in CHECKS {
            run(&cluster, &format!("{line} --user root:wrong")).expect(7);
            let refused = anonymous(line).expect(7);
            assert!(!refused.to_string().contains("--client-cert-auth"), "{refused}");
        }

        for (flags, code) in [("--live", 0), ("--ready", 0), ("--exit-codes nagios", 3)] {
            run(&cluster, &format!("health {flags} --user root:wrong")).expect(code);
        }
    }
}

#[test]
fn ignored_common_name_is_explained_by_the_missing_flag_of_etcd() {
    let authority = Authority::new(&folder("ignored-common-name"), "ca");
    let root = authority.sign("root", &certificate(NAMES, "root"));
    let flags = format!(
        "--trusted-ca-file={} --cert-file={} --key-file={} {FAST_PASSWORDS}",
        authority.file("ca.pem").display(),
        root.cert.display(),
        root.key.display()
    );
    let mut members = Members::planned(1);
    members.client_urls[0] = members.client_urls[0].replace("http:", "https:");
    members.start_one(0, &newest(), &Vec::from_iter(flags.split(' ')));
    let connection =
        format!("--endpoints {} {} {}", members.client_urls[0], authority.flag(), root.flags());
    let run = |line: &str| offline_line(&format!("{line} {connection}")).run();
    for line in ["put k v --wait-for-server 60s", "user add root:secret --role root", "auth enable"]
    {
        run(line).expect(0);
    }

    for line in ["get k", "put k v", "user list", "ping"].into_iter().chain(CHECKS) {
        let refused = run(line).expect(7);
        assert!(refused.to_string().contains("--client-cert-auth"), "{refused}");
    }
    run("get k --user root:secret").expect(0);
}
