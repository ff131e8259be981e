//! The rule for a job's processes after Ctrl-C. They may still be cleaning up after the command has
//! exited, so a process that got the Ctrl-C is awaited until it ends, one that missed it for the
//! grace period, and a daemon not at all. A process does not show whether it is a clean-up or a
//! service, so it is named, and the user decides.

use std::process::ExitStatus;
use std::time::Duration;

use tokio::time::{self, Instant};

use super::ending::id_list;
use super::{GRACE_PERIOD, Job, Reached};
use crate::base::process::family::{Process, is_in_our_group};
use crate::base::process::signals::{Request, Signal};

/// A child that exits this soon after Ctrl-C has given up its work, even with exit code 0.
const PROMPT_EXIT: Duration = Duration::from_secs(1);
/// How long to wait for the processes before naming them.
const SILENT_WAIT: Duration = Duration::from_secs(1);

pub(super) struct Interrupt {
    /// When Ctrl-C was last pressed.
    time: Instant,
    reached: Reached,
    /// The processes at each Ctrl-C.
    steps: Vec<Process>,
}

impl Job {
    /// Passes Ctrl-C on to the child, and records the running steps. Keeps the `earlier` steps.
    pub(super) async fn interrupt(&mut self, earlier: Option<Interrupt>) -> Interrupt {
        let time = Instant::now();
        let mut steps = earlier.map(|it| it.steps).unwrap_or_default();
        // Include the previous scan, because a step may ignore SIGINT once its clean-up has begun.
        steps.extend_from_slice(self.family.last_seen());
        steps.extend(self.family.descendants());

        let reached = self.pass_on(Request::End(Signal::Interrupt)).await;
        Interrupt { time, reached, steps }
    }

    /// Waits for the steps after the child has exited with `status`. Returns those that are left.
    pub(super) async fn wait_for_steps(
        &mut self,
        interrupt: &Interrupt,
        status: ExitStatus,
    ) -> Vec<Process> {
        if status.success() && interrupt.time.elapsed() >= PROMPT_EXIT {
            let mut left = self.family.descendants();
            left.retain(|it| it.is_in_our_session() && it.is_among(&interrupt.steps));
            return left;
        }

        let deadline = Instant::now() + GRACE_PERIOD;
        self.family.spares_daemons = true;
        let mut steps = interrupt.steps.clone();
        steps.retain(|step| self.family.is_reached_by_ctrl_c(step));
        // A SIGINT that was sent to this process alone has only been passed on to the child so far.
        let ours: Vec<_> = steps.iter().copied().filter(|it| is_in_our_group(it.id)).collect();
        self.send_to_running(&ours, Signal::Interrupt, interrupt.reached);

        let is_awaited = |process: &Process| process.is_among(&steps) || Instant::now() < deadline;
        let _ = time::timeout(SILENT_WAIT, self.descendants_ended(is_awaited)).await;
        let running = self.family.descendants();
        if !running.is_empty() {
            self.reporter.status(&format!(
                "waiting for the command's remaining processes: {}; press Ctrl-C again to stop them",
                id_list(&running)
            ));
        }
        self.descendants_ended(is_awaited).await;
        self.family.descendants()
    }
}
