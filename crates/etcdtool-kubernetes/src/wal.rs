//! The objects in the write-ahead log of a member.

use std::cmp::Reverse;
use std::collections::HashSet;

use etcd_files::model::{Candidate, Change};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Message, Reporter, Suggestion, message, time};
use etcdtool_client::kv::{KeyRange, Pair};
use etcdtool_client::{Error, Result};
use etcdtool_keys::past::wal::{Chosen, KeyRules, LoggedHistory, Undecided};
use kube_objects::{LeftOut, ObjectName};
use serde_json::{Value, json};

use crate::deletion::is_terminating;
use crate::earlier_deletions::{EarlierDeletions, deletion_warnings};
use crate::history::ObjectWrite;
use crate::reader::PREFIXES;
use crate::{ObjectRange, ObjectReader, Selected, StoredObject};

fn find_entry_hint() -> Message {
    message!(
        "`{}` with --from, --wal and -o table shows the entries; select one with --until-index, or a time with --at",
        Suggestion::local("kube log")
    )
}

/// The standard prefix with the most writes in the log. The objects that identify the prefix in a
/// backup cannot be used, because they are older than the log.
pub fn prefix(log: &LoggedHistory) -> Result<Option<&'static str>> {
    let mut writes: Vec<_> = PREFIXES.iter().map(|prefix| (0_u64, *prefix)).collect();
    log.each_write(&KeyRange::prefix("/"), u64::MAX, |write| {
        for (count, prefix) in &mut writes {
            let rest = write.key.strip_prefix(prefix.as_bytes());
            *count += u64::from(rest.is_some_and(|rest| rest.starts_with(b"/")));
        }
        Ok(())
    })?;
    let most = writes.into_iter().max().filter(|(count, _)| *count > 0);
    Ok(most.map(|(_, prefix)| prefix))
}

/// The index of the last entry known to predate the Unix time `at`. Times come from Kubernetes
/// Lease objects, which leaders renew every 2 seconds and nodes every 10.
pub fn entry_before(log: &LoggedHistory, at: i64, reporter: &Reporter) -> Result<u64> {
    let mut times = Vec::new();
    log.each_write(&KeyRange::prefix(""), log.log().committed(), |write| {
        let is_lease = memchr::memmem::find(write.key, b"/leases/").is_some();
        if is_lease && let Some(time) = write.value().and_then(renew_time) {
            times.push((write.index, time));
        }
        Ok(())
    })?;

    // Clocks differ, so choose the cut that leaves the fewest times on the wrong side.
    let balances = times.iter().enumerate().scan(0_i64, |balance, (position, (_, time))| {
        *balance += if *time < at { 1 } else { -1 };
        Some((*balance, Reverse(position)))
    });
    let best = balances.max().filter(|(balance, _)| *balance > 0);
    let later = best.and_then(|(_, position)| times.get(position.0..));
    let Some([(index, time), later @ ..]) = later else {
        let message = match times.first() {
            Some((_, first)) => format!(
                "the write-ahead log has no timestamp before {}: the earliest is {}",
                time::date_and_time(at),
                time::date_and_time(*first)
            ),
            None => {
                "the write-ahead log has no timestamps: only Kubernetes Lease objects contain them"
                    .to_owned()
            }
        };
        let hint = message!(
            "`{}` with --from and --wal shows the entries by index",
            Suggestion::local("history")
        );
        return Err(Error::new(Kind::NotFound, message).hint(hint));
    };

    let describe = |index: u64, time| format!("{} (entry {index})", time::date_and_time(time));
    let chosen = describe(*index, *time);
    match later.first() {
        Some(&(index, time)) => {
            let next = describe(index, time);
            reporter
                .status(&format!("reading the state at {chosen}; the next known time is {next}"));
        }
        None => {
            reporter.warn_always(&format!("the last timestamp in the write-ahead log is {chosen}"))
        }
    }
    Ok(*index)
}

fn renew_time(value: &[u8]) -> Option<i64> {
    let lease = kube_objects::decode(value, 0).ok()?.json;
    let time = lease.pointer("/spec/renewTime")?.as_str()?;
    Some(time.parse::<jiff::Timestamp>().ok()?.as_second())
}

/// The log index just before an object's last deletion began. A deletion begins with the
/// `deletionTimestamp`, if one was set.
pub fn before_deletion(
    log: &LoggedHistory,
    reader: &ObjectReader,
    part: &Selected,
    end: u64,
) -> Result<u64> {
    let named = match &part.named {
        Some(named) if part.range.is_single => named,
        _ => {
            let message = "--wal needs --until-index or --at unless you specify an object by name";
            return Err(Error::usage(message).hint(find_entry_hint()));
        }
    };

    let mut start = None;
    let mut is_ending = false;
    log.each_write(&reader.key_range(&part.range), end, |write| {
        let ends = match write.value() {
            Some(value) if write.is_likely() => is_terminating(&decode(reader, write.key, value)),
            None if write.deletes_key() => true,
            _ => return Ok(()),
        };
        if ends && !is_ending {
            start = Some(write.index);
        }
        is_ending = ends;
        Ok(())
    })?;

    start.map(|start| start.saturating_sub(1)).ok_or_else(|| {
        let message =
            format!("the write-ahead log has no deletion of the {named} under {}", reader.prefix());
        Error::new(Kind::NotFound, message).hint(find_entry_hint())
    })
}

/// The entry that has removed an object, unless the object was created again up to `end`.
pub fn removal(
    log: &LoggedHistory,
    reader: &ObjectReader,
    part: &Selected,
    end: u64,
) -> Result<Option<u64>> {
    let mut removal = None;
    log.each_write(&reader.key_range(&part.range), end, |write| {
        if write.deletes_key() {
            removal = Some(write.index);
        } else if write.is_likely() && write.value().is_some() {
            removal = None;
        }
        Ok(())
    })?;
    Ok(removal)
}

/// Whether the cluster generates nearly all objects of this kind. Only an object's value can
/// confirm it for that object.
pub fn is_usually_derived(name: &ObjectName) -> bool {
    let kinds = [
        "controllerrevision.apps",
        "endpoints",
        "endpointslice.discovery.k8s.io",
        "replicaset.apps",
    ];
    kinds.contains(&name.kind.as_str())
}

fn decode(reader: &ObjectReader, key: &[u8], value: &[u8]) -> StoredObject {
    reader.object(&Pair { key, value, ..Pair::default() })
}

/// The selected objects, each with the log entry at which it is read.
pub struct LoggedObjects {
    /// Used only to decode values and for its key prefix.
    reader: ObjectReader,
    /// Each key range with the log index to read it at. The first match wins, so the selected
    /// ranges come before the ranges that `with_contents` adds for namespaces and CRDs.
    ranges: Vec<(ObjectRange, u64)>,
    /// Whether the user chose the log entry. A later version may then be the very mistake that is
    /// being undone.
    is_entry_chosen: bool,
    is_certain_only: bool,
}

impl LoggedObjects {
    pub fn new(
        reader: ObjectReader,
        parts: &[(&Selected, u64)],
        is_entry_chosen: bool,
        is_certain_only: bool,
    ) -> Self {
        let ranges = parts.iter().map(|(part, index)| (part.range.clone(), *index));
        Self { reader, ranges: ranges.collect(), is_entry_chosen, is_certain_only }
    }

    /// Adds the objects in the selected namespaces and, if `with_resources` is set, the custom
    /// resources of the selected definitions.
    #[must_use]
    pub fn with_contents(mut self, with_resources: bool) -> Self {
        const DEFINITIONS: &str = "/apiextensions.k8s.io/customresourcedefinitions/";
        for (range, index) in self.ranges.clone() {
            let definition =
                if with_resources { range.key.strip_prefix(DEFINITIONS) } else { None };
            let contents = match (range.key.strip_prefix("/namespaces/"), definition) {
                (Some(""), _) | (_, Some("")) => Some(ObjectRange::all()),
                (Some(namespace), _) => Some(ObjectRange::namespace(namespace)),
                (_, name) => name.and_then(|it| it.split_once('.')).map(|(plural, group)| {
                    ObjectRange { key: format!("/{group}/{plural}/"), ..ObjectRange::default() }
                }),
            };
            if let Some(contents) = contents {
                self.ranges.push((contents, index));
            }
        }
        self
    }

    /// Whether each selected object has its name on the command line.
    pub fn are_all_named(&self) -> bool {
        self.ranges.iter().all(|(range, _)| range.is_single)
    }

    /// The warnings about selected objects that were deleted before their entry, with the advice on
    /// an earlier entry.
    pub fn deletion_warnings(&self, log: &LoggedHistory) -> Result<Vec<String>> {
        let mut deleted = EarlierDeletions::default();
        let mut restored = HashSet::new();
        let last = self.ranges.iter().map(|(_, index)| *index).max();
        log.each_write(&KeyRange::prefix("/"), last.unwrap_or(0), |write| {
            let is_early = |key: &&&[u8]| write.is_likely() && Some(write.index) <= self.index(key);
            for key in write.keys.iter().filter(is_early) {
                let before = write.before.get(key);
                let old = before.first().filter(|it| it.exists);
                let Some(change) = self.object_write(key, old, &write.change, write.index) else {
                    continue;
                };

                if change.new.is_some() {
                    restored.insert(change.key.clone());
                } else {
                    restored.remove(&change.key);
                }
                deleted.record(change);
            }
            Ok(())
        })?;

        deleted.finish(|key| restored.contains(key));
        let mut warnings = deletion_warnings(&deleted, "--until-index");
        if let Some(index) = deleted.before_bare_uninstall() {
            warnings
                .push(format!("--until-index {index} selects the state before `helm uninstall`"));
        }
        Ok(warnings)
    }

    /// A logged change as the history would show it; `None` unless its object belongs in the
    /// manifest.
    fn object_write(
        &self,
        key: &[u8],
        old: Option<&Candidate>,
        change: &Change<'_>,
        index: u64,
    ) -> Option<ObjectWrite> {
        let old_value = old.and_then(|it| it.value.as_deref());
        let new_value = match change {
            Change::Put { value, .. } => Some((*value)?),
            _ if old.is_none() => return None,
            _ => None,
        };
        let value = new_value.or(old_value);
        let name = self.name_of(key, value)?;
        if !self.is_selected(key, value) || (value.is_none() && is_usually_derived(&name)) {
            return None;
        }

        // The log has no versions, but it only matters whether this is the first known value,
        // because an earlier entry would lose the object.
        let writes = if old_value.is_some() { 2 } else { 1 };
        Some(ObjectWrite {
            key: decode(&self.reader, key, &[]).key,
            old: old_value.map(|value| decode(&self.reader, key, value)),
            new: new_value.map(|value| StoredObject { writes, ..decode(&self.reader, key, value) }),
            revision: i64::try_from(index).ok()?,
        })
    }

    /// Whether an object matches the selection, including its labels if the value is known.
    fn is_selected(&self, key: &[u8], value: Option<&[u8]>) -> bool {
        let object = decode(&self.reader, key, value.unwrap_or_default());
        self.ranges
            .iter()
            .any(|(range, _)| object.key.starts_with(&range.key) && range.contains(&object))
    }

    /// The name of an object whose state the log does not determine; `None` if the cluster
    /// generates the object and the user did not name it.
    pub fn name(&self, key: &[u8], undecided: &Undecided) -> Option<ObjectName> {
        let mut candidates = undecided.candidates.iter();
        let later = undecided.later.as_ref().map(|(_, value)| &**value);
        self.name_of(key, candidates.find_map(|it| it.value.as_deref()).or(later))
    }

    fn name_of(&self, key: &[u8], value: Option<&[u8]>) -> Option<ObjectName> {
        let object = decode(&self.reader, key, value.unwrap_or_default());
        let name = object.name;
        // Do not judge a service account by its name alone, because users may have customized the
        // `default` account.
        let metadata = json!({"name": name.name, "namespace": name.namespace});
        let without_content = (name.kind != "serviceaccount")
            .then(|| json!({"kind": name.kind, "metadata": metadata}));
        let content = object.content.ok().or(without_content);
        let is_named = self.ranges.iter().any(|(it, _)| it.is_single && it.key == object.key);
        (is_named || !content.as_ref().is_some_and(LeftOut::is_derived)).then_some(name)
    }

    fn uid(&self, key: &[u8], value: &[u8]) -> Option<Value> {
        let content = decode(&self.reader, key, value).content.ok()?;
        content.pointer("/metadata/uid").cloned()
    }
}

impl KeyRules for LoggedObjects {
    fn index(&self, key: &[u8]) -> Option<u64> {
        let below = key.strip_prefix(self.reader.prefix().as_bytes())?;
        let found = self.ranges.iter().find(|(range, _)| {
            let rest = below.strip_prefix(range.key.as_bytes());
            rest.is_some_and(|rest| rest.is_empty() || !range.is_single) && range.may_contain(key)
        });
        found.map(|(_, index)| *index)
    }

    /// Chooses a version for an undecided key. An object that is older than the log often has a
    /// later version, because Kubernetes writes it during its deletion.
    fn choose(&self, key: &[u8], undecided: &Undecided) -> Chosen {
        if self.is_certain_only && undecided.chosen != Chosen::Absent {
            return Chosen::Lacking;
        }
        let Some((_, later)) = &undecided.later else {
            return undecided.chosen;
        };
        // An update keeps the UID, so a creation with a different UID must have been rejected.
        let likely = undecided.candidates.first().and_then(|it| it.value.as_ref());
        let uids = likely.and_then(|likely| self.uid(key, likely).zip(self.uid(key, later)));
        let chosen = match uids {
            Some((likely, later)) if likely != later => Chosen::Lacking,
            _ => undecided.chosen,
        };
        let is_usable = !self.is_entry_chosen || is_terminating(&decode(&self.reader, key, later));
        match chosen {
            Chosen::Lacking | Chosen::Outdated if is_usable => Chosen::Later,
            chosen => chosen,
        }
    }
}
