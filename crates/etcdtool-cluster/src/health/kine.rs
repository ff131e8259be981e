//! The health of kine, which has no members, no quorum and no alarms. A read shows that its
//! database works.

use std::time::{Duration, Instant};

use etcdtool_client::kv;
use etcdtool_client::{Connector, Error};

use super::check::Check;
use super::findings::{Finding, Level, readable};
use super::observation::{Data, Member, Observation, Problem};
use super::timing::Latency;
use crate::thresholds::READ;
use crate::{Id, Presence};

const MISSING: &str = "kine does not support this feature";

pub(super) async fn collect(compares_data: bool, connector: &Connector) -> Observation {
    let connection = connector.connection_within(connector.fresh_deadline());
    let read = async {
        // Time only the second read, because the first one also has to detect kine.
        kv::read_from_majority(&connection).await?;
        let start = Instant::now();
        kv::read_from_majority(&connection).await?;
        Ok(start.elapsed().as_secs_f64())
    };

    let kine = Member {
        id: Id(0),
        name: "kine".to_owned(),
        is_learner: false,
        client_urls: Vec::new(),
        peer_urls: Vec::new(),
        status: Err(Problem::failed(MISSING)),
        alarms: Vec::new(),
        read_seconds: read.await.map_err(|error: Error| Problem::from(&error)),
        metrics: Err(Problem::failed(MISSING)),
        certificate_end: None,
        certificate_start: None,
        has_unverified_auto_tls: false,
        delay_seconds: None,
        confirmation_seconds: None,
        latency: Latency::default(),
        presence: Presence::Down,
        distance_seconds: connector.settings().round_trip.get().as_secs_f64(),
    };

    Observation {
        is_kine: true,
        data: compares_data.then(|| Data::Unknown(MISSING.to_owned())),
        ..Observation::new(Ok(vec![kine]), Duration::ZERO)
    }
}

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let reads = members.iter().map(|kine| match &kine.read_seconds {
        Ok(seconds) => {
            let message = format!("takes {} to read from its database", readable(*seconds));
            let level = READ.severity(kine.own_time(*seconds)).into();
            Finding::of(kine, level, Check::Reads, message)
        }
        Err(problem) => {
            let message = format!("is not serving reads: {}", problem.reason);
            Finding::of(kine, Level::Critical, Check::Reads, message)
        }
    });
    let mut findings = Vec::new();
    if seen.data.is_some() {
        let message = format!("the data was not compared: {MISSING}");
        findings.push(Finding::new(Level::Unknown, Check::Data, message));
    }
    findings.extend(reads);
    findings
}
