//! `kube check`, `kube du` and `config import-kube`.

use std::sync::{Arc, Once};

use serde_json::json;

use super::{KEYS, Kubernetes, assert_documented};
use crate::support::{Action, Proxy, Running, Terminal, offline, run, tool, words};

#[test]
fn terminal_shows_the_checks_only_if_all_objects_were_read() {
    let kubernetes = Kubernetes::start();
    for (flags, is_complete) in [(KEYS, true), ("--allow-unchecked", false)] {
        let line = format!("kube check {flags}");
        let (shown, code) = Terminal::start(tool(&kubernetes.server, words(&line))).end();
        assert_eq!((code, shown.contains("checked values, ")), (0, is_complete), "{shown}");
        let piped = run(&kubernetes.server, &line).expect(0);
        assert!(!piped.snapshot().contains("checked values"), "{piped}");
    }
}

#[test]
fn each_kind_of_problem_is_found() {
    let kubernetes = Kubernetes::start();
    let line = format!("kube check {KEYS}");
    let healthy = run(&kubernetes.server, &line).expect(0);
    assert_eq!(healthy.stdout_text(), "36 objects, no problems\n");

    let damaged = tool(&kubernetes.server, ["put", "/registry/configmaps/shop/broken"]);
    damaged
        .stdin(b"k8s\0\n\x0f\n\x02v1\x12\x09ConfigMap\x12\x05\n\xffabc".to_vec())
        .run()
        .expect(0);
    let metadata = json!({"name": "old", "namespace": "shop", "uid": "1", "deletionTimestamp": "2026-01-01T00:00:00Z",
        "finalizers": ["example.com/cleanup"]});
    let stuck = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}).to_string();
    tool(&kubernetes.server, ["put", "/registry/configmaps/shop/old", &stuck]).run().expect(0);
    for key in [
        "deployments/shop/web",
        "apiextensions.k8s.io/customresourcedefinitions/widgets.demo.example.com",
    ] {
        run(&kubernetes.server, &format!("del /registry/{key}")).expect(0);
    }
    let found = run(&kubernetes.server, &line).expect(6);
    let minutes = found.stdout_text().split(' ').find(|word| word.parse::<u64>().is_ok()).unwrap();
    let output =
        found.stdout_text().replace(&format!("deleted {minutes} minutes"), "deleted 12 minutes");
    assert_documented("etcdtool kube check", &output);
    let document = run(&kubernetes.server, &format!("{line} -o json")).expect(6).json();
    let kinds: Vec<_> =
        document["problems"].as_array().unwrap().iter().map(|it| it["problem"].clone()).collect();
    assert_eq!(kinds, ["unreadable", "terminating", "no_definition"]);
    assert_eq!(document["warnings"][0]["problem"], "no_owner");
    let warning =
        "its owner web no longer exists: it will be deleted unless you keep it: kubectl patch";
    assert!(found.stderr_text().contains(warning), "{found}");
}

#[test]
fn space_is_shown_by_group() {
    let kubernetes = Kubernetes::start();
    let groups = |by: &str| {
        let line = format!("kube du --by {by} {KEYS} -o json");
        let document = run(&kubernetes.server, &line).expect(0).json();
        let groups = document["groups"].as_array().unwrap().iter();
        groups
            .map(|it| (it["name"].as_str().unwrap().to_owned(), it["objects"].as_u64().unwrap()))
            .collect::<Vec<_>>()
    };
    assert!(groups("kind").contains(&("secret".to_owned(), 5)));
    assert_eq!(groups("namespace"), [("shop".to_owned(), 30), ("(none)".to_owned(), 6)]);
    assert!(groups("manager").iter().any(|(name, _)| name == "kube-controller-manager"));
    assert_eq!(groups("helm-release"), [("(none)".to_owned(), 36)]);
}

#[test]
#[ignore = "needs: namespaces"]
fn the_flags_of_an_api_server_become_a_context() {
    let kubernetes = Kubernetes::start();
    let endpoints = format!("--etcd-servers={}", kubernetes.server.endpoint_list());
    let api_server = kubernetes.path("kube-apiserver");
    std::os::unix::fs::symlink("/bin/sh", &api_server).unwrap();
    let config = kubernetes.path("config.toml");
    // The program is started by the API server, where it sees no other processes of this machine.
    let import = || {
        let import = offline(["config", "import-kube", "prod", "--config", &config]);
        let script = r#"shift 5; "$@"; exit $?"#;
        let flags = [
            &*endpoints,
            "--etcd-cafile",
            "/none/ca.crt",
            "--etcd-prefix=tenant/",
            "--etcd-servers-overrides=/events#http://a:1;http://b:1",
        ];
        let server = [&*api_server, "-c", script, "sh"].into_iter().chain(flags);
        let import = import.started_by(&Vec::from_iter(server));
        import.without_other_processes().run()
    };
    let created = import().expect(0);
    assert!(created.stdout_text().contains("from the flags of the API server"), "{created}");
    let moved = "keeps events in another etcd, which needs its own context: http://a:1,http://b:1";
    assert!(created.stderr_text().contains(moved), "{created}");
    run(&kubernetes.server, "rename /registry/ /tenant/").expect(0);
    assert!(import().expect(2).stderr_text().contains("already exists"));
    let written = std::fs::read_to_string(&config).unwrap();
    assert!(written.contains("cacert = \"/none/ca.crt\""), "{written}");
    let line = words("config set prod cacert= --config").chain([&*config]);
    offline(line).run().expect(0);
    let found = offline(words("kube get ns --context prod --config").chain([&*config])).run();
    assert_eq!(found.expect(0).stdout_text(), "namespace/default\nnamespace/shop\n");
}

#[test]
fn check_waits_until_the_control_plane_renews_its_leases() {
    let kubernetes = Kubernetes::start();
    let server = &kubernetes.server;
    let missing = run(server, "kube check --wait").expect(4);
    assert!(missing.stderr_text().contains("no control plane lease"), "{missing}");
    let renew = |name: &str| {
        let (namespace, name) = name.split_once('/').unwrap();
        let lease = json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
            "metadata": {"namespace": namespace, "name": name, "uid": name}});
        let key = format!("/registry/leases/{namespace}/{name}");
        tool(server, ["put", &key, &lease.to_string()]).run().expect(0);
    };
    let leases = [
        "kube-system/kube-controller-manager",
        "kube-system/kube-scheduler",
        "kube-node-lease/n1",
        "kube-node-lease/n2",
        "kube-node-lease/gone",
    ];
    for name in ["kube-system", "kube-node-lease"] {
        kubernetes.store(&format!("namespaces/{name}"), "v1 Namespace", json!({}));
    }
    leases.iter().for_each(|name| renew(name));
    renew("kube-system/other");
    let late = run(server, "kube check --wait 100ms").expect(5);
    let expected = "no lease renewal from kube-controller-manager, kube-scheduler, node gone, node n1, node n2";
    assert!(late.stderr_text().contains(expected), "{late}");

    let line = format!("kube check --wait 1h {KEYS}");
    let mut waiting = Running::start(tool(server, words(&line)));
    waiting.wait_for_stderr("waiting for the control plane to renew 5 leases");
    renew(leases[0]);
    waiting.wait_for_stderr("renewed: kube-controller-manager");
    // A deleted lease is not a renewed one, unless its node is gone.
    run(server, "del /registry/leases/kube-system/kube-scheduler").expect(0);
    renew(leases[2]);
    renew(leases[3]);
    run(server, "del /registry/leases/kube-node-lease/gone").expect(0);
    waiting.wait_for_stderr("renewed: 3 nodes");
    renew(leases[1]);
    waiting.wait_for_stderr("renewed: kube-scheduler");
    let checked = waiting.line();
    assert!(checked.contains("objects, no problems"), "{checked}");
    assert_eq!(waiting.end().0, 0);

    run(server, "kube check --wait --timeout 1s").expect_unknown(2);
    run(server, "kube check --wait --from backup.db").expect(2);
}

#[test]
fn renewals_before_the_watch_count() {
    let kubernetes = Kubernetes::start();
    let server = &kubernetes.server;
    let key = "/registry/leases/kube-node-lease/before-the-gap";
    let renew = format!("put {key} {{}}");
    run(server, &renew).expect(0);
    let once = Arc::new(Once::new());
    let environment = server.environment.clone();
    let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
        if chunk.windows(14).any(|part| part == b"before-the-gap") {
            once.call_once(|| {
                for line in [renew.as_str(), "compaction --latest"] {
                    let program =
                        environment.iter().fold(offline(words(line)), |program, (name, value)| {
                            program.env(name, value)
                        });
                    program.run().expect(0);
                }
            });
        }
        Action::Forward
    });
    let line = format!("kube check --wait 1m --endpoints {}", proxy.endpoint());
    let checked = run(server, &line);
    assert!(checked.stderr_text().contains("renewed: 1 node"), "{checked}");
}
