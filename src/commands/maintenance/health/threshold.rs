//! `health --threshold`: the limits that are the user's to choose.

use std::time::Duration;

use etcdtool_cluster::thresholds::{Limits, QUOTA_USED_PERCENT, Threshold};

use crate::settings::options::positive;

const EXPECTED: &str = "expected CHECK=LIMIT for one of four checks, such as space=60%, certificates=7d, network=300ms or backups=8d";
const MINUTE: Duration = Duration::from_mins(1);

/// One value of `--threshold`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Limit {
    Space(Threshold),
    Certificates(Duration),
    Network(Duration),
    Backups(Duration),
}

impl Limit {
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let (check, limit) = text.split_once('=').ok_or(EXPECTED)?;
        // Refuse a unit that cannot be meant, as in network=300m, because it turns the check off.
        let short = positive(limit).ok().filter(|time| *time < MINUTE).ok_or(EXPECTED);
        let long = positive(limit).ok().filter(|time| *time >= MINUTE).ok_or(EXPECTED);
        match check {
            "space" => Ok(Self::Space(space(limit)?)),
            "certificates" => Ok(Self::Certificates(long?)),
            "network" => Ok(Self::Network(short?)),
            "backups" => Ok(Self::Backups(long?)),
            _ => Err(EXPECTED.to_owned()),
        }
    }
}

/// The default limits with these changes. The last value for a check counts.
pub(super) fn limits(changes: &[Limit]) -> Limits {
    let mut limits = Limits::default();
    for change in changes {
        match *change {
            Limit::Space(threshold) => limits.space = threshold,
            Limit::Certificates(time) => limits.certificates = Some(time),
            Limit::Network(time) => limits.network.warning = time.as_secs_f64(),
            Limit::Backups(age) => limits.backups = age,
        }
    }
    limits
}

/// Parses `WARNING%` or `WARNING%:CRITICAL%`.
fn space(text: &str) -> Result<Threshold, String> {
    let (warning, critical) = match text.split_once(':') {
        Some((warning, critical)) => (percent(warning)?, percent(critical)?),
        None => (percent(text)?, QUOTA_USED_PERCENT.critical),
    };
    if warning > critical {
        return Err(format!(
            "the warning limit is above the critical limit of {critical}%: put the warning limit first and the critical limit second, for example space=90%:95%"
        ));
    }
    Ok(Threshold { warning, critical })
}

fn percent(text: &str) -> Result<f64, &'static str> {
    match text.strip_suffix('%').map(str::parse) {
        Some(Ok(percent)) if percent > 0.0 && percent <= 100.0 => Ok(percent),
        _ => Err(EXPECTED),
    }
}
