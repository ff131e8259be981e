//! A temporary folder that does not outlive the process.

use std::io;
use std::path::Path;

use tempfile::TempDir;

/// A folder that only its owner can read. It is removed when it is dropped, and on Unix also when
/// the process is killed.
#[derive(Debug)]
pub struct TemporaryFolder {
    folder: TempDir,
    /// The cleanup process, which is killed after `folder` is dropped. `None` on a system without
    /// `sh`.
    #[cfg(unix)]
    _remover: Option<tokio::process::Child>,
}

impl TemporaryFolder {
    /// Creates a folder in `parent` whose name begins with `prefix`.
    pub fn create(parent: &Path, prefix: &str) -> io::Result<Self> {
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let folder = builder.prefix(prefix).tempdir_in(parent)?;
        Ok(Self {
            #[cfg(unix)]
            _remover: start_remover(folder.path()).ok(),
            folder,
        })
    }

    pub fn path(&self) -> &Path {
        self.folder.path()
    }

    /// Removes the folder. Unlike dropping it, this reports a failure.
    pub fn close(self) -> io::Result<()> {
        self.folder.close()
    }
}

/// Starts a process that removes the folder when its standard input closes, that is, when this
/// process ends.
///
/// A signal handler would miss SIGKILL. It also cannot be uninstalled, so Ctrl-C would no longer
/// end the prompts that follow.
#[cfg(unix)]
fn start_remover(folder: &Path) -> io::Result<tokio::process::Child> {
    use std::process::Stdio;

    use super::child;

    const SCRIPT: &str = r#"trap '' HUP INT TERM; read -r line; rm -rf -- "$FOLDER""#;
    let mut command = child::command("sh".as_ref(), &["-c".into(), SCRIPT.into()]);
    // The shell needs none of our other variables, which can contain passwords.
    command.env_clear().envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
    // Keep the path out of the arguments, so that `pkill -9 -f etcdtool` spares the remover.
    command.env("FOLDER", folder);
    // Use a separate process group, so that terminal signals do not kill the remover.
    child::separate_group(&mut command);
    command.stdout(Stdio::null()).stderr(Stdio::null());
    command.stdin(Stdio::piped()).spawn()
}
