use std::assert_matches;

use etcdtool_client::base::error::Kind;

use super::*;
use crate::AuthFile;
use crate::change::Request;

fn parse(text: &str) -> Definitions {
    AuthFile::parse(text).unwrap().definitions
}

fn pruning() -> Options {
    Options { prunes: true, ..Options::default() }
}

fn with_passwords(users: &[&str]) -> Options {
    let password = |user: &&str| ((*user).to_owned(), Password::Plain("pw".into()));
    Options { passwords: users.iter().map(password).collect(), ..Options::default() }
}

fn lines(plan: &AuthPlan) -> Vec<String> {
    let line = |change: &Change| match change {
        Change::AddRole(role) => format!("+ role {role}"),
        Change::DeleteRole(role) => format!("- role {role}"),
        Change::Grant { role, keys, access, .. } => {
            format!("+ {role}: {} {}", access.name(), printable(&keys.key))
        }
        Change::Revoke { role, keys, access, .. } => {
            format!("- {role}: {} {}", access.name(), printable(&keys.key))
        }
        Change::AddUser(user, _) => format!("+ user {user}"),
        Change::DeleteUser(user) => format!("- user {user}"),
        Change::SetPassword(user, _) => format!("~ {user}"),
        Change::GrantRole { user, role } => format!("+ {user}: {role}"),
        Change::RevokeRole { user, role } => format!("- {user}: {role}"),
    };
    plan.changes.iter().map(line).collect()
}

fn changes(current: &Definitions, wanted: &str, options: Options) -> Vec<String> {
    lines(&plan(current, &parse(wanted), options).unwrap())
}

#[test]
fn unlisted_users_and_roles_are_deleted_only_by_pruning_and_root_never() {
    let current = parse("{roles: {root: , r: }, users: {root: {roles: [root]}, bob: }}");
    let empty = "{roles: {}, users: {}}";
    assert!(changes(&current, empty, Options::default()).is_empty());
    assert_eq!(changes(&current, empty, pruning()), ["- user bob", "- role r"]);
}

#[test]
fn root_keeps_its_role() {
    let current = parse("users: {root: {roles: [root]}}");
    let plan = plan(&current, &parse("users: {root: }"), pruning()).unwrap();
    assert!(plan.changes.is_empty());
    assert_eq!(plan.warnings, [Warning::RootKeepsRole]);
}

#[test]
fn role_root_is_added_once_for_its_users() {
    let wanted = "users: {a: {roles: [root]}, b: {roles: [root]}}";
    assert_eq!(
        changes(&parse("users: {a: , b: }"), wanted, Options::default()),
        ["+ role root", "+ a: root", "+ b: root"]
    );
}

#[test]
fn plan_that_may_demote_the_caller_is_refused() {
    let current = parse("users: {admin: {roles: [root]}, other: {roles: [root]}}");
    let user = |name: &str| Caller::User(name.to_owned());
    for wanted in ["users: {other: {roles: [root]}}", "users: {admin: , other: {roles: [root]}}"] {
        for (caller, is_refused) in [
            (user("admin"), true),
            (Caller::Token, true),
            (user("other"), false),
            (Caller::Anonymous, false),
        ] {
            let result = plan(&current, &parse(wanted), Options { caller, ..pruning() });
            let kind = result.err().map(|error| error.kind());
            assert_eq!(kind, is_refused.then_some(Kind::ConditionNotMet), "{wanted}");
        }
    }
}

#[test]
fn passwords_of_the_caller_and_of_possible_owners_of_a_token_change_last() {
    let file = "users: {a: {roles: [root]}, b: {roles: [root]}, c: }";
    for (caller, expected) in [
        (Caller::Token, ["~ c", "~ a", "~ b"]),
        (Caller::User("a".to_owned()), ["~ c", "~ b", "~ a"]),
    ] {
        let options = Options { caller, ..with_passwords(&["a", "b", "c"]) };
        assert_eq!(changes(&parse(file), file, options), expected);
    }
}

#[test]
fn users_that_leave_or_join_a_role_get_none_of_its_other_permissions() {
    let before = parse(
        "
roles: {ops: {read: [{key: app}, {key: old}]}}
users: {alice: {roles: [ops]}, bob: , eve: {roles: [ops]}}",
    );
    let after = parse(
        "
roles: {ops: {read: [{key: app}, {key: secret}]}, dev: {read: [{key: app}]}}
users: {alice: {roles: [dev]}, bob: {roles: [ops]}}",
    );
    let ordered = plan(&before, &after, pruning()).unwrap();
    let expected = [
        "+ role dev",
        "+ dev: read app",
        "+ alice: dev",
        "- alice: ops",
        "- user eve",
        "+ ops: read secret",
        "- ops: read old",
        "+ bob: ops",
    ];
    assert_eq!(lines(&ordered), expected);
    assert_eq!(ordered.warnings, []);

    let swapped = parse(
        "
roles: {ops: {read: [{key: x}, {key: secret}]}, dev: {read: [{key: y}]}}
users: {alice: {roles: [ops]}, bob: {roles: [dev]}}",
    );
    let mixed = plan(&after, &swapped, Options::default()).unwrap();
    assert_eq!(mixed.warnings, [Warning::MixedPermissions]);
}

#[test]
fn only_a_new_permission_gets_the_warning_of_a_likely_mistake() {
    let wanted = parse("roles: {r: {readwrite: [{key: shop/}]}}");
    for (current, count) in [("roles: {}", 1), ("roles: {r: {read: [{key: shop/}]}}", 0)] {
        let plan = plan(&parse(current), &wanted, Options::default()).unwrap();
        assert_eq!(plan.warnings.len(), count, "{current}");
    }
}

#[test]
fn permission_in_a_temporary_role_survives_an_export_and_another_file() {
    let temporary = keeping_role("a");
    let interrupted = || {
        let mut current = parse("{roles: {a: {read: [{key: k}]}}, users: {alice: {roles: [a]}}}");
        let permissions = std::mem::take(current.roles.get_mut("a").unwrap());
        current.roles.insert(temporary.clone(), permissions);
        let alice = current.users.get_mut("alice").unwrap();
        alice.roles.insert(temporary.clone());
        current
    };
    let other = changes(&interrupted(), "roles: {b: }", Options::default());
    assert_eq!(other, ["+ role b"]);
    let exported = interrupted().for_file();
    let restored = plan(&interrupted(), &exported, Options::default()).unwrap();
    let (revoked, deleted) = (format!("- alice: {temporary}"), format!("- role {temporary}"));
    assert_eq!(lines(&restored), ["+ a: read k", &revoked, &deleted]);
}

#[test]
fn leftover_temporary_role_is_deleted_before_a_reduction_needs_its_name() {
    let mut current =
        parse("{roles: {a: {readwrite: [{key: k}]}, b: {read: [{key: x}]}}, users: {alice: }}");
    current.roles.entry(keeping_role("a")).or_default();
    let alice = current.users.get_mut("alice").unwrap();
    alice.roles.insert(keeping_role("a"));
    let wanted = "{roles: {a: {read: [{key: k}]}, b: }, users: {alice: {roles: [b]}}}";
    let changes = changes(&current, wanted, Options::default());
    let deleted = format!("- role {}", keeping_role("a"));
    assert_eq!(changes[3..], [&deleted, "- a: write k"], "{changes:?}");
}

fn with_pending_bob(users: &str) -> (Definitions, String) {
    let mut current = parse(users);
    current.roles.entry(pending_role("bob")).or_default();
    (current, format!("- role {}", pending_role("bob")))
}

#[test]
fn pending_role_stays_until_its_user_has_a_password() {
    let file = "users: {bob: }";
    let (current, deleted) = with_pending_bob(file);
    assert!(changes(&current, file, pruning()).is_empty());
    assert_eq!(changes(&current, file, with_passwords(&["bob"])), ["~ bob", &deleted]);
}

#[test]
fn pending_role_is_deleted_after_its_user_and_before_a_new_one() {
    let (current, deleted) = with_pending_bob("users: {bob: }");
    assert_eq!(changes(&current, "users: {}", pruning()), ["- user bob", &deleted]);
    let (current, deleted) = with_pending_bob("users: {}");
    assert_eq!(
        changes(&current, "users: {bob: }", with_passwords(&["bob"])),
        [&deleted, "+ user bob"]
    );
}

#[test]
fn unlisted_user_does_not_prevent_a_safe_order() {
    let current = parse(
        "{roles: {a: {read: [{key: old}]}, b: }, users: {alice: {roles: [b]}, bob: {roles: [a]}}}",
    );
    let wanted = "{roles: {a: , b: {read: [{key: new}]}}, users: {alice: {roles: [a]}}}";
    assert_eq!(
        changes(&current, wanted, Options::default()),
        ["- a: read old", "+ alice: a", "- alice: b", "+ b: read new"]
    );
}

#[test]
fn user_that_another_client_added_first_is_not_left_pending() {
    let change = Change::AddUser("bob".to_owned(), Some(Password::Hash("hash".into())));
    let Request::EnsureRole(added) = change.requests().remove(0) else {
        panic!("the pending role comes first");
    };
    let cleanup = change.cleanup_if_user_exists();
    assert_matches!(cleanup, Some(Request::DeleteRole(role)) if role == added);
}

#[test]
fn new_root_without_a_password_needs_a_certificate_unless_another_administrator_remains() {
    let has_admin = "users: {admin: {roles: [root]}}";
    for (current, others, options, expected) in [
        ("users: {}", "", Options::default(), true),
        ("users: {root: }", "", Options::default(), false),
        (has_admin, "", Options::default(), false),
        (has_admin, "", pruning(), true),
        (has_admin, "admin: {roles: []}", Options::default(), true),
        ("users: {}", "a: {roles: [root], password_env: A}", with_passwords(&["a"]), false),
        ("users: {}", "a: {password_env: A}", with_passwords(&["a"]), true),
        ("users: {}", "a: {roles: [root], no_password: true}", Options::default(), true),
    ] {
        let wanted = format!("users: {{root: {{no_password: true}}, {others}}}");
        let plan = plan(&parse(current), &parse(&wanted), options).unwrap();
        assert_eq!(plan.needs_root_certificate, expected, "{current} to {wanted}");
    }

    let wanted = parse("users: {root: {password_env: A}}");
    let plan = plan(&Definitions::default(), &wanted, with_passwords(&["root"])).unwrap();
    assert!(!plan.needs_root_certificate);
}
