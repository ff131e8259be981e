//! The ranges that kine can list. Its database compares keys by its own collation, so only the
//! bounds of a directory, a prefix that ends with `/`, enclose the same keys as in etcd. Before
//! 0.16.3, any other range is empty. A later kine whose database compares bytes can list any part
//! of a directory.

use super::Result;
use super::page::{Counted, missing_keys};
use crate::Error;
use crate::base::error::Stage;
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::kv::KeyRange;
use crate::rpc;

/// Bounds around the usual keys, which work with every database and collation.
const LATIN: (&[u8], &[u8]) = (b"\x01", &[b'z'; 16]);
/// Bounds around all ASCII. They enclose nothing in a collation that ignores control characters.
const ASCII: (&[u8], &[u8]) = (b"\x01", b"\x7f\x7f");
/// Bounds around all text. MySQL refuses them, because it stores keys as ASCII.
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

        // Use only printable ASCII in bounds, because a database can refuse or pad other bytes.
        let start = range.key().split(|byte| !byte.is_ascii_graphic()).next().unwrap_or_default();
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
            return self.count_in_kine(directory, revision).await;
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

    /// Whether kine is older than 0.16.3. It always has keys of its own, so an empty result means
    /// that it cannot list the range.
    pub(super) async fn lists_only_directories(&self) -> Result<bool> {
        let counted = self.count_in_kine(KeyRange::between(LATIN.0, LATIN.1), 0).await?;
        Ok(counted.keys == 0)
    }

    /// Whether kine lists any range, and its database compares bytes. Only then is kine's own key
    /// `/registry/health` within these bounds, because other collations sort `Z` after `h`.
    async fn compares_bytes(&self) -> Result<bool> {
        let range = KeyRange::between("/registry/healtZ", "/registry/healti");
        let page = self.page(&range, range.key(), 0, 1, false).await?;
        Ok(page.kvs.iter().any(|kv| kv.key == b"/registry/health"))
    }

    /// Whether the database sorts as if keys had no `/`, as PostgreSQL does with glibc's locales.
    /// The keys of a directory are then outside of its bounds, and kine's own key
    /// `/registry/health` is within these.
    async fn ignores_slashes(&self) -> Result<bool> {
        let range = KeyRange::between("/registryhealtg", "/registryhealti");
        Ok(self.count_in_kine(range, 0).await?.keys > 0)
    }

    async fn require_any_range(&self) -> Result<()> {
        if !self.lists_only_directories().await? {
            return Ok(());
        }

        let reason = "the server is kine before 0.16.3, which cannot list this range";
        let error = Error::failed("reading keys failed")
            .cause(Stage::ServerRefusal, self.endpoint(), reason)
            .hint("use a prefix that has a /: all keys of Kubernetes have the prefix /");
        Err(CallError::local(rpc::RANGE, Failure::Settings(error)))
    }
}

/// Whether the bound reads as a number, like `20240`, the end of `2024/`. A table from an older
/// kine has a numeric column for keys, so SQLite sorts such a bound before all text.
fn is_number(bound: &[u8]) -> bool {
    std::str::from_utf8(bound).is_ok_and(|text| text.trim().parse::<f64>().is_ok())
}

/// The smallest directory that includes `range`.
fn directory_around(range: &KeyRange) -> Option<KeyRange> {
    // Stop before a `^`, because kine before 0.16.3 takes it for an escape character.
    let key = range.key().split(|byte| *byte == b'^').next()?;
    let slashes = key.iter().enumerate().filter(|(_, byte)| **byte == b'/');
    let directories = slashes.filter_map(|(index, _)| Some(KeyRange::prefix(key.get(..=index)?)));
    directories.rev().find(|it| it.includes(range))
}
