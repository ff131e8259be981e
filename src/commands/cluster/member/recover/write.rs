//! Applies the survivor's log, and writes the data of the new cluster.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use etcd_files::{Backend, MappedFile, Member, NewCluster, Restore};
use etcdtool_backups::snapshot::error::damaged;
use etcdtool_backups::snapshot::summarize;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Message, Reporter, Suggestion, message, printable};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::in_place::InPlace;
use etcdtool_cluster::member_url::is_loopback;
use etcdtool_cluster::playground::Spec;
use etcdtool_cluster::recovery::{self, Directories, Owner, Site, SurvivorFiles};

use super::output::Recovered;
use crate::commands::maintenance::snapshot::check::boot::{START_TIMEOUT, check_version};
use crate::commands::maintenance::snapshot::replay::etcd::Etcd;
use crate::commands::maintenance::snapshot::restore::bump::Bump;
use crate::commands::maintenance::snapshot::restore::output::OldDataView;
use crate::commands::maintenance::snapshot::restore::{cancellable, explain, owner_note, quota};
use crate::output::Id;
use crate::settings::context::Context;

const WHERE_TO_GET_ETCD: &str = "use --etcd PATH to specify the etcd binary. If etcd runs in a container, `find /var/lib/containerd /var/lib/containers /var/lib/docker -type f -name etcd` finds the binary; otherwise unpack a release from https://github.com/etcd-io/etcd/releases";

const TLS_FLAGS: &str =
    "add the old member's TLS flags, such as --peer-cert-file, to the etcd command";

/// Where the new data is written.
pub(super) enum Target {
    InPlace(Box<InPlace>),
    New(PathBuf),
}

/// Returns the etcd binary if the log has writes up to entry `end` that the database lacks. Only
/// etcd can apply them, because it has to evaluate their conditions and permissions.
pub(super) async fn etcd_if_needed<'a>(
    files: &SurvivorFiles,
    end: u64,
    program: &Path,
    reporter: &'a Reporter,
) -> Result<Option<Etcd<'a>>> {
    if files.first_logged_write.is_none_or(|first| first > end) {
        return Ok(None);
    }
    let spec = Spec::single(program.to_owned(), START_TIMEOUT);
    spec.check().map_err(|error| {
        let version = files.version.map(|it| format!(" {it}")).unwrap_or_default();
        let about = format!(
            "etcd{version} is needed to apply the writes that are only in the write-ahead log"
        );
        error.about(&about).hint(WHERE_TO_GET_ETCD)
    })?;
    let version = check_version(&spec, files.version).await?;
    if let Some(original) = files.version.filter(|it| *it != version) {
        reporter.warn_always(&format!(
            "the cluster runs version {original}, and etcd {version} may apply requests differently; use --etcd PATH to choose a matching binary"
        ));
    }
    Ok(Some(Etcd { spec, reporter }))
}

/// Applies the survivor's log up to entry `end`, and writes the result as the data of a new
/// cluster. Returns the steps that start this cluster.
pub(super) async fn run(
    files: SurvivorFiles,
    etcd: Option<Etcd<'_>>,
    end: u64,
    (cluster, target): (NewCluster, Target),
    old: Directories<'_>,
    cx: &Context,
) -> Result<Recovered> {
    let replayed = match &etcd {
        Some(etcd) => {
            let applied = Box::pin(etcd.apply(&files.log, &files.database, end));
            Some(Signals::for_command()?.until_signal(applied).await?)
        }
        None => None,
    };

    let (data_dir, wal_dir) = match &target {
        Target::InPlace(_) => (old.data_dir.to_owned(), old.wal_dir),
        Target::New(path) => (path.clone(), None),
    };
    let member = cluster
        .members()
        .first()
        .cloned()
        .ok_or_else(|| Error::failed("the cluster has no members"))?;
    let source = replayed.as_ref().map_or(&*files.database, |it| &it.file);
    let content = Content::of(source, old.data_dir, cx.reporter())?;
    let bump = Bump::rising(content.revision).revisions;

    let (named, unnamed): (Vec<_>, Vec<_>) =
        files.others().cloned().partition(|it| !it.name.is_empty());
    let directories = Directories { data_dir: &data_dir, wal_dir };
    let flags = cx.connection_flags();
    let site = Site { new: (&member, directories), old: (files.own(), old), others: &named, flags };
    // A new directory belongs to the user of this command, not to the owner of the old data.
    let owner = if data_dir == old.data_dir { Owner::of(old.data_dir) } else { None };
    let service_steps = site.service_steps(recovery::settings_file(), owner.as_ref());

    let starts_etcd = service_steps.iter().any(|step| step.starts_etcd);
    let survivor = files.own().unwrap_or(&member);
    let mut notes = notes(&content, survivor, &named, &unnamed, starts_etcd);
    if starts_etcd && let Some(Owner { user, .. }) = owner {
        notes.push(Message::from(format!(
            "the etcd command runs as {user}, the owner of the old data, so that a service can open its files"
        )));
    }
    if data_dir != old.data_dir {
        notes.push(
            "the old data is unchanged: start etcd with the new --data-dir, and without --wal-dir"
                .into(),
        );
    }

    if let Target::InPlace(in_place) = &target {
        notes.extend(in_place.repetition_notes().into_iter().map(Message::from));
    }

    let cluster_id = Id(cluster.id());
    let name = member.name.clone();
    let path = data_dir.clone();
    let SurvivorFiles { database, .. } = files;
    let old_data = cancellable(move |is_cancelled| {
        let source: &MappedFile = replayed.as_ref().map_or(Arc::as_ref(&database), |it| &it.file);
        let write = |data_dir: &Path, wal_dir: Option<&Path>| {
            let restore = Restore {
                cluster: &cluster,
                name: &name,
                data_dir,
                wal_dir,
                skip_hash_check: true,
                bump_revision: bump,
                disable_auth: false,
            };
            restore.run(source, is_cancelled).map_err(|error| explain(error, &path))
        };

        let Target::InPlace(mut in_place) = target else {
            return write(&path, None).map(|()| None);
        };
        in_place.stage(|data_dir, wal_dir| write(data_dir, Some(wal_dir)))?;
        // Close the old database, so that it is neither mapped nor locked during the swap.
        drop(database);
        in_place.swap()
    })
    .await?;

    if let Some(note) = owner_note(&data_dir)
        && old_data.is_none()
    {
        notes.push(Message::from(note));
    }
    Ok(Recovered {
        cluster_id,
        id: Id(member.id),
        name: member.name,
        data_dir: data_dir.display().to_string(),
        keys: content.keys,
        last_revision: content.revision,
        revision: content.revision.saturating_add_unsigned(bump),
        old_data: old_data.as_ref().map(OldDataView::of),
        notes: notes.iter().map(|note| note.render(flags)).collect(),
        service_steps,
    })
}

/// A summary of the database after all writes have been applied.
struct Content {
    keys: u64,
    revision: i64,
    has_alarms: bool,
    has_auth: bool,
    quota_note: Option<Message>,
}

impl Content {
    fn of(database: &MappedFile, name: &Path, reporter: &Reporter) -> Result<Self> {
        let read = || {
            let backend = Backend::parse(database)?;
            let summary = summarize(&backend, reporter)?;
            Ok::<_, etcd_files::Error>(Self {
                keys: summary.latest.len(),
                revision: summary.revision,
                has_alarms: !backend.alarms()?.is_empty(),
                has_auth: backend.is_auth_enabled()?,
                quota_note: quota::note(&summary, database, false),
            })
        };
        read().map_err(|error| damaged(name, &error.to_string()))
    }
}

/// `starts_etcd` means that a printed command starts etcd by hand.
fn notes(
    content: &Content,
    member: &Member,
    named: &[Member],
    unnamed: &[Member],
    starts_etcd: bool,
) -> Vec<Message> {
    let mut notes = vec![Message::from(
        "writes that reached only the lost members are gone, so restart the clients; for Kubernetes, restart the API servers first",
    )];
    if !named.is_empty() {
        notes.push(
            "check the paths: the commands assume that the other members use the same directories as this one, with the member name replaced by their own"
                .into(),
        );
    }

    let is_local = |urls: &[String]| !urls.is_empty() && urls.iter().all(|url| is_loopback(url));
    if is_local(&member.client_urls) && !is_local(&member.peer_urls) {
        notes.push("the survivor serves clients only on its own machine: give it a client URL that the others can reach, and use that as --endpoints".into());
    }

    let mut urls = member.peer_urls.iter().chain(&member.client_urls);
    let has_tls = urls.any(|url| url.starts_with("https:"));
    if has_tls || content.has_auth {
        notes.push(
            "each etcdtool command needs your usual certificates and user, as flags or variables"
                .into(),
        );
    }
    notes.extend(content.quota_note.clone());
    if has_tls && starts_etcd {
        notes.push(TLS_FLAGS.into());
    }

    if content.has_alarms {
        let list = Suggestion::on_cluster("alarm list");
        notes.push(message!(
            "the recovered data has an active alarm, which may block writes: see `{}`",
            list
        ));
    }
    for member in unnamed {
        let urls = member.peer_urls.join(",");
        notes.push(
            format!(
                "the member at {} was never started, so it is skipped",
                printable(urls.as_bytes())
            )
            .into(),
        );
    }
    notes
}
