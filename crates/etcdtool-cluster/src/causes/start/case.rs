//! Gathers what the cluster, the logs and the files show about one member.

use crate::causes::{Cause, safety};
use crate::health::{Member, Observation};
use crate::logs::{LogEvent, LogOutput, Order, Tally};
use crate::member_files::{MemberFiles, State};

const MAX_QUOTE: usize = 300;

/// All sources of a diagnosis.
#[derive(Clone, Copy)]
pub struct Sources<'a> {
    /// `None` if no cluster was given.
    pub seen: Option<&'a Observation>,
    pub logs: &'a [LogOutput],
    pub files: Option<&'a MemberFiles>,
    /// Unix time of the diagnosis. `seen` can be from an earlier report.
    pub now: i64,
}

pub(super) struct Case<'a> {
    pub sources: Sources<'a>,
    pub log: Option<&'a LogOutput>,
    pub files: Option<&'a MemberFiles>,
    /// Member ID in hex. It is text, because it can come from the log.
    pub id: Option<String>,
    /// Cluster ID in hex.
    pub cluster_id: Option<String>,
    /// The members of this member's cluster; empty if the cluster was not reached.
    pub members: &'a [Member],
    /// The entry in `members` for this member, or for its replacement.
    pub listed: Option<&'a Member>,
    pub name: Option<String>,
    /// Whether the member was identified only by being the single one that does not respond.
    is_inferred: bool,
}

impl<'a> Sources<'a> {
    /// A case for each member with a log or files.
    pub(super) fn cases(self) -> Vec<Case<'a>> {
        let mut cases = Vec::new();
        let mut unclaimed_files = self.files;
        for (index, log) in self.logs.iter().enumerate() {
            let has_later_log = self.logs.iter().enumerate().any(|(other_index, other)| {
                is_same_member(log, other) && (other.end, other_index) > (log.end, index)
            });
            if log.has_entries && !has_later_log {
                let files = unclaimed_files.take_if(|files| has_written(log, files));
                cases.push(Case::new(self, Some(log), files));
            }
        }
        if let Some(files) = unclaimed_files {
            cases.push(Case::new(self, None, Some(files)));
        }
        cases
    }

    fn members(self) -> &'a [Member] {
        let members = self.seen.and_then(|seen| seen.members.as_deref().ok());
        members.unwrap_or_default()
    }

    /// The member of the cluster with this ID.
    pub(super) fn listed(self, id: &str) -> Option<&'a Member> {
        self.members().iter().find(|it| it.id.to_string() == id)
    }

    /// The name of a member in any source, or else its ID.
    pub(super) fn name_of(self, id: &str) -> String {
        let listed = self.listed(id).map(|it| &it.name);
        let logs = self.logs.iter().filter(|it| it.id.as_deref() == Some(id));
        let stored = self
            .files
            .iter()
            .flat_map(|it| &it.members)
            .filter(|it| format!("{:x}", it.id) == id)
            .map(|it| &it.name);
        listed
            .into_iter()
            .chain(logs.flat_map(|it| &it.flags.name))
            .chain(stored)
            .find(|name| !name.is_empty())
            .map_or(id, String::as_str)
            .to_owned()
    }
}

fn is_same_member(log: &LogOutput, other: &LogOutput) -> bool {
    match (&log.id, &other.id) {
        (Some(id), Some(other)) => id == other,
        _ => log.flags.name.is_some() && log.flags.name == other.flags.name,
    }
}

/// Whether the files belong to the member that wrote the log. Paths cannot decide this, because all
/// members may use the same one.
fn has_written(log: &LogOutput, files: &MemberFiles) -> bool {
    // A process that has exited holds no files, so files that are in use belong to another one.
    if log.has_failed() && files.state == State::InUse {
        return false;
    }
    let Some(ids) = files.ids else {
        return log.has_failed() || log.has(LogEvent::Waits);
    };
    let stored = files.members.iter().find(|it| it.id == ids.member && !it.name.is_empty());
    let id = log.id.as_ref().or(log.earlier_id.as_ref());
    match (id, log.flags.name.as_ref().zip(stored)) {
        (Some(id), _) => *id == format!("{:x}", ids.member),
        (None, Some((name, stored))) => *name == stored.name,
        (None, None) => log.has_failed(),
    }
}

impl<'a> Case<'a> {
    fn new(
        sources: Sources<'a>,
        log: Option<&'a LogOutput>,
        files: Option<&'a MemberFiles>,
    ) -> Self {
        let stored = files.and_then(|it| it.ids);
        let id = stored.map(|it| format!("{:x}", it.member)).or_else(|| log?.id.clone());
        let cluster_id =
            stored.map(|it| format!("{:x}", it.cluster)).or_else(|| log?.cluster_id.clone());
        let by_id = id.as_deref().and_then(|id| sources.listed(id));
        let seen_id = sources.seen.and_then(|seen| seen.cluster_id).map(|id| id.to_string());
        let is_related = by_id.is_some() || cluster_id.is_none() || cluster_id == seen_id;

        let name = log.and_then(|it| it.flags.name.clone());
        let mut case = Self {
            sources,
            log,
            files,
            name: name.or_else(|| Some(sources.name_of(id.as_deref()?))),
            id,
            cluster_id,
            members: if is_related { sources.members() } else { &[] },
            listed: by_id,
            is_inferred: false,
        };
        case.listed = by_id.or_else(|| case.find_listed());

        let has_failed = match log {
            Some(log) => log.has_failed(),
            None => case.state() != Some(&State::InUse),
        };
        if case.name.is_none() && has_failed {
            let stored = files.map(|it| it.members.as_slice()).unwrap_or_default();
            let is_stored = |listed: &&Member| {
                stored.is_empty() || stored.iter().any(|own| own.id == listed.id.0)
            };
            case.listed = only(case.members.iter().filter(|it| !it.is_up())).filter(is_stored);
            case.is_inferred = case.listed.is_some();
        }

        let listed_name = case.listed.map(|it| it.name.clone()).filter(|it| !it.is_empty());
        case.name = listed_name.or(case.name);
        case
    }

    /// Finds this member in the cluster's list by name or by peer URL.
    fn find_listed(&self) -> Option<&'a Member> {
        let urls = self.log.map(|it| it.flags.peer_urls.as_slice()).unwrap_or_default();
        let is_at = |member: &&Member| {
            member
                .peer_urls
                .iter()
                .any(|url| urls.contains(url) || self.stored_urls().contains(url))
        };
        let named = self.members.iter().filter(|it| Some(&it.name) == self.name.as_ref());
        // etcd 3.4 does not log the address that it joins with, so fall back to the only member
        // that has not started.
        let is_joining = |it: &&Member| it.name.is_empty() && self.has(LogEvent::WrongList);
        only(named)
            .or_else(|| only(self.members.iter().filter(is_at)))
            .or_else(|| only(self.members.iter().filter(is_joining)))
    }

    /// The member's peer URLs, according to the member list in its own files or log.
    pub(super) fn stored_urls(&self) -> &'a [String] {
        let in_files = || {
            let files = self.files?;
            let id = files.ids?.member;
            Some(&files.members.iter().find(|it| it.id == id)?.peer_urls)
        };
        let in_log = || Some(&self.log?.peers.get(self.id.as_ref()?)?.urls);
        in_files().or_else(in_log).map_or(&[], Vec::as_slice)
    }

    /// The member's name for use in sentences, or "the member".
    pub(super) fn who(&self) -> &str {
        self.name.as_deref().unwrap_or("the member")
    }

    pub(super) fn event(&self, event: LogEvent) -> Option<&'a Tally> {
        self.log?.get(event)
    }

    pub(super) fn has(&self, event: LogEvent) -> bool {
        self.event(event).is_some()
    }

    /// Quotes the log line for this event, for use as evidence.
    pub(super) fn line(&self, event: LogEvent) -> Option<String> {
        Some(quote(self.log?, self.event(event)?))
    }

    pub(super) fn state(&self) -> Option<&'a State> {
        self.files.map(|it| &it.state)
    }

    /// Whether the cluster shows that the member works now, regardless of what an earlier start
    /// logged.
    pub(super) fn works(&self) -> bool {
        self.listed.is_some_and(works)
    }

    /// Whether the log shows lost or damaged files, although the given ones are intact.
    pub(super) fn is_contradicted(&self) -> bool {
        let events = [
            LogEvent::WalCorrupt,
            LogEvent::WalNotFound,
            LogEvent::DatabaseCorrupt,
            LogEvent::DatabaseBehind,
            LogEvent::Bootstrapped,
        ];
        self.state() == Some(&State::Sound)
            && events.into_iter().any(|event| self.has(event))
            && !self.stops_at_cut_record()
    }

    /// Whether etcd has stopped at a record that reaches beyond the end of its write-ahead log.
    /// Only etcd 3.5.5 and 3.5.6 log these words. Later versions drop such a record, so the files
    /// count as intact.
    pub(super) fn stops_at_cut_record(&self) -> bool {
        self.event(LogEvent::WalCorrupt)
            .is_some_and(|it| it.text.contains("wal: max entry size limit exceeded, recBytes"))
    }

    /// Returns a reason why the log may not belong to the member that has this name now. Returns
    /// `None` if the member's files show a fault too.
    pub(super) fn doubt(&self) -> Option<String> {
        let log = self.log?;
        if self.files.is_some_and(|it| it.ids.is_some() && it.state != State::Sound) {
            return None;
        }
        if log.is_mixed {
            return Some(format!("{} contains lines from several members", log.source));
        }
        if log.order != Order::Certain {
            return Some(format!("the timestamps in {} go backwards", log.source));
        }
        let id = log.id.as_ref().or(log.earlier_id.as_ref())?;
        // A re-added member has no name until it starts with its own data, so only a named member
        // with another ID makes the log stale.
        let is_stale =
            self.listed.is_some_and(|it| it.id.to_string() != *id && !it.name.is_empty());
        is_stale
            .then(|| format!("{} is the log of member {id}, but the cluster lists a different ID for this member", log.source))
    }

    /// The names of the other members, if they were seen to have a quorum without this one.
    pub(super) fn quorum(&self) -> Option<Vec<String>> {
        // A member that was not found in the list could be any listed member, unless its cluster ID
        // shows that it was removed.
        let is_known = self.listed.is_some() || self.cluster_id.is_some();
        if !is_known || self.members.is_empty() {
            return None;
        }
        safety::quorum(self.sources.seen?, self.listed.map(|it| it.id), self.sources.now)
    }

    /// A cause about this member; `None` without evidence.
    pub(super) fn cause(
        &self,
        id: &'static str,
        summary: String,
        evidence: impl IntoIterator<Item = Option<String>>,
    ) -> Option<Cause> {
        let mut cause = Cause::new(id, self.name.as_deref(), summary);
        cause.evidence.extend(evidence.into_iter().flatten());
        if cause.evidence.is_empty() {
            return None;
        }
        if self.is_inferred {
            cause
                .evidence
                .push(format!("{} is the only member that is not responding", self.who()));
        }
        Some(cause)
    }
}

/// Whether the member serves reads. Learners reject reads, so a learner only needs to have a
/// leader.
pub(super) fn works(member: &Member) -> bool {
    let has_leader = member.status.as_ref().is_ok_and(|it| it.leader.is_some());
    member.read_seconds.is_ok() || (member.is_learner && has_leader)
}

fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.next().is_none().then_some(first)
}

/// Quotes the last message of a series, together with the log's name.
pub(super) fn quote(log: &LogOutput, tally: &Tally) -> String {
    let mut characters = tally.text.chars();
    let start: String = characters.by_ref().take(MAX_QUOTE).collect();
    let more = if characters.next().is_some() { "..." } else { "" };
    format!("{}: {start}{more}", log.source)
}
