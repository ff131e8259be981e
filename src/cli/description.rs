//! What the program has to know about each command before it runs. The matches have no wildcard,
//! so that the compiler requires the answers for a new command.

use std::time::Duration;

use self::Target::{Backups, Cluster, Files, Local, OptionalCluster, QuorumRead, Variables};
use super::Command;
use crate::commands::auth::AuthCommand;
use crate::commands::auth::role::RoleCommand;
use crate::commands::auth::user::UserCommand;
use crate::commands::cluster::downgrade::DowngradeCommand;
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
    /// Whether the command can prompt before it changes a cluster. It then first checks that all
    /// endpoints belong to one cluster, also in a script and in a preview.
    pub(super) prompts_before_change: bool,
    pub(super) if_unreachable: IfUnreachable,
    /// How long the command itself waits for a cluster. Its tunnel gets at least as long.
    pub(super) own_wait: Duration,
    /// Whether a command that works without a cluster asks one if it can.
    pub(super) may_connect: bool,
    /// What such a command warns of if its tunnel cannot be opened.
    pub(super) warning_without_tunnel: Option<&'static str>,
    /// Whether the command helps to find a mistake in the settings, and so runs in spite of one.
    pub(super) helps_with_settings: bool,
    /// Whether the output is a script for a shell, whose format etcdctl ignores.
    pub(super) prints_script: bool,
}

/// What a command does about a cluster that it cannot reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IfUnreachable {
    Fails,
    /// It reports a failed connection in its output, so it runs without its tunnel.
    ReportsConnection,
    /// Like `ReportsConnection`, and it also runs if `--wait-for-server` has run out.
    ReportsOutage,
    /// Like `ReportsOutage`, even if the certificates are on a host that is down. A monitor would
    /// otherwise keep showing the last verdict.
    GivesVerdict,
    /// Like `ReportsConnection`, and it never waits, because a member without a leader is still
    /// live.
    AnswersProbe,
}

/// A command that can prompt before it changes the user's cluster.
const PROMPTING: Description =
    Description { prompts_before_change: true, ..on(Cluster, NeedsNoReader) };

/// A command that does not prompt before a change, and needs no other special treatment.
const fn on(target: Target, work: Work) -> Description {
    Description {
        target,
        work,
        prompts_before_change: false,
        if_unreachable: IfUnreachable::Fails,
        own_wait: Duration::ZERO,
        may_connect: false,
        warning_without_tunnel: None,
        helps_with_settings: false,
        prints_script: false,
    }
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
        match self {
            Self::Get(args) if args.requires_each() => on(keys_in(args.source()), NeedsNoReader),
            Self::Get(args) => on(keys_in(args.source()), LongRead),
            Self::Export(args) => on(keys_in(args.source()), LongRead),
            Self::Ls(args) => on(keys_in(args.source()), LongRead),
            Self::Tree(args) => on(keys_in(args.source()), LongRead),
            Self::Du(args) => on(keys_in(args.source()), LongRead),
            Self::Count(args) => on(keys_in(args.source()), NeedsNoReader),
            Self::Browse(args) => Description {
                prompts_before_change: args.source().file().is_none(),
                ..on(keys_in(args.source()), NeedsNoReader)
            },
            Self::History(args) => on(files_if(args.reads_file()), LongRead),
            Self::Diff(args) if args.reads_only_files() => on(Files, NeedsNoReader),
            Self::Diff(args) if args.is_local() => on(Local, NeedsNoReader),
            Self::Diff(_) => on(Cluster, NeedsNoReader),
            // The write of one key must stay one request.
            Self::Put(_) => on(Cluster, NeedsNoReader),
            Self::Del(args) if args.is_for_one_key() => on(Cluster, NeedsNoReader),
            Self::Edit(_)
            | Self::Del(_)
            | Self::Txn(_)
            | Self::Compaction(_)
            | Self::Import(_)
            | Self::Apply(_)
            | Self::Copy(_)
            | Self::Rename(_)
            | Self::Revert(_)
            | Self::Undelete(_) => PROMPTING,
            Self::Mirror(args) if args.once => PROMPTING,
            Self::Mirror(_) => Description { work: Endless, ..PROMPTING },
            Self::MakeMirror(_) => on(Cluster, Endless),

            Self::Watch(args) if args.timeout.is_some() => on(Cluster, LongRead),
            Self::Watch(_) => on(Cluster, Endless),
            Self::Wait(_) => on(Cluster, NeedsNoReader),
            // These two check for one cluster on the connection that they go on to use.
            Self::Lock(_) => on(Cluster, NeedsNoReader),
            Self::Elect(_) => on(Cluster, Endless),
            Self::Lease(command) => of_lease(command),

            Self::Member(command) => of_member(command),
            Self::MoveLeader(_) | Self::Upgrade(_) => on(Cluster, NeedsNoReader),
            Self::Downgrade(command) => of_downgrade(command),
            Self::Auth(command) => of_auth(command),
            Self::User(command) => of_user(command),
            Self::Role(command) => of_role(command),

            Self::Health(args) => Description {
                if_unreachable: if args.is_probe() {
                    IfUnreachable::AnswersProbe
                } else {
                    IfUnreachable::GivesVerdict
                },
                own_wait: args.wait_timeout(),
                ..on(files_if(args.reads_file()), NeedsNoReader)
            },
            Self::Diagnose(args) => Description {
                if_unreachable: IfUnreachable::ReportsOutage,
                ..on(files_if(args.reads_file()), NeedsNoReader)
            },
            Self::Space(args) if args.reclaims() && !args.reads_file() => PROMPTING,
            Self::Space(args) => on(files_if(args.reads_file()), NeedsNoReader),
            Self::Top(args) if args.count.is_some() => on(Cluster, LongRead),
            Self::Top(_) => on(Cluster, Endless),
            Self::Ping(args) => Description {
                if_unreachable: IfUnreachable::ReportsConnection,
                ..on(Cluster, if args.count.is_some() { LongRead } else { NeedsNoReader })
            },
            Self::Defrag(args) if args.is_local() => on(Local, NeedsNoReader),
            Self::Defrag(_) => on(Cluster, NeedsNoReader),
            Self::Endpoint(_) | Self::Alarm(_) => on(Cluster, NeedsNoReader),
            Self::Bench(_) => PROMPTING,
            Self::Hashkv(_) | Self::Migrate(_) => on(Local, NeedsNoReader),
            Self::Snapshot(command) => of_snapshot(command),
            Self::Backup(command) => of_backup(command),
            Self::Check(CheckCommand::Perf(_) | CheckCommand::Datascale(_)) => {
                on(Cluster, NeedsNoReader)
            }
            Self::Check(CheckCommand::Disk(_)) => on(Local, NeedsNoReader),

            Self::Kube(command) => of_kube(command),

            Self::Config(command) => of_config(command),
            Self::Version(_) => Description {
                may_connect: true,
                helps_with_settings: true,
                ..on(OptionalCluster, NeedsNoReader)
            },
            Self::Completion(_) => Description { prints_script: true, ..on(Local, NeedsNoReader) },
            Self::Playground(_)
            | Self::BoundToParent(_)
            | Self::Man(_)
            | Self::Options(_)
            | Self::Help(_) => on(Local, NeedsNoReader),
        }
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

fn of_lease(command: &LeaseCommand) -> Description {
    use LeaseCommand::{Grant, KeepAlive, List, Revoke, Timetolive};
    match command {
        Revoke(_) => PROMPTING,
        Grant(_) | Timetolive(_) => on(Cluster, NeedsNoReader),
        List(_) => on(Cluster, LongRead),
        KeepAlive(_) => on(Cluster, Endless),
    }
}

fn of_member(command: &MemberCommand) -> Description {
    use MemberCommand::{Add, CanStop, List, Promote, Recover, Remove, Replace, SetAside, Update};
    match command {
        Add(_) | Remove(_) | Replace(_) | Update(_) | Promote(_) => PROMPTING,
        SetAside(_) | List(_) => on(Cluster, NeedsNoReader),
        CanStop(args) => {
            Description { own_wait: args.wait_timeout(), ..on(Cluster, NeedsNoReader) }
        }
        Recover(_) => Description {
            may_connect: true,
            warning_without_tunnel: Some("cannot check whether the old members are running"),
            ..on(OptionalCluster, NeedsNoReader)
        },
    }
}

fn of_auth(command: &AuthCommand) -> Description {
    use AuthCommand::{Apply, CanI, Disable, Enable, Export, Forget, Status, WhoCan};
    match command {
        Export(args) if args.reads_file() => on(Local, NeedsNoReader),
        Forget(_) => on(Local, NeedsNoReader),
        Enable(_) | Disable(_) | Apply(_) => PROMPTING,
        Status(_) | CanI(_) | WhoCan(_) | Export(_) => on(Cluster, NeedsNoReader),
    }
}

fn of_downgrade(command: &DowngradeCommand) -> Description {
    use DowngradeCommand::{Cancel, Enable, Status, Validate};
    match command {
        Enable(_) => PROMPTING,
        Status(_) | Validate(_) | Cancel(_) => on(Cluster, NeedsNoReader),
    }
}

fn of_user(command: &UserCommand) -> Description {
    use UserCommand::{Add, Delete, Get, GrantRole, List, Passwd, RevokeRole};
    match command {
        Add(_) | Delete(_) => PROMPTING,
        Get(_) | List(_) | Passwd(_) | GrantRole(_) | RevokeRole(_) => on(Cluster, NeedsNoReader),
    }
}

fn of_role(command: &RoleCommand) -> Description {
    use RoleCommand::{Add, Delete, Get, GrantPermission, List, RevokePermission};
    match command {
        Delete(_) => PROMPTING,
        Add(_) | Get(_) | List(_) | GrantPermission(_) | RevokePermission(_) => {
            on(Cluster, NeedsNoReader)
        }
    }
}

fn of_snapshot(command: &SnapshotCommand) -> Description {
    use SnapshotCommand::{Check, Replay, Restore, Salvage, Save, Status};
    match command {
        Save(_) => on(Cluster, LongRead),
        Status(_) | Check(_) | Restore(_) | Replay(_) | Salvage(_) => on(Local, NeedsNoReader),
    }
}

fn of_backup(command: &BackupCommand) -> Description {
    use BackupCommand::{Check, Create, Follow, List, Prune, Restore, Status};
    match command {
        Create(_) | Follow(_) => on(Cluster, NeedsNoReader),
        List(_) | Check(_) => on(Local, NeedsNoReader),
        Status(_) | Prune(_) | Restore(_) => on(Backups, NeedsNoReader),
    }
}

fn of_kube(command: &KubeCommand) -> Description {
    use KubeCommand::{Check, Diff, Du, Encryption, Get, Log, Restore, Undelete};
    match command {
        Get(args) if args.has_names() => on(keys_in(args.source()), NeedsNoReader),
        Get(args) => on(keys_in(args.source()), LongRead),
        Log(args) => on(files_if(args.source().file().is_some()), LongRead),
        Encryption(args) => on(files_if(args.source().file().is_some()), NeedsNoReader),
        Check(args) => on(files_if(args.source().file().is_some()), NeedsNoReader),
        Du(args) => on(files_if(args.source().file().is_some()), NeedsNoReader),
        Diff(args) if args.reads_only_files() => on(Files, NeedsNoReader),
        Diff(args) if args.is_local() => on(Local, NeedsNoReader),
        Diff(_) | Restore(_) => on(Cluster, NeedsNoReader),
        Undelete(_) => PROMPTING,
    }
}

fn of_config(command: &ConfigCommand) -> Description {
    use ConfigCommand::{Delete, Explain, GetContexts, ImportEnv, ImportKube, Set, Use, View};
    match command {
        Explain(_) => {
            Description { helps_with_settings: true, ..on(OptionalCluster, NeedsNoReader) }
        }
        ImportEnv(_) => on(Variables, NeedsNoReader),
        GetContexts(_) | Use(_) | Set(_) | View(_) | Delete(_) | ImportKube(_) => {
            on(Local, NeedsNoReader)
        }
    }
}
