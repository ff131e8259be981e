//! What the commands that write many keys share: their planned changes, the checks before a write,
//! and the writers.
//!
//! [`bulk`] packs writes into transactions. `line_writer.rs` builds on it for `import` and
//! `revert`, which decide for each key whether to write it.

pub mod bulk;
pub(crate) mod decision;
pub mod expiry;
pub(crate) mod key_change;
pub(crate) mod line_writer;
pub(crate) mod prefix_rewrite;
pub(crate) mod pruning;
pub(crate) mod request_size;
pub(crate) mod stats;
