//! The log of a member, as `diagnose --log` reads it.

use etcdtool::internal::commands::DiagnoseOutput;
use etcdtool_client::base::ConnectionFlags;
use etcdtool_cluster::causes::{Diagnosis, RemedyAction, Sources};
use etcdtool_cluster::logs::LogOutput;

use super::support::show;

pub(super) fn run(bytes: &[u8]) {
    let logs = [LogOutput::read("log", bytes)];
    let mut diagnosis = Diagnosis::default();
    diagnosis.add(Sources { seen: None, logs: &logs, files: None, now: 0 });
    // No log can show a quorum, so no remedy gives up data.
    for step in diagnosis.causes.iter().flat_map(|it| &it.now) {
        assert!(match step {
            RemedyAction::Shell(command) => !command.starts_with("mv "),
            RemedyAction::Tool(command) => !command.quoted_arguments().starts_with("member "),
            RemedyAction::Unchecked(_) | RemedyAction::Advice(_) => true,
        });
    }
    show(&DiagnoseOutput::new(diagnosis, &ConnectionFlags::default()), bytes.len() as u8);
}
