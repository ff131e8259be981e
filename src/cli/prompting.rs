//! The commands that can prompt before they change a cluster. They first check that all endpoints
//! belong to one cluster, also in a script and in a preview.

use super::Command;
use crate::commands::auth::AuthCommand;
use crate::commands::auth::role::RoleCommand;
use crate::commands::auth::user::UserCommand;
use crate::commands::cluster::downgrade::DowngradeCommand;
use crate::commands::cluster::member::MemberCommand;
use crate::commands::kube::KubeCommand;
use crate::commands::lease::LeaseCommand;

impl Command {
    /// The match has no wildcard, so that the compiler requires the answer for a new command.
    pub(super) fn prompts_before_change(&self) -> bool {
        match self {
            Self::Edit(_)
            | Self::Txn(_)
            | Self::Compaction(_)
            | Self::Import(_)
            | Self::Apply(_)
            | Self::Copy(_)
            | Self::Rename(_)
            | Self::Revert(_)
            | Self::Undelete(_)
            | Self::Mirror(_)
            | Self::Bench(_) => true,
            Self::Del(args) => !args.is_for_one_key(),
            Self::Browse(_) => self.describe().needs_cluster(),
            Self::Space(args) => args.reclaims() && self.describe().needs_cluster(),
            Self::Lease(command) => matches!(command, LeaseCommand::Revoke(_)),
            Self::Member(command) => !matches!(
                command,
                MemberCommand::List(_) | MemberCommand::Recover(_) | MemberCommand::SetAside(_)
            ),
            Self::Downgrade(command) => matches!(command, DowngradeCommand::Enable(_)),
            Self::Auth(command) => matches!(
                command,
                AuthCommand::Enable(_) | AuthCommand::Disable(_) | AuthCommand::Apply(_)
            ),
            Self::User(command) => matches!(command, UserCommand::Add(_) | UserCommand::Delete(_)),
            Self::Role(command) => matches!(command, RoleCommand::Delete(_)),
            Self::Kube(command) => matches!(command, KubeCommand::Undelete(_)),

            // The write of one key must stay one request.
            Self::Put(_) => false,
            // These make the check on the connection that they go on to use.
            Self::Lock(_) | Self::Elect(_) => false,

            Self::Get(_)
            | Self::Export(_)
            | Self::Count(_)
            | Self::Ls(_)
            | Self::Tree(_)
            | Self::Du(_)
            | Self::Diff(_)
            | Self::History(_)
            | Self::MakeMirror(_)
            | Self::Watch(_)
            | Self::Wait(_)
            | Self::MoveLeader(_)
            | Self::Upgrade(_)
            | Self::Ping(_)
            | Self::Endpoint(_)
            | Self::Alarm(_)
            | Self::Defrag(_)
            | Self::Snapshot(_)
            | Self::Hashkv(_)
            | Self::Migrate(_)
            | Self::Check(_)
            | Self::Backup(_)
            | Self::Top(_)
            | Self::Health(_)
            | Self::Diagnose(_)
            | Self::Config(_)
            | Self::Playground(_)
            | Self::BoundToParent(_)
            | Self::Completion(_)
            | Self::Man(_)
            | Self::Options(_)
            | Self::Version(_)
            | Self::Help(_) => false,
        }
    }
}
