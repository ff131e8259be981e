//! Work on many keys at a time: they are read in constant memory as of one revision, and written in
//! few transactions.
//!
//! Start reading at [`Scan`], which reads a range from a [`KeySource`]: a cluster, or a file such
//! as a snapshot. [`bulk`] is its counterpart for writes. [`export()`], [`import`],
//! [`copy_rename`], [`diff`] and [`mirror`] are built on these two. [`apply`] reads with a scan,
//! but sends its own transactions. A plan lists its writes as [`KeyChange`]s. [`records`] has the
//! file formats, [`txn`] parses transactions, and [`watch`] has the cursor with which a later watch
//! continues.
//!
//! [`past`] finds *earlier states*: the keys as of a revision, a backup or a position in a
//! write-ahead log. `undelete`, `revert` and `history` use them, and [`revert`] writes them back.
//! An *undo file* ([`undo_file`]) holds the values that a command overwrites or deletes.
//!
//! This crate is internal to etcdtool: nothing in it is stable.

#![warn(unreachable_pub)]

pub mod apply;
pub mod bulk;
pub mod contents;
pub mod copy_rename;
mod counted_keys;
pub mod diff;
mod existing_file;
pub mod expiry;
mod export;
pub mod import;
mod key_change;
mod key_file;
pub mod keyspace;
pub mod kubernetes;
mod lookup;
pub mod metrics_server;
pub mod mirror;
mod notice;
pub mod past;
mod prefix;
pub mod prefixes;
mod pruning;
pub mod records;
mod request_size;
mod retry;
pub mod revert;
mod revisions;
mod scan;
mod sorted_keys;
pub mod space;
mod split;
pub mod syntax;
pub mod txn;
pub mod undo;
pub mod undo_file;
pub mod watch;
mod write_checksum;

pub use counted_keys::CountedKeys;
pub use existing_file::describe as describe_file;
pub use export::{
    DraftDirectory, Exported, FilesExport, TreeExport, export, export_files, export_in_thread,
    export_tree, is_compressed,
};
pub use key_change::KeyChange;
pub use key_file::KeyFile;
pub use lookup::read_keys;
pub use notice::Notice;
pub use past::Purpose;
pub use past::history::each_change_in;
pub use past::history::{History, SavedHistory};
pub use prefix::{PrefixRewrite, PrefixUse};
pub use request_size::fits_one_request;
pub use retry::retry_unreachable;
pub use revisions::Revisions;
pub use scan::{KeyFilter, KeySource, ReadMode, Scan, ScanOptions, count_keys};
pub(crate) use sorted_keys::{FileKeys, SortedKeys};
pub use split::split;
pub use write_checksum::WriteChecksum;

use etcdtool_client::kv::{Compare, CompareOperator, CompareTarget};

/// A condition that the key was last modified at `revision`. With 0, the key must not exist.
fn at_revision(key: &[u8], revision: i64) -> Compare {
    Compare {
        key: key.to_vec(),
        operator: CompareOperator::Equal,
        target: CompareTarget::ModRevision(revision),
    }
}
