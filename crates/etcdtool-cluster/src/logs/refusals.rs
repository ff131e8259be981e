//! The TLS handshakes that have failed, by side and reason.

use std::collections::BTreeMap;

use super::entry::{Entry, has_any};
use super::tally::Tally;

/// Why a handshake failed, ordered from most to least specific.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    Expired,
    Authority,
    Usage,
    Name,
    Invalid,
    Missing,
    /// The other side refuses the certificate of this member. Only its log has the reason.
    Own,
    /// One side uses no TLS.
    Plain,
    Protocol,
}

/// The other side of the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    Peer,
    /// Peer or client; older versions do not log which port was used.
    Unknown,
    /// A peer to which this member connects.
    Dialed,
    Client,
}

/// The phrases that identify each fault; the first matching row wins. A connection that is just
/// closed, as by a probe, matches none.
#[rustfmt::skip]
const FAULTS: &[(Fault, &[&str])] = &[
    (Fault::Protocol,  &["no cipher suite supported", "unsupported versions", "tls: protocol version", "tls: handshake failure"]),
    (Fault::Own,       &["remote error: tls"]),
    (Fault::Expired,   &["x509: certificate has expired"]),
    (Fault::Authority, &["signed by unknown authority"]),
    (Fault::Usage,     &["incompatible key usage"]),
    (Fault::Name,      &["any of DNSNames", "certificate is valid for", "not valid for any", "IP SANs", "legacy Common Name", "authentication failed"]),
    (Fault::Invalid,   &["x509: ", "certificate serial"]),
    (Fault::Missing,   &["provide a certificate"]),
    (Fault::Plain,     &["does not look like a TLS", "oversized record", "HTTP response to HTTPS", "malformed HTTP response", "HTTP request to an HTTPS"]),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RefusedHandshake {
    pub fault: Fault,
    pub side: Side,
}

#[derive(Debug, Default)]
pub struct Refusals {
    /// The failures of each kind, with the host of the last connection if the log has it.
    all: BTreeMap<RefusedHandshake, (Tally, Option<String>)>,
}

impl Refusals {
    /// Records a failed handshake. Returns `None` if the line is about something else.
    pub(super) fn add(&mut self, entry: &Entry<'_>, time: Option<i64>) -> Option<()> {
        let message = entry.message.as_str();
        let has = |words: &[&str]| has_any(message, words);
        let is_incoming = has(&["rejected connection"]);
        if !is_incoming && !has(&["peer", "prober", "cluster response", "on stream"]) {
            return None;
        }
        let (fault, _) = *FAULTS.iter().find(|(_, words)| has(words))?;
        let side = if !is_incoming {
            Side::Dialed
        } else if has(&["on client endpoint"]) {
            Side::Client
        } else if has(&["on peer endpoint"]) || fault == Fault::Name {
            // etcd checks certificate names only for peers, so a name error implies a peer.
            Side::Peer
        } else {
            Side::Unknown
        };
        let field: Option<String> = entry.field("remote-addr");
        let address = field.as_deref().or_else(|| entry.between("from \"", "\""));
        let host = address.map(|it| it.rsplit_once(':').map_or(it, |(host, _)| host));
        let (tally, last) = self.all.entry(RefusedHandshake { fault, side }).or_default();
        tally.add(time, 0.0, message);
        *last = host.map(str::to_owned);
        Some(())
    }

    /// Each kind with its host, the most specific first.
    pub fn iter(&self) -> impl Iterator<Item = (RefusedHandshake, &Tally, Option<&str>)> {
        self.all.iter().map(|(refusal, (tally, host))| (*refusal, tally, host.as_deref()))
    }

    pub(super) fn retain(&mut self, is_kept: impl Fn(RefusedHandshake, &Tally) -> bool) {
        self.all.retain(|refusal, it| is_kept(*refusal, &it.0));
    }
}
