//! Probes the properties of kine and its database that decide which ranges it can list. The probes
//! look for a key that kine writes itself (kine's pkg/logstructured/logstructured.go, `Start`).

use std::sync::Arc;

use super::Result;
use crate::connection::Connection;
use crate::connection::session::KineTraits;
use crate::kv::KeyRange;
use crate::rpc;

const OWN_KEY: &str = "/registry/health";

/// Bounds around the usual keys, which work with every database and collation.
pub(super) const LATIN: (&[u8], &[u8]) = (b"\x01", &[b'z'; 16]);

impl Connection {
    /// Whether kine is older than 0.16.3. It always has keys of its own, so an empty result means
    /// that it cannot list the range.
    pub(super) async fn lists_only_directories(&self) -> Result<bool> {
        let probe = async || {
            let counted = self.count_in_kine(KeyRange::between(LATIN.0, LATIN.1), 0).await?;
            Ok(counted.keys == 0)
        };
        self.traits().await?.lists_only_directories.get_or_try_init(probe).await.copied()
    }

    /// Whether kine lists any range, and its database compares bytes. Other collations sort `Z`
    /// after `h`.
    pub(super) async fn compares_bytes(&self) -> Result<bool> {
        let probe = || self.begins_with_own_key("/registry/healtZ", "/registry/healti", 0);
        self.traits().await?.compares_bytes.get_or_try_init(probe).await.copied()
    }

    /// Whether kine can list the rest of a directory from any start, and its database compares
    /// bytes.
    pub(super) async fn starts_by_bytes(&self) -> Result<bool> {
        let probe = async || {
            // Name a revision, because kine otherwise repeats an empty read without its start (kine
            // 0.14's pkg/logstructured/logstructured.go, `List`).
            let key = KeyRange::single(OWN_KEY);
            let header = self.page(&key, key.key(), 0, 0, false).await?.header;
            let revision = header.unwrap_or_default().revision;

            // The second read detects a kine that always ignores the start.
            let before = self.begins_with_own_key("/registry/healtZ", "/registry0", revision).await;
            let after = self.begins_with_own_key("/registry/healti", "/registry0", revision).await;
            // After a failure, list whole directories, which works with every kine.
            Ok(matches!((before, after), (Ok(true), Ok(false))))
        };
        self.traits().await?.starts_by_bytes.get_or_try_init(probe).await.copied()
    }

    /// Whether the database sorts as if keys had no `/`, as PostgreSQL does with glibc's locales.
    /// The keys of a directory are then outside of its bounds.
    pub(super) async fn ignores_slashes(&self) -> Result<bool> {
        let probe = async || {
            let range = KeyRange::between("/registryhealtg", "/registryhealti");
            Ok(self.count_in_kine(range, 0).await?.keys > 0)
        };
        self.traits().await?.ignores_slashes.get_or_try_init(probe).await.copied()
    }

    async fn begins_with_own_key(&self, start: &str, end: &str, revision: i64) -> Result<bool> {
        let range = KeyRange::between(start, end);
        let page = self.page(&range, range.key(), revision, 1, false).await?;
        Ok(page.kvs.iter().any(|kv| kv.key == OWN_KEY.as_bytes()))
    }

    async fn traits(&self) -> Result<Arc<KineTraits>> {
        let live = self.live(rpc::RANGE, &self.endpoints()).await?;
        Ok(Arc::clone(&live.session.kine))
    }
}
