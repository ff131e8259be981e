//! Transactions of many writes that can be split.

use std::collections::HashSet;
use std::ops::Range;

use etcd_client::proto::{
    PbCompare, PbDeleteResponse, PbKeyValue, PbRangeResponse, PbResponseHeader, PbTxnOpRequest,
    PbTxnOpResponse, PbTxnRequest, PbTxnRequestOp, PbTxnResponse,
};
use etcd_client::{CompareOp, PutOptions, Txn, TxnOp};
use prost::Message;
use prost::encoding::{WireType, encode_key, encode_varint, int64};

use crate::Error;
use crate::base::error::ServerError;
use crate::connection::Connection;
use crate::connection::call::call_error::CallError;
use crate::kv::{Compare, DeleteRequest, GetRequest, KeyRange};
use crate::rpc;

/// The servers' default limit on a transaction's operations, and on its conditions. With nesting,
/// the counts of all levels are added up.
pub const OPERATIONS: usize = 128;
/// How many writes a nested [`Batch`] can have under the default limit: one at the top level, and
/// 63 groups of 64.
pub const NESTED_OPERATIONS: usize = 1 + 63 * 64;

/// The fields of etcd's `RequestOp`.
const PUT: u32 = 2;
const DELETE_RANGE: u32 = 3;
const NESTED_TXN: u32 = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write<'a> {
    Put {
        key: &'a [u8],
        value: &'a [u8],
        /// The lease ID; 0 for none.
        lease: i64,
    },
    Delete {
        key: &'a [u8],
    },
}

impl<'a> Write<'a> {
    pub fn key(&self) -> &'a [u8] {
        match self {
            Self::Put { key, .. } | Self::Delete { key } => key,
        }
    }

    pub fn size(&self) -> usize {
        match self {
            Self::Put { key, value, .. } => key.len() + value.len(),
            Self::Delete { key } => key.len(),
        }
    }

    /// The write as etcd's `RequestOp`. etcd-client would copy the key and the value into several
    /// allocations first.
    fn encode(&self) -> Vec<u8> {
        let (number, key, value, lease) = match *self {
            Self::Put { key, value, lease } => (PUT, key, value, lease),
            Self::Delete { key } => (DELETE_RANGE, key, &[][..], 0),
        };
        // The key is field 1 of both requests. Empty fields are left out.
        let fields = [(1, key), (2, value)].into_iter().filter(|(_, bytes)| !bytes.is_empty());
        let lease = (lease != 0).then_some(lease);
        let size = fields.clone().map(|(_, bytes)| field_size(bytes.len())).sum::<usize>()
            + lease.map_or(0, |lease| int64::encoded_len(3, &lease));
        let mut operation = Vec::with_capacity(field_size(size));
        begin_field(number, size, &mut operation);
        for (number, bytes) in fields {
            begin_field(number, bytes.len(), &mut operation);
            operation.extend_from_slice(bytes);
        }
        if let Some(lease) = lease {
            int64::encode(3, &lease, &mut operation);
        }
        operation
    }
}

/// The encoded size of a field with `content` bytes. The field number must be below 16.
fn field_size(content: usize) -> usize {
    1 + prost::length_delimiter_len(content) + content
}

fn begin_field(number: u32, size: usize, out: &mut Vec<u8>) {
    encode_key(number, WireType::LengthDelimited, out);
    encode_varint(size as u64, out);
}

impl From<&Write<'_>> for TxnOp {
    fn from(write: &Write<'_>) -> Self {
        match *write {
            Write::Put { key, value, lease } => {
                Self::put(key, value, Some(PutOptions::new().with_lease(lease)))
            }
            Write::Delete { key } => Self::delete(key, None),
        }
    }
}

/// etcd's `TxnRequest` with pre-encoded writes, so that each write is copied in one go and its size
/// is computed once.
#[derive(Clone, PartialEq, Message)]
struct WriteRequest {
    #[prost(message, repeated, tag = "1")]
    compare: Vec<PbCompare>,
    #[prost(bytes = "vec", repeated, tag = "2")]
    success: Vec<Vec<u8>>,
}

impl WriteRequest {
    /// Replaces the first two conditions with conditions on `key`: one that never holds, and one
    /// that pads the request to `size` bytes. The padding alone could equal the key's value.
    fn disable_and_pad(&mut self, key: &[u8], size: usize) {
        // Measure with too much padding, because its length prefixes grow with it.
        self.disable(key, size);
        let excess = self.encoded_len() - size;
        self.disable(key, size.saturating_sub(excess));
    }

    fn disable(&mut self, key: &[u8], padding: usize) {
        let never = etcd_client::Compare::mod_revision(key, CompareOp::Equal, -1);
        let padding = etcd_client::Compare::value(key, CompareOp::Equal, vec![0; padding]);
        let conditions = PbTxnRequest::from(Txn::new().when([never, padding])).compare;
        let end = self.compare.len().min(conditions.len());
        self.compare.splice(..end, conditions);
    }
}

/// etcd's `TxnResponse` without the responses of the writes.
#[derive(Clone, PartialEq, Message)]
struct WriteResponse {
    #[prost(message, optional, tag = "1")]
    header: Option<PbResponseHeader>,
    #[prost(bool, tag = "2")]
    succeeded: bool,
}

/// Entries of one transaction: all are written if all conditions hold, else none.
#[derive(Clone, Debug, Default)]
pub struct Batch {
    txn: WriteRequest,
    /// Number of conditions that belong to no entry. They come first.
    guard: usize,
    /// Number of conditions and writes of each entry.
    entries: Vec<(usize, usize)>,
    bytes: usize,
}

impl Batch {
    /// Creates a batch with conditions that apply to all entries. Both halves keep them when the
    /// batch is split.
    pub fn guarded(conditions: &[Compare]) -> Self {
        let mut batch = Self::default();
        batch.append(conditions, &[]);
        batch.guard = conditions.len();
        batch
    }

    /// Like [`Self::guarded`], and also requires that no key in the `ranges` was written after the
    /// revision. Such a condition does not notice a deletion.
    pub fn unwritten_since(revision: i64, ranges: &[KeyRange], conditions: &[Compare]) -> Self {
        let mut batch = Self::guarded(conditions);
        for range in ranges {
            let condition =
                etcd_client::Compare::from(&Compare::unchanged_since(range.key(), revision));
            let condition = condition.with_range(range.end().unwrap_or_default());
            let part = PbTxnRequest::from(Txn::new().when([condition]));
            batch.bytes += part.encoded_len();
            batch.txn.compare.extend(part.compare);
        }
        batch.guard += ranges.len();
        batch
    }

    /// Like [`Self::guarded`], with an entry that deletes each key. With `prev_kv`, the response
    /// has the deleted keys and their values.
    pub fn deleting(conditions: &[Compare], keys: &[Vec<u8>], prev_kv: bool) -> Self {
        let mut batch = Self::guarded(conditions);
        for key in keys {
            let request = DeleteRequest { range: KeyRange::single(key.as_slice()), prev_kv };
            let delete = TxnOp::delete(key.as_slice(), Some(request.options()));
            batch.txn.success.push(PbTxnRequestOp { request: Some(delete.into()) }.encode_to_vec());
            batch.entries.push((0, 1));
        }
        batch.bytes = batch.txn.encoded_len();
        batch
    }

    /// Adds an entry. Its writes stay in one transaction when the batch is split.
    pub fn add(&mut self, conditions: &[Compare], writes: &[Write<'_>]) {
        self.append(conditions, writes);
        self.entries.push((conditions.len(), writes.len()));
    }

    fn append(&mut self, conditions: &[Compare], writes: &[Write<'_>]) {
        if !conditions.is_empty() {
            let conditions: Vec<_> = conditions.iter().map(etcd_client::Compare::from).collect();
            let part = PbTxnRequest::from(Txn::new().when(conditions));
            self.bytes += part.encoded_len();
            self.txn.compare.extend(part.compare);
        }
        for write in writes {
            let operation = write.encode();
            self.bytes += field_size(operation.len());
            self.txn.success.push(operation);
        }
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// The operation count that etcd would check against its limit after adding these conditions
    /// and writes.
    pub fn operations_with(&self, conditions: usize, writes: usize) -> usize {
        let WriteRequest { compare, success } = &self.txn;
        (compare.len() + conditions).max(success.len() + writes)
    }

    pub fn split_off_half(&mut self) -> Self {
        let entries = self.entries.split_off(self.len() / 2);
        let mut conditions = self.guard;
        let mut writes = 0;
        for (its_conditions, its_writes) in &self.entries {
            conditions += its_conditions;
            writes += its_writes;
        }
        let mut compare: Vec<_> = self.txn.compare.iter().take(self.guard).cloned().collect();
        compare.extend(self.txn.compare.split_off(conditions));
        let txn = WriteRequest { compare, success: self.txn.success.split_off(writes) };
        self.bytes = self.txn.encoded_len();
        Self { guard: self.guard, entries, bytes: txn.encoded_len(), txn }
    }

    /// Whether nesting brings the writes below the servers' default limit. Conditions cannot be
    /// nested.
    fn wants_nesting(&self) -> bool {
        let writes = self.txn.success.len();
        writes > OPERATIONS && self.txn.compare.len() <= writes / 2
    }

    /// Groups the writes into nested transactions. The first write, which should be a put, stays at
    /// the top level, because many etcd versions skip the quota and the NOSPACE alarm if all puts
    /// are nested.
    fn nested(&self) -> WriteRequest {
        let mut txn = self.txn.clone();
        let writes = txn.success.split_off(1);
        let size = writes.len().isqrt() + 1;
        let group = |writes: &[Vec<u8>]| {
            let nested = WriteRequest { compare: Vec::new(), success: writes.to_vec() };
            let mut operation = Vec::new();
            prost::encoding::message::encode(NESTED_TXN, &nested, &mut operation);
            operation
        };
        txn.success.extend(writes.chunks(size).map(group));
        txn
    }

    /// This batch with a delete in place of each put, which needs the same permission but no space.
    /// The first put with each lease only loses its value, so that etcd still checks the permission
    /// for that lease, and the alarm NOSPACE.
    fn without_cost(&self) -> Self {
        let mut batch = self.clone();
        let mut leases = HashSet::new();
        for write in &mut batch.txn.success {
            if let Ok(mut operation) = PbTxnRequestOp::decode(write.as_slice())
                && let Some(PbTxnOpRequest::RequestPut(put)) = &mut operation.request
            {
                put.value.clear();
                if !leases.insert(put.lease) {
                    operation.request = Some(TxnOp::delete(put.key.as_slice(), None).into());
                }
                *write = operation.encode_to_vec();
            }
        }
        batch.bytes = batch.txn.encoded_len();
        batch
    }
}

#[derive(Clone, Copy, Debug)]
pub struct BatchAnswer {
    pub revision: i64,
    /// Whether the conditions held; else nothing was written.
    pub succeeded: bool,
}

impl Connection {
    pub async fn write(&self, batch: &Batch) -> Result<BatchAnswer, CallError> {
        self.write_txn(batch.txn.clone()).await
    }

    /// Like `write`, but nests the writes if they would exceed the servers' limit. The first write
    /// must be a put.
    pub async fn write_atomically(&self, batch: &Batch) -> Result<BatchAnswer, CallError> {
        self.write_txn(self.atomic_txn(batch).await).await
    }

    /// Like [`Self::write_atomically`] for a batch of deletions, and adds up their responses.
    /// Returns `None` if a condition does not hold.
    pub async fn delete_atomically(
        &self,
        batch: &Batch,
    ) -> Result<Option<PbDeleteResponse>, CallError> {
        let response: PbTxnResponse = self.try_call(rpc::TXN, self.atomic_txn(batch).await).await?;
        if !response.succeeded {
            return Ok(None);
        }
        let mut total = PbDeleteResponse { header: response.header, ..PbDeleteResponse::default() };
        add_deletions(response, &mut total);
        Ok(Some(total))
    }

    /// Has the server validate the transaction of [`Self::write_atomically`] without applying it.
    /// `key` is any key that the user may read.
    ///
    /// etcd charges the puts of any transaction to its quota, and raises NOSPACE if they do not
    /// fit. So the puts are replaced, and a condition, which is not charged, makes up their size.
    pub async fn check_atomically(&self, batch: &Batch, key: &[u8]) -> Result<(), CallError> {
        let size = self.atomic_txn(batch).await.encoded_len();
        let mut txn = self.atomic_txn(&batch.without_cost()).await;
        txn.disable_and_pad(key, size);
        let _: PbTxnResponse = self.try_call(rpc::TXN_CHECK, txn).await?;
        Ok(())
    }

    /// Whether the server is `etcd grpc-proxy --namespace`. A member refuses a condition on the
    /// empty key, but that proxy adds its prefix to the key, so the request succeeds.
    pub async fn has_namespace(&self) -> Result<bool, CallError> {
        let condition = etcd_client::Compare::version("", CompareOp::Equal, 0);
        let txn = PbTxnRequest::from(Txn::new().when([condition]));
        match self.try_call::<_, PbTxnResponse>(rpc::READING_TXN, txn).await {
            Err(error) if error.is(ServerError::EmptyKey) => Ok(false),
            answer => answer.map(|_| true),
        }
    }

    async fn atomic_txn(&self, batch: &Batch) -> WriteRequest {
        if batch.wants_nesting() && self.may_nest().await {
            batch.nested()
        } else {
            batch.txn.clone()
        }
    }

    /// Reads keys with one transaction; none stands for a key that does not exist.
    pub async fn get_each<'k>(
        &self,
        keys: impl Iterator<Item = &'k [u8]>,
    ) -> Result<Vec<Option<PbKeyValue>>, CallError> {
        let gets = keys.map(|key| TxnOp::get(key, None));
        let responses = self.read_txn(gets.collect()).await?;
        Ok(responses.map(|it| it.kvs.into_iter().next()).collect())
    }

    /// Counts the keys of a range at each of these revisions, with one transaction.
    pub async fn count_at(
        &self,
        range: &KeyRange,
        revisions: Range<i64>,
    ) -> Result<Vec<i64>, CallError> {
        let counts = revisions.map(|revision| {
            let count = GetRequest { revision, count_only: true, ..GetRequest::of(range.clone()) };
            TxnOp::get(range.key(), Some(count.options()))
        });
        let responses = self.read_txn(counts.collect()).await?;
        Ok(responses.map(|range| range.count).collect())
    }

    async fn read_txn(
        &self,
        reads: Vec<TxnOp>,
    ) -> Result<impl Iterator<Item = PbRangeResponse>, CallError> {
        let txn = PbTxnRequest::from(Txn::new().and_then(reads));
        let answer: PbTxnResponse = self.try_call(rpc::READING_TXN, txn).await?;
        Ok(answer.responses.into_iter().map(|answer| match answer.response {
            Some(PbTxnOpResponse::ResponseRange(range)) => range,
            _ => PbRangeResponse::default(),
        }))
    }

    async fn write_txn(&self, txn: WriteRequest) -> Result<BatchAnswer, CallError> {
        let answer: WriteResponse = self.try_call(rpc::TXN, txn).await?;
        Ok(BatchAnswer {
            revision: answer.header.map_or(0, |header| header.revision),
            succeeded: answer.succeeded,
        })
    }

    /// Sends a transaction. One without writes counts as a read: it is retried, and its outcome is
    /// never unknown.
    pub async fn txn(&self, txn: Txn) -> Result<PbTxnResponse, Error> {
        let request = PbTxnRequest::from(txn.clone());
        let mut operations = request.success.iter().chain(&request.failure);
        if operations.all(|it| matches!(it.request, Some(PbTxnOpRequest::RequestRange(_)))) {
            return Ok(self.try_call(rpc::TXN_WITHOUT_WRITES, request).await?);
        }
        Ok(self.kv().await?.txn(txn).await?.0)
    }

    /// Sends a transaction again until it is answered. Applying it twice must be harmless.
    pub(crate) async fn repeat_txn(&self, txn: Txn) -> Result<PbTxnResponse, Error> {
        let txn = PbTxnRequest::from(txn);
        Ok(self.try_call(rpc::TXN.repeatable(), txn).await?)
    }
}

/// Adds the deletions of a transaction, and of the transactions nested in it, to `total`.
fn add_deletions(txn: PbTxnResponse, total: &mut PbDeleteResponse) {
    for operation in txn.responses {
        match operation.response {
            Some(PbTxnOpResponse::ResponseDeleteRange(deletion)) => {
                total.deleted = total.deleted.saturating_add(deletion.deleted);
                total.prev_kvs.extend(deletion.prev_kvs);
            }
            Some(PbTxnOpResponse::ResponseTxn(nested)) => add_deletions(nested, total),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    fn batch(guard: usize, entries: usize, conditions: usize, writes: usize) -> Batch {
        let condition = Compare::unchanged_since(b"k", 1);
        let put = Write::Put { key: b"a", value: b"1", lease: -7 };
        let mut batch = Batch::guarded(&vec![condition.clone(); guard]);
        for _ in 0..entries {
            batch.add(&vec![condition.clone(); conditions], &vec![put; writes]);
        }
        batch
    }

    /// The operation count that etcd compares with its limit: the top level's count plus the count
    /// for the largest nested transaction.
    fn counted(txn: &PbTxnRequest) -> usize {
        let nested = txn.success.iter().map(|write| match &write.request {
            Some(PbTxnOpRequest::RequestTxn(txn)) => counted(txn),
            _ => 0,
        });
        txn.compare.len().max(txn.success.len()) + nested.max().unwrap_or(0)
    }

    #[test]
    fn writes_have_the_bytes_of_etcd_client() {
        let long = [7; 20_000];
        let parts: [&[u8]; 5] = [b"", b"a", &long[..127], &long[..128], &long];
        let mut writes = Vec::new();
        for (key, value) in parts.iter().flat_map(|key| parts.map(|value| (*key, value))) {
            let leases = [0, 1, -1, i64::MAX];
            writes.extend(leases.map(|lease| Write::Put { key, value, lease }));
            writes.push(Write::Delete { key });
        }
        let condition = Compare::unchanged_since(b"k", 1);
        let expected = Txn::new().when([etcd_client::Compare::from(&condition)]);
        let expected = expected.and_then(Vec::from_iter(writes.iter().map(TxnOp::from)));
        let expected = PbTxnRequest::from(expected).encode_to_vec();
        let mut batch = Batch::default();
        batch.add(&[condition], &writes);
        assert!(batch.txn.encode_to_vec() == expected);
        assert_eq!(batch.bytes(), expected.len());
    }

    #[test]
    fn both_halves_keep_the_guard_and_their_entries() {
        let mut first = batch(1, 5, 1, 2);
        let bytes = first.bytes();
        assert_eq!(bytes, first.txn.encoded_len());
        let second = first.split_off_half();
        for (half, entries) in [(&first, 2), (&second, 3)] {
            assert_eq!(half.len(), entries);
            assert_eq!(half.txn.compare.len(), 1 + entries);
            assert_eq!(half.txn.success.len(), 2 * entries);
            assert_eq!(half.bytes(), half.txn.encoded_len());
        }
    }

    #[test]
    fn check_has_the_size_and_the_operations_of_the_write_but_no_values() {
        let value = vec![7; 30_000];
        for entries in [1, 2, 64] {
            let mut batch = Batch::default();
            for _ in 0..entries {
                let put = Write::Put { key: b"b", value: &value, lease: 7 };
                batch
                    .add(&[Compare::unchanged_since(b"a", 1)], &[put, Write::Delete { key: b"a" }]);
            }

            let mut check = batch.without_cost().txn;
            check.disable_and_pad(b"a", batch.bytes());
            assert_eq!(check.encoded_len(), batch.bytes());
            assert!(check.success.iter().all(|write| write.len() < 10));
            assert_eq!(check.compare.len().max(check.success.len()), batch.operations_with(0, 0));
        }
    }

    #[test]
    fn nested_batches_stay_within_the_default_limit() {
        for writes in [OPERATIONS + 1, 2_000, 3_969, 3_970, NESTED_OPERATIONS] {
            let batch = batch(1, writes, 0, 1);
            assert!(batch.wants_nesting());
            let nested = PbTxnRequest::decode(&*batch.nested().encode_to_vec()).unwrap();
            assert!(counted(&nested) <= OPERATIONS, "{writes}");
            let first = nested.success.first().and_then(|it| it.request.as_ref());
            assert_matches!(first, Some(PbTxnOpRequest::RequestPut(_)));
        }
    }
}
