//! The `:authority` of requests over Unix sockets.

use std::path::Path;
use std::sync::mpsc::{Receiver, Sender, channel};

use http::Response;
use tokio::net::UnixListener;

use crate::support::{Program, block_on};

/// Runs the program in `folder`, where a server listens at `socket`; returns the authority of its
/// first request.
pub(super) fn authority(program: Program, folder: &Path, socket: &str) -> String {
    let path = folder.join(socket);
    let _ = std::fs::remove_file(&path);
    let listener = std::os::unix::net::UnixListener::bind(path).unwrap();
    listener.set_nonblocking(true).unwrap();
    let (sender, authorities): (_, Receiver<String>) = channel();
    std::thread::spawn(move || block_on(record(listener, sender)));
    let mut command = program.command();
    command.current_dir(folder).output().unwrap();
    authorities.try_recv().unwrap()
}

/// Refuses every call, and sends its authority.
async fn record(listener: std::os::unix::net::UnixListener, authorities: Sender<String>) {
    let listener = UnixListener::from_std(listener).unwrap();
    while let Ok((client, _)) = listener.accept().await {
        let authorities = authorities.clone();
        tokio::spawn(async move {
            let mut calls = h2::server::handshake(client).await.unwrap();
            while let Some(Ok((request, mut respond))) = calls.accept().await {
                let authority = request.uri().authority().unwrap().to_string();
                let _ = authorities.send(authority);
                let refusal = Response::builder()
                    .header("content-type", "application/grpc")
                    .header("grpc-status", "9")
                    .body(())
                    .unwrap();
                respond.send_response(refusal, true).unwrap();
            }
        });
    }
}
