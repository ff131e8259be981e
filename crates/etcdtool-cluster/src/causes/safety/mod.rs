//! Safety checks for steps that stop, change or remove a member, or move its data.
//!
//! `diagnose` runs them before it suggests one of these steps. `member set-aside` runs them again
//! on the member's machine.

use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::maintenance::AlarmKind;

use crate::Id;
use crate::corruption::{Corruption, Standing, compare_members};
use crate::health::{Member, Observation};
use crate::member_files::{MemberFiles, State, WriteVerdict};
use crate::quorum::majority;

/// How many seconds to trust an observed quorum. A saved report that is older may be out of date.
const MAX_AGE: i64 = 300;

/// A condition that does not hold, or that could not be checked.
#[derive(Debug, PartialEq, Eq)]
pub struct Blocker {
    pub reason: String,
    /// What to do about it, as an instruction.
    pub next: Message,
}

impl Blocker {
    pub(super) fn new(reason: impl Into<String>, next: impl Into<Message>) -> Self {
        Self { reason: reason.into(), next: next.into() }
    }
}

/// Whether a majority stays up without member `id`. Does not require working reads, because they
/// can be waiting for `id` if it is a hung leader.
pub(super) fn can_stop(members: &[Member], id: Id) -> bool {
    let voters = members.iter().filter(|member| !member.is_learner);
    let others_up = voters.clone().filter(|voter| voter.id != id && voter.is_up()).count();
    others_up >= majority(voters.count())
}

/// The names of the members other than `id`, if they had a quorum shortly before the Unix time
/// `now`. Only then may a remedy discard the data of `id`.
pub(super) fn quorum(seen: &Observation, id: Option<Id>, now: i64) -> Option<Vec<String>> {
    let members = seen.members.as_deref().ok()?;
    let voters = members.iter().filter(|it| !it.is_learner).count();
    let serving = members.iter().filter(|it| Some(it.id) != id && it.read_seconds.is_ok());
    let serving_voters = serving.clone().filter(|it| !it.is_learner).count();
    let is_recent = now - seen.taken <= MAX_AGE;
    if !is_recent || serving_voters < majority(voters) {
        return None;
    }
    Some(serving.map(Member::shown_name).collect())
}

/// Checks that the files belong to the stopped member `id`, and that the cluster works without
/// them.
pub fn check_member(
    files: &MemberFiles,
    id: Id,
    seen: &Observation,
    now: i64,
) -> Result<(), Blocker> {
    check_directory(files, id)?;
    let members = seen.members.as_deref().unwrap_or_default();
    let blocker = |reason: &str, next: &str| Err(Blocker::new(reason, next));

    if quorum(seen, Some(id), now).is_none() {
        return blocker(
            "could not confirm that the other members have a quorum",
            "start the other members, and list them in --endpoints",
        );
    }
    if !seen.copies.is_empty() {
        return blocker(
            "separate servers are responding with the same IDs",
            "list only the members of one cluster in --endpoints",
        );
    }

    check_corruption(members, id, &seen.corruption())?;

    if members.iter().any(|member| member.id == id && member.is_up()) {
        let reason = format!("member {id} is still responding");
        return blocker(&reason, "check that the directory is not a copy");
    }
    // Files without an ID could belong to any member that is down, so `id` must be the only one.
    let is_other_down = members.iter().any(|member| member.id != id && !member.is_up());
    if files.ids.is_none() && is_other_down {
        return blocker(
            &format!("the files have no member ID, and {id} is not the only member that is down"),
            "start the other members",
        );
    }
    Ok(())
}

/// Fails if the alarm CORRUPT names a member other than `id`, unless the hashes clear that member
/// and show no other damaged one. Otherwise the files of `id` may be needed for their right values.
fn check_corruption(members: &[Member], id: Id, corruption: &Corruption) -> Result<(), Blocker> {
    let others = members.iter().filter(|member| member.id != id);
    if !others.clone().any(|member| member.alarms.contains(&AlarmKind::Corrupt)) {
        return Ok(());
    }

    for member in others {
        let name = member.shown_name();
        match corruption.standing(member.id) {
            Standing::Cleared | Standing::Unknown => {}
            Standing::Named => {
                return Err(Blocker::new(
                    format!(
                        "another member has a CORRUPT alarm, and no majority confirms its data: {}",
                        corruption.caveat()
                    ),
                    message!(
                        "start all members, and compare {name} with the others: `{}`",
                        compare_members()
                    ),
                ));
            }
            Standing::Outvoted => {
                return Err(Blocker::new(
                    format!(
                        "the CORRUPT alarm is raised, and {name}'s data differs from the majority"
                    ),
                    message!(
                        "stop {name} first: see `{}`",
                        Suggestion::local("help troubleshooting")
                    ),
                ));
            }
        }
    }
    Ok(())
}

/// The part of [`check_member`] that works without contacting the cluster.
pub fn check_directory(files: &MemberFiles, id: Id) -> Result<(), Blocker> {
    let path = files.data_dir.display();
    if let Some(stored) = files.ids.map(|ids| Id(ids.member))
        && stored != id
    {
        return Err(Blocker::new(
            format!("{path} belongs to member {stored}, not to {id}"),
            "run the command on that member's machine",
        ));
    }

    match &files.state {
        State::InUse => {
            return Err(Blocker::new(
                format!("etcd is running on {path}"),
                "check that this is the right machine, and stop etcd there",
            ));
        }
        State::Unreadable(reason) => {
            return Err(Blocker::new(reason, "run the command as the user that runs etcd"));
        }
        State::Empty => {
            return Err(Blocker::new(
                format!("{path} contains no etcd data"),
                "check the path and its mount",
            ));
        }
        _ => {}
    }

    if files.data_dir.ends_with("db/etcd-tmp") {
        return Err(Blocker::new(
            format!("{path} is a temporary copy made by k3s or RKE2"),
            "set --data-dir to the etcd directory next to it",
        ));
    }
    if let Some(stray) = &files.stray_path {
        return Err(Blocker::new(
            format!("{} does not fit etcd's layout for the given directories", stray.display()),
            "pass the same --data-dir and --wal-dir that the member uses, and keep other files out of its write-ahead log directory",
        ));
    }
    Ok(())
}

/// Returns the comparison's evidence, or a blocker if the other members may lack a write that is in
/// the files.
pub fn check_writes(files: &MemberFiles) -> Result<&str, Blocker> {
    match &files.write_verdict {
        // An incomplete comparison has found no missing write, so it does not block. Its evidence
        // says what was not compared.
        WriteVerdict::Shared(evidence) | WriteVerdict::Incomplete(evidence) => Ok(evidence),
        WriteVerdict::Unconfirmed(reason) => Err(Blocker::new(
            reason,
            message!(
                "check whether that write is needed: see `{}`",
                Suggestion::local("help diagnose")
            ),
        )),
        WriteVerdict::Differs(reason) => Err(Blocker::new(
            format!("the files contain writes that the other members do not have: {reason}"),
            message!(
                "decide which data is correct, and save the keys that you need: see `{}`",
                Suggestion::local("help diagnose")
            ),
        )),
        WriteVerdict::Unknown(reason) => Err(Blocker::new(
            format!("could not confirm that the other members have the data: {reason}"),
            message!(
                "check that the cluster was not restored or recreated: see `{}`",
                Suggestion::local("help diagnose")
            ),
        )),
    }
}

#[cfg(test)]
pub(crate) mod tests;
