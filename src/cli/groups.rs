//! The table of commands, in the groups of the help. `row.rs` describes a row.

use clap::{Args, Subcommand};

use super::row::Fact::{Metrics, Names, NoTable, Prompts, Reads, Secrets, TableWith};
use super::row::Origin::{Both, Ours};
use super::row::{Fact, Row, sub, top};
use crate::commands::auth::AuthCommand;
use crate::commands::auth::role::RoleCommand;
use crate::commands::auth::user::UserCommand;
use crate::commands::cluster::downgrade::DowngradeCommand;
use crate::commands::cluster::member::MemberCommand;
use crate::commands::cluster::move_leader;
use crate::commands::cluster::upgrade::UpgradeCommand;
use crate::commands::kube::KubeCommand;
use crate::commands::kv::{
    apply, browse, compaction, copy, count, del, diff, du, edit, export, get, history, import, ls,
    make_mirror, mirror, put, rename, revert, tree, txn, undelete,
};
use crate::commands::lease::{LeaseCommand, elect, lock};
use crate::commands::local::config::ConfigCommand;
use crate::commands::local::{
    bound_to_parent, completion, help, man, options, playground, version,
};
use crate::commands::maintenance::alarm::AlarmCommand;
use crate::commands::maintenance::backup::BackupCommand;
use crate::commands::maintenance::bench::BenchCommand;
use crate::commands::maintenance::check::CheckCommand;
use crate::commands::maintenance::diagnose::DiagnoseArgs;
use crate::commands::maintenance::snapshot::SnapshotCommand;
use crate::commands::maintenance::top::TopArgs;
use crate::commands::maintenance::{defrag, endpoint, hashkv, health, migrate, ping, space};
use crate::commands::watch::{self, wait};

/// The groups of the help. Each is a folder of `commands/`. Commands for the same task stand
/// together.
#[rustfmt::skip]
pub(super) const GROUPS: &[(&str, &[Row])] = &[
    ("Keys", &[
        top("get", Both, &[Reads], get::GetArgs::augment_args),
        top("ls", Ours, &[Reads], ls::LsArgs::augment_args).aliases(&["list"]),
        top("tree", Ours, &[Reads], tree::TreeArgs::augment_args),
        top("browse", Ours, &[Reads], browse::BrowseArgs::augment_args),
        top("count", Ours, &[Reads], count::CountArgs::augment_args),
        top("du", Ours, &[Reads], du::DuArgs::augment_args),
        top("put", Both, &[Prompts, Secrets], put::PutArgs::augment_args),
        top("edit", Ours, &[], edit::EditArgs::augment_args),
        top("del", Both, &[], del::DelArgs::augment_args).aliases(&["rm", "remove", "delete"]),
        top("txn", Both, &[Prompts], txn::TxnArgs::augment_args),
        top("copy", Ours, &[], copy::CopyArgs::augment_args).aliases(&["cp"]),
        top("rename", Ours, &[], rename::RenameArgs::augment_args).aliases(&["mv"]),
        top("history", Ours, &[Reads], history::HistoryArgs::augment_args),
        top("revert", Ours, &[], revert::RevertArgs::augment_args),
        top("undelete", Ours, &[], undelete::UndeleteArgs::augment_args),
        top("export", Ours, &[Reads], export::ExportArgs::augment_args),
        top("import", Ours, &[], import::ImportArgs::augment_args),
        top("apply", Ours, &[], apply::ApplyArgs::augment_args),
        top("diff", Ours, &[Reads, TableWith("--summary")], diff::DiffArgs::augment_args),
        top("mirror", Ours, &[NoTable], mirror::MirrorArgs::augment_args),
        top("make-mirror", Both, &[NoTable], make_mirror::MakeMirrorArgs::augment_args),
        top("compaction", Both, &[], compaction::CompactionArgs::augment_args),
    ]),
    ("Watches", &[
        top("watch", Both, &[Reads], watch::WatchArgs::augment_args),
        top("wait", Ours, &[Reads], wait::WaitArgs::augment_args),
    ]),
    ("Leases and locks", &[
        top("lease", Both, &[], LeaseCommand::augment_subcommands).with(&[
            sub("grant", Both, &[]),
            sub("revoke", Both, &[]).aliases(&["rm", "remove", "del", "delete"]),
            sub("timetolive", Both, &[Reads]).aliases(&["ttl"]),
            sub("list", Both, &[Reads]).aliases(&["ls"]),
            sub("keep-alive", Both, &[TableWith("--once")]),
        ]),
        top("lock", Both, &[], lock::LockArgs::augment_args),
        top("elect", Both, &[Secrets, NoTable], elect::ElectArgs::augment_args),
    ]),
    ("Cluster", &[
        top("member", Both, &[], MemberCommand::augment_subcommands).with(&[
            sub("add", Both, &[]),
            sub("remove", Both, &[]).aliases(&["rm", "del", "delete"]),
            sub("replace", Ours, &[]),
            sub("recover", Ours, &[]),
            sub("set-aside", Ours, &[]),
            sub("update", Both, &[]),
            sub("list", Both, &[Reads]).aliases(&["ls"]),
            sub("promote", Both, &[]),
            sub("can-stop", Ours, &[Reads]),
        ]),
        top("move-leader", Both, &[], move_leader::MoveLeaderArgs::augment_args),
        top("upgrade", Ours, &[], UpgradeCommand::augment_subcommands).with(&[
            sub("check", Ours, &[Reads]),
        ]),
        top("downgrade", Both, &[], DowngradeCommand::augment_subcommands).with(&[
            sub("status", Ours, &[Reads]),
            sub("validate", Both, &[Reads]),
            sub("enable", Both, &[]),
            sub("cancel", Both, &[]),
        ]),
    ]),
    ("Auth", &[
        top("auth", Both, &[], AuthCommand::augment_subcommands).with(&[
            sub("enable", Both, &[Prompts]),
            sub("disable", Both, &[]),
            sub("status", Both, &[Reads]),
            sub("can-i", Ours, &[Reads]),
            sub("who-can", Ours, &[Reads]),
            sub("export", Ours, &[Reads]),
            sub("apply", Ours, &[]),
            sub("forget", Ours, &[]),
        ]),
        top("user", Both, &[], UserCommand::augment_subcommands).with(&[
            sub("add", Both, &[Secrets]),
            sub("delete", Both, &[]).aliases(&["rm", "remove"]),
            sub("get", Both, &[Reads]),
            sub("list", Both, &[Reads]).aliases(&["ls"]),
            sub("passwd", Both, &[Secrets]),
            sub("grant-role", Both, &[]),
            sub("revoke-role", Both, &[]),
        ]),
        top("role", Both, &[], RoleCommand::augment_subcommands).with(&[
            sub("add", Both, &[]),
            sub("delete", Both, &[]).aliases(&["rm", "remove"]),
            sub("get", Both, &[Reads]),
            sub("list", Both, &[Reads]).aliases(&["ls"]),
            sub("grant-permission", Both, &[]),
            sub("revoke-permission", Both, &[]),
        ]),
    ]),
    ("Maintenance", &[
        top("health", Ours, &[Reads, Metrics], health::HealthArgs::augment_args),
        top("diagnose", Ours, &[Reads], DiagnoseArgs::augment_args),
        top("top", Ours, &[Reads, NoTable], TopArgs::augment_args),
        top("ping", Ours, &[Reads], ping::PingArgs::augment_args),
        top("endpoint", Both, &[], endpoint::EndpointArgs::augment_args).with(&[
            sub("health", Both, &[Reads]),
            sub("status", Both, &[Reads]),
            sub("hashkv", Both, &[Reads]),
        ]),
        top("alarm", Both, &[], AlarmCommand::augment_subcommands).with(&[
            sub("list", Both, &[Reads]).aliases(&["ls"]),
            sub("disarm", Both, &[]),
        ]),
        top("space", Ours, &[Reads], space::SpaceArgs::augment_args).with(&[
            sub("reclaim", Ours, &[]),
        ]),
        top("defrag", Both, &[], defrag::DefragArgs::augment_args),
        top("snapshot", Both, &[], SnapshotCommand::augment_subcommands).with(&[
            sub("save", Both, &[]),
            sub("status", Ours, &[Reads]),
            sub("check", Ours, &[Reads]),
            sub("restore", Ours, &[]),
            sub("replay", Ours, &[]),
            sub("salvage", Ours, &[]),
        ]),
        top("backup", Ours, &[], BackupCommand::augment_subcommands).with(&[
            sub("create", Ours, &[Prompts]),
            sub("follow", Ours, &[]),
            sub("list", Ours, &[Reads]).aliases(&["ls"]),
            sub("check", Ours, &[Reads]),
            sub("status", Ours, &[Reads, Metrics]),
            sub("prune", Ours, &[]),
            sub("restore", Ours, &[]),
        ]),
        top("hashkv", Ours, &[Reads], hashkv::HashkvArgs::augment_args),
        top("migrate", Ours, &[], migrate::MigrateArgs::augment_args),
        top("check", Both, &[], CheckCommand::augment_subcommands).with(&[
            sub("perf", Both, &[]),
            sub("datascale", Both, &[]),
            sub("disk", Ours, &[Reads]),
        ]),
        top("bench", Ours, &[], BenchCommand::augment_subcommands).with(&[
            sub("put", Ours, &[]),
            sub("get", Ours, &[]),
            sub("range", Ours, &[]),
            sub("txn", Ours, &[]),
            sub("watch", Ours, &[]),
            sub("lease", Ours, &[]),
            sub("lock", Ours, &[]),
        ]),
    ]),
    ("Kubernetes", &[
        top("kube", Ours, &[], KubeCommand::augment_subcommands).with(&[
            sub("get", Ours, &[Reads, Names]),
            sub("restore", Ours, &[]),
            sub("undelete", Ours, &[]),
            sub("diff", Ours, &[Reads, NoTable]),
            sub("log", Ours, &[Reads]),
            sub("encryption", Ours, &[Reads]),
            sub("check", Ours, &[Reads]),
            sub("du", Ours, &[Reads]),
        ]),
    ]),
    ("Local", &[
        top("config", Ours, &[], ConfigCommand::augment_subcommands).with(&[
            sub("get-contexts", Ours, &[Reads]),
            sub("use", Ours, &[]),
            sub("set", Ours, &[]),
            sub("view", Ours, &[Reads]),
            sub("delete", Ours, &[]).aliases(&["rm", "remove"]),
            sub("explain", Ours, &[Reads]),
            sub("import-env", Ours, &[]),
            sub("import-kube", Ours, &[]),
        ]),
        top("playground", Ours, &[], playground::PlaygroundArgs::augment_args),
        top("completion", Both, &[Reads], completion::CompletionArgs::augment_args),
        top("man", Ours, &[], man::ManArgs::augment_args),
        top("options", Both, &[Reads], options::OptionsArgs::augment_args),
        top("version", Both, &[Reads], version::VersionArgs::augment_args),
    ]),
];

/// Commands that the help leaves out.
#[rustfmt::skip]
pub(super) const UNLISTED: &[Row] = &[
    top("help", Both, &[Reads], help::HelpArgs::augment_args),
    top("bound-to-parent", Ours, &[], bound_to_parent::BoundToParentArgs::augment_args),
];

/// The rows of the top-level commands.
pub(super) fn rows() -> impl Iterator<Item = &'static Row> {
    GROUPS.iter().flat_map(|(_, rows)| *rows).chain(UNLISTED)
}

/// The row of a command such as `lease list`.
pub(super) fn row_of(path: &str) -> Option<&'static Row> {
    let (name, below) = path.split_once(' ').unwrap_or((path, ""));
    let row = rows().find(|row| row.name == name)?;
    if below.is_empty() { Some(row) } else { row.subcommand(below) }
}

/// Whether the row of a command such as `lease list` has this fact.
pub(super) fn has(path: &str, fact: Fact) -> bool {
    row_of(path).is_some_and(|row| row.has(fact))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::cli::Command;

    #[test]
    fn each_command_of_clap_has_one_row() {
        let mut in_clap = BTreeSet::new();
        for command in Command::augment_subcommands(clap::Command::new("")).get_subcommands() {
            let name = command.get_name();
            in_clap.insert(name.to_owned());
            in_clap.extend(command.get_subcommands().map(|it| format!("{name} {}", it.get_name())));
        }

        let mut in_rows = Vec::new();
        for row in rows() {
            in_rows.push(row.name.to_owned());
            in_rows.extend(row.subcommands.iter().map(|it| format!("{} {}", row.name, it.name)));
        }
        in_rows.sort();
        assert_eq!(in_rows, Vec::from_iter(in_clap));
    }
}
