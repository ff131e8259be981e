//! The starts that have replaced the data or the members of a cluster. They matter after later starts, too.

use super::{LogOutput, Sign, Tally};

/// What the starts before the last one show.
#[derive(Clone, Debug, Default)]
pub struct Resets {
    has_had_data: bool,
    /// See [`LogOutput::empty_start`].
    pub empty: Option<Tally>,
    /// See [`LogOutput::forced_start`].
    pub forced: Option<Tally>,
    /// The last start without data. An earlier log can show that it was a loss.
    new: Option<NewStart>,
}

#[derive(Clone, Debug)]
struct NewStart {
    line: Tally,
    id: Option<String>,
    has_founded: bool,
}

impl Resets {
    /// Those of the start that follows `log`.
    pub(super) fn after(log: &LogOutput) -> Self {
        if log.is_of_copy() {
            return log.resets.clone();
        }
        let is_new = log.has(Sign::NoData);
        // A member that joins with new data has nothing of its earlier starts.
        let earlier = Some(log.resets.clone()).filter(|_| !is_new);
        let earlier = earlier.unwrap_or_default();
        let has_data =
            log.has(Sign::Ready) || ((log.id.is_some() || log.has(Sign::Stop)) && !is_new);
        let new = log.get(Sign::NoData).map(|line| NewStart {
            line: line.clone(),
            id: log.id.clone(),
            has_founded: log.has(Sign::Founded),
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
    /// Passes the earlier starts on to the next log of the same member, as after `kubectl logs --previous`.
    pub fn connect(logs: &mut [Self]) {
        let mut logs = Vec::from_iter(logs);
        logs.sort_by_key(|log| log.end);
        while let Some(older) = (!logs.is_empty()).then(|| logs.remove(0)) {
            let has_address = |log: &Self| {
                !log.flags.peer_urls.is_empty() && log.flags.peer_urls == older.flags.peer_urls
            };
            let is_same = |log: &Self| log.id.is_some() && log.id == older.id || has_address(log);
            let next = logs.iter_mut().find(|log| is_same(log));
            if let Some(next) = next.filter(|it| it.end > older.end) {
                next.continue_after(older);
            }
        }
    }

    /// Adds the starts of an older log to those before the last start of this one.
    fn continue_after(&mut self, older: &Self) {
        let before = Resets::after(older);
        // Two copies of one log overlap: the data in the older one is then from after the start without data.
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

    /// The line of a start without the data of an earlier one. A replacement has a new ID and joins a cluster, and does not count.
    pub(crate) fn empty_start(&self) -> Option<&Tally> {
        let has_old_id = self.id.is_some() && self.id == self.earlier_id;
        let is_loss = self.resets.has_had_data && (has_old_id || self.has(Sign::Founded));
        self.get(Sign::NoData)
            .filter(|_| is_loss && !self.is_mixed && !self.is_of_copy())
    }

    /// The line of a start with `--force-new-cluster`.
    pub(crate) fn forced_start(&self) -> Option<&Tally> {
        self.get(Sign::Forced).filter(|_| !self.is_of_copy())
    }

    /// k3s and RKE2 run etcd on a copy of the data before each start.
    pub(super) fn is_of_copy(&self) -> bool {
        (self.flags.data_dir.as_ref()).is_some_and(|it| it.ends_with("db/etcd-tmp"))
    }
}
