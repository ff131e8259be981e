//! Code that several maintenance commands share.

pub mod files;
pub mod load;
pub mod members;
pub mod names;
