//! What the program has to know about each command before it runs. The matches have no wildcard,
//! so that the compiler requires the answers for a new command.

use self::Target::{Backups, Cluster, Files, Local, OptionalCluster, QuorumRead, Variables};
use super::Command;
use crate::commands::auth::AuthCommand;
use crate::commands::cluster::member::MemberCommand;
use crate::commands::kube::KubeCommand;
use crate::commands::lease::LeaseCommand;
use crate::commands::local::config::ConfigCommand;
use crate::commands::maintenance::backup::BackupCommand;
use crate::commands::maintenance::check::CheckCommand;
use crate::commands::maintenance::snapshot::SnapshotCommand;
use crate::output::Work::{self, Endless, LongRead, NeedsNoReader};
use crate::settings::options::SourceOptions;
use crate::settings::table::{CONFIG, Setting};

/// The description of a command with its arguments.
#[derive(Clone, Copy, Debug)]
pub struct Description {
    pub(super) target: Target,
    /// Decides whether the command stops when its reader leaves.
    pub(super) work: Work,
}

/// What a command works on, which decides the settings that apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    /// The user's cluster.
    Cluster,
    /// Like `Cluster`, for a read of keys that would need no quorum with `--consistency s`.
    QuorumRead,
    /// The cluster's settings apply, but the command also works without a connection.
    OptionalCluster,
    /// The connection's flags and variables, without the context and without a connection.
    Variables,
    /// Not the user's cluster, so connection variables and the context are ignored.
    Local,
    /// Like `Local`, but a cluster that is named is asked for its ID, which selects its backups.
    Backups,
    /// Like `Local`, for files that are read instead of a cluster. Connection flags are refused.
    Files,
}

impl Description {
    /// Whether the command has to connect to the user's cluster.
    pub fn needs_cluster(self) -> bool {
        matches!(self.target, Cluster | QuorumRead)
    }

    /// Whether connection variables are ignored.
    pub(super) fn is_local(self) -> bool {
        matches!(self.target, Local | Backups | Files)
    }

    /// Whether the command takes this flag from the etcdtool in whose command it runs.
    pub(super) fn inherits(self, setting: &Setting) -> bool {
        match self.target {
            Cluster | QuorumRead | OptionalCluster | Backups => true,
            Variables | Local => setting == CONFIG,
            Files => false,
        }
    }

    /// Whether the settings of the context apply.
    pub(super) fn uses_context(self) -> bool {
        matches!(self.target, Cluster | QuorumRead | OptionalCluster)
    }
}

impl Command {
    pub fn describe(&self) -> Description {
        let (target, work) = match self {
            Self::Get(args) if args.requires_each() => (keys_in(args.source()), NeedsNoReader),
            Self::Get(args) => (keys_in(args.source()), LongRead),
            Self::Export(args) => (keys_in(args.source()), LongRead),
            Self::Ls(args) => (keys_in(args.source()), LongRead),
            Self::Tree(args) => (keys_in(args.source()), LongRead),
            Self::Du(args) => (keys_in(args.source()), LongRead),
            Self::Count(args) => (keys_in(args.source()), NeedsNoReader),
            Self::Browse(args) => (keys_in(args.source()), NeedsNoReader),
            Self::History(args) => (files_if(args.reads_file()), LongRead),
            Self::Diff(args) if args.reads_only_files() => (Files, NeedsNoReader),
            Self::Diff(args) if args.is_local() => (Local, NeedsNoReader),
            Self::Diff(_) => (Cluster, NeedsNoReader),
            Self::Put(_)
            | Self::Edit(_)
            | Self::Del(_)
            | Self::Txn(_)
            | Self::Compaction(_)
            | Self::Import(_)
            | Self::Apply(_)
            | Self::Copy(_)
            | Self::Rename(_)
            | Self::Revert(_)
            | Self::Undelete(_) => (Cluster, NeedsNoReader),
            Self::Mirror(args) if args.once => (Cluster, NeedsNoReader),
            Self::Mirror(_) | Self::MakeMirror(_) => (Cluster, Endless),

            Self::Watch(args) if args.timeout.is_some() => (Cluster, LongRead),
            Self::Watch(_) | Self::Elect(_) => (Cluster, Endless),
            Self::Wait(_) | Self::Lock(_) => (Cluster, NeedsNoReader),
            Self::Lease(command) => of_lease(command),

            Self::Member(command) => of_member(command),
            Self::MoveLeader(_) | Self::Upgrade(_) | Self::Downgrade(_) => (Cluster, NeedsNoReader),
            Self::Auth(command) => of_auth(command),
            Self::User(_) | Self::Role(_) => (Cluster, NeedsNoReader),

            Self::Health(args) => (files_if(args.reads_file()), NeedsNoReader),
            Self::Diagnose(args) => (files_if(args.reads_file()), NeedsNoReader),
            Self::Space(args) => (files_if(args.reads_file()), NeedsNoReader),
            Self::Top(args) if args.count.is_some() => (Cluster, LongRead),
            Self::Top(_) => (Cluster, Endless),
            Self::Ping(args) if args.count.is_some() => (Cluster, LongRead),
            Self::Ping(_) => (Cluster, NeedsNoReader),
            Self::Defrag(args) if args.is_local() => (Local, NeedsNoReader),
            Self::Defrag(_) => (Cluster, NeedsNoReader),
            Self::Endpoint(_) | Self::Alarm(_) | Self::Bench(_) => (Cluster, NeedsNoReader),
            Self::Hashkv(_) | Self::Migrate(_) => (Local, NeedsNoReader),
            Self::Snapshot(command) => of_snapshot(command),
            Self::Backup(command) => of_backup(command),
            Self::Check(CheckCommand::Perf(_) | CheckCommand::Datascale(_)) => {
                (Cluster, NeedsNoReader)
            }
            Self::Check(CheckCommand::Disk(_)) => (Local, NeedsNoReader),

            Self::Kube(command) => of_kube(command),

            Self::Config(command) => of_config(command),
            Self::Version(_) => (OptionalCluster, NeedsNoReader),
            Self::Playground(_)
            | Self::BoundToParent(_)
            | Self::Completion(_)
            | Self::Man(_)
            | Self::Options(_)
            | Self::Help(_) => (Local, NeedsNoReader),
        };
        Description { target, work }
    }
}

/// The target of a command that reads keys from this source.
fn keys_in(source: &SourceOptions) -> Target {
    if source.file().is_some() {
        Files
    } else if source.is_serializable() {
        Cluster
    } else {
        QuorumRead
    }
}

fn files_if(reads_file: bool) -> Target {
    if reads_file { Files } else { Cluster }
}

fn of_lease(command: &LeaseCommand) -> (Target, Work) {
    use LeaseCommand::{Grant, KeepAlive, List, Revoke, Timetolive};
    match command {
        Grant(_) | Revoke(_) | Timetolive(_) => (Cluster, NeedsNoReader),
        List(_) => (Cluster, LongRead),
        KeepAlive(_) => (Cluster, Endless),
    }
}

fn of_member(command: &MemberCommand) -> (Target, Work) {
    use MemberCommand::{Add, List, Promote, Recover, Remove, Replace, SetAside, Update};
    match command {
        Add(_) | Remove(_) | Replace(_) | SetAside(_) | Update(_) | List(_) | Promote(_) => {
            (Cluster, NeedsNoReader)
        }
        Recover(_) => (OptionalCluster, NeedsNoReader),
    }
}

fn of_auth(command: &AuthCommand) -> (Target, Work) {
    use AuthCommand::{Apply, CanI, Disable, Enable, Export, Forget, Status, WhoCan};
    match command {
        Export(args) if args.reads_file() => (Local, NeedsNoReader),
        Forget(_) => (Local, NeedsNoReader),
        Enable(_) | Disable(_) | Status(_) | CanI(_) | WhoCan(_) | Export(_) | Apply(_) => {
            (Cluster, NeedsNoReader)
        }
    }
}

fn of_snapshot(command: &SnapshotCommand) -> (Target, Work) {
    use SnapshotCommand::{Check, Replay, Restore, Salvage, Save, Status};
    match command {
        Save(_) => (Cluster, LongRead),
        Status(_) | Check(_) | Restore(_) | Replay(_) | Salvage(_) => (Local, NeedsNoReader),
    }
}

fn of_backup(command: &BackupCommand) -> (Target, Work) {
    use BackupCommand::{Check, Create, Follow, List, Prune, Restore, Status};
    match command {
        Create(_) | Follow(_) => (Cluster, NeedsNoReader),
        List(_) | Check(_) => (Local, NeedsNoReader),
        Status(_) | Prune(_) | Restore(_) => (Backups, NeedsNoReader),
    }
}

fn of_kube(command: &KubeCommand) -> (Target, Work) {
    use KubeCommand::{Check, Diff, Du, Encryption, Get, Log, Restore, Undelete};
    match command {
        Get(args) if args.has_names() => (keys_in(args.source()), NeedsNoReader),
        Get(args) => (keys_in(args.source()), LongRead),
        Log(args) => (files_if(args.source().file().is_some()), LongRead),
        Encryption(args) => (files_if(args.source().file().is_some()), NeedsNoReader),
        Check(args) => (files_if(args.source().file().is_some()), NeedsNoReader),
        Du(args) => (files_if(args.source().file().is_some()), NeedsNoReader),
        Diff(args) if args.reads_only_files() => (Files, NeedsNoReader),
        Diff(args) if args.is_local() => (Local, NeedsNoReader),
        Diff(_) | Restore(_) | Undelete(_) => (Cluster, NeedsNoReader),
    }
}

fn of_config(command: &ConfigCommand) -> (Target, Work) {
    use ConfigCommand::{Delete, Explain, GetContexts, ImportEnv, ImportKube, Set, Use, View};
    match command {
        Explain(_) => (OptionalCluster, NeedsNoReader),
        ImportEnv(_) => (Variables, NeedsNoReader),
        GetContexts(_) | Use(_) | Set(_) | View(_) | Delete(_) | ImportKube(_) => {
            (Local, NeedsNoReader)
        }
    }
}
