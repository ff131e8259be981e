//! Describes what was checked, for a diagnosis that found no cause and no essential gap.

use etcdtool_client::base::counted;

use super::case::Sources;
use crate::health::{Observation, readable};
use crate::member_files::State;

impl Sources<'_> {
    /// The sources that the rules were applied to, in words.
    pub fn describe(self) -> String {
        let mut parts = Vec::new();
        if let Some(seen) = self.seen {
            parts.push(of_cluster(seen));
        }
        for case in self.cases() {
            if let Some(log) = case.log {
                parts.push(format!("{} of {}", counted(log.lines, "line", "lines"), log.source));
            }
            // The files of a running member are not read.
            if let Some(files) = case.files
                && files.state != State::InUse
            {
                parts.push(format!("the files in {}", files.data_dir.display()));
            }
        }
        parts.join("; ")
    }
}

fn of_cluster(seen: &Observation) -> String {
    let members = seen.members.as_deref().unwrap_or_default();
    let count = members.iter().filter(|it| it.work().is_some()).count();
    let between = if count > 1 { ", network, clocks" } else { "" };
    let members = counted(count, "member", "members");
    let time = readable(seen.sample_seconds);
    format!("{members} for {time}: quorum, alarms, load, CPU, disks{between}")
}
