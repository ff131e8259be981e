//! The server's messages: queues them, shows their events, and hands them to the command.

use etcdtool_client::Result;
use etcdtool_client::kv::Pair;
use etcdtool_client::watch::{Message, WatchNumber};

use super::{End, Watches};
use crate::commands::watch::burst::Shown;
use crate::commands::watch::output::WatchOutput;

impl Watches<'_> {
    pub(super) fn receive(&mut self, message: Message) -> Result<Option<End>> {
        let Some(number) = self.watches.get(message.watch).map(|watch| watch.queue) else {
            return Ok(None);
        };
        if let Some(event) = message.response.events.first()
            && let Some(kv) = &event.kv
            && self.oldest_received.is_none_or(|oldest| kv.mod_revision < oldest)
        {
            self.oldest_received = Some(kv.mod_revision);
        }
        let ends_between_revisions = self.is_tracked() || self.deadline.end().is_some();
        let Some(watch) = self.watches.get_mut(number) else {
            return Ok(None);
        };
        // Split the message by revision, so that the cursor can advance and --timeout can stop
        // after each revision's commands.
        if ends_between_revisions && !watch.command.is_empty() {
            watch.waiting.add(message.by_revision());
        } else {
            watch.waiting.add([message]);
        }
        self.show_waiting(number)
    }

    /// Shows a watch's waiting messages. Stops when its command starts or a listing is due, because
    /// a listing runs commands too.
    pub(super) fn show_waiting(&mut self, number: WatchNumber) -> Result<Option<End>> {
        while self.listings.is_empty()
            && self.stopper.borrow().is_none()
            && let Some(watch) = self.watches.get_mut(number)
            && !watch.is_command_running
            && let Some((mut message, received)) = watch.waiting.take_next()
        {
            if message.response.canceled {
                // Run the command for the collected events before handling the end of the watch.
                if self.burst.as_ref().is_some_and(|burst| !burst.is_empty()) {
                    watch.waiting.put_back(message, received);
                    return self.end_burst().map(|()| None);
                }
                return self.watch_ended(message);
            }

            let events = &mut message.response.events;
            let is_notification = events.is_empty();
            events.retain(|event| {
                event.kv.as_ref().is_none_or(|kv| self.filter.accepts(&Pair::from(kv)))
            });
            let has_events = !events.is_empty();
            if let Some(tracker) = self.trackers.get_mut(message.watch) {
                tracker.announce(events)?;
            }

            let time = self.shows_times.then_some(received);
            let shown = Shown {
                watch: message.watch,
                next_revision: message.next_after,
                output: WatchOutput { time, ..WatchOutput::seen(message.response) },
            };
            let is_printed = if is_notification {
                self.trackers.get(shown.watch).is_none_or(|it| it.shows_progress)
            } else {
                has_events
            };
            if is_printed && watch.prints_events {
                self.show.add(&shown.output)?;
                self.is_buffered = true;
            }

            if let Some(burst) = &mut self.burst
                && (has_events || !burst.is_empty())
            {
                burst.add(shown);
            } else if has_events && !watch.command.is_empty() {
                self.start_command(number, vec![shown])?;
            } else {
                self.advance(&shown);
            }
        }
        Ok(None)
    }
}
