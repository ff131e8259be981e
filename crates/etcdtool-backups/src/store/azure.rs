//! Azure Blob Storage, and the `AZURE_*` variables.

use std::sync::Arc;

use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use http::header::{CONTENT_LENGTH, IF_NONE_MATCH};
use http::{Method, Request, StatusCode, request};
use object_store::azure::{
    AzureAuthorizer, MicrosoftAzure, MicrosoftAzureBuilder as Builder, authority_hosts, split_sas,
};
use object_store::client::HttpService;
use object_store::multipart::PartId;
use object_store::path::Path as Key;
use url::{Url, form_urlencoded};

use super::client::{CONTENT_MD5, Client, Completion, MARK, Store, content_md5};
use super::dialect::{Advice, Dialect};
use super::error::{ErrorResponse, unusable, wrap};
use super::http::{Http, no_retries};
use super::settings::{StoreSettings, address, incomplete, require_tls, trimmed};
use super::token_file::TokenFile;
use super::xml;

pub(super) const URL_HINT: &str = "use az://CONTAINER/PATH; set the account in AZURE_STORAGE_ACCOUNT, and a SAS in AZURE_STORAGE_SAS_TOKEN";

const DIALECT: Dialect = Dialect {
    prefix: "AZURE_",
    address_hint: "check AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_SERVICE_ENDPOINT",
    page_problem,
    folder_element: "BlobPrefix",
    prefix_element: "Name",
    object_element: "Blob",
    key_element: "Name",
    advice,
};

// The Azure CLI's names come first, then the names that `object_store` and restic use.
const ACCOUNT: [&str; 3] =
    ["AZURE_STORAGE_ACCOUNT", "AZURE_STORAGE_ACCOUNT_NAME", "AZURE_ACCOUNT_NAME"];
const KEY: [&str; 3] = ["AZURE_STORAGE_KEY", "AZURE_STORAGE_ACCOUNT_KEY", "AZURE_ACCOUNT_KEY"];
const SAS: [&str; 3] = ["AZURE_STORAGE_SAS_TOKEN", "AZURE_STORAGE_SAS_KEY", "AZURE_ACCOUNT_SAS"];
const ENDPOINT: [&str; 2] = ["AZURE_STORAGE_SERVICE_ENDPOINT", "AZURE_STORAGE_ENDPOINT"];
const SUFFIX: &str = "AZURE_ENDPOINT_SUFFIX";
const CONNECTION_STRING: &str = "AZURE_STORAGE_CONNECTION_STRING";
const TOKEN_FILE: &str = "AZURE_FEDERATED_TOKEN_FILE";
const CLIENT_SECRET: &str = "AZURE_CLIENT_SECRET";
const CLIENT_ID: &str = "AZURE_CLIENT_ID";
const TENANT_ID: &str = "AZURE_TENANT_ID";
const AUTHORITY: &str = "AZURE_AUTHORITY_HOST";

/// The maximum length of a SAS, because `object_store` panics if the URL gets too long.
const MAX_SAS: usize = 8192;

struct Azure {
    store: MicrosoftAzure,
    http: Http,
    container: Url,
    account: String,
}

impl Azure {
    fn request(&self, method: Method, key: &Key, query: Option<&str>) -> request::Builder {
        let mut url = self.container.clone();
        if let Ok(mut path) = url.path_segments_mut() {
            path.extend(key.parts());
        }
        url.set_query(query);
        Request::builder().method(method).uri(url.as_str())
    }

    async fn send(&self, request: request::Builder, body: Vec<u8>) -> object_store::Result<()> {
        let is_write = request.method_ref() == Some(&Method::PUT);
        let mut request = request.header(CONTENT_LENGTH, body.len());
        if is_write {
            request = request.header(CONTENT_MD5, content_md5(&body));
        }
        let mut request = request.body(body.into()).map_err(wrap)?;
        let credential = self.store.credentials().get_credential().await?;
        AzureAuthorizer::new(&credential, &self.account).try_authorize(&mut request)?;
        let response = self.http.call(request).await.map_err(wrap)?;
        // Azure confirms a write with 201, so any other success status comes from a proxy, such as
        // its login page.
        if is_write && response.status() != StatusCode::CREATED {
            let error = unusable("it did not confirm the write");
            return Err(wrap(error.hint(DIALECT.address_hint)));
        }
        Ok(())
    }
}

#[async_trait]
impl Client for Azure {
    fn store(&self) -> &dyn Store {
        &self.store
    }

    fn http(&self) -> &Http {
        &self.http
    }

    async fn put(&self, key: &Key, bytes: Vec<u8>) -> object_store::Result<()> {
        let request = self.request(Method::PUT, key, None);
        self.send(request.header("x-ms-blob-type", "BlockBlob"), bytes).await
    }

    async fn put_part(
        &self,
        key: &Key,
        id: &str,
        number: usize,
        bytes: Vec<u8>,
    ) -> object_store::Result<PartId> {
        // Keep block IDs 32 characters long, because all blocks of a blob need the same ID length,
        // including blocks left by an earlier release.
        let content_id = format!("{id}{number:08x}");
        let query = form_urlencoded::Serializer::new(String::new())
            .extend_pairs([("comp", "block"), ("blockid", &BASE64_STANDARD.encode(&content_id))])
            .finish();
        self.send(self.request(Method::PUT, key, Some(&query)), bytes).await?;
        Ok(PartId { content_id })
    }

    /// Sends no request, because Azure blocks belong to no upload. The ID only keeps the blocks of
    /// two jobs apart.
    async fn start_upload(&self, _: &Key, mark: &str) -> object_store::Result<String> {
        Ok(mark.chars().rev().take(24).collect())
    }

    /// Builds the request by hand, because `object_store` cannot add the condition, which must be
    /// part of the signature.
    async fn complete_upload(&self, key: &Key, upload: Completion) -> object_store::Result<()> {
        let mut request = self.request(Method::PUT, key, Some("comp=blocklist"));
        request = request.header(format!("x-ms-meta-{MARK}"), upload.mark);
        if !upload.may_replace {
            request = request.header(IF_NONE_MATCH, "*");
        }
        let mut list = r#"<?xml version="1.0" encoding="utf-8"?><BlockList>"#.to_owned();
        for part in upload.parts {
            let id = BASE64_STANDARD.encode(part.content_id);
            list.extend(["<Latest>", &id, "</Latest>"]);
        }
        self.send(request, (list + "</BlockList>").into_bytes()).await
    }

    /// Sends a plain DELETE, because `object_store` would send a batch, whose response hides the
    /// reason for a failure.
    async fn remove(&self, key: &Key) -> object_store::Result<()> {
        let request = self.request(Method::DELETE, key, None);
        self.send(request, Vec::new()).await
    }
}

pub(super) fn client(settings: &StoreSettings, container: &str) -> Result<Arc<dyn Client>> {
    let settings = &with_connection_string(settings)?;
    let account = settings.name(&ACCOUNT)?;
    let no_account = || {
        let error = Error::usage("the storage account is not set");
        error.hint(message!(
            "set AZURE_STORAGE_ACCOUNT; `{}` lists the variables",
            Suggestion::local("help object-stores")
        ))
    };

    let has_key = KEY.iter().any(|name| settings.get(name).is_some());
    let endpoint = match (settings.url(&ENDPOINT)?, &account) {
        // A key needs the account name even with an endpoint, because the signature includes it.
        (Some(_), None) if has_key => return Err(no_account()),
        (Some(endpoint), _) => endpoint,
        (None, Some(account)) => {
            let suffix = settings.name(&[SUFFIX])?;
            let suffix = suffix.as_deref().unwrap_or("core.windows.net");
            address(&format!("https://{account}.blob.{suffix}"))?
        }
        (None, None) => return Err(no_account()),
    };

    let account = account.unwrap_or_default();
    let url = address(&format!("{}/{container}", trimmed(&endpoint)))?;
    let http = settings.http(&DIALECT, trimmed(&url))?;
    let builder = with_credentials(settings)?
        .with_account(&account)
        .with_container_name(container)
        .with_endpoint(trimmed(&endpoint))
        .with_retry(no_retries())
        .with_http_connector(http.clone());

    if !has_key {
        require_tls(&endpoint, "the token", "AZURE_STORAGE_SERVICE_ENDPOINT")?;
    }
    let store = builder.build().map_err(|error| {
        let invalid = Error::usage("the AZURE_* variables are invalid");
        invalid.cause(Stage::Settings, None, error.to_string())
    })?;
    Ok(Arc::new(Azure { store, http, container: url, account }))
}

/// Applies the connection string to the settings. Its fields take precedence over the corresponding
/// variables.
fn with_connection_string(original: &StoreSettings) -> Result<StoreSettings> {
    let mut settings = original.clone();
    let Some(text) = original.get(CONNECTION_STRING) else {
        return Ok(settings);
    };

    let mut has_field = false;
    for (field, variables) in [
        ("AccountName", &ACCOUNT[..]),
        ("SharedAccessSignature", &SAS),
        ("AccountKey", &KEY),
        ("BlobEndpoint", &ENDPOINT),
        ("EndpointSuffix", &[SUFFIX]),
    ] {
        let Some(value) = connection_field(text, field) else {
            continue;
        };
        has_field = true;
        let source = format!("{field} in {CONNECTION_STRING}");
        // Clear the key variables, because a key would otherwise take precedence over this SAS.
        if variables == SAS {
            for key in KEY {
                settings.set(key, "", &source);
            }
        }
        for variable in variables {
            settings.set(variable, value, &source);
        }
    }

    let expected = "fields such as AccountName=NAME;AccountKey=KEY";
    original.parsed(&[CONNECTION_STRING], expected, |_| has_field.then_some(()))?;
    Ok(settings)
}

fn connection_field<'a>(text: &'a str, field: &str) -> Option<&'a str> {
    let mut fields = unquoted(text).split(';').filter_map(|it| it.split_once('='));
    let (_, value) = fields.find(|(name, _)| name.trim().eq_ignore_ascii_case(field))?;
    Some(value.trim()).filter(|it| !it.is_empty())
}

/// Strips surrounding quotes, because the Azure CLI prints values in quotes.
fn unquoted(text: &str) -> &str {
    let inside = |quote: char| text.strip_prefix(quote)?.strip_suffix(quote);
    inside('"').or_else(|| inside('\'')).unwrap_or(text)
}

/// A builder with the first configured source of credentials. Fails if there is no complete source,
/// because the builder would otherwise silently query the metadata service.
fn with_credentials(settings: &StoreSettings) -> Result<Builder> {
    let builder = Builder::new();
    let key = |text: &str| BASE64_STANDARD.decode(text).ok().map(|_| text.to_owned());
    if let Some(key) = settings.parsed(&KEY, "a Base64-encoded key", key)? {
        return Ok(builder.with_access_key(key));
    }

    let sas = |text: &str| {
        if text.len() > MAX_SAS {
            return None;
        }
        let pairs = split_sas(unquoted(text)).ok()?;
        let is_query = pairs.iter().all(|(name, _)| !name.contains('/'))
            && connection_field(text, "SharedAccessSignature").is_none();
        (is_query && pairs.iter().any(|(name, _)| name == "sig")).then_some(pairs)
    };
    let expected = format!(
        "only the query string of a URL, with sig=; a connection string belongs in {CONNECTION_STRING}"
    );
    if let Some(pairs) = settings.parsed(&SAS, &expected, sas)? {
        return Ok(builder.with_sas_authorization(pairs));
    }

    if let Some(file) = settings.get(TOKEN_FILE) {
        let builder = application(builder, settings, TOKEN_FILE)?;
        TokenFile::new(settings, TOKEN_FILE)?;
        return Ok(builder.with_federated_token_file(file));
    }
    if let Some(secret) = settings.get(CLIENT_SECRET) {
        return application(builder.with_client_secret(secret), settings, CLIENT_SECRET);
    }

    if settings.switch("AZURE_USE_MANAGED_IDENTITY")? != Some(true) {
        return Err(Error::usage("there are no credentials for the object store").hint(
            message!(
                "set AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN, or AZURE_USE_MANAGED_IDENTITY=true to use this machine's identity; `{}` lists the other options",
                Suggestion::local("help object-stores")
            ),
        ));
    }
    let builder = match settings.name(&[CLIENT_ID])? {
        Some(id) => builder.with_client_id(id),
        None => builder,
    };
    Ok(match settings.url(&["AZURE_MSI_ENDPOINT"])? {
        Some(url) => builder.with_msi_endpoint(url),
        None => builder,
    })
}

/// Adds the application that logs in with the secret in the variable `source`.
fn application(builder: Builder, settings: &StoreSettings, source: &str) -> Result<Builder> {
    let id = |name| settings.name(&[name])?.ok_or_else(|| incomplete(source, name));
    let authority = match settings.url(&[AUTHORITY])? {
        Some(url) => url,
        None => address(authority_hosts::AZURE_PUBLIC_CLOUD)?,
    };
    require_tls(&authority, "the identity's secret", AUTHORITY)?;
    Ok(builder
        .with_client_id(id(CLIENT_ID)?)
        .with_tenant_id(id(TENANT_ID)?)
        .with_authority_host(trimmed(&authority)))
}

fn page_problem(page: &str) -> Option<&'static str> {
    if xml::root(page) != "EnumerationResults" {
        return Some("the response is not a container listing");
    }
    // Even the last page has an empty `NextMarker`, so a page without one is incomplete.
    xml::element(page, "NextMarker")
        .is_none()
        .then_some("the listing is incomplete: the store sent no token for the next page")
}

fn advice(refusal: &ErrorResponse) -> Option<Advice> {
    let help = Suggestion::local("help object-stores");
    let list = Suggestion::local("backup list");
    const IDENTITY: &str =
        "check AZURE_CLIENT_ID, AZURE_TENANT_ID, and the identity's secret or federated credential";
    #[rustfmt::skip]
    let advice = match refusal.code.as_str() {
        "AuthenticationFailed" | "AuthorizationFailure" | "InvalidAuthenticationInfo" =>
            (Kind::Refused, "check the key, or whether the SAS has expired; also check the account's firewall and this machine's clock".into()),
        "AuthorizationPermissionMismatch" => (Kind::Refused, message!("`{}` lists the required permissions", &help)),
        "BlobAlreadyExists" => (Kind::ConditionNotMet, "use another name".into()),
        "BlobArchived" | "BlobBeingRehydrated" => (Kind::Refused, "move the blob out of the archive tier, and wait until that is done".into()),
        "BlobImmutableDueToPolicy" | "BlobImmutableDueToLegalHold" => (Kind::Refused, "keep backups at least as long as the container's immutability policy requires".into()),
        "BlobNotFound" => (Kind::NotFound, message!("`{}` shows the backups under a path", list)),
        "ContainerNotFound" => (Kind::Usage, "create the container, or check its name and AZURE_STORAGE_ACCOUNT".into()),
        "SnapshotsPresent" => (Kind::Failed, "delete Azure's snapshots of the blob first".into()),
        "invalid_client" | "invalid_grant" | "invalid_request" | "unauthorized_client" => (Kind::Refused, IDENTITY.into()),
        _ => return None,
    };
    Some(advice)
}
