//! The output of `snapshot restore`: a shell script that starts the members.

use std::borrow::Cow;
use std::io::{self, Write};
use std::path::PathBuf;

use etcd_files::Member;
use etcdtool_client::base::{Reporter, counted, printable, shell_word};
use etcdtool_cluster::in_place::OldData;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Id, Output, Printer, Table, Text, View, table};

#[derive(Debug)]
pub struct SnapshotRestoreOutput {
    pub file: PathBuf,
    pub keys: u64,
    pub revision: i64,
    pub cluster_id: u64,
    pub token: String,
    pub members: Vec<RestoredMember>,
    pub notes: Vec<String>,
}

#[derive(Clone, Debug)]
pub struct RestoredMember {
    pub member: Member,
    pub data_dir: PathBuf,
    pub wal_dir: Option<PathBuf>,
    /// The command that writes the directories; none if they have been written.
    pub restore: Option<Vec<String>>,
    /// The command that starts etcd on them.
    pub start: Vec<String>,
    pub old: Option<OldData>,
}

/// The data that `--in-place` has replaced.
#[derive(Debug, Serialize, JsonSchema)]
pub struct OldDataView {
    /// The directories that now hold the old data.
    directories: Vec<String>,
    /// A Unix shell command that brings the old data back. etcd must be stopped.
    undo_command: String,
}

impl OldDataView {
    pub fn of(old: &OldData) -> Self {
        Self {
            directories: old.directories.iter().map(|it| it.display().to_string()).collect(),
            undo_command: old.undo.clone(),
        }
    }

    /// Writes the undo instructions as shell comments, so that running the output as a script does
    /// not undo the restore.
    pub fn write(&self, out: &mut Text<'_>) -> io::Result<()> {
        let directories = self.directories.join(" and ");
        writeln!(out, "# The old data is in {}.", printable(directories.as_bytes()))?;
        writeln!(out, "# To go back, stop etcd, and run:")?;
        writeln!(out, "#   {}", self.undo_command)
    }

    /// Prints the undo instructions on stderr if writing the output has failed, because they would
    /// otherwise be lost.
    pub fn warn_if_unprinted(&self, printer: &mut Printer, reporter: &Reporter) {
        if printer.require_written().is_ok() {
            return;
        }
        let directories = self.directories.join(" and ");
        let warning =
            format!("the old data is now in {directories}; to go back, stop etcd, and run");
        // Prefer a line of its own, which is never wrapped, but which --quiet would drop.
        if reporter.shows_status() {
            reporter.warn_always(&format!("{warning} the following command"));
            reporter.labelled("undo", &self.undo_command);
        } else {
            reporter.warn_always(&format!("{warning}: {}", self.undo_command));
        }
    }
}

/// The output of `snapshot restore`.
#[derive(Serialize, JsonSchema)]
pub struct SnapshotRestoreDocument<'a> {
    /// The file that was read.
    file: Cow<'a, str>,
    /// Number of keys.
    keys: u64,
    /// Revision of the new cluster, raised by `--bump-revision`.
    revision: i64,
    /// ID of the new cluster, in hex.
    cluster_id: String,
    /// Initial cluster token.
    token: &'a str,
    /// The members that were restored, or all members if only a plan was requested.
    members: Vec<RestoredMemberView<'a>>,
    /// Notes to read before starting the members.
    notes: &'a [String],
}

/// A member of the new cluster.
#[derive(Serialize, JsonSchema)]
struct RestoredMemberView<'a> {
    /// Member ID in hex.
    id: String,
    /// Name.
    name: &'a str,
    /// URLs for other members.
    peer_urls: &'a [String],
    /// Data directory.
    data_dir: Cow<'a, str>,
    /// Directory of the write-ahead log; null if it is in the data directory.
    wal_dir: Option<Cow<'a, str>>,
    /// The command that restores the member on its machine; null if it has been restored.
    restore_command: Option<&'a [String]>,
    /// The command that starts the member.
    start_command: &'a [String],
    /// The data that was replaced; null without `--in-place`, or if there was none.
    old_data: Option<OldDataView>,
}

impl View for SnapshotRestoreOutput {
    fn view(&self) -> SnapshotRestoreDocument<'_> {
        let members = self.members.iter().map(|restored| RestoredMemberView {
            id: Id(restored.member.id).to_string(),
            name: &restored.member.name,
            peer_urls: &restored.member.peer_urls,
            data_dir: restored.data_dir.to_string_lossy(),
            wal_dir: restored.wal_dir.as_ref().map(|dir| dir.to_string_lossy()),
            restore_command: restored.restore.as_deref(),
            start_command: &restored.start,
            old_data: restored.old.as_ref().map(OldDataView::of),
        });
        SnapshotRestoreDocument {
            file: self.file.to_string_lossy(),
            keys: self.keys,
            revision: self.revision,
            cluster_id: Id(self.cluster_id).to_string(),
            token: &self.token,
            members: members.collect(),
            notes: &self.notes,
        }
    }
}

impl Output for SnapshotRestoreOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let keys = counted(self.keys, "key", "keys");
        let revision = self.revision;
        let file = printable(self.file.as_os_str().as_encoded_bytes());
        let is_plan = self.members.iter().all(|it| it.restore.is_some());
        let state =
            if is_plan { "not restored yet; these commands restore the data" } else { "restored" };
        writeln!(out, "# {file}: {keys}, {state} at revision {revision}")?;

        for note in &self.notes {
            writeln!(out, "# Note: {}", printable(note.as_bytes()))?;
        }
        for old in self.members.iter().flat_map(|it| &it.old) {
            OldDataView::of(old).write(out)?;
        }

        for restored in &self.members {
            let action = match restored.restore {
                Some(_) => "restore and start it on its machine",
                None => "restored; start it with",
            };
            let name = printable(restored.member.name.as_bytes());
            writeln!(out, "\n# {name}: {action}")?;
            let commands = restored.restore.iter().chain([&restored.start]);
            for command in commands {
                let words: Vec<_> = command.iter().map(|word| shell_word(word)).collect();
                writeln!(out, "{}", words.join(" "))?;
            }
        }
        Ok(())
    }

    fn table(&self) -> Table {
        let table = table!(&self.members, |restored| {
            "NAME" => &restored.member.name,
            "ID" => Id(restored.member.id).to_string(),
            "PEER URLS" => restored.member.peer_urls.join(", "),
            "DATA" => restored.data_dir.display(),
        })
        .of_members();
        table.expendable(["ID", "PEER URLS"])
    }
}
