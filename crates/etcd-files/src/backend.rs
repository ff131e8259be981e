use serde_json::Value as Json;

use crate::protobuf::{self, Value};
use crate::{Damage, Database, Record, Revision};

/// The keys in the `meta` bucket that store a compaction revision.
pub(crate) const COMPACTION_KEYS: [&str; 2] = ["scheduledCompactRev", "finishedCompactRev"];

/// An etcd member's database. Decodes its buckets into keys, leases, members, users and roles.
#[derive(Clone, Copy, Debug)]
pub struct Backend<'a> {
    database: Database<'a>,
}

/// A member of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Member ID.
    pub id: u64,
    /// Name; empty before the member has started for the first time.
    pub name: String,
    /// URLs for other members.
    pub peer_urls: Vec<String>,
    /// URLs for clients.
    pub client_urls: Vec<String>,
    /// Whether the member has no vote.
    pub is_learner: bool,
}

/// A lease, which deletes its keys when it expires.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Lease {
    /// Lease ID.
    pub id: i64,
    /// Time to live that was requested, in seconds.
    pub ttl: i64,
    /// Time to live that was left at the last checkpoint, in seconds; 0 without a checkpoint.
    pub remaining_ttl: i64,
}

/// An active alarm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Alarm {
    /// ID of the member.
    pub member: u64,
    /// Type: 1 is `NOSPACE`, 2 is `CORRUPT`.
    pub kind: i32,
}

/// A user.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct User {
    /// Name.
    pub name: String,
    /// Names of the roles.
    pub roles: Vec<String>,
    /// Hash of the password; none for a user without a password.
    pub password_hash: Option<PasswordHash>,
}

/// The bcrypt hash of a password. `Debug` does not show it.
#[derive(Clone, PartialEq, Eq)]
pub struct PasswordHash(String);

impl PasswordHash {
    /// The hash as text.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl std::fmt::Debug for PasswordHash {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("PasswordHash(..)")
    }
}

/// A role.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Role {
    /// Name.
    pub name: String,
    /// Permissions. Several can cover the same keys.
    pub permissions: Vec<Permission>,
}

/// A permission of a role.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Permission {
    /// Type: 0 is `READ`, 1 is `WRITE`, 2 is `READWRITE`.
    pub kind: i32,
    /// The key, or the first key of the range.
    pub key: Vec<u8>,
    /// End of the range; empty for one key.
    pub range_end: Vec<u8>,
}

impl<'a> Backend<'a> {
    /// Finds the latest transaction in the content of a snapshot or a member's `db` file.
    pub fn parse(file: &'a [u8]) -> Result<Self, Damage> {
        let database = Database::parse(file)?;
        match database.bucket("key")? {
            Some(_) => Ok(Self { database }),
            None => Err(Damage::of_file("the database does not belong to etcd")),
        }
    }

    /// Wraps a database that may be damaged, without checking that it belongs to etcd.
    pub(crate) fn of_damaged(database: Database<'a>) -> Self {
        Self { database }
    }

    /// The underlying bbolt database.
    pub fn database(&self) -> &Database<'a> {
        &self.database
    }

    /// All changes of keys since the last compaction, in the order of their revisions.
    pub fn records(&self) -> impl Iterator<Item = Result<Record<'a>, Damage>> + use<'a> {
        self.decode("key", Record::decode)
    }

    /// The members of the cluster.
    pub fn members(&self) -> Result<Vec<Member>, Damage> {
        self.decode("members", Member::decode).collect()
    }

    /// The leases.
    pub fn leases(&self) -> impl Iterator<Item = Result<Lease, Damage>> + use<'a> {
        self.decode("lease", Lease::decode)
    }

    /// The active alarms.
    pub fn alarms(&self) -> Result<Vec<Alarm>, Damage> {
        self.decode("alarm", Alarm::decode).collect()
    }

    /// The users.
    pub fn users(&self) -> impl Iterator<Item = Result<User, Damage>> + use<'a> {
        self.decode("authUsers", User::decode)
    }

    /// The roles.
    pub fn roles(&self) -> impl Iterator<Item = Result<Role, Damage>> + use<'a> {
        self.decode("authRoles", Role::decode)
    }

    /// Whether clients must log in.
    pub fn is_auth_enabled(&self) -> Result<bool, Damage> {
        Ok(self.value("auth", "authEnabled")? == Some(&[1]))
    }

    /// Version of the cluster, for example `3.6.0`. A new cluster has none until its members agree
    /// on one.
    pub fn cluster_version(&self) -> Result<Option<String>, Damage> {
        let version = self.value("cluster", "clusterVersion")?;
        Ok(version.map(text))
    }

    /// Version of the storage format, for example `3.6.0`; none before etcd 3.6.
    pub fn storage_version(&self) -> Result<Option<String>, Damage> {
        let version = self.value("meta", "storageVersion")?;
        Ok(version.map(text))
    }

    /// Index of the last log entry that the database has applied; 0 if there is none.
    pub fn applied_index(&self) -> Result<u64, Damage> {
        let index = self.value("meta", "consistent_index")?;
        let index = index.and_then(<[u8]>::first_chunk);
        Ok(index.copied().map_or(0, u64::from_be_bytes))
    }

    /// Term of the last entry that the database has applied. etcd 3.4 does not keep it up to date.
    pub fn applied_term(&self) -> Result<Option<u64>, Damage> {
        let term = self.value("meta", "term")?.and_then(<[u8]>::first_chunk);
        Ok(term.copied().map(u64::from_be_bytes).filter(|it| *it > 0))
    }

    /// The current revision: the latest change or the last compaction, whichever is later.
    pub fn revision(&self) -> Result<i64, Damage> {
        let latest = self.latest_revision()?.main.max(1);
        Ok(latest.max(self.compact_revision()?))
    }

    /// Revision of the last compaction; 0 if there was none.
    pub fn compact_revision(&self) -> Result<i64, Damage> {
        let mut latest = 0;
        for name in COMPACTION_KEYS {
            let revision = self.value("meta", name)?.and_then(Revision::decode);
            latest = latest.max(revision.map_or(0, |(revision, _)| revision.main));
        }
        Ok(latest)
    }

    /// Revision of the last stored change; 0.0 if the database contains no changes.
    pub fn latest_revision(&self) -> Result<Revision, Damage> {
        let Some(keys) = self.database.bucket("key")? else {
            return Ok(Revision::default());
        };
        let (_, leaf) = keys.last_leaf()?;
        match leaf.entries().last() {
            Some((key, _)) => match Revision::decode(key) {
                Some((revision, _)) => Ok(revision),
                None => Err(keys.undecodable(leaf.page(), key)),
            },
            None => Ok(Revision::default()),
        }
    }

    pub(crate) fn value(&self, bucket: &str, key: &str) -> Result<Option<&'a [u8]>, Damage> {
        match self.database.bucket(bucket)? {
            Some(bucket) => bucket.get(key.as_bytes()),
            None => Ok(None),
        }
    }

    /// Decodes the entries of a bucket. A missing bucket counts as empty, because older etcd
    /// versions lack some buckets.
    pub(crate) fn decode<T>(
        &self,
        bucket: &str,
        decode: fn(&'a [u8], &'a [u8]) -> Option<T>,
    ) -> impl Iterator<Item = Result<T, Damage>> + use<'a, T> {
        let (bucket, damage) = match self.database.bucket(bucket) {
            Ok(bucket) => (bucket, None),
            Err(damage) => (None, Some(Err(damage))),
        };
        bucket.into_iter().flat_map(move |it| it.decode(decode)).chain(damage)
    }
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

impl Member {
    fn decode(_: &[u8], value: &[u8]) -> Option<Self> {
        Self::from_json(&serde_json::from_slice(value).ok()?)
    }

    pub(crate) fn from_json(member: &Json) -> Option<Self> {
        let urls = |name: &str| {
            member
                .get(name)
                .and_then(Json::as_array)
                .into_iter()
                .flatten()
                .filter_map(Json::as_str)
                .map(str::to_owned)
                .collect()
        };
        let name = member.get("name").and_then(Json::as_str);
        Some(Self {
            id: member.get("id")?.as_u64()?,
            name: name.unwrap_or_default().to_owned(),
            peer_urls: urls("peerURLs"),
            client_urls: urls("clientURLs"),
            is_learner: member.get("isLearner") == Some(&Json::Bool(true)),
        })
    }
}

impl Lease {
    fn decode(_: &[u8], value: &[u8]) -> Option<Self> {
        let mut lease = Self::default();
        protobuf::fields(value, |number, value| match (number, value) {
            (1, Value::Number(id)) => lease.id = id.cast_signed(),
            (2, Value::Number(seconds)) => lease.ttl = seconds.cast_signed(),
            (3, Value::Number(seconds)) => lease.remaining_ttl = seconds.cast_signed(),
            _ => (),
        })?;
        Some(lease)
    }
}

impl Alarm {
    /// Whether the type is `CORRUPT`.
    pub fn is_corrupt(&self) -> bool {
        self.kind == 2
    }

    /// Decodes the entry's key, because etcd stores an alarm as a key without a value.
    pub(crate) fn decode(key: &[u8], _: &[u8]) -> Option<Self> {
        let mut alarm = Self::default();
        protobuf::fields(key, |number, value| match (number, value) {
            (1, Value::Number(member)) => alarm.member = member,
            (2, Value::Number(kind)) => alarm.kind = kind as i32,
            _ => (),
        })?;
        Some(alarm)
    }
}

impl User {
    fn decode(_: &[u8], value: &[u8]) -> Option<Self> {
        let mut user = Self::default();
        let mut options = &[][..];
        protobuf::fields(value, |number, value| match (number, value) {
            (1, Value::Bytes(name)) => user.name = text(name),
            (2, Value::Bytes(hash)) if !hash.is_empty() => {
                user.password_hash = Some(PasswordHash(text(hash)));
            }
            (3, Value::Bytes(role)) => user.roles.push(text(role)),
            (4, Value::Bytes(bytes)) => options = bytes,
            _ => (),
        })?;
        // Drop the hash of a `no_password` user: etcd 3.4 stores a new password for that user, but
        // never accepts it.
        protobuf::fields(options, |number, value| {
            if matches!((number, value), (1, Value::Number(1..))) {
                user.password_hash = None;
            }
        })?;
        Some(user)
    }
}

impl Role {
    fn decode(_: &[u8], value: &[u8]) -> Option<Self> {
        let mut name = String::new();
        let mut permissions = Vec::new();
        protobuf::fields(value, |number, value| match (number, value) {
            (1, Value::Bytes(bytes)) => name = text(bytes),
            (2, Value::Bytes(bytes)) => permissions.push(Permission::decode(bytes)),
            _ => (),
        })?;
        let permissions = permissions.into_iter().collect::<Option<_>>()?;
        Some(Self { name, permissions })
    }
}

impl Permission {
    fn decode(value: &[u8]) -> Option<Self> {
        let mut permission = Self::default();
        protobuf::fields(value, |number, value| match (number, value) {
            (1, Value::Number(kind)) => permission.kind = kind as i32,
            (2, Value::Bytes(key)) => permission.key = key.to_vec(),
            (3, Value::Bytes(end)) => permission.range_end = end.to_vec(),
            _ => (),
        })?;
        Some(permission)
    }
}

/// The buckets whose entries have a known format: `key`, and the buckets that [`is_decodable`]
/// checks.
pub(crate) const KNOWN_BUCKETS: [&[u8]; 7] =
    [b"key", b"members", b"lease", b"alarm", b"authUsers", b"authRoles", b"meta"];

/// Whether an entry has the format of its bucket. Entries that later versions of etcd may add are
/// accepted.
pub(crate) fn is_decodable(bucket: &[u8], key: &[u8], value: &[u8]) -> bool {
    match (bucket, key) {
        (b"members", _) => Member::decode(key, value).is_some(),
        (b"lease", _) => key.len() == 8 && Lease::decode(key, value).is_some(),
        (b"alarm", _) => Alarm::decode(key, value).is_some(),
        (b"authUsers", _) => User::decode(key, value).is_some(),
        (b"authRoles", _) => protobuf::fields(value, |_, _| ()).is_some(),
        (b"meta", b"scheduledCompactRev" | b"finishedCompactRev") => {
            Revision::decode(value).is_some()
        }
        (b"meta", b"consistent_index" | b"term") => value.len() == 8,
        _ => true,
    }
}
