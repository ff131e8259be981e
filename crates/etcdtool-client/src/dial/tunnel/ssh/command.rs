//! Builds the command lines of ssh.

use std::path::Path;
use std::process::Command;

use crate::base::process::detach;
use crate::dial::via::SshHost;

pub(super) const SSH: &str = "ssh";

/// An ssh that uses the master with this socket, or else the user's configuration.
pub(super) fn through(socket: Option<&Path>) -> Command {
    let mut command = without_prompts();
    match socket {
        // Disable direct connections, so that this process does not log in by itself if the master
        // has just exited.
        Some(socket) => command.args(["-F/dev/null", "-oProxyCommand=false", "-S"]).arg(socket),
        None => command.arg("-oControlMaster=no"),
    };
    command
}

pub(super) fn shown_destination(host: &SshHost) -> String {
    let mut words = destination(host);
    words.retain(|word| word != "--");
    words.join(" ")
}

/// The destination arguments that end every ssh command line.
pub(super) fn destination(SshHost { user, host, port }: &SshHost) -> Vec<String> {
    let mut words = Vec::new();
    if let Some(user) = user {
        words.extend(["-l".to_owned(), user.clone()]);
    }
    if let Some(port) = port {
        words.extend(["-p".to_owned(), port.to_string()]);
    }
    words.extend(["--".to_owned(), host.clone()]);
    words
}

/// An ssh that can prompt on the terminal. It ignores Ctrl-C, because a command may still need it
/// to release a lock.
pub(super) fn with_prompts() -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", r#"trap '' INT; exec "$0" "$@""#, SSH]);
    command
}

pub(super) fn without_prompts() -> Command {
    let mut command = Command::new(SSH);
    command.arg("-oBatchMode=yes");
    // Also block prompts through the environment, because a jump host's ssh inherits variables but
    // not `BatchMode`.
    command.env("SSH_ASKPASS", "false").env("SSH_ASKPASS_REQUIRE", "force");
    detach(&mut command);
    command
}
