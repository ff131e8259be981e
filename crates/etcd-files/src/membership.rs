//! Reads the member list the way etcd up to 3.5 does: from the last `.snap` file and the log
//! entries after it.
//!
//! In those versions the database's list is unreliable: some 3.5 releases never update an entry,
//! and a 3.4 restore keeps the old members.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::{Map, Value as Json};

use crate::protobuf::{self, Value, bytes, number};
use crate::v2_data::{newest_store, v2_request};
use crate::{LogContent, Member};

/// The number of the request field that holds a member's name and client URLs.
const SET_ATTRIBUTES: u64 = 1301;

/// The JSON of each member, by its ID.
#[derive(Default)]
struct Members {
    listed: BTreeMap<u64, Map<String, Json>>,
    /// Added members that etcd presumably refused, for a duplicate URL or its default limit of one
    /// learner. They are kept because the log records neither the actual limit nor the result.
    refused: BTreeMap<u64, Map<String, Json>>,
}

impl Member {
    /// Lists the members as of entry `end` or the commit index, whichever is later. Returns `None`
    /// if the files lack some changes.
    pub fn list_in_log(data_dir: &Path, wal_dir: &Path, end: u64) -> Option<Vec<Self>> {
        let log = LogContent::read_intact(wal_dir, None).ok()?;
        let mut members = Members::default();
        let mut start = 0;
        if let Some((snapshot, store)) = newest_store(&data_dir.join("member/snap"), &log) {
            members.load(&serde_json::from_slice(&store).ok()?)?;
            start = snapshot.index;
        }
        if log.start_index > start {
            return None;
        }
        let end = end.max(log.commit_index);
        let read = log.entries_after(start, |entry| {
            if entry.index <= end {
                match entry.changed_member {
                    Some(id) => members.change(id, entry.change),
                    None => members.publish(entry.request),
                };
            }
        });
        let list = members.listed.into_iter().map(|(id, mut member)| {
            member.insert("id".to_owned(), id.into());
            Self::from_json(&member.into())
        });
        read.ok().and(list.collect::<Option<Vec<_>>>())
    }
}

impl Members {
    fn load(&mut self, store: &Json) -> Option<()> {
        let members = store.pointer("/Root/Children/0/Children/members/Children")?;
        for (id, node) in members.as_object()? {
            let id = u64::from_str_radix(id, 16).ok()?;
            self.listed.insert(id, Map::new());
            for part in node.get("Children")?.as_object()?.values() {
                self.update(id, part.get("Value")?.as_str()?.as_bytes())?;
            }
        }
        Some(())
    }

    fn update(&mut self, id: u64, json: &[u8]) -> Option<()> {
        let fields: Map<_, _> = serde_json::from_slice(json).ok()?;
        self.started(id)?.extend(fields);
        Some(())
    }

    /// Applies raft's `ConfChange`, unless etcd refuses it.
    fn change(&mut self, id: u64, change: &[u8]) -> Option<()> {
        let kind = number(change, 2);
        if kind == 1 {
            self.refused.remove(&id);
            return self.listed.remove(&id).map(drop);
        }
        let new: Map<_, _> = serde_json::from_slice(bytes(change, 4)).ok()?;
        if new.get("isPromote") == Some(&Json::Bool(true)) {
            return self.started(id)?.remove("isLearner").map(drop);
        }
        let urls = new.get("peerURLs")?;
        let is_taken =
            self.listed.iter().any(|(other, it)| *other != id && has_common_url(it, &new));
        if kind == 2 {
            if is_taken {
                return None;
            }
            let member = self.listed.get_mut(&id)?;
            member.insert("peerURLs".to_owned(), urls.clone());
        } else if is_taken || (is_learner(&new) && self.listed.values().any(is_learner)) {
            self.refused.insert(id, new);
        } else {
            self.listed.entry(id).or_insert(new);
        }
        Some(())
    }

    /// Returns a member that is known to have run. That proves that etcd accepted it, so a member
    /// assumed to be refused is listed after all, and replaces any member with the same URLs.
    fn started(&mut self, id: u64) -> Option<&mut Map<String, Json>> {
        if !self.listed.contains_key(&id) {
            let member = self.refused.remove(&id)?;
            self.listed.retain(|_, it| !has_common_url(it, &member));
            self.listed.insert(id, member);
        }
        self.listed.get_mut(&id)
    }

    /// Applies the request with which a member announces its name and its client URLs, in either
    /// version of the API.
    fn publish(&mut self, request: &[u8]) -> Option<()> {
        if let Some(request) = v2_request(request) {
            let path = str::from_utf8(bytes(request, 3)).ok()?;
            let id = path.strip_prefix("/0/members/")?;
            let id = u64::from_str_radix(id.strip_suffix("/attributes")?, 16).ok()?;
            return self.update(id, bytes(request, 4));
        }
        let request = bytes(request, SET_ATTRIBUTES);
        let member = self.started(number(request, 1))?;
        let attributes = bytes(request, 2);
        let mut urls = Vec::new();
        protobuf::fields(attributes, |field, value| {
            if let (2, Value::Bytes(url)) = (field, value) {
                urls.push(String::from_utf8_lossy(url));
            }
        })?;
        let name = String::from_utf8_lossy(bytes(attributes, 1));
        member.insert("name".to_owned(), name.into());
        member.insert("clientURLs".to_owned(), urls.into());
        Some(())
    }
}

fn is_learner(member: &Map<String, Json>) -> bool {
    member.get("isLearner") == Some(&Json::Bool(true))
}

fn has_common_url(one: &Map<String, Json>, other: &Map<String, Json>) -> bool {
    let one = one.get("peerURLs").and_then(Json::as_array);
    let other = other.get("peerURLs").and_then(Json::as_array);
    one.zip(other).is_some_and(|(one, other)| one.iter().any(|url| other.contains(url)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protobuf::Message;

    #[test]
    fn refused_addition_does_not_hide_a_later_one() {
        let mut members = Members::default();
        let mut apply = |id: u64, json: &str| {
            members.change(id, &Message::default().bytes(4, json.as_bytes()).0);
            Vec::from_iter(members.listed.keys().copied())
        };
        let learner = |url: &str| format!(r#"{{"peerURLs":["{url}"],"isLearner":true}}"#);
        let promotion = r#"{"isPromote":true}"#;
        apply(1, r#"{"peerURLs":["a"]}"#);
        assert_eq!(apply(9, r#"{"peerURLs":["a","z"]}"#), [1]);
        apply(2, &learner("b"));
        assert_eq!(apply(3, &learner("c")), [1, 2]);
        apply(2, promotion);
        assert_eq!(apply(4, &learner("c")), [1, 2, 4]);
        // With a higher limit, etcd accepts a second learner.
        apply(5, &learner("d"));
        assert_eq!(apply(5, promotion), [1, 2, 4, 5]);
    }
}
