//! An address of a cluster member, such as `https://host:2379`.

use std::fmt;
use std::net::IpAddr;
use std::path::PathBuf;

use http::Uri;
use http::uri::Authority;

use crate::base::error::Stage;
use crate::base::exit;
use crate::base::member_id::MemberId;
use crate::{Error, Result};

const DEFAULT_PORT: u16 = 2379;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Address {
    /// A host name or an IP address without brackets, and the port.
    Tcp(String, u16),
    Unix(PathBuf),
}

impl Address {
    /// Whether this is `localhost` or a loopback IP address.
    pub fn is_loopback(&self) -> bool {
        let Self::Tcp(host, _) = self else {
            return false;
        };
        host.eq_ignore_ascii_case("localhost")
            || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endpoint {
    text: String,
    address: Address,
    tls: bool,
    /// The host in the server's certificate, if it differs from the address.
    stands_for: Option<String>,
    /// Whether the scheme (TLS or plain) came from a member's advertisement rather than from the
    /// user.
    has_advertised_scheme: bool,
    /// The member that must answer; `None` for any.
    member: Option<MemberId>,
    /// Whether the host is the target of an SRV record, to which no search domain should be added.
    is_fully_qualified: bool,
}

impl Endpoint {
    /// Parses `host:port`, `http://…`, `https://…`, `unix://…` or `unixs://…`. A port alone, such
    /// as `:2379`, is one of this machine. Without a scheme, and for `unix://`, `secure` decides on
    /// TLS.
    pub fn parse(text: &str, secure: bool) -> Result<Self> {
        let (scheme, rest) = scheme_and_rest(text);
        let scheme = scheme.to_ascii_lowercase();
        let tls = match scheme.as_str() {
            "" | "unix" => secure,
            "http" => false,
            "https" | "unixs" => true,
            other if is_scheme(other) => {
                return Err(invalid(text, &format!("unknown scheme '{other}'")));
            }
            _ => return Err(invalid(text, "not HOST:PORT")),
        };
        let address = if scheme.starts_with("unix") {
            Address::Unix(PathBuf::from(rest))
        } else {
            host_and_port(without_path(rest)).map_err(|reason| invalid(text, &reason))?
        };
        Ok(Self {
            text: text.to_owned(),
            address,
            tls,
            stands_for: None,
            has_advertised_scheme: false,
            member: None,
            is_fully_qualified: false,
        })
    }

    /// Marks this endpoint as a replacement for `other`, so the certificate must match `other`'s
    /// host. `has_its_scheme` is true if the scheme was copied from `other`.
    #[must_use]
    pub(crate) fn standing_for(self, other: &Self, has_its_scheme: bool) -> Self {
        Self {
            stands_for: Some(other.server_name().to_owned()),
            has_advertised_scheme: has_its_scheme && other.has_advertised_scheme,
            ..self
        }
    }

    /// This endpoint with a different name expected in the server's certificate.
    #[must_use]
    pub(crate) fn with_server_name(self, name: &str) -> Self {
        let stands_for = Some(name.to_owned());
        Self { stands_for, ..self }
    }

    /// Whether the address is local to whichever machine dials it: loopback, unspecified, or a Unix
    /// socket.
    pub fn is_local(&self) -> bool {
        let Address::Tcp(host, _) = &self.address else {
            return true;
        };
        self.address.is_loopback() || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_unspecified())
    }

    #[must_use]
    pub(crate) fn advertised(self) -> Self {
        Self { has_advertised_scheme: true, ..self }
    }

    #[must_use]
    pub(crate) fn fully_qualified(self) -> Self {
        Self { is_fully_qualified: true, ..self }
    }

    /// The name to look up before the host itself, which may only be in `/etc/hosts`.
    pub(crate) fn absolute_name(&self) -> Option<String> {
        let Address::Tcp(host, _) = &self.address else {
            return None;
        };
        let is_domain = host.contains('.') && host.parse::<IpAddr>().is_err();
        (self.is_fully_qualified && is_domain).then(|| format!("{host}."))
    }

    /// This endpoint, restricted so that only `member` may answer.
    #[must_use]
    pub fn for_member(&self, member: Option<MemberId>) -> Self {
        Self { member, ..self.clone() }
    }

    pub fn member(&self) -> Option<MemberId> {
        self.member
    }

    /// Whether a member advertised this address, and it was not remapped.
    pub(crate) fn is_advertised(&self) -> bool {
        self.has_advertised_scheme && self.stands_for.is_none()
    }

    /// Whether the endpoint has no TLS because a member advertised it that way.
    pub(crate) fn is_plain_by_advertisement(&self) -> bool {
        self.has_advertised_scheme && !self.tls
    }

    pub fn is_same_address(&self, other: &Self) -> bool {
        self.address == other.address && self.tls == other.tls
    }

    #[must_use]
    pub(crate) fn with_text(self, text: String) -> Self {
        Self { text, ..self }
    }

    /// The endpoint as the user wrote it.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// The endpoint as the user wrote it, and with `http://` or `https://` if it has no scheme.
    pub fn with_scheme(&self) -> String {
        match scheme_and_rest(&self.text) {
            ("", address) if self.tls => format!("https://{address}"),
            ("", address) => format!("http://{address}"),
            _ => self.text.clone(),
        }
    }

    pub(crate) fn without_scheme(&self) -> &str {
        let text = self.as_str();
        text.split_once("://").map_or(text, |(_, address)| address)
    }

    pub fn address(&self) -> &Address {
        &self.address
    }

    /// Whether this is an IPv6 address without brackets, where a port may have been intended.
    pub(crate) fn lacks_brackets(&self) -> bool {
        let is_v6 = |host: &str| host.parse::<std::net::Ipv6Addr>().is_ok();
        matches!(&self.address, Address::Tcp(host, _) if is_v6(host)) && !self.text.contains('[')
    }

    pub fn is_tls(&self) -> bool {
        self.tls
    }

    /// The host name that the server's certificate must have. For a socket it is the file's name up
    /// to a colon, as in etcdctl: etcd names sockets after their address.
    pub fn server_name(&self) -> &str {
        match &self.address {
            _ if self.stands_for.is_some() => self.stands_for.as_deref().unwrap_or_default(),
            Address::Tcp(host, _) => host.trim_suffix('.'),
            Address::Unix(path) => {
                let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
                name.split_once(':').map_or(name, |(host, _)| host)
            }
        }
    }

    /// Scheme and authority of requests. For a socket the authority is the file's name, as in
    /// etcdctl.
    pub fn origin(&self) -> Result<Uri> {
        let authority = match &self.address {
            Address::Tcp(host, port) if host.contains(':') => {
                let address = host.split('%').next().unwrap_or(host);
                format!("[{address}]:{port}")
            }
            Address::Tcp(host, port) => format!("{host}:{port}"),
            Address::Unix(path) => {
                let name = path.file_name().and_then(|name| name.to_str());
                // Fall back to `localhost`, because some file names are not valid in a URI.
                let valid = name.filter(|name| name.parse::<Authority>().is_ok());
                valid.unwrap_or("localhost").to_owned()
            }
        };
        let scheme = if self.tls { "https" } else { "http" };
        format!("{scheme}://{authority}")
            .parse()
            .map_err(|_| invalid(&self.text, "not a host name"))
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// Splits off the scheme. `unix:PATH` is also accepted without slashes.
fn scheme_and_rest(text: &str) -> (&str, &str) {
    let short = ["unix", "unixs"].iter().find_map(|scheme| {
        let path = text.strip_prefix(scheme)?.strip_prefix(':')?;
        Some((*scheme, path))
    });
    text.split_once("://").or(short).unwrap_or(("", text))
}

/// Strips the URL's path, which is ignored as in etcdctl.
fn without_path(text: &str) -> &str {
    text.split('/').next().unwrap_or_default()
}

fn host_and_port(text: &str) -> std::result::Result<Address, String> {
    if text.contains('@') {
        return Err("an endpoint cannot contain a user name; use --user".to_owned());
    }
    // An IPv6 address without brackets cannot have a port.
    if text.parse::<std::net::Ipv6Addr>().is_ok() {
        return Ok(Address::Tcp(text.to_owned(), DEFAULT_PORT));
    }
    let text = if text.starts_with(':') { format!("localhost{text}") } else { text.to_owned() };
    let authority: Authority = text.parse().map_err(|_| "not HOST:PORT".to_owned())?;
    let host = authority.host().trim_matches(['[', ']']);
    let rest = text.get(authority.host().len()..).unwrap_or_default();
    if host.is_empty() {
        return Err("the host is missing".to_owned());
    }
    if host.contains(['[', ']']) {
        return Err("brackets must enclose only an IPv6 address".to_owned());
    }
    let port = match rest.strip_prefix(':') {
        None => DEFAULT_PORT,
        Some(port) => port.parse().map_err(|_| format!("'{port}' is not a valid port"))?,
    };
    Ok(Address::Tcp(with_plain_zone(host), port))
}

/// Decodes the `%25` that precedes an IPv6 zone in a URL.
fn with_plain_zone(host: &str) -> String {
    match host.split_once("%25") {
        Some((address, zone)) if !zone.is_empty() => format!("{address}%{zone}"),
        _ => host.to_owned(),
    }
}

/// The text without user and password, for error messages.
fn without_user(text: &str) -> String {
    let Some((before, host)) = text.rsplit_once('@') else {
        return text.to_owned();
    };
    match before.split_once("://") {
        Some((scheme, _)) if is_scheme(scheme) => format!("{scheme}://…@{host}"),
        _ => format!("…@{host}"),
    }
}

/// Whether the text can be a URL's scheme, so that it is safe to show.
fn is_scheme(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || "+-.".contains(c))
}

fn invalid(text: &str, reason: &str) -> Error {
    let text = without_user(text);
    Error::usage(format!("'{text}' is not a valid endpoint"))
        .cause(Stage::Settings, None, reason)
        .etcdctl_code(exit::etcdctl::ERROR)
        .hint("use HOST:PORT, http://HOST:PORT, https://HOST:PORT or unix://PATH; separate multiple endpoints with commas")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Endpoint {
        Endpoint::parse(text, false).unwrap()
    }

    #[test]
    fn hosts_and_ports_are_parsed() {
        for (text, host, port, tls) in [
            ("127.0.0.1:2379", "127.0.0.1", 2379, false),
            ("localhost", "localhost", 2379, false),
            ("HTTP://a:1/path", "a", 1, false),
            ("https://a.b:1", "a.b", 1, true),
            ("[::1]:1", "::1", 1, false),
            ("::1", "::1", 2379, false),
            (":24", "localhost", 24, false),
            ("https://:24", "localhost", 24, true),
        ] {
            let endpoint = parse(text);
            assert_eq!(endpoint.address(), &Address::Tcp(host.into(), port));
            assert_eq!(endpoint.is_tls(), tls, "{text}");
        }
        assert!(Endpoint::parse("a:1", true).unwrap().is_tls());
        assert!(!Endpoint::parse("http://a:1", true).unwrap().is_tls());
        assert_eq!(parse("[::1]:1").origin().unwrap(), "http://[::1]:1/");
        for text in
            ["", ":", ":x", "::1:2379:", "a:b", "a:99999", "ftp://a:1", "u@a:1", "a b", "a[b]:1"]
        {
            assert!(Endpoint::parse(text, false).is_err(), "{text}");
        }
    }

    #[test]
    fn sockets_have_a_path_an_authority_and_a_server_name() {
        for (text, path, origin, name) in [
            ("unix:///run/etcd.sock", "/run/etcd.sock", "http://etcd.sock/", "etcd.sock"),
            ("unixs://localhost:1", "localhost:1", "https://localhost:1/", "localhost"),
            ("unix:a/b c", "a/b c", "http://localhost/", "b c"),
        ] {
            let endpoint = parse(text);
            assert_eq!(endpoint.address(), &Address::Unix(path.into()), "{text}");
            assert_eq!(endpoint.origin().unwrap().to_string(), origin);
            assert_eq!(endpoint.server_name(), name);
        }
        // The flags decide on TLS, as in etcdctl.
        assert!(Endpoint::parse("unix:///a", true).unwrap().is_tls());
    }

    #[test]
    fn errors_do_not_contain_passwords() {
        for text in ["http://u:secret@a:1", "x://u:s@secret@a", "u:secret@a://b", "u:secret://b@a"]
        {
            let error = Endpoint::parse(text, false).unwrap_err();
            assert!(!format!("{error:?}").contains("secret"), "{error}");
        }
    }
}
