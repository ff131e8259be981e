//! Records the certificates and requests of a server in the TLS handshake, even if the handshake
//! fails.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio_rustls::rustls::client::ResolvesClientCert;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::sign::CertifiedKey;
use tokio_rustls::rustls::{ClientConfig, SignatureScheme};

use super::certificate::{Certificate, distinguished_name};

#[derive(Clone, Debug, Default)]
pub struct Handshake {
    pub chain: Vec<Certificate>,
    /// The chain in DER, as it was sent.
    pub(super) encoded: Vec<CertificateDer<'static>>,
    /// Whether the certificate is trusted; `None` before it was checked.
    pub accepted: Option<bool>,
    /// Whether the server has requested a client certificate.
    pub is_requested: bool,
    /// The authorities that the server accepts; it need not list them.
    pub authorities: Vec<String>,
    /// The client certificate that was sent.
    pub shown: Option<Certificate>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Recorder(Arc<Mutex<Handshake>>);

impl Recorder {
    pub(crate) fn handshake(&self) -> Handshake {
        self.lock().clone()
    }

    /// Whether the server has requested a client certificate, and there is none to send.
    pub(super) fn lacks_client_certificate(&self) -> bool {
        let handshake = self.lock();
        handshake.is_requested && handshake.shown.is_none()
    }

    pub(super) fn has_server_certificate(&self) -> bool {
        !self.lock().encoded.is_empty()
    }

    pub(super) fn server_certificate(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        is_accepted: bool,
    ) {
        let chain = std::iter::once(certificate).chain(intermediates);
        let mut handshake = self.lock();
        handshake.encoded = chain.clone().map(|it| it.clone().into_owned()).collect();
        handshake.chain = chain.map(Certificate::from).collect();
        handshake.accepted = Some(is_accepted);
    }

    /// Chooses the client certificate like `config`, and records it.
    pub(super) fn resolver(&self, config: &ClientConfig) -> Arc<dyn ResolvesClientCert> {
        Arc::new(Resolver {
            inner: Arc::clone(&config.client_auth_cert_resolver),
            recorder: self.clone(),
        })
    }

    fn lock(&self) -> MutexGuard<'_, Handshake> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Debug)]
struct Resolver {
    inner: Arc<dyn ResolvesClientCert>,
    recorder: Recorder,
}

impl ResolvesClientCert for Resolver {
    fn resolve(
        &self,
        authorities: &[&[u8]],
        schemes: &[SignatureScheme],
    ) -> Option<Arc<CertifiedKey>> {
        let resolved = self.inner.resolve(authorities, schemes);
        let mut handshake = self.recorder.lock();
        handshake.is_requested = true;
        let names = authorities.iter().map(|name| distinguished_name(name));
        handshake.authorities = names.flatten().collect();
        let shown = resolved.as_ref().and_then(|key| key.cert.first());
        handshake.shown = shown.map(Certificate::from);
        resolved
    }

    fn has_certs(&self) -> bool {
        self.inner.has_certs()
    }
}
