//! Databases that are written for the test, sound and damaged ones.

#![allow(clippy::indexing_slicing, clippy::unwrap_used, reason = "a panic is a failed test")]

mod build;
mod damage;
mod defragment;
mod index;
mod model;
mod reading;
mod restoring;
mod salvage;
mod stream_check;
