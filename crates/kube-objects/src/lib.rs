#![doc = include_str!("../README.md")]

mod cbor;
mod changes;
mod compression;
mod duration;
mod edit;
mod encryption;
mod encryption_config;
mod error;
mod json_check;
mod labels;
mod magic;
mod managers;
mod manifest;
mod message;
mod ownership;
mod parts;
mod resource;
mod stored;
mod syntax;
mod types;
mod unknown;
mod validation;
mod wire;

pub use changes::{FieldChange, changes, unknown_changes};
pub use edit::{DEFINITION_CLEANUP, cancel_deletion, retain_volume};
pub use encryption::Envelope;
pub use encryption_config::{EncryptionKeys, Unreadable};
pub use error::Error;
pub use labels::LabelSelector;
pub use managers::{Manager, author, kept_fields, managers};
pub use manifest::{LeftOut, Manifest, VersionProblem, addresses, owners};
pub use ownership::Ownership;
pub use resource::{ObjectName, Resource, metadata_time};
pub use stored::{Object, decode, decode_parts, is_stored};
pub use unknown::UnknownField;
pub use validation::{is_built_in_kind, validate};
