//! The check `data`: revisions, and the hashes of `--deep`.

use super::expect;
use crate::support::{Members, Program, newest, newest_since, wait_for, words};

/// Replaces a text in a file by another one of the same length. The pages of the database have no
/// checksums.
fn replace(file: &std::path::Path, old: &[u8], new: &[u8]) {
    let mut bytes = std::fs::read(file).unwrap();
    let places: Vec<_> =
        (0..bytes.len() - old.len()).filter(|&place| bytes[place..].starts_with(old)).collect();
    assert!(!places.is_empty());
    for place in places {
        bytes[place..place + new.len()].copy_from_slice(new);
    }
    std::fs::write(file, bytes).unwrap();
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn members_with_different_data_are_critical() {
    let version = newest();
    let mut members = Members::start(&version, 3, &[]);
    members.tool(["put", "k", "value-of-all"]).run().expect(0);
    let deep = |members: &Members| {
        let words = "health --deep --sample 0 --exclude versions -o json".split(' ');
        members.tool(words).run()
    };
    let equal = deep(&members).expect(0);
    expect(&equal, "data", "ok", "all members have the same data");
    members.stop(2);
    replace(&members.database(2), b"value-of-all", b"value-of-one");
    members.start_one(2, &version, &[]);
    wait_for("the member", || members.tool(["endpoint", "health"]).run().code == 0);
    let different = deep(&members).expect(6);
    expect(&different, "data", "critical", "the members have different data");
}

#[test]
#[ignore = "slow: restores and restarts three members"]
fn members_that_were_restored_to_different_revisions_are_critical() {
    let version = newest_since(&[3, 6]);
    let old = Members::start(&version, 1, &[]);
    let snapshot = old.folder().join("saved.db").display().to_string();
    old.tool(["snapshot", "save", &snapshot]).run().expect(0);

    let mut members = Members::planned(3);
    let names = (1..).zip(&members.peer_urls).map(|(number, url)| format!("m{number}={url}"));
    let cluster = Vec::from_iter(names).join(",");
    for (place, flags) in
        ["", "", " --bump-revision 1000000000 --mark-compacted"].iter().enumerate()
    {
        let name = format!("m{}", place + 1);
        let line = format!(
            "snapshot restore {snapshot} --name {name} --data-dir {} --initial-cluster {cluster} --initial-advertise-peer-urls {}{flags}",
            members.folder().join(&name).display(),
            members.peer_urls[place]
        );
        Program::new(version.program("etcdutl"), words(&line)).run().expect(0);
        members.start_one(place, &version, &[]);
    }
    wait_for("the members", || members.tool(["endpoint", "health"]).run().code == 0);
    let health = members.tool(words("health --sample 0 -o json")).run().expect(6);
    expect(&health, "data", "critical", "they were restored differently");
}
