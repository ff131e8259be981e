//! Reads the certificates of a server that this client cannot log in to.

use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::ServerName;

use super::{Certificate, Recorder, Tls, Verifier, client_config};
use crate::dial::stream::Stream;

impl Tls {
    /// Reads the server's certificate and its authorities; empty if it sends none. This needs no
    /// client certificate, because the server sends its own first.
    pub(crate) async fn presented_by(
        &self,
        socket: Box<dyn Stream>,
        name: ServerName<'static>,
    ) -> Vec<Certificate> {
        let recorder = Recorder::default();
        if let Ok(config) = client_config(Verifier::trusting_all().recorded(recorder.clone()), None)
        {
            let _ = Box::pin(TlsConnector::from(config).connect(name, socket)).await;
        }
        let chain = recorder.handshake().encoded;
        let own = chain.first().map(Certificate::from);
        own.into_iter().chain(self.authorities_of(&chain)).collect()
    }
}
