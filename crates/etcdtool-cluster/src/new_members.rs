//! The members of a cluster that is made from a snapshot, and the commands that start them.

use std::path::Path;

use etcd_files::Member;
use etcdtool_client::{Error, Result};

use crate::member_url::MemberUrl;
use crate::peer_urls;

const CLIENT_PORT: u16 = 2379;
/// The step between the client ports of members on the same host.
const PORT_DISTANCE: u16 = 10;

/// Parses `NAME=URL,…`. A member with several URLs has its name before each.
pub fn parse(flag: &str, list: &str) -> Result<Vec<(String, Vec<String>)>> {
    let refuse = |mistake: String| {
        Error::usage(format!("{flag}: {mistake}"))
            .hint("for example m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380")
    };
    let mut members: Vec<(String, Vec<String>)> = Vec::new();
    for part in list.split(',').map(str::trim) {
        let Some((name, url)) = part.split_once('=').filter(|(name, _)| !name.is_empty()) else {
            return Err(refuse(format!("'{part}' does not have the form NAME=URL")));
        };
        if let Some(mistake) = peer_urls::mistake(url) {
            return Err(refuse(mistake));
        }
        match members.iter_mut().find(|(known, _)| known == name) {
            Some((_, urls)) => urls.push(url.to_owned()),
            None => members.push((name.to_owned(), vec![url.to_owned()])),
        }
    }
    Ok(members)
}

/// Builds the command that starts a member on its restored directory. `old` are the members in the
/// snapshot.
///
/// The command uses the state `existing`, so that etcd does not bootstrap an empty cluster if the
/// directory is wrong.
pub fn start_command(
    member: &Member,
    members: &[Member],
    old: &[Member],
    data_dir: &Path,
    wal_dir: Option<&Path>,
) -> Vec<String> {
    let mut command = vec!["etcd".to_owned()];
    let mut flag = |name: &str, value: String| command.extend([format!("--{name}"), value]);
    let client_urls = client_urls(member, members, old);
    flag("name", member.name.clone());
    flag("data-dir", data_dir.display().to_string());
    if let Some(wal_dir) = wal_dir {
        flag("wal-dir", wal_dir.display().to_string());
    }
    flag("initial-cluster-state", "existing".to_owned());
    flag("listen-peer-urls", listen_urls(&member.peer_urls));
    flag("initial-advertise-peer-urls", member.peer_urls.join(","));
    flag("listen-client-urls", listen_urls(&client_urls));
    flag("advertise-client-urls", client_urls.join(","));
    command
}

/// Chooses a member's client URLs. Reuses the URLs of the old member with the same peer URLs, or
/// else uses the default port on the peer's host. Each further member on the same host adds
/// `PORT_DISTANCE` to the port.
pub(super) fn client_urls(member: &Member, members: &[Member], old: &[Member]) -> Vec<String> {
    if let Some(same) = old.iter().find(|it| it.peer_urls == member.peer_urls)
        && !same.client_urls.is_empty()
    {
        return same.client_urls.clone();
    }
    let host_of = |member: &Member| Some(MemberUrl::parse(member.peer_urls.first()?)?.host);
    let earlier = members.iter().filter(|it| it.name < member.name);
    let on_host = earlier.filter(|it| host_of(it) == host_of(member));
    let port = on_host.fold(CLIENT_PORT, |port, _| port.saturating_add(PORT_DISTANCE));
    member
        .peer_urls
        .iter()
        .map(|url| match MemberUrl::parse(url) {
            Some(url) => MemberUrl { port, ..url }.to_string(),
            None => format!("http://localhost:{CLIENT_PORT}"),
        })
        .collect()
}

/// Converts advertised URLs to listen URLs. Host names other than `localhost` become `0.0.0.0`,
/// because etcd listens on addresses, not on names.
pub(super) fn listen_urls(urls: &[String]) -> String {
    let on_all_addresses = |url: MemberUrl| url.with_host("0.0.0.0").to_string();
    let urls: Vec<_> = urls
        .iter()
        .map(|url| match MemberUrl::parse(url) {
            Some(url) if url.host != "localhost" && url.ip().is_none() => on_all_addresses(url),
            _ => url.clone(),
        })
        .collect();
    // Drop duplicates, because etcd fails to start if it listens on a port twice.
    let address = |url: &str| url.replace("://localhost:", "://127.0.0.1:");
    let is_covered = |position: usize, url: &String| {
        let all = MemberUrl::parse(url).map(on_all_addresses);
        urls.iter().take(position).any(|it| address(it) == address(url))
            || all.is_some_and(|all| all != *url && urls.contains(&all))
    };
    urls.iter()
        .enumerate()
        .filter(|(position, url)| !is_covered(*position, url))
        .map(|(_, url)| url.as_str())
        .collect::<Vec<_>>()
        .join(",")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(peer_url: &str, client_urls: &[&str]) -> Member {
        Member {
            id: 1,
            name: "m1".to_owned(),
            peer_urls: vec![peer_url.to_owned()],
            client_urls: client_urls.iter().map(|&url| url.to_owned()).collect(),
            is_learner: false,
        }
    }

    #[test]
    fn members_are_named_before_each_url() {
        let members = parse("--members", "a=http://a:1,b=http://b:1,a=http://c:1").unwrap();
        let urls = |urls: &[&str]| urls.iter().map(|&url| url.to_owned()).collect::<Vec<_>>();
        let expected = [
            ("a".to_owned(), urls(&["http://a:1", "http://c:1"])),
            ("b".to_owned(), urls(&["http://b:1"])),
        ];
        assert_eq!(members, expected);
        for wrong in ["", "a", "=http://a:1", "a=a:1", "a=http://a", "a=http://a:1,"] {
            assert!(parse("--members", wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn start_command_has_the_urls_of_the_member() {
        let start = |member: Member, old: &[Member]| {
            start_command(&member, &[], old, Path::new("/d"), None).split_off(7).join(" ")
        };
        let old = [member("https://10.0.0.1:2380", &["https://10.0.0.1:4001"])];
        assert_eq!(
            start(member("https://10.0.0.1:2380", &[]), &old),
            "--listen-peer-urls https://10.0.0.1:2380 \
             --initial-advertise-peer-urls https://10.0.0.1:2380 \
             --listen-client-urls https://10.0.0.1:4001 \
             --advertise-client-urls https://10.0.0.1:4001"
        );
        assert_eq!(
            start(member("http://etcd-0.etcd:2380", &[]), &old),
            "--listen-peer-urls http://0.0.0.0:2380 \
             --initial-advertise-peer-urls http://etcd-0.etcd:2380 \
             --listen-client-urls http://0.0.0.0:2379 \
             --advertise-client-urls http://etcd-0.etcd:2379"
        );
    }

    #[test]
    fn localhost_and_its_address_are_one_listener() {
        let urls = ["http://localhost:1", "http://127.0.0.1:1", "http://127.0.0.1:2"];
        assert_eq!(listen_urls(&urls.map(str::to_owned)), "http://localhost:1,http://127.0.0.1:2");
    }

    #[test]
    fn members_on_one_host_have_different_client_ports() {
        let mut members = ["http://10.0.0.1:2380", "http://10.0.0.1:2381", "http://b:2380"]
            .map(|url| member(url, &[]));
        for (name, member) in ["m1", "m2", "m3"].into_iter().zip(&mut members) {
            name.clone_into(&mut member.name);
        }
        // Restored members are sorted by their ID.
        members.reverse();
        let urls = members.each_ref().map(|it| client_urls(it, &members, &[]));
        let expected = ["http://b:2379", "http://10.0.0.1:2389", "http://10.0.0.1:2379"];
        assert_eq!(urls, expected.map(|url| vec![url.to_owned()]));
    }
}
