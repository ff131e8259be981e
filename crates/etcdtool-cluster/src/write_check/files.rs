//! Reads the newest writes from the database and the write-ahead log of a member.

use etcd_files::{Action, Backend, LogContent, MappedFile, Request, V2Data};

use super::tail::{LogStart, LoggedWrites, NewestRecords, Tail};
use crate::member_files::{MemberFiles, State};

/// Reads the member's newest writes. Returns `None` if neither the database nor the write-ahead log
/// is intact.
pub(super) fn read_tail(files: &MemberFiles) -> Option<Tail> {
    let is_damaged = matches!(files.state, State::DatabaseDamaged(_));
    let mut tail =
        Tail { applied_index: files.applied_index, is_partial: is_damaged, ..Tail::default() };
    let database = read_database(files, is_damaged, &mut tail);
    let has_database = database.is_some();
    if !has_database && !is_damaged && files.applied_index > 0 {
        return None;
    }

    let Ok(log) = LogContent::read_intact(&files.wal(), None) else {
        tail.has_unread_entries = files.applied_index > 0;
        return Some(tail);
    };
    if log.damage.is_some() && (!has_database || files.applied_index == 0) {
        return None;
    }
    tail.commit_index = log.commit_index;
    tail.has_unread_entries = log.damage.is_some() || log.early_end.is_some();

    let (after, revision) =
        if has_database { (files.applied_index, tail.revision) } else { (0, 0) };
    // A restored member's log starts at the first entry but not at the first revision, so it is not
    // a full history.
    let is_continuous = log.start_index <= after && (after > 0 || log.restore_index().is_none());
    let may_refuse = database.is_some_and(|it| it.has_auth) || !files.alarms.is_empty();
    let mut writes = LoggedWrites::new(LogStart { revision, is_continuous, may_refuse });
    let read = log.entries_after(after, |entry| match Request::decode(entry.request) {
        Some(request) => writes.add(&request, entry.index <= log.commit_index),
        None => {
            writes.add_unknown();
            tail.has_unread_entries = true;
        }
    });
    writes.finish(&mut tail);

    if read.is_err() && log.damage.is_none() {
        return None;
    }
    Some(tail)
}

/// Whether the files hold data that creates no revision: v2 keys, users, roles or leases. `None` if
/// they cannot be read.
pub(super) fn has_other_data(files: &MemberFiles) -> Option<bool> {
    let v2 = V2Data::find(&files.data_dir, files.wal_dir.as_deref()).ok()?;
    let file = MappedFile::open(files.database()).ok()?;
    let backend = Backend::parse(&file).ok()?;
    let is_stored = backend.users().next().is_some()
        || backend.roles().next().is_some()
        || backend.leases().next().is_some();
    let log = LogContent::read_intact(&files.wal(), None).ok()?;
    let mut is_logged = false;
    let read = log.entries_after(files.applied_index, |entry| {
        let action = Request::decode(entry.request).map(|it| it.action);
        is_logged |= !matches!(action, Some(Action::None | Action::Other));
    });
    read.ok()?;
    Some(v2.in_snapshot || v2.in_log || is_stored || is_logged)
}

struct IntactDatabase {
    /// Whether authentication is enabled.
    has_auth: bool,
}

/// Adds the database's revision and newest writes to `tail`. Returns `None` if the database is
/// missing or damaged.
fn read_database(files: &MemberFiles, is_damaged: bool, tail: &mut Tail) -> Option<IntactDatabase> {
    let file = MappedFile::open(files.database()).ok()?;
    let backend = Backend::parse(&file).ok()?;
    tail.revision = backend.revision().ok()?;
    if is_damaged {
        return None;
    }
    let mut records = NewestRecords::default();
    for record in backend.records() {
        records.add(record.ok()?);
    }
    records.finish(tail);
    let has_auth = backend.is_auth_enabled().unwrap_or(true);
    file.check_complete().ok()?;
    Some(IntactDatabase { has_auth })
}
