//! An endpoint, a tunnel, and a list of peer URLs.

use etcdtool_client::{Address, Endpoint, Via};
use etcdtool_cluster::peer_urls;

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    for secure in [false, true] {
        match Endpoint::parse(text, secure) {
            Ok(endpoint) => {
                assert_eq!(endpoint.as_str(), text);
                let _ = (endpoint.origin(), endpoint.server_name());
                if let Address::Tcp(host, _) = endpoint.address() {
                    assert!(!host.is_empty());
                }
            }
            Err(error) => {
                let once = text.matches("secret").count() == 1 && text.contains(":secret@");
                assert!(!once || !format!("{error:?} {error}").contains("secret"));
            }
        }
    }
    if let Ok(via) = Via::parse(text) {
        assert!(!via.to_string().contains("/-"));
    }
    if let Ok(urls) = peer_urls::parse(text) {
        assert_eq!(urls.join(","), text);
    }
}
