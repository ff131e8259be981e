//! Finds the objects whose deletion has ended, and the `kube restore` that brings each back.

use kube_objects::LeftOut;

use super::facts::is_claim;
use super::plan::{Entry, Plan, State};
use super::read::Reading;
use crate::base::error::Result;
use crate::base::{Message, Suggestion, message};
use crate::kubernetes::deletion::{before_termination, last_deletion};
use crate::kubernetes::fields::text;
use crate::kubernetes::volumes::fate_of_disk;
use crate::kubernetes::wording::{arguments, naming};
use crate::kubernetes::{ObjectRange, ObjectReader};

/// Adds the lost contents of namespaces and definitions to the plan, and a command to each gone object. `restore` is
/// `kube restore` with the flags of the reader. Returns warnings.
pub async fn list_gone(
    reader: &mut ObjectReader,
    plan: &mut Plan,
    before: &Reading,
    restore: &Suggestion,
) -> Vec<Message> {
    let mut warnings = Vec::new();
    let restore_of = |key: &str| {
        let has_resources = before.contents.contains_key(key) && !key.starts_with("/namespaces/");
        let command = naming(restore.clone(), &before.facts.name(key));
        command.words(if has_resources {
            "--with-resources"
        } else {
            ""
        })
    };
    for (key, range) in &before.contents {
        if !before.facts.0.get(key).is_some_and(|it| it.is_deleting) {
            continue;
        }
        let reason = match add_contents(reader, plan, before, (key, range), restore_of(key)).await {
            Ok(true) => continue,
            Ok(false) => "the revision before the deletion is compacted".to_owned(),
            Err(error) => error.reason(),
        };
        let name = arguments(&before.facts.name(key));
        warnings.push(message!(
            "it is unknown which objects of {name} are gone, and whether their disks exist: {reason}; `{}` brings them back",
            restore_of(key).words("--from BACKUP")
        ));
    }
    let entries = plan.entries.iter_mut();
    for (key, entry) in entries.filter(|(_, it)| it.state == State::Gone && it.restore.is_none()) {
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
                    "the history has no deletion of {name}: check the name, and the namespace of -n"
                )
                .into(),
            );
        }
        entry.restore = Some(match revision {
            Some(revision) => restore_of(key).words("--rev").arg(revision),
            None => restore_of(key).words("--from BACKUP"),
        });
    }
    warnings
}

/// Compares the contents with those from before the deletion of their parent. Returns false if these are compacted.
async fn add_contents(
    reader: &mut ObjectReader,
    plan: &mut Plan,
    before: &Reading,
    (parent, range): (&str, &ObjectRange),
    restore: Suggestion,
) -> Result<bool> {
    let parent = ObjectRange::single(parent);
    let revision = before_termination(reader, &parent, before.revision, false).await?;
    if revision == before.revision {
        return Ok(false);
    }
    let restore = restore.words("--rev").arg(revision);
    reader.move_to(revision);
    let mut volumes = Vec::new();
    let read = reader.each(range, |object| {
        let content = object.content.as_ref().ok();
        let uid = content.map_or("", |it| text(it, "/metadata/uid"));
        let now = before.facts.0.get(&object.key);
        if now.is_none_or(|it| it.uid != uid) && content.and_then(LeftOut::of).is_none() {
            let entry = Entry::new(object.name, State::Gone);
            plan.entries.entry(object.key.clone()).or_insert(entry);
        }
        let entry = plan.entries.get_mut(&object.key);
        if let Some(entry) = entry.filter(|it| it.state == State::Gone) {
            entry.restore = Some(restore.clone());
            let volume = content.map(|it| text(it, "/spec/volumeName").to_owned());
            volumes.extend(volume.filter(|it| is_claim(&object.key) && !it.is_empty()));
        }
        Ok(())
    });
    read.await?;
    for name in volumes {
        let key = format!("/persistentvolumes/{name}");
        reader.move_to(before.revision);
        if reader.get(&key).await?.is_none() {
            reader.move_to(revision);
            let earlier = reader.get(&key).await?.and_then(|it| it.content.ok());
            let mut entry = Entry::new(before.facts.name(&key), State::Gone);
            entry.error = Some(fate_of_disk(&name, earlier.as_ref()));
            plan.entries.insert(key, entry);
        }
    }
    Ok(true)
}
