//! Reads files with certificates and keys.

use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use memchr::memmem;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;

use super::unusable;
use crate::base::files::SavedFile;
use crate::base::shell_word;
use crate::{Error, Result};

/// A PKCS#12 file has this after its length: version 3, and the start of a sequence.
const PKCS12: &[u8] = b"\x02\x01\x03\x30";

/// Normalizes a file's content to PEM or DER. With `is_pem_only`, only plain PEM is accepted, as in
/// etcdctl.
pub(super) fn decoded(file: &Path, saved: &SavedFile, is_pem_only: bool) -> Result<Vec<u8>> {
    // Decode lossily, because comments around PEM can be in any encoding.
    let text = saved.lossy_text();
    let bytes = if !is_pem_only && (text.contains("-----BEGIN ") || saved.text().is_ok()) {
        cleaned(&text)
    } else {
        saved.bytes().to_vec()
    };
    if memmem::find(bytes.get(..10).unwrap_or_default(), PKCS12).is_some() {
        let name = quoted(file);
        let hint = format!("convert it to PEM: `openssl pkcs12 -in {name} -out NEWFILE`");
        return Err(unreadable(file, "it is a PKCS#12 file").hint(hint));
    }
    if is_pem_only && memmem::find(&bytes, b"-----BEGIN ").is_none() {
        return Err(unreadable(file, "it is not a PEM file"));
    }
    Ok(bytes)
}

/// Decodes base64 as found in a kubeconfig, and removes YAML indentation and the byte-order marks
/// of concatenated files.
fn cleaned(text: &str) -> Vec<u8> {
    let text = text.replace('\u{feff}', "");
    from_base64(&text).unwrap_or_else(|| {
        text.lines().flat_map(|line| [line.trim(), "\n"]).collect::<String>().into_bytes()
    })
}

fn from_base64(text: &str) -> Option<Vec<u8>> {
    let text: String = text.split_whitespace().collect();
    STANDARD.decode(text).ok()
}

pub fn certificates_in(file: &Path, bytes: &[u8]) -> Result<Vec<CertificateDer<'static>>> {
    let certificates: std::result::Result<Vec<_>, _> =
        CertificateDer::pem_slice_iter(bytes).collect();
    let certificates = certificates.map_err(|_| damaged(file))?;
    if !certificates.is_empty() {
        return Ok(certificates);
    }
    let der = CertificateDer::from(bytes);
    match webpki::anchor_from_trusted_cert(&der) {
        Ok(_) => Ok(vec![der.clone().into_owned()]),
        Err(_) => Err(unreadable(file, "it does not contain a PEM or DER certificate")),
    }
}

/// The error for invalid PEM. The parser's own error is dropped, because it quotes a line that may
/// be part of a key.
pub(super) fn damaged(file: &Path) -> Error {
    unreadable(file, "a PEM section is incomplete or damaged")
}

pub(super) fn quoted(file: &Path) -> String {
    shell_word(&file.display().to_string()).to_string()
}

pub(super) fn unreadable(file: &Path, reason: impl ToString) -> Error {
    unusable(&file.display().to_string(), reason)
}
