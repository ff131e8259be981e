use std::fs;
use std::path::Path;

use serde_json::{Map, Value as Json};

use crate::protobuf::{self, Value, bytes};
use crate::{Damage, FileError, LogContent, RaftSnapshot};

/// Which of a member's files contain v2 API data. etcd 3.6 refuses to start if users have written
/// any.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct V2Data {
    /// The last `.snap` file has keys, users or roles.
    pub in_snapshot: bool,
    /// The write-ahead log has v2 requests from users after that snapshot.
    pub in_log: bool,
    /// One of these requests writes a key. Reads are in the log too, such as those that etcd 3.4
    /// sends for its own `/health`.
    pub has_logged_keys: bool,
    /// The log has any v2 request after that snapshot. etcd 3.5 sends some itself, which stop etcd
    /// 3.7.0 to 3.7.3 from starting.
    pub has_requests: bool,
}

impl V2Data {
    /// Searches the files of a member, which may be running.
    pub fn find(data_dir: &Path, wal_dir: Option<&Path>) -> Result<Self, FileError> {
        let default = data_dir.join("member/wal");
        let log = LogContent::read(wal_dir.unwrap_or(&default))?;
        let directory = data_dir.join("member/snap");
        let newest = newest_store(&directory, &log).map(|(at, store)| (at, has_v2_keys(&store)));
        let (snapshot, in_snapshot) = newest.unwrap_or((RaftSnapshot::default(), Ok(false)));
        let path = directory.join(snapshot.file_name());
        let mut in_log = false;
        let mut has_logged_keys = false;
        let mut has_requests = false;
        log.entries_after(snapshot.index, |entry| {
            let sender = Sender::of_v2_request(entry.request);
            in_log |= sender == Some(Sender::User);
            has_logged_keys |= sender == Some(Sender::User) && writes_key(entry.request);
            has_requests |= sender.is_some();
        })?;
        Ok(Self {
            in_snapshot: in_snapshot.map_err(|damage| FileError::new(&path, damage.into()))?,
            in_log,
            has_logged_keys,
            has_requests,
        })
    }
}

/// The newest readable `.snap` file, which is the one that etcd would use, and its v2 store.
pub(crate) fn newest_store(directory: &Path, log: &LogContent) -> Option<(RaftSnapshot, Vec<u8>)> {
    log.snapshots.iter().rev().find_map(|snapshot| {
        let file = fs::read(directory.join(snapshot.file_name())).ok()?;
        let (snapshot, store) = RaftSnapshot::parse_with_store(&file).ok()?;
        Some((snapshot, store.to_owned()))
    })
}

/// Whether the store of the v2 API has more than the members of the cluster.
fn has_v2_keys(store: &[u8]) -> Result<bool, Damage> {
    let damage = || Damage::of_file("the v2 store can't be decoded");
    let store: Json = serde_json::from_slice(store).map_err(|_| damage())?;
    let has_children = |node: &Json| children(node).next().is_some();
    let mut all = children(store.get("Root").ok_or_else(damage)?);
    Ok(all.any(|(name, node)| match name.as_str() {
        "0" => false,
        // The user and role directories remain even when empty, so only their contents count.
        "2" => children(node).any(|(_, node)| has_children(node)),
        _ => has_children(node),
    }))
}

/// The nodes below a node that are not hidden.
fn children(node: &Json) -> impl Iterator<Item = (&String, &Json)> {
    node.get("Children")
        .and_then(Json::as_object)
        .into_iter()
        .flat_map(Map::iter)
        .filter(|(name, _)| !name.starts_with('_'))
}

/// Returns the v2 request in an entry, which is either the message itself or its field 2. Only v2
/// requests have bytes in that field.
pub(crate) fn v2_request(message: &[u8]) -> Option<&[u8]> {
    fn method(message: &[u8]) -> Option<&[u8]> {
        let mut method = None;
        protobuf::fields(message, |field, value| {
            if let (2, Value::Bytes(bytes)) = (field, value) {
                method = Some(bytes);
            }
        })?;
        method
    }
    let inner = method(message)?;
    Some(method(inner).map_or(message, |_| inner))
}

/// The sender of a request of the v2 API.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sender {
    User,
    /// etcd itself: the version of the cluster, or the name and URLs of a member.
    Etcd,
}

impl Sender {
    /// Classifies a v2 request. Returns `None` for any other request.
    fn of_v2_request(message: &[u8]) -> Option<Self> {
        let request = v2_request(message)?;
        let method = bytes(request, 2);
        let path = String::from_utf8_lossy(bytes(request, 3));
        let is_etcds = method == b"PUT" && (path == "/0/version" || is_member_path(&path));
        Some(if is_etcds { Self::Etcd } else { Self::User })
    }
}

/// Whether the message is a v2 request that creates or changes a key.
fn writes_key(message: &[u8]) -> bool {
    v2_request(message).is_some_and(|request| matches!(bytes(request, 2), b"PUT" | b"POST"))
}

/// Whether the path is `/0/members/ID/attributes`.
fn is_member_path(path: &str) -> bool {
    let member = path.strip_prefix("/0/members/");
    let id = member.and_then(|member| member.strip_suffix("/attributes"));
    id.is_some_and(|id| {
        (1..=16).contains(&id.len()) && id.bytes().all(|digit| digit.is_ascii_hexdigit())
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protobuf::Message;

    #[test]
    fn only_custom_content_counts() {
        let has_keys = |children: &str| {
            has_v2_keys(format!(r#"{{"Root":{{"Children":{{{children}}}}}}}"#).as_bytes())
        };
        for sound in [
            "",
            r#""0":{"Children":{"members":{"Children":{"a":{}}}}}"#,
            r#""1":{"Children":{}}, "2":{"Children":{"roles":{"Children":{}},"enabled":{"Children":null}}}"#,
        ] {
            assert_eq!(has_keys(sound), Ok(false), "{sound}");
        }
        for custom in [
            r#""1":{"Children":{"a":{"Value":"b"}}}"#,
            r#""2":{"Children":{"users":{"Children":{"root":{}}}}}"#,
        ] {
            assert_eq!(has_keys(custom), Ok(true), "{custom}");
        }
        assert!(has_v2_keys(b"{}").is_err());
    }

    #[test]
    fn requests_of_etcd_differ_from_those_of_users() {
        let request = |method: &[u8], path: &str| {
            let request = Message::default().number(1, 7).bytes(2, method);
            request.bytes(3, path.as_bytes()).bytes(4, b"value").0
        };
        for (method, path, expected) in [
            ("PUT", "/0/version", Sender::Etcd),
            ("PUT", "/0/members/8e9e05c52164694d/attributes", Sender::Etcd),
            ("PUT", "/0/members/x/attributes", Sender::User),
            ("DELETE", "/0/version", Sender::User),
            ("PUT", "/1/a", Sender::User),
            ("SYNC", "", Sender::User),
        ] {
            let direct = request(method.as_bytes(), path);
            let nested = Message::default().number(1, 7).bytes(2, &direct).0;
            for message in [direct, nested] {
                let sender = Sender::of_v2_request(&message);
                assert_eq!(sender, Some(expected), "{method} {path}");
            }
        }
        let put = Message::default().bytes(4, &request(b"k", "v")).0;
        for other in [&*put, &[]] {
            assert_eq!(Sender::of_v2_request(other), None);
        }
    }
}
