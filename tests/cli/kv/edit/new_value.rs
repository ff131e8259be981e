//! `edit --raw` and `edit --print-value-only`.

use super::filter::filter;
use super::{SERVERS, value};
use crate::support::{in_parallel, put, run, tool, words};

const ADD_ONE: &str = "echo $(($(cat) + 1))";

#[test]
fn each_caller_gets_the_number_that_it_wrote() {
    let callers = [(); 12];
    let mut ids = in_parallel(&callers, |()| {
        let edited = filter("edit new/ids --default 0 --raw", ADD_ONE).expect(0);
        edited.stdout_text().parse::<u32>().unwrap()
    });
    ids.sort_unstable();
    assert_eq!(ids, Vec::from_iter(1..=12));
}

#[test]
fn value_is_printed_once_after_a_conflict() {
    put(SERVERS.newest(), "new/conflict", "1");
    let script = r#"n=$(cat); [ $n = 5 ] || "$0" put new/conflict 5 >/dev/null; echo $((n + 1))"#;
    assert_eq!(filter("edit new/conflict --raw", script).expect(0).stdout_text(), "6");
}

#[test]
fn unchanged_value_and_preview_are_printed_but_no_failure() {
    put(SERVERS.newest(), "new/a", "1");
    for (flags, script, code, printed) in [
        ("--raw", "cat", 0, "1"),
        ("--print-value-only", "cat", 0, "1\n"),
        ("--raw --dry-run", "cat", 0, "1"),
        ("--raw --dry-run", ADD_ONE, 0, "2"),
        ("--print-value-only --dry-run", ADD_ONE, 0, "2\n"),
        ("--raw", "echo 7; exit 1", 1, ""),
        ("--raw", "head -c 1800000 /dev/zero | tr '\\0' x", 1, ""),
    ] {
        let edited = filter(&format!("edit new/a {flags}"), script).expect(code);
        assert_eq!(edited.stdout_text(), printed, "{edited}");
    }
    assert_eq!(value("new/a"), "1");
    assert_eq!(filter("edit new/a --print-value-only", ADD_ONE).expect(0).stdout_text(), "2\n");
}

#[test]
fn value_needs_a_filter_and_never_reaches_json() {
    let server = SERVERS.newest();
    put(server, "new/secret", "1");
    for flag in ["--raw", "--print-value-only"] {
        filter(&format!("edit new/secret {flag} -o json"), ADD_ONE).expect(2);
        run(server, &format!("edit new/secret {flag}")).expect(2);
        run(server, &format!("edit {flag} -- new/secret")).expect(2);
    }
    assert_eq!(value("new/secret"), "1");

    let json = filter("edit new/secret -o json", "echo 918273645").expect(0);
    assert!(!json.stdout_text().contains("918273645"), "{json}");

    // As in `get`, the flag wins over a format from the environment.
    let raw = tool(server, words("edit new/secret --raw -- echo 3")).env("ETCDTOOL_OUTPUT", "json");
    assert_eq!(raw.run().expect(0).stdout_text(), "3");
}
