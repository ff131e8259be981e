//! The signature algorithms that rustls supports, plus the algorithms that only Go accepts.

use std::sync::LazyLock;

use p521::ecdsa::signature::hazmat::PrehashVerifier;
use ring::signature::{self, RsaParameters, UnparsedPublicKey};
use sha2::{Digest, Sha256, Sha384, Sha512};
use tokio_rustls::rustls::SignatureScheme;
use tokio_rustls::rustls::crypto::WebPkiSupportedAlgorithms;
use tokio_rustls::rustls::pki_types::{
    AlgorithmIdentifier, InvalidSignature, SignatureVerificationAlgorithm, alg_id,
};

use super::ring_provider;

type Algorithm = &'static dyn SignatureVerificationAlgorithm;

static P256_SHA512: Verification = Verification {
    key: alg_id::ECDSA_P256,
    signature: alg_id::ECDSA_SHA512,
    verify: |key, message, signature| verify_p256(key, &Sha512::digest(message), signature),
};
static P384_SHA512: Verification = Verification {
    key: alg_id::ECDSA_P384,
    signature: alg_id::ECDSA_SHA512,
    verify: |key, message, signature| verify_p384(key, &Sha512::digest(message), signature),
};
static P521_SHA256: Verification = Verification {
    key: alg_id::ECDSA_P521,
    signature: alg_id::ECDSA_SHA256,
    verify: |key, message, signature| verify_p521(key, &Sha256::digest(message), signature),
};
static P521_SHA384: Verification = Verification {
    key: alg_id::ECDSA_P521,
    signature: alg_id::ECDSA_SHA384,
    verify: |key, message, signature| verify_p521(key, &Sha384::digest(message), signature),
};
static P521_SHA512: Verification = Verification {
    key: alg_id::ECDSA_P521,
    signature: alg_id::ECDSA_SHA512,
    verify: |key, message, signature| verify_p521(key, &Sha512::digest(message), signature),
};
static RSA_1024_SHA256: Verification = Verification {
    key: alg_id::RSA_ENCRYPTION,
    signature: alg_id::RSA_PKCS1_SHA256,
    verify: |key, message, signed| {
        let parameters = &signature::RSA_PKCS1_1024_8192_SHA256_FOR_LEGACY_USE_ONLY;
        verify_rsa(parameters, key, message, signed)
    },
};
static RSA_1024_SHA512: Verification = Verification {
    key: alg_id::RSA_ENCRYPTION,
    signature: alg_id::RSA_PKCS1_SHA512,
    verify: |key, message, signed| {
        let parameters = &signature::RSA_PKCS1_1024_8192_SHA512_FOR_LEGACY_USE_ONLY;
        verify_rsa(parameters, key, message, signed)
    },
};

/// The algorithms for certificates. Ours come first, because webpki uses only the first one that
/// fits.
static ALL: LazyLock<Vec<Algorithm>> = LazyLock::new(|| {
    let ours: [Algorithm; 7] = [
        &P256_SHA512,
        &P384_SHA512,
        &P521_SHA256,
        &P521_SHA384,
        &P521_SHA512,
        &RSA_1024_SHA256,
        &RSA_1024_SHA512,
    ];
    [&ours, of_rustls().all].concat()
});

/// The algorithms for handshakes, in order of preference. In TLS 1.3 a scheme fixes the hash and
/// the curve of its first algorithm; in TLS 1.2 it fixes only the hash.
static MAPPING: LazyLock<Vec<(SignatureScheme, &[Algorithm])>> = LazyLock::new(|| {
    let extended = of_rustls().mapping.iter().map(|(scheme, algorithms)| {
        let ours: Option<Algorithm> = match scheme {
            SignatureScheme::ECDSA_NISTP384_SHA384 => Some(&P521_SHA384),
            SignatureScheme::ECDSA_NISTP256_SHA256 => Some(&P521_SHA256),
            _ => None,
        };
        let algorithms: Vec<_> = algorithms.iter().copied().chain(ours).collect();
        (*scheme, &*algorithms.leak())
    });
    let ours: Vec<Algorithm> = vec![&P521_SHA512, &P384_SHA512, &P256_SHA512];
    let ours = (SignatureScheme::ECDSA_NISTP521_SHA512, &*ours.leak());
    extended.chain([ours]).collect()
});

pub(super) fn supported() -> WebPkiSupportedAlgorithms {
    WebPkiSupportedAlgorithms { all: &ALL, mapping: &MAPPING }
}

fn of_rustls() -> WebPkiSupportedAlgorithms {
    ring_provider().signature_verification_algorithms
}

/// Takes the public key, the message and the signature. `None` if the signature is wrong.
type Verify = fn(&[u8], &[u8], &[u8]) -> Option<()>;

#[derive(Debug)]
struct Verification {
    key: AlgorithmIdentifier,
    signature: AlgorithmIdentifier,
    verify: Verify,
}

impl SignatureVerificationAlgorithm for Verification {
    fn verify_signature(
        &self,
        public_key: &[u8],
        message: &[u8],
        signature: &[u8],
    ) -> Result<(), InvalidSignature> {
        (self.verify)(public_key, message, signature).ok_or(InvalidSignature)
    }

    fn public_key_alg_id(&self) -> AlgorithmIdentifier {
        self.key
    }

    fn signature_alg_id(&self) -> AlgorithmIdentifier {
        self.signature
    }
}

fn verify_p256(key: &[u8], hash: &[u8], signature: &[u8]) -> Option<()> {
    let key = p256::ecdsa::VerifyingKey::from_sec1_bytes(key).ok()?;
    let signature = p256::ecdsa::DerSignature::try_from(signature).ok()?;
    key.verify_prehash(hash, &signature).ok()
}

fn verify_p384(key: &[u8], hash: &[u8], signature: &[u8]) -> Option<()> {
    let key = p384::ecdsa::VerifyingKey::from_sec1_bytes(key).ok()?;
    let signature = p384::ecdsa::DerSignature::try_from(signature).ok()?;
    key.verify_prehash(hash, &signature).ok()
}

fn verify_p521(key: &[u8], hash: &[u8], signature: &[u8]) -> Option<()> {
    let key = p521::ecdsa::VerifyingKey::from_sec1_bytes(key).ok()?;
    let signature = p521::ecdsa::DerSignature::try_from(signature).ok()?;
    key.verify_prehash(hash, &signature).ok()
}

fn verify_rsa(
    parameters: &'static RsaParameters,
    key: &[u8],
    message: &[u8],
    signature: &[u8],
) -> Option<()> {
    let key = UnparsedPublicKey::new(parameters, key);
    key.verify(message, signature).ok()
}
