//! The table of `member list` on a terminal: the members by name, each with the state that was seen
//! from here.

use std::collections::HashSet;

use etcd_client::proto::PbMember;
use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_cluster::{MemberStatus, Presence, Survey, naming};

use crate::output::{Cell, Id, Table, Tone, name_order, table};

/// The table for kine or a gRPC proxy, where the members' states cannot be checked.
pub(super) fn unchecked(members: &[PbMember]) -> Table {
    members_table(members.iter().map(|it| (it, "not checked".into())))
}

pub(super) fn surveyed(survey: &Survey) -> Table {
    let leader = survey.leader().map(|it| it.member.id);
    let rows = survey
        .members
        .iter()
        .map(|seen| (&seen.member, state(seen, Some(seen.member.id) == leader)));
    members_table(rows)
}

/// A note on the members that could not be reached, which does not mean that they are down.
pub(super) fn note(survey: &Survey) -> Option<Message> {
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
