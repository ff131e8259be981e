//! Other processes: programs, children, and signals.

mod bound;
mod child;
mod family;
mod folder;
mod job_control;
mod pipeline;
mod program;
mod signals;

pub(crate) use bound::{BoundChild, Guard};
pub use bound::{Log, detach};
pub(crate) use child::signal_of;
pub use child::{
    command, end, exit_code, kill_group, send, separate_group, wait, wait_for_service,
};
pub use folder::TemporaryFolder;
pub use job_control::JobControl;
pub use pipeline::{Pipeline, is_foreground_job};
pub(crate) use program::is_bare_name;
pub use program::{check_command, split_command};
pub(crate) use signals::survive_full_files;
pub use signals::{Signal, Signals};
