//! What a database contains, how much of it the keys use, and which prefixes were written most.

pub mod contents;
mod estimate;
pub mod prefixes;

use std::time::Duration;

use etcd_client::GetOptions;
use etcd_files::{Backend, Damage, Summary};
use etcdtool_client::base::error::ServerError;
use etcdtool_client::base::{Message, Reporter, Suggestion, Unit, message};
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use etcdtool_client::{Connection, Error, Result, maintenance};

use self::estimate::{Estimate, Misfit};
use crate::space::prefixes::{KeySizes, Prefix, Prefixes};
use crate::{History, SortedKeys};

#[derive(Clone, Debug)]
pub struct KeySpace {
    /// The revision of the keys.
    pub revision: i64,
    /// The oldest readable revision. Everything written since then is still in the database.
    pub since: i64,
    pub total: KeySizes,
    /// The bytes of old keys and values; `None` for a cluster.
    pub old_bytes: Option<u64>,
    /// The largest prefixes.
    pub prefixes: Vec<Prefix>,
}

impl KeySpace {
    /// Reads all keys with their values, and all keys without values as of the oldest revision.
    ///
    /// If the `Estimate` from those keys does not fit the size of the database, the history is read
    /// instead.
    pub async fn of_cluster(
        connection: &Connection,
        timeout: Duration,
        reporter: &Reporter,
    ) -> Result<Self> {
        let all = GetOptions::new().with_from_key().with_limit(1).with_keys_only();
        let answer = connection.with_command_timeout().kv().await?.get("\0", Some(all)).await?;
        let revision = answer.header().map_or(0, |header| header.revision());
        let count = u64::try_from(answer.count()).unwrap_or(0);
        let progress = reporter.progress("reading keys", Some(count), Unit::Items);

        let since = oldest_revision(connection, revision).await?;
        let read = async |revision, keys_only| {
            let request =
                GetRequest { revision, keys_only, ..GetRequest::of(KeyRange::prefix("")) };
            let convert = Box::new(|pair: Pair<'_>| Some(pair.into()));
            SortedKeys::start(connection.clone(), request, timeout, convert).await
        };
        let (mut old, mut new) = tokio::try_join!(read(since, true), read(revision, false))?;

        // Both get the present keys. The old revisions are estimated in the first, and read later
        // for the second.
        let mut estimated = Prefixes::default();
        let mut measured = Prefixes::default();
        let mut estimate = Estimate::default();
        loop {
            old.peek().await?;
            new.peek().await?;
            let (before, now) = match old.take_first(&mut new) {
                (None, None) => break,
                (_, None) => continue,
                (before, Some(now)) => (before, now),
            };

            let before = before.filter(|before| before.create_revision == now.create_revision);
            let writes = now.version - before.map_or(0, |before| before.version);
            let bytes = (now.key.len() + now.value.len()) as u64;
            let sizes = estimate.add(bytes, u64::try_from(writes).unwrap_or(0));
            estimated.add(&now.key, sizes);
            measured.add(&now.key, KeySizes { written: 0, ..sizes });
            progress.advance(1);
        }
        drop(progress);

        let status = maintenance::status(&connection.with_command_timeout()).await;
        let in_use = status.map_or(0, |it| it.db_size_in_use.unsigned_abs());
        let fit = estimate.fit(in_use, revision.abs_diff(since));
        if fit.reads_history {
            let read = Box::pin(add_history(connection, since, &mut measured)).await;
            if read.is_ok() {
                return Ok(Self::new(revision, since, None, measured));
            }
        }

        if let Some(misfit) = fit.misfit {
            reporter.warn(&warning(misfit));
        }
        Ok(Self::new(revision, since, None, estimated))
    }

    /// Reads a snapshot or the database of a member.
    pub fn of_file(backend: &Backend<'_>, summary: &Summary) -> std::result::Result<Self, Damage> {
        let since = backend.compact_revision()?.max(1);
        let mut prefixes = Prefixes::default();
        let mut old_bytes = 0;
        for (index, record) in (0..).zip(backend.records()) {
            let record = record?;
            let bytes = (record.key.len() + record.value.len()) as u64;
            let is_present = summary.latest.contains(index);
            let sizes = KeySizes {
                keys: is_present.into(),
                bytes: if is_present { bytes } else { 0 },
                written: if record.revision.main > since { bytes } else { 0 },
            };
            old_bytes += bytes - sizes.bytes;
            prefixes.add(record.key, sizes);
        }
        Ok(Self::new(summary.revision, since, Some(old_bytes), prefixes))
    }

    fn new(revision: i64, since: i64, old_bytes: Option<u64>, prefixes: Prefixes) -> Self {
        Self { revision, since, total: prefixes.total(), old_bytes, prefixes: prefixes.largest() }
    }
}

fn warning(misfit: Misfit) -> Message {
    let save = Suggestion::on_cluster("snapshot save");
    let space = Suggestion::local("space --from");
    match misfit {
        Misfit::TooHigh => message!(
            "the written bytes are overestimated for keys that have grown; `{}` and `{}` count them exactly",
            save,
            space
        ),
        Misfit::TooLow => message!(
            "most of the space is not attributed to a prefix: old revisions of deleted or shrunk keys are not counted; `{}` and `{}` count them",
            save,
            space
        ),
    }
}

/// Adds the size of each write and deletion after the revision `since`.
async fn add_history(connection: &Connection, since: i64, prefixes: &mut Prefixes) -> Result<()> {
    let mut history =
        History::start(connection.clone(), KeyRange::prefix(""), since + 1, false).await?;
    while let Some(events) = history.next().await? {
        for kv in events.iter().filter_map(|event| event.kv.as_ref()) {
            let written = (kv.key.len() + kv.value.len()) as u64;
            prefixes.add(&kv.key, KeySizes { written, ..KeySizes::default() });
        }
    }
    Ok(())
}

/// Finds the last compaction's revision (1 if there was none) by binary search, reading a
/// nonexistent key at past revisions.
async fn oldest_revision(connection: &Connection, current: i64) -> Result<i64> {
    let mut compacted = 0;
    let mut readable = current.max(1);
    while readable - compacted > 1 {
        let middle = compacted + (readable - compacted) / 2;
        let options = GetOptions::new().with_revision(middle);
        let mut kv = connection.with_command_timeout().kv().await?;
        match kv.get("\0", Some(options)).await.map_err(Error::from) {
            Err(error) if error.is(ServerError::Compacted) => compacted = middle,
            read => {
                read?;
                readable = middle;
            }
        }
    }
    Ok(readable)
}
