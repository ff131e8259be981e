//! Requests of the KV service, and their conversion into etcd-client's types.

use bytes::Bytes;
use etcd_client as client;
pub use etcd_client::CompareOp as CompareOperator;
use etcd_client::{SortOrder, SortTarget};

use super::KeyRange;
use crate::protocol::RangeRequest;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PutRequest {
    pub key: Vec<u8>,
    /// Empty with `ignore_value`.
    pub value: Vec<u8>,
    /// The lease ID; 0 for none.
    pub lease: i64,
    pub prev_kv: bool,
    pub ignore_value: bool,
    pub ignore_lease: bool,
}

impl PutRequest {
    pub fn options(&self) -> client::PutOptions {
        let mut options = client::PutOptions::new().with_lease(self.lease);
        if self.prev_kv {
            options = options.with_prev_key();
        }
        if self.ignore_value {
            options = options.with_ignore_value();
        }
        if self.ignore_lease {
            options = options.with_ignore_lease();
        }
        options
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sort {
    pub target: SortTarget,
    pub order: SortOrder,
}

impl Sort {
    /// Makes the default order explicit. Otherwise etcd applies the limit first, and sorts only the
    /// remaining keys.
    #[must_use]
    pub fn explicit(self) -> Self {
        let order = match self.order {
            SortOrder::None if self.target != SortTarget::Key => SortOrder::Ascend,
            order => order,
        };
        Self { order, ..self }
    }

    /// The order to send. Ascending by key is omitted: it is the natural order, and a sort makes
    /// the server read the whole range whatever the limit.
    pub(crate) fn order_on_the_wire(self) -> SortOrder {
        match (self.target, self.order) {
            (SortTarget::Key, SortOrder::Ascend) => SortOrder::None,
            (_, order) => order,
        }
    }
}

impl Default for Sort {
    fn default() -> Self {
        Self { target: SortTarget::Key, order: SortOrder::None }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GetRequest {
    pub range: KeyRange,
    /// Maximum number of keys; 0 for no limit.
    pub limit: i64,
    /// The revision to read at; 0 for the current one.
    pub revision: i64,
    pub sort: Sort,
    /// Accepts the response of one member, which may be behind.
    pub serializable: bool,
    pub keys_only: bool,
    pub count_only: bool,
    /// Inclusive bounds on the modification revision; 0 for none.
    pub mod_revision: (i64, i64),
    /// Inclusive bounds on the creation revision; 0 for none.
    pub create_revision: (i64, i64),
}

impl GetRequest {
    pub fn of(range: KeyRange) -> Self {
        Self { range, ..Self::default() }
    }

    /// Whether `RangeStream` supports the request. It ignores a sort target without an order, which
    /// `Range` sorts in ascending order.
    pub fn is_streamable(&self) -> bool {
        self.sort.target == client::SortTarget::Key
            && self.sort.order != client::SortOrder::Descend
            && !self.has_bounds()
    }

    /// Whether it has bounds on revisions. The count in a response ignores them.
    pub fn has_bounds(&self) -> bool {
        self.create_revision != (0, 0) || self.mod_revision != (0, 0)
    }

    pub fn options(&self) -> client::GetOptions {
        let mut options = client::GetOptions::new()
            .with_limit(self.limit)
            .with_revision(self.revision)
            .with_sort(self.sort.target, self.sort.order)
            .with_min_mod_revision(self.mod_revision.0)
            .with_max_mod_revision(self.mod_revision.1)
            .with_min_create_revision(self.create_revision.0)
            .with_max_create_revision(self.create_revision.1);
        if let Some(end) = self.range.end() {
            options = options.with_range(end);
        }
        if self.serializable {
            options = options.with_serializable();
        }
        if self.keys_only {
            options = options.with_keys_only();
        }
        if self.count_only {
            options = options.with_count_only();
        }
        options
    }
}

impl From<&GetRequest> for RangeRequest {
    fn from(request: &GetRequest) -> Self {
        let bytes = Bytes::copy_from_slice;
        Self {
            key: bytes(request.range.key()),
            range_end: bytes(request.range.end().unwrap_or_default()),
            limit: request.limit,
            revision: request.revision,
            sort_order: request.sort.order_on_the_wire() as i32,
            sort_target: request.sort.target as i32,
            serializable: request.serializable,
            keys_only: request.keys_only,
            count_only: request.count_only,
            min_mod_revision: request.mod_revision.0,
            max_mod_revision: request.mod_revision.1,
            min_create_revision: request.create_revision.0,
            max_create_revision: request.create_revision.1,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeleteRequest {
    pub range: KeyRange,
    pub prev_kv: bool,
}

impl DeleteRequest {
    pub fn options(&self) -> client::DeleteOptions {
        let mut options = client::DeleteOptions::new();
        if let Some(end) = self.range.end() {
            options = options.with_range(end);
        }
        if self.prev_kv {
            options = options.with_prev_key();
        }
        options
    }
}

/// Removes the history before a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CompactRequest {
    pub revision: i64,
    /// Waits until the old revisions are removed from the database.
    pub physical: bool,
}

/// The property that a condition compares, and the expected value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CompareTarget {
    /// Number of writes since the key was created; 0 if it does not exist.
    Version(i64),
    /// 0 if the key does not exist.
    CreateRevision(i64),
    /// 0 if the key does not exist.
    ModRevision(i64),
    Value(Vec<u8>),
    /// The lease ID; 0 for none.
    Lease(i64),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compare {
    pub key: Vec<u8>,
    pub operator: CompareOperator,
    pub target: CompareTarget,
}

impl Compare {
    /// Holds if the key does not exist or was not written after this revision.
    pub fn unchanged_since(key: &[u8], revision: i64) -> Self {
        Self {
            key: key.to_vec(),
            operator: CompareOperator::Less,
            target: CompareTarget::ModRevision(revision.saturating_add(1)),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operation {
    Put(PutRequest),
    Get(GetRequest),
    Delete(DeleteRequest),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TxnRequest {
    /// All must hold for `success`.
    pub compares: Vec<Compare>,
    pub success: Vec<Operation>,
    pub failure: Vec<Operation>,
}

impl TxnRequest {
    /// Whether a branch has a put or a deletion.
    pub fn has_writes(&self) -> bool {
        self.success
            .iter()
            .chain(&self.failure)
            .any(|operation| !matches!(operation, Operation::Get(_)))
    }
}

impl From<&Compare> for client::Compare {
    fn from(compare: &Compare) -> Self {
        let key = compare.key.as_slice();
        let operator = compare.operator;
        match &compare.target {
            CompareTarget::Version(version) => Self::version(key, operator, *version),
            CompareTarget::CreateRevision(rev) => Self::create_revision(key, operator, *rev),
            CompareTarget::ModRevision(rev) => Self::mod_revision(key, operator, *rev),
            CompareTarget::Value(value) => Self::value(key, operator, value.as_slice()),
            CompareTarget::Lease(lease) => Self::lease(key, operator, *lease),
        }
    }
}

impl From<&Operation> for client::TxnOp {
    fn from(operation: &Operation) -> Self {
        match operation {
            Operation::Put(put) => {
                Self::put(put.key.as_slice(), put.value.as_slice(), Some(put.options()))
            }
            Operation::Get(get) => Self::get(get.range.key(), Some(get.options())),
            Operation::Delete(delete) => Self::delete(delete.range.key(), Some(delete.options())),
        }
    }
}

impl From<&TxnRequest> for client::Txn {
    fn from(txn: &TxnRequest) -> Self {
        fn all<'a, T, U: From<&'a T>>(items: &'a [T]) -> Vec<U> {
            items.iter().map(U::from).collect()
        }
        let mut request = Self::new();
        // Set each part once and in this order, because etcd-client panics otherwise.
        if !txn.compares.is_empty() {
            request = request.when(all::<_, client::Compare>(&txn.compares));
        }
        if !txn.success.is_empty() {
            request = request.and_then(all::<_, client::TxnOp>(&txn.success));
        }
        if !txn.failure.is_empty() {
            request = request.or_else(all::<_, client::TxnOp>(&txn.failure));
        }
        request
    }
}
