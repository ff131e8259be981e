//! Reads and edits the etcd settings file that `--settings` names.

use std::path::{Path, PathBuf};

use etcdtool_client::base::files::{Draft, SavedFile};
use etcdtool_client::base::shell_bytes;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::join::{Change, Settings};
use etcdtool_cluster::set_aside::free_name;

use super::super::set_aside::{exists, shown};
use crate::settings::context::Context;

/// The advice if this command cannot use the file.
pub(super) const WITHOUT_SETTINGS: &str =
    "omit --settings and the start command to have the required changes printed instead";

/// The member's settings file. Without `--settings`, it has no path and no settings.
#[derive(Default)]
pub(super) struct SettingsFile {
    path: Option<PathBuf>,
    /// The content, if this command can edit it. That requires an editable format in plain UTF-8.
    editable: Option<String>,
    pub settings: Settings,
    has_copy: bool,
}

impl SettingsFile {
    pub(super) fn read(path: &Path) -> Result<Self> {
        let file = SavedFile::open(path).map_err(or_without_settings)?;
        let text = file.lossy_text();
        let settings = Settings::new(&text);
        let is_editable = text.as_bytes() == file.bytes() && settings.is_editable();
        Ok(Self {
            path: Some(path.to_owned()),
            editable: is_editable.then_some(text),
            settings,
            has_copy: false,
        })
    }

    pub(super) fn is_editable(&self) -> bool {
        self.editable.is_some()
    }

    /// A line for the plan, if the file is going to be written.
    pub(super) fn describe(&self, changes: &[Change]) -> Option<String> {
        if !self.is_editable() || changes.is_empty() {
            return None;
        }
        let path = self.path.as_ref()?;
        let names: Vec<_> = changes.iter().map(Change::variable).collect();
        Some(format!("change {} in {}", names.join(", "), shown(path)))
    }

    /// Writes the changes, or returns them if the user has to make them by hand. The first write
    /// saves a copy of the file and prints the command that restores it.
    pub(super) fn apply(&mut self, changes: Vec<Change>, cx: &Context) -> Result<Vec<Change>> {
        if changes.is_empty() {
            return Ok(changes);
        }
        let (Some(path), Some(old)) = (&self.path, &self.editable) else {
            return Ok(changes);
        };
        if !SavedFile::open(path).is_ok_and(|now| now.bytes() == old.as_bytes()) {
            return Err(Error::failed(format!("{} has changed in the meantime", shown(path)))
                .hint(super::CONTINUE));
        }

        let write = |draft: Result<Draft>, text: &str| {
            let written = draft.and_then(|mut draft| {
                draft.keep_access_of(path);
                draft.write(text.as_bytes())?;
                draft.finish()
            });
            written.map_err(or_without_settings)
        };

        if !self.has_copy {
            self.has_copy = true;
            let copy = free_name(path, exists);
            write(Draft::instead_of(&copy).map(Draft::without_replacing), old)?;
            let word = |path: &Path| {
                shell_bytes(
                    std::path::absolute(path).unwrap_or_default().as_os_str().as_encoded_bytes(),
                )
            };
            cx.reporter().status("to undo this change to the settings, run:");
            cx.reporter().status_verbatim(&format!("  cp -p {} {}", word(&copy), word(path)));
        }

        let new = self.settings.edited(&changes);
        write(Draft::beside(path), &new)?;
        self.settings = Settings::new(&new);
        self.editable = Some(new);
        Ok(Vec::new())
    }

    /// Fails if the user has to edit the file first. Otherwise etcd could start without its old
    /// data and bootstrap an empty cluster.
    pub(super) fn check_changed(&self, changes: &[Change], cx: &Context) -> Result<()> {
        if self.is_editable() || changes.is_empty() {
            return Ok(());
        }
        let Some(path) = &self.path else {
            return Ok(());
        };
        self.instruct(changes, "", cx);
        let message = format!(
            "{} is not a plain environment file, and needs these changes first; nothing was changed",
            shown(path)
        );
        let then = if self.settings.is_unit() { self.reload_step() } else { "and " };
        Err(Error::blocked(message).hint(format!("make them, {then}run the same command again")))
    }

    /// The instruction to reload systemd after an edit, or an empty string if the file is not a
    /// unit. Without a reload, systemd would start etcd with the old settings.
    pub(super) fn reload_step(&self) -> &'static str {
        if self.settings.is_unit() { "run `systemctl daemon-reload`, and " } else { "" }
    }

    /// Prints the changes that the user has to make, even with --quiet, because the replacement
    /// cannot continue without them.
    pub(super) fn instruct(&self, changes: &[Change], then: &str, cx: &Context) {
        let location = self.path.as_deref().map_or("its settings".to_owned(), shown);
        cx.reporter().line(&format!("make these changes in {location}{then}:"));
        for change in changes {
            cx.reporter().verbatim(&format!("  {}", self.settings.instruction(change)));
        }
    }
}

fn or_without_settings(error: Error) -> Error {
    error.add_hint(format!(
        "if this command cannot use the file, for example in a container, {WITHOUT_SETTINGS}"
    ))
}
