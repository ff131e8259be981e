//! Confirmation prompts, and the rules for when to skip them.

use std::io::{BufRead, BufReader};
use std::sync::atomic::Ordering;
use std::time::Duration;

use etcdtool_client::base::process::{Pipeline, is_foreground_job};
use etcdtool_client::base::{files, prompt};
use etcdtool_client::{Error, Result};

use super::Context;
use crate::settings::options::GuardOptions;

/// An offer, such as creating a missing backup directory, counts as declined if it gets no answer
/// within this time.
const OFFER_TIMEOUT: Duration = Duration::from_secs(20);

impl Context {
    /// Whether a person is at the terminal, and has not skipped the prompts with `--yes`.
    pub fn can_ask(&self) -> bool {
        self.is_interactive() && !self.yes
    }

    /// Whether a destructive command must ask for confirmation. Drop-in mode never asks. Warns once
    /// if the prompt is skipped although a person may have typed the command.
    pub fn must_ask(&self, guard: GuardOptions) -> bool {
        if !self.settings.mode.is_native() || guard.yes || self.yes {
            return false;
        }
        // If the command does not read the pipe, assume a script, as in `while read` or `yes |`.
        let reads_stdin = self.reads_stdin.load(Ordering::Relaxed);
        let pipeline = if reads_stdin { self.pipeline() } else { None };
        if pipeline == Some(Pipeline::Unclear) && !guard.dry_run {
            let warning = "not asking for confirmation, because this pipeline may be part of a script; --yes hides this warning";
            self.unasked.call_once(|| self.reporter.warn(warning));
        }
        self.is_interactive() || pipeline == Some(Pipeline::Typed)
    }

    /// Asks for confirmation, unless `--yes` is given. Any answer other than `y` or `yes` is an
    /// error.
    #[expect(clippy::disallowed_methods, reason = "the prompts of all commands")]
    pub fn agree(&self, question: &str) -> Result<()> {
        if self.yes {
            return Ok(());
        }
        let ask = || self.reporter.prompt(&format!("{question} [y/N] "));
        let answer = if self.terminals.stdin {
            ask();
            // A terminal delivers one line at a time, so this does not consume later input.
            String::from_utf8_lossy(&self.line_reader(files::SMALL).line()?).into_owned()
        } else {
            prompt::line_from_terminal(ask)?
        };
        require_yes(&answer)
    }

    /// Like [`Context::agree`] on a terminal, for a command that handles signals during the prompt.
    /// After it is cancelled, standard input is empty.
    pub async fn agree_cancellably(&self, question: &str) -> Result<()> {
        self.reporter.prompt(&format!("{question} [y/N] "));
        let mut stdin = self.take_stdin();
        let reading = tokio::task::spawn_blocking(move || {
            let answer =
                BufReader::new(files::Limited::new(&mut stdin, files::SMALL)).lines().next();
            // A terminal that cannot be read has not confirmed anything.
            (answer.and_then(|line| line.ok()).unwrap_or_default(), stdin)
        });

        let (answer, stdin) = reading.await.map_err(anyhow::Error::from)?;
        *self.lock_stdin() = stdin;
        require_yes(&answer)
    }

    /// Offers on the terminal to fix the cause of an error, and returns whether the user or `--yes`
    /// accepted. The prompt times out, so that an unattended job with a terminal still gets the
    /// error.
    #[expect(clippy::disallowed_methods, reason = "the prompts of all commands")]
    pub fn offer(&self, question: &str) -> bool {
        if !self.is_interactive() || self.environment.is_ci() || !is_foreground_job() {
            return false;
        }
        if self.yes {
            self.reporter.warn(&format!("accepted by --yes: {question}"));
            return true;
        }
        let reporter = self.reporter.clone();
        let prompt = format!("{question} [y/N] ");
        let (sender, receiver) = std::sync::mpsc::channel();
        // Reading cannot be cancelled: the thread ends with the process.
        let ask = move || prompt::line_from_terminal(|| reporter.prompt(&prompt));
        std::thread::spawn(move || sender.send(ask()));
        let Ok(answer) = receiver.recv_timeout(OFFER_TIMEOUT) else {
            self.reporter.text("\n");
            return false;
        };
        answer.is_ok_and(|answer| is_yes(&answer))
    }
}

fn require_yes(answer: &str) -> Result<()> {
    if is_yes(answer) {
        return Ok(());
    }
    Err(Error::declined("not confirmed: nothing was changed"))
}

fn is_yes(answer: &str) -> bool {
    matches!(answer.trim().to_lowercase().as_str(), "y" | "yes")
}
