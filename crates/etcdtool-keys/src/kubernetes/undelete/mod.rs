//! Cancels the deletion of objects that still wait for a finalizer. Kubernetes has no request for that, so the stored values
//! are edited.
//!
//! `read.rs` collects the facts, `plan.rs` decides the writes and judges their result, and `write.rs` makes them. `dangers.rs` has the rule for disks, which
//! `kube check` uses, too.

mod dangers;
mod facts;
mod gone;
mod object;
mod owned;
mod plan;
mod read;
#[cfg(test)]
mod simulation;
mod write;

pub use gone::list_gone;
pub use plan::{Change, Plan, State};
pub(crate) use read::ending_claims;
pub use read::{Reading, selected_keys};
pub use write::Writer;
