//! Reads the database and the write-ahead log of a survivor.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use etcd_files::{
    Action, Alarm, Backend, FileError, LogContent, LogEntry, MappedFile, Member, Operation, Request,
};
use etcdtool_backups::snapshot::{Snapshot, Verify, summarize};
use etcdtool_client::base::{Reporter, Suggestion, message, printable, to_hex};
use etcdtool_client::cluster::Minor;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_client::{Error, Result};
use sha2::{Digest, Sha256};

use super::survivor::{CHECKSUM_DIGITS, KnownAlarm, LoggedRequest, Survivor, TermStart};
use crate::Id;
use crate::in_place::{InPlace, running, wrong_level};
use crate::member_files::{read_ids, read_members};

const MAX_LISTED: usize = 1000;
const MAX_CHECKSUMS: u64 = 1000;
const MAX_KEYS_OF_TXN: usize = 5;
/// The member ID of a write-ahead log that has lost its beginning.
const NO_ID: u64 = 0;

/// A survivor's opened files. etcd cannot start on the database while this value exists.
pub struct SurvivorFiles {
    pub survivor: Survivor,
    pub database: Arc<MappedFile>,
    pub log: LogContent,
    pub members: Vec<Member>,
    /// The cluster version; `None` for a new cluster.
    pub version: Option<Minor>,
    /// Index of the first log entry with a write that the database lacks.
    pub first_logged_write: Option<u64>,
    /// Whether the log has membership changes that the database has not applied, so that `members`
    /// may be incomplete.
    pub has_logged_members: bool,
}

/// The member's state as stored in its database.
struct Applied {
    index: u64,
    term: Option<u64>,
    revision: i64,
    keys: u64,
    version: Option<Minor>,
    members: Vec<Member>,
    /// Member IDs in the database, which may include former members.
    ids: Vec<u64>,
    alarms: Vec<Alarm>,
}

impl SurvivorFiles {
    /// Reads the files, and verifies all database pages and the log from the last applied entry on.
    pub fn read(data_dir: &Path, wal_dir: Option<&Path>, reporter: &Reporter) -> Result<Self> {
        let wal = wal_dir.map_or_else(|| data_dir.join("member/wal"), Path::to_owned);
        let (database, applied) = read_database(data_dir, &wal, reporter)?;
        let log = LogContent::read_intact(&wal, Some(applied.index)).map_err(|it| no_log(&it))?;

        let can_compare = log.member != NO_ID && !applied.ids.is_empty();
        if wal_dir.is_some() && can_compare && !applied.ids.contains(&log.member) {
            let wal = wal.display();
            let data = data_dir.display();
            let message = format!("the write-ahead log in {wal} does not belong to {data}");
            return Err(Error::usage(message).hint("use the same --wal-dir as etcd"));
        }

        let (last_index, damage) = usable_end(&log, &applied);
        if damage.is_some() && has_received_database(data_dir, applied.index) {
            let message = "the member was stopped while it was receiving the leader's database";
            return Err(Error::blocked(message)
                .hint("run the member for a minute, stop it, and repeat this command"));
        }
        if log.last_index < applied.index && damage.is_none() {
            reporter.warn_always(&format!(
                "the write-ahead log ends at entry {}, which is behind the database: later writes may also have been lost",
                log.last_index
            ));
        }

        // etcd records a commit only with the next entry, so the database's applied index may be
        // the only proof of the last commit.
        let commit_index = log.commit_index.min(last_index).max(applied.index);
        let term_at = |index: u64| {
            if index == applied.index
                && let Some(stored) = applied.term
            {
                return stored;
            }
            log.term_of(index.min(log.last_index)).unwrap_or(0)
        };
        let terms =
            (commit_index..=last_index).map(|index| TermStart { index, term: term_at(index) });

        let mut survivor = Survivor {
            cluster_id: Id(read_ids(&wal).map_or(0, |ids| ids.cluster)),
            data_dir: data_dir.display().to_string(),
            voters: applied.members.iter().filter(|it| !it.is_learner).count(),
            term: term_at(last_index),
            last_index,
            commit_index,
            applied_index: applied.index,
            revision: applied.revision,
            keys: applied.keys,
            checksums: checksums(&log, commit_index).map_err(|it| no_log(&it))?,
            terms: terms.collect(),
            damage,
            ..Survivor::default()
        };
        survivor.terms.dedup_by_key(|start| start.term);
        let first_logged_write = add_writes(&mut survivor, &log).map_err(|it| no_log(&it))?;

        let mut alarms = applied.alarms;
        let mut has_logged_members = false;
        let read = log.entries_after(applied.index, |entry| {
            has_logged_members |= entry.changed_member.is_some_and(|id| id != log.member);
            match Request::decode(entry.request).map(|it| it.action) {
                Some(Action::RaiseAlarm(alarm)) if !alarms.contains(&alarm) => alarms.push(alarm),
                Some(Action::DisarmAlarm(alarm)) => alarms.retain(|it| *it != alarm),
                _ => {}
            }
        });
        read.map_err(|it| no_log(&it))?;
        survivor.alarms = alarms.iter().map(known_alarm).collect();

        let id = match applied.members.as_slice() {
            [only] if log.member == NO_ID => only.id,
            _ => log.member,
        };
        let mut files = Self {
            has_logged_members,
            survivor,
            database,
            log,
            members: applied.members,
            version: applied.version,
            first_logged_write,
        };
        files.set_id(id);
        Ok(files)
    }

    /// If the files do not show which member the survivor is, takes the one that has this name or
    /// one of these peer URLs. Nothing changes if several members match.
    pub fn select(&mut self, name: Option<&str>, peer_urls: &[String]) {
        if self.is_identified() {
            return;
        }

        let matches = |member: &&Member| {
            name == Some(member.name.as_str())
                || member.peer_urls.iter().any(|url| peer_urls.contains(url))
        };
        let ids: Vec<_> = self.members.iter().filter(matches).map(|member| member.id).collect();
        if let [id] = ids[..] {
            self.set_id(id);
        }
    }

    fn set_id(&mut self, id: u64) {
        self.survivor.id = Id(id);
        if let Some(own) = self.own().cloned() {
            self.survivor.name = own.name;
            self.survivor.is_learner = own.is_learner;
        }
    }

    pub fn is_identified(&self) -> bool {
        self.survivor.id.0 != NO_ID
    }

    /// The survivor's entry in the list of members.
    pub fn own(&self) -> Option<&Member> {
        self.members.iter().find(|it| it.id == self.survivor.id.0)
    }

    pub fn others(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|it| it.id != self.survivor.id.0)
    }

    /// The members that may still run. Only the log's own ID exempts a member, because a mistaken
    /// `--name` would otherwise hide a running one.
    pub fn possibly_running(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|it| it.id != self.log.member)
    }
}

fn known_alarm(alarm: &Alarm) -> KnownAlarm {
    KnownAlarm { member_id: Id(alarm.member), alarm: AlarmKind::of_number(alarm.kind) }
}

fn read_database(
    data_dir: &Path,
    wal: &Path,
    reporter: &Reporter,
) -> Result<(Arc<MappedFile>, Applied)> {
    let path = data_dir.join("member/snap/db");
    let shown = data_dir.display();
    if InPlace::is_interrupted(data_dir) {
        let message = format!("a replacement of the data in {shown} was interrupted");
        return Err(Error::blocked(message).hint("run the interrupted --in-place command again"));
    }
    if path.metadata().is_err_and(|it| it.kind() == ErrorKind::NotFound) {
        let error = Error::usage(format!("{shown} has no etcd database"));
        let error = error.hint(
            "specify the directory that etcd uses as --data-dir, on a machine whose disk is intact",
        );
        return Err(wrong_level(data_dir).unwrap_or(error));
    }

    let snapshot = Snapshot::of_member(&path, reporter);
    if snapshot.file()?.is_in_use() {
        return Err(running(data_dir));
    }

    let read = |backend: &Backend<'_>| {
        let keys = summarize(backend, reporter)?.latest.len();
        let version = backend.cluster_version()?.and_then(|it| it.parse().ok());
        let has_term = version >= Some(Minor::new(3, 5));
        let index = backend.applied_index()?;
        let term = backend.applied_term()?;
        Ok(Applied {
            index,
            term: if has_term { term } else { None },
            revision: backend.revision()?,
            keys,
            version,
            alarms: backend.alarms()?,
            members: read_members(Some(backend), data_dir, wal),
            ids: backend.members()?.iter().map(|it| it.id).collect(),
        })
    };
    snapshot.inspect(Verify::PagesRead, read)?.sound()
}

/// Returns the index of the last usable log entry, and the reason if later entries may exist but
/// cannot be used.
fn usable_end(log: &LogContent, applied: &Applied) -> (u64, Option<String>) {
    let index = applied.index;
    let terms = log.term_of(index).zip(applied.term);
    if log.start_index > index {
        let start = log.start_index;
        (index, Some(format!("its entries up to {start} are missing")))
    } else if terms.is_some_and(|(logged, stored)| logged != stored) {
        (index, Some("that entry has a different term in the database".to_owned()))
    } else {
        let damage = log.damage.as_ref().or(log.early_end.as_ref());
        (log.last_index.max(index), damage.map(ToString::to_string))
    }
}

/// Whether the member has received a newer database, which etcd will switch to at its next start.
fn has_received_database(data_dir: &Path, applied: u64) -> bool {
    let index_of = |path: PathBuf| {
        let index = path.file_name()?.to_str()?.strip_suffix(".snap.db")?;
        u64::from_str_radix(index, 16).ok()
    };
    data_dir
        .join("member/snap")
        .read_dir()
        .into_iter()
        .flatten()
        .flatten()
        .any(|entry| index_of(entry.path()) > Some(applied))
}

/// Computes [`Survivor::checksums`].
fn checksums(log: &LogContent, commit_index: u64) -> std::result::Result<String, FileError> {
    let mut checksums = String::new();
    if commit_index <= log.last_index {
        log.entries_after(commit_index.saturating_sub(MAX_CHECKSUMS), |entry| {
            if entry.index <= commit_index {
                let hash = Sha256::new()
                    .chain_update(entry.term.to_be_bytes())
                    .chain_update(entry.request)
                    .finalize();
                checksums.extend(to_hex(&hash).chars().take(CHECKSUM_DIGITS));
            }
        })?;
    }
    Ok(checksums)
}

/// Counts and lists the writes that the database lacks, and returns the index of the first.
fn add_writes(
    survivor: &mut Survivor,
    log: &LogContent,
) -> std::result::Result<Option<u64>, FileError> {
    let mut first = None;
    log.entries_after(survivor.applied_index, |LogEntry { index, request, .. }| {
        if index > survivor.last_index {
            return;
        }
        let Some(request) = describe(request) else {
            return;
        };
        first.get_or_insert(index);
        survivor.logged_writes += 1;
        if index > survivor.commit_index {
            survivor.uncommitted_writes += 1;
            if survivor.uncommitted.len() < MAX_LISTED {
                survivor.uncommitted.push(LoggedRequest { index, request });
            }
        }
    })?;
    Ok(first)
}

/// Describes a request in words. Returns `None` if it changes no keys, leases, alarms, users or
/// roles.
fn describe(request: &[u8]) -> Option<String> {
    let Some(request) = Request::decode(request) else {
        return Some("an unknown request".to_owned());
    };
    Some(match request.action {
        Action::Write(operation @ Operation::Txn { .. }) => {
            let mut writes = Vec::new();
            add_operation(&operation, &mut writes);
            let more = if writes.len() > MAX_KEYS_OF_TXN { ", …" } else { "" };
            writes.truncate(MAX_KEYS_OF_TXN);
            format!("txn: {}{more}", writes.join(", "))
        }
        Action::Write(operation) => {
            let mut writes = Vec::new();
            add_operation(&operation, &mut writes);
            writes.concat()
        }
        Action::GrantLease { id, .. } => format!("grant lease {id:x}"),
        Action::RevokeLease(id) => format!("revoke lease {id:x}"),
        Action::RaiseAlarm(_) | Action::DisarmAlarm(_) => "an alarm change".to_owned(),
        Action::SetAuth(_) | Action::ChangeAuth => "a change to users or roles".to_owned(),
        Action::Other | Action::None => return None,
    })
}

fn add_operation(operation: &Operation<'_>, writes: &mut Vec<String>) {
    match operation {
        Operation::Put { key, .. } => writes.push(format!("put {}", printable(key))),
        Operation::Delete { key, end: [] } => writes.push(format!("delete {}", printable(key))),
        Operation::Delete { key, end } => {
            writes.push(format!("delete from {} to {}", printable(key), printable(end)));
        }
        Operation::ReadRevision => {}
        Operation::Txn { success, failure, .. } => {
            for operation in success.iter().chain(failure) {
                add_operation(operation, writes);
            }
        }
    }
}

fn no_log(error: &FileError) -> Error {
    let failed = Error::usage("cannot read the write-ahead log").local_cause(error.to_string());
    failed.hint(message!(
        "if etcd runs with --wal-dir, pass the same directory here; if the log is lost, use `{}` to restore just the database",
        Suggestion::local("snapshot restore --skip-hash-check")
    ))
}
