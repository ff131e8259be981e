//! A password or a token in a file or on standard input.

use etcdtool_client::base::prompt;

use super::support::is_reported;

pub(super) fn run(bytes: &[u8]) {
    for read in [prompt::first_line, prompt::word] {
        if let Err(error) = read(&mut &*bytes) {
            is_reported(&error);
        }
    }
}
