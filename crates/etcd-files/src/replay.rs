//! Builds a data directory in which etcd replays another member's log entries on top of a snapshot.

use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;

use crate::protobuf::Message;
use crate::restore::LOG_NAME;
use crate::wal::{self, Log, LogRecord};
use crate::{
    Action, Backend, Damage, Edit, Error, LogContent, MappedFile, NewCluster, RaftSnapshot,
    Request, Restore, RestoreError,
};

/// The data directory of one member of a two-member cluster. The other member never runs.
///
/// etcd applies its committed log entries at startup, but without a quorum it never becomes the
/// leader. So it adds no entries of its own: no lease expires, and no alarm is raised.
/// Authentication is unchanged, so it refuses the same requests as before.
#[derive(Debug)]
pub struct Replay {
    database: PathBuf,
    /// The last entry of the new log before the replayed ones.
    start_index: u64,
    entries: u64,
    /// The last replayed entry in the original log; none if there is no entry to replay.
    end: Option<RaftSnapshot>,
}

/// How far etcd has got with the replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplayProgress {
    /// Number of entries that are applied.
    pub entries: u64,
    /// Whether all entries are applied.
    pub is_done: bool,
}

/// The member ID in a dummy alarm that marks the end of the log. etcd never refuses an alarm, and
/// an alarm creates no revision.
const END_MARKER: u64 = u64::MAX;
/// Names and peer URLs of the two members. The URLs use port 0, so that they can't reach any
/// program.
const MEMBERS: [(&str, &str); 2] =
    [(Replay::MEMBER, "https://127.0.0.1:0"), ("absent", "https://[::1]:0")];

impl Replay {
    /// Name of the member that must be started.
    pub const MEMBER: &'static str = "m1";

    /// Writes the data directory, with the log entries from the end of the snapshot up to index
    /// `until`. The caller must have verified the snapshot, and checked that the log continues it.
    pub fn prepare(
        snapshot: &MappedFile,
        log: &LogContent,
        until: u64,
        data_dir: &Path,
    ) -> Result<Self, RestoreError> {
        let members = MEMBERS.map(|(name, url)| (name.to_owned(), vec![url.to_owned()]));
        let cluster = NewCluster::new(members, "replay").ok_or(RestoreError::UnknownMember)?;
        let restore = Restore {
            cluster: &cluster,
            name: Self::MEMBER,
            data_dir,
            wal_dir: None,
            skip_hash_check: true,
            bump_revision: 0,
            disable_auth: false,
        };
        restore.run(snapshot, &AtomicBool::new(false))?;

        let mut new_log = NewLog::create(&cluster, &data_dir.join("member/wal").join(LOG_NAME))?;
        let start_index = new_log.last.index;
        let mut end = None;
        let mut written = Ok(());
        let read = log.entries_after(Backend::parse(snapshot)?.applied_index()?, |entry| {
            if entry.index > until || written.is_err() {
                return;
            }
            let index = entry.index;
            let term = entry.term;
            end = Some(RaftSnapshot { index, term });
            if Request::decode(entry.request).is_none_or(|it| it.action != Action::None) {
                written = new_log.add_entry(entry.request);
            }
        });
        read.map_err(io::Error::other)?;
        written?;

        let entries = new_log.last.index - start_index;
        new_log.finish()?;
        Ok(Self { database: data_dir.join("member/snap/db"), start_index, entries, end })
    }

    /// Number of entries that etcd has to apply.
    pub fn entries(&self) -> u64 {
        self.entries
    }

    /// Reads the progress from the running etcd's database. Returns `None` if the database is
    /// unreadable or changes during the read.
    pub fn progress(&self) -> Option<ReplayProgress> {
        let file = MappedFile::open(&self.database).ok()?;
        let backend = Backend::parse(&file).ok()?;
        let applied = backend.applied_index().ok()?;
        let progress = ReplayProgress {
            entries: applied.saturating_sub(self.start_index).min(self.entries),
            is_done: is_done(&backend).ok()?,
        };
        let has_changed = file.has_changed(backend.database().transaction()).ok()?;
        (!has_changed).then_some(progress)
    }

    /// Returns the resulting database; call this after etcd has exited. It writes back the
    /// snapshot's members and the original log's index, so that another replay can continue from
    /// the result.
    pub fn finish(self, snapshot: &MappedFile) -> Result<MappedFile, Error> {
        let file = MappedFile::open_exclusively(&self.database)?;
        let old = Backend::parse(snapshot)?;
        let new = Backend::parse(&file)?;
        if !is_done(&new)? {
            return Err(io::Error::other("etcd has not applied all entries").into());
        }

        let mut edit = Edit::new(new.database())?;
        for name in ["members", "members_removed"] {
            let entries = old
                .decode(name, |key, value| Some((key.to_vec(), value.to_vec())))
                .collect::<Result<_, _>>()?;
            edit.update(name, |members| *members = entries)?;
        }
        let marker = Message::default().number(1, END_MARKER).0;
        edit.update("alarm", |all| all.retain(|it, _| !it.starts_with(&marker)))?;

        let old_value = |key| Ok::<_, Damage>(old.value("meta", key)?.map(<[u8]>::to_vec));
        let mut index = old_value("consistent_index")?;
        let mut term = old_value("term")?;
        if let Some(end) = self.end {
            index = Some(end.index.to_be_bytes().into());
            term = term.and(Some(end.term.to_be_bytes().into()));
        }
        let voters = old_value("confState")?;
        edit.update("meta", |meta| {
            for (key, value) in [("consistent_index", index), ("term", term), ("confState", voters)]
            {
                meta.remove(key.as_bytes());
                meta.extend(value.map(|value| (key.as_bytes().to_vec(), value)));
            }
        })?;

        edit.write(file.file())?;
        file.check_complete()?;
        // Reopen the file, because the map lacks the new pages and its exclusive lock would look
        // like a running etcd.
        drop(file);
        Ok(MappedFile::open(&self.database)?)
    }
}

fn is_done(backend: &Backend<'_>) -> Result<bool, Damage> {
    Ok(backend.alarms()?.iter().any(|it| it.member == END_MARKER))
}

/// The log of a restored member, to which entries are added.
struct NewLog {
    file: File,
    buffer: Vec<u8>,
    checksum: u32,
    last: RaftSnapshot,
}

impl NewLog {
    const BUFFER: usize = 1 << 20;

    fn create(cluster: &NewCluster, path: &Path) -> Result<Self, RestoreError> {
        let member = cluster.members().iter().find(|it| it.name == Replay::MEMBER);
        let buffer = cluster.log(member.ok_or(RestoreError::UnknownMember)?);
        let mut records = Log::new(&buffer);
        records.try_for_each(|record| record.map(drop))?;
        Ok(Self {
            file: OpenOptions::new().write(true).open(path)?,
            checksum: records.checksum(),
            buffer,
            last: cluster.log_end(),
        })
    }

    fn add_entry(&mut self, request: &[u8]) -> io::Result<()> {
        self.last.index += 1;
        let entry = Message::default().number(1, 0).number(2, self.last.term);
        let entry = entry.number(3, self.last.index).bytes(4, request);
        self.checksum = wal::append(&mut self.buffer, self.checksum, LogRecord::Entry(&entry.0));
        if self.buffer.len() >= Self::BUFFER {
            self.file.write_all(&self.buffer)?;
            self.buffer.clear();
        }
        Ok(())
    }

    /// Appends the end marker, and commits all entries.
    fn finish(mut self) -> io::Result<()> {
        // The end marker is a request that raises a NOSPACE alarm.
        let alarm = Message::default().number(1, 1).number(2, END_MARKER).number(3, 1);
        let header = Message::default().number(1, 1);
        self.add_entry(&Message::default().bytes(10, &alarm.0).bytes(100, &header.0).0)?;
        let state = Message::default().number(1, self.last.term).number(2, 0);
        let state = state.number(3, self.last.index);
        wal::append(&mut self.buffer, self.checksum, LogRecord::State(&state.0));
        self.file.write_all(&self.buffer)
    }
}
