//! A gRPC proxy that delays the responses to some calls. Unlike a TCP proxy it answers other calls
//! and HTTP/2 pings of the same connection in the meantime.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tokio::net::TcpStream;

use super::grpc_proxy::{self, Call, Done};

/// Runs until the test run ends.
pub(crate) struct SlowProxy {
    address: SocketAddr,
}

struct Target {
    /// They get the calls in turn.
    members: Vec<String>,
    calls: AtomicUsize,
    texts: Vec<String>,
    delay: Duration,
}

impl SlowProxy {
    /// Delays the response to each request that contains one of the texts, for example a key or
    /// the name of a method.
    pub(crate) fn delaying(endpoint: &str, texts: &[&str], delay: Duration) -> Self {
        Self::start(&[endpoint], texts, delay)
    }

    /// Passes each call to the next member, as nginx does with `grpc_pass`.
    pub(crate) fn balancing(endpoints: &[String]) -> Self {
        Self::start(endpoints, &[], Duration::ZERO)
    }

    fn start(endpoints: &[impl AsRef<str>], texts: &[&str], delay: Duration) -> Self {
        let members =
            endpoints.iter().map(|it| it.as_ref().trim_start_matches("http://").to_owned());
        let target = Arc::new(Target {
            members: members.collect(),
            calls: AtomicUsize::new(0),
            texts: texts.iter().map(|&text| text.to_owned()).collect(),
            delay,
        });
        Self { address: grpc_proxy::start(move |call| forward(call, Arc::clone(&target))) }
    }

    /// The proxy's address as `HOST:PORT`.
    pub(crate) fn endpoint(&self) -> String {
        self.address.to_string()
    }
}

async fn forward(call: Call, target: Arc<Target>) -> Done {
    let text = call.text();
    let is_slow = target.texts.iter().any(|slow| text.contains(slow));
    let delay = if is_slow { target.delay } else { Duration::ZERO };

    let next = target.calls.fetch_add(1, Ordering::SeqCst) % target.members.len();
    call.forward(TcpStream::connect(&target.members[next]).await?, delay).await
}
