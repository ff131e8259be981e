//! The content of a change file: the line `etcdtool-changes 1`, followed by the protobuf message
//! [`Content`]. It has one [`ReceivedRevision`] for each revision, in order, with the events as a
//! watch of all keys sends them. Times are Unix milliseconds, unless a field says otherwise.

use std::collections::BTreeMap;

use anyhow::Context as _;
use bytes::Bytes;
use etcdtool_client::Result;
use etcdtool_client::base::files::{Encoder, Encoding, Form};
use etcdtool_client::watch::Event;
use prost::Message;
use prost::encoding::{WireType, encode_key, encode_varint};
use ring::digest::{self, SHA256};

use super::name::ChangeFile;

const FORMAT: &[u8] = b"etcdtool-changes ";
/// The format version, with its newline. Increase it when an older release would misread the file.
const VERSION: &[u8] = b"1\n";

/// The message in a change file. The first fields repeat the file name, because encryption does not
/// protect the name.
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
    /// The time of the snapshot that the file names, in Unix seconds; 0 for none.
    #[prost(int64, tag = "5")]
    snapshot: i64,
    /// Each is a [`ReceivedRevision`]. Decoded ones need ten times the memory, so only one is
    /// decoded at a time.
    #[prost(bytes = "bytes", repeated, tag = "6")]
    revisions: Vec<Bytes>,
    /// The granted TTLs of the leases in the events, for the leases that still existed at the
    /// lookup.
    #[prost(btree_map = "int64, int64", tag = "7")]
    pub ttls: BTreeMap<i64, i64>,
    /// The changes in the cluster's list of leases: the time to live of a new one, and 0 for one
    /// that has ended.
    #[prost(btree_map = "int64, int64", tag = "8")]
    pub listed: BTreeMap<i64, i64>,
}

/// The lease fields of a [`Content`].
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
    /// When the revision was received, or an earlier time at which the cluster is known to have had
    /// it.
    #[prost(int64, tag = "2")]
    pub time: i64,
    /// For a revision that was received late, the earliest time at which it can have been written;
    /// 0 otherwise.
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

    /// Decodes a change file. Returns `None` if it has a newer format, and an error with the reason
    /// if it is damaged.
    pub fn parse(
        file: &ChangeFile,
        bytes: Bytes,
    ) -> Option<std::result::Result<Self, &'static str>> {
        let Some(rest) = bytes.strip_prefix(FORMAT) else {
            return Some(Err("it is not a change file"));
        };
        let message = bytes.slice_ref(rest.strip_prefix(VERSION)?);
        Some(match Self::decode(message) {
            Ok(content) if content.fits(file) => Ok(content),
            Ok(_) => Err("its content does not match its name"),
            Err(_) => Err("it cannot be decoded"),
        })
    }

    pub fn revisions(&self) -> impl Iterator<Item = ReceivedRevision> {
        // `fits` has already decoded every revision, so `map_while` drops none.
        self.revisions.iter().cloned().map_while(|bytes| ReceivedRevision::decode(bytes).ok())
    }

    fn fits(&self, file: &ChangeFile) -> bool {
        let head = |it: &Self| (it.cluster, it.parent, it.after, it.until, it.snapshot);
        let is_whole = |it: &ReceivedRevision| {
            let has_revision =
                |event: &Event| event.kv.as_ref().is_some_and(|kv| kv.mod_revision == it.revision);
            !it.events.is_empty() && it.events.iter().all(has_revision)
        };
        let whole = self.revisions().take_while(is_whole).map(|it| it.revision);
        head(self) == head(&Self::head(file))
            && i64::try_from(self.revisions.len()).ok() == file.last.checked_sub(file.after)
            && whole.eq((file.after..=file.last).skip(1))
    }
}

/// A revision's events in encoded form. Decoded events need ten times the memory and keep the
/// connection's buffers alive.
#[derive(Default)]
pub struct EncodedEvents(Vec<u8>);

impl EncodedEvents {
    pub fn add(&mut self, event: &Event) {
        prost::encoding::message::encode(4, event, &mut self.0);
    }

    /// Computes the [`ChangeFile::fingerprint`] for a file of this form. The name of an encrypted
    /// file is readable, so its hash leaves out the values; otherwise it could confirm a guess.
    pub fn fingerprint(&self, form: Form) -> u32 {
        let mut rest = self.0.as_slice();
        let mut hash = digest::Context::new(&SHA256);
        while rest.split_off_first().is_some()
            && let Ok(mut event) = Event::decode_length_delimited(&mut rest)
        {
            if form.is_encrypted
                && let Some(kv) = &mut event.kv
            {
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
    /// Appends a revision. `head` holds its number and times, and must have no events.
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

    /// Encodes the batch, sets the ID and the form in `file`, and returns the bytes to store.
    pub(crate) fn seal(
        self,
        file: &mut ChangeFile,
        SavedLeases { ttls, listed }: SavedLeases,
        encoding: &Encoding,
    ) -> Result<Vec<u8>> {
        let head = Content { ttls, listed, ..Content::head(file) };
        let head = [FORMAT, VERSION, &head.encode_to_vec()].concat();
        let mut encoder = Encoder::new(encoding)?;
        let mut bytes =
            encoder.add(head).context("compressing or encrypting the changes failed")?;
        bytes.extend(encoder.add(self.0).context("compressing or encrypting the changes failed")?);
        bytes.extend(encoder.finish().context("compressing or encrypting the changes failed")?);
        file.id = id_of(&bytes);
        file.form = encoding.form();
        Ok(bytes)
    }
}

pub(super) fn id_of(bytes: &[u8]) -> u64 {
    let hash = digest::digest(&SHA256, bytes);
    u64::from_be_bytes(hash.as_ref().first_chunk().copied().unwrap_or_default())
}
