//! TLS: which servers are trusted, and the client certificate.

mod adapted;
mod algorithms;
mod authorities;
mod certificate;
mod explain;
mod files;
mod handshake;
mod issuers;
mod key;
mod names;
mod p521;
mod presented;
mod verify;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use secrecy::{ExposeSecret, SecretSlice, SecretString};
use tokio_rustls::rustls::client::ResolvesClientCert;
use tokio_rustls::rustls::crypto::{self, CryptoProvider};
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::sign::{CertifiedKey, SingleCertAndKey};
use tokio_rustls::rustls::{self, ClientConfig, InconsistentKeys};

pub(super) use self::certificate::expiry_warnings;
pub use self::certificate::{Certificate, CertificateFields, expires_soon};
pub(super) use self::explain::{explain, is_no_tls};
pub use self::files::certificates_in;
pub(super) use self::handshake::{Handshake, Recorder};
pub use self::key::{PASSPHRASE_SOURCES, private_key_in};
pub(super) use self::names::{is_substitute, server_name};
pub(super) use self::presented::uses_tls;
use self::verify::Verifier;
pub use self::verify::judge_certificate;
use crate::base::error::Stage;
use crate::base::files::SavedFile;
use crate::connection::login::password_command::PasswordCommand;
use crate::connection::login::secret::Secret;
use crate::dial::host_path::path_on_host;
use crate::{Error, Result};

#[derive(Clone, Debug, Default)]
pub struct TlsSettings {
    /// File with the trusted authorities; `None` to use the system's trust store.
    pub cacert: Option<PathBuf>,
    /// File with the client certificate and its intermediates. Needs `key`.
    pub cert: Option<PathBuf>,
    pub key: Option<PathBuf>,
    /// For `key`, if that is encrypted.
    pub passphrase: Option<Passphrase>,
    pub server_name: Option<String>,
    pub skip_verify: bool,
    /// Whether files must be PEM, as for etcdctl.
    pub is_pem_only: bool,
}

#[derive(Clone, Debug)]
pub enum Passphrase {
    Known(Secret),
    Command(PasswordCommand),
    Prompt,
}

impl TlsSettings {
    pub fn names_files(&self) -> bool {
        self.cacert.is_some() || self.cert.is_some()
    }

    /// The paths of those files that are on the SSH host.
    pub fn paths_on_host(&self) -> Vec<&str> {
        [&self.cacert, &self.cert, &self.key]
            .into_iter()
            .flatten()
            .filter_map(|file| path_on_host(file))
            .collect()
    }

    /// All settings as text, for the name of a cached token.
    pub(super) fn texts(&self) -> Vec<String> {
        let Self { cacert, cert, key, passphrase: _, server_name, skip_verify, is_pem_only: _ } =
            self;
        vec![
            format!("{cacert:?}"),
            format!("{cert:?}"),
            format!("{key:?}"),
            format!("{server_name:?}"),
            skip_verify.to_string(),
        ]
    }
}

/// The TLS configuration of the process. Each new connection reads the files again, since they may
/// have been renewed.
#[derive(Clone, Debug)]
pub struct Tls {
    settings: TlsSettings,
    /// The latest configuration, shared between clones.
    latest: Arc<Mutex<Latest>>,
    /// The passphrase from a prompt or a command. Clones share it.
    passphrase: Arc<OnceLock<SecretString>>,
    /// The files of the SSH host, by their paths there. Clones share them.
    on_host: Arc<Mutex<Contents>>,
}

#[derive(Debug, Default)]
struct Latest {
    built: Option<Arc<Built>>,
    /// Why the current files could not be loaded, if `built` is from earlier ones.
    problem: Option<Error>,
}

/// The content of each file.
type Contents = BTreeMap<PathBuf, SecretSlice<u8>>;

#[derive(Debug)]
struct Built {
    contents: Contents,
    own_certificate: Option<Certificate>,
    config: Arc<ClientConfig>,
    /// Kept separately, because rustls does not expose a configuration's verifier.
    verifier: Verifier,
    /// Records whether a server has asked for the client certificate.
    requests: Recorder,
}

impl Tls {
    pub(super) fn has_certificate(&self) -> bool {
        self.settings.cert.is_some()
    }

    /// Whether any server has received the current client certificate. Earlier connections count,
    /// because a resumed session carries the certificate of the first one.
    pub(super) fn has_sent_certificate(&self) -> bool {
        let latest = self.lock();
        latest.built.as_ref().is_some_and(|built| built.requests.handshake().shown.is_some())
    }

    /// The client certificate of the latest connection.
    pub(super) fn own_certificate(&self) -> Option<Certificate> {
        self.lock().built.as_ref()?.own_certificate.clone()
    }

    /// The common name of the client certificate, which servers use as the user name.
    pub(super) fn common_name(&self) -> Option<String> {
        self.own_certificate()?.contents.ok()?.common_name
    }

    /// Reads the client certificate before the first connection, so that its user is known. That
    /// connection reports an error in the files.
    pub fn load_certificate(&self) {
        if self.has_certificate() {
            let _ = self.built();
        }
    }

    pub fn new(settings: TlsSettings) -> Self {
        Self {
            settings,
            latest: Arc::default(),
            passphrase: Arc::default(),
            on_host: Arc::default(),
        }
    }

    pub fn settings(&self) -> &TlsSettings {
        &self.settings
    }

    /// Prompts for the passphrase with `ask`, or runs its command, if the key is encrypted.
    pub fn unlock(&self, ask: impl FnOnce(&Path) -> Result<SecretString>) -> Result<()> {
        // Check only regular and remote files, because a pipe can be read only once.
        let key =
            self.settings.key.as_deref().filter(|key| key.is_file() || path_on_host(key).is_some());
        let is_locked = |key: &Path| self.read(key).is_ok_and(|it| key::needs_passphrase(&it));
        let passphrase = match (key, &self.settings.passphrase) {
            (Some(key), Some(Passphrase::Prompt)) if is_locked(key) => ask(key)?,
            (Some(key), Some(Passphrase::Command(command))) if is_locked(key) => command.run()?,
            _ => return Ok(()),
        };
        self.passphrase.get_or_init(|| passphrase);
        Ok(())
    }

    /// Takes the content of each of [`TlsSettings::paths_on_host`], for all later connections.
    pub(super) fn set_host_files(&self, contents: Vec<Vec<u8>>) {
        let files = self
            .settings
            .paths_on_host()
            .into_iter()
            .map(PathBuf::from)
            .zip(contents.into_iter().map(Into::into));
        *self.on_host.lock().unwrap_or_else(PoisonError::into_inner) = files.collect();
    }

    /// Whether files on the SSH host are needed, and have not been read.
    pub fn lacks_host_files(&self) -> bool {
        let read = self.on_host.lock().unwrap_or_else(PoisonError::into_inner);
        read.is_empty() && !self.settings.paths_on_host().is_empty()
    }

    /// Makes [`Tls::unlock`] do nothing.
    pub fn disable_prompt(&mut self) {
        let passphrase = &mut self.settings.passphrase;
        passphrase.take_if(|it| !matches!(it, Passphrase::Known(_)));
    }

    /// The intermediates of `chain`, which starts with the server's certificate, and then its root
    /// in `--cacert`. Of several certificates that fit, the one that expires last is returned. If
    /// servers are not verified, only `chain` is searched.
    pub(crate) fn authorities_of(&self, chain: &[CertificateDer<'_>]) -> Vec<Certificate> {
        let built = self.built();
        let roots = built.as_ref().map(|built| built.verifier.trusted.as_slice());
        authorities::path(chain, roots.unwrap_or_default())
    }

    pub(super) fn config(&self) -> Result<Arc<ClientConfig>> {
        Ok(Arc::clone(&self.built()?.config))
    }

    pub(super) fn recorded(&self, recorder: &Recorder) -> Result<Arc<ClientConfig>> {
        let Built { config, verifier, .. } = &*self.built()?;
        let mut config = ClientConfig::clone(config);
        config.client_auth_cert_resolver = recorder.resolver(&config);
        let verifier = verifier.clone().recorded(recorder.clone());
        let mut dangerous = config.dangerous();
        dangerous.set_certificate_verifier(Arc::new(verifier));
        Ok(Arc::new(config))
    }

    /// Why the latest connection fell back to an earlier version of the files.
    pub(super) fn renewal_problem(&self) -> Option<Error> {
        self.lock().problem.clone()
    }

    fn lock(&self) -> MutexGuard<'_, Latest> {
        self.latest.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The configuration of the current files. While they are unusable, as in the middle of a
    /// renewal, the last one is returned.
    fn built(&self) -> Result<Arc<Built>> {
        let mut latest = self.lock();
        let last = latest.built.clone();
        let built = self.read_all(last.as_deref()).and_then(|contents| {
            let is_unchanged = |last: &&Arc<Built>| {
                last.contents
                    .values()
                    .map(ExposeSecret::expose_secret)
                    .eq(contents.values().map(ExposeSecret::expose_secret))
            };
            match last.as_ref().filter(is_unchanged) {
                Some(last) => Ok(Arc::clone(last)),
                None => self.build(contents, last.as_deref()).map(Arc::new),
            }
        });
        latest.problem = last.as_ref().and(built.as_ref().err()).cloned();
        let built = built.or_else(|error| last.ok_or(error))?;
        latest.built = Some(Arc::clone(&built));
        Ok(built)
    }

    /// Reads all TLS files. A missing file, and a pipe, which can be read only once, keep their
    /// previous content.
    fn read_all(&self, last: Option<&Built>) -> Result<Contents> {
        let settings = &self.settings;
        let cacert = if settings.skip_verify { None } else { settings.cacert.as_ref() };
        let mut contents = Contents::new();
        for file in cacert.into_iter().chain(&settings.cert).chain(&settings.key) {
            let content = match last.and_then(|last| last.contents.get(file)) {
                _ if contents.contains_key(file) => continue,
                Some(last) if !file.is_file() && path_on_host(file).is_none() => {
                    last.expose_secret().to_vec()
                }
                _ => self.read(file)?,
            };
            contents.insert(file.clone(), content.into());
        }
        Ok(contents)
    }

    fn build(&self, contents: Contents, last: Option<&Built>) -> Result<Built> {
        let verifier = self.verifier(&contents, last)?;
        let pair = match (&self.settings.cert, &self.settings.key) {
            (Some(cert), Some(key)) => {
                Some(self.certified_key(cert, key, &contents, last.is_some())?)
            }
            _ => None,
        };
        let own = pair.as_ref().and_then(|pair| pair.cert.first());
        let own_certificate = own.map(Certificate::from);

        let mut config = client_config(verifier.clone(), pair.map(Into::into))?;
        let requests = Recorder::default();
        let resolver = requests.resolver(&config);
        Arc::make_mut(&mut config).client_auth_cert_resolver = resolver;
        Ok(Built { contents, own_certificate, config, verifier, requests })
    }

    fn verifier(&self, contents: &Contents, last: Option<&Built>) -> Result<Verifier> {
        if self.settings.skip_verify {
            return Ok(Verifier::trusting_all());
        }
        match &self.settings.cacert {
            Some(file) => {
                let mut certificates = certificates_in(file, content(contents, file))?;
                // Keep trusting the earlier CAs, because clients can get a new CA file before the
                // members get new certificates.
                for earlier in last.iter().flat_map(|it| &it.verifier.trusted) {
                    if !certificates.contains(earlier) {
                        certificates.push(earlier.clone());
                    }
                }
                Verifier::of_file(certificates).map_err(|reason| {
                    unusable(&format!("the certificates of {}", file.display()), reason)
                })
            }
            None => Verifier::of_system().map_err(|reason| {
                unusable("the system's certificate authorities", reason)
                    .hint("specify the authority to trust with --cacert FILE")
            }),
        }
    }

    fn certified_key(
        &self,
        cert: &Path,
        key: &Path,
        contents: &Contents,
        is_renewal: bool,
    ) -> Result<CertifiedKey> {
        let passphrase = match &self.settings.passphrase {
            Some(Passphrase::Known(passphrase)) => Some(passphrase.read()),
            _ => self.passphrase.get().cloned(),
        };
        let chain = certificates_in(cert, content(contents, cert))?;
        let signing_key = private_key_in(key, content(contents, key), passphrase.as_ref())?;
        let pair = CertifiedKey::new(chain, signing_key);

        let matched = match pair.keys_match() {
            Err(rustls::Error::InvalidCertificate(_)) if is_renewal && has_other_key(&pair) => {
                Err(InconsistentKeys::KeyMismatch.into())
            }
            matched => matched,
        };
        match matched {
            // Accept a certificate that rustls cannot parse, because servers accept version 1
            // certificates.
            Ok(()) | Err(rustls::Error::InvalidCertificate(_)) => Ok(pair),
            Err(rustls::Error::InconsistentKeys(InconsistentKeys::Unknown)) => Ok(pair),
            Err(rustls::Error::InconsistentKeys(InconsistentKeys::KeyMismatch)) => Err(unusable(
                &format!("{} with {}", key.display(), cert.display()),
                "the key belongs to a different certificate",
            )),
            Err(error) => Err(files::unreadable(cert, words_of(&error))),
        }
    }

    fn read(&self, file: &Path) -> Result<Vec<u8>> {
        let saved = match path_on_host(file) {
            None => {
                SavedFile::open(file).map_err(|error| files::unreadable(file, error.reason()))?
            }
            Some(path) => {
                let on_host = self.on_host.lock().unwrap_or_else(PoisonError::into_inner);
                let content = on_host.get(Path::new(path));
                let content = content
                    .ok_or_else(|| files::unreadable(file, "it needs an open --via ssh://HOST"))?;
                SavedFile::new(path, content.expose_secret().to_vec())
            }
        };
        files::decoded(file, &saved, self.settings.is_pem_only)
    }
}

/// Whether the certificate is for a different key. Avoids the usual parser, which rejects version 1
/// certificates.
fn has_other_key(pair: &CertifiedKey) -> bool {
    let certified = pair.cert.first().and_then(|it| issuers::public_key(it));
    let keys = certified.zip(pair.key.public_key());
    keys.is_some_and(|(certified, own)| certified != own.as_ref())
}

fn content<'a>(contents: &'a Contents, file: &Path) -> &'a [u8] {
    contents.get(file).map_or(&[], ExposeSecret::expose_secret)
}

fn client_config(
    verifier: Verifier,
    certificate: Option<SingleCertAndKey>,
) -> Result<Arc<ClientConfig>> {
    let builder = ClientConfig::builder_with_provider(provider())
        .with_safe_default_protocol_versions()
        .map_err(|error| unusable("TLS", error))?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier));
    let mut config = match certificate {
        Some(certificate) => {
            let resolver: Arc<dyn ResolvesClientCert> = Arc::new(certificate);
            builder.with_client_cert_resolver(resolver)
        }
        None => builder.with_no_client_auth(),
    };
    config.alpn_protocols = vec![b"h2".to_vec()];
    Ok(Arc::new(config))
}

/// rustls's cryptography from ring, with only the signature algorithms that rustls accepts.
#[expect(
    deprecated,
    reason = "ring has no post-quantum key exchange, but the other provider would add a second library for cryptography in C"
)]
pub fn ring_provider() -> CryptoProvider {
    crypto::ring::default_provider()
}

fn provider() -> Arc<CryptoProvider> {
    let mut provider = ring_provider();
    provider.signature_verification_algorithms = algorithms::supported();
    Arc::new(provider)
}

fn unusable(object: &str, reason: impl ToString) -> Error {
    Error::usage(format!("cannot use {object}")).cause(Stage::Settings, None, reason.to_string())
}

fn words_of(error: &rustls::Error) -> String {
    match error {
        rustls::Error::General(message) => message.clone(),
        other => other.to_string(),
    }
}
