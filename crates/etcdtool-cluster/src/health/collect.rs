//! Measures a cluster.

use std::time::{Duration, Instant};

use etcd_client::proto::PbStatusResponse;
use etcdtool_backups::catalog::{Catalog, Location};
use etcdtool_client::base::error::{Cause, Kind, ServerError, Stage};
use etcdtool_client::maintenance;
use etcdtool_client::{Certificate, Connection, Connector, Endpoint, Error, MemberId, Result};
use etcdtool_client::{Deadline, kv};
use futures_util::FutureExt;
use futures_util::future::join_all;

use super::expiry::{self, end_of, is_automatic, start_of};
use super::kine;
use super::metrics::Metrics;
use super::observation::{
    Backups, CertificateEnd, Data, Member, Observation, Problem, ProblemKind, Reading, Status,
    has_quorum,
};
use super::outage::is_outage;
use super::scrape::Scrape;
use super::timing::{Latency, Probes, Timing};
use super::{unreached, write};
use crate::comparison::{self, HashVerdict, Hashes};
use crate::corruption;
use crate::naming::{self, Names};
use crate::{Id, MemberStatus, Survey};

/// What to measure.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// Time between two samples of the metrics; zero for one sample.
    pub sample: Duration,
    /// Addresses of the metrics; empty for the members' client URLs.
    pub metrics: Vec<Endpoint>,
    /// Whether to compare the data of the members, which reads all of it.
    pub data: bool,
    /// Where the cluster's backups are stored.
    pub backups: Option<Location>,
    /// Whether to add the measurements that only `diagnose` needs: writes that change no key, the
    /// metrics of members that accept connections but do not respond, and the voters' hashes during
    /// the alarm CORRUPT.
    pub causes: bool,
    /// Whether to check that the cluster can write, which adds an entry to the raft log.
    pub checks_write: bool,
    /// Whether the caller measures again until the cluster is healthy.
    pub is_repeated: bool,
}

/// Measures all members concurrently. Fails only if the settings are invalid.
pub async fn collect(scope: &Scope, connector: &Connector) -> Result<Observation> {
    let mut seen = if connector.settings().tls.lacks_host_files() {
        let reason = "the certificates could not be read from the SSH host".to_owned();
        Observation::new(Err(Problem::failed(reason)), Duration::ZERO)
    } else {
        Box::pin(measure_all(scope, connector)).await?
    };
    seen.has_client_certificate = connector.settings().tls.settings().cert.is_some();
    Ok(seen.unless_tunnel_is_broken(connector).await)
}

impl Observation {
    /// Replaces a failed observation with the tunnel's error if the tunnel is broken, because then
    /// nothing is known about the members.
    pub async fn unless_tunnel_is_broken(self, connector: &Connector) -> Self {
        if self.members.as_deref().is_ok_and(has_quorum) {
            return self;
        }
        let Some(tunnel) = &connector.settings().tunnel else {
            return self;
        };
        match Box::pin(tunnel.problem()).await {
            Some(reason) => Self::new(Err(Problem::failed(reason)), Duration::ZERO),
            None => self,
        }
    }
}

async fn measure_all(scope: &Scope, connector: &Connector) -> Result<Observation> {
    let survey = match Survey::for_findings(connector, connector.fresh_deadline()).await {
        Ok(survey) => survey,
        Err(error) if error.kind() == Kind::Usage => return Err(error),
        Err(error) if error.is(ServerError::Kine) && scope.backups.is_some() => return Err(error),
        Err(error) if error.is(ServerError::Kine) => {
            return Ok(kine::collect(scope.data, connector).await);
        }
        Err(error) => {
            let causes = error.causes().iter().filter(|it| it.endpoint.is_some());
            let mut problem = Problem::from(&error);
            if error.login_lacks_quorum() {
                for endpoint in endpoints_down(connector).await {
                    problem.reason += &format!("; {endpoint}");
                }
            }
            return Ok(Observation {
                connection_failures: causes.map(ToString::to_string).collect(),
                is_rejected: error.is_about_tls_or_login(),
                is_down: is_outage(&error),
                is_blocked_by_defragmentation: error.is_defragmenting(),
                is_at_learner: error.is(ServerError::Learner),
                ..Observation::new(Err(problem), scope.sample)
            });
        }
    };

    let mut backups = None;
    if let (Some(location), Some(header)) = (&scope.backups, &survey.header) {
        let catalog = Catalog::recent(location, header.cluster_id)?;
        catalog.check_answered()?;
        let newest = catalog.newest();
        backups = Some(Backups {
            directory: location.to_string(),
            newest: newest.map(|backup| backup.name.time.as_second()),
        });
    }

    let targets: Vec<_> = survey.visible().iter().map(HealthTarget).collect();
    let connections: Vec<_> = targets.iter().map(|it| it.connection(connector)).collect();
    let voters =
        if scope.checks_write { voters_to_ask(&targets, &connections) } else { Vec::new() };
    let write = Box::pin(async {
        let start = Instant::now();
        (write::attempt(voters).await, start.elapsed())
    });
    let write = write.shared();
    let scrape =
        Scrape { addresses: &scope.metrics, pause: scope.sample, includes_silent: scope.causes };
    let measurements = targets
        .iter()
        .zip(&connections)
        .map(|(target, connection)| target.measure(connection.as_ref(), scope, connector));
    let (measured, metrics, (writes, write_time)) = tokio::join!(
        join_all(measurements),
        scrape.of_each(survey.visible(), write.clone(), connector),
        write,
    );

    let skips_verification = connector.settings().tls.settings().skip_verify;
    let mut members = Vec::new();
    for ((target, measured), metrics) in targets.iter().zip(&measured).zip(metrics) {
        let certificate = measured.server_certificate.as_ref();
        members.push(Member {
            certificate_end: certificate.and_then(end_of),
            certificate_start: certificate.and_then(start_of),
            has_unverified_auto_tls: skips_verification && certificate.is_some_and(is_automatic),
            delay_seconds: measured.timing.delay,
            confirmation_seconds: measured.timing.confirmation,
            latency: measured.timing.latency,
            ..target.member(&survey, measured.read_seconds.clone(), metrics, connector)
        });
    }

    unreached::mark_disconnected(&mut members);

    let has_lagging_voter = has_quorum(&members)
        && members.iter().any(|it| !it.is_learner && it.is_up() && it.read_seconds.is_err());
    let sample = if scope.sample.is_zero() { scope.sample } else { scope.sample.max(write_time) };
    let mut seen = Observation::of(&survey, members, sample);
    seen.writes = writes;
    seen.backups = backups;
    let own = measured.iter().filter_map(|it| it.client_certificate.as_ref());
    let own = own.min_by_key(|certificate| end_of(certificate));
    seen.client_certificate_end = own.and_then(end_of);
    seen.client_certificate_start = own.and_then(start_of);
    for certificate in measured.into_iter().flat_map(|it| it.certificates) {
        if !seen.certificates.contains(&certificate) {
            seen.certificates.push(certificate);
        }
    }

    if scope.data || scope.causes {
        seen.hashes = Box::pin(corruption::examine(&survey, connector)).await.voters;
    }

    if scope.data {
        // The comparison waits for a voter that catches up, which could outlast the caller's limit.
        let limit = if scope.is_repeated && has_lagging_voter {
            Deadline::after(connector.command_timeout())
        } else {
            Deadline::never()
        };
        let compared = limit.limit(data(&survey, connector)).await;
        seen.data = Some(
            compared
                .unwrap_or_else(|| Data::Unknown("a member is not serving reads yet".to_owned())),
        );
    } else {
        seen.undecided = undecided(&survey, connector);
    }
    Ok(seen)
}

/// The names and connections of the voters that have a leader. The leader comes first, because each
/// write needs it anyway.
fn voters_to_ask<'a>(
    targets: &[HealthTarget<'_>],
    connections: &'a [Option<Connection>],
) -> Vec<(String, &'a Connection)> {
    let mut voters = Vec::new();
    for (target, connection) in targets.iter().zip(connections) {
        if let Some(connection) = connection
            && target.is_working_voter()
        {
            let index = if target.leads() { 0 } else { voters.len() };
            voters.insert(index, (naming::short_name(&target.0.member), connection));
        }
    }
    voters
}

/// Describes each endpoint that cannot be connected to. It asks for the metrics, which need no
/// login.
async fn endpoints_down(connector: &Connector) -> Vec<String> {
    let endpoints = &connector.settings().endpoints;
    let ask = async |connection: Connection| connection.metrics().await.err();
    let deadline = Deadline::after(connector.side_timeout(Duration::from_secs(1)));

    let mut down = Vec::new();
    for (endpoint, error) in connector.ask_each_within(deadline, endpoints, ask).await {
        let is_unreached = |cause: &Cause| matches!(cause.stage, Stage::Dns | Stage::Connect);
        if let Some(error) = error.filter(|error| error.causes().iter().any(is_unreached)) {
            down.push(format!("{endpoint} is unreachable ({})", error.reason()));
        }
    }
    down
}

/// Returns endpoint pairs with equal IDs that may be separate servers. Both must be in --endpoints,
/// because otherwise a load balancer without metrics would be paired with an advertised URL.
fn undecided(survey: &Survey, connector: &Connector) -> Vec<[String; 2]> {
    let given = &connector.settings().endpoints;
    survey
        .twins
        .iter()
        .filter(|twins| !twins.are_separate)
        .filter(|twins| given.iter().any(|endpoint| endpoint.is_same_address(&twins.first)))
        .map(|twins| [twins.first.to_string(), twins.other.to_string()])
        .collect()
}

/// A member to measure.
pub struct HealthTarget<'a>(pub &'a MemberStatus);

/// What requests to one member show.
struct Measured {
    read_seconds: Reading<f64>,
    timing: Timing,
    server_certificate: Option<Certificate>,
    client_certificate: Option<Certificate>,
    certificates: Vec<CertificateEnd>,
}

impl HealthTarget<'_> {
    /// The endpoint of a member that responds, even if it refuses the user.
    pub fn reached(&self) -> Reading<&Endpoint> {
        self.0.endpoint().map_err(|error| Problem::from(&error))
    }

    /// Times a linearizable read, in seconds. Skips a member without a leader, because it would
    /// count each retry as a failed request.
    pub async fn time_of_read(&self, connection: &Connection) -> Reading<f64> {
        if self.0.status().is_some_and(|status| status.leader == 0) {
            let kind = ProblemKind::NoQuorum;
            let reason = "quorum: no leader".to_owned();
            return Err(Problem { kind, reason });
        }
        let read = async {
            connection.connect().await?;
            let start = Instant::now();
            kv::read_from_majority(connection).await?;
            Ok(start.elapsed().as_secs_f64())
        };
        read.await.map_err(|error: Error| Problem::from(&error))
    }

    fn connection(&self, connector: &Connector) -> Option<Connection> {
        let endpoint = self.reached().ok()?;
        Some(connector.connection_to([endpoint.clone()], connector.fresh_deadline()))
    }

    fn leads(&self) -> bool {
        self.0.status().is_some_and(|it| it.leader == self.0.member.id)
    }

    fn is_working_voter(&self) -> bool {
        !self.0.member.is_learner && self.0.is_healthy()
    }

    async fn measure(
        &self,
        connection: Option<&Connection>,
        scope: &Scope,
        connector: &Connector,
    ) -> Measured {
        let mut measured = Measured {
            read_seconds: self.reached().map(|_| 0.0),
            timing: Timing::default(),
            server_certificate: None,
            client_certificate: None,
            certificates: Vec::new(),
        };
        let Some(connection) = connection else {
            return measured;
        };

        let leads = self.leads();
        // Use a fixed timeout, because a read normally waits for as long as its member catches up.
        // Only `health` waits for a busy leader, whose read can be the only proof of a quorum.
        let bounded = connection.with_fixed_timeout(connection.command_timeout());
        let probes = Probes { reads: self.is_working_voter(), writes: scope.causes && leads };
        (measured.read_seconds, measured.timing, measured.certificates) = tokio::join!(
            self.time_of_read(if scope.causes || !leads { &bounded } else { connection }),
            Timing::measure(connection, scope.sample, probes),
            expiry::of_peer(&self.0.member, connector),
        );

        // A follower whose disk hangs still serves reads until the next write, which can be our
        // own. So read again if a later read of the sample has stalled.
        if !leads && measured.read_seconds.is_ok() && measured.timing.latency.has_stalled {
            let again = connection.with_fixed_timeout(connection.command_timeout());
            measured.read_seconds = self.time_of_read(&again).await;
        }

        if let Some((server, own)) = connection.certificates().await {
            measured.server_certificate = Some(server);
            measured.client_certificate = own;
        }
        measured.certificates.extend(expiry::of_authorities(&connection.authorities()));
        measured
    }

    /// Adds what the survey found to the other measurements.
    pub fn member(
        &self,
        survey: &Survey,
        read_seconds: Reading<f64>,
        metrics: Reading<Metrics>,
        connector: &Connector,
    ) -> Member {
        let listed = &self.0.member;
        let alarms = survey.alarms().into_iter().filter(|alarm| alarm.member == Id(listed.id));
        let is_serving = read_seconds.is_ok() || listed.is_learner;
        let leader = if is_serving { survey.leader().and_then(MemberStatus::status) } else { None };

        let status = self.0.answer.as_ref().map(|(_, status)| Status {
            version: status.version.clone(),
            leader: (status.leader != 0).then_some(Id(status.leader)),
            raft_term: status.raft_term,
            raft_index: status.raft_index,
            raft_applied_index: applied_index(status, leader),
            revision: status.header.map(|header| header.revision),
            db_size: unsigned(status.db_size),
            db_size_in_use: unsigned(status.db_size_in_use),
            db_size_quota: unsigned(status.db_size_quota),
            downgrade_target: downgrade_target(status),
        });

        Member {
            id: Id(listed.id),
            name: listed.name.clone(),
            is_learner: listed.is_learner,
            client_urls: listed.client_ur_ls.clone(),
            peer_urls: listed.peer_ur_ls.clone(),
            status: status.map_err(Problem::from),
            alarms: alarms.map(|alarm| alarm.kind).collect(),
            read_seconds,
            metrics,
            certificate_end: None,
            certificate_start: None,
            has_unverified_auto_tls: false,
            delay_seconds: None,
            confirmation_seconds: None,
            latency: Latency::default(),
            presence: self.0.presence,
            distance_seconds: connector.settings().round_trip.get().as_secs_f64(),
        }
    }
}

/// The index of the last entry that a member has applied. After catching up from a raft snapshot, a
/// member reports its old index until the next write, so the leader's index counts if both have the
/// same log and the same revision.
fn applied_index(status: &PbStatusResponse, leader: Option<&PbStatusResponse>) -> u64 {
    let state =
        |status: &PbStatusResponse| (status.raft_index, status.header.map(|it| it.revision));
    match leader {
        Some(leader) if state(leader) == state(status) => {
            status.raft_applied_index.max(leader.raft_applied_index)
        }
        _ => status.raft_applied_index,
    }
}

/// Converts a size, treating a negative one as 0. Only a broken server reports that.
fn unsigned(size: i64) -> u64 {
    u64::try_from(size).unwrap_or(0)
}

fn downgrade_target(status: &PbStatusResponse) -> Option<String> {
    let downgrade = status.downgrade_info.as_ref()?;
    downgrade.enabled.then(|| downgrade.target_version.clone())
}

/// The given endpoints that were too slow for the survey, but respond with the IDs of a voter.
async fn late_twins(survey: &Survey, connector: &Connector) -> Vec<Endpoint> {
    let cluster = survey.header.unwrap_or_default().cluster_id;
    let found = survey.unanswered.iter().map(async |(endpoint, _)| {
        let connection = connector.connection_to([endpoint.clone()], connector.fresh_deadline());
        let connection = connection.with_fixed_timeout(connection.command_timeout());
        let id = match endpoint.member() {
            Some(id) => id,
            None => MemberId::of(&maintenance::status(&connection).await.ok()?)?,
        };
        let mut voters = survey.members.iter().filter(|it| !it.member.is_learner);
        let is_voter = voters.any(|it| MemberId::new(cluster, it.member.id) == Some(id));
        is_voter.then(|| endpoint.for_member(Some(id)))
    });
    join_all(found).await.into_iter().flatten().collect()
}

/// Compares the data of the voters and their twins. Any two responses can prove a difference, but
/// equality needs all of them.
async fn data(survey: &Survey, connector: &Connector) -> Data {
    let voters = survey.members.iter().filter(|it| !it.member.is_learner);
    let mut endpoints: Vec<_> =
        voters.clone().filter_map(|it| it.endpoint().ok()).cloned().collect();
    let twins: Vec<_> = survey
        .twins
        .iter()
        .filter(|it| endpoints.contains(&it.first))
        .map(|it| it.other.clone())
        .collect();
    endpoints.extend(twins);
    endpoints.extend(late_twins(survey, connector).await);

    let hash_all = async |rev| {
        let hash = async |connection| comparison::hash(&connection, rev).await;
        let deadline = connector.fresh_deadline();
        Hashes {
            endpoints: connector.ask_each_within(deadline, &endpoints, hash).await,
            rev,
            names: Names::default(),
        }
    };
    let (hashes, verdict) = comparison::compare(None, hash_all, &endpoints, connector).await;

    let unreached = voters.filter_map(|voter| {
        let name = naming::short_name(&voter.member);
        let reason = voter.endpoint().err()?.reason();
        Some(format!("none from {name}: {reason}"))
    });
    let is_refused = hashes
        .endpoints
        .iter()
        .filter_map(|(_, hash)| hash.as_ref().err())
        .any(|error| error.kind() == Kind::Refused);
    match (verdict, unreached.chain(hashes.missing()).next()) {
        (HashVerdict::Differ, _) => Data::Differs,
        (HashVerdict::Equal, None) => Data::Equal,
        _ if is_refused => Data::Unknown("hashing it requires the root role".to_owned()),
        (HashVerdict::NotComparable, _) | (_, None) => Data::Unknown(verdict.words().to_owned()),
        (_, Some(missing)) => {
            Data::Unknown(format!("{}: {missing}", HashVerdict::NoAnswer.words()))
        }
    }
}
