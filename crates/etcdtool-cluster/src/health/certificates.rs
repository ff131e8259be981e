//! Checks how soon client and member certificates expire, and whether peer certificates fit.

use std::time::Duration;

use etcdtool_client::base::{counted, time};
use etcdtool_client::expires_soon;

use super::check::Check;
use super::findings::{Finding, Level, notable};
use super::observation::Observation;

const DAY: i64 = 24 * 3600;

/// `limit` is the user's choice of how long before its expiry a certificate is a warning.
pub(super) fn check(seen: &Observation, limit: Option<Duration>) -> Vec<Finding> {
    let clock = Clock { now: seen.taken, limit };
    let members = seen.members.as_deref().unwrap_or_default();
    let of_servers = members.iter().filter_map(|member| {
        let end = member.certificate_end?;
        let subject = format!("the server certificate of {}", member.shown_name());
        let finding = clock.judge(&subject, member.certificate_start, end);
        Some((end, if member.has_unverified_auto_tls { excuse_auto_tls(finding) } else { finding }))
    });
    let of_client = seen.client_certificate_end.map(|end| {
        (end, clock.judge("the client certificate", seen.client_certificate_start, end))
    });
    let others = seen.certificates.iter().filter_map(|certificate| {
        let end = *certificate.end.as_ref().ok()?;
        Some((end, clock.judge(&certificate.name, certificate.start, end)))
    });
    let unchecked = seen.certificates.iter().filter_map(|certificate| {
        let reason = &certificate.end.as_ref().err()?.reason;
        if certificate.lacks_tls {
            let message = format!("{} is missing: {reason}", certificate.name);
            let advice = "a member that restarts will not be able to rejoin: enable TLS on this port, or change the peer URL back to http://";
            return Some(Finding::new(Level::Warn, Check::Certificates, message).advice(advice.into()));
        }
        let message = format!("{} was not checked: {reason}", certificate.name);
        Some(Finding::new(Level::Unknown, Check::Certificates, message))
    });
    // Negate the time, so that the certificate that expires first ranks highest.
    let all = of_servers.chain(of_client).chain(others);
    let mut findings = notable(all.map(|(end, finding)| (-end as f64, finding)));
    findings.extend(unchecked);

    // This is only a note, because settings such as --peer-client-cert-file can make up for a flaw.
    for certificate in seen.certificates.iter().filter(|it| !it.flaws.is_empty()) {
        let message = format!(
            "{} {}: a member that restarts may be unable to rejoin",
            certificate.name,
            certificate.flaws.join(", and ")
        );
        findings.push(Finding::new(Level::Note, Check::Certificates, message).aside());
    }
    findings
}

/// Turns a problem into a note, because etcd never renews the certificate of `--auto-tls`, and
/// clients that skip the verification keep working after its expiry.
fn excuse_auto_tls(finding: Finding) -> Finding {
    if finding.level == Level::Ok {
        return finding;
    }
    let advice = "it is from --auto-tls, so this affects only clients that verify it";
    Finding { level: Level::Note, since: None, ..finding }.advice(advice.into()).aside()
}

/// The time of the measurement, and the user's limit.
struct Clock {
    now: i64,
    limit: Option<Duration>,
}

impl Clock {
    fn judge(&self, subject: &str, start: Option<i64>, end: i64) -> Finding {
        if end <= self.now {
            let message = format!("{subject} has expired");
            return Finding::new(Level::Critical, Check::Certificates, message).since(Some(end));
        }

        let left = end.saturating_sub(self.now);
        let is_soon = match self.limit {
            Some(limit) => left.unsigned_abs() <= limit.as_secs(),
            None => expires_soon(start, end, self.now),
        };
        let level = if is_soon { Level::Warn } else { Level::Ok };
        let day = time::date(end);
        let days = counted(left / DAY, "day", "days");
        Finding::new(level, Check::Certificates, format!("{subject} expires on {day}, in {days}"))
    }
}
