//! What the HTTP client needs to understand the responses of a kind of store.

use etcdtool_client::base::Message;
use etcdtool_client::base::error::Kind;
use object_store::path::Path as Key;
use quick_xml::escape::{EscapeError, unescape};

use super::error::ErrorResponse;
use super::xml;

/// The kind of an error, and its hint.
pub(super) type Advice = (Kind, Message);

#[derive(Debug)]
pub(super) struct Dialect {
    /// The prefix of the variables that all stores have, such as `AWS_MAX_ATTEMPTS`.
    pub(super) prefix: &'static str,
    /// The hint for a server that is absent, or is no store.
    pub(super) address_hint: &'static str,
    /// Returns why a response is not a usable listing page. Needed because `object_store` accepts
    /// any XML as the last page.
    pub(super) page_problem: fn(&str) -> Option<&'static str>,
    /// The element of a listing that names a folder.
    pub(super) folder_element: &'static str,
    /// The element in [`Dialect::folder_element`] that has the prefix.
    pub(super) prefix_element: &'static str,
    /// The element of a listing that describes an object.
    pub(super) object_element: &'static str,
    /// The element in [`Dialect::object_element`] that has the key.
    pub(super) key_element: &'static str,
    /// Recognizes refusals, which are then not retried.
    pub(super) advice: fn(&ErrorResponse) -> Option<Advice>,
}

impl Dialect {
    /// Removes entries with names like `Icon\r` from a listing page, because `object_store` would
    /// reject the whole page. No backup has such a name.
    pub(super) fn without_foreign_entries(&self, page: &str) -> String {
        let is_foreign = |key: xml::Element<'_>| {
            let text = match unescape(key.text) {
                Ok(text) => text,
                // Keep an entry with broken XML, so that the page fails instead of hiding a backup.
                Err(error) => return matches!(error, EscapeError::InvalidCharRef(_)),
            };
            // Azure encodes the names that XML cannot hold.
            key.tag.contains(r#"Encoded="true""#)
                || Key::parse(&text).is_err()
                || Key::parse(text.trim()).is_err()
        };
        let page = xml::without(page, self.folder_element, |entry| {
            xml::element(entry, self.prefix_element).is_none_or(is_foreign)
        });
        xml::without(&page, self.object_element, |entry| {
            xml::element(entry, self.key_element).is_some_and(is_foreign)
        })
    }
}
