//! Checks the name of a server.
//!
//! rustls rejects `*.etcd` and names that end in a number. Appending the same suffix to the
//! expected name and to the certificate's names makes it compare them as Go does.

use std::net::IpAddr;

use tokio_rustls::rustls::client::verify_server_name;
use tokio_rustls::rustls::pki_types::{CertificateDer, DnsName, ServerName};
use tokio_rustls::rustls::server::ParsedCertificate;
use tokio_rustls::rustls::{CertificateError, Error};
use x509_cert::der::asn1::{Ia5String, OctetString};
use x509_cert::der::oid::AssociatedOid;
use x509_cert::der::{Decode, Encode};
use x509_cert::ext::pkix::SubjectAltName;
use x509_cert::ext::pkix::name::GeneralName;

use super::adapted::Adapted;

/// The suffix to append. No real name ends with it.
const SUFFIX: &str = ".etcdtool.invalid";

/// The name for rustls; `None` if the text is not a host name or an address.
pub(crate) fn server_name(text: &str) -> Option<ServerName<'static>> {
    // Strip an IPv6 zone, because it only selects an interface on this machine.
    let address = text.split('%').next()?.parse::<IpAddr>();
    let name = address.map(ServerName::from).or_else(|_| text.to_owned().try_into());
    name.ok().or_else(|| with_suffix(text))
}

/// Whether the name has the artificial suffix, in which case it must not be sent to the server.
pub(crate) fn is_substitute(name: &ServerName<'_>) -> bool {
    name.to_str().ends_with(SUFFIX)
}

/// The name as the user wrote it.
pub(super) fn shown(name: &ServerName<'_>) -> String {
    match name {
        ServerName::IpAddress(address) => IpAddr::from(*address).to_string(),
        other => other.to_str().trim_end_matches(SUFFIX).to_owned(),
    }
}

fn with_suffix(name: &str) -> Option<ServerName<'static>> {
    let name = name.trim_suffix('.');
    Some(DnsName::try_from(format!("{name}{SUFFIX}")).ok()?.into())
}

pub(super) fn verify(certificate: &CertificateDer<'_>, name: &ServerName<'_>) -> Result<(), Error> {
    let plain = verify_server_name(&ParsedCertificate::try_from(certificate)?, name);
    let is_host = matches!(name, ServerName::DnsName(_));
    match plain {
        Ok(()) if !is_substitute(name) => Ok(()),
        _ if is_host && matches_with_suffix(certificate, &shown(name)) => Ok(()),
        _ => plain.and(Err(CertificateError::NotValidForName.into())),
    }
}

fn matches_with_suffix(certificate: &CertificateDer<'_>, name: &str) -> bool {
    let copy = Adapted::new(certificate, |extensions| {
        let extension = extensions.iter_mut().find(|it| it.extn_id == SubjectAltName::OID)?;
        let mut names = SubjectAltName::from_der(extension.extn_value.as_bytes()).ok()?;
        for name in &mut names.0 {
            // Do not append the suffix to a lone `*`. That would make it a valid wildcard, but in
            // Go it matches no host name.
            if let GeneralName::DnsName(name) = name
                && name.as_bytes() != b"*"
            {
                *name = Ia5String::new(&format!("{name}{SUFFIX}")).ok()?;
            }
        }
        extension.extn_value = OctetString::new(names.to_der().ok()?).ok()?;
        Some(())
    });
    match (ParsedCertificate::try_from(&copy.der), with_suffix(name)) {
        (Ok(parsed), Some(name)) if copy.is_copy() => verify_server_name(&parsed, &name).is_ok(),
        _ => false,
    }
}
