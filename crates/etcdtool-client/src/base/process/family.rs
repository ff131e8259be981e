//! A child process and its descendants, such as the running step of a script.
//!
//! They are tracked through Linux's `/proc`, because a separate process group would hide them from Ctrl-C and from programs that
//! kill our group. On other systems a family is empty.

use std::fs;

use tokio::process::Child;

use super::signals::Signal;

pub(super) struct Family {
    child: Option<u32>,
    processes: Vec<Process>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Process {
    id: u32,
    parent: u32,
    /// The start time, which distinguishes a later process with the same ID.
    start: u64,
}

impl Family {
    /// Finds the child's descendants. Call it before the child exits, because they are reparented then.
    pub(super) fn of(child: &Child) -> Self {
        // Check the parent too, because `/proc` may belong to another PID namespace.
        let is_child = |it: &Process| Some(it.id) == child.id() && it.parent == std::process::id();
        let mut family = Self {
            child: child.id(),
            processes: running().into_iter().filter(is_child).collect(),
        };
        family.update();
        family
    }

    pub(super) fn is_running(&mut self) -> bool {
        self.update();
        !self.processes.is_empty()
    }

    /// Sends the signal, or SIGKILL for `None`, to each process but the child.
    pub(super) fn signal_descendants(&mut self, signal: Option<Signal>) {
        self.update();
        for process in self.processes.iter().filter(|it| Some(it.id) != self.child) {
            send(process.id, signal);
        }
    }

    /// Removes the processes that have ended, and adds the new ones.
    pub(super) fn update(&mut self) {
        if self.processes.is_empty() {
            return;
        }
        let is_known = |it: &Process| {
            self.processes
                .iter()
                .any(|old| (old.id, old.start) == (it.id, it.start))
        };
        let (mut known, mut others): (Vec<_>, Vec<_>) = running().into_iter().partition(is_known);
        while let Some(found) = others
            .iter()
            .position(|it| known.iter().any(|parent| parent.id == it.parent))
        {
            known.push(others.swap_remove(found));
        }
        self.processes = known;
    }
}

/// The IDs of the processes that a child of this process has started itself.
pub(super) fn children_of(child: u32) -> Vec<u32> {
    let all = running();
    // Check the parent too, because `/proc` may belong to another PID namespace.
    let is_own = all
        .iter()
        .any(|it| it.id == child && it.parent == std::process::id());
    let children = all.iter().filter(|it| is_own && it.parent == child);
    children.map(|it| it.id).collect()
}

fn running() -> Vec<Process> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let processes = entries.filter_map(|entry| {
        let id = entry.file_name().to_str()?.parse().ok()?;
        let stat = fs::read(entry.path().join("stat")).ok()?;
        Process::parse(id, &String::from_utf8_lossy(&stat))
    });
    processes.collect()
}

impl Process {
    /// Reads `/proc/ID/stat`. None for a process that has ended.
    fn parse(id: u32, stat: &str) -> Option<Self> {
        // Split at the last parenthesis, because the process name before it can contain any character.
        let (_, fields) = stat.rsplit_once(") ")?;
        let mut fields = fields.split(' ');
        fields.next().filter(|state| *state != "Z")?;
        Some(Self {
            id,
            parent: fields.next()?.parse().ok()?,
            start: fields.nth(17)?.parse().ok()?,
        })
    }
}

/// Sends the signal to one process, or SIGKILL for `None`.
#[cfg(unix)]
pub(super) fn send(id: u32, signal: Option<Signal>) {
    use rustix::process::{self, Pid};
    let signal = match signal {
        Some(Signal::Interrupt) => process::Signal::INT,
        Some(Signal::Terminate) => process::Signal::TERM,
        Some(Signal::Hangup) => process::Signal::HUP,
        None => process::Signal::KILL,
    };
    let id = i32::try_from(id).ok().and_then(Pid::from_raw);
    // Ignore errors: the process may have just exited, or belong to another user.
    let _ = id.map(|id| process::kill_process(id, signal));
}

/// Windows has no signals; the events of a console reach all its processes.
#[cfg(not(unix))]
pub(super) fn send(_: u32, _: Option<Signal>) {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parent_and_start_follow_any_name() {
        let stat = "7 (a) Z (b) S 5 7 5 0 -1 4194304 90 0 0 0 0 0 0 0 20 0 1 0 4711 2654208 226";
        let (id, parent, start) = (7, 5, 4711);
        assert_eq!(Process::parse(7, stat), Some(Process { id, parent, start }));
        assert_eq!(Process::parse(7, &stat.replace(") S", ") Z")), None);
    }
}
