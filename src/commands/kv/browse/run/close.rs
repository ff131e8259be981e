//! What happens after the view has closed.

use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::Signals;
use etcdtool_client::{Error, Result};

use super::Browser;
use super::write::Step;
use crate::commands::kv::edit::{Attempt, report_kept_file};

impl Browser<'_> {
    /// Finishes a pending write, and prints what must outlast the screen. `ended` is the result of
    /// the view.
    pub(crate) async fn close(mut self, ended: Result<Outcome>) -> Result<Outcome> {
        let cx = self.cx;
        if let Some(error) = &self.last_failure {
            cx.reporter()
                .warn_always(&format!("the last change returned an error: {}", error.summary()));
        }
        let finished = self.finish_pending_write().await;

        // Print the undo commands again, because the screen wraps long commands so that they cannot
        // be pasted.
        for command in &self.undo_commands {
            cx.reporter().labelled("undo", &command.render(cx.connection_flags()));
        }

        // End all edits first, because that decides which files are kept.
        let files = std::mem::take(&mut self.edited_files);
        drop(self);
        for (key, path) in files {
            report_kept_file(&key, &path, cx);
        }
        finished.and(ended)
    }

    async fn finish_pending_write(&mut self) -> Result<()> {
        if !self.is_writing {
            return Ok(());
        }
        let Some(write) = self.write.take() else {
            return Ok(());
        };

        let reporter = self.cx.reporter();
        let mut signals = Signals::for_command()?;
        reporter.status("waiting for the last change to be written; Ctrl-C stops waiting");
        let step = tokio::select! {
            step = write => step,
            signal = signals.next() => {
                reporter.warn_always("the last change may or may not have been applied");
                return Err(signal.into());
            }
        };

        if let Step::Edited(edit, Ok(Attempt::Merged(_) | Attempt::Conflict)) = &step {
            let message = format!("not written: {}", edit.other_change());
            return Err(Error::new(Kind::ConditionNotMet, message));
        }
        self.finish(step)?;
        if let Some(error) = self.last_failure.take() {
            return Err(error);
        }
        reporter.status("the last change was written");
        Ok(())
    }
}
