//! Resets a TCP connection that is closed while a write has no response.
//!
//! After an ordinary close, the kernel keeps retransmitting for minutes, so a write that was given
//! up could arrive after later ones and undo them. A reset drops the undelivered data. Other
//! connections are closed as usual, because balancers log resets.

use std::io;
use std::net::Shutdown;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::task::{Context, Poll};
use std::time::Duration;

use socket2::SockRef;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;

#[derive(Debug)]
struct Socket {
    stream: TcpStream,
    unanswered_writes: usize,
}

impl Drop for Socket {
    /// Sends EOF first, because a close with unread data is a reset, too. etcd would log that as a
    /// rejected connection if a dial is abandoned in its handshake, as when another was faster.
    fn drop(&mut self) {
        if self.unanswered_writes == 0 {
            let _ = SockRef::from(&self.stream).shutdown(Shutdown::Write);
        }
    }
}

fn lock(socket: &Mutex<Socket>) -> MutexGuard<'_, Socket> {
    socket.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A TCP stream whose close is a reset as long as it has [`UnansweredWrites`].
pub(crate) struct ResettingStream(Arc<Mutex<Socket>>);

impl ResettingStream {
    pub(crate) fn new(stream: TcpStream) -> (Self, UnansweredWrites) {
        let socket = Arc::new(Mutex::new(Socket { stream, unanswered_writes: 0 }));
        let writes = UnansweredWrites(Arc::downgrade(&socket));
        (Self(socket), writes)
    }
}

/// Counts the writes of a connection that have no response. The default does nothing, for tunnels
/// and Unix sockets. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct UnansweredWrites(Weak<Mutex<Socket>>);

impl UnansweredWrites {
    pub(crate) fn add(&self) {
        self.change(|count| count + 1);
    }

    pub(crate) fn remove(&self) {
        self.change(|count| count.saturating_sub(1));
    }

    /// Sets `SO_LINGER` now instead of at the close, so that it also applies if the process is
    /// killed.
    fn change(&self, change: fn(usize) -> usize) {
        let Some(socket) = self.0.upgrade() else {
            return;
        };
        let mut socket = lock(&socket);
        let had_any = socket.unanswered_writes > 0;
        socket.unanswered_writes = change(socket.unanswered_writes);

        let has_any = socket.unanswered_writes > 0;
        if has_any != had_any {
            // Ignore an error, because some systems refuse options once the connection has ended.
            let _ = SockRef::from(&socket.stream).set_linger(has_any.then_some(Duration::ZERO));
        }
    }
}

impl AsyncRead for ResettingStream {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut lock(&self.0).stream).poll_read(cx, buffer)
    }
}

impl AsyncWrite for ResettingStream {
    fn poll_write(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut lock(&self.0).stream).poll_write(cx, bytes)
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut lock(&self.0).stream).poll_flush(cx)
    }

    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut lock(&self.0).stream).poll_shutdown(cx)
    }

    fn poll_write_vectored(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffers: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut lock(&self.0).stream).poll_write_vectored(cx, buffers)
    }

    fn is_write_vectored(&self) -> bool {
        true
    }
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    #[tokio::test]
    async fn server_reads_eof_although_the_client_has_left_data_unread() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let client = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let (mut server, _) = listener.accept().await.unwrap();
        server.write_all(b"hello").await.unwrap();
        client.peek(&mut [0]).await.unwrap();

        drop(ResettingStream::new(client));
        assert_eq!(server.read(&mut [0]).await.unwrap(), 0);
    }
}
