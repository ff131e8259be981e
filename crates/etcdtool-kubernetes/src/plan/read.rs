//! Reads the objects of an earlier state that a plan needs.

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::{Error, Result};
use kube_objects::{LeftOut, ObjectName};

use super::{KubeRestorePlan, Owners, contents, in_order};
use crate::conflicts::{Planned, arguments};
use crate::deletion::{Part, is_losing_objects, is_uninstalling};
use crate::earlier_deletions::{deletion_warnings, earlier_deletions};
use crate::fields::text;
use crate::volumes::UsedClaims;
use crate::wording::naming;
use crate::{ObjectRange, ObjectReader, Selected, StoredObject, other_prefixes};

impl KubeRestorePlan {
    /// Builds the plan, and calls `inspect` with each selected object, even an undecodable one, and
    /// the revision at which it was read. The `later` objects are read in a newer version than the
    /// rest, so their `deletionTimestamp` does not mean that contents are missing.
    /// `is_revision_chosen` is whether the user gave a revision, which may be in the middle of a
    /// deletion.
    pub async fn read(
        earlier: &mut ObjectReader,
        mut parts: Vec<Part>,
        with_resources: bool,
        is_revision_chosen: bool,
        later: &[ObjectName],
        mut inspect: impl FnMut(&StoredObject, i64),
    ) -> Result<Self> {
        let mut plan = Self::default();
        let asked = earlier.revision();
        let mut namespaces: BTreeMap<i64, Vec<String>> = BTreeMap::new();
        let mut objects = BTreeMap::new();
        let follows_deletion =
            is_revision_chosen || parts.iter().any(|part| part.revision != asked);
        // The parts with several objects, of which a deletion may already have removed some.
        let mut incomplete = Vec::new();

        parts.reverse();
        while let Some(part) = parts.pop() {
            let Selected { range, named } = &part.selected;
            let revision = part.revision;
            earlier.move_to(revision);
            let read = earlier.each(range, |object| {
                inspect(&object, revision);
                if is_losing_objects(&object) && !later.contains(&object.name) {
                    let name = arguments(&object.name);
                    plan.warnings.push(format!(
                        "{name} was already being deleted, and may have lost objects: use an earlier snapshot"
                    ));
                }
                if is_uninstalling(&object) {
                    plan.warnings.push(uninstall_warning(&object, revision));
                }
                if object.name.kind == "namespace" {
                    let names = namespaces.entry(revision).or_default();
                    names.push(object.name.name.clone());
                }
                if let Some(range) = contents(&object, with_resources) {
                    parts.push(Part { selected: Selected { range, named: None }, revision });
                }
                plan.select(object, named.is_some(), &mut objects);
                Ok(())
            });
            let found = read.await?;

            if found == 0
                && let Some(named) = named
            {
                let message = match revision {
                    0 => format!("the snapshot has no {named}"),
                    revision => format!("revision {revision} has no {named}"),
                };
                return Err(Error::new(Kind::NotFound, message).hint(missing_hint(range)));
            }
            if follows_deletion && !range.is_single {
                incomplete.push(part);
            }
        }

        plan.find_earlier_deletions(earlier, &incomplete, &objects).await;
        plan.find_controllers(earlier, &objects).await?;
        plan.objects = in_order(objects);
        plan.read_definitions(earlier).await?;
        plan.read_volumes(earlier).await?;
        plan.read_claims(earlier).await?;

        for (revision, names) in namespaces {
            earlier.move_to(revision);
            match other_prefixes::keys(earlier, &names).await {
                Ok(keys) => plan.elsewhere.extend(keys),
                // Only warn, because the etcd user may be limited to the API server's prefix.
                Err(error) => plan.warnings.push(format!(
                    "could not check for objects under other prefixes: {}",
                    error.reason()
                )),
            }
        }
        Ok(plan)
    }

    async fn find_earlier_deletions(
        &mut self,
        earlier: &ObjectReader,
        parts: &[Part],
        objects: &BTreeMap<String, Planned>,
    ) {
        let is_restored = |key: &str| objects.contains_key(key);
        match earlier_deletions(earlier, parts, is_restored).await {
            Ok(deleted) => self.warnings.extend(deletion_warnings(&deleted, "--rev")),
            Err(error) => {
                let reason = error.reason();
                let warning =
                    format!("could not check for objects that were deleted earlier: {reason}");
                self.warnings.push(warning);
            }
        }
    }

    async fn find_controllers(
        &mut self,
        earlier: &ObjectReader,
        objects: &BTreeMap<String, Planned>,
    ) -> Result<()> {
        let mut owners = Owners::of(self);
        // Read a whole kind at once, because each single key would cost a scan of the whole file.
        while let Err(resource) = self.follow_owners(objects, &owners) {
            let range = ObjectRange::of(resource);
            let read = earlier.each(&range, |object| {
                if let Ok(content) = &object.content
                    && let Some(reason) = LeftOut::of(content)
                {
                    owners.left_out.insert(object.key, reason);
                }
                Ok(())
            });
            read.await?;
            owners.read_kinds.insert(&resource.plural);
        }
        Ok(())
    }

    async fn read_definitions(&mut self, earlier: &ObjectReader) -> Result<()> {
        let used: BTreeSet<_> = self.objects.iter().filter_map(Planned::definition).collect();
        if used.is_empty() {
            return Ok(());
        }
        let range = ObjectRange::of_kind("customresourcedefinitions");
        let read = earlier.each_value(&range, |key, pair| {
            if used.contains(key)
                && let Ok(definition) = earlier.object(pair).content
            {
                self.definitions.insert(key.to_owned(), definition);
            }
            Ok(())
        });
        read.await
    }

    async fn read_claims(&mut self, earlier: &ObjectReader) -> Result<()> {
        let mut used = UsedClaims::default();
        for Planned { key, manifest, .. } in &self.objects {
            used.add(manifest);
            if let Some(volume) = manifest.volume() {
                self.earlier_volumes.insert(key.clone(), volume.to_owned());
            }
        }
        if used.is_empty() {
            return Ok(());
        }
        let range = ObjectRange::of_kind("persistentvolumeclaims");
        let read = earlier.each(&range, |claim| {
            let volume = claim.content.as_ref().map_or("", |it| text(it, "/spec/volumeName"));
            if used.contains(&claim.name) && !volume.is_empty() {
                self.earlier_volumes.entry(claim.key).or_insert_with(|| volume.to_owned());
            }
            Ok(())
        });
        read.await.map(drop)
    }

    async fn read_volumes(&mut self, earlier: &ObjectReader) -> Result<()> {
        let used: BTreeSet<_> = self.objects.iter().filter_map(|it| it.manifest.volume()).collect();
        if used.is_empty() {
            return Ok(());
        }
        let range = ObjectRange::of_kind("persistentvolumes");
        let read = earlier.each(&range, |volume| {
            if used.contains(volume.name.name.as_str())
                && let Ok(json) = volume.content
            {
                self.volumes.insert(volume.name.name, json);
            }
            Ok(())
        });
        read.await.map(drop)
    }
}

/// The warning for a Helm release that is read at `revision`, in the middle of its uninstall.
fn uninstall_warning(release: &StoredObject, revision: i64) -> String {
    let name = arguments(&release.name);
    let source = match revision {
        0 => "an earlier snapshot or log entry".to_owned(),
        _ => format!("--rev {}", release.revision - 1),
    };
    format!(
        "{name} has the status uninstalling, so Helm would not be able to upgrade the release: use {source}"
    )
}

/// The hint for a named object that the earlier state lacks.
fn missing_hint(range: &ObjectRange) -> Message {
    let mut hint = Message::from("if it had already been deleted by then, use an earlier state");
    if range.is_single {
        let log = naming(Suggestion::on_cluster("kube log"), &ObjectName::of_key(&range.key));
        hint.push(message!(": `{}` shows the deletion, and also accepts --backups", log));
    }
    if range.namespace.is_some() {
        hint.push("; -n selects another namespace");
    }
    hint
}
