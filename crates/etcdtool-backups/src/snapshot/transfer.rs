//! Detects what a transfer has done to a snapshot: text around it, converted line ends, or a second
//! compression.

use etcd_files::{Checksum, Damage, Database};
use etcdtool_client::base::files::Compression;
use etcdtool_client::base::{counted, printable};

use super::kind::is_database;

/// The length of the checksum at the end of a snapshot.
pub(super) const CHECKSUM: usize = 32;
/// How many foreign bytes a message quotes.
const QUOTED: usize = 60;

/// The changes that a transfer has made to a file.
#[derive(Clone, Debug, Default)]
pub struct Transfer {
    /// A description of the foreign bytes before the snapshot, which are skipped.
    pub before: Option<String>,
    /// A description of the foreign bytes after the snapshot, which are skipped.
    pub after: Option<String>,
    /// A change that makes the file unreadable.
    pub damage: Option<Damage>,
    /// A change to the file's end that hides its checksum, and so any damaged value.
    pub hidden_checksum: Option<&'static str>,
}

impl Transfer {
    /// Examines `content`, which followed the text `before` in its file. Also returns the length of
    /// the snapshot in `content`.
    pub(super) fn of(before: &[u8], content: &[u8]) -> (Self, usize) {
        let damage = problem_of(content).map(|problem| Damage {
            page: None,
            bucket: None,
            key: None,
            problem,
        });
        let end = match damage {
            Some(_) => content.len(),
            None => end_of_snapshot(content),
        };
        let transfer = Self {
            hidden_checksum: hidden_checksum(content.get(..end).unwrap_or_default()),
            before: describe(before, "before"),
            after: describe(content.get(end..).unwrap_or_default(), "after"),
            damage,
        };
        (transfer, end)
    }

    /// Describes all foreign bytes, if there are any.
    pub fn foreign_bytes(&self) -> Option<String> {
        match (&self.before, &self.after) {
            (Some(before), Some(after)) => Some(format!("{before}, and {after}")),
            (before, after) => before.clone().or_else(|| after.clone()),
        }
    }
}

/// The text before the database, in the first bytes of a file. A database begins with a zero byte,
/// which text does not contain.
pub(super) fn leading_text(start: &[u8]) -> &[u8] {
    let length = start.iter().position(|byte| *byte == 0).unwrap_or(0);
    match start.split_at_checked(length) {
        Some((text, rest)) if is_database(rest) && !is_database(start) => text,
        _ => &[],
    }
}

fn problem_of(content: &[u8]) -> Option<&'static str> {
    if Compression::of(content).is_some() {
        Some("it was compressed twice: decompress it once, and use the result")
    } else if is_database(content) && Checksum::check_length(content).is_err() && is_crlf(content) {
        Some(
            "its line endings were converted to CRLF: copy it again in binary mode, and do not pass -t to kubectl, docker or ssh",
        )
    } else {
        None
    }
}

fn hidden_checksum(content: &[u8]) -> Option<&'static str> {
    let database = Database::parse(content).ok()?;
    let size = usize::try_from(database.size()).ok()?;
    let rest = content.get(size..).filter(|rest| !rest.is_empty())?;
    let Some((checksum, padding)) = rest.split_at_checked(CHECKSUM) else {
        return Some("ends in the middle of its checksum, so damaged values cannot be detected");
    };
    let is_padded = !padding.is_empty() && !is_reserved_page(checksum, &database);
    if is_padded && Checksum::verify(content.get(..size + CHECKSUM)?) == Checksum::Wrong {
        return Some("has padding after a checksum that does not match, so values may be damaged");
    }
    None
}

/// Whether these bytes after the database begin the reserved pages of a member's file. The first
/// one is empty, or has its own number.
fn is_reserved_page(bytes: &[u8], database: &Database<'_>) -> bool {
    let number = bytes.first_chunk().copied().map(u64::from_ne_bytes);
    number == Some(0) || number == Some(database.page_count())
}

/// Whether all line ends are CRLF. In an intact database, the record of each key begins with a bare
/// LF.
fn is_crlf(content: &[u8]) -> bool {
    let mut has_crlf = false;
    for pair in content.array_windows() {
        match pair {
            [b'\r', b'\n'] => has_crlf = true,
            [_, b'\n'] => return false,
            _ => {}
        }
    }
    has_crlf
}

/// Where the database ends, or its checksum if it has one.
fn end_of_snapshot(content: &[u8]) -> usize {
    let Ok(database) = Database::parse(content) else {
        return content.len();
    };
    let from = |start: usize| content.get(start..).unwrap_or_default();
    let size = usize::try_from(database.size()).unwrap_or(usize::MAX);
    if is_text(from(size)) {
        return size;
    }
    if is_reserved_page(from(size), &database) {
        let page_size = usize::try_from(database.page_size()).unwrap_or(usize::MAX);
        let end = content.len() - content.len() % page_size;
        return if is_text(from(end)) { end } else { content.len() };
    }
    // An old checksum followed by whole pages is what remains when etcd runs on a copy of a
    // snapshot.
    let end = size.saturating_add(CHECKSUM);
    if is_text(from(end)) || Checksum::check_length(content).is_err() {
        return end.min(content.len());
    }
    content.len()
}

/// Whether the bytes are text. A few bytes of a checksum can look like text, so short text needs a
/// line end.
fn is_text(bytes: &[u8]) -> bool {
    // Stop at the first zero, because reserved space is valid UTF-8 and can be very large.
    if bytes.contains(&0) {
        return false;
    }
    let is_binary = |c: char| c.is_control() && !c.is_whitespace() && c != '\x1b';
    let is_long = bytes.len() >= CHECKSUM / 2;
    (is_long || bytes.ends_with(b"\n"))
        && str::from_utf8(bytes).is_ok_and(|it| !it.contains(is_binary))
}

fn describe(bytes: &[u8], place: &str) -> Option<String> {
    if bytes.is_empty() {
        return None;
    }
    let count = counted(bytes.len() as u64, "extra byte", "extra bytes");
    let quoted = printable(bytes.get(..QUOTED).unwrap_or(bytes).trim_ascii());
    if bytes.iter().all(|byte| *byte == 0) {
        return Some(format!("{count} of padding {place} the snapshot"));
    }
    if quoted.is_empty() {
        return Some(format!("{count} of white space {place} the snapshot"));
    }
    Some(format!("{count} {place} the snapshot ('{quoted}')"))
}
