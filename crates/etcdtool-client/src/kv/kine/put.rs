//! Writes to kine. Some versions refuse a plain write (kine 0.14.3's pkg/server/kv.go, `Put`), and
//! others confirm it but keep the old value (0.14.12's pkg/server/put.go, `Put`). The transaction
//! that the API server uses works on all.

use etcd_client::proto::{PbPutResponse, PbResponseHeader, PbTxnRequest, PbTxnResponse};
use etcd_client::{Compare, CompareOp, PutOptions, Txn, TxnOp};
use prost::Message;

use super::Result;
use crate::Error;
use crate::base::error::{Kind, Reason};
use crate::connection::Connection;
use crate::connection::call::call_error::{CallError, Failure};
use crate::kv::KeyRange;
use crate::rpc;

/// The put is retried up to this limit, because it fails if another client changes the key
/// meanwhile.
const MAX_ATTEMPTS: usize = 20;

#[derive(Clone, PartialEq, Message)]
pub(super) struct PutRequest {
    #[prost(bytes = "vec", tag = "1")]
    key: Vec<u8>,
    #[prost(bytes = "vec", tag = "2")]
    value: Vec<u8>,
    #[prost(int64, tag = "3")]
    lease: i64,
    #[prost(bool, tag = "4")]
    prev_kv: bool,
    #[prost(bool, tag = "5")]
    ignore_value: bool,
    #[prost(bool, tag = "6")]
    ignore_lease: bool,
}

impl Connection {
    /// Emulates a put with a transaction. `was_confirmed` is true if kine has already confirmed the
    /// plain put.
    pub(super) async fn put_to_kine(
        &self,
        put: PutRequest,
        was_confirmed: bool,
    ) -> Result<PbPutResponse> {
        if put.ignore_value || put.ignore_lease {
            return Err(self.missing(rpc::PUT));
        }

        let key = KeyRange::single(put.key.clone());
        for _ in 0..MAX_ATTEMPTS {
            let mut read = self.page(&key, key.key(), 0, 0, false).await?;
            let current = read.kvs.pop();
            let revision = current.as_ref().map_or(0, |kv| kv.mod_revision);
            let is_written =
                current.as_ref().is_some_and(|kv| kv.value == put.value && kv.lease == put.lease);
            if was_confirmed && is_written {
                let mut prev_kv = None;
                if put.prev_kv {
                    prev_kv = self.page(&key, key.key(), revision - 1, 0, false).await?.kvs.pop();
                }
                let header = read.header.map(|header| PbResponseHeader { revision, ..header });
                return Ok(PbPutResponse { header, prev_kv });
            }

            let options = PutOptions::new().with_lease(put.lease);
            let on_conflict =
                if current.is_some() { vec![TxnOp::get(key.key(), None)] } else { Vec::new() };
            let txn = Txn::new()
                .when([Compare::mod_revision(key.key(), CompareOp::Equal, revision)])
                .and_then([TxnOp::put(key.key(), &*put.value, Some(options))])
                .or_else(on_conflict);
            let done: PbTxnResponse = self.ask_kine(rpc::TXN, PbTxnRequest::from(txn)).await?;
            if done.succeeded {
                let prev_kv = if put.prev_kv { current } else { None };
                return Ok(PbPutResponse { header: done.header, prev_kv });
            }
        }

        let error = Error::new(
            Kind::ConditionNotMet,
            "the key was not written: another client keeps changing it",
        );
        Err(CallError::local(rpc::PUT, Failure::Local(error.with_reason(Reason::Conflict))))
    }
}
