//! The members of a cluster: their state, what a change of them does to the quorum, and work on each of
//! them.

#![warn(unreachable_pub)]

pub(crate) mod activity;
pub mod alarms;
pub mod causes;
pub mod comparison;
pub mod defragmentation;
pub mod disk;
pub mod downgrade;
pub mod health;
pub mod history;
pub mod in_place;
pub mod join;
pub mod joining_member;
pub mod load;
pub mod logs;
pub mod member_files;
pub mod member_url;
pub mod metrics;
pub mod naming;
pub mod new_members;
pub mod peer_urls;
pub mod plan;
pub mod playground;
pub mod quorum;
pub mod quota;
pub mod recovery;
pub mod set_aside;
mod survey;
pub mod thresholds;
pub mod upgrade;

pub(crate) use survey::Twins;
pub use survey::{
    MemberStatus, Presence, Survey, client_urls, describe_copy, endpoints, endpoints_of_members,
};
