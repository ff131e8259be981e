//! Starts the command for events that were shown, and continues the watch when it has finished.

use etcdtool_client::Result;
use etcdtool_client::watch::{RetryPolicy, WatchNumber};

use super::{End, Watches};
use crate::commands::watch::burst::{Burst, Shown};
use crate::commands::watch::exec::{self, Delivery, FailedCommand};

/// The command has run for the events of these messages.
pub(super) struct Finished {
    queue: WatchNumber,
    messages: Vec<Shown>,
    failed: Option<FailedCommand>,
}

impl Watches<'_> {
    pub(in crate::commands::watch) fn has_command(&self) -> bool {
        self.watches.iter().any(|watch| !watch.command.is_empty())
    }

    pub(super) fn has_burst(&self) -> bool {
        self.burst.as_ref().is_some_and(|burst| !burst.is_empty())
    }

    pub(super) fn end_burst(&mut self) -> Result<()> {
        let messages = self.burst.as_mut().map(Burst::take);
        self.start_command(0, messages.unwrap_or_default())
    }

    pub(super) fn delivery(&self) -> Delivery {
        match self.burst {
            Some(_) => Delivery::Together,
            None if self.retry_policy == RetryPolicy::Etcdctl => Delivery::VariablesOnly,
            None => Delivery::EachEvent,
        }
    }

    pub(super) fn start_command(&mut self, queue: WatchNumber, messages: Vec<Shown>) -> Result<()> {
        // Flush first, so that the command's output appears after the events.
        self.flush()?;
        let delivery = self.delivery();
        let cx = self.cx;
        let Some(watch) = self.watches.get_mut(queue) else {
            return Ok(());
        };
        watch.is_command_running = true;
        watch.unhandled_revision = messages
            .iter()
            .filter_map(|shown| shown.output.response.events.first()?.kv.as_ref())
            .map(|kv| kv.mod_revision)
            .min();
        let command = watch.command.clone();
        let stop = self.stopper.subscribe();
        let sentinel = self.sentinel.clone();
        self.commands.push(Box::pin(async move {
            let outputs: Vec<_> = messages.iter().map(|shown| &shown.output).collect();
            let failed = exec::run(&command, &outputs, delivery, stop, &sentinel, cx).await?;
            Ok(Finished { queue, messages, failed })
        }));
        Ok(())
    }

    pub(super) fn command_finished(&mut self, finished: Finished) -> Result<Option<End>> {
        if let Some(failed) = finished.failed {
            return Ok(Some(End::Command(failed)));
        }
        for shown in &finished.messages {
            self.advance(shown);
        }
        if self.is_tracked() {
            self.save()?;
        }
        if let Some(watch) = self.watches.get_mut(finished.queue) {
            watch.is_command_running = false;
            watch.unhandled_revision = None;
        }
        self.show_waiting(finished.queue)
    }
}
