//! Reads and validates the environment variables of object stores. Each provider's module defines
//! their names.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::golang::{boolean, duration};
use etcdtool_client::{Error, Proxy, Result, Tls, TlsSettings};
use secrecy::{ExposeSecret, SecretString};
use url::{Host, Url};

use super::connections::Connections;
use super::dialect::Dialect;
use super::http::Http;

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(30);

/// The environment variables of object stores. They are validated only when a store is used, so
/// that invalid values do not break other commands.
#[derive(Clone, Debug)]
pub struct StoreSettings {
    /// The values that are not empty, each with its source for errors.
    variables: BTreeMap<String, (String, SecretString)>,
    pub(super) home: Option<PathBuf>,
    proxy: Option<Proxy>,
}

/// Whether the text can be the name of a bucket, a region or an account, which become parts of
/// addresses.
pub(super) fn is_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || ['.', '-', '_'].contains(&c);
    text.starts_with(|c: char| c.is_ascii_alphanumeric()) && text.chars().all(is_allowed)
}

impl StoreSettings {
    pub fn new(environment: &Environment, proxy: Option<Proxy>) -> Self {
        let mut settings = Self { variables: BTreeMap::new(), home: environment.home(), proxy };
        for (name, value) in environment.of_object_stores() {
            settings.set(name, value, name);
        }
        settings
    }

    /// Gives a variable the value of a source, such as a line of a profile. An empty value unsets
    /// the variable.
    pub(super) fn set(&mut self, name: &str, value: &str, source: &str) {
        // Trim the value, because Kubernetes secrets often end with a newline.
        match value.trim() {
            "" => self.variables.remove(name),
            value => (self.variables).insert(name.to_owned(), (source.to_owned(), value.into())),
        };
    }

    /// The HTTP client for the bucket at the address.
    pub(super) fn http(&self, dialect: &'static Dialect, address: String) -> Result<Http> {
        let variable = |name: &str| format!("{}{name}", dialect.prefix);
        let attempts = |text: &str| text.parse().ok().filter(|it| *it > 0);
        let attempts = self.parsed(&[&variable("MAX_ATTEMPTS")], "a number above 0", attempts)?;
        let timeout = |text: &str| u64::try_from(duration::parse(text).ok()?).ok();
        let timeout = |text: &str| timeout(text).filter(|it| *it > 0);
        let expected = "a duration such as 30s";
        let nanoseconds = self.parsed(&[&variable("READ_TIMEOUT")], expected, timeout)?;
        let timeout = nanoseconds.map_or(DEFAULT_TIMEOUT, Duration::from_nanos);
        let tls = Tls::new(TlsSettings {
            cacert: self.get(&variable("CA_BUNDLE")).map(PathBuf::from),
            ..TlsSettings::default()
        });
        let connections = Connections::new(dialect, tls, self.proxy.clone(), timeout);
        Ok(Http {
            connections: Arc::new(connections),
            address,
            max_attempts: attempts,
            adds_condition: false,
        })
    }

    pub(super) fn url(&self, names: &[&str]) -> Result<Option<Url>> {
        let expected = "a URL such as https://store.example.com, without a user or a query";
        self.parsed(names, expected, parse_url)
    }

    pub(super) fn switch(&self, name: &str) -> Result<Option<bool>> {
        self.parsed(&[name], "true or false", boolean::parse)
    }

    /// Reads a name, such as a region or an account. Only a few characters are allowed, because the
    /// name becomes part of a URL.
    pub(super) fn name(&self, names: &[&str]) -> Result<Option<String>> {
        let name = |text: &str| is_name(text).then(|| text.to_owned());
        self.parsed(names, "letters, digits, '.', '-' and '_'", name)
    }

    /// A value that can be sent in a header.
    pub(super) fn text(&self, name: &str) -> Result<Option<String>> {
        let is_allowed = |c: char| c.is_ascii_graphic() || c == ' ';
        let text = |text: &str| text.chars().all(is_allowed).then(|| text.to_owned());
        self.parsed(&[name], "one line of ASCII", text)
    }

    /// The first of these variables that is set. The error does not repeat the value, which may be
    /// a secret.
    pub(super) fn parsed<T>(
        &self,
        names: &[&str],
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>> {
        let found = names.iter().find_map(|name| self.variables.get(*name));
        let parsed = found.map(|(source, value)| {
            parse(value.expose_secret())
                .ok_or_else(|| Error::usage(format!("{source} is invalid: expected {expected}")))
        });
        parsed.transpose()
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        let (_, value) = self.variables.get(name)?;
        Some(value.expose_secret())
    }
}

/// The error for a variable that needs another one.
pub(super) fn incomplete(set: &str, missing: &str) -> Error {
    Error::usage(format!("{set} is set, but {missing} is not"))
}

/// An address that was put together from several settings.
pub(super) fn address(text: &str) -> Result<Url> {
    parse_url(text).ok_or_else(|| Error::usage(format!("{text} is not a valid address")))
}

/// The URL without a slash at its end.
pub(super) fn trimmed(url: &Url) -> String {
    url.as_str().trim_end_matches('/').to_owned()
}

/// Refuses to send a secret over the network without TLS. `variable` names the URL.
pub(super) fn require_tls(url: &Url, secret: &str, variable: &str) -> Result<()> {
    let is_loopback = match url.host() {
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        host => host == Some(Host::Domain("localhost")),
    };
    if url.scheme() == "https" || is_loopback {
        return Ok(());
    }
    let error = Error::usage(format!("refusing to send {secret} to {url} without TLS"));
    Err(error.hint(format!("set {variable} to an https:// address")))
}

/// Parses a plain HTTP(S) URL. Both `url` and `http` must accept it, because `object_store` uses
/// both and panics if either fails.
fn parse_url(text: &str) -> Option<Url> {
    let url = Url::parse(text).ok()?;
    let is_plain = !text.contains(['@', '?', '#']) && ["http", "https"].contains(&url.scheme());
    (is_plain && text.parse::<http::Uri>().is_ok()).then_some(url)
}
