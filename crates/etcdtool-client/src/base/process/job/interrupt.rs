//! The steps that are left when a job's child exits after Ctrl-C. They may still be cleaning up, so
//! the foreground steps are waited for, and the others are named.

use std::collections::HashSet;
use std::process::ExitStatus;
use std::time::Duration;

use tokio::time::{self, Instant};

use super::ending::id_list;
use super::{GRACE_PERIOD, Job, Reached};
use crate::base::process::child::signal_of;
use crate::base::process::family::{self, Process};
use crate::base::process::signals::{Request, Signal};

/// A child that exits this soon after Ctrl-C has given up its work, even with exit code 0.
const PROMPT_EXIT: Duration = Duration::from_secs(1);
/// How long to wait for the steps before naming them.
const SILENT_WAIT: Duration = Duration::from_secs(1);

/// A job's state at Ctrl-C, which decides which of its steps are waited for.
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

    /// Like `is_foreground`, but also accepts a process that shares our input, because `&` usually
    /// replaces the input with `/dev/null`. That finds bash, Go and Java after `trap '' INT`.
    fn may_be_foreground(&self, process: &Process) -> bool {
        (!process.is_in_background() || process.shares_our_input())
            && self.reaches_group_of(process)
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

    /// Waits for the foreground steps after the child has exited with `status`. Returns the
    /// processes that are left although they may be unfinished work.
    pub(super) async fn foreground_ended(
        &mut self,
        interrupt: &Interrupt,
        status: ExitStatus,
    ) -> Vec<Process> {
        let has_given_up = !status.success() || interrupt.time.elapsed() < PROMPT_EXIT;
        let is_foreground = |process: &Process| interrupt.is_foreground(process);
        let steps: Vec<Process> = interrupt.steps.iter().copied().filter(is_foreground).collect();
        let in_our_group: Vec<Process> =
            steps.iter().filter(|step| family::is_in_our_group(step.id)).copied().collect();
        self.send_to_running(&in_our_group, Signal::Interrupt, interrupt.reached);
        self.steps_ended(|running| running.into_iter().filter(|it| it.is_among(&steps)).collect())
            .await;
        if !has_given_up {
            // A child that has finished its work may leave daemons and later processes behind.
            let mut left = self.family.descendants();
            left.retain(|it| it.is_in_our_session() && it.is_among(&interrupt.steps));
            return left;
        }
        if signal_of(status).is_some() {
            // The remaining processes get SIGTERM afterwards, so let a clean-up finish first.
            self.steps_ended(|running| select_trees(running, is_foreground)).await;
        }
        // This wait needs a deadline, because a later step may be a service that the clean-up has
        // restarted, and bash also leaves our input to a background pipeline.
        let may_be_foreground = |process: &Process| interrupt.may_be_foreground(process);
        let ended = self.steps_ended(|running| select_trees(running, may_be_foreground));
        let _ = time::timeout(GRACE_PERIOD, ended).await;
        self.family.descendants()
    }

    /// Waits until none of the selected descendants is running, and names them if that takes long.
    async fn steps_ended(&mut self, select: impl Fn(Vec<Process>) -> Vec<Process>) {
        if time::timeout(SILENT_WAIT, self.descendants_ended(&select)).await.is_ok() {
            return;
        }
        let left = select(self.family.descendants());
        if !left.is_empty() {
            self.reporter.status(&format!(
                "waiting for these processes of the command: {}; to end them, send SIGTERM to etcdtool",
                id_list(&left)
            ));
        }
        self.descendants_ended(select).await;
    }

    /// Names the processes that are `left`, because they are either cut short or can overlap the
    /// next job.
    pub(super) fn warn_of_unfinished(&self, left: &[Process], status: ExitStatus) {
        if left.is_empty() {
            return;
        }
        let message = match signal_of(status) {
            Some(_) => "the command was killed, so its remaining processes get SIGTERM",
            None => "these processes of the command are still running after Ctrl-C",
        };
        self.reporter.warn_always(&format!("{message}: {}", id_list(left)));
    }
}

/// The selected processes among `running`, in which parents must come first. Leaves out the
/// descendants of other processes, because a background loop can start new ones forever.
fn select_trees(running: Vec<Process>, is_selected: impl Fn(&Process) -> bool) -> Vec<Process> {
    let mut selected = Vec::new();
    let mut others = HashSet::new();
    for process in running {
        if is_selected(&process) && !others.contains(&process.parent) {
            selected.push(process);
        } else {
            others.insert(process.id);
        }
    }
    selected
}
