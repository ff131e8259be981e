//! Other processes: programs, children, and signals.

mod bound;
mod child;
mod family;
mod folder;
mod job_control;
mod pipeline;
mod program;
mod signals;

pub use bound::{BoundChild, Guard, Log, detach};
pub use child::{
    command, end, exit_code, kill_group, send, separate_group, signal_of, wait, wait_for_service,
};
pub use folder::TemporaryFolder;
pub use job_control::JobControl;
pub use pipeline::{Pipeline, is_foreground_job};
pub use program::{check_command, is_bare_name, split_command};
pub use signals::{Signal, Signals, survive_full_files};
