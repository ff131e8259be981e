//! A certificate authority for the cluster, and certificates for its members and clients.

use std::path::{Path, PathBuf};

use anyhow::Context;
use etcdtool_client::base::files::create_private_folder;
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DistinguishedName, DnType,
    ExtendedKeyUsagePurpose, IsCa, KeyPair, KeyUsagePurpose,
};

use super::folder;

/// PEM files for the authority, the members and the clients.
#[derive(Clone, Debug)]
pub(super) struct TlsFiles {
    pub(super) authority: PathBuf,
    pub(super) server_certificate: PathBuf,
    pub(super) server_key: PathBuf,
    pub(super) client_certificate: PathBuf,
    pub(super) client_key: PathBuf,
}

impl TlsFiles {
    /// Returns the files of this cluster, and creates them at the first start.
    pub(super) fn provide(root: &Path) -> anyhow::Result<Self> {
        let folder = root.join("tls");
        let files = Self {
            authority: folder.join("ca.pem"),
            server_certificate: folder.join("server.pem"),
            server_key: folder.join("server-key.pem"),
            client_certificate: folder.join("client.pem"),
            client_key: folder.join("client-key.pem"),
        };
        // The client key is written last, so if it exists, all the files do.
        if !files.client_key.try_exists()? {
            create_private_folder(&folder)?;
            files.create().context("cannot create certificates")?;
        }
        Ok(files)
    }

    /// Creates the certificates. The CA's key is not stored, because it never signs anything else.
    fn create(&self) -> anyhow::Result<()> {
        let authority = authority()?;
        folder::write_private(&self.authority, &authority.pem())?;
        // The server certificate also needs client usage: members connect to each other, and etcd's
        // gateway connects to its own server.
        let server = certificate("server", &["127.0.0.1", "::1", "localhost"], BOTH)?;
        sign(&server, &authority, &self.server_certificate, &self.server_key)?;
        let client = certificate("client", &[], &[ExtendedKeyUsagePurpose::ClientAuth])?;
        sign(&client, &authority, &self.client_certificate, &self.client_key)
    }
}

type Authority = CertifiedIssuer<'static, KeyPair>;

const BOTH: &[ExtendedKeyUsagePurpose] =
    &[ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];

fn authority() -> anyhow::Result<Authority> {
    let mut params = CertificateParams::default();
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, "etcdtool playground CA");
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    Ok(CertifiedIssuer::self_signed(params, KeyPair::generate()?)?)
}

/// Builds certificate parameters without a common name, because etcd would use that as the user
/// name of a client without a password.
fn certificate(
    unit: &str,
    names: &[&str],
    usages: &[ExtendedKeyUsagePurpose],
) -> Result<CertificateParams, rcgen::Error> {
    let names: Vec<String> = names.iter().map(ToString::to_string).collect();
    let mut params = CertificateParams::new(names)?;
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::OrganizationName, "etcdtool playground");
    params.distinguished_name.push(DnType::OrganizationalUnitName, unit);
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.extended_key_usages = usages.to_vec();
    params.use_authority_key_identifier_extension = true;
    Ok(params)
}

fn sign(
    params: &CertificateParams,
    authority: &Authority,
    certificate: &Path,
    key: &Path,
) -> anyhow::Result<()> {
    let pair = KeyPair::generate()?;
    folder::write_private(certificate, &params.signed_by(&pair, authority)?.pem())?;
    folder::write_private(key, &pair.serialize_pem())?;
    Ok(())
}
