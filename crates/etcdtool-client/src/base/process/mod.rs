//! Other processes: programs, children, and signals.

mod bound;
mod child;
mod consumer;
mod family;
mod folder;
mod job;
mod job_control;
mod pipeline;
mod program;
mod running;
mod sentinel;
mod signals;

pub use bound::Log;
pub(crate) use bound::{BoundChild, Guard};
pub(crate) use child::signal_of;
pub use child::{command, detach, exit_code, send, separate_group};
pub use consumer::{Consumer, ConsumerError};
pub use family::can_find_descendants;
pub use folder::TemporaryFolder;
pub use job::{Job, OnHangup};
pub use job_control::JobControl;
pub use pipeline::{Pipeline, is_foreground_job};
pub(crate) use program::is_bare_name;
pub use program::{check_command, split_command};
pub use running::RunningProcess;
pub use sentinel::{GROUP_SIGNAL_DELAY, SpareSentinel};
pub(crate) use signals::survive_full_files;
pub use signals::{Signal, Signals};
