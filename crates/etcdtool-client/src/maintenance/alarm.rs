//! The types of etcd's alarms.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The type of an alarm. It is printed and stored with etcd's name for it, such as `NOSPACE`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub enum AlarmKind {
    /// The member's data differs from the data of the other members.
    Corrupt,
    /// The member's database has exceeded its quota.
    NoSpace,
    /// `NONE`, or the name or the number of a type that a later etcd has.
    Other(String),
}

impl AlarmKind {
    /// The type that has this number in etcd's API and in its database.
    pub fn of_number(number: i32) -> Self {
        match number {
            0 => Self::Other("NONE".to_owned()),
            1 => Self::NoSpace,
            2 => Self::Corrupt,
            other => Self::Other(other.to_string()),
        }
    }

    pub fn name(&self) -> &str {
        match self {
            Self::Corrupt => "CORRUPT",
            Self::NoSpace => "NOSPACE",
            Self::Other(name) => name,
        }
    }
}

impl From<String> for AlarmKind {
    fn from(name: String) -> Self {
        let known = [Self::Corrupt, Self::NoSpace].into_iter().find(|kind| kind.name() == name);
        known.unwrap_or(Self::Other(name))
    }
}

impl From<AlarmKind> for String {
    fn from(kind: AlarmKind) -> Self {
        kind.name().to_owned()
    }
}

impl fmt::Display for AlarmKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_type_is_stored_with_its_name() {
        for (number, name) in [(0, "NONE"), (1, "NOSPACE"), (2, "CORRUPT"), (7, "7")] {
            let kind = AlarmKind::of_number(number);
            assert_eq!(serde_json::to_value(&kind).unwrap(), name);
            assert_eq!(serde_json::from_value::<AlarmKind>(name.into()).unwrap(), kind);
        }
    }
}
