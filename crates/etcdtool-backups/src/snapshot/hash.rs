//! The hash of the keys in a database, as a server computes it.

use etcd_files::Backend;
use etcdtool_client::base::error::Reason;
use etcdtool_client::{Error, Result};

/// The hash of the keys at a revision.
#[derive(Debug)]
pub struct FileHash {
    /// None if the file does not contain the revision.
    hash: Option<u32>,
    pub at: i64,
    pub revision: i64,
    /// 0 without a compaction.
    pub compact_revision: i64,
}

impl FileHash {
    /// Reads the hash at a revision; 0 is the latest one.
    pub fn read(
        backend: &Backend<'_>,
        revision: i64,
    ) -> std::result::Result<Self, etcd_files::Error> {
        let latest = backend.revision()?;
        let compacted = backend.compact_revision()?;
        let at = if revision == 0 { latest } else { revision };
        let hash =
            if (compacted..=latest).contains(&at) { Some(backend.hash_kv(at)?) } else { None };
        Ok(Self { hash, at, revision: latest, compact_revision: compacted })
    }

    pub fn hash(&self) -> Result<u32> {
        let at = self.at;
        let latest = self.revision;
        let compacted = self.compact_revision;
        self.hash.ok_or_else(|| {
            if at < compacted {
                Error::usage(format!("revision {at} has been compacted"))
                    .with_reason(Reason::Compacted)
                    .hint(format!("the file's history starts at revision {compacted}"))
                    .etcdctl_message("mvcc: required revision has been compacted")
            } else {
                Error::usage(format!("there is no revision {at} yet"))
                    .with_reason(Reason::FutureRevision)
                    .hint(format!("the latest revision is {latest}"))
                    .etcdctl_message("mvcc: required revision is a future revision")
            }
        })
    }
}
