//! The backups that a command reads from a location. They can belong to several clusters, because a
//! restore often gives a cluster a new ID.

use etcdtool_backups::Address;
use etcdtool_backups::catalog::{
    BackupName, Catalog, ClusterSpan, KnownTime, KnownTimes, Location,
};
use etcdtool_backups::changes::ChosenBackup;
use etcdtool_backups::changes::{ChangeListing, Changes, Selection};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::base::{Refusal, Reporter, Suggestion, counted, message, shell_word, time};
use etcdtool_client::cluster::{self, Listing, Position};
use etcdtool_client::{Connection, Error, Result, maintenance};

use super::Access;

pub const BEFORE_RESTORE: &str = "from before a restore of the cluster";
/// How many clusters a message lists at most.
const MAX_NAMED: usize = 3;

/// `--backups`, with the flags that select one of its timelines.
#[derive(Clone, Debug)]
pub struct Backups {
    pub location: Address,
    pub cluster: Option<u64>,
    /// The ID of the last change file to read (`--last-file`).
    pub file: Option<u64>,
    /// The last backup, if `--last-file` names that instead.
    pub last: Option<BackupName>,
    /// The backup that `--at` names.
    pub backup: Option<BackupName>,
}

impl Backups {
    /// Whether `--last-file` selects a timeline. If so, the live cluster's changes are left out.
    pub fn has_end(&self) -> bool {
        self.file.is_some() || self.last.is_some()
    }

    /// Records the backup that `time` names, if the user gave a backup name instead of a time.
    #[must_use]
    pub fn at(self, time: Option<&TypedTime>) -> Self {
        let backup = time.and_then(BackupName::of_time);
        Self { backup, ..self }
    }
}

/// The names of all backups and changes in a location.
pub struct AllBackups {
    location: Address,
    pub catalog: Catalog,
    pub(super) listing: ChangeListing,
    /// The catalog and the listing before they were cut off at `--last-file`.
    whole: Option<(Catalog, ChangeListing)>,
    /// The cluster that the flags select.
    pub named: Option<u64>,
    pub spans: Vec<ClusterSpan>,
    backup: Option<BackupName>,
}

/// The backups of one cluster.
pub struct OwnBackups {
    pub cluster: u64,
    /// The whole catalog, including other clusters' backups.
    pub catalog: Catalog,
    pub known_times: KnownTimes,
    pub changes: Changes,
    /// The backup that `--at` names.
    pub named: Option<BackupName>,
}

fn read_catalog(backups: &Backups, at: Option<i64>, access: &Access<'_>) -> Result<Catalog> {
    let location = Location::new(&backups.location, &access.storage)?;
    let catalog = Catalog::read_first(&location, |name| name.is_until(at))?;
    // A piped backup has no snapshot here, so its name stands for its revision in the history.
    if let Some(name) = backups.backup
        && !catalog
            .backups()
            .iter()
            .any(|it| it.name == name && it.is_piped && it.problem.is_none())
        && let Some(problem) = &ChosenBackup::named(&catalog, name)?.backup.problem
    {
        access.storage.reporter().warn_always(&format!("{name} has a problem: {problem}"));
    }
    Ok(catalog)
}

impl AllBackups {
    /// Lists the location. `at` is the Unix time that the caller will look up.
    pub fn read(backups: &Backups, at: Option<i64>, access: &Access<'_>) -> Result<Self> {
        let catalog = read_catalog(backups, at, access)?;
        Self::new(backups, ChangeListing::of(&catalog)?, catalog)
    }

    /// Like `read`, but lists only the change files needed for the state at `at`, unless a flag
    /// selects a timeline.
    pub(super) fn read_around(backups: &Backups, at: i64, access: &Access<'_>) -> Result<Self> {
        if backups.has_end() || backups.cluster.is_some() {
            return Self::read(backups, Some(at), access);
        }
        let catalog = read_catalog(backups, Some(at), access)?;
        Self::new(backups, ChangeListing::around(&catalog, at)?, catalog)
    }

    pub(super) fn new(backups: &Backups, listing: ChangeListing, catalog: Catalog) -> Result<Self> {
        let mut all = Self {
            location: backups.location.clone(),
            spans: catalog.spans(),
            named: backups.cluster,
            backup: backups.backup,
            catalog: catalog.with_restores_in(&listing),
            listing,
            whole: None,
        };
        if let Some(last) = backups.last {
            if !all.catalog.is_good(last) {
                return Err(all.lacks(&format!("good backup {last}")));
            }
            all.named = all.catalog.selected_cluster(all.named, Some(last))?;
            all.whole = Some((all.catalog.clone(), all.listing.clone()));
            all.catalog.end_with(last);
            all.listing.end_with(last);
        }
        if let Some(file) = backups.file {
            let named = all.listing.cluster_of(file);
            let contradicts_flags = all.named.is_some() && all.named != named;
            if named.is_none() || contradicts_flags {
                return Err(all.lacks(&format!("change file {file:016x} for this cluster")));
            }
            all.named = named;
        }
        all.named = all.catalog.selected_cluster(all.named, backups.backup)?;
        Ok(all.with_changes())
    }

    /// If the location has several timelines, reports which one the backup `read` belongs to.
    pub(super) fn name_timelines(
        &self,
        read: Option<&KnownTime>,
        selection: Selection,
        reporter: &Reporter,
    ) {
        let (catalog, listing) = match &self.whole {
            Some((catalog, listing)) => (catalog, listing),
            None => (&self.catalog, &self.listing),
        };
        for line in catalog.describe_timelines(listing, read.map(|it| it.name), selection) {
            reporter.status(&line);
        }
    }

    /// Adds the clusters that have change files but no good backup. If another cluster has a good
    /// backup, that cluster is the obvious choice, so the rest are added only when a flag selects
    /// them.
    fn with_changes(mut self) -> Self {
        let mut others = self.listing.spans();
        others.retain(|other| {
            let is_known = self.spans.iter().any(|it| it.cluster == other.cluster);
            self.spans.is_empty() || (!is_known && self.named == Some(other.cluster))
        });
        self.spans.extend(others);
        self.spans.sort_by_key(|it| it.first);
        self
    }

    fn lacks(&self, object: &str) -> Error {
        let list = Suggestion::local("backup list").operand(self.location.to_string());
        Error::new(Kind::NotFound, format!("{} has no {object}", self.location))
            .hint(message!("`{}` lists the available backups", list))
    }

    /// The cluster that the flags select, or the only one in the location. `None` if the choice
    /// depends on the connected cluster.
    pub(crate) fn obvious_cluster(&self) -> Result<Option<u64>> {
        match (self.named, self.spans.as_slice()) {
            (Some(named), spans) if spans.iter().any(|it| it.cluster == named) => Ok(Some(named)),
            (None, [only]) => Ok(Some(only.cluster)),
            (None, [_, _, ..]) => Ok(None),
            (Some(_), _) | (None, []) => Err(self.undecided(None)),
        }
    }

    /// The error for when no cluster can be chosen. `failure` is the error from contacting the live
    /// cluster, if any.
    pub fn undecided(&self, failure: Option<Error>) -> Error {
        let error = failure.unwrap_or_else(|| match self.named {
            Some(named) => self.lacks(&format!("good backup of cluster {named:x}")),
            None => self.lacks("good backup of this cluster"),
        });
        match self.choices(|_| true) {
            Some(choices) => error.hint(choices),
            None => error,
        }
    }

    /// A hint with the `--cluster-id` flag for each cluster that `is_offered` accepts, newest
    /// first.
    pub fn choices(&self, is_offered: impl Fn(u64) -> bool) -> Option<String> {
        let spans = self.spans.iter().rev().filter(|it| is_offered(it.cluster));
        let choices: Vec<_> = spans
            .take(MAX_NAMED)
            .map(|span| {
                let first = time::date_and_time(span.first);
                let last = time::date_and_time(span.last);
                let cluster = span.cluster;
                format!("--cluster-id {cluster:x} selects the backups from {first} to {last}")
            })
            .collect();
        (!choices.is_empty()).then(|| choices.join("; "))
    }

    pub(crate) fn warn_of_others(&self, chosen: u64, reporter: &Reporter) {
        let others =
            self.catalog.backups().iter().filter(|it| it.has_record && it.name.cluster != chosen);
        let choices = self.choices(|cluster| cluster != chosen);
        let choices = choices.map(|it| format!(": {it}")).unwrap_or_default();
        warn_of_left_out(others.count(), &format!("from other clusters{choices}"), reporter);
    }

    pub fn of(&self, cluster: u64) -> OwnBackups {
        OwnBackups {
            cluster,
            catalog: self.catalog.clone(),
            known_times: self.catalog.known_times(cluster),
            changes: Changes::new(&self.listing, self.catalog.backups(), cluster),
            named: self.backup,
        }
    }
}

impl OwnBackups {
    fn own(&self) -> Catalog {
        self.catalog.clone().of_cluster(Some(self.cluster))
    }

    /// Warns about unusable backups. For commands that read all backups.
    pub fn warn_of_problems(&self, reporter: &Reporter) {
        if let Some(problems) = self.own().problems() {
            reporter.warn(&problems);
        }
    }

    /// Fails if the backups belong to another cluster, where the same revision numbers refer to
    /// different changes.
    pub fn check_cluster(&self, current: &CurrentCluster) -> Result<()> {
        current.check_is(self.cluster)
    }

    /// Fails if the backup is from another cluster or from before a restore, because its revision
    /// then refers to a different state.
    pub(super) fn check_timeline(&self, known: &KnownTime, current: &CurrentCluster) -> Result<()> {
        self.check_cluster(current)?;
        if self.known_times.is_before_restore(known, current.position.as_ref()) {
            let message = format!("{} is {BEFORE_RESTORE}", known.name);
            return Err(Error::new(Kind::NotFound, message));
        }
        Ok(())
    }

    /// Returns the last known time before `at`, and reports that time and the next one on stderr.
    pub fn before(&self, at: i64, reporter: &Reporter) -> Result<&KnownTime> {
        let describe =
            |known: &KnownTime| format!("{} (revision {})", known.name.timestamp(), known.revision);
        let choice = self.known_times.last_before(Some(at));
        let own = self.own();
        own.check_newer(choice.as_ref().map(|it| it.chosen.name), Some(at))?;
        let Some(choice) = choice else {
            let time = time::date_and_time(at);
            let oldest = match self.known_times.times().first() {
                Some(oldest) => format!(": the oldest one is from {}", describe(oldest)),
                None => String::new(),
            };
            let message = format!("this cluster has no backup from before {time}{oldest}");
            return Err(self.mention_last(Error::new(Kind::NotFound, message), at));
        };
        for warning in own.skipped(choice.chosen.name, Some(at)) {
            reporter.warn_always(&warning);
        }
        let next = match choice.next {
            Some(next) => describe(next),
            None => "now".to_owned(),
        };
        let chosen = describe(choice.chosen);
        let at = time::date_and_time(at);
        reporter.status(&format!(
            "using the state at {chosen}; the next known time is {next}; the requested time is {at}"
        ));
        Ok(choice.chosen)
    }

    /// Adds a hint that points to the last backup before `at`, which may be from before a restore.
    fn mention_last(&self, error: Error, at: i64) -> Error {
        let Some(last) = self.catalog.last_snapshot(at) else {
            return error;
        };
        let backups = self.catalog.backups();
        match backups.iter().rfind(|it| it.name.is_until(Some(at)) && it.problem.is_none()) {
            Some(other) if other.name.cluster != self.cluster => error.hint(format!(
                "--cluster-id {:x} selects the cluster that has the last backup before that time; a cluster gets a new ID when it is restored",
                other.name.cluster
            )),
            _ => error.hint(format!(
                "{} is the last snapshot before that time, but belongs to another timeline",
                shell_word(&last.to_string())
            )),
        }
    }
}

/// Warns that `count` backups from another timeline are left out, unless `count` is 0. `kind`
/// describes those backups.
pub fn warn_of_left_out(count: usize, kind: &str, reporter: &Reporter) {
    if count > 0 {
        let backups = counted(count, "backup", "backups");
        reporter.warn(&format!("leaving out {backups} {kind}"));
    }
}

/// The cluster that the endpoints lead to.
#[derive(Clone, Copy)]
pub struct CurrentCluster {
    pub id: u64,
    /// The position of the member that answered, which may lag behind the cluster.
    pub(super) position: Option<Position>,
}

impl Access<'_> {
    /// Identifies the live cluster. Starts a fresh command timeout, because listing the backups
    /// beforehand can take long.
    pub(super) async fn current_cluster(&self) -> Result<CurrentCluster> {
        CurrentCluster::ask(&self.connector.endless_connection().with_command_timeout()).await
    }

    /// Applies the [`Access::cluster_guard`] to backups of the cluster `own`.
    pub(crate) async fn refuse_other_cluster(&self, own: u64) -> Result<()> {
        let Some(guard) = self.cluster_guard.filter(|guard| guard.allowed != Some(own)) else {
            return Ok(());
        };
        let reporter = self.storage.reporter();
        let current = match self.current_cluster().await {
            Ok(current) => current,
            Err(error) if error.kind() == Kind::Unreachable => return Err(error),
            Err(error) => {
                reporter.warn_of_failed_check("the backups belong to this cluster", &error);
                return Ok(());
            }
        };
        let Err(other) = current.check_is(own) else {
            return Ok(());
        };
        let remedy = format!(
            "use this cluster's backups, or add --cluster-id {own:x} if this cluster was restored from cluster {own:x}"
        );
        Refusal::new(other.message(), remedy).unless_forced(guard.is_forced, reporter)
    }
}

impl CurrentCluster {
    /// Fails unless this is the cluster `own`, to which backups belong.
    pub(super) fn check_is(&self, own: u64) -> Result<()> {
        let current = self.id;
        if own == current {
            return Ok(());
        }
        let message =
            format!("the backups belong to cluster {own:x}, but this is cluster {current:x}");
        Err(Error::usage(message))
    }

    pub async fn ask(connection: &Connection) -> Result<Self> {
        let (header, position) = match maintenance::status(connection).await {
            // Some etcd versions allow only root to read the status, so fall back to the member
            // list.
            Err(error) if error.kind() == Kind::Refused => {
                (cluster::list_members(connection, Listing::Local).await?.header, None)
            }
            status => status.map(|status| (status.header, Some(Position::from(&status))))?,
        };
        let id = header.unwrap_or_default().cluster_id;
        Ok(Self { id, position })
    }
}
