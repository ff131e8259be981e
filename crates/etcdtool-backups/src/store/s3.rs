//! Stores with the protocol of S3, and the `AWS_*` variables.

use std::sync::Arc;

use async_trait::async_trait;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use http::{HeaderMap, HeaderValue};
use object_store::aws::{AmazonS3, AmazonS3Builder as Builder};
use object_store::multipart::{MultipartStore, PartId};
use object_store::path::Path as Key;
use object_store::{Attribute, Attributes, ClientOptions, ObjectStoreExt};
use url::Url;

use super::aws::{CHECKSUM, ENDPOINT, RENEWABLE, amazon_url, has_credentials, with_credentials};
use super::client::{CONTENT_MD5, Client, Completion, MARK, Store, content_md5};
use super::dialect::{Advice, Dialect};
use super::error::{ErrorResponse, wrap};
use super::http::{Http, no_retries};
use super::settings::{StoreSettings, address, incomplete, require_tls, trimmed};
use super::{profile, xml};

pub(super) const URL_HINT: &str = "use s3://BUCKET/PATH; set the server in AWS_ENDPOINT_URL";

const DIALECT: Dialect = Dialect {
    prefix: "AWS_",
    address_hint: "check AWS_ENDPOINT_URL and AWS_REGION",
    page_problem,
    folder_element: "CommonPrefixes",
    prefix_element: "Prefix",
    object_element: "Contents",
    key_element: "Key",
    advice,
};

const DEFAULT_REGION: &str = "us-east-1";

const ENCRYPTION: &str = "AWS_SERVER_SIDE_ENCRYPTION";
const KMS_KEY: &str = "AWS_SSE_KMS_KEY_ID";
const CUSTOMER_KEY: &str = "AWS_SSE_CUSTOMER_KEY_BASE64";
const BUCKET_KEY: &str = "AWS_SSE_BUCKET_KEY_ENABLED";

struct S3 {
    store: AmazonS3,
    /// Like `store`, with [`Http::adds_condition`] set.
    conditional: AmazonS3,
    /// Builds more clients with the same credentials and connections.
    builder: Builder,
    http: Http,
    /// Why no upload can work with these variables. Reading still does.
    upload_conflict: Option<Error>,
}

impl S3 {
    /// A client for one write of these bytes, with their MD5 header, because `object_store` has no
    /// other way to add a signed header.
    fn for_writing(&self, bytes: &[u8]) -> object_store::Result<AmazonS3> {
        let mut headers = HeaderMap::new();
        headers.insert(CONTENT_MD5, HeaderValue::try_from(content_md5(bytes)).map_err(wrap)?);
        let options = ClientOptions::new().with_default_headers(headers);
        self.builder.clone().with_client_options(options).build()
    }
}

#[async_trait]
impl Client for S3 {
    fn store(&self) -> &dyn Store {
        &self.store
    }

    fn http(&self) -> &Http {
        &self.http
    }

    async fn put(&self, key: &Key, bytes: Vec<u8>) -> object_store::Result<()> {
        let store = self.for_writing(&bytes)?;
        store.put(key, bytes.into()).await.map(drop)
    }

    async fn put_part(
        &self,
        key: &Key,
        id: &str,
        number: usize,
        bytes: Vec<u8>,
    ) -> object_store::Result<PartId> {
        let store = self.for_writing(&bytes)?;
        store.put_part(key, &id.to_owned(), number, bytes.into()).await
    }

    async fn start_upload(&self, key: &Key, mark: &str) -> object_store::Result<String> {
        if let Some(error) = &self.upload_conflict {
            return Err(wrap(error.clone()));
        }
        let metadata = Attributes::from_iter([(Attribute::Metadata(MARK.into()), mark.to_owned())]);
        self.store.create_multipart_opts(key, metadata.into()).await
    }

    async fn complete_upload(&self, key: &Key, upload: Completion) -> object_store::Result<()> {
        let store = if upload.may_replace { &self.store } else { &self.conditional };
        let completed = store.complete_multipart(key, &upload.id, upload.parts);
        completed.await.map(drop)
    }

    async fn remove(&self, key: &Key) -> object_store::Result<()> {
        self.store.delete(key).await
    }
}

pub(super) fn client(settings: &StoreSettings, bucket: &str) -> Result<Arc<dyn Client>> {
    let mut settings = settings.clone();
    // Read the profile only without credentials in the environment, so that a job that has them
    // never picks up an endpoint from a file.
    if !has_credentials(&settings)? {
        profile::apply(&mut settings)?;
    }

    let region = settings.name(&["AWS_REGION", "AWS_DEFAULT_REGION"])?;
    let region = region.as_deref().unwrap_or(DEFAULT_REGION);
    let address = bucket_address(&settings, bucket, region)?;
    let http = settings.http(&DIALECT, trimmed(&address))?;

    let builder = with_credentials(&settings, region, &http)?;
    let builder = with_encryption(builder, &settings, &address)?
        .with_bucket_name(bucket)
        .with_region(region)
        .with_endpoint(&http.address)
        // The address already contains the bucket, so do not let the builder append it.
        .with_virtual_hosted_style_request(true)
        // Not all stores support bulk deletion.
        .with_disable_bulk_delete(true)
        .with_retry(no_retries());

    let build = |builder: Builder, http: Http| builder.with_http_connector(http).build();
    let store = build(builder.clone(), http.clone()).map_err(invalid)?;
    let builder = builder.with_credentials(Arc::clone(store.credentials()));
    let conditional = Http { adds_condition: true, ..http.clone() };
    Ok(Arc::new(S3 {
        store,
        conditional: build(builder.clone(), conditional).map_err(invalid)?,
        builder: builder.with_http_connector(http.clone()),
        http,
        upload_conflict: upload_conflict(&settings)?,
    }))
}

/// A warning if the selected profile is ignored because the environment has credentials.
pub(super) fn ignored_profile(settings: &StoreSettings) -> Option<String> {
    if has_credentials(settings).ok()? { profile::ignored(settings) } else { None }
}

fn upload_conflict(settings: &StoreSettings) -> Result<Option<Error>> {
    let has = |name| settings.get(name).is_some();
    let method = settings.get(ENCRYPTION).unwrap_or_default().to_lowercase();
    let has_kms = method.starts_with("aws:kms") || has(KMS_KEY);
    let (reason, hint) = if has(CUSTOMER_KEY) && has(CHECKSUM) {
        // With a checksum, completing the upload needs the customer key, which `object_store` does
        // not send.
        (
            format!("uploads do not support {CUSTOMER_KEY} with {CHECKSUM}"),
            format!("unset {CHECKSUM}, or encrypt with {KMS_KEY} or --encrypt-to"),
        )
    } else if settings.switch(BUCKET_KEY)? == Some(true) && !has_kms {
        // Do not switch on KMS implicitly, because that would replace the bucket's default key with
        // Amazon's.
        (
            format!("{BUCKET_KEY} needs KMS encryption"),
            format!("set {KMS_KEY}, or unset {BUCKET_KEY} to use the bucket's settings"),
        )
    } else {
        return Ok(None);
    };
    let error = Error::usage("the AWS_* variables conflict");
    Ok(Some(error.cause(Stage::Settings, None, reason).hint(hint)))
}

fn invalid(error: object_store::Error) -> Error {
    let invalid = Error::usage("the AWS_* variables are invalid");
    invalid.cause(Stage::Settings, None, error.to_string())
}

/// The URL below which the objects are.
fn bucket_address(settings: &StoreSettings, bucket: &str, region: &str) -> Result<Url> {
    let own = settings.url(&["AWS_ENDPOINT_URL_S3", ENDPOINT])?;
    // Default to path style for a bucket name with dots, because Amazon's certificates do not cover
    // such host names.
    let is_path_style = settings.switch("AWS_S3_FORCE_PATH_STYLE")?;
    let is_path_style = is_path_style.unwrap_or(own.is_some() || bucket.contains('.'));
    let server = match &own {
        Some(url) => trimmed(url),
        None => amazon_url("s3", region),
    };
    address(&if is_path_style {
        format!("{server}/{bucket}")
    } else {
        server.replacen("://", &format!("://{bucket}."), 1)
    })
}

/// Server-side encryption. A key implies its method, so that no key is ignored.
fn with_encryption(mut builder: Builder, settings: &StoreSettings, url: &Url) -> Result<Builder> {
    let methods = ["AES256", "aws:kms", "aws:kms:dsse", "sse-c"];
    let method = |text: &str| methods.into_iter().find(|it| it.eq_ignore_ascii_case(text));
    let expected = "AES256, aws:kms, aws:kms:dsse or sse-c";
    let method = settings.parsed(&[ENCRYPTION], expected, method)?;
    let key = |text: &str| (BASE64_STANDARD.decode(text).ok()?.len() == 32).then(|| text.into());
    let customer_key: Option<String> =
        settings.parsed(&[CUSTOMER_KEY], "32 bytes in Base64", key)?;

    if let Some(is_enabled) = settings.switch(BUCKET_KEY)? {
        builder = builder.with_bucket_key(is_enabled);
    }
    let builder = match (method, settings.text(KMS_KEY)?, customer_key) {
        (None | Some("aws:kms" | "aws:kms:dsse"), Some(key), None) => {
            builder.with_sse_kms_encryption(key)
        }
        (None | Some("sse-c"), None, Some(key)) => {
            require_tls(url, CUSTOMER_KEY, ENDPOINT)?;
            builder.with_ssec_encryption(key)
        }
        (Some("sse-c"), None, None) => return Err(incomplete(ENCRYPTION, CUSTOMER_KEY)),
        (_, None, None) => builder,
        _ => {
            let error = Error::usage("the variables for server-side encryption conflict");
            return Err(error.hint(format!(
                "set {KMS_KEY} only with {ENCRYPTION}=aws:kms, and {CUSTOMER_KEY} only with sse-c"
            )));
        }
    };

    // `object_store` exports this setting only by its name.
    let setting = "aws_server_side_encryption".parse().map_err(invalid)?;
    Ok(match method {
        Some(method) => builder.with_config(setting, method),
        None => builder,
    })
}

fn page_problem(page: &str) -> Option<&'static str> {
    // Match loosely, because only Amazon's root element is certain to be `ListBucketResult`.
    let root = xml::root(page);
    if !root.contains("ListBucket") && !root.contains("ListObjects") {
        return Some("the response is not a bucket listing");
    }
    let is_truncated =
        xml::text(page, "IsTruncated").is_some_and(|it| !it.eq_ignore_ascii_case("false"));
    (is_truncated && xml::text(page, "NextContinuationToken").is_none())
        .then_some("the listing is incomplete: the store sent no token for the next page")
}

fn advice(refusal: &ErrorResponse) -> Option<Advice> {
    let help = Suggestion::local("help object-stores");
    let list = Suggestion::local("backup list");
    const KEYS: &str = "check AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN, or the profile; temporary keys may have expired";
    const REGION: &str = "set AWS_REGION to the region of the bucket";
    const SERVER_ONLY: &str = "check AWS_ENDPOINT_URL: it must be the object store's address, without the bucket or a path";
    const REDIRECTED: &str = "the server redirects the request: check the scheme and the host in AWS_ENDPOINT_URL, such as https://, and check AWS_REGION";

    let method = || {
        message!(
            "set AWS_SERVER_SIDE_ENCRYPTION and its key as the bucket requires; see `{}`",
            &help
        )
    };
    let is_about_encryption = refusal.status.is_client_error()
        && !refusal.is_transient()
        && (refusal.code.starts_with("KMS.") || refusal.message.to_lowercase().contains("encrypt"));

    #[rustfmt::skip]
    let advice = match refusal.code.as_str() {
        // Mention encryption too, because a bucket policy that requires it also returns just
        // `AccessDenied`.
        "AccessDenied" if refusal.is_of_write => (Kind::Refused, message!("`{}` lists the required permissions; if the bucket requires encryption, set AWS_SERVER_SIDE_ENCRYPTION", &help)),
        "AccessDenied" => (Kind::Refused, message!("`{}` lists the required permissions", &help)),
        "AuthorizationHeaderMalformed" => (Kind::Usage, REGION.into()),
        "ExpiredToken" => (Kind::Refused, message!("the temporary credentials have expired: restart with new ones, or {RENEWABLE}")),
        "InvalidAccessKeyId" | "InvalidToken" | "SignatureDoesNotMatch" => (Kind::Refused, KEYS.into()),
        "NoSuchBucket" => (Kind::Usage, "create the bucket, or check its name and AWS_ENDPOINT_URL".into()),
        // A listing names no object, so the store has read a part of the address as a key, or the
        // server is no store.
        "NoSuchKey" | "" if refusal.is_of_listing && refusal.status == 404 => (Kind::Failed, SERVER_ONLY.into()),
        "NoSuchKey" => (Kind::NotFound, message!("`{}` shows the backups under a path", list)),
        "NoSuchUpload" => (Kind::Failed, "the store has discarded the upload: try again".into()),
        "RequestTimeTooSkewed" => (Kind::Refused, "correct this machine's clock".into()),
        // A store explains its redirection with a code, except in a response to HEAD. A proxy in
        // front of it sends none.
        "" if refusal.status.is_redirection() => (Kind::Failed, REDIRECTED.into()),
        _ if refusal.status.is_redirection() => (Kind::Failed, REGION.into()),
        _ if is_about_encryption && refusal.status == 403 => (Kind::Refused, method()),
        _ if is_about_encryption => (Kind::Failed, method()),
        _ => return None,
    };
    Some(advice)
}

#[cfg(test)]
mod tests {
    use etcdtool_client::base::env::Environment;
    use etcdtool_client::base::mode::Mode;

    use super::*;

    #[test]
    fn bucket_is_in_the_host_name_only_at_amazon() {
        let (own, style) = ((ENDPOINT, "https://s3.test/"), "AWS_S3_FORCE_PATH_STYLE");
        for (bucket, variables, expected) in [
            ("b", &[][..], "https://b.s3.eu-1.amazonaws.com"),
            ("a.b", &[], "https://s3.eu-1.amazonaws.com/a.b"),
            ("b", &[(style, "true")], "https://s3.eu-1.amazonaws.com/b"),
            ("b", &[own], "https://s3.test/b"),
            ("b", &[own, (style, "false")], "https://b.s3.test"),
        ] {
            let variables = variables.iter().map(|&(name, value)| (name.into(), value.into()));
            let settings = StoreSettings::new(&Environment::new(Mode::Native, variables), None);
            let address = bucket_address(&settings, bucket, "eu-1").unwrap();
            assert_eq!(trimmed(&address), expected);
        }
    }

    #[test]
    fn regions_in_china_have_their_own_domain() {
        assert_eq!(amazon_url("s3", "cn-north-1"), "https://s3.cn-north-1.amazonaws.com.cn");
    }
}
