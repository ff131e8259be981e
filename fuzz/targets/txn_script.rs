//! A transaction in lines.

use etcdtool::internal::commands::txn;
use etcdtool_keys::txn::script::{Reader, ScriptInput};

use super::support::{is_placed, is_reported};

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    for source in [ScriptInput::Stdin, ScriptInput::File] {
        let mut reader = Reader::new(source);
        // On a terminal, the input continues after a wrong line, too.
        for line in text.split_inclusive('\n') {
            if let Err(error) = reader.push(line) {
                is_placed(&error, text);
            }
        }

        match reader.finish() {
            Ok(script) => {
                if let Err(error) = txn::check(&script) {
                    is_reported(&error);
                }
            }
            Err(error) => is_placed(&error, text),
        }
    }
}
