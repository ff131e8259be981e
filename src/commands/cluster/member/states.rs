//! The table of `member list` on a terminal: the members by name, each with the state that was seen
//! from here.

use std::collections::HashSet;
use std::time::Instant;

use etcd_client::proto::{PbMember, PbMemberListResponse};
use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::{Connection, cluster, kv};
use etcdtool_cluster::{MemberStatus, Presence, Survey, naming};

use crate::output::{Cell, Id, Table, Tone, name_order, table};
use crate::settings::context::Context;

pub(super) struct States {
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
        return States { table: unchecked(&listed.members), note: None };
    }
    if cluster::is_of_proxy(&listed) {
        let note = "the endpoint is etcd's gRPC proxy, which hides the members";
        return States { table: unchecked(&listed.members), note: Some(note.into()) };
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
    States { table: surveyed(&survey), note: note(&survey) }
}

/// The table for kine or a gRPC proxy, where the members' states cannot be checked.
fn unchecked(members: &[PbMember]) -> Table {
    members_table(members.iter().map(|it| (it, "not checked".into())))
}

fn surveyed(survey: &Survey) -> Table {
    let leader = survey.leader().map(|it| it.member.id);
    let rows = survey
        .members
        .iter()
        .map(|seen| (&seen.member, state(seen, Some(seen.member.id) == leader)));
    members_table(rows)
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

/// The STATUS cell. It never says "down", because a short wait from one machine cannot prove that.
fn state(seen: &MemberStatus, leads: bool) -> Cell {
    let role = if seen.member.is_learner {
        Some("learner")
    } else if leads {
        Some("leader")
    } else {
        None
    };
    let (state, tone) = match &seen.answer {
        Ok((_, status)) if status.leader == 0 => ("no leader", Tone::Bad),
        Ok(_) => return Cell::new(role.unwrap_or("follower"), Tone::Good),
        // The member has refused to return its status to this user.
        Err(_) if seen.endpoint().is_ok() => ("responds", Tone::Good),
        Err(_) if seen.member.name.is_empty() => ("unstarted", Tone::Bad),
        Err(error) if error.is_untried() => ("not checked", Tone::Plain),
        Err(_) => match seen.presence {
            Presence::Up => ("up, not reached", Tone::Plain),
            Presence::Unknown => ("not reached", Tone::Plain),
            Presence::Down => ("no response", Tone::Bad),
        },
    };
    match role {
        Some(role) => Cell::new(format!("{state}\n({role})"), tone),
        None => Cell::new(state, tone),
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
