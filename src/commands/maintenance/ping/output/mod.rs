//! The output of `ping`: each step of a connection, and the certificates of TLS.

pub mod step;
pub mod tls;

use std::collections::BTreeMap;
use std::io;

use etcd_client::proto::{PbMember, PbResponseHeader, PbStatusResponse};
use etcdtool_client::ConnectionStep;
use etcdtool_client::base::{ConnectionFlags, printable};
use etcdtool_client::maintenance::PingReport;
use schemars::JsonSchema;
use serde::Serialize;

use self::step::{StepResult, StepView, milliseconds, name};
use self::tls::{CertificateView, TlsView};
use crate::commands::maintenance::endpoint::status::output::role;
use crate::output::{Auto, Cell, Id, Lines, Output, Table, Text, Tone, View, table};

/// The longest name or address in the column of the steps. A longer one would push the details of
/// all rows beyond 80 columns.
const MAX_HEADING: usize = 30;

#[derive(Debug)]
pub struct PingOutput {
    /// The endpoints, as on the command line, and their steps.
    pub endpoints: Vec<(String, PingReport)>,
    /// The members, to show their names in the table.
    pub members: Vec<PbMember>,
    /// Whether the table leaves out the steps of good endpoints.
    pub is_brief: bool,
    /// The connection flags to add to the commands in hints.
    pub flags: ConnectionFlags,
}

impl PingOutput {
    /// Whether all endpoints responded and belong to one cluster.
    pub fn is_well(&self) -> bool {
        self.endpoints.iter().all(|(_, probed)| probed.failure().is_none())
            && self.group_by(|header| header.cluster_id).len() < 2
    }

    /// Groups the endpoints by cluster ID or member ID.
    fn group_by(&self, id: fn(PbResponseHeader) -> u64) -> BTreeMap<u64, Vec<&str>> {
        let mut groups: BTreeMap<u64, Vec<&str>> = BTreeMap::new();
        for (endpoint, probed) in &self.endpoints {
            if let Some(status) = &probed.status {
                let id = id(status.header.unwrap_or_default());
                groups.entry(id).or_default().push(endpoint);
            }
        }
        groups
    }

    /// The table for when all endpoints are healthy: one row per endpoint.
    fn summary(&self, endpoints: &[EndpointPing<'_>]) -> Table {
        let table = table!(endpoints, |it| {
            "ENDPOINT" => it.endpoint,
            "NAME" => it.name(&self.members).unwrap_or_default(),
            "RESULT" => Cell::verdict("ok", true),
            "TOOK" => milliseconds(it.took_seconds),
            "ROLE" => it.member.as_ref().map_or("", |member| member.role),
            "VERSION" => it.member.as_ref().map_or("", |member| member.version),
            "TLS" => match &it.tls {
                None => "none",
                Some(tls) if tls.trusted == Some(true) => "verified",
                Some(_) => "not verified",
            },
        })
        .of_members();
        table.expendable(["VERSION", "ROLE", "TLS", "NAME"])
    }

    fn remarks(&self) -> Vec<String> {
        let clusters = self.group_by(|header| header.cluster_id);
        let mut remarks = Vec::new();
        if clusters.len() > 1 {
            let each: Vec<_> = clusters
                .iter()
                .map(|(id, endpoints)| format!("{} is {}", Id(*id), endpoints.join(", ")))
                .collect();
            remarks.push(format!(
                "the endpoints belong to {} clusters: {}",
                each.len(),
                each.join("; ")
            ));
        }
        for (member, endpoints) in self.group_by(|header| header.member_id) {
            if endpoints.len() > 1 {
                let member = Id(member).to_string();
                let endpoints = endpoints.join(", ");
                remarks.push(format!(
                    "these endpoints have the same member ID, {member}: {endpoints}"
                ));
            }
        }
        remarks
    }
}

/// The output of `ping`. With jsonl each endpoint is a line.
#[derive(Serialize, JsonSchema)]
pub struct PingDocument<'a> {
    /// Whether all endpoints responded and belong to one cluster.
    ok: bool,
    /// Findings about several endpoints: they belong to different clusters, or have the same member
    /// ID.
    remarks: Vec<String>,
    /// The endpoints, in the order of the command line.
    endpoints: Vec<EndpointPing<'a>>,
}

/// The connection to an endpoint.
#[derive(Serialize, JsonSchema)]
struct EndpointPing<'a> {
    /// Endpoint, as on the command line.
    endpoint: &'a str,
    /// Whether no step failed.
    ok: bool,
    /// Why a step failed; null if none did.
    error: Option<String>,
    /// Duration of all steps, in seconds.
    took_seconds: f64,
    /// Addresses of the host name; none for a socket.
    addresses: Vec<String>,
    /// The address that responded.
    address: Option<String>,
    /// The steps, in their order.
    steps: Vec<StepView<'a>>,
    /// Details about TLS; null for a plain endpoint.
    tls: Option<TlsView<'a>>,
    /// The member's status; null if it did not respond.
    member: Option<PingedMember<'a>>,
    /// Certificates that have expired or will expire soon.
    warnings: Vec<String>,
}

/// The status of a member.
#[derive(Serialize, JsonSchema)]
struct PingedMember<'a> {
    /// Cluster ID in hex.
    cluster_id: String,
    /// Member ID in hex.
    member_id: String,
    /// Version of the server.
    version: &'a str,
    /// `leader`, `follower` or `learner`.
    role: &'static str,
    /// Member ID of the leader, in hex; null if the member has no leader.
    leader: Option<String>,
    /// Revision of the store.
    revision: i64,
}

impl<'a> PingedMember<'a> {
    fn new(status: &'a PbStatusResponse) -> Self {
        let header = status.header.unwrap_or_default();
        Self {
            cluster_id: Id(header.cluster_id).to_string(),
            member_id: Id(header.member_id).to_string(),
            version: &status.version,
            role: role(status),
            leader: (status.leader != 0).then(|| Id(status.leader).to_string()),
            revision: header.revision,
        }
    }

    fn sentence(&self) -> String {
        let version = self.version;
        let role = self.role;
        let member = &self.member_id;
        let cluster = &self.cluster_id;
        let leader = match self.leader {
            Some(_) => "",
            None => ", which has no leader",
        };
        format!("etcd {version}, {role} {member} of cluster {cluster}{leader}")
    }
}

impl<'a> EndpointPing<'a> {
    fn new((endpoint, probed): &'a (String, PingReport), flags: &ConnectionFlags) -> Self {
        let member = probed.status.as_ref().map(PingedMember::new);
        let sentence = member.as_ref().map(PingedMember::sentence);
        let steps: Vec<_> = probed
            .steps
            .iter()
            .map(|taken| StepView::new(taken, sentence.as_deref(), flags))
            .collect();
        Self {
            endpoint,
            ok: probed.failure().is_none(),
            error: probed.failure().map(|(_, error)| error.reason()),
            took_seconds: steps.iter().filter_map(|step| step.took_seconds).sum(),
            addresses: probed.addresses.iter().map(ToString::to_string).collect(),
            address: probed.address.map(|address| address.to_string()),
            steps,
            tls: probed.tls.as_ref().map(TlsView::new),
            member,
            warnings: probed.warnings(endpoint),
        }
    }

    /// The certificates that the server sent in this step.
    fn certificates(&self, step: ConnectionStep) -> &[CertificateView<'a>] {
        match &self.tls {
            Some(tls) if step == ConnectionStep::Tls => &tls.chain,
            _ => &[],
        }
    }

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let mut line = |step: &str, result: &str, took: Option<f64>, details: &[String]| {
            let took = took.map_or_else(|| "-".to_owned(), milliseconds);
            let details = details.join("; ");
            let details = printable(details.as_bytes());
            let line = format!("{} {step} {result} {took} {details}", self.endpoint);
            out.sentence(line.trim_end())
        };
        for step in &self.steps {
            line(name(step.step), step.result.name(), step.took_seconds, &step.details())?;
            for certificate in self.certificates(step.step) {
                let verdict = certificate.verdict().unwrap_or("shown").replace(' ', "_");
                line("certificate", &verdict, None, &certificate.details())?;
            }
        }
        Ok(())
    }

    fn name<'m>(&self, members: &'m [PbMember]) -> Option<&'m str> {
        let id = &self.member.as_ref()?.member_id;
        let member = members.iter().find(|it| Id(it.id).to_string() == *id)?;
        Some(&member.name)
    }

    /// Adds this endpoint's rows.
    fn rows(&self, table: &mut Table, members: &[PbMember], is_brief: bool) {
        let result = if self.ok { "ok" } else { "failed" };
        let (heading, detail) = match self.name(members) {
            Some(name) if name.len() <= MAX_HEADING => (name, self.endpoint.to_owned()),
            Some(name) => ("ENDPOINT", format!("{name} at {}", self.endpoint)),
            None if self.endpoint.len() <= MAX_HEADING => (self.endpoint, String::new()),
            None => ("ENDPOINT", self.endpoint.to_owned()),
        };
        table.row([
            heading.into(),
            Cell::verdict(result, self.ok),
            milliseconds(self.took_seconds).into(),
            detail.into(),
        ]);

        if is_brief && self.ok {
            return;
        }
        let mut has_failed = false;
        for step in &self.steps {
            has_failed |= step.result == StepResult::Failed;
            if has_failed && step.result == StepResult::Skipped {
                continue;
            }

            let tone = match step.result {
                StepResult::Ok => Tone::Good,
                StepResult::Skipped => Tone::Plain,
                StepResult::Failed => Tone::Bad,
            };
            table.row([
                name(step.step).into(),
                Cell::new(step.result.name(), tone),
                step.took_seconds.map(milliseconds).unwrap_or_default().into(),
                step.details().join("\n").into(),
            ]);
            for certificate in self.certificates(step.step) {
                table.row([
                    "certificate".into(),
                    Cell::new(certificate.verdict().unwrap_or_default(), Tone::Bad),
                    "".into(),
                    certificate.details().join("\n").into(),
                ]);
            }
        }
    }
}

impl View for PingOutput {
    fn view(&self) -> PingDocument<'_> {
        PingDocument {
            ok: self.is_well(),
            remarks: self.remarks(),
            endpoints: self
                .endpoints
                .iter()
                .map(|pinged| EndpointPing::new(pinged, &self.flags))
                .collect(),
        }
    }
}

impl Output for PingOutput {
    const AUTO: Auto = Auto::Table;

    /// Writes a line for each step: endpoint, step, result, duration and details, separated by
    /// spaces.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let view = self.view();
        view.endpoints.iter().try_for_each(|endpoint| endpoint.plain(out))?;
        view.remarks.iter().try_for_each(|remark| out.sentence(&format!("note: {remark}")))
    }

    fn table(&self) -> Table {
        let view = self.view();
        if self.is_brief && view.ok && view.remarks.is_empty() {
            return self.summary(&view.endpoints);
        }
        let mut table = Table::new(&["STEP", "RESULT", "TOOK", "DETAIL"]);
        for endpoint in view.endpoints {
            endpoint.rows(&mut table, &self.members, self.is_brief);
        }
        for remark in view.remarks {
            table.row(["NOTE".into(), "".into(), "".into(), remark.into()]);
        }
        table
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(self.view().endpoints)
    }
}
