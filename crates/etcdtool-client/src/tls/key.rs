//! The private key of the client: its formats, its passphrase and its types.

use std::path::Path;
use std::sync::Arc;

use pkcs8::der::asn1::AnyRef;
use pkcs8::der::{Decode, Tag, Tagged};
use pkcs8::pkcs5::EncryptionScheme;
use pkcs8::{DecodePrivateKey, EncodePrivateKey, EncryptedPrivateKeyInfoRef, PrivateKeyInfoRef};
use secrecy::{ExposeSecret, SecretString};
use tokio_rustls::rustls::crypto::ring::sign::any_supported_type;
use tokio_rustls::rustls::pki_types::pem::{self, PemObject};
use tokio_rustls::rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer};
use tokio_rustls::rustls::sign::SigningKey;

use super::certificate::rsa_bits;
use super::files::{self, unreadable};
use super::p521;
use crate::{Error, Result};

const SUPPORTED: &str = "RSA with 2048, 3072 or 4096 bits, P-256, P-384, P-521 or Ed25519";

/// How to give a passphrase without a prompt.
pub const PASSPHRASE_SOURCES: &str = "set --key-passphrase-file or ETCDTOOL_KEY_PASSPHRASE";

/// The key in the content of a file, which is PEM or DER.
pub fn private_key_in(
    file: &Path,
    bytes: &[u8],
    passphrase: Option<&SecretString>,
) -> Result<Arc<dyn SigningKey>> {
    // Reject legacy PEM encryption, whose key derivation is a single round of MD5.
    if String::from_utf8_lossy(bytes).contains("Proc-Type: 4,ENCRYPTED") {
        return Err(unsupported_encryption(file));
    }

    let der = key_der(bytes).ok_or_else(|| files::damaged(file))?;
    let key = if is_encrypted(&der) {
        decrypt(file, &der, passphrase)?
    } else {
        PrivateKeyDer::try_from(der)
            .map_err(|_| unreadable(file, "it does not contain a PEM or DER private key"))?
    };

    let signing_key = p521::signing_key(&key)
        .or_else(|| any_supported_type(&key).ok())
        .or_else(|| any_supported_type(&with_public_part(&key)?).ok());
    signing_key.ok_or_else(|| {
        let found =
            bits(&key).map(|bits| format!(", found RSA with {bits} bits")).unwrap_or_default();
        let reason = format!("it is not supported: expected {SUPPORTED}{found}");
        unreadable(file, reason)
    })
}

/// Whether the key can be read with a passphrase, and not without.
pub(super) fn needs_passphrase(bytes: &[u8]) -> bool {
    key_der(bytes).is_some_and(|der| decryptable(&der).is_some())
}

/// The content of the first PEM section whose label ends in `PRIVATE KEY`, or else the whole file.
/// Skips OpenSSH keys, and returns `None` for damaged PEM.
fn key_der(bytes: &[u8]) -> Option<Vec<u8>> {
    // Programs invent labels and mix them up, so give all keys one label that the parser accepts.
    let text = String::from_utf8_lossy(bytes);
    let parts: Vec<_> = text.split("-----").map(with_plain_label).collect();

    match PrivatePkcs8KeyDer::from_pem_slice(parts.join("-----").as_bytes()) {
        Ok(section) => Some(section.secret_pkcs8_der().to_vec()),
        Err(pem::Error::NoItemsFound) => Some(bytes.to_vec()),
        Err(_) => None,
    }
}

fn with_plain_label(part: &str) -> &str {
    match part.split_once(' ') {
        // TLS cannot use OpenSSH's format, so such a key must not hide a later one.
        Some((_, "OPENSSH PRIVATE KEY")) => part,
        Some(("BEGIN", label)) if label.ends_with("PRIVATE KEY") => "BEGIN PRIVATE KEY",
        Some(("END", label)) if label.ends_with("PRIVATE KEY") => "END PRIVATE KEY",
        _ => part,
    }
}

/// Whether the key is encrypted PKCS#8: an algorithm, which may be unsupported, and then the data.
fn is_encrypted(der: &[u8]) -> bool {
    let fields = Vec::<AnyRef<'_>>::from_der(der).unwrap_or_default();
    fields.iter().map(Tagged::tag).eq([Tag::Sequence, Tag::OctetString])
}

/// Parses an encrypted key if it uses PBKDF2. scrypt is refused, because the file would control how
/// much memory is allocated.
fn decryptable(der: &[u8]) -> Option<EncryptedPrivateKeyInfoRef<'_>> {
    let key = EncryptedPrivateKeyInfoRef::from_der(der).ok()?;
    let scheme = &key.encryption_algorithm;
    matches!(scheme, EncryptionScheme::Pbes2(it) if it.kdf.is_pbkdf2()).then_some(key)
}

fn decrypt(
    file: &Path,
    der: &[u8],
    passphrase: Option<&SecretString>,
) -> Result<PrivateKeyDer<'static>> {
    let key = decryptable(der).ok_or_else(|| unsupported_encryption(file))?;
    let passphrase = passphrase
        .ok_or_else(|| unreadable(file, "the key has a passphrase").hint(PASSPHRASE_SOURCES))?;
    let key = key.decrypt(passphrase.expose_secret());
    let key = key.map_err(|_| unreadable(file, "the passphrase is wrong"))?;
    Ok(PrivatePkcs8KeyDer::from(key.as_bytes().to_vec()).into())
}

fn unsupported_encryption(file: &Path) -> Error {
    let name = files::quoted(file);
    unreadable(file, "the key's encryption is not supported").hint(format!(
        "convert it, with the same passphrase: `openssl pkcs8 -topk8 -in {name} -out NEWFILE`"
    ))
}

/// The key with its public part, which is optional in an EC key, but required by ring.
fn with_public_part(key: &PrivateKeyDer<'_>) -> Option<PrivateKeyDer<'static>> {
    let der = key.secret_der();
    let p256 = p256::SecretKey::from_pkcs8_der(der).or(p256::SecretKey::from_sec1_der(der));
    let p384 = p384::SecretKey::from_pkcs8_der(der).or(p384::SecretKey::from_sec1_der(der));
    let complete = match (p256, p384) {
        (Ok(key), _) => key.to_pkcs8_der(),
        (_, Ok(key)) => key.to_pkcs8_der(),
        _ => return None,
    };
    Some(PrivatePkcs8KeyDer::from(complete.ok()?.as_bytes().to_vec()).into())
}

/// The size of an RSA key. The modulus follows the version.
fn bits(key: &PrivateKeyDer<'_>) -> Option<usize> {
    let der = key.secret_der();
    let inner = PrivateKeyInfoRef::from_der(der).map(|key| key.private_key.as_bytes());
    rsa_bits(inner.unwrap_or(der), 1)
}
