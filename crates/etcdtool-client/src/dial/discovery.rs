//! Endpoints from the SRV records of a domain, as etcd defines them.

use std::net::SocketAddr;
use std::time::Duration;

use simple_dns::Name;

use super::dns::{self, Resolver};
use crate::base::error::{Kind, Stage};
use crate::base::{Reporter, exit, no_response_within};
use crate::dial::endpoint::Endpoint;
use crate::{Error, Result};

#[derive(Clone, Debug)]
pub struct Discovery {
    pub domain: String,
    pub service_name: Option<String>,
    pub insecure: bool,
    pub dns_server: Option<SocketAddr>,
    /// Whether to behave like etcdctl: host names keep their final dot, and finding only endpoints
    /// without TLS is not an error.
    pub is_lenient: bool,
}

const SERVICES: [(&str, &str); 2] = [("_etcd-client-ssl", "https"), ("_etcd-client", "http")];

impl Discovery {
    /// The endpoints of the records, those with TLS first.
    pub async fn endpoints(&self, allowed: Duration, reporter: &Reporter) -> Result<Vec<Endpoint>> {
        if cfg!(windows) && self.dns_server.is_none() {
            let error = Error::usage("the DNS server of Windows can't be determined");
            return Err(error.hint("specify a server with --dns-server"));
        }

        let resolver = self.dns_server.map_or_else(Resolver::of_system, Resolver::of_server);
        let names = SERVICES.map(|(service, _)| self.name(service));
        let [with_tls, without] = &names;
        let with_tls = self.query_name(with_tls)?;
        let without = self.query_name(without)?;

        let answers = tokio::time::timeout(allowed, async {
            tokio::join!(resolver.srv_records(&with_tls), resolver.srv_records(&without))
        });
        let silence = || Err(no_response_within(allowed));
        let (with_tls, without) = answers.await.unwrap_or_else(|_| (silence(), silence()));
        let answers = [with_tls, without];
        if let [Err(one), Err(other)] = &answers {
            return Err(undiscovered(names.iter().zip([one, other])));
        }

        let mut endpoints = Vec::new();
        for ((_, scheme), records) in SERVICES.iter().zip(answers) {
            for (host, port) in records.unwrap_or_default() {
                let text = format!("{scheme}://{host}:{port}");
                let endpoint = Endpoint::parse(&text, false)?;
                let endpoint = if self.is_lenient {
                    endpoint.with_text(format!("{scheme}://{host}.:{port}"))
                } else {
                    endpoint
                };
                if endpoint.is_tls() || self.insecure {
                    endpoints.push(endpoint);
                } else {
                    let shown = endpoint.as_str();
                    let message = format!("ignoring discovered insecure endpoint {shown:?}");
                    if self.is_lenient {
                        reporter.line(&message);
                    } else {
                        reporter.status(&message);
                    }
                }
            }
        }

        if endpoints.is_empty() && !self.is_lenient {
            let error = Error::new(Kind::Unreachable, "no endpoint was discovered");
            let cause = "all endpoints in the records are without TLS";
            return Err(error
                .cause(Stage::Dns, None, cause)
                .hint("--insecure-discovery accepts them"));
        }
        Ok(endpoints)
    }

    fn query_name<'a>(&self, name: &'a str) -> Result<Name<'a>> {
        dns::parse_name(name).map_err(|error| {
            let domain = &self.domain;
            Error::usage(format!("'{domain}' is not a valid domain"))
                .etcdctl_code(exit::etcdctl::ERROR)
                .cause(Stage::Settings, None, format!("{name}: {error}"))
        })
    }

    fn name(&self, service: &str) -> String {
        let domain = self.domain.trim_end_matches('.');
        match &self.service_name {
            Some(name) => format!("{service}-{name}._tcp.{domain}"),
            None => format!("{service}._tcp.{domain}"),
        }
    }
}

fn undiscovered<'a>(failures: impl Iterator<Item = (&'a String, &'a String)>) -> Error {
    let error = Error::new(Kind::Unreachable, "no endpoint was discovered")
        .hint("check --discovery-srv, --discovery-srv-name and the name server (--dns-server)");
    let mut reasons = Vec::new();
    let error = failures.fold(error, |error, (name, reason)| {
        reasons.push(format!("lookup {name}: {reason}"));
        error.cause(Stage::Dns, None, format!("{name}: {reason}"))
    });
    error.etcdctl_message(format!("dns lookup errors: {}", reasons.join(" and ")))
}
