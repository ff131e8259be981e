//! Decides whether a server's certificate is trusted.

use std::cell::OnceCell;
use std::io;
use std::sync::Arc;

use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::client::verify_server_cert_signed_by_trust_anchor;
use tokio_rustls::rustls::crypto::{verify_tls12_signature, verify_tls13_signature};
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use tokio_rustls::rustls::server::ParsedCertificate;
use tokio_rustls::rustls::{
    CertificateError, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
};
use webpki::{EndEntityCert, KeyUsage, VerifiedPath};

use super::adapted::{Adapted, OnOriginals};
use super::handshake::Recorder;
use super::issuers::{self, Unfit};
use super::{algorithms, authorities, explain, names};
use crate::dial::error::DialError;

/// Like Go, trusts not only what the authorities signed, but also the certificates in the CA file
/// themselves.
#[derive(Clone, Debug)]
pub(super) struct Verifier {
    /// `None` if every certificate is accepted.
    roots: Option<Arc<Roots>>,
    /// The certificates of the CA file.
    pub(super) trusted: Vec<CertificateDer<'static>>,
    recorder: Option<Recorder>,
}

#[derive(Debug)]
struct Roots {
    store: RootCertStore,
    /// The full certificates, in the same order as `store`, which keeps only names and keys.
    certificates: Vec<CertificateDer<'static>>,
}

impl Roots {
    /// Builds the root store, skipping malformed certificates.
    fn new(mut certificates: Vec<CertificateDer<'static>>) -> Self {
        let mut store = RootCertStore::empty();
        certificates.retain(|it| store.add(it.clone()).is_ok());
        Self { store, certificates }
    }

    /// The first issuer in `path`, including the root, that is not allowed to sign the chain.
    fn unfit_issuer(&self, path: &VerifiedPath<'_>, now: UnixTime) -> Option<Unfit> {
        let root = self
            .store
            .roots
            .iter()
            .zip(&self.certificates)
            .filter(|(anchor, _)| std::ptr::eq(*anchor, path.anchor()));
        let intermediates = path.intermediate_certificates().map(|it| it.der());
        intermediates
            .chain(root.map(|(_, der)| der.as_ref().into()))
            .enumerate()
            .find_map(|(below, der)| issuers::check(&der, below, now))
    }
}

impl Verifier {
    pub(super) fn of_file(certificates: Vec<CertificateDer<'static>>) -> Result<Self, String> {
        let roots = Roots::new(certificates.clone());
        if roots.store.len() < certificates.len() {
            return Err("one of them is malformed".to_owned());
        }
        Ok(Self::new(Some(roots), certificates))
    }

    pub(super) fn of_system() -> Result<Self, String> {
        let system = rustls_native_certs::load_native_certs();
        let roots = Roots::new(system.certs);
        if roots.store.is_empty() {
            let reason = system.errors.first().map(ToString::to_string);
            return Err(reason.unwrap_or_else(|| "there are none".to_owned()));
        }
        Ok(Self::new(Some(roots), Vec::new()))
    }

    pub(super) fn trusting_all() -> Self {
        Self::new(None, Vec::new())
    }

    fn new(roots: Option<Roots>, trusted: Vec<CertificateDer<'static>>) -> Self {
        Self { roots: roots.map(Arc::new), trusted, recorder: None }
    }

    pub(super) fn recorded(self, recorder: Recorder) -> Self {
        Self { recorder: Some(recorder), ..self }
    }

    fn verify(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        now: UnixTime,
    ) -> Result<(), Error> {
        let Some(roots) = &self.roots else {
            return Ok(());
        };
        let server = Adapted::server(certificate);
        if roots.certificates.contains(certificate) {
            // The certificate itself is trusted. Verify it without roots, because webpki checks
            // dates and purpose before the issuer.
            match verify_chain(&server, &[], &Roots::new(Vec::new()), now) {
                Err(Error::InvalidCertificate(CertificateError::UnknownIssuer)) => {}
                other => other?,
            }
        } else {
            verify_chain(&server, intermediates, roots, now).map_err(|error| {
                let chain = [std::slice::from_ref(certificate), intermediates].concat();
                let authorities = authorities::path(&chain, &roots.certificates);
                explain::with_authority(error, &certificate.into(), &authorities)
            })?;
        }
        names::verify(&server.der, name)
    }

    /// Verifies the signature of the handshake with `verify`.
    fn verify_handshake(
        &self,
        certificate: &CertificateDer<'_>,
        verify: impl FnOnce(&CertificateDer<'_>) -> Result<HandshakeSignatureValid, Error>,
    ) -> Result<HandshakeSignatureValid, Error> {
        // Skip the check if certificates are not verified, because the signature would prove
        // nothing.
        if self.roots.is_none() {
            return Ok(HandshakeSignatureValid::assertion());
        }
        let verified = verify(&Adapted::server(certificate).der);
        verified.map_err(|error| explain::of_handshake(error, &certificate.into()))
    }
}

/// Checks signatures, dates, purposes and constraints, from the server's certificate up to one of
/// the roots.
fn verify_chain(
    server: &Adapted,
    intermediates: &[CertificateDer<'_>],
    roots: &Roots,
    now: UnixTime,
) -> Result<(), Error> {
    let intermediates: Vec<_> = intermediates.iter().map(Adapted::intermediate).collect();
    let chain: &Vec<_> = &std::iter::once(server).chain(&intermediates).collect();
    let algorithms: Vec<_> = algorithms::supported()
        .all
        .iter()
        .map(|&algorithm| OnOriginals { algorithm, chain })
        .collect();
    let algorithms: Vec<_> = algorithms.iter().map(|it| it as _).collect();
    let intermediates: Vec<_> = intermediates.iter().map(|it| it.der.clone()).collect();

    let unfit = OnceCell::new();
    // Remember the first unfit issuer for the error message, because webpki goes on to try other
    // paths.
    let check = |path: &VerifiedPath<'_>| match roots.unfit_issuer(path, now) {
        Some(issuer) => {
            unfit.get_or_init(|| issuer);
            Err(webpki::Error::UnknownIssuer)
        }
        None => Ok(()),
    };
    let is_valid = EndEntityCert::try_from(&server.der).is_ok_and(|server| {
        let anchors = &roots.store.roots;
        let usage = KeyUsage::server_auth();
        let path = server.verify_for_usage(
            &algorithms,
            anchors,
            &intermediates,
            now,
            usage,
            None,
            Some(&check),
        );
        path.is_ok()
    });
    if is_valid {
        return Ok(());
    }

    if let Some(Unfit { subject, fault }) = unfit.get() {
        return Err(explain::of_authority(subject, fault));
    }

    // Verify again through rustls, because that is the only way to get webpki's error converted to
    // a rustls error.
    let server = ParsedCertificate::try_from(&server.der)?;
    verify_server_cert_signed_by_trust_anchor(
        &server,
        &roots.store,
        &intermediates,
        now,
        &algorithms,
    )?;
    Err(CertificateError::UnknownIssuer.into())
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let verified = self.verify(certificate, intermediates, name, now);
        if let Some(recorder) = &self.recorder {
            recorder.server_certificate(certificate, intermediates, verified.is_ok());
        }
        verified.map(|()| ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.verify_handshake(certificate, |certificate| {
            verify_tls12_signature(message, certificate, signature, &algorithms::supported())
        })
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.verify_handshake(certificate, |certificate| {
            verify_tls13_signature(message, certificate, signature, &algorithms::supported())
        })
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        algorithms::supported().supported_schemes()
    }
}

/// Verifies a certificate without a server, for the fuzzer. `None` is an error without an
/// explanation.
pub fn judge_certificate(der: &[u8], is_trusted: bool) -> Result<(), Option<DialError>> {
    let certificate = CertificateDer::from(der);
    let authorities = is_trusted.then(|| certificate.clone().into_owned());
    let verifier = Verifier::of_file(authorities.into_iter().collect()).map_err(|_| None)?;
    let name = ServerName::try_from("localhost").map_err(|_| None)?;
    let verified = verifier.verify_server_cert(&certificate, &[], &name, &[], UnixTime::now());
    verified.map(drop).map_err(|error| explain::explain(&io::Error::other(error), None))
}
