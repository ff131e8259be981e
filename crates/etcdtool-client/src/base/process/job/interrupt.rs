//! The steps that are left when a job's child exits after Ctrl-C. They may still be cleaning up, so
//! they are waited for instead of getting a second signal.

use std::collections::HashSet;
use std::process::ExitStatus;
use std::time::Duration;

use tokio::time::{self, Instant};

use super::ending::id_list;
use super::{GRACE_PERIOD, Job, Reached};
use crate::base::process::family::{self, Process};
use crate::base::process::signals::{Request, Signal};

/// A child that exits this soon after Ctrl-C has given up its work, even with exit code 0.
const PROMPT_EXIT: Duration = Duration::from_secs(1);
/// How long to wait for the steps before naming them.
const SILENT_WAIT: Duration = Duration::from_secs(1);

/// What is known about a job once Ctrl-C was pressed.
pub(super) struct Interrupt {
    /// When Ctrl-C was last pressed.
    time: Instant,
    reached: Reached,
    /// The processes at each Ctrl-C.
    steps: Vec<Process>,
    child: Option<u32>,
}

impl Interrupt {
    /// Whether Ctrl-C reaches the process's group. That includes a group which the child leads,
    /// because a child such as `timeout` passes the signal on.
    fn reaches_group_of(&self, process: &Process) -> bool {
        let is_in_child_group = Some(process.group) == self.child && process.is_in_our_session();
        is_in_child_group || family::is_in_our_group(process.id)
    }

    fn is_foreground(&self, process: &Process) -> bool {
        !process.is_in_background() && self.reaches_group_of(process)
    }

    fn foreground_steps(&self) -> Vec<Process> {
        self.steps.iter().filter(|step| self.is_foreground(step)).copied().collect()
    }

    /// The foreground processes among `running`, in which parents must come first. Leaves out the
    /// descendants of other processes, because a background loop can start new ones forever.
    fn current_foreground(&self, running: &[Process]) -> Vec<Process> {
        let mut foreground = Vec::new();
        let mut others = HashSet::new();
        for process in running {
            if self.is_foreground(process) && !others.contains(&process.parent) {
                foreground.push(*process);
            } else {
                others.insert(process.id);
            }
        }
        foreground
    }
}

impl Job {
    /// Passes Ctrl-C on to the child, and records the running steps. Keeps the `earlier` steps.
    pub(super) async fn interrupt(&mut self, earlier: Option<Interrupt>) -> Interrupt {
        let time = Instant::now();
        let mut steps = earlier.map(|it| it.steps).unwrap_or_default();
        // Include the previous scan, because a step that ignores further signals during its
        // clean-up can look like a background process by now.
        steps.extend_from_slice(self.family.last_seen());
        steps.extend(self.family.descendants());
        let reached = self.pass_on(Request::End(Signal::Interrupt)).await;
        Interrupt { time, reached, steps, child: self.family.child() }
    }

    /// Waits for the foreground steps that were running at Ctrl-C, without a deadline.
    async fn interrupted_steps_ended(&mut self, interrupt: &Interrupt) {
        let steps = interrupt.foreground_steps();
        let in_our_group: Vec<Process> =
            steps.iter().filter(|step| family::is_in_our_group(step.id)).copied().collect();
        self.send_to_running(&in_our_group, Signal::Interrupt, interrupt.reached);
        let awaited = |mut running: Vec<Process>| {
            running.retain(|process| process.is_among(&steps));
            running
        };
        if time::timeout(SILENT_WAIT, self.descendants_ended(awaited)).await.is_ok() {
            return;
        }
        let left = awaited(self.family.descendants());
        if !left.is_empty() {
            self.reporter.status(&format!(
                "waiting for these processes of the command: {}; to end them, send SIGTERM to etcdtool",
                id_list(&left)
            ));
        }
        self.descendants_ended(awaited).await;
    }

    /// Waits for the foreground steps after the child has exited with `status`. Returns the
    /// processes that are left although they may be unfinished work.
    pub(super) async fn foreground_ended(
        &mut self,
        interrupt: &Interrupt,
        status: ExitStatus,
    ) -> Vec<Process> {
        let has_given_up = !status.success() || interrupt.time.elapsed() < PROMPT_EXIT;
        self.interrupted_steps_ended(interrupt).await;
        if has_given_up {
            // A later step is probably the clean-up. But the clean-up may also have restarted a
            // service, so this wait needs a deadline.
            let clean_up = self.descendants_ended(|running| interrupt.current_foreground(&running));
            let _ = time::timeout(GRACE_PERIOD, clean_up).await;
        }
        let mut left = self.family.descendants();
        left.retain(Process::is_in_our_session);
        if !has_given_up {
            // A child that has finished its work may leave later processes, as after any exit.
            left.retain(|process| process.is_among(&interrupt.steps));
        }
        left
    }

    /// Names the processes that are still running, because the next job can overlap them.
    pub(super) fn warn_of_unfinished(&self, mut processes: Vec<Process>) {
        processes.retain(Process::is_running);
        if !processes.is_empty() {
            self.reporter.warn_always(&format!(
                "these processes of the command are still running after Ctrl-C: {}",
                id_list(&processes)
            ));
        }
    }
}
