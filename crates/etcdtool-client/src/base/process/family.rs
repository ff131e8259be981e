//! A child process and its descendants, such as the running step of a script.
//!
//! They are found through Linux's `/proc`, because a separate process group would hide them from
//! Ctrl-C and from programs that kill our group. A process belongs to the family if its parent
//! does, or if its environment has the family's variable. The variable identifies a process whose
//! parent has already died. Regular scans find most of the processes that clear their environment,
//! such as `sudo`, while their parent is still alive. On other systems a family is empty.

use std::collections::HashSet;
use std::fs;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};

use super::signals::{Request, Signal};

/// The beginning of each family's variable. The ID of the process that owns the family follows.
const VARIABLE_PREFIX: &str = "_ETCDTOOL_JOB_";
/// Limits how often a scan lists `/proc`, because a busy machine always has new processes.
const MAX_LISTINGS: usize = 10;
/// With more new process IDs than this, listing `/proc` is usually cheaper than trying each ID.
const MAX_NEW_IDS: u32 = 1000;

pub(super) struct Family {
    child: Option<u32>,
    /// The name of the variable that the descendants inherit.
    variable: String,
    /// When the child started, in the clock ticks of `/proc`; `None` if `/proc` cannot be used.
    start: Option<u64>,
    /// The newest process ID at the last periodic scan; `None` if the system does not report it.
    newest_id: Option<u32>,
    /// Parents come before their children.
    processes: Vec<Process>,
    /// Whether [`Family::descendants`] leaves out daemons, so that they are not awaited or ended.
    pub(super) spares_daemons: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Process {
    pub(super) id: u32,
    parent: u32,
    group: u32,
    session: u32,
    /// The start time, which distinguishes a later process with the same ID.
    start: u64,
    /// A bit for each signal that the process ignores.
    ignored: u64,
    is_zombie: bool,
}

/// A new name for a family's variable. Each family has its own name, so that a nested family still
/// belongs to the outer one.
pub(super) fn new_variable() -> String {
    static COUNT: AtomicU64 = AtomicU64::new(0);
    let time = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let count = COUNT.fetch_add(1, Ordering::Relaxed);
    let owner = std::process::id();
    format!("{VARIABLE_PREFIX}{owner}_{:x}_{count}", time.as_nanos())
}

impl Family {
    /// The family of a child that has just started with `variable` in its environment.
    pub(super) fn new(child: Option<u32>, variable: String) -> Self {
        let process = if can_find_descendants() { child.and_then(Process::read) } else { None };
        Self {
            child,
            variable,
            start: process.map(|it| it.start),
            // An emulated `/proc` reports 0, or an ID from outside of the container.
            newest_id: child.filter(|_| ids_between(child, newest_id()).is_some()),
            processes: process.into_iter().collect(),
            spares_daemons: false,
        }
    }

    #[cfg(unix)]
    pub(super) fn variable(&self) -> &str {
        &self.variable
    }

    /// Whether Ctrl-C reaches the process. That includes a group which the child leads, because a
    /// child such as `timeout` passes the signal on.
    pub(super) fn is_reached_by_ctrl_c(&self, process: &Process) -> bool {
        let is_in_child_group = Some(process.group) == self.child && process.is_in_our_session();
        !process.ignores(Signal::Interrupt) && (is_in_child_group || is_in_our_group(process.id))
    }

    /// Whether daemons are spared, and the process has left both our session and the child's.
    pub(super) fn is_spared(&self, process: &Process) -> bool {
        self.spares_daemons && Some(process.session) != self.child && !process.is_in_our_session()
    }

    /// Adds the new children of known processes, and removes the processes that have ended. Reads
    /// only the IDs that were assigned since the last call, unless they have wrapped around.
    pub(super) fn track(&mut self) {
        let previous = self.newest_id;
        self.newest_id = previous.and(newest_id());
        let ids = match ids_between(previous, self.newest_id) {
            Some(new) => new.chain(self.processes.iter().map(|it| it.id)).collect(),
            None => process_ids(),
        };
        self.scan(false, || ids.clone());
    }

    /// The processes as the last scan has seen them, including the child.
    pub(super) fn last_seen(&self) -> &[Process] {
        &self.processes
    }

    /// The running processes other than the child, including those whose parent has died. Parents
    /// come first.
    pub(super) fn descendants(&mut self) -> Vec<Process> {
        self.scan(true, process_ids);
        let others = self.processes.iter().filter(|it| Some(it.id) != self.child);
        others.filter(|it| !self.is_spared(it)).copied().collect()
    }

    /// The descendants without the jobs of a nested etcdtool. The nested etcdtool must end its
    /// processes itself, because a second signal could abort their clean-up, or let the last stage
    /// of a pipeline see the end of an incomplete input.
    pub(super) fn own_descendants(&mut self) -> Vec<Process> {
        let all = self.descendants();
        // The nested etcdtools, and then also their descendants.
        let mut nested = HashSet::new();
        for process in &all {
            nested.extend(self.nested_owners(process));
        }
        let mut own = Vec::new();
        for process in all {
            // Check the variables too, because a step loses its parent when its script dies.
            if nested.contains(&process.parent) || !self.nested_owners(&process).is_empty() {
                nested.insert(process.id);
            } else {
                own.push(process);
            }
        }
        own
    }

    /// The running etcdtools of this family to whose jobs the process belongs.
    fn nested_owners(&self, process: &Process) -> Vec<u32> {
        let mut owners = process.job_owners();
        owners.retain(|owner| self.processes.iter().any(|it| it.id == *owner));
        owners
    }

    /// The orphans in our process group that are younger than the child, but not known to be its
    /// descendants. They may be the steps of a script that has cleared its environment and died, or
    /// belong to the script that has started us.
    pub(super) fn unknown_orphans(&mut self) -> Vec<Process> {
        let (Some(start), Some(ours)) = (self.start, Process::read(std::process::id())) else {
            return Vec::new();
        };
        let known = self.descendants();
        let mut group = running();
        group.retain(|it| it.group == ours.group);
        let mut orphans = Vec::new();
        for process in &group {
            let is_orphan = group.iter().all(|it| it.id != process.parent);
            let is_known = known.iter().any(|it| it.id == process.id);
            // A clock tick is 10 ms, so order the processes within one tick by their IDs.
            let is_younger = (process.start, Some(process.id)) > (start, self.child);
            if is_orphan && !is_known && is_younger {
                orphans.push(*process);
            }
        }
        orphans
    }

    fn scan(&mut self, finds_orphans: bool, list_ids: impl Fn() -> Vec<u32>) {
        let Some(start) = self.start else {
            return;
        };

        let known: HashSet<_> = self.processes.iter().map(Process::identity).collect();
        let mut found = Vec::new();
        let mut others = Vec::new();
        let mut listed = HashSet::new();
        // A process can fork and exit after `/proc` was listed, which leaves an unlisted orphan. So
        // list `/proc` again until there is no new process.
        let listings = if finds_orphans { MAX_LISTINGS } else { 1 };
        for _ in 0..listings {
            let mut ids = list_ids();
            ids.retain(|id| listed.insert(*id));
            if ids.is_empty() {
                break;
            }
            for process in ids.into_iter().filter_map(Process::read) {
                if process.is_zombie || process.start < start {
                    continue;
                }
                let is_ours = known.contains(&process.identity())
                    || finds_orphans && process.variables().contains(&self.variable);
                if is_ours {
                    found.push(process);
                } else {
                    others.push(process);
                }
            }
        }

        found.sort_by_key(|it| (it.start, it.id));
        others.sort_by_key(|it| (it.start, it.id));
        loop {
            let parents: HashSet<u32> = found.iter().map(|it| it.id).collect();
            let count = found.len();
            found.extend(others.extract_if(.., |it| parents.contains(&it.parent)));
            if found.len() == count {
                break;
            }
        }
        self.processes = found;
    }
}

/// Whether a signal to our process group reaches the process.
#[cfg(unix)]
pub(super) fn is_in_our_group(id: u32) -> bool {
    use rustix::process::{getpgid, getpgrp};
    pid(id).is_some_and(|id| getpgid(Some(id)) == Ok(getpgrp()))
}

/// The events of a console reach all its processes.
#[cfg(not(unix))]
pub(super) fn is_in_our_group(_: u32) -> bool {
    true
}

/// The IDs of the processes that a child of this process has started itself.
pub(super) fn children_of(child: u32) -> Vec<u32> {
    let all = if can_find_descendants() { running() } else { Vec::new() };
    all.iter().filter(|it| it.parent == child).map(|it| it.id).collect()
}

/// Whether `/proc` exists and belongs to our PID namespace, so that descendants can be found.
pub fn can_find_descendants() -> bool {
    fs::read_link("/proc/self").is_ok_and(|id| id.as_os_str() == &*std::process::id().to_string())
}

fn process_ids() -> Vec<u32> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok()).collect()
}

/// The process ID that the system has assigned last.
fn newest_id() -> Option<u32> {
    fs::read_to_string("/proc/loadavg").ok()?.split_whitespace().nth(4)?.parse().ok()
}

fn ids_between(first: Option<u32>, last: Option<u32>) -> Option<impl Iterator<Item = u32>> {
    (last?.checked_sub(first?)? <= MAX_NEW_IDS).then_some(first?..=last?)
}

fn running() -> Vec<Process> {
    process_ids().into_iter().filter_map(Process::read).filter(|it| !it.is_zombie).collect()
}

impl Process {
    fn read(id: u32) -> Option<Self> {
        let stat = fs::read(format!("/proc/{id}/stat")).ok()?;
        Self::parse(id, &String::from_utf8_lossy(&stat))
    }

    /// Parses `/proc/ID/stat`. Returns `None` for a thread, which has no exit signal.
    fn parse(id: u32, stat: &str) -> Option<Self> {
        // Split at the last parenthesis, because the process name before it can contain any
        // character.
        let (_, fields) = stat.rsplit_once(") ")?;
        let fields: Vec<&str> = fields.split(' ').collect();
        // proc(5) numbers the fields from 1, and the first two are the ID and the name.
        let field = |number: usize| fields.get(number - 3).copied();
        if field(38) == Some("-1") {
            return None;
        }
        Some(Self {
            id,
            // A process whose main thread has exited also has the state Z, but it still has other
            // threads.
            is_zombie: field(3)? == "Z" && field(20)? == "1",
            parent: field(4)?.parse().ok()?,
            group: field(5)?.parse().ok()?,
            session: field(6)?.parse().ok()?,
            start: field(22)?.parse().ok()?,
            ignored: field(33)?.parse().ok()?,
        })
    }

    fn identity(&self) -> (u32, u64) {
        (self.id, self.start)
    }

    pub(super) fn is_among(&self, processes: &[Self]) -> bool {
        processes.iter().any(|it| it.identity() == self.identity())
    }

    pub(super) fn is_running(&self) -> bool {
        Self::read(self.id).is_some_and(|now| now.start == self.start && !now.is_zombie)
    }

    /// Whether the process has stayed in our session, which a daemon leaves.
    pub(super) fn is_in_our_session(&self) -> bool {
        Self::read(std::process::id()).is_some_and(|ours| ours.session == self.session)
    }

    /// Whether the process has inherited the same variables as this one, instead of clearing its
    /// environment. Our own settings do not count, because they are often set for etcdtool alone.
    pub(super) fn has_our_variables(&self) -> bool {
        const KEPT_WHEN_CLEARING: [&str; 9] =
            ["_", "HOME", "LANG", "LOGNAME", "PATH", "PWD", "SHELL", "TERM", "USER"];
        let mut ours = Self::read(std::process::id()).map(|it| it.variables()).unwrap_or_default();
        ours.retain(|name| {
            !name.starts_with("ETCD") && !KEPT_WHEN_CLEARING.contains(&name.as_str())
        });
        let variables = self.variables();
        !ours.is_empty() && ours.iter().all(|name| variables.contains(name))
    }

    /// The names of the process's variables; empty for another user's process.
    fn variables(&self) -> Vec<String> {
        let environment = fs::read(format!("/proc/{}/environ", self.id)).unwrap_or_default();
        let environment = String::from_utf8_lossy(&environment);
        let entries = environment.split('\0').filter_map(|entry| entry.split_once('='));
        entries.map(|(name, _)| name.to_owned()).collect()
    }

    /// The IDs of the etcdtools to whose jobs the process belongs.
    fn job_owners(&self) -> Vec<u32> {
        let mut owners = Vec::new();
        for name in self.variables() {
            if let Some(rest) = name.strip_prefix(VARIABLE_PREFIX)
                && let Some((owner, _)) = rest.split_once('_')
                && let Ok(owner) = owner.parse()
            {
                owners.push(owner);
            }
        }
        owners
    }

    pub(super) fn ignores(&self, signal: Signal) -> bool {
        self.ignored & (1 << (signal.number() - 1)) != 0
    }
}

/// Sends a signal to one process. Ignores errors: the process may have just exited, or belong to
/// another user.
#[cfg(unix)]
pub(super) fn send(id: u32, request: Request) {
    if let Some(id) = pid(id) {
        let _ = rustix::process::kill_process(id, signal(request));
    }
}

/// Sends a signal to the process group that `leader` leads. Does nothing if there is no such group.
#[cfg(unix)]
pub(super) fn send_to_group(leader: u32, request: Request) {
    if let Some(leader) = pid(leader) {
        let _ = rustix::process::kill_process_group(leader, signal(request));
    }
}

#[cfg(unix)]
fn pid(id: u32) -> Option<rustix::process::Pid> {
    rustix::process::Pid::from_raw(i32::try_from(id).ok()?)
}

#[cfg(unix)]
fn signal(request: Request) -> rustix::process::Signal {
    use rustix::process;
    match request {
        Request::End(Signal::Interrupt) => process::Signal::INT,
        Request::End(Signal::Terminate) => process::Signal::TERM,
        Request::End(Signal::Hangup) => process::Signal::HUP,
        Request::Quit => process::Signal::QUIT,
        Request::User1 => process::Signal::USR1,
        Request::User2 => process::Signal::USR2,
        Request::Freeze => process::Signal::STOP,
        Request::Kill => process::Signal::KILL,
    }
}

/// Windows has no signals; the events of a console reach all its processes.
#[cfg(not(unix))]
pub(super) fn send(_: u32, _: Request) {}

#[cfg(not(unix))]
pub(super) fn send_to_group(_: u32, _: Request) {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_follow_any_name() {
        let stat = "7 (a) Z (b) S 5 6 5 0 -1 4194304 90 0 0 0 0 0 0 0 20 0 1 0 4711 2654208 226 9 0 0 0 0 0 0 0 2 0";
        let process = Process::parse(7, stat).unwrap();
        assert_eq!((process.parent, process.group, process.start), (5, 6, 4711));
        assert!(process.ignores(Signal::Interrupt) && !process.ignores(Signal::Hangup));
        assert!(!process.is_zombie);
        assert!(Process::parse(7, &stat.replace(") S", ") Z")).unwrap().is_zombie);
    }
}
