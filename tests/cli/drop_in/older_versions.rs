//! Differences between etcdctl 3.7 and older versions, for machines without etcd 3.7.

use super::case::Case;
use super::compare::Outcome;
use crate::support::Version;

/// A change between versions.
struct Change {
    /// The first version with the change.
    since: &'static [u32],
    /// The behaviour of older versions.
    before: &'static str,
    /// Whether it explains the difference between etcdctl's outcome, the first one, and the
    /// drop-in's.
    is: fn(&Case, &Outcome, &Outcome) -> bool,
}

const CHANGES: &[Change] = &[
    Change {
        since: &[3, 7],
        before: "usage errors print the usage on stdout",
        is: |_, theirs, ours| {
            theirs.stdout.starts_with(b"NAME:\n")
                && ours.stdout.is_empty()
                && theirs.code == ours.code
        },
    },
    Change {
        since: &[3, 7],
        before: "flags and commands of 3.7 are unknown",
        is: |_, theirs, _| {
            let unknown = ["Error: unknown flag: ", "Error: unknown command "];
            unknown.iter().any(|words| theirs.stderr.starts_with(words))
        },
    },
    Change {
        since: &[3, 7],
        before: "help goes to another stream, or does not exist",
        is: |case, _, _| case.help,
    },
    Change {
        since: &[3, 7],
        before: "tables have ASCII borders",
        is: |_, theirs, ours| theirs.stdout.starts_with(b"+-") && theirs.code == ours.code,
    },
    Change {
        since: &[3, 7],
        before: "the line of an alarm ends in a space",
        is: |_, theirs, ours| without(&theirs.stdout, "NOSPACE ", "NOSPACE") == text(&ours.stdout),
    },
    Change {
        since: &[3, 7],
        before: "`version` prints its own version",
        is: |_, theirs, ours| {
            let first = b"etcdctl version: ";
            theirs.stdout.starts_with(first) && ours.stdout.starts_with(first)
        },
    },
    Change {
        since: &[3, 7],
        before: "`alarm disarm -w fields` panics",
        is: |_, theirs, _| theirs.stderr.contains("panic: "),
    },
    Change {
        since: &[3, 7],
        before: "a watch's JSON has no CancelReason",
        is: |_, theirs, ours| {
            without(&ours.stdout, ",\"CancelReason\":\"\"", "") == text(&theirs.stdout)
        },
    },
    Change {
        since: &[3, 6],
        before: "endpoint status and hashkv have fewer fields",
        is: |case, theirs, ours| {
            let asks = |word: &str| ["has", "sta"].iter().any(|name| word.starts_with(name));
            let endpoint = case.line.starts_with("end") && case.line.split(' ').any(asks);
            endpoint && theirs.code == ours.code && theirs.stdout.len() < ours.stdout.len()
        },
    },
    Change {
        since: &[3, 6],
        before: "IDs in fields are decimal, also with --hex",
        is: |case, theirs, ours| {
            let asked = case.line.contains("--hex") && case.line.contains("fields");
            asked && theirs.code == ours.code
        },
    },
    Change {
        since: &[3, 6],
        before: "the member list's fields have a revision, and its hex JSON a clientURLS",
        is: |case, theirs, ours| case.line.starts_with("member list") && theirs.code == ours.code,
    },
    Change {
        since: &[3, 6],
        before: "Go quotes the delete character as \\u007f",
        is: |_, theirs, ours| without(&theirs.stdout, "\\u007f", "\\x7f") == text(&ours.stdout),
    },
    Change {
        since: &[3, 6],
        before: "JSON without responses is an empty list",
        is: |_, theirs, ours| theirs.stdout == b"[]\n" && ours.stdout == b"null\n",
    },
    Change {
        since: &[3, 6],
        before: "JSON of a watch without events has an empty list, and no CancelReason",
        is: |_, theirs, ours| {
            let ours = without(&ours.stdout, ",\"CancelReason\":\"\"", "");
            without(&theirs.stdout, "\"Events\":[]", "\"Events\":null") == ours
        },
    },
    Change {
        since: &[3, 6],
        before: "a revision of 0 is among the fields",
        is: |_, theirs, ours| {
            without(&theirs.stdout, "\"Revision\" : 0\n", "") == text(&ours.stdout)
        },
    },
    Change {
        since: &[3, 6],
        before: "a progress request before the first watch has no effect",
        is: |case, _, ours| {
            let asked_first = case.stdin.starts_with(b"progress");
            asked_first && ours.stdout.starts_with(b"progress notify: ")
        },
    },
    Change {
        since: &[3, 6],
        before: "defrag prints no duration",
        is: |case, theirs, ours| {
            case.line.starts_with("def")
                && without(&ours.stdout, ". took TIME", "") == text(&theirs.stdout)
        },
    },
    Change {
        since: &[3, 6],
        before: "the error of snapshot save does not name the missing argument",
        is: |case, theirs, ours| case.line.starts_with("snapshot save") && theirs.code == ours.code,
    },
    Change {
        since: &[3, 6],
        before: "Go has another error for an empty program name",
        is: |_, theirs, _| theirs.stderr.contains("fork/exec : "),
    },
    Change {
        since: &[3, 6],
        before: "`co` is not ambiguous without `completion`",
        is: |case, _, _| ["co", "comp 16"].contains(&case.line),
    },
    Change {
        since: &[3, 6],
        before: "a permission for all keys is not printed",
        is: |_, theirs, ours| {
            without(&ours.stdout, "\t[, <open ended>\n", "") == text(&theirs.stdout)
        },
    },
    Change {
        since: &[3, 6],
        before: "del removes a range without a warning",
        is: |case, theirs, ours| {
            let warned = ours.stderr.starts_with("Warning: Keys between ");
            warned && case.line.starts_with("del") && theirs.stdout == ours.stdout
        },
    },
];

/// Parts of cases that have another effect than in 3.7, and the reason. After them the state would
/// differ.
const OTHER_EFFECTS: &[(&[u32], &str, &str)] = &[
    (&[3, 6], "--range", "del has no such flag"),
    (&[3, 6], "put t2 'v 2'", "quoted text in a transaction ends at a space"),
    (&[3, 6], "put t1 '' ", "empty quotes are one quote in a transaction"),
    (&[3, 6], "put '' v", "the same"),
    (&[3, 6], "put g '<g>'", "single quotes are not removed"),
    (&[3, 6], "watch '", "single quotes are not removed in an interactive watch"),
    (&[3, 6], "sh -c '", "the same"),
];

/// The change that explains the difference to an etcdctl of this version.
pub(super) fn reason(
    version: &Version,
    case: &Case,
    theirs: &Outcome,
    ours: &Outcome,
) -> Option<&'static str> {
    let mut later = CHANGES.iter().filter(|change| !version.at_least(change.since));
    let change = later.find(|change| (change.is)(case, theirs, ours));
    change.map(|change| change.before)
}

/// The reason why the case cannot be compared with an etcdctl of this version.
pub(super) fn other_effect(version: &Version, case: &Case) -> Option<&'static str> {
    let holds = |words: &str| {
        case.line.split(' ').any(|word| word == words) || text(&case.stdin).contains(words)
    };
    let mut later = OTHER_EFFECTS.iter().filter(|(by, ..)| !version.at_least(by));
    later.find(|(_, words, _)| holds(words)).map(|(.., why)| *why)
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn without(bytes: &[u8], words: &str, instead: &str) -> String {
    text(bytes).replace(words, instead)
}
