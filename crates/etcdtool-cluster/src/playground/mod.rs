//! Local clusters of real etcd members, which leave nothing behind.

mod auth;
mod certificates;
mod cluster;
mod command;
mod environment;
mod folder;
mod log;
mod member;
mod ports;
mod processes;
mod readiness;
mod spec;

pub use cluster::Cluster;
pub use command::run_command;
pub use environment::pid_variable;
pub use log::render as render_log;
pub use member::LocalMember;
pub use spec::Spec;
