//! The members' states as seen from here, for `member list` and `member can-stop`.

use std::collections::{HashMap, HashSet};
use std::time::Instant;

use etcd_client::proto::{PbMember, PbMemberListResponse};
use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::{Connection, cluster, kv};
use etcdtool_cluster::{MemberStatus, Presence, Survey, naming};
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Cell, Id, Table, Tone, name_order, table};
use crate::settings::context::Context;

/// A member's state as seen from this machine. None of them is "down", because a short wait from
/// one machine cannot prove that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum MemberState {
    Leader,
    Follower,
    Learner,
    /// The member responds, but has no leader.
    NoLeader,
    /// The member responds, but refuses to return its status to this user.
    Responds,
    /// The member has never started.
    Unstarted,
    /// The member was not contacted, as behind kine or a gRPC proxy.
    NotChecked,
    /// The member is running, but cannot be reached from here.
    UpNotReached,
    /// The member cannot be reached from here, and may be running.
    NotReached,
    /// The member does not respond, and seems to be down.
    NoResponse,
}

pub(super) struct States {
    pub(super) by_id: HashMap<u64, MemberState>,
    pub(super) table: Table,
    /// A remark to print after the table.
    pub(super) note: Option<Message>,
}

/// Briefly asks each member for its state. The list was requested on `connection` at `start`.
pub(super) async fn check(
    listed: PbMemberListResponse,
    connection: &Connection,
    start: Instant,
    cx: &Context,
) -> States {
    if kv::is_of_kine(&listed) {
        return unchecked(&listed.members, None);
    }
    if cluster::is_of_proxy(&listed) {
        let note = "the endpoint is etcd's gRPC proxy, which hides the members";
        return unchecked(&listed.members, Some(note.into()));
    }

    // Scale the survey's timeout by how long the list took, which shows how slow the network is.
    let timeout = cx.command_timeout();
    let survey_timeout = (start.elapsed() * 2).clamp(timeout / 10, timeout / 5);
    let survey_timeout = connection.side_timeout(survey_timeout).min(timeout);
    let lister = connection.endpoint();
    let survey = Survey::brief(listed, lister.as_deref(), cx.connector(), survey_timeout);

    // Silence messages during the survey, because the table already shows which members are slow.
    cx.reporter().set_silent(cx.settings().output.verbose == 0);
    let survey = Box::pin(survey).await;
    cx.reporter().set_silent(false);
    surveyed(&survey)
}

/// The result for kine or a gRPC proxy, where the members' states cannot be checked.
fn unchecked(members: &[PbMember], note: Option<Message>) -> States {
    let state = MemberState::NotChecked;
    States {
        by_id: members.iter().map(|it| (it.id, state)).collect(),
        table: members_table(members.iter().map(|it| (it, cell(state, None)))),
        note,
    }
}

fn surveyed(survey: &Survey) -> States {
    let mut by_id = HashMap::new();
    let mut rows = Vec::new();
    for seen in &survey.members {
        let state = of(seen, survey);
        by_id.insert(seen.member.id, state);
        rows.push((&seen.member, cell(state, role(seen, survey))));
    }
    States { by_id, table: members_table(rows.into_iter()), note: note(survey) }
}

/// A note on the members that could not be reached, which does not mean that they are down.
fn note(survey: &Survey) -> Option<Message> {
    let mut silent: Vec<_> = survey
        .members
        .iter()
        .filter(|it| it.endpoint().is_err() && !it.member.name.is_empty())
        .map(|it| &it.member)
        .collect();
    silent.sort_by_key(|&it| name_order(&it.name));
    if silent.is_empty() {
        return None;
    }
    let names = silent.into_iter().map(naming::short_name).collect::<Vec<_>>().join(", ");
    let health = Suggestion::on_cluster("health");
    Some(message!("{names} could not be reached from here; `{}` shows why", health))
}

/// The role of the leader or a learner; `None` for any other member.
fn role(seen: &MemberStatus, survey: &Survey) -> Option<MemberState> {
    if seen.member.is_learner {
        return Some(MemberState::Learner);
    }
    let is_leader = survey.leader().is_some_and(|it| it.member.id == seen.member.id);
    is_leader.then_some(MemberState::Leader)
}

/// The state of one of the survey's members.
pub(super) fn of(seen: &MemberStatus, survey: &Survey) -> MemberState {
    match &seen.answer {
        Ok((_, status)) if status.leader == 0 => MemberState::NoLeader,
        Ok(_) => role(seen, survey).unwrap_or(MemberState::Follower),
        Err(_) if seen.endpoint().is_ok() => MemberState::Responds,
        Err(_) if seen.member.name.is_empty() => MemberState::Unstarted,
        Err(error) if error.is_untried() => MemberState::NotChecked,
        Err(_) => match seen.presence {
            Presence::Up => MemberState::UpNotReached,
            Presence::Unknown => MemberState::NotReached,
            Presence::Down => MemberState::NoResponse,
        },
    }
}

/// The STATUS cell: the state, and below it the role if that differs.
fn cell(state: MemberState, role: Option<MemberState>) -> Cell {
    let (text, tone) = label(state);
    match role.filter(|role| *role != state) {
        Some(role) => Cell::new(format!("{text}\n({})", label(role).0), tone),
        None => Cell::new(text, tone),
    }
}

fn label(state: MemberState) -> (&'static str, Tone) {
    match state {
        MemberState::Leader => ("leader", Tone::Good),
        MemberState::Follower => ("follower", Tone::Good),
        MemberState::Learner => ("learner", Tone::Good),
        MemberState::NoLeader => ("no leader", Tone::Bad),
        MemberState::Responds => ("responds", Tone::Good),
        MemberState::Unstarted => ("unstarted", Tone::Bad),
        MemberState::NotChecked => ("not checked", Tone::Plain),
        MemberState::UpNotReached => ("up, not reached", Tone::Plain),
        MemberState::NotReached => ("not reached", Tone::Plain),
        MemberState::NoResponse => ("no response", Tone::Bad),
    }
}

fn members_table<'a>(rows: impl Iterator<Item = (&'a PbMember, Cell)>) -> Table {
    let rows: Vec<_> = rows.collect();
    let mut names = HashSet::from([""]);
    let has_unique_names = rows.iter().all(|row| names.insert(row.0.name.as_str()));
    let table = table!(rows, |(member, state)| {
        "NAME" => &member.name,
        "STATUS" => state,
        "ID" => Id(member.id),
        "CLIENT URLS" => member.client_ur_ls.join("\n"),
        // A member that has not started has only its ID and its peer URLs.
        "PEER URLS" => Cell::from(member.peer_ur_ls.join("\n")).essential(member.name.is_empty()),
    });
    let table = table.of_members();
    // A narrow terminal may hide the IDs only if all names are unique, because commands otherwise
    // need an ID.
    if has_unique_names {
        table.expendable(["PEER URLS", "ID", "CLIENT URLS"])
    } else {
        table.expendable(["CLIENT URLS", "PEER URLS"])
    }
}
