//! The parsed command, and how it runs.

use std::future::ready;
use std::pin::Pin;

use clap::Subcommand;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use super::command;
use super::help::{completed, examples, help_of, options_of_all};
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
    bound_to_parent, completion, help as help_command, man, options, playground, version,
};
use crate::commands::maintenance::alarm::AlarmCommand;
use crate::commands::maintenance::backup::BackupCommand;
use crate::commands::maintenance::bench::BenchCommand;
use crate::commands::maintenance::check::CheckCommand;
use crate::commands::maintenance::diagnose::{self, DiagnoseArgs};
use crate::commands::maintenance::snapshot::SnapshotCommand;
use crate::commands::maintenance::{defrag, endpoint, hashkv, health, migrate, ping, space, top};
use crate::commands::watch::{self, wait};
use crate::output::Printer;
use crate::settings::context::Context;

#[derive(Clone, Debug, Subcommand)]
pub enum Command {
    Get(get::GetArgs),
    Put(put::PutArgs),
    Edit(edit::EditArgs),
    Del(del::DelArgs),
    Txn(txn::TxnArgs),
    Compaction(compaction::CompactionArgs),
    Export(export::ExportArgs),
    Import(import::ImportArgs),
    Apply(apply::ApplyArgs),
    Copy(copy::CopyArgs),
    Rename(rename::RenameArgs),
    Count(count::CountArgs),
    Browse(browse::BrowseArgs),
    Ls(ls::LsArgs),
    Tree(tree::TreeArgs),
    Du(du::DuArgs),
    Diff(diff::DiffArgs),
    History(history::HistoryArgs),
    Revert(revert::RevertArgs),
    Undelete(undelete::UndeleteArgs),
    Watch(watch::WatchArgs),
    Wait(wait::WaitArgs),
    #[command(subcommand)]
    Lease(LeaseCommand),
    #[command(subcommand)]
    Member(MemberCommand),
    MoveLeader(move_leader::MoveLeaderArgs),
    #[command(subcommand)]
    Downgrade(DowngradeCommand),
    #[command(subcommand)]
    Auth(AuthCommand),
    #[command(subcommand)]
    User(UserCommand),
    #[command(subcommand)]
    Role(RoleCommand),
    Ping(ping::PingArgs),
    Endpoint(endpoint::EndpointArgs),
    #[command(subcommand)]
    Alarm(AlarmCommand),
    Defrag(defrag::DefragArgs),
    #[command(subcommand)]
    Snapshot(SnapshotCommand),
    Hashkv(hashkv::HashkvArgs),
    Migrate(migrate::MigrateArgs),
    #[command(subcommand)]
    Check(CheckCommand),
    #[command(subcommand)]
    Bench(BenchCommand),
    #[command(subcommand)]
    Backup(BackupCommand),
    Top(top::TopArgs),
    Space(space::SpaceArgs),
    Health(health::HealthArgs),
    Diagnose(DiagnoseArgs),
    #[command(subcommand)]
    Upgrade(UpgradeCommand),
    #[command(subcommand)]
    Kube(KubeCommand),
    Lock(lock::LockArgs),
    Elect(elect::ElectArgs),
    MakeMirror(make_mirror::MakeMirrorArgs),
    Mirror(mirror::MirrorArgs),
    #[command(subcommand)]
    Config(ConfigCommand),
    Playground(playground::PlaygroundArgs),
    BoundToParent(bound_to_parent::BoundToParentArgs),
    Completion(completion::CompletionArgs),
    Man(man::ManArgs),
    Options(options::OptionsArgs),
    Version(version::VersionArgs),
    Help(help_command::HelpArgs),
}

/// A command that is running.
type Running<'a> = Pin<Box<dyn Future<Output = Result<Outcome>> + 'a>>;

impl Command {
    /// Starts the command. Each command's future is boxed separately, so that the other commands
    /// cost neither stack space nor time.
    pub fn run<'a>(&'a self, cx: &'a Context, printer: &'a mut Printer) -> Running<'a> {
        match self {
            Self::Get(args) => Box::pin(get::run(args, cx, printer)),
            Self::Put(args) => Box::pin(put::run(args, cx, printer)),
            Self::Edit(args) => Box::pin(edit::run(args, cx, printer)),
            Self::Del(args) => Box::pin(del::run(args, cx, printer)),
            Self::Txn(args) => Box::pin(txn::run(args, cx, printer)),
            Self::Compaction(args) => Box::pin(compaction::run(args, cx, printer)),
            Self::Export(args) => Box::pin(export::run(args, cx, printer)),
            Self::Apply(args) => Box::pin(apply::run(args, cx, printer)),
            Self::Import(args) => Box::pin(import::run(args, cx, printer)),
            Self::Copy(args) => Box::pin(copy::run(args, cx, printer)),
            Self::Rename(args) => Box::pin(rename::run(args, cx, printer)),
            Self::Count(args) => Box::pin(count::run(args, cx, printer)),
            Self::Browse(args) => Box::pin(browse::run(args, cx, printer)),
            Self::Ls(args) => Box::pin(ls::run(args, cx, printer)),
            Self::Tree(args) => Box::pin(tree::run(args, cx, printer)),
            Self::Du(args) => Box::pin(du::run(args, cx, printer)),
            Self::Diff(args) => Box::pin(diff::run(args, cx, printer)),
            Self::History(args) => Box::pin(history::run(args, cx, printer)),
            Self::Revert(args) => Box::pin(revert::run(args, cx, printer)),
            Self::Undelete(args) => Box::pin(undelete::run(args, cx, printer)),
            Self::Watch(args) => Box::pin(watch::run(args, cx, printer)),
            Self::Wait(args) => Box::pin(wait::run(args, cx, printer)),
            Self::Lease(command) => Box::pin(command.run(cx, printer)),
            Self::Member(command) => Box::pin(command.run(cx, printer)),
            Self::MoveLeader(args) => Box::pin(printer.run(move_leader::run(args, cx))),
            Self::Downgrade(command) => Box::pin(command.run(cx, printer)),
            Self::Auth(command) => Box::pin(command.run(cx, printer)),
            Self::User(command) => Box::pin(command.run(cx, printer)),
            Self::Role(command) => Box::pin(command.run(cx, printer)),
            Self::Ping(args) => Box::pin(ping::run(args, cx, printer)),
            Self::Endpoint(args) => Box::pin(endpoint::run(args, cx, printer)),
            Self::Alarm(command) => Box::pin(command.run(cx, printer)),
            Self::Defrag(args) => Box::pin(defrag::run(args, cx, printer)),
            Self::Snapshot(command) => Box::pin(command.run(cx, printer)),
            Self::Hashkv(args) => Box::pin(ready(args.run(&cx.storage(), printer))),
            Self::Migrate(args) => Box::pin(ready(args.run(printer))),
            Self::Check(command) => Box::pin(command.run(cx, printer)),
            Self::Bench(command) => Box::pin(command.run(cx, printer)),
            Self::Backup(command) => Box::pin(command.run(cx, printer)),
            Self::Top(args) => Box::pin(top::run(args, cx, printer)),
            Self::Space(args) => Box::pin(space::run(args, cx, printer)),
            Self::Health(args) => Box::pin(health::run(args, cx, printer)),
            Self::Diagnose(args) => Box::pin(diagnose::run(args, cx, printer)),
            Self::Upgrade(command) => Box::pin(command.run(cx, printer)),
            Self::Kube(command) => Box::pin(command.run(cx, printer)),
            Self::Lock(args) => Box::pin(lock::run(args, cx, printer)),
            Self::Elect(args) => Box::pin(elect::run(args, cx, printer)),
            Self::MakeMirror(args) => Box::pin(make_mirror::run(args, cx, printer)),
            Self::Mirror(args) => Box::pin(mirror::run(args, cx, printer)),
            Self::Config(command) => Box::pin(command.run(cx, printer)),
            Self::Playground(args) => Box::pin(playground::run(args, cx, printer)),
            Self::BoundToParent(args) => Box::pin(ready(bound_to_parent::run(args))),
            Self::Completion(args) => {
                Box::pin(ready(completion::run(args, completed, cx, printer)))
            }
            Self::Man(args) => Box::pin(ready(man::run(args, command(), examples, printer))),
            Self::Options(_) => {
                let text = options_of_all(cx.settings().mode, printer.is_colorful());
                Box::pin(ready(options::run(&text, printer)))
            }
            Self::Version(args) => Box::pin(printer.run(version::run(args, cx))),
            Self::Help(args) => {
                let mode = cx.settings().mode;
                let help = move |words: &[String], color| help_of(words, mode, color);
                Box::pin(help_command::run(args, help, mode.is_native(), cx, printer))
            }
        }
    }
}
