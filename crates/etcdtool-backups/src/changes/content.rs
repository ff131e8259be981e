//! The content of a file of changes: a line with the version, and a protobuf message.

use std::collections::BTreeMap;

use bytes::Bytes;
use etcdtool_client::base::error::Result;
use etcdtool_client::base::files::{Encoder, Encoding};
use etcdtool_client::watch::Event;
use prost::Message;
use prost::encoding::{WireType, encode_key, encode_varint};
use ring::digest::{self, SHA256};

use super::name::ChangeFile;

const FORMAT: &[u8] = b"etcdtool-changes ";
/// With the end of the line. It is increased when an older version would misread a file.
const VERSION: &[u8] = b"1\n";

/// The first fields repeat the name, which encryption does not protect.
#[derive(Clone, PartialEq, Message)]
pub struct Content {
    #[prost(uint64, tag = "1")]
    cluster: u64,
    #[prost(uint64, tag = "2")]
    parent: u64,
    #[prost(int64, tag = "3")]
    after: i64,
    #[prost(int64, tag = "4")]
    until: i64,
    /// Unix seconds; 0 for none.
    #[prost(int64, tag = "5")]
    snapshot: i64,
    /// Each is a [`ReceivedRevision`]. Decoded ones need ten times the memory, so only one is decoded at a time.
    #[prost(bytes = "bytes", repeated, tag = "6")]
    revisions: Vec<Bytes>,
    /// The granted time to live of the leases in the events, as far as they still existed.
    #[prost(btree_map = "int64, int64", tag = "7")]
    pub ttls: BTreeMap<i64, i64>,
    /// The changes in the cluster's list of leases: the time to live of a new one, and 0 for one that has ended.
    #[prost(btree_map = "int64, int64", tag = "8")]
    pub listed: BTreeMap<i64, i64>,
}

/// These fields of a [`Content`].
#[derive(Default)]
pub(super) struct SavedLeases {
    pub ttls: BTreeMap<i64, i64>,
    pub listed: BTreeMap<i64, i64>,
}

/// All events of a revision. Times are Unix milliseconds.
#[derive(Clone, PartialEq, Message)]
pub struct ReceivedRevision {
    #[prost(int64, tag = "1")]
    pub revision: i64,
    /// The time of receipt, or an earlier one at which the cluster had the revision.
    #[prost(int64, tag = "2")]
    pub time: i64,
    /// The earliest time at which it can have been made, if it was received late; 0 otherwise.
    #[prost(int64, tag = "3")]
    pub late_since: i64,
    #[prost(message, repeated, tag = "4")]
    pub events: Vec<Event>,
}

impl Content {
    fn head(file: &ChangeFile) -> Self {
        Self {
            cluster: file.cluster,
            parent: file.parent,
            after: file.after,
            until: file.until,
            snapshot: file.snapshot.map_or(0, |it| it.time.as_second()),
            ..Self::default()
        }
    }

    /// None if a later version has written the file, and the reason if it is damaged.
    pub fn parse(
        file: &ChangeFile,
        bytes: Bytes,
    ) -> Option<std::result::Result<Self, &'static str>> {
        let Some(rest) = bytes.strip_prefix(FORMAT) else {
            return Some(Err("it is not a file of changes"));
        };
        let message = bytes.slice_ref(rest.strip_prefix(VERSION)?);
        Some(match Self::decode(message) {
            Ok(content) if content.fits(file) => Ok(content),
            Ok(_) => Err("its content differs from its name"),
            Err(_) => Err("it cannot be decoded"),
        })
    }

    pub fn revisions(&self) -> impl Iterator<Item = ReceivedRevision> {
        // `fits` has shown that all can be decoded.
        let encoded = self.revisions.iter().cloned();
        encoded.map_while(|bytes| ReceivedRevision::decode(bytes).ok())
    }

    fn fits(&self, file: &ChangeFile) -> bool {
        let head = |it: &Self| (it.cluster, it.parent, it.after, it.until, it.snapshot);
        let is_whole = |it: &ReceivedRevision| {
            let has_revision = |event: &Event| {
                event
                    .kv
                    .as_ref()
                    .is_some_and(|kv| kv.mod_revision == it.revision)
            };
            !it.events.is_empty() && it.events.iter().all(has_revision)
        };
        let whole = self.revisions().take_while(is_whole).map(|it| it.revision);
        head(self) == head(&Self::head(file))
            && i64::try_from(self.revisions.len()).ok() == file.last.checked_sub(file.after)
            && whole.eq((file.after..=file.last).skip(1))
    }
}

/// The events of a revision as they are stored. Decoded ones need ten times the memory, and keep the buffers of the connection.
#[derive(Default)]
pub struct EncodedEvents(Vec<u8>);

impl EncodedEvents {
    pub fn add(&mut self, event: &Event) {
        prost::encoding::message::encode(4, event, &mut self.0);
    }

    /// The [`ChangeFile::mark`]. The name of an encrypted file is readable, so it must not confirm a guess of a value.
    pub fn mark(&self, hides_values: bool) -> u32 {
        let (mut rest, mut hash) = (self.0.as_slice(), digest::Context::new(&SHA256));
        while rest.split_off_first().is_some()
            && let Ok(mut event) = Event::decode_length_delimited(&mut rest)
        {
            if let Some(kv) = event.kv.as_mut().filter(|_| hides_values) {
                kv.value = vec![0; kv.value.len()].into();
            }
            hash.update(&event.encode_length_delimited_to_vec());
        }
        let start = hash.finish().as_ref().first_chunk().copied();
        u32::from_be_bytes(start.unwrap_or_default()).max(1)
    }
}

/// The revisions for the next file.
#[derive(Default)]
pub(super) struct Batch(Vec<u8>);

impl Batch {
    /// `head` has no events.
    pub(super) fn add(&mut self, head: &ReceivedRevision, events: &EncodedEvents) {
        let length = head.encoded_len() + events.0.len();
        encode_key(6, WireType::LengthDelimited, &mut self.0);
        encode_varint(length as u64, &mut self.0);
        head.encode_raw(&mut self.0);
        self.0.extend(&events.0);
    }

    pub(super) fn size(&self) -> usize {
        self.0.len()
    }

    /// Returns the bytes to store, and completes the name.
    pub(crate) fn seal(
        self,
        file: &mut ChangeFile,
        SavedLeases { ttls, listed }: SavedLeases,
        encoding: &Encoding,
    ) -> Result<Vec<u8>> {
        let head = Content {
            ttls,
            listed,
            ..Content::head(file)
        };
        let head = [FORMAT, VERSION, &head.encode_to_vec()].concat();
        let mut encoder = Encoder::new(encoding)?;
        let mut bytes = encoder.add(head).map_err(anyhow::Error::from)?;
        bytes.extend(encoder.add(self.0).map_err(anyhow::Error::from)?);
        bytes.extend(encoder.finish().map_err(anyhow::Error::from)?);
        (file.id, file.form) = (id_of(&bytes), encoding.form());
        Ok(bytes)
    }
}

pub(super) fn id_of(bytes: &[u8]) -> u64 {
    let hash = digest::digest(&SHA256, bytes);
    u64::from_be_bytes(hash.as_ref().first_chunk().copied().unwrap_or_default())
}
