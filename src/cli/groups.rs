//! The table of commands, in the groups of the help.

use clap::{Args, Subcommand};

use self::Origin::{Both, Ours, Tolerated};
use crate::commands::auth::AuthCommand;
use crate::commands::auth::role::RoleCommand;
use crate::commands::auth::user::UserCommand;
use crate::commands::cluster::downgrade::DowngradeCommand;
use crate::commands::cluster::member::MemberCommand;
use crate::commands::cluster::move_leader;
use crate::commands::cluster::upgrade::UpgradeCommand;
use crate::commands::kube::KubeCommand;
use crate::commands::kv::{
    browse, compaction, copy, count, del, diff, du, edit, export, get, history, import, ls,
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
use crate::commands::maintenance::{defrag, endpoint, hashkv, health, migrate, ping, space, top};
use crate::commands::watch::{self, wait};

/// Whether etcdctl has a command.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Both,
    Ours,
    /// Not in etcdctl, but the drop-in has always accepted it. The drop-in's help leaves it out.
    Tolerated,
}

/// The name of a command, its origin, and the function that adds its arguments, its subcommands and
/// its help.
pub(super) type Entry = (&'static str, Origin, fn(clap::Command) -> clap::Command);

/// The groups of the help. Each is a folder of `commands/`. Commands for the same task stand
/// together.
#[rustfmt::skip]
pub(super) const GROUPS: &[(&str, &[Entry])] = &[
    ("Keys", &[
        ("get", Both, get::GetArgs::augment_args),
        ("ls", Ours, ls::LsArgs::augment_args),
        ("tree", Ours, tree::TreeArgs::augment_args),
        ("browse", Ours, browse::BrowseArgs::augment_args),
        ("count", Ours, count::CountArgs::augment_args),
        ("du", Ours, du::DuArgs::augment_args),
        ("put", Both, put::PutArgs::augment_args),
        ("edit", Ours, edit::EditArgs::augment_args),
        ("del", Both, del::DelArgs::augment_args),
        ("txn", Both, txn::TxnArgs::augment_args),
        ("copy", Ours, copy::CopyArgs::augment_args),
        ("rename", Ours, rename::RenameArgs::augment_args),
        ("history", Ours, history::HistoryArgs::augment_args),
        ("revert", Ours, revert::RevertArgs::augment_args),
        ("undelete", Ours, undelete::UndeleteArgs::augment_args),
        ("export", Ours, export::ExportArgs::augment_args),
        ("import", Ours, import::ImportArgs::augment_args),
        ("diff", Ours, diff::DiffArgs::augment_args),
        ("mirror", Ours, mirror::MirrorArgs::augment_args),
        ("make-mirror", Both, make_mirror::MakeMirrorArgs::augment_args),
        ("compaction", Both, compaction::CompactionArgs::augment_args),
    ]),
    ("Watches", &[
        ("watch", Both, watch::WatchArgs::augment_args),
        ("wait", Ours, wait::WaitArgs::augment_args),
    ]),
    ("Leases and locks", &[
        ("lease", Both, LeaseCommand::augment_subcommands),
        ("lock", Both, lock::LockArgs::augment_args),
        ("elect", Both, elect::ElectArgs::augment_args),
    ]),
    ("Cluster", &[
        ("member", Both, MemberCommand::augment_subcommands),
        ("move-leader", Both, move_leader::MoveLeaderArgs::augment_args),
        ("upgrade", Ours, UpgradeCommand::augment_subcommands),
        ("downgrade", Both, DowngradeCommand::augment_subcommands),
    ]),
    ("Auth", &[
        ("auth", Both, AuthCommand::augment_subcommands),
        ("user", Both, UserCommand::augment_subcommands),
        ("role", Both, RoleCommand::augment_subcommands),
    ]),
    ("Maintenance", &[
        ("health", Ours, health::HealthArgs::augment_args),
        ("diagnose", Ours, DiagnoseArgs::augment_args),
        ("top", Ours, top::TopArgs::augment_args),
        ("ping", Ours, ping::PingArgs::augment_args),
        ("endpoint", Both, endpoint::EndpointArgs::augment_args),
        ("alarm", Both, AlarmCommand::augment_subcommands),
        ("space", Ours, space::SpaceArgs::augment_args),
        ("defrag", Both, defrag::DefragArgs::augment_args),
        ("snapshot", Both, SnapshotCommand::augment_subcommands),
        ("backup", Ours, BackupCommand::augment_subcommands),
        ("hashkv", Ours, hashkv::HashkvArgs::augment_args),
        ("migrate", Ours, migrate::MigrateArgs::augment_args),
        ("check", Both, CheckCommand::augment_subcommands),
        ("bench", Ours, BenchCommand::augment_subcommands),
    ]),
    ("Kubernetes", &[
        ("kube", Tolerated, KubeCommand::augment_subcommands),
    ]),
    ("Local", &[
        ("config", Ours, ConfigCommand::augment_subcommands),
        ("playground", Ours, playground::PlaygroundArgs::augment_args),
        ("completion", Both, completion::CompletionArgs::augment_args),
        ("man", Ours, man::ManArgs::augment_args),
        ("options", Both, options::OptionsArgs::augment_args),
        ("version", Both, version::VersionArgs::augment_args),
    ]),
];
/// Commands that the help leaves out.
pub(super) const UNLISTED: &[Entry] = &[
    ("help", Both, help::HelpArgs::augment_args),
    ("bound-to-parent", Ours, bound_to_parent::BoundToParentArgs::augment_args),
];

/// The subcommands that etcdtool adds to etcdctl's commands, as (parent, subcommand).
pub(super) const OURS_BELOW: &[(&str, &str)] = &[
    ("auth", "apply"),
    ("auth", "can-i"),
    ("auth", "export"),
    ("auth", "forget"),
    ("auth", "who-can"),
    ("check", "disk"),
    ("downgrade", "status"),
    ("kube", "undelete"),
    ("member", "recover"),
    ("member", "replace"),
    ("member", "set-aside"),
    ("snapshot", "check"),
    ("snapshot", "replay"),
    ("snapshot", "restore"),
    ("snapshot", "salvage"),
    ("snapshot", "status"),
];
