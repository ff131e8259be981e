//! Kubernetes objects, and writes that would make them unreadable.

use etcdtool_client::base::printable;
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_client::{Connection, Result};
use serde::Deserialize;
use serde::de::IgnoredAny;

use crate::space::contents::KUBERNETES;
use crate::{ScanOptions, read_keys};

/// Custom resources are stored as JSON.
#[derive(Deserialize)]
struct CustomResource {
    #[serde(rename = "apiVersion")]
    _api_version: IgnoredAny,
    #[serde(rename = "kind")]
    _kind: IgnoredAny,
}

pub fn is_object(value: &[u8]) -> bool {
    KUBERNETES.iter().any(|start| value.starts_with(start))
        || value.starts_with(b"{") && serde_json::from_slice::<CustomResource>(value).is_ok()
}

/// A warning for a value that gets `new_key`, if its encryption authenticates the original key.
pub fn moved_value_warning(new_key: &[u8], value: &[u8]) -> Option<String> {
    let provider = match value.strip_prefix(b"k8s:enc:")?.split(|byte| *byte == b':').next()? {
        b"aesgcm" => "aesgcm",
        b"kms" => "KMS",
        _ => return None,
    };
    Some(format!(
        "Kubernetes values encrypted with {provider} can only be decrypted under their original etcd key; the first such value gets the new key '{}'",
        printable(new_key)
    ))
}

/// Whether the write could make an object unreadable. API server keys always start with a slash,
/// whatever `--etcd-prefix` is.
pub(crate) fn is_suspicious(key: &[u8], new_value: &[u8]) -> bool {
    key.starts_with(b"/") && !is_object(new_value)
}

/// The Kubernetes objects that a write would overwrite with other data.
#[derive(Clone, Debug, Default)]
pub struct BrokenObjects {
    count: u64,
    first: Vec<u8>,
}

impl BrokenObjects {
    /// Finds the objects that `writes` (keys and their new values) would break, by reading the
    /// current values.
    pub async fn find(
        connection: &Connection,
        reading: ScanOptions,
        writes: impl Iterator<Item = (&[u8], &[u8])>,
    ) -> Result<Self> {
        let mut broken = Self::default();
        let writes: Vec<_> = writes.filter(|(key, new)| is_suspicious(key, new)).collect();
        read_keys(
            connection,
            reading,
            &writes,
            |(key, _)| key,
            |(key, new), current| {
                // Skip keys that the user may not read, because their current value is unknown.
                if let Ok(Some(current)) = current {
                    broken.check(key, current.value, new);
                }
                Ok(())
            },
        )
        .await?;
        Ok(broken)
    }

    pub fn check(&mut self, key: &[u8], old_value: &[u8], new_value: &[u8]) {
        if is_suspicious(key, new_value) && is_object(old_value) {
            self.count += 1;
            if self.count == 1 {
                self.first = key.to_vec();
            }
        }
    }

    pub fn count(&self) -> u64 {
        self.count
    }

    pub fn first_key(&self) -> &[u8] {
        &self.first
    }
}

/// Whether the first key with this prefix is an object.
pub async fn has_objects(connection: &Connection, prefix: &[u8]) -> Result<bool> {
    let request = GetRequest { limit: 1, ..GetRequest::of(KeyRange::prefix(prefix)) };
    let mut kv = connection.with_command_timeout().kv().await?;
    let answer = kv.get(request.range.key(), Some(request.options())).await?;
    Ok(answer.0.kvs.iter().any(|kv| is_object(&kv.value)))
}

/// Whether a Kubernetes API server stores objects in this cluster, below `prefix` or a well-known
/// prefix. False on error.
pub async fn is_of_kubernetes(connection: &Connection, prefix: Option<&str>) -> bool {
    for prefix in prefix.into_iter().chain(["registry", "kubernetes.io"]) {
        let namespaces = format!("/{}/namespaces/", prefix.trim_matches('/'));
        match has_objects(connection, namespaces.as_bytes()).await {
            Ok(false) => {}
            found => return found.is_ok(),
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn objects_are_protobuf_encrypted_or_custom_resources() {
        for object in
            ["k8s\0\n\x0c", "k8s:enc:aescbc:v1:key1:x", r#"{"apiVersion":"a/v1","kind":"B"}"#]
        {
            assert!(is_object(object.as_bytes()), "{object:?}");
        }
        for other in ["", "1", "{}", r#"{"kind":"B"}"#, "apiVersion: v1\nkind: Pod\n"] {
            assert!(!is_object(other.as_bytes()), "{other:?}");
        }
    }

    #[test]
    fn only_other_data_over_an_object_counts() {
        let mut broken = BrokenObjects::default();
        broken.check(b"/r/a", b"1", b"2");
        broken.check(b"/r/b", b"k8s\0a", b"k8s\0b");
        assert_eq!(broken.count(), 0);
        broken.check(b"/r/c", b"k8s\0a", b"2");
        broken.check(b"/r/d", b"k8s\0a", b"");
        assert_eq!((broken.count(), broken.first_key()), (2, &b"/r/c"[..]));
    }
}
