//! Which lines are usage errors, and which get a warning under the name etcdctl.

use super::*;
use crate::cli::{Parsed, parse};

/// The warnings for a line that begins with the program's name, or its error.
fn checked(line: &str) -> std::result::Result<Vec<String>, String> {
    let words = Vec::from_iter(line.split(' ').map(OsString::from));
    let mode = Mode::from_program(&words[0]);
    match parse(words, mode, false) {
        Parsed::Run(cli) => Ok(cli.warnings),
        Parsed::Wrong(error) => Err(format!("{error}; {}", error.hint_text().unwrap_or_default())),
        Parsed::Text(_) => panic!("{line} shows a text"),
    }
}

#[track_caller]
fn assert_warns(line: &str, start: &str) {
    let warnings = checked(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    assert!(matches!(&warnings[..], [only] if only.starts_with(start)), "{line}: {warnings:?}");
    assert!(!warnings[0].contains("hunter"), "{line}: {warnings:?}");
}

#[track_caller]
fn assert_fails(line: &str, start: &str) {
    let error = checked(line).expect_err(line);
    assert!(error.starts_with(start) && !error.contains("hunter"), "{line}: {error}");
}

#[test]
fn second_value_of_a_selecting_flag_is_a_usage_error() {
    for (line, flag) in [
        ("etcdtool export --prefix hunter/ --prefix b/", "--prefix"),
        ("etcdtool export --prefix=a/ --prefix b/ --prefix a/", "--prefix"),
        ("etcdtool --prefix a/ export --prefix b/", "--prefix"),
        ("etcdtool export a/ --prefix --match a --match b", "--match"),
        ("etcdtool rm a --prefix --match a --match b", "--match"),
        ("etcdtool del a --prefix --match !!a --match b", "--match"),
        ("etcdtool del a --prefix --match !hunter --match=!b", "--match"),
        ("etcdtool auth apply -f=a -qfb", "--filename"),
        ("etcdtool auth ap -f a --file b", "--filename"),
        ("etcdtool auth apply -f a -f b --prune=false", "--filename"),
        ("etcdtool --endpoints put put k v --if-value hunter --if-value hunter2", "--if-value"),
        ("etcdtool put k v --if-value -- --if-value b", "--if-value"),
        ("etcdtool put k --ttl 5 --keep-alive --file a --file b -- job", "--file"),
        ("etcdctl del a --prefix --match !hunter --match !b", "--match"),
    ] {
        assert_fails(line, &format!("{flag} is repeated"));
    }
}

#[test]
fn flag_that_became_a_value_is_a_usage_error() {
    for (line, start) in [
        ("etcdtool import f --undo --prune", "--prune has no effect, because --undo"),
        ("etcdtool import f --undo --quiet", "--quiet has no effect, because --undo"),
        ("etcdtool import f --undo --password=hunter", "--password has no effect"),
        ("etcdtool import f --undo --dry-run=false", "--dry-run has no effect"),
        ("etcdtool kube get pods -n --all-namespaces", "--all-namespaces has no effect"),
        ("etcdtool --user --quiet get a", "--quiet has no effect, because --user"),
        ("etcdtool --user --dry-run del a", "--dry-run has no effect, because --user"),
        ("etcdtool put k --keep-alive --ttl 5 --file --dry-run -- job", "--dry-run has no effect"),
    ] {
        assert_fails(line, start);
    }
}

#[test]
fn argument_that_the_mode_does_not_read_is_a_usage_error() {
    for (line, message) in [
        ("etcdtool elect web --leader --wait 20s", "--wait has no effect with --leader"),
        ("etcdtool elect web -l --wait", "--wait has no effect with --listen"),
        ("etcdtool elect web v --proclaim --ttl 5", "--ttl has no effect with --proclaim"),
        ("etcdtool watch -i --rev 5", "--rev has no effect with --interactive"),
        ("etcdtool watch -i jobs/", "KEY has no effect with --interactive"),
    ] {
        assert_fails(line, message);
    }
}

#[test]
fn unread_arguments_exist() {
    let root = crate::cli::command();
    for (name, modes, unread) in UNREAD {
        let command = root.find_subcommand(name).unwrap();
        for id in modes.iter().chain(*unread) {
            assert!(command.get_arguments().any(|it| it.get_id() == id), "{name}: {id}");
        }
    }
}

#[test]
fn lost_endpoint_gets_a_warning_only_as_etcdctl() {
    let line = "--endpoints a:1,b:1 endpoint health --endpoints b:1";
    assert_warns(&format!("etcdctl {line}"), "--endpoints after the command");
    assert_warns("etcdctl member --endpoints a:1 list --endpoints b:1", "--endpoints after");
    assert_eq!(checked(&format!("etcdtool {line}")), Ok(Vec::new()));
}

#[test]
fn lost_word_gets_a_warning_under_the_name_etcdctl() {
    assert_warns("etcdctl get a --match b --rev 1 --rev 2", "--rev is repeated");
    assert_warns("etcdctl get a --grep --prefix", "--prefix has no effect");
}

#[test]
fn line_whose_words_take_effect_or_override_a_default_gets_no_message() {
    for line in [
        "etcdtool del a --prefix --match !a --match=!a",
        "etcdtool auth apply -f a --filename a --prune",
        "etcdtool get a --limit 1 --limit 2 -o json -o yaml --context a --context b",
        "etcdtool kube get pods -n a --namespace b",
        "etcdtool diff a b --exclude a --exclude b",
        "etcdtool get a --prefix --prefix=false",
        "etcdtool put k v --if-value=--dry-run",
        "etcdtool put k v --if-value --no-such-flag",
        "etcdtool put k -- --dry-run",
        "etcdtool watch a -- job --match a --match b",
        "etcdtool watch -i --match a -- job",
        "etcdtool elect web v --wait 5s --exec job --confirm-context a --confirm-context --ttl",
        "etcdtool lock a --wait --ttl 5",
        "etcdctl get a --rev 1 --rev 2",
        "etcdctl put k v --password --dry-run",
        "etcdctl watch -i --prefix",
        "etcdctl --endpoints a:1 get k --endpoints b:1,a:1",
        "etcdctl get k --endpoints a:1 --endpoints b:1",
        "etcdctl --endpoints a:1 get k --endpoints http://a:1",
        "etcdctl --endpoints a:1 --rev 1 get k --endpoints b:1",
    ] {
        assert_eq!(checked(line), Ok(Vec::new()), "{line}");
    }
}
