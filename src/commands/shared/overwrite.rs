//! What happens to an existing file that a command is going to replace.

use std::path::Path;

use clap::Args;
use etcdtool_backups::catalog::{BackupName, Location};
use etcdtool_backups::snapshot::open::is_snapshot;
use etcdtool_backups::store::{Bucket, Upload};
use etcdtool_backups::{Address, database_path};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::files::{Draft, OutputTarget, exists, is_stream};
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::describe_file;

use crate::output::readable_size;
use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

/// Options of commands that write a file.
#[derive(Args, Clone, Copy, Debug, Default)]
pub struct OverwriteOptions {
    /// Fail with exit code 5 if the file exists
    #[arg(long)]
    no_overwrite: bool,
    /// Replace an existing file without a confirmation prompt
    #[arg(short, long, conflicts_with = "no_overwrite")]
    yes: bool,
}

/// What a command writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    Snapshot,
    /// Keys, users or a report, which must never replace a snapshot or a backup.
    Export,
}

impl OverwriteOptions {
    /// Asks on a terminal before files are replaced, and otherwise prints what they contained.
    /// `source` is the file that the command reads. Call this before handling signals, so that
    /// Ctrl-C cancels the prompt.
    pub fn confirm<P: AsRef<Path>>(
        self,
        files: impl IntoIterator<Item = P>,
        content: Content,
        source: Option<&Path>,
        cx: &Context,
    ) -> Result<()> {
        let files = files.into_iter().filter(|file| !is_stream(file.as_ref()));
        let mut replaced = Vec::new();
        for file in files {
            let file = file.as_ref();
            if self.no_overwrite && file.exists() {
                return Err(exists(file));
            }
            check_replaceable(file, content, source, cx)?;
            cx.storage().check_not_mistyped(&Address::new(file))?;
            if let Some(old) = describe_file(file) {
                replaced.push(format!("{}: {old}", file.display()));
            }
        }
        self.confirm_replacing(&replaced, cx)
    }

    /// Like [`Self::confirm`], for an object in an object store.
    pub fn confirm_object(self, object: &Bucket, cx: &Context) -> Result<()> {
        let size = match object.size() {
            // Treat the object as missing, because the user may have permission to write but not to
            // read.
            Err(error) if error.kind() == Kind::Refused && !self.no_overwrite => None,
            size => size?,
        };
        if is_backup_location(object, cx) {
            let url = object.url();
            let message = format!(
                "{url} is a backup location, and in some stores an object with that name would hide the backups"
            );
            let create = Suggestion::on_cluster("backup create").arg(url);
            return Err(Error::blocked(message).hint(message!("`{}` adds a backup", create)));
        }
        match size {
            None => Ok(()),
            Some(_) if self.no_overwrite => Err(exists(Path::new(&object.url()))),
            Some(size) => {
                if object.url().rsplit('/').next().and_then(BackupName::of_file).is_some() {
                    warn_of_replaced_backup(&object.url(), cx);
                }
                let replaced = format!("{}: {}", object.url(), readable_size(size));
                self.confirm_replacing(&[replaced], cx)
            }
        }
    }

    fn guard(self) -> GuardOptions {
        GuardOptions { yes: self.yes, dry_run: false }
    }

    fn confirm_replacing(self, replaced: &[String], cx: &Context) -> Result<()> {
        let reporter = cx.reporter();
        if replaced.is_empty() {
            return Ok(());
        }
        if !cx.must_ask(self.guard()) {
            for file in replaced {
                reporter.status(&format!("replacing {file}"));
            }
            return Ok(());
        }
        for file in replaced {
            reporter.verbatim(&format!("  {file}"));
        }
        cx.agree(if replaced.len() == 1 { "Replace this file?" } else { "Replace these files?" })
    }

    /// Opens a file that appears once it is complete, or a stream.
    pub async fn open(self, file: &Path) -> Result<OutputTarget> {
        Ok(match OutputTarget::open(file).await? {
            OutputTarget::File(draft) => OutputTarget::File(self.protect(draft)),
            stream @ OutputTarget::Stream(_) => stream,
        })
    }

    /// Starts an object that appears once it is complete.
    pub async fn upload(self, object: &Bucket) -> Result<Upload> {
        Upload::start(object, !self.no_overwrite).await
    }

    /// With `--no-overwrite`, makes the draft fail instead of replacing an existing file.
    pub fn protect(self, draft: Draft) -> Draft {
        if self.no_overwrite { draft.without_replacing() } else { draft }
    }
}

/// Whether there are backups below the object's name. Warns if the store cannot list them, unless
/// it has denied the listing.
fn is_backup_location(object: &Bucket, cx: &Context) -> bool {
    let listed = Location::Bucket(Box::new(object.clone())).try_has_backups();
    if let Err(error) = &listed {
        let whether = format!("{} is a backup location", object.url());
        cx.reporter().warn_of_failed_check(&whether, error);
    }
    listed.unwrap_or(false)
}

/// Whether the path leads to the snapshot or the JSON file of a backup that has its JSON file.
pub(crate) fn is_part_of_backup(file: &Path) -> bool {
    let Ok(target) = file.canonicalize() else {
        return false;
    };
    [file, &target].into_iter().any(|path| {
        let name = path.file_name().and_then(|it| BackupName::of_file(it.to_str()?));
        name.is_some_and(|name| path.with_file_name(name.record()).exists())
    })
}

/// Refuses to replace the command's own source, or a member's database, without which etcd does not
/// start. Only a snapshot may replace a backup's file, with a warning.
fn check_replaceable(
    file: &Path,
    content: Content,
    source: Option<&Path>,
    cx: &Context,
) -> Result<()> {
    if Address::new(file).is_object() && !file.parent().is_some_and(Path::exists) {
        let message =
            format!("{} is in an object store, and this command writes only files", file.display());
        return Err(Error::usage(message).hint(message!(
            "write to a local file and upload it, or use `{}` to upload snapshots",
            Suggestion::on_cluster("backup create")
        )));
    }
    let Ok(canonical) = file.canonicalize() else {
        return Ok(());
    };
    let source = source.and_then(|source| database_path(source).canonicalize().ok());
    let is_of_backup = is_part_of_backup(file);
    let reason = if is_of_backup && content == Content::Export {
        "it belongs to a backup"
    } else if source.as_ref() == Some(&canonical) {
        "this command reads from it"
    } else if canonical.ends_with("member/snap/db") {
        "it is a member's database"
    } else if content == Content::Export && is_snapshot(&Address::new(file), &cx.storage()) {
        "it is a snapshot; to read a snapshot, use --from"
    } else {
        if is_of_backup {
            warn_of_replaced_backup(&file.display().to_string(), cx);
        }
        return Ok(());
    };
    let message = format!("{} cannot be replaced: {reason}", file.display());
    Err(Error::usage(message).hint("specify another file"))
}

fn warn_of_replaced_backup(file: &str, cx: &Context) {
    cx.reporter().warn_always(&message!(
        "{file} belongs to a backup, which will be unusable once this file is replaced; `{}` adds a new backup",
        Suggestion::on_cluster("backup create")
    ));
}
