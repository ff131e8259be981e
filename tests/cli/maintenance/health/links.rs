//! Members that do not listen at their peer URLs, and voters that the quorum cannot rely on.

use super::{expect, findings};
use crate::maintenance::diagnose::recording;
use crate::support::{
    Cluster, Members, Version, free_url, newest, offline, run, versions, wait_for, words,
};

fn restart_at_another_port(members: &mut Members, place: usize, version: &Version) {
    members.stop(place);
    members.start_one(place, version, &["--listen-peer-urls", &free_url()]);
    let read = format!("get k --endpoints {}", members.client_urls[place]);
    wait_for("the member", || members.tool(words(&read)).run().code == 0);
}

/// The levels of the findings about the network that have this text.
fn levels(members: &Members, sample: &str, text: &str) -> Vec<String> {
    let health = members.tool(["health", "-o", "json", "--sample", sample]).run();
    let found = findings(&health, "network").into_iter();
    found.filter(|(_, message)| message.contains(text)).map(|(level, _)| level).collect()
}

#[test]
#[ignore = "slow: restarts members, and takes several samples"]
fn one_closed_peer_url_is_a_note_and_two_are_a_warning() {
    for version in versions() {
        let mut members = Members::start(&version, 3, &[]);
        members.tool(words("move-leader m1")).run().expect(0);
        assert!(levels(&members, "1s", "cannot").is_empty());

        restart_at_another_port(&mut members, 2, &version);
        wait_for("the note", || levels(&members, "1s", &members.peer_urls[2]) == ["note"]);
        assert!(levels(&members, "1s", "each other").is_empty());
        let piped = members.tool(words("health --sample 1s")).run();
        assert!(!piped.stdout_text().contains("peer URL"), "{piped}");
        assert!(piped.stderr_text().contains("note: m3 cannot be reached by"), "{piped}");
        if let Some(file) = recording("peer-link-missing.json") {
            members.tool(["health", "--save", file.to_str().unwrap()]).run();
        }

        restart_at_another_port(&mut members, 1, &version);
        wait_for("the warning", || levels(&members, "1s", "m2 and m3 cannot") == ["warn"]);
        assert_eq!(levels(&members, "0", "m2 and m3 cannot"), ["note"]);
        let health = members.tool(words("health --sample 0 -o json")).run();
        expect(&health, "quorum", "ok", "tolerate 0 more failures");
        let top = members.tool(words("top -c 1 -i 200ms -o jsonl")).run().expect(0);
        assert_eq!(top.json()["fault_tolerance"], 0, "{top}");
        let diagnosed = members.tool(["diagnose"]).run().expect(6);
        assert!(diagnosed.stdout_text().contains(&members.peer_urls[1]), "{diagnosed}");
    }
}

#[test]
#[ignore = "slow, timed: the peer port has a second to respond"]
fn https_peer_url_is_a_warning_if_it_answers_without_tls_but_not_if_it_only_closes() {
    let members = Members::start(&newest(), 1, &[]);
    let health_with = |url: &str| {
        members.tool(["member", "update", "m1", "--peer-urls", url, "--force"]).run().expect(0);
        members.tool(words("health --sample 0 --exclude versions -o json")).run()
    };
    let plain = health_with(&members.peer_urls[0].replace("http:", "https:")).expect(6);
    expect(&plain, "certificates", "warn", "answers without TLS");

    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("https://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || listener.incoming().for_each(drop));
    expect(&health_with(&url).expect(0), "certificates", "unknown", "was not checked");
}

#[test]
fn voter_without_a_leader_is_no_reserve() {
    let report = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/incidents/link-cut.json");
    let health = offline(["health", "-o", "json", "--from", report]).run().expect(6);
    expect(&health, "quorum", "warn", "1 has no leader; the cluster can tolerate 0 more failures");
}

#[test]
fn default_installation_can_correct_its_loopback_url_beside_a_learner() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let add = "member add m2 --learner --peer-urls";
    let remote = run(&cluster, &format!("{add} http://192.0.2.2:2380 --dry-run")).expect(0);
    assert!(remote.stderr_text().contains("'member update'"), "{remote}");

    let local = run(&cluster, &format!("{add} {}", free_url())).expect(0);
    assert!(!local.stderr_text().contains("loopback"), "{local}");
    run(&cluster, &format!("member update m1 --peer-urls {}", free_url())).expect(0);
    run(&cluster, "put a b").expect(0);
}
