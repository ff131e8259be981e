//! Kubernetes objects in etcd, and the rules of the `kube` commands. The crate kube-objects decodes
//! the objects' values.
//!
//! Start reading at [`ObjectReader`], which reads a [`Selection`] of objects from a cluster or a
//! file, and decrypts them with a [`KeyRing`]. An object's *key* is its etcd key without the API
//! server's prefix, such as `/pods/shop/web`.
//!
//! - `kube restore`: [`plan`] chooses the objects, [`conflicts`] compares them with the cluster,
//!   [`kubectl`] chooses the command, and [`handover`] returns the fields to their managers.
//! - `kube undelete`: [`undelete`] cancels a deletion that still waits for a finalizer, and finds
//!   the disks that are in danger.
//! - `kube check`: [`check`] finds damaged values, stuck deletions and broken references.
//! - `config import-kube`: [`etcd_access`] finds how an API server reaches its etcd.
//!
//! A *claim* is a PersistentVolumeClaim, a *volume* a PersistentVolume, and a *definition* a
//! CustomResourceDefinition.
//!
//! This crate is internal to etcdtool: nothing in it is stable.

#![warn(unreachable_pub)]

pub(crate) mod api_server;
pub mod check;
pub mod conflicts;
mod consequences;
mod decryptor;
pub mod deletion;
mod earlier_deletions;
mod encryption;
pub mod etcd_access;
mod fields;
pub mod handover;
pub mod helm;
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

pub use decryptor::Decryptor;
pub use encryption::KeyRing;
pub use key_names::KeyNames;
pub use key_resource::KeyResource;
pub use range::{ObjectRange, StoredObject};
pub use reader::ObjectReader;
pub use selection::{Selected, Selection};
