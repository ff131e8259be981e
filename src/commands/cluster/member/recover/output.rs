//! The output of `member recover`: the survivors, and the commands for each machine.

use std::io::{self, Write};

use etcdtool_client::Result;
use etcdtool_client::base::{counted, printable};
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_cluster::recovery::{self, RecoveryStep, Survivor};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::snapshot::restore::output::OldDataView;
use crate::output::{Cell, Id, Output, Table, Text, table};

/// How many of a survivor's uncommitted writes the plain output lists.
const MAX_LISTED: usize = 20;
const NOT_KNOWN: &str = "this command cannot check that the other members are stopped: keep them stopped, or clients could use the old cluster alongside the new one";
const NOT_COMPARED: &str = "if another member still has its files and you have not compared them with --dry-run, they may contain newer writes";

/// The output of `member recover`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct MemberRecoverOutput {
    /// Whether nothing was changed, because of `--dry-run`.
    dry_run: bool,
    /// The members whose files or reports were read, in the order of the arguments.
    pub(super) survivors: Vec<Survivor>,
    /// ID of the survivor with the most of the cluster's writes, in hex.
    best: Id,
    #[serde(skip)]
    best_label: String,
    /// Index of the last entry that is kept; null for a dry run without `--until-index`.
    pub(super) until_index: Option<u64>,
    /// The new cluster; null for a dry run.
    recovered: Option<Recovered>,
}

/// The new cluster with its only member.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Recovered {
    /// Cluster ID in hex.
    pub cluster_id: Id,
    /// Member ID in hex.
    pub id: Id,
    /// Name of the member.
    pub name: String,
    /// Data directory.
    pub data_dir: String,
    /// Number of keys.
    pub keys: u64,
    /// Revision of the last write that was kept.
    pub last_revision: i64,
    /// The raised revision at which the cluster starts.
    pub revision: i64,
    /// The data that was replaced; null without `--in-place`.
    pub old_data: Option<OldDataView>,
    /// Notes to read before starting the members.
    pub notes: Vec<String>,
    /// The commands to run: they start the survivor, and then let each other member join.
    pub service_steps: Vec<RecoveryStep>,
}

impl Recovered {
    /// Whether the steps add further members.
    pub(super) fn has_other_members(&self) -> bool {
        self.service_steps.iter().any(|step| step.member != self.name)
    }
}

impl MemberRecoverOutput {
    pub(super) fn of_survivors(survivors: Vec<Survivor>) -> Result<Self> {
        let best = recovery::best(&survivors)?;
        Ok(Self {
            dry_run: true,
            best: best.id,
            best_label: best.label(),
            survivors,
            until_index: None,
            recovered: None,
        })
    }

    pub(super) fn old_data(&self) -> Option<&OldDataView> {
        self.recovered.as_ref()?.old_data.as_ref()
    }

    pub(super) fn set_recovered(&mut self, mut recovered: Recovered) {
        recovered.notes.insert(0, NOT_KNOWN.to_owned());
        if self.survivors.len() == 1 && recovered.has_other_members() {
            recovered.notes.insert(1, NOT_COMPARED.to_owned());
        }
        self.dry_run = false;
        self.recovered = Some(recovered);
    }

    /// The lines about one survivor. `end` is the last entry that is kept, if that is decided.
    fn describe(&self, survivor: &Survivor, end: Option<u64>) -> Vec<String> {
        let Survivor { term, last_index, revision, keys, commit_index, .. } = survivor;
        let learner = if survivor.is_learner { ", a learner," } else { "" };
        let mut lines = vec![format!(
            "{}{learner} in {}: term {term}, last entry {last_index}, revision {revision}, {}",
            survivor.label(),
            survivor.data_dir,
            counted(*keys, "key", "keys")
        )];

        if let Some(damage) = &survivor.damage {
            lines.push(format!("  the end of the write-ahead log is lost: {damage}"));
        }
        if survivor.is_named_by_alarm(&self.survivors) {
            lines.push(
                "  etcd has raised the CORRUPT alarm for it: its values may be wrong".to_owned(),
            );
        }
        for known in &survivor.alarms {
            match (&known.alarm, known.member_id) {
                // The survivor's own alarm is reported above.
                (AlarmKind::Corrupt, id) if id == survivor.id => {}
                (AlarmKind::Corrupt, Id(0)) => lines.push(
                    "  CORRUPT alarm for an unknown member: compare the survivors' values first"
                        .to_owned(),
                ),
                (alarm, id) => lines.push(format!("  {alarm} alarm for member {id}")),
            }
        }

        let writes = |count| counted(count, "write", "writes");
        if survivor.logged_writes > 0 {
            lines
                .push(format!("  only in the write-ahead log: {}", writes(survivor.logged_writes)));
        }
        if survivor.uncommitted_writes > 0 {
            let count = writes(survivor.uncommitted_writes);
            lines.push(format!(
                "  not known to be committed, so clients may not know the outcome: {count}"
            ));
        }

        for write in survivor.uncommitted.iter().take(MAX_LISTED) {
            let fate = match end {
                Some(end) if write.index <= end => " (kept)",
                Some(_) => " (dropped)",
                None => "",
            };
            lines.push(format!("    entry {}{fate}: {}", write.index, write.request));
        }
        if survivor.uncommitted.len() > MAX_LISTED {
            lines.push("    … -o json lists more".to_owned());
        }

        if survivor.uncommitted_writes > 0 && end.is_none() {
            lines.push(format!("  a recovery keeps them; --until-index {commit_index} drops them, also if a client has a confirmation"));
        }
        if let Some(end) = end.filter(|end| end < last_index) {
            lines.push(format!("  the entries after {end} are dropped"));
        }
        lines
    }
}

impl Output for MemberRecoverOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let prefix = if self.dry_run { "" } else { "# " };
        for (position, survivor) in self.survivors.iter().enumerate() {
            let end = if position == 0 { self.until_index } else { None };
            for line in self.describe(survivor, end) {
                writeln!(out, "{prefix}{}", printable(line.as_bytes()))?;
            }
        }

        let Some(recovered) = &self.recovered else {
            if self.survivors.len() > 1 {
                writeln!(out, "the best survivor is {}", self.best_label)?;
            }
            return writeln!(out, "nothing was changed; {NOT_KNOWN}");
        };

        let Recovered { cluster_id, last_revision, revision, .. } = recovered;
        let data_dir = printable(recovered.data_dir.as_bytes());
        let keys = counted(recovered.keys, "key", "keys");
        writeln!(
            out,
            "# {data_dir} has the new cluster {cluster_id}: {keys}, revision {last_revision} raised to {revision}"
        )?;

        for note in &recovered.notes {
            writeln!(out, "# Note: {}", printable(note.as_bytes()))?;
        }
        if let Some(old) = &recovered.old_data {
            old.write(out)?;
        }

        for RecoveryStep { member, purpose, command, .. } in &recovered.service_steps {
            writeln!(out, "\n# on {}: {purpose}\n{command}", printable(member.as_bytes()))?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table!(&self.survivors, |survivor| {
            "NAME" => &survivor.name,
            "ID" => survivor.id,
            "TERM" => survivor.term,
            "LAST ENTRY" => survivor.last_index,
            "REVISION" => survivor.revision,
            "UNCOMMITTED" => survivor.uncommitted_writes,
            "BEST" => Cell::flag(survivor.id == self.best),
        })
        .of_members()
    }
}
