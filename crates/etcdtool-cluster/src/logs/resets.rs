//! Tracks starts that replaced a cluster's data or members. They still matter after later restarts.

use super::{LogEvent, LogOutput, Tally};

/// What the starts before the last one show.
#[derive(Clone, Debug, Default)]
pub struct Resets {
    has_had_data: bool,
    /// See [`LogOutput::empty_start`].
    pub empty: Option<Tally>,
    /// See [`LogOutput::forced_start`].
    pub forced: Option<Tally>,
    /// The last start without data. An older log may later reveal that data was lost.
    new: Option<NewStart>,
}

#[derive(Clone, Debug)]
struct NewStart {
    line: Tally,
    id: Option<String>,
    has_founded: bool,
}

impl Resets {
    /// Returns the resets to carry over to the start that follows `log`.
    pub(super) fn after(log: &LogOutput) -> Self {
        if log.is_of_copy() {
            return log.resets.clone();
        }
        let is_new = log.has(LogEvent::NoData);
        // Forget the earlier starts if the member joined with new data.
        let earlier = if is_new { Self::default() } else { log.resets.clone() };
        let has_data =
            log.has(LogEvent::Ready) || ((log.id.is_some() || log.has(LogEvent::Stop)) && !is_new);
        let new = log.get(LogEvent::NoData).map(|line| NewStart {
            line: line.clone(),
            id: log.id.clone(),
            has_founded: log.has(LogEvent::Founded),
        });
        Self {
            new: new.or(earlier.new),
            has_had_data: earlier.has_had_data || has_data,
            empty: log.empty_start().cloned().or(earlier.empty),
            forced: log.forced_start().cloned().or(earlier.forced),
        }
    }
}

impl LogOutput {
    /// Passes the earlier starts on to the next log of the same member, as after
    /// `kubectl logs --previous`.
    pub fn connect(logs: &mut [Self]) {
        let mut logs: Vec<_> = logs.iter_mut().collect();
        logs.sort_by_key(|log| log.end);
        while !logs.is_empty() {
            let older = logs.remove(0);
            let has_address = |log: &Self| {
                !log.flags.peer_urls.is_empty() && log.flags.peer_urls == older.flags.peer_urls
            };
            let is_same = |log: &Self| (log.id.is_some() && log.id == older.id) || has_address(log);
            if let Some(next) = logs.iter_mut().find(|log| is_same(log))
                && next.end > older.end
            {
                next.continue_after(older);
            }
        }
    }

    /// Merges an older log's starts into this log's record of earlier starts.
    fn continue_after(&mut self, older: &Self) {
        let before = Resets::after(older);
        // Do not merge two overlapping copies of one log. Otherwise data that was written after the
        // member started empty would look like earlier data that this start had lost.
        let start = Resets::after(self).new.and_then(|it| it.line.time);
        let is_shared =
            start < older.end || start == before.new.as_ref().and_then(|it| it.line.time);
        if start.is_some() && is_shared && before.empty.is_none() {
            return;
        }
        let old_id = older.id.clone().or(older.earlier_id.clone());
        let own = &mut self.resets;
        if let Some(new) = &own.new {
            let has_old_id = new.id.is_some() && new.id == old_id;
            if before.has_had_data && (has_old_id || new.has_founded) && !self.is_mixed {
                own.empty = Some(new.line.clone());
            }
        } else {
            own.empty = before.empty;
            own.forced = own.forced.take().or(before.forced);
        }
        own.has_had_data |= before.has_had_data;
        self.earlier_id = self.earlier_id.take().or(old_id);
    }

    /// Returns the log line of a start that lost an earlier start's data. A replacement does not
    /// count, because it has a new ID and joins a cluster.
    pub(crate) fn empty_start(&self) -> Option<&Tally> {
        let has_old_id = self.id.is_some() && self.id == self.earlier_id;
        let is_loss = self.resets.has_had_data && (has_old_id || self.has(LogEvent::Founded));
        if !is_loss || self.is_mixed || self.is_of_copy() {
            return None;
        }
        self.get(LogEvent::NoData)
    }

    /// The line of a start with `--force-new-cluster`.
    pub(crate) fn forced_start(&self) -> Option<&Tally> {
        if self.is_of_copy() { None } else { self.get(LogEvent::Forced) }
    }

    /// Whether this start ran on the temporary copy of the data that k3s and RKE2 use before each
    /// real start.
    pub(super) fn is_of_copy(&self) -> bool {
        self.flags.data_dir.as_ref().is_some_and(|it| it.ends_with("db/etcd-tmp"))
    }
}
