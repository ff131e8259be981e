//! Handshakes that only probe a server: whether it uses TLS, and with which certificates.
//!
//! etcd logs a warning if a client finishes a handshake without the certificate that it has
//! requested, or sends an alert, and `diagnose` would blame a peer for that line. A handshake that
//! ends with EOF is harmless, so a probe without that certificate just closes its side.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt, ReadBuf, copy, sink};
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::ClientConfig;
use tokio_rustls::rustls::pki_types::ServerName;

use super::{Certificate, Recorder, Tls, Verifier, client_config, is_no_tls};
use crate::Result;
use crate::base::deadline::Deadline;
use crate::dial::stream::Stream;

/// How long a server has to close its side after the handshake.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);

impl Tls {
    /// Reads the server's certificate and its authorities; empty if it sends none. The server sends
    /// its certificate first, so this also works without the client certificate of `identity`.
    pub(crate) async fn presented_by(
        &self,
        socket: Box<dyn Stream>,
        name: ServerName<'static>,
        identity: Option<&ClientConfig>,
    ) -> Vec<Certificate> {
        let Ok(probe) = Probe::new(identity) else {
            return Vec::new();
        };
        // Ignore a failure, because the certificate may have arrived before it.
        let _ = probe.run(socket, name).await;

        let chain = probe.recorder.handshake().encoded;
        let own = chain.first().map(Certificate::from);
        own.into_iter().chain(self.authorities_of(&chain)).collect()
    }
}

/// Whether the server answers a TLS handshake, with any certificate. None if it does not respond in
/// time.
pub(crate) async fn uses_tls(
    socket: Box<dyn Stream>,
    name: ServerName<'static>,
    limit: Deadline,
) -> Option<bool> {
    let probe = Probe::new(None).ok()?;
    let result = limit.limit(probe.run(socket, name)).await?;
    Some(!result.is_err_and(|error| is_no_tls(&error)))
}

/// A handshake that accepts any certificate, and records it.
struct Probe {
    config: Arc<ClientConfig>,
    recorder: Recorder,
}

impl Probe {
    fn new(identity: Option<&ClientConfig>) -> Result<Self> {
        let recorder = Recorder::default();
        let mut config = client_config(Verifier::trusting_all().recorded(recorder.clone()), None)?;
        let resolver = recorder.resolver(identity.unwrap_or(&config));
        Arc::make_mut(&mut config).client_auth_cert_resolver = resolver;
        Ok(Self { config, recorder })
    }

    /// Succeeds if the handshake has finished, or has reached a request for a certificate that the
    /// probe lacks. Closes in the background, so that a slow close cannot change the result.
    async fn run(&self, socket: Box<dyn Stream>, name: ServerName<'static>) -> io::Result<()> {
        let socket = ProbeSocket { socket, recorder: self.recorder.clone() };
        let handshake = TlsConnector::from(Arc::clone(&self.config)).connect(name, socket);
        let stream: Box<dyn Stream> = match Box::pin(handshake.into_fallible()).await {
            Ok(stream) => Box::new(stream),
            Err((_, ended)) if self.recorder.lacks_client_certificate() => ended.socket,
            Err((error, _)) => return Err(error),
        };
        tokio::spawn(timeout(CLOSE_TIMEOUT, close(stream)));
        Ok(())
    }
}

/// Waits for the server's close, because unread data would reset the connection, which the server
/// and kubectl log as an error.
async fn close(mut stream: impl Stream) {
    let _ = stream.shutdown().await;
    let _ = copy(&mut stream, &mut sink()).await;
}

/// A socket that sends nothing once the server has requested a certificate that the probe lacks.
struct ProbeSocket {
    socket: Box<dyn Stream>,
    recorder: Recorder,
}

impl AsyncRead for ProbeSocket {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_read(cx, buffer)
    }
}

impl AsyncWrite for ProbeSocket {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        if !self.recorder.lacks_client_certificate() {
            return Pin::new(&mut self.socket).poll_write(cx, bytes);
        }

        if self.recorder.has_server_certificate() {
            // End the handshake, because with TLS 1.2 it would wait for a response to these bytes.
            Poll::Ready(Err(io::ErrorKind::ConnectionAborted.into()))
        } else {
            // With TLS 1.3, the request precedes the server's certificate, so keep reading.
            Poll::Ready(Ok(bytes.len()))
        }
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use tokio_rustls::TlsAcceptor;
    use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
    use tokio_rustls::rustls::server::WebPkiClientVerifier;
    use tokio_rustls::rustls::{ALL_VERSIONS, RootCertStore, ServerConfig};

    use super::*;
    use crate::tls::{provider, server_name};

    #[tokio::test]
    async fn probe_gets_a_certificate_that_arrives_in_parts_and_then_only_closes() {
        let key = rcgen::KeyPair::generate().unwrap();
        let certificate = rcgen::CertificateParams::default().self_signed(&key).unwrap();
        let mut roots = RootCertStore::empty();
        roots.add(certificate.der().clone()).unwrap();
        let clients = WebPkiClientVerifier::builder_with_provider(roots.into(), provider());
        let clients = clients.build().unwrap();

        for version in ALL_VERSIONS {
            let key = PrivatePkcs8KeyDer::from(key.serialize_der());
            let config = ServerConfig::builder_with_provider(provider())
                .with_protocol_versions(&[version])
                .unwrap()
                .with_client_cert_verifier(Arc::clone(&clients))
                .with_single_cert(vec![certificate.der().clone()], key.into())
                .unwrap();

            let (client, server) = tokio::io::duplex(16);
            let probe = Probe::new(None).unwrap();
            let (probed, accepted) = tokio::join!(
                probe.run(Box::new(client), server_name("member").unwrap()),
                TlsAcceptor::from(Arc::new(config)).accept(server),
            );
            probed.unwrap();
            assert_eq!(probe.recorder.handshake().encoded, [certificate.der().clone()]);
            assert_eq!(accepted.unwrap_err().kind(), io::ErrorKind::UnexpectedEof, "{version:?}");
        }
    }
}
