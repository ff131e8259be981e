//! The age of the newest backup.

use std::time::Duration;

use etcdtool_client::base::{Suggestion, counted, readable_duration};

use super::check::Check;
use super::findings::{Finding, Level};
use super::observation::{Backups, Observation};

const HOUR: u64 = 3600;
const DAY: u64 = 24 * HOUR;

pub(super) fn check(seen: &Observation, max_age: Duration) -> Vec<Finding> {
    seen.backups.iter().map(|backups| judge(backups, seen.taken, max_age)).collect()
}

fn judge(Backups { directory, newest }: &Backups, now: i64, max_age: Duration) -> Finding {
    let finding = |level, message: &str| Finding::new(level, Check::Backups, message);
    let finding = match newest {
        None => finding(Level::Warn, "there is no good backup of this cluster"),
        Some(time) if now.saturating_sub(*time) as f64 > max_age.as_secs_f64() => {
            finding(Level::Warn, "there has been no new backup").since(Some(*time))
        }
        Some(_) => {
            finding(Level::Ok, &format!("the newest backup is less than {} old", in_words(max_age)))
        }
    };
    finding.command(Suggestion::on_cluster("backup create").arg(directory))
}

fn in_words(age: Duration) -> String {
    match age.as_secs() {
        seconds @ DAY.. if seconds % DAY == 0 => counted(seconds / DAY, "day", "days"),
        seconds @ HOUR.. if seconds % HOUR == 0 => counted(seconds / HOUR, "hour", "hours"),
        _ => readable_duration(age),
    }
}
