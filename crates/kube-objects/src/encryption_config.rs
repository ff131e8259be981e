//! The `EncryptionConfiguration` of an API server, and its choice of a provider for each value.

use std::fmt;

use serde_json::Value;

use crate::encryption::{Key, name_in};
use crate::{Envelope, Error};

/// The providers whose keys are in the configuration.
const PROVIDERS: &[&str] = &["aescbc", "aesgcm", "secretbox"];
/// The accepted values of `kind`. Talos writes the second, older one.
const KINDS: &[&str] = &["EncryptionConfiguration", "EncryptionConfig"];

/// The entries of an `EncryptionConfiguration`. Resources are named as there: `secrets`,
/// `deployments.apps`.
#[derive(Clone, Default)]
pub struct EncryptionKeys(Vec<Entry>);

#[derive(Clone)]
struct Entry {
    resources: Vec<String>,
    providers: Vec<Provider>,
}

#[derive(Clone)]
enum Provider {
    Identity,
    Kms { version: String, name: String },
    Key(Key),
}

/// The reason why an API server with a configuration cannot read a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unreadable {
    /// The value is encrypted, and no entry has its resource.
    NotListed,
    /// The value is unencrypted, but the configuration does not list the `identity` provider for
    /// its resource.
    NoIdentity,
    /// Its resource has no key with the name that is in the value.
    NoKey,
    /// The keys with that name do not decrypt the value.
    WrongKey,
}

/// Prints only provider and key names, never the secrets.
impl fmt::Debug for EncryptionKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.all().filter_map(Provider::name);
        f.debug_list().entries(names).finish()
    }
}

impl EncryptionKeys {
    /// Reads a configuration. The error names the field that is missing or wrong.
    pub fn from_config(config: &Value) -> Result<Self, String> {
        let kind = config.get("kind").and_then(Value::as_str);
        if !KINDS.contains(&kind.unwrap_or_default()) {
            return Err("its kind is not EncryptionConfiguration".to_owned());
        }
        let entries = list(config, "resources").ok_or("it has no 'resources' list")?;
        entries.iter().map(Entry::from_config).collect::<Result<_, _>>().map(Self)
    }

    /// Adds the keys of another configuration.
    #[must_use]
    pub fn with(mut self, mut other: Self) -> Self {
        self.0.append(&mut other.0);
        self
    }

    /// The envelope of an encrypted value. If its key is in the configuration, the key name is
    /// exact even if it contains colons.
    #[must_use]
    pub fn envelope<'a>(&self, value: &'a [u8]) -> Option<Envelope<'a>> {
        let envelope = Envelope::of(value)?;
        let named = self.all().filter_map(|it| it.accept(envelope));
        named.max_by_key(|it| it.key.len()).or(Some(envelope))
    }

    /// Decrypts the value stored at `etcd_key`. Tries the encryption keys of all resources, even if
    /// the API server would not.
    pub fn decrypt(&self, etcd_key: &[u8], envelope: Envelope<'_>) -> Result<Vec<u8>, Error> {
        match decrypt(self.all(), etcd_key, envelope) {
            Ok(Some(value)) => Ok(value),
            Err(Unreadable::WrongKey) => Err(Error::Decryption(format!(
                "either the {} key {} in the configuration is the wrong key, or the value is damaged",
                envelope.provider, envelope.key
            ))),
            _ => Err(envelope.into()),
        }
    }

    /// Encrypts a value with the key that decrypts the `old` one. The API server may not have
    /// loaded any other key of the configuration. `random` must be new for each call.
    #[must_use]
    pub fn encrypt_like(
        &self,
        etcd_key: &[u8],
        old: Envelope<'_>,
        value: &[u8],
        random: &[u8; 24],
    ) -> Option<Vec<u8>> {
        match self.all().find(|it| decrypt([*it], etcd_key, old).is_ok())? {
            Provider::Key(key) => key.encrypt(etcd_key, value, random),
            Provider::Identity | Provider::Kms { .. } => None,
        }
    }

    /// Why the API server cannot read a value of this resource; `None` if it can. For a KMS plugin,
    /// only the name is checked.
    #[must_use]
    pub fn refusal(&self, resource: &str, etcd_key: &[u8], value: &[u8]) -> Option<Unreadable> {
        let providers = self.providers(resource);
        match (Envelope::of(value), providers.is_empty()) {
            (None, true) => None,
            (Some(_), true) => Some(Unreadable::NotListed),
            (None, false) => {
                let has_identity = providers.iter().any(|it| matches!(it, Provider::Identity));
                (!has_identity).then_some(Unreadable::NoIdentity)
            }
            (Some(envelope), false) => decrypt(providers, etcd_key, envelope).err(),
        }
    }

    /// Whether an entry of the configuration applies to this resource.
    #[must_use]
    pub fn lists(&self, resource: &str) -> bool {
        !self.providers(resource).is_empty()
    }

    /// The provider and the name of the key or plugin with which the API server writes this
    /// resource; `None` if it writes plain text.
    #[must_use]
    pub fn write_key(&self, resource: &str) -> Option<(&str, &str)> {
        self.providers(resource).first().copied()?.name()
    }

    /// Whether the API server encrypts the objects of this resource when it writes them.
    #[must_use]
    pub fn encrypts(&self, resource: &str) -> bool {
        self.write_key(resource).is_some()
    }

    /// Whether a value uses this resource's first provider and key, which the API server uses for
    /// writing.
    #[must_use]
    pub fn is_current(&self, resource: &str, etcd_key: &[u8], value: &[u8]) -> bool {
        let first = self.providers(resource).first().copied();
        match Envelope::of(value) {
            Some(envelope) => decrypt(first, etcd_key, envelope).is_ok(),
            None => !self.encrypts(resource),
        }
    }

    /// The providers for a resource. Like the API server, it takes the entries with the resource's
    /// own name, otherwise `*.GROUP`, otherwise `*.*`, and joins the providers of entries with the
    /// same name.
    fn providers(&self, resource: &str) -> Vec<&Provider> {
        let (plural, group) = split(resource);
        let of_name = |name| {
            let has_name = |entry: &&Entry| entry.resources.iter().any(|it| split(it) == name);
            let entries = self.0.iter().filter(has_name);
            entries.flat_map(|it| &it.providers).collect::<Vec<_>>()
        };
        let found = [(plural, group), ("*", group), ("*", "*")]
            .into_iter()
            .map(of_name)
            .find(|it| !it.is_empty());
        found.unwrap_or_default()
    }

    fn all(&self) -> impl Iterator<Item = &Provider> {
        self.0.iter().flat_map(|entry| &entry.providers)
    }
}

/// Decrypts the value, trying each provider that matches the envelope's type and key name. Returns
/// `Ok(None)` if the matching provider is a KMS plugin, because only the plugin can decrypt the
/// value.
fn decrypt<'a>(
    providers: impl IntoIterator<Item = &'a Provider>,
    etcd_key: &[u8],
    envelope: Envelope<'_>,
) -> Result<Option<Vec<u8>>, Unreadable> {
    let mut refusal = Unreadable::NoKey;
    for provider in providers {
        let Some(envelope) = provider.accept(envelope) else {
            continue;
        };
        let Provider::Key(key) = provider else {
            return Ok(None);
        };
        match key.decrypt(etcd_key, envelope.data()) {
            Some(value) => return Ok(Some(value)),
            None => refusal = Unreadable::WrongKey,
        }
    }
    Err(refusal)
}

/// The plural and the group.
fn split(resource: &str) -> (&str, &str) {
    resource.split_once('.').unwrap_or((resource, ""))
}

fn list<'a>(value: &'a Value, name: &str) -> Option<&'a Vec<Value>> {
    value.get(name)?.as_array()
}

impl Entry {
    fn from_config(entry: &Value) -> Result<Self, String> {
        let listed = list(entry, "providers");
        let mut providers = Vec::new();
        for provider in listed.ok_or("an entry in 'resources' has no 'providers' list")? {
            let settings = |name| provider.get(name).filter(|it| !it.is_null());
            if settings("identity").is_some() {
                providers.push(Provider::Identity);
            }
            if let Some(kms) = settings("kms") {
                let version = kms.get("apiVersion").and_then(Value::as_str);
                providers.push(Provider::Kms {
                    version: version.unwrap_or("v1").to_owned(),
                    name: name_in(kms).ok_or("the kms provider has no name")?,
                });
            }
            for name in PROVIDERS {
                let Some(settings) = settings(name) else {
                    continue;
                };
                let keys = list(settings, "keys");
                for key in keys.ok_or_else(|| format!("the {name} provider has no keys"))? {
                    providers.push(Provider::Key(Key::from_config(name, key)?));
                }
            }
        }

        let resources = list(entry, "resources")
            .into_iter()
            .flatten()
            .filter_map(Value::as_str)
            .map(str::to_owned);
        Ok(Self { resources: resources.collect(), providers })
    }
}

impl Provider {
    /// The provider and the name of the key or plugin.
    fn name(&self) -> Option<(&str, &str)> {
        match self {
            Self::Identity => None,
            Self::Kms { name, .. } => Some(("kms", name)),
            Self::Key(key) => Some((key.provider, &key.name)),
        }
    }

    /// If the value's prefix matches this provider's type, version and name, returns the envelope
    /// with that name as its key name.
    fn accept<'a>(&self, envelope: Envelope<'a>) -> Option<Envelope<'a>> {
        let (provider, name) = self.name()?;
        let version = match self {
            Self::Kms { version, .. } => version,
            _ => "v1",
        };
        if provider != envelope.provider || version != envelope.version {
            return None;
        }
        envelope.named(name)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_resource_has_the_providers_of_its_most_specific_name() {
        let entry = |resource: &str, name: &str| json!({"resources": [resource], "providers": [{"kms": {"apiVersion": "v2", "name": name}}]});
        let entries = [
            entry("secrets", "first"),
            entry("secrets", "second"),
            entry("*.", "core"),
            entry("*.apps", "apps"),
            entry("*.*", "all"),
        ];
        let config = json!({"kind": "EncryptionConfig", "resources": entries});
        let keys = EncryptionKeys::from_config(&config).unwrap();
        for (resource, expected) in [
            ("secrets", &["first", "second"][..]),
            ("pods", &["core"]),
            ("deployments.apps", &["apps"]),
            ("secrets.example.com", &["all"]),
        ] {
            for name in ["first", "second", "core", "apps", "all"] {
                let value = format!("k8s:enc:kms:v2:{name}:").into_bytes();
                let refusal = (!expected.contains(&name)).then_some(Unreadable::NoKey);
                assert_eq!(keys.refusal(resource, b"", &value), refusal, "{resource}");
                assert_eq!(keys.is_current(resource, b"", &value), name == expected[0]);
            }
        }
        let refusal = |value| keys.refusal("secrets", b"", value);
        assert_eq!(refusal(b"k8s:enc:kms:v1:first:"), Some(Unreadable::NoKey));
        assert_eq!(refusal(b"{}"), Some(Unreadable::NoIdentity));
    }
}
