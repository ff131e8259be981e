//! Writes an object in parts. It is invisible until it is completed.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::to_hex;
use etcdtool_client::{Error, Result};
use object_store::multipart::PartId;
use object_store::path::Path as Key;
use object_store::{Attribute, GetOptions};
use tokio::task::JoinHandle;

use super::Bucket;
use super::background::{spawn, wait};
use super::client::{Client, Completion, LABEL_END, MARK};
use super::error::explain;

/// The part size. It is fixed because some stores require equal parts; with at most 10,000 parts,
/// the limit is 78 GiB.
const PART: usize = 8 << 20;
/// Parts that are sent at the same time.
const SENDING: usize = 3;
/// The timeout for removing the parts after a failure or a signal.
const ABORT: Duration = Duration::from_secs(3);

type Request<T> = JoinHandle<object_store::Result<T>>;

/// Whose object, if any, currently exists under the upload's name.
enum Occupant {
    None,
    Own,
    Foreign,
}

/// An unfinished object. Dropping it removes its parts.
pub struct Upload {
    bucket: Bucket,
    id: String,
    /// The label plus a random text. It is stored in the metadata, so that the upload can recognize
    /// its own object.
    mark: String,
    may_replace: bool,
    size: u64,
    part: Vec<u8>,
    sending: VecDeque<Request<PartId>>,
    sent: Vec<PartId>,
    is_complete: bool,
}

impl Upload {
    /// Starts an upload. Unless `may_replace` is set, [`Upload::finish`] fails with
    /// `Kind::ConditionNotMet` if the object exists by then.
    pub async fn start(bucket: &Bucket, may_replace: bool) -> Result<Self> {
        Self::start_with_label(bucket, may_replace, "").await
    }

    /// Like [`Upload::start`], and stores `label` in the metadata for [`Bucket::label`].
    pub async fn start_with_label(bucket: &Bucket, may_replace: bool, label: &str) -> Result<Self> {
        bucket.check_is_object()?;
        let mut random = [0; 16];
        getrandom::fill(&mut random).context("generating an upload ID failed")?;
        let mark = format!("{label}{LABEL_END}{}", to_hex(&random));
        let client = Arc::clone(&bucket.client);
        let key = bucket.key.clone();
        let sent = mark.clone();
        let request = spawn(async move { client.start_upload(&key, &sent).await })?;
        Ok(Self {
            id: response(bucket, request).await?,
            bucket: bucket.clone(),
            mark,
            may_replace,
            size: 0,
            part: Vec::with_capacity(PART),
            sending: VecDeque::new(),
            sent: Vec::new(),
            is_complete: false,
        })
    }

    pub async fn write(&mut self, mut bytes: &[u8]) -> Result<()> {
        self.size += bytes.len() as u64;
        while !bytes.is_empty() {
            if self.part.len() == PART {
                self.send_part().await?;
                self.part.reserve_exact(PART);
            }
            let (fitting, rest) = bytes.split_at(bytes.len().min(PART - self.part.len()));
            self.part.extend_from_slice(fitting);
            bytes = rest;
        }
        Ok(())
    }

    pub async fn finish(mut self) -> Result<()> {
        // Azure refuses an empty part.
        if !self.part.is_empty() {
            self.send_part().await?;
        }
        self.wait_for_parts(0).await?;
        // Check first, because some stores ignore the completion's condition. Ignore a failed
        // check, because the user may have only write permission.
        if !self.may_replace && matches!(self.occupant().await, Ok(Occupant::Foreign)) {
            return Err(self.exists());
        }
        if let Err(error) = self.complete().await {
            // If the response to a completion is lost, the retry fails although the object is
            // there.
            match self.occupant().await {
                Ok(Occupant::Own) => {}
                Ok(Occupant::Foreign) if !self.may_replace => return Err(self.exists()),
                Err(_) if error.kind() == Kind::Unreachable => {
                    return Err(error.hint("the store may still have completed the upload"));
                }
                _ => return Err(error),
            }
        }
        self.is_complete = true;
        Ok(())
    }

    async fn complete(&mut self) -> Result<()> {
        let (client, key, id) = self.address();
        let completion = Completion {
            id,
            mark: self.mark.clone(),
            parts: std::mem::take(&mut self.sent),
            may_replace: self.may_replace,
        };
        let request = spawn(async move { client.complete_upload(&key, completion).await })?;
        response(&self.bucket, request).await
    }

    async fn occupant(&self) -> Result<Occupant> {
        let (client, key, _) = self.address();
        let options = GetOptions { head: true, ..GetOptions::default() };
        let request = spawn(async move { client.store().get_opts(&key, options).await })?;
        let object = match response(&self.bucket, request).await {
            Err(error) if error.kind() == Kind::NotFound => return Ok(Occupant::None),
            object => object?,
        };
        let mark = object.attributes.get(&Attribute::Metadata(MARK.into()));
        let has_mark = mark.is_some_and(|mark| mark.as_ref() == self.mark);
        Ok(if has_mark && object.meta.size == self.size {
            Occupant::Own
        } else {
            Occupant::Foreign
        })
    }

    fn exists(&self) -> Error {
        let message = format!("{} already exists", self.bucket.url());
        Error::new(Kind::ConditionNotMet, message).with_reason(Reason::AlreadyExists)
    }

    async fn send_part(&mut self) -> Result<()> {
        self.wait_for_parts(SENDING - 1).await?;
        let (client, key, id) = self.address();
        let part = std::mem::take(&mut self.part);
        let number = self.sent.len() + self.sending.len();
        let request = spawn(async move { client.put_part(&key, &id, number, part).await })?;
        self.sending.push_back(request);
        Ok(())
    }

    /// Waits until at most `unfinished` parts are being sent.
    async fn wait_for_parts(&mut self, unfinished: usize) -> Result<()> {
        while self.sending.len() > unfinished
            && let Some(request) = self.sending.pop_front()
        {
            self.sent.push(response(&self.bucket, request).await?);
        }
        Ok(())
    }

    fn address(&self) -> (Arc<dyn Client>, Key, String) {
        let Bucket { client, key, .. } = &self.bucket;
        (Arc::clone(client), key.clone(), self.id.clone())
    }
}

impl Drop for Upload {
    fn drop(&mut self) {
        if self.is_complete {
            return;
        }
        self.sending.iter().for_each(JoinHandle::abort);
        let (client, key, id) = self.address();
        // Ignore a failure, because leftover parts are not listed and only take up space.
        let _ = wait(async move {
            tokio::time::timeout(ABORT, client.store().abort_multipart(&key, &id)).await
        });
    }
}

async fn response<T>(bucket: &Bucket, request: Request<T>) -> Result<T> {
    let response = request.await.map_err(anyhow::Error::from)?;
    response.map_err(|error| explain("write", &bucket.url(), &error))
}
