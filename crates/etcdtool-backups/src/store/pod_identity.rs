//! Gets keys from the EKS Pod Identity agent. The client in `object_store` is not used, because it
//! panics if the token file ends with a newline.

use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use etcdtool_client::Result;
use http::Request;
use http::header::AUTHORIZATION;
use jiff::Timestamp;
use object_store::CredentialProvider;
use object_store::aws::AwsCredential;
use object_store::client::{HttpRequestBody, HttpService};
use secrecy::{ExposeSecret, SecretString};
use serde_json::Value;
use tokio::sync::Mutex;

use super::error::{unusable, wrap};
use super::http::{Http, Purpose};
use super::settings::{StoreSettings, incomplete};
use super::token_file::TokenFile;

pub(super) const TOKEN_FILE: &str = "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE";
const TOKEN: &str = "AWS_CONTAINER_AUTHORIZATION_TOKEN";

/// Keys are renewed this many seconds before they expire.
const MARGIN: i64 = 300;

/// Keys with their expiry.
type Keys = (Arc<AwsCredential>, Timestamp);

/// The token that the agent demands.
pub(super) enum Token {
    File(TokenFile),
    Text(SecretString),
}

impl Token {
    /// Finds the token; the file takes precedence, as in Amazon's tools. `source` is the variable
    /// that requires a token.
    pub(super) fn new(settings: &StoreSettings, source: &str) -> Result<Self> {
        if settings.get(TOKEN_FILE).is_some() {
            return TokenFile::new(settings, TOKEN_FILE).map(Self::File);
        }
        let missing = || incomplete(source, TOKEN_FILE).hint(format!("set it, or {TOKEN}"));
        Ok(Self::Text(settings.text(TOKEN)?.ok_or_else(missing)?.into()))
    }

    fn read(&self) -> Result<String> {
        match self {
            Self::File(file) => file.read(),
            Self::Text(text) => Ok(text.expose_secret().to_owned()),
        }
    }
}

pub(super) struct PodIdentity {
    http: Http,
    url: String,
    token: Token,
    keys: Mutex<Option<Keys>>,
}

impl PodIdentity {
    pub(super) fn new(http: Http, url: String, token: Token) -> Self {
        Self { http, url, token, keys: Mutex::default() }
    }

    async fn fetch(&self) -> object_store::Result<Keys> {
        let request = Request::get(self.url.as_str())
            .header(AUTHORIZATION, self.token.read().map_err(wrap)?)
            .extension(Purpose::Credentials);
        let request = request.body(HttpRequestBody::empty()).map_err(wrap)?;
        let response = self.http.call(request).await.map_err(wrap)?;
        let body = response.into_body().bytes().await.map_err(wrap)?;
        parse(&body).ok_or_else(|| wrap(unusable("the agent sent invalid credentials")))
    }
}

fn parse(response: &[u8]) -> Option<Keys> {
    let json: Value = serde_json::from_slice(response).ok()?;
    let field = |name: &str| json.get(name)?.as_str();
    let keys = AwsCredential {
        key_id: field("AccessKeyId")?.to_owned(),
        secret_key: field("SecretAccessKey")?.to_owned(),
        token: Some(field("Token")?.to_owned()),
    };
    Some((Arc::new(keys), field("Expiration")?.parse().ok()?))
}

#[async_trait]
impl CredentialProvider for PodIdentity {
    type Credential = AwsCredential;

    async fn get_credential(&self) -> object_store::Result<Arc<AwsCredential>> {
        let mut cached = self.keys.lock().await;
        if let Some((keys, expiry)) = &*cached
            && expiry.as_second() - Timestamp::now().as_second() > MARGIN
        {
            return Ok(Arc::clone(keys));
        }
        let (keys, _) = cached.insert(self.fetch().await?);
        Ok(Arc::clone(keys))
    }
}

impl fmt::Debug for PodIdentity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PodIdentity")
    }
}
