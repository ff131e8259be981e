//! Object stores. `object_store` signs requests and parses responses; the connections and the
//! retries are ours.

mod aws;
mod azure;
mod background;
mod client;
mod connections;
mod dialect;
mod download;
mod error;
mod http;
mod listing;
mod pod_identity;
mod profile;
mod provider;
mod retry;
mod s3;
mod settings;
mod token_file;
mod upload;
mod xml;

use std::fmt;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use object_store::path::Path as Key;
use object_store::{Attribute, GetOptions, ObjectStoreExt};

use self::background::wait;
use self::client::{Client, LABEL_END, MARK};
pub(crate) use self::download::Download;
pub use self::error::is_archived;
use self::error::{explain, lacks_reason, with_reason_of};
pub use self::profile::parse_aws_profiles;
use self::provider::Provider;
pub use self::settings::StoreSettings;
pub use self::upload::Upload;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::{Error, Result};

/// Whether the path is an object store URL.
pub fn is_url(path: &Path) -> bool {
    Provider::of(&path.to_string_lossy()).is_some()
}

/// A warning about the settings of the store at a URL.
pub(crate) fn settings_warning(url: &str, settings: &StoreSettings) -> Option<String> {
    match Provider::of(url)?.0 {
        Provider::S3 => s3::ignored_profile(settings),
        Provider::Azure => None,
    }
}

/// A warning if the credentials for the store at a URL expire, and cannot be renewed.
pub(crate) fn expiry_warning(url: &str, settings: &StoreSettings) -> Option<String> {
    match Provider::of(url)?.0 {
        Provider::S3 => aws::expiry_warning(settings),
        Provider::Azure => None,
    }
}

/// Whether a URL's query contains a signature or a token. A user name needs no check, because it
/// makes the bucket name invalid.
fn has_credentials(url: &str) -> bool {
    let parameters = url.split(['?', '&']).skip(1);
    parameters.filter_map(|it| it.split_once('=')).any(|(name, _)| {
        let name = name.to_lowercase();
        let endings = ["sig", "signature", "token", "credential", "accesskeyid"];
        endings.iter().any(|it| name.ends_with(it))
    })
}

/// An object or a prefix in a bucket. Except for uploads, the calls block the thread, like file
/// I/O.
#[derive(Clone)]
pub struct Bucket {
    client: Arc<dyn Client>,
    /// The scheme and the name of the bucket.
    root: String,
    key: Key,
}

impl Bucket {
    pub fn new(url: &str, settings: &StoreSettings) -> Result<Self> {
        let invalid = |reason: &str| {
            let error = Error::usage("the address of the object store is invalid");
            error.cause(Stage::Settings, None, reason)
        };
        let (provider, scheme, path) =
            Provider::of(url).ok_or_else(|| invalid("the scheme is unknown"))?;
        let invalid = |reason: &str| invalid(reason).hint(provider.url_hint());
        // Reject credentials in the URL, because messages print it.
        if has_credentials(path) {
            return Err(invalid("the URL must not contain a signature or a token"));
        }
        let (name, key) = path.split_once('/').unwrap_or((path, ""));
        if !settings::is_name(name) {
            return Err(invalid(
                "a bucket name may contain only letters, digits, '.', '-' and '_'",
            ));
        }
        let key = Key::parse(key);
        let key =
            key.map_err(|_| invalid("the path contains '//', '.', '..' or a control character"))?;
        Ok(Self {
            client: provider.client(settings, name)?,
            root: format!("{scheme}://{name}"),
            key,
        })
    }

    /// An object below this prefix. `name` is one that [`Bucket::list`] can return.
    #[must_use]
    pub fn join(&self, name: &str) -> Self {
        let key = Key::parse(format!("{}/{name}", self.key));
        Self { key: key.unwrap_or_else(|_| self.key.clone().join(name)), ..self.clone() }
    }

    pub fn url(&self) -> String {
        let url = format!("{}/{}", self.root, self.key);
        url.trim_end_matches('/').to_owned()
    }

    /// The names and sizes of all objects directly below this prefix. An incomplete listing is an
    /// error.
    pub fn list(&self) -> Result<Vec<(String, u64)>> {
        self.list_from("")
    }

    /// Like [`Bucket::list`], but only for names that begin with `start`.
    pub(crate) fn list_from(&self, start: &str) -> Result<Vec<(String, u64)>> {
        let start = start.to_owned();
        self.call("list", move |client, key| listing::list(client, key, start))
    }

    /// The size of the object; none if it does not exist.
    pub fn size(&self) -> Result<Option<u64>> {
        self.check_is_object()?;
        let object =
            self.call("read", |client, key| async move { client.store().head(&key).await });
        match object {
            Err(error) if error.kind() == Kind::NotFound => Ok(None),
            Err(error) if lacks_reason(&error) => Err(self.add_reason(error)),
            object => Ok(Some(object?.size)),
        }
    }

    /// Explains a refused HEAD request. Its response has no body, so this repeats it as a GET.
    fn add_reason(&self, error: Error) -> Error {
        match self.download() {
            Err(explained) if explained.kind() != Kind::NotFound => {
                with_reason_of(&error, &explained)
            }
            _ => error,
        }
    }

    /// The label that was passed to [`Upload::start_with_label`]; `None` for an object from another
    /// program or an earlier release.
    pub fn label(&self) -> Result<Option<String>> {
        let object = self.call("read", |client, key| async move {
            let options = GetOptions { head: true, ..GetOptions::default() };
            Ok(client.store().get_opts(&key, options).await?.attributes)
        })?;
        let mark = object.get(&Attribute::Metadata(MARK.into()));
        let label = mark.and_then(|mark| mark.as_ref().rsplit_once(LABEL_END));
        Ok(label.map(|(label, _)| label.to_owned()))
    }

    pub fn read_range(&self, range: Range<u64>) -> Result<Vec<u8>> {
        Download::start(self, Some(range))?.into_bytes()
    }

    pub fn download(&self) -> Result<Download> {
        self.check_is_object()?;
        Download::start(self, None)
    }

    /// Writes a small object, or replaces it. A refused write succeeds if the object already has
    /// these bytes, because a store that forbids overwriting refuses the retry after a lost
    /// response.
    pub fn write(&self, bytes: Vec<u8>) -> Result<()> {
        let sent = bytes.clone();
        match self.call("write", |client, key| async move { client.put(&key, sent).await }) {
            Err(error) if error.kind() != Kind::Unreachable && self.has_content(&bytes) => Ok(()),
            written => written,
        }
    }

    /// Whether the object can be read, and consists of these bytes.
    fn has_content(&self, bytes: &[u8]) -> bool {
        let Ok(download) = self.download() else {
            return false;
        };
        // Compare the size first, so that a large object is never read into memory.
        download.size() == bytes.len() as u64 && download.into_bytes().is_ok_and(|it| it == bytes)
    }

    /// Removes the object. Succeeds if it is already missing.
    pub fn remove(&self) -> Result<()> {
        self.check_is_object()?;
        let remove = |client: Arc<dyn Client>, key| async move { client.remove(&key).await };
        match self.call("remove", remove) {
            Err(error) if error.kind() == Kind::NotFound => Ok(()),
            removed => removed,
        }
    }

    fn check_is_object(&self) -> Result<()> {
        if self.key.as_ref().is_empty() {
            let url = self.url();
            return Err(Error::usage(format!("{url} is a bucket, not an object"))
                .hint(format!("add an object name, such as {url}/backup.db")));
        }
        Ok(())
    }

    fn call<T, F>(&self, action: &str, request: impl FnOnce(Arc<dyn Client>, Key) -> F) -> Result<T>
    where
        T: Send + 'static,
        F: Future<Output = object_store::Result<T>> + Send + 'static,
    {
        let response = wait(request(Arc::clone(&self.client), self.key.clone()))?;
        response.map_err(|error| explain(action, &self.url(), &error))
    }
}

/// Prints only the URL, because the client holds credentials.
impl fmt::Debug for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.url())
    }
}
