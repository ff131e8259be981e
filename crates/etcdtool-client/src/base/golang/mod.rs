//! Go's text formats, which the drop-in must reproduce exactly.

pub mod boolean;
pub mod duration;
pub mod ended;
pub mod humanize;
pub mod integer;
pub mod list;
mod printable;
pub mod quote;

pub use printable::is_printable;
