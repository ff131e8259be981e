//! Files that `auth apply` refuses. The unit tests of the parser have the mistakes in the syntax.

use super::{SHOP, Setup, assert_error};
use crate::support::newest;

#[test]
fn mistakes_have_their_line_change_nothing_and_show_no_secret() {
    let setup = Setup::new(&newest(), 1, &[]);
    setup.write("empty.txt", "\n");
    setup.write("long.txt", "s3cr3t".repeat(13));
    let user = |fields: &str| format!("{SHOP}  bob:\n    {fields}\n");
    #[rustfmt::skip]
    let cases = [
        ("roles: {r: }\nusers:\n".to_owned(), "the file has no users, so --prune"),
        (user("roles: [shop]"), "line 11, user bob: a new user needs password_file"),
        (user("password_env: s3cr3t"), "line 11, user bob: the variable named by password_env is empty"),
        (user("password_file: s3cr3t"), "line 11, user bob: the file named by password_file does not exist"),
        (user("password_file: empty.txt"), "the password is empty"),
        (user("password_file: long.txt"), "limit of 72 bytes"),
        (user("password_hash: s3cr3t"), "line 12: password_hash is not a bcrypt hash"),
    ];
    for (file, reason) in cases {
        let refused = assert_error(setup.apply(file, "--prune"), 2, reason);
        let stderr = refused.stderr_text();
        assert!(!stderr.contains("s3cr3t"), "{refused}");
        assert_eq!(refused.stdout_text(), "");
    }
    assert_eq!(setup.stdout("auth export"), "roles: {}\nusers: {}\n");
}
