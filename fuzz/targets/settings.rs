//! An environment whose variables end with NUL, without those that name files.

use etcdtool_client::base::mode::Mode;

use super::support::{context, is_reported};

pub(super) fn run(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let variables = text.split('\0').filter_map(|pair| pair.split_once('='));
    let files = ["CERT", "KEY", "FILE", "CONFIG", "CACHE", "COMMAND"];
    let variables = variables.filter(|(name, _)| !files.iter().any(|file| name.contains(file)));
    let variables: Vec<_> = variables.collect();
    for mode in [Mode::Native, Mode::Etcdctl] {
        if let Err(error) = context(mode, &variables) {
            is_reported(&error);
        }
    }
}
