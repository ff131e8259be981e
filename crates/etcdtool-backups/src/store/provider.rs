//! The kinds of stores. A further kind needs a variant here, and a file like `azure.rs`.

use std::sync::Arc;

use etcdtool_client::Result;

use super::client::Client;
use super::settings::StoreSettings;
use super::{azure, s3};

#[derive(Clone, Copy)]
pub(super) enum Provider {
    S3,
    Azure,
}

impl Provider {
    /// The provider of a URL, with the scheme and the rest of the URL.
    pub(super) fn of(url: &str) -> Option<(Self, &str, &str)> {
        let (scheme, rest) = url.split_once("://")?;
        let provider = match scheme {
            "s3" => Self::S3,
            "az" => Self::Azure,
            _ => return None,
        };
        Some((provider, scheme, rest))
    }

    /// The hint for an invalid URL.
    pub(super) fn url_hint(self) -> &'static str {
        match self {
            Self::S3 => s3::URL_HINT,
            Self::Azure => azure::URL_HINT,
        }
    }

    /// The client for a bucket. Nothing is sent yet.
    pub(super) fn client(self, settings: &StoreSettings, bucket: &str) -> Result<Arc<dyn Client>> {
        match self {
            Self::S3 => s3::client(settings, bucket),
            Self::Azure => azure::client(settings, bucket),
        }
    }
}
