//! The age of the newest backup.

use etcdtool_client::base::Suggestion;

use super::findings::{Finding, Level};
use super::observation::{Backups, Observation};

pub(crate) const BACKUPS: &str = "backups";
/// Maximum backup age in seconds: a day, plus time for the backup itself. `backup status` has the
/// same default.
const MAX_AGE: i64 = 26 * 3600;

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    seen.backups.iter().map(|backups| judge(backups, seen.taken)).collect()
}

fn judge(Backups { directory, newest }: &Backups, now: i64) -> Finding {
    let finding = |level, message: &str| Finding::new(level, BACKUPS, message);
    let finding = match newest {
        None => finding(Level::Warn, "there is no good backup of this cluster"),
        Some(time) if now - time > MAX_AGE => {
            finding(Level::Warn, "there is no new backup").since(Some(*time))
        }
        Some(_) => finding(Level::Ok, "the newest backup is less than 26 hours old"),
    };
    finding.command(Suggestion::on_cluster("backup create").arg(directory))
}
