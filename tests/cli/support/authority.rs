//! Certificate authorities and certificates for tests.

use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use rcgen::{
    BasicConstraints, Certificate, CertificateParams, CertificateRevocationListParams,
    CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa, KeyIdMethod, KeyPair, KeyUsagePurpose,
    RevokedCertParams, SerialNumber, date_time_ymd,
};
use time::{Duration, OffsetDateTime};

/// The names in every server certificate.
pub(crate) const NAMES: &[&str] = &["localhost", "127.0.0.1", "::1"];

/// A certificate authority and the folder with its files.
pub(crate) struct Authority {
    issuer: CertifiedIssuer<'static, KeyPair>,
    folder: PathBuf,
}

/// The files of a certificate and its key.
#[derive(Clone, Debug)]
pub(crate) struct Pair {
    pub(crate) cert: PathBuf,
    pub(crate) key: PathBuf,
}

impl Pair {
    /// The flags that use it as the client certificate.
    pub(crate) fn flags(&self) -> String {
        format!("--cert {} --key {}", self.cert.display(), self.key.display())
    }
}

/// Creates an empty folder for a test's files; it stays until the next run.
pub(crate) fn folder(name: &str) -> PathBuf {
    let folder = super::scratch().join(name);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    folder
}

/// The parameters of a valid certificate. An empty common name is left out.
pub(crate) fn certificate(names: &[&str], common_name: &str) -> CertificateParams {
    let names: Vec<String> = names.iter().map(ToString::to_string).collect();
    let mut params = CertificateParams::new(names).unwrap();
    params.distinguished_name = rcgen::DistinguishedName::new();
    if !common_name.is_empty() {
        params.distinguished_name.push(DnType::CommonName, common_name);
    }
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.extended_key_usages =
        vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
    params
}

/// The parameters of a certificate for servers and clients that is valid for `lifetime` days, of
/// which `left` days and two hours remain.
pub(crate) fn certificate_with_days(lifetime: i64, left: i64) -> CertificateParams {
    let now = OffsetDateTime::UNIX_EPOCH + UNIX_EPOCH.elapsed().unwrap();
    let mut params = certificate(NAMES, "dated");
    params.not_after = now + Duration::days(left) + Duration::hours(2);
    params.not_before = params.not_after - Duration::days(lifetime);
    params
}

/// The parameters of an authority's own certificate.
fn authority_certificate(name: &str) -> CertificateParams {
    let mut params = certificate(&[], name);
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    params.extended_key_usages = Vec::new();
    params
}

impl Authority {
    /// Creates a root authority with its certificate in `ca.pem` in the folder.
    pub(crate) fn new(folder: &Path, name: &str) -> Self {
        let key = KeyPair::generate().unwrap();
        let issuer = CertifiedIssuer::self_signed(authority_certificate(name), key).unwrap();
        Self::in_folder(folder, issuer)
    }

    /// Creates a root authority whose own certificate has expired.
    pub(crate) fn expired(folder: &Path, name: &str) -> Self {
        let mut params = authority_certificate(name);
        params.not_after = date_time_ymd(2020, 1, 1);
        let issuer = CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap());
        Self::in_folder(folder, issuer.unwrap())
    }

    /// Creates an intermediate authority, which this one signs, in a folder of its own.
    pub(crate) fn intermediate(&self, folder: &Path, name: &str) -> Self {
        let key = KeyPair::generate().unwrap();
        let issuer =
            CertifiedIssuer::signed_by(authority_certificate(name), key, &self.issuer).unwrap();
        Self::in_folder(folder, issuer)
    }

    fn in_folder(folder: &Path, issuer: CertifiedIssuer<'static, KeyPair>) -> Self {
        std::fs::create_dir_all(folder).unwrap();
        std::fs::write(folder.join("ca.pem"), issuer.pem()).unwrap();
        std::fs::write(folder.join("ca-key.pem"), issuer.key().serialize_pem()).unwrap();
        Self { issuer, folder: folder.to_owned() }
    }

    /// The path of a file in the authority's folder.
    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// The flag that trusts the authority.
    pub(crate) fn flag(&self) -> String {
        format!("--cacert {}", self.file("ca.pem").display())
    }

    /// The authority's own certificate.
    pub(crate) fn pem(&self) -> String {
        self.issuer.pem()
    }

    /// Signs a certificate, and writes `NAME.pem` and `NAME-key.pem`.
    pub(crate) fn sign(&self, name: &str, params: &CertificateParams) -> Pair {
        let key = KeyPair::generate().unwrap();
        let signed = params.signed_by(&key, &self.issuer).unwrap();
        self.write(name, &signed, &key)
    }

    /// Writes `NAME.pem` and `NAME-key.pem`.
    pub(crate) fn write(&self, name: &str, certificate: &Certificate, key: &KeyPair) -> Pair {
        let pair = Pair {
            cert: self.file(&format!("{name}.pem")),
            key: self.file(&format!("{name}-key.pem")),
        };
        std::fs::write(&pair.cert, certificate.pem()).unwrap();
        std::fs::write(&pair.key, key.serialize_pem()).unwrap();
        pair
    }

    /// Writes a revocation list with this serial number in DER, the format that etcd reads; returns
    /// its path.
    pub(crate) fn revoke(&self, serial: u64) -> PathBuf {
        let list = CertificateRevocationListParams {
            this_update: date_time_ymd(2024, 1, 1),
            next_update: date_time_ymd(2999, 1, 1),
            crl_number: SerialNumber::from(1),
            issuing_distribution_point: None,
            revoked_certs: vec![RevokedCertParams {
                serial_number: SerialNumber::from(serial),
                revocation_time: date_time_ymd(2024, 1, 1),
                reason_code: None,
                invalidity_date: None,
            }],
            key_identifier_method: KeyIdMethod::Sha256,
        };
        let path = self.file("revoked.crl");
        let list = list.signed_by(&self.issuer).unwrap();
        std::fs::write(&path, list.der()).unwrap();
        path
    }
}
