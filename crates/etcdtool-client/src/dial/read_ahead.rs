//! A read buffer that is large only for large responses.
//!
//! HTTP/2 asks for half a frame at a time, and a large response has many frames. But a buffer is
//! zeroed before its first use, which takes longer than everything else that a short command does
//! with its connection.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

const SMALL: usize = 2 << 10;
const LARGE: usize = 64 << 10;

pub(crate) struct ReadAhead<S> {
    stream: S,
    buffer: Vec<u8>,
    /// How many bytes the buffer holds, and how many of them have been read.
    received: usize,
    read: usize,
}

impl<S> ReadAhead<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self { stream, buffer: vec![0; SMALL], received: 0, read: 0 }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for ReadAhead<S> {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        out: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        if this.read == this.received {
            if this.received == this.buffer.len() {
                this.buffer.resize(LARGE, 0);
            }
            let mut buffer = ReadBuf::new(&mut this.buffer);
            ready!(Pin::new(&mut this.stream).poll_read(cx, &mut buffer))?;
            this.received = buffer.filled().len();
            this.read = 0;
        }
        let unread = this.buffer.get(this.read..this.received);
        let unread = unread.unwrap_or_default();
        let taken = unread.get(..out.remaining()).unwrap_or(unread);
        out.put_slice(taken);
        this.read += taken.len();
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for ReadAhead<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffers: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, buffers)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    #[tokio::test]
    async fn every_byte_is_read_once() {
        let sent: Vec<u8> = (0..3 * LARGE).map(|number| number as u8).collect();
        let (mut server, client) = duplex(2 * LARGE);
        let send = async {
            server.write_all(&sent).await.unwrap();
            drop(server);
        };
        let mut stream = ReadAhead::new(client);
        let receive = async {
            let mut received = Vec::new();
            for size in [1, SMALL, 7, LARGE].into_iter().cycle() {
                let mut part = vec![0; size];
                match stream.read(&mut part).await.unwrap() {
                    0 => return received,
                    length => received.extend_from_slice(&part[..length]),
                }
            }
            received
        };
        let ((), received) = tokio::join!(send, receive);
        assert!(received == sent);
    }
}
