//! Kubernetes objects in etcd: which keys they have, and how their values are read.

#![warn(unreachable_pub)]

pub(crate) mod api_server;
pub mod check;
pub mod conflicts;
mod consequences;
pub mod deletion;
mod encryption;
pub mod etcd_access;
mod fields;
pub mod history;
mod installations;
mod key_names;
mod key_resource;
pub mod kubectl;
pub(crate) mod other_prefixes;
pub mod plan;
mod range;
mod reader;
mod selection;
pub mod undelete;
mod volumes;
pub mod wal;
pub mod wording;
pub mod writers;

pub use encryption::KeyRing;
pub use key_names::KeyNames;
pub use key_resource::KeyResource;
pub use range::{ObjectRange, StoredObject};
pub use reader::ObjectReader;
pub use selection::{Selected, Selection};
