//! The errors of stores.

use std::error::Error as StdError;
use std::iter::successors;

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::without_controls;
use http::StatusCode;
use http::response::Parts;
use serde_json::Value;

use super::xml;

/// The text before the status in the reason for a refusal that has no error code.
const ONLY_STATUS: &str = "HTTP status ";

/// Converts an `object_store` error into ours. `action` is a verb such as "read".
pub(super) fn explain(action: &str, url: &str, error: &object_store::Error) -> Error {
    let chain = || successors(Some(error as &(dyn StdError + 'static)), |it| (*it).source());
    let ours = chain().find_map(|it| it.downcast_ref::<Error>()).cloned();
    let ours = match (ours, error) {
        (Some(ours), _) => ours,
        // A status of 404 has become our own error, so this is Azure's successful response for a
        // directory in a hierarchical namespace. As in other stores, no object has that name.
        (None, object_store::Error::NotFound { .. }) => {
            let missing = Error::new(Kind::NotFound, "no such object");
            missing.cause(Stage::ServerRefusal, None, "it is a directory")
        }
        // Use only the innermost error, because the outer ones contain the URL, which can contain a
        // token.
        (None, _) => unusable(&chain().last().map_or(String::new(), |it| it.to_string())),
    };
    with_reason_of(&Error::new(ours.kind(), format!("cannot {action} {url}")), &ours)
}

/// The kind and the message of `error`, with the causes and the hint of `reason`.
pub(super) fn with_reason_of(error: &Error, reason: &Error) -> Error {
    let error = Error::new(error.kind(), error.message()).because(reason);
    match reason.hint_message() {
        Some(hint) => error.hint(hint),
        None => error,
    }
}

/// Whether the store has redirected or rejected a request with only an HTTP status.
pub(super) fn lacks_reason(error: &Error) -> bool {
    let mut statuses = error.causes().iter().filter_map(|it| it.message.strip_prefix(ONLY_STATUS));
    statuses.any(|status| status.starts_with(['3', '4']))
}

/// Whether the store has refused a read because the object is in an archive class. It can still be
/// removed.
pub fn is_archived(error: &Error) -> bool {
    let codes = ["InvalidObjectState", "BlobArchived", "BlobBeingRehydrated"];
    error
        .causes()
        .iter()
        .map(|cause| &cause.message)
        .any(|reason| codes.iter().any(|code| reason.starts_with(code)))
}

/// The error for a response that reports success but cannot be used.
pub(super) fn unusable(reason: &str) -> Error {
    let error = Error::failed("the object store sent an unusable response");
    error.cause(Stage::ServerRefusal, None, first_words(reason))
}

/// Passes an error through `object_store` to [`explain`].
pub(super) fn wrap(error: impl StdError + Send + Sync + 'static) -> object_store::Error {
    object_store::Error::Generic { store: "etcdtool", source: Box::new(error) }
}

/// The first line of `text`, cut off at any markup or URL query.
fn first_words(text: &str) -> String {
    let words: String = text.split(['<', '{', '?', '\r', '\n']).take(1).collect();
    without_controls(words.trim_end_matches([':', ' ', '.']).as_bytes()).to_string()
}

/// An error response. The rest of its body is dropped, since it can repeat the request with its
/// token.
pub(super) struct ErrorResponse {
    pub(super) status: StatusCode,
    /// Empty if the response has none.
    pub(super) code: String,
    pub(super) message: String,
    /// Whether the request was to store something.
    pub(super) is_of_write: bool,
    pub(super) is_of_listing: bool,
}

impl ErrorResponse {
    pub(super) fn new(head: &Parts, body: &str, is_of_write: bool, is_of_listing: bool) -> Self {
        // Services for OAuth tokens answer in JSON.
        let json: Value = serde_json::from_str(body).unwrap_or_default();
        let field = |element, name| xml::text(body, element).or_else(|| json.get(name)?.as_str());
        // Azure's response to HEAD has only this header.
        let header = || head.headers.get("x-ms-error-code")?.to_str().ok();
        Self {
            status: head.status,
            code: first_words(field("Code", "error").or_else(header).unwrap_or("")),
            message: first_words(field("Message", "error_description").unwrap_or("")),
            is_of_write,
            is_of_listing,
        }
    }

    pub(super) fn is_transient(&self) -> bool {
        #[rustfmt::skip]
        let codes = [
            "RequestTimeout", "InternalError", "SlowDown",
            // The data was damaged on its way.
            "BadDigest", "Md5Mismatch", "XAmzContentSHA256Mismatch",
        ];
        match self.status.as_u16() {
            // 501 (not implemented) and 507 (storage full) are permanent.
            501 | 507 => false,
            408 | 409 | 429 | 500.. => true,
            _ => codes.contains(&self.code.as_str()) || self.code.contains("Throttl"),
        }
    }

    pub(super) fn reason(&self) -> String {
        match (self.code.as_str(), self.message.as_str()) {
            ("", _) => format!("{ONLY_STATUS}{}", self.status),
            (code, "") => code.to_owned(),
            (code, message) => format!("{code}: {message}"),
        }
    }
}
