//! Detects whether the pipeline that feeds this process was typed at a shell prompt or run by a
//! script.

/// A pipeline in the foreground of the terminal on stderr.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pipeline {
    /// A shell has read the line from the terminal.
    Typed,
    /// A person may have typed it, as after `ssh -t` or with `sudo`. An unattended script looks the
    /// same.
    Unclear,
}

impl Pipeline {
    /// Classifies this process's pipeline. `None` if stdin is not a pipe in the foreground, or a
    /// script certainly runs the command.
    #[cfg(unix)]
    pub fn of_process() -> Option<Self> {
        use rustix::fs::{FileType, fstat};
        use rustix::process::{getppid, getsid};

        let stdin = fstat(rustix::stdio::stdin()).map(|it| FileType::from_raw_mode(it.st_mode));
        if stdin != Ok(FileType::Fifo) || !is_in_foreground() {
            return None;
        }
        let parent = getppid()?;
        let has_own_group = has_own_group();
        let has_prompt = has_prompt(parent);
        if has_own_group && has_prompt != Some(false) && reads_terminal(parent) {
            return Some(Self::Typed);
        }
        // The parent may be a subshell (a function or parentheses), which keeps its interactive
        // shell's command line. So `has_prompt` counts here even without a separate process group.
        let is_unclear = has_own_group || has_prompt == Some(true) || getsid(None) == Ok(parent);
        is_unclear.then_some(Self::Unclear)
    }

    #[cfg(not(unix))]
    pub fn of_process() -> Option<Self> {
        None
    }
}

/// Whether this process can read the terminal, and is not a step of a script.
#[cfg(unix)]
pub fn is_foreground_job() -> bool {
    is_in_foreground() && has_own_group()
}

#[cfg(not(unix))]
pub fn is_foreground_job() -> bool {
    true
}

/// Whether this process is in the terminal's foreground. A background job is stopped when it reads
/// the terminal.
#[cfg(unix)]
fn is_in_foreground() -> bool {
    rustix::termios::tcgetpgrp(rustix::stdio::stderr()) == Ok(rustix::process::getpgrp())
}

/// Whether the process group differs from the parent's. Interactive shells create a group per
/// command line; scripts do not.
#[cfg(unix)]
fn has_own_group() -> bool {
    use rustix::process::{getpgid, getpgrp, getppid};
    getppid().is_none_or(|parent| getpgid(Some(parent)) != Ok(getpgrp()))
}

/// Whether the shell is interactive, which is needed because a script with `set -m` also creates
/// process groups. `None` on systems without `/proc`, where the process group is the only evidence.
#[cfg(unix)]
fn has_prompt(shell: rustix::process::Pid) -> Option<bool> {
    let line = std::fs::read(format!("/proc/{}/cmdline", shell.as_raw_nonzero()));
    cfg!(target_os = "linux").then(|| line.is_ok_and(|line| has_only_options(&line)))
}

/// Whether the standard input of the shell is the terminal on stderr, and not a script.
#[cfg(unix)]
fn reads_terminal(shell: rustix::process::Pid) -> bool {
    let input = rustix::fs::stat(format!("/proc/{}/fd/0", shell.as_raw_nonzero()));
    let terminal = rustix::fs::fstat(rustix::stdio::stderr());
    let [input, terminal] = [input, terminal].map(|it| it.map(|it| it.st_rdev));
    !cfg!(target_os = "linux") || (input.is_ok() && input == terminal)
}

/// Whether a shell's command line, whose words end with NUL, has neither a script nor the command
/// of `-c`.
#[cfg(unix)]
fn has_only_options(line: &[u8]) -> bool {
    const WITH_VALUE: [&[u8]; 5] = [b"-o", b"-O", b"--rcfile", b"--init-file", b"--init-command"];
    let words: Vec<_> = line.split(|byte| *byte == 0).filter(|it| !it.is_empty()).collect();
    words
        .iter()
        .zip(words.iter().skip(1))
        .all(|(before, word)| word.starts_with(b"-") || WITH_VALUE.contains(before))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn shell_with_a_script_or_a_command_has_no_prompt() {
        for (line, expected) in [
            ("-bash", true),
            ("zsh -i --login -o vi", true),
            ("bash --init-file editor.sh", true),
            ("bash --init-file editor.sh deploy.sh", false),
            ("bash -m deploy.sh", false),
            ("bash -ic ./deploy.sh", false),
            ("sudo etcdtool import -", false),
        ] {
            let words = line.replace(' ', "\0") + "\0";
            assert_eq!(has_only_options(words.as_bytes()), expected, "{line}");
        }
    }
}
