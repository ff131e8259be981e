//! Finds the writes in a member's write-ahead log that its database has not applied.

use std::path::Path;

use crate::data_dir::{DatabaseState, is_write};
use crate::log_content::Access;
use crate::{Action, FileError, LogContent, LogEntry, Operation, Request};

/// The writes that only a stopped member's write-ahead log has.
///
/// Unlike [`DataDir::check`](crate::DataDir::check), it skips the log files that the database has
/// applied completely.
#[derive(Debug)]
pub struct Unapplied {
    /// The write-ahead log, from the file with the last applied entry up to the first damage.
    pub log: LogContent,
    /// Index of the last entry that the database has applied.
    pub applied_index: u64,
    /// The number of later entries, counted like
    /// [`DataDir::missing_entries`](crate::DataDir::missing_entries).
    pub entries: u64,
    /// Whether the database may have applied these entries after all. etcd 3.4 saves its applied
    /// index only when a key changes, so even a clean stop leaves lease grants and failed
    /// transactions after that index.
    pub may_be_applied: bool,
}

impl Unapplied {
    /// Compares a database with the log in `wal_dir`. Returns `None` if etcd is running on the
    /// database.
    pub fn read(database: &Path, wal_dir: &Path) -> Result<Option<Self>, FileError> {
        let state = DatabaseState::read(database).map_err(|it| FileError::new(database, it))?;
        if state.is_in_use {
            return Ok(None);
        }
        let applied_index = state.applied_index;
        let log = LogContent::read_with(wal_dir, Some(applied_index), Access::Map)?;
        let mut entries = log.start_index.saturating_sub(applied_index);
        let mut is_certain = state.saves_each_index || entries > 0;
        log.entries_after(applied_index, |entry| {
            entries = entries.saturating_add(is_write(entry).into());
            is_certain = is_certain || is_plain_put(entry);
        })?;
        Ok(Some(Self { log, applied_index, entries, may_be_applied: !is_certain }))
    }
}

/// Whether the entry is a put that cannot have failed, because it depends on no permission, no
/// lease and no earlier value.
fn is_plain_put(entry: LogEntry<'_>) -> bool {
    let Some(request) = Request::decode(entry.request) else {
        return false;
    };
    let is_unconditional = matches!(
        request.action,
        Action::Write(Operation::Put { value: Some(_), lease: Some(0), .. })
    );
    is_unconditional && request.user.is_empty()
}
