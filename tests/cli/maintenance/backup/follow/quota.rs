//! A restored cluster accepts writes, or the restore has named the reason.

use super::Followed;
use crate::support::{Member, newest, words};

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn restore_notes_a_history_that_can_exceed_the_quota() {
    let it = Followed::start();
    let _follower = it.follow("");
    let small = it.write("put k 1");
    for _ in 0..10 {
        let value = "v".repeat(1_000_000);
        it.tool("put k").stdin(value.as_str()).run().expect(0);
    }
    it.wait_until_saved(it.write("put k last"));
    let notes = |flags: &str| {
        let line = format!("backup restore b -o json {flags}");
        it.run(&line).expect(0).json()["notes"].to_string()
    };
    assert!(!notes(&format!("--data-dir small --rev {small}")).contains("quota"));
    let noted = notes("--data-dir r");
    for text in ["a history of 11 changes", "--quota-backend-bytes"] {
        assert!(noted.contains(text), "{noted}");
    }

    // The suggested command leads to a cluster that accepts writes.
    let data_dir = format!("--data-dir={}", it.folder.path("r").display());
    let restored = Member::start(&newest(), &[&data_dir, "--quota-backend-bytes=8000000"]);
    let run = |line: &str| restored.tool(words(line)).run();
    assert_ne!(run("put k new").code, 0);
    run("space reclaim --yes").expect(0);
    run("put k new").expect(0);
}
