//! The sources of credentials for S3, and Amazon's addresses.

use std::sync::Arc;

use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use object_store::aws::{AmazonS3Builder as Builder, AmazonS3ConfigKey as Setting};

use super::http::Http;
use super::pod_identity::{PodIdentity, TOKEN_FILE, Token};
use super::settings::{StoreSettings, address, incomplete, require_tls, trimmed};
use super::token_file::TokenFile;

pub(super) const ENDPOINT: &str = "AWS_ENDPOINT_URL";
pub(super) const CHECKSUM: &str = "AWS_CHECKSUM_ALGORITHM";
/// The alternatives to temporary keys in variables, for a command that runs for long.
pub(super) const RENEWABLE: &str = "use a web identity, the role of the container or machine, permanent keys, or a profile whose keys are renewed by another program";

/// The sources of credentials, each with the variables that it needs. The first one whose first
/// variable is set applies.
#[rustfmt::skip]
const CREDENTIALS: &[&[(&str, Setting)]] = &[
    &[("AWS_ACCESS_KEY_ID", Setting::AccessKeyId), ("AWS_SECRET_ACCESS_KEY", Setting::SecretAccessKey)],
    &[("AWS_WEB_IDENTITY_TOKEN_FILE", Setting::WebIdentityTokenFile), ("AWS_ROLE_ARN", Setting::RoleArn)],
    &[("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", Setting::ContainerCredentialsRelativeUri)],
    &[("AWS_CONTAINER_CREDENTIALS_FULL_URI", Setting::ContainerCredentialsFullUri)],
];

/// Variables that are passed on if they are set.
const OPTIONAL: &[(&str, Setting)] = &[
    ("AWS_SESSION_TOKEN", Setting::Token),
    ("AWS_ROLE_SESSION_NAME", Setting::RoleSessionName),
    (CHECKSUM, Setting::Checksum),
];

pub(super) fn amazon_url(service: &str, region: &str) -> String {
    let country = if region.starts_with("cn-") { ".cn" } else { "" };
    format!("https://{service}.{region}.amazonaws.com{country}")
}

fn is_metadata_service_on(settings: &StoreSettings) -> Result<bool> {
    Ok(settings.switch("AWS_EC2_METADATA_DISABLED")? == Some(false))
}

/// Whether the variables name a source of credentials, even an incomplete one.
pub(super) fn has_credentials(settings: &StoreSettings) -> Result<bool> {
    let mut variables = CREDENTIALS.iter().copied().flatten();
    Ok(variables.any(|(name, _)| settings.get(name).is_some())
        || settings.get(TOKEN_FILE).is_some()
        || is_metadata_service_on(settings)?)
}

/// A warning if the keys are temporary and come from variables. A profile needs none, because it is
/// read again after a failure.
pub(super) fn expiry_warning(settings: &StoreSettings) -> Option<String> {
    settings.get("AWS_ACCESS_KEY_ID").and(settings.get("AWS_SESSION_TOKEN"))?;
    Some(format!(
        "the S3 credentials are temporary (AWS_SESSION_TOKEN) and cannot be renewed, so uploads will fail when they expire; {RENEWABLE}"
    ))
}

/// A builder with the first configured source of credentials. Fails if there is no complete source,
/// because the builder would otherwise silently query the metadata service.
pub(super) fn with_credentials(
    settings: &StoreSettings,
    region: &str,
    http: &Http,
) -> Result<Builder> {
    let mut builder = Builder::new();
    for (name, setting) in OPTIONAL {
        if let Some(value) = settings.text(name)? {
            builder = builder.with_config(*setting, value);
        }
    }

    for source in CREDENTIALS {
        let first = source.first().filter(|it| settings.get(it.0).is_some());
        let Some((first, first_setting)) = first else {
            continue;
        };
        for (name, setting) in *source {
            let value = settings.text(name)?;
            builder = builder.with_config(*setting, value.ok_or_else(|| incomplete(first, name))?);
        }

        return Ok(match first_setting {
            Setting::WebIdentityTokenFile => {
                let service = token_service(settings, region)?;
                TokenFile::new(settings, first)?;
                builder.with_config(Setting::StsEndpoint, service)
            }
            Setting::ContainerCredentialsFullUri => {
                let url = settings.url(&[first])?.map(String::from).unwrap_or_default();
                let token = Token::new(settings, first)?;
                builder.with_credentials(Arc::new(PodIdentity::new(http.clone(), url, token)))
            }
            Setting::ContainerCredentialsRelativeUri => {
                let path = |text: &str| {
                    if text.starts_with('/') { text.parse::<http::Uri>().ok() } else { None }
                };
                settings.parsed(&[first], "a path", path)?;
                builder
            }
            _ => builder,
        });
    }

    if !is_metadata_service_on(settings)? {
        return Err(Error::usage("there are no credentials for the object store").hint(
            message!(
                "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE, or AWS_EC2_METADATA_DISABLED=false to use this machine's role; `{}` lists the other options",
                Suggestion::local("help object-stores")
            ),
        ));
    }
    Ok(match settings.url(&["AWS_EC2_METADATA_SERVICE_ENDPOINT"])? {
        Some(url) => builder.with_metadata_endpoint(trimmed(&url)),
        None => builder,
    })
}

/// The server that exchanges the token of a web identity for keys.
fn token_service(settings: &StoreSettings, region: &str) -> Result<String> {
    let variable = "AWS_ENDPOINT_URL_STS";
    let url = match settings.url(&[variable, ENDPOINT])? {
        Some(url) => url,
        None => address(&amazon_url("sts", region))?,
    };
    require_tls(&url, "the web identity token", variable)?;
    Ok(url.into())
}
