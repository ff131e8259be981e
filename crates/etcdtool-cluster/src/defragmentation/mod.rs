//! Defragments members one at a time.
//!
//! A member keeps voting while it defragments, but serves no clients. This cannot be cancelled: the
//! server continues even if the connection is lost.

mod handover;
mod min_space;
mod other_runs;

use std::time::Duration;

use etcd_client::GetOptions;
use etcd_client::proto::PbStatusResponse;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Connector, Endpoint, Error, MemberId, Result};
use tokio::time::{Instant, sleep};

pub use self::min_space::MinSpace;
pub use self::other_runs::OtherRuns;
use crate::{Survey, Twins, naming};

const PAUSE: Duration = Duration::from_millis(500);
/// How long to wait for a server that accepts no connections, in case it is restarting, before
/// treating it as down.
const MAX_ABSENCE: Duration = Duration::from_secs(15);

const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// A compaction counts as complete after this many consecutive polls in which no page was freed.
const QUIET_POLLS: u32 = 4;

/// The result of a member's defragmentation.
pub struct Defragmented {
    /// The member's status afterwards.
    pub status: PbStatusResponse,
    /// The duration of the request alone; `None` if its response was lost.
    pub request_time: Option<Duration>,
}

/// The kind of read that checks a member.
#[derive(Clone, Copy)]
enum Read {
    /// Needs a quorum.
    Linearizable,
    /// Needs only the member itself.
    Serializable,
}

#[derive(Clone, Debug)]
pub struct DefragTarget {
    pub endpoint: Endpoint,
    /// The member's name, if known.
    pub name: Option<String>,
    /// The member's status before the defragmentation.
    pub status: PbStatusResponse,
}

/// The members to defragment, and those that can't be.
#[derive(Debug, Default)]
pub struct DefragTargets {
    /// The leader comes last, because the load on its disk can cause an election.
    pub members: Vec<DefragTarget>,
    pub failed: Vec<(String, Error)>,
    /// The names of learners, which reject defragmentation requests.
    pub learners: Vec<String>,
}

impl DefragTargets {
    /// All members of the cluster.
    pub async fn of_cluster(connector: &Connector) -> Result<Self> {
        let survey = Survey::of(connector, connector.fresh_deadline()).await?;
        let mut targets = Self::default();
        for listed in survey.members {
            let name = naming::name(&listed.member);
            if listed.member.is_learner {
                targets.learners.push(name);
            } else {
                targets.add(name, Some(listed.member.name), listed.answer);
            }
        }
        targets.members.sort_by_key(DefragTarget::leads);
        Ok(targets)
    }

    /// The members at --endpoints.
    pub async fn of_endpoints(connector: &Connector) -> Self {
        let endpoints = &connector.settings().endpoints;
        let deadline = connector.fresh_deadline();
        let ask = async |connection: Connection| maintenance::status(&connection).await;
        let answers = connector.ask_each_within(deadline, endpoints, ask).await;
        if let Err(several) = etcdtool_client::check_one_cluster(etcdtool_client::headers(&answers))
        {
            connector.reporter().warn(several.message());
        }

        // The list only supplies names, so continue without it if the call fails.
        let listed = cluster::list_members(&connector.connection_within(deadline), Listing::Local)
            .await
            .map(|list| list.members)
            .unwrap_or_default();

        let mut targets = Self::default();
        for (endpoint, (text, answer)) in endpoints.iter().zip(answers) {
            let id = answer.as_ref().map_or(0, id);
            let member = listed.iter().find(|member| member.id == id);
            let name = member.map(|member| member.name.clone());
            match answer {
                Ok(status) if status.is_learner => {
                    targets.learners.push(member.map_or(text, naming::name));
                }
                answer => {
                    let answer = answer.map(|it| (endpoint.for_member(MemberId::of(&it)), it));
                    if let Ok((endpoint, _)) = &answer
                        && Box::pin(targets.has_server(endpoint, connector)).await
                    {
                        continue;
                    }
                    targets.add(text, name, answer);
                }
            }
        }

        targets.members.sort_by_key(DefragTarget::leads);
        targets
    }

    /// Whether the same server was already added under another endpoint. Warns if equal IDs are the
    /// only evidence.
    async fn has_server(&self, endpoint: &Endpoint, connector: &Connector) -> bool {
        let known = self.members.iter().map(|it| &it.endpoint);
        for first in known.filter(|it| it.member() == endpoint.member()) {
            let twins = Twins::find(first, endpoint, connector, connector.fresh_deadline()).await;
            match twins {
                Some(twins) if twins.are_separate => continue,
                Some(_) => connector.reporter().warn(&format!(
                    "skipping {endpoint}: it has the same IDs as {first}; if it is a separate server, run defrag with only this endpoint"
                )),
                None => {}
            }
            return true;
        }
        false
    }

    fn add(
        &mut self,
        shown: String,
        name: Option<String>,
        answer: Result<(Endpoint, PbStatusResponse)>,
    ) {
        match answer {
            Err(error) => self.failed.push((shown, error)),
            Ok((endpoint, status)) => self.members.push(DefragTarget {
                endpoint,
                name: name.filter(|name| !name.is_empty()),
                status,
            }),
        }
    }
}

impl DefragTarget {
    pub fn id(&self) -> u64 {
        id(&self.status)
    }

    pub fn leads(&self) -> bool {
        self.status.leader == self.id()
    }

    /// The name for messages.
    pub fn label(&self) -> &str {
        self.name.as_deref().unwrap_or(self.endpoint.as_str())
    }

    /// Fails unless the member serves reads that need a quorum.
    pub async fn check_health(&self, connector: &Connector) -> Result<()> {
        self.read(connector, Read::Linearizable).await
    }

    /// Defragments the member, without a time limit. Call [`Self::check_health`] first.
    ///
    /// # Errors
    /// If the member refuses, or is unhealthy afterwards; with code 8 if the response was lost and
    /// no smaller size was seen.
    pub async fn defragment(
        &self,
        other_runs: &OtherRuns<'_>,
        connector: &Connector,
    ) -> Result<Defragmented> {
        let connection = connector.endless_connection_to(self.endpoint.clone());
        let (request_time, lost) = match maintenance::defragment(&connection).await {
            Ok(took) => (Some(took), None),
            Err(error) if error.kind() == Kind::OutcomeUnknown => (None, Some(error)),
            Err(error) => return Err(error),
        };
        if lost.is_some() {
            connector.reporter().status(&format!(
                "{}: no response, waiting until it serves reads again",
                self.label()
            ));
        }

        let after = self.status_afterwards(lost.is_some(), other_runs, connector).await;
        let after = after.map_err(|error| {
            let (kind, message) = match lost {
                Some(_) => (
                    Kind::OutcomeUnknown,
                    "the member may have been defragmented, and is now unhealthy",
                ),
                None => (Kind::Unhealthy, "the member was defragmented, but is now unhealthy"),
            };
            Error::new(kind, message).because(&error)
        })?;
        let unused = after.db_size.saturating_sub(after.db_size_in_use);
        // Without a response, only the size shows success: the file has shrunk, or at most a tenth
        // of it is unused.
        let looks_defragmented =
            after.db_size < self.status.db_size || unused <= after.db_size / 10;
        match lost {
            Some(error) if !looks_defragmented => Err(error),
            _ => Ok(Defragmented { status: after, request_time }),
        }
    }

    async fn status_afterwards(
        &self,
        may_be_busy: bool,
        other_runs: &OtherRuns<'_>,
        connector: &Connector,
    ) -> Result<PbStatusResponse> {
        if may_be_busy {
            self.wait_until_readable(connector).await?;
        }
        let status = async || {
            self.check_health(connector).await?;
            self.current_status(connector).await
        };
        other_runs.when_idle(status).await
    }

    pub async fn current_status(&self, connector: &Connector) -> Result<PbStatusResponse> {
        maintenance::status(
            &connector.connection_to([self.endpoint.clone()], connector.fresh_deadline()),
        )
        .await
    }

    /// The status once the member's background compaction has stopped freeing pages. Pages that are
    /// freed after a defragmentation stay in the file.
    pub async fn settled_status(&self, connector: &Connector) -> Result<PbStatusResponse> {
        let mut in_use = i64::MAX;
        let mut quiet = 0;
        loop {
            let status = self.current_status(connector).await?;
            quiet = if status.db_size_in_use < in_use { 0 } else { quiet + 1 };
            if quiet == QUIET_POLLS {
                return Ok(status);
            }
            in_use = in_use.min(status.db_size_in_use);
            sleep(POLL_INTERVAL).await;
        }
    }

    async fn wait_until_readable(&self, connector: &Connector) -> Result<()> {
        let mut last_seen = Instant::now();
        while let Err(error) = self.read(connector, Read::Serializable).await {
            let is_absent = error.causes().first().map(|cause| cause.stage) == Some(Stage::Connect);
            if !is_absent {
                last_seen = Instant::now();
            } else if last_seen.elapsed() > MAX_ABSENCE {
                return Err(error);
            }
            sleep(PAUSE).await;
        }
        Ok(())
    }

    /// Checks that the member serves a read. A rejection, such as for an alarm or a missing
    /// permission, still counts as healthy.
    async fn read(&self, connector: &Connector, kind: Read) -> Result<()> {
        let connection =
            connector.connection_to([self.endpoint.clone()], connector.fresh_deadline());
        let options = match kind {
            Read::Linearizable => None,
            Read::Serializable => Some(GetOptions::new().with_serializable()),
        };
        let read = connection.kv().await?.get(etcdtool_client::kv::HEALTH_KEY, options).await;
        match read.map_err(Error::from) {
            Err(error) if error.kind() == Kind::Unreachable => Err(error),
            _ => Ok(()),
        }
    }
}

fn id(status: &PbStatusResponse) -> u64 {
    status.header.as_ref().map_or(0, |header| header.member_id)
}
