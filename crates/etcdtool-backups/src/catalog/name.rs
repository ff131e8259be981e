//! Backup names. A name contains the time and the cluster ID, so both are known without reading a
//! file.

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use etcdtool_client::base::files::Form;
use etcdtool_client::base::time;
use etcdtool_client::base::typed_time::TypedTime;
use jiff::Timestamp;

/// A name such as `etcd-20260801T120000Z-cdf818194e3a8c32`, without an extension. Names sort by
/// time, and are valid in every file system and object store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct BackupName {
    /// In whole seconds.
    pub time: Timestamp,
    pub cluster: u64,
}

/// The tolerated clock skew, in seconds, between the machines that write and read backups and
/// change files.
pub(crate) const MAX_CLOCK_DIFFERENCE: i64 = 600;

impl BackupName {
    /// The name of a backup that starts now.
    pub fn now(cluster: u64) -> Self {
        let time = Timestamp::from_second(time::now()).unwrap_or_default();
        Self { time, cluster }
    }

    /// The same name with a time one second later.
    #[must_use]
    pub fn next(self) -> Self {
        let time = Timestamp::from_second(self.time.as_second() + 1).unwrap_or(self.time);
        Self { time, ..self }
    }

    /// Whether its time is further ahead than clock skew explains: the clock was wrong then, or is
    /// wrong now.
    pub(super) fn is_in_future(self) -> bool {
        self.time.as_second() > time::now() + MAX_CLOCK_DIFFERENCE
    }

    /// Whether the backup was made at or before this Unix time. True if there is no limit.
    pub fn is_until(self, time: Option<i64>) -> bool {
        time.is_none_or(|time| self.time.as_second() <= time)
    }

    /// The time since the backup; zero if its time is in the future.
    pub fn age(self) -> Duration {
        let age = Timestamp::now().duration_since(self.time);
        age.try_into().unwrap_or_default()
    }

    /// The file name of its snapshot in the given form.
    pub fn snapshot(self, form: Form) -> String {
        format!("{self}.db{}", form.suffix())
    }

    /// The name of its JSON file.
    pub fn record(self) -> String {
        format!("{self}.json")
    }

    /// The backup whose snapshot or JSON file has this name.
    pub fn of_file(file: &str) -> Option<Self> {
        let name: Self = file.split_once('.')?.0.parse().ok()?;
        let is_snapshot = Form::ALL.iter().any(|form| name.snapshot(*form) == file);
        (is_snapshot || name.record() == file).then_some(name)
    }

    /// The backup that a user names: by one of its files, or as `backup list` prints it.
    pub fn of_argument(text: &str) -> Option<Self> {
        text.parse().ok().or_else(|| Self::of_file(text))
    }

    /// The backup name that was given in place of a time on the command line, if any.
    pub fn of_time(time: &TypedTime) -> Option<Self> {
        Self::of_argument(time.name.as_ref()?)
    }

    /// The time in the format of RFC 3339.
    pub fn timestamp(self) -> String {
        self.time.to_string()
    }
}

impl fmt::Display for BackupName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = self.timestamp().replace(['-', ':'], "");
        write!(f, "etcd-{time}-{:x}", self.cluster)
    }
}

impl FromStr for BackupName {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let name = parse(text).ok_or(())?;
        // Accept only the canonical spelling.
        (name.to_string() == text).then_some(name).ok_or(())
    }
}

fn parse(text: &str) -> Option<BackupName> {
    let (time, cluster) = text.strip_prefix("etcd-")?.split_once('-')?;
    Some(BackupName {
        time: time.parse::<Timestamp>().ok().filter(|it| it.subsec_nanosecond() == 0)?,
        cluster: u64::from_str_radix(cluster, 16).ok()?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_have_one_spelling() {
        let text = "etcd-20260801T120305Z-cdf818194e3a8c32";
        let name: BackupName = text.parse().unwrap();
        assert_eq!(name.to_string(), text);
        assert_eq!(name.timestamp(), "2026-08-01T12:03:05Z");
        assert_eq!(name.cluster, 0xcdf8_1819_4e3a_8c32);
        let now = BackupName::now(1);
        assert_eq!(now.to_string().parse(), Ok(now));
        assert!(now > name && now.age() < Duration::from_mins(1));
        for other in [
            "",
            "etcd-20260801T120305Z",
            "etcd-20260801T120305Z-",
            "etcd-20260801T120305Z-+1",
            "etcd-20260801T120305Z-0A",
            "etcd-20261301T120305Z-1",
            "etcd-20260801T250305Z-1",
            "etcd-20260801 120305Z-1",
            "backup-20260801T120305Z-1",
        ] {
            assert!(other.parse::<BackupName>().is_err(), "{other}");
        }
    }
}
