//! The output of `alarm list` and `alarm disarm`.

use std::io::{self, Write};

use etcd_client::proto::{PbAlarmResponse, PbMember};
use etcdtool_client::maintenance::AlarmKind;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::etcdctl::{self, fields};
use crate::output::{Auto, Cell, Id, Lines, Output, Table, Text, Tone};
use crate::settings::options::WriteOut;

/// The output of `alarm list` and `alarm disarm`. With jsonl each alarm is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct AlarmOutput {
    /// The alarms, in etcd's order.
    alarms: Vec<Alarm>,
    #[serde(skip)]
    response: PbAlarmResponse,
    #[serde(skip)]
    pub(super) is_disarmed: bool,
}

/// An alarm of a member.
#[derive(Debug, Serialize, JsonSchema)]
struct Alarm {
    /// Member ID in hex.
    member_id: Id,
    /// Member name; null if it is not known, for example of a removed member.
    name: Option<String>,
    /// `NOSPACE` or `CORRUPT`.
    alarm: String,
}

impl AlarmOutput {
    /// Combines the active or disarmed alarms with the member names.
    pub fn new(response: PbAlarmResponse, members: &[PbMember]) -> Self {
        let name = |id| {
            let member = members.iter().find(|member| member.id == id)?;
            (!member.name.is_empty()).then(|| member.name.clone())
        };
        let alarms = response.alarms.iter().map(|alarm| Alarm {
            member_id: Id(alarm.member_id),
            name: name(alarm.member_id),
            alarm: AlarmKind::of_number(alarm.alarm).into(),
        });
        Self { alarms: alarms.collect(), response, is_disarmed: false }
    }

    /// Writes a sentence for each disarmed alarm, because a table would look like the active alarms
    /// of `alarm list`.
    pub(super) fn write_disarmed(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.alarms.iter().try_for_each(|alarm| {
            let name = alarm.name.as_deref().unwrap_or_default();
            let member = out.member(name, alarm.member_id.to_string());
            out.sentence(&format!("disarmed {}: {member}", alarm.alarm))
        })
    }
}

impl Output for AlarmOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.alarms.iter().try_for_each(|alarm| {
            let name = alarm.name.as_deref().unwrap_or_default();
            writeln!(out, "{}, {name}, {}", alarm.member_id, alarm.alarm)
        })
    }

    fn table(&self) -> Table {
        let (heading, if_empty) =
            if self.is_disarmed { ("DISARMED", "") } else { ("ALARM", "no alarms") };
        let mut table = Table::new(&["NAME", "ID", heading]).of_members().if_empty(if_empty);
        for alarm in &self.alarms {
            let name = alarm.name.as_deref().unwrap_or_default();
            table.row([name.into(), alarm.member_id.into(), Cell::new(&alarm.alarm, Tone::Bad)]);
        }
        table
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.alarms)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let mut alarms = self.response.alarms.iter();
        match format {
            // Imitate Go's protobuf text format, which omits fields that are 0.
            WriteOut::Simple => alarms.try_for_each(|alarm| {
                let member =
                    (alarm.member_id != 0).then(|| format!("memberID:{}", alarm.member_id));
                let kind = (alarm.alarm != 0)
                    .then(|| format!("alarm:{}", AlarmKind::of_number(alarm.alarm)));
                let fields: Vec<_> = member.into_iter().chain(kind).collect();
                writeln!(out, "{}", fields.join(" "))
            }),
            WriteOut::Fields => {
                fields::header(out, self.response.header)?;
                alarms.try_for_each(|alarm| {
                    fields::id(out, "MemberID", alarm.member_id)?;
                    fields::bare(out, "AlarmType", AlarmKind::of_number(alarm.alarm))?;
                    writeln!(out)
                })
            }
            _ => etcdctl::response(format, out, &self.response),
        }
    }
}
