//! The output of `member list`, and of `member remove`, `update` and `promote`, which show the
//! members as well.

use std::collections::HashMap;
use std::io::{self, Write};

use etcd_client::proto::{PbMember, PbMemberListResponse, PbResponseHeader};
use etcdtool_client::base::printable;
use schemars::JsonSchema;
use serde::Serialize;

use super::states::MemberState;
use crate::output::etcdctl::{self, fields, json};
use crate::output::{Auto, Cell, Header, Id, Lines, Output, Table, Text, table};
use crate::settings::options::WriteOut;

/// The output of `member list`. With jsonl each member is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct MemberListOutput {
    /// Response header.
    header: Header,
    /// Member ID of the leader, in hex; null if the responding member has no leader, or does not
    /// return its status.
    leader: Option<Id>,
    /// The members, in etcd's order.
    members: Vec<ListedMember>,
    /// The table of the members' states, which are read whenever the format shows a table.
    #[serde(skip)]
    pub(super) table: Table,
}

/// A member in the list.
#[derive(Debug, Serialize, JsonSchema)]
struct ListedMember {
    #[serde(flatten)]
    member: Member,
    /// Whether the member is the leader; null if no leader is known.
    is_leader: Option<bool>,
    /// The member's state as seen from this machine, with `--detail`; else null.
    status: Option<MemberState>,
}

/// A member.
#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Member {
    /// Member ID in hex.
    pub(super) id: Id,
    /// Member name; empty until the member has started for the first time.
    pub(super) name: String,
    /// Whether the member has ever started.
    started: bool,
    /// URLs for other members.
    pub(super) peer_urls: Vec<String>,
    /// URLs for clients; none until the member has started.
    client_urls: Vec<String>,
    /// Whether the member is a learner, which has no vote.
    pub(super) is_learner: bool,
}

impl From<PbMemberListResponse> for MemberListOutput {
    fn from(response: PbMemberListResponse) -> Self {
        let members = response.members.into_iter().map(|member| ListedMember {
            member: member.into(),
            is_leader: None,
            status: None,
        });
        Self {
            header: response.header.into(),
            leader: None,
            members: members.collect(),
            table: Table::new(&[]),
        }
    }
}

impl MemberListOutput {
    /// `leader` is 0 if none is known.
    pub(super) fn set_leader(&mut self, leader: u64) {
        self.leader = (leader != 0).then_some(Id(leader));
        for listed in &mut self.members {
            listed.is_leader = self.leader.map(|leader| leader == listed.member.id);
        }
    }

    pub(super) fn set_states(&mut self, by_id: &HashMap<u64, MemberState>) {
        for listed in &mut self.members {
            listed.status = by_id.get(&listed.member.id.0).copied();
        }
    }

    fn members(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().map(|listed| &listed.member)
    }
}

impl From<PbMember> for Member {
    fn from(member: PbMember) -> Self {
        Self {
            id: Id(member.id),
            // A member reports its name when it starts.
            started: !member.name.is_empty(),
            name: member.name,
            peer_urls: member.peer_ur_ls,
            client_urls: member.client_ur_ls,
            is_learner: member.is_learner,
        }
    }
}

impl From<&Member> for PbMember {
    fn from(member: &Member) -> Self {
        Self {
            id: member.id.0,
            name: member.name.clone(),
            peer_ur_ls: member.peer_urls.clone(),
            client_ur_ls: member.client_urls.clone(),
            is_learner: member.is_learner,
        }
    }
}

impl Member {
    fn state(&self) -> &'static str {
        if self.started { "started" } else { "unstarted" }
    }
}

fn table<'a>(members: impl IntoIterator<Item = &'a Member>) -> Table {
    let table = table!(members, |member| {
        "ID" => member.id,
        "STATUS" => Cell::verdict(member.state(), member.started),
        "NAME" => &member.name,
        "PEER URLS" => Cell::from(member.peer_urls.join("\n")).essential(!member.started),
        "CLIENT URLS" => member.client_urls.join("\n"),
        "LEARNER" => Cell::flag(member.is_learner),
    });
    table.of_members().expendable(["PEER URLS", "STATUS", "CLIENT URLS"])
}

fn etcdctl_row(member: &Member) -> Vec<String> {
    vec![
        member.id.to_string(),
        member.state().to_owned(),
        member.name.clone(),
        member.peer_urls.join(","),
        member.client_urls.join(","),
        member.is_learner.to_string(),
    ]
}

const ETCDCTL_COLUMNS: &[&str] =
    &["ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"];

/// Writes a response with members as JSON or, for `protobuf`, its bytes.
fn write_response<'a>(
    format: WriteOut,
    out: &mut Text<'_>,
    header: Header,
    members: impl IntoIterator<Item = &'a Member>,
) -> io::Result<()> {
    // All membership responses have the same fields as the list response, so it can stand in for
    // them.
    let response = PbMemberListResponse {
        header: Some(header.into()),
        members: members.into_iter().map(PbMember::from).collect(),
    };
    match format {
        WriteOut::Json => json::write_members(out, &response),
        _ => etcdctl::response(format, out, &response),
    }
}

impl Output for MemberListOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.write_out(WriteOut::Simple, out)
    }

    fn table(&self) -> Table {
        self.table.clone()
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.members)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let mut members = self.members();
        match format {
            WriteOut::Simple | WriteOut::Table => {
                let rows = members.map(etcdctl_row).collect();
                etcdctl::table::write(format, out, ETCDCTL_COLUMNS, rows)
            }
            WriteOut::Fields => {
                fields::header(out, self.header)?;
                members.try_for_each(|member| write_fields(member, out))
            }
            _ => write_response(format, out, self.header, members),
        }
    }
}

fn write_fields(member: &Member, out: &mut Text<'_>) -> io::Result<()> {
    fields::id(out, "ID", member.id.0)?;
    fields::quoted(out, "Name", member.name.as_bytes())?;
    for url in &member.peer_urls {
        fields::quoted(out, "PeerURL", url.as_bytes())?;
    }
    for url in &member.client_urls {
        fields::quoted(out, "ClientURL", url.as_bytes())?;
    }
    fields::bare(out, "IsLearner", member.is_learner)?;
    writeln!(out)
}

/// The change of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum MemberChange {
    /// Removed from the cluster.
    Removed,
    /// New peer URLs.
    Updated,
    /// Promoted from learner to voter.
    Promoted,
    /// No change, since the member was a voter already.
    VotedAlready,
}

/// The output of `member remove`, `member update` and `member promote`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct MemberChangeOutput {
    /// Response header.
    header: Header,
    /// The change.
    change: MemberChange,
    /// Member ID in hex.
    id: Id,
    /// Member name; empty if it is not known.
    #[serde(skip)]
    pub(super) name: String,
    /// The members after the change, in etcd's order.
    members: Vec<Member>,
}

impl MemberChangeOutput {
    pub fn new(
        change: MemberChange,
        id: u64,
        header: Option<PbResponseHeader>,
        members: Vec<PbMember>,
    ) -> Self {
        let changed = members.iter().find(|member| member.id == id);
        Self {
            header: header.into(),
            change,
            id: Id(id),
            name: changed.map(|member| member.name.clone()).unwrap_or_default(),
            members: members.into_iter().map(Member::from).collect(),
        }
    }

    fn padded_id(&self) -> String {
        format!("{:16x}", self.id.0)
    }

    fn write_sentence(&self, member: &str, out: &mut Text<'_>) -> io::Result<()> {
        let change = match self.change {
            MemberChange::Removed => "removed from",
            MemberChange::Updated => "updated in",
            MemberChange::Promoted => "promoted in",
            MemberChange::VotedAlready => "is already a voter in",
        };
        let Id(cluster) = self.header.cluster_id;
        writeln!(out, "Member {member} {change} cluster {cluster:16x}")
    }
}

impl Output for MemberChangeOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::SIMPLE_JSON_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let member = out.member(&self.name, self.padded_id());
        self.write_sentence(&member, out)
    }

    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        let member = match self.name.as_str() {
            "" => self.id.to_string(),
            name => format!("{} ({})", printable(name.as_bytes()), self.id),
        };
        match self.change {
            MemberChange::Removed => writeln!(out, "removed member {member}"),
            MemberChange::Updated => writeln!(out, "updated the peer URLs of member {member}"),
            MemberChange::Promoted => writeln!(out, "promoted member {member} to a voter"),
            MemberChange::VotedAlready => writeln!(out, "member {member} is already a voter"),
        }
    }

    fn table(&self) -> Table {
        table(&self.members)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.write_sentence(&self.padded_id(), out),
            _ => write_response(format, out, self.header, &self.members),
        }
    }
}
