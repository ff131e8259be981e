use std::str::FromStr;

use etcdtool_client::base::golang::{duration, integer};
use etcdtool_client::{Error, Result};

const SECOND: i64 = 1_000_000_000;

/// A TTL: a number of seconds or, unlike in etcdctl, a duration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ttl {
    text: String,
    seconds: i64,
}

impl FromStr for Ttl {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let seconds = integer::parse_in(text, 10).or_else(|_| duration_in_seconds(text))?;
        let text = text.to_owned();
        Ok(Self { text, seconds })
    }
}

/// The seconds of a duration, rounded up.
fn duration_in_seconds(text: &str) -> std::result::Result<i64, String> {
    let nanos = duration::parse(text).map_err(|error| error.to_string())?;
    Ok(nanos.div_euclid(SECOND) + i64::from(nanos.rem_euclid(SECOND) > 0))
}

/// Parses a TTL in seconds, allowing zero and negative values. Returns etcdctl's error message.
pub fn ttl_seconds(text: &str) -> std::result::Result<i64, String> {
    integer::parse(text).or_else(|error| duration_in_seconds(text).map_err(|_| error))
}

impl Ttl {
    /// The TTL in seconds. Fails if it is less than 1.
    pub fn seconds(&self) -> Result<i64> {
        if self.seconds <= 0 {
            let message = format!("a TTL of {} is too short: the minimum is 1 second", self.text);
            return Err(Error::usage(message));
        }
        Ok(self.seconds)
    }

    /// The TTL as etcdctl parses it: a plain number of seconds, which may be zero or negative.
    pub fn as_etcdctl_reads_it(&self) -> Result<i64> {
        integer::parse_in(&self.text, 10)
            .map_err(|reason| Error::usage(format!("bad TTL ({reason})")))
    }
}

#[cfg(test)]
mod tests {
    use super::Ttl;

    #[test]
    fn seconds_and_durations_are_ttls() {
        for (text, seconds) in [("60", 60), ("1m30s", 90), ("1500ms", 2), ("2h", 7200), ("1ns", 1)]
        {
            let ttl: Ttl = text.parse().unwrap_or_else(|error| panic!("{text}: {error}"));
            assert_eq!(ttl.seconds().ok(), Some(seconds), "{text}");
            assert_eq!(ttl.as_etcdctl_reads_it().is_ok(), text == "60", "{text}");
        }
        for text in ["0", "-5", "0s"] {
            let ttl: Ttl = text.parse().unwrap_or_else(|error| panic!("{text}: {error}"));
            assert!(ttl.seconds().is_err(), "{text}");
        }
        for text in ["", "x", "5x", "99999999999999999999"] {
            assert!(text.parse::<Ttl>().is_err(), "{text}");
        }
    }
}
