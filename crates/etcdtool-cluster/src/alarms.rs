//! Reads alarms from a member's status, because listing alarms needs a quorum and a status must
//! work without one.

use std::collections::BTreeSet;

use etcdtool_client::maintenance::AlarmKind;
use serde::{Deserialize, Serialize};

use crate::Id;

/// An alarm that the cluster stores and every member reports. It stays in effect even if its member
/// is not in the cluster: a restored backup keeps the alarms of its old members.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Alarm {
    /// ID of the member that raised it.
    pub member: Id,
    #[serde(rename = "name")]
    pub kind: AlarmKind,
}

/// Extracts the distinct alarms from status errors, which contain them in Go's text format.
pub fn alarms<'a>(errors: impl IntoIterator<Item = &'a String>) -> Vec<Alarm> {
    let distinct: BTreeSet<_> = errors
        .into_iter()
        .filter_map(|error| {
            let id = field(error, "memberID:").and_then(|id| id.parse().ok());
            Some(Alarm {
                // Go omits a member ID of zero.
                member: Id(id.unwrap_or(0)),
                kind: field(error, "alarm:")?.to_owned().into(),
            })
        })
        .collect();
    distinct.into_iter().collect()
}

/// Whether the error of a status is an alarm.
pub fn is_alarm(error: &str) -> bool {
    field(error, "alarm:").is_some()
}

fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.split_whitespace().find_map(|word| word.strip_prefix(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn alarms_are_found_among_the_errors() {
        let errors = [
            "etcdserver: no leader".to_owned(),
            "memberID:12 alarm:NOSPACE ".to_owned(),
            "memberID:12  alarm:CORRUPT".to_owned(),
            "memberID:12 alarm:NOSPACE".to_owned(),
            "alarm:NOSPACE ".to_owned(),
        ];
        let found = alarms(&errors).into_iter();
        let found: Vec<_> = found.map(|alarm| (alarm.member.0, alarm.kind.to_string())).collect();
        let expected = [(0, "NOSPACE"), (12, "CORRUPT"), (12, "NOSPACE")];
        assert_eq!(found, expected.map(|(id, name)| (id, name.to_owned())));
    }
}
