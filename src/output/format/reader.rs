//! Detects whether standard output has a reader, even when there is nothing to write.

/// Whether standard output goes to another program. Some shells use sockets for their pipes.
#[cfg(unix)]
pub(super) fn is_piped() -> bool {
    use rustix::fs::{FileType, fstat};

    let kind = fstat(rustix::stdio::stdout()).map(|it| FileType::from_raw_mode(it.st_mode));
    matches!(kind, Ok(FileType::Fifo | FileType::Socket))
}

#[cfg(not(unix))]
pub(super) fn is_piped() -> bool {
    !std::io::IsTerminal::is_terminal(&std::io::stdout())
}

/// Waits until the reader of standard output has closed it; for ever if that can't be detected.
#[cfg(unix)]
pub async fn reader_gone() {
    use std::os::fd::AsFd;
    use tokio::io::Interest;
    use tokio::net::unix::pipe::Sender;

    // The pipe need not be non-blocking, because nothing is written through this handle. On
    // Linux, the conversion fails for a file, which has no reader to wait for.
    let stdout = std::io::stdout().as_fd().try_clone_to_owned();
    let Ok(stdout) = stdout.and_then(Sender::from_owned_fd_unchecked) else {
        return std::future::pending().await;
    };

    // For a pipe without a reader, epoll reports an error, and kqueue that writing is closed.
    let interest = if cfg!(target_os = "linux") {
        Interest::ERROR
    } else {
        Interest::ERROR | Interest::WRITABLE
    };
    while let Ok(ready) = stdout.ready(interest).await {
        if ready.is_error() || ready.is_write_closed() {
            return;
        }
        // The pipe is only writable. Clear that state, so that the next call waits for a new event.
        let _ = stdout.try_io(|| Err::<(), _>(std::io::ErrorKind::WouldBlock.into()));
    }
    std::future::pending().await
}

/// Waits for ever: this system does not report a closed reader.
#[cfg(not(unix))]
pub async fn reader_gone() {
    std::future::pending().await
}
