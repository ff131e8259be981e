//! The table of commands, in the groups of the help.

use clap::{Args, Subcommand};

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
use crate::commands::maintenance::snapshot::SnapshotCommand;
use crate::commands::maintenance::{defrag, endpoint, hashkv, health, migrate, ping, space, top};
use crate::commands::watch::{self, wait};

/// The name of a command, and the function that adds its arguments, its subcommands and its help.
pub(super) type Entry = (&'static str, fn(clap::Command) -> clap::Command);

/// The groups of the help with their commands.
pub(super) const GROUPS: &[(&str, &[Entry])] = &[
    (
        "Keys",
        &[
            ("get", get::GetArgs::augment_args),
            ("put", put::PutArgs::augment_args),
            ("edit", edit::EditArgs::augment_args),
            ("del", del::DelArgs::augment_args),
            ("txn", txn::TxnArgs::augment_args),
            ("compaction", compaction::CompactionArgs::augment_args),
            ("export", export::ExportArgs::augment_args),
            ("import", import::ImportArgs::augment_args),
            ("copy", copy::CopyArgs::augment_args),
            ("rename", rename::RenameArgs::augment_args),
            ("count", count::CountArgs::augment_args),
            ("browse", browse::BrowseArgs::augment_args),
            ("ls", ls::LsArgs::augment_args),
            ("tree", tree::TreeArgs::augment_args),
            ("du", du::DuArgs::augment_args),
            ("diff", diff::DiffArgs::augment_args),
            ("history", history::HistoryArgs::augment_args),
            ("revert", revert::RevertArgs::augment_args),
            ("undelete", undelete::UndeleteArgs::augment_args),
            ("watch", watch::WatchArgs::augment_args),
            ("wait", wait::WaitArgs::augment_args),
        ],
    ),
    (
        "Leases and locks",
        &[
            ("lease", LeaseCommand::augment_subcommands),
            ("lock", lock::LockArgs::augment_args),
            ("elect", elect::ElectArgs::augment_args),
        ],
    ),
    (
        "Cluster",
        &[
            ("member", MemberCommand::augment_subcommands),
            ("move-leader", move_leader::MoveLeaderArgs::augment_args),
            ("downgrade", DowngradeCommand::augment_subcommands),
        ],
    ),
    (
        "Auth",
        &[
            ("auth", AuthCommand::augment_subcommands),
            ("user", UserCommand::augment_subcommands),
            ("role", RoleCommand::augment_subcommands),
        ],
    ),
    (
        "Maintenance",
        &[
            ("ping", ping::PingArgs::augment_args),
            ("endpoint", endpoint::EndpointArgs::augment_args),
            ("alarm", AlarmCommand::augment_subcommands),
            ("defrag", defrag::DefragArgs::augment_args),
            ("snapshot", SnapshotCommand::augment_subcommands),
            ("hashkv", hashkv::HashkvArgs::augment_args),
            ("migrate", migrate::MigrateArgs::augment_args),
            ("check", CheckCommand::augment_subcommands),
            ("bench", BenchCommand::augment_subcommands),
        ],
    ),
    (
        "Operations",
        &[
            ("top", top::TopArgs::augment_args),
            ("space", space::SpaceArgs::augment_args),
            ("backup", BackupCommand::augment_subcommands),
            ("health", health::HealthArgs::augment_args),
            ("upgrade", UpgradeCommand::augment_subcommands),
            ("kube", KubeCommand::augment_subcommands),
        ],
    ),
    (
        "Mirror",
        &[
            ("mirror", mirror::MirrorArgs::augment_args),
            ("make-mirror", make_mirror::MakeMirrorArgs::augment_args),
        ],
    ),
    (
        "Local",
        &[
            ("config", ConfigCommand::augment_subcommands),
            ("playground", playground::PlaygroundArgs::augment_args),
            ("completion", completion::CompletionArgs::augment_args),
            ("man", man::ManArgs::augment_args),
            ("options", options::OptionsArgs::augment_args),
            ("version", version::VersionArgs::augment_args),
        ],
    ),
];
/// Commands that the help leaves out.
pub(super) const UNLISTED: &[Entry] = &[
    ("help", help::HelpArgs::augment_args),
    (
        "bound-to-parent",
        bound_to_parent::BoundToParentArgs::augment_args,
    ),
];

/// Commands that etcdctl doesn't have.
pub(super) const OURS: &[&str] = &[
    "backup",
    "bench",
    "browse",
    "config",
    "copy",
    "count",
    "diff",
    "du",
    "ls",
    "rename",
    "tree",
    "export",
    "hashkv",
    "health",
    "import",
    "migrate",
    "mirror",
    "ping",
    "playground",
    "top",
    "space",
    "upgrade",
    "wait",
    "edit",
    "undelete",
    "revert",
    "history",
    "man",
    "bound-to-parent",
];
/// Subcommands that etcdctl doesn't have, of commands that it has.
pub(super) const OURS_BELOW: &[(&str, &str)] = &[
    ("auth", "forget"),
    ("member", "replace"),
    ("snapshot", "check"),
    ("snapshot", "restore"),
    ("snapshot", "salvage"),
    ("snapshot", "status"),
];
