//! Explains why changes do not fit into one transaction. Servers do not report their limits, so a
//! transaction is sent even if it exceeds the defaults.

use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::printable;
use etcdtool_client::kv::Write;
use etcdtool_client::{Error, Result};

/// The servers' default for `--max-request-bytes`.
pub(crate) const DEFAULT_BYTES: usize = 3 << 19;
/// Limits memory use. etcd advises against requests of more than 10 MiB.
pub(crate) const MAX_BYTES: usize = 32 << 20;
/// An upper bound for the bytes that a write needs in a request, besides its key and value.
const OVERHEAD: usize = 64;

const RAISE_BYTES: &str = "raise the servers' --max-request-bytes (1.5 MiB by default)";

/// Whether these writes certainly fit into one request to a server with the default limit.
pub fn fits_one_request<'a>(writes: impl Iterator<Item = Write<'a>>) -> bool {
    let mut size = RequestSize::default();
    writes.for_each(|write| size.add(&write));
    size.bytes <= DEFAULT_BYTES
}

/// The size of the writes of one transaction.
#[derive(Clone, Debug, Default)]
pub(crate) struct RequestSize {
    pub(crate) bytes: usize,
    /// The first key whose write alone exceeds the default limit.
    oversized: Option<Vec<u8>>,
}

impl RequestSize {
    pub(crate) fn add(&mut self, write: &Write<'_>) {
        // Count the key twice, because a condition can have it, too.
        let bytes = write.size() + write.key().len() + OVERHEAD;
        self.bytes = self.bytes.saturating_add(bytes);
        if bytes > DEFAULT_BYTES && self.oversized.is_none() {
            self.oversized = Some(write.key().to_vec());
        }
    }

    /// Says which value no default server accepts, if there is one.
    pub(crate) fn oversized(&self) -> Option<String> {
        let key = printable(self.oversized.as_ref()?);
        Some(format!("the value of '{key}' alone is too large for a request"))
    }

    /// Fails above [`MAX_BYTES`]. `split` says how to write in several transactions.
    pub(crate) fn check(&self, split: &str) -> Result<()> {
        if self.bytes <= MAX_BYTES {
            return Ok(());
        }
        let limit = format!("they need more than {} MiB", MAX_BYTES >> 20);
        Err(self.too_large(RAISE_BYTES, split).local_cause(limit))
    }

    /// Adapts the error of the transaction.
    pub(crate) fn explain(&self, error: Error, split: &str) -> Error {
        let with_proxy = || format!("{RAISE_BYTES} and any proxy's limit");
        let remedy = match error.server_error() {
            Some(ServerError::TooManyOperations) => {
                "raise the servers' --max-txn-ops, which is 128 by default".to_owned()
            }
            Some(ServerError::TooLarge) => with_proxy(),
            // A proxy has a size limit of its own, and may report it in other words.
            None if error.kind() == Kind::Failed && self.bytes > DEFAULT_BYTES => with_proxy(),
            _ if error.kind() == Kind::OutcomeUnknown => {
                return error.hint(
                    "either all changes were written or none, and they may still be applied later; --dry-run shows whether any keys differ",
                );
            }
            _ => return error,
        };
        self.too_large(&remedy, split).because(&error)
    }

    fn too_large(&self, remedy: &str, split: &str) -> Error {
        // Several transactions are no way out of an oversized value: the others would be written.
        let (problem, hint) = match self.oversized() {
            Some(oversized) => (oversized, format!("make it smaller, or {RAISE_BYTES}")),
            None => {
                let problem = "the changes do not fit into one transaction".to_owned();
                (problem, format!("{remedy}, or {split}"))
            }
        };
        Error::failed(format!("nothing was written: {problem}"))
            .with_reason(Reason::TooLarge)
            .hint(hint)
    }
}
