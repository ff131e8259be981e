//! The user's editor.

use std::ffi::OsString;
use std::io::Write;
use std::{env, fs};

use etcdtool_client::base::files::private;
use etcdtool_client::base::process::{self, TemporaryFolder};
use etcdtool_client::{Error, Result};

/// The name prefix of temporary files and folders.
const PREFIX: &str = "etcdtool-edit-";
/// The editor to use if VISUAL and EDITOR are not set.
const DEFAULT: &str = if cfg!(windows) { "notepad" } else { "vi" };

pub(super) struct Editor {
    command: Vec<OsString>,
    /// The file extension, including the dot.
    suffix: String,
    /// The text that the editor was first opened with, to detect whether the user has changed it.
    text: Option<String>,
    /// The content of the file when the editor last ended.
    saved: Option<Vec<u8>>,
}

impl Editor {
    /// Finds the user's editor. `extension` is the file extension, from which the editor chooses
    /// its syntax highlighting.
    pub(super) fn new(extension: &str) -> Result<Self> {
        let mut variables = ["VISUAL", "EDITOR"]
            .into_iter()
            .filter_map(env::var_os)
            .filter(|command| !command.is_empty());
        let line = variables.next().unwrap_or_else(|| DEFAULT.into());
        let command = process::split_command(&line);
        process::check_command(&command)
            .map_err(|error| error.hint("set VISUAL or EDITOR to your editor"))?;
        Ok(Self { command, suffix: format!(".{extension}"), text: None, saved: None })
    }

    /// Opens the text in the editor, and returns the saved text.
    pub(super) async fn edit(&mut self, text: &str) -> Result<String> {
        self.text.get_or_insert_with(|| text.to_owned());
        // Use a temporary folder, because editors write swap and backup files beside the file.
        let folder = TemporaryFolder::create(&env::temp_dir(), PREFIX);
        let folder =
            folder.map_err(|error| failed("cannot create a temporary directory", &error))?;
        let path = folder.path().join(format!("value{}", self.suffix));
        let unusable = |error| failed(&format!("cannot use {}", path.display()), &error);
        private()
            .open(&path)
            .and_then(|mut file| file.write_all(text.as_bytes()))
            .map_err(unusable)?;
        let [program, arguments @ ..] = self.command.as_slice() else {
            return Err(Error::usage("VISUAL and EDITOR have no command"));
        };
        let status = process::command(program, arguments).arg(&path).status();
        let name = program.to_string_lossy();
        let status = status.await.map_err(|error| failed(&format!("cannot run {name}"), &error))?;
        // Open the file again by its path, because some editors replace it.
        let saved = fs::read(&path);
        self.saved = saved.as_ref().ok().cloned();
        if !status.success() {
            let code = process::exit_code(status);
            let message = format!("nothing was written: {name} ended with exit code {code}");
            return Err(Error::failed(message));
        }
        String::from_utf8(saved.map_err(unusable)?)
            .map_err(|_| Error::failed("nothing was written: the saved text is not UTF-8"))
    }

    /// If the user has changed the text, saves it to a private file and names that file in the
    /// error's hint.
    pub(super) fn keep_text(self, error: Error) -> Error {
        let first = self.text.map(String::into_bytes);
        let Some(saved) = self.saved.filter(|saved| Some(saved) != first.as_ref()) else {
            return error;
        };
        let keep = || -> std::io::Result<_> {
            let mut builder = tempfile::Builder::new();
            let mut file = builder.prefix(PREFIX).suffix(&self.suffix).tempfile()?;
            file.write_all(&saved)?;
            Ok(file.keep()?.1)
        };
        match keep() {
            Ok(path) => error.hint(format!("your text is in {}", path.display())),
            Err(_) => error,
        }
    }
}

fn failed(message: &str, error: &std::io::Error) -> Error {
    Error::failed(message).local_cause(error.to_string())
}
