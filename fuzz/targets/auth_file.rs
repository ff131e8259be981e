//! The file of `auth apply`.

use etcdtool_auth::check_file;

pub(super) fn run(bytes: &[u8]) {
    if let Err(reason) = check_file(&String::from_utf8_lossy(bytes)) {
        assert!(reason.starts_with("line "), "{reason}");
    }
}
