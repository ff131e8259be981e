//! A file of `~/.aws`.

use std::path::Path;

use etcdtool_backups::store::parse_aws_profiles;

use super::support::is_reported;

pub(super) fn run(bytes: &[u8]) {
    if let Err(error) = parse_aws_profiles(&String::from_utf8_lossy(bytes), Path::new("config")) {
        is_reported(&error);
        assert!(!error.to_string().contains("secret"));
    }
}
