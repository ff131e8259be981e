//! Files that `auth apply` refuses.

use super::{HASH, SHOP, Setup, assert_error};
use crate::support::newest;

#[test]
fn mistakes_have_their_line_change_nothing_and_show_no_secret() {
    let setup = Setup::new(&newest(), 1, &[]);
    setup.write("empty.txt", "\n");
    setup.write("long.txt", "s3cr3t".repeat(13));
    let user = |fields: &str| format!("{SHOP}  bob:\n    {fields}\n");
    let role = |keys: &str| format!("roles:\n  r:\n    read:\n      - {keys}\n");
    #[rustfmt::skip]
    let cases = [
        (String::new(), "line 1: the file has neither roles nor users"),
        ("\u{feff}# later\r\n".to_owned(), "neither roles nor users"),
        ("{}".to_owned(), "neither roles nor users"),
        ("s3cr3t".to_owned(), "line 1: the file must be a map"),
        ("roles: {r: }\nusers:\n".to_owned(), "the file has no users, so --prune"),
        (format!("{SHOP}---\n{SHOP}"), "line 12: a second document"),
        (format!("{SHOP}  alice: {{}}"), "line 11: duplicate name: line 8"),
        (format!("{SHOP}user: {{}}"), "line 11: unknown field 'user'"),
        ("{\"users\": {\n\"a\": {},\n\"a\": {}}}".to_owned(), "line 3: duplicate name"),
        ("[".repeat(500), "nested more than"),
        ("roles: {root: {read: [{key: a}]}}".to_owned(), "line 1: the role root always has all"),
        (user("roles: [shpo]"), "line 12: unknown role 'shpo': did you mean 'shop'?"),
        (user("roles: shop"), "line 12: roles must be a list"),
        (user("roles: [shop]"), "line 11, user bob: a new user needs password_file"),
        (user("password: s3cr3t"), "line 12: unknown field 'password'"),
        (user("{password:s3cr3t}"), "line 12: unknown field 'password'"),
        (user("password_hash: s3cr3t"), "line 12: password_hash is not a bcrypt hash"),
        (user("password_hash: \"s3cr3t"), "invalid YAML"),
        (user(&format!("{{password_hash: '{HASH}', no_password: true}}")), "line 12: the user has a second"),
        (user("password_env: s3cr3t"), "line 11, user bob: the variable of password_env is empty"),
        (user("password_file: s3cr3t"), "line 11, user bob: the file of password_file does not exist"),
        (user("password_file: empty.txt"), "the password is empty"),
        (user("password_file: long.txt"), "limit of 72 bytes"),
        (role("shop/"), "line 4: a permission is one of"),
        (role("prefix:"), "line 4: prefix is empty"),
        (role("prefix: ''"), "line 4: prefix is empty"),
        (role("all: false"), "line 4: a permission is one of"),
        (role("{key: a, prefix: b}"), "line 4: a permission is one of"),
        (role("{from: b, to: a}"), "line 4: 'to' must be after 'from'"),
        (role("key_base64: '%'"), "line 4: invalid base64"),
    ];
    for (file, reason) in cases {
        let refused = assert_error(setup.apply(file, "--prune"), 2, reason);
        let stderr = refused.stderr_text();
        assert!(
            !stderr.contains("s3cr3t") && !stderr.contains(HASH),
            "{refused}"
        );
        assert_eq!(refused.stdout_text(), "");
    }
    let latin_1 = setup.apply(b"users:\n  j\xfcrgen:\n", "");
    assert_error(latin_1, 2, "line 2: this is not UTF-8 text");
    assert_eq!(setup.stdout("auth export"), "roles: {}\nusers: {}\n");

    for (keys, warning) in [
        ("key: shop/*", "not a wildcard"),
        ("key: shop/", "only one key"),
        ("prefix: shop", "also includes keys such as"),
    ] {
        assert_error(setup.apply(role(keys), "--dry-run"), 0, warning);
    }
}
