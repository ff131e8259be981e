//! Detects a member that is still starting. A restart would only begin that work again.

use super::case::Case;
use crate::causes::{Cause, RemedyAction};
use crate::logs::LogEvent;
use crate::member_files::State;

pub(super) fn opens_database(case: &Case<'_>) -> Option<Cause> {
    let log = case.log?;
    // etcd logs its ID only once the database is open.
    let is_over = log.id.is_some() || log.has_failed() || case.has(LogEvent::Stop);
    if is_over || case.has(LogEvent::Ready) || case.state().is_some_and(|it| *it != State::InUse) {
        return None;
    }
    let who = case.who();
    let line = case.line(LogEvent::OpensDatabase)?;
    let lock = case.files.map(|it| format!("a process has locked {}", it.database().display()));
    let summary = format!("{who} is still opening its database");
    Some(
        case.cause("slow-start", summary, [Some(line), lock])?
            .now(RemedyAction::advice(format!(
                "keep waiting as long as {who}'s process is running: after a restart, it would have to start over"
            )))
            .now(RemedyAction::advice(
                "check that no other etcd is running on the same directory, because it would hold the lock",
            ))
            .then(RemedyAction::advice(
                "allow more time in its startup probe or service, and defragment it or give it a faster disk",
            )),
    )
}
