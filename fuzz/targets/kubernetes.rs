//! A value in the etcd of a Kubernetes cluster.

use etcdtool_client::base::yaml;
use kube_objects::{Manifest, cancel_deletion, decode};

pub(super) fn run(bytes: &[u8]) {
    if let Ok(object) = decode(bytes, 1) {
        assert!(yaml::of_json(&object.json).is_ok_and(|text| text.contains("kind:")));
        let _ = cancel_deletion(bytes, &[]);
        let _ = Manifest::of(object.json);
    }
}
