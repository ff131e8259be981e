//! Waits until members answer HTTP requests.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use bytes::Bytes;
use etcdtool_client::base::files::MEDIUM;
use etcdtool_client::ring_provider;
use etcdtool_client::{Stream, http1};
use http_body_util::{BodyExt, Empty, Limited};
use tokio::net::TcpStream;
use tokio::time;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

use super::certificates::TlsFiles;

const INTERVAL: Duration = Duration::from_millis(25);
/// The timeout for one probe. etcd delays its answer while it has no leader, so retrying is faster
/// than waiting.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);
const ADDRESS: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

pub(super) struct Probe(Option<TlsConnector>);

impl Probe {
    pub(super) fn new(tls: Option<&TlsFiles>) -> Result<Self> {
        let tls = tls.map(connector).transpose();
        Ok(Self(tls.context("cannot use the certificates")?))
    }

    /// Repeats a GET request until it succeeds; `reason` is the last failure.
    pub(super) async fn wait_until_ready(&self, port: u16, path: &str, reason: &mut String) {
        loop {
            match time::timeout(ANSWER_TIMEOUT, self.get(port, path)).await {
                Ok(Ok(())) => return,
                Ok(Err(error)) => *reason = format!("{error:#}"),
                Err(_) => "it is not responding".clone_into(reason),
            }
            time::sleep(INTERVAL).await;
        }
    }

    async fn get(&self, port: u16, path: &str) -> Result<()> {
        let stream: Box<dyn Stream> = Box::new(TcpStream::connect((ADDRESS, port)).await?);
        match &self.0 {
            None => request(stream, path).await,
            Some(tls) => {
                let stream = tls.connect(ServerName::from(ADDRESS), stream).await?;
                request(Box::new(stream), path).await
            }
        }
    }
}

async fn request(stream: Box<dyn Stream>, path: &str) -> Result<()> {
    let mut sender = http1::connect(stream).await?;
    let request = http::Request::get(path).header(http::header::HOST, ADDRESS.to_string());
    let answer = sender.send_request(request.body(Empty::<Bytes>::new())?).await?;
    let status = answer.status();
    if status.is_success() {
        return Ok(());
    }
    let body = Limited::new(answer.into_body(), MEDIUM as usize).collect().await;
    let body = body.map_err(anyhow::Error::from_boxed)?.to_bytes();
    bail!("{status} {}", String::from_utf8_lossy(&body).trim_end());
}

fn connector(files: &TlsFiles) -> Result<TlsConnector> {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(&files.authority)?)?;
    let chain = vec![CertificateDer::from_pem_file(&files.client_certificate)?];
    let key = PrivateKeyDer::from_pem_file(&files.client_key)?;
    let config = ClientConfig::builder_with_provider(Arc::new(ring_provider()))
        .with_safe_default_protocol_versions()?
        .with_root_certificates(roots)
        .with_client_auth_cert(chain, key)?;
    Ok(Arc::new(config).into())
}
