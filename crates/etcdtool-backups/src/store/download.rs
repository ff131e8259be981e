//! Reads an object as a stream, and resumes after a broken connection.

use std::io::{self, Read};
use std::ops::Range;

use bytes::{Buf, Bytes};
use etcdtool_client::{Error, Result};
use futures_util::StreamExt;
use futures_util::stream::{self, BoxStream};
use object_store::{GetOptions, GetResult, ObjectMeta};

use super::Bucket;
use super::background::wait;
use super::error::{explain, unusable, wrap};
use super::http::Purpose;
use super::retry::{LONG, Retries};

type Chunks = BoxStream<'static, object_store::Result<Bytes>>;

pub struct Download {
    url: String,
    size: u64,
    /// The remaining chunks; `None` after the end.
    rest: Option<Chunks>,
    chunk: Bytes,
    failure: Option<Error>,
}

impl Download {
    pub(super) fn start(bucket: &Bucket, range: Option<Range<u64>>) -> Result<Self> {
        let object = bucket.call("read", |_, _| get(bucket.clone(), range, Purpose::Download))?;
        let size = object.meta.size;
        let transfer = Transfer {
            bucket: bucket.clone(),
            object: object.meta.clone(),
            missing: object.range.clone(),
            retries: bucket.client.http().retries(LONG),
            chunks: object.into_stream(),
        };
        Ok(Self {
            url: bucket.url(),
            size,
            rest: Some(stream::try_unfold(transfer, Transfer::next).boxed()),
            chunk: Bytes::new(),
            failure: None,
        })
    }

    pub fn size(&self) -> u64 {
        self.size
    }

    /// Returns the transfer's error, if any. Call it after decoding, because a decoder would
    /// misreport a failed transfer as damage.
    pub fn check(&self) -> Result<()> {
        self.failure.clone().map_or(Ok(()), Err)
    }

    pub(super) fn into_bytes(mut self) -> Result<Vec<u8>> {
        let mut bytes = Vec::new();
        while self.rest.is_some() {
            self.fill()?;
            bytes.extend_from_slice(&std::mem::take(&mut self.chunk));
        }
        Ok(bytes)
    }

    fn fill(&mut self) -> Result<()> {
        while self.chunk.is_empty()
            && let Some(mut rest) = self.rest.take()
        {
            if let (Some(chunk), rest) = wait(async move { (rest.next().await, rest) })? {
                self.chunk = chunk.map_err(|error| explain("read", &self.url, &error))?;
                self.rest = Some(rest);
            }
        }
        Ok(())
    }
}

impl Read for Download {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if let Err(error) = self.fill() {
            self.failure = Some(error);
        }
        self.check().map_err(io::Error::other)?;
        (&mut self.chunk).reader().read(buffer)
    }
}

struct Transfer {
    bucket: Bucket,
    object: ObjectMeta,
    missing: Range<u64>,
    retries: Retries,
    chunks: Chunks,
}

impl Transfer {
    async fn next(mut self) -> object_store::Result<Option<(Bytes, Self)>> {
        loop {
            let error = match self.chunks.next().await {
                _ if self.missing.is_empty() => return Ok(None),
                Some(Ok(chunk)) => {
                    self.missing.start = self.missing.start.saturating_add(chunk.len() as u64);
                    self.retries.reset();
                    return Ok(Some((chunk, self)));
                }
                Some(Err(error)) => error,
                None => wrap(unusable("the response ended before the whole object was received")),
            };
            // Resume only with an ETag, because otherwise the rest could come from a different
            // object.
            let Some(delay) = self.object.e_tag.as_ref().and(self.retries.next_delay()) else {
                return Err(error);
            };
            tokio::time::sleep(delay).await;
            let missing = Some(self.missing.clone());
            let rest = get(self.bucket.clone(), missing, Purpose::Resumption).await?;
            if (&rest.meta.e_tag, rest.meta.size) != (&self.object.e_tag, self.object.size) {
                let reason = "the object was replaced during the download";
                return Err(wrap(unusable(reason)));
            }
            self.chunks = rest.into_stream();
        }
    }
}

async fn get(
    bucket: Bucket,
    range: Option<Range<u64>>,
    purpose: Purpose,
) -> object_store::Result<GetResult> {
    let options = GetOptions {
        range: range.map(Into::into),
        extensions: purpose.into(),
        ..GetOptions::default()
    };
    bucket.client.store().get_opts(&bucket.key, options).await
}
