//! `endpoint hashkv`: the hash of each member, and the comparison of members.

use rustix::process::Signal;
use serde_json::Value;

use crate::support::{Cluster, Servers, Transcript, newest, run, signal, tool, wait_for, words};

static SERVERS: Servers = Servers::new();

const FORMATS: [&str; 5] = ["plain", "table", "json", "jsonl", "yaml"];

fn hash(server: &Cluster, flags: &str) -> Value {
    let shown = run(server, &format!("endpoint hashkv -o json {flags}")).expect(0);
    shown.json()["endpoints"][0]["hash"].clone()
}

/// The cluster ID comes from the token and the peer URLs.
const SAME_CLUSTER: [&str; 3] = [
    "--etcd-arg=--initial-cluster-token=diverged_servers",
    "--etcd-arg=--initial-cluster=m1=http://127.0.0.1:1",
    "--etcd-arg=--initial-advertise-peer-urls=http://127.0.0.1:1",
];

/// Two servers of the newest version with the same cluster ID and different keys, like members that
/// have diverged.
fn diverged_servers() -> [Cluster; 2] {
    ["one", "two"].map(|value| {
        let cluster = Cluster::start(&newest(), 1, &SAME_CLUSTER);
        for key in ["a", "b", "c"] {
            run(&cluster, &format!("put {key} {value}")).expect(0);
        }
        cluster
    })
}

fn compare(clusters: &[Cluster; 2], flags: &str) -> String {
    let [one, two] = clusters;
    let endpoints = format!("{},{}", one.endpoints[0], two.endpoints[0]);
    format!("endpoint hashkv --compare --endpoints {endpoints} {flags}")
}

#[test]
fn hashkv_covers_keys_up_to_a_revision() {
    SERVERS.each(|server| {
        run(server, "put hash/a 1").expect(0);
        let before = hash(server, "");
        let rev = before["hash_revision"].as_i64().unwrap();
        assert_eq!(before["revision"], rev);
        assert_eq!(before["compact_revision"], Value::Null);
        let whole = hash(server, "--backend");
        assert_eq!(whole["hash_revision"], rev);
        run(server, "put hash/a 2").expect(0);
        let after = hash(server, "");
        assert_ne!(after["hash"], before["hash"]);
        assert_ne!(hash(server, "--backend")["hash"], whole["hash"]);
        let then = hash(server, &format!("--rev {rev}"));
        assert_eq!(
            (&then["hash"], &then["hash_revision"]),
            (&before["hash"], &before["hash_revision"])
        );
        let now = hash(server, "")["hash"].to_string();
        for format in FORMATS {
            for flags in ["", "--compare"] {
                let shown = run(server, &format!("endpoint hashkv -o {format} {flags}")).expect(0);
                assert!(shown.stdout_text().contains(&now), "{shown}");
            }
        }
    });
}

#[test]
fn hashkv_failures_have_a_warning_and_an_exit_code() {
    let server = Cluster::start(&newest(), 1, &[]);
    let future = run(&server, "endpoint hashkv --rev 1000").expect(1);
    assert!(future.stderr_text().contains("required revision is a future revision"), "{future}");
    let both = format!("{},127.0.0.1:1", server.endpoint_list());
    let some = run(&server, &format!("endpoint hashkv --endpoints {both}")).expect(6);
    assert_eq!(some.stdout_text().lines().count(), 1, "{some}");
    run(&server, "endpoint hashkv --endpoints 127.0.0.1:1").expect(3);
    for wrong in [
        "--rev x",
        "--backend --compare",
        "--backend --rev 2",
        "--compare -w json",
        "--backend -w simple",
    ] {
        run(&server, &format!("endpoint hashkv {wrong}")).expect(2);
    }
}

#[test]
fn hashkv_compare_names_members_that_differ() {
    let clusters = diverged_servers();
    let mut transcript = Transcript::default();
    for format in FORMATS {
        let line = compare(&clusters, &format!("-o {format}"));
        let differ = run(&clusters[0], &line).expect(6);
        transcript.record(&format!("endpoint hashkv --compare -o {format}"), &differ);
    }
    // The names come from the cluster that answered first, so they differ between runs.
    let names = transcript.text().replace("http://127.0.0.1:[port]: hash", "[name]: hash");
    let names = names.replace("m1: hash", "[name]: hash").replace("│ m1   ┆", "│ -    ┆");
    let names = names.replace("\"m1\"", "null").replace("name: m1", "name: null");
    insta::assert_snapshot!(names, @r#"
        $ etcdtool endpoint hashkv --compare -o plain
        code: 6
        --- stdout
        the members differ: [name]: hash 1393549452 at revision 4; [name]: hash 2832135975 at revision 4
        --- stderr
        warning: http://127.0.0.1:[port] and http://127.0.0.1:[port] are separate servers with the same IDs, which can happen if the same restore is run on two machines: a write to one does not reach the other
        error: the members differ, starting with the keys a, b, c
          hint: `etcdtool diff http://127.0.0.1:[port] http://127.0.0.1:[port] --rev 4 --values` shows all differing keys

        $ etcdtool endpoint hashkv --compare -o table
        code: 6
        --- stdout
        ┌──────┬────────────────────────┬──────────────────┬────────────┬─────────────┬──────────────┬────────────────────┐
        │ NAME ┆ ENDPOINT               ┆ ID               ┆ HASH       ┆ AT REVISION ┆ COMPACTED AT ┆ VERDICT            │
        ╞══════╪════════════════════════╪══════════════════╪════════════╪═════════════╪══════════════╪════════════════════╡
        │ -    ┆ http://127.0.0.1:[port] ┆ [id] ┆ 1393549452 ┆ 4           ┆ -            ┆ the members differ │
        │ -    ┆ http://127.0.0.1:[port] ┆ [id] ┆ 2832135975 ┆ 4           ┆ -            ┆ the members differ │
        └──────┴────────────────────────┴──────────────────┴────────────┴─────────────┴──────────────┴────────────────────┘
        --- stderr
        warning: http://127.0.0.1:[port] and http://127.0.0.1:[port] are separate servers with the same IDs, which can happen if the same restore is run on two machines: a write to one does not reach the other
        error: the members differ, starting with the keys a, b, c
          hint: `etcdtool diff http://127.0.0.1:[port] http://127.0.0.1:[port] --rev 4 --values` shows all differing keys

        $ etcdtool endpoint hashkv --compare -o json
        code: 6
        --- stdout
        {
          "ok": false,
          "verdict": "differ",
          "reason": "the members differ: [name]: hash 1393549452 at revision 4; [name]: hash 2832135975 at revision 4",
          "different_keys": [
            {
              "key": "a"
            },
            {
              "key": "b"
            },
            {
              "key": "c"
            }
          ],
          "endpoints": [
            {
              "endpoint": "http://127.0.0.1:[port]",
              "name": null,
              "ok": true,
              "error": null,
              "hash": {
                "cluster_id": "[id]",
                "member_id": "[id]",
                "revision": 4,
                "hash": 1393549452,
                "hash_revision": 4,
                "compact_revision": null
              }
            },
            {
              "endpoint": "http://127.0.0.1:[port]",
              "name": null,
              "ok": true,
              "error": null,
              "hash": {
                "cluster_id": "[id]",
                "member_id": "[id]",
                "revision": 4,
                "hash": 2832135975,
                "hash_revision": 4,
                "compact_revision": null
              }
            }
          ]
        }
        --- stderr
        {"warning":"http://127.0.0.1:[port] and http://127.0.0.1:[port] are separate servers with the same IDs, which can happen if the same restore is run on two machines: a write to one does not reach the other"}
        {"code":6,"kind":"unhealthy","reason":null,"stage":null,"endpoint":null,"message":"the members differ, starting with the keys a, b, c","causes":[],"hint":"`etcdtool diff http://127.0.0.1:[port] http://127.0.0.1:[port] --rev 4 --values` shows all differing keys"}

        $ etcdtool endpoint hashkv --compare -o jsonl
        code: 6
        --- stdout
        {"ok":false,"verdict":"differ","reason":"the members differ: [name]: hash 1393549452 at revision 4; [name]: hash 2832135975 at revision 4","different_keys":[{"key":"a"},{"key":"b"},{"key":"c"}],"endpoints":[{"endpoint":"http://127.0.0.1:[port]","name":null,"ok":true,"error":null,"hash":{"cluster_id":"[id]","member_id":"[id]","revision":4,"hash":1393549452,"hash_revision":4,"compact_revision":null}},{"endpoint":"http://127.0.0.1:[port]","name":null,"ok":true,"error":null,"hash":{"cluster_id":"[id]","member_id":"[id]","revision":4,"hash":2832135975,"hash_revision":4,"compact_revision":null}}]}
        --- stderr
        {"warning":"http://127.0.0.1:[port] and http://127.0.0.1:[port] are separate servers with the same IDs, which can happen if the same restore is run on two machines: a write to one does not reach the other"}
        {"code":6,"kind":"unhealthy","reason":null,"stage":null,"endpoint":null,"message":"the members differ, starting with the keys a, b, c","causes":[],"hint":"`etcdtool diff http://127.0.0.1:[port] http://127.0.0.1:[port] --rev 4 --values` shows all differing keys"}

        $ etcdtool endpoint hashkv --compare -o yaml
        code: 6
        --- stdout
        ok: false
        verdict: differ
        reason: "the members differ: [name]: hash 1393549452 at revision 4; [name]: hash 2832135975 at revision 4"
        different_keys:
        - key: a
        - key: b
        - key: c
        endpoints:
        - endpoint: http://127.0.0.1:[port]
          name: null
          ok: true
          error: null
          hash:
            cluster_id: [id]
            member_id: [id]
            revision: 4
            hash: 1393549452
            hash_revision: 4
            compact_revision: null
        - endpoint: http://127.0.0.1:[port]
          name: null
          ok: true
          error: null
          hash:
            cluster_id: [id]
            member_id: [id]
            revision: 4
            hash: 2832135975
            hash_revision: 4
            compact_revision: null
        --- stderr
        {"warning":"http://127.0.0.1:[port] and http://127.0.0.1:[port] are separate servers with the same IDs, which can happen if the same restore is run on two machines: a write to one does not reach the other"}
        {"code":6,"kind":"unhealthy","reason":null,"stage":null,"endpoint":null,"message":"the members differ, starting with the keys a, b, c","causes":[],"hint":"`etcdtool diff http://127.0.0.1:[port] http://127.0.0.1:[port] --rev 4 --values` shows all differing keys"}
        "#);
}

#[test]
fn endpoints_of_different_clusters_are_refused() {
    let clusters = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
    for cluster in &clusters {
        run(cluster, "put a b").expect(0);
    }
    run(&clusters[1], "put a d").expect(0);
    let [one, two] = &clusters;
    let endpoints = format!("{},{}", one.endpoints[0], two.endpoints[0]);
    for line in ["endpoint hashkv --compare", "snapshot save -", "bench put --total 1"] {
        let refused = run(one, &format!("{line} --endpoints {endpoints}")).expect(2);
        assert_eq!(refused.stdout_text(), "");
        for cluster in &clusters {
            let id = run(cluster, "member list -o json").json()["header"]["cluster_id"].clone();
            let named = format!("cluster {}: {}", id.as_str().unwrap(), cluster.endpoints[0]);
            assert!(refused.stderr_text().contains(&named), "{named}: {refused}");
        }
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn hashkv_compare_needs_a_common_revision() {
    let clusters = diverged_servers();
    run(&clusters[0], "compaction 3").expect(0);
    let line = compare(&clusters, "");
    let diverged_servers = run(&clusters[0], &line).expect(6);
    assert!(
        diverged_servers.stdout_text().starts_with("the members cannot be compared: "),
        "{diverged_servers}"
    );
    assert!(diverged_servers.stdout_text().contains("compacted at 3"), "{diverged_servers}");
    let gone = run(&clusters[0], &compare(&clusters, "--rev 2")).expect(6);
    assert!(gone.stderr_text().contains("has been compacted"), "{gone}");
}

#[test]
fn hashkv_compare_succeeds_during_writes_and_compactions() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    for round in 0..10 {
        run(&cluster, &format!("put busy {round}")).expect(0);
        if round % 3 == 0 {
            run(&cluster, "compaction --latest").expect(0);
        }
        // `--compare` asks all members, whichever endpoint is given.
        let line = format!(
            "endpoint hashkv --compare -o json --endpoints {}",
            cluster.endpoints[round % 3]
        );
        let agreed = run(&cluster, &line).expect(0).json();
        assert_eq!(agreed["verdict"], "equal");
        assert_eq!(agreed["endpoints"].as_array().unwrap().len(), 3);
        let reason = agreed["reason"].as_str().unwrap();
        assert!(["m1", "m2", "m3"].iter().all(|name| reason.contains(name)));
    }
}

#[test]
fn hashkv_compare_is_inconclusive_with_a_dead_member() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let dead = &cluster.endpoints[1];
    signal(cluster.pids[1], Signal::KILL);
    wait_for("a leader without it", || run(&cluster, "put a b --command-timeout 1s").code == 0);
    let open = tool(&cluster, words("endpoint hashkv --compare --cluster")).run();
    let open = open.expect(6);
    assert!(open.stdout_text().starts_with("not all members returned a hash: "), "{open}");
    let stderr = open.stderr_text();
    assert!(stderr.starts_with(&format!("warning: no hash from {dead}: connect: ")), "{open}");
    assert!(stderr.ends_with("error: not all members returned a hash (missing: m2)\n"), "{open}");
    run(&cluster, "endpoint hashkv --cluster").expect(6);
}
