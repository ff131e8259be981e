//! The cluster changes while the prompt of a member change is open.

use std::time::Duration;

use crate::recovery::assert_ends;
use crate::support::{
    Members, Program, Running, Terminal, free_url, in_parallel, newest, wait_for, words,
};

const YES_OR_NO: &str = "[y/N] ";
const CONTEXT_NAME: &str = "to continue: ";

fn tool(members: &Members, line: &str) -> Program {
    members.tool(words(line)).in_folder(members.folder())
}

/// Like [`tool`], in the protected context `prod`.
fn protected(members: &Members, line: &str) -> Program {
    let with_config = |line| tool(members, line).env("XDG_CONFIG_HOME", members.folder());
    let set = format!("config set prod endpoints={} protected=true", members.client_urls.join(","));
    with_config(&set).run().expect(0);
    with_config(line)
}

fn open_prompt(members: &Members, line: &str) -> Terminal {
    let mut terminal = Terminal::start(tool(members, line));
    terminal.wait_for(YES_OR_NO);
    terminal
}

/// Runs the line up to each of its prompts. Returns the terminals, each with its answer.
fn open_each_prompt(members: &Members, line: &str) -> Vec<(Terminal, &'static str)> {
    let mut prompts = vec![(open_prompt(members, line), "y")];
    // This command writes nothing to the cluster, so it does not ask for the context's name.
    if line.starts_with("member set-aside") {
        return prompts;
    }

    let mut second = Terminal::start(protected(members, line));
    second.wait_for(YES_OR_NO);
    second.type_line("y");
    let with_yes = Terminal::start(protected(members, &format!("{line} --yes")));
    for mut terminal in [second, with_yes] {
        terminal.wait_for(CONTEXT_NAME);
        prompts.push((terminal, "prod"));
    }
    prompts
}

fn led_by_m1() -> Members {
    let members = Members::start(&newest(), 3, &[]);
    wait_for("m1 to lead", || tool(&members, "move-leader m1").run().code == 0);
    members
}

/// The voter m1 and the learner m2.
pub(super) fn with_learner() -> Members {
    let mut members = Members::planned(2);
    members.start_one(0, &newest(), &[&format!("--initial-cluster=m1={}", members.peer_urls[0])]);
    let add = format!("member add m2 --learner --if-absent --peer-urls {}", members.peer_urls[1]);
    wait_for("the addition", || tool(&members, &add).run().code == 0);
    members.start_one(1, &newest(), &["--initial-cluster-state=existing"]);
    wait_for("the learner", || tool(&members, "member promote m2 --dry-run").run().code == 0);
    members
}

fn with_dead_m3() -> Members {
    let mut members = led_by_m1();
    tool(&members, "put k v").run().expect(0);
    members.stop(2);
    members
}

/// m3's data is still in place, and the cluster already lists its replacement.
fn with_unfinished_replacement() -> Members {
    let members = with_dead_m3();
    Running::start(tool(&members, "member replace m3 --env first.env")).wait_for_stderr("copy ");
    members
}

/// The members as m1 lists them, which needs no quorum.
fn local_member_list(members: &Members) -> String {
    let line = format!("member list --consistency s --endpoints {}", members.client_urls[0]);
    tool(members, &line).run().expect(0).stdout_text().to_owned()
}

/// The ID of m3; empty if there is none.
fn id_of_m3(members: &Members) -> String {
    let list = local_member_list(members);
    let line = list.lines().find(|line| line.contains(", m3, ")).unwrap_or_default();
    line.split(',').next().unwrap().to_owned()
}

fn has_unchanged_files(members: &Members) -> bool {
    let has = |file| members.folder().join(file).exists();
    !has("m3/member.old") && !has("m3.env") && !has("own.old")
}

/// Confirms, and expects the new plan with a refusal for this reason.
fn expect_refusal(mut terminal: Terminal, reason: &str) {
    terminal.type_line("y");
    let (shown, code) = terminal.end();
    let shown = Vec::from_iter(shown.split_whitespace()).join(" ");
    let (_, plan) = shown.split_once("changed while the prompt was open").expect(&shown);
    assert!(code == 5 && plan.contains("after: ") && plan.contains(reason), "{code}: {shown}");
}

fn member_list(members: &Members) -> String {
    members.tool(words("member list")).run().expect(0).stdout_text().to_owned()
}

#[test]
#[ignore = "slow: four clusters, two of which lose their quorum"]
fn no_change_is_made_if_a_member_dies_at_any_of_its_prompts() {
    /// The cluster, the place of the member that dies, and the lines with their exit codes.
    type Row = (fn() -> Members, usize, &'static [(&'static str, i32)]);
    let table: [Row; 4] = [
        (
            led_by_m1,
            2,
            &[
                ("member add m4 --peer-urls NEW_URL", 5),
                ("member remove m2", 5),
                ("member update m2 --peer-urls NEW_URL", 5),
            ],
        ),
        (with_learner, 1, &[("member promote m2", 5)]),
        (
            with_dead_m3,
            1,
            &[
                ("member replace m3", 3),
                ("member replace m3 --data-dir m3 --settings own", 3),
                ("member set-aside M3_ID --data-dir m3", 5),
            ],
        ),
        (with_unfinished_replacement, 1, &[("member replace m3 --data-dir m3 --settings own", 3)]),
    ];

    in_parallel(&table, |(start, dying, lines)| {
        let mut members = start();
        std::fs::write(members.folder().join("own"), "ETCD_NAME=m3\n").unwrap();
        let before = local_member_list(&members);
        let mut prompts = Vec::new();
        for (line, code) in *lines {
            let line = line.replace("NEW_URL", &free_url()).replace("M3_ID", &id_of_m3(&members));
            for (terminal, answer) in open_each_prompt(&members, &line) {
                prompts.push((terminal, answer, line.clone(), *code));
            }
        }
        assert!(has_unchanged_files(&members), "before the last answer: {lines:?}");

        members.kill(*dying);
        for (terminal, answer, ..) in &mut prompts {
            terminal.type_line(answer);
        }
        for (terminal, answer, line, expected) in prompts {
            let (shown, code) = terminal.end();
            assert_eq!(code, expected, "{line}, at the prompt for {answer}: {shown}");
        }
        assert_eq!(local_member_list(&members), before);
        assert!(has_unchanged_files(&members), "{lines:?}");
    });
}

#[test]
#[ignore = "slow: etcd adds a member only 5 s after a change"]
fn replacement_changes_no_file_until_the_protected_context_is_confirmed() {
    let local = "member replace m3 --data-dir m3 --settings own";
    let starts: [fn() -> Members; 2] = [with_dead_m3, with_unfinished_replacement];
    in_parallel(&starts, |start| {
        let members = start();
        std::fs::write(members.folder().join("own"), "ETCD_NAME=m3\n").unwrap();
        let remote = format!("member replace m3 --peer-urls {}", members.peer_urls[2]);
        for line in [local, &remote] {
            let unconfirmed = protected(&members, &format!("{line} --wait=1s")).run();
            assert_ends(unconfirmed, 2, &["is protected"]);
            protected(&members, &format!("{line} --dry-run")).run().expect(0);
        }
        // A refusal needs no confirmation, and keeps its exit code.
        protected(&members, "member replace m2 --data-dir m3").run().expect(5);
        protected(&members, "member replace m2").run().expect(5);
        // Neither does a member that runs on its data, because there is nothing to replace.
        protected(&members, "member replace m2 --data-dir m2").run().expect(0);
        assert!(has_unchanged_files(&members));

        let mut confirmed = Terminal::start(protected(&members, local));
        for (prompt, answer) in [(YES_OR_NO, "y"), (CONTEXT_NAME, "prod")] {
            confirmed.wait_for(prompt);
            confirmed.type_line(answer);
        }
        confirmed.wait_for("start etcd now");
        assert!(members.folder().join("m3/member.old").exists());
    });
}

#[test]
#[ignore = "slow: three members"]
fn replacement_compares_the_data_again_after_the_prompt() {
    let members = with_dead_m3();
    let mut prompt = open_prompt(&members, "member replace m3 --data-dir m3");
    std::fs::write(members.database(2), "").unwrap();
    std::fs::remove_dir_all(members.folder().join("m3/member/wal")).unwrap();

    prompt.type_line("y");
    let (shown, code) = prompt.end();
    assert!(code == 5 && shown.contains("nothing was moved"), "{code}: {shown}");
}

#[test]
#[ignore = "slow: three members"]
fn second_check_repeats_no_warning() {
    let members = with_dead_m3();
    let line = format!("member set-aside {} --data-dir m3", id_of_m3(&members));
    let mut terminal = Terminal::start(tool(&members, &line));
    assert!(terminal.wait_for(YES_OR_NO).contains("warning: "));

    terminal.type_line("y");
    let (shown, code) = terminal.end();
    assert!(code == 0 && !shown.contains("warning: "), "{code}: {shown}");
}

#[test]
#[ignore = "slow: three members, and a restart"]
fn cluster_that_returns_during_the_prompt_is_not_recovered() {
    let mut members = Members::start(&newest(), 3, &[]);
    (0..3).for_each(|place| members.stop(place));
    let etcd = newest().program("etcd");
    let line = format!("member recover m1 --in-place --etcd {}", etcd.display());
    let mut prompt = open_prompt(&members, &line);

    (1..3).for_each(|place| members.start_one(place, &newest(), &[]));
    wait_for("a quorum", || tool(&members, "get k").run().code == 0);
    prompt.type_line("y");
    let (shown, code) = prompt.end();
    assert!(code == 5 && shown.contains("has a quorum"), "{code}: {shown}");
    assert!(!members.folder().join("m1/member.old").exists());
}

#[test]
fn change_that_has_become_unsafe_during_the_prompt_is_refused() {
    let mut members = led_by_m1();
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
        expect_refusal(prompt, "still responding");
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
