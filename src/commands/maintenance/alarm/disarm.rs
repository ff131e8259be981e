//! `alarm disarm`

use clap::{Args, ValueEnum};
use etcd_client::proto::{PbAlarmMember, PbAlarmResponse, PbMember};
use etcdtool_client::Result;
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::maintenance::{self, AlarmKind};
use etcdtool_cluster::corruption::{self, Corruption};
use etcdtool_cluster::naming;

use super::Hashes;
use super::list::members_to_name;
use super::output::AlarmOutput;
use crate::commands::maintenance::endpoint;
use crate::output::{Id, Printer};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, OutputChoice};

/// The quota usage, in percent, at which `disarm` warns that the alarm will return.
const NEARLY_FULL: i64 = 90;

const EXAMPLES: &str = "\
Examples:
  etcdtool alarm disarm
  etcdtool alarm disarm --type nospace
  etcdtool alarm disarm --member m1       # name, or ID in hex

Free space first with 'compaction' and 'defrag': otherwise NOSPACE will soon be raised again.
Exit code 0 even if no alarm is raised. Exit code 5 if two running voters have different data:
CORRUPT then stays raised, and the other alarms are disarmed.";

/// Disarm all alarms, or selected ones
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DisarmArgs {
    /// Only alarms of this type
    #[arg(long = "type", value_name = "TYPE", ignore_case = true)]
    kind: Option<AlarmType>,
    /// Only alarms of this member (name, or ID in hex)
    #[arg(long, value_name = "MEMBER", add = Candidates::Members)]
    member: Option<String>,
    /// Disarm CORRUPT even if a running voter has damaged data
    #[arg(long)]
    force: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum AlarmType {
    /// The quota is used up
    Nospace,
    /// The members have different data
    Corrupt,
}

impl From<AlarmType> for AlarmKind {
    fn from(value: AlarmType) -> Self {
        match value {
            AlarmType::Nospace => Self::NoSpace,
            AlarmType::Corrupt => Self::Corrupt,
        }
    }
}

pub(super) async fn run(
    args: &DisarmArgs,
    hashes: Hashes,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let mut connection = cx.connection();
    let raised = maintenance::list_alarms(&connection).await?;
    let members = match args.member {
        Some(_) => cluster::list_members(&connection, Listing::Local).await?.members,
        None => members_to_name(&raised, &connection, printer).await,
    };

    let mut checked = Ok(());
    let mut selected = args.select(raised.alarms, &members)?;
    if hashes == Hashes::Compare && selected.iter().any(is_corrupt) {
        checked = Box::pin(check_hashes(&selected, args.force, cx)).await;
        // The hashes can use up the command's deadline.
        connection = connection.with_command_timeout();
    }
    if checked.is_err() {
        selected.retain(|alarm| !is_corrupt(alarm));
        if selected.is_empty() {
            return checked.map(|()| Outcome::DONE);
        }
    }

    // Start from an empty response, because etcdctl prints this one without a header.
    let mut response = PbAlarmResponse::default();
    for alarm in selected {
        let disarmed = maintenance::disarm_alarm(&connection, &alarm).await?;
        response.alarms.extend(disarmed.alarms);
    }
    if response.alarms.is_empty() {
        cx.reporter().status("nothing to disarm");
    }
    if response.alarms.iter().any(|it| AlarmKind::of_number(it.alarm) == AlarmKind::NoSpace) {
        warn_of_full_members(cx).await;
    }

    let mut output = AlarmOutput::new(response, &members);
    output.is_disarmed = true;
    if printer.audience().is_person_with(&[OutputChoice::Auto]) {
        printer.text(|out| output.write_disarmed(out))?;
    } else {
        printer.print(&output)?;
    }
    checked.map(|()| Outcome::DONE)
}

fn is_corrupt(alarm: &PbAlarmMember) -> bool {
    AlarmKind::of_number(alarm.alarm) == AlarmKind::Corrupt
}

/// Refuses to disarm CORRUPT while two running voters differ, and warns if that is unknown.
async fn check_hashes(alarms: &[PbAlarmMember], is_forced: bool, cx: &Context) -> Result<()> {
    let named = alarms.iter().filter(|it| is_corrupt(it)).map(|it| Id(it.member_id)).collect();
    let corruption = Corruption { named, voters: corruption::hash_voters(cx.connector()).await };
    if let Some(refusal) = corruption.disarm_refusal() {
        return refusal.unless_forced(is_forced, cx.reporter());
    }
    if let Some(warning) = corruption.disarm_warning() {
        cx.reporter().warn_always(&warning);
    }
    Ok(())
}

/// Warns about members that are still nearly full and will soon raise the alarm again. Members
/// before etcd 3.6 are skipped, because they don't report their quota.
async fn warn_of_full_members(cx: &Context) {
    let Ok(endpoints) = endpoint::endpoints(true, cx).await else {
        return;
    };
    let ask = async |connection| maintenance::status(&connection).await;
    for (endpoint, status) in cx.connector().ask_each(&endpoints, ask).await {
        let used = status.ok().and_then(|it| (it.db_size * 100).checked_div(it.db_size_quota));
        if let Some(used @ NEARLY_FULL..) = used {
            cx.reporter().warn(&message!(
                "{endpoint} still uses {used}% of its quota, and will soon raise the alarm again: `{}` frees space",
                Suggestion::on_cluster("space reclaim")
            ));
        }
    }
}

impl DisarmArgs {
    fn select(
        &self,
        mut alarms: Vec<PbAlarmMember>,
        members: &[PbMember],
    ) -> Result<Vec<PbAlarmMember>> {
        if let Some(name) = &self.member {
            // A removed member is no longer listed but can still have an alarm, so make its ID
            // selectable too.
            let removed = alarms
                .iter()
                .map(|alarm| alarm.member_id)
                .filter(|id| members.iter().all(|member| member.id != *id));
            let mut known = members.to_vec();
            known.extend(removed.map(|id| PbMember { id, ..PbMember::default() }));
            known.sort_by_key(|member| member.id);
            known.dedup_by_key(|member| member.id);
            let id = naming::find(&known, name)?.id;
            alarms.retain(|alarm| alarm.member_id == id);
        }
        if let Some(kind) = self.kind {
            alarms.retain(|alarm| AlarmKind::of_number(alarm.alarm) == AlarmKind::from(kind));
        }
        Ok(alarms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn alarms_of_removed_members_are_found_by_id() {
        let args =
            |member: &str| DisarmArgs { kind: None, member: Some(member.to_owned()), force: false };
        let removed = PbAlarmMember { member_id: 0xd4, alarm: 1 };
        let selected = args("d4").select(vec![removed], &[]);
        assert_eq!(selected.map(|alarms| alarms.len()).unwrap(), 1);
        assert!(args("m2").select(vec![removed], &[]).is_err());
    }
}
