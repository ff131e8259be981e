//! What each known event changes in a [`LogOutput`].

use etcdtool_client::maintenance::AlarmKind;

use super::entry::{Entry, Level, seconds};
use super::events::WAL_BEHIND;
use super::{LogEvent, LogOutput, Tally};

impl LogOutput {
    /// Records a known event, and drops the earlier events that it disproves.
    pub(super) fn add_event(&mut self, event: LogEvent, entry: &Entry<'_>) -> Option<()> {
        let is_ready = self.has(LogEvent::Ready);
        match event {
            LogEvent::SlowRequest => self.add_request(entry),
            LogEvent::LateHeartbeat => {
                self.add_delay(seconds(entry, "exceeded-duration", (" for ", ",")).max(1e-3));
            }
            LogEvent::Ready => {
                self.forget_peer_faults();
                let solved = [
                    LogEvent::BadFlags,
                    LogEvent::Discovery,
                    LogEvent::Campaign,
                    LogEvent::Timeout,
                ];
                self.events.retain(|it, _| !it.is_failure() && !solved.contains(it));
            }
            LogEvent::PeerActive => self.forget_peer_faults(),
            _ => {}
        }

        match event {
            LogEvent::Flags => {
                let name = self.flags.name.clone();
                self.flags.update(entry);
                self.is_mixed |= name.is_some_and(|it| Some(it) != self.flags.name);
                if entry.field("force-new-cluster") == Some(true) {
                    let tally = self.events.entry(LogEvent::Forced).or_default();
                    tally.add(self.end, 0.0, "\"force-new-cluster\":true");
                }
            }
            LogEvent::Identity => {
                if entry.message.contains("forcing restart") {
                    self.note(LogEvent::Forced, entry);
                } else if !entry.message.contains("restarting") {
                    self.note(LogEvent::NoData, entry);
                }
                let mut ids = entry.ids();
                self.id = Some(ids.next()?);
                self.cluster_id = ids.next();
            }
            LogEvent::Alarm | LogEvent::Disarmed => {
                let alarm = if entry.mentions(AlarmKind::NoSpace.name()) {
                    LogEvent::Quota
                } else if entry.mentions(AlarmKind::Corrupt.name()) {
                    LogEvent::HashMismatch
                } else {
                    return None;
                };
                if event == LogEvent::Alarm {
                    self.note(alarm, entry);
                } else {
                    self.events.remove(&alarm);
                }
            }
            LogEvent::Delay => self.add_delay(seconds(entry, "took", ("too long [", " "))),
            LogEvent::Defragmented => {
                self.events.remove(&LogEvent::Defragments);
                self.note(event, entry);
            }
            LogEvent::Elected => {
                // Forget outgoing transfers after an election, because only the leader sends its
                // database, so the log will not show their outcome.
                self.transfers.retain(|to, _| to.is_none());
                self.events.retain(|it, _| !matches!(it, LogEvent::Campaign | LogEvent::Timeout));
            }
            // In a log without levels, take the last error-like line as the reason for the exit.
            LogEvent::Exited if !self.has_failed() && !self.has(LogEvent::Waits) => {
                if let Some(last) = self.unexplained.last_without_level.take()
                    && !last.is_older(1, self.end)
                {
                    self.events.insert(LogEvent::Fatal, last);
                } else {
                    self.note(LogEvent::Fatal, entry);
                }
            }
            LogEvent::NoSpace if matches!(entry.level, Level::Error | Level::Warning) => {
                self.note(LogEvent::LowSpace, entry);
            }
            LogEvent::PeerForeign if entry.message.contains("version incompatib") => {
                self.note(LogEvent::Incompatible, entry);
            }
            LogEvent::SlowRequest => self.requests.add_applied(entry)?,
            LogEvent::RequestStats => self.requests.add_answered(entry)?,
            LogEvent::Waits if is_ready => {}
            LogEvent::Ready => {
                self.events.remove(&LogEvent::Waits);
                if let Some(own) = self.transfers.get_mut(&None) {
                    own.failed = Tally::default();
                    own.succeeded = self.end;
                }
                self.note(event, entry);
            }
            // Once etcd is running, ignore these unless the line is fatal. They probably come from
            // another program or concern a client.
            LogEvent::Fatal
            | LogEvent::Denied
            | LogEvent::PortInUse
            | LogEvent::FileMissing
            | LogEvent::KeyPairUnusable
            | LogEvent::Locked
                if is_ready && entry.level != Level::Fatal => {}
            // Keep the first fatal line, because a panic repeats it without the reason.
            LogEvent::Fatal if self.has(LogEvent::Fatal) => {}
            // Ignore rejections that do not mention a certificate, because clients and port
            // scanners also cause them.
            LogEvent::Handshake if !entry.message.contains("certificate") => {}
            // This line is only an error, but etcd exits after it, and 3.5 logs no other reason.
            LogEvent::WalCorrupt if entry.message.contains(WAL_BEHIND) => self.note(event, entry),
            _ if event.is_failure() && !matches!(entry.level, Level::Fatal | Level::Unknown) => {
                self.unexplained.add(entry);
            }
            _ if event.is_failure() && self.has(event) && entry.is_crash() => {}
            _ if (LogEvent::PeerListed..=LogEvent::PeerClock).contains(&event) => {
                self.add_peer(event, entry)?
            }
            _ => self.note(event, entry),
        }
        Some(())
    }

    pub(super) fn note(&mut self, event: LogEvent, entry: &Entry<'_>) {
        let took = seconds(entry, "took", ("duration of ", ","));
        self.count(event, entry.time.or(self.end), took, &entry.message);
    }

    pub(super) fn count(&mut self, event: LogEvent, time: Option<i64>, amount: f64, text: &str) {
        self.events.entry(event).or_default().add(time, amount, text);
        // Elections during startup are no incident, because a member that starts before its peers
        // campaigns until they are up.
        let is_usual = event == LogEvent::Campaign && !self.has(LogEvent::Ready);
        // `add_during_run` has counted the refused connections already.
        if event != LogEvent::Handshake && !is_usual {
            self.incidents.add_event(event, time, amount, text);
        }
    }
}
