//! TLS parameters and certificates.

use etcdtool_client::base::{counted, time};
use etcdtool_client::maintenance::{TlsReport, Trust};
use etcdtool_client::{Certificate, CertificateFields};
use schemars::JsonSchema;
use serde::Serialize;

/// TLS parameters of the connection.
#[derive(Serialize, JsonSchema)]
pub(super) struct TlsView<'a> {
    /// Version, for example `TLS 1.3`; null if the handshake failed.
    version: Option<&'a str>,
    /// Cipher suite.
    cipher: Option<&'a str>,
    /// Application protocol that the server selected.
    alpn: Option<&'a str>,
    /// Whether the server's certificate is trusted; null if it was not received or is not checked.
    pub(super) trusted: Option<bool>,
    /// Trusted authorities: `file`, `system`, or `anybody` with --insecure-skip-tls-verify.
    trusting: &'static str,
    /// File with the trusted authorities.
    authorities_file: Option<String>,
    /// Host name that the server's certificate must have.
    expected_name: &'a str,
    /// Certificate chain of the server, in the order received.
    pub(super) chain: Vec<CertificateView<'a>>,
    /// Whether the server requested a client certificate; null if the handshake failed earlier.
    client_certificate_asked: Option<bool>,
    /// The client certificate that was sent.
    client_certificate: Option<CertificateView<'a>>,
    /// Authorities that the server accepts for client certificates, if it lists them.
    client_authorities: &'a [String],
}

/// A certificate. Fields that can't be read are null.
#[derive(Serialize, JsonSchema)]
pub(super) struct CertificateView<'a> {
    /// Subject; may be empty.
    subject: Option<&'a str>,
    /// Issuer.
    issuer: Option<&'a str>,
    /// Host names and addresses of the subject.
    names: &'a [String],
    /// Start of the validity.
    not_before: Option<&'a str>,
    /// End of the validity.
    not_after: Option<&'a str>,
    /// Whole days until the end of the validity; negative after it.
    days_left: Option<i64>,
    /// Serial number in hex.
    serial: Option<&'a str>,
    /// SHA-256 of the certificate, in hex.
    sha256: &'a str,
    /// Why the certificate can't be read; null if it can.
    unreadable: Option<&'a str>,
    #[serde(skip)]
    certificate: &'a Certificate,
}

impl<'a> TlsView<'a> {
    pub(super) fn new(tls: &'a TlsReport) -> Self {
        let agreed = tls.session.as_ref();
        let seen = &tls.handshake;
        let (trusting, file) = match &tls.trust {
            Trust::File(file) => ("file", Some(file.display().to_string())),
            Trust::System => ("system", None),
            Trust::Anybody => ("anybody", None),
        };
        Self {
            version: agreed.map(|agreed| agreed.version.as_str()),
            cipher: agreed.map(|agreed| agreed.cipher.as_str()),
            alpn: agreed.and_then(|agreed| agreed.alpn.as_deref()),
            trusted: if tls.trust == Trust::Anybody { None } else { seen.accepted },
            trusting,
            authorities_file: file,
            expected_name: &tls.expected_name,
            chain: seen.chain.iter().map(CertificateView::new).collect(),
            client_certificate_asked: (seen.is_requested || agreed.is_some())
                .then_some(seen.is_requested),
            client_certificate: seen.shown.as_ref().map(CertificateView::new),
            client_authorities: &seen.authorities,
        }
    }
}

impl<'a> CertificateView<'a> {
    pub(super) fn new(certificate: &'a Certificate) -> Self {
        let contents = certificate.contents.as_ref().ok();
        Self {
            subject: contents.map(|contents| contents.subject.as_str()),
            issuer: contents.map(|contents| contents.issuer.as_str()),
            names: contents.map_or(&[], |contents| &contents.names),
            not_before: contents.map(|contents| contents.not_before.text.as_str()),
            not_after: contents.map(|contents| contents.not_after.text.as_str()),
            days_left: contents.map(|contents| contents.not_after.days_left()),
            serial: contents.map(|contents| contents.serial.as_str()),
            sha256: &certificate.fingerprint,
            unreadable: certificate.contents.as_ref().err().map(String::as_str),
            certificate,
        }
    }

    pub(super) fn details(&self) -> Vec<String> {
        let contents = match &self.certificate.contents {
            Ok(contents) => contents,
            Err(reason) => return vec![format!("can't be read: {reason}")],
        };
        let mut details = vec![subject(contents)];
        if !contents.names.is_empty() {
            details.push(format!("for {}", contents.names.join(", ")));
        }
        details.push(if contents.issuer == contents.subject {
            "self-signed".to_owned()
        } else {
            format!("signed by {}", contents.issuer)
        });
        let from = contents.not_before.day();
        let until = contents.not_after.day();
        details.push(format!("{from} to {until}, {}", remaining(contents)));
        details
    }

    pub(super) fn verdict(&self) -> Option<&'static str> {
        let contents = self.certificate.contents.as_ref().ok()?;
        if contents.not_after.days_left() < 0 {
            Some("expired")
        } else if contents.not_before.unix() > time::now() {
            Some("too new")
        } else {
            None
        }
    }
}

fn subject(contents: &CertificateFields) -> String {
    if contents.subject.is_empty() { "no subject".to_owned() } else { contents.subject.clone() }
}

fn remaining(contents: &CertificateFields) -> String {
    match contents.not_after.days_left() {
        days if days < 0 => "expired".to_owned(),
        days => counted(days, "day left", "days left"),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use rcgen::{CertificateParams, KeyPair, date_time_ymd};

    use super::*;

    #[test]
    fn certificate_is_valid_from_its_first_second_on() {
        let key = KeyPair::generate().unwrap();
        for (delay, verdict) in [(0, None), (3600, Some("too new"))] {
            let mut params = CertificateParams::default();
            let start = Duration::from_secs(time::now().unsigned_abs() + delay);
            params.not_before = date_time_ymd(1970, 1, 1) + start;
            let certificate = Certificate::from(params.self_signed(&key).unwrap().der());
            assert_eq!(CertificateView::new(&certificate).verdict(), verdict);
        }
    }
}
