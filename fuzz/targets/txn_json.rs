//! A transaction as JSON.

use etcdtool_keys::txn::json;

use super::support::{is_json, is_placed};

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    match json::parse(text) {
        Ok(_) => assert!(is_json(text.as_bytes())),
        Err(error) => is_placed(&error, text),
    }
}
