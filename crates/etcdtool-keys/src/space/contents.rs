//! A summary of what a snapshot or a member's database contains.

use etcd_files::{Alarm, Backend, Member, Summary};
use etcdtool_backups::snapshot::summarize;
use etcdtool_client::base::{Reporter, Unit};

use crate::space::prefixes::{KeySizes, Prefix, Prefixes};

/// The prefixes of values written by the Kubernetes API server: protobuf, encrypted and compressed
/// objects.
pub(crate) const KUBERNETES: [&[u8]; 3] = [b"k8s\0", b"k8s:enc:", b"\0k8s"];

#[derive(Debug)]
pub struct Contents {
    pub summary: Summary,
    /// Size of the database in bytes, without the checksum.
    pub size: u64,
    pub compact_revision: i64,
    /// Version of the storage format; none before etcd 3.6.
    pub storage_version: Option<String>,
    pub cluster_version: Option<String>,
    pub members: Vec<Member>,
    pub alarms: Vec<Alarm>,
    pub leases: u64,
    pub users: u64,
    pub is_auth_enabled: bool,
    /// Whether there are values in the formats of Kubernetes.
    pub is_kubernetes: bool,
    /// The directories with the most bytes, the largest first.
    pub prefixes: Vec<Prefix>,
    /// The total over all keys, if `prefixes` was computed.
    pub total: KeySizes,
}

/// Whether the value is a Kubernetes object. Checks the value, because Kubernetes keys can have any
/// prefix.
pub fn is_kubernetes(value: &[u8]) -> bool {
    // Check the first byte first, which is faster for backups with millions of other values.
    matches!(value, [b'k' | 0, ..]) && KUBERNETES.iter().any(|start| value.starts_with(start))
}

impl Contents {
    /// Summarizes the database in two passes: the first finds the current keys, the second adds up
    /// their sizes.
    pub fn read(backend: &Backend<'_>, reporter: &Reporter) -> Result<Self, etcd_files::Error> {
        let contents = Self::without_prefixes(backend, reporter)?;
        let size = backend.database().size();
        let progress = reporter.progress("adding up", Some(size), Unit::Bytes);
        let mut prefixes = Prefixes::default();
        let mut is_kubernetes = false;
        for (index, record) in (0..).zip(backend.records()) {
            let record = record?;
            progress.advance((record.key.len() + record.value.len()) as u64);
            if contents.summary.latest.contains(index) {
                let sizes = KeySizes {
                    keys: 1,
                    bytes: (record.key.len() + record.value.len()) as u64,
                    written: 0,
                };
                prefixes.add(record.key, sizes);
                is_kubernetes |= self::is_kubernetes(record.value);
            }
        }
        Ok(Self {
            is_kubernetes,
            total: prefixes.total(),
            prefixes: prefixes.largest(),
            ..contents
        })
    }

    /// Like `read`, but in a single pass that leaves `prefixes`, `total` and `is_kubernetes` unset.
    pub fn without_prefixes(
        backend: &Backend<'_>,
        reporter: &Reporter,
    ) -> Result<Self, etcd_files::Error> {
        Ok(Self {
            summary: summarize(backend, reporter)?,
            size: backend.database().size(),
            compact_revision: backend.compact_revision()?,
            storage_version: backend.storage_version()?,
            cluster_version: backend.cluster_version()?,
            members: backend.members()?,
            alarms: backend.alarms()?,
            leases: backend.leases().count() as u64,
            users: backend.users().count() as u64,
            is_auth_enabled: backend.is_auth_enabled()?,
            is_kubernetes: false,
            prefixes: Vec::new(),
            total: KeySizes::default(),
        })
    }
}
