//! The whole outputs of the commands that save, choose and remove backups.

use regex::Regex;
use rustix::process::Signal;

use super::reading::Copied;
use super::{Followed, files_in};
use crate::support::Transcript;

/// Replaces each match of the patterns with its label.
fn masked(text: &str, patterns: &[(&str, &str)]) -> String {
    patterns.iter().fold(text.to_owned(), |text, (pattern, label)| {
        let pattern = Regex::new(pattern).unwrap();
        pattern.replace_all(&text, *label).into_owned()
    })
}

#[test]
fn stored_changes_are_judged_restored_and_pruned() {
    let (location, mut transcript) = (Copied::new(), Transcript::default());
    let mut record = |lines: &[&str]| {
        for line in lines {
            let output = location.run(line).snapshot();
            let varying = [
                (r"[0-9hms]+ (ago|behind)", "[age] $1"),
                (r#"("(age|lag)_seconds":) ?\d+"#, "$1 [age]"),
                (r"--data-dir \S+/", "--data-dir "),
                (r"(revision|raised by) \d{13,}", "$1 [from the clock]"),
                (r"checked at \S+", "checked at [time]"),
                (r"# Note: the files belong to root.*\n", ""),
            ];
            transcript.record_text(line, &masked(&output, &varying));
        }
    };
    let status = "backup status b --max-age 1000000h --max-lag 1000000h";
    record(&[
        status,
        "backup status b -o json",
        "backup check b",
        "backup restore b",
        "backup restore b --at 2026-12-26T20:28:48Z",
        "backup restore b --at 2026-12-26T20:29:00Z",
        "backup restore b --at 2026-12-26T20:00:00Z",
        "backup restore b --rev 3",
        "backup restore b --rev 9",
    ]);
    let lost = files_in(&location.0.path("b"))[3];
    std::fs::remove_file(location.0.path(&format!("b/changes/{lost}"))).unwrap();
    record(&[status, "backup check b", "backup restore b"]);
    location.add_snapshot("20:40:00");
    location.add_snapshot("20:50:00");
    record(&[
        "backup prune b",
        "backup prune b --keep-last 2 --dry-run",
        "backup prune b --keep-changes 1s --dry-run -o json",
        "backup prune b --keep-last 1",
        "backup list b",
    ]);
    insta::assert_snapshot!(transcript.text());
}

#[test]
#[ignore = "slow: each snapshot needs a second of its own"]
fn follower_reports_its_start_its_gaps_and_its_removals() {
    let (followed, mut transcript) = (Followed::start(), Transcript::default());
    let mut follow = |flags: &str| {
        let mut follower = followed.follow(flags);
        let mut lines = Vec::new();
        let last = if flags.is_empty() { "saved" } else { "removed" };
        while lines.last().is_none_or(|line: &String| !line.starts_with(last)) {
            lines.push(follower.stderr_line().trim_end().to_owned());
        }
        let (code, stdout, _) = follower.signal(Signal::TERM);
        let output =
            format!("code: {code}\n--- stdout\n{stdout}--- stderr\n{}\n", lines.join("\n"));
        let output = masked(&output, &[(r"20[0-9-]+T[0-9:]+Z", "[time]")]);
        transcript.record_text(format!("backup follow b {flags}").trim_end(), &output);
    };
    followed.write("put k 1");
    follow("");
    followed.write("put k 2");
    follow("");
    followed.write("put k 3");
    let last = followed.write("put k 4");
    followed.run(&format!("compaction {last} --yes")).expect(0);
    follow("--keep-last 2");
    let created = followed.run("backup create b --keep-last 2").snapshot();
    let varying = [
        (r"20[0-9-]+T[0-9:]+Z", "[time]"),
        (r"[0-9.]+ [kK]i?B", "[size]"),
        (r"[0-9a-f]+\.db", "[id].db"),
    ];
    transcript.record_text("backup create b --keep-last 2", &masked(&created, &varying));
    insta::assert_snapshot!(transcript.text());
}
