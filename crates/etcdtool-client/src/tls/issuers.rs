//! Go's rules for issuer certificates. webpki checks none of them for a root, and never checks the
//! key usage.
//!
//! Only the fields that the rules need are decoded, because old roots have other fields that a
//! strict parser rejects.

use tokio_rustls::rustls::pki_types::UnixTime;
use x509_cert::der::asn1::{AnyRef, BitStringRef, ObjectIdentifier};
use x509_cert::der::oid::AssociatedOid;
use x509_cert::der::{Decode, Encode, Result, Tag, Tagged};
use x509_cert::ext::pkix::{
    BasicConstraints, CertificatePolicies, CrlDistributionPoints, ExtendedKeyUsage,
    InhibitAnyPolicy, KeyUsage, NameConstraints, PolicyConstraints, PolicyMappings, SubjectAltName,
};
use x509_cert::time::Time;

use super::adapted::EXTENSIONS;
use super::certificate::{ANY_PURPOSE, Timestamp, distinguished_name};

const SERVER_AUTHENTICATION: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.3.6.1.5.5.7.3.1");

/// The `keyCertSign` bit in the first byte of the key usage.
const KEY_CERT_SIGN: u8 = 0x04;

/// The extensions that may be critical.
const SUPPORTED: [ObjectIdentifier; 10] = [
    BasicConstraints::OID,
    CertificatePolicies::OID,
    CrlDistributionPoints::OID,
    ExtendedKeyUsage::OID,
    InhibitAnyPolicy::OID,
    KeyUsage::OID,
    NameConstraints::OID,
    PolicyConstraints::OID,
    PolicyMappings::OID,
    SubjectAltName::OID,
];

/// An issuer that is not allowed to sign the chain.
pub(super) struct Unfit {
    pub(super) subject: String,
    /// What is wrong with the issuer, as a phrase for the error message, such as
    /// `expired on 2020-01-01`.
    pub(super) fault: String,
}

/// Checks an issuer, and returns its defect if it has one. `below` counts the intermediates between
/// it and the server.
pub(super) fn check(der: &[u8], below: usize, now: UnixTime) -> Option<Unfit> {
    let fields = signed_fields(der).unwrap_or_default();
    // Version 1 has no field for the version, and no extensions.
    let has_version = fields.first().is_some_and(|it| it.tag() != Tag::Integer);
    let field = |index: usize| fields.get(index + usize::from(has_version))?.to_der().ok();
    let fault = match field(3).map(|validity| fault_of_dates(&validity, now)) {
        None => "is malformed".to_owned(),
        Some(Some(fault)) => fault,
        Some(None) if !has_version => return None,
        Some(None) => {
            fault_of_extensions(&fields, below).unwrap_or(Some("is malformed"))?.to_owned()
        }
    };
    let subject = field(4).and_then(|name| distinguished_name(&name));
    Some(Unfit { subject: subject.unwrap_or_default(), fault })
}

/// The public key of any certificate, with its algorithm.
pub(super) fn public_key(der: &[u8]) -> Option<Vec<u8>> {
    let fields = signed_fields(der)?;
    let serial = fields.iter().position(|it| it.tag() == Tag::Integer)?;
    fields.get(serial + 5)?.to_der().ok()
}

fn signed_fields(der: &[u8]) -> Option<Vec<AnyRef<'_>>> {
    let parts = Vec::<AnyRef<'_>>::from_der(der).ok()?;
    parts.first()?.decode_as().ok()
}

/// Checks the validity period. A date before 1970 cannot be decoded, so it is not checked.
fn fault_of_dates(validity: &[u8], now: UnixTime) -> Option<String> {
    let dates = Vec::<AnyRef<'_>>::from_der(validity).ok()?;
    let date = |index: usize| {
        let time = Time::from_der(&dates.get(index)?.to_der().ok()?).ok()?;
        Some(Timestamp::from(time))
    };
    if let Some(start) = date(0).filter(|it| it.unix().unsigned_abs() > now.as_secs()) {
        return Some(format!("is not valid before {}", start.day()));
    }
    let end = date(1).filter(|it| it.unix().unsigned_abs() < now.as_secs())?;
    Some(format!("expired on {}", end.day()))
}

fn fault_of_extensions(fields: &[AnyRef<'_>], below: usize) -> Result<Option<&'static str>> {
    // Decode extensions by hand, because `Extension` rejects unusual IDs. Each has an ID, an
    // optional critical flag and a value.
    let extensions = match fields.last().filter(|last| last.tag() == EXTENSIONS) {
        Some(last) => Vec::<Vec<AnyRef<'_>>>::from_der(last.value())?,
        None => Vec::new(),
    };
    let has_id = |extension: &[AnyRef<'_>], id: ObjectIdentifier| {
        extension.first().is_some_and(|it| it.value() == id.as_bytes())
    };
    let value = |id| Some(extensions.iter().find(|it| has_id(it, id))?.last()?.value());
    let list = |id| value(id).map_or(Ok(Vec::new()), Vec::<AnyRef<'_>>::from_der);

    let constraints = list(BasicConstraints::OID)?;
    let constraint = |tag| constraints.iter().find(|it| it.tag() == tag);
    let is_authority = constraint(Tag::Boolean).is_some_and(|it| it.value() != [0]);
    let most_below = constraint(Tag::Integer).map(|it| it.decode_as::<u64>());

    let usage = value(KeyUsage::OID)
        .map(BitStringRef::from_der)
        .transpose()?
        .map_or(&[][..], |it| it.raw_bytes());
    let may_sign = usage.iter().all(|byte| *byte == 0)
        || usage.first().is_some_and(|it| it & KEY_CERT_SIGN != 0);

    let purposes = list(ExtendedKeyUsage::OID)?;
    let has_purpose = |id: ObjectIdentifier| purposes.iter().any(|it| it.value() == id.as_bytes());
    let is_unsupported = |it: &Vec<AnyRef<'_>>| {
        let is_critical = matches!(it.as_slice(), [_, flag, _] if flag.value() != [0]);
        is_critical && !SUPPORTED.into_iter().any(|id| has_id(it, id))
    };

    Ok(if !is_authority {
        Some("is not a CA (no CA:TRUE)")
    } else if !may_sign {
        Some("does not have the keyCertSign key usage")
    } else if most_below.transpose()?.is_some_and(|it| below as u64 > it) {
        Some("allows fewer intermediates than the chain has (pathlen)")
    } else if !purposes.is_empty()
        && ![SERVER_AUTHENTICATION, ANY_PURPOSE].into_iter().any(has_purpose)
    {
        Some("does not have the extended key usage for servers")
    } else if extensions.iter().any(is_unsupported) {
        Some("has an unsupported critical extension")
    } else {
        None
    })
}
