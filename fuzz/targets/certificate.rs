//! A server's certificate, trusted or not.

use etcdtool_client::Error;
use etcdtool_client::{CallError, Failure, rpc};
use tokio_rustls::rustls::pki_types::CertificateDer;

use super::support::is_reported;

pub(super) fn run(bytes: &[u8]) {
    if let Ok(contents) = etcdtool_client::Certificate::from(&CertificateDer::from(bytes)).contents
    {
        let days = [contents.not_before, contents.not_after].map(|moment| moment.days_left());
        assert!(days.iter().all(|days| days.abs() < 5_000_000));
    }
    for trusted in [false, true] {
        if let Err(Some(failure)) = etcdtool_client::judge_certificate(bytes, trusted) {
            is_reported(&Error::from(CallError {
                rpc: rpc::UNKNOWN,
                endpoint: None,
                failure: Failure::Dial(vec![failure]),
                notes: None,
            }));
        }
    }
}
