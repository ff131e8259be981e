//! `kube log` for several objects: the changes that etcd or `backup follow` still has, preceded by
//! each field manager's last write.

use std::collections::HashSet;

use etcdtool_backups::changes::{Lineage, Receipt};
use etcdtool_client::{Error, Result};
use etcdtool_kubernetes::history::{self, ObjectWrite};
use etcdtool_kubernetes::{ObjectReader, Selected, StoredObject};
use kube_objects::{LeftOut, ObjectName, managers};
use serde_json::Value;

use super::saved::Saved;
use super::{KubeLogArgs, Times, not_found};
use crate::commands::kube::changes::{LoggedChange, ObjectNames};
use crate::commands::kube::empty;
use crate::commands::kube::problems::Problems;
use crate::settings::context::Context;

/// Changes with the time by which they are sorted.
#[derive(Default)]
struct Log {
    changes: Vec<(Option<String>, LoggedChange)>,
    latest: Option<String>,
    times: Times,
}

impl Log {
    /// Adds the next change. A change without a timestamp is sorted by the latest time seen so far.
    fn add(&mut self, mut change: LoggedChange, receipt: Option<Receipt>) {
        self.times.add(&mut change, receipt);
        self.latest = self.latest.take().max(change.time.clone());
        let time = change.time.clone().or_else(|| self.latest.clone());
        self.changes.push((time, change));
    }

    /// Adds each field manager's last write. `receipt` is when the object's creation was received.
    fn add_writes(
        &mut self,
        object: &ObjectNames,
        content: &Value,
        with_status: bool,
        entry: Option<i64>,
        receipt: Option<Receipt>,
    ) {
        let mut managers = managers(content);
        managers.retain_mut(|manager| {
            let is_status = |field: &str| field.split('.').next() == Some("status");
            manager.fields.retain(|field| with_status || !is_status(field));
            !manager.fields.is_empty()
        });
        for change in LoggedChange::first(object, managers, entry) {
            if receipt.is_some() {
                self.add(change, receipt);
            } else {
                self.changes.push((change.time.clone(), change));
            }
        }
    }

    fn sorted(mut self) -> Vec<LoggedChange> {
        self.changes.sort_by(|(one, _), (other, _)| one.cmp(other));
        self.changes.into_iter().map(|(_, change)| change).collect()
    }
}

/// Returns the changes saved in `--backups`, and a reader for the state before those changes.
async fn saved_changes(
    args: &KubeLogArgs,
    saved: Option<&Saved>,
    cx: &Context,
) -> Result<Option<(Lineage, ObjectReader)>> {
    let Some(Saved { chosen, .. }) = saved else {
        return Ok(None);
    };
    let Some((snapshot, lineage)) = chosen.lineage.start_for(chosen.after) else {
        let error =
            Error::usage("--backups needs a single object, or changes recorded by `backup follow`");
        return Err(error.hint("for example: cm/settings -n shop"));
    };
    let source = cx.access().file(snapshot);
    let start = args.open(source, cx).await?;
    Ok(Some((lineage, start)))
}

pub(super) async fn overview(
    args: &KubeLogArgs,
    reader: &ObjectReader,
    parts: &[Selected],
    saved: Option<&Saved>,
    problems: &mut Problems<'_>,
    cx: &Context,
) -> Result<Vec<LoggedChange>> {
    let saved = saved_changes(args, saved, cx).await?;
    let storage = cx.storage();
    let is_shown = |object: &StoredObject| {
        !args.objects.is_empty() || !object.content.as_ref().is_ok_and(LeftOut::is_derived)
    };

    let mut log = Log::default();
    let mut changed = HashSet::new();
    let mut objects = 0;
    for selected in parts {
        let mut add = |change: ObjectWrite, receipt: Option<Receipt>| -> Result<()> {
            let ObjectWrite { key, old, new, .. } = change;
            if !old.iter().chain(&new).any(is_shown) && (old.is_some() || new.is_some()) {
                return Ok(());
            }

            let name = ObjectNames::from(match new.as_ref().or(old.as_ref()) {
                Some(known) => known.name.clone(),
                None => ObjectName::of_key(&key),
            });
            let is_creation = new.as_ref().is_some_and(|it| it.writes == 1);
            let creation = if is_creation { receipt } else { None };
            let content =
                |object: Option<StoredObject>| object.map(StoredObject::decoded).transpose();
            // Objects that cannot be decoded are reported below.
            let (Ok(old), Ok(new)) = (content(old), content(new)) else {
                return Ok(());
            };

            if changed.insert(key)
                && let Some(first) = &old
            {
                log.add_writes(&name, &first.json, args.status, None, None);
            }
            match (&old, &new) {
                (None, Some(new)) => {
                    let entry = if creation.is_some() {
                        Some(change.revision)
                    } else {
                        args.entry(change.revision)
                    };
                    log.add_writes(&name, &new.json, args.status, entry, creation);
                }
                (Some(old), Some(new)) => {
                    if let Some(logged) = args.change(&name, [old, new], change.revision, false) {
                        log.add(logged, receipt);
                    }
                }
                (_, None) => log.add(LoggedChange::deletion(name, Some(change.revision)), receipt),
            }
            Ok(())
        };

        let range = &selected.range;
        if let Some((lineage, start)) = &saved {
            let saved = (lineage, &storage);
            history::each_saved_change([reader, start], range, saved, args.since(), add).await?;
        } else {
            history::each_change(reader, range, |change| add(change, None)).await?;
        }

        let read = reader.each(&selected.range, |object| {
            objects += 1;
            problems.check(&object);
            if !changed.contains(&object.key)
                && is_shown(&object)
                && let Ok(content) = &object.content
            {
                log.add_writes(&object.name.into(), content, args.status, None, None);
            }
            Ok(())
        });
        read.await?;
    }

    if objects == 0 && changed.is_empty() {
        if let [Selected { named: Some(named), .. }] = parts
            && !args.filter.has_labels()
        {
            return Err(empty::explain(not_found(named, parts), reader).await);
        }
        empty::report(parts, reader, cx).await;
    }

    log.times.warn_of_late(cx);
    Ok(log.sorted())
}
