//! Adapts certificates for webpki, which enforces the public web's rules and cannot be configured
//! to follow Go's.
//!
//! An adapted copy differs from its original only in the extensions. webpki runs every check on the
//! copy, but verifies the signature against the original's bytes.

use tokio_rustls::rustls::pki_types::{
    AlgorithmIdentifier, CertificateDer, InvalidSignature, SignatureVerificationAlgorithm,
};
use x509_cert::der::asn1::Any;
use x509_cert::der::oid::AssociatedOid;
use x509_cert::der::{Decode, Encode, Tag, TagNumber, Tagged};
use x509_cert::ext::Extension;
use x509_cert::ext::pkix::{BasicConstraints, CertificatePolicies, ExtendedKeyUsage};

use super::certificate::ANY_PURPOSE;

/// The tag of the extensions, the last field in a certificate's signed part.
pub(super) const EXTENSIONS: Tag = Tag::ContextSpecific { constructed: true, number: TagNumber(3) };

/// A certificate as webpki gets it.
#[derive(Debug)]
pub(super) struct Adapted {
    pub(super) der: CertificateDer<'static>,
    /// The signed part of the copy and of the original, if there is a copy.
    signed: Option<(Vec<u8>, Vec<u8>)>,
}

impl Adapted {
    /// Adapts the server's certificate. Its basic constraints are dropped, because the end of a
    /// chain signs nothing.
    pub(super) fn server(original: &CertificateDer<'_>) -> Self {
        Self::new(original, |extensions| {
            extensions.retain(|it| it.extn_id != BasicConstraints::OID && !allows_all(it));
            Some(())
        })
    }

    pub(super) fn intermediate(original: &CertificateDer<'_>) -> Self {
        Self::new(original, |extensions| {
            extensions.retain(|it| !allows_all(it));
            Some(())
        })
    }

    /// A copy with other extensions. A certificate that cannot be edited stays as it is, for webpki
    /// to check.
    pub(super) fn new(
        original: &CertificateDer<'_>,
        edit: impl FnOnce(&mut Vec<Extension>) -> Option<()>,
    ) -> Self {
        Self::edited(original, edit)
            .unwrap_or_else(|| Self { der: original.clone().into_owned(), signed: None })
    }

    pub(super) fn is_copy(&self) -> bool {
        self.signed.is_some()
    }

    fn edited(
        original: &[u8],
        edit: impl FnOnce(&mut Vec<Extension>) -> Option<()>,
    ) -> Option<Self> {
        let mut parts = Vec::<Any>::from_der(original).ok()?;
        let signed = parts.first_mut()?;
        let before = signed.to_der().ok()?;
        let mut fields = Vec::<Any>::from_der(&before).ok()?;
        let last = fields.last_mut().filter(|last| last.tag() == EXTENSIONS)?;
        let mut extensions = Vec::<Extension>::from_der(last.value()).ok()?;
        edit(&mut extensions)?;
        *last = Any::new(EXTENSIONS, extensions.to_der().ok()?).ok()?;
        let after = fields.to_der().ok()?;
        *signed = Any::from_der(&after).ok()?;
        Some(Self { der: parts.to_der().ok()?.into(), signed: Some((after, before)) })
    }
}

/// Whether the extension restricts nothing. Policies only matter to a client that requires one.
fn allows_all(extension: &Extension) -> bool {
    let value = extension.extn_value.as_bytes();
    match extension.extn_id {
        CertificatePolicies::OID => true,
        ExtendedKeyUsage::OID => {
            ExtendedKeyUsage::from_der(value).is_ok_and(|usage| usage.0.contains(&ANY_PURPOSE))
        }
        _ => false,
    }
}

/// Wraps an algorithm so that a signature on a copy in `chain` is verified against the original.
#[derive(Debug)]
pub(super) struct OnOriginals<'a> {
    pub(super) algorithm: &'static dyn SignatureVerificationAlgorithm,
    pub(super) chain: &'a [&'a Adapted],
}

impl SignatureVerificationAlgorithm for OnOriginals<'_> {
    fn verify_signature(
        &self,
        public_key: &[u8],
        message: &[u8],
        signature: &[u8],
    ) -> Result<(), InvalidSignature> {
        let mut copies = self.chain.iter().filter_map(|it| it.signed.as_ref());
        let found = copies.find(|(copy, _)| copy == message);
        let message = found.map_or(message, |(_, original)| original);
        self.algorithm.verify_signature(public_key, message, signature)
    }

    fn public_key_alg_id(&self) -> AlgorithmIdentifier {
        self.algorithm.public_key_alg_id()
    }

    fn signature_alg_id(&self) -> AlgorithmIdentifier {
        self.algorithm.signature_alg_id()
    }
}
