//! Builds the database of a [`Route`] from its snapshot and its files.

use std::collections::HashMap;
use std::ops::ControlFlow;
use std::sync::Arc;

use etcd_files::{Backend, Extension, MappedFile, Record, Revision};
use etcdtool_client::base::error::{Kind, system_reason};
use etcdtool_client::watch::DELETE;
use etcdtool_client::{Error, Result};

use super::content::ReceivedRevision;
use super::route::Route;
use crate::Storage;
use crate::catalog::Verdict;
use crate::snapshot::error::damaged;
use crate::snapshot::{Snapshot, Verify, check_complete};

/// The TTL, in seconds, for a lease that ended before the follower could look up its TTL.
const UNKNOWN_TTL: i64 = 60;

type Built = (MappedFile, i64, Option<ReceivedRevision>);

/// Whether to record a snapshot's damage in its JSON file, or only report it. Commands that only
/// show keys write nothing.
#[derive(Clone, Copy)]
pub enum Damage {
    Record,
    Report,
}

impl Route {
    /// Builds the database in a temporary file, and reports which state it has. Above `max_size`
    /// bytes it is compacted.
    pub fn open(&self, max_size: u64, damage: Damage, storage: &Storage) -> Result<Snapshot> {
        let reporter = storage.reporter();
        let base = match (self.read_base(damage, storage), &self.detour) {
            (Err(error), Some(detour)) if error.kind() == Kind::Unhealthy => {
                reporter.warn_always(&format!(
                    "{}; rebuilding the keys from the previous snapshot, whose users and roles may be older",
                    error.message()
                ));
                return detour.open(max_size, damage, storage);
            }
            // Another job's retention has removed the snapshot, so fall back to the previous one.
            (Err(_), Some(detour))
                if storage.is_gone(&self.folder.backups().address_of(&self.base.file())) =>
            {
                return detour.open(max_size, damage, storage);
            }
            (base, _) => base?,
        };

        let (mut file, revision, next) = self.extend(&base, storage)?;
        if let Some(outage) = next.and_then(|next| self.outage(&next)) {
            reporter.warn_always(&outage.warning);
            if let Some(nearer) = outage.nearer {
                return nearer.open(max_size, damage, storage);
            }
        }

        reporter.status(&self.describe(revision));
        for warning in &self.warnings {
            reporter.warn_always(warning);
        }

        if file.len() as u64 > max_size {
            reporter.status(&format!("compacting the history before revision {revision}, so that the database fits into etcd's quota"));
            let backend = Backend::parse(&file).map_err(|it| self.failed(it.into()))?;
            file = backend.compacted().map_err(|it| self.failed(it))?;
        }

        let base = self.folder.backups().address_of(&self.base.file());
        let name = format!("{base} with changes");
        Ok(Snapshot::of_file(name.as_ref(), file, reporter))
    }

    /// Builds the database. Also returns its revision, and the first revision beyond the target if
    /// the files contain it.
    pub(super) fn build(&self, storage: &Storage) -> Result<Built> {
        self.extend(&self.read_base(Damage::Record, storage)?, storage)
    }

    fn read_base(&self, damage: Damage, storage: &Storage) -> Result<(Snapshot, Arc<MappedFile>)> {
        let location = self.folder.backups();
        let snapshot = self.base.snapshot(location, storage);
        let checked = snapshot.inspect(Verify::Checksum, |_: &Backend<'_>| Ok(()));
        let checked =
            checked.and_then(|it| it.sound()).map_err(|error| self.base.explain(error, location));
        if let (Err(error), Damage::Record) = (&checked, damage)
            && error.kind() == Kind::Unhealthy
        {
            let verdict = Verdict::Damaged(error.reason());
            self.base.record(&verdict, location, storage.reporter());
        }
        Ok((snapshot, checked?.0))
    }

    fn extend(
        &self,
        (snapshot, file): &(Snapshot, Arc<MappedFile>),
        storage: &Storage,
    ) -> Result<Built> {
        let base = Backend::parse(file).map_err(|it| self.failed(it.into()))?;
        let mut extension = Extension::new(&base).map_err(|it| self.failed(it))?;
        if Some(extension.revision()) != self.base.revision {
            return Err(damaged(snapshot.path(), "its revision does not match its JSON file"));
        }

        let mut ttls = HashMap::new();
        let mut next = None;
        let read = self.folder.read_each(&self.files, storage, |content| {
            let (new, ended): (Vec<_>, Vec<_>) = content
                .listed
                .iter()
                .map(|(lease, ttl)| (*lease, *ttl))
                .partition(|(_, ttl)| *ttl > 0);
            for (lease, ttl) in new {
                ttls.insert(lease, ttl);
                extension.keep_lease(lease, true);
            }
            ttls.extend(&content.ttls);

            for revision in content.revisions() {
                if revision.revision <= extension.revision() {
                    continue;
                }
                if self.is_beyond(&revision) {
                    next = Some(revision);
                    return Ok(ControlFlow::Break(()));
                }
                append(&revision, &mut extension).map_err(|it| self.failed(it.into()))?;
            }

            // Drop ended leases only after the whole file, because they may still have been alive
            // at a target within it.
            for (lease, _) in ended {
                extension.keep_lease(lease, false);
            }
            Ok(ControlFlow::Continue(()))
        });
        let revision = extension.revision();
        read.map_err(|error| self.name_last_state(error, revision))?;

        let built = extension.finish(&base, &ttls, UNKNOWN_TTL);
        let built = built.map_err(|it| self.failed(it))?;
        check_complete(snapshot.path(), file)?;
        Ok((built, revision, next))
    }

    pub(super) fn failed(&self, error: etcd_files::Error) -> Error {
        match error {
            etcd_files::Error::Damage(damage) => {
                let snapshot = self.folder.backups().address_of(&self.base.file());
                damaged(snapshot.as_written(), &damage.to_string())
            }
            etcd_files::Error::Io(error) => {
                let folder = std::env::temp_dir();
                Error::failed(format!(
                    "cannot apply the changes in a temporary file in {}",
                    folder.display()
                ))
                .local_cause(system_reason(&error))
                .hint("set TMPDIR to use another directory")
            }
        }
    }
}

fn append(revision: &ReceivedRevision, extension: &mut Extension) -> std::io::Result<()> {
    // A watch of all keys delivers a revision's events in database order, so the index is the
    // sub-revision.
    for (sub, event) in (0..).zip(&revision.events) {
        let Some(kv) = &event.kv else { continue };
        extension.add(&Record {
            revision: Revision { main: revision.revision, sub },
            is_deletion: event.r#type == DELETE,
            key: &kv.key,
            value: &kv.value,
            create_revision: kv.create_revision,
            version: kv.version,
            lease: kv.lease,
        })?;
    }
    Ok(())
}
