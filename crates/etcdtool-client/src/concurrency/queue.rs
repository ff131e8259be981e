//! The queue of the contenders for a name.

use std::time::Duration;

use etcd_client::proto::{PbKeyValue, PbRangeResponse, PbTxnOpResponse, PbTxnResponse};
use etcd_client::{SortOrder, SortTarget, Txn, TxnOp};
use tokio::time;

use super::session::Session;
use crate::base::error::{Kind, Stage};
use crate::kv::{
    Compare, CompareOperator, CompareTarget, GetRequest, KeyRange, Operation, PutRequest, Sort,
    TxnRequest,
};
use crate::watch::{DELETE, WatchRequest};
use crate::{Connection, Error, Result};

const PAUSE: Duration = Duration::from_millis(250);
/// The pause after a refusal, which usually lasts longer than a lost connection.
const PAUSE_AFTER_REFUSAL: Duration = Duration::from_secs(1);
/// The pause after refused credentials, because each attempt can cost the member a bcrypt.
const PAUSE_AFTER_DENIAL: Duration = Duration::from_secs(10);

#[derive(Clone, Debug)]
pub struct QueueEntry {
    /// `NAME/LEASE`.
    pub key: Vec<u8>,
    pub create_revision: i64,
    /// The revision at which this entry joined the queue, or reached its front.
    pub revision: i64,
    /// The key at the front of the queue when this entry joined; `None` once this entry is at the
    /// front.
    pub holder: Option<PbKeyValue>,
    prefix: Vec<u8>,
}

/// Joins the queue for `name`. The request is retried until it is answered, and finds a key that an
/// earlier attempt created.
pub async fn join(session: &Session, name: &[u8], value: &[u8]) -> Result<QueueEntry> {
    let prefix = [name, b"/"].concat();
    let key = [&prefix, format!("{:x}", session.id()).as_bytes()].concat();
    let first = GetRequest {
        limit: 1,
        sort: by_creation(SortOrder::Ascend),
        ..GetRequest::of(KeyRange::prefix(prefix.as_slice()))
    };
    let put = PutRequest {
        key: key.clone(),
        value: value.to_vec(),
        lease: session.id(),
        ..PutRequest::default()
    };
    let own = GetRequest::of(KeyRange::single(key.as_slice()));
    let request = TxnRequest {
        compares: vec![Compare {
            key: key.clone(),
            operator: CompareOperator::Equal,
            target: CompareTarget::CreateRevision(0),
        }],
        success: vec![Operation::Put(put), Operation::Get(first.clone())],
        failure: vec![Operation::Get(own), Operation::Get(first)],
    };
    let connection = session.connection().with_command_timeout();
    let answer = connection.repeat_txn(Txn::from(&request)).await?;
    queue_entry(prefix, key, answer)
}

fn by_creation(order: SortOrder) -> Sort {
    Sort { target: SortTarget::Create, order }
}

/// The lease in the key of a lock or a candidate, `NAME/LEASE_ID`.
pub fn lease_of_key(key: &[u8]) -> Option<i64> {
    let slash = key.iter().rposition(|byte| *byte == b'/')?;
    let lease = str::from_utf8(key.get(slash + 1..)?).ok()?;
    i64::from_str_radix(lease, 16).ok().filter(|id| *id != 0)
}

fn queue_entry(prefix: Vec<u8>, key: Vec<u8>, answer: PbTxnResponse) -> Result<QueueEntry> {
    let revision = answer.header.map_or(0, |header| header.revision);
    let mut ranges = answer.responses.into_iter().filter_map(|answer| match answer.response {
        Some(PbTxnOpResponse::ResponseRange(range)) => Some(range.kvs.into_iter().next()),
        _ => None,
    });
    let create_revision = if answer.succeeded {
        revision
    } else {
        let own = ranges
            .next()
            .flatten()
            .ok_or_else(|| Error::failed("the server's response has no key"))?;
        own.create_revision
    };
    let first = ranges.next().flatten();
    Ok(QueueEntry {
        key,
        create_revision,
        revision,
        holder: first.filter(|first| first.create_revision != create_revision),
        prefix,
    })
}

impl QueueEntry {
    /// Waits until this entry is at the front of the queue, failing over between members. Does not
    /// notice a lost session, but returns [`Kind::NotFound`] if the key is gone.
    pub async fn wait(&mut self, session: &Session) -> Result<()> {
        self.wait_behind(session, |_| ()).await
    }

    /// Like [`QueueEntry::wait`], and calls `on_blocker` with each key whose deletion it waits for.
    pub async fn wait_behind(
        &mut self,
        session: &Session,
        mut on_blocker: impl FnMut(&PbKeyValue),
    ) -> Result<()> {
        let mut connection = session.connection().clone();
        while self.holder.is_some() {
            if let Err(error) = Box::pin(self.wait_through(&connection, &mut on_blocker)).await {
                if !is_transient(&error) {
                    return Err(error);
                }
                connection = retry_after(&error, session, &connection).await;
            }
        }
        Ok(())
    }

    async fn wait_through(
        &mut self,
        connection: &Connection,
        on_blocker: &mut impl FnMut(&PbKeyValue),
    ) -> Result<()> {
        // Read the value too, because etcd 3.7 returns a key's lease only together with it.
        let previous = GetRequest {
            limit: 1,
            sort: by_creation(SortOrder::Descend),
            create_revision: (0, self.create_revision.saturating_sub(1)),
            ..GetRequest::of(KeyRange::prefix(self.prefix.clone()))
        };
        while let (Some(previous), revision) = get(connection, &previous).await? {
            on_blocker(&previous);
            wait_for_deletion(connection, &previous.key, revision).await?;
        }
        let (own, revision) = get(connection, &self.request()).await?;
        if own.is_none() {
            return Err(Error::new(Kind::NotFound, "the key in the queue is gone"));
        }
        self.revision = revision;
        self.holder = None;
        Ok(())
    }

    /// Leaves the queue. The session stays open and can join again.
    pub async fn leave(self, session: &Session) -> Result<()> {
        let delete = TxnOp::delete(self.key, None);
        let connection = session.connection().with_command_timeout();
        connection.repeat_txn(Txn::new().and_then([delete])).await?;
        Ok(())
    }

    /// Waits until the key is deleted, even if the lease still exists. It retries after every
    /// error, because a holder that misses the deletion would run beside the next one.
    pub async fn gone(&self, session: &Session) {
        let mut connection = session.connection().clone();
        let mut revision = self.revision;
        loop {
            let seen = async {
                match wait_for_deletion(&connection, &self.key, revision).await? {
                    // Do not confirm the event with a read, because that can need a login.
                    WatchEnd::Deleted => Ok((None, revision)),
                    WatchEnd::Compacted => {
                        get(&connection.expecting_denials(), &self.request()).await
                    }
                }
            };
            match seen.await {
                Ok((None, _)) => return,
                Ok((Some(_), seen)) => revision = seen,
                Err(error) => connection = retry_after(&error, session, &connection).await,
            }
        }
    }

    pub async fn read(&self, session: &Session) -> Result<PbRangeResponse> {
        let mut kv = session.connection().with_command_timeout().kv().await?;
        Ok(kv.get(self.key.as_slice(), None).await?.0)
    }

    fn request(&self) -> GetRequest {
        GetRequest::of(KeyRange::single(self.key.as_slice()))
    }
}

fn is_transient(error: &Error) -> bool {
    matches!(error.kind(), Kind::OutcomeUnknown | Kind::Unreachable)
}

/// Pauses after an error, and returns a new connection that dials the failed endpoint last.
async fn retry_after(error: &Error, session: &Session, failed: &Connection) -> Connection {
    let is_refusal = error.causes().iter().any(|cause| cause.stage == Stage::ServerRefusal);
    if is_transient(error) && !is_refusal {
        failed.report_refused_credentials(error);
        time::sleep(PAUSE).await;
    } else {
        let is_denied = error.kind() == Kind::Refused;
        let message = format!("the key cannot be watched: {}; trying again", error.summary());
        if is_denied {
            failed.reporter().warn_always_once(&message);
        } else if failed.record_message(&message) {
            failed.log(&message);
        }
        time::sleep(if is_denied { PAUSE_AFTER_DENIAL } else { PAUSE_AFTER_REFUSAL }).await;
    }

    let endpoint = failed.endpoint();
    session.connection().elsewhere(endpoint.as_deref())
}

/// The first key, and the revision of the response.
async fn get(connection: &Connection, request: &GetRequest) -> Result<(Option<PbKeyValue>, i64)> {
    let mut kv = connection.with_command_timeout().kv().await?;
    let answer = kv.get(request.range.key(), Some(request.options())).await?;
    let revision = answer.0.header.map_or(0, |header| header.revision);
    Ok((answer.0.kvs.into_iter().next(), revision))
}

enum WatchEnd {
    Deleted,
    Compacted,
}

/// Waits until the key is deleted, or its history is compacted. The key must have existed at
/// `revision`, because older servers do not send a deletion at the compacted revision.
async fn wait_for_deletion(connection: &Connection, key: &[u8], revision: i64) -> Result<WatchEnd> {
    let request = WatchRequest {
        range: KeyRange::single(key),
        revision,
        prev_kv: false,
        progress_notify: false,
        only: None,
    };
    let mut changes = connection.watch(&request, None).await?;
    let ended = Error::new(Kind::Unreachable, "the server ended the watch");
    while let Some(change) = changes.next().await? {
        if change.events.iter().any(|event| event.r#type == DELETE) {
            return Ok(WatchEnd::Deleted);
        }
        if change.compact_revision > 0 {
            return Ok(WatchEnd::Compacted);
        }
        if change.canceled {
            return Err(ended.cause(Stage::ServerRefusal, None, change.cancel_reason));
        }
    }
    Err(ended)
}
