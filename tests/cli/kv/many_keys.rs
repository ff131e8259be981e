//! Reading and writing many keys, which several commands share.

mod bulk;
mod scan;
mod sizes;
