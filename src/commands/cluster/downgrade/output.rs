//! The output of the `downgrade` commands.

use std::fmt;
use std::io::{self, Write};

use etcd_client::proto::PbDowngradeResponse;
use etcdtool_cluster::MemberStatus;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Header, Id, Output, Table, Text, etcdctl, table};
use crate::settings::options::WriteOut;

/// The requested action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum DowngradeAction {
    /// Check whether the cluster can be downgraded.
    Validate,
    /// Start the downgrade.
    Enable,
    /// Cancel the downgrade.
    Cancel,
}

/// The output of `downgrade validate`, `downgrade enable` and `downgrade cancel`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DowngradeOutput {
    /// Response header.
    header: Header,
    /// The action, which succeeded.
    action: DowngradeAction,
    /// Target version; null for a cancellation.
    target_version: Option<String>,
    /// Version of the cluster.
    cluster_version: String,
    /// The members' versions before the action.
    members: Vec<MemberVersion>,
}

/// The version of a member.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct MemberVersion {
    /// Member ID in hex.
    id: Id,
    /// Member name.
    name: String,
    /// Version of the server; null if it did not respond.
    version: Option<String>,
    /// Version of the storage format; empty before etcd 3.6, null if the server did not respond.
    storage_version: Option<String>,
}

impl fmt::Display for MemberVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let version = self.version.as_deref().unwrap_or("no response");
        write!(f, "{} ({}): {version}", self.name, self.id)?;
        match self.storage_version.as_deref() {
            None | Some("") => Ok(()),
            Some(storage) => write!(f, ", storage {storage}"),
        }
    }
}

impl From<&MemberStatus> for MemberVersion {
    fn from(member: &MemberStatus) -> Self {
        let status = member.status();
        Self {
            id: Id(member.member.id),
            name: member.member.name.clone(),
            version: status.map(|status| status.version.clone()),
            storage_version: status.map(|status| status.storage_version.clone()),
        }
    }
}

impl DowngradeOutput {
    /// `members` must have been surveyed before the action.
    pub fn new(
        action: DowngradeAction,
        target: Option<&str>,
        response: PbDowngradeResponse,
        members: &[MemberStatus],
    ) -> Self {
        Self {
            header: response.header.into(),
            action,
            target_version: target.map(str::to_owned),
            cluster_version: response.version,
            members: members.iter().map(MemberVersion::from).collect(),
        }
    }
}

impl Output for DowngradeOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::SIMPLE_JSON_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let action = match self.action {
            DowngradeAction::Validate => "validate",
            DowngradeAction::Enable => "enable",
            DowngradeAction::Cancel => "cancel",
        };
        let version = &self.cluster_version;
        writeln!(out, "Downgrade {action} success, cluster version {version}")
    }

    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        let version = &self.cluster_version;
        let target = self.target_version.as_deref().unwrap_or_default();
        match self.action {
            DowngradeAction::Validate => {
                writeln!(out, "validated the downgrade from {version} to {target}")
            }
            DowngradeAction::Enable => writeln!(out, "enabled the downgrade to {target}"),
            DowngradeAction::Cancel => writeln!(out, "cancelled the downgrade"),
        }
    }

    fn table(&self) -> Table {
        table!(&self.members, |member| {
            "ID" => member.id,
            "NAME" => &member.name,
            "VERSION" => member.version.as_deref().unwrap_or("unknown"),
            "STORAGE VERSION" => member.storage_version.as_deref().unwrap_or_default(),
        })
        .of_members()
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            _ => {
                let response = PbDowngradeResponse {
                    header: Some(self.header.into()),
                    version: self.cluster_version.clone(),
                };
                etcdctl::response(format, out, &response)
            }
        }
    }
}
