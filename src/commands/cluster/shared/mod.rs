//! What several commands for the cluster use.

pub(crate) mod handover;
