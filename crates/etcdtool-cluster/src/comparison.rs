//! Compares the data of members by hashes.
//!
//! A hash depends on the revision up to which keys are hashed and on the revision at which the
//! store was compacted, so only hashes with the same two revisions can be compared. Each member
//! compacts at its own time, and since etcd 3.5 members keep the hashes that they calculated at a
//! compaction. So several attempts may be needed, at different revisions.

use std::time::Duration;

use etcd_client::proto::PbHashKvResponse;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::kv::HEALTH_KEY;
use etcdtool_client::{Connection, Connector, Endpoint, Error};
use schemars::JsonSchema;
use serde::Serialize;

use crate::naming::Names;

const MAX_ATTEMPTS: usize = 6;
/// Pause between attempts. It is longer than a heartbeat, by which time a follower has usually
/// applied a compaction.
const PAUSE: Duration = Duration::from_millis(150);

#[derive(Debug)]
pub struct Hashes {
    /// Each endpoint in the order given, with its hash or error.
    pub endpoints: Vec<(String, Result<PbHashKvResponse, Error>)>,
    /// The requested revision; 0 for the current one of each member.
    pub rev: i64,
    pub names: Names,
}

impl Hashes {
    /// The endpoints that responded.
    pub fn answered(&self) -> impl Iterator<Item = (&str, &PbHashKvResponse)> {
        self.endpoints
            .iter()
            .filter_map(|(endpoint, hash)| Some((endpoint.as_str(), hash.as_ref().ok()?)))
    }

    /// The returned hashes, each with the index of its endpoint.
    pub fn by_index(&self) -> impl Iterator<Item = (usize, &PbHashKvResponse)> {
        self.endpoints
            .iter()
            .enumerate()
            .filter_map(|(position, (_, hash))| Some((position, hash.as_ref().ok()?)))
    }

    /// The name of a member, or its endpoint.
    pub fn label(&self, position: usize) -> &str {
        let endpoint = self.endpoints.get(position).map(|(it, _)| it.as_str());
        self.names.get(position).or(endpoint).unwrap_or_default()
    }

    /// Why hashes are missing: a phrase for each endpoint without one.
    pub fn missing(&self) -> impl Iterator<Item = String> {
        self.endpoints.iter().filter_map(|(endpoint, hash)| {
            let reason = hash.as_ref().err()?.reason();
            Some(format!("none from {endpoint}: {reason}"))
        })
    }

    /// Finds two endpoints whose hashes differ although they cover the same revisions. Returns
    /// their indexes and the hashed revision.
    pub fn different(&self) -> Option<([usize; 2], i64)> {
        let revisions =
            |hash: &PbHashKvResponse| (hashed_revision(hash, self.rev), compacted_at(hash));
        self.by_index().find_map(|(position, hash)| {
            let differs = |(_, other): &(usize, &PbHashKvResponse)| {
                revisions(hash) == revisions(other) && hash.hash != other.hash
            };
            let (other, _) = self.by_index().find(differs)?;
            Some(([position, other], revisions(hash).0))
        })
    }
}

/// The hash of the connected member's keys up to a revision, 0 for the current one.
pub async fn hash(connection: &Connection, rev: i64) -> Result<PbHashKvResponse, Error> {
    let mut maintenance = connection.maintenance().await?;
    Ok(maintenance.hash_kv(rev).await?.0)
}

/// Returns etcd's denial if the user lacks the role root. Warns if that cannot be checked.
pub async fn find_root_denial(connection: &Connection) -> Option<Error> {
    // A hash needs that role, and costs nothing for a future revision. The Auth module would not
    // do, because older versions skip its checks while the alarm NOSPACE is raised.
    let error = Box::pin(hash(connection, i64::MAX)).await.err()?;
    if error.kind() == Kind::Refused {
        return Some(error);
    }
    if !error.is(ServerError::FutureRevision) && !error.is(ServerError::Kine) {
        let whether = "this user has permission for all steps";
        connection.reporter().warn_of_failed_check(whether, &error);
    }
    None
}

/// The revision up to which keys were hashed. Servers before 3.6 don't return it.
pub fn hashed_revision(hash: &PbHashKvResponse, requested: i64) -> i64 {
    let present = hash.header.as_ref().map_or(0, |header| header.revision);
    if hash.hash_revision > 0 {
        hash.hash_revision
    } else if requested > 0 {
        requested
    } else {
        present
    }
}

/// The revision at which the store was compacted. Without a compaction, some servers return 0 and
/// others -1.
pub fn compacted_at(hash: &PbHashKvResponse) -> Option<i64> {
    (hash.compact_revision > 0).then_some(hash.compact_revision)
}

/// The result of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "Verdict")]
pub enum HashVerdict {
    /// All members have the same hash.
    Equal,
    /// Two members have different hashes of the same revisions, or one lacks revisions although it
    /// does not lag.
    Differ,
    /// A member returned no hash; the others agree.
    NoAnswer,
    /// The members were compacted at different revisions, or after the requested one, in all
    /// attempts.
    NotComparable,
}

impl HashVerdict {
    pub fn words(self) -> &'static str {
        match self {
            Self::Equal => "equal",
            Self::Differ => "the members differ",
            Self::NoAnswer => "not all members returned a hash",
            Self::NotComparable => "the members cannot be compared",
        }
    }
}

/// Calls `hash_all` with a revision, 0 for the current one, until the hashes of the endpoints can
/// be compared. With `pinned`, always uses that revision.
pub async fn compare(
    pinned: Option<i64>,
    hash_all: impl AsyncFn(i64) -> Hashes,
    endpoints: &[Endpoint],
    connector: &Connector,
) -> (Hashes, HashVerdict) {
    let mut rev = pinned.unwrap_or(0);
    let mut attempt = 1;
    loop {
        let hashes = hash_all(rev).await;
        match judge(&hashes) {
            Some(HashVerdict::Equal)
                if pinned.is_none() && lacks_revisions(&hashes, endpoints, connector).await =>
            {
                return (hash_all(0).await, HashVerdict::Differ);
            }
            Some(verdict) => return (hashes, verdict),
            None if attempt == MAX_ATTEMPTS => return (hashes, HashVerdict::NotComparable),
            None => {}
        }
        // Alternate between two revisions: the current one has no cached hash, but some members may
        // not have reached it yet.
        rev = pinned.unwrap_or(if rev == 0 { last_common(&hashes) } else { 0 });
        attempt += 1;
        tokio::time::sleep(PAUSE).await;
    }
}

/// Returns the verdict, or `None` if the hashes are inconclusive and another attempt may help.
fn judge(hashes: &Hashes) -> Option<HashVerdict> {
    if hashes.different().is_some() {
        return Some(HashVerdict::Differ);
    }
    let answered: Vec<_> = hashes
        .answered()
        .map(|(_, hash)| (hashed_revision(hash, hashes.rev), compacted_at(hash), hash.hash))
        .collect();
    // Learners cannot return a hash, so ignore their errors.
    let errors = hashes
        .endpoints
        .iter()
        .filter_map(|(_, hash)| hash.as_ref().err())
        .filter(|error| !error.is(ServerError::Learner));
    // These errors mean that the member has not reached the revision or has compacted it, so a
    // retry may work.
    let is_transient =
        |error: &Error| error.is(ServerError::FutureRevision) || error.is(ServerError::Compacted);
    if answered.is_empty() || !errors.clone().all(is_transient) {
        return Some(HashVerdict::NoAnswer);
    }
    let is_equal = answered.array_windows().all(|[one, next]| one == next);
    (is_equal && errors.count() == 0).then_some(HashVerdict::Equal)
}

/// The current revision of each member.
fn revisions(hashes: &Hashes) -> impl Iterator<Item = i64> {
    hashes.answered().filter_map(|(_, hash)| hash.header).map(|header| header.revision)
}

/// The highest revision that all members have.
fn last_common(hashes: &Hashes) -> i64 {
    revisions(hashes).min().unwrap_or(0)
}

/// Whether a member has applied the whole log but still has a lower revision than another, as after
/// a restore from an older backup. Hashes miss this, because they match at the last common
/// revision.
async fn lacks_revisions(hashes: &Hashes, endpoints: &[Endpoint], connector: &Connector) -> bool {
    let highest = revisions(hashes).max().unwrap_or(0);
    if highest == last_common(hashes) {
        return false;
    }
    // A linearizable read waits for all earlier writes, so it rules out a member that merely lags.
    let read = async |connection: Connection| {
        let response = connection.kv().await?.get(HEALTH_KEY, None).await?;
        Ok::<_, Error>(response.0.header)
    };
    let headers = connector.ask_each_within(connector.fresh_deadline(), endpoints, read).await;
    headers
        .into_iter()
        .filter_map(|(_, header)| header.ok()?)
        .any(|header| header.revision < highest)
}

#[cfg(test)]
mod tests {
    use etcd_client::proto::PbResponseHeader;

    use super::*;

    /// A hash at a revision, of a store compacted at another one.
    fn hash(hash: u32, revision: i64, compact_revision: i64) -> Result<PbHashKvResponse, Error> {
        Ok(PbHashKvResponse {
            header: Some(PbResponseHeader { revision, ..PbResponseHeader::default() }),
            hash,
            compact_revision,
            hash_revision: revision,
        })
    }

    fn failed(message: &str) -> Result<PbHashKvResponse, Error> {
        Err(etcdtool_client::refusal("hashing failed", None, message))
    }

    #[test]
    fn only_hashes_of_the_same_revisions_are_compared() {
        let (equal, differ) = (Some(HashVerdict::Equal), Some(HashVerdict::Differ));
        let unreachable = || failed("no endpoint could be reached");
        let learner = failed("etcdserver: rpc not supported for learner");
        let compacted = failed("mvcc: required revision has been compacted");
        for (hashes, expected) in [
            (vec![hash(1, 9, 4), hash(1, 9, 4)], equal),
            (vec![hash(1, 9, -1), hash(1, 9, 0)], equal),
            (vec![hash(1, 9, 4), hash(2, 9, 4)], differ),
            (vec![hash(1, 9, 4), hash(2, 8, 4)], None),
            (vec![hash(1, 9, 4), hash(2, 9, 3)], None),
            (vec![hash(1, 9, 3), hash(1, 9, 4), hash(2, 9, 4)], differ),
            (vec![hash(1, 9, 4), unreachable()], Some(HashVerdict::NoAnswer)),
            (vec![hash(1, 9, 4), hash(2, 9, 4), unreachable()], differ),
            (vec![], Some(HashVerdict::NoAnswer)),
            (vec![hash(1, 9, 4), learner], equal),
            (vec![hash(1, 9, 4), compacted], None),
        ] {
            let endpoints = hashes.into_iter().map(|hash| (String::new(), hash));
            let hashes = Hashes { endpoints: endpoints.collect(), rev: 0, names: Names::default() };
            assert_eq!(judge(&hashes), expected, "{hashes:?}");
        }
    }
}
