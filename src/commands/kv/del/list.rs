//! The keys of `del --each`, from the arguments or from standard input.

use std::ffi::OsString;

use encoding_rs::Encoding;
use etcdtool_client::base::files::LARGE;
use etcdtool_client::{Error, Result};

use crate::commands::shared::git_bash;
use crate::settings::context::Context;
use crate::settings::options::bytes_of;

/// Returns the keys in byte order, each once. `uses_nul` is whether `-0` is given.
pub(super) fn read(arguments: &[OsString], uses_nul: bool, cx: &Context) -> Result<Vec<Vec<u8>>> {
    let mut keys = if arguments == ["-"] {
        cx.announce_stdin("the keys");
        split(&cx.read_stdin(LARGE)?, uses_nul)?
    } else {
        from_arguments(arguments, cx)?
    };
    keys.sort_unstable();
    keys.dedup();
    Ok(keys)
}

fn from_arguments(arguments: &[OsString], cx: &Context) -> Result<Vec<Vec<u8>>> {
    let keys: Vec<_> = arguments.iter().map(bytes_of).collect();
    for key in &keys {
        if key.is_empty() {
            return Err(Error::usage("--each has an empty key; a shell variable may be unset"));
        }
        if key == b"-" {
            return Err(Error::usage("--each cannot combine - with other keys")
                .hint("pass all keys as arguments, or all of them on standard input"));
        }
        git_bash::warn_if_converted(key, cx);
    }
    Ok(keys)
}

/// Splits the input into keys. It never trims a name, because the rest could be another key.
fn split(input: &[u8], uses_nul: bool) -> Result<Vec<Vec<u8>>> {
    // The mark would become part of the first name, and UTF-16 with -0 would give a key per letter.
    if Encoding::for_bom(input).is_some() {
        return Err(Error::usage("standard input begins with a byte order mark")
            .hint("save the list as UTF-8 without that mark"));
    }
    if !uses_nul && input.contains(&0) {
        return Err(Error::usage("standard input contains a NUL byte")
            .hint("add -0 if each key ends with a NUL byte"));
    }

    let (terminator, name) = if uses_nul { (0, "a NUL byte") } else { (b'\n', "a newline") };
    if input.last().is_some_and(|last| *last != terminator) {
        let message = format!("standard input does not end with {name}, so it may be cut off");
        return Err(Error::usage(message).hint(format!("end each key with {name}")));
    }

    let mut keys = Vec::new();
    for (key, number) in input.split(|byte| *byte == terminator).zip(1_u64..) {
        if !uses_nul && key.ends_with(b"\r") {
            return Err(Error::usage(format!("line {number} of standard input ends with CRLF"))
                .hint(
                    "convert the line endings, or use -0 if the carriage return is part of the key",
                ));
        }
        if !key.is_empty() {
            keys.push(key.to_vec());
        }
    }
    Ok(keys)
}
