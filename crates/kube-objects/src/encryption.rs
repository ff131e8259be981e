//! Values that the API server has encrypted with the keys of its `EncryptionConfiguration`.

use aes::{Aes128, Aes192, Aes256};
use aes_gcm::AesGcm;
use aes_gcm::aead::consts::U12;
use aes_gcm::aead::{Aead, AeadCore, Payload};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cbc::cipher::block_padding::Pkcs7;
use cbc::cipher::{BlockCipherDecrypt, BlockCipherEncrypt, BlockModeDecrypt, BlockModeEncrypt};
use cbc::cipher::{KeyInit, KeyIvInit, StreamCipher};
use cbc::{Decryptor, Encryptor};
use poly1305::Poly1305;
use salsa20::XSalsa20;
use secrecy::{ExposeSecret, SecretSlice};
use serde_json::Value;

use crate::Error;
use crate::magic::has_magic;
use crate::wire::bytes_field;

/// What follows the hour of a time in RFC 3339, with the colon that ends a name. Each 0 stands for
/// a digit.
const TIME_ENDS: &[&[u8]] = &[b":00:00Z:", b":00:00+00:00:", b":00:00-00:00:"];

/// An encrypted value: `k8s:enc:PROVIDER:VERSION:KEY:DATA`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Envelope<'a> {
    /// `aescbc`, `aesgcm`, `secretbox` or `kms`.
    pub provider: &'a str,
    /// The name of the key, or of the KMS plugin.
    pub key: &'a str,
    pub(crate) version: &'a str,
    /// `KEY:DATA`.
    rest: &'a [u8],
}

impl<'a> Envelope<'a> {
    /// Parses an encrypted value; `None` if it is not encrypted. The key name ends at the first
    /// colon outside a timestamp, because k3s names keys after their creation time. Only
    /// [`EncryptionKeys::envelope`](crate::EncryptionKeys::envelope) finds other names with colons.
    #[must_use]
    pub fn of(value: &'a [u8]) -> Option<Self> {
        let mut parts = value.strip_prefix(b"k8s:enc:")?.splitn(3, |byte| *byte == b':');
        let mut text = || str::from_utf8(parts.next()?).ok();
        let provider = text()?;
        let version = text()?;
        let rest = parts.next()?;
        let colon = rest.iter().position(|byte| *byte == b':')?;
        let has_form = |start: usize, form: &[u8]| {
            let form_of = |byte: &u8| if byte.is_ascii_digit() { b'0' } else { *byte };
            rest.iter().skip(start).take(form.len()).map(form_of).eq(form.iter().copied())
        };
        let has_hour = colon >= 3 && has_form(colon - 3, b"T00");
        let time = TIME_ENDS.iter().find(|it| has_hour && has_form(colon, it));
        let end = colon + time.map_or(0, |time| time.len() - 1);
        Some(Self { provider, key: str::from_utf8(rest.get(..end)?).ok()?, version, rest })
    }

    /// The ID of the key of a KMS v2 plugin. A rotation changes it, and keeps the name of the
    /// plugin.
    #[must_use]
    pub fn key_id(&self) -> Option<&'a str> {
        if (self.provider, self.version) != ("kms", "v2") {
            return None;
        }
        // Return an empty ID for a damaged value, because `None` would mean a provider without IDs.
        let id = bytes_field(self.data(), 2).unwrap_or_default();
        Some(str::from_utf8(id).unwrap_or_default())
    }

    /// This envelope with `name` as its key name, if the value starts with that name.
    pub(crate) fn named(self, name: &str) -> Option<Self> {
        let (key, rest) = self.rest.split_at_checked(name.len())?;
        let key = str::from_utf8(key).ok()?;
        (key == name && rest.starts_with(b":")).then_some(Self { key, ..self })
    }

    pub(crate) fn data(&self) -> &'a [u8] {
        self.rest.get(self.key.len() + 1..).unwrap_or_default()
    }
}

impl From<Envelope<'_>> for Error {
    fn from(envelope: Envelope<'_>) -> Self {
        Self::Encrypted { provider: envelope.provider.to_owned(), key: envelope.key.to_owned() }
    }
}

/// A key of `aescbc`, `aesgcm` or `secretbox`.
#[derive(Clone)]
pub(crate) struct Key {
    pub(crate) provider: &'static str,
    pub(crate) name: String,
    secret: SecretSlice<u8>,
}

impl Key {
    pub(crate) fn from_config(provider: &'static str, key: &Value) -> Result<Self, String> {
        let name = name_in(key).ok_or_else(|| format!("one of the {provider} keys has no name"))?;
        let secret = key.get("secret").and_then(Value::as_str);
        let secret = secret.ok_or_else(|| format!("the key {name} has no secret"))?;
        // Strip the line breaks of a YAML block scalar, because Go's decoder skips them too.
        let secret = secret.replace(['\r', '\n'], "");
        let secret = STANDARD.decode(secret);
        let secret =
            secret.map_err(|_| format!("the secret of the key {name} is not valid base64"))?;
        let is_valid = match provider {
            "secretbox" => secret.len() == 32,
            _ => [16, 24, 32].contains(&secret.len()),
        };
        if !is_valid {
            return Err(format!(
                "the secret of the key {name} has an invalid length of {} bytes",
                secret.len()
            ));
        }
        Ok(Self { provider, name, secret: secret.into() })
    }

    pub(crate) fn decrypt(&self, etcd_key: &[u8], data: &[u8]) -> Option<Vec<u8>> {
        let secret = self.secret.expose_secret();
        let value = match (self.provider, secret.len()) {
            ("aescbc", 16) => aes_cbc::<Aes128>(secret, data),
            ("aescbc", 24) => aes_cbc::<Aes192>(secret, data),
            ("aescbc", _) => aes_cbc::<Aes256>(secret, data),
            ("aesgcm", 16) => aes_gcm::<Aes128>(secret, etcd_key, data),
            ("aesgcm", 24) => aes_gcm::<Aes192>(secret, etcd_key, data),
            ("aesgcm", _) => aes_gcm::<Aes256>(secret, etcd_key, data),
            _ => secretbox(secret, data),
        };
        // Check that the result looks like an object, because AES-CBC cannot detect a wrong key.
        value.filter(|value| {
            value.starts_with(b"{") || has_magic(value) || Envelope::of(value).is_some()
        })
    }

    /// Returns the whole stored value. Each provider takes its nonce from the beginning of
    /// `random`.
    pub(crate) fn encrypt(
        &self,
        etcd_key: &[u8],
        value: &[u8],
        random: &[u8; 24],
    ) -> Option<Vec<u8>> {
        let secret = self.secret.expose_secret();
        let data = match (self.provider, secret.len()) {
            ("aescbc", 16) => seal_aes_cbc::<Aes128>(secret, value, random),
            ("aescbc", 24) => seal_aes_cbc::<Aes192>(secret, value, random),
            ("aescbc", _) => seal_aes_cbc::<Aes256>(secret, value, random),
            ("aesgcm", 16) => seal_aes_gcm::<Aes128>(secret, etcd_key, value, random),
            ("aesgcm", 24) => seal_aes_gcm::<Aes192>(secret, etcd_key, value, random),
            ("aesgcm", _) => seal_aes_gcm::<Aes256>(secret, etcd_key, value, random),
            _ => seal_secretbox(secret, value, random),
        }?;
        let prefix = format!("k8s:enc:{}:v1:{}:", self.provider, self.name);
        Some([prefix.as_bytes(), &data].concat())
    }
}

/// The name of a key or a plugin. YAML reads some names as numbers.
pub(crate) fn name_in(settings: &Value) -> Option<String> {
    match settings.get("name")? {
        Value::String(name) => Some(name.clone()),
        Value::Number(name) => Some(name.to_string()),
        _ => None,
    }
}

fn aes_cbc<C>(secret: &[u8], data: &[u8]) -> Option<Vec<u8>>
where
    C: BlockCipherDecrypt,
    Decryptor<C>: KeyIvInit + BlockModeDecrypt,
{
    let (iv, data) = data.split_at_checked(16)?;
    let decryptor = Decryptor::<C>::new_from_slices(secret, iv).ok()?;
    let mut buffer = data.to_vec();
    let length = decryptor.decrypt_padded::<Pkcs7>(&mut buffer).ok()?.len();
    buffer.truncate(length);
    Some(buffer)
}

fn aes_gcm<C>(secret: &[u8], etcd_key: &[u8], data: &[u8]) -> Option<Vec<u8>>
where
    AesGcm<C, U12>: KeyInit + Aead + AeadCore<NonceSize = U12>,
{
    let (nonce, msg) = data.split_at_checked(12)?;
    let cipher = AesGcm::<C, U12>::new_from_slice(secret).ok()?;
    let aad = etcd_key;
    let value = cipher.decrypt(nonce.try_into().ok()?, Payload { msg, aad });
    value.ok()
}

/// `NaCl`'s secretbox: the first 32 bytes of the key stream authenticate the ciphertext.
fn secretbox(secret: &[u8], data: &[u8]) -> Option<Vec<u8>> {
    let (nonce, data) = data.split_at_checked(24)?;
    let (tag, data) = data.split_at_checked(16)?;
    let mut stream = XSalsa20::new_from_slices(secret, nonce).ok()?;
    let mut authentication_key = [0; 32];
    stream.apply_keystream(&mut authentication_key);
    let authentication = Poly1305::new(&authentication_key.into());
    if authentication.compute_unpadded(data).as_slice() != tag {
        return None;
    }
    let mut buffer = data.to_vec();
    stream.apply_keystream(&mut buffer);
    Some(buffer)
}

fn seal_aes_cbc<C>(secret: &[u8], value: &[u8], random: &[u8]) -> Option<Vec<u8>>
where
    C: BlockCipherEncrypt,
    Encryptor<C>: KeyIvInit + BlockModeEncrypt,
{
    let iv = random.get(..16)?;
    let encryptor = Encryptor::<C>::new_from_slices(secret, iv).ok()?;
    let mut with_padding = [value, &[0; 16]].concat();
    let data = encryptor.encrypt_padded::<Pkcs7>(&mut with_padding, value.len());
    Some([iv, data.ok()?].concat())
}

fn seal_aes_gcm<C>(secret: &[u8], aad: &[u8], msg: &[u8], random: &[u8]) -> Option<Vec<u8>>
where
    AesGcm<C, U12>: KeyInit + Aead + AeadCore<NonceSize = U12>,
{
    let nonce = random.get(..12)?;
    let cipher = AesGcm::<C, U12>::new_from_slice(secret).ok()?;
    let data = cipher.encrypt(nonce.try_into().ok()?, Payload { msg, aad });
    Some([nonce, &data.ok()?].concat())
}

fn seal_secretbox(secret: &[u8], value: &[u8], nonce: &[u8]) -> Option<Vec<u8>> {
    let mut stream = XSalsa20::new_from_slices(secret, nonce).ok()?;
    let mut authentication_key = [0; 32];
    stream.apply_keystream(&mut authentication_key);
    let mut data = value.to_vec();
    stream.apply_keystream(&mut data);
    let tag = Poly1305::new(&authentication_key.into()).compute_unpadded(&data);
    Some([nonce, tag.as_slice(), &data].concat())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::EncryptionKeys;

    #[test]
    fn only_a_time_continues_the_name_after_a_colon() {
        for (rest, name) in [
            ("key1:15:00Z:data", "key1"),
            ("k-2026-03-01T10:15:00Z:da:ta", "k-2026-03-01T10:15:00Z"),
            ("k-2026-03-01T10:15:00-05:00:", "k-2026-03-01T10:15:00-05:00"),
            ("k-2026-03-01T10:15:data", "k-2026-03-01T10"),
            (":data", ""),
        ] {
            let value = format!("k8s:enc:aescbc:v1:{rest}");
            assert_eq!(Envelope::of(value.as_bytes()).unwrap().key, name);
        }
    }

    #[test]
    fn value_is_encrypted_with_the_key_of_the_old_one() {
        let of_aes = ["aescbc", "aesgcm"].map(|name| [16, 24, 32].map(|length| (name, length)));
        for (provider, length) in [of_aes.as_flattened(), &[("secretbox", 32)]].concat() {
            let [new, used] = [("new", 6), ("used", 7)].map(|(name, byte)| {
                let secret = STANDARD.encode(vec![byte; length]);
                json!({"name": name, "secret": secret})
            });
            let resources = json!([{"providers": [{provider: {"keys": [new, used]}}]}]);
            let config = json!({"kind": "EncryptionConfiguration", "resources": resources});
            let keys = EncryptionKeys::from_config(&config).unwrap();
            let used = Key::from_config(provider, &used).unwrap();
            let old = used.encrypt(b"/a", b"{}", &[2; 24]).unwrap();
            let (old, value) = (Envelope::of(&old).unwrap(), br#"{"a":"16 bytes"}"#);
            let stored = keys.encrypt_like(b"/a", old, value, &[1; 24]).unwrap();
            let envelope = Envelope::of(&stored).unwrap();
            assert_eq!((envelope.provider, envelope.key), (provider, "used"));
            assert_eq!(keys.decrypt(b"/a", envelope).unwrap(), value);
        }
    }

    #[test]
    fn aes_gcm_decrypts_with_keys_of_each_length() {
        fn check<C>(length: usize)
        where
            AesGcm<C, U12>: KeyInit + Aead + AeadCore<NonceSize = U12>,
        {
            let secret = vec![7; length];
            let payload = Payload { msg: b"{}", aad: b"/a" };
            let cipher = AesGcm::<C, U12>::new_from_slice(&secret).unwrap();
            let data = cipher.encrypt(&[1; 12].into(), payload).unwrap();
            let secret = STANDARD.encode(secret);
            let keys = json!({"keys": [{"name": "k", "secret": secret}]});
            let resources = json!([{"providers": [{"aesgcm": keys}]}]);
            let config = json!({"kind": "EncryptionConfiguration", "resources": resources});
            let keys = EncryptionKeys::from_config(&config).unwrap();
            let value = [&b"k8s:enc:aesgcm:v1:k:"[..], &[1; 12], &data].concat();
            let envelope = Envelope::of(&value).unwrap();
            assert_eq!(keys.decrypt(b"/a", envelope).unwrap(), b"{}");
            // The key of etcd is authenticated, too.
            let wrong = keys.decrypt(b"/b", envelope).unwrap_err();
            assert!(wrong.to_string().contains("or the value is damaged"));
        }
        check::<Aes128>(16);
        check::<Aes192>(24);
        check::<Aes256>(32);
    }
}
