//! `backup create --pipe`: passes the snapshot to a command, for other kinds of encryption and storage.

use std::ffi::OsStr;
use std::process::Stdio;

use etcdtool_backups::catalog::{BackupName, BackupRecord, Samples};
use etcdtool_client::base::error::{Error, Result, system_reason};
use etcdtool_client::base::files::Encoding;
use etcdtool_client::base::process;
use tokio::io::AsyncWriteExt;
use tokio::process::{Child, ChildStdin};

use crate::commands::maintenance::snapshot::save::Source;
use crate::settings::context::Context;

/// A shell script that runs `$1` with `pipefail`, falling back to `bash` if `sh` lacks that option. The command's output goes to
/// stderr, because stdout is for etcdtool's own output.
const SCRIPT: &str = r#"exec >&2
if (set -o pipefail) 2>/dev/null; then set -o pipefail
elif command -v bash >/dev/null; then exec bash -o pipefail -c "$1"
fi
eval "$1""#;

/// Passes a snapshot to the command.
pub(super) async fn pipe(
    command: &str,
    name: BackupName,
    source: &Source,
    samples: &mut Samples,
    cx: &Context,
) -> Result<BackupRecord> {
    let revision = source.status.header.unwrap_or_default().revision;
    let mut receiver = Receiver::start(command, name, revision, cx)?;
    let write = async |chunk: &[u8]| receiver.write(chunk).await;
    let mut record = source
        .send(name, (&Encoding::default(), samples), cx, write)
        .await?;
    receiver.finish().await?;
    record.piped = true;
    Ok(record)
}

/// The running `--pipe` command. Dropping it kills the command and its children before their stdin is closed, because they would
/// otherwise finish uploading an incomplete snapshot.
struct Receiver {
    child: Child,
    stdin: Option<ChildStdin>,
    /// The last chunk, held back until the snapshot has been checked.
    last: Vec<u8>,
}

impl Receiver {
    fn start(command: &str, name: BackupName, revision: i64, cx: &Context) -> Result<Self> {
        let words = ["-c", SCRIPT, "sh", command].map(Into::into);
        let mut shell = process::command(OsStr::new("sh"), &words);
        shell
            .env("ETCD_BACKUP_NAME", name.to_string())
            .env("ETCD_BACKUP_CLUSTER_ID", format!("{:x}", name.cluster))
            .env("ETCD_BACKUP_REVISION", revision.to_string())
            .stdin(Stdio::piped());
        if !cx.is_interactive() {
            // Use a separate process group only when not interactive, because only the terminal's foreground group can prompt for
            // a passphrase.
            process::separate_group(&mut shell);
        }
        let mut child = shell.spawn().map_err(|error| {
            let failed = Error::failed("cannot run sh").hint("--pipe needs sh in PATH");
            failed.local_cause(system_reason(&error))
        })?;
        Ok(Self {
            stdin: child.stdin.take(),
            child,
            last: Vec::new(),
        })
    }

    async fn write(&mut self, chunk: &[u8]) -> Result<()> {
        let previous = std::mem::replace(&mut self.last, chunk.to_vec());
        self.pass_on(&previous).await
    }

    async fn pass_on(&mut self, bytes: &[u8]) -> Result<()> {
        let Some(stdin) = &mut self.stdin else {
            return Ok(());
        };
        if stdin.write_all(bytes).await.is_ok() {
            return Ok(());
        }
        self.end().await?;
        Err(Error::failed(
            "the --pipe command did not read the whole snapshot",
        ))
    }

    async fn finish(mut self) -> Result<()> {
        let last = std::mem::take(&mut self.last);
        self.pass_on(&last).await?;
        self.end().await
    }

    /// Ends the command's input, and waits for the command.
    async fn end(&mut self) -> Result<()> {
        self.stdin = None;
        let status = self.child.wait().await.map_err(anyhow::Error::from)?;
        if status.success() {
            Ok(())
        } else {
            let code = process::exit_code(status);
            Err(Error::failed(format!(
                "the --pipe command failed with exit code {code}"
            )))
        }
    }
}

impl Drop for Receiver {
    fn drop(&mut self) {
        process::kill_group(&self.child);
    }
}
