//! Values of real API servers.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a panic fails the test")]

mod damage;
mod fixtures;
