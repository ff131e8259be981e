//! Makes sure that all responses of a command come from one cluster.
//!
//! The first response sets the cluster. A response from another cluster is an error, and before a
//! write a member that has not responded yet is queried for its cluster. The ID 0, which the gRPC
//! proxy and kine send, is unknown.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};

use etcd_client::proto::{PbResponseHeader, PbStatusResponse};

use crate::base::Reporter;
use crate::base::error::Stage;
use crate::{Error, Result};

const SEVERAL_CLUSTERS: &str = "the endpoints belong to different clusters";

/// The cluster that responded first. Connections of a command share it.
#[derive(Debug, Default)]
pub struct ExpectedCluster(Mutex<Known>);

#[derive(Debug, Default)]
struct Known {
    /// The cluster's ID and the endpoint that responded.
    first: Option<(u64, String)>,
    has_warned: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongCluster {
    id: u64,
    expected: u64,
    first: String,
}

impl fmt::Display for WrongCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { id, expected, first } = self;
        write!(
            f,
            "this is a member of another cluster ({id:x}); {first} answered first and belongs to cluster {expected:x}"
        )
    }
}

impl ExpectedCluster {
    pub(crate) fn is_known(&self) -> bool {
        self.lock().first.is_some()
    }

    pub(crate) fn id(&self) -> Option<u64> {
        self.lock().first.as_ref().map(|(id, _)| *id)
    }

    pub(crate) fn forget(&self) {
        self.lock().first = None;
    }

    /// Records that a warning about another cluster is being printed. Returns true only the first
    /// time.
    pub(crate) fn warns_first_time(&self) -> bool {
        !std::mem::replace(&mut self.lock().has_warned, true)
    }

    /// Warns once if the endpoints with these cluster IDs belong to different clusters.
    pub(crate) fn warn_of_several<'a>(
        &self,
        ids: impl Iterator<Item = (&'a str, u64)>,
        reporter: &Reporter,
    ) {
        if let Some(clusters) = several_clusters(ids)
            && self.warns_first_time()
        {
            reporter.warn(&format!("{SEVERAL_CLUSTERS}: {}", clusters.join("; ")));
        }
    }

    pub(crate) fn check(&self, endpoint: &str, id: u64) -> std::result::Result<(), WrongCluster> {
        let mut known = self.lock();
        let first = known.first.get_or_insert_with(|| (id, endpoint.to_owned()));
        if first.0 == id {
            return Ok(());
        }
        Err(WrongCluster { id, expected: first.0, first: first.1.clone() })
    }

    fn lock(&self) -> MutexGuard<'_, Known> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Fails if the endpoints that responded belong to different clusters.
pub fn check_one_cluster<'a>(
    answers: impl Iterator<Item = (&'a str, Option<PbResponseHeader>)>,
) -> Result<()> {
    check_ids(answers.filter_map(|(endpoint, header)| Some((endpoint, header?.cluster_id))))
}

pub(crate) fn check_ids<'a>(ids: impl Iterator<Item = (&'a str, u64)>) -> Result<()> {
    let Some(clusters) = several_clusters(ids) else {
        return Ok(());
    };
    let error = Error::usage(SEVERAL_CLUSTERS)
        .hint("make sure that all --endpoints belong to the same cluster");
    Err(clusters.iter().fold(error, |error, cluster| error.cause(Stage::Settings, None, cluster)))
}

/// A line for each cluster with its endpoints; `None` for fewer than two clusters.
fn several_clusters<'a>(ids: impl Iterator<Item = (&'a str, u64)>) -> Option<Vec<String>> {
    let mut clusters: BTreeMap<u64, Vec<&str>> = BTreeMap::new();
    for (endpoint, id) in ids.filter(|(_, id)| *id != 0) {
        clusters.entry(id).or_default().push(endpoint);
    }
    let lines =
        clusters.iter().map(|(id, endpoints)| format!("cluster {id:x}: {}", endpoints.join(", ")));
    (clusters.len() > 1).then(|| lines.collect())
}

pub fn headers(
    answers: &[(String, Result<PbStatusResponse>)],
) -> impl Iterator<Item = (&str, Option<PbResponseHeader>)> {
    answers
        .iter()
        .filter_map(|(endpoint, answer)| Some((endpoint.as_str(), answer.as_ref().ok()?.header)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cluster_id_0_is_no_other_cluster() {
        assert!(check_ids([("a", 7), ("proxy", 0), ("b", 7)].into_iter()).is_ok());
        assert!(check_ids([("a", 7), ("proxy", 0), ("b", 8)].into_iter()).is_err());
    }
}
