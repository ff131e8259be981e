//! Objects outside the API server's prefix. `OpenShift` has its own kinds, such as routes, below
//! `/openshift.io`.

use etcdtool_client::Result;
use etcdtool_client::kv::KeyRange;

use crate::ObjectReader;

/// The keys of the objects of these namespaces that are below other prefixes.
pub(crate) async fn keys(reader: &ObjectReader, namespaces: &[String]) -> Result<Vec<String>> {
    let mut keys = Vec::new();
    let mut clusters = Vec::new();
    let is_selected = |name: &str| namespaces.iter().any(|it| it == name);
    // Scan the keys before and after the API server's prefix. `0` is the character after `/`.
    let before = KeyRange::between("/", reader.full_key("/"));
    let after = KeyRange::between(reader.full_key("0"), "0");
    for range in [before, after] {
        let read = reader.scan(range, |pair| {
            let key = String::from_utf8_lossy(pair.key);
            let is_object = || {
                kube_objects::is_stored(pair.value) || kube_objects::decode(pair.value, 0).is_ok()
            };
            if let Some((prefix, name)) = key.rsplit_once("/namespaces/")
                && is_selected(name)
            {
                clusters.push(format!("{prefix}/"));
            } else if key.rsplit('/').nth(1).is_some_and(is_selected) && is_object() {
                keys.push(key.into_owned());
            }
            Ok(())
        });
        read.await?;
    }
    // Drop keys below a prefix that has its own namespace object, because they belong to another
    // cluster.
    keys.retain(|key| !clusters.iter().any(|prefix| key.starts_with(prefix)));
    Ok(keys)
}
