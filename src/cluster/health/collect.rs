//! Measures a cluster.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use etcd_client::proto::PbStatusResponse;
use futures_util::future::join_all;
use futures_util::future::join3;

use super::metrics::Metrics;
use super::observation::{
    Backups, Data, Member, Observation, Problem, Reading, Status, StrayAlarm,
};
use crate::base::error::{Error, Kind, Result, ServerError};
use crate::base::time;
use crate::client::Connector;
use crate::client::{self, Certificate, Connection, Deadline, Endpoint};
use crate::cluster::backups;
use crate::cluster::comparison::{self, Hashes, Verdict};
use crate::cluster::metrics::Sample;
use crate::cluster::{self, MemberStatus, Survey};

/// The pause between two requests that measure the delay of a member.
const PAUSE: Duration = Duration::from_millis(50);
/// The number of responses from which on their median has a meaning.
const MIN_RESPONSES: usize = 4;

/// What to measure.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// Time between two samples of the metrics; zero for one sample.
    pub sample: Duration,
    /// Addresses of the metrics; empty for the members' client URLs.
    pub metrics: Vec<Endpoint>,
    /// Whether to compare the data of the members, which reads all of it.
    pub data: bool,
    /// A directory with backups.
    pub backups: Option<PathBuf>,
}

/// Measures all members at the same time. Only wrong settings are an error.
pub async fn collect(scope: &Scope, connector: &Connector) -> Result<Observation> {
    let taken = time::now();
    let deadline = connector.fresh_deadline();
    let mut seen = Observation {
        taken,
        cluster_id: None,
        sample_seconds: scope.sample.as_secs_f64(),
        members: Ok(Vec::new()),
        other_clusters: Vec::new(),
        stray_alarms: Vec::new(),
        client_certificate_end: None,
        data: None,
        backups: None,
    };
    let survey = match Survey::without_leader(connector, deadline).await {
        Ok(survey) => survey,
        Err(error) if error.kind() == Kind::Usage => return Err(error),
        Err(error) => {
            seen.members = Err(Problem::from(&error));
            return Ok(seen);
        }
    };
    if let (Some(directory), Some(header)) = (&scope.backups, &survey.header) {
        let newest = backups::newest(directory, header.cluster_id)?;
        seen.backups = Some(Backups {
            directory: directory.display().to_string(),
            newest: newest.map(|backup| backup.name.time.as_second()),
        });
    }
    seen.cluster_id = survey.header.as_ref().map(|it| hex(it.cluster_id));
    seen.stray_alarms = stray_alarms(&survey);
    let other_clusters = survey.other_clusters.iter();
    seen.other_clusters = other_clusters.map(|it| it.as_str().to_owned()).collect();
    let targets: Vec<_> = survey
        .members
        .iter()
        .map(|it| Target::new(it, connector))
        .collect();
    let reads = join_all(
        targets
            .iter()
            .map(|target| target.read(deadline, connector)),
    );
    let delays = join_all(
        targets
            .iter()
            .map(|target| target.delay(scope.sample, connector)),
    );
    let metrics = metrics_of_each(&targets, scope, connector);
    let (reads, metrics, delays) = join3(reads, metrics, delays).await;
    let ends = reads.iter().filter_map(|read| read.client_certificate_end);
    seen.client_certificate_end = ends.min();
    let members = targets.iter().zip(reads).zip(metrics).zip(delays);
    let members = members.map(|(((target, read), metrics), delay)| Member {
        certificate_end: read.certificate_end,
        delay_seconds: delay,
        ..target.member(&survey, read.seconds, metrics)
    });
    seen.members = Ok(members.collect());
    if scope.data {
        seen.data = Some(data(&targets, connector).await);
    }
    Ok(seen)
}

/// A member, and where to measure it.
pub struct Target<'a> {
    listed: &'a MemberStatus,
    /// Where the member responds, or its first client URL.
    endpoint: Option<Endpoint>,
}

/// A linearizable read through one member.
struct Read {
    seconds: Reading<f64>,
    certificate_end: Option<i64>,
    client_certificate_end: Option<i64>,
}

impl<'a> Target<'a> {
    pub fn new(listed: &'a MemberStatus, connector: &Connector) -> Self {
        let advertised = || cluster::client_urls(&listed.member, connector).next();
        let responding = listed.answer.as_ref().ok();
        Self {
            listed,
            endpoint: responding.map(|(it, _)| it.clone()).or_else(advertised),
        }
    }

    /// The endpoint of a member that responds, even if it refuses the user.
    pub fn reached(&self) -> Reading<&Endpoint> {
        match &self.listed.answer {
            Err(error) if error.kind() != Kind::Refused => Err(Problem::from(error)),
            _ => {
                let endpoint = self.endpoint.as_ref();
                endpoint.ok_or_else(|| Problem::failed("it has no client URL"))
            }
        }
    }

    async fn read(&self, deadline: Deadline, connector: &Connector) -> Read {
        let mut read = Read {
            seconds: Ok(0.0),
            certificate_end: None,
            client_certificate_end: None,
        };
        let endpoint = match self.reached() {
            Ok(endpoint) => endpoint.clone(),
            Err(problem) => {
                read.seconds = Err(problem);
                return read;
            }
        };
        let connection = connector.connection_to_within(endpoint, deadline);
        let seconds = time_of_read(&connection).await;
        read.seconds = seconds.map_err(|error| Problem::from(&error));
        if let Some((server, own)) = connection.certificates().await {
            read.certificate_end = end_of(&server);
            read.client_certificate_end = own.as_ref().and_then(end_of);
        }
        read
    }

    /// How much longer the member typically takes for a status than at best, in seconds. A status needs neither the disk nor
    /// other members, so that only a member without CPU takes long. `None` if the sample is too short.
    async fn delay(&self, sample: Duration, connector: &Connector) -> Option<f64> {
        let connection = connector.endless_connection_to(self.reached().ok()?.clone());
        let (end, mut times) = (Instant::now() + sample, Vec::new());
        while Instant::now() < end {
            let start = Instant::now();
            client::status(&connection.with_command_timeout())
                .await
                .ok()?;
            times.push(start.elapsed().as_secs_f64());
            tokio::time::sleep(PAUSE).await;
        }
        // The first one includes the connection.
        let mut times = times.split_off(1.min(times.len()));
        if times.len() < MIN_RESPONSES {
            return None;
        }
        times.sort_by(f64::total_cmp);
        // A single slow response does not change the median.
        Some(times.get(times.len() / 2)? - times.first()?)
    }

    /// Adds what the survey found to the other measurements.
    pub fn member(
        &self,
        survey: &Survey,
        read_seconds: Reading<f64>,
        metrics: Reading<Metrics>,
    ) -> Member {
        let listed = &self.listed.member;
        let alarms = survey.alarms().into_iter();
        let alarms = alarms.filter(|alarm| alarm.member == listed.id);
        let status = self.listed.answer.as_ref().map(|(_, status)| Status {
            version: status.version.clone(),
            leader: (status.leader != 0).then(|| hex(status.leader)),
            raft_term: status.raft_term,
            raft_index: status.raft_index,
            raft_applied_index: status.raft_applied_index,
            db_size: unsigned(status.db_size),
            db_size_in_use: unsigned(status.db_size_in_use),
            db_size_quota: unsigned(status.db_size_quota),
            downgrade_target: downgrade_target(status),
        });
        Member {
            id: hex(listed.id),
            name: listed.name.clone(),
            is_learner: listed.is_learner,
            client_urls: listed.client_ur_ls.clone(),
            status: status.map_err(Problem::from),
            alarms: alarms.map(|alarm| alarm.name).collect(),
            read_seconds,
            metrics,
            certificate_end: None,
            delay_seconds: None,
        }
    }
}

/// The alarms of members that the cluster does not have.
pub fn stray_alarms(survey: &Survey) -> Vec<StrayAlarm> {
    let alarms = survey.alarms().into_iter();
    let strays = alarms.filter(|alarm| !survey.has_member(alarm.member));
    let stray = strays.map(|alarm| StrayAlarm {
        member: hex(alarm.member),
        name: alarm.name,
    });
    stray.collect()
}

fn hex(id: u64) -> String {
    format!("{id:x}")
}

/// Only a broken server reports a negative size.
fn unsigned(size: i64) -> u64 {
    u64::try_from(size).unwrap_or(0)
}

fn downgrade_target(status: &PbStatusResponse) -> Option<String> {
    let downgrade = status.downgrade_info.as_ref();
    let downgrade = downgrade.filter(|downgrade| downgrade.enabled);
    downgrade.map(|downgrade| downgrade.target_version.clone())
}

fn end_of(certificate: &Certificate) -> Option<i64> {
    let contents = certificate.contents.as_ref().ok()?;
    Some(contents.not_after.unix())
}

/// Duration of a linearizable read in seconds.
pub async fn time_of_read(connection: &Connection) -> Result<f64> {
    connection.connect().await?;
    let start = Instant::now();
    let read = connection.kv().await?.get(client::HEALTH_KEY, None).await;
    match read.map_err(Error::from) {
        // A missing permission is noticed only after a majority has confirmed the read.
        Err(error) if !error.is(ServerError::PermissionDenied) => Err(error),
        _ => Ok(start.elapsed().as_secs_f64()),
    }
}

/// Compares the data of the members that respond.
async fn data(targets: &[Target<'_>], connector: &Connector) -> Data {
    let endpoints = targets.iter().filter_map(|target| target.reached().ok());
    let endpoints: Vec<_> = endpoints.cloned().collect();
    let hash_all = async |rev| {
        let hash = async |connection| comparison::hash(&connection, rev).await;
        let deadline = connector.fresh_deadline();
        Hashes {
            endpoints: connector.ask_each_within(deadline, &endpoints, hash).await,
            rev,
            names: BTreeMap::new(),
        }
    };
    match comparison::compare(None, hash_all, &endpoints, connector).await {
        (_, Verdict::Equal) => Data::Equal,
        (_, Verdict::Differ) => Data::Differs,
        (_, open) => Data::Unknown(open.words().to_owned()),
    }
}

/// The metrics of each member, from its own endpoint or from one of `--metrics-url`.
async fn metrics_of_each(
    targets: &[Target<'_>],
    scope: &Scope,
    connector: &Connector,
) -> Vec<Reading<Metrics>> {
    let reached = targets.iter().filter_map(|target| target.reached().ok());
    let addresses: Vec<_> = if scope.metrics.is_empty() {
        reached.collect()
    } else {
        scope.metrics.iter().collect()
    };
    let read = join_all(
        addresses
            .iter()
            .map(|it| metrics(it, scope.sample, connector)),
    )
    .await;
    let read: Vec<_> = addresses.into_iter().zip(read).collect();
    let of_member = |target: &Target<'_>| {
        let endpoint = target.reached()?;
        let id = hex(target.listed.member.id);
        for (address, read) in &read {
            match read {
                Ok((server, metrics)) if *server == id => return Ok(*metrics),
                Err(error) if *address == endpoint => return Err(Problem::from(error)),
                _ => {}
            }
        }
        let errors = read.iter().filter_map(|(_, read)| read.as_ref().err());
        let errors = errors
            .map(|error| format!("; {}", error.reason()))
            .collect::<String>();
        Err(Problem::failed(format!(
            "no --metrics-url has them{errors}"
        )))
    };
    targets.iter().map(of_member).collect()
}

/// The metrics at one address, and the ID of the member that they are from.
async fn metrics(
    address: &Endpoint,
    pause: Duration,
    connector: &Connector,
) -> Result<(String, Metrics)> {
    let sample = async || {
        let connection =
            connector.connection_to_within(address.clone(), connector.fresh_deadline());
        Sample::take(&connection).await
    };
    let mut first = None;
    if !pause.is_zero() {
        first = Some(sample().await?);
        tokio::time::sleep(pause).await;
    }
    let last = sample().await?;
    let id = last.member();
    let id = id.ok_or_else(|| Error::failed("these are not the metrics of an etcd member"))?;
    Ok((id, Metrics::new(first.as_ref(), &last)))
}
