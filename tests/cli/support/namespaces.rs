//! Linux namespaces, which Ubuntu and most containers deny to an ordinary user.

use super::{Program, skip};

/// Runs the rest of a command line where it sees no other processes of this machine.
const OWN_PROCESSES: [&str; 3] = ["unshare", "-rfp", "--mount-proc"];

/// Skips the test unless this beginning of a command line, such as `unshare -rn`, can run a
/// program.
pub(crate) fn require_namespaces(unshare: &[&str]) {
    let probe = Program::new("env", unshare.iter().chain(&["true"]));
    if probe.run().code != 0 {
        skip("needs the permission to create namespaces");
    }
}

impl Program {
    /// Hides all other processes of this machine from the program, or skips the test.
    pub(crate) fn without_other_processes(self) -> Self {
        require_namespaces(&OWN_PROCESSES);
        self.started_by(&OWN_PROCESSES)
    }
}
