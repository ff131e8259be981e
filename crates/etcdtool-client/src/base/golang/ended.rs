//! Go's messages for programs that failed or could not be started.

use std::ffi::OsStr;
use std::io;
use std::path::Path;
use std::process::ExitStatus;

use super::quote::quote;
use crate::base::error::system_reason;
use crate::base::process;

/// `exit status 7` or `signal: killed`.
pub fn status(status: ExitStatus) -> String {
    match status.code() {
        Some(code) => format!("exit status {code}"),
        None => {
            let signal = process::signal_of(status).unwrap_or_default();
            format!("signal: {}", signal_name(signal))
        }
    }
}

fn signal_name(signal: i32) -> String {
    let name = match signal {
        1 => "hangup",
        2 => "interrupt",
        3 => "quit",
        6 => "aborted",
        9 => "killed",
        11 => "segmentation fault",
        13 => "broken pipe",
        14 => "alarm clock",
        15 => "terminated",
        other => return format!("signal {other}"),
    };
    name.to_owned()
}

pub fn not_started(program: &OsStr, error: &io::Error) -> String {
    if program.is_empty() {
        return "exec: no command".to_owned();
    }
    if process::is_bare_name(Path::new(program)) && error.kind() == io::ErrorKind::NotFound {
        let program = quote(program.as_encoded_bytes());
        return format!("exec: {program}: executable file not found in $PATH");
    }
    // Go prints the message of the C library in lower case.
    let reason = system_reason(error);
    let program = program.to_string_lossy();
    format!("fork/exec {program}: {}", reason.to_lowercase())
}
