//! The tables of members on a terminal, with the names of EC2 and a dead member.

use unicode_width::UnicodeWidthStr;

use super::screens::screen;
use crate::support::{Members, newest, wait_for, words};

/// In the order of the tables. The last member is dead.
const NAMES: [&str; 3] = [
    "ip-10-0-12-34.eu-west-1.compute.internal",
    "ip-10-0-45-101.eu-west-1.compute.internal",
    "ip-10-0-78-212.eu-west-1.compute.internal",
];
const NEW_PEER: &str = "http://127.0.0.1:9";

/// Starts the members in reverse order of their names, so that the order of the endpoints is not
/// the order of the rows.
fn cluster() -> Members {
    let mut members = Members::planned(3);
    let names = || NAMES.iter().rev();
    let peers = names().zip(&members.peer_urls);
    let peers: Vec<_> = peers.map(|(name, url)| format!("{name}={url}")).collect();
    let peers = format!("--initial-cluster={}", peers.join(","));
    for (place, name) in names().enumerate() {
        members.start_one(place, &newest(), &[&format!("--name={name}"), &peers]);
    }
    wait_for("all members", || members.tool(words("endpoint health")).run().code == 0);
    members
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn dead_member_costs_no_columns_and_hidden_ones_are_announced() {
    let mut members = cluster();
    members.stop(0);
    wait_for("a leader", || members.tool(words("put k v")).run().code == 0);
    // Without a scheme, an endpoint is spelled differently from the member's client URL.
    let bare = members.client_urls.join(",").replace("http://", "");
    let health = members.tool(words("endpoint health")).env("ETCDTOOL_ENDPOINTS", bare);
    assert!(screen(health, 80).contains(NAMES[2]));
    let compared = members.tool(words("endpoint hashkv --compare")).run();
    assert!(compared.stderr_text().contains(&format!("missing: {}", NAMES[2])), "{compared}");
    for (line, kept) in [
        ("member list", "STATUS"),
        ("endpoint status", "SIZE"),
        ("endpoint health --cluster", "HEALTH"),
        ("endpoint hashkv --cluster", "HASH"),
        ("space", "SIZE"),
    ] {
        let wide = screen(members.tool(words(&format!("{line} -o wide"))), 80);
        assert!(!wide.contains("hidden"), "{wide}");
        let heading = |screen: &str| {
            let heading = screen.lines().find(|it| it.starts_with("NAME "));
            heading.unwrap_or_else(|| panic!("{screen}")).to_owned()
        };
        for columns in [80, 160] {
            let shown = screen(members.tool(words(line)), columns);
            println!("$ etcdtool {line}\n{shown}");
            assert!(shown.lines().all(|it| it.width() <= columns), "{shown}");
            assert!(heading(&shown).contains(kept), "{shown}");
            let rows = shown.lines().skip_while(|it| !it.starts_with("NAME ")).skip(1);
            let names = rows.take(3).map(|row| row.split(' ').next().unwrap());
            assert_eq!(names.collect::<Vec<_>>(), NAMES, "{shown}");
            if line.starts_with("endpoint") {
                assert!(shown.contains(&format!("\n{}: ", NAMES[2])), "{shown}");
            }
            // Only ALARMS and the columns that an old etcd leaves empty may be missing without a
            // note.
            let is_complete = heading(&wide)
                .split_whitespace()
                .filter(|it| !["ALARMS", "COMPACTED", "STORAGE"].contains(it))
                .all(|it| heading(&shown).contains(it));
            assert!(is_complete || shown.contains("(-o wide shows all)"), "{shown}");
        }
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn unstarted_member_keeps_its_id_and_its_peer_url() {
    let members = cluster();
    let add = format!("member add new --learner --peer-urls {NEW_PEER} -o json");
    let added = members.tool(words(&add)).run().expect(0).json();
    let shown = screen(members.tool(words("member list")), 80);
    assert!(shown.contains(added["member"]["id"].as_str().unwrap()), "{shown}");
    assert!(shown.contains(NEW_PEER), "{shown}");
    assert!(shown.lines().all(|it| it.width() <= 80), "{shown}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn endpoints_of_one_table_are_spelled_alike() {
    let members = cluster();
    let bare = members.client_urls[0].trim_start_matches("http://");
    for line in ["space", "defrag --cluster --dry-run -o table"] {
        let program = members.tool(words(line)).env("ETCDTOOL_ENDPOINTS", bare);
        let shown = screen(program, 160);
        for url in &members.client_urls {
            assert!(shown.contains(url), "{shown}");
        }
    }
}
