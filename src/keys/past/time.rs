//! The state of keys at a time: that of the last backup before it, with the saved changes since then.

use std::sync::Arc;
use std::time::Duration;

use super::{Access, When};
use crate::backups::Address;
use crate::backups::catalog::{Catalog, KnownTime, Location, Timeline};
use crate::backups::changes::{Changes, Route, Target};
use crate::base::error::{Error, Kind, Result};
use crate::base::{Reporter, Suggestion, counted, message, shell_word, time};
use crate::client::{self, Connection};
use crate::keys::Purpose;

/// The time for a request that the command does not need.
const BRIEFLY: Duration = Duration::from_secs(1);

/// The backups of the cluster in a location, of which at least one is good.
pub struct OwnBackups {
    cluster: u64,
    /// Also with the backups of other clusters.
    catalog: Catalog,
    pub timeline: Timeline,
}

impl OwnBackups {
    /// Asks the cluster for its ID if the location has backups of several ones. `at` is the time that will be asked for.
    pub async fn read(location: &Address, at: Option<i64>, access: &Access<'_>) -> Result<Self> {
        let catalog = Catalog::read_first(&Location::new(location, &access.storage)?, |name| {
            name.is_until(at)
        })?;
        let mut clusters = catalog.clusters();
        if clusters.len() > 1 {
            let current = CurrentCluster::ask(&access.connector.connection()).await;
            let current = current.map_err(|error| mention_last(error, &catalog, at))?;
            clusters.retain(|cluster| *cluster == current.id);
        }
        let Some(&cluster) = clusters.first() else {
            let message = format!("{location} has no good backup of this cluster");
            let error = Error::new(Kind::NotFound, message);
            let error = error.hint(message!(
                "`{}` shows what it has",
                Suggestion::local("backup list")
            ));
            return Err(mention_last(error, &catalog, at));
        };
        Ok(Self {
            cluster,
            timeline: catalog.timeline(cluster),
            catalog,
        })
    }

    fn own(&self) -> Catalog {
        self.catalog.clone().of_cluster(Some(self.cluster))
    }

    pub fn changes(&self) -> Result<Changes> {
        Changes::read(&self.catalog, self.cluster)
    }

    /// Warns of the backups that cannot be used, for commands that read all of them.
    pub fn warn_of_problems(&self, reporter: &Reporter) {
        if let Some(problems) = self.own().problems() {
            reporter.warn(&problems);
        }
    }

    /// Fails if the backups are of another cluster, whose revisions mean other changes.
    pub fn check_cluster(&self, current: &CurrentCluster) -> Result<()> {
        let (own, current) = (self.cluster, current.id);
        if own == current {
            return Ok(());
        }
        let message = format!("the backups are of cluster {own:x}, and this is {current:x}");
        Err(Error::usage(message))
    }

    /// Fails if the revision of this backup means another state in the cluster.
    fn check_history(&self, known: &KnownTime, current: &CurrentCluster) -> Result<()> {
        self.check_cluster(current)?;
        if self.timeline.is_before_restore(known, current.revision) {
            let message = format!("{} is from before a restore of the cluster", known.name);
            return Err(Error::new(Kind::NotFound, message));
        }
        Ok(())
    }

    /// The last known time before `at`. A message names that time and the next one.
    pub fn before(&self, at: i64, reporter: &Reporter) -> Result<&KnownTime> {
        let describe = |time: &KnownTime| {
            let (time, revision) = (time.name.timestamp(), time.revision);
            format!("{time} (revision {revision})")
        };
        let choice = self.timeline.last_before(Some(at));
        let chosen = choice.as_ref().map(|it| it.chosen.name);
        let own = self.own();
        own.check_newer(chosen, Some(at))?;
        let Some(choice) = choice else {
            let time = time::date_and_time(at);
            let oldest = self.timeline.times().first();
            let oldest = oldest.map(|it| format!(": the oldest one is of {}", describe(it)));
            let oldest = oldest.unwrap_or_default();
            let message = format!("no backup of this cluster is from before {time}{oldest}");
            let error = Error::new(Kind::NotFound, message);
            return Err(mention_last(error, &self.catalog, Some(at)));
        };
        for warning in own.skipped(choice.chosen.name, Some(at)) {
            reporter.warn_always(&warning);
        }
        let next = choice.next.map_or_else(|| "now".to_owned(), describe);
        let chosen = describe(choice.chosen);
        let at = time::date_and_time(at);
        reporter.status(&format!(
            "state of {chosen}; the next known time is {next}; the requested time is {at}"
        ));
        Ok(choice.chosen)
    }
}

/// The way to a time; none if a snapshot alone has it. Fails for a time in a gap.
pub fn route_to(at: i64, changes: &Changes) -> Result<Option<Route>> {
    changes.route(Target {
        at: Some(at),
        ..Target::default()
    })
}

/// Names the last snapshot before the time. A restore changes the ID of a cluster, so that can be the one that the user needs.
fn mention_last(error: Error, catalog: &Catalog, at: Option<i64>) -> Error {
    let Some(last) = at.and_then(|at| catalog.last_snapshot(at)) else {
        return error;
    };
    let last = last.to_string();
    let last = shell_word(&last);
    error.hint(format!("there are backups of other clusters; --from {last} reads the last one of any cluster before that time"))
}

/// The snapshot or the revision that has the keys of a time.
pub(super) async fn resolve(
    at: i64,
    location: &Address,
    purpose: Purpose,
    access: &Access<'_>,
) -> Result<When> {
    let backups = OwnBackups::read(location, Some(at), access).await?;
    let (connector, reporter) = (access.connector, access.storage.reporter());
    let route = route_to(at, &backups.changes()?)?;
    let mut times = backups.timeline.times().iter();
    let base = route
        .as_ref()
        .and_then(|route| times.rfind(|it| it.name <= route.base.name));
    let known = match base {
        Some(base) => base,
        None => backups.before(at, reporter)?,
    };
    let changed = route.map(|route| When::Changes(Arc::new(route)));
    let Some(when) = changed.or_else(|| known.snapshot.clone().map(When::snapshot)) else {
        let current = CurrentCluster::ask(&connector.connection()).await?;
        let checked = backups.check_history(known, &current);
        checked.map_err(|error| error.hint("fetch its snapshot, and read that with --from"))?;
        let revision = known.revision;
        return Ok(When::Cluster { revision });
    };
    // The snapshot has the true state of its time, and may be all that is left of a cluster.
    let connection = match purpose {
        Purpose::Restore => connector.connection().with_command_timeout(),
        Purpose::Show | Purpose::History => {
            Connection::silent(connector.settings()).with_capped_timeout(BRIEFLY)
        }
    };
    if let Ok(current) = CurrentCluster::ask(&connection).await
        && let Err(other) = backups.check_history(known, &current)
    {
        match purpose {
            Purpose::Restore => reporter.warn_always(other.message()),
            Purpose::Show | Purpose::History => reporter.warn(other.message()),
        }
    }
    Ok(when)
}

pub const BEFORE_RESTORE: &str = "from before a restore of the cluster";

/// Warns of backups whose revisions mean other changes, if there are any. `kind` describes them.
pub fn warn_of_left_out(count: usize, kind: &str, reporter: &Reporter) {
    if count > 0 {
        let backups = counted(count, "backup", "backups");
        reporter.warn(&format!("leaving out {backups} {kind}"));
    }
}

/// The cluster of the endpoints.
pub struct CurrentCluster {
    pub id: u64,
    revision: Option<i64>,
}

impl CurrentCluster {
    pub async fn ask(connection: &Connection) -> Result<Self> {
        let (header, has_revision) = match client::status(connection).await {
            // Some versions allow the status only for root.
            Err(error) if error.kind() == Kind::Refused => {
                (client::list_members(connection, false).await?.header, false)
            }
            status => (status?.header, true),
        };
        let header = header.unwrap_or_default();
        Ok(Self {
            id: header.cluster_id,
            revision: has_revision.then_some(header.revision),
        })
    }
}
