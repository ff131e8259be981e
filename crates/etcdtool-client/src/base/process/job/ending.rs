//! Ends the processes of a job: signals them, waits for them, and kills those that are left.

use std::collections::HashSet;
use std::io;
use std::process::ExitStatus;
use std::time::Duration;

use tokio::time::{self, Instant};

use super::{Job, POLL_INTERVAL, Reached};
use crate::base::process::family::{self, Process};
use crate::base::process::signals::{Request, Signal};
use crate::base::{counted, go_duration};

/// How long killed processes may take to disappear. The processes of another user stay, because we
/// cannot kill them.
const KILL_TIMEOUT: Duration = Duration::from_secs(2);
/// How many scans in a row must find no process before a job has ended. One scan can miss an
/// orphan, because a process shows no variables while it executes a new program.
const EMPTY_SCANS: usize = 3;
/// Limits the search for new processes before a kill, because another user's processes cannot be
/// frozen.
const MAX_FREEZE_ROUNDS: usize = 100;

impl Job {
    /// Sends the signal once to each process that it has not reached, and kills those that are left
    /// after `timeout`.
    ///
    /// The child is first, because it may stop its own children in a certain order. The descendants
    /// follow when the child exits, or after half of `timeout`, because a shell runs its trap only
    /// after the current command.
    pub(super) async fn end(
        &mut self,
        signal: Signal,
        reached: Reached,
        timeout: Duration,
    ) -> io::Result<ExitStatus> {
        let start = Instant::now();
        // A process that starts after the signal belongs to the clean-up, so it gets no signal
        // while the child is running.
        let mut steps = self.family.descendants();
        if self.child.id().is_some_and(|id| !reached.includes(id)) {
            self.send_to_child(Request::End(signal));
        }

        let has_exited = time::timeout(timeout / 2, self.child.wait()).await.is_ok();
        if has_exited && reached == Reached::NoProcess {
            steps = self.family.descendants();
        }
        if !has_exited && reached == Reached::OurGroup && self.may_have_missed_signal {
            // Repeat the signal only now, because a child that did get it may be cleaning up.
            steps = self.family.descendants();
            self.send_to_child(Request::End(signal));
            self.send_to_running(&steps, signal, Reached::NoProcess);
        } else {
            self.send_to_running(&steps, signal, reached);
        }

        // Many services only reload their settings on SIGHUP.
        if signal == Signal::Hangup
            && time::timeout_at(start + timeout / 2, self.all_ended()).await.is_err()
        {
            self.send_to_running(&steps, Signal::Terminate, Reached::NoProcess);
        }
        if time::timeout_at(start + timeout, self.all_ended()).await.is_err() {
            self.kill_remaining(timeout).await;
        }

        // Waiting for an unknown orphan helps only if the signal has reached it.
        let deadline = if reached == Reached::OurGroup { start + timeout } else { start };
        self.wait_for_unknown_orphans(deadline).await;
        self.child.wait().await
    }

    /// Kills all processes. They are frozen first, so that none of them can react to the end of
    /// another one.
    pub fn kill(&mut self) {
        let mut frozen = HashSet::new();
        // Begin with the child's group, because the search for descendants leaves them time to
        // react to someone else's signal.
        self.send_to_own_group(Request::Freeze);
        self.send_to_child(Request::Freeze);
        let mut descendants = Vec::new();
        for _ in 0..MAX_FREEZE_ROUNDS {
            descendants = self.family.descendants();
            let count = frozen.len();
            for process in &descendants {
                if frozen.insert(process.id) {
                    family::send(process.id, Request::Freeze);
                }
            }
            if frozen.len() == count {
                break;
            }
        }
        // Kill children before their parents, because the system resumes a frozen process group
        // whose parent has died.
        for process in descendants.iter().rev() {
            family::send(process.id, Request::Kill);
        }
        self.send_to_own_group(Request::Kill);
        // An error means that the child has already ended.
        let _ = self.child.start_kill();
    }

    async fn kill_remaining(&mut self, timeout: Duration) {
        let count = self.family.descendants().len() + usize::from(self.child.id().is_some());
        self.is_cut_short = true;
        self.kill();
        if time::timeout(KILL_TIMEOUT, self.all_ended()).await.is_err() {
            let mut ids: Vec<u32> = self.child.id().into_iter().collect();
            ids.extend(self.family.descendants().iter().map(|it| it.id));
            let ids: Vec<String> = ids.iter().map(u32::to_string).collect();
            self.reporter.warn_always(&format!(
                "some of the command's processes are still running and cannot be killed: {}",
                ids.join(", ")
            ));
        } else if count > 0 && !timeout.is_zero() {
            let processes = counted(count, "process", "processes");
            let timeout = go_duration(timeout);
            self.reporter.warn(&format!(
                "killed {processes} that belonged to the command and had not exited within {timeout}"
            ));
        }
    }

    async fn all_ended(&mut self) {
        // Ignore an error here, because the caller's final wait returns it.
        let _ = self.child.wait().await;
        self.descendants_ended(|_| true).await;
    }

    /// Waits until none of the selected descendants is running.
    pub(super) async fn descendants_ended(&mut self, is_selected: impl Fn(&Process) -> bool) {
        let mut empty_scans = 0;
        loop {
            let is_running = self.family.descendants().iter().any(&is_selected);
            empty_scans = if is_running { 0 } else { empty_scans + 1 };
            if empty_scans == EMPTY_SCANS {
                return;
            }
            time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Waits for the processes that may belong to the job, and warns of those that are left at
    /// `deadline`. They are never signalled, because they may also belong to someone else.
    pub(super) async fn wait_for_unknown_orphans(&mut self, deadline: Instant) {
        let mut orphans = self.family.unknown_orphans();
        while !orphans.is_empty() && Instant::now() < deadline {
            time::sleep(POLL_INTERVAL).await;
            // Search again, because an orphan that exits can leave its own children as orphans. A
            // new orphan with our variables comes from the calling script, which may start more.
            let earlier: Vec<u32> = orphans.iter().map(|orphan| orphan.id).collect();
            orphans = self.family.unknown_orphans();
            orphans.retain(|orphan| earlier.contains(&orphan.id) || !orphan.has_our_variables());
        }
        // A descendant that had kept its environment would have the family's variable, and be
        // known.
        orphans.retain(|orphan| !orphan.has_our_variables());
        self.warn_of("these processes are still running, and may belong to the command", &orphans);
    }

    /// Warns with the IDs of the processes, if there are any.
    pub(super) fn warn_of(&self, message: &str, processes: &[Process]) {
        if !processes.is_empty() {
            self.reporter.warn_always(&format!("{message}: {}", id_list(processes)));
        }
    }

    /// Does nothing once the child has been waited for, because its ID may have been reused.
    pub(super) fn send_to_child(&self, request: Request) {
        if let Some(id) = self.child.id() {
            family::send(id, request);
        }
    }

    /// Does nothing unless the child is running, and leads a process group of its own.
    fn send_to_own_group(&self, request: Request) {
        if let Some(id) = self.child.id() {
            family::send_to_group(id, request);
        }
    }

    /// Sends the signal to each step that is still running and has not received it. Skips the steps
    /// of a nested etcdtool.
    pub(super) fn send_to_running(&mut self, steps: &[Process], signal: Signal, reached: Reached) {
        for process in self.family.own_descendants() {
            if process.is_among(steps) && !reached.includes(process.id) {
                self.is_cut_short |= !process.ignores(signal);
                family::send(process.id, Request::End(signal));
            }
        }
    }
}

pub(super) fn id_list(processes: &[Process]) -> String {
    let ids: Vec<String> = processes.iter().map(|it| it.id.to_string()).collect();
    ids.join(", ")
}
