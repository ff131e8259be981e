//! The resource to which a key belongs.

use std::sync::LazyLock;

use kube_objects::Resource;

/// A resource as derived from a key alone, without reading the value.
#[derive(Clone, Debug)]
pub struct KeyResource {
    /// The plural with the group, as in an `EncryptionConfiguration`: `secrets`,
    /// `deployments.apps`.
    pub name: String,
    pub built_in: Option<&'static Resource>,
    pub is_custom: bool,
}

impl KeyResource {
    /// The resource of a key below the API server's prefix.
    pub fn of(key: &str) -> Self {
        static STARTS: LazyLock<Vec<(String, &Resource)>> = LazyLock::new(|| {
            let resources = Resource::built_in();
            resources.map(|it| (it.key(None, None), it)).collect()
        });
        let built_in =
            STARTS.iter().find(|(start, _)| key.starts_with(start)).map(|(_, resource)| *resource);
        let mut parts = key.trim_start_matches('/').split('/');
        let first = parts.next().unwrap_or_default();
        let second = parts.next();
        let is_group = first.contains('.') && !Resource::has_group(first);
        let custom = if is_group { second } else { None };
        let name = match (built_in, custom) {
            (Some(it), _) if it.group.is_empty() => it.plural.clone(),
            (Some(it), _) => format!("{}.{}", it.plural, it.group),
            (None, Some(plural)) => format!("{plural}.{first}"),
            (None, None) => first.to_owned(),
        };
        Self { name, built_in, is_custom: built_in.is_none() && custom.is_some() }
    }

    /// Whether it is a built-in or custom resource. False for the API server's own records, such as
    /// allocated ports, and for kinds from a newer Kubernetes; their name is a guess.
    pub fn is_known(&self) -> bool {
        self.built_in.is_some() || self.is_custom
    }

    /// Empty for the core group.
    pub fn group(&self) -> &str {
        self.name.split_once('.').unwrap_or_default().1
    }
}
