//! Validates peer URLs as etcdctl does.

use etcd_client::proto::PbMember;
use etcdtool_client::base::error::Reason;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::{Suggestion, exit, message, printable};
use etcdtool_client::{Error, Result};

use crate::naming;

/// Splits and validates a comma-separated list. The check is done here because etcd would accept
/// URLs that no peer can reach.
pub fn parse(list: &str) -> Result<Vec<String>> {
    if list.is_empty() {
        let hint = "specify the URL at which the other members can reach this member, for example --peer-urls http://10.0.0.4:2380";
        let error = Error::usage("--peer-urls is missing").hint(hint);
        return Err(error.etcdctl_message("member peer urls not provided"));
    }
    let urls = list.split(',').map(|url| match mistake(url.trim()) {
        None => Ok(url.to_owned()),
        Some(mistake) => Err(Error::usage(format!("--peer-urls: {mistake}"))
            .hint(advice_for(url.trim()))
            .etcdctl_message(mistake)
            .etcdctl_code(exit::etcdctl::ERROR)),
    });
    urls.collect()
}

/// The hint for an invalid URL, with the corrected one if only its scheme is missing.
fn advice_for(url: &str) -> String {
    let corrected = format!("http://{url}");
    if url.contains("://") || mistake(&corrected).is_some() {
        return "use URLs like http://10.0.0.4:2380, separated by commas".to_owned();
    }
    format!(
        "write {}, or begin with https:// if the members use TLS",
        printable(corrected.as_bytes())
    )
}

/// Whether the member has exactly these peer URLs.
pub fn is_at(member: &PbMember, urls: &[String]) -> bool {
    let sorted = |urls: &[String]| {
        let mut urls = urls.to_vec();
        urls.sort_unstable();
        urls
    };
    sorted(&member.peer_ur_ls) == sorted(urls)
}

/// Fails if one of the members has one of the URLs.
pub fn check_unused<'a>(
    urls: &[String],
    mut members: impl Iterator<Item = &'a PbMember>,
) -> Result<()> {
    let Some(member) = members.find(|it| it.peer_ur_ls.iter().any(|url| urls.contains(url))) else {
        return Ok(());
    };
    let name = naming::name(member);
    let error = Error::usage(format!("--peer-urls: member {name} has the same URL"));
    Err(error.with_reason(Reason::AlreadyExists).hint(message!(
        "choose another URL; or, if that member is lost for good, remove it first with `{}`",
        Suggestion::on_cluster("member remove")
    )))
}

/// Finds the first of `urls` that has the same address as a member's client URL, and returns it
/// with that member.
pub(crate) fn find_client_url<'a>(
    urls: &'a [String],
    members: &[&'a PbMember],
) -> Option<(&'a str, &'a PbMember)> {
    // Ignore the scheme, because one port cannot serve both peers and clients.
    let address = |url: &str| url.trim().rsplit("://").next().map(str::to_ascii_lowercase);
    urls.iter().find_map(|url| {
        let has_address =
            |member: &&PbMember| member.client_ur_ls.iter().any(|own| address(own) == address(url));
        Some((url.as_str(), members.iter().copied().find(has_address)?))
    })
}

/// The error message of etcdctl, if the URL is invalid.
pub fn mistake(url: &str) -> Option<String> {
    let quoted = quote(url.as_bytes());
    let Some((scheme, rest)) = url.split_once("://") else {
        let first = url.split('/').next().unwrap_or_default();
        let (before, after) = first.split_once(':').unwrap_or(("", ""));
        let has_scheme = before.starts_with(|c: char| c.is_ascii_alphabetic());
        return Some(if !after.is_empty() && !has_scheme {
            format!("parse {quoted}: first path segment in URL cannot contain colon")
        } else {
            scheme_mistake(url)
        });
    };

    match scheme.to_ascii_lowercase().as_str() {
        "unix" | "unixs" => return None,
        "http" | "https" => {}
        _ => return Some(scheme_mistake(url)),
    }

    let end = rest.find(['/', '?', '#']).unwrap_or(rest.len());
    let (authority, path) = rest.split_at(end);
    let host = authority.rsplit('@').next().unwrap_or_default();
    let Some((name, port)) = host.rsplit_once(':').filter(|(_, port)| !port.ends_with(']')) else {
        return Some(form_mistake(url));
    };
    if !port.chars().all(|digit| digit.is_ascii_digit()) {
        let port = quote(format!(":{port}").as_bytes());
        return Some(format!("parse {quoted}: invalid port {port} after host"));
    }
    if name.contains(':') && !(name.starts_with('[') && name.ends_with(']')) {
        return Some(form_mistake(url));
    }
    path.starts_with('/').then(|| format!("URL must not contain a path: {url}"))
}

fn scheme_mistake(url: &str) -> String {
    format!("URL scheme must be http, https, unix, or unixs: {url}")
}

fn form_mistake(url: &str) -> String {
    format!("URL address does not have the form \"host:port\": {url}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_urls_get_a_hint_with_an_example() {
        let error = parse("").unwrap_err();
        let hint = error.hint_text().unwrap();
        assert!(hint.contains("--peer-urls http://"), "{hint}");
    }

    #[test]
    fn invalid_urls_are_refused_with_the_message_of_etcdctl() {
        let list = "http://127.0.0.1:1,https://m4.example:2380,unix://a,http://[::1]:2";
        assert_eq!(parse(list).unwrap().join(","), list);
        let scheme = "URL scheme must be http, https, unix, or unixs:";
        let form = "URL address does not have the form \"host:port\":";
        for (list, message) in [
            ("", "member peer urls not provided".to_owned()),
            (
                "127.0.0.1:1",
                "parse \"127.0.0.1:1\": first path segment in URL cannot contain colon".to_owned(),
            ),
            ("localhost:1", format!("{scheme} localhost:1")),
            ("foo", format!("{scheme} foo")),
            ("http://a:1,ftp://x:1", format!("{scheme} ftp://x:1")),
            ("http://a:1,", format!("{scheme} ")),
            ("http://foo", format!("{form} http://foo")),
            ("http://[::1]", format!("{form} http://[::1]")),
            ("http://a:x", "parse \"http://a:x\": invalid port \":x\" after host".to_owned()),
            ("http://a:1/", "URL must not contain a path: http://a:1/".to_owned()),
        ] {
            let error = parse(list).unwrap_err();
            assert_eq!(error.etcdctl_text(), message, "{list}");
        }
    }
}
