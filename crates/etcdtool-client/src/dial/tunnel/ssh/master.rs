//! The ssh process that logs in, and whose connection all sockets share.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::command::{SSH, destination, shown_destination, with_prompts, without_prompts};
use crate::base::process::BoundChild;
use crate::dial::tunnel::program::{self, Daemon, RETRY_DELAY, START_TIMEOUT};
use crate::dial::via::SshHost;

const SOCKET: &str = "socket";
/// Timeout for a log-in that may prompt. Servers allow less.
const PROMPT_TIMEOUT: Duration = Duration::from_mins(10);
/// How many keepalive probes in a row may stay unanswered.
const ALIVE_COUNT: u64 = 3;
/// The keepalive's tolerance in seconds where ssh may prompt. ssh applies it to the login too, and
/// a server is silent while the user approves a second factor.
const SECOND_FACTOR_SECONDS: u64 = 60;
/// A long delay after a refused login, because servers ban addresses with many failed logins.
const DELAY_AFTER_REFUSAL: Duration = Duration::from_mins(1);
/// An askpass script that kills a jump host's ssh at its first password prompt. Otherwise ssh would
/// send three empty passwords.
const NO_PASSWORD: &str = r#"#!/bin/sh
case $SSH_ASKPASS_PROMPT:$1 in
    [!:]* | *assphrase* | *PIN* | *yes/no*) ;;
    *) echo "Permission denied: the jump host prompts" >&2; kill $PPID ;;
esac
exit 1
"#;

pub(super) struct Master {
    pub(super) host: SshHost,
    pub(super) options: Vec<String>,
    /// The keepalive interval in seconds, at least 1.
    pub(super) alive_seconds: u64,
    pub(super) can_prompt: AtomicBool,
    /// Whether the latest process has the long keepalive, so that it notices a dead connection
    /// late.
    pub(super) has_long_keepalive: AtomicBool,
}

impl Master {
    /// How long the usual keepalive waits for the response to its first probe.
    pub(super) fn max_response_time(&self) -> Duration {
        Duration::from_secs(self.alive_seconds * ALIVE_COUNT)
    }

    fn keepalive_options(&self, may_prompt: bool) -> [String; 2] {
        let for_prompt = if may_prompt { SECOND_FACTOR_SECONDS / self.alive_seconds } else { 0 };
        self.has_long_keepalive.store(for_prompt > ALIVE_COUNT, Ordering::Relaxed);
        [
            format!("-oServerAliveInterval={}", self.alive_seconds),
            format!("-oServerAliveCountMax={}", for_prompt.max(ALIVE_COUNT)),
        ]
    }

    fn can_prompt(&self) -> bool {
        self.can_prompt.load(Ordering::Relaxed)
    }
}

impl Daemon for Master {
    type Address = PathBuf;
    const NAME: &'static str = SSH;

    fn start(&self) -> io::Result<(BoundChild, Duration)> {
        let folder = socket_folder()?;
        // Do not prompt during a full-screen view, because the view reads the keyboard itself.
        let is_in_view = crossterm::terminal::is_raw_mode_enabled().unwrap_or(false);
        let may_prompt = self.can_prompt() && !is_in_view;
        let (mut command, allowed) = if may_prompt {
            (with_prompts(), PROMPT_TIMEOUT)
        } else {
            let mut command = without_prompts();
            let script = folder.path().join("no-password");
            write_script(&script, NO_PASSWORD)?;
            command.env("SSH_ASKPASS", script);
            (command, START_TIMEOUT)
        };
        // These options do not reach a jump host: its master keeps running if the user's config
        // sets `ControlPersist`.
        command.args(["-N", "-oControlMaster=yes", "-oControlPersist=no"]);
        command.args(["-oClearAllForwardings=yes", "-oLogLevel=INFO"]);
        command.args(self.keepalive_options(may_prompt));
        command.args(&self.options).arg("-S").arg(folder.path().join(SOCKET));
        command.args(destination(&self.host));
        Ok((BoundChild::spawn(command, Some(folder))?, allowed))
    }

    /// The control socket, which ssh creates once it has logged in.
    fn address(child: &BoundChild) -> Option<PathBuf> {
        Some(child.folder()?.path().join(SOCKET)).filter(|socket| socket.exists())
    }

    /// Whether the control socket is gone, for example because a cleaner of temporary files removed
    /// it.
    fn is_broken(child: &BoundChild) -> bool {
        Self::address(child).is_none()
    }

    fn remedy(&self, message: &str) -> (String, Duration) {
        let check = format!("check that `ssh {}` logs in", shown_destination(&self.host));
        if !program::is_refusal(message) {
            (check, RETRY_DELAY)
        } else if self.can_prompt() {
            (check, DELAY_AFTER_REFUSAL)
        } else {
            let hint = format!(
                "{check} without a prompt: in a script, the host must already be known, and the key must be in ssh-agent or have no passphrase"
            );
            (hint, DELAY_AFTER_REFUSAL)
        }
    }
}

fn write_script(path: &Path, text: &str) -> io::Result<()> {
    let mut options = std::fs::File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o700);
    io::Write::write_all(&mut options.write(true).create_new(true).open(path)?, text.as_bytes())
}

/// Creates a private folder for the control socket. Uses /tmp if the temporary folder's path is
/// long or contains `%`, `$` or `~`, because a socket path is limited to 104 bytes and ssh expands
/// those characters.
fn socket_folder() -> io::Result<tempfile::TempDir> {
    let is_plain = |path: &str| path.len() < 56 && !path.contains(['%', '$', '~']);
    let parent = Some(std::env::temp_dir()).filter(|path| path.to_str().is_some_and(is_plain));
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.prefix("etcdtool-ssh-").tempdir_in(parent.unwrap_or_else(|| "/tmp".into()))
}
