//! A proxy that answers with an HTTP status of its own, as nginx does.

use bytes::Bytes;
use tokio::net::TcpListener;

use crate::support::{block_on, offline_line};

/// Answers each request with this status and a page of HTML. Returns its address.
fn proxy(status: u16) -> String {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let serve = async move {
        let listener = TcpListener::from_std(listener).unwrap();
        while let Ok((client, _)) = listener.accept().await {
            tokio::spawn(async move {
                let mut calls = h2::server::handshake(client).await?;
                while let Some(call) = calls.accept().await {
                    let head = http::Response::builder().status(status).header("server", "nginx");
                    let mut page = call?.1.send_response(head.body(()).unwrap(), false)?;
                    page.send_data(Bytes::from_static(b"<html></html>"), true)?;
                }
                Ok::<_, h2::Error>(())
            });
        }
    };
    std::thread::spawn(move || block_on(serve));
    address
}

#[test]
fn status_and_proxy_are_named_and_only_a_failure_may_have_been_applied() {
    for (status, line, code, outcome) in [
        (404, "put k v", 1, "it was not applied"),
        (413, "put k v", 1, "it was not applied"),
        (502, "put k v", 8, "may or may not have been applied"),
        (404, "get k", 1, "reading keys failed"),
        (502, "get k --command-timeout 1s", 3, "reading keys failed"),
    ] {
        let failed = offline_line(&format!("{line} --endpoints {}", proxy(status)));
        let failed = failed.run().expect(code);
        for text in [outcome, &format!("nginx responded with HTTP status {status}")] {
            assert!(failed.stderr_text().contains(text), "{failed}");
        }
    }
}
