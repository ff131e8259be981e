//! Waits for the first byte of a server.
//!
//! The kernel of a frozen process still accepts connections. etcd sends first (its HTTP/2
//! settings), so its first byte shows that it is alive. With TLS 1.3 this is also where a server
//! reports that it refuses the client certificate.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::oneshot;

/// Offset of the type in an HTTP/2 frame, and the type of the first frame.
const TYPE: usize = 3;
const SETTINGS: u8 = 4;

/// Whether the first bytes are HTTP/2, or why there are none.
pub(crate) type FirstBytes = io::Result<bool>;

/// A stream that sends a message when its first bytes arrive, or when it fails before.
pub struct FirstByte<S> {
    stream: S,
    listener: Option<oneshot::Sender<FirstBytes>>,
}

impl<S> FirstByte<S> {
    pub fn new(stream: S) -> (Self, oneshot::Receiver<FirstBytes>) {
        let (listener, receiver) = oneshot::channel();
        let stream = Self { stream, listener: Some(listener) };
        (stream, receiver)
    }

    fn report(&mut self, first_bytes: FirstBytes) {
        if let Some(listener) = self.listener.take() {
            // Ignore errors, because the receiver is gone if another endpoint was faster.
            let _ = listener.send(first_bytes);
        }
    }

    /// Hides write errors until something has been read, so that the server's reason for closing
    /// the connection can still be read.
    fn hide_early_failure<T>(
        &self,
        written: Poll<io::Result<T>>,
        nothing: T,
    ) -> Poll<io::Result<T>> {
        match written {
            Poll::Ready(Err(_)) if self.listener.is_some() => Poll::Ready(Ok(nothing)),
            written => written,
        }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for FirstByte<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let before = buffer.filled().len();
        if let Err(error) = ready!(Pin::new(&mut self.stream).poll_read(cx, buffer)) {
            let kind = error.kind();
            self.report(Err(error));
            return Poll::Ready(Err(kind.into()));
        }
        self.report(match buffer.filled().get(before..) {
            None | Some([]) => Err(io::ErrorKind::UnexpectedEof.into()),
            Some(received) => Ok(received.get(TYPE).is_none_or(|&kind| kind == SETTINGS)),
        });
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for FirstByte<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.hide_early_failure(written, bytes.len())
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let flushed = Pin::new(&mut self.stream).poll_flush(cx);
        self.hide_early_failure(flushed, ())
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffers: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write_vectored(cx, buffers);
        let all = buffers.iter().map(|buffer| buffer.len()).sum();
        self.hide_early_failure(written, all)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }
}
