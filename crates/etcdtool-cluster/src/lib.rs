//! The members of a cluster: their state, their problems, and changes to them.
//!
//! Start reading at [`Survey`], which asks each member for its status. [`health`] judges
//! measurements against [`thresholds`]. [`causes`] finds the *cause* of an incident for `diagnose`,
//! from those measurements and from a member's [`logs`]. [`corruption`] finds the damaged member
//! during the alarm CORRUPT.
//!
//! [`plan`] and [`quorum`] predict what a change of the members does to the quorum, and
//! [`stopping`] whether the quorum survives a restart. [`join`] decides how a machine replaces a
//! member, and [`recovery`] rebuilds a cluster that has lost its majority from a *survivor*, a
//! member whose files are left. [`write_check`] checks whether the cluster has the writes in a
//! stopped member's files. [`in_place`] swaps the contents of a data directory. [`settings`] reads
//! etcd's flags from a file or a process.
//!
//! [`playground`] runs local clusters of real members, for users and for the tests.
//!
//! This crate is internal to etcdtool: nothing in it is stable.

#![warn(unreachable_pub)]

pub(crate) mod activity;
pub mod alarms;
pub mod causes;
pub mod comparison;
pub mod corruption;
pub mod defragmentation;
pub mod disk;
pub mod downgrade;
mod failed_calls;
pub mod health;
mod id;
pub mod in_place;
pub mod join;
pub mod joining_member;
pub mod links;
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
pub mod settings;
pub mod stopping;
mod survey;
mod synced_rename;
pub mod thresholds;
pub mod upgrade;
pub mod write_check;

pub use id::Id;
pub(crate) use survey::Twins;
pub use survey::{
    MemberStatus, Presence, Survey, client_urls, describe_copy, endpoints, endpoints_of_members,
};
