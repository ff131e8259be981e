//! Finds the objects whose deletion has completed, and the `kube restore` command that brings each
//! back.

use std::collections::BTreeMap;

use etcdtool_client::Result;
use etcdtool_client::base::{Message, Suggestion, message};
use kube_objects::LeftOut;
use serde_json::Value;

use super::facts::{Facts, is_claim, is_named_claim};
use super::object::partner;
use super::plan::{Entry, KubeUndeletePlan, State};
use super::read::{DeletionStart, Reading};
use crate::deletion::last_deletion;
use crate::fields::{list, text};
use crate::history::each_change;
use crate::volumes::fate_of_disk;
use crate::wording::{arguments, naming};
use crate::{ObjectRange, ObjectReader};

/// Adds the lost contents of namespaces and CRDs to the plan, and gives each deleted object a
/// restore command. `now` holds the latest facts, and `restore` is `kube restore` with the reader's
/// flags. Returns warnings.
pub async fn list_gone(
    reader: &mut ObjectReader,
    plan: &mut KubeUndeletePlan,
    (before, now): (&Reading, &Facts),
    restore: &Suggestion,
) -> Vec<Message> {
    let mut warnings = Vec::new();
    let restore_of = |key: &str| {
        let has_resources = before.contents.contains_key(key) && !key.starts_with("/namespaces/");
        let command = naming(restore.clone(), &before.facts.name(key));
        command.words(if has_resources { "--with-resources" } else { "" })
    };

    for (key, range) in &before.contents {
        warnings.extend(now.pod_warnings(key).into_values().map(Message::from));
        let deletion = before.deletions.get(key).copied();
        let revision_before = deletion.and_then(DeletionStart::revision_before);
        let mut pods = before.facts.lost_pods(key);
        // Keep only the pods of Jobs, because ownerless pods that are already gone are listed in
        // the plan.
        pods.retain(|_, job| job.is_some());
        pods.extend(now.lost_pods(key));
        for (pod, job) in pods {
            let name = |key| arguments(&before.facts.name(key));
            warnings.push(match job {
                Some(job) => message!(
                    "{} has no retries left, so it will fail when {} stops: delete the Job and create it again",
                    name(job),
                    name(pod)
                ),
                None => message!(
                    "{} is stopping and has no owner to recreate it; once it is gone, `{}` brings it back",
                    name(pod),
                    from_revision(restore_of(pod), revision_before)
                ),
            });
        }

        let Some(start) = deletion else {
            if before.facts.0.contains_key(key) {
                let name = arguments(&before.facts.name(key));
                warnings.push(format!("the history since the last compaction shows no deletion of {name}, so anything lost in an earlier deletion cannot be listed").into());
            }
            continue;
        };
        let added = match start {
            DeletionStart::After(revision) => {
                add_contents(reader, plan, before, (key, range, revision), restore_of(key))
                    .await
                    .map_err(|error| error.reason())
            }
            DeletionStart::Compacted => {
                Err("the revision before the deletion has been compacted".to_owned())
            }
        };

        let Err(reason) = added else {
            continue;
        };
        let name = arguments(&before.facts.name(key));
        warnings.push(message!(
            "could not check which objects of {name} are gone, or whether their disks still exist: {reason}; `{}` brings them back",
            restore_of(key).words("--from BACKUP")
        ));
    }

    for set in plan.named.clone().iter().filter(|key| key.starts_with("/statefulsets/")) {
        if let Err(error) = add_claims(reader, plan, before, set, &restore_of).await {
            let name = arguments(&before.facts.name(set));
            let reason = error.reason();
            warnings.push(format!("could not check whether {name} has lost PVCs: {reason}").into());
        }
    }
    warnings.extend(new_disks(reader, &plan.named, now, &restore_of).await);

    for (key, entry) in &mut plan.entries {
        if entry.state != State::Gone || entry.restore.is_some() {
            continue;
        }
        let revision = if before.facts.0.contains_key(key) {
            Some(before.revision)
        } else {
            let found = last_deletion(reader, &ObjectRange::single(key), 0).await;
            found.ok().flatten()
        };
        if revision.is_none() && entry.error.is_some() && entry.name.namespace.is_some() {
            let name = arguments(&entry.name);
            warnings.push(
                format!(
                    "the history has no deletion of {name}: check the name and the namespace (-n)"
                )
                .into(),
            );
        }
        entry.restore = Some(from_revision(restore_of(key), revision));
    }
    warnings
}

/// Adds the source to a `kube restore`: the revision if the history still has it, and else a
/// backup.
fn from_revision(restore: Suggestion, revision: Option<i64>) -> Suggestion {
    match revision {
        Some(revision) => restore.words("--rev").arg(revision),
        None => restore.words("--from BACKUP"),
    }
}

/// A warning for each of the named objects' claims that has been, or is about to be, replaced by a
/// claim with a new disk. The old volume is found by its `claimRef` or in the history.
async fn new_disks(
    reader: &ObjectReader,
    named: &[String],
    facts: &Facts,
    restore_of: &impl Fn(&str) -> Suggestion,
) -> Vec<Message> {
    let is_named = |key: &str| named.iter().any(|it| it == key);
    let is_selected =
        |claim: &str| is_named_claim(claim, named) || facts.is_named_after_set(claim, is_named);

    // The revision of each deletion, by the keys of the claim and of its volume.
    let mut old = BTreeMap::new();
    for (claim, volumes) in facts.released_volumes() {
        for volume in volumes {
            if is_selected(claim) || is_named(volume) {
                old.insert((claim.to_owned(), volume.to_owned()), None);
            }
        }
    }

    let kinds = ["/persistentvolumeclaims/", "/statefulsets/", "/namespaces/"];
    let mut warnings = Vec::new();
    if named.iter().any(|key| kinds.iter().any(|kind| key.starts_with(kind))) {
        let claims = ObjectRange::of_kind("persistentvolumeclaims");
        let read = each_change(reader, &claims, |change| {
            if let Some(deleted) = change.old
                && change.new.is_none()
                && is_selected(&change.key)
                && let Ok(claim) = deleted.content
                && let Some(volume) = partner(&change.key, &claim)
            {
                old.insert((change.key, volume.key), Some(change.revision));
            }
            Ok(())
        });
        if let Err(error) = read.await {
            warnings.push(
                format!("could not check whether a PVC was replaced: {}", error.reason()).into(),
            );
        }
    }

    old.retain(|(claim, volume), _| !facts.was_moved_back(claim, volume));
    for ((claim, volume), revision) in old {
        let Some(warning) = facts.new_disk_warning(&claim, &volume) else {
            continue;
        };
        warnings.push(if facts.has_lost_claim(&volume) {
            let restore = from_revision(restore_of(&claim), revision);
            message!("{warning}; `{}` prints the steps to bring the old PVC back", restore)
        } else {
            warning.into()
        });
    }
    warnings
}

/// Adds the lost contents of a namespace or CRD to the plan, by comparing with the last revision
/// before its deletion.
async fn add_contents(
    reader: &mut ObjectReader,
    plan: &mut KubeUndeletePlan,
    before: &Reading,
    (parent, range, revision): (&str, &ObjectRange, i64),
    restore: Suggestion,
) -> Result<()> {
    let is_deleting = before.facts.0.get(parent).is_some_and(|it| it.is_deleting);
    let restore = restore.words("--rev").arg(revision);

    reader.move_to(revision);
    let mut volumes = Vec::new();
    let read = reader.each(range, |object| {
        let content = object.content.as_ref().ok();
        let uid = content.map_or("", |it| text(it, "/metadata/uid"));
        let now = before.facts.0.get(&object.key);
        let is_lost = now.is_none_or(|it| it.uid != uid);
        // After a cancellation, a new object with the same name is usually the restored one.
        if is_lost && (is_deleting || now.is_none()) && content.and_then(LeftOut::of).is_none() {
            let entry = Entry::new(object.name, State::Gone);
            plan.entries.entry(object.key.clone()).or_insert(entry);
        }

        let gone_entry =
            plan.entries.get_mut(&object.key).filter(|entry| entry.state == State::Gone);
        if (is_lost || gone_entry.is_some()) && is_claim(&object.key) {
            let volume = content.map_or("", |claim| text(claim, "/spec/volumeName"));
            if !volume.is_empty() {
                volumes.push(volume.to_owned());
            }
        }
        if let Some(entry) = gone_entry {
            entry.restore = Some(restore.clone());
        }
        Ok(())
    });
    read.await?;

    for name in volumes {
        add_volume(reader, plan, before, &name, revision).await?;
    }
    Ok(())
}

/// Adds the claims that, according to the history, were deleted with a StatefulSet or with one of
/// its pods.
async fn add_claims(
    reader: &mut ObjectReader,
    plan: &mut KubeUndeletePlan,
    before: &Reading,
    set: &str,
    restore_of: &impl Fn(&str) -> Suggestion,
) -> Result<()> {
    let set = before.facts.name(set);
    let is_of_set = |owner: &Value| match (text(owner, "/kind"), text(owner, "/name")) {
        ("Pod", pod) => pod.rsplit_once('-').is_some_and(|(stem, _)| stem == set.name),
        (kind, name) => kind == "StatefulSet" && name == set.name,
    };

    let claims = ObjectRange::of_kind("persistentvolumeclaims");
    let mut lost = Vec::new();
    let read = each_change(reader, &claims, |change| {
        let is_deleted = change.new.is_none() && change.revision <= before.revision;
        if is_deleted
            && let Some(old) = change.old
            && old.name.namespace == set.namespace
            && let Ok(json) = &old.content
            && list(json, "/metadata/ownerReferences").iter().any(is_of_set)
        {
            lost.push((old.key, text(json, "/spec/volumeName").to_owned(), change.revision));
        }
        Ok(())
    });
    read.await?;

    // Go newest first, so that a claim that was deleted twice is restored in its last version.
    for (key, volume, revision) in lost.into_iter().rev() {
        if !before.facts.0.contains_key(&key) {
            let mut entry = Entry::new(before.facts.name(&key), State::Gone);
            entry.restore = Some(restore_of(&key).words("--rev").arg(revision));
            plan.entries.entry(key).or_insert(entry);
        }
        if !volume.is_empty() {
            add_volume(reader, plan, before, &volume, revision - 1).await?;
        }
    }
    Ok(())
}

/// Adds a lost claim's volume if that is gone too. `revision` is one at which the volume still
/// existed.
async fn add_volume(
    reader: &mut ObjectReader,
    plan: &mut KubeUndeletePlan,
    before: &Reading,
    name: &str,
    revision: i64,
) -> Result<()> {
    let key = format!("/persistentvolumes/{name}");
    reader.move_to(before.revision);
    if reader.get(&key).await?.is_none() {
        reader.move_to(revision);
        let earlier = reader.get(&key).await?.and_then(|it| it.content.ok());
        let mut entry = Entry::new(before.facts.name(&key), State::Gone);
        entry.error = Some(fate_of_disk(name, earlier.as_ref()));
        plan.entries.insert(key, entry);
    }
    Ok(())
}
