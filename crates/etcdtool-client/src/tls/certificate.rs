//! Reads certificates for messages. Whether a certificate is trusted is not decided here.

use std::net::IpAddr;
use std::time::Duration;

use sha2::{Digest, Sha256};
use tokio_rustls::rustls::pki_types::CertificateDer;
use x509_cert::der::Decode;
use x509_cert::der::asn1::{AnyRef, ObjectIdentifier, UintRef};
use x509_cert::ext::pkix::name::GeneralName;
use x509_cert::ext::pkix::{
    AuthorityKeyIdentifier, ExtendedKeyUsage, NameConstraints, SubjectAltName, SubjectKeyIdentifier,
};
use x509_cert::name::Name;
use x509_cert::time::Time;

use crate::base::{counted, time, to_hex};

const DAY: i64 = 24 * 60 * 60;

const CLIENT_AUTHENTICATION: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.3.6.1.5.5.7.3.2");
pub(super) const ANY_PURPOSE: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.5.29.37.0");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    pub fingerprint: String,
    pub contents: Result<CertificateFields, String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CertificateFields {
    /// As in `CN=etcd-1,O=example`; may be empty.
    pub subject: String,
    /// The common name, which etcd uses as the user name.
    pub common_name: Option<String>,
    pub issuer: String,
    pub names: Vec<String>,
    /// The names of the type IP. A DNS name that looks like an address matches no address.
    addresses: Vec<IpAddr>,
    /// The serial number in hex.
    pub serial: String,
    pub not_before: Timestamp,
    pub not_after: Timestamp,
    pub is_for_clients: bool,
    pub(super) key_id: Option<Vec<u8>>,
    pub(super) issuer_key_id: Option<Vec<u8>>,
    /// The size of the key, if it is RSA.
    pub(super) rsa_bits: Option<usize>,
    /// The types of the certificate's names that cannot be checked against name constraints.
    pub(super) uncheckable_names: Vec<&'static str>,
    /// The types of names that the certificate constrains, and that cannot be checked.
    pub(super) uncheckable_constraints: Vec<&'static str>,
}

impl CertificateFields {
    /// Whether one of the names is this host or address, or a wildcard for it.
    pub fn lists_host(&self, host: &str) -> bool {
        let without_zone = host.split('%').next().unwrap_or(host);
        if let Ok(address) = without_zone.parse::<IpAddr>() {
            return self.addresses.iter().any(|it| it.to_canonical() == address.to_canonical());
        }

        let host = host.trim_end_matches('.');
        let wildcard =
            host.split_once('.').map_or(host.to_owned(), |(_, domain)| format!("*.{domain}"));
        self.names
            .iter()
            .any(|it| it.eq_ignore_ascii_case(host) || it.eq_ignore_ascii_case(&wildcard))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timestamp {
    /// As in `2027-01-31T12:00:00Z`.
    pub text: String,
    since_epoch: Duration,
}

impl Timestamp {
    /// Unix time in seconds.
    pub fn unix(&self) -> i64 {
        i64::try_from(self.since_epoch.as_secs()).unwrap_or(i64::MAX)
    }

    /// Whole days from now; negative if the time has passed.
    pub fn days_left(&self) -> i64 {
        self.unix().saturating_sub(time::now()).div_euclid(DAY)
    }

    pub fn day(&self) -> &str {
        self.text.split_once('T').map_or(&self.text, |(day, _)| day)
    }
}

/// Whether a certificate should have been renewed by now: at most 30 days and less than a fifth of
/// its lifetime remain. Tools such as cert-manager and step-ca renew when a third remains, so their
/// certificates never get there. Without a `start`, only the days count. All times are Unix times.
pub fn expires_soon(start: Option<i64>, end: i64, now: i64) -> bool {
    let left = end.saturating_sub(now);
    let is_in_last_fifth = start.is_none_or(|start| left < end.saturating_sub(start) / 5);
    left / DAY <= 30 && is_in_last_fifth
}

pub(crate) fn expiry_warnings(
    endpoint: &str,
    server: Option<&Certificate>,
    client: Option<&Certificate>,
) -> Vec<String> {
    let server = server.and_then(|one| one.expiry(&format!("the certificate of {endpoint}")));
    let client = client.and_then(|one| one.expiry("the client certificate"));
    server.into_iter().chain(client).collect()
}

impl Certificate {
    fn expiry(&self, whose: &str) -> Option<String> {
        let CertificateFields { not_before: start, not_after: end, .. } =
            self.contents.as_ref().ok()?;
        let day = end.day();
        match end.days_left() {
            ..0 => Some(format!("{whose} expired on {day}")),
            days if expires_soon(Some(start.unix()), end.unix(), time::now()) => {
                let days = counted(days, "day", "days");
                Some(format!("{whose} expires on {day}, in {days}"))
            }
            _ => None,
        }
    }
}

impl From<Time> for Timestamp {
    fn from(time: Time) -> Self {
        Self { text: time.to_string(), since_epoch: time.to_unix_duration() }
    }
}

impl From<&CertificateDer<'_>> for Certificate {
    fn from(der: &CertificateDer<'_>) -> Self {
        Self {
            fingerprint: to_hex(&Sha256::digest(der)),
            contents: read(der).map_err(|error| error.to_string()),
        }
    }
}

fn read(der: &[u8]) -> Result<CertificateFields, x509_cert::der::Error> {
    let certificate = x509_cert::Certificate::from_der(der)?;
    let certificate = certificate.tbs_certificate();
    let names = certificate.get_extension::<SubjectAltName>()?;
    let names = names.map_or_else(Vec::new, |(_, names)| names.0);
    let purposes = certificate.get_extension::<ExtendedKeyUsage>()?;
    let validity = certificate.validity();
    // Ignore decoding errors in the common name, because some old string types are unsupported.
    let common_name = certificate.subject().common_name().ok().flatten();
    let key_id = certificate.get_extension::<SubjectKeyIdentifier>();
    let issuer = certificate.get_extension::<AuthorityKeyIdentifier>();
    let issuer_key_id = issuer.ok().flatten().and_then(|(_, it)| it.key_identifier);
    let key = &certificate.subject_public_key_info().subject_public_key;

    let mut subtrees = Vec::new();
    if let Ok(Some((_, constraints))) = certificate.get_extension::<NameConstraints>() {
        subtrees.extend(constraints.permitted_subtrees.unwrap_or_default());
        subtrees.extend(constraints.excluded_subtrees.unwrap_or_default());
    }

    Ok(CertificateFields {
        uncheckable_names: names.iter().filter_map(uncheckable_type).collect(),
        uncheckable_constraints: subtrees
            .iter()
            .filter_map(|it| uncheckable_type(&it.base))
            .collect(),
        key_id: key_id.ok().flatten().map(|(_, id)| id.0.as_bytes().to_vec()),
        issuer_key_id: issuer_key_id.map(|id| id.as_bytes().to_vec()),
        rsa_bits: rsa_bits(key.raw_bytes(), 0),
        subject: certificate.subject().to_string(),
        common_name: common_name.map(String::from),
        issuer: certificate.issuer().to_string(),
        names: names.iter().filter_map(name).collect(),
        addresses: names.iter().filter_map(address).collect(),
        serial: to_hex(certificate.serial_number().as_bytes()),
        not_before: validity.not_before.into(),
        not_after: validity.not_after.into(),
        is_for_clients: purposes.is_none_or(|(_, purposes)| {
            purposes.0.iter().any(|purpose| [CLIENT_AUTHENTICATION, ANY_PURPOSE].contains(purpose))
        }),
    })
}

/// The size of a key in PKCS#1, whose modulus is the field at this index.
pub(super) fn rsa_bits(key: &[u8], index: usize) -> Option<usize> {
    let fields = Vec::<AnyRef<'_>>::from_der(key).ok()?;
    let modulus = fields.get(index)?.decode_as::<UintRef<'_>>().ok()?;
    let modulus = modulus.as_bytes();
    Some(modulus.len() * 8 - modulus.first()?.leading_zeros() as usize)
}

/// The type of a name for which webpki treats every name constraint as violated.
fn uncheckable_type(name: &GeneralName) -> Option<&'static str> {
    match name {
        GeneralName::UniformResourceIdentifier(_) => Some("a URI"),
        GeneralName::Rfc822Name(_) => Some("an e-mail address"),
        _ => None,
    }
}

/// A host name or an address; other names do not matter for servers.
fn name(name: &GeneralName) -> Option<String> {
    match name {
        GeneralName::DnsName(name) => Some(name.to_string()),
        _ => address(name).map(|address| address.to_string()),
    }
}

fn address(name: &GeneralName) -> Option<IpAddr> {
    let GeneralName::IpAddress(address) = name else {
        return None;
    };
    let bytes = address.as_bytes();
    let four = <[u8; 4]>::try_from(bytes).map(IpAddr::from);
    four.or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from)).ok()
}

pub(super) fn distinguished_name(der: &[u8]) -> Option<String> {
    Some(Name::to_string(&Name::from_der(der).ok()?))
}

#[cfg(test)]
mod tests {
    use rcgen::{CertificateParams, DnType, DnValue, KeyPair, date_time_ymd};

    use super::*;

    #[test]
    fn certificates_are_read() {
        let names = ["*.example", "127.0.0.1", "::1"].map(str::to_owned);
        let mut params = CertificateParams::new(names).unwrap();
        params.distinguished_name = rcgen::DistinguishedName::new();
        params.distinguished_name.push(DnType::CommonName, "é, b");
        params.not_before = date_time_ymd(2001, 2, 3);
        params.not_after = date_time_ymd(2999, 1, 1);
        let made = params.self_signed(&KeyPair::generate().unwrap()).unwrap();
        let read = Certificate::from(made.der()).contents.unwrap();
        assert_eq!(read.subject, "CN=é\\, b");
        assert_eq!(read.common_name.as_deref(), Some("é, b"));
        assert_eq!(read.issuer, read.subject);
        assert_eq!(read.names, ["*.example", "127.0.0.1", "::1"]);
        assert_eq!(read.not_before.text, "2001-02-03T00:00:00Z");
        assert_eq!(read.not_before.day(), "2001-02-03");
        assert!(read.is_for_clients);
        assert!(read.not_before.days_left() < -8000 && read.not_after.days_left() > 300_000);
    }

    #[test]
    fn certificate_expires_soon_in_its_last_fifth_and_its_last_30_days() {
        for (lifetime, left, expected) in [
            (Some(365), 10, true),
            (Some(365), 30, true),
            (Some(365), 31, false),
            (Some(90), 30, false),
            (Some(90), 18, false),
            (Some(90), 17, true),
            (Some(7), 2, false),
            (Some(7), 1, true),
            (None, 30, true),
            (None, 31, false),
        ] {
            let start = lifetime.map(|days| (left - days) * DAY);
            assert_eq!(expires_soon(start, left * DAY, 0), expected, "{left} of {lifetime:?} days");
        }
    }

    #[test]
    fn address_is_listed_only_by_a_name_of_the_type_ip() {
        let mut params = CertificateParams::new(["10.0.0.1".to_owned()]).unwrap();
        params.subject_alt_names.push(rcgen::SanType::DnsName("10.0.0.2".try_into().unwrap()));
        let made = params.self_signed(&KeyPair::generate().unwrap()).unwrap();
        let read = Certificate::from(made.der()).contents.unwrap();
        assert!(read.lists_host("10.0.0.1") && !read.lists_host("10.0.0.2"));
    }

    #[test]
    fn an_undecodable_common_name_leaves_the_other_fields() {
        let mut params = CertificateParams::new(["a.example".to_owned()]).unwrap();
        let name = DnValue::Ia5String("a".try_into().unwrap());
        params.distinguished_name.push(DnType::CommonName, name);
        let made = params.self_signed(&KeyPair::generate().unwrap()).unwrap();
        let read = Certificate::from(made.der()).contents.unwrap();
        assert_eq!((read.common_name, read.names.len()), (None, 1));
    }
}
