//! Members whose data differs.

use std::path::Path;

use serde_json::json;

use crate::conventions::schema::check;
use crate::support::{Cluster, newest, run, scratch, wait_until_applied};

/// A cluster whose second member has lost a change of a value, as after a damaged disk.
fn damaged_cluster(folder: &Path) -> Cluster {
    let data = folder.join("data");
    let flags = ["--data-dir", data.to_str().unwrap()];
    let cluster = Cluster::start(&newest(), 3, &flags);
    for number in 0..20 {
        run(&cluster, &format!("put key/{number:02} healthy/{number:02}")).expect(0);
    }
    let (_, port) = cluster.endpoints[0].rsplit_once(':').unwrap();
    let port = port.to_owned();
    wait_until_applied(&cluster);
    drop(cluster);
    let file = data.join("m2/member/snap/db");
    let mut database = std::fs::read(&file).unwrap();
    let (old, new) = (b"healthy/07", b"damaged/07");
    while let Some(place) = database.windows(old.len()).position(|it| it == old) {
        database[place..place + new.len()].copy_from_slice(new);
    }
    std::fs::write(&file, database).unwrap();
    let flags = [&flags[..], &["--base-port", &port]].concat();
    Cluster::start(&newest(), 3, &flags)
}

#[test]
#[ignore = "slow: many cases"]
fn damaged_member_is_found_at_a_common_revision() {
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let cluster = damaged_cluster(folder.path());
    let [first, second, third] = [0, 1, 2].map(|member| cluster.endpoints[member].as_str());
    run(&cluster, "put later x").expect(0);
    let shown = run(&cluster, &format!("diff {first} {second} --values")).expect(5);
    assert_eq!(shown.stdout_text(), "~ key/07\n    -healthy/07\n    +damaged/07\n");
    assert!(shown.stderr_text().contains("members of one cluster"), "{shown}");
    run(&cluster, &format!("diff {first} {third}")).expect(0);

    let hashes = run(&cluster, "endpoint hashkv --compare -o json").expect(6);
    let found = hashes.json();
    check("endpoint-hashkv-compare", &found);
    assert_eq!(found["different_keys"], json!([{"key": "key/07"}]));
    let plain = run(&cluster, "endpoint hashkv --compare").expect(6);
    let (_, hint) = plain.stderr_text().split_once("hint: `etcdtool ").unwrap();
    let (command, _) = hint.split_once('`').unwrap();
    let shown = run(&cluster, command).expect(5);
    assert!(shown.stdout_text().contains("healthy/07"), "{shown}");
}
