//! Endpoints from the SRV records of a domain, as etcd defines them.

use std::net::SocketAddr;
use std::time::Duration;

use simple_dns::Name;

use super::dns::{self, Records, Resolver};
use crate::base::error::{Kind, Stage};
use crate::base::golang::quote::quote;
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
            let error = Error::usage("cannot determine the system's DNS server on Windows");
            return Err(error.hint("specify a server with --dns-server"));
        }

        let resolver = self.dns_server.map_or_else(Resolver::of_system, Resolver::of_server);
        self.endpoints_from(&resolver, allowed, reporter).await
    }

    pub(super) async fn endpoints_from(
        &self,
        resolver: &Resolver,
        allowed: Duration,
        reporter: &Reporter,
    ) -> Result<Vec<Endpoint>> {
        let mut answers = self.records(&self.domain, resolver, allowed).await?;
        if let [Err(one), Err(other)] = &answers {
            let Some(found) = self.search(&answers, resolver, allowed).await else {
                return Err(undiscovered(self.names(&self.domain).iter().zip([one, other])));
            };
            answers = found;
        }

        let mut endpoints = Vec::new();
        for ((_, scheme), records) in SERVICES.iter().zip(answers) {
            for (host, port) in records.unwrap_or_default() {
                let text = format!("{scheme}://{host}:{port}");
                let endpoint = Endpoint::parse(&text, false)?.fully_qualified();
                let endpoint = if self.is_lenient {
                    endpoint.with_text(format!("{scheme}://{host}.:{port}"))
                } else {
                    endpoint
                };
                if endpoint.is_tls() || self.insecure {
                    endpoints.push(endpoint);
                } else {
                    let shown = quote(endpoint.as_str().as_bytes());
                    let message = format!("ignoring discovered insecure endpoint {shown}");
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
            let cause = "none of the endpoints in the SRV records uses TLS";
            return Err(error
                .cause(Stage::Dns, None, cause)
                .hint("pass --insecure-discovery to accept them"));
        }
        Ok(endpoints)
    }

    /// The records of each service in the domain.
    async fn records(
        &self,
        domain: &str,
        resolver: &Resolver,
        allowed: Duration,
    ) -> Result<[Records; 2]> {
        let [with_tls, without] = &self.names(domain);
        let with_tls = self.query_name(with_tls)?;
        let without = self.query_name(without)?;

        let answers = tokio::time::timeout(allowed, async {
            tokio::join!(resolver.srv_records(&with_tls), resolver.srv_records(&without))
        });
        let silence = || Err(no_response_within(allowed));
        Ok(answers.await.unwrap_or_else(|_| (silence(), silence())).into())
    }

    /// The records in the first search domain that has any. `typed` has the failures for the name
    /// itself. A final dot turns the search off. A timeout ends it, because the name without a
    /// response may be the right one, and a later one may belong to another cluster.
    async fn search(
        &self,
        typed: &[Records; 2],
        resolver: &Resolver,
        allowed: Duration,
    ) -> Option<[Records; 2]> {
        let timeout = Err(no_response_within(allowed));
        if self.domain.ends_with('.') || typed.contains(&timeout) {
            return None;
        }

        for suffix in &resolver.search {
            match self.records(&format!("{}.{suffix}", self.domain), resolver, allowed).await {
                Ok(records) if records.iter().any(|it| it.is_ok()) => return Some(records),
                Ok(records) if records.contains(&timeout) => return None,
                _ => {}
            }
        }
        None
    }

    fn query_name<'a>(&self, name: &'a str) -> Result<Name<'a>> {
        dns::parse_name(name).map_err(|error| {
            let domain = &self.domain;
            Error::usage(format!("'{domain}' is not a valid domain"))
                .etcdctl_code(exit::etcdctl::ERROR)
                .cause(Stage::Settings, None, format!("{name}: {error}"))
        })
    }

    /// The name of each service in the domain.
    fn names(&self, domain: &str) -> [String; 2] {
        let domain = domain.trim_end_matches('.');
        SERVICES.map(|(service, _)| match &self.service_name {
            Some(name) => format!("{service}-{name}._tcp.{domain}"),
            None => format!("{service}._tcp.{domain}"),
        })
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
