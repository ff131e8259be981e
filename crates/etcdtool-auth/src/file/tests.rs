use super::*;

const HASH: &str = "$2a$04$abcdefghijklmnopqrstuu3C6u2sQjFttrT16nmXgxlk/de0mfCmu";

const SHOP: &str = "\
roles:
  shop:
    readwrite: [{prefix: shop/}]
    read:
      - key: motd
      - {from: a, to: f}
users:
  alice:
    roles: [shop]
    password_env: PASSWORD
";

#[test]
fn mistakes_have_their_line_and_show_no_secret() {
    let user = |fields: &str| format!("{SHOP}  bob:\n    {fields}\n");
    let role = |keys: &str| format!("roles:\n  r:\n    read:\n      - {keys}\n");
    #[rustfmt::skip]
    let cases = [
        (String::new(), "line 1: the file has neither roles nor users"),
        ("\u{feff}# later\r\n".to_owned(), "neither roles nor users"),
        ("{}".to_owned(), "neither roles nor users"),
        ("s3cr3t".to_owned(), "line 1: the file must be a map"),
        (format!("{SHOP}---\n{SHOP}"), "line 12: a second document"),
        (format!("{SHOP}  alice: {{}}"), "line 11: duplicate name (first seen on line 8"),
        (format!("{SHOP}user: {{}}"), "line 11: unknown field 'user'"),
        ("{\"users\": {\n\"a\": {},\n\"a\": {}}}".to_owned(), "line 3: duplicate name"),
        ("[".repeat(500), "nested more than"),
        ("roles: {root: {read: [{key: a}]}}".to_owned(), "line 1: the root role always has all"),
        (user("roles: [shpo]"), "line 12: unknown role 'shpo': did you mean 'shop'?"),
        (user("roles: [ops]"), "line 12: unknown role 'ops': define it under 'roles'"),
        (user("roles: shop"), "line 12: roles must be a list"),
        (user("password: s3cr3t"), "line 12: unknown field 'password'"),
        (user("{password:s3cr3t}"), "line 12: unknown field 'password'"),
        (user("password_hash: s3cr3t"), "line 12: password_hash is not a bcrypt hash"),
        (user("password_hash: \"s3cr3t"), "invalid YAML"),
        (user(&format!("{{password_hash: '{HASH}', no_password: true}}")), "line 12: the user has more than one"),
        (role("shop/"), "line 4: a permission must be"),
        (role("prefix:"), "line 4: prefix is empty"),
        (role("prefix: ''"), "line 4: prefix is empty"),
        (role("all: false"), "line 4: a permission must be"),
        (role("{key: a, prefix: b}"), "line 4: a permission must be"),
        (role("{from: b, to: a}"), "line 4: 'to' must be after 'from'"),
        (role("key_base64: '%'"), "line 4: invalid base64"),
        (format!("roles: {{{TEMPORARY}a: }}"), "are reserved"),
    ];
    for (file, reason) in cases {
        let error = check_file(&file).unwrap_err();
        assert!(error.contains(reason), "{reason}: {error}");
        assert!(!error.contains("s3cr3t") && !error.contains(HASH), "{error}");
    }
}

#[test]
fn section_without_a_value_is_missing_and_an_empty_map_is_not() {
    for (text, missing) in [
        ("roles: {r: }\nusers:\n", Some("users")),
        ("users: {}", Some("roles")),
        ("{roles: {}, users: {}}", None),
    ] {
        let file = AuthFile::parse(text).unwrap();
        assert_eq!(file.missing_section, missing, "{text}");
    }
}

#[test]
fn read_and_write_for_the_same_keys_are_one_permission() {
    let text = "roles: {r: {read: [{prefix: a}], write: [{from: a, to: b}]}}";
    let file = AuthFile::parse(text).unwrap();
    let permissions = file.definitions.roles["r"].values();
    assert_eq!(Vec::from_iter(permissions), [&Access::Readwrite]);
}

#[test]
fn booleans_have_three_spellings() {
    let parse = |yes: &str, no: &str| {
        let roles = format!("roles: {{r: {{read: [{{all: {yes}}}]}}}}");
        let users = format!("users: {{a: {{no_password: {yes}}}, b: {{no_password: {no}}}}}");
        let file = AuthFile::parse(&format!("{roles}\n{users}")).unwrap().definitions;
        let users = file.users.values();
        let passwords = users.map(|it| matches!(it.password, Some(PasswordSource::NoPassword)));
        (Vec::from_iter(passwords), file.roles["r"].len())
    };
    for (yes, no) in [("true", "false"), ("True", "False"), ("TRUE", "FALSE")] {
        assert_eq!(parse(yes, no), (vec![true, false], 1), "{yes}");
    }
}
