//! Describes what was checked, for a diagnosis that found no cause and no essential gap.

use etcdtool_client::base::counted;

use super::case::Sources;
use crate::health::{Observation, readable};
use crate::member_files::State;

impl Sources<'_> {
    /// The sources that the rules were applied to, in words.
    pub fn describe(self) -> String {
        let mut parts = Vec::from_iter(self.seen.map(of_cluster));
        for case in self.cases() {
            parts.extend(
                case.log.map(|log| {
                    format!("{} of {}", counted(log.lines, "line", "lines"), log.source)
                }),
            );
            // The files of a running member are not read.
            let files = case.files.filter(|it| !matches!(it.state, State::InUse));
            parts.extend(files.map(|it| format!("the files in {}", it.data_dir.display())));
        }
        parts.join("; ")
    }
}

fn of_cluster(seen: &Observation) -> String {
    let members = seen.members.as_deref().unwrap_or_default().iter();
    let count = members.filter(|it| it.work().is_some()).count();
    let between = if count > 1 { ", network, clocks" } else { "" };
    let members = counted(count, "member", "members");
    let time = readable(seen.sample_seconds);
    format!("{members} for {time}: quorum, alarms, load, CPU, disks{between}")
}
