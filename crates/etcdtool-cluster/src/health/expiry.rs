//! Reads when certificates expire. Open connections outlive their certificates, so an expiry may go
//! unnoticed until the next restart.

use std::time::Duration;

use etcd_client::proto::PbMember;
use etcdtool_client::base::printable;
use etcdtool_client::{Certificate, Connector, Deadline, Endpoint};

use super::observation::{CertificateEnd, Problem};
use crate::naming;

/// A short timeout, because firewalls often drop client packets to a peer port.
const MAX_PEER_DIAL: Duration = Duration::from_secs(1);
/// The subject of the certificates that etcd creates for `--auto-tls` and `--peer-auto-tls`.
const AUTOMATIC: &str = "O=etcd";

pub(super) fn end_of(certificate: &Certificate) -> Option<i64> {
    let contents = certificate.contents.as_ref().ok()?;
    Some(contents.not_after.unix())
}

pub(super) fn start_of(certificate: &Certificate) -> Option<i64> {
    let contents = certificate.contents.as_ref().ok()?;
    Some(contents.not_before.unix())
}

pub(super) fn of_authorities(authorities: &[Certificate]) -> impl Iterator<Item = CertificateEnd> {
    authorities.iter().filter_map(|certificate| {
        let subject = printable(certificate.contents.as_ref().ok()?.subject.as_bytes());
        Some(CertificateEnd {
            name: format!("the CA certificate {subject}"),
            end: Ok(end_of(certificate)?),
            start: start_of(certificate),
            flaws: Vec::new(),
            lacks_tls: false,
        })
    })
}

/// The certificate at the member's peer port, and its authorities. Empty without TLS.
pub(super) async fn of_peer(member: &PbMember, connector: &Connector) -> Vec<CertificateEnd> {
    let map = &connector.settings().endpoint_map;
    let Some(url) =
        member.peer_ur_ls.iter().flat_map(|url| map.reach(url)).find(|url| url.is_tls())
    else {
        return Vec::new();
    };
    let name = format!("the peer certificate of {}", naming::short_name(member));
    let deadline = Deadline::after(connector.side_timeout(MAX_PEER_DIAL));
    let connection = connector.connection_to([url.clone()], deadline);
    let unchecked = |reason: &str| Err(Problem::failed(format!("{url}: {reason}")));
    let presented = connection.presented_certificates().await;
    // Start a new deadline, because the first handshake can have used up most of its time.
    let connection = connection.with_fixed_timeout(connection.command_timeout());
    let lacks_tls = presented.as_ref().is_ok_and(Vec::is_empty)
        && Box::pin(connection.answers_without_tls()).await;
    let (end, authorities) = match presented.as_ref().map(|chain| chain.split_first()) {
        // With --peer-auto-tls, the members do not verify each other's certificates.
        Ok(Some((own, _))) if is_automatic(own) => return Vec::new(),
        Ok(Some((own, authorities))) => match end_of(own) {
            Some(end) => (Ok(end), authorities),
            None => (unchecked("it cannot be read"), authorities),
        },
        Ok(None) if lacks_tls => (unchecked("it answers without TLS"), [].as_slice()),
        Ok(None) => (unchecked("it did not present a certificate"), [].as_slice()),
        Err(error) => (unchecked(&error.reason()), [].as_slice()),
    };
    let own = presented.as_ref().ok().and_then(|chain| chain.first());
    let flaws = own.map_or(Vec::new(), |own| flaws(own, member));
    let mut ends =
        vec![CertificateEnd { name, end, start: own.and_then(start_of), flaws, lacks_tls }];
    ends.extend(of_authorities(authorities));
    ends
}

/// Why the other members would refuse the member's peer certificate with the usual settings.
fn flaws(certificate: &Certificate, member: &PbMember) -> Vec<String> {
    let mut flaws = Vec::new();
    let Ok(contents) = &certificate.contents else {
        return flaws;
    };

    if !contents.is_for_clients {
        flaws.push("does not have the clientAuth key usage".to_owned());
    }
    for url in member.peer_ur_ls.iter().filter(|url| url.starts_with("https://")) {
        if Endpoint::parse(url, true).is_ok_and(|it| !contents.lists_host(it.server_name())) {
            flaws.push(format!(
                "does not include the host of its peer URL {}",
                printable(url.as_bytes())
            ));
        }
    }
    flaws
}

pub(super) fn is_automatic(certificate: &Certificate) -> bool {
    let contents = certificate.contents.as_ref();
    contents.is_ok_and(|it| it.subject == AUTOMATIC && it.issuer == AUTOMATIC)
}
