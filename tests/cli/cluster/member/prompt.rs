//! The cluster changes while the prompt of a member change is open.

use std::time::Duration;

use crate::support::{Members, Terminal, free_url, newest, wait_for, words};

fn open_prompt(members: &Members, line: &str) -> Terminal {
    let mut terminal = Terminal::start(members.tool(words(line)).in_folder(members.folder()));
    terminal.wait_for("[y/N] ");
    terminal
}

/// Confirms, and expects the new plan with a refusal for this reason.
fn expect_refusal(mut terminal: Terminal, reason: &str) {
    terminal.type_line("y");
    let (shown, code) = terminal.end();
    let shown = Vec::from_iter(shown.split_whitespace()).join(" ");
    let (_, plan) = shown.split_once("has changed while the prompt was open").expect(&shown);
    assert!(code == 5 && plan.contains("after: ") && plan.contains(reason), "{code}: {shown}");
}

fn member_list(members: &Members) -> String {
    members.tool(words("member list")).run().expect(0).stdout_text().to_owned()
}

#[test]
fn change_that_has_become_unsafe_during_the_prompt_is_refused() {
    let mut members = Members::start(&newest(), 3, &[]);
    wait_for("m1 to lead", || members.tool(words("move-leader m1")).run().code == 0);
    let before = member_list(&members);
    let url = free_url();
    let update = format!("member update m2 --peer-urls {url}");
    let lines = ["member remove m2", &update, &format!("member add m4 --peer-urls {url}")];
    let prompts = lines.map(|line| open_prompt(&members, line));
    let mut forced = open_prompt(&members, &format!("{update} --force"));

    members.kill(2);
    for prompt in prompts {
        expect_refusal(prompt, "would lose its quorum");
    }
    assert_eq!(member_list(&members), before);

    forced.type_line("y");
    assert_eq!(forced.end().1, 0);
}

#[test]
#[ignore = "full: three members, and a restart"]
fn member_that_returns_during_the_prompt_is_not_replaced() {
    let mut members = Members::start(&newest(), 3, &[]);
    let before = member_list(&members);
    members.stop(2);
    wait_for("a leader", || members.tool(words("put k v")).run().code == 0);
    let lines = ["member replace m3", "member replace m3 --data-dir new"];
    let prompts = lines.map(|line| open_prompt(&members, line));

    members.start_one(2, &newest(), &[]);
    wait_for("m3", || members.tool(words("endpoint health")).run().code == 0);
    for prompt in prompts {
        expect_refusal(prompt, "it still responds");
    }
    assert_eq!(member_list(&members), before);
}

#[test]
#[ignore = "full: outlasts the command's timeout"]
fn peer_urls_are_checked_again_after_a_long_prompt() {
    let members = Members::start(&newest(), 3, &[]);
    let update = |name: &str| format!("member update {name} --peer-urls {}", free_url());
    let prompt = open_prompt(&members, &format!("{} --command-timeout 3s", update("m2")));

    members.tool(words(&update("m3"))).run().expect(0);
    std::thread::sleep(Duration::from_secs(3));
    expect_refusal(prompt, "the quorum would need m3");
}
