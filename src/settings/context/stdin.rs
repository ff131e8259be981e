//! Reads a command's data from standard input.

use std::io::{BufRead, BufReader, Read};
use std::sync::PoisonError;
use std::sync::atomic::Ordering;

use etcdtool_client::base::files;
use etcdtool_client::base::process::Pipeline;
use etcdtool_client::{Error, Result};
use tokio::sync::mpsc;

use super::{Context, Stdin};

impl Context {
    /// Prints that the program is waiting for input, if both standard input and stderr are
    /// terminals.
    pub fn announce_stdin(&self, what: &str) {
        if self.is_interactive() {
            let message = format!("reading {what} from standard input; press Ctrl-D to finish");
            self.reporter.status(&message);
        }
    }

    /// The limit for a value or a transaction that is read from a file or from standard input.
    pub fn request_limit(&self) -> u64 {
        let allowed = self.settings.connection.max_request_bytes;
        files::LARGE.max(allowed.unwrap_or(0) as u64)
    }

    /// All of standard input, which must not be larger than `limit`.
    pub fn read_stdin(&self, limit: u64) -> Result<Vec<u8>> {
        files::read_at_most(limit, &mut *self.lock_input()).map_err(unreadable)
    }

    /// Reads standard input line by line. `limit` applies to all lines together. The reader reads
    /// ahead, so a later reader may miss any input that was already available.
    pub fn line_reader(&self, limit: u64) -> LineReader<'_> {
        LineReader {
            stdin: BufReader::new(files::Limited::new(SharedStdin(self), limit)),
            undecoded: Some(self),
        }
    }

    /// Makes this and all later readers get UTF-8 if standard input has a byte-order mark.
    pub(super) fn decode_stdin(&self) -> Result<()> {
        if self.can_have_mark() {
            let mut stdin = self.lock_stdin();
            let raw = std::mem::replace(&mut *stdin, Box::new(std::io::empty()));
            *stdin = Box::new(files::TextStream::open(raw).map_err(unreadable)?);
        }
        Ok(())
    }

    /// False for a terminal, and for the drop-in, because etcdctl does not decode its input.
    fn can_have_mark(&self) -> bool {
        !self.terminals.stdin && !self.settings.mode.is_drop_in()
    }

    /// Streams the lines of standard input, including their line breaks. Later readers find
    /// standard input empty.
    pub fn lines(&self) -> mpsc::Receiver<Result<Vec<u8>>> {
        let mut stdin = self.take_stdin();
        let can_have_mark = self.can_have_mark();
        let is_drop_in = self.settings.mode.is_drop_in();
        // Read only a few lines ahead, because a fast writer would otherwise fill the memory.
        let (sender, receiver) = mpsc::channel(16);
        // Reading cannot be cancelled: the thread ends with the input or with the process.
        std::thread::spawn(move || {
            if can_have_mark {
                match files::TextStream::open(stdin) {
                    Ok(text) => stdin = Box::new(text),
                    Err(error) => {
                        let _ = sender.blocking_send(Err(unreadable(error)));
                        return;
                    }
                }
            }
            let mut stdin = BufReader::new(files::Limited::new(stdin, files::SMALL));
            loop {
                let read = read_line(&mut stdin);
                // The limit applies to each line, because the input can go on for days.
                stdin.get_mut().renew();
                let is_over = match &read {
                    // etcdctl drops a last line without a break.
                    Ok(line) if is_drop_in => !line.ends_with(b"\n"),
                    Ok(line) => line.is_empty(),
                    Err(error) => is_drop_in && error.kind() != std::io::ErrorKind::FileTooLarge,
                };
                if is_over || sender.blocking_send(read.map_err(unreadable)).is_err() {
                    return;
                }
            }
        });
        receiver
    }

    /// Takes the rest of standard input. Later readers find it empty.
    pub fn take_stdin(&self) -> Stdin {
        let stdin = std::mem::replace(&mut *self.lock_input(), Box::new(std::io::empty()));
        Box::new(BufReader::new(stdin))
    }

    /// Waits for the first data on standard input if a prompt may follow, because until then the
    /// other end of the pipe may be using the terminal, as ssh does for a password. For commands
    /// that prompt before they read.
    pub fn expect_input(&self) {
        let mut stdin = self.lock_stdin();
        let unbuffered = std::mem::replace(&mut *stdin, Box::new(std::io::empty()));
        let mut buffered = BufReader::new(unbuffered);
        self.wait_for_data(&mut buffered);
        *stdin = Box::new(buffered);
    }

    /// Like [`Context::expect_input`] for a snapshot, which is read from the standard input of the
    /// process instead of this context.
    pub fn expect_snapshot(&self) {
        self.wait_for_data(&mut std::io::stdin().lock());
    }

    fn wait_for_data(&self, stdin: &mut dyn BufRead) {
        // Ignore errors and empty input here, because the code that reads the data reports them.
        if self.pipeline().is_some() && stdin.fill_buf().is_ok_and(|data| !data.is_empty()) {
            self.reads_stdin.store(true, Ordering::Relaxed);
        }
    }

    /// Where the pipe on standard input comes from, if a person may have typed it. `None` in CI,
    /// since some CI jobs have a terminal.
    pub(super) fn pipeline(&self) -> Option<Pipeline> {
        let may_be_typed = !self.terminals.stdin
            && self.terminals.stderr
            && self.settings.mode.is_native()
            && !self.environment.is_ci();
        if may_be_typed { Pipeline::of_process() } else { None }
    }

    fn lock_input(&self) -> std::sync::MutexGuard<'_, Stdin> {
        self.reads_stdin.store(true, Ordering::Relaxed);
        self.lock_stdin()
    }

    pub(super) fn lock_stdin(&self) -> std::sync::MutexGuard<'_, Stdin> {
        self.stdin.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The lines of standard input.
pub struct LineReader<'a> {
    stdin: BufReader<files::Limited<SharedStdin<'a>>>,
    /// Set until the first line is read. Looking for a byte-order mark waits for input, so it must
    /// not come before the prompt.
    undecoded: Option<&'a Context>,
}

impl LineReader<'_> {
    /// The next line including its line break, or nothing at the end.
    pub fn line(&mut self) -> Result<Vec<u8>> {
        if let Some(cx) = self.undecoded.take() {
            cx.decode_stdin()?;
        }
        read_line(&mut self.stdin).map_err(unreadable)
    }

    /// Whether another line, even a blank one, has already been read ahead.
    pub fn has_buffered_line(&self) -> bool {
        self.stdin.buffer().contains(&b'\n')
    }

    /// Whether further text has already been read ahead. Never waits for input.
    pub fn has_buffered_text(&self) -> bool {
        !self.stdin.buffer().trim_ascii().is_empty()
    }
}

/// Reads a context's standard input, and locks it only during each read so that other readers can
/// use it in between.
struct SharedStdin<'a>(&'a Context);

impl Read for SharedStdin<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        self.0.lock_input().read(buffer)
    }
}

/// The next line with its line break.
fn read_line(input: &mut dyn BufRead) -> std::io::Result<Vec<u8>> {
    let mut line = Vec::new();
    input.read_until(b'\n', &mut line).map(|_| line)
}

fn unreadable(error: std::io::Error) -> Error {
    match error.kind() {
        std::io::ErrorKind::FileTooLarge => Error::usage("cannot read standard input"),
        _ => Error::failed("reading standard input failed"),
    }
    .local_cause(error.to_string())
}
