//! A transaction in lines.

use etcdtool::internal::commands::txn;
use etcdtool_keys::txn::script::{self, ScriptInput};

use super::support::{is_placed, is_reported};

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    for source in [ScriptInput::Stdin, ScriptInput::File] {
        match script::parse(text, source) {
            Ok(script) => {
                if let Err(error) = txn::check(&script) {
                    is_reported(&error);
                }
            }
            Err(error) => is_placed(&error, text),
        }
    }
}
