//! Certificates and keys in PEM.

use std::path::Path;

use super::support::is_reported;

pub(super) fn run(bytes: &[u8]) {
    let file = Path::new("file.pem");
    match etcdtool_client::certificates_in(file, bytes) {
        Ok(certificates) => assert!(!certificates.is_empty()),
        Err(error) => is_reported(&error),
    }
    if let Err(error) = etcdtool_client::private_key_in(file, bytes, None) {
        is_reported(&error);
    }
}
