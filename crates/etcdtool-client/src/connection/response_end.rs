//! Recognises a response that has lost its connection on the way: it ends without gRPC's trailers.
//!
//! A member with TLS ends its streams this way when it stops, and so does HAProxy when it loses the
//! member, even in the middle of a message.

use http::{HeaderMap, header};

use crate::connection::call::call_error::{CallError, Failure};
use crate::connection::wire::FRAME;

const STATUS: &str = "grpc-status";

pub(crate) const ENDED_EARLY: &str = "the server ended the response too early";
const CUT: &str = "the response ends in the middle of a message";

/// The number of cuts in a row after which a response counts as unreadable.
const MAX_CUTS: u32 = 3;

/// Follows a response, to judge its end.
#[derive(Debug)]
pub(super) struct ResponseEnd {
    expects_status: bool,
    /// The start of the current message's head, until the head is complete.
    head: Vec<u8>,
    /// The bytes of the current message that are still to come.
    rest: usize,
}

impl ResponseEnd {
    /// Only a gRPC response must end with a status. Any other one is left to the decoder, which
    /// reports that the server is not etcd.
    pub(super) fn new(headers: &HeaderMap) -> Self {
        let content_type = headers.get(header::CONTENT_TYPE);
        let is_grpc = content_type.is_some_and(|it| it.as_bytes().starts_with(b"application/grpc"));
        Self { expects_status: is_grpc && !headers.contains_key(STATUS), head: Vec::new(), rest: 0 }
    }

    pub(super) fn expects_status(&self) -> bool {
        self.expects_status
    }

    pub(super) fn read(&mut self, mut bytes: &[u8]) {
        loop {
            let skipped = self.rest.min(bytes.len());
            self.rest -= skipped;
            let Some((byte, later)) = bytes.get(skipped..).and_then(<[u8]>::split_first) else {
                return;
            };
            bytes = later;

            self.head.push(*byte);
            if let Ok([_is_compressed, length @ ..]) = <[u8; FRAME]>::try_from(self.head.as_slice())
            {
                self.rest = u32::from_be_bytes(length) as usize;
                self.head.clear();
            }
        }
    }

    /// Fails if the response may not end with these trailers, or without any.
    pub(super) fn finish(&mut self, trailers: Option<&HeaderMap>) -> Result<(), Failure> {
        let has_status = trailers.is_some_and(|trailers| trailers.contains_key(STATUS));
        if !std::mem::take(&mut self.expects_status) || has_status {
            return Ok(());
        }

        let is_cut = self.rest > 0 || !self.head.is_empty();
        let message = if is_cut { CUT } else { ENDED_EARLY };
        Err(Failure::Lost { sent: true, message: message.to_owned() })
    }
}

/// Counts the responses in a row that were cut in the middle of a message. A proxy that cuts the
/// same message each time would otherwise keep a command reconnecting forever. Replace it with the
/// default whenever the work makes progress.
#[derive(Debug, Default)]
pub struct Cuts(u32);

impl Cuts {
    /// Returns the error, or one that is not retried if this is the third cut.
    pub fn count(&mut self, error: CallError) -> CallError {
        if !matches!(&error.failure, Failure::Lost { message, .. } if message == CUT) {
            return error;
        }

        self.0 += 1;
        if self.0 < MAX_CUTS {
            return error;
        }
        let message = format!("{CUT}, {MAX_CUTS} times in a row");
        CallError { failure: Failure::Unreadable(message), ..error }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(pairs: &[(&'static str, &'static str)]) -> HeaderMap {
        pairs.iter().map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap())).collect()
    }

    fn grpc() -> ResponseEnd {
        ResponseEnd::new(&headers(&[("content-type", "application/grpc+proto")]))
    }

    #[test]
    fn cut_is_recognised_at_each_byte_however_the_data_is_split() {
        let bytes = [&[0, 0, 0, 0, 2, 8, 8][..], &[0; FRAME], &[0, 0, 0, 0, 1, 8]].concat();
        for length in 0..=bytes.len() {
            for size in 1..=bytes.len() {
                let mut end = grpc();
                bytes[..length].chunks(size).for_each(|chunk| end.read(chunk));
                let expected = if [0, 7, 12, 18].contains(&length) { ENDED_EARLY } else { CUT };
                assert_eq!(end.finish(None).unwrap_err().reason(), expected, "{length} {size}");
            }
        }
    }

    #[test]
    fn only_a_grpc_response_without_a_status_is_lost() {
        let status = headers(&[(STATUS, "0")]);
        assert!(grpc().finish(Some(&status)).is_ok());
        assert!(grpc().finish(Some(&HeaderMap::new())).is_err());

        let only_headers = headers(&[("content-type", "application/grpc"), (STATUS, "0")]);
        assert!(ResponseEnd::new(&only_headers).finish(None).is_ok());
        assert!(ResponseEnd::new(&headers(&[("content-type", "text/html")])).finish(None).is_ok());
    }
}
