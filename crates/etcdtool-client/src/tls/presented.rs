//! Reads a server's certificates without verifying them.

use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncWriteExt, copy, sink};
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::ClientConfig;
use tokio_rustls::rustls::pki_types::ServerName;

use super::{Certificate, Recorder, Tls, Verifier, client_config, for_diagnosis, is_no_tls};
use crate::connection::deadline::Deadline;
use crate::dial::stream::Stream;

/// How long a server has to close its side after the handshake.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);

impl Tls {
    /// Reads the server's certificate and its authorities; empty if it sends none. The server sends
    /// its certificate first, so this also works without the client certificate of `identity`, but
    /// etcd then logs a rejected connection.
    pub(crate) async fn presented_by(
        &self,
        socket: Box<dyn Stream>,
        name: ServerName<'static>,
        identity: Option<&ClientConfig>,
    ) -> Vec<Certificate> {
        let recorder = Recorder::default();
        let verifier = Verifier::trusting_all().recorded(recorder.clone());
        if let Ok(mut config) = client_config(verifier, None) {
            if let Some(identity) = identity {
                let resolver = Arc::clone(&identity.client_auth_cert_resolver);
                Arc::make_mut(&mut config).client_auth_cert_resolver = resolver;
            }
            if let Ok(stream) = Box::pin(TlsConnector::from(config).connect(name, socket)).await {
                tokio::spawn(timeout(CLOSE_TIMEOUT, close(stream)));
            }
        }

        let chain = recorder.handshake().encoded;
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
    let handshake = TlsConnector::from(for_diagnosis().ok()?).connect(name, socket);
    let result = limit.limit(Box::pin(handshake)).await?;
    Some(!result.is_err_and(|error| is_no_tls(&error)))
}

/// Waits for the server's close, because unread data would reset the connection, which the server
/// and kubectl log as an error.
async fn close(mut stream: impl Stream) {
    let _ = stream.shutdown().await;
    let _ = copy(&mut stream, &mut sink()).await;
}
