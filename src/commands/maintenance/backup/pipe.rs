//! `backup create --pipe`: passes the snapshot to a command, for other kinds of encryption and
//! storage.

use std::ffi::OsStr;
use std::mem::DropGuard;

use etcdtool_backups::catalog::{BackupName, BackupRecord, Samples};
use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::files::Encoding;
use etcdtool_client::base::process::{self, Consumer, ConsumerError};
use etcdtool_client::{Error, Result};

use crate::commands::maintenance::snapshot::save::Source;
use crate::settings::context::Context;

/// A shell script that runs `$1` with `pipefail`, falling back to `bash` if `sh` lacks that option.
/// The command's output goes to stderr, because stdout is for etcdtool's own output.
const SCRIPT: &str = r#"exec >&2
if (set -o pipefail) 2>/dev/null; then set -o pipefail
elif command -v bash >/dev/null; then exec bash -o pipefail -c "$1"
fi
eval "$1""#;

/// Keeps Ctrl-C from ending one program of a pipeline, because the next one would take that for the
/// end of the snapshot. After a signal, etcdtool kills all of them instead. SIGTERM is not
/// ignored, because a script needs it to end its own helpers.
const IGNORE_SIGNALS: &str = "trap '' HUP INT QUIT\n";

/// Passes a snapshot to the command.
pub(super) async fn pipe(
    command: &str,
    name: BackupName,
    source: &Source,
    samples: &mut Samples,
    cx: &Context,
) -> Result<BackupRecord> {
    let revision = source.status.header.unwrap_or_default().revision;
    // Warn in a guard, so that a signal cannot skip the warning. Killing the command is not always
    // enough: if systemd ends the first program of a pipeline, the next one can publish its input
    // before we have killed it. The guard is created first, so that it does not delay the kill.
    let mut may_be_incomplete = DropGuard::new(false, |may_be_incomplete| {
        if may_be_incomplete {
            cx.reporter().warn_always(&format!(
                "if the --pipe command has stored anything for {name}, it may be incomplete"
            ));
        }
    });
    let mut receiver = Receiver::start(command, name, revision, cx)?;
    *may_be_incomplete = true;
    let write = async |chunk: &[u8]| receiver.write(chunk).await;
    let mut record = source.send(name, &Encoding::default(), samples, cx, write).await?;
    receiver.finish().await?;
    *may_be_incomplete = false;
    record.piped = true;
    Ok(record)
}

/// The running `--pipe` command.
struct Receiver {
    command: Consumer,
    /// The last chunk, held back until the snapshot has been checked.
    last: Vec<u8>,
}

impl Receiver {
    fn start(command: &str, name: BackupName, revision: i64, cx: &Context) -> Result<Self> {
        // On a terminal, the command shares our process group, because only that group can prompt
        // for a passphrase.
        let shares_group = cx.is_interactive();
        // Where we cannot kill the programs, Ctrl-C must end them, or they would publish a part.
        let ignores_signals = shares_group && process::can_find_descendants();
        let script =
            if ignores_signals { [IGNORE_SIGNALS, SCRIPT].concat() } else { SCRIPT.to_owned() };
        let words = ["-c", &script, "sh", command].map(Into::into);
        let mut shell = process::command(OsStr::new("sh"), &words);
        shell
            .env("ETCD_BACKUP_NAME", name.to_string())
            .env("ETCD_BACKUP_CLUSTER_ID", format!("{:x}", name.cluster))
            .env("ETCD_BACKUP_REVISION", revision.to_string());
        if !shares_group {
            process::separate_group(&mut shell);
        }
        let command = Consumer::spawn(&mut shell, cx.reporter()).map_err(|error| {
            let failed = Error::failed("cannot run sh").hint("--pipe needs sh in PATH");
            failed.local_cause(system_reason(&error))
        })?;
        Ok(Self { command, last: Vec::new() })
    }

    async fn write(&mut self, chunk: &[u8]) -> Result<()> {
        let previous = std::mem::replace(&mut self.last, chunk.to_vec());
        check(self.command.write(&previous).await).await
    }

    async fn finish(mut self) -> Result<()> {
        check(self.command.write(&self.last).await).await?;
        check(self.command.finish().await).await
    }
}

/// Converts the command's failure into an error. If a signal has ended the command, waits briefly
/// first, because the same signal may be about to reach us and must then decide the exit code.
async fn check(result: std::result::Result<(), ConsumerError>) -> Result<()> {
    if let Err(ConsumerError::Failed(status)) = &result
        && process::exit_code(*status) > 128
    {
        tokio::time::sleep(process::GROUP_SIGNAL_DELAY).await;
    }
    result.map_err(explain)
}

fn explain(error: ConsumerError) -> Error {
    match error {
        ConsumerError::Failed(status) => {
            let code = process::exit_code(status);
            Error::failed(format!("the --pipe command failed with exit code {code}"))
        }
        ConsumerError::Unread => {
            Error::failed("the --pipe command did not read the whole snapshot")
                .hint("the snapshot is on its standard input; `docker run` needs -i to read that")
        }
        ConsumerError::Io(error) => Error::failed("waiting for the --pipe command failed")
            .local_cause(system_reason(&error)),
    }
}
