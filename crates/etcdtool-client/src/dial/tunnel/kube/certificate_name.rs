//! Finds which of a pod's names is in its certificate.

use std::net::Ipv4Addr;
use std::sync::{MutexGuard, PoisonError};

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::net::TcpStream;

use super::Kube;
use super::pods::Pod;
use crate::tls::{self, Tls};

impl Kube {
    pub(super) fn unnamed(&self) -> MutexGuard<'_, Option<Tls>> {
        self.unnamed.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) async fn name_certificates(&self) {
        let Some(tls) = self.unnamed().clone() else {
            return;
        };
        if let Some(position) = self.find_certificate_name(&tls).await {
            self.state().certificate_name = Some(position);
            *self.unnamed() = None;
        }
    }

    /// Chooses among the names that Kubernetes gives to a pod. This sends nothing but a handshake,
    /// and each connection then verifies the certificate for the chosen name.
    async fn find_certificate_name(&self, tls: &Tls) -> Option<usize> {
        // Present the client certificate, because etcd would otherwise log a rejected connection.
        // If the key still needs its passphrase, the first dial calls this again.
        let identity = tls.config().ok()?;
        let probe = async |pod: Pod| {
            let (port, _) = self.forward(&pod.name, pod.port).ready().await.ok()?;
            let socket = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await.ok()?;
            // Use an IP address, so that the handshake sends no server name.
            let name = tls::server_name("127.0.0.1")?;
            let chain = tls.presented_by(Box::new(socket), name, Some(&identity)).await;
            let names = &chain.first()?.contents.as_ref().ok()?.names;
            Some(pod.name_among(names))
        };
        let mut probes: FuturesUnordered<_> = self.pods().into_iter().map(probe).collect();
        // If a certificate has none of the names, fall back to the first name, so that the search
        // is not repeated.
        let mut fallback = None;
        while let Some(shown) = probes.next().await {
            match shown {
                Some(Some(position)) => return Some(position),
                Some(None) => fallback = Some(0),
                None => {}
            }
        }
        fallback
    }
}
