//! The writes that a command misses when it reads only the database of a stopped member.

use std::path::Path;

use etcd_files::{MappedFile, Mismatch, Unapplied};
use etcdtool_client::base::{Message, Refusal, Suggestion, counted, message};

use super::log_check::{lack, reason_of};

/// The result of comparing a member's database with the end of its write-ahead log.
#[derive(Debug)]
pub struct MissingWrites {
    /// Number of log entries that the database lacks; `None` if the log can't be read.
    pub entries: Option<u64>,
    /// Stops a restore; `None` unless the log is known to have further writes.
    pub refusal: Option<Refusal>,
    /// Empty if the database has all writes of the member.
    pub(super) warnings: Vec<Message>,
}

impl MissingWrites {
    /// Returns `None` unless the file is the database of a stopped member. A running one saves each
    /// write within moments.
    pub(super) fn find(database: &Path) -> Option<Self> {
        // Resolve the path only if necessary, so that the printed command has the path that the
        // user gave.
        let database = if database.ends_with("snap/db") {
            database.to_owned()
        } else {
            database.canonicalize().ok()?
        };
        if !database.ends_with("snap/db") || MappedFile::open(&database).ok()?.is_in_use() {
            return None;
        }
        let member = database.parent()?.parent()?;
        let wal_dir = member.join("wal");
        let error = match Unapplied::read(&database, &wal_dir) {
            Ok(unapplied) => return Some(Self::of(&unapplied?, member)),
            Err(error) => error,
        };
        let mut warning = doubt(&reason_of(&error));
        if !wal_dir.exists() {
            warning.push(message!(
                "; if etcd ran with --wal-dir, `{}` counts them, and `{}` saves them",
                Suggestion::local("snapshot check --wal-dir"),
                Suggestion::local("snapshot replay")
            ));
        }
        Some(Self { entries: None, refusal: None, warnings: vec![warning] })
    }

    fn of(unapplied: &Unapplied, member: &Path) -> Self {
        let log = &unapplied.log;
        let mut warnings = Vec::new();
        let mut refusal = None;
        if unapplied.entries > 0 {
            warnings.push(unapplied_warning(unapplied, member));
            refusal = (!unapplied.may_be_applied).then(|| refusal_of(unapplied, member));
        }
        if let Some(damage) = log.damage.as_ref().or(log.early_end.as_ref()) {
            warnings.push(doubt(&damage.to_string()));
        } else if log.last_index < log.commit_index {
            warnings.push(doubt(&Mismatch::EntriesMissing(log.last_index).to_string()));
        } else if log.last_index < unapplied.applied_index {
            warnings.push(doubt(&Mismatch::LogBehind(log.last_index).to_string()));
        }
        Self { entries: log.damage.is_none().then_some(unapplied.entries), refusal, warnings }
    }

    /// Whether the database has all writes of the member.
    pub fn is_complete(&self) -> bool {
        self.warnings.is_empty()
    }
}

fn doubt(reason: &str) -> Message {
    format!("the latest writes may be missing: {reason}").into()
}

fn refusal_of(unapplied: &Unapplied, member: &Path) -> Refusal {
    let danger = format!("{}, so a restore would drop the latest writes", lack(unapplied.entries));
    if unapplied.log.start_index > unapplied.applied_index {
        return Refusal::new(
            danger,
            "the log no longer has all of them: use another member or a backup",
        );
    }
    let remedy = match member.parent() {
        Some(data_dir) if member.ends_with("member") => {
            let recover = Suggestion::local("member recover").bytes(as_argument(data_dir));
            message!("`{}` creates a cluster that includes them", recover)
        }
        _ => message!(
            "copy this directory to DIR/member; `{}` then creates a cluster that includes them",
            Suggestion::local("member recover").arg("DIR")
        ),
    };
    Refusal::new(danger, remedy)
}

/// The path for a printed command, where `./` keeps it from being empty or looking like a flag.
fn as_argument(path: &Path) -> Vec<u8> {
    match path.as_os_str().as_encoded_bytes() {
        bytes @ ([] | [b'-', ..]) => [b"./", bytes].concat(),
        bytes => bytes.to_vec(),
    }
}

fn unapplied_warning(unapplied: &Unapplied, member: &Path) -> Message {
    let lack = lack(unapplied.entries);
    if unapplied.log.start_index > unapplied.applied_index {
        return format!(
            "{lack}, so the latest writes are missing from the result; the log no longer has all of them, so prefer another member or a backup"
        )
        .into();
    }

    let problem = if unapplied.may_be_applied {
        let entries = counted(unapplied.entries, "entry", "entries");
        format!(
            "if the member crashed, the latest writes may be missing: etcd 3.4 does not record whether it has applied the last {entries} of the log"
        )
    } else {
        format!("{lack}, so the latest writes are missing from the result")
    };

    let member = &as_argument(member);
    // Name the last entry, because etcd records a commit only with the next entry, and the default
    // would drop the last write.
    let last_index = unapplied.log.last_index;
    let replay = Suggestion::local("snapshot replay")
        .bytes(member)
        // The index keeps the command for another member from replacing this file.
        .arg(format!("until-{last_index}.db"))
        .words("--wal")
        .bytes(member)
        .words("--until-index")
        .arg(last_index);

    let caveat = if last_index > unapplied.log.commit_index {
        ", including any last write that the cluster never confirmed"
    } else {
        ""
    };
    message!("{problem}; `{}` writes a snapshot that contains them{caveat}", replay)
}
