//! A duration, and a TTL.

use etcdtool::internal::settings::Ttl;
use etcdtool_client::base::golang::duration;

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    match duration::parse(text) {
        Ok(nanos) => assert_eq!(duration::parse(&duration::format(nanos)), Ok(nanos)),
        Err(error) => drop((error.to_string(), error.in_gos_words(text))),
    }
    if let Ok(ttl) = text.parse::<Ttl>() {
        assert!(ttl.seconds().is_ok_and(|seconds| seconds > 0) || ttl.seconds().is_err());
        let _ = ttl.as_etcdctl_reads_it();
    }
}
