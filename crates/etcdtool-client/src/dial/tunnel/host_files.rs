//! Files on the SSH host, such as the client key of a control plane node. Their content stays in
//! memory.

use memchr::memmem;

use super::{Transport, Tunnel};
use crate::base::error::Kind;
use crate::base::{printable, unix_word};
use crate::{Error, Result};

/// Marks the start of the command's output, because the shell's startup files can print before it.
const BEGIN: &str = "etcdtool-output-begins";

impl Tunnel {
    /// Runs a shell command line on the SSH host, and returns its output.
    pub async fn run_on_host(&self, line: &str) -> Result<Vec<u8>> {
        let Transport::Ssh(ssh) = &self.transport else {
            return Err(Error::usage(format!(
                "cannot read files through {}: that needs --via ssh://HOST",
                self.via
            )));
        };
        let output = ssh.run(&format!("echo {BEGIN}; {line}")).await.map_err(|failure| {
            let error = Error::new(Kind::Unreachable, format!("a command on {} failed", self.via));
            error.cause(failure.stage, None, failure.message)
        })?;
        let start = memmem::find(&output, format!("{BEGIN}\n").as_bytes());
        let output = start.and_then(|start| output.get(start + BEGIN.len() + 1..));
        let message = || format!("{} does not run commands for this user", self.via);
        output.map(<[u8]>::to_vec).ok_or_else(|| Error::failed(message()))
    }

    /// Reads a file on the SSH host, with sudo only if the user cannot read it. `all` lists every
    /// needed file, for the hint.
    pub async fn read_on_host(&self, path: &str, all: &[&str]) -> Result<Vec<u8>> {
        let word = unix_word(path);
        let line = format!("test -r {word} && exec cat {word}; exec sudo -n cat {word}");
        self.run_on_host(&line).await.map_err(|error| {
            let reason = error.reason();
            let path = printable(path.as_bytes());
            let message = format!("cannot read {path} on {}", self.via);
            if !reason.contains("sudo") {
                let is_missing = reason.contains("cat: ");
                let kind = if is_missing { Kind::Usage } else { error.kind() };
                return Error::new(kind, message).local_cause(reason);
            }
            self.with_remedies(Error::new(Kind::Refused, message).local_cause(reason), all)
        })
    }

    fn with_remedies(&self, error: Error, paths: &[&str]) -> Error {
        let Transport::Ssh(ssh) = &self.transport else {
            return error;
        };
        let commands: Vec<_> =
            paths.iter().map(|path| format!("/bin/cat {}", for_sudoers(path))).collect();
        let sudoers = format!(
            "to allow reading only these files, add this line with `visudo`: `{} ALL=(root) NOPASSWD: {}`",
            ssh.user().unwrap_or("USER"),
            commands.join(", ")
        );
        let sources = paths.iter().map(|path| unix_word(path)).collect::<Vec<_>>().join(" ");
        // The second command also cleans up if a file is missing.
        let stage = format!(
            r#"mkdir -m 700 etcd-files && {{ sudo install -o "$USER" -m 600 {sources} etcd-files; ls etcd-files | grep -q . || ! rmdir etcd-files; }}"#
        );
        let host = ssh.command_line();
        error.hint(format!(
            "{sudoers}. Or copy them, and use the copies in the context: `ssh -t {host} {} && ssh {host} 'tar -cf - etcd-files && rm -r etcd-files' | tar -xkf -`",
            unix_word(&stage),
        ))
    }
}

/// Escapes a path for sudoers, so that it matches only itself.
fn for_sudoers(path: &str) -> String {
    path.chars()
        .flat_map(|c| r"*?[]!^:\,= #".contains(c).then_some('\\').into_iter().chain([c]))
        .collect()
}
