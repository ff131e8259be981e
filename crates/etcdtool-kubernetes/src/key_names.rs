//! Names of Kubernetes objects beside their keys.

use std::time::Duration;

use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_keys::{KeySource, count_keys};
use kube_objects::{ObjectName, Resource};

use crate::reader::{ALWAYS_THERE, PREFIXES};

/// Translates the keys of an API server into arguments of `kube get`.
#[derive(Clone, Copy, Debug)]
pub struct KeyNames {
    prefix: &'static str,
}

impl KeyNames {
    /// Detects an API server's prefix among the keys that start with `listed`. Returns `None` if
    /// there is none, and also on an error, because the names are optional.
    pub async fn find(source: &KeySource, timeout: Duration, listed: &[u8]) -> Option<Self> {
        for prefix in PREFIXES {
            let is_listed = listed.starts_with(prefix.as_bytes());
            if !is_listed && !prefix.as_bytes().starts_with(listed) {
                continue;
            }
            let request = GetRequest {
                serializable: true,
                ..GetRequest::of(KeyRange::single(format!("{prefix}{ALWAYS_THERE}")))
            };
            let counted = count_keys(source.clone(), request, timeout).await;
            if counted.is_ok_and(|counted| counted.keys > 0) {
                return Some(Self { prefix });
            }
        }
        None
    }

    /// The object with this key below a usual prefix, as [`Self::arguments`] names it.
    pub fn object(key: &[u8]) -> Option<String> {
        PREFIXES.iter().find_map(|prefix| Self { prefix }.arguments(key))
    }

    /// The object with this key, or the kind and namespace of all keys with this prefix:
    /// `configmap/settings -n shop`, `configmap -n shop`, `configmap`. None for other keys, such as
    /// the keys that record allocated ports.
    pub fn arguments(self, key: &[u8]) -> Option<String> {
        let key = str::from_utf8(key).ok()?.strip_prefix(self.prefix)?;
        let ObjectName { kind, namespace, name } = ObjectName::of_key(key);
        let (group, rest) = key.strip_prefix('/')?.split_once('/')?;
        let is_custom = group.contains('.') && !Resource::has_group(group) && !rest.is_empty();
        if !is_custom && !Resource::built_in().any(|it| it.is_named(&kind)) {
            return None;
        }
        let mut arguments = kind;
        if !name.is_empty() {
            arguments += &format!("/{name}");
        }
        if let Some(namespace) = namespace {
            arguments += &format!(" -n {namespace}");
        }
        Some(arguments)
    }

    /// The kind of the objects in a directory that has all objects of a kind.
    pub fn kind(self, directory: &[u8]) -> Option<String> {
        let is_kind = |arguments: &String| !arguments.contains([' ', '/']);
        self.arguments(directory).filter(is_kind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_become_arguments_of_kube_get() {
        let names = KeyNames { prefix: "/registry" };
        for (key, arguments) in [
            ("configmaps/", Some("configmap")),
            ("configmaps/shop/", Some("configmap -n shop")),
            ("configmaps/shop/a", Some("configmap/a -n shop")),
            ("minions/n1", Some("node/n1")),
            ("services/specs/", Some("service")),
            ("deployments/", Some("deployment.apps")),
            ("example.com/widgets/", Some("widgets.example.com")),
            ("example.com/widgets/shop/", Some("widgets.example.com -n shop")),
            ("example.com/", None),
            ("apiregistration.k8s.io/", None),
            ("ranges/serviceips", None),
            ("", None),
        ] {
            let key = format!("/registry/{key}");
            let found = names.arguments(key.as_bytes());
            assert_eq!(found.as_deref(), arguments, "{key}");
        }
        assert_eq!(names.arguments(b"/other/pods/"), None);
        assert_eq!(names.kind(b"/registry/pods/").as_deref(), Some("pod"));
        assert_eq!(names.kind(b"/registry/pods/shop/"), None);
    }
}
