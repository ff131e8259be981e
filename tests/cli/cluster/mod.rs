//! The commands for members and versions.

mod downgrade;
mod handover;
mod lost_majority;
mod member;
mod move_leader;
mod upgrade;
