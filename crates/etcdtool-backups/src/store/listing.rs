//! Reads all pages of a listing.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use object_store::list::PaginatedListOptions;
use object_store::path::Path as Key;

use super::client::Client;
use super::error::{unusable, wrap};
use super::http::Purpose;

/// The page limit, which stops a listing that never ends. A page usually has 1,000 objects.
const MAX_PAGES: usize = 10_000;
/// The maximum length of a page token, because `object_store` panics if the URL gets too long.
const MAX_TOKEN: usize = 8192;

/// Lists the objects directly below `key` whose names begin with `start`. Returns their names and
/// sizes, sorted by name. A folder's name ends with a slash.
pub(super) async fn list(
    client: Arc<dyn Client>,
    key: Key,
    start: String,
) -> object_store::Result<Vec<(String, u64)>> {
    let separator = if key.as_ref().is_empty() { "" } else { "/" };
    let prefix = Some(format!("{key}{separator}{start}")).filter(|it| !it.is_empty());

    let mut objects = BTreeMap::new();
    let mut tokens = HashSet::new();
    let mut page_token = None;
    for _ in 0..MAX_PAGES {
        let options = PaginatedListOptions {
            delimiter: Some("/".into()),
            page_token,
            extensions: Purpose::Listing.into(),
            ..PaginatedListOptions::default()
        };
        let page = client.store().list_paginated(prefix.as_deref(), options);
        let page = page.await?;

        // Skip the prefix itself, because some programs represent a folder as an empty object.
        let listed = page.result.objects.iter().filter(|it| it.location != key);
        objects.extend(listed.filter_map(|it| Some((it.location.filename()?.to_owned(), it.size))));
        let folders = page.result.common_prefixes.iter().filter_map(Key::filename);
        objects.extend(folders.map(|folder| (format!("{folder}/"), 0)));

        let Some(token) = page.page_token.filter(|it| !it.trim().is_empty()) else {
            return Ok(objects.into_iter().collect());
        };
        if token.len() > MAX_TOKEN || !tokens.insert(token.clone()) {
            let reason =
                "the listing is incomplete: the token for the next page is repeated or invalid";
            return Err(wrap(unusable(reason)));
        }
        page_token = Some(token);
    }

    let reason = format!("the listing has more than {MAX_PAGES} pages");
    Err(wrap(unusable(&reason)))
}
