//! Intended differences between the drop-in and etcdctl.

use super::case::Case;

/// The reason for a difference in this case; `None` if there must be none.
pub(super) fn reason(case: &Case) -> Option<&'static str> {
    let name = case.name();
    let found = EXCEPTIONS.iter().find(|(_, lines)| lines.contains(&name.as_str()));
    found.map(|(reason, _)| *reason)
}

/// Reasons, and the cases that differ for them.
pub(super) const EXCEPTIONS: &[(&str, &[&str])] = &[
    (
        "etcdctl prints nothing, or a part of the output, in a format that it does not support",
        &["lease keep-alive 1234 -w table", "user get u1 --detail -w table"],
    ),
    (
        "the drop-in also accepts etcdtool's own flags",
        &[
            "get a -o json",
            "get a --output=json",
            "get a --raw",
            "get a -0",
            "get a --exit-code",
            "get gone --exit-code",
            "get a -q",
            "get a -v",
            "get a --verbose",
            "get a --quiet",
            "get a --color=always",
            "--version",
            "-V",
            "completion elvish",
            "defrag --data-dir=x",
        ],
    ),
    (
        "lock warns on stderr if its command does not get a flag that follows it",
        &["lock l/1 echo a --ttl 3 b"],
    ),
    ("`--` as first argument is an error; etcdctl prints help", &["-- get a"]),
    (
        "help takes precedence over errors, and has its own text",
        &["get --help --nope", "get --help=false a", "member nope -w json"],
    ),
    (
        "gRPC's Go library has other error messages",
        &[
            "get n/ --prefix --stream --order=descend",
            "get n/ --prefix --stream --min-mod-rev=21",
            "get a --max-recv-bytes=10",
            "ETCDCTL_MAX_RECV_BYTES=10 get a",
        ],
    ),
    ("etcdctl's error names the value of another flag", &["member list --consistency=x"]),
    (
        "the error for a too large value has its own text",
        &["put big", "put big --max-request-bytes=1000"],
    ),
    (
        "etcdctl panics on lease conditions and unknown operators",
        &[
            r#"txn <<< lease(\"t1\") = \"0\"\n\nget t1\n\n\n"#,
            r#"txn <<< lease(\"t1\") = \"1f\"\n\nget t1\n\n\n"#,
            r#"txn <<< lease(\"t1\") = \"zz\"\n\nget t1\n\nget t1\n\n"#,
            r#"txn <<< ver(\"t1\") == \"1\"\n\n\n\n"#,
            r#"txn <<< ver(\"t1\") >= \"1\"\n\n\n\n"#,
        ],
    ),
    (
        "an open quote or text after a condition is an error; etcdctl ignores it",
        &[
            r#"txn <<< \nput \'open t1\n\n\n"#,
            r#"txn <<< \nput \"open t1\n\n\n"#,
            r#"watch -i <<< watch \'w/1 --rev=25\n"#,
            r#"txn <<< ver(\"t1\") = \"1\" more\n\nget t1\n\n\n"#,
        ],
    ),
    (
        "conditions need fewer quotes and spaces",
        &[
            r#"txn <<< ver(\"t1\") = 1\n\n\n\n"#,
            r#"txn <<< ver(\"t1\")= \"1\"\n\n\n\n"#,
            r#"txn <<< ver (\"t1\") = \"1\"\n\n\n\n"#,
        ],
    ),
    (
        "a command timeout of 0 in the environment is ignored by all commands",
        &["ETCDCTL_COMMAND_TIMEOUT=0 endpoint status"],
    ),
    (
        "a mistake in the settings is reported before one in the arguments",
        &["ETCDCTL_WRITE_OUT=nope compaction x"],
    ),
    (
        "the error for a missing program has its own text, on stderr",
        &["watch w/3 --rev=25 -- /nowhere/at/all", "watch w/3 --rev=25 -- nowhere-at-all"],
    ),
    ("transactions are parsed after the last prompt", &[r"txn -i <<< \nfoo\n\n\n"]),
    ("a negative number is an argument, and the server refuses it", &["compaction -1"]),
];
