//! Combines concurrent writes into one packet.
//!
//! hyper flushes a request's headers before it writes the message. Each extra packet costs both
//! sides a system call, and wakes the server.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, BufWriter, ReadBuf};
use tokio::task::yield_now;

/// Larger writes are sent at once.
const BUFFER: usize = 16 << 10;

/// A stream whose flush waits until the other tasks have run.
pub(crate) struct Packets<S> {
    stream: BufWriter<S>,
    others: Option<Pin<Box<dyn Future<Output = ()> + Send>>>,
}

impl<S: AsyncWrite + Unpin> Packets<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self { stream: BufWriter::with_capacity(BUFFER, stream), others: None }
    }
}

/// Yields twice, so that ready tasks and the tasks that they wake can write too. The first request
/// is written two steps after the acknowledgement of the server's settings.
async fn other_tasks() {
    yield_now().await;
    yield_now().await;
}

impl<S: AsyncRead + AsyncWrite + Unpin> AsyncRead for Packets<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buffer)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Packets<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.others = None;
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        if !self.stream.buffer().is_empty() {
            let others = self.others.get_or_insert_with(|| Box::pin(other_tasks()));
            ready!(others.as_mut().poll(cx));
            self.others = None;
        }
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
        self.others = None;
        Pin::new(&mut self.stream).poll_write_vectored(cx, buffers)
    }

    fn is_write_vectored(&self) -> bool {
        true
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    #[tokio::test]
    async fn writes_before_other_tasks_have_run_are_one_packet() {
        let (client, mut server) = duplex(64);
        let mut stream = Packets::new(client);
        stream.write_all(b"headers ").await.unwrap();
        assert!(stream.flush().now_or_never().is_none());
        stream.write_all(b"message").await.unwrap();
        assert!(stream.flush().now_or_never().is_none());
        stream.flush().await.unwrap();
        let mut packet = [0; 64];
        let length = server.read(&mut packet).await.unwrap();
        assert_eq!(&packet[..length], b"headers message");
    }
}
