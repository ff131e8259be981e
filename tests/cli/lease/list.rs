//! `lease list`

use std::path::Path;

use crate::auth::as_user;
use crate::support::{
    Cluster, deployments, file, grant_leases, measure_memory, newest, repeats, run, tool, words,
};

#[test]
fn lease_list_without_leases_is_empty() {
    let server = Cluster::start(&newest(), 1, &[]);
    assert_eq!(run(&server, "lease list").expect(0).stdout_text(), "");
    let listed = run(&server, "lease list -o json").expect(0).json();
    assert_eq!(listed["leases"].as_array().unwrap().len(), 0);
    assert_eq!(run(&server, "lease list -o jsonl").expect(0).stdout, b"");
}

#[test]
fn lease_list_is_sorted_by_id() {
    let server = Cluster::start(&newest(), 1, &[]);
    grant_leases(&server, 150, 1000);
    let listed = run(&server, "lease list -o jsonl").expect(0);
    let ids: Vec<_> = listed.stdout_text().lines().collect();
    assert_eq!(ids.len(), 150);
    assert!(ids.is_sorted());
    let document = run(&server, "lease list -o json").expect(0).json();
    assert_eq!(document["leases"].as_array().unwrap().len(), 150);
}

/// The limit for the leases in formats that print each as it arrives; `benches/leases.rs` lists a
/// hundred thousand leases.
const MAX_MEMORY: u64 = 10 << 20;

#[test]
#[ignore = "full: size"]
fn lease_list_streams_thousands_of_leases() {
    let leases = repeats(1_000, 5_000);
    let server = Cluster::start(&newest(), 1, &[]);
    // Too long to be part of an ID by chance.
    let ttl = 5_432_154_321;
    let list = |format: &str, path: &Path| {
        let line = format!("lease list -o {format}");
        measure_memory(path, tool(&server, words(&line)))
    };
    // The memory is sampled, so the baseline needs some leases: an empty list can end before a
    // sample has seen the program's code loaded.
    grant_leases(&server, 200, 1000);
    let baseline = list("plain", &file("few-leases", ""));
    grant_leases(&server, leases, ttl);
    for format in ["plain", "jsonl", "json"] {
        let path = file(&format!("leases.{format}"), "");
        let peak = list(format, &path);
        let output = std::fs::read_to_string(&path).unwrap();
        let count = output.matches(&ttl.to_string()).count();
        assert_eq!(count, leases, "{format}");
        if format != "json" {
            assert!(peak < baseline + MAX_MEMORY, "{format}: {peak} bytes, against {baseline}");
        }
    }
}

/// Older servers list all leases, but show their keys only to users who may read them. Newer ones
/// refuse the list.
#[test]
fn lease_list_goes_on_past_a_lease_of_another_user() {
    for deployment in deployments().iter().filter(|it| !it.has_proxy) {
        let server = Cluster::deploy(deployment, &["--auth"]);
        for line in
            ["put app/a 1 --ttl 10m", "put other/b 1 --ttl 10m", "user add app:pw --readwrite app/"]
        {
            run(&server, line).expect(0);
        }
        let as_app = |line| as_user(&server, "app:pw", line).run();
        let listed = as_app("lease list -o json");
        if as_app("lease list -w simple").code != 0 {
            let refused = listed.expect(7);
            assert!(refused.stderr_text().contains("may not read"), "{refused}");
            continue;
        }
        let listed = listed.expect(0);
        let document = listed.json();
        let leases = document["leases"].as_array().unwrap();
        assert_eq!(leases.len(), 2, "{listed}");
        let is_denied = as_app("lease list").stdout_text().contains("keys(unknown)");
        assert_eq!(leases.iter().any(|it| it["keys"].is_null()), is_denied);
        assert_eq!(listed.stderr_text().contains("of 1 lease"), is_denied);
    }
}
