use std::collections::BTreeSet;

use serde_json::{Map, Value as Json, json};
use sha1::{Digest, Sha1};

use crate::protobuf::Message;
use crate::wal::{self, LogRecord};
use crate::{Member, RaftSnapshot};

/// The members of a new cluster, with the IDs that etcd computes for them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewCluster {
    id: u64,
    /// Sorted by ID.
    members: Vec<Member>,
}

/// The raft term of the initial log entries, which add the members.
const TERM: u64 = 1;

impl NewCluster {
    /// Creates a cluster from each member's name and peer URLs. The token makes the IDs differ from
    /// other clusters with the same URLs. Returns `None` if there is no member, a member has no
    /// URL, or a name or URL is duplicated.
    pub fn new(
        members: impl IntoIterator<Item = (String, Vec<String>)>,
        token: &str,
    ) -> Option<Self> {
        let mut names = BTreeSet::new();
        let mut known_urls = BTreeSet::new();
        let mut new = Vec::new();
        for (name, mut peer_urls) in members {
            peer_urls.sort();
            let are_new = peer_urls.iter().all(|url| known_urls.insert(url.clone()));
            if peer_urls.is_empty() || !are_new || !names.insert(name.clone()) {
                return None;
            }
            new.push(Member {
                id: hash([peer_urls.concat(), token.to_owned()]),
                name,
                peer_urls,
                client_urls: Vec::new(),
                is_learner: false,
            });
        }
        new.sort_by_key(|member| member.id);
        (!new.is_empty()).then(|| Self {
            id: hash(new.iter().map(|member| member.id.to_be_bytes())),
            members: new,
        })
    }

    /// Cluster ID.
    pub fn id(&self) -> u64 {
        self.id
    }

    /// The members in the order of their IDs.
    pub fn members(&self) -> &[Member] {
        &self.members
    }

    /// The index and term of the last entry in the initial log, which has one entry per member.
    pub(crate) fn log_end(&self) -> RaftSnapshot {
        RaftSnapshot { index: self.members.len() as u64, term: TERM }
    }

    /// Encodes a member's initial write-ahead log.
    pub(crate) fn log(&self, member: &Member) -> Vec<u8> {
        let RaftSnapshot { index, term } = self.log_end();
        let metadata = Message::default().number(1, member.id).number(2, self.id);
        let beginning = Message::default().number(1, 0).number(2, 0);
        let entries: Vec<_> = (1..).zip(&self.members).map(entry).collect();
        let vote = self.members.first().map_or(0, |member| member.id);
        let state = Message::default().number(1, term).number(2, vote);
        let state = state.number(3, index);
        let end = Message::default().number(1, index).number(2, term);
        let end = end.bytes(3, &self.voters().0);
        let mut records = vec![LogRecord::Metadata(&metadata.0), LogRecord::Snapshot(&beginning.0)];
        records.extend(entries.iter().map(|entry| LogRecord::Entry(&entry.0)));
        records.extend([LogRecord::State(&state.0), LogRecord::Snapshot(&end.0)]);
        wal::write(records)
    }

    /// Encodes the initial `.snap` file.
    pub(crate) fn raft_snapshot(&self) -> Vec<u8> {
        let members = self.version_2_store().to_string();
        self.log_end().write(members.as_bytes(), &self.voters())
    }

    fn voters(&self) -> Message {
        let voters =
            self.members.iter().fold(Message::default(), |voters, it| voters.number(1, it.id));
        // Field 5 is raft's `auto_leave`, which is off.
        voters.number(5, 0)
    }

    /// Builds the v2 store with the member list, because etcd up to 3.6 reads the members from
    /// there.
    fn version_2_store(&self) -> Json {
        let folder = |path: &str, children: Json| json!({"Path": path, "Children": children});
        let members = self.members.iter().map(|member| {
            let id = hex_id(member);
            let path = format!("/0/members/{id}");
            let attributes = json!({
                "Path": format!("{path}/raftAttributes"),
                "Value": json!({"peerURLs": member.peer_urls}).to_string(),
            });
            (id, folder(&path, json!({"raftAttributes": attributes})))
        });
        let members = folder("/0/members", members.collect::<Map<_, _>>().into());
        let cluster = folder("/0", json!({"members": members}));
        json!({
            "Root": folder("/", json!({"0": cluster, "1": folder("/1", json!({}))})),
            "CurrentIndex": self.members.len(),
            "CurrentVersion": 2,
        })
    }
}

/// Encodes the log entry that adds a member to the cluster.
fn entry((index, member): (u64, &Member)) -> Message {
    let change = Message::default().number(1, 0).number(2, 0);
    let change = change.number(3, member.id);
    let change = change.bytes(4, member_json(member).as_bytes());
    let entry = Message::default().number(1, 1).number(2, TERM);
    entry.number(3, index).bytes(4, &change.0)
}

/// The member ID in hex, as etcd writes it in keys.
pub(crate) fn hex_id(member: &Member) -> String {
    format!("{:x}", member.id)
}

/// The member as etcd writes it, with the fields in the same order.
pub(crate) fn member_json(member: &Member) -> String {
    let id = member.id;
    let urls = json!(member.peer_urls);
    format!(r#"{{"id":{id},"peerURLs":{urls},"name":{}}}"#, json!(member.name))
}

/// The first 8 bytes of the SHA-1 of all parts, as a number.
fn hash(parts: impl IntoIterator<Item = impl AsRef<[u8]>>) -> u64 {
    let hasher = parts.into_iter().fold(Sha1::new(), Sha1::chain_update);
    let hash: [u8; 20] = hasher.finalize().into();
    u64::from_be_bytes(*hash.first_chunk().unwrap_or(&[0; 8]))
}
