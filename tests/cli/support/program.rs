//! Programs that run to their end: ours by either of its names, and the real etcdctl.

use std::ffi::{OsStr, OsString};
use std::fmt;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::{OnceLock, mpsc};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};

use super::cluster::Cluster;
use super::environment::{isolated_command, scratch};
use super::runner::{IS_TEST, log_for_runner};
use super::versions::Version;

/// The first output of a program after [`Program::announced`].
pub(crate) const ANNOUNCEMENT: &str = "-- started --\r\n";

/// How long [`Program::run`] waits. Benchmarks have no limit, because their data can have any size.
const RUN_TIMEOUT: Duration = if IS_TEST { Duration::from_mins(10) } else { Duration::MAX };

/// A program that has not started yet.
pub(crate) struct Program {
    command: Command,
    stdin: Vec<u8>,
}

/// The program under test. `BENCH_PROGRAM` can name another build of it.
pub(crate) fn binary() -> &'static Path {
    static BINARY: OnceLock<PathBuf> = OnceLock::new();
    BINARY.get_or_init(|| {
        let built = env!("CARGO_BIN_EXE_etcdtool").into();
        std::env::var_os("BENCH_PROGRAM").map_or(built, PathBuf::from)
    })
}

/// `etcdtool` with the cluster's environment variables.
pub(crate) fn tool<I: IntoIterator<Item: AsRef<OsStr>>>(server: &Cluster, arguments: I) -> Program {
    Program::new(binary(), arguments).at(server)
}

/// `etcdtool` without a cluster's environment variables.
pub(crate) fn offline<I: IntoIterator<Item: AsRef<OsStr>>>(arguments: I) -> Program {
    Program::new(binary(), arguments)
}

/// Our program as `etcdctl`, with the cluster's environment variables.
pub(crate) fn drop_in<I: IntoIterator<Item: AsRef<OsStr>>>(
    server: &Cluster,
    arguments: I,
) -> Program {
    tool_as("etcdctl", arguments).at(server)
}

/// Our program with this name, without a cluster's environment variables.
pub(crate) fn tool_as<I: IntoIterator<Item: AsRef<OsStr>>>(name: &str, arguments: I) -> Program {
    if name == "etcdtool" {
        return offline(arguments);
    }
    Program::new(links().join(name), arguments)
}

/// The real etcdctl of this version, with the cluster's environment variables.
pub(crate) fn etcdctl<I: IntoIterator<Item: AsRef<OsStr>>>(
    version: &Version,
    server: &Cluster,
    arguments: I,
) -> Program {
    offline_etcdctl(version, arguments).at(server)
}

/// The real etcdctl of this version, without a cluster's environment variables.
pub(crate) fn offline_etcdctl<I: IntoIterator<Item: AsRef<OsStr>>>(
    version: &Version,
    arguments: I,
) -> Program {
    Program::new(version.program("etcdctl"), arguments)
}

/// A folder with symbolic links to our program, one for each name that it supports.
fn links() -> &'static PathBuf {
    static LINKS: OnceLock<PathBuf> = OnceLock::new();
    LINKS.get_or_init(|| {
        let folder = scratch().join(format!("drop-in-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        for name in ["etcdctl", "etcdutl"] {
            let link = folder.join(name);
            let _ = std::fs::remove_file(&link);
            std::os::unix::fs::symlink(binary(), &link).unwrap();
        }
        folder
    })
}

impl Program {
    /// The program in the environment of [`isolated_command`].
    pub(crate) fn new<I: IntoIterator<Item: AsRef<OsStr>>>(
        program: impl AsRef<OsStr>,
        arguments: I,
    ) -> Self {
        let mut command = isolated_command(program);
        command.args(arguments);
        Self { command, stdin: Vec::new() }
    }

    /// Adds the cluster's environment variables.
    pub(crate) fn at(mut self, server: &Cluster) -> Self {
        self.command.envs(&server.environment);
        self
    }

    pub(crate) fn env(mut self, name: &str, value: impl AsRef<OsStr>) -> Self {
        self.command.env(name, value);
        self
    }

    pub(crate) fn without_env(mut self, name: &str) -> Self {
        self.command.env_remove(name);
        self
    }

    pub(crate) fn in_folder(mut self, folder: &Path) -> Self {
        self.command.current_dir(folder);
        self
    }

    /// Sets the program's standard input.
    pub(crate) fn stdin(mut self, bytes: impl Into<Vec<u8>>) -> Self {
        self.stdin = bytes.into();
        self
    }

    /// Makes a shell print [`ANNOUNCEMENT`] on the terminal right before it starts the program.
    pub(crate) fn announced(self) -> Self {
        let script = format!("echo '{}'; exec \"$@\"", ANNOUNCEMENT.trim_end());
        self.started_by(&["sh", "-c", &script, "sh"])
    }

    /// Makes the terminal show the input at first, as terminals of people do. `Terminal` turns that
    /// off.
    pub(crate) fn with_echo(self) -> Self {
        self.started_by(&["sh", "-c", "stty echo; exec \"$@\"", "sh"])
    }

    /// Sets the width of the terminal first.
    pub(crate) fn with_columns(self, columns: usize) -> Self {
        self.with_size(40, columns)
    }

    /// Sets the size of the terminal first.
    pub(crate) fn with_size(self, rows: usize, columns: usize) -> Self {
        let script = format!("stty rows {rows} columns {columns}; exec \"$@\"");
        self.started_by(&["sh", "-c", &script, "sh"])
    }

    /// Runs the program without a controlling terminal, like cron.
    pub(crate) fn without_terminal(self) -> Self {
        self.started_by(&["setsid", "--wait"])
    }

    /// Makes the permissions of files apply to the program, even if root runs the tests.
    pub(crate) fn without_privileges(self) -> Self {
        if !rustix::process::geteuid().is_root() {
            return self;
        }
        let capabilities = "-dac_override,-dac_read_search";
        self.started_by(&["setpriv", "--bounding-set", capabilities, "--inh-caps", capabilities])
    }

    /// Runs the program through another one, whose command line begins with `words`.
    pub(crate) fn started_by(self, words: &[&str]) -> Self {
        let mut command = Command::new(words[0]);
        command.env_clear();
        command.args(&words[1..]);
        command.arg(self.command.get_program());
        command.args(self.command.get_args());
        for (name, value) in self.command.get_envs() {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
        if let Some(folder) = self.command.get_current_dir() {
            command.current_dir(folder);
        }
        let stdin = self.stdin;
        Self { command, stdin }
    }

    /// The command itself, for tests that act while it runs.
    pub(crate) fn command(mut self) -> Command {
        self.log_command();
        super::child_output::capture(&mut self.command);
        self.command
    }

    /// `scripts/test` checks that each command has run.
    fn log_command(&self) {
        let words = std::iter::once(self.command.get_program()).chain(self.command.get_args());
        let mut words = words.skip_while(|word| *word != binary()).skip(1);
        let command = words.next().unwrap_or_default();
        if !command.is_empty() && words.all(|word| word != "--help" && word != "-h") {
            log_for_runner(&format!("ran {}", command.display()));
        }
    }

    /// Runs the program and waits for its end.
    pub(crate) fn run(self) -> Finished {
        self.run_with_timeout(RUN_TIMEOUT)
    }

    /// Like [`Self::run`]. After the timeout, it kills the program and fails the test.
    pub(crate) fn run_with_timeout(mut self, timeout: Duration) -> Finished {
        let line: Vec<OsString> = std::iter::once(self.command.get_program())
            .chain(self.command.get_args())
            .map(OsStr::to_owned)
            .collect();
        let mut child = self
            .command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut stdin = child.stdin.take().unwrap();
        let bytes = std::mem::take(&mut self.stdin);
        // A program that doesn't read its input may close it early.
        std::thread::spawn(move || drop(stdin.write_all(&bytes)));

        let pid = Pid::from_child(&child);
        let (sender, outputs) = mpsc::channel();
        std::thread::spawn(move || drop(sender.send(child.wait_with_output().unwrap())));
        let Ok(output) = outputs.recv_timeout(timeout) else {
            let _ = kill_process(pid, Signal::KILL);
            let output = match outputs.recv_timeout(Duration::from_secs(2)) {
                Ok(output) => format!("{output:?}"),
                Err(_) => "one of its child processes keeps its output open".to_owned(),
            };
            panic!("{line:?} has not ended after {timeout:?}: {output}");
        };

        // The other codes are for errors before a result.
        if [0, 5, 6].contains(&code(output.status)) {
            self.log_command();
        }
        Finished { line, code: code(output.status), stdout: output.stdout, stderr: output.stderr }
    }
}

/// The exit code as a shell reports it: 128 plus the signal's number after a signal.
pub(super) fn code(status: ExitStatus) -> i32 {
    use std::os::unix::process::ExitStatusExt;
    status.code().unwrap_or_else(|| 128 + status.signal().unwrap())
}

/// A program that has ended. Its `Display` form has the command line, the exit code, stdout and
/// stderr.
pub(crate) struct Finished {
    line: Vec<OsString>,
    pub(crate) code: i32,
    pub(crate) stdout: Vec<u8>,
    pub(crate) stderr: Vec<u8>,
}

impl Finished {
    pub(crate) fn stdout_text(&self) -> &str {
        std::str::from_utf8(&self.stdout).expect("stdout is text")
    }

    pub(crate) fn stderr_text(&self) -> &str {
        std::str::from_utf8(&self.stderr).expect("stderr is text")
    }

    /// Standard output as JSON.
    pub(crate) fn json(&self) -> serde_json::Value {
        serde_json::from_slice(&self.stdout).unwrap_or_else(|error| panic!("{error} in {self}"))
    }

    /// Fails the test unless the program exited with this code. An unknown flag or command fails
    /// it, too: otherwise a test of a wrong command line would still pass if the flag were removed.
    pub(crate) fn expect(self, code: i32) -> Self {
        assert_eq!(self.code, code, "{self}");
        assert!(!self.is_unknown(), "{self}");
        self
    }

    /// Fails the test unless the program refused an unknown flag or command with this exit code.
    pub(crate) fn expect_unknown(self, code: i32) -> Self {
        assert!(self.code == code && self.is_unknown(), "{self}");
        self
    }

    fn is_unknown(&self) -> bool {
        let error = String::from_utf8_lossy(&self.stderr);
        ["unknown flag", "unknown command"].iter().any(|it| error.contains(it))
    }

    /// The exit code, stdout and stderr.
    pub(crate) fn snapshot(&self) -> String {
        let (out, err) =
            (String::from_utf8_lossy(&self.stdout), String::from_utf8_lossy(&self.stderr));
        format!("code: {}\n--- stdout\n{out}--- stderr\n{err}", self.code)
    }
}

impl fmt::Display for Finished {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words: Vec<_> = self.line.iter().map(|word| word.to_string_lossy()).collect();
        write!(f, "$ {}\n{}", words.join(" "), self.snapshot())
    }
}
