//! Measures all members: status, list of members, a read, and metrics of each.

use std::collections::HashMap;
use std::time::Duration;

use etcd_client::proto::{PbMember, PbMemberListResponse, PbStatusResponse};
use etcdtool_client::base::error::Kind;
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::kv;
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Deadline, Endpoint, Result};
use etcdtool_cluster::Survey;
use etcdtool_cluster::health::{HealthTarget, Metrics, Observation, Problem, Reading};
use etcdtool_cluster::metrics::Sample;
use futures_util::future::{join, join_all};

use super::output::MemberLoad;
use crate::settings::context::Context;

pub(super) struct Members<'c> {
    cx: &'c Context,
    /// The connections by endpoint and member ID, kept open between intervals.
    connections: HashMap<(String, Option<u64>), Connection>,
    survey: Survey,
    /// The latest metrics by member ID. Members that did not respond in the last interval are
    /// missing.
    samples: HashMap<u64, Latest>,
}

/// The latest metrics of a member.
struct Latest {
    sample: Sample,
    /// The last known peer round-trip time, carried over because most intervals have no new
    /// measurement.
    peer_round_trip: Option<f64>,
    cpu_cores: Option<f64>,
    writes_per_second: Option<f64>,
}

/// What an endpoint returned.
struct Response {
    endpoint: Endpoint,
    status: Result<PbStatusResponse>,
    listed: Option<PbMemberListResponse>,
}

impl<'c> Members<'c> {
    /// Lists the members. Fails if none can be reached.
    pub(super) async fn find(cx: &'c Context) -> Result<Self> {
        let listed =
            match cluster::list_members(&cx.connection().expecting_denials(), Listing::Local).await
            {
                // Some versions of etcd list the members for root only. They may still return their
                // status.
                Err(error) if error.kind() == Kind::Refused => {
                    maintenance::status(&cx.connection()).await?;
                    PbMemberListResponse::default()
                }
                Ok(listed) if kv::is_of_kine(&listed) => {
                    return Err(kv::missing_in_kine("measuring the members", None));
                }
                listed => listed?,
            };
        if cluster::is_of_proxy(&listed) {
            let warning = "the endpoint is etcd's gRPC proxy: each interval shows one of the members behind it";
            cx.reporter().warn(warning);
        }
        Ok(Self {
            cx,
            connections: HashMap::new(),
            survey: Survey::new(listed, &[], None, cx.connector()),
            samples: HashMap::new(),
        })
    }

    pub(super) fn survey(&self) -> &Survey {
        &self.survey
    }

    /// Measures all members at once, each for at most `timeout` per step. `interval` is the time
    /// since the last call.
    pub(super) async fn observe(&mut self, interval: Duration, timeout: Duration) -> Observation {
        let requests: Vec<_> = self
            .endpoints()
            .into_iter()
            .map(|endpoint| {
                let is_learner = self.is_learner(&endpoint);
                ask(self.connection(&endpoint), endpoint, is_learner, timeout)
            })
            .collect();
        let responses = join_all(requests).await;
        let listed = self.newest_list(&responses);
        let answers: Vec<_> = responses.into_iter().map(|it| (it.endpoint, it.status)).collect();
        let connector = self.cx.connector();
        let mut survey = Survey::new(listed, &answers, None, connector);
        Box::pin(survey.complete(connector, Deadline::soft(timeout))).await;
        // Look for copies of members only at the start, and then for as long as some exist.
        if interval.is_zero() || self.survey.copies().next().is_some() {
            Box::pin(survey.find_twins(&answers, connector, connector.fresh_deadline())).await;
        }
        self.survey = survey.clone();

        let targets: Vec<_> = survey.visible().iter().map(HealthTarget).collect();
        let connections: Vec<Reading<_>> =
            targets.iter().map(|it| Ok(self.connection(it.reached()?))).collect();
        let steps = targets.iter().zip(connections);
        let measured = join_all(steps.map(async |(target, connection)| match connection {
            Ok(connection) => measure(target, &connection, timeout).await,
            Err(problem) => (Err(problem.clone()), Err(problem)),
        }));
        let measured = measured.await;
        let mut earlier = std::mem::take(&mut self.samples);
        let members = targets.iter().zip(measured).map(|(target, (read, sample))| {
            let id = target.0.member.id;
            let metrics = sample.map(|sample| self.metrics(id, sample, earlier.remove(&id)));
            target.member(&survey, read, metrics, connector)
        });
        let seen = Observation::of(&survey, members.collect(), interval);
        seen.unless_tunnel_is_broken(connector).await
    }

    /// Adds the writes, the CPU time and the memory of the member's process.
    pub(super) fn add_usage(&self, member: &mut MemberLoad) {
        if let Some(latest) = self.samples.get(&member.id.0) {
            let memory = latest.sample.value("process_resident_memory_bytes");
            member.memory_bytes = memory.map(|bytes| bytes as u64);
            member.cpu_cores = latest.cpu_cores;
            member.writes_per_second = latest.writes_per_second;
        }
    }

    fn connection(&mut self, endpoint: &Endpoint) -> Connection {
        let name = (endpoint.to_string(), endpoint.member().map(|it| it.member));
        let connect = || self.cx.connector().endless_connection_to(endpoint.clone());
        self.connections.entry(name).or_insert_with(connect).clone()
    }

    /// Whether the endpoint is pinned to a member that was a learner in the last interval.
    fn is_learner(&self, endpoint: &Endpoint) -> bool {
        let id = endpoint.member().map(|it| it.member);
        self.survey.members.iter().any(|it| it.member.is_learner && Some(it.member.id) == id)
    }

    /// The endpoints to query: one per responding member, plus all other endpoints while any member
    /// is unresponsive or has a copy.
    fn endpoints(&self) -> Vec<Endpoint> {
        let members = &self.survey.members;
        let mut endpoints: Vec<_> =
            members.iter().filter_map(|it| it.endpoint().ok()).cloned().collect();
        let do_all_respond = !members.is_empty() && endpoints.len() == members.len();
        if !do_all_respond || self.survey.copies().next().is_some() {
            let mut others = etcdtool_cluster::endpoints(
                members.iter().map(|it| &it.member),
                self.cx.connector(),
            );
            others.retain(|other| !endpoints.iter().any(|it| it.is_same_address(other)));
            endpoints.extend(others);
        }
        endpoints
    }

    /// The member list from the most up-to-date member, because members may have joined or left
    /// since the last interval.
    fn newest_list(&self, responses: &[Response]) -> PbMemberListResponse {
        let lists = responses.iter().filter_map(|response| {
            let status = response.status.as_ref().ok();
            let state = status.map(|status| (status.raft_term, status.raft_applied_index));
            Some((state, response.listed.as_ref()?))
        });
        if let Some((_, newest)) = lists.max_by_key(|(state, _)| *state) {
            return newest.clone();
        }
        // Without a list, members that respond are known by their ID only.
        let mut known = self.survey.clone().into_list();
        for status in responses.iter().filter_map(|it| it.status.as_ref().ok()) {
            let id = status.header.unwrap_or_default().member_id;
            if known.members.iter().all(|member| member.id != id) {
                known.members.push(PbMember {
                    id,
                    is_learner: status.is_learner,
                    ..PbMember::default()
                });
            }
        }
        known
    }

    /// Computes a member's metrics since its `earlier` sample, and stores the new sample.
    fn metrics(&mut self, id: u64, sample: Sample, earlier: Option<Latest>) -> Metrics {
        let mut metrics = Metrics::new(earlier.as_ref().map(|it| &it.sample), &sample);
        let rate = |name: &str| sample.rate_since(&earlier.as_ref()?.sample, name);
        let cpu_cores = rate("process_cpu_seconds_total");
        let puts = rate("etcd_mvcc_put_total");
        let deletes = rate("etcd_mvcc_delete_total");
        let writes_per_second = puts.zip(deletes).map(|(puts, deletes)| puts + deletes);
        let last_known = earlier.and_then(|it| it.peer_round_trip);
        let peer_round_trip = metrics.activity.peer_round_trip_p99.or(last_known);
        metrics.activity.peer_round_trip_p99 = peer_round_trip;
        let latest = Latest { sample, peer_round_trip, cpu_cores, writes_per_second };
        self.samples.insert(id, latest);
        metrics
    }
}

async fn ask(
    connection: Connection,
    endpoint: Endpoint,
    was_learner: bool,
    timeout: Duration,
) -> Response {
    let bounded = connection.with_fixed_timeout(timeout);
    // Connect explicitly, because the status call would keep redialling until the timeout.
    let status = match bounded.connect().await {
        Ok(()) => maintenance::status(&bounded).await,
        Err(error) => Err(error),
    };
    let is_lost = matches!(&status, Err(error) if error.kind() == Kind::Unreachable);
    let is_learner = status.as_ref().map_or(was_learner, |status| status.is_learner);
    let listed = if is_lost {
        // Drop the connection, so that the next interval dials again.
        connection.leave_endpoint();
        None
    } else if is_learner {
        // A learner refuses the list, and would count that as a failed request.
        None
    } else {
        cluster::list_members(&bounded.expecting_denials(), Listing::Local).await.ok()
    };
    Response { endpoint, status, listed }
}

/// Duration of a read through the member, and its metrics.
async fn measure(
    target: &HealthTarget<'_>,
    connection: &Connection,
    timeout: Duration,
) -> (Reading<f64>, Reading<Sample>) {
    let bounded = connection.with_fixed_timeout(timeout);
    // Without a leader, `time_of_read` sends nothing, and returns the more useful reason.
    let lacks_leader = target.0.status().is_some_and(|status| status.leader == 0);
    let (read, sample) = if target.0.member.is_learner && !lacks_leader {
        // A learner counts each call that it refuses as a failed request. So skip the read, and
        // connect before the first sample, because connecting makes such a call, too.
        let _ = bounded.connect().await;
        let read = Err(Problem::failed("a learner does not serve linearizable reads"));
        (read, Sample::take(&bounded).await)
    } else {
        join(target.time_of_read(&bounded), Sample::take(&bounded)).await
    };
    let sample = match sample {
        // Reject another member's metrics, because the gRPC proxy can return any member's.
        Ok(sample) if sample.member().is_some_and(|id| id != target.0.member.id) => {
            Err(Problem::failed("the metrics belong to another member"))
        }
        sample => sample.map_err(|error| Problem::from(&error)),
    };
    (read, sample)
}
