//! The file that the editor opens.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use tempfile::{NamedTempFile, TempDir};

/// The copy of the original text, from which a change is detected.
const ORIGINAL: &str = ".original";

/// A text in a private temporary directory, because editors write swap files beside it.
///
/// However the program ends, the directory stays if the user has saved a change that was not
/// discarded, and is removed otherwise.
pub(super) struct EditedFile {
    directory: TempDir,
    path: PathBuf,
    is_discarded: bool,
    /// Killed after `directory` is dropped. `None` on a system without `sh`.
    #[cfg(unix)]
    _cleaner: Option<tokio::process::Child>,
}

impl EditedFile {
    /// The editor chooses its syntax highlighting from `extension`.
    pub(super) fn create(text: &str, extension: &str) -> io::Result<Self> {
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let directory = builder.prefix("etcdtool-edit-").tempdir()?;
        let path = directory.path().join(format!("value.{extension}"));

        let file = Self {
            #[cfg(unix)]
            _cleaner: start_cleaner(directory.path(), &path).ok(),
            directory,
            path,
            is_discarded: false,
        };
        file.write(&file.directory.path().join(ORIGINAL), text)?;
        file.replace(text)?;
        Ok(file)
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    pub(super) fn replace(&self, text: &str) -> io::Result<()> {
        self.write(&self.path, text)
    }

    /// Writes atomically, so that a full disk does not destroy the user's text.
    fn write(&self, path: &Path, text: &str) -> io::Result<()> {
        let mut file = NamedTempFile::new_in(self.directory.path())?;
        file.write_all(text.as_bytes())?;
        file.persist(path)?;
        Ok(())
    }

    /// Marks the text as no longer needed.
    pub(super) fn discard(&mut self) {
        self.is_discarded = true;
    }

    /// Whether the file stays after this value is dropped.
    pub(super) fn is_kept(&self) -> bool {
        let original = self.directory.path().join(ORIGINAL);
        !self.is_discarded
            && self.path.exists()
            && fs::read(&self.path).ok() != fs::read(original).ok()
    }
}

impl Drop for EditedFile {
    fn drop(&mut self) {
        if self.is_kept() {
            self.directory.disable_cleanup(true);
            // Ignore a failure, because the directory is private.
            let _ = fs::remove_file(self.directory.path().join(ORIGINAL));
        }
    }
}

/// Starts a process that keeps or removes the file if this process is killed, as by SIGKILL.
#[cfg(unix)]
fn start_cleaner(directory: &Path, file: &Path) -> io::Result<tokio::process::Child> {
    use std::process::Stdio;

    use etcdtool_client::base::process;

    // `read` returns when this process ends.
    const SCRIPT: &str = r#"trap '' HUP INT TERM TTOU; read -r line
        if [ ! -e "$1" ] || cmp -s -- "$1" "$2"; then exec rm -rf -- "$0"; fi
        rm -f -- "$2"
        printf 'warning: the edit was not completed; your text is in %s\n' "$1" >&2"#;

    let mut command = process::command("sh".as_ref(), &["-c".into(), SCRIPT.into()]);
    command.arg(directory).arg(file).arg(directory.join(ORIGINAL));
    // Use a separate process group, so that the terminal's signals do not reach the cleaner.
    process::separate_group(&mut command);
    command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn()
}
