//! The calls that each kind of store implements.

use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use md5::{Digest, Md5};
use object_store::ObjectStore;
use object_store::list::PaginatedListStore;
use object_store::multipart::{MultipartStore, PartId};
use object_store::path::Path as Key;

use super::http::Http;

/// The name of the metadata entry that identifies an object's upload. It has no separator, because
/// Azure forbids '-' and proxies drop names with '_'.
pub(super) const MARK: &str = "etcdtoolupload";
/// Separates the label from the random part in that metadata value.
pub(super) const LABEL_END: char = '.';

/// The checksum header that is sent with every write, for the store to verify. It is needed because
/// Azure has no other checksum by default, and rclone ignores the SHA-256 in the signature.
pub(super) const CONTENT_MD5: &str = "content-md5";

pub(super) fn content_md5(bytes: &[u8]) -> String {
    BASE64_STANDARD.encode(Md5::digest(bytes))
}

pub(super) trait Store: ObjectStore + MultipartStore + PaginatedListStore {}

impl<T: ObjectStore + MultipartStore + PaginatedListStore> Store for T {}

/// The last request of an upload.
pub(super) struct Completion {
    pub(super) id: String,
    pub(super) mark: String,
    pub(super) parts: Vec<PartId>,
    pub(super) may_replace: bool,
}

/// The client for a bucket, with the calls for which `object_store` has no provider-independent
/// API.
#[async_trait]
pub(super) trait Client: Send + Sync {
    fn store(&self) -> &dyn Store;

    fn http(&self) -> &Http;

    /// Writes a whole object, with [`CONTENT_MD5`].
    async fn put(&self, key: &Key, bytes: Vec<u8>) -> object_store::Result<()>;

    /// Sends a part of the upload with this ID, with [`CONTENT_MD5`]. Numbers count from 0.
    async fn put_part(
        &self,
        key: &Key,
        id: &str,
        number: usize,
        bytes: Vec<u8>,
    ) -> object_store::Result<PartId>;

    /// Returns the ID of a new upload. This call or [`Client::complete_upload`] stores the mark as
    /// [`MARK`].
    async fn start_upload(&self, key: &Key, mark: &str) -> object_store::Result<String>;

    async fn complete_upload(&self, key: &Key, upload: Completion) -> object_store::Result<()>;

    async fn remove(&self, key: &Key) -> object_store::Result<()>;
}
