//! The environment variables that start a new member of a running cluster.

use std::path::Path;

use etcd_client::proto::PbMember;
use etcdtool_client::Result;
use etcdtool_client::base::files::SavedFile;
use etcdtool_client::base::unix_word;

use crate::member_url::{MemberUrl, is_loopback};
use crate::new_members::listen_urls;

const NAME: &str = "ETCD_NAME";
/// This variable has no `ETCD_` prefix, because etcd warns about unknown ones. It is not a comment,
/// because a comment would break `env $(cat FILE)`.
const CLUSTER_ID: &str = "MEMBER_REPLACE_CLUSTER_ID";
const MEMBERS: &str = "ETCD_INITIAL_CLUSTER";
const PEER_URLS: &str = "ETCD_INITIAL_ADVERTISE_PEER_URLS";
const CLIENT_URLS: &str = "ETCD_ADVERTISE_CLIENT_URLS";
const LISTEN_PEER_URLS: &str = "ETCD_LISTEN_PEER_URLS";
const LISTEN_CLIENT_URLS: &str = "ETCD_LISTEN_CLIENT_URLS";

/// A member that joins a running cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JoiningMember {
    pub name: String,
    pub peer_urls: Vec<String>,
    /// Empty if the member was read from a file that `member add` wrote.
    pub client_urls: Vec<String>,
    /// Listen URLs from an existing file, which the user may have corrected. If `None`, they are
    /// derived from the advertised URLs.
    listen_peer_urls: Option<String>,
    listen_client_urls: Option<String>,
}

/// A file written by [`JoiningMember::environment`] or by `member add`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EnvironmentFile {
    pub member: JoiningMember,
    /// Cluster ID in hex. `None` in files written by `member add` or by older versions.
    cluster_id: Option<String>,
    /// The peer URLs of the other members.
    other_urls: Vec<String>,
}

impl EnvironmentFile {
    /// Reads the file. Returns `None` if it does not define a member.
    pub fn read(path: &Path) -> Result<Option<Self>> {
        Ok(Self::parse(&SavedFile::open(path)?.lossy_text()))
    }

    fn parse(text: &str) -> Option<Self> {
        let variables = shlex::split(&text.replace("\r\n", "\n"))?;
        let value = |name| {
            // The last assignment counts, as in a shell.
            variables
                .iter()
                .rev()
                .filter_map(|it| it.split_once('='))
                .find_map(|(known, value)| (known == name).then_some(value))
        };
        let urls = |name| Some(value(name)?.split(',').map(str::to_owned).collect());
        let member = JoiningMember {
            name: value(NAME)?.to_owned(),
            peer_urls: urls(PEER_URLS)?,
            client_urls: urls(CLIENT_URLS).unwrap_or_default(),
            listen_peer_urls: value(LISTEN_PEER_URLS).map(str::to_owned),
            listen_client_urls: value(LISTEN_CLIENT_URLS).map(str::to_owned),
        };
        let all = value(MEMBERS)
            .unwrap_or_default()
            .split(',')
            .filter_map(|it| Some(it.split_once('=')?.1.to_owned()));
        Some(Self {
            cluster_id: value(CLUSTER_ID).map(str::to_owned),
            other_urls: all.filter(|url| !member.peer_urls.contains(url)).collect(),
            member,
        })
    }

    /// Whether the file belongs to this cluster. If the file has no cluster ID, all other members
    /// that it lists must be in the cluster.
    pub fn is_for<'a>(&self, cluster_id: u64, members: impl Iterator<Item = &'a PbMember>) -> bool {
        if let Some(id) = &self.cluster_id {
            return *id == format!("{cluster_id:x}");
        }
        let urls: Vec<_> = members.flat_map(|it| &it.peer_ur_ls).collect();
        !self.other_urls.is_empty() && self.other_urls.iter().all(|url| urls.contains(&url))
    }
}

/// The value of --initial-cluster for a new member with this name and these peer URLs.
pub fn initial_cluster(others: &[PbMember], name: &str, urls: &[String]) -> String {
    let new = PbMember { name: name.to_owned(), peer_ur_ls: urls.to_vec(), ..PbMember::default() };
    list_for_joining(&[others, &[new]].concat(), 0)
}

/// The value of --initial-cluster for the one of `members` that has the ID `joining`.
///
/// etcd merges entries with the same name, and then refuses to join because a member is missing.
/// It reads only the joining member's own name, so other repeated names are replaced by IDs.
pub fn list_for_joining(members: &[PbMember], joining: u64) -> String {
    let mut distinct = members.to_vec();
    for member in distinct.iter_mut().filter(|it| it.id != joining) {
        if members.iter().filter(|it| it.name == member.name).count() > 1 {
            member.name = format!("{:x}", member.id);
        }
    }
    names_and_urls(&distinct)
}

/// The members in the form of --initial-cluster, with their names as they are.
pub fn names_and_urls(members: &[PbMember]) -> String {
    let mut pairs = Vec::new();
    for member in members {
        pairs.extend(member.peer_ur_ls.iter().map(|url| format!("{}={url}", member.name)));
    }
    pairs.join(",")
}

impl JoiningMember {
    /// Creates a member and derives its client URLs: the hosts come from `peer_urls`, and the
    /// scheme and port from `model`, another member's client URL.
    pub fn like(model: &str, name: &str, peer_urls: &[String]) -> Self {
        let (is_tls, port) =
            MemberUrl::parse(model).map_or((false, 2379), |it| (it.is_tls, it.port));
        let client_urls = peer_urls
            .iter()
            .filter_map(|url| MemberUrl::parse(url))
            .map(|MemberUrl { host, .. }| MemberUrl { is_tls, host, port }.to_string());
        Self {
            name: name.to_owned(),
            peer_urls: peer_urls.to_vec(),
            client_urls: client_urls.collect(),
            listen_peer_urls: None,
            listen_client_urls: None,
        }
    }

    /// Copies the listen URLs from `earlier`, which has the same peer URLs. Skips the client listen
    /// URLs if the advertised client URLs have changed.
    pub fn keep_listen_urls(&mut self, earlier: Self) {
        self.listen_peer_urls = earlier.listen_peer_urls;
        if earlier.client_urls.is_empty() || earlier.client_urls == self.client_urls {
            self.listen_client_urls = earlier.listen_client_urls;
        }
    }

    /// Returns the client URLs to listen on. A URL that other members also advertise is a load
    /// balancer or `localhost`, so the member uses the host of its peer URLs instead. It listens on
    /// `localhost` as well, because each machine has its own.
    fn own_client_urls(&self, others: &[PbMember]) -> Vec<String> {
        let is_shared = |url: &String| others.iter().any(|it| it.client_ur_ls.contains(url));
        let (shared, mut urls): (Vec<_>, Vec<_>) =
            self.client_urls.iter().cloned().partition(is_shared);
        // If the member has its own loopback URL, all members share one machine, so a shared URL
        // must be a load balancer.
        let has_loopback = urls.iter().any(|url| is_loopback(url));
        if urls.is_empty()
            && let Some(model) = shared.first()
        {
            urls = Self::like(model, "", &self.peer_urls).client_urls;
        }
        if !has_loopback {
            urls.extend(shared.into_iter().filter(|url| is_loopback(url)));
        }
        urls
    }

    /// The variables as lines for a shell, and for `EnvironmentFile=` of systemd. `others` are the
    /// other members.
    pub fn environment(&self, cluster_id: u64, others: &[PbMember]) -> String {
        let peer = self.listen_peer_urls.clone().unwrap_or_else(|| listen_urls(&self.peer_urls));
        let client = self
            .listen_client_urls
            .clone()
            .unwrap_or_else(|| listen_urls(&self.own_client_urls(others)));
        let variables = [
            (NAME, self.name.clone()),
            (MEMBERS, initial_cluster(others, &self.name, &self.peer_urls)),
            ("ETCD_INITIAL_CLUSTER_STATE", "existing".to_owned()),
            (PEER_URLS, self.peer_urls.join(",")),
            (LISTEN_PEER_URLS, peer),
            (CLIENT_URLS, self.client_urls.join(",")),
            (LISTEN_CLIENT_URLS, client),
            (CLUSTER_ID, format!("{cluster_id:x}")),
        ];
        variables
            .iter()
            .map(|(name, value)| format!("{name}={}\n", assigned_value(value)))
            .collect()
    }
}

/// The value as it follows `NAME=` in a file of variables. A shell expands no brackets there, and
/// `docker run --env-file` would take quotes around an IPv6 URL literally.
pub(crate) fn assigned_value(value: &str) -> String {
    let without_brackets = value.replace(['[', ']'], "");
    if unix_word(&without_brackets) == without_brackets {
        return value.to_owned();
    }
    unix_word(value).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn environment_can_be_read_again() {
        let urls = ["https://m3.example:2380", "https://[::1]:2380"].map(str::to_owned);
        let member = JoiningMember::like("https://10.0.0.1:4001", "m 3", &urls);
        let other = PbMember {
            name: "m1".to_owned(),
            peer_ur_ls: vec!["https://10.0.0.1:2380".to_owned()],
            ..PbMember::default()
        };
        let text = member.environment(0xc1, &[other]);
        assert_eq!(
            text,
            "ETCD_NAME='m 3'\n\
             ETCD_INITIAL_CLUSTER='m1=https://10.0.0.1:2380,m 3=https://m3.example:2380,m 3=https://[::1]:2380'\n\
             ETCD_INITIAL_CLUSTER_STATE=existing\n\
             ETCD_INITIAL_ADVERTISE_PEER_URLS=https://m3.example:2380,https://[::1]:2380\n\
             ETCD_LISTEN_PEER_URLS=https://0.0.0.0:2380\n\
             ETCD_ADVERTISE_CLIENT_URLS=https://m3.example:4001,https://[::1]:4001\n\
             ETCD_LISTEN_CLIENT_URLS=https://0.0.0.0:4001\n\
             MEMBER_REPLACE_CLUSTER_ID=c1\n"
        );
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("m3.env");
        assert_eq!(EnvironmentFile::parse("A=1"), None);
        let of_notepad = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        std::fs::write(&path, of_notepad).unwrap();
        let file = EnvironmentFile::read(&path).unwrap().unwrap();
        assert_eq!(EnvironmentFile::parse(&text).as_ref(), Some(&file));
        let expected = JoiningMember {
            listen_peer_urls: Some("https://0.0.0.0:2380".to_owned()),
            listen_client_urls: Some("https://0.0.0.0:4001".to_owned()),
            ..member
        };
        assert_eq!(file.member, expected);
        assert!(file.is_for(0xc1, [].iter()) && !file.is_for(0xc2, [].iter()));
    }

    #[test]
    fn repeated_names_become_ids_except_for_the_joining_member() {
        let member = |id, name: &str| PbMember {
            id,
            name: name.to_owned(),
            peer_ur_ls: vec![format!("u{id}")],
            ..PbMember::default()
        };
        let others = [member(1, "twin"), member(2, "twin"), member(3, "new"), member(4, "m4")];
        let list = initial_cluster(&others, "new", &["a".to_owned(), "b".to_owned()]);
        assert_eq!(list, "1=u1,2=u2,3=u3,m4=u4,new=a,new=b");
    }

    #[test]
    fn member_listens_on_a_shared_address_only_if_it_is_loopback() {
        let (own, balancer) = ("http://10.1.0.3:2379", "http://10.9.9.9:2379");
        let (local, peer_host) = ("http://127.0.0.1:2379", "http://10.0.0.3:2379");
        let own_local = "http://127.0.0.1:2389";
        let other = [PbMember {
            client_ur_ls: vec![balancer.to_owned(), local.to_owned()],
            ..PbMember::default()
        }];
        for (advertised, expected) in [
            (vec![own, balancer], vec![own]),
            (vec![balancer], vec![peer_host]),
            (vec![local], vec![peer_host, local]),
            (vec![local, own], vec![own, local]),
            (vec![local, own_local], vec![own_local]),
        ] {
            let member = JoiningMember {
                client_urls: advertised.into_iter().map(str::to_owned).collect(),
                ..JoiningMember::like("", "m3", &["http://10.0.0.3:2380".to_owned()])
            };
            assert_eq!(member.own_client_urls(&other), expected);
        }
    }
}
