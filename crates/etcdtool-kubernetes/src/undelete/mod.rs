//! Cancels the deletion of objects that still wait for a finalizer. Kubernetes has no request for
//! that, so the stored values are edited.
//!
//! `read.rs` collects the facts, `plan.rs` decides the writes and judges their result, and
//! `write.rs` makes them. `dangers.rs` has the rule for disks, which `kube check` uses, too.
//! `restored.rs` applies it to the result of `kube restore`.

mod dangers;
mod facts;
mod gone;
mod new_disks;
mod object;
mod outlook;
mod owned;
mod plan;
mod read;
mod restored;
#[cfg(test)]
mod simulation;
#[cfg(test)]
mod tests;
mod write;

pub use gone::list_gone;
pub(crate) use outlook::Outlook;
pub use plan::{Change, Entry, KubeUndeletePlan, State};
pub(crate) use read::ending_claims;
pub use read::{Reading, selected_keys};
pub use write::Writer;
