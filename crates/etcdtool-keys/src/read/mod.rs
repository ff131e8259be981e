//! Reads keys from a cluster or from a file: a range, given keys, or ranges side by side.

pub(crate) mod key_file;
pub(crate) mod lookup;
pub(crate) mod scan;
pub(crate) mod sorted_keys;
pub(crate) mod split;
