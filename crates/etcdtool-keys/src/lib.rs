//! Work on many keys at a time: they are read in constant memory as of one revision, and written in
//! few transactions.
//!
//! Start reading at [`Scan`] in `read/`, which reads a range from a [`KeySource`]: a cluster, or a
//! file such as a snapshot. [`write::bulk`] is its counterpart for writes. [`export()`],
//! [`import`], [`copy_rename`], [`diff`] and [`mirror`] are built on these two. [`apply`] reads
//! with a scan, but sends its own transactions. A plan lists its writes as [`KeyChange`]s.
//! [`records`] has the file formats, [`txn`] parses transactions, and [`watch`] has the cursor with
//! which a later watch continues. [`keyspace`] and [`space`] sum keys up.
//!
//! [`past`] finds *earlier states*: the keys as of a revision, a backup or a position in a
//! write-ahead log. `undelete`, `revert` and `history` use them, and [`undo`] writes them back.
//!
//! This crate is internal to etcdtool: nothing in it is stable.

#![warn(unreachable_pub)]

pub mod apply;
pub mod copy_rename;
mod counted_keys;
pub mod diff;
mod export;
pub mod import;
pub mod keyspace;
pub mod kubernetes;
pub mod metrics_server;
pub mod mirror;
mod notice;
pub mod past;
mod read;
pub mod records;
mod retry;
pub mod space;
pub mod txn;
pub mod undo;
pub mod watch;
pub mod write;

pub use counted_keys::CountedKeys;
pub use export::{
    DraftDirectory, Exported, FilesExport, TreeExport, export, export_files, export_in_thread,
    export_tree, is_compressed,
};
pub use notice::Notice;
pub use past::Purpose;
pub use past::history::each_change_in;
pub use past::history::{History, SavedHistory};
pub use read::key_file::KeyFile;
pub use read::lookup::read_keys;
pub use read::scan::{KeyFilter, KeySource, ReadMode, Scan, ScanOptions, count_keys};
pub(crate) use read::sorted_keys::{FileKeys, SortedKeys};
pub use read::split::split;
pub use records::existing_file::describe as describe_file;
pub use retry::retry_unreachable;
pub use undo::checksum::WriteChecksum;
pub use undo::revisions::Revisions;
pub use write::key_change::KeyChange;
pub use write::prefix_rewrite::{PrefixRewrite, PrefixUse};
pub use write::request_size::fits_one_request;

use etcdtool_client::kv::{Compare, CompareOperator, CompareTarget};

/// A condition that the key was last modified at `revision`. With 0, the key must not exist.
fn at_revision(key: &[u8], revision: i64) -> Compare {
    Compare {
        key: key.to_vec(),
        operator: CompareOperator::Equal,
        target: CompareTarget::ModRevision(revision),
    }
}
