//! The output of `endpoint health`.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::time::Duration;

use etcdtool_client::Error;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::shared::names;
use crate::output::etcdctl::json::{self, Always, EmptyList, go_structs};
use crate::output::etcdctl::{self, fields};
use crate::output::{
    Auto, Cell, Lines, Output, Table, Text, go_duration, readable_duration, seconds, table,
};
use crate::settings::options::WriteOut;

/// The output of `endpoint health`. With jsonl each endpoint is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct EndpointHealthOutput {
    /// Whether each endpoint is healthy.
    pub ok: bool,
    /// The endpoints, in the order of the command line.
    pub endpoints: Vec<EndpointHealth>,
}

/// The health of an endpoint. It is healthy if it can commit a proposal and no alarm is active.
#[derive(Debug, Serialize, JsonSchema)]
pub struct EndpointHealth {
    /// Endpoint, as on the command line.
    pub endpoint: String,
    /// Member name; null if it is not known.
    pub name: Option<String>,
    /// The same as `healthy`.
    pub ok: bool,
    /// Why the endpoint is not healthy; null if it is.
    pub error: Option<String>,
    /// Whether the endpoint is healthy.
    pub healthy: bool,
    /// Response time in seconds.
    #[serde(rename = "took_seconds", serialize_with = "seconds")]
    #[schemars(with = "f64")]
    pub took: Duration,
    /// The failure that `error` describes.
    #[serde(skip)]
    pub problem: Option<Problem>,
    /// Certificates that have expired or will expire soon.
    pub warnings: Vec<String>,
}

/// Why an endpoint is not healthy.
#[derive(Debug)]
pub enum Problem {
    /// The request failed.
    Call(Error),
    /// Alarms are active. An alarm is listed once per member that raised it.
    Alarms(Vec<String>),
    /// The alarms could not be listed.
    AlarmsUnknown(Error),
}

impl Problem {
    pub(super) fn reason(&self) -> String {
        match self {
            Self::Call(error) => error.reason(),
            Self::Alarms(alarms) => {
                let distinct: BTreeSet<_> = alarms.iter().map(String::as_str).collect();
                let names: Vec<_> = distinct.into_iter().collect();
                format!("alarm raised: {}", names.join(", "))
            }
            Self::AlarmsUnknown(error) => format!("cannot list the alarms: {}", error.reason()),
        }
    }

    /// The failed request's error, if any.
    pub fn error(&self) -> Option<&Error> {
        match self {
            Self::Call(error) | Self::AlarmsUnknown(error) => Some(error),
            Self::Alarms(_) => None,
        }
    }

    /// The problem in etcdctl's wording.
    pub fn etcdctl_text(&self) -> String {
        match self {
            Self::Call(error) => error.etcdctl_text(),
            Self::Alarms(alarms) => format!("Active Alarm(s): {} ", alarms.join(" ")),
            Self::AlarmsUnknown(_) => "Unable to fetch the alarm list".to_owned(),
        }
    }
}

go_structs! {
    EndpointHealth as endpoint {
        "endpoint": Always(&endpoint.endpoint),
        "health": Always(&endpoint.healthy),
        "took": Always(&go_duration(endpoint.took)),
        "error": endpoint.etcdctl_problem(),
    }
}

impl EndpointHealth {
    /// The problem as a sentence.
    pub(super) fn complaint(&self) -> Option<String> {
        let reason = self.problem.as_ref()?.reason();
        Some(format!("{} is unhealthy: {reason}", self.endpoint))
    }

    /// The problem in etcdctl's words; empty if there is none.
    pub(crate) fn etcdctl_problem(&self) -> String {
        self.problem.as_ref().map(Problem::etcdctl_text).unwrap_or_default()
    }
}

impl FromIterator<EndpointHealth> for EndpointHealthOutput {
    fn from_iter<I: IntoIterator<Item = EndpointHealth>>(endpoints: I) -> Self {
        let endpoints: Vec<_> = endpoints.into_iter().collect();
        let ok = endpoints.iter().all(|endpoint| endpoint.healthy);
        Self { ok, endpoints }
    }
}

impl Output for EndpointHealthOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for health in self.endpoints.iter().filter(|health| health.healthy) {
            writeln!(
                out,
                "{} is healthy: took {}",
                health.endpoint,
                readable_duration(health.took)
            )?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        let names = self.endpoints.iter().map(|health| health.name.as_deref());
        let table = table!(&self.endpoints, |health| {
            "ENDPOINT" => &health.endpoint,
            "NAME" => health.name.as_deref().unwrap_or_default(),
            "HEALTH" => if health.healthy { Cell::verdict("healthy", true) } else { Cell::verdict("unhealthy", false) },
            "TOOK" => readable_duration(health.took),
            "PROBLEM" => Cell::error(health.problem.as_ref().map(Problem::reason).unwrap_or_default()),
        }).of_members();
        table.expendable(names::expendable(&["TOOK", "ENDPOINT"], names))
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.endpoints)
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let mut endpoints = self.endpoints.iter();
        match format {
            // etcdctl reports the unhealthy endpoints on stderr.
            WriteOut::Simple => endpoints.filter(|health| health.healthy).try_for_each(|health| {
                let endpoint = &health.endpoint;
                let took = go_duration(health.took);
                writeln!(
                    out,
                    "{endpoint} is healthy: successfully committed proposal: took = {took}"
                )
            }),
            WriteOut::Fields => endpoints.try_for_each(|health| {
                fields::quoted(out, "Endpoint", health.endpoint.as_bytes())?;
                fields::bare(out, "Health", health.healthy)?;
                fields::bare(out, "Took", go_duration(health.took))?;
                fields::bare(out, "Error", health.etcdctl_problem())?;
                writeln!(out)
            }),
            WriteOut::Table => {
                let rows = endpoints.map(|health| {
                    vec![
                        health.endpoint.clone(),
                        health.healthy.to_string(),
                        go_duration(health.took),
                        health.etcdctl_problem(),
                    ]
                });
                let columns = ["endpoint", "health", "took", "error"];
                etcdctl::table::write(format, out, &columns, rows.collect())
            }
            _ => json::write(out, &EmptyList(&self.endpoints)),
        }
    }
}
