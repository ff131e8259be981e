//! Checks how soon client and member certificates expire, and whether peer certificates fit.

use etcdtool_client::base::{counted, time};

use super::findings::{Finding, Level, notable};
use super::observation::Observation;

const CERTIFICATES: &str = "certificates";
const DAY: i64 = 24 * 3600;
/// Warn if a certificate expires within this many days.
const EXPIRES_SOON: i64 = 30;

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let of_servers = members.iter().filter_map(|member| {
        let end = member.certificate_end?;
        let name = member.shown_name();
        let finding = judge(&format!("the server certificate of {name}"), end, seen.taken);
        Some((end, finding))
    });
    let of_client = seen
        .client_certificate_end
        .into_iter()
        .map(|end| (end, judge("the client certificate", end, seen.taken)));
    let others = seen.certificates.iter().filter_map(|certificate| {
        let end = *certificate.end.as_ref().ok()?;
        Some((end, judge(&certificate.name, end, seen.taken)))
    });
    let unchecked = seen.certificates.iter().filter_map(|certificate| {
        let reason = &certificate.end.as_ref().err()?.reason;
        let message = format!("{} was not checked: {reason}", certificate.name);
        Some(Finding::new(Level::Unknown, CERTIFICATES, message))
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
        findings.push(Finding::new(Level::Note, CERTIFICATES, message));
    }
    findings
}

fn judge(subject: &str, end: i64, now: i64) -> Finding {
    let day = time::date(end);
    if end <= now {
        let message = format!("{subject} has expired");
        return Finding::new(Level::Critical, CERTIFICATES, message).since(Some(end));
    }
    let days = (end - now) / DAY;
    let level = if days <= EXPIRES_SOON { Level::Warn } else { Level::Ok };
    let days = counted(days, "day", "days");
    Finding::new(level, CERTIFICATES, format!("{subject} expires on {day}, in {days}"))
}
