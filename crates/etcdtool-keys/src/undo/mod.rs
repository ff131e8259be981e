//! Takes a command's writes back.
//!
//! The writes are known either by their revisions and a checksum, which [`history`] looks up, or
//! from an *undo file* ([`mod@file`]), which holds the values that a command has overwritten or
//! deleted. [`writer`] then restores the earlier states.

pub(crate) mod checksum;
pub mod file;
pub mod history;
pub(crate) mod revisions;
pub mod writer;
