//! The ranges that kine can list. Its database compares keys by its own collation, so only the
//! bounds of a directory, a prefix that ends with `/`, enclose the same keys as in etcd. Before
//! 0.16.3, a range is empty unless it ends where a directory ends (kine 0.14's pkg/server/list.go,
//! `list`). If the database compares bytes, the start can be anywhere in the directory, and since
//! 0.16.3 also the end.

use super::Result;
use super::page::{Counted, missing_keys};
use super::traits::LATIN;
use crate::Error;
use crate::base::error::Stage;
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::kv::KeyRange;
use crate::rpc;

/// Bounds around all ASCII. They enclose nothing in a collation that ignores control characters.
const ASCII: (&[u8], &[u8]) = (b"\x01", b"\x7f\x7f");
/// Bounds around all text. MySQL refuses them, because it stores keys as ASCII (kine's
/// pkg/drivers/mysql/mysql.go, `schema`).
const TEXT: (&[u8], &[u8]) = (b"\x01", "\u{10ffff}".as_bytes());
/// Bounds around binary keys too, which only SQLite stores.
const BINARY: (&[u8], &[u8]) = (b"\0", &[0xff; 16]);

impl Connection {
    /// Widens `range` to one that kine can watch.
    pub(crate) async fn range_for_kine(&self, range: &KeyRange) -> Result<KeyRange> {
        if range.is_single() {
            return Ok(range.clone());
        }
        if let Some(directory) = self.usable_directory(range).await? {
            return Ok(directory);
        }

        self.require_any_range().await?;
        Ok(KeyRange::between(TEXT.0, TEXT.1))
    }

    /// Counts `range` with bounds as close to its own as possible. Returns `None` unless kine is
    /// known to select and sort those keys as etcd does.
    pub(super) async fn count_in_byte_order(
        &self,
        range: &KeyRange,
        revision: i64,
    ) -> Result<Option<Counted>> {
        // Only within a directory, because elsewhere kine counts `compact_rev_key` twice.
        let (Some(directory), Some(end)) = (directory_around(range), range.end()) else {
            return Ok(None);
        };

        let start = printable_start(range);
        let is_printable =
            start.starts_with(directory.key()) && end.iter().all(u8::is_ascii_graphic);
        if !is_printable || is_number(end) || !self.compares_bytes().await? {
            return Ok(None);
        }
        self.count_in_kine(KeyRange::between(start, end), revision).await.map(Some)
    }

    /// Widens `range` to one that kine can list, and counts its keys.
    pub(super) async fn count_around(&self, range: &KeyRange, revision: i64) -> Result<Counted> {
        if let Some(directory) = self.usable_directory(range).await?
            && !self.ignores_slashes().await?
        {
            let listed = match rest_of(&directory, range) {
                Some(rest) if self.starts_by_bytes().await? => rest,
                _ => directory,
            };
            return self.count_in_kine(listed, revision).await;
        }

        // kine counts all keys without bounds, but lists them only at once and at the current
        // revision. So look for bounds that enclose as many keys.
        self.require_any_range().await?;
        let all = self.count_in_kine(KeyRange::prefix(""), revision).await?;
        let mut most = 0;
        for (first, end) in [LATIN, ASCII, TEXT, BINARY] {
            match self.count_in_kine(KeyRange::between(first, end), all.revision).await {
                Ok(counted) if counted.keys >= all.keys => {
                    return Ok(Counted { header: all.header, ..counted });
                }
                Ok(counted) => most = most.max(counted.keys),
                Err(error) if super::is_database_error(&error) => {}
                Err(error) => return Err(error),
            }
        }
        Err(missing_keys(all.keys, most, self.endpoint()))
    }

    /// The smallest directory that includes `range`, unless SQLite could take its end for a number.
    /// kine before 0.16.3 sends a pattern instead of that end.
    async fn usable_directory(&self, range: &KeyRange) -> Result<Option<KeyRange>> {
        let directory = directory_around(range);
        let end = directory.as_ref().and_then(KeyRange::end);
        if end.is_some_and(is_number) && !self.lists_only_directories().await? {
            return Ok(None);
        }
        Ok(directory)
    }

    async fn require_any_range(&self) -> Result<()> {
        if !self.lists_only_directories().await? {
            return Ok(());
        }

        let reason = "the server is kine before 0.16.3, which cannot list this range";
        let error = Error::failed("reading keys failed")
            .cause(Stage::ServerRefusal, self.endpoint(), reason)
            .hint("use a prefix that contains a slash; all Kubernetes keys start with /");
        Err(CallError::local(rpc::RANGE, Failure::Local(error)))
    }
}

/// The range's first key up to its first byte that is not printable ASCII, because a database can
/// refuse or pad other bytes.
fn printable_start(range: &KeyRange) -> &[u8] {
    range.key().split(|byte| !byte.is_ascii_graphic()).next().unwrap_or_default()
}

/// The directory from shortly before `range` to its end; `None` if that is the whole directory.
fn rest_of(directory: &KeyRange, range: &KeyRange) -> Option<KeyRange> {
    // Start earlier, because early releases of kine 0.14 leave out the key at which a list starts
    // (0.14.3's pkg/drivers/generic/generic.go, `Open`).
    let mut start = printable_start(range).to_vec();
    let last = start.last_mut()?;
    *last = last.checked_sub(1).filter(u8::is_ascii_graphic)?;

    let is_inside = start.starts_with(directory.key());
    is_inside.then_some(KeyRange::between(start, directory.end()?))
}

/// Whether the bound reads as a number, like `20240`, the end of `2024/`. A table from an older
/// kine has a numeric column for keys (kine 0.14's pkg/drivers/sqlite/sqlite.go, `schema`), so
/// SQLite sorts such a bound before all text.
fn is_number(bound: &[u8]) -> bool {
    std::str::from_utf8(bound).is_ok_and(|text| text.trim().parse::<f64>().is_ok())
}

/// The smallest directory that includes `range`.
fn directory_around(range: &KeyRange) -> Option<KeyRange> {
    // Stop before a `^`, because kine before 0.16.3 takes it for an escape character (kine
    // 0.14.12's pkg/drivers/generic/generic.go, `listFmt`).
    let key = range.key().split(|byte| *byte == b'^').next()?;
    let slashes = key.iter().enumerate().filter(|(_, byte)| **byte == b'/');
    let directories = slashes.filter_map(|(index, _)| Some(KeyRange::prefix(key.get(..=index)?)));
    directories.rev().find(|it| it.includes(range))
}
