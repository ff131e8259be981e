//! Reads keys at a revision: from the cluster if it still has that revision, otherwise from the
//! backups. A restored cluster reuses revision numbers, so a warning lists the other timelines that
//! have the same revision.

use etcd_files::Backend;
use etcdtool_backups::catalog::KnownTime;
use etcdtool_backups::changes::{Damage, RouteTarget, Selection};
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::shell_word;
use etcdtool_client::cluster::Position;
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Connection, Error, Result};

use super::Access;
use super::backups::{AllBackups, BEFORE_RESTORE, Backups, CurrentCluster, OwnBackups};
use super::time::BRIEFLY;
use crate::{KeyFile, KeySource, Purpose, count_keys};

pub(super) struct Request<'a> {
    pub revision: i64,
    pub backups: &'a Backups,
    pub range: &'a KeyRange,
    pub purpose: Purpose,
    pub access: &'a Access<'a>,
}

impl Request<'_> {
    /// Returns a source that has the revision.
    pub(super) async fn open(&self) -> Result<KeySource> {
        let connector = self.access.connector;
        let connection = connector.endless_connection().with_command_timeout();
        if self.backups.cluster.is_some() || self.backups.has_end() {
            return self.open_saved(self.ask_briefly().await).await;
        }
        let Some(failure) = self.probe(connection, false).await else {
            if let Err(error) = self.name_other_timelines().await {
                let message = format!("reading only from the cluster: {}", error.message());
                self.access.warn(&message, self.purpose);
            }
            return Ok(connector.endless_connection().into());
        };
        if failure.kind() != Kind::Unreachable {
            return self.open_saved(self.access.current_cluster().await).await;
        }
        let saved = self.open_saved(self.ask_briefly().await).await;
        // A member without a majority still answers `--consistency s`, so fall back to the cluster
        // if the backups fail.
        if saved.is_err() && self.probe(self.brief_connection(), true).await.is_none() {
            return Ok(connector.endless_connection().into());
        }
        saved
    }

    fn brief_connection(&self) -> Connection {
        let connector = self.access.connector;
        Connection::silent(connector.settings(), connector.reporter()).with_capped_timeout(BRIEFLY)
    }

    async fn ask_briefly(&self) -> Result<CurrentCluster> {
        match self.purpose {
            Purpose::Restore => self.access.current_cluster().await,
            Purpose::Show => CurrentCluster::ask(&self.brief_connection()).await,
        }
    }

    /// Returns the error if the cluster is unreachable or lacks the revision. Other errors are left
    /// for the real read to report.
    async fn probe(&self, connection: Connection, serializable: bool) -> Option<Error> {
        let request = GetRequest {
            revision: self.revision,
            serializable,
            ..GetRequest::of(KeyRange::single(self.range.key()))
        };
        let timeout = self.access.connector.settings().command_timeout;
        let error = count_keys(connection, request, timeout).await.err()?;
        let lacks_it = error.is(ServerError::Compacted) || error.is(ServerError::FutureRevision);
        (lacks_it || error.kind() == Kind::Unreachable).then_some(error)
    }

    fn target(&self) -> RouteTarget {
        RouteTarget {
            revision: Some(self.revision),
            file: self.backups.file,
            ..RouteTarget::default()
        }
    }

    /// Whether a cluster's backups may have the revision, judging by their file names.
    fn may_have(&self, own: &OwnBackups) -> bool {
        own.changes.has_revision(self.revision)
            || !own.known_times.reaching(self.revision).is_empty()
    }

    fn warn_of_other(&self, choices: Option<String>) {
        if let Some(choices) = choices {
            let message = format!(
                "revision {} may also refer to a state in another history: {choices}",
                self.revision
            );
            self.access.warn(&message, self.purpose);
        }
    }

    /// A hint to read this snapshot with `--from` instead of `--backups`.
    fn snapshot_choice(known: &KnownTime) -> Option<String> {
        let file = known.snapshot.as_ref()?.to_string();
        Some(format!("to read that state, use --from {} instead of --backups", shell_word(&file)))
    }

    /// Warns if the backups also have this revision from before a restore, or from another cluster.
    async fn name_other_timelines(&self) -> Result<()> {
        let all = AllBackups::read(self.backups, None, self.access)?;
        let connector = self.access.connector;
        let current = self.access.current_cluster().await?;
        self.warn_of_other(all.choices(|it| it != current.id && self.may_have(&all.of(it))));
        let own = all.of(current.id);
        let position = Position::ask(&connector.endless_connection()).await.ok();
        let file = own.changes.earlier_file_with(self.revision, position.as_ref());
        let snapshot = own
            .known_times
            .reaching(self.revision)
            .into_iter()
            .rfind(|it| own.check_timeline(it, &current).is_err());
        let file = file.map(|it| it.choice());
        self.warn_of_other(file.or_else(|| Self::snapshot_choice(snapshot?)));
        Ok(())
    }

    /// Chooses a cluster among the backups, and opens its state at the revision. Warns if that
    /// state is not in the connected cluster's timeline.
    async fn open_saved(&self, current: Result<CurrentCluster>) -> Result<KeySource> {
        let all = AllBackups::read(self.backups, None, self.access)?;
        // Ask for the position after listing, so that no listed file is newer than the position.
        let position = match current {
            Ok(_) => Position::ask(&self.brief_connection()).await.ok(),
            Err(_) => None,
        };

        let connected_id = current.as_ref().ok().map(|it| it.id);
        let candidates: Vec<_> =
            all.spans.iter().map(|it| all.of(it.cluster)).filter(|it| self.may_have(it)).collect();
        let clusters: Vec<_> = candidates.iter().map(|it| it.cluster).collect();
        let is_shown = self.purpose != Purpose::Restore;
        let is_connected_candidate = connected_id.is_some_and(|id| clusters.contains(&id));
        let cluster = if let Some(obvious) = all.obvious_cluster()? {
            obvious
        } else if let Some(only) = self.only_candidate(&candidates)
            && is_shown
            && !is_connected_candidate
        {
            only
        } else if let Some(id) = connected_id
            && all.spans.iter().any(|it| it.cluster == id)
        {
            id
        } else {
            return Err(all.undecided(current.err()));
        };

        self.access.refuse_other_cluster(cluster).await?;

        let other_clusters_hint =
            all.choices(|it| all.named.is_none() && it != cluster && clusters.contains(&it));
        let own = all.of(cluster);
        let position = position.filter(|it| it.cluster == cluster);
        let (snapshot, known) =
            self.build(&own, position.as_ref()).map_err(|error| match &other_clusters_hint {
                Some(hint) if error.kind() == Kind::NotFound => error.hint(hint.clone()),
                _ => error,
            })?;
        self.warn_of_other(other_clusters_hint);

        if let Ok(current) = current {
            let timeline_error = known.and_then(|it| own.check_timeline(it, &current).err());
            let is_earlier = current.position.is_some_and(|it| it.revision < self.revision);
            if let Some(error) = timeline_error {
                self.access.warn(error.message(), self.purpose);
            } else if is_earlier && self.backups.file.is_none() {
                let message = format!("revision {} is {BEFORE_RESTORE}", self.revision);
                self.access.warn(&message, self.purpose);
            }
        }

        all.name_timelines(known, Selection::File, self.access.storage.reporter());
        Ok(KeyFile::new(snapshot).into())
    }

    /// The cluster that has the revision, if there is only one. Change files count first, because
    /// their names prove that they have the revision. A later snapshot only might have it.
    fn only_candidate(&self, candidates: &[OwnBackups]) -> Option<u64> {
        let with_changes: Vec<_> =
            candidates.iter().filter(|it| it.changes.has_revision(self.revision)).collect();
        match (with_changes.as_slice(), candidates) {
            ([only], _) => Some(only.cluster),
            ([], [only]) => Some(only.cluster),
            _ => None,
        }
    }

    /// Returns a database that has the revision, and the backup it is based on.
    fn build<'a>(
        &self,
        own: &'a OwnBackups,
        position: Option<&Position>,
    ) -> Result<(Snapshot, Option<&'a KnownTime>)> {
        let revision = self.revision;
        let storage = &self.access.storage;
        let route = own.changes.route(self.target());
        // The change files may belong to a timeline that ended in a restore which only a later
        // snapshot reveals.
        let ended = match &route {
            Ok(Some(route)) if self.backups.file.is_none() => {
                own.changes.last_before_restore(route, position)
            }
            _ => None,
        };

        let gap = match route {
            Ok(Some(_)) if ended.is_some() => {
                let message = format!("revision {revision} is {BEFORE_RESTORE}");
                Error::new(Kind::NotFound, message)
                    .hint(ended.map(|it| it.choice()).unwrap_or_default())
            }
            Ok(Some(route)) => {
                let base = own.known_times.times().iter().rfind(|it| it.name <= route.base.name);
                return Ok((route.open(u64::MAX, Damage::Report, storage)?, base));
            }
            Ok(None) => Error::new(Kind::NotFound, format!("no backup has revision {revision}")),
            Err(error) if error.kind() == Kind::NotFound && self.backups.file.is_none() => error,
            Err(error) => return Err(error),
        };

        // Fall back to snapshots, which hold the revisions since their last compaction. Try the
        // newest first, because an older one may predate a restore that the revision numbers do not
        // reveal.
        let after = ended.map(|it| it.until / 1000);
        let later_backups = own
            .known_times
            .times()
            .iter()
            .filter(|it| it.revision >= revision && Some(it.name.time.as_second()) > after);
        for known in later_backups.rev() {
            let Some(address) = &known.snapshot else {
                continue;
            };
            let snapshot = Snapshot::new(address, storage);
            let compacted =
                snapshot.read(Verify::PagesRead, |it: &Backend<'_>| Ok(it.compact_revision()?))?;

            if compacted <= revision {
                let time = known.name.timestamp();
                storage.reporter().status(&format!(
                    "reading revision {revision} from the snapshot taken at {time}"
                ));
                let other = own
                    .known_times
                    .reaching(revision)
                    .into_iter()
                    .rfind(|it| own.known_times.end_of(it) < own.known_times.end_of(known));
                let file = ended.map(|it| it.choice());
                self.warn_of_other(file.or_else(|| Self::snapshot_choice(other?)));
                return Ok((snapshot, Some(known)));
            }
        }
        Err(gap)
    }
}
