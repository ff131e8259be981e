//! Minor versions of etcd.

use std::fmt;
use std::str::FromStr;

use crate::cluster::version_numbers;

/// A minor version such as 3.7.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Minor {
    pub major: u32,
    pub minor: u32,
}

impl Minor {
    pub const fn new(major: u32, minor: u32) -> Self {
        Self { major, minor }
    }

    #[must_use]
    pub fn next(self) -> Self {
        Self::new(self.major, self.minor.saturating_add(1))
    }
}

impl FromStr for Minor {
    type Err = String;

    /// Parses `3.7`. Also accepts a patch version, as in `3.7.1`, and a leading `v`.
    fn from_str(text: &str) -> Result<Self, String> {
        let numbers = text.trim_prefix('v');
        match version_numbers(numbers)[..] {
            [major, minor, ..] => Ok(Self::new(major, minor)),
            _ => Err("expected a minor version such as 3.7".to_owned()),
        }
    }
}

impl fmt::Display for Minor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// A minor version, with its patch if that is known: 3.7 or 3.7.5.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Release {
    pub minor: Minor,
    pub patch: Option<u32>,
}

impl FromStr for Release {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let numbers = version_numbers(text.trim_prefix('v'));
        Ok(Self { minor: text.parse()?, patch: numbers.get(2).copied() })
    }
}
