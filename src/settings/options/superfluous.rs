//! Extra positional arguments, which etcdctl ignores.

use std::ffi::OsString;

use clap::Arg;

/// A hidden argument that accepts any extra words.
pub fn superfluous_words() -> Arg {
    let words = Arg::new("\0superfluous").num_args(0..).hide(true);
    words.value_parser(clap::value_parser!(OsString))
}
